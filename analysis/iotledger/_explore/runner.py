# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs the schedules of a search by the cheapest method that gives the results of a plain run."""

from __future__ import annotations

import contextlib
import os
import re
import sys
import time
import uuid
from dataclasses import replace
from pathlib import Path
from typing import Any, Generator, Iterable, Sequence

from .._base.heading import read_heading
from .._base.points import yaml_texts
from .._parts import own_code
from .._parts.script_objects import Objects
from .._runs.scenario import Scenario
from .._runs.workers import carried_environment
from .._store import mentions
from . import processes
from .requests import Job, Method, Outcome, Request, Trial, Violation
from .schedules import Schedule

FAULT_LINES = re.compile(r"^faults:.*\n(?:[ -].*\n)*", re.MULTILINE)  # in a resolved scenario
# A run counts as endless after the longer of these.
LEAST_PATIENCE = 60.0  # [s] of real time
SLOWDOWN = 50  # times the real time of the run without added faults
COUNTING_SLOWDOWN = 50  # the factor by which a run that counts its work may take longer still


def make_job(scenario: Scenario, quantity: str) -> Job:
    """Return what the runs of a search share. @throws as `own_code.check` does"""
    text = scenario.to_yaml()
    uses = own_code.uses_of(scenario.core)
    objects = own_code.with_script(uses, scenario.objects)
    own_code.check(uses, objects)
    names = objects.named_in(text, [use.name for use in uses])
    return Job(
        uuid.uuid4().hex,
        FAULT_LINES.sub("", text),
        mentions.json_text(yaml_texts(text).get("faults") or []),
        read_heading(text).requirement,
        quantity,
        os.getcwd(),
        tuple(os.path.abspath(folder) for folder in sys.path),
        names,
        Objects({name: objects[name] for name in names}).pickle()[0] if names else b"",
        carried_environment(),
    )


class ShortcutError(Exception):
    """A run that was forked, or that reused a chaincode's process, differs from a plain run."""


class Runner:
    """Simulates for one search. Its first call is `observe`, and its last is `close`."""

    def __init__(self, job: Job, executor: Any, jobs: int):
        self._job = job
        self._executor = executor
        self._jobs = jobs
        self._method = Method.RECORD
        self._plain: dict[Schedule, Outcome] = {}
        self._has_programs = False  # whether there is a real chaincode
        self.is_repeatable = True  # whether two runs without added faults gave the same results
        self.slowdown = ""  # why it takes no shortcuts, if the user's code is the reason
        self.first_errors: list[str] = []  # of the runs that succeeded at their second attempt
        self.warnings: set[str] = set()  # of all runs

    @property
    def takes_shortcuts(self) -> bool:
        """Whether runs are forked, or share the processes of a real chaincode."""
        return self._method is Method.FORK or (self._has_programs and self._job.keeps_programs)

    def observe(self) -> Outcome:
        """Run the scenario as it is, and choose the method for the schedules.

        @return the baseline and its recording, or else why there is nothing to search
        """
        began = time.monotonic()
        first = self._simulate(Method.DESCRIBE)
        self._has_programs = first.has_programs
        self._job = replace(
            self._job,
            baseline=first.baseline,
            patience=max(LEAST_PATIENCE, SLOWDOWN * (time.monotonic() - began)),
        )
        if first.error or first.refusal:
            return first
        if not first.baseline or (first.violations and not self._job.quantity):
            return self._confirm_without_faults(first)
        second = self._simulate(Method.OBSERVE)
        if second.digest != first.digest and self._has_programs:
            self.stop_shortcuts()
            second = self._simulate(Method.OBSERVE)
        if second.error:
            return second
        if _list_labels(second) != _list_labels(first):
            return self._tell_unsteady(first, second)
        self.is_repeatable = second.digest == first.digest
        has_modules = mentions.find_modules(self._job.scenario_yaml)  # these run in Node.js
        if not self.is_repeatable:
            self.slowdown = ""
        elif not self._has_programs and not has_modules:
            self._try_forks(first.digest)
        return replace(second, baseline=first.baseline)

    def _confirm_without_faults(self, first: Outcome) -> Outcome:
        second = self.run_without_faults()
        if second.error or _list_labels(second) == _list_labels(first):
            return second
        return self._tell_unsteady(first, second)

    def _tell_unsteady(self, first: Outcome, second: Outcome) -> Outcome:
        self.is_repeatable = False
        label, text = next(
            violation
            for violation in (*first.violations, *second.violations)
            if not (first.find(violation.label) and second.find(violation.label))
        )
        return Outcome(error=Violation(label, f"only one of two runs fails with '{text}'"))

    def _try_forks(self, digest: str) -> None:
        """Use forks, if they repeat the run without added faults."""
        self._method = Method.FORK
        for _ in range(2):  # the second one sees what the first has left behind
            outcome = self._simulate(Method.FORK)
            if outcome.digest != digest:
                self.stop_shortcuts(outcome.fork_hazard)
                return

    def stop_shortcuts(self, fork_hazard: str = "") -> None:
        """From now on, set each run up anew, with chaincode processes of its own."""
        if self._has_programs:
            self.slowdown = (
                "the chaincode keeps state in its process, so each schedule restarted it"
            )
        else:
            reason = fork_hazard or "a forked run differed from a plain one"
            self.slowdown = f"{reason}, so the search went on without forks, which is slower"
        self.close()
        self._job = _renew(self._job)
        self._method = Method.RECORD
        self._plain.clear()

    def search(self, schedules: Iterable[Schedule | None]) -> Generator[Outcome, None, None]:
        """Yield the outcomes of schedules in their order, with recordings, as fast as possible.

        @param schedules None: the next one depends on an outcome that has not been yielded
        """
        return self._simulate_all(self._method, schedules, 2 * self._jobs)

    def check_forks(self, trials: Sequence[Trial]) -> None:
        """Run schedules again without a fork. @throws ShortcutError if that changes the results"""
        if self._method is Method.FORK:
            schedules = [trial.schedule for trial in trials]
            outcomes = list(self._simulate_all(Method.UNFORKED, schedules, self._jobs))
            for trial, outcome in zip(trials, outcomes):
                if outcome.digest != trial.outcome.digest:
                    raise ShortcutError

    def run_plainly(self, schedules: list[Schedule]) -> Generator[Outcome, None, None]:
        """Yield the outcomes of distinct schedules in their order, exactly as `run` has them."""
        new = [schedule for schedule in schedules if schedule not in self._plain]
        with contextlib.closing(self._simulate_all(Method.PLAIN, new, self._jobs)) as outcomes:
            for schedule in schedules:
                if schedule not in self._plain:
                    self._plain[schedule] = next(outcomes)
                yield self._plain[schedule]

    def estimate_seconds(self, trials: Iterable[Trial]) -> Generator[float, None, None]:
        """Run schedules again, and yield the work of each, until one does not finish.

        They get a new process, since what a worker has cached depends on the number of workers.
        """
        patience = self._job.patience
        if patience is not None:
            patience *= COUNTING_SLOWDOWN
        job = replace(self._job, identity=uuid.uuid4().hex, patience=patience)
        is_forked = self._method is Method.FORK
        starts_chaincode = self._has_programs and not job.keeps_programs
        try:
            for schedule, outcome in trials:
                work = processes.simulate(Request(job, Method.COUNT, schedule)).work
                if not work:
                    return
                yield work.estimate_seconds(outcome.recording.heard, is_forked, starts_chaincode)
        finally:
            processes.POOL.close(job)

    def replay(self, file: Path) -> Outcome:
        """Run a saved scenario on this machine, in a new process."""
        return self._simulate_afresh(Method.REPLAY, str(file.absolute()))

    def run_without_faults(self) -> Outcome:
        """Run the scenario as it is on this machine, in a new process."""
        return self._simulate_afresh(Method.PLAIN)

    def close(self) -> None:
        """End the processes on this machine."""
        processes.POOL.close(self._job)

    def _simulate(self, method: Method) -> Outcome:
        return self._note_outcome(processes.simulate(Request(self._job, method)))

    def _simulate_afresh(self, method: Method, file: str = "") -> Outcome:
        job = _renew(self._job)
        try:
            return self._note_outcome(processes.simulate(Request(job, method, file=file)))
        finally:
            processes.POOL.close(job)

    def _simulate_all(
        self, method: Method, schedules: Iterable[Schedule | None], window: int
    ) -> Generator[Outcome, None, None]:
        requests = (
            None if schedule is None else Request(self._job, method, schedule)
            for schedule in schedules
        )
        outcomes = processes.simulate_all(requests, self._executor, window)
        with contextlib.closing(outcomes):
            for outcome in outcomes:
                if outcome.fork_hazard:
                    raise ShortcutError
                yield self._note_outcome(outcome)

    def _note_outcome(self, outcome: Outcome) -> Outcome:
        self.warnings.update(outcome.warnings)
        if outcome.first_error and not outcome.error:
            self.first_errors.append(outcome.first_error)
        return outcome


def _renew(job: Job) -> Job:
    """Return the same job for new processes, which keep no chaincode from run to run."""
    return replace(job, identity=uuid.uuid4().hex, keeps_programs=False)


def _list_labels(outcome: Outcome) -> set[str]:
    return {violation.label for violation in outcome.violations}
