# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A broker's saves and its stall over WebSocket, compared with measurements of mosquitto 2.0.11."""

import pytest
import yaml

import iotledger as il
from in_process import call

EMPTY_SAVE = 0.4e-3  # [s] measured
SAVE_RATE = 250e6  # [B/s] measured
DISK_RATE = 1e9  # [B/s] of the default disk
FIDELITIES = pytest.mark.parametrize("fidelity", ["message", "packet"])

# About 90 MB are queued when the broker saves for the third time.
PICTURES = """
answer: [max latency]
network: { fidelity: message }
mqtt: { qos: 1, noDelay: true, persistence: true, autosaveInterval: 30s, maxQueuedMessages: 10000 }
traffic:
  duration: 100s
  patience: 5s
  publishers:
    - { count: 1, topic: pictures, interval: 100ms, payload: 100KB }
    - { count: 1, topic: alarms, interval: 20ms }
  subscribers: [{ topics: [pictures] }, { topics: [alarms] }]
faults: [{ type: link-down, node: subscriber1, at: 3s }]
require: max latency to subscriber2 < 50ms
"""
# Pictures of 1 MB wait for a subscriber that is down.
BACKLOG = """
network: { fidelity: message, link: { rate: 10Gbps, delay: 0s } }
mqtt: { qos: 1, noDelay: true, persistence: true, autosaveInterval: 14s }
traffic:
  duration: 20s
  startTime: 2s
  startSpread: 0.1s
  patience: 2s
  publishers:
    - { topic: pictures, interval: 2s, payload: 1000000B }
    - { topic: alarms, interval: 5ms, qos: 0 }
  subscribers: [{ topics: [alarms] }, { topics: [pictures], count: 1 }]
faults: [{ type: crash, node: subscriber2, at: 1.9s }]
"""


def longest_alarm(result):
    return result.telemetry.query("topic == 'alarms'")["latency_s"].max()


def backlog(**changes):
    """Return BACKLOG, in which six or seven pictures are queued at the save after 15 s."""
    return il.Scenario.parse(BACKLOG).update(changes)


def written(result):
    return result.resources.query("node == 'broker'")["disk_write_bytes"].sum()


@pytest.mark.long
def test_alarms_wait_for_the_save_of_a_backlog(tmp_path):
    (tmp_path / "s.yaml").write_text(PICTURES)
    _, warnings, code = call("run", "s.yaml", "--out", "out", "--no-advice", cwd=tmp_path)

    assert code == 1 and "not simulated" not in warnings
    assert longest_alarm(il.Result(tmp_path / "out")) == pytest.approx(92e6 / SAVE_RATE, rel=0.05)


def test_save_takes_the_measured_time_for_the_bytes_that_it_writes():
    result = il.run(backlog())

    assert 6e6 < written(result) < 7.1e6
    stall = EMPTY_SAVE + written(result) / SAVE_RATE
    assert stall - 0.005 < longest_alarm(result) < stall + 0.002
    assert longest_alarm(il.run(backlog(**{"mqtt.timedSaves": False}))) < 0.005


def test_payload_is_saved_once_for_all_subscribers():
    crashes = [{"type": "crash", "node": f"subscriber{n}", "at": "1.9s"} for n in (2, 3, 4)]
    three = backlog(**{"traffic.subscribers[1].count": 3, "faults": crashes})

    assert 6e6 < written(il.run(three)) < 7.1e6


def test_slow_disk_of_the_host_lengthens_the_save():
    result = il.run(backlog(**{"hosts.broker.disk.writeBandwidth": "80Mbps"}))

    stall = written(result) * (1 / SAVE_RATE - 1 / DISK_RATE + 8 / 80e6)
    assert longest_alarm(result) == pytest.approx(stall, rel=0.02)
    assert not result.diagnostics


def test_stop_ends_after_the_save():
    scenario = backlog(**{"mqtt.autosaveInterval": "1h"})
    stop = {"type": "stop", "node": "broker", "at": "12s"}
    result = il.run(
        scenario.set("faults", [{"type": "crash", "node": "subscriber2", "at": "1.9s"}, stop])
    )

    (duration,) = result.events.query("event == 'stopped'")["seconds"]
    assert duration == pytest.approx(EMPTY_SAVE + written(result) / SAVE_RATE, rel=0.02)


@pytest.mark.parametrize("at, is_saved", [("15.5s", False), ("19s", True)])
def test_crash_during_a_save_loses_that_save(at, is_saved):
    # The save begins after 15 s, and takes about 3 s.
    faults = [
        {"type": "crash", "node": "subscriber2", "at": "1.9s", "until": "21s"},
        {"type": "crash", "node": "broker", "at": at, "until": "19.5s"},
    ]
    changes = {"hosts.broker.disk.writeBandwidth": "18Mbps", "traffic.patience": "60s"}
    rows = il.run(backlog(faults=faults, **changes)).telemetry

    early = rows.query("topic == 'pictures' and 3 < sent_s < 14")
    assert set(early["outcome"] == "ok") == {is_saved}


def test_restarted_broker_listens_when_it_has_read_its_file():
    def reconnect(rate):
        faults = [
            {"type": "crash", "node": "subscriber2", "at": "1.9s"},
            {"type": "crash", "node": "broker", "at": "16s", "until": "16.1s"},
        ]
        changes = {"hosts.broker.disk.readBandwidth": rate, "mqtt.maxReconnectDelay": "100ms"}
        scenario = backlog(faults=faults, **changes).set("mqtt.reconnectDelay", "100ms")
        result = il.run(scenario)
        alarms = result.telemetry.query("topic == 'alarms' and outcome == 'ok' and sent_s > 16.05")
        return alarms["sent_s"].min(), result.resources["disk_read_bytes"].sum()

    (fast, _), (slow, size) = reconnect("8Gbps"), reconnect("20Mbps")
    assert slow - fast == pytest.approx(size * 8 / 20e6, abs=0.25)


def saving_each_change(count, interval):
    mqtt = {"qos": 1, "noDelay": True, "persistence": True, "autosaveChanges": 1}
    traffic = {"duration": "1s", "publishers": {"count": count, "interval": interval}}
    network = {"fidelity": "message", "link": {"delay": "0s"}}
    return il.run({"network": network, "mqtt": mqtt, "traffic": traffic})


def test_saving_each_change_loads_the_disk():
    # Each message is one change, when its subscriber acknowledges it.
    load = saving_each_change(1, "2ms").load.query("kind == 'disk'")

    assert (load["busy"] * (load["time_s"] - load["begin_s"])).sum() == pytest.approx(
        500 * 0.44e-3, rel=0.05
    )


def test_broker_saves_the_changes_of_one_round_together():
    async def sensor(node):
        await node.sleep(2 - node.now)
        await node.publish(node.name, "x", qos=1, retain=True)

    mqtt = {"noDelay": True, "persistence": True, "autosaveChanges": 1}
    devices = {"duration": "3s", "sensor": {"count": 50, "program": sensor}}
    result = il.run({"network": {"fidelity": "message"}, "mqtt": mqtt, "devices": devices})

    assert result.publishes["latency_s"].max() < result.publishes["latency_s"].min() + 10 * 0.44e-3


def websocket(payload, interval="3s", duration="9s", fidelity="message", others=(), **mqtt):
    release = {"mosquitto": "2.0.11", "deviations": True}
    large = {"topic": "large", "payload": payload, "interval": interval}
    result = il.run(
        {
            "network": {"fidelity": fidelity, "link": {"delay": "0s"}},
            "mqtt": {"webSocket": True, "noDelay": True, **release, **mqtt},
            "traffic": {
                "duration": duration,
                "publishers": [large, *others],
                "subscribers": {"topics": ["large"]},
            },
        }
    )
    assert not [found for found in result.diagnostics if found.code is il.Code.NOT_SIMULATED]
    return result.telemetry.query("topic == 'large'")["latency_s"]


@FIDELITIES
@pytest.mark.parametrize("payload, measured", [(1000, 0.0005), (20000, 0.401), (100000, 2.425)])
def test_large_message_stalls_as_in_debians_mosquitto(fidelity, payload, measured):
    latencies = websocket(payload, fidelity=fidelity)

    assert list(latencies) == pytest.approx([measured] * 3, rel=0.02, abs=0.001)


def test_stream_of_large_messages_stalls_as_in_debians_mosquitto():
    measured = [1.135, 1.416, 1.622, 1.917, 2.009, 2.009, 2.813, 4.318]  # [s]

    assert list(websocket(100000, "1s", "8s")) == pytest.approx(measured, rel=0.2)


@pytest.mark.parametrize(
    "payload, interval, measured",
    [(20000, "10ms", 0.048), (100000, "50ms", 1.19), (100000, "200ms", 2.34)],
)
def test_packets_of_other_clients_shorten_the_stall(payload, interval, measured):
    latencies = websocket(payload, others=[{"topic": "other", "interval": interval}])

    assert latencies.iloc[:2].mean() == pytest.approx(measured, rel=0.1, abs=0.02)


@pytest.mark.parametrize(
    "change",
    [
        {"mosquitto": "2.0.12"},
        {"deviations": False},
        {"webSocket": False},
        {"webSocketStall": "0s"},
    ],
)
def test_other_brokers_do_not_stall(change):
    assert websocket(100000, **change).max() < 0.01


@pytest.mark.parametrize(
    "mqtt, label",
    [
        ({"persistence": True, "autosaveInterval": "14s"}, "wait for the broker's save"),
        ({"webSocket": True, "mosquitto": "2.0.11", "deviations": True}, "next WebSocket write"),
    ],
)
def test_trace_names_the_stall(tmp_path, mqtt, label):
    scenario = backlog(mqtt={"qos": 1, "noDelay": True, **mqtt})
    if "webSocket" in mqtt:
        scenario.set("faults", [])
    il.run(scenario, out=tmp_path / "out")

    assert label in call("trace", "out", cwd=tmp_path)[0]


@pytest.mark.parametrize(
    "mqtt, key, former",
    [
        ("persistence: true", "timedSaves", False),
        ("webSocket: true, deviations: true", "webSocketStall", "0s"),
        ("rateLimit: { profile: aws-iot-core }", "rateLimit.storedMessages", 0),
    ],
)
def test_stored_scenario_keeps_the_broker_of_its_release(mqtt, key, former):
    stored = f"format: 1\nmqtt: {{ {mqtt} }}\ntraffic: {{ publishers: {{ count: 1 }} }}\n"
    value = yaml.safe_load(il.Scenario.parse(stored).to_yaml())["mqtt"]
    for field in key.split("."):
        value = value[field]

    assert value == former


def test_a_bridged_broker_stops_as_soon_as_it_has_saved():
    scenario = {
        "network.fidelity": "message",
        "mqtt": {"bridgedBrokers": 1, "persistence": True},
        "traffic": {"duration": "20s", "publishers": {"count": 2}},
        "faults": [{"type": "stop", "node": "broker1", "at": "3s", "until": "18s"}],
    }

    times = il.run(scenario).events.query("node == 'broker1'").groupby("event")["time_s"].min()

    assert 0 < times["stopped"] - times["stop"] < 0.1
