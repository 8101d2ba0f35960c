# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs in fresh processes: one process per run, whatever executor hands them out.

A process of its own keeps a crash to the one run and makes the peak memory that run's. It is forked from one
that has loaded the simulator. Files appear under the run's name only when the run is complete.

A sweep and its runs tell each other how they are by the sweep's folder alone, which all machines see:
a run under way has a file in `.running`, in which stands how much time it has simulated [s], and ends
itself when that folder is gone.
"""

from __future__ import annotations

import base64
import contextlib
import glob
import os
import platform
import shutil
import sys
import tempfile
import time
from dataclasses import asdict, dataclass, field
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Iterable, Iterator, Mapping

from .._base import machine
from .._base.interrupts import how_ended
from .._base.places import OWN_PROFILES
from .._base.traces import Traces
from .._store import manifest
from .._store.inputs import Roots, add_modules
from .fork_server import SERVERS, Child
from .partition_ranks import run_on_all
from .worker_task import WorkerTask

if TYPE_CHECKING:
    from .._core import Diagnostic

STDERR_LINES = 3  # last lines of a failed run's standard error that are shown
OWN_ERROR = 3  # exit code of a run that the user's code has ended; its standard error is the traceback
PRINTED = "printed.txt"  # what that code has printed, in a run's results
# Of the environment, what runs on another machine need as well: how fast they are and what they find.
CARRIED = ("IOT_LEDGER_PROFILES", "LD_PRELOAD", "NS_GLOBAL_VALUE")


# A run makes and drops packets and messages of all sizes by the million: as the heap fills, glibc's allocator
# takes ever longer to find room, jemalloc does not. Of ns-3's schedulers, which all keep the same order, the
# one on a priority queue costs least.
SCHEDULER = "SchedulerType=ns3::PriorityQueueScheduler"
HUGE_PAGE = Path("/sys/kernel/mm/transparent_hugepage/hpage_pmd_size")  # [B]
ALLOCATORS = (f"{glob.escape(sys.prefix)}/lib/libjemalloc.so.2", "/usr/lib/*/libjemalloc.so.2", "/usr/lib*/libjemalloc.so.2")


def tuned_environment(own: Mapping[str, str] = os.environ) -> dict[str, str]:
    """The environment of a process that simulates. @param own what the user has set, which stays"""
    allocators = [path for pattern in ALLOCATORS for path in glob.glob(pattern)]
    tuned = {"NS_GLOBAL_VALUE": SCHEDULER, **({"LD_PRELOAD": allocators[0]} if allocators else {})}
    # Huge pages save page faults. Those of some ARM kernels would waste 512 MB.
    if allocators and HUGE_PAGE.exists() and int(HUGE_PAGE.read_text(encoding="ascii")) <= 2 << 20:
        tuned["MALLOC_CONF"] = "thp:always"
    return {**tuned, **own}


def carried_environment() -> tuple[tuple[str, str], ...]:
    """The variables of CARRIED that are set, with their values."""
    return tuple((name, os.environ[name]) for name in CARRIED if name in os.environ)


@dataclass(frozen=True)
class Parcel:
    """What a run with parts in Python needs of the process that began the sweep."""

    path: tuple[str, ...]  # where that finds modules
    names: tuple[str, ...] = ()  # of the objects of a script that the run's scenario has
    pickled: bytes = field(default=b"", repr=False)  # these objects
    digest: str = ""  # of them
    sources: tuple[tuple[str, str], ...] = field(default=(), repr=False)  # files in which they were written, and texts
    former_digests: tuple[str, ...] = ()  # by which the stored runs may know the objects instead
    roots: Roots = ()
    parts: tuple[tuple[str, str], ...] = ()  # what the stored scenario calls each part, and the resolved one

    @property
    def folders(self) -> tuple[str, ...]:
        """Where the run looks for modules."""
        return (*(root for root, _ in self.roots), *self.path, os.getcwd())


@dataclass(frozen=True)
class Task:
    """One run to make."""

    point: int
    run: int
    scenario: str  # file of the point's resolved scenario
    folder: str    # where the finished run will be
    digest: str
    run_point: str = "iotledger._runs.worker:run_point"  # module:function
    traces: Traces = Traces()
    warnings: tuple[Diagnostic, ...] = ()  # of reading the scenario, for the manifest
    written: tuple[str, ...] | None = None  # keys of the scenario that somebody wrote, for the manifest
    directory: str = field(default_factory=os.getcwd)  # from which files are named
    environment: tuple[tuple[str, str], ...] = field(default_factory=carried_environment)
    parcel: Parcel | None = None  # none without parts in Python
    cores: int = 0  # how many of its partitions simulate at a time; 0: it is not cut
    has_ranks: bool = False  # its partitions go to all processes of the MPI job
    origins: tuple[tuple[str, str], ...] = ()  # as `Inputs.origins` has them, for the manifest
    components: tuple[str, ...] = ()  # of the program, that the scenario needs

    @property
    def log(self) -> Path:
        """Where a failed run's standard error is kept."""
        return Path(self.directory, f"{self.folder}-stderr.txt")

    @property
    def mark(self) -> Path:
        """The file that is there while the run is under way."""
        return Path(self.directory, self.folder).parents[1] / ".running" / f"{self.point}-{self.run}"


@dataclass(frozen=True)
class Outcome:
    """How a run ended: `error` is empty when it finished."""

    task: Task
    seconds: float  # wall time
    error: str = ""
    traceback: str = ""  # of the user's code, if that has ended the run
    is_lost: bool = False  # whether its process could not be started or followed, or its files not be stored

    @property
    def is_of_machine(self) -> bool:
        """Whether the machine has failed and not the scenario, so that another attempt may succeed."""
        return self.is_lost or machine.has_caused(self.error)


def run_in_process(task: Task) -> Outcome:
    """Makes one run in a new process and waits for it."""
    began = time.monotonic()
    folder = Path(task.directory, task.folder)
    part = folder.with_name(f".{folder.name}.{platform.node()}.{os.getpid()}.part")
    if not task.mark.parent.is_dir():
        return Outcome(task, 0.0, f"{folder.parents[1]}: expected the sweep's output folder under the same "
                       f"path on every machine, {platform.node()} does not have it", is_lost=True)
    traceback, is_lost = "", False
    try:
        task.mark.touch()
        shutil.rmtree(part, ignore_errors=True)
        part.mkdir()
        task.log.write_bytes(b"\n")  # reserves a block, in which the run can still report a full disk
        with SERVERS.kept(), _temporary_folder(task) as temporary:
            start = partial(_start_worker, task, part, temporary)
            code = run_on_all(start) if task.has_ranks else start().wait()
        if code == 0:
            shutil.rmtree(folder, ignore_errors=True)
            os.replace(part, folder)
            os.truncate(task.log, 0)
            add_modules(folder, task.parcel.roots if task.parcel else ())
        said = task.log.read_text(encoding="utf-8", errors="replace").removeprefix("\n").rstrip()
        error = "" if code == 0 else _failure(code, said.replace(str(part), task.folder))
        if code == OWN_ERROR:
            traceback = said
            error = ", ".join(filter(None, traceback.splitlines()[-2:]))
        if not said:
            task.log.unlink()
    except OSError as problem:
        error = f"{problem.filename2 or problem.filename or task.folder}: {problem.strerror}"
        is_lost = True
    finally:
        shutil.rmtree(part, ignore_errors=True)
        task.mark.unlink(missing_ok=True)
    return Outcome(task, time.monotonic() - began, error, traceback, is_lost)


@contextlib.contextmanager
def _temporary_folder(task: Task) -> Iterator[str]:
    """Yields a run's own TMPDIR, or nothing if it has no inputs or none can be made.

    A run that is interrupted cannot clean up, so this process removes the copies that it has made of its inputs.
    """
    folder = ""
    if task.origins:
        with contextlib.suppress(OSError):  # a run that needs the folder says what is wrong
            folder = tempfile.mkdtemp(prefix="iot-ledger-", dir=os.path.abspath(os.environ.get("TMPDIR") or "/tmp"))
    try:
        yield folder
    finally:
        if folder:
            shutil.rmtree(folder, ignore_errors=True)


def _start_worker(task: Task, part: Path, temporary: str, rank: tuple[int, int, int] | None = None) -> Child:
    """Starts a run's process. @param rank of an MPI job: its number, how many there are, and a pipe to the others"""
    parcel = known = None
    if task.parcel:
        parcel = {**asdict(task.parcel), "pickled": base64.b64encode(task.parcel.pickled).decode()}
    package = str(Path(__file__).resolve().parents[2])
    paths = [package, os.environ.get("PYTHONPATH", "")]
    environment = {"PYTHONHASHSEED": "0",  # so that a set of texts has the same order in each run
                   **tuned_environment(SERVERS.environment), **dict(task.environment),
                   "PYTHONPATH": os.pathsep.join(filter(None, paths))}
    with open(task.log, "ab") as log:
        server = SERVERS.get([sys.executable, "-P", "-m", "iotledger._runs.worker"], environment, task.directory,
                             log.fileno())
        if environment.get(OWN_PROFILES) == os.environ.get(OWN_PROFILES):  # else this process finds other profiles
            scenario = Path(task.directory, task.scenario)  # parsed here, so that the server need not load PyYAML
            known = manifest.of_scenario(scenario.read_text(encoding="utf-8"), scenario.parent)
        request = WorkerTask(
            scenario=task.scenario, run=task.run, out=str(part), mark=str(task.mark), digest=task.digest,
            temporary=temporary, components=task.components,
            run_point=task.run_point, traces=task.traces.arguments(), warnings=[warning.to_dict() for warning in task.warnings],
            written=task.written,
            origins=dict(task.origins), cores=task.cores, rank=rank[:2] if rank else None, parcel=parcel, known=known)
        return server.fork(request.encode(), log.fileno(), rank[2:] if rank else ())


def _failure(code: int, log: str) -> str:
    """What to tell the user about a process that ended with @p code."""
    said = " | ".join(line.strip() for line in log.splitlines()[-STDERR_LINES:] if line.strip())
    return f"{how_ended(code)}: {said}" if said else how_ended(code)


class UnderWay:
    """The runs of one or several sweeps that are under way, on whatever machine; they end when this does."""

    def __init__(self, tasks: Iterable[Task]):
        """@param tasks one at least"""
        self._tasks = {task.mark: task for task in tasks}
        self._folders = {mark.parent for mark in self._tasks}
        self._began: dict[Path, float] = {}  # monotonic time

    def __enter__(self) -> UnderWay:
        for folder in self._folders:
            folder.mkdir()
        return self

    def __exit__(self, *_: object) -> None:
        for folder in self._folders:
            gone = folder.with_name(f"{folder.name}.part")
            folder.rename(gone)  # at once: a run may be about to begin
            shutil.rmtree(gone, ignore_errors=True)

    def elapsed(self) -> dict[Task, float]:
        """@return for how long each has run [s], the longest first."""
        now = time.monotonic()
        self._began = {mark: self._began.get(mark, now) for folder in self._folders for mark in folder.iterdir()}
        return {self._tasks[mark]: now - began
                for mark, began in sorted(self._began.items(), key=lambda entry: entry[1])}

    @staticmethod
    def status(task: Task) -> tuple[float, str]:
        """@return how much time one of them has simulated [s], 0 before it says so, and its activity."""
        try:
            simulated, _, activity = task.mark.read_text(encoding="utf-8").partition(" ")
            return float(simulated), activity
        except (OSError, ValueError):  # it has ended, or begins, or is writing
            return 0.0, ""
