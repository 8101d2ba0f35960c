# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Traffic starts when its bridges are ready, unless the scenario gives a start time."""

import pytest

import iotledger as il
from test_anchors import scenario

DELAY = 0.3  # [s] between the sites
NETWORK = {
    "fidelity": "message",
    "link": {"delay": "100us"},
    "topology": {
        "type": "sites",
        "delays": f"{DELAY}s",
        "sites": [{"name": "edge", "nodes": ["broker1"]}, {"name": "cloud", "nodes": "*"}],
    },
}


def bridged(rule, at_edge, **sections):
    made = scenario({"network": NETWORK, "mqtt.bridgedBrokers": 1, **sections})
    made.set("mqtt.bridge.topics", [rule])
    return made.set("network.topology.sites[0].nodes", ["broker1", at_edge])


def telemetry(direction):
    source, sink = ("broker1", "broker") if direction == "out" else ("broker", "broker1")
    traffic = {
        "duration": "3s",
        "startSpread": "0s",
        "publishers": {"interval": "100ms", "broker": source},
        "subscribers": {"broker": sink},
    }
    at_edge = "publisher1" if direction == "out" else "subscriber1"
    return bridged(f"# {direction} 0", at_edge, traffic=traffic)


@pytest.mark.parametrize("direction, round_trips", [("out", 2), ("in", 3)])
def test_publishing_waits_for_tcp_the_connack_and_any_suback_of_a_bridge(direction, round_trips):
    messages = il.run(telemetry(direction)).telemetry

    assert list(messages["outcome"]) == ["ok"] * 30
    assert messages["sent_s"].min() - round_trips * 2 * DELAY == pytest.approx(0.06, abs=0.06)


def test_a_start_time_does_not_wait_for_the_bridge():
    messages = il.run(telemetry("out").set("traffic.startTime", "500ms")).telemetry

    assert 0.5 <= messages["sent_s"].min() < 0.6
    assert (messages["outcome"] == "lost").sum() == round((4 * DELAY - 0.5) / 0.1)


@pytest.mark.parametrize("settings, start", [({}, 4 * DELAY), ({"startTime": "100ms"}, 0.1)])
def test_device_programs_start_likewise(settings, start):
    starts = []

    async def sensor(node):
        starts.append(node.now)

    devices = {"duration": "1s", "startSpread": "0s", "sensor": {"program": sensor}, **settings}
    il.run(bridged("# out 0", "sensor1", devices=devices))

    assert starts == [pytest.approx(start, abs=0.05)]


@pytest.mark.long
@pytest.mark.filterwarnings("ignore:.*--cores")
def test_partitions_wait_for_the_bridge_too(tmp_path):
    messages = il.sweep(telemetry("in"), cores=2, out=tmp_path).telemetry

    assert list(messages["outcome"]) == ["ok"] * 30


@pytest.mark.long
def test_a_bridge_that_never_connects_does_not_hold_the_traffic_for_ever():
    cut = telemetry("out").set("faults", [{"type": "partition", "node": "edge", "at": "0s"}])

    assert list(il.run(cut).telemetry["outcome"]) == ["lost"] * 30
