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
import threading
from dataclasses import replace
from pathlib import Path
from typing import Callable

from .. import _core
from .._base.interrupts import end_with_parent, how_ended, prepare_end_with_parent
from .._base.points import Point
from .._base.traces import Traces
from .._parts.script_objects import Objects
from .._parts.world import Controls
from .._runs import run_warnings
from .._runs.session import Session
from .._store.mentions import json_text
from .._subjects.tables import Tables
from . import baseline, judging, timeline
from .recorder import Recorder
from .recording import Recording
from .requests import Job, Method, Outcome, Request, Violation
from .schedules import TICK, Fault, Schedule
from .work import Work

RUN = 1  # a schedule belongs to one run number
CRASHED = "the simulation's process died"


class Simulator:
    """Answers the requests of one job."""

    def __init__(self, folder: Path):
        """@param folder for the tables of the latest run"""
        self._folder = folder
        self._has_run = False
        self._threads = set(threading.enumerate())  # that are not the user's
        # At the moment from which the times of faults count.
        self._prepared: tuple[Session, Recorder] | None = None

    def answer(self, request: Request) -> bytes:
        """Simulate a run. An exception in it is its outcome. @return that, pickled

        That of a fork is not unpickled here: each page that this process writes costs a page fault.
        """
        methods: dict[Method, Callable[[Request], Outcome | bytes]] = {
            Method.DESCRIBE: self._describe,
            Method.OBSERVE: self._observe,
            Method.FORK: self._fork,
            Method.UNFORKED: self._run_plainly,
            Method.RECORD: self._record,
            Method.PLAIN: self._run_plainly,
            Method.REPLAY: self._replay,
            Method.COUNT: self._count,
        }

        if request.method in (Method.FORK, Method.UNFORKED) and _changes_fidelity(request):
            request = request._replace(method=Method.RECORD)

        def simulate() -> Outcome | bytes:
            self._clear()
            if request.method is not Method.FORK and self._prepared:
                self._prepared[0].close()
                self._prepared = None
            return methods[request.method](request)

        return _attempt(simulate)

    def _clear(self) -> None:
        shutil.rmtree(self._folder, ignore_errors=True)
        self._folder.mkdir()

    def _open(self, job: Job, scenario: _core.Scenario) -> Session:
        objects = Objects(dict.fromkeys(job.object_names))
        return Session(scenario, RUN, self._folder, Traces().arguments(), objects)

    def _start_recorded(self, job: Job, schedule: Schedule) -> tuple[Session, Recorder]:
        """Set up a run that lists some faults; without any, it takes them later."""
        assert job.baseline
        session = self._open(job, _parse(job, schedule))
        recorder = Recorder(session.stage, job.baseline)
        if not schedule:
            session.run.expect_faults()
        session.start(job.pickled)
        recorder.listen()
        return session, recorder

    def _finish(self, job: Job, session: Session, recorder: Recorder | None = None) -> Outcome:
        session.advance()
        warnings = run_warnings.of_unknown_costs(session.finish())
        return replace(self._judge(job, session, recorder), warnings=tuple(warnings))

    def _describe(self, request: Request) -> Outcome:
        job = request.job
        scenario = _parse(job, ())
        session = self._open(job, scenario)
        session.run.expect_faults()
        session.start(job.pickled)
        outcome = self._finish(job, session)
        return replace(
            outcome,
            baseline=baseline.describe(self._read(job), scenario.nodes, session.run.now()),
            has_programs=(self._folder / "logs" / "functions.json").exists(),
        )

    def _observe(self, request: Request) -> Outcome:
        session, recorder = self._start_recorded(request.job, ())
        recorder.begin_whole_run()
        return self._finish(request.job, session, recorder)

    def _record(self, request: Request) -> Outcome:
        session, recorder = self._start_recorded(request.job, request.schedule)
        recorder.begin(request.schedule)
        return self._finish(request.job, session, recorder)

    def _run_plainly(self, request: Request) -> Outcome:
        advance = TICK if request.method is Method.UNFORKED else 0.0
        session = self._open(request.job, _parse(request.job, request.schedule, advance))
        session.start(request.job.pickled)
        return self._finish(request.job, session)

    def _replay(self, request: Request) -> Outcome:
        job = request.job
        assert job.baseline
        session = self._open(job, _core.Scenario.load(request.file).at_point({}))
        session.start(job.pickled)
        outcome = self._finish(job, session)
        return replace(outcome, timeline=timeline.read(self._read(job), job.baseline.slowest))

    def _count(self, request: Request) -> Outcome:
        job = request.job
        scenario = _parse(job, request.schedule)
        work = Work.from_scenario(scenario)
        session = self._open(job, scenario)
        session.stage.make_step = work.count_step
        session.start(job.pickled)
        with work.counting_python():
            session.advance()
            work.events = session.finish()["events"]
            outcome = self._judge(job, session, None)
        work.count_results(self._folder)
        return replace(outcome, work=work)

    def _fork(self, request: Request) -> Outcome | bytes:
        assert request.job.baseline
        if not self._prepared:
            if not self._has_run:  # or each fork would import and compile what a run needs
                self._run_plainly(request._replace(schedule=()))
                self._clear()
            gc.collect()  # which closes the files of earlier runs
            files = _list_open_files()
            self._prepared = self._start_recorded(request.job, ())
            self._prepared[0].advance(request.job.baseline.origin)
            if set(threading.enumerate()) - self._threads:
                return Outcome(fork_hazard="your code starts a thread")
            if _list_open_files() - files:
                return Outcome(fork_hazard="your code keeps a file open")
            gc.freeze()  # a child's garbage collector would copy every page that it visits
            prepare_end_with_parent()
        session, recorder = self._prepared
        reading, writing = os.pipe()
        if not (child := os.fork()):
            try:
                end_with_parent()
                with open(writing, "wb") as pipe:
                    pipe.write(_attempt(lambda: self._continue(request, session, recorder)))
                os._exit(0)
            finally:
                os._exit(1)
        os.close(writing)
        with open(reading, "rb") as answer:
            pickled = answer.read()
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        return pickled if pickled and not code else tell_crash(code)

    def _continue(self, request: Request, session: Session, recorder: Recorder) -> Outcome:
        assert request.job.baseline
        origin = request.job.baseline.origin
        controls = Controls(session.run, session.cast.scenario, {})
        recorder.begin(request.schedule)

        def steps() -> None:
            for fault in request.schedule:
                if not session.run.advance(origin + max(fault.at - TICK, 0)):
                    return
                _inject(controls, fault)
            session.run.advance(None)

        session.drive_to_end(steps)  # and not close: a fork ends anyway
        return self._judge(request.job, session, recorder)

    def _read(self, job: Job) -> Tables:
        return Tables(self._folder, [Point(1, {}, "0001", job.scenario_yaml)])

    def _judge(self, job: Job, session: Session, recorder: Recorder | None) -> Outcome:
        self._has_run = True
        violations = [judging.of_check(session.violation)] if session.violation else []
        measure = None
        if job.requirement or job.quantity:
            tables = self._read(job)
            if job.requirement:
                violations += judging.of_requirement(tables, job.requirement)
            if job.quantity:
                measure = judging.measure(tables, job.quantity)
        digest = judging.digest(self._folder, session.disks)
        recording = recorder.finish() if recorder else Recording()
        return Outcome(tuple(violations), measure, digest, recording=recording)


def tell_crash(code: int, said: str = "") -> Outcome:
    """Return the outcome of a run whose process has ended.

    @param code as `subprocess` has it @param said its last line on standard error
    """
    reason = how_ended(code) + (f" ({said})" if said else "")
    return Outcome(error=Violation(CRASHED, f"{CRASHED}: {reason}"))


def _attempt(simulate: Callable[[], Outcome | bytes]) -> bytes:
    try:
        outcome = simulate()
    except _core.ScenarioError as error:
        outcome = Outcome(refusal=str(error))
    except (Exception, SystemExit) as error:
        outcome = judging.of_error(error)
    return outcome if isinstance(outcome, bytes) else pickle.dumps(outcome)


def _list_open_files() -> set[str]:
    """Return the descriptors of this process, with the one that lists them."""
    return set(os.listdir("/dev/fd"))


def _parse(job: Job, schedule: Schedule, advance: float = 0.0) -> _core.Scenario:
    """Return the scenario with further faults. @param advance [s] by which they begin earlier"""
    faults = json.loads(job.own_faults)
    for fault in schedule:
        faults.append({**fault.to_dict(), "at": f"{max(fault.at - advance, 0):.9f}s"})
    listed = f"faults: {json_text(faults)}\n" if faults else ""
    return _core.Scenario.parse(job.scenario_yaml + listed, "explore")


def _changes_fidelity(request: Request) -> bool:
    """Return whether a schedule may give connections packets, which their set-up has to know."""
    if not any(fault.loss for fault in request.schedule):
        return False
    return _parse(request.job, ()).outline.transport.has_message_level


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
