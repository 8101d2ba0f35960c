# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures the capacities that a scenario asks for, once its runs as written have finished.

This module loads no large library, because a command imports it before the first run begins.
"""

from __future__ import annotations

import csv
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Mapping, NamedTuple, Sequence

from .. import _core
from .._base import effort
from .._base.definitions import CAPACITY
from .._base.heading import read_heading
from .._base.points import expand, file_name
from .._base.progress import Progress, Silent
from .._base.refusals import without_place
from .._base.text import noun
from .._evaluation import conditions, loads
from .._store import capacity_table, former_defaults
from .._store.capacity_table import FAILED, MEASURED, NO_RATE, NOT_ASKED, OVER, TRIALS, Row
from .scenario import Scenario
from .sweeps import Plan, SweepError, SweepInterrupted
from .workers import Task

if TYPE_CHECKING:
    from .capacity_search import Capacity, Request

NOUNS = "capacity trials"


class Run(NamedTuple):
    """A finished run as written."""

    point: int
    number: int
    folder: Path


@dataclass
class CapacityStep:
    """Gives finished runs their table `capacities`, or removes it if none is asked for any more."""

    scenario: Scenario
    points: Callable[[], Mapping[int, Scenario]]  # returns each point's scenario as written
    progress: Callable[..., Progress] | None = None  # such as `progress.for_stream`
    options: Mapping[str, Any] = field(default_factory=dict)  # of `sweeps.make_plan`
    announce: Callable[[], None] | None = None  # is called before the first trial is executed
    # The error of each measurement that has failed. A repeated command tries these again.
    errors: list[str] = field(default_factory=list, init=False)

    @classmethod
    def from_plan(
        cls,
        scenario: Scenario,
        plan: Plan,
        progress: Callable[..., Progress] | None,
        announce: Callable[[], None] | None = None,
    ) -> CapacityStep:
        """Return the step for a sweep, whose trials are made as its runs are."""

        def list_points() -> dict[int, Scenario]:
            core = former_defaults.apply(plan.out, scenario.core)[0] if plan.keep else scenario.core
            return {
                point.number: Scenario(core.at_point(dict(point.values)), scenario.objects)
                for point in (plan.points if core is scenario.core else expand(core))
            }

        task = plan.tasks[0]
        options = {"run_point": task.run_point, "cores": task.cores, "keep": plan.keep}
        return cls(scenario, list_points, progress, options, announce)

    def __call__(self, tasks: Sequence[Task], jobs: int | None, executor: Any) -> None:
        """Do what `measure` does for the runs of a sweep."""
        runs = [Run(task.point, task.run, Path(task.folder)) for task in tasks]
        self.measure(runs, jobs, executor)

    def measure(self, runs: Sequence[Run], jobs: int | None = None, executor: Any = None) -> None:
        """Make the trials that some runs lack, and write their tables.

        @throws SweepInterrupted, OSError
        """
        subjects = self._list_subjects(runs)
        if not subjects:
            for run in runs:
                capacity_table.write(run.folder, [])
            return
        points = self.points()
        rows: dict[Run, dict[str, Row]] = {run: {} for run in runs}
        requests: list[tuple[Run, Request]] = []
        for run in runs:
            point = points[run.point]
            every = point.core.outline.loads
            asked = {load.name for subject in subjects for load in loads.select(subject, every)}
            # The trials of another build cannot be read again, but their outcome is kept.
            kept = capacity_table.read_capacities(run.folder) if self.options.get("keep") else {}
            for place, load in enumerate(every, 1):
                outcome = NO_RATE if load.obstacle else NOT_ASKED
                row = Row(run.number, load.name, load.section, outcome, detail=load.obstacle)
                if load.name in asked and load.name in kept:
                    row = kept[load.name]
                elif load.name in asked and not load.obstacle:
                    requests.append((run, _make_request(point, load.name, place, run)))
                rows[run][load.name] = row
        outcomes = self._search([request for _, request in requests], jobs, executor)
        self.errors += [outcome for outcome in outcomes if isinstance(outcome, str)]
        for (run, request), found in zip(requests, outcomes):
            rows[run][request.load] = _complete(rows[run][request.load], found)
        for run in runs:
            capacity_table.write(run.folder, list(rows[run].values()))

    def describe_errors(self) -> list[str]:
        """Return a line about the first trial that failed, if any did."""
        return [
            f"a capacity is missing, because a trial failed: {error}" for error in self.errors[:1]
        ]

    def _list_subjects(self, runs: Sequence[Run]) -> set[str]:
        """Return the subjects of the capacities that are asked for, and that no program records."""
        core = self.scenario.core
        terms = [term for _, term in conditions.list_asked(read_heading(core.to_yaml()))]
        subjects = {term.subject for term in terms if term.quantity == CAPACITY}
        recorded = {subject for subject in subjects if loads.may_be_recorded(subject, core)}
        if recorded and any(_has_recorded(run.folder) for run in runs):
            return subjects - recorded
        return subjects

    def _search(
        self, requests: Sequence[Request], jobs: int | None, executor: Any
    ) -> list[Capacity | str]:
        """Return each request's capacity or error. One that fails does not stop the others."""
        from .capacity_search import measure

        if not requests:
            return []
        progress = _Rounds(self.progress, self.announce)
        try:
            return list(measure(requests, jobs, executor, progress, self.options))
        except SweepInterrupted as stop:
            counted = f"{noun(stop.total, NOUNS)} of this round"
            raise SweepInterrupted(stop.finished, stop.total, counted) from None
        except SweepError as error:
            errors = [_find_error(request, error) for request in requests]
            if not any(errors):
                raise
            rest = [request for request, text in zip(requests, errors) if not text]
            others = iter(self._search(rest, jobs, executor))
            return [text or next(others) for text in errors]
        except ValueError as error:  # a trial is no valid scenario, or has no readable result
            if len(requests) == 1:
                return [" ".join(without_place(error).split())]
            return [self._search([request], jobs, executor)[0] for request in requests]


def _make_request(point: Scenario, load: str, place: int, run: Run) -> Request:
    """@param place of the load among its point's, since two names may give one file name"""
    from .capacity_search import Request

    folder = run.folder / TRIALS / f"{place}-{file_name(load)}"
    return Request(point, load, run.number, folder, run.folder)


def _find_error(request: Request, error: SweepError) -> str:
    """Return the error of a request's first trial that failed; empty if none did."""
    for failure in error.failures:
        if Path(failure.task.folder).is_relative_to(request.folder):
            return " ".join(failure.error.split())
    return ""


def _complete(row: Row, found: Capacity | str) -> Row:
    """Return the row of a load with its capacity, or with the error of its trial."""
    if isinstance(found, str):
        return replace(row, outcome=FAILED, detail=found)
    outcome = OVER if found.is_lower_bound else MEASURED
    return replace(
        row,
        outcome=outcome,
        capacity=float(found.rate),
        kind=found.kind,
        node=found.node,
        detail=found.reason,
        offered=float(found.offered),
        failed=float(found.failed),
    )


def _has_recorded(run: Path) -> bool:
    """Return whether a device program has recorded a value named capacity in a run."""
    from .._store import records

    path = run / f"{records.TABLE}.csv"
    if not path.is_file():
        return False
    with open(path, encoding="utf-8", newline="") as file:
        columns = records.recorded(next(csv.reader(file)))
    return any(records.split(column)[0].lower() == CAPACITY for column in columns)


def estimate_seconds(run: Path) -> float:
    """Return the CPU time of a run's trials [s], by an estimate that is the same everywhere."""
    files = [trial / "scenario.yaml" for trial in capacity_table.list_trials(run / TRIALS)]
    return sum(effort.expected_seconds(_core.Scenario.load(str(file))) for file in files)


class _Rounds:
    """Implements `Progress` for trials, of which each round gets a display of its own."""

    def __init__(self, make: Callable[..., Progress] | None, announce: Callable[[], None] | None):
        self._make, self._announce = make, announce
        self._shown: Progress = Silent()

    def begin(self, total: int, kept: int, jobs: int, expected: float = 0.0) -> None:
        if self._announce:
            self._announce()
            self._announce = None
        self._shown = self._make(nouns=NOUNS) if self._make else Silent()
        self._shown.begin(total, kept, jobs, expected)

    def update(
        self,
        done: int,
        failed: int,
        left: float | None,
        share: float,
        simulated: float = 0.0,
        activity: str = "",
    ) -> None:
        self._shown.update(done, failed, left, share, simulated, activity)

    def end(self) -> None:
        self._shown.end()
