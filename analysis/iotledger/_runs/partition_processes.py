# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The processes that simulate the partitions of one run on this machine."""

from __future__ import annotations

import marshal
import os
import select
import signal
import socket
import sys
import time
from collections import deque
from multiprocessing.connection import Connection, Pipe
from pathlib import Path
from typing import Any, Iterable, Iterator, Mapping, NamedTuple, NoReturn

from .. import _core
from .._base.interrupts import end_with_parent
from .._store import manifest
from .workers import how_ended


class Step(NamedTuple):
    """How a partition stands at the end of a step."""

    goes_on: bool  # `timeLimit` is not over
    is_waiting: bool  # for something of its own
    due: int  # when its next event happens [ns]
    arrival: int  # of its first event [ns]
    batches: list[bytes]  # of events, by receiver


class Processes:
    """A process for each of some partitions. Each gets orders, and answers one after the other."""

    def __init__(self, scenario: _core.Scenario, run: int, folders: Mapping[int, Path], cores: int):
        """@param folders for the tables, by partition @param cores how many of the processes work at a time"""
        self._names = _core.partitioning(scenario)[0]
        self._pipes: dict[int, Connection] = {}
        self._ids: dict[int, int] = {}
        self._orders: dict[int, deque[bytes]] = {partition: deque() for partition in folders}  # not sent yet
        self._unanswered = dict.fromkeys(folders, 0)  # orders that are sent
        self._answers: dict[int, deque[Any]] = {partition: deque() for partition in folders}  # not collected yet
        self._poll = select.poll()
        with socket.socket(socket.AF_UNIX) as like_a_pipe:
            # [B] of an order that is sent while its process works. If it did not fit, both ends could wait.
            self._ahead = like_a_pipe.getsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF) // 3
        tokens = os.pipe()  # as make's jobserver: a process works while it holds one of these bytes
        os.write(tokens[1], bytes(min(cores, len(folders))))
        for partition, folder in folders.items():
            self._pipes[partition], own = Pipe()
            if not (process := os.fork()):  # they share the scenario, and need not read it again
                _serve(scenario, run, folder, partition, own, tokens, self._pipes.values())
            self._ids[partition] = process
            self._poll.register(self._pipes[partition], select.POLLIN)
            own.close()
        for end in tokens:
            os.close(end)
        self._partitions = {pipe.fileno(): partition for partition, pipe in self._pipes.items()}

    def order(self, until: int, batches: Mapping[int, list[bytes]]) -> None:
        """Has one more step simulated. @param until [ns] @param batches by receiver and sender"""
        for partition, orders in self._orders.items():
            orders.append(marshal.dumps((until, batches.get(partition, []))))

    def collect(self) -> dict[int, Step]:
        """Waits for the end of the oldest step."""
        return {partition: Step(*answer) for partition, answer in self._await().items()}

    def finish(self) -> dict[int, dict[str, Any]]:
        """Has the tables written after the one step that is still under way.

        @return the statistics, with `cpu_seconds` and `peak_rss_bytes`
        """
        for orders in self._orders.values():
            orders.append(marshal.dumps(None))
        self._await()
        return self._await()

    def __enter__(self) -> Processes:
        return self

    def __exit__(self, *_: object) -> None:
        for process in self._ids.values():
            os.kill(process, signal.SIGKILL)
            os.waitpid(process, 0)

    def _await(self) -> dict[int, Any]:
        """The oldest answer of each. @throws RuntimeError if a process has ended"""
        try:
            while not all(self._answers.values()):
                for partition, orders in self._orders.items():
                    while orders and (not self._unanswered[partition] or len(orders[0]) <= self._ahead):
                        self._pipes[partition].send_bytes(orders.popleft())
                        self._unanswered[partition] += 1
                for number, _ in self._poll.poll():
                    partition = self._partitions[number]
                    self._answers[partition].append(marshal.loads(self._pipes[partition].recv_bytes()))
                    self._unanswered[partition] -= 1
        except (EOFError, ConnectionError):
            code = os.waitstatus_to_exitcode(os.waitpid(self._ids.pop(partition), 0)[1])
            raise RuntimeError(f"the partition of {self._names[partition]}: {how_ended(code)}") from None
        return {partition: answers.popleft() for partition, answers in self._answers.items()}


def _take_orders(pipe: Connection, tokens: tuple[int, int]) -> Iterator[Any]:
    """Gives each order once the process has a core. It keeps the core for as long as orders wait."""
    waiting = select.poll()
    waiting.register(pipe, select.POLLIN)
    while True:
        order = pipe.recv_bytes()
        token = os.read(tokens[0], 1)
        yield marshal.loads(order)
        while waiting.poll(0):
            yield marshal.loads(pipe.recv_bytes())
        os.write(tokens[1], token)


def _serve(scenario: _core.Scenario, number: int, folder: Path, partition: int, pipe: Connection,
           tokens: tuple[int, int], foreign: Iterable[Connection]) -> NoReturn:
    """The life of a partition's process. @param foreign the parent's pipes, which it has inherited"""
    try:
        end_with_parent()
        for other in foreign:
            other.close()
        folder.mkdir()
        run = None
        for order in _take_orders(pipe, tokens):  # until the parent kills it
            if not run:  # setting up takes a core, too
                run = _core.open_partition(scenario, number, str(folder), partition)
                run.start()
            pipe.send_bytes(marshal.dumps(run.advance_step(*order) if order else {
                **run.finish(), "cpu_seconds": time.process_time(), "peak_rss_bytes": manifest.peak_rss_bytes()}))
    except MemoryError:
        print("this machine does not have enough memory", file=sys.stderr)
    except EOFError:
        pass  # the run has been given up
    except Exception as error:  # the parent's code must not go on here
        print(error, file=sys.stderr)
    finally:
        sys.stderr.flush()
        os._exit(1)
