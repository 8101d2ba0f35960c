# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The sentence with which an answer begins if there is a condition."""

from __future__ import annotations

import math
from typing import Mapping, Sequence

from .._base.definitions import LATENCY
from .._base.text import shortened, tell_interval
from .._subjects.tables import Tables
from .answer_marks import TRY_BUDGET, TRY_PRECISION, tell_runs
from .answer_sentences import Places
from .gate import Check, judged_badness
from .value import NEVER_ENDED

MOST_CLAUSES = 2  # that the sentence names
MOST_LETTERS = 300  # of a check's objection in it


def find_violations(tables: Tables) -> dict[int, str]:
    """Return what the scenario's check objects to at each point; empty where all runs pass."""
    violations: dict[int, str] = {}
    for rows in tables.pieces("checks", ["violation"]) if "checks" in tables else ():
        for point, run, text in zip(rows["point"], rows["run"], rows["violation"]):
            if not violations.get(point):
                where = f" (run {run})" if text and len(tables.runs[point]) > 1 else ""
                violations[int(point)] = text + where
    return violations


def write(
    checks: Mapping[int, Sequence[Check]],
    violations: Mapping[int, str],
    places: Places,
    tables: Tables,
) -> str:
    """Return a sentence such as `No: the loss is 3.46 %, against the limit of 1 %.`"""
    told = told_checks(checks)
    points = len({*checks, *violations})
    violated = [point for point, text in violations.items() if text]
    missed = [point for point, every in checks.items() if any(check.fails for check in every)]
    failed = len({*violated, *missed})
    undecided = sum(not all(check.passed for check in every) for every in checks.values())
    opening, count = "Yes", points
    if failed:
        opening, count = "No", failed
    elif undecided:
        opening, count = "Undecided", undecided
    if count < points:
        opening += f" at {count} of {points} points"
    elif points > 1:
        opening += " at both points" if points == 2 else f" at all {points} points"
    parts = list(
        dict.fromkeys(tell(check, places.one(point), tables, point) for point, check in told)
    )
    if violated:
        place = places.one(violated[0])
        objection = shortened(violations[violated[0]], MOST_LETTERS).rstrip(".")
        parts = [objection + (f" with {place}" if place else ""), *(parts if missed else ())]
    elif violations and not missed:
        parts.insert(0, "the check passes")
    sentence = f"{opening}: {'; '.join(parts)}."
    if undecided and not failed:
        reason = told[0][1].caveat
        sentence += f" {reason[0].upper()}{reason[1:]}; {TRY_BUDGET}."
    elif undecided > failed:
        sentence += f" Undecided at {undecided - failed} of {points} points; {TRY_BUDGET}."
    elif not violated and (unreliable := find_unreliable(checks)):
        point, check = unreliable
        place = places.one(point)
        which = f"The verdict with {place}" if place else "This verdict"
        is_only_label = {check.label} == {other.label for _, other in told}
        subject = "" if is_only_label else f"for the {check.label}, "
        sentence += f" {which} is unreliable: {subject}{check.caveat}; {TRY_PRECISION}."
    return sentence


def told_checks(checks: Mapping[int, Sequence[Check]]) -> list[tuple[int, Check]]:
    """Return the worst point and check of the clauses that fail, or of all if none does."""
    worst = [
        max(zip(checks, of_clause), key=lambda entry: (entry[1].fails, judged_badness(entry[1])))
        for of_clause in zip(*checks.values())
    ]
    failing = [entry for entry in worst if entry[1].fails]
    return (failing or [entry for entry in worst if not entry[1].passed] or worst)[:MOST_CLAUSES]


def find_unreliable(checks: Mapping[int, Sequence[Check]]) -> tuple[int, Check] | None:
    """Return a point whose verdict a longer run may change, and the check that would change it."""
    for point, of_point in checks.items():
        if any(check.pooled for check in of_point):  # it would be undecided instead
            continue
        deciding = [check for check in of_point if not check.passed]
        if deciding and all(check.caveat for check in deciding):
            return point, deciding[0]
        if not deciding and (unsure := [check for check in of_point if check.caveat]):
            return point, unsure[0]
    return None


def tell(check: Check, place: str, tables: Tables, point: int) -> str:
    """Return a clause such as `the loss is 3.46 % with qos 0, against the limit of 1 %`."""
    clause = check.clause
    where = f" with {place}" if place else ""
    if check.error:
        return f"{clause.text} was not measured{where}"
    if check.overload:
        return f"{check.overload}{where} ({tell_runs(tables, point)})"
    if check.pooled:
        details = [tell_runs(tables, point)]
        if check.is_told and not check.unended:
            details.insert(0, tell_interval(*map(clause.write, check.pooled.interval())))
        where += f" ({'; '.join(filter(None, details))})"
    elif len(tables.runs[point]) > 1:
        where += f" in the worst of {len(tables.runs[point])} runs"
    bound = clause.write(clause.bound)
    against = f"against the limit of {bound}" if clause.is_upper else f"against {bound} required"
    if check.left_out and check.fails_by_left_out:
        reason, worst = check.left_out.reason, clause.write(check.left_out.number)
        if math.isnan(check.value):
            return f"the {check.label} is unknown, as {reason}{where}"
        counted = "overall latency" if clause.quantity == LATENCY else "worst case"
        return f"{reason}{where}, so the {counted} is {worst}, {against}"
    if check.unended.startswith(NEVER_ENDED):
        return f"the {check.label} {check.unended}{where}, {against}"
    return f"the {check.label} is {clause.write(check.value)}{where}, {against}"
