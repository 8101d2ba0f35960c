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
from typing import Any, Generator, Iterable

from .._base.heading import read_heading
from .._base.points import yaml_texts
from .._parts import own_code
from .._parts.script_objects import Objects
from .._runs.scenario import Scenario
from .._runs.workers import carried_environment
from .._store import mentions
from . import processes
from .requests import Job, Method, Outcome, Request
from .schedules import Schedule

FAULT_LINES = re.compile(r"^faults:.*\n(?:[ -].*\n)*", re.MULTILINE)  # in a resolved scenario
# A run counts as endless after the longer of these.
LEAST_PATIENCE = 60.0  # [s] of real time
SLOWDOWN = 50  # times the real time of the run without added faults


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


class Runner:
    """Simulates for one search. Its first call is `observe`, and its last is `close`."""

    def __init__(self, job: Job, executor: Any, jobs: int):
        self._job = job
        self._executor = executor
        self._jobs = jobs
        self._method = Method.PLAIN
        self._plain: dict[Schedule, Outcome] = {}
        self.has_programs = False  # whether there is a real chaincode

    @property
    def keeps_programs(self) -> bool:
        """Whether the processes of a real chaincode serve several runs."""
        return self.has_programs and self._job.keeps_programs

    def observe(self) -> Outcome:
        """Run the scenario as it is, and choose the method for the schedules.

        Forks, or chaincode processes that have run before, have to repeat that run exactly.
        """
        began = time.monotonic()
        outcome = processes.simulate(Request(self._job, Method.OBSERVE))
        if not outcome.baseline:
            return outcome
        self.has_programs = outcome.has_programs
        self._job = replace(
            self._job,
            baseline_origin=outcome.baseline.origin,
            slowest=tuple(outcome.baseline.slowest.items()),
            patience=max(LEAST_PATIENCE, SLOWDOWN * (time.monotonic() - began)),
        )

        def repeats(method: Method) -> bool:
            return processes.simulate(Request(self._job, method)).digest == outcome.digest

        if self.has_programs:
            if not repeats(Method.OBSERVE):
                self.restart_programs()
        elif not mentions.find_modules(self._job.scenario_yaml):  # these run in Node.js
            if repeats(Method.FORK) and repeats(Method.FORK):
                self._method = Method.FORK
        return outcome

    def restart_programs(self) -> None:
        """From now on, give each run its own chaincode processes."""
        self.close()
        self._job = replace(self._job, identity=uuid.uuid4().hex, keeps_programs=False)
        self._plain.clear()

    def search(self, schedules: Iterable[Schedule]) -> Generator[Outcome, None, None]:
        """Yield the outcomes of schedules in their order, as fast as possible."""
        requests = (Request(self._job, self._method, schedule) for schedule in schedules)
        return processes.simulate_all(requests, self._executor, 2 * self._jobs)

    def run_plainly(self, schedules: list[Schedule]) -> Generator[Outcome, None, None]:
        """Yield the outcomes of distinct schedules in their order, exactly as `run` has them."""
        new = [schedule for schedule in schedules if schedule not in self._plain]
        requests = (Request(self._job, Method.PLAIN, schedule) for schedule in new)
        outcomes = processes.simulate_all(requests, self._executor, self._jobs)
        with contextlib.closing(outcomes):
            for schedule in schedules:
                if schedule not in self._plain:
                    self._plain[schedule] = next(outcomes)
                yield self._plain[schedule]

    def replay(self, file: Path) -> Outcome:
        """Run a saved scenario on this machine, with chaincode processes of its own."""
        job = self._job
        if self.keeps_programs:
            job = replace(job, identity=uuid.uuid4().hex, keeps_programs=False)
        try:
            return processes.simulate(Request(job, Method.REPLAY, file=str(file.absolute())))
        finally:
            if job is not self._job:
                processes.POOL.close(job)

    def close(self) -> None:
        """End the processes on this machine."""
        processes.POOL.close(self._job)
