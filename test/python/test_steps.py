# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs in steps, and callbacks for trace sources."""

import threading
from collections import Counter
from pathlib import Path

import pytest

import iotledger as il

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"
PLANT = {
    "traffic": {"duration": "60s", "publishers": {"count": 3, "interval": "1s", "payload": "50B"}}
}
LEDGER = {
    "network": {"fidelity": "message"},
    "fabric": {},
    "workload": {
        "rounds": [
            {
                "label": "a",
                "operation": "CreateAsset",
                "txNumber": 30,
                "rateControl": {"type": "fixed-rate", "opts": {"tps": 5}},
            }
        ]
    },
}


def tables(result):
    return {path.name: path.read_bytes() for path in result.folder.glob("*.csv")}


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario", [PLANT, LEDGER, {"keyVerification": {"devices": 5, "rounds": 3}}]
)
def test_steps_change_no_result(scenario):
    steps = 0
    with il.Simulation(scenario) as simulation:
        while simulation.run_for("170ms"):
            steps += 1
            assert simulation.now == pytest.approx(steps * 0.17)
        stepped = simulation.finish()

    assert steps > 5 and tables(stepped) == tables(il.run(scenario))


def test_a_crash_between_steps_is_that_of_a_fault():
    with il.Simulation(PLANT) as simulation:
        simulation.run_until("20.5s")
        simulation.crash("broker")
        simulation.run_until(30.5)
        simulation.restart("broker")
        stepped = simulation.finish()
    faults = [
        {"type": "crash", "node": "broker", "at": "20.5s"},
        {"type": "restart", "node": "broker", "at": "30.5s"},
    ]

    assert "lost" in set(stepped.telemetry["outcome"])
    planned = tables(il.run({**PLANT, "faults": faults}))
    ignored = {"parameters.csv": b""}  # with faults, `sensitivity` varies the timers too
    assert tables(stepped) | ignored == planned | ignored


@pytest.mark.long
@pytest.mark.parametrize("source", ["script", "plug-in"])
def test_a_broker_saves_its_changes_for_a_crash_that_the_scenario_does_not_list(source):
    async def crash(world):
        await world.sleep(20.5)
        world.crash("broker", "5s")

    away = {"type": "link-down", "node": "subscriber1", "at": "5s", "until": "40s"}
    mqtt = {"qos": 1, "persistence": True, "autosaveChanges": 1}
    scenario = {**PLANT, "network": {"fidelity": "message"}, "mqtt": mqtt, "faults": [away]}
    if source == "script":
        with il.Simulation(scenario) as simulation:
            simulation.run_until(20.5)
            simulation.crash("broker", "5s")
            result = simulation.finish()
    else:
        result = il.run({**scenario, "faultSchedule": {"program": crash}})

    assert set(result.telemetry.query("sent_s < 20")["outcome"]) == {"ok"}


def test_a_script_looks_at_a_device_and_changes_what_it_does():
    async def meter(node):
        while True:
            await node.sleep(node.disk.get("period", 10))
            node.disk["sent"] = node.disk.get("sent", 0) + 1

    with il.Simulation({"devices": {"startSpread": "0s"}}, devices={"meter": meter}) as simulation:
        simulation.run_until(35)
        disk = simulation.devices["meter1"].disk
        before, disk["period"] = disk["sent"], 1
        simulation.run_until(50.5)
        result = simulation.stop()

    assert (before, disk["sent"], simulation.nodes) == (3, 14, ["broker", "meter1"])
    assert result.manifest["simulatedSeconds"] == 50.5


def test_a_callback_hears_what_the_table_has_and_may_pause():
    heard = []
    with il.Simulation(PLANT) as simulation:
        simulation.on("MqttClient.Received", heard.append, nodes="subscriber*")
        simulation.on(
            "MqttBroker.Received", lambda trace: trace.client == "publisher2" and simulation.pause()
        )
        assert simulation.run_until("1h") and simulation.now < 3
        rows = simulation.finish().telemetry.sort_values("received_s")

    assert [(trace.node, trace.topic, len(trace.payload)) for trace in heard] == [
        ("subscriber1", topic, 50) for topic in rows["topic"]
    ]
    assert [trace.time for trace in heard] == list(rows["received_s"])


@pytest.mark.long
def test_every_trace_source_connects_and_has_the_values_that_it_names():
    async def meter(node):
        await node.publish("a")

    scenarios = [
        (
            {
                **LEDGER,
                "keyVerification": {"rounds": 1},
                "faults": [{"type": "crash", "node": "broker", "at": "3s", "until": "5s"}],
            },
            {"meter": meter},
        )
    ]
    for name in ("platform-data", "crystal-ball"):
        scenario = il.Scenario.load(SCENARIOS / f"{name}.yaml")
        scenario = scenario.at_point({key: values[-1] for key, values in scenario.axes.items()})
        scenarios.append(
            (scenario.set("platform.duration", "5s").set("network.fidelity", "message"), None)
        )
    scenarios.append(
        (
            il.Scenario.load(SCENARIOS / "queue-failover.yaml")
            .set("sweep", None)
            .set("faults", [])
            .set("platform.duration", "5s"),
            None,
        )
    )
    connected, heard = set(), Counter()
    for scenario, devices in scenarios:
        with il.Simulation(scenario, devices=devices) as simulation:
            for source, fields in il.trace_sources().items():

                def hear(trace, source=source, fields=fields):
                    assert list(vars(trace)) == ["time", "node", *fields]
                    assert {type(value) for value in vars(trace).values()} <= {
                        str,
                        bytes,
                        int,
                        float,
                        bool,
                    }
                    heard[source] += 1

                try:
                    simulation.on(source, hear)
                    connected.add(source)
                except ValueError:
                    pass
            simulation.finish()

    assert connected == set(il.trace_sources())
    assert len(heard) > 20


def test_what_cannot_be_done_says_why_and_the_run_goes_on():
    with il.Simulation(PLANT) as simulation:
        simulation.run_until(5)
        for act, words in (
            (
                lambda: simulation.on("MqttBroker.Recieved", print),
                "did you mean 'MqttBroker.Received'",
            ),
            (
                lambda: simulation.on("FabricPeer.Endorsed", print),
                "nodes that have this trace source",
            ),
            (lambda: simulation.crash("brokr"), "a node of the scenario"),
            (lambda: simulation.run_until(4), "a time from now"),
        ):
            with pytest.raises(ValueError, match=words):
                act()

        assert set(simulation.finish().telemetry["outcome"]) == {"ok"}


def test_a_callback_cannot_drive_its_run():
    simulation = il.Simulation(PLANT)
    simulation.on("MqttBroker.Received", lambda trace: simulation.run_for(1))

    with pytest.raises(RuntimeError, match="from within itself") as raised:
        simulation.finish()

    assert "the callback for MqttBroker.Received of broker" in raised.value.__notes__[0]


def test_a_new_simulation_closes_the_one_before_but_waits_for_another_threads():
    first = il.Simulation(PLANT)
    second = il.Simulation(PLANT)
    results = []
    thread = threading.Thread(target=lambda: results.append(il.run(PLANT)))
    thread.start()
    second_result = second.finish()
    thread.join()

    with pytest.raises(RuntimeError, match="this run is over"):
        first.run_for(1)
    assert tables(second_result) == tables(results[0])
