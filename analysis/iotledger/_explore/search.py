# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The search as a whole: from a scenario to an `Exploration` and its folder."""

from __future__ import annotations

import contextlib
import errno
import os
import sys
import tempfile
import warnings
from dataclasses import replace
from pathlib import Path
from typing import Any, Callable, Mapping, Sequence

from .. import _core
from .._base import files, places
from .._base.caller import brief_errors, warn_caller
from .._base.formats import JSON_FORMAT
from .._base.heading import read_heading
from .._base.progress import Steps
from .._base.scenario_error import ScenarioError
from .._base.text import noun
from .._evaluation import conditions
from .._runs import executors, sweeps
from .._runs.scenario import Scenario, ScenarioLike
from .._store import profile_facts
from .._store.mentions import json_text
from .._wording.verdict import tell_not_simulated
from . import page
from .climber import Climber
from .default_limit import SCHEDULES, DefaultLimit
from .exploration import Coverage, Exploration, Finding
from .findings import Findings, rank
from .guide import Guide
from .notes import list_notes
from .requests import Outcome, Trial
from .runner import Runner, ShortcutError, make_job
from .saving import Saver
from .schedules import DIGITS, replace_fault
from .space import Space
from .trials import Budget, Strategy, try_schedules

SUMMARY = "explore.json"  # in the output folder
USE_THROUGHPUT = "explore measures no capacity, so name the throughput or the loss instead"
EXAMINED_SCHEDULES = 20  # whose faults are left out one by one after a pass
UNFORKED_SCHEDULES = 2  # the last ones, which are run again to check the forks


class ExplorationError(RuntimeError):
    """`explore` had an error, such as a full disk, and found no failure. It says nothing of the
    design. `exploration` has the details.
    """

    def __init__(self, exploration: Exploration):
        super().__init__(" ".join(exploration.tell(exploration.errors[0])))
        self.exploration = exploration


class ExplorationInterrupted(KeyboardInterrupt):
    """Ctrl-C has stopped `explore`. `exploration` has what was found, and is saved."""

    def __init__(self, exploration: Exploration):
        super().__init__("the search was interrupted")
        self.exploration = exploration


class Search:
    """One call of `explore`."""

    def __init__(self, scenario: Scenario, source: Path | None, seed: int, quantity: str):
        """Check what is asked.

        @param source the scenario's file, if it has one @param quantity empty: none
        @throws ValueError, or what a module of the user's raises
        """
        scenario.core.refuse_unhonored()
        if scenario.axes or scenario.repetitions > 1:
            warnings.warn("explore ignores the sweep, and searches in run 1", stacklevel=4)
        self._scenario = scenario = scenario.at_point({})
        conditions.refuse_errors(scenario)
        if quantity:
            conditions.refuse_term(quantity, scenario, "--worst")
            worst = [conditions.parse_term(quantity)]
            conditions.refuse_trials(worst, scenario.core, "--worst", USE_THROUGHPUT)
        clauses = conditions.parse_requirement(read_heading(scenario.to_yaml()).requirement)
        terms = [clause.term for clause in clauses]
        conditions.refuse_trials(terms, scenario.core, "require", USE_THROUGHPUT)
        profile_facts.refuse_errors(scenario.to_yaml())
        _refuse_options_that_faults_reach(scenario)
        has_check = any(kind == "check" for kind, *_ in scenario.core.own_parts)
        if not (has_check or quantity or read_heading(scenario.to_yaml()).requirement):
            raise ValueError(
                "explore: expected something to test: the key check or require, --require, or "
                "--worst (see doc/explore.rst)"
            )
        self._job = make_job(scenario, quantity)
        self._source = source
        self._seed = seed
        self._show: Callable[[str, float], None] = lambda step, share: None

    def run(
        self,
        out: Path | None,
        schedules: int | None,
        seconds: float | None,
        jobs: int | None,
        executor: Any,
        steps: Steps | None,
    ) -> Exploration:
        """Search, and write the output folder. The arguments are those of `explore`."""
        self._budget = Budget(schedules, seconds)
        self._has_default_limit = not schedules and not seconds
        self._show = steps.update if steps else self._show
        with contextlib.ExitStack() as stack:
            if steps:
                stack.callback(steps.end)
            executor, jobs = stack.enter_context(executors.opened(executor, jobs))
            if out:
                stack.enter_context(sweeps.locked(out))
                _check_place(out)
            # A file cannot name a script's objects.
            folder = None if self._job.object_names else out
            folder = folder or Path(stack.enter_context(tempfile.TemporaryDirectory()))
            self._runner = Runner(self._job, executor, jobs)
            stack.callback(self._runner.close)
            exploration = self._explore(folder)
            if folder != out:
                exploration = _without_files(exploration)
            if out:
                summary = {"format": JSON_FORMAT, **exploration.to_dict()}
                files.write_bytes(out / SUMMARY, json_text(summary).encode() + b"\n")
                page.write(out, self._scenario.name, exploration)
        warn_caller(sorted(self._runner.warnings))
        return exploration

    def _explore(self, folder: Path) -> Exploration:
        self._show("running without faults", 0.0)
        try:
            base = self._runner.observe()
        except KeyboardInterrupt:
            return Exploration([], seed=self._seed, is_interrupted=True)
        if base.refusal:
            raise ValueError(base.refusal)
        exploration = Exploration([])
        if base.error:
            error = Finding(base.error.label, base.error.text, (), 0, 1, self._scenario)
            exploration = Exploration([], errors=[error])
        elif base.baseline:
            space = Space(self._scenario.core, base.baseline, base.recording)
            exploration = self._search(space, base, Saver(self._scenario, self._source, folder))
        return replace(
            exploration,
            without_faults=[violation.text for violation in base.violations],
            seed=self._seed,
            is_repeatable=self._runner.is_repeatable,
        )

    def _search(self, space: Space, base: Outcome, saver: Saver) -> Exploration:
        findings = Findings(base, self._runner, saver, self._job.quantity)
        tried = findings.tried
        effects: list[bool] = []
        is_interrupted = False
        try:
            try:
                effects = self._find(space, base, findings)
            except ShortcutError:
                findings.restart()
                self._runner.stop_shortcuts()
                effects = self._find(space, base, findings)
        except KeyboardInterrupt:
            is_interrupted = True
        notes = list(list_notes(space, self._runner, findings, base))
        if is_interrupted and (findings.list_failures() or findings.get_worst()):
            notes.insert(0, "the search was interrupted, so fewer or simpler faults may be enough")
        has_ended_early = is_interrupted or findings.list_failures() or findings.list_errors()
        if self._has_default_limit and len(tried) > SCHEDULES and not has_ended_early:
            notes.append(
                f"after {SCHEDULES} schedules, the search went on for an estimated minute of CPU "
                "time; --schedules or --seconds sets another limit"
            )
        if options := read_heading(self._scenario.to_yaml()).not_simulated:
            notes.insert(0, f"The verdict may depend on what is {tell_not_simulated(options)}.")
        if count := saver.count_earlier():
            notes.append(
                f"the folder also has {count} {noun(count, 'scenarios')} of earlier searches"
            )
        return Exploration(
            findings.list_failures(),
            worst=findings.get_worst(),
            baseline=base.measure.text if base.measure else "",
            coverage=self._cover(space, tried, base, effects) if tried else None,
            is_interrupted=is_interrupted,
            notes=notes,
            schedules=[schedule for schedule, _ in tried],
            errors=findings.list_errors(),
        )

    def _find(self, space: Space, base: Outcome, findings: Findings) -> list[bool]:
        """Try schedules and shrink the findings. @return as `_examine_faults`, after a pass"""
        self._try_schedules(space, base, findings)
        has_quantity = base.measure or rank(findings.tried)
        if self._job.quantity and not has_quantity and not findings.list_errors():
            raise ValueError(
                f"--worst: expected a quantity that the runs have, got '{self._job.quantity}'"
            )
        for share in findings.shrink(space):
            self._show("shrinking", 0.9 + 0.1 * share)
        has_findings = findings.get_worst() or findings.list_failures() or findings.list_errors()
        if has_findings or not self._runner.is_repeatable:
            return []
        self._show("counting the faults that had an effect", 0.9)
        return self._examine_faults(findings.tried, base)

    def _try_schedules(self, space: Space, base: Outcome, findings: Findings) -> None:
        guide = Guide(space, base)
        strategy: Strategy = guide
        if self._job.quantity:
            strategy = Climber(space, guide)
        trials = try_schedules(self._runner, strategy, self._seed, self._budget)
        limit = DefaultLimit(self._runner, findings)
        with contextlib.closing(trials):
            for trial in trials:
                findings.add(trial)
                count = len(findings.tried)
                if self._has_default_limit:
                    limit.update()
                    if count >= limit.schedules:
                        break
                    self._show(limit.describe_progress(), 0.9 * count / limit.schedules)
                else:
                    self._show("trying schedules", 0.9 * self._budget.share(count))
        finished = [trial for trial in findings.tried if trial.outcome.digest]
        self._runner.check_forks(finished[-UNFORKED_SCHEDULES:])

    def _examine_faults(self, tried: Sequence[Trial], base: Outcome) -> list[bool]:
        """Return whether each fault of the first schedules changes the results of its schedule."""
        pairs = [
            (replace_fault(schedule, place), outcome.digest)
            for schedule, outcome in tried[:EXAMINED_SCHEDULES]
            for place in range(len(schedule))
            if not outcome.refusal
        ]
        digests = {schedule: outcome.digest for schedule, outcome in tried} | {(): base.digest}
        others = list(dict.fromkeys(rest for rest, _ in pairs if rest not in digests))
        for rest, outcome in zip(others, self._runner.search(others)):
            digests[rest] = outcome.digest
        return [digests[rest] != digest for rest, digest in pairs]

    def _cover(
        self, space: Space, tried: Sequence[Trial], base: Outcome, effects: Sequence[bool]
    ) -> Coverage:
        faults = [fault for schedule, _ in tried for fault in schedule]
        types, nodes = {fault.type for fault in faults}, {fault.node for fault in faults}
        outcomes = [outcome for _, outcome in tried]
        changing = sum(
            outcome.digest != base.digest and not outcome.refusal for outcome in outcomes
        )
        can_count = self._runner.is_repeatable and not any(outcome.error for outcome in outcomes)
        return Coverage(
            len(tried),
            len(faults),
            [name for name in space.victims if name in types],
            [node for node in space.nodes if node in nodes],
            min(fault.at for fault in faults),
            max(fault.at for fault in faults),
            round(max(fault.end for fault in faults), DIGITS),
            min(fault.duration for fault in faults),
            max(fault.duration for fault in faults),
            changing if can_count else None,
            len(effects),
            sum(effects),
        )


def _refuse_options_that_faults_reach(scenario: Scenario) -> None:
    """Raise the error for an option of a mosquitto.conf that is refused once there are faults."""
    if scenario.has("mqtt"):
        fault = {"type": "link-down", "node": "broker", "at": "0s"}
        try:
            scenario.copy().set("faults", [fault]).to_yaml()
        except ScenarioError as error:
            if error.diagnostics[0].code is _core.Code.NOT_SIMULATED:
                raise


def _check_place(out: Path) -> None:
    """Refuse a folder with the report of another command."""
    if (out / "report.html").exists() and not (out / SUMMARY).exists():
        raise FileExistsError(errno.EEXIST, "it has other results", str(out))


def _without_files(exploration: Exploration) -> Exploration:
    return replace(
        exploration,
        failures=[replace(failure, file=None) for failure in exploration.failures],
        worst=exploration.worst and replace(exploration.worst, file=None),
        errors=[replace(error, file=None) for error in exploration.errors],
    )


@brief_errors
def explore(
    scenario: ScenarioLike,
    schedules: int | None = None,
    *,
    seconds: float | None = None,
    seed: int = 1,
    worst: str | None = None,
    jobs: int | None = None,
    executor: Any = None,
    out: str | os.PathLike[str] | None = None,
    devices: Mapping[str, Any] | None = None,
    progress: bool = False,
) -> Exploration:
    """Searches for faults that break a scenario's `check` or `require`, and shrinks each failure.

        exploration = il.explore("examples/explore/billing.yaml")
        assert exploration.passed, exploration

    The same seed and number of schedules give the same result, with any number of processes.

    Args:
        scenario: A `Scenario`, a file, or a dict with the structure of a scenario file. Its section
            `explore` limits the faults, and its sweep is ignored.
        schedules: Number of fault schedules to try. Default: 200, and if none fails, as many more
            as take about a minute of CPU time, up to the first failure. That number does not depend
            on the machine's speed. With `seconds`, the default is no limit.
        seconds: Real time after which no further schedule begins. Shrinking follows.
        seed: Seed of the search. The scenario keeps its own.
        worst: A quantity such as `loss`, to search for the schedule that makes it worst.
        jobs, executor: As in `sweep`. All workers must see the scenario's files under the same
            paths.
        out: Folder for the scenarios that were found, and for a report.
        devices: As in `run`.
        progress: Whether to show the progress on standard error.

    Raises:
        ValueError: The scenario is invalid, has nothing to test, or has no time for a fault.
        RuntimeError: The search had an error, such as a full disk or an exception in the check, and
            found no failure. Its attribute `exploration` has the `errors`.
        KeyboardInterrupt: After Ctrl-C. Its attribute `exploration` has what was found until then.
    """
    for name, limit in (("schedules", schedules), ("seconds", seconds)):
        if limit is not None and not limit > 0:
            raise ValueError(f"{name}: expected a number above 0, got {limit!r}")
    source = None
    if isinstance(scenario, (str, os.PathLike)):
        source = places.find_scenario(Path(scenario))
    search = Search(Scenario._to_run(scenario, devices), source, seed, worst or "")
    steps = Steps(sys.stderr) if progress else None
    folder = None if out is None else Path(out)
    exploration = search.run(folder, schedules, seconds, jobs, executor, steps)
    if exploration.is_interrupted:
        raise ExplorationInterrupted(exploration)
    if exploration.errors and not exploration.has_failed:
        raise ExplorationError(exploration)
    return exploration
