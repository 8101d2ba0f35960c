# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The processes that simulate the partitions of one run on this machine."""

from __future__ import annotations

import marshal
import os
import select
import signal
import sys
import time
from collections import deque
from multiprocessing.connection import Connection, Pipe
from pathlib import Path
from typing import Any, Mapping, NamedTuple, NoReturn

from .. import _core
from .._base.interrupts import end_with_parent, how_ended
from .._base.machine import count_cores
from .._store import manifest


class Step(NamedTuple):
    """What a partition has posted at the end of a step."""

    state: tuple[bool, bool, int, int]  # as `_core.StepBoard.post` takes it
    batches: list[bytes]  # of remote events, by receiver


class _Task(NamedTuple):
    """What is the same for all processes."""

    scenario: _core.Scenario
    run: int
    board: _core.StepBoard
    reports_steps: bool
    # Whether the run must leave some cores to others. If not, all set up at once, and so end at
    # nearly the same time.
    spares_cores: bool
    parent: int


class Processes:
    """A process for each of some partitions. They simulate on their own, and meet at the board."""

    def __init__(
        self,
        scenario: _core.Scenario,
        run: int,
        folders: Mapping[int, Path],
        cores: int,
        reports_steps: bool,
    ):
        """Starts the processes.

        @param folders for the tables, by partition
        @param cores how many of the processes work at a time
        @param reports_steps whether `next_steps` will be called
        """
        self._names = _core.partitioning(scenario)[0]
        self.board = _core.StepBoard(len(self._names), min(cores, len(self._names)))
        self._pipes: dict[int, Connection] = {}
        self._ids: dict[int, int] = {}
        # The steps that have not been collected yet.
        self._steps: dict[int, deque[Step]] = {partition: deque() for partition in folders}
        self._statistics: dict[int, dict[str, Any]] = {}
        self._poll = select.poll()
        spares_cores = cores < count_cores()
        task = _Task(scenario, run, self.board, reports_steps, spares_cores, os.getpid())
        for partition, folder in folders.items():
            self._pipes[partition], child_end = Pipe(duplex=False)
            if not (process := os.fork()):  # they share the scenario, and need not read it again
                _simulate(task, partition, folder, child_end)
            self._ids[partition] = process
            self._poll.register(self._pipes[partition], select.POLLIN)
            child_end.close()
        self._partitions = {pipe.fileno(): partition for partition, pipe in self._pipes.items()}

    def next_steps(self) -> dict[int, Step]:
        """Waits until each partition has ended one more step."""
        while not all(self._steps.values()):
            self._receive()
        return {partition: steps.popleft() for partition, steps in self._steps.items()}

    def finish(self) -> dict[int, dict[str, Any]]:
        """Waits until the tables are written.

        @return the statistics, with `cpu_seconds` and `peak_rss_bytes`
        """
        while len(self._statistics) < len(self._pipes):
            self._receive()
        return self._statistics

    def __enter__(self) -> Processes:
        return self

    def __exit__(self, *_: object) -> None:
        for process in self._ids.values():
            os.kill(process, signal.SIGKILL)
            os.waitpid(process, 0)

    def _receive(self) -> None:
        """Waits for a message. @throws RuntimeError if a process ended without its statistics"""
        for number, _ in self._poll.poll():
            partition = self._partitions[number]
            try:
                message = marshal.loads(self._pipes[partition].recv_bytes())
            except (EOFError, OSError):
                _, status = os.waitpid(self._ids.pop(partition), 0)
                code = os.waitstatus_to_exitcode(status)
                raise RuntimeError(
                    f"the partition of {self._names[partition]}: {how_ended(code)}"
                ) from None
            if isinstance(message, dict):
                self._statistics[partition] = message
                self._poll.unregister(number)
            else:
                self._steps[partition].append(Step(*message))


def _simulate(task: _Task, partition: int, folder: Path, pipe: Connection) -> NoReturn:
    """Simulates a partition, and ends the process.

    The simulation is not destroyed, because that would take long.
    """

    def send(message: Any) -> None:
        pipe.send_bytes(marshal.dumps(message))

    code = 1
    try:
        end_with_parent()
        if os.getppid() != task.parent:
            raise RuntimeError("the run has ended before its partition started")
        folder.mkdir()
        if task.spares_cores:
            task.board.await_turn(partition)
        run = _core.open_partition(task.scenario, task.run, str(folder), partition)
        run.start()
        report_step = (lambda *step: send(step)) if task.reports_steps else None
        run.simulate_partition(task.board, report_step)
        statistics = run.finish()
        task.board.release_core()
        send(
            {
                **statistics,
                "cpu_seconds": time.process_time(),
                "peak_rss_bytes": manifest.peak_rss_bytes(),
            }
        )
        code = 0
    except MemoryError:
        print("this machine does not have enough memory", file=sys.stderr)
    except Exception as error:  # the parent's code must not go on here
        print(error, file=sys.stderr)
    finally:
        sys.stderr.flush()
        os._exit(code)
