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
from .value import NEVER_ENDED

MOST_CLAUSES = 2  # that the sentence names


def write(checks: Mapping[int, Sequence[Check]], places: Places, repetitions: int) -> str:
    """Return a sentence such as `No: the loss is 3.46 %, against the limit of 1 %.`"""
    told = told_checks(checks)
    failed = sum(not all(check.passed for check in of_point) for of_point in checks.values())
    opening = "No" if failed else "Yes"
    if 0 < failed < len(checks):
        opening += f" at {failed} of {len(checks)} points"
    elif len(checks) > 1:
        opening += " at both points" if len(checks) == 2 else f" at all {len(checks)} points"
    parts = [_tell(check, places.one(point), repetitions) for point, check in told]
    sentence = f"{opening}: {'; '.join(parts)}."
    if unreliable := find_unreliable(checks):
        point, check = unreliable
        place = places.one(point)
        which = f"The verdict with {place}" if place else "This verdict"
        is_only_label = {check.label} == {other.label for _, other in told}
        subject = "" if is_only_label else f"for the {check.label}, "
        sentence += f" {which} is unreliable: {subject}{check.caveat}."
    return sentence


def told_checks(checks: Mapping[int, Sequence[Check]]) -> list[tuple[int, Check]]:
    """Return the worst point and check of the clauses that fail, or of all if none does."""
    worst = [
        max(zip(checks, of_clause), key=lambda entry: _badness(entry[1]))
        for of_clause in zip(*checks.values())
    ]
    return ([entry for entry in worst if not entry[1].passed] or worst)[:MOST_CLAUSES]


def find_unreliable(checks: Mapping[int, Sequence[Check]]) -> tuple[int, Check] | None:
    """Return a point whose verdict a longer run may change, and the check that would change it."""
    for point, of_point in checks.items():
        deciding = [check for check in of_point if not check.passed]
        if deciding and all(check.caveat for check in deciding):
            return point, deciding[0]
        if not deciding and (unsure := [check for check in of_point if check.caveat]):
            return point, unsure[0]
    return None


def _badness(check: Check) -> tuple[bool, float]:
    if math.isnan(check.judged):
        return True, -math.inf
    return not check.passed, check.judged if check.clause.is_upper else -check.judged


def _tell(check: Check, place: str, repetitions: int) -> str:
    """Return a clause such as `the loss is 3.46 % with qos 0, against the limit of 1 %`."""
    clause = check.clause
    where = f" with {place}" if place else ""
    if check.error:
        return f"{clause.text} was not measured{where}"
    if repetitions > 1:
        where += f" in the worst of {repetitions} runs"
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
