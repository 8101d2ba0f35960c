# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One record for each point of a result: its verdict, doubt, overload and failures.

The answer, the best point, the stopping rule, `find`, the exit code and JSON all read this record.
"""

from __future__ import annotations

import enum
import math
from dataclasses import dataclass, replace
from typing import Mapping, Sequence

from .._evaluation import evaluator, stability
from .._evaluation.conditions import Clause
from .._subjects import flows, idle
from .._subjects.subject import Tables
from . import findings as findings_file
from . import gate, pooled_gate
from .findings import Finding, Findings
from .gate import Check
from .overload import Overload, find_overload


class Verdict(enum.Enum):
    """How a point meets the keys `require` and `check`. The value is its mark in a table."""

    PASSES = "passes"
    FAILS = "fails"
    UNDECIDED = "undecided"


@dataclass(frozen=True)
class Judgment:
    """What the runs of one point have shown."""

    verdict: Verdict | None
    """None if there is neither a condition nor a check. No point of an unfinished sweep passes."""
    checks: Sequence[Check]
    """The measured value of each clause of the condition."""
    violation: str | None
    """What the scenario's `check` objects to. Empty if it passes, and None if there is none."""
    doubt: Check | None
    """The check for which a longer run may change the verdict, if there is one."""
    overload: Overload | None
    """The evidence, if the point is overloaded."""
    is_saturated: bool
    """Whether it is not overloaded, but has a resource that is at least 90 % utilized."""
    failures: int
    """The number of the operations that failed or were lost, in all runs."""
    ended: int
    """The number of the operations that ended, with or without success."""

    @property
    def is_contradicted(self) -> bool:
        """Whether the further runs for a doubt have reversed the verdict."""
        as_written = all(check.passed_as_written for check in self.checks)
        return as_written != all(check.passed for check in self.checks)


def judge(
    tables: Tables, clauses: Sequence[Clause], needs_faults: bool = True
) -> dict[int, Judgment]:
    """Return the judgment of each point, with the findings of any further runs that are stored.

    @param clauses of the condition; there may be none
    @param needs_faults whether a point fails if one of its runs ended before a fault was due
    """
    checks: dict[int, list[Check]] = {}
    if clauses and tables.is_staged:
        checks = pooled_gate.judge(evaluator.of(tables), clauses)
    elif clauses:
        checks = gate.judge(evaluator.of(tables), clauses)
    violations = _find_violations(tables)
    judgments = {}
    for point in tables.runs:
        point_checks = checks.get(point, [])
        violation = violations.get(point)
        if needs_faults and (missed := idle.find_missed_fault(tables, point)):
            point_checks = [_without_fault(check, *missed) for check in point_checks]
            if violation == "" and not point_checks:
                violation = missed[1]
        overload = find_overload(tables, point)
        verdict = _decide(point_checks, violation, is_finished=not tables.unfinished)
        judgments[point] = Judgment(
            verdict,
            point_checks,
            violation,
            None if violation else _find_doubt(point_checks),
            overload,
            not overload and stability.is_busy(tables, point),
            *_count_failures(tables, point),
        )
    for point, findings in findings_file.load(tables.folder).items() if checks else ():
        if point in judgments:
            judgments[point] = with_findings(judgments[point], findings)
    return judgments


def to_findings(pooled: Judgment, runs: int, stretch: int) -> Findings:
    """Return what some runs of `precision` have shown about each clause that they measure."""
    findings = {}
    for check in pooled.checks:
        if not check.error and not check.is_capacity:
            passed = None if check.is_undecided else check.passed
            value = check.judged if math.isfinite(check.judged) else None
            findings[_name(check)] = Finding(passed, value, runs, stretch, check.overload)
    return findings


def with_findings(judgment: Judgment, findings: Findings) -> Judgment:
    """Return a judgment in which further runs decide each clause that they can."""
    if not judgment.doubt:
        return judgment
    checks = []
    for check in judgment.checks:
        further = findings.get(_name(check))
        is_decided = further and further.passed is not None
        checks.append(replace(check, further=further, caveat="" if is_decided else check.caveat))
    verdict = _decide(checks, judgment.violation, judgment.verdict is not Verdict.UNDECIDED)
    return replace(judgment, verdict=verdict, checks=checks, doubt=_find_doubt(checks))


def _without_fault(check: Check, run: int, reason: str) -> Check:
    """Return the check of a point that has missed a fault, and so cannot show that it passes."""
    if check.is_capacity or (check.fails and not check.caveat):
        return check
    return Check(check.clause, math.nan, run, f"{check.clause.text}: {reason}", missed=reason)


def _name(check: Check) -> str:
    return findings_file.name_clause(check.clause.text, check.clause.sign, check.clause.bound)


def having(judgments: Mapping[int, Judgment], verdict: Verdict) -> list[int]:
    """Return the points with a verdict."""
    return [point for point, judgment in judgments.items() if judgment.verdict is verdict]


def _decide(checks: Sequence[Check], violation: str | None, is_finished: bool) -> Verdict | None:
    if not checks and violation is None:
        return None
    if violation or any(check.fails for check in checks):
        return Verdict.FAILS
    if is_finished and all(check.passed for check in checks):
        return Verdict.PASSES
    return Verdict.UNDECIDED


def _find_violations(tables: Tables) -> dict[int, str]:
    """Return what the scenario's check objects to at each point; empty where all runs pass."""
    violations: dict[int, str] = {}
    for rows in tables.pieces("checks", ["violation"]) if "checks" in tables else ():
        for point, run, text in zip(rows["point"], rows["run"], rows["violation"]):
            if not violations.get(point):
                where = f" (run {run})" if text and len(tables.runs[point]) > 1 else ""
                violations[int(point)] = text + where
    return violations


def _find_doubt(checks: Sequence[Check]) -> Check | None:
    if any(check.pooled for check in checks):  # it would be undecided instead
        return None
    if deciding := [check for check in checks if not check.passed]:
        return deciding[0] if all(check.caveat for check in deciding) else None
    return next((check for check in checks if check.caveat), None)


def _count_failures(tables: Tables, point: int) -> tuple[int, int]:
    """Return how many operations of the main flows failed, and how many ended."""
    main = [flows.operations(tables, flow, point) for flow in evaluator.of(tables).flows.main]
    failures = sum(int(operations.has_failed.sum()) for operations in main)
    return failures, sum(int((~operations.is_pending).sum()) for operations in main)
