# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Who hands out the runs of a sweep: this machine, a Dask cluster, or the processes of an MPI job."""

from __future__ import annotations

import contextlib
import logging
import re
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import Any, Iterator, Sequence

from .._base.machine import count_cores

MPI = "mpi"
DASK = re.compile(r"dask://([^/:]+:\d+)")
EXPECTED = f"expected dask://HOST:PORT or {MPI}"
CONNECT_SECONDS = 5  # until a scheduler has answered


class ExecutorError(ValueError):
    """Nobody is there to hand out runs; says why in one line."""


def default_jobs() -> int:
    """@return how many processor cores this process may use."""
    return count_cores()


@contextlib.contextmanager
def opened(chosen: Any, jobs: int | None) -> Iterator[tuple[Any, int]]:
    """Yields an executor and how many runs it makes at a time.

    @param chosen `dask://HOST:PORT`, `mpi`, an executor (that stays open), or None for this machine
    @param jobs runs at a time on this machine; without it, one for each core
    @throws ExecutorError
    """
    jobs = jobs or default_jobs()
    if chosen is None:
        executor = ThreadPoolExecutor(jobs)
        try:
            yield executor, jobs
        finally:
            executor.shutdown(cancel_futures=True)
    elif not isinstance(chosen, str):
        yield chosen, jobs
    elif chosen == MPI:
        yield join_job()
    elif address := DASK.fullmatch(chosen):
        with _dask(address[1]) as found:
            yield found
    else:
        raise ExecutorError(f"executor: {EXPECTED}, got '{chosen}'")


@contextlib.contextmanager
def _dask(address: str) -> Iterator[tuple[Any, int]]:
    """Has the workers of a Dask cluster make runs, each as many at a time as it has threads."""
    import asyncio

    try:
        import cloudpickle
        from distributed import Client, WorkerPlugin
        from distributed.cfexecutor import ClientExecutor
    except ImportError:
        raise ExecutorError("executor: expected Dask's distributed (Debian's package python3-distributed), but it is "
                            "not installed") from None

    package = str(Path(__file__).resolve().parents[2])

    class Package(WorkerPlugin):
        """Has a worker find this package. As a local class it travels whole."""

        def setup(self, worker: Any) -> None:
            import sys

            sys.path.append(package)

    def unpack(call: bytes) -> Any:
        function, arguments = cloudpickle.loads(call)
        return function(*arguments)

    class Packing(ClientExecutor):
        """Sends calls as bytes. A newer scheduler unpickles tasks, and need not be able to import this package."""

        def submit(self, function: Any, *arguments: Any) -> Any:
            return super().submit(unpack, cloudpickle.dumps((function, arguments)))

    class QuietClient(Client):
        """Does not tell on the terminal of connections that were given up while Dask still made or read them."""

        async def _start(self, *args: Any, **options: Any) -> Any:
            asyncio.get_running_loop().set_exception_handler(lambda loop, context: None)  # this client's own loop
            return await super()._start(*args, **options)

    # What matters becomes a run's error; tornado tells of results that come while their run is called off. Dask
    # logs what ends a coroutine under the name of the module that called it, which is asyncio's.
    for name in ("distributed", "distributed.client", "asyncio.events", "tornado.application"):
        logging.getLogger(name).setLevel(logging.CRITICAL)
    try:
        client = QuietClient(f"tcp://{address}", timeout=CONNECT_SECONDS, set_as_default=False)
    except OSError:
        raise ExecutorError(f"executor: expected a Dask scheduler at {address}, but none responds") from None
    with client:
        threads = sum(client.nthreads().values())
        if not threads:
            raise ExecutorError(f"executor: expected workers at the Dask scheduler {address}, but it has none")
        # Dask 2023.9.2 renamed the method; Debian 12 has an older one.
        register = getattr(client, "register_plugin", None) or client.register_worker_plugin
        register(Package(), "iotledger")  # also of those that join later
        with Packing(client, pure=False) as executor:  # a run that is made again is no result of before
            yield executor, threads


@cache
def join_job() -> tuple[Any, int]:
    """Divides the processes that mpiexec has started: all but the first make runs for it until it ends, then exit.

    @return in the first: an executor, and how many others there are
    @throws ExecutorError unless there are several
    """
    try:
        from mpi4py import MPI as mpi
        from mpi4py.futures import MPICommExecutor
    except ImportError:
        raise ExecutorError("executor: expected mpi4py (Debian's package python3-mpi4py), but it is not "
                            "installed") from None
    if mpi.COMM_WORLD.Get_size() < 2:
        raise ExecutorError("executor: expected several processes, as 'mpiexec -n 3 iot-ledger run … "
                            "--executor mpi' starts, got one")
    executor = MPICommExecutor(main=False).__enter__()  # a script may sweep again; mpi4py shuts it down at the exit
    if executor is None:
        raise SystemExit(0)
    return executor, mpi.COMM_WORLD.Get_size() - 1


def join_if_asked(arguments: Sequence[str]) -> None:
    """Does the same before a command line is parsed, so that only one process says what is wrong with it."""
    if f"--executor={MPI}" in arguments or ("--executor", MPI) in pairwise(arguments):
        with contextlib.suppress(ExecutorError):  # the sweep will say so
            join_job()
