# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The sentence with which an answer begins if there is a condition."""

from __future__ import annotations

import math
from typing import Mapping, Sequence

from .._base.definitions import LATENCY
from .answer_sentences import Places
from .gate import Check

MOST_CLAUSES = 2  # that the sentence names


def write(checks: Mapping[int, Sequence[Check]], places: Places, repetitions: int) -> str:
    """Return a sentence such as `No: the loss is 3.46 %, against the limit of 1 %.`"""
    told = told_checks(checks)
    failed = sum(not all(check.passed for check in of_point) for of_point in checks.values())
    opening = "No" if failed else "Yes"
    if len(checks) > 1:
        count = f"{failed} of" if 0 < failed < len(checks) else "all"
        opening += f" at {count} {len(checks)} points"
    parts = [
        _tell(check, places.one(point) if len(checks) > 1 else "", repetitions)
        for point, check in told
    ]
    sentence = f"{opening}: {'; '.join(parts)}."
    if caveat := caveat_of(checks):
        subject = "" if [caveat] == [check for _, check in told] else f"for the {caveat.label}, "
        sentence += f" This verdict is unreliable: {subject}{caveat.caveat}."
    return sentence


def told_checks(checks: Mapping[int, Sequence[Check]]) -> list[tuple[int, Check]]:
    """Return the worst point and check of the clauses that fail, or of all if none does."""
    worst = [
        max(zip(checks, of_clause), key=lambda entry: _badness(entry[1]))
        for of_clause in zip(*checks.values())
    ]
    return ([entry for entry in worst if not entry[1].passed] or worst)[:MOST_CLAUSES]


def caveat_of(checks: Mapping[int, Sequence[Check]]) -> Check | None:
    """Return a check because of which a longer run may change the verdict of a point."""
    for of_point in checks.values():
        deciding = [check for check in of_point if not check.passed]
        if deciding and all(check.caveat for check in deciding):
            return deciding[0]
        if not deciding and (unsure := [check for check in of_point if check.caveat]):
            return unsure[0]
    return None


def _badness(check: Check) -> tuple[bool, float]:
    if math.isnan(check.judged):
        return True, -math.inf
    return not check.passed, check.judged if check.clause.is_upper else -check.judged


def _tell(check: Check, place: str, repetitions: int) -> str:
    clause = check.clause
    if check.error:
        return f"{clause.text} was not measured{place and f' with {place}'}"
    where = []
    if place:
        where.append(f"with {place}")
    if repetitions > 1:
        where.append(f"in the worst of {repetitions} runs")
    bound = clause.write(clause.bound)
    against = f"against the limit of {bound}" if clause.is_upper else f"against {bound} required"
    if check.left_out and check.fails_by_left_out:
        if math.isnan(check.value):
            return " ".join([f"the {check.label} is unknown, as {check.left_out.reason}", *where])
        counted = "overall latency" if clause.quantity == LATENCY else "worst case"
        return (
            f"{' '.join([check.left_out.reason, *where])}, so the "
            f"{counted} is {clause.write(check.left_out.number)}, {against}"
        )
    if check.unended.startswith("never"):
        return f"{' '.join([f'the {check.label} {check.unended}', *where])}, {against}"
    return f"{' '.join([f'the {check.label} is {clause.write(check.value)}', *where])}, {against}"
