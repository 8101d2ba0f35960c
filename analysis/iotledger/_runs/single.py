# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One run in this process: at once, or in steps."""

from __future__ import annotations

import errno
import os
import shutil
import tempfile
import threading
import weakref
from pathlib import Path
from typing import Any, Callable, Iterable, Mapping

from .. import _core
from .._base.caller import brief_errors, warn_caller
from .._base.blame import is_blamed
from .._base.effort import expected_seconds
from .._base.heading import read_heading
from .._base.points import expand
from .._base.traces import Traces
from .._parts import listeners
from .._parts.listeners import Trace
from .._parts.values import Duration, seconds
from .._parts.world import Controls
from .._evaluation import conditions
from .._results.merge import TABLES
from .._results.result import Result
from .._store import cpp_results, deletions, folders, manifest, own_files, profile_facts, trace_files
from .._store.deletions import Loss, Reason
from .._store.inputs import Inputs, add_modules, leave_out_present
from . import run_warnings, speedups
from .capacity_step import CapacityStep, Run
from .scenario import Scenario, ScenarioLike
from .session import Session

_latest = threading.local()  # `close`: what ends this thread's latest simulation


@brief_errors
def run(scenario: ScenarioLike, run: int = 1,
        out: str | os.PathLike[str] | None = None,
        pcap: bool | str | Iterable[str] = False, netanim: bool = False,
        messages: bool = False, export_blocks: bool = False, replace: bool = False, *,
        devices: Mapping[str, Any] | None = None,
        on: Mapping[str, Callable[[Trace], Any]] | None = None, precision: float | str | None = None,
        advice: bool = False) -> Result:
    """Simulates a scenario once and returns its `Result`. The scenario's sweep is ignored; see `sweep`.

        result = il.run({"devices": {"duration": "10min", "meter": {"program": meter, "count": 40}}})
        print(result.summary)

    A Python process simulates only one run at a time, but the run does not block its other threads. Ctrl-C stops the
    run. Warnings are issued as `ScenarioWarning`. If `answer`, `require` or `best` names a `capacity`, further runs
    measure it, in processes of their own.

    Args:
        scenario: A `Scenario`, a file, or a dict with the structure of a scenario file.
        run: Number of the run. The same seed and run number give the same results.
        out: Folder for the result files, created if necessary. Without it, the files are temporary, and are deleted
            with the `Result`.
        pcap: True to capture the packets of all nodes (`Result.pcap`), or names or globs of the nodes to capture.
        netanim: Whether to write `netanim.xml` for the NetAnim viewer.
        messages: Whether to record every key verification message (`Result.messages`).
        export_blocks: Whether to write a ledger's blocks in Fabric's encoding (`Result.block_files`).
        replace: Whether to delete results in `out` that belong to another scenario, seed or run number.
        devices: Device programs by group name, such as `{"meter": meter}`. See `Node`.
        on: Callbacks by trace source name. See `Simulation.on`.
        precision: As in `sweep`, which then makes the runs. It excludes `run` and `on`. Default: the scenario's value.
        advice: Whether to repeat the run with up to four keys relieved, one at a time, for `answer.advice`, and as
            often as it takes to settle a doubtful verdict. These runs have processes of their own, as in `sweep`.

    Raises:
        ScenarioError: The scenario is invalid.
        ValueError: The scenario lacks the nodes or the trace source that you asked to trace.
        RunError: The run failed without a result.
        OSError: `out` is not writable, contains other results, or contains other files with the names of results.
        Exception: Any exception from your own code, with a note that names the node and the simulated time.
    """
    scenario = Scenario._to_run(scenario, devices)
    if precision is not None:
        scenario.set("precision", precision)
    if "precision" in scenario.core.written and read_heading(scenario.to_yaml()).precision:
        from .sweep_api import sweep

        if run != 1 or on:
            raise ValueError("precision: expected 0 with the argument run or on, which are for a single run")
        return sweep(scenario.at_point({}), out=out, pcap=pcap, netanim=netanim, messages=messages,
                     export_blocks=export_blocks, replace=replace, advice=advice)
    with _Run(scenario, run, out, pcap, netanim, messages, export_blocks, replace) as simulation:
        for source, callback in (on or {}).items():
            simulation.on(source, callback)
        result = simulation.finish()
    if not scenario.core.axes:  # or another point may charge the cost
        run_warnings.refuse_uncharged_costs(scenario.core, result.folder)
    step = CapacityStep(scenario, lambda: {1: scenario.at_point({})})
    step.measure([Run(1, run, result.folder)])
    warn_caller(step.describe_errors())
    if advice:
        from .advising import advise_run
        from .settling import settle_run

        settle_run(scenario.at_point({}), result.folder)
        advise_run(scenario.at_point({}), result.folder, run)
    result.manifest = manifest.load(result.folder)
    return result


class Simulation(Controls):
    """A run that you control in steps: advance to a time, inspect it, inject a fault, and continue.

        with il.Simulation("scenarios/telemetry.yaml") as simulation:
            simulation.on("MqttClient.Lost", print)
            simulation.run_until("30s")
            simulation.crash("broker", "10s")
            result = simulation.finish()

    Stepping does not affect the results. A thread can have only one open simulation: creating a new one closes the
    previous one.
    """

    _takes_faults = True

    @brief_errors
    def __init__(self, scenario: ScenarioLike, run: int = 1, out: str | os.PathLike[str] | None = None,
                 pcap: bool | str | Iterable[str] = False, netanim: bool = False, messages: bool = False,
                 export_blocks: bool = False, replace: bool = False, *, devices: Mapping[str, Any] | None = None):
        """Sets up the run at time 0. The arguments and exceptions are those of `run`."""
        scenario = Scenario._to_run(scenario, devices)
        if run < 1:
            raise ValueError(f"run: expected a whole number from 1, got '{run}'")
        traces = Traces.chosen(scenario.core, pcap, netanim, messages, export_blocks)
        traces.check(scenario.core)
        scenario.core.refuse_unhonored()
        conditions.refuse_errors(scenario)
        point = scenario.at_point({})
        resolved = point.to_yaml()
        profile_facts.refuse_errors(resolved)
        self._warnings, self._captured = point.warnings, traces.pcap
        warn_caller(self._warnings)
        notice = speedups.WarnIfSlow(lambda: speedups.advise(point.core, expand(point.core), traces))
        notice.begin(1, 0, 1, expected_seconds(point.core))
        self._inputs = inputs = Inputs(resolved, is_single=True)
        text = inputs.stored(resolved)
        getattr(_latest, "close", lambda: None)()
        self._temporary = tempfile.TemporaryDirectory(prefix="iot-ledger-") if out is None else None
        self._folder = Path(self._temporary.name if self._temporary else out or "").absolute()
        self._named = Path(out) if out is not None else self._folder
        self._part = self._folder / ".run.part"  # whatever happens to the run, a result there is whole
        _check_place(self._named, self._part)
        if not replace:
            folders.check_same(self._named, resolved, run, inputs)
        inputs.check_place(self._named)
        components = tuple(point.core.components)
        self._is_announced = _announce_losses(self._named, inputs, run, manifest.run_digest(text, run, components=components))
        began, folder, part = manifest.clocks(), self._folder, self._part
        self._describe = lambda statistics: manifest.of_run(
            text, run, statistics, began, manifest.run_digest(text, run, components=components), traces.arguments(),
            point.diagnostics, scenario.core.written, inputs.origins(resolved, folder), part, components=components)
        self._session = session = Session(point.core, run, self._part, traces.arguments(), scenario.objects)
        super().__init__(session.run, point.core, session.cast.devices)
        self._close = weakref.finalize(self, _discard, session, self._part)
        _latest.close = _closer(self._close, session)
        try:
            shutil.rmtree(self._part, ignore_errors=True)
            self._part.mkdir(parents=True)
            inputs.write(self._part)
        except BaseException:
            self.close()
            raise
        if self._takes_faults:
            session.run.expect_faults()
        self._do(session.start)

    @property
    def now(self) -> float:
        """Simulated time since the start of the run [s]."""
        return self._run.now()

    def on(self, source: str, callback: Callable[[Trace], Any], nodes: str | Iterable[str] = "*") -> None:
        """From now on, calls `callback` with a `Trace` whenever the trace source fires.

        `source` is one of `trace_sources()`, such as MqttBroker.Received. `nodes` selects nodes by name or glob.
        """
        listeners.listen(self._session.stage, source, callback, nodes)

    def run_until(self, time: Duration) -> bool:
        """Simulates until `time`, a call of `pause`, or the end of the run. Returns False once the run has ended."""
        if seconds(time) < self.now:
            raise ValueError(f"expected a time from now, {self.now:g} s, got {time!r}")
        goes_on: bool = self._do(self._session.advance, min(seconds(time), 1e9))
        return goes_on

    def run_for(self, duration: Duration) -> bool:
        """Like `run_until`, but simulates for a duration from now."""
        return self.run_until(self.now + seconds(duration))

    def pause(self) -> None:
        """Makes `run_until` return now. Call it from a callback or a device program."""
        self._run.pause()

    def finish(self) -> Result:
        """Simulates to the end, and returns the result."""
        while self._do(self._session.advance):
            pass
        return self.stop()

    def stop(self) -> Result:
        """Ends the run now and returns the result. Pending operations and messages count as unfinished or lost."""
        statistics = self._do(self._session.finish)
        try:
            add_modules(self._part, self._inputs.roots(self._part))
            self._inputs.note_origins(self._part, self._folder)
            facts = self._describe(statistics)
            if not self._is_announced and folders.identify_runs([self._folder]) - {manifest.identify(facts)}:
                deletions.announce(self._named, [Loss(Reason.OTHER_COURSE)])  # only the run could tell
            Inputs().remove_older(self._folder)
            copies = [path.relative_to(self._part) for path in (self._part / "inputs").rglob("*")]
            _replace(self._folder, self._part, facts)
            own_files.mark(*(self._folder / name for name in (*copies, manifest.NAME)))
        finally:
            self.close()
        result = Result(self._named if self._named.absolute() == self._folder else self._folder)
        result.temporary_folder = self._temporary
        result.disks = self._session.disks
        warn_caller(run_warnings.of_result(self._folder, self._warnings, self._captured))
        return result

    def close(self) -> None:
        """Aborts the run without a result, unless it has already ended."""
        self._session.close()
        self._close()

    def __enter__(self) -> Simulation:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _do(self, step: Callable[..., Any], *arguments: Any) -> Any:
        was_ready = self._session.is_open and not self._session.is_busy
        try:
            return step(*arguments)
        except BaseException as error:
            if was_ready:
                self.close()
                # A file could not be written, or a folder could not be made.
                if type(error) in (_core.WriteError, RuntimeError) and not is_blamed(error):
                    raise OSError(str(error)) from None
            raise


class _Run(Simulation):
    """One that nobody changes, so that its parts need not prepare for faults."""

    _takes_faults = False


def _discard(session: Session, part: Path) -> None:
    session.close()
    shutil.rmtree(part, ignore_errors=True)


def _closer(finalizer: Callable[[], Any], session: Session) -> Callable[[], None]:
    """What closes a simulation without keeping it in memory. @throws RuntimeError then, from within it"""
    own = weakref.ref(session)

    def close() -> None:
        if (open_session := own()) and open_session.is_busy:
            raise RuntimeError("a run cannot begin within another")
        finalizer()

    return close


def _check_place(folder: Path, part: Path) -> None:
    """Refuses a folder where files that are no run's have the names of some."""
    if part.exists():  # of a run that was killed, perhaps while it replaced another
        return
    try:
        own = manifest.load(folder)["files"]
    except manifest.ResultError:
        own = {}
    for name in ("netanim.xml", *TABLES, *(() if own else (manifest.NAME,))):
        if name not in own and (folder / name).exists():
            raise FileExistsError(errno.EEXIST, "this file does not belong to a run", str(folder / name))


def _announce_losses(folder: Path, inputs: Inputs, run: int, digest: str) -> bool:
    """Says which finished runs a run will replace, unless it repeats the one that is there. @return whether it did"""
    count = deletions.count_all(folder)
    if not count or (folders.facts_of(folder) or {}).get("digest") == digest:
        return False
    found = folders.compare(folder, inputs.scenario_yaml, run, inputs)
    loss = Loss(Reason.OTHER_SCENARIO, folders.describe_first(found.said)) if found.said else Loss(Reason.OTHER_COURSE)
    deletions.announce(folder, [loss] * count)
    return True


def _replace(folder: Path, part: Path, facts: Mapping[str, Any]) -> None:
    """Puts the files of a run in the place of an older one's."""
    trace_files.remove(folder, {manifest.identify(facts)})
    deletions.announce(folder, deletions.find_trials(deletions.list_runs(folder)))
    if folders.identify_runs([folder]) != {manifest.identify(facts)}:
        folders.remove_trials(folder)
    cpp_results.forget(folder)
    folders.remove_listed(folder)
    folders.remove_points(folder, {})
    folders.remove_experiments(folder)
    folders.remove_further_runs(folder)
    leave_out_present(part, folder)
    names = manifest.files_in(part)
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        os.replace(part / name, folder / name)
    manifest.write(folder, facts, names)
