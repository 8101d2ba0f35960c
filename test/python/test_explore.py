# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`explore`: it finds planted bugs, shrinks and saves them, and says what it has tried."""

import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
import time
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from multiprocessing import get_context
from pathlib import Path

import pytest

import iotledger as il
from iotledger import cli
from iotledger._explore.guide import Guide
from iotledger._explore.runner import Runner, make_job
from iotledger._explore.space import Space
from iotledger._explore.trials import Budget, try_schedules
from random_scenarios import trial
from test_executors import Cluster
from test_real_chaincode import MODULES, needs_node

ROOT = Path(__file__).resolve().parents[2]
TRAFFIC = {
    "network": {"fidelity": "message"},
    "mqtt": {"qos": 0},
    "traffic": {"duration": "30s", "publishers": {"count": 2, "interval": "1s"}},
}


@pytest.fixture
def designs(tmp_path, monkeypatch):
    monkeypatch.setenv("IOT_LEDGER_CACHE", str(tmp_path / "cache"))
    ignored = shutil.ignore_patterns("node_modules", "results")
    folder = shutil.copytree(ROOT / "examples" / "explore", tmp_path / "designs", ignore=ignored)
    (folder / "node_modules").symlink_to(MODULES)
    monkeypatch.chdir(folder)
    return folder


def test_a_failure_is_shrunk_saved_and_shown(designs, capsys):
    assert (
        cli.main(["explore", "logger.yaml", "--schedules", "10", "--set", "seed=4", "--json"]) == 1
    )

    (failure,) = json.loads(capsys.readouterr().out)["failures"]
    (fault,) = failure["faults"]
    assert (failure["label"], failure["replays"]) == ("never stored", True)
    assert (fault["type"], fault["node"]) == ("crash", "logger1")
    # The crash falls into the 20 ms in which the logger writes what it has received.
    received = il.run(il.Scenario.load("logger.yaml", {"seed": 4})).deliveries.eval(
        "sent_s + latency_s"
    )
    assert (float(fault["at"][:-1]) - received).between(0, 0.021).any()
    assert 'include: "../../logger.yaml"\nseed: 4\n' in Path(failure["file"]).read_text()
    assert "timeline-0" in Path("results/logger-explore/report.html").read_text()

    assert cli.main(["run", failure["file"], "--out", "replay"]) == 1
    assert failure["text"] in capsys.readouterr().out
    assert cli.main(["trace", "replay"]) == 0
    corrected = il.Scenario.load(failure["file"]).set("devices.logger.parameters.fixed", True)
    assert il.run(corrected).answer.is_met


@pytest.mark.long
def test_the_result_does_not_depend_on_the_processes(designs):
    alone = il.explore("billing.yaml", 80, jobs=1)
    with ProcessPoolExecutor(2, get_context("spawn")) as executor:
        elsewhere = il.explore("billing.yaml", 80, executor=executor)

    assert alone.failures
    assert alone == elsewhere == il.explore("billing.yaml", 80, jobs=3)


@pytest.mark.long
@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_a_schedule_fails_in_the_search_if_and_only_if_it_does_in_a_run(fidelity):
    scenario = il.Scenario.of({**TRAFFIC, "require": "loss = 0"}).set("network.fidelity", fidelity)
    exploration = il.explore(scenario, 20)

    runs = [
        il.run(scenario.copy().set("faults", [fault.to_dict() for fault in schedule]))
        for schedule in exploration.schedules
    ]
    failing = [number for number, run in enumerate(runs, 1) if not run.answer.is_met]
    assert min(failure.schedule for failure in exploration.failures) == failing[0]
    assert sum(failure.count for failure in exploration.failures) == len(failing)
    assert len(failing) < 20


@pytest.mark.long
@pytest.mark.parametrize(
    "file, settings",
    [
        ("payments.yaml", {}),
        ("billing.yaml", {"mqtt.persistence": True, "mqtt.autosaveChanges": 1}),
    ],
)
def test_a_followed_fork_has_the_tables_of_a_plain_run(designs, file, settings):
    scenario = il.Scenario.load(file, settings)
    with ThreadPoolExecutor(2) as executor:
        with contextlib.closing(Runner(make_job(scenario, ""), executor, 2)) as runner:
            base = runner.observe()
            guide = Guide(Space(scenario.core, base.baseline, base.recording), base)
            trials = list(try_schedules(runner, guide, 1, Budget(60, None)))

            assert runner.takes_shortcuts and all(trial.outcome.digest for trial in trials)
            runner.check_forks(trials)  # it raises an error if one differs


def test_a_pass_says_what_was_tried_within_the_limits():
    limits = {"nodes": "publisher", "types": ["freeze"], "between": ["5s", "8s"], "faults": 2}
    limits.update(shortest="1ms", longest="2s")
    exploration = il.explore({**TRAFFIC, "require": "loss < 100%", "explore": limits}, 12)

    faults = [fault for schedule in exploration.schedules for fault in schedule]
    assert exploration.passed and max(map(len, exploration.schedules)) == 2
    assert {(fault.type, fault.node[:-1]) for fault in faults} == {("freeze", "publisher")}
    assert all(5 <= fault.at <= 8 and 0.001 <= fault.duration <= 2 for fault in faults)
    tried = exploration.coverage
    assert (tried.faults, tried.examined_faults) == (len(faults), len(faults))
    assert 0 < tried.effective_faults < len(faults)  # a short freeze between two messages has none
    assert "No failure was found in 12 schedules" in str(exploration)
    assert "safe" not in str(exploration)


def test_a_design_that_fails_without_faults_is_reported_as_such():
    exploration = il.explore({**TRAFFIC, "require": "p95 latency < 1us"})

    assert not exploration.passed and not exploration.schedules
    assert str(exploration).startswith("No: the design fails without any added fault: the p95")


@pytest.mark.long
def test_the_worst_moment_of_a_crash_is_just_before_an_autosave():
    """The broker loses what it has queued since it last saved: up to 60 of 240 s."""
    scenario = {
        "network": {"fidelity": "message"},
        "mqtt": {"qos": 1, "persistence": True, "autosaveInterval": "60s"},
        "traffic": {"duration": "4min", "publishers": {"count": 3, "interval": "1s"}},
        "faults": [{"type": "link-down", "node": "subscriber1", "at": "10s", "until": "200s"}],
        "explore": {
            "nodes": "broker",
            "types": "crash",
            "faults": 1,
            "shortest": "30s",
            "longest": "30s",
        },
    }
    scenario["explore"]["between"] = [
        "70s",
        "130s",
    ]  # earlier, the subscriber's session is not saved
    worst = il.explore(scenario, 100, worst="loss").worst

    (crash,) = worst.faults
    assert crash.duration == 30 and 118 <= crash.at <= 122  # mosquitto saves every 61 s
    assert worst.value == pytest.approx(60 / 240, abs=0.015)
    assert (il.run(worst.scenario).telemetry["outcome"] != "ok").mean() == pytest.approx(
        worst.value
    )


@pytest.mark.long
@needs_node
def test_a_contract_with_state_in_its_process_is_restarted(designs):
    contract = designs / "stock" / "index.js"
    counting = (
        "global.calls = (global.calls || 0) + 1;"
        "await ctx.stub.putState('calls', Buffer.from(String(global.calls))); const taken ="
    )
    contract.write_text(contract.read_text().replace("const taken =", counting))

    assert "keeps state in its process" in " ".join(il.explore("kiosks.yaml", 1, seed=2).notes)


@pytest.mark.long
def test_an_interruption_keeps_what_was_found(designs):
    command = [sys.executable, "-m", "iotledger", "explore", "logger.yaml", "--seconds", "60"]
    (designs / "logger.py").write_text(
        (designs / "logger.py")
        .read_text()
        .replace("        return f", "        print(file=open('seen', 'a'))\n        return f")
    )
    environment = {**os.environ, "PYTHONPATH": str(ROOT / "analysis")}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as process:
        while process.poll() is None and not (
            Path("seen").exists() and len(Path("seen").read_text()) > 4
        ):
            time.sleep(0.1)
        process.send_signal(signal.SIGTERM)  # a background job ignores SIGINT
        printed = process.communicate()[0]

    assert process.returncode == 1 and printed.startswith("No: never stored")
    assert "the search was interrupted" in printed
    assert not il.run("results/logger-explore/never-stored.yaml").answer.is_met


@pytest.mark.parametrize(
    "options, message",
    [
        (["--set", "check=none"], "expected something to test"),
        (["--set", "explore.nodes=[loger1]"], "explore.nodes: expected a node, a role or a site"),
        (["--set", "explore.types=[flood]"], "explore.types: expected crash, link-down"),
        (["--set", "explore.between=[9s, 3s]"], "expected a first and a later last time"),
        (["--set", "explore.longest=10ms"], "expected at least explore.shortest"),
        (["--set", "explore.settle=3min"], "lengthen the load, or shorten explore.settle"),
        (["--worst", "los"], "--worst: "),
    ],
)
def test_bad_input_is_one_line(designs, capsys, options, message):
    assert cli.main(["explore", "logger.yaml", "--schedules", "1", *options]) == 2
    assert message in capsys.readouterr().err.splitlines()[-1]


@pytest.mark.long
def test_mqtt_keeps_its_guarantees(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", f"{ROOT / 'analysis'}:{Path(__file__).parent}")
    assert trial.find_broken_guarantee(2, tmp_path) == ""


@pytest.mark.long
def test_a_frequent_cause_hides_no_other_and_no_saved_file_is_replaced(designs):
    def search():
        assert (
            cli.main(
                [
                    "explore",
                    "logger.yaml",
                    "--set",
                    "explore.nodes=[broker, logger]",
                    "--schedules",
                    "60",
                ]
            )
            == 1
        )
        return json.loads(Path("results/logger-explore/explore.json").read_text())["failures"]

    failures = search()
    edited = Path(failures[0]["file"])
    edited.write_text(edited.read_text() + "seed: 7\n")

    assert {failure["faults"][0]["node"] for failure in failures} == {"broker", "logger1"}
    assert search()[0]["file"] != str(edited) and edited.read_text().endswith("seed: 7\n")
    assert (
        "1 scenario of earlier searches" in Path("results/logger-explore/report.html").read_text()
    )


def test_a_fault_precedes_the_other_events_of_its_instant_as_in_a_scenario():
    async def writer(node):
        if not node.restarts:
            await node.sleep(10 - node.now)
            node.disk["half"] = True
            await node.sleep(1)
            node.disk["half"] = False

    scenario = {
        "check": lambda result: not result.disks["writer1"].get("half"),
        "network": {"fidelity": "message"},
        "devices": {"duration": "60s", "writer": {"program": writer}},
        "explore": {"nodes": "writer", "types": "crash", "faults": 1, "between": ["10s", "10s"]},
    }
    exploration = il.explore(scenario, 2)

    assert exploration and exploration.coverage.effective_schedules == 2


def test_faults_end_before_the_shortest_load_does():
    async def idle(node):
        await node.sleep(1)

    devices = {"duration": "9s", "idle": {"program": idle}}
    limits = {"between": ["2s", "2s"], "shortest": "4s", "longest": "8s"}
    scenario = {**TRAFFIC, "devices": devices, "require": "cpu < 100%", "explore": limits}
    exploration = il.explore(scenario, 1)

    assert exploration.coverage.last_end == 6


@pytest.mark.long
def test_dask_workers_find_the_same(designs, tmp_path):
    pytest.importorskip("distributed")
    cluster = Cluster(tmp_path, workers=1)
    try:
        elsewhere = il.explore("logger.yaml", 10, executor=cluster.executor)
    finally:
        cluster.end()

    assert elsewhere.failures and elsewhere == il.explore("logger.yaml", 10)
