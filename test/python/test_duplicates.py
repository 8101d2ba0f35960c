# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Duplicates and order, compared with what the subscribers' programs saw."""

from collections import Counter

import pytest

import iotledger as il
from iotledger import cli

pytestmark = pytest.mark.filterwarnings("ignore")

DEVICES = """
network: { fidelity: message, link: { delay: 40ms } }
mqtt: { keepAlive: 2s, maxReconnectDelay: 1s }
devices:
  duration: 40s
  source: { lastingSession: true }
  sink: { lastingSession: true }
"""
TELEMETRY = """
network: { fidelity: message }
mqtt: { qos: 1, keepAlive: 2s, maxReconnectDelay: 1s }
traffic: { duration: 10s, publishers: { interval: 1s } }
"""
# The publisher's packets arrive, but the broker's acknowledgements do not.
DEAF = {"type": "partition", "node": "broker", "from": "source1", "oneWay": True}


def run(programs, faults=(), **settings):
    scenario = il.Scenario.parse(DEVICES).set("faults", list(faults))
    for key, value in settings.items():
        scenario.set(key, value)
    return il.run(scenario, devices=programs)


def mean(result, name):
    return result.summary.set_index("quantity").loc[name, "mean"]


async def sink(node):
    node.subscribe("#", qos=2)
    while True:
        node.record(got=(await node.receive()).text)


def counter(*levels):
    async def source(node):
        await node.sleep(3 - node.now)
        for number in range(100):
            node.publish("t", number, qos=levels[number % len(levels)])
            await node.sleep("50ms")
        await node.sleep("30s")

    return source


@pytest.mark.parametrize("fidelity", ["message", "packet"])
@pytest.mark.parametrize("levels", [(1,), (2,), (0, 1, 2)])
@pytest.mark.parametrize("node", ["source1", "sink1"])
def test_counts_are_what_the_program_saw(fidelity, levels, node):
    fault = {"type": "link-down", "node": node, "at": "5.01s", "until": "15s"}
    programs = {"source": counter(*levels), "sink": sink}
    result = run(programs, [fault], **{"network.fidelity": fidelity})
    seen = [int(number) for number in result.devices["got"]]
    first = list(dict.fromkeys(seen))
    late = sum(number < max(first[: place + 1]) for place, number in enumerate(first))
    assert mean(result, "source.message.duplicates") == len(seen) - len(first)
    assert mean(result, "source.message.reordered") == late
    assert (len(seen) > len(first)) == (1 in levels) or len(levels) > 1
    assert (late > 0) == (len(levels) > 1)
    rows = result.deliveries.sort_values("sent_s")
    assert list(rows["duplicates"]) == [max(Counter(seen)[n] - 1, 0) for n in range(100)]
    assert rows["reordered"].sum() == late


def test_telemetry_that_is_sent_again_is_a_duplicate(tmp_path, capsys):
    fault = {**DEAF, "from": "publisher1", "at": "4s", "until": "12s"}
    scenario = il.Scenario.parse(TELEMETRY).set("faults", [fault]).set("network.fidelity", "packet")
    file = tmp_path / "again.yaml"
    file.write_text(scenario.to_yaml())
    with il.Simulation(scenario) as simulation:
        received = []
        simulation.on("MqttClient.Received", received.append)
        result = simulation.finish()
    assert mean(result, "telemetry.duplicates") == len(received) - 10 > 0
    assert result.telemetry["duplicates"].sum() == len(received) - 10
    assert mean(result, "telemetry.reordered") == 0
    command = ["run", str(file), "--out", str(tmp_path / "out"), "--require"]
    assert cli.main([*command, "duplicates = 0"]) == 1
    assert "Subscribers received" in capsys.readouterr().out
    assert cli.main([*command, "telemetry reordered = 0"]) == 0


def test_members_of_a_shared_subscription_overtake_each_other():
    settings = {
        "network.links": [{"nodes": "subscriber1", "delay": "2500ms"}],
        "mqtt.keepAlive": "60s",
        "mqtt.connectTimeout": "0s",
        "traffic.subscribers": {"count": 2, "topics": ["$share/g/#"]},
    }
    scenario = il.Scenario.parse(TELEMETRY)
    for key, value in settings.items():
        scenario.set(key, value)
    result = il.run(scenario)
    times = list(result.telemetry["received_s"])
    late = [int(time > min(times[place:])) for place, time in enumerate(times)]
    assert list(result.telemetry["reordered"]) == late
    assert mean(result, "telemetry.reordered") == sum(late) >= 4


def test_recorded_column_of_that_name_keeps_its_meaning(tmp_path):
    (tmp_path / "own.py").write_text(
        "async def sink(node):\n"
        "    await node.subscribe('t')\n    await node.publish('t')\n    await node.sleep(1)\n"
        "    node.record(duplicates=3)\n"
    )
    file = tmp_path / "own.yaml"
    file.write_text("devices: { sink: { program: 'own:sink' } }\n")
    command = ["run", str(file), "--out", str(tmp_path / "out"), "--require"]
    assert cli.main([*command, "duplicates > 2"]) == 0
    assert cli.main([*command, "sink reordered = 0"]) == 0


@pytest.mark.parametrize("text", ["new", "old"])
def test_restarted_publisher_that_reuses_a_packet_id_delivers_its_new_message(text):
    """mosquitto 2.0.11: "Reused message ID 1 from source detected. Clearing from storage." """

    async def source(node):
        await node.sleep(max(0, 5 - node.now))
        await node.publish("t", text if node.restarts else "old", qos=2)

    crash = {"type": "crash", "node": "source1", "at": "5.06s", "until": "6s"}
    result = run({"source": source, "sink": sink}, [crash])
    assert list(result.devices["got"]) == [text]
    assert list(result.deliveries.sort_values("sent_s")["outcome"]) == ["lost", "ok"]


def test_repeated_pubrel_is_no_refusal():
    """MQTT 5.0, 3.7.2.1: 0x92 "is not an error during recovery"."""

    async def source(node):
        await node.sleep(5 - node.now)
        while not await node.publish("t", "pay", qos=2):
            pass

    fault = {**DEAF, "at": "5.1s", "until": "15s"}
    result = run({"source": source, "sink": sink}, [fault], **{"mqtt.protocolVersion": 5})
    assert list(result.devices["got"]) == ["pay"]
    (publish,) = result.publishes.itertuples()
    assert publish.outcome == "ok" and publish.latency_s > 9


def test_message_that_a_restored_broker_never_releases_is_lost_and_not_in_flight():
    """The subscriber holds it until a PUBREL, of which the broker's saved state knows nothing."""

    async def source(node):
        await node.sleep(10 - node.now)
        await node.publish("t", "held", qos=2)

    devices = {
        name: {"program": program, "lastingSession": True}
        for name, program in (("source", source), ("sink", sink))
    }
    result = il.run(
        {
            "network": {"fidelity": "message", "link": {"delay": "40ms"}},
            "mqtt": {"persistence": True},
            "devices": {"duration": "30s", **devices},
            "faults": [
                {"type": "stop", "node": "broker", "at": "3s", "duration": "100ms"},
                {"type": "crash", "node": "broker", "at": "10.18s", "duration": "1s"},
            ],
        }
    )

    assert list(result.publishes["outcome"]) == ["ok"]
    assert list(result.deliveries["outcome"]) == ["lost"]
