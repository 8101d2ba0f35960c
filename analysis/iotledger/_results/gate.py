# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether each point of a result meets the scenario's `require`. It does if each of its runs does.
"""

from __future__ import annotations

import math
from dataclasses import replace
from functools import cached_property
from typing import Any, NamedTuple, Sequence

import pandas as pd

from .._base.frames import places
from .._base.points import Point
from .._subjects.outcomes import Activity
from .._subjects.subject import Subject
from .._subjects.tables import Tables
from . import conditions, summary
from .conditions import Clause
from .outcome import Outcome, count_by_publisher


class Check(NamedTuple):
    """How a point meets one clause."""

    clause: Clause
    value: float  # of the worst run; NaN if a run has no such quantity
    run: int  # that run
    error: str = ""  # why there is no value
    flow: str = ""  # which has the value, if the clause fails and is about several flows

    @property
    def passed(self) -> bool:
        """What was not measured does not pass."""
        return self.clause.holds(self.value)


class Runs:
    """The runs in the tables of a result, each as `find` sees a trial."""

    def __init__(self, tables: Tables):
        self.tables = tables
        self._places: dict[str, dict[Any, Any]] = {}  # of each run's rows, by table
        self._counts: dict[str, pd.DataFrame] = {}

    @cached_property
    def numbers(self) -> dict[int, list[int]]:
        """The runs of each point."""
        found: dict[int, set[int]] = {point.number: set() for point in self.tables.points}
        for rows in (
            self.tables.resources,
            self.tables.all_events,
            *map(self.tables.rows, self.tables.activities),
        ):
            for point, run in places(rows["point"], rows["run"]):
                found[point].add(int(run))
        return {point: sorted(runs) or [1] for point, runs in found.items()}

    @cached_property
    def summaries(self) -> pd.DataFrame:
        """The summary of each run."""
        return summary.of_runs(self.tables)

    def rows(self, subject: Subject, point: int, run: int) -> pd.DataFrame:
        """The rows that one run has of a table."""
        rows = self.tables.rows(subject)
        if subject.name not in self._places:
            self._places[subject.name] = places(rows["point"], rows["run"])
        return rows.iloc[self._places[subject.name].get((point, run), [])]

    def counts(self, name: str) -> pd.DataFrame:
        """`count_by_publisher` of a table."""
        if name not in self._counts:
            self._counts[name] = count_by_publisher(self.tables, name)
        return self._counts[name]

    def outcome(self, point: Point, run: int) -> Outcome:
        """What a run has shown."""
        return _OutcomeOfRun(self, point, run)


class _TablesOfRun(Tables):
    """One run's part of tables that have been read."""

    def __init__(self, runs: Runs, point: Point, run: int):
        super().__init__(runs.tables.folder, [point])
        self.shares = runs.tables.shares
        self._runs, self._run = runs, run

    def rows(self, subject: Subject) -> pd.DataFrame:
        return self._runs.rows(subject, self.points[0].number, self._run)


class _OutcomeOfRun(Outcome):
    """Takes its summary and its counts from those of all runs, which count every row of a sampled
    table.
    """

    def __init__(self, runs: Runs, point: Point, run: int):
        super().__init__(_TablesOfRun(runs, point, run), whole=runs.tables)
        self._runs, self._point, self._run = runs, point.number, run

    @cached_property
    def summary(self) -> pd.DataFrame:
        return self._of_this_run(self._runs.summaries).set_index("quantity")

    def _ends(self, kind: Activity) -> pd.DataFrame:
        return self._of_this_run(self._runs.tables.whole(kind.name).ends)

    def _counts(self, name: str) -> pd.DataFrame:
        return self._of_this_run(self._runs.counts(name))

    def _of_this_run(self, rows: pd.DataFrame) -> pd.DataFrame:
        return rows[(rows["point"] == self._point) & (rows["run"] == self._run)]


def judge(runs: Runs, condition: str) -> dict[int, list[Check]]:
    """Each clause of a condition at each point."""
    clauses = conditions.parse(condition)
    found = {}
    for point in runs.tables.points:
        checks = []
        for run in runs.numbers[point.number]:
            outcome = runs.outcome(point, run)
            checks.append([_check(clause, outcome, clauses, run) for clause in clauses])
        found[point.number] = [max(of_clause, key=_badness) for of_clause in zip(*checks)]
    return found


def _check(clause: Clause, outcome: Outcome, clauses: Sequence[Clause], run: int) -> Check:
    try:
        value = conditions.measure(clause, outcome, clauses)
    except ValueError as error:
        return Check(clause, math.nan, run, str(error).removeprefix("condition: "))
    return Check(
        clause,
        value,
        run,
        flow="" if clause.holds(value) else _flow_with(value, clause, outcome, clauses),
    )


def _flow_with(value: float, clause: Clause, outcome: Outcome, clauses: Sequence[Clause]) -> str:
    """The flow, or the entry of `traffic.publishers`, that has a clause's worst value; empty if
    there is no choice.
    """
    if clause.quantity in ("loss", "success"):
        for entry, loss in outcome.entry_losses.items():
            if value == (loss if clause.quantity == "loss" else 1 - loss):
                return entry
    if clause.subject or clause.quantity not in conditions.OF_FLOWS or len(outcome.main) < 2:
        return ""
    return next(
        (
            flow.activity.spoken(flow.name)
            for flow in outcome.main
            if conditions.measure(replace(clause, subject=flow.name), outcome, clauses) == value
        ),
        "",
    )


def _badness(check: Check) -> tuple[bool, float]:
    return (
        (True, 0.0)
        if math.isnan(check.value)
        else (False, check.value if check.clause.is_upper else -check.value)
    )
