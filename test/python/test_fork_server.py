# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs are forked from one process, and remain as separate as new processes."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

import iotledger as il
from iotledger._runs import fork_server, sweeps
from iotledger._runs.fork_server import SERVERS

PROGRAM = """
import os, signal, sys, time
from iotledger._runs import fork_server
seen = []
request, files = fork_server.serve(lambda request: seen.append("prepared"))
seen.append("ran")
exec(request)
"""
ENVIRONMENT = {**os.environ, "PYTHONPATH": str(Path(fork_server.__file__).parents[2])}


@pytest.fixture
def start(tmp_path):
    """Has some code run in a child that prints into a file of a name."""

    def start(code, name="log", inherited=(), **variables):
        with open(tmp_path / name, "wb") as log:
            server = SERVERS.get(
                [sys.executable, "-c", PROGRAM],
                {**ENVIRONMENT, **variables},
                tmp_path,
                log.fileno(),
            )
            return server.fork(code.encode(), log.fileno(), inherited)

    with SERVERS.kept():
        yield start


def test_children_share_what_was_prepared_once_and_nothing_else(start, tmp_path):
    children = [
        start("print(os.getppid(), seen, len(os.listdir('/proc/self/fd')))", name) for name in "abc"
    ]
    assert [child.wait() for child in children] == [0, 0, 0]
    (printed,) = {(tmp_path / name).read_text() for name in "abc"}
    # The four are the standard streams and the folder being listed.
    assert printed.endswith(" ['prepared', 'ran'] 4\n")


def test_each_child_has_its_own_return_code_whichever_ends_first(start):
    reading, writing = os.pipe()
    slow = start("sys.exit(os.read(files[0], 1)[0])", inherited=[reading])
    assert start("os.kill(os.getpid(), signal.SIGKILL)").wait() == -signal.SIGKILL
    assert start(f"{' ' * 1_000_000}\nsys.exit(3)").wait() == 3
    os.write(writing, bytes([7]))
    assert slow.wait() == 7
    os.close(reading)
    os.close(writing)


def test_a_server_that_dies_takes_its_children_along_and_is_replaced(start):
    reading, writing = os.pipe()
    child = start("os.kill(os.getppid(), signal.SIGKILL); time.sleep(600)", inherited=[writing])
    os.close(writing)
    assert child.wait() == -signal.SIGKILL
    assert os.read(reading, 1) == b""  # nobody has the other end any more
    os.close(reading)
    assert start("pass").wait() == 0


def test_another_environment_gets_another_server(start):
    assert [start("sys.exit(int(os.environ['CODE']))", CODE=code).wait() for code in "454"] == [
        4,
        5,
        4,
    ]


def test_a_server_that_cannot_start_says_why(start, tmp_path):
    assert start("pass", PYTHONHASHSEED="none").wait() == 1
    assert "PYTHONHASHSEED" in (tmp_path / "log").read_text()


def test_the_server_loads_nothing_that_only_the_command_needs():
    program = """
import sys
from iotledger._runs import partitions, worker
print(sorted({"yaml", "logging", "statistics"} & sys.modules.keys()))
"""
    assert (
        subprocess.check_output([sys.executable, "-c", program], env=ENVIRONMENT, text=True)
        == "[]\n"
    )


@pytest.mark.long
def test_a_command_starts_one_interpreter_for_all_runs_and_loads_no_slow_library(tmp_path):
    program = """
import sys
from iotledger.cli import main
started = []
def record_start(event, arguments):
    if event == "subprocess.Popen":
        started.append(arguments[0])
sys.addaudithook(record_start)
assert main(["run", "quickstart", "--set", "network.fidelity=message"]) == 0
print(started.count(sys.executable), sorted({"matplotlib", "rich", "scipy"} & sys.modules.keys()))
"""
    printed = subprocess.check_output(
        [sys.executable, "-c", program], env=ENVIRONMENT, cwd=tmp_path, text=True
    )
    assert printed.splitlines()[-1] == "1 []"
    assert len(list(tmp_path.glob("results/quickstart/*/run*/manifest.json"))) == 4


def test_what_an_import_sets_in_the_environment_during_a_sweep_starts_no_other_server(
    tmp_path, monkeypatch, quick
):
    """NumPy sets variables while it is imported, which the thread that loads the report does."""
    started, start_server = [], fork_server.Server
    monkeypatch.setattr(
        fork_server, "Server", lambda *arguments: started.append(1) or start_server(*arguments)
    )
    monkeypatch.setattr(
        sweeps, "_load_report", lambda: monkeypatch.setenv("OPENBLAS_MAIN_FREE", "1")
    )
    (tmp_path / "small.yaml").write_text(
        "keyVerification: { devices: 2, rounds: 1 }\nsweep: { repetitions: 4 }\n"
    )

    il.sweep(tmp_path / "small.yaml", out=tmp_path / "out", jobs=1)

    assert os.environ["OPENBLAS_MAIN_FREE"] and len(started) == 1
