# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The processes that simulate the partitions of one run on this machine."""

from __future__ import annotations

import os
import signal
import sys
import time
from multiprocessing.connection import Connection, Pipe, wait
from pathlib import Path
from typing import Any, Iterable, Mapping, NamedTuple, NoReturn, cast

from . import _core, manifest
from .interrupts import end_with_parent
from .workers import how_ended


class Window(NamedTuple):
    """How a partition stands at the end of a window."""

    goes_on: bool  # `timeLimit` is not over
    is_waiting: bool  # for something of its own
    due: int  # when its next event happens, or its first letter arrives [ns]
    bags: list[bytes]  # of letters, by receiver


class Processes:
    """A process for each of some partitions. Each gets orders, and answers each."""

    def __init__(self, scenario: _core.Scenario, run: int, folders: Mapping[int, Path], cores: int):
        """@param folders for the tables, by partition @param cores how many of the processes work at a time"""
        self._names = _core.cut(scenario)[0]
        self._cores = cores
        self._pipes: dict[int, Connection] = {}
        self._ids: dict[int, int] = {}
        self._seconds = dict.fromkeys(folders, 0.0)  # that the latest order took
        for partition, folder in folders.items():
            self._pipes[partition], own = Pipe()
            if not (process := os.fork()):  # they share the scenario, and need not read it again
                _serve(scenario, run, folder, partition, own, self._pipes.values())
            self._ids[partition] = process
            own.close()

    def advance(self, until: int, bags: Mapping[int, list[bytes]]) -> dict[int, Window]:
        """Simulates a window. @param until [ns] @param bags by receiver and sender"""
        answers = self._ask({partition: (until, bags[partition]) for partition in self._pipes})
        return {partition: Window(*answer) for partition, answer in answers.items()}

    def finish(self) -> dict[int, dict[str, Any]]:
        """Has the tables written. @return the statistics, with `cpu_seconds` and `peak_rss_bytes`"""
        return self._ask(dict.fromkeys(self._pipes))

    def __enter__(self) -> Processes:
        return self

    def __exit__(self, *_: object) -> None:
        for process in self._ids.values():
            os.kill(process, signal.SIGKILL)
            os.waitpid(process, 0)

    def _ask(self, orders: Mapping[int, Any]) -> dict[int, Any]:
        """The slowest begins first, so that the cores end together. @throws RuntimeError if a process has ended"""
        waiting = sorted(orders, key=self._seconds.__getitem__)
        working: dict[Connection, tuple[int, float]] = {}  # partition, and since when
        answers = {}
        try:
            while waiting or working:
                while waiting and len(working) < self._cores:
                    partition = waiting.pop()
                    working[self._pipes[partition]] = partition, time.monotonic()
                    self._pipes[partition].send(orders[partition])
                for pipe in cast(list[Connection], wait(working)):
                    partition, began = working.pop(pipe)
                    answers[partition] = pipe.recv()
                    self._seconds[partition] = time.monotonic() - began
        except (EOFError, ConnectionError):
            code = os.waitstatus_to_exitcode(os.waitpid(self._ids.pop(partition), 0)[1])
            raise RuntimeError(f"the partition of {self._names[partition]}: {how_ended(code)}") from None
        return answers


def _serve(scenario: _core.Scenario, number: int, folder: Path, partition: int, pipe: Connection,
           foreign: Iterable[Connection]) -> NoReturn:
    """The life of a partition's process. @param foreign the parent's pipes, which it has inherited"""
    code = 1
    try:
        end_with_parent()
        for other in foreign:
            other.close()
        folder.mkdir()
        order = pipe.recv()  # setting up takes a core, too
        run = _core.open_partition(scenario, number, str(folder), partition)
        run.start()
        while order:
            pipe.send(run.advance_window(*order))
            order = pipe.recv()
        pipe.send({**run.finish(), "cpu_seconds": time.process_time(), "peak_rss_bytes": manifest.peak_rss_bytes()})
        code = 0
    except MemoryError:
        print("this machine's memory is too small for it", file=sys.stderr)
    except EOFError:
        pass  # the run has been given up
    except Exception as error:  # the parent's code must not go on here
        print(error, file=sys.stderr)
    finally:
        sys.stderr.flush()
        os._exit(code)
