# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A run in this process that may call Python: its plug-ins, random numbers, signals and errors."""

from __future__ import annotations

import contextlib
import pickle
import random
import signal
import threading
from pathlib import Path
from typing import Any, Callable, Iterator, Mapping

from .. import _core
from .._base.interrupts import SIGNALS
from .._parts import mistakes, own_code
from .._parts.parts import Cast
from .._parts.script_objects import Objects
from .._parts.tasks import Stage


def _heed() -> None:
    """Python handles signals, and lets other threads run, only while it runs code of its own."""


class GlobalRandom:
    """The states of `random.random()` and `numpy.random.random()` within a run.

    The caller keeps its own states.
    """

    def __init__(self, seed: int, number: int):
        import numpy

        self._numpy = numpy.random
        self._states: tuple[Any, Any] = (
            random.Random(f"{seed} {number}").getstate(),
            numpy.random.RandomState([seed, number % 2**32]).get_state(),
        )

    def swap(self) -> None:
        """Puts the run's states in the place of the caller's, or back."""
        states = self._states
        self._states = (random.getstate(), self._numpy.get_state())
        random.setstate(states[0])
        self._numpy.set_state(states[1])


class Session:
    """A run from its start to its tables.

    The first exception of Python's ends the run. The method that was called closes the session, and
    raises it.
    """

    def __init__(
        self,
        scenario: _core.Scenario,
        number: int,
        folder: Path,
        traces: Mapping[str, Any],
        objects: Objects,
    ):
        """@param scenario without a sweep @param number of the run @param folder exists
        @param traces as `Traces.arguments` has them @param objects that the scenario names
        """
        self._folder = folder
        self._number = number
        self._uses = own_code.uses_of(scenario)
        self._objects = own_code.with_script(self._uses, objects)
        self._code = own_code.OwnCode(self._uses, self._objects) if self._uses else None
        self._random = GlobalRandom(scenario.seed, number) if self._uses else None
        self.run = _core.Run(scenario, number, str(folder), heed=_heed, **traces)
        self.stage = Stage(self.run, scenario.seed, number)
        self.cast = Cast(self.stage, scenario, self._objects.restore)
        self.violation = ""  # what the scenario's check objects to, once the run has finished
        self.is_open = True
        self.is_busy = False

    def start(self, pickled: bytes = b"") -> None:
        """Loads the user's code and sets the run up.

        @param pickled the objects, if only their names were given
        """
        with self._working():
            self._load(pickled)
            self.run.start()

    def follow(
        self,
        begin: int,
        end: int,
        source: str,
        target: str,
        begin_name: str,
        end_name: str,
        limit: int,
    ) -> Any:
        """Instead of `start`: simulates until an operation has ended.

        The arguments are the fields of a TracedOperation, with times in nanoseconds and nodes by
        their names. If more than `limit` steps happen while it lasts, the run stops there, and the
        result is None.

        @return the steps of its critical path
        """
        _core.load_component("python")
        with self._working():
            self._load(b"")
            return self.run.follow(begin, end, source, target, begin_name, end_name, limit)

    def _load(self, pickled: bytes) -> None:
        if self._code:
            self._objects.update(pickle.loads(pickled) if pickled else {})
            for use in self._uses:
                self.cast.add(use.kind, use.name, self._code.load(use))

    def advance(self, until: float | None = None) -> bool:
        """Simulates until a time [s], or to the end. @return whether the run can go on"""
        with self._working():
            return self.run.advance(until)

    def drive(self, steps: Callable[[], None]) -> None:
        """Calls what advances `run` itself, in many small steps."""
        with self._working():
            steps()

    def finish(self) -> dict[str, Any]:
        """Does what `write` does, and closes the session."""
        statistics = self.write()
        self.close()
        return statistics

    def write(self) -> dict[str, Any]:
        """Ends the run, and writes the tables, the check's verdict and the user's code.

        @return the run's statistics
        """
        with self._working():
            statistics = self._write_tables()
            if self._code:
                statistics["code_digests"] = self._code.keep(self._folder)
        return statistics

    def drive_to_end(self, steps: Callable[[], None]) -> None:
        """Does what `drive` and then `write` do, in less time, and without the user's code."""
        with self._working():
            steps()
            if self.run.error() is None:
                self._write_tables()

    def _write_tables(self) -> dict[str, Any]:
        self.stage.stop()
        statistics: dict[str, Any] = self.run.finish()
        if self.cast.check and self.run.error() is None:
            self._judge(self.cast.check, statistics)
        return statistics

    @property
    def disks(self) -> dict[str, Any]:
        """What each device with a program has on its disk, by name."""
        return {name: node.disk for name, node in self.cast.devices.items()}

    def _judge(self, check: Callable[[Any], Any], statistics: Mapping[str, Any]) -> None:
        from .._parts import checks
        from .._results.run_result import RunResult

        facts = {"run": self._number, "diagnostics": statistics["diagnostics"]}
        result = RunResult(self._folder, facts, self.cast.scenario.to_yaml)
        result.disks = self.disks
        self.violation = checks.find_violation(check, result)
        checks.write(self._folder, self._number, self.violation)

    def close(self) -> None:
        """Frees the simulator for the next run."""
        self._check_idle()
        if self.is_open:
            self.is_open = False
            try:
                self.run.fail(GeneratorExit())  # what tasks raise from here on is of no interest
                self.stage.stop()
            finally:
                self.run.close()

    def _check_idle(self) -> None:
        if self.is_busy:
            raise RuntimeError(
                "a run cannot be advanced or ended from within itself; a callback may pause it"
            )

    @contextlib.contextmanager
    def _working(self) -> Iterator[None]:
        self._check_idle()
        if not self.is_open:
            raise RuntimeError("this run is over")
        failure = None
        try:
            with contextlib.ExitStack() as stack:
                self.is_busy = True
                self._watch_signals(stack)
                if self._code and self._random:
                    stack.enter_context(self._code.active())
                    stack.enter_context(
                        mistakes.watched(
                            self._objects.values(),
                            lambda error: self.stage.fail(error, "a Python plug-in"),
                        )
                    )
                    self._random.swap()
                    stack.callback(self._random.swap)
                yield
        except BaseException as error:
            failure = error
        self.is_busy = False
        # The user's error comes first: it may be why another part has no result.
        user_error = self.run.error()
        if isinstance(user_error, BaseException):
            failure = user_error
        if failure is not None:
            self.close()
            raise failure

    def _watch_signals(self, stack: contextlib.ExitStack) -> None:
        """Has Ctrl-C end the run even if it strikes in a program that catches all exceptions."""

        def watch(handler: Callable[[int, Any], Any]) -> Callable[[int, Any], None]:
            def handle(number: int, frame: Any) -> None:
                try:
                    handler(number, frame)
                except BaseException as error:
                    self.run.fail(error)
                    raise

            return handle

        if self._code and threading.current_thread() is threading.main_thread():
            for number in SIGNALS:
                handler = signal.getsignal(number)
                if callable(handler):
                    previous = signal.signal(number, watch(handler))
                    stack.callback(signal.signal, number, previous)
