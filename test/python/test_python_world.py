# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The package among the rest of Python: threads, process pools, the module search path, and
packaging.
"""

import gc
import os
import pickle
import shutil
import subprocess
import sys
import tarfile
import textwrap
from pathlib import Path

import numpy as np
import pytest

import iotledger as il
from test_own_code import SMALL, command, python

ROOT = Path(__file__).resolve().parents[2]
PLANT = {"traffic": {"duration": "10s", "publishers": {"count": 3, "interval": "1s"}}}


def script(source, cwd):
    """What a script prints. It has a process of its own, which a crash would end."""
    process = python(
        "-c", f"import iotledger as il\nPLANT = {PLANT}\n{textwrap.dedent(source)}", cwd=cwd
    )
    try:
        said, complaint = process.communicate(timeout=120)
    finally:
        process.kill()
    assert (process.returncode, complaint) == (0, "")
    return said


@pytest.mark.long
def test_runs_in_threads_write_what_they_write_alone_while_another_thread_reads_scenarios(tmp_path):
    source = """
        from concurrent.futures import ThreadPoolExecutor

        plant = {
            "traffic": {"duration": "2s", "publishers": {"count": 100}},
            "network": {"transport": "tls"},
        }

        def files(run):
            return il.run(plant, run).manifest["files"]

        with ThreadPoolExecutor(3) as pool:
            runs = [pool.submit(files, 1 + number % 2) for number in range(12)]
            while not runs[-1].done():
                il.Scenario.of(plant).set("network.link.delay", "2ms").to_yaml()
        print([run.result() for run in runs] == [files(1), files(2)] * 6)
        """
    assert script(source, tmp_path) == "True\n"


@pytest.mark.long
def test_a_thread_reads_no_scenario_while_a_run_is_within_ns3(tmp_path):
    """The run stops in the middle of its work, where it writes a long table into a pipe that is
    full.
    """
    source = """
        import os, threading
        from iotledger import _core

        scenario = il.Scenario.of(PLANT).set("traffic.duration", "1h")
        os.mkfifo("telemetry.csv.tmp")
        run = threading.Thread(target=_core.run, args=(scenario.core, 1, "."))
        run.start()
        table = open("telemetry.csv.tmp")
        table.read(10_000)
        reader = threading.Thread(target=scenario.set, args=("seed", 2))
        reader.start()
        reader.join(0.3)
        print(reader.is_alive())
        table.read()
        reader.join()
        print(scenario.seed)
        """
    assert script(source, tmp_path) == "True\n2\n"


def test_another_thread_may_listen_to_a_run_and_pause_it(tmp_path):
    source = """
        import threading, time, warnings

        warnings.simplefilter("ignore", il.ScenarioWarning)  # the whole run would be very long

        def interfere():
            while simulation.now < 5:
                time.sleep(0.001)
            simulation.on("MqttBroker.Received", lambda _: simulation.pause())

        plant = {"timeLimit": "1000h", "traffic": {"duration": "900h", "publishers": {"count": 20}}}
        with il.Simulation(plant) as simulation:
            threading.Thread(target=interfere).start()
            print(simulation.run_until("800h"), simulation.now < 800 * 3600)
        """
    assert script(source, tmp_path) == "True True\n"


@pytest.mark.long
def test_a_run_may_begin_while_another_thread_imports_its_parts(tmp_path):
    (tmp_path / "slow.py").write_text(
        "import sys\nsys.importing.set()\nsys.begun.wait(0.5)\n"
        "async def meter(node):\n    node.record(value=1)\n"
    )
    source = """
        import sys, threading
        sys.importing, sys.begun = threading.Event(), threading.Event()
        other = threading.Thread(
            target=il.run, args=({"devices": {"meter": {"program": "slow:meter"}}},)
        )
        other.start()
        sys.importing.wait()
        print(len(il.run(PLANT).telemetry))
        """
    assert script(source, tmp_path) == "30\n"


@pytest.mark.long
def test_results_from_a_process_pool_outlive_it(tmp_path):
    source = """
        from concurrent.futures import ProcessPoolExecutor

        with ProcessPoolExecutor(1) as pool:
            results = list(pool.map(il.run, [PLANT, PLANT], [1, 2]))
            study = pool.submit(il.sweep, PLANT, repetitions=2).result()
            error = pool.submit(il.sweep, {"devices": {"a": {"program": repr}}}).exception()
        print([len(result.telemetry) for result in (*results, study)],
              type(error).__name__, len(error.failures))
        """
    assert script(source, tmp_path) == "[30, 30, 60] SweepError 1\n"


def test_a_pickled_result_has_files_of_its_own_unless_they_are_kept_anyway(tmp_path):
    result = il.run(PLANT, pcap="broker")
    recording = result.pcap[0].read_bytes()
    pickled = pickle.dumps(result)
    del result
    again = pickle.loads(pickled)
    folder = again.folder

    assert len(again.telemetry) == 30 and again.pcap[0].read_bytes() == recording
    del again
    gc.collect()
    assert not folder.exists()
    assert pickle.loads(pickle.dumps(il.run(PLANT, out=tmp_path))).folder == tmp_path


@pytest.mark.long
def test_files_in_the_current_folder_replace_no_module_but_scenarios_may_name_them(tmp_path):
    # pandas looks for a package `bottleneck`.
    for name in ("platform", "queue", "json", "bottleneck", "yaml"):
        (tmp_path / f"{name}.py").write_text("async def meter(node):\n    node.record(value=1)\n")
    (tmp_path / "studies").mkdir()
    (tmp_path / "plant.py").write_text("async def meter(node):\n    node.record(value=2)\n")
    (tmp_path / "studies" / "queue.py").write_text(
        "async def meter(node):\n    node.record(value=3)\n"
    )
    (tmp_path / "studies" / "plant.yaml").write_text(
        'devices: { here: { program: "plant:meter" }, beside: { program: "queue:meter" } }\n'
    )

    _, complaint, code = command("run", "studies/plant.yaml", "--out", "out", cwd=tmp_path)

    assert code == 0, complaint
    assert sorted(il.Result(tmp_path / "out").devices["value"]) == [2, 3]


def test_a_shipped_scenario_is_found_by_its_name_after_ones_own(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shipped = il.Scenario.load(ROOT / "scenarios" / "quickstart.yaml").to_yaml()

    assert (
        il.Scenario.load("quickstart").to_yaml()
        == il.Scenario.of(Path("quickstart.yaml")).to_yaml()
        == shipped
    )
    for wrong in ("./nowhere/quickstart", "quickstar", "x" * 300):
        with pytest.raises(il.ScenarioError, match=wrong):
            il.run(wrong)
    (tmp_path / "quickstart.yaml").write_text("keyVerification: { devices: 2, rounds: 1 }\n")
    assert il.run("quickstart").operations["devices"].max() == 2


def test_a_recorded_nan_leaves_its_column_one_of_numbers():
    async def meter(node):
        for value in (0.2, float("nan"), 0.4):
            node.record(level=value)

    np.testing.assert_array_equal(
        il.run(SMALL, devices={"meter": meter}).devices["level"], [0.2, np.nan, 0.4]
    )


@pytest.mark.long
def test_the_source_distribution_has_all_that_a_clone_builds_from(tmp_path):
    names = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")[:-1]
    for name in names:
        (tmp_path / "clone" / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / "clone" / name)

    subprocess.run(
        [sys.executable, "-c", "from setuptools import build_meta; build_meta.build_sdist('..')"],
        cwd=tmp_path / "clone",
        capture_output=True,
        check=True,
    )

    with tarfile.open(next(tmp_path.glob("*.tar.gz"))) as archive:
        modes = {member.name.partition("/")[2]: member.mode for member in archive}
    assert [name for name in names if name not in modes and not name.startswith(".")] == []
    assert modes["iot-ledger"] & os.X_OK
