# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Clients and bridges do what Paho for Python 1.6.1 and mosquitto 2.0.11 do, and each loss has its
cause.
"""

import collections

import pytest

import iotledger as il
from iotledger._subjects import reconnects

both_fidelities = pytest.mark.parametrize("fidelity", ["message", "packet"])
both_versions = pytest.mark.parametrize("version", [4, 5])
FAR = """
network: { link: { delay: 0s }, links: [{ nodes: subscriber1, delay: 50ms }] }
traffic: { duration: 5s, publishers: { interval: 1s } }
"""
CUT_OFF = """
network: { fidelity: message }
traffic: { duration: 60s, publishers: { interval: 1s } }
faults:
  - { type: link-down, node: publisher1, at: 10s, until: 30s }
  - { type: restart, node: broker, at: 25s }
"""
EDGE = """
network: { fidelity: message }
mqtt: { bridgedBrokers: 2, persistence: true, autosaveInterval: 1s, qos: 1 }
traffic: { duration: 40s, patience: 2min, publishers: { interval: 1s }, subscribers: { count: 2 } }
"""
BROKERS = {"broker": "", "broker1": "broker", "broker2": "broker"}
MIDDLE_AWAY = {"type": "crash", "node": "broker", "at": "10s", "until": "80s"}


def run(text, settings):
    scenario = il.Scenario.parse(text)
    for key, value in settings.items():
        scenario = scenario.set(key, value)
    return il.run(scenario)


def restart(node, at):
    return {"type": "restart", "node": node, "at": f"{at}s"}


def causes(result):
    """How many messages were lost by each cause. Together they have to be the lost rows."""
    found = collections.Counter()
    for detail in result.events.loc[result.events["event"] == "telemetry-lost", "detail"]:
        count, _, cause = detail.partition(" ")
        found[cause] += int(count)
    assert sum(found.values()) == (result.telemetry["outcome"] != "ok").sum()
    return dict(found)


@both_fidelities
@pytest.mark.parametrize("qos, ways", [(1, 1), (2, 3)])
def test_qos_2_reaches_the_program_after_publish_pubrec_and_pubrel(fidelity, qos, ways):
    rows = run(FAR, {"network.fidelity": fidelity, "mqtt.qos": qos}).telemetry
    assert list(rows["latency_s"]) == pytest.approx([ways * 0.05] * 5, abs=0.001)


@both_versions
@pytest.mark.parametrize("qos, lost", [(1, {}), (2, {"in the crashed subscriber": 4})])
def test_crashed_subscriber_loses_what_is_between_pubrec_and_pubrel(version, qos, lost):
    """A message is there for one round trip of 100 ms, and one comes every 25 ms."""
    result = run(
        FAR,
        {
            "network.fidelity": "message",
            "mqtt.qos": qos,
            "mqtt.protocolVersion": version,
            "mqtt.noDelay": True,
            "traffic.publishers": {"interval": "25ms"},
            "faults": [restart("subscriber1", 3)],
        },
    )
    assert causes(result) == lost


def test_crash_soon_after_a_restart_is_the_cause_of_its_own_losses():
    result = run(
        FAR,
        {
            "network.fidelity": "message",
            "mqtt.qos": 2,
            "traffic.publishers": {"interval": "25ms"},
            "faults": [restart("subscriber1", 3), restart("subscriber1", 3.25)],
        },
    )
    assert causes(result).keys() == {"in the crashed subscriber"}


BUSY = {
    "network": {"fidelity": "message", "links": [{"nodes": "*", "delay": "15ms"}]},
    "mqtt.qos": 2,
    "traffic.duration": "10s",
    "traffic.publishers": {"interval": "50ms"},
}


def test_message_without_its_pubrel_is_lost_in_the_publisher_whatever_links_were_down():
    result = run(
        FAR,
        {
            **BUSY,
            "faults": [
                {"type": "link-down", "node": "subscriber1", "at": "2s", "until": "3s"},
                restart("publisher1", 7),
            ],
        },
    )
    assert causes(result).keys() == {"in the crashed publisher"}


def test_saved_messages_that_never_get_a_pubrel_do_not_use_up_the_receive_maximum():
    """MQTT 5.0, 4.9: the quota begins anew with each connection."""
    result = run(
        FAR,
        {
            **BUSY,
            "mqtt.protocolVersion": 5,
            "mqtt.persistence": True,
            "mqtt.autosaveInterval": "1s",
            "faults": [{"type": "crash", "node": "broker", "at": "3.5s", "until": "5.5s"}],
        },
    )
    assert "malformed" not in set(result.events["event"])
    assert causes(result).keys() == {"in the crashed broker"}


@both_versions
@pytest.mark.parametrize("qos", [1, 2])
def test_publisher_sends_again_to_a_broker_without_its_session(version, qos):
    rows = run(CUT_OFF, {"mqtt.qos": qos, "mqtt.protocolVersion": version}).telemetry
    assert list(rows["outcome"]) == ["ok"] * 60


@pytest.mark.parametrize("qos", [1, 2])
@pytest.mark.parametrize("restarts", [[60], [60, 60.5, 70]])
def test_bridge_forwards_after_a_crash_what_its_broker_saved(qos, restarts):
    result = run(
        EDGE,
        {"mqtt.qos": qos, "faults": [MIDDLE_AWAY, *(restart("broker1", at) for at in restarts)]},
    )
    assert list(result.telemetry["outcome"]) == ["ok"] * 80


def test_bridge_loses_what_came_after_the_last_save():
    """The broker saves at 20 s and 40 s, as mosquitto waits 1 s more than its interval."""
    result = run(
        EDGE,
        {
            "mqtt.autosaveInterval": "19s",
            "traffic.duration": "50s",
            "faults": [{**MIDDLE_AWAY, "at": "21s"}, restart("broker1", 59)],
        },
    )
    far = result.telemetry[result.telemetry["receiver"] == "subscriber2"]
    assert list(far["outcome"] != "ok") == list(far["sent_s"] > 40)
    assert causes(result).keys() == {"in the crashed broker"}


def test_saved_messages_are_not_blamed_on_the_crash_that_they_survived():
    result = run(
        EDGE, {"faults": [{"type": "crash", "node": "broker", "at": "10s"}, restart("broker1", 60)]}
    )
    assert causes(result).keys() == {"broker down"}


def test_bridge_queues_as_many_messages_as_the_broker_does_for_a_client():
    result = run(EDGE, {"mqtt.maxQueuedMessages": 25, "faults": [MIDDLE_AWAY]})
    waited = (result.telemetry["sent_s"] > 10).sum() // 2
    assert causes(result) == {"dropped by the broker": waited - 25}


@pytest.mark.parametrize("fault", ["crash", "link-down"])
def test_bridges_lose_and_restore_their_connections_as_other_clients_do(fault):
    events = run(
        EDGE,
        {
            "traffic.duration": "5min",
            "mqtt.qos": 0,
            "mqtt.persistence": False,
            "faults": [{"type": fault, "node": "broker", "at": "30s", "until": "200s"}],
        },
    ).events
    for node in ("broker1", "broker2"):
        of_node = events[(events["node"] == node) & events["event"].str.startswith("connection")]
        assert list(of_node["event"]) == ["connection-lost", "connection-restored"]
    assert list(events.loc[events["event"] == "message-dropped", "node"]) == ["broker1"]
    waits = reconnects.waits(events, BROKERS)["wait"]
    # The bound is restart_timeout after a crash, and otherwise follows from the keep-alive.
    assert len(waits) == 2
    assert waits.between(0, 30 if fault == "crash" else 90).all()


def test_bridge_has_its_rows_after_its_broker_has_lost_many_clients():
    events = run(
        EDGE,
        {
            "traffic.publishers": {"count": 30, "interval": "10s"},
            "traffic.duration": "60s",
            "faults": [restart("publisher*", 5), {**MIDDLE_AWAY, "until": "12s"}],
        },
    ).events
    assert reconnects.waits(events, BROKERS)["wait"].count() == 2
