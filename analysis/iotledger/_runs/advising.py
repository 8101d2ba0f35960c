# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Advice by experiment: repeats a run with the same seed and one key relieved, for a few keys.

The further runs are kept in the result's folder `advice`, so that a repeated command finds them.
Their budget is in estimated CPU time, so every machine makes the same runs.
"""

from __future__ import annotations

import math
import tempfile
from dataclasses import dataclass, field, replace
from itertools import islice
from pathlib import Path
from typing import Any, Callable, Iterator, Mapping, NamedTuple, Sequence

from .. import _core
from .._base.caller import warn_caller
from .._base.heading import read_heading
from .._base.points import Point, file_name
from .._base.progress import Progress
from .._base.text import listed
from .._evaluation import conditions, evaluator
from .._evaluation.conditions import Clause
from .._judging import advice as advice_file
from .._judging import candidates, experiments
from .._judging.advice import Advice, Experiment, Measurement
from .._judging.candidates import Candidate
from .._judging.judgment import Judgment, judge
from .._judging.outcome import Outcome
from .._results import merge
from .._store import manifest, mentions
from .._store.folders import EXPERIMENTS, remove_experiments
from .._subjects.tables import Tables
from . import counted_work, stretching, variants
from .scenario import Scenario
from .sweeps import Plan, SweepError

MOST_KEYS = 4
# The budget is this share of the estimated CPU time of all runs so far, and at least this time [s].
# Our choice: a run of a few seconds gets all keys, and a study takes a fifth longer at most.
BUDGET_SHARE, LEAST_BUDGET = 0.2, 20.0


def find_budget(spent: float) -> float:
    """Return the estimated CPU time for the further runs, after some has been spent [s]."""
    return max(BUDGET_SHARE * spent, LEAST_BUDGET)


@dataclass(frozen=True)
class Baseline:
    """The finished runs of the point that gets advice."""

    scenario: Scenario  # without a sweep, and with the length that these runs have
    clauses: Sequence[Clause]
    tables: Tables  # of the whole result
    point: Point
    judgment: Judgment
    folders: Mapping[int, Path]  # of its runs, by their numbers

    @classmethod
    def from_sweep(
        cls,
        scenario: Scenario,
        clauses: Sequence[Clause],
        tables: Tables,
        number: int,
        judgment: Judgment,
    ) -> Baseline:
        """Return a point of the merged tables of a scenario."""
        point = next(point for point in tables.points if point.number == number)
        core = scenario.core.at_point(dict(point.values))
        if point.stretch > 1:
            longer = stretching.stretch(core, point.steady_loads or (), point.stretch)
            assert longer, "`precision` has made runs of this length"
            core = longer
        folders = {run: tables.folder / point.folder / f"run{run}" for run in tables.runs[number]}
        return cls(Scenario(core, scenario.objects), clauses, tables, point, judgment, folders)


class _Reading(NamedTuple):
    """Some runs of one scenario, judged as a point of their own."""

    tables: Tables
    judgment: Judgment


class _Variant(NamedTuple):
    candidate: Candidate
    relief: _core.KeyRelief
    plan: Plan


@dataclass
class Experimenter:
    """Makes the further runs."""

    out: Path  # the folder of the result
    jobs: int | None = None
    executor: Any = None
    progress: Callable[[], Progress | None] | None = None
    announce: Callable[[str], None] | None = None  # gets the keys before their runs begin
    options: Mapping[str, Any] = field(default_factory=dict)  # of `sweeps.make_plan`
    # Whether the machine has failed in a further run, so that the advice is still to be given.
    is_incomplete: bool = field(default=False, init=False)

    def try_keys(self, baseline: Baseline, budget: float, fewest: int = 0) -> Advice | None:
        """Return what relieving some keys gives; None if no key could be tried, or if incomplete.

        @param budget estimated CPU time [s]
        @param fewest keys that are tried even beyond it
        @throws SweepInterrupted, OSError
        """
        if has_real_programs(baseline.scenario):
            return None
        cost = estimate_seconds(baseline)
        if cost > budget and not fewest:
            return None
        with tempfile.TemporaryDirectory(prefix="iot-ledger-") as temporary:
            runs, before = _choose_runs(baseline, Path(temporary))
            heading = read_heading(baseline.scenario.to_yaml())
            goal = experiments.choose_goal(*before, heading)
            if not goal:
                return None
            loss_keys = baseline.scenario.core.outline.transport.losses
            ranked = candidates.rank(Outcome(before.tables), goal.term, loss_keys)
            count = max(int(min(budget / (cost * len(runs)), MOST_KEYS)), fewest)
            chosen = list(islice(self._plan(baseline, ranked, runs), count))
            if not chosen:
                return None
            errors = self._run(chosen)
            if self.is_incomplete:
                return None
            unchanged = experiments.measure(goal, *before)
            tried = []
            for candidate, relief, plan in chosen:
                measured = Measurement(None)
                if plan.out not in errors:
                    folders = [Path(task.folder) for task in plan.tasks]
                    after = _read(baseline, plan.points[0], folders, Path(temporary))
                    measured = experiments.measure(goal, *after)
                experiment = Experiment(
                    relief.key,
                    relief.how,
                    _list_settings(relief),
                    measured,
                    experiments.is_help(goal, unchanged, measured),
                    candidate.queue,
                    candidate.node,
                    errors.get(plan.out, ""),
                )
                tried.append(experiment)
        best_first = tuple(experiments.sort_best_first(goal, unchanged, tried))
        point = baseline.point.number
        return Advice(point, runs, goal.label, goal.unit, goal.is_share, unchanged, best_first)

    def _plan(
        self, baseline: Baseline, ranked: Sequence[Candidate], runs: Sequence[int]
    ) -> Iterator[_Variant]:
        """Yield the variant of each candidate that can be relieved. No load can."""
        for candidate in ranked:
            reason = candidate.queue or candidate.cause
            relief = _core.relieve(baseline.scenario.core, candidate.key, reason)
            if not relief:
                continue
            first = relief.changes[0]
            folder = self.out / EXPERIMENTS / file_name(f"{first.key}={first.after}")
            try:
                scenario = variants.vary(baseline.scenario, _list_settings(relief), "advice")
                plan = variants.make_plan(scenario, folder, runs, **self.options)
            except ValueError:  # as when a shorter delay leaves the partitions no lookahead
                continue
            yield _Variant(candidate, relief, plan)

    def _run(self, chosen: Sequence[_Variant]) -> dict[Path, str]:
        """Make the missing runs. @return the errors of any that failed, by their plans' folders"""
        plans = [variant.plan for variant in chosen]
        remove_experiments(self.out, keep=[plan.out for plan in plans])
        if self.announce:
            self.announce(listed([variant.relief.key for variant in chosen]))
        progress = self.progress() if self.progress else None
        try:
            variants.make_runs(plans, self.jobs, progress, self.executor)
        except SweepError as error:
            if error.machine_error:
                self.is_incomplete = True
                warn_caller(
                    [f"the advice is missing: {variants.suggest_retry(error)}"], UserWarning
                )
            return variants.find_errors(error)
        return {}


def advise_sweep(
    scenario: Scenario, tables: Tables, experimenter: Experimenter, is_forced: bool
) -> Advice | None:
    """Return the advice for the first point that fails its condition or is overloaded.

    @param is_forced whether there is no budget, and the slowest point stands in if all are fine
    """
    clauses = _read_clauses(scenario, tables, is_forced)
    judgments = judge(tables, clauses)
    number = experiments.find_troubled(judgments)
    if not number and not is_forced:
        return None
    number = number or experiments.find_slowest(tables, read_heading(scenario.to_yaml()))
    baseline = Baseline.from_sweep(scenario, clauses, tables, number, judgments[number])
    spent = counted_work.estimate_result(tables, scenario.core)
    return experimenter.try_keys(baseline, math.inf if is_forced else find_budget(spent))


def advise_run(scenario: Scenario, folder: Path, run: int) -> None:
    """Add advice to the result of a single run, whatever it costs."""
    tables = Tables(folder)
    clauses = _read_clauses(scenario, tables, is_forced=True)
    judgment = judge(tables, clauses)[1]
    baseline = Baseline(scenario, clauses, tables, tables.points[0], judgment, {run: folder})
    if advice := Experimenter(folder).try_keys(baseline, math.inf):
        facts = manifest.load(folder)
        advice_file.store(advice, folder)
        manifest.write(folder, facts, [*facts["files"], advice_file.FILE], facts["files"])


def _read_clauses(scenario: Scenario, tables: Tables, is_forced: bool) -> Sequence[Clause]:
    """Return the clauses that one further run can measure.

    @param is_forced whether the user has asked for advice, and so is told of the others
    """
    clauses = conditions.parse_requirement(read_heading(scenario.to_yaml()).requirement)
    measured = [clause for clause in clauses if not evaluator.of(tables).is_capacity(clause.term)]
    if is_forced and len(measured) < len(clauses):
        line = "the advice leaves out the capacity; to see whether a key raises it, sweep that key"
        warn_caller([line], UserWarning)
    return measured


def has_real_programs(scenario: Scenario) -> bool:
    """Return whether a run involves a real client or chaincode, which may have effects."""
    kinds = {mention.kind for mention in mentions.find(scenario.to_yaml())}
    return scenario.has("serve") or mentions.Kind.PROGRAM in kinds


def estimate_seconds(baseline: Baseline) -> float:
    """Return the CPU time of one further run. What programs do shows only in a run's events."""
    return counted_work.estimate_run(next(iter(baseline.folders.values())), baseline.scenario.core)


def _list_settings(relief: _core.KeyRelief) -> dict[str, str]:
    return {change.key: change.after for change in relief.changes}


def _choose_runs(baseline: Baseline, temporary: Path) -> tuple[tuple[int, ...], _Reading]:
    """Return the first run that fails and is overloaded as the whole point is, or else all runs."""
    whole = baseline.judgment
    if len(baseline.folders) == len(baseline.tables.points) == 1:
        return tuple(baseline.folders), _Reading(baseline.tables, whole)
    is_failing = any(check.is_broken for check in whole.checks)
    for run, folder in baseline.folders.items():
        reading = _read(baseline, baseline.point, [folder], temporary)
        lacks_failure = is_failing and not experiments.misses_condition(reading.judgment)
        lacks_overload = whole.overload and not reading.judgment.overload
        if not lacks_failure and not lacks_overload:
            return (run,), reading
    folders = list(baseline.folders.values())
    return tuple(baseline.folders), _read(baseline, baseline.point, folders, temporary)


def _read(baseline: Baseline, point: Point, folders: Sequence[Path], temporary: Path) -> _Reading:
    """Judge some runs of the baseline, or of a variant. Several are judged as the baseline's are.

    @param point has their scenario
    @param temporary a folder for merged tables
    """
    point = replace(baseline.point, number=1, values={}, yaml=point.yaml)
    if len(folders) == 1:
        tables = Tables(folders[0], [replace(point, runs=0)])
    else:
        merged = Path(tempfile.mkdtemp(dir=temporary))
        merge.merge_tables(merged, [(point, folder) for folder in folders])
        tables = Tables(merged, [point])
    return _Reading(tables, judge(tables, baseline.clauses)[1])
