# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether the long-run figures of a point meet a condition: yes, no or undecided.

This is how a result with `precision` is judged. It pools all runs, where `gate` takes the worst.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Sequence

from .._evaluation.conditions import Clause
from .._evaluation.evaluator import Evaluator
from .._evaluation.intervals import DECIDING, Spread
from .._evaluation.value import Metric
from . import gate
from .gate import Check, Limited


def judge(evaluator: Evaluator, clauses: Sequence[Clause]) -> dict[int, list[Check]]:
    """Return the check of each clause at each point. One with a caveat is undecided."""
    return gate.judge(evaluator, clauses, _check_point)


def _check_point(
    clause: Clause, metrics: Sequence[Metric], limited: Limited, point: int, runs: Sequence[int]
) -> Check:
    """Return the check of the metric that decides: one that fails, or else an undecided one."""
    checks = []
    for metric in metrics:
        value = metric.evaluate(point, None)
        if value.missing:
            return Check(clause, math.nan, 0, f"{clause.text}: {value.missing}")
        if not value.count and not value.left_out:
            continue
        check = gate.check_value(clause, metric, value, 0, limited)
        caveat = gate.tell_doubt(clause, value, clause.holds(value.number), DECIDING)
        fails_surely = not caveat and not clause.holds(value.number)
        if (check.left_out or value.failed) and not fails_surely:
            of_runs = [
                gate.check_value(clause, metric, metric.evaluate(point, run), run, limited)
                for run in runs
            ]
            doubt = _tell_doubt_about_left_out(check, of_runs)
            caveat = doubt if check.fails_by_left_out else caveat or doubt
        checks.append(replace(check, caveat=caveat, pooled=value))
    if not checks:
        return Check(clause, math.nan, 0, f"{clause.text}: no run has a value of it")
    worst = max(checks, key=gate.judged_badness)
    return worst if worst.fails and len(metrics) > 1 else replace(worst, flow="")


def _tell_doubt_about_left_out(pooled: Check, of_runs: Sequence[Check]) -> str:
    """Say if the runs disagree on whether failed and pending operations break a clause.

    These count as infinite, which has no standard error. So this is the sign test.
    """
    broken = sum(check.fails_by_left_out for check in of_runs)
    agreeing = len(of_runs) - broken
    if pooled.fails_by_left_out:
        agreeing = sum(not check.passed for check in of_runs)
    majority = Spread(agreeing / len(of_runs), trials=len(of_runs)).interval(DECIDING)
    if not (broken or pooled.fails_by_left_out) or majority.low > 0.5:
        return ""
    return f"failed or pending operations break the limit in {broken} of {len(of_runs)} runs"
