# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The search: tries schedules, and shrinks, saves and replays one for each kind of failure."""

from __future__ import annotations

import contextlib
import errno
import itertools
import math
import os
import sys
import tempfile
import time
import warnings
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any, Callable, Iterator, Mapping, Sequence

from .._base import files, places
from .._base.caller import brief_errors
from .._base.formats import JSON_FORMAT
from .._base.heading import read_heading
from .._base.progress import Steps
from .._results import conditions
from .._results.verdict import tell_not_simulated
from .._runs import executors, sweeps
from .._runs.scenario import Scenario, ScenarioLike
from .._store import profile_facts
from .._store.mentions import json_text
from . import page
from .exploration import Coverage, Exploration, Finding, tell_untested
from .leads import MOST_KINDS, Lead, Trial, group_failures, list_leads, rank, shrink_all
from .requests import Outcome
from .runner import Runner, make_job
from .saving import Saver
from .schedules import Schedule, replace_fault
from .space import Space

SCHEDULES = 200  # without another limit
SUMMARY = "explore.json"  # in the output folder
EXAMINED_SCHEDULES = 20  # whose faults are left out one by one after a pass
# A search for the worst goes in rounds. After the first ones, most schedules vary the worst so far.
ROUND = 20
RANDOM_ROUNDS = 3
VARIED = 0.7
PARENTS = 3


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
        if scenario.axes or scenario.repetitions > 1:
            warnings.warn("explore ignores the sweep, and searches in run 1", stacklevel=4)
        self._scenario = scenario = scenario.at_point({})
        conditions.refuse_errors(scenario)
        if quantity:
            conditions.refuse_term(quantity, scenario, "--worst")
        profile_facts.refuse_errors(scenario.to_yaml())
        has_check = any(kind == "check" for kind, *_ in scenario.core.own_parts)
        if not (has_check or quantity or read_heading(scenario.to_yaml()).requirement):
            raise ValueError(
                "explore: expected something to test: the key check or require, --require, or "
                "--worst (see doc/explore.rst)"
            )
        self._job = make_job(scenario, quantity)
        self._source = source
        self._seed = seed
        self._tried: list[Trial] = []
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
        self._budget = Budget(schedules or (None if seconds else SCHEDULES), seconds)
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
        return exploration

    def _explore(self, folder: Path) -> Exploration:
        self._show("running without faults", 0.0)
        try:
            base = self._runner.observe()
        except KeyboardInterrupt:
            return Exploration([], seed=self._seed, is_interrupted=True)
        if base.refusal:
            raise ValueError(base.refusal)
        known = [violation.text for violation in base.violations]
        if not base.baseline or (known and not self._job.quantity):
            return Exploration([], known, seed=self._seed)
        space = Space(self._scenario.core, base.baseline)
        exploration = self._search(space, base, folder)
        if self._runner.keeps_programs and any(
            finding.replays is False for finding in exploration.findings
        ):
            self._runner.restart_programs()  # the contract keeps state after all
            exploration = self._search(space, base, folder)
        return replace(exploration, without_faults=known)

    def _search(self, space: Space, base: Outcome, folder: Path) -> Exploration:
        self._tried = []
        leads = None
        effects: list[bool] = []
        is_interrupted = False
        try:
            self._try_schedules(space)
            if self._job.quantity and not (base.measure or rank(self._tried)):
                raise ValueError(
                    f"--worst: expected a quantity that the runs have, got '{self._job.quantity}'"
                )
            leads = list_leads(self._tried, base)
            for share in shrink_all(leads, self._tried, space, self._runner):
                self._show("shrinking", 0.9 + 0.1 * share)
            if not leads:
                self._show("counting the faults that had an effect", 0.9)
                effects = self._examine_faults(base)
        except KeyboardInterrupt:
            is_interrupted = True
        leads = list_leads(self._tried, base) if leads is None else leads
        saver = Saver(self._scenario, self._source, folder)
        findings = [self._save(lead, saver) for lead in leads]
        try:
            for place, lead in enumerate(() if is_interrupted else leads):
                findings[place] = self._replay(lead, findings[place])
        except KeyboardInterrupt:
            is_interrupted = True
        worst = findings.pop(0) if leads and leads[0].worst else None
        notes = list(self._list_notes(space, base, [*findings, *filter(None, [worst])]))
        if options := self._list_not_simulated(saver):
            notes.insert(0, f"The verdict may depend on what is {tell_not_simulated(options)}.")
        return Exploration(
            findings,
            worst=worst,
            baseline=base.measure.text if base.measure else "",
            coverage=self._cover(space, base, effects) if self._tried else None,
            seed=self._seed,
            is_interrupted=is_interrupted,
            notes=notes,
            schedules=[schedule for schedule, _ in self._tried],
        )

    def _list_not_simulated(self, saver: Saver) -> Sequence[str]:
        """Return the options of a mosquitto.conf that are left out, given that there are faults."""
        schedule = next(
            (schedule for schedule, outcome in self._tried if not outcome.refusal), None
        )
        scenario = saver.add_faults(schedule) if schedule else self._scenario
        return read_heading(scenario.to_yaml()).not_simulated

    def _try_schedules(self, space: Space) -> None:
        """Try schedules until the budget is used. Each depends only on the seed and its number."""
        self._budget.begin()
        while self._budget.allows(len(self._tried)):
            drawn: list[Schedule] = []
            for place, outcome in enumerate(self._runner.search(self._draw_round(space, drawn))):
                self._tried.append(Trial(drawn[place], outcome))
                self._show("trying schedules", 0.9 * self._budget.share(len(self._tried)))

    def _draw_round(self, space: Space, drawn: list[Schedule]) -> Iterator[Schedule]:
        """Yield the schedules that depend on no further outcome, and add them to `drawn`."""
        first = len(self._tried)
        parents = rank(self._tried)[:PARENTS] if first >= RANDOM_ROUNDS * ROUND else []
        for place in range(first, first + ROUND) if self._job.quantity else itertools.count(first):
            if not self._budget.allows(place):
                return
            random = Random(f"{self._seed} {place}")
            if parents and random.random() < VARIED:
                parent = self._tried[random.choice(parents)]
                drawn.append(space.vary(random, parent.schedule))
            else:
                drawn.append(space.draw(random))
            yield drawn[-1]

    def _examine_faults(self, base: Outcome) -> list[bool]:
        """Return whether each fault of the first schedules changes the results of its schedule."""
        pairs = [
            (replace_fault(schedule, place), outcome.digest)
            for schedule, outcome in self._tried[:EXAMINED_SCHEDULES]
            for place in range(len(schedule))
            if not outcome.refusal
        ]
        others = list(dict.fromkeys(rest for rest, _ in pairs if rest))
        digests = {
            rest: outcome.digest for rest, outcome in zip(others, self._runner.search(others))
        }
        return [digests.get(rest, base.digest) != digest for rest, digest in pairs]

    def _save(self, lead: Lead, saver: Saver) -> Finding:
        schedule, outcome = lead.examples[0]
        value = None
        if lead.worst and outcome.measure:
            value = outcome.measure.value
            text = f"the {outcome.measure.label} is {outcome.measure.text}"
        else:
            text = next(
                violation.text for violation in outcome.violations if violation.label == lead.label
            )
        name = f"worst {self._job.quantity}" if lead.worst else lead.label
        file = saver.save(name, text, schedule)
        scenario = saver.add_faults(schedule)
        number, count = lead.places[0] + 1, len(lead.places)
        return Finding(lead.label, text, schedule, number, count, scenario, file, value)

    def _replay(self, lead: Lead, finding: Finding) -> Finding:
        assert finding.file
        outcome = self._runner.replay(finding.file)
        return replace(finding, replays=lead.holds(outcome), timeline=outcome.timeline)

    def _cover(self, space: Space, base: Outcome, effects: Sequence[bool]) -> Coverage:
        faults = [fault for schedule, _ in self._tried for fault in schedule]
        types, nodes = {fault.type for fault in faults}, {fault.node for fault in faults}
        return Coverage(
            len(self._tried),
            len(faults),
            [name for name in space.types if name in types],
            [node for node in space.nodes if node in nodes],
            space.first,
            space.last,
            space.deadline,
            space.shortest,
            space.longest,
            sum(
                outcome.digest != base.digest and not outcome.refusal for _, outcome in self._tried
            ),
            len(effects),
            sum(effects),
        )

    def _list_notes(
        self, space: Space, base: Outcome, findings: Sequence[Finding]
    ) -> Iterator[str]:
        for finding in findings:
            if finding.replays is False:
                yield (
                    f"'{finding.label}' did not happen again in a replay; does your code use the "
                    "real clock, files, or random numbers other than node.random?"
                )
        if (kinds := len(group_failures(self._tried, base))) > MOST_KINDS:
            yield (
                f"{kinds - MOST_KINDS} more kinds of failure are not shown; a check names the kind "
                "before a colon, and the details after it"
            )
        if refusals := [outcome.refusal for _, outcome in self._tried if outcome.refusal]:
            yield f"{len(refusals)} schedules could not be run: {refusals[0]}"
        if self._runner.has_programs and not self._runner.keeps_programs:
            yield "the chaincode keeps state in its process, so each schedule restarted it"
        yield from tell_untested(space.untested)


class Budget:
    """How long a search goes on. @param schedules, seconds None: no such limit"""

    def __init__(self, schedules: int | None, seconds: float | None):
        self._schedules = schedules or math.inf
        self._seconds = seconds or math.inf
        self._began = 0.0

    def begin(self) -> None:
        """Start the clock."""
        self._began = time.monotonic()

    def share(self, tried: int) -> float:
        """Return how much is used, from 0 to 1, after some schedules."""
        elapsed = time.monotonic() - self._began
        return min(max(tried / self._schedules, elapsed / self._seconds), 1.0)

    def allows(self, tried: int) -> bool:
        """Return whether another schedule may begin. The first one always may."""
        return tried == 0 or self.share(tried) < 1


def _check_place(out: Path) -> None:
    """Refuse a folder with the report of another command."""
    if (out / "report.html").exists() and not (out / SUMMARY).exists():
        raise FileExistsError(errno.EEXIST, "it has other results", str(out))


def _without_files(exploration: Exploration) -> Exploration:
    return replace(
        exploration,
        failures=[replace(failure, file=None) for failure in exploration.failures],
        worst=exploration.worst and replace(exploration.worst, file=None),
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
        schedules: Number of fault schedules to try. Default: 200, or no limit with `seconds`.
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
        KeyboardInterrupt: After Ctrl-C. Its attribute `exploration` has what was found until then.
    """
    for name, limit in (("schedules", schedules), ("seconds", seconds)):
        if limit is not None and not limit > 0:
            raise ValueError(f"{name}: expected a number above 0, got {limit!r}")
    source = None
    if isinstance(scenario, (str, os.PathLike)):
        source = places.find_scenario(Path(scenario))
    search = Search(Scenario.of(scenario, devices), source, seed, worst or "")
    steps = Steps(sys.stderr) if progress else None
    folder = None if out is None else Path(out)
    exploration = search.run(folder, schedules, seconds, jobs, executor, steps)
    if exploration.is_interrupted:
        raise ExplorationInterrupted(exploration)
    return exploration
