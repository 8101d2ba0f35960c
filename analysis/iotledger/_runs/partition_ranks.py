# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One run on all processes of an MPI job.

Each rank starts a worker for its partitions, as for any run, and carries what that exchanges. So a
crash stays with the run, and no process that uses MPI forks.
"""

from __future__ import annotations

import contextlib
from typing import TYPE_CHECKING, Callable

from .executors import join_job
from .fork_server import SERVERS, Child

if TYPE_CHECKING:
    from multiprocessing.connection import Connection

Start = Callable[[tuple[int, int, int]], Child]  # gets rank, size and the worker's pipe


def run_on_all(start: Start) -> int:
    """Called on the first rank. @return the exit code of a worker, which is 0 if all are"""
    executor, count = join_job()
    # Each rank takes one task, because none ends before all do.
    others = [executor.submit(_take_part, start) for _ in range(count)]
    codes = [_take_part(start), *(other.result() for other in others)]
    return int(max(codes, key=abs))


@SERVERS.kept()
def _take_part(start: Start) -> int:
    from multiprocessing import Pipe

    from mpi4py import MPI

    ranks = MPI.COMM_WORLD
    pipe, workers_end = Pipe()
    try:
        with workers_end:
            process = start((ranks.Get_rank(), ranks.Get_size(), workers_end.fileno()))
    finally:  # without a worker, too: the others wait for this rank
        with pipe:
            while True:
                outgoing = _receive(pipe) or [b""] * ranks.Get_size()
                incoming = ranks.alltoall(outgoing)
                if not all(incoming):  # some worker has ended
                    break
                with contextlib.suppress(ConnectionError):
                    pipe.send(incoming)
    return process.wait()


def _receive(pipe: Connection) -> list[bytes]:
    """Return the worker's parcel for each rank, or an empty list once the worker has ended."""
    try:
        parcels: list[bytes] = pipe.recv()
    except (EOFError, ConnectionError):
        return []
    return parcels
