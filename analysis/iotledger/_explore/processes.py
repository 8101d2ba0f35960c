# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The processes that simulate for a search on this machine, and the executor that feeds them."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
from collections import deque
from concurrent.futures import Future, wait
from dataclasses import replace
from multiprocessing import Pipe
from pathlib import Path
from typing import Any, Generator, Iterable

from .._base import interrupts
from .._runs.workers import tuned_environment
from .requests import Job, Outcome, Request, Violation
from .simulator import tell_crash

KEEP_PROGRAMS = "IotLedgerKeepChaincodeProcesses=true"  # a global value of ns-3
ENDLESS = "the simulation does not end"
REFRESH_SECONDS = 0.2
MEMORY_FOLDER = "/dev/shm"
LEAST_ROOM = 2**31  # [B] in it; a container often has only 64 MB


class Process:
    """A running `worker`."""

    def __init__(self, job: Job):
        self.identity = job.identity
        self._folder = tempfile.mkdtemp(prefix="iot-ledger-", dir=_find_memory_folder())
        self._connection, theirs = Pipe()
        self._log = Path(self._folder, "stderr.txt")
        with theirs, open(self._log, "ab") as log:
            module = f"{__package__}.worker"
            self._process = subprocess.Popen(
                [sys.executable, "-P", "-m", module, str(theirs.fileno()), self._folder],
                env=_make_environment(job),
                cwd=job.directory,
                stdin=subprocess.PIPE,
                stdout=subprocess.DEVNULL,
                stderr=log,
                pass_fds=[theirs.fileno()],
                start_new_session=True,  # Ctrl-C is for the search
            )

    @property
    def is_running(self) -> bool:
        """Whether it can take a request."""
        return self._process.poll() is None

    def ask(self, request: Request) -> Outcome | None:
        """Return a run's outcome; None if the process had been idle for too long."""
        patience = request.job.patience
        try:
            self._connection.send(request)
            if self._connection.poll(patience):
                outcome: Outcome = self._connection.recv()
                return outcome
        except (EOFError, OSError):
            code = self._process.wait()
            with contextlib.suppress(OSError):  # `kill` has removed it
                said = self._log.read_text(encoding="utf-8", errors="replace").strip()
                return tell_crash(code, said.rpartition("\n")[2]) if code else None
            return None
        self.kill()
        return Outcome((Violation(ENDLESS, f"{ENDLESS} within {patience:.0f} s of real time"),))

    def kill(self) -> None:
        """End the process and its fork. Any thread may call this."""
        if self.is_running:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()
        if self._process.stdin:
            self._process.stdin.close()
        shutil.rmtree(self._folder, ignore_errors=True)


def _find_memory_folder() -> str | None:
    """Return a folder in memory for the tables; None if the usual temporary one has to do."""
    if "TMPDIR" in os.environ or not os.access(MEMORY_FOLDER, os.W_OK):
        return None
    return MEMORY_FOLDER if shutil.disk_usage(MEMORY_FOLDER).free >= LEAST_ROOM else None


def _make_environment(job: Job) -> dict[str, str]:
    given = {**os.environ, **dict(job.environment)}
    environment = {
        "PYTHONHASHSEED": "0",
        "PYTHONMALLOC": "malloc",  # so that Python has huge pages too, which fork faster
        "OPENBLAS_NUM_THREADS": "1",
        **tuned_environment(given),
    }
    if job.keeps_programs:
        environment["NS_GLOBAL_VALUE"] += f";{KEEP_PROGRAMS}"
    paths = [str(Path(__file__).resolve().parents[2]), os.environ.get("PYTHONPATH", "")]
    environment["PYTHONPATH"] = os.pathsep.join(filter(None, paths))
    return environment


class Pool:
    """The processes of this machine. A thread borrows one for each run."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._all: list[Process] = []
        self._idle: list[Process] = []
        self._closed: set[str] = set()  # identities of jobs

    def ask(self, request: Request) -> Outcome:
        """Return a run's outcome. After an error, such as a killed process, it tries once more."""
        outcome = self._attempt(request)
        if outcome.error:
            return replace(self._attempt(request), first_error=outcome.error.text)
        return outcome

    def _attempt(self, request: Request) -> Outcome:
        for _ in range(2):
            if not (process := self._borrow(request.job)):
                break
            outcome = process.ask(request)
            with self._lock:
                self._idle.append(process)
            if outcome:
                return outcome
        return tell_crash(0)

    def _borrow(self, job: Job) -> Process | None:
        with self._lock:
            for ended in [idle for idle in self._idle if not idle.is_running]:
                ended.kill()
                self._idle.remove(ended)
            self._all = [process for process in self._all if process.is_running]
            if job.identity in self._closed:
                return None
            for process in reversed(self._idle):
                if process.identity == job.identity:
                    self._idle.remove(process)
                    return process
            self._all.append(Process(job))
            return self._all[-1]

    def close(self, job: Job) -> None:
        """End the processes of a job, also those that are simulating."""
        with self._lock:
            self._closed.add(job.identity)
            for process in self._all:
                if process.identity == job.identity:
                    process.kill()


POOL = Pool()


def simulate(request: Request) -> Outcome:
    """Return a run's outcome. An executor calls this, on any machine."""
    return POOL.ask(request)


def simulate_all(
    requests: Iterable[Request | None], executor: Any, window: int
) -> Generator[Outcome, None, None]:
    """Yield the outcomes of runs in their order.

    @param requests None: the next one depends on an outcome that has not been yielded
    @param window how many are asked for at a time
    """
    pending: deque[Future[Outcome]] = deque()
    try:
        for request in requests:
            if request:
                pending.append(executor.submit(simulate, request))
            if not request or len(pending) >= window:
                yield _await(pending.popleft())
        while pending:
            yield _await(pending.popleft())
    finally:
        for future in pending:
            future.cancel()


def _await(future: Future[Outcome]) -> Outcome:
    while not future.done():
        with interrupts.held_back():
            wait([future], REFRESH_SECONDS)
    return future.result()
