# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Where `explore` puts its faults, which bugs it finds with them, and how it reports them."""

import json
from pathlib import Path

import pytest

import iotledger as il
from benchmarks import bench_search
from iotledger import cli
from iotledger._explore.guide import Guide
from test_explore import TRAFFIC, designs  # noqa: F401
from test_real_chaincode import needs_node
from test_steps import LEDGER

DESIGNS = bench_search.read_designs()
NAMES = [pytest.param(name, marks=[needs_node] if name == "kiosks" else []) for name in DESIGNS]


def list_timers(scenario):
    return {timer.name: timer.duration_s for timer in il.Scenario.of(scenario).core.timers}


def test_the_timers_of_a_scenario_include_those_of_profiles_and_bridges():
    mqtt = {"keepAlive": "40s", "rateLimit": "aws-iot-core", "bridgedBrokers": 1}
    timers = list_timers({**TRAFFIC, "mqtt": mqtt})

    assert timers["1.5 times mqtt.keepAlive"] == 60  # MQTT 5.0, 3.1.2.10
    assert timers["mqtt.rateLimit.sessionExpiry"] == 3600
    assert timers["1.5 times a bridge's keepAlive"] == 90  # mosquitto's default is 60 s
    assert "1.5 times mqtt.keepAlive" not in list_timers({**TRAFFIC, "mqtt": {"keepAlive": "0s"}})


def test_the_timers_of_a_ledger_are_those_of_its_consensus():
    raft = list_timers(LEDGER)
    bft = list_timers({**LEDGER, "fabric": {"orderers": 4, "OrdererType": "BFT"}})

    assert raft["Raft's election timeout"] == 5 and not any("BFT" in name for name in raft)
    assert "fabric.SmartBFT.ViewChangeTimeout" in bft and "Raft's election timeout" not in bft


def test_the_benchmark_has_enough_designs():
    assert len(DESIGNS) >= 15
    assert sum(len(design.faults) > 1 for design in DESIGNS.values()) >= 5
    for design in DESIGNS.values():
        limits = design.load().core.exploration_limits
        assert not limits.are_nodes_chosen and not limits.between_s and limits.longest_s < 0


@pytest.mark.long
@pytest.mark.parametrize("name", NAMES)
def test_a_design_fails_with_all_of_its_listed_faults_unless_it_is_corrected(name):
    design = DESIGNS[name]

    def judge(faults, is_corrected=False):
        return il.run(design.load(is_corrected).set("faults", faults)).answer.violations[1]

    assert judge(design.faults).startswith(design.label)
    assert not judge(design.faults, is_corrected=True)
    for place in range(len(design.faults)):
        assert not judge([*design.faults[:place], *design.faults[place + 1 :]])


@pytest.mark.long
@pytest.mark.parametrize("name", NAMES)
def test_each_bug_is_found_and_its_correction_passes(name):
    """`bench explore` has ten seeds, and more schedules for the correction."""
    design = DESIGNS[name]

    if name == "reconnect_race":  # which needs more than the first schedules
        (failure,) = il.explore(design.load(), seed=2).failures
        assert failure.label == design.label
    else:
        assert bench_search.count_schedules(design, Guide, [1]) != [None]
    corrected = il.explore(design.load(is_corrected=True), 10)
    assert corrected.passed and corrected.is_repeatable, corrected
    assert all(note.startswith("no fault outlasted") for note in corrected.notes), corrected


@pytest.mark.long
def test_a_crash_between_two_writes_is_found_and_idle_nodes_are_spared():
    exploration = il.explore(DESIGNS["half_block"].load(), 30)

    (crash,) = exploration.failures[0].faults
    assert (crash.type, crash.node) == ("crash", "sorter1")
    assert not any(node.startswith(("broker", "client")) for node in exploration.coverage.nodes)
    assert not any("mqtt" in note for note in exploration.notes)


def make_pump(duration):
    """Return a pump that trusts its session, which AWS IoT Core keeps for an hour."""

    async def cloud(node):
        while True:
            await node.sleep("2min")
            node.publish("command", qos=1)

    async def pump(node):
        node.subscribe("command", qos=1, resubscribe=False)
        while await node.receive():
            node.disk["heard"] = node.now

    return {
        "check": lambda result: result.disks["pump1"].get("heard", 0) > duration - 300,
        "network": {"fidelity": "message"},
        "mqtt": {"rateLimit": "aws-iot-core", "keepAlive": "30s", "maxReconnectDelay": "8s"},
        "devices": {
            "duration": f"{duration}s",
            "cloud": {"program": cloud},
            "pump": {"program": pump, "lastingSession": True},
        },
        "explore": {"nodes": "pump1"},
    }


@pytest.mark.long
def test_a_fault_outlasts_the_expiry_of_a_session():
    (outage,) = il.explore(make_pump(4 * 3600), 100).failures[0].faults

    assert 3600 < outage.duration < 7200


@pytest.mark.long
def test_a_note_names_the_timers_that_no_fault_can_outlast():
    async def waiter(node):
        await node.first(node.receive("2h"), node.sleep("3h"))
        await node.sleep("4h")

    scenario = make_pump(1800)
    scenario["devices"]["waiter"] = {"program": waiter}
    notes = " ".join(il.explore(scenario, 2).notes)
    scenario["explore"]["longest"] = "40s"
    limited = " ".join(il.explore(scenario, 2).notes)

    assert "mqtt.rateLimit.sessionExpiry (3600 s); the run is too short" in notes
    assert "the timeout of receive in test_explore_guide.py" in notes and "(10800 s)" in notes
    assert "1.5 times mqtt.keepAlive (45 s); explore.longest is too short" in limited


@pytest.mark.long
def test_lengths_lie_just_below_and_above_a_programs_timeout():
    async def watcher(node):
        while True:
            await node.receive("20min")

    devices = {"duration": "3h", "watcher": {"program": watcher}}
    scenario = {
        "network": {"fidelity": "message"},
        "check": lambda result: None,
        "devices": devices,
    }
    schedules = il.explore(scenario, 40).schedules

    shares = [fault.duration / 1200 for schedule in schedules for fault in schedule]
    assert any(0.9 < share < 1 for share in shares) and any(1 < share < 1.1 for share in shares)


@pytest.mark.long
def test_new_branches_lead_to_a_bug_behind_three_windows_of_a_millisecond():
    """Each window opens only after a crash in the one before."""

    async def updater(node):
        if node.disk.get("armed") == 1:
            await node.sleep(3.3)
            node.disk["armed"] = 2
        elif node.disk.get("armed") == 2:
            await node.sleep(7.7)
            node.disk["armed"] = 3
        elif node.disk.get("armed") == 3:
            node.disk["is_bricked"] = True
        elif not node.restarts:
            await node.sleep(11.1)
            node.disk["armed"] = 1
        await node.sleep(0.001)
        node.disk["armed"] = 0
        await node.sleep("1h")

    scenario = {
        "check": lambda result: "is_bricked" not in result.disks["updater1"],
        "network": {"fidelity": "message"},
        "devices": {"duration": "20min", "updater": {"program": updater}},
    }
    (failure,) = il.explore(scenario, 100).failures

    assert [fault.type for fault in failure.faults] == ["crash"] * 3


@pytest.mark.long
def test_no_outage_is_longer_than_the_time_that_is_left_to_recover():
    """Clients double their delay at each attempt, so the longest one is as long as the outage."""
    scenario = {**TRAFFIC, "check": lambda result: None, "mqtt": {"keepAlive": "8s"}}
    for schedule in il.explore(scenario, 30).schedules:
        end = max(fault.end for fault in schedule)
        assert end - schedule[0].at <= 30 - end + 0.002


@pytest.mark.long
def test_the_report_leads_with_the_simplest_failure_and_has_a_section_for_each(
    designs, capsys  # noqa: F811
):
    cli.main(
        [
            "explore",
            "logger.yaml",
            "--set",
            "explore.nodes=[broker, logger]",
            "--json",
            "--schedules",
            "30",
        ]
    )
    found = json.loads(capsys.readouterr().out)
    page = Path(found["results"], "report.html").read_text()

    sizes = [len(failure["faults"]) for failure in found["failures"]]
    assert len(sizes) > 1 and sizes == sorted(sizes)
    answer = page.partition("<p id=answer>")[2].partition("</p>")[0]
    assert answer.count("enough:") == 1 and found["answer"][1] in answer
    for number, failure in enumerate(found["failures"], 1):
        section = page.partition(f"<h2>{number}. never stored: ")[2].partition("</p>")[0]
        assert failure["text"] in section and failure["file"] in section


@pytest.mark.long
def test_long_faults_that_are_asked_for_start_at_many_times():
    limits = {"shortest": "17s", "faults": 1, "between": ["0s", "3s"]}
    scenario = {**TRAFFIC, "check": lambda result: None, "explore": limits}
    exploration = il.explore(scenario, 8)

    starts = sorted(fault.at for (fault,) in exploration.schedules)
    assert len(set(starts)) > 4
    assert (exploration.coverage.first_start, exploration.coverage.last_start) == (
        starts[0],
        starts[-1],
    )
