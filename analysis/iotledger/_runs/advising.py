# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Advice by experiment: repeats a run with the same seed and one key relieved, for a few keys.

The further runs are kept in the result's folder `advice`, so that a repeated command finds them.
Their budget is in estimated CPU time, so every machine makes the same runs.
"""

from __future__ import annotations

import math
import re
import tempfile
from dataclasses import dataclass, field, replace
from itertools import islice
from pathlib import Path
from typing import Any, Callable, Iterable, Iterator, Mapping, NamedTuple, Sequence

from .. import _core
from .._base.caller import warn_caller
from .._base.heading import read_heading
from .._base.points import Point, file_name
from .._base.progress import Progress
from .._base.text import listed
from .._evaluation import conditions, evaluator
from .._evaluation.conditions import Clause
from .._judging import advice as advice_file
from .._judging import candidates, experiments, swept_changes
from .._judging.advice import Advice, Experiment, Measurement
from .._judging.candidates import Candidate
from .._judging.experiments import Goal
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
MOST_FURTHER_STEPS = 4  # the variants in which some of these keys go farther, or the other way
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
    scenario: Scenario


@dataclass
class _Planner:
    """Plans the variants of one point, each of them once."""

    baseline: Baseline
    runs: Sequence[int]
    out: Path  # the folder of the result
    options: Mapping[str, Any]  # of `sweeps.make_plan`
    folders: list[Path] = field(default_factory=list)  # of the variants so far
    swept: list[str] = field(default_factory=list)  # the keys that it has left to the sweep

    def relieve(
        self, candidate: Candidate, factor: float = experiments.STEP
    ) -> _core.KeyRelief | None:
        """Return the change of a key, if it can be relieved. No load can."""
        return _core.relieve(self.baseline.scenario.core, candidate.key, candidate.reason, factor)

    def plan(self, steps: Iterable[tuple[Candidate, float]]) -> Iterator[_Variant]:
        """Yield the variant for each candidate and factor, unless it is invalid or nothing new."""
        baseline = self.baseline
        for candidate, factor in steps:
            relief = self.relieve(candidate, factor)
            if not relief:
                continue
            if key := swept_changes.find_swept_key(baseline.tables.points, baseline.point, relief):
                self.swept.append(key)
                continue
            first = relief.changes[0]
            folder = self.out / EXPERIMENTS / file_name(f"{first.key}={first.after}")
            if folder in self.folders:
                continue
            try:
                scenario = variants.vary(baseline.scenario, _list_settings(relief), "advice")
                plan = variants.make_plan(scenario, folder, self.runs, **self.options)
            except ValueError:  # as when a shorter delay leaves the partitions no lookahead
                continue
            self.folders.append(folder)
            yield _Variant(candidate, relief, plan, scenario)


@dataclass(frozen=True)
class _Comparison:
    """Compares finished variants with the same runs of the baseline."""

    baseline: Baseline
    goal: Goal
    unchanged: Measurement
    temporary: Path  # a folder for merged tables

    def evaluate(self, variant: _Variant, error: str) -> Experiment:
        """Return what a variant has shown. @param error of its run; empty if there was none"""
        candidate, relief, plan, scenario = variant
        measured = Measurement(None)
        if not error:
            folders = [Path(task.folder) for task in plan.tasks]
            after = _read(self.baseline, plan.points[0], folders, self.temporary)
            measured = experiments.measure(self.goal, *after)
        return Experiment(
            relief.key,
            relief.how,
            _list_settings(relief),
            measured,
            experiments.is_help(self.goal, self.unchanged, measured)
            and not (candidate.is_limit and experiments.only_absorbs(self.unchanged, measured)),
            candidate.queue,
            candidate.node,
            error,
            experiments.is_gain(self.goal, self.unchanged, measured),
            _find_new_warning(self.baseline.scenario, scenario),
        )

    def list_further_steps(
        self, chosen: Sequence[_Variant], tried: Sequence[Experiment]
    ) -> Iterator[tuple[Candidate, float]]:
        """Yield the candidates that their first experiments have not settled, with new factors."""
        is_met = any(experiment.helps and experiment.measured.passed for experiment in tried)
        for (candidate, *_), first in zip(chosen, tried):
            for factor in experiments.choose_further_steps(
                self.goal, self.unchanged, candidate, first, is_met
            ):
                yield candidate, factor


def _find_new_warning(before: Scenario, after: Scenario) -> str:
    """Return the first warning that a change brings, unless only its numbers are new."""

    def without_numbers(text: str) -> str:
        return re.sub(r"\d[\d.,]*\s?\w*", "", text)

    known = {without_numbers(warning.reason) for warning in before.core.diagnostics}
    for warning in after.core.diagnostics:
        if without_numbers(warning.reason) not in known:
            return "; ".join(filter(None, [warning.reason, warning.hint]))
    return ""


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
            unchanged = experiments.measure(goal, *before)
            comparison = _Comparison(baseline, goal, unchanged, Path(temporary))
            planner = _Planner(baseline, runs, self.out, self.options)
            loss_keys = baseline.scenario.core.outline.transport.losses
            ranked = candidates.rank(Outcome(before.tables), goal.term, loss_keys, planner.relieve)
            count = int(min(budget / (cost * len(runs)), MOST_KEYS + MOST_FURTHER_STEPS))
            tried = self._experiment(ranked, max(count, fewest), planner, comparison)
        if not tried or self.is_incomplete:
            return None
        remove_experiments(self.out, keep=planner.folders)
        return Advice(
            baseline.point.number,
            runs,
            goal.label,
            goal.unit,
            goal.is_share,
            unchanged,
            tuple(experiments.sort_best_first(goal, unchanged, tried)),
            tuple(dict.fromkeys(planner.swept)),
        )

    def _experiment(
        self, ranked: Sequence[Candidate], count: int, planner: _Planner, comparison: _Comparison
    ) -> list[Experiment]:
        """Relieve the first keys, and then some of them again. @param count of variants, at most"""
        first_steps = ((candidate, experiments.STEP) for candidate in ranked)
        chosen = list(islice(planner.plan(first_steps), min(count, MOST_KEYS)))
        if chosen and self.announce:
            self.announce(listed([variant.relief.key for variant in chosen]))
        tried = self._compare(chosen, comparison)
        further = planner.plan(comparison.list_further_steps(chosen, tried))
        left = min(count - len(chosen), MOST_FURTHER_STEPS)
        return [*tried, *self._compare(list(islice(further, left)), comparison)]

    def _compare(self, chosen: Sequence[_Variant], comparison: _Comparison) -> list[Experiment]:
        """Return what some variants show; nothing if the machine has failed."""
        errors = self._run([variant.plan for variant in chosen]) if chosen else {}
        if self.is_incomplete:
            return []
        return [
            comparison.evaluate(variant, errors.get(variant.plan.out, "")) for variant in chosen
        ]

    def _run(self, plans: Sequence[Plan]) -> dict[Path, str]:
        """Make the missing runs. @return the errors of any that failed, by their plans' folders"""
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
        lacks_failure = is_failing and not any(check.is_broken for check in reading.judgment.checks)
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
