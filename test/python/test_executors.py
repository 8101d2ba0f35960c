# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Sweeps whose runs other processes hand out: those of a Dask cluster, those of an MPI job."""

import asyncio
import gc
import json
import os
import signal
import socket
import subprocess
import sys
import time
from dataclasses import replace

import pytest
from fake_sweep import HERE, RUN_POINT, TWO_AXES, digests, fake, load  # noqa: F401
from fake_sweep import run_sweep, stamps, swept_once  # noqa: F401
import iotledger as il
from iotledger._runs import executors, sweeps
from iotledger._runs.workers import run_in_process
from test_cli import PROGRAM

pytestmark = [pytest.mark.long, pytest.mark.newest]

LIMIT = 60  # seconds until something that was started is there
# Allows root, and more processes than cores, as MPICH does anyway. A rank that waits leaves its core to others.
OPEN_MPI = {"OMPI_ALLOW_RUN_AS_ROOT": "1", "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM": "1", "OMPI_MCA_mpi_yield_when_idle": "1",
            "OMPI_MCA_rmaps_base_oversubscribe": "1", "PRTE_MCA_rmaps_default_mapping_policy": ":oversubscribe"}


def until(condition):
    """Waits for something to become true. @return it"""
    deadline = time.monotonic() + LIMIT
    while not (found := condition()):
        assert time.monotonic() < deadline
        time.sleep(0.05)
    return found


class Cluster:
    """A Dask scheduler and its workers, which do not know where this program is."""

    def __init__(self, folder, workers=0):
        self.folder = folder
        self.workers = []
        self.file = folder / "scheduler.json"
        self.scheduler = self.start("scheduler", "--host=127.0.0.1", "--port=0")
        until(lambda: self.file.exists() and self.file.read_text())
        self.executor = json.loads(self.file.read_text())["address"].replace("tcp:", "dask:")
        for _ in range(workers):
            self.add_worker()

    def start(self, kind, *options):
        with open(self.folder / "log", "ab") as log:
            return subprocess.Popen(
                [sys.executable, "-m", f"distributed.cli.dask_{kind}", f"--scheduler-file={self.file}",
                 "--no-dashboard", *options], stdout=log, stderr=log, cwd=self.folder,
                env={**os.environ, "PYTHONPATH": HERE})

    def add_worker(self):
        """Starts one that makes one run at a time, and waits until it is there."""
        joined = (self.folder / "log").read_text().count("Registered to:")
        self.workers.append(self.start("worker", "--nthreads=1", "--no-nanny"))
        until(lambda: (self.folder / "log").read_text().count("Registered to:") > joined)

    def end(self):
        for process in (*self.workers, self.scheduler):
            process.kill()
            process.wait()


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """Two workers."""
    found = Cluster(tmp_path_factory.mktemp("cluster"), workers=2)
    yield found
    found.end()


def command(folder, *arguments):
    """The command line with the fake simulator, as another process has it."""
    path = folder / "scenario.yaml"
    path.write_text(TWO_AXES, encoding="utf-8")
    return ["-c", PROGRAM, "run", str(path), "--out", "out", *arguments]


def test_dask_workers_leave_the_same_files_as_local_processes(swept_once, cluster, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)  # where the workers are not
    assert digests(run_sweep("", TWO_AXES, executor=cluster.executor)) == digests(swept_once)


def mpiexec(folder, *arguments):
    return subprocess.run(["mpiexec", "-n", "3", sys.executable, *arguments], cwd=folder, timeout=LIMIT,
                          env={**os.environ, **OPEN_MPI}, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("launcher", [[], ["-m", "mpi4py.futures"]], ids=["as installed", "by mpi4py"])
def test_mpi_processes_leave_the_same_files_as_local_processes(launcher, swept_once, tmp_path):
    ended = mpiexec(tmp_path, *launcher, *command(tmp_path, "--executor", "mpi"))
    assert ended.returncode == 0, ended.stderr
    assert "8 runs; 2 at a time" in ended.stderr
    assert digests(tmp_path / "out") == digests(swept_once)


@pytest.mark.parametrize("mistake", [["--set", "nothing"], ["--nothing"]])
def test_only_one_mpi_process_says_what_is_wrong(mistake, tmp_path):
    ended = mpiexec(tmp_path, *command(tmp_path, "--executor=mpi", *mistake))
    assert (ended.returncode, ended.stderr.count("nothing")) == (2, 1)


def test_a_script_under_mpiexec_sweeps_twice_and_goes_on_in_one_process(tmp_path):
    ended = mpiexec(tmp_path, "-c", "import iotledger as il\n"
                    "for out in 'ab':\n"
                    "    study = il.sweep({'keyVerification': {'rounds': 1}}, repetitions=2, executor='mpi', out=out)\n"
                    "    print(study.operations['run'].nunique())")
    assert (ended.returncode, ended.stdout) == (0, "2\n2\n"), ended.stderr


def test_precision_makes_the_same_runs_with_dask_and_mpi(cluster, tmp_path):
    asked = {"precision": "0.1%", "budget": "2s", "network.fidelity": "message",
             "traffic": {"duration": "20s", "publishers": {"arrivals": "poisson", "interval": "100ms"}}}
    ended = mpiexec(tmp_path, "-c", f"import iotledger as il; il.sweep({asked}, executor='mpi', out='out')")
    for options in ("jobs=1, out='local'", f"executor='{cluster.executor}', out='dask'"):  # here, the simulator is fake
        subprocess.run([sys.executable, "-c", f"import iotledger as il; il.sweep({asked}, {options})"], cwd=tmp_path,
                       check=True)
    local = il.Result(tmp_path / "local")
    assert ended.returncode == 0, ended.stderr
    assert len(local.telemetry) > 2 * 10 * 200  # more than the first stage
    for other in (il.Result(tmp_path / "dask"), il.Result(tmp_path / "out")):
        assert other.telemetry.equals(local.telemetry)


def test_runs_of_a_dask_worker_that_dies_are_made_by_others(quick, cluster, tmp_path):
    cluster.add_worker()
    command_line = [sys.executable, *command(tmp_path, "--executor", cluster.executor, "--set", "test.sleep=2",
                                             "--set", "sweep={repetitions: 3}")]
    process = subprocess.Popen(command_line, cwd=tmp_path, stderr=subprocess.PIPE, text=True)
    until(lambda: len(list(tmp_path.glob("out/.running/*"))) == 3)
    cluster.workers.pop().kill()
    assert "3 of 3 runs finished" in process.communicate(timeout=LIMIT)[1]
    assert process.returncode == 0
    assert not list(tmp_path.glob("out/**/.*"))


def test_interrupt_ends_the_runs_of_dask_workers_and_keeps_what_is_finished(cluster, tmp_path):
    slow = ["--set", "test.sleep=600", "--set", "test.only=2"]  # repetition 1 is quick
    command_line = [sys.executable, *command(tmp_path, "--executor", cluster.executor, *slow)]
    process = subprocess.Popen(command_line, cwd=tmp_path, stderr=subprocess.PIPE, text=True)
    until(lambda: stamps(tmp_path / "out") and list(tmp_path.glob("out/.running/*-2")))
    process.send_signal(signal.SIGINT)
    said = process.communicate(timeout=LIMIT)[1]
    assert process.returncode == 1
    assert "of 8 runs finished, kept in" in said and "Traceback" not in said
    until(lambda: not list(tmp_path.glob("out/**/.*")))  # each run's folder goes when its process has ended


def test_results_that_come_while_their_run_is_called_off_are_no_news(cluster, caplog):
    with executors.opened(cluster.executor, None) as (executor, _):
        for i in range(100):
            future = executor.submit(pow, 2, i)
            time.sleep(0.0002 * (i % 40))  # around the time that the result takes
            future.cancel()
    assert not caplog.text


def test_runs_fail_in_one_line_when_the_scheduler_goes(tmp_path):
    own = Cluster(tmp_path, workers=1)
    process = subprocess.Popen([sys.executable, *command(tmp_path, "--executor", own.executor,
                                                         "--set", "test.sleep=600", "--set", "sweep={}")],
                               cwd=tmp_path, stderr=subprocess.PIPE, text=True)
    until(lambda: list(tmp_path.glob("out/.running/*")))
    own.end()
    said = process.communicate(timeout=LIMIT)[1].splitlines()
    assert process.returncode == 1
    assert "failed: 0001 run1: lost, because the executor has stopped" in said and len(said) == 4


def test_a_scheduler_that_is_no_use_is_named_before_anything_changes(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as server:
        free = server.getsockname()[1]
    lonely = Cluster(tmp_path)
    impatient = "from iotledger._runs import executors; executors.CONNECT_SECONDS = 0.2; "
    try:
        for executor, said in ((f"dask://127.0.0.1:{free}", f"expected a Dask scheduler at 127.0.0.1:{free}, but"),
                               (lonely.executor, "expected workers at the Dask scheduler"),
                               ("mpi", "expected several processes, as 'mpiexec -n 3"),
                               ("127.0.0.1", "expected dask://HOST:PORT or mpi, got '127.0.0.1'")):
            flag, program, *arguments = command(tmp_path, "--executor", executor)
            ended = subprocess.run([sys.executable, flag, impatient * said.endswith("but") + program, *arguments],
                                   cwd=tmp_path, capture_output=True, text=True, check=False)
            assert ended.returncode == 2
            assert said in ended.stderr and len(ended.stderr.splitlines()) == 1
            assert not (tmp_path / "out").exists()
    finally:
        lonely.end()


def test_what_dask_leaves_behind_is_not_told(cluster, caplog):
    with executors.opened(cluster.executor, None) as (executor, _):
        loop = executor._client.loop.asyncio_loop
        failed = asyncio.run_coroutine_threadsafe(leave_failed_future(), loop)
        failed.result(LIMIT)
    gc.collect()
    assert not caplog.records


async def leave_failed_future():
    """A connection that breaks when nobody waits for it any more."""
    asyncio.get_running_loop().create_future().set_exception(OSError("connection closed"))


def test_a_machine_that_does_not_fit_is_named(tmp_path):
    plan = sweeps.make_plan(load(tmp_path, "name: one\n"), tmp_path / "out", run_point=RUN_POINT)
    task = plan.tasks[0]
    assert "expected the sweep's output folder under the same path" in run_in_process(task).error
    with sweeps.locked(plan.out):
        sweeps.prepare(plan)
        task.mark.parent.mkdir()
        assert "expected the build of iot-ledger that began the sweep" in run_in_process(replace(task, digest="other")).error
        assert run_in_process(task).error == ""
