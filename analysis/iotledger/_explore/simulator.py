# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Simulates the schedules of one search, one after the other, in a process of its own.

Setting up a small run costs several times as much as simulating it. So one run is set up, and each
schedule continues in a fork of it. Real chaincodes cannot be forked: their runs are set up each
time, and the chaincode processes are kept instead.
"""

from __future__ import annotations

import gc
import json
import os
import pickle
import shutil
from dataclasses import replace
from pathlib import Path
from typing import Callable

from .. import _core
from .._base.interrupts import end_with_parent, how_ended
from .._base.points import Point
from .._base.traces import Traces
from .._parts.script_objects import Objects
from .._parts.world import Controls
from .._runs.session import Session
from .._store.mentions import json_text
from .._subjects.tables import Tables
from . import judging, timeline
from .baseline import Observer
from .requests import Job, Method, Outcome, Request, Violation
from .schedules import Fault, Schedule

RUN = 1  # a schedule belongs to one run number
TICK = 1e-9  # [s] A scenario's fault precedes the other events of its instant, and so must ours.
CRASHED = "the simulation crashed"


class Simulator:
    """Answers the requests of one job."""

    def __init__(self, folder: Path):
        """@param folder for the tables of the latest run"""
        self._folder = folder
        self._has_run = False
        self._prepared: Session | None = None  # at the moment from which the times of faults count

    def answer(self, request: Request) -> Outcome:
        """Simulate a run. An exception in it is its outcome."""
        self._clear()
        if request.method is not Method.FORK and self._prepared:
            self._prepared.close()
            self._prepared = None
        methods = {
            Method.OBSERVE: self._observe,
            Method.FORK: self._fork,
            Method.PLAIN: self._run_plainly,
            Method.REPLAY: self._run_plainly,
        }
        return _attempt(lambda: methods[request.method](request))

    def _clear(self) -> None:
        shutil.rmtree(self._folder, ignore_errors=True)
        self._folder.mkdir()

    def _start(self, job: Job, scenario: _core.Scenario, takes_faults: bool) -> Session:
        objects = Objects(dict.fromkeys(job.object_names))
        session = Session(scenario, RUN, self._folder, Traces().arguments(), objects)
        if takes_faults:
            session.run.expect_faults()
        session.start(job.pickled)
        return session

    def _observe(self, request: Request) -> Outcome:
        scenario = _parse(request.job, ())
        session = self._start(request.job, scenario, takes_faults=True)
        observer = Observer(session.stage)
        session.advance()
        end = session.run.now()
        session.finish()
        outcome = self._judge(request.job, session)
        baseline = observer.describe(self._read(request.job), scenario.nodes, end)
        has_programs = (self._folder / "logs" / "functions.json").exists()
        return replace(outcome, baseline=baseline, has_programs=has_programs)

    def _run_plainly(self, request: Request) -> Outcome:
        job = request.job
        if request.method is Method.REPLAY:
            scenario = _core.Scenario.load(request.file).at_point({})
        else:
            scenario = _parse(job, request.schedule)
        session = self._start(job, scenario, takes_faults=False)
        session.advance()
        session.finish()
        outcome = self._judge(job, session)
        if request.method is Method.REPLAY:
            return replace(outcome, timeline=timeline.read(self._read(job), dict(job.slowest)))
        return outcome

    def _fork(self, request: Request) -> Outcome:
        job = request.job
        if not self._prepared:
            if not self._has_run:  # or each fork would import and compile what a run needs
                self._run_plainly(request._replace(schedule=()))
                self._clear()
            self._prepared = self._start(job, _parse(job, ()), takes_faults=True)
            self._prepared.advance(job.baseline_origin)
            gc.freeze()  # a child's garbage collector would copy every page that it visits
        session = self._prepared
        reading, writing = os.pipe()
        if not (child := os.fork()):
            try:
                end_with_parent()
                outcome = _attempt(lambda: self._continue(request, session))
                with open(writing, "wb") as pipe:
                    pickle.dump(outcome, pipe)
            finally:
                os._exit(0)
        os.close(writing)
        with open(reading, "rb") as answer:
            pickled = answer.read()
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        answered: Outcome = pickle.loads(pickled) if pickled else tell_crash(code)
        return answered

    def _continue(self, request: Request, session: Session) -> Outcome:
        controls = Controls(session.run, session.cast.scenario, {})

        def steps() -> None:
            for fault in request.schedule:
                if not session.run.advance(request.job.baseline_origin + max(fault.at - TICK, 0)):
                    return
                _inject(controls, fault)
            session.run.advance(None)

        session.drive(steps)
        session.write()  # and not close: this process ends anyway
        return self._judge(request.job, session)

    def _read(self, job: Job) -> Tables:
        return Tables(self._folder, [Point(1, {}, "0001", job.scenario_yaml)])

    def _judge(self, job: Job, session: Session) -> Outcome:
        self._has_run = True
        violations = [judging.of_check(session.violation)] if session.violation else []
        tables = self._read(job)
        if job.requirement:
            violations += judging.of_requirement(tables, job.requirement)
        measure = judging.measure(tables, job.quantity) if job.quantity else None
        return Outcome(tuple(violations), measure, judging.digest(self._folder, session.disks))


def tell_crash(code: int, said: str = "") -> Outcome:
    """Return the outcome of a run whose process has ended.

    @param code as `subprocess` has it @param said its last line on standard error
    """
    reason = how_ended(code) + (f" ({said})" if said else "")
    return Outcome((Violation(CRASHED, f"{CRASHED}: {reason}"),))


def _attempt(simulate: Callable[[], Outcome]) -> Outcome:
    try:
        return simulate()
    except _core.ScenarioError as error:
        return Outcome(refusal=str(error))
    except (Exception, SystemExit) as error:
        return Outcome((judging.of_error(error),))


def _parse(job: Job, schedule: Schedule) -> _core.Scenario:
    faults = [*json.loads(job.own_faults), *(fault.to_dict() for fault in schedule)]
    listed = f"faults: {json_text(faults)}\n" if faults else ""
    return _core.Scenario.parse(job.scenario_yaml + listed, "explore")


def _inject(controls: Controls, fault: Fault) -> None:
    if fault.type == "partition":
        controls.partition(fault.node, fault.duration, others=fault.others, one_way=fault.one_way)
    elif fault.type == "degrade":
        loss = fault.loss or None
        controls.degrade(fault.node, fault.duration, delay=fault.delay or None, loss=loss)
    else:
        begin = {
            "crash": controls.crash,
            "freeze": controls.freeze,
            "link-down": controls.link_down,
            "stop": controls.shut_down,
        }
        begin[fault.type](fault.node, fault.duration)
