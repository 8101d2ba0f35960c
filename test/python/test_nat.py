# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A NAT drops idle connections, at the times that follow from its timeout and the keep-alive."""

import pytest

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")
LEVELS = {
    "packet": {"fidelity": "packet"},
    "message": {"fidelity": "message"},
    "mixed": {
        "fidelity": "message",
        "links": [{"nodes": ["broker", "sensor*"], "fidelity": "packet"}],
    },
}
levels = pytest.mark.parametrize("level", LEVELS)
TRAFFIC = {"duration": "1s", "publishers": {"count": 1}}
TIMEOUT = 100  # [s]
DELAY = 0.05  # [s] of the sensor's link
SLACK = 0.5  # [s] for the handshakes, and the last acknowledgement before the silence


async def idle(node):
    await node.sleep(10_000)


def run(level, keep_alive, sensor=idle, duration=500, office=None, link=(), **sections):
    network = {
        "link": {"delay": f"{DELAY}s", "natTimeout": f"{TIMEOUT}s", **dict(link)},
        **LEVELS[level],
    }
    devices = {"duration": f"{duration}s", "startSpread": "0s", "sensor": {"program": sensor}}
    if office:
        devices["office"] = {"program": office}
        network["links"] = [*network.get("links", []), {"nodes": "office", "profile": "none"}]
    network |= sections.pop("network", {})
    return il.run(
        {
            "network": network,
            "mqtt": {"keepAlive": f"{keep_alive}s"},
            "devices": devices,
            **sections,
        }
    )


def times(result, event, node="sensor1"):
    rows = result.events
    return list(rows.loc[(rows["event"] == event) & (rows["node"] == node), "time_s"])


def near(*expected):
    return pytest.approx(list(expected), abs=SLACK)


def fates(result):
    rows = result.balance
    return (
        rows.groupby(rows["cause"].astype(object).fillna("").replace("", "ok"))["count"]
        .sum()
        .to_dict()
    )


@levels
def test_a_keep_alive_just_below_the_timeout_keeps_the_connection(level):
    assert run(level, TIMEOUT - 1).events.empty


@levels
@pytest.mark.parametrize("transport", ["tcp", "tls"])
def test_a_silent_drop_is_noticed_after_two_keep_alives(level, transport):
    keep_alive = TIMEOUT + 1

    result = run(level, keep_alive, duration=250, network={"transport": transport})

    (expiry,) = times(result, "nat-timeout")
    silent = expiry - TIMEOUT  # since the end of the handshakes
    assert 0 < silent < 1
    # The client sends a PINGREQ, then waits for its timeout.
    assert times(result, "connection-lost") == near(silent + 2 * keep_alive)
    # The broker checks every few seconds.
    assert 0 < times(result, "connection-lost", "broker")[0] - 1.5 * keep_alive < 7
    assert len(times(result, "connection-restored")) == 1
    event = result.events[result.events["event"] == "nat-timeout"].iloc[0]
    assert (event["peer"], event["seconds"]) == ("broker", TIMEOUT)


@levels
def test_a_rejected_packet_ends_the_connection_one_round_trip_later(level):
    async def sensor(node):
        await node.sleep(130 - node.now)
        node.publish("reading", 1, qos=0)
        await idle(node)

    result = run(level, 1000, sensor, duration=140, link={"natAction": "reject"})

    assert times(result, "connection-lost") == pytest.approx([130 + 2 * DELAY], abs=0.002)


@levels
def test_a_reset_ends_the_connection_at_both_ends_when_the_mapping_expires(level):
    result = run(level, 1000, duration=150, link={"natAction": "reset"})

    (expiry,) = times(result, "nat-timeout")
    assert times(result, "connection-lost") == pytest.approx([expiry + DELAY], abs=0.002)
    assert times(result, "connection-lost", "broker") == pytest.approx([expiry], abs=0.002)


@levels
def test_without_a_keep_alive_only_tcp_gives_up(level):
    async def sensor(node):
        await node.sleep(200)
        node.publish("reading", 1, qos=0)
        await idle(node)

    (lost,) = times(run(level, 0, sensor, duration=1300), "connection-lost")

    # Linux retransmits 15 times, from about 0.3 s on, doubling up to 120 s.
    assert lost - 200 == pytest.approx(sum(min(0.3 * 2**n, 120) for n in range(16)), rel=0.1)


@levels
def test_messages_to_the_node_vanish_and_do_not_reach_its_link(level):
    async def sensor(node):
        await node.subscribe("command", qos=0)
        await idle(node)

    async def office(node):
        for at in (50, 149, 260, 440, 590, 620):
            await node.sleep(at - node.now)
            node.publish("command", size=1000, qos=0)
        await idle(node)

    result = run(level, 300, sensor, duration=630, office=office)

    # Two messages refresh the mapping. The sensor pings at 300 s, gives up at 600 s and connects
    # again.
    assert times(result, "nat-timeout") == near(149 + TIMEOUT)
    assert times(result, "nat-timeout", "office1") == []
    assert fates(result) == {"ok": 3, "NAT timeout": 3}
    received = result.resources.loc[result.resources["node"] == "sensor1", "rx_bytes"].sum()
    assert 3000 < received < 4500


@pytest.mark.parametrize("fidelity", ["packet", "message"])
@pytest.mark.parametrize(
    "action, qos, lost",
    [("drop", 0, True), ("reject", 0, True), ("reject", 1, False), ("reset", 0, False)],
)
def test_readings_after_a_pause_are_lost_for_the_right_cause(fidelity, action, qos, lost):
    result = il.run(
        {
            "network": {"fidelity": fidelity, "link": {"natTimeout": "100s", "natAction": action}},
            "mqtt": {"keepAlive": "200s"},
            "traffic": {
                "duration": "1500s",
                "publishers": {"count": 2, "interval": "150s", "qos": qos},
            },
        }
    )

    assert set(fates(result)) - {"ok"} == ({"NAT timeout"} if lost else set())
    assert sum(fates(result).values()) == 20


@pytest.mark.parametrize("fidelity", ["packet", "message"])
def test_both_ends_may_be_behind_a_nat(fidelity):
    links = [{"nodes": "broker", "natTimeout": "50s", "natAction": "reset"}]

    result = run(fidelity, 1000, duration=70, network={"links": links})

    assert times(result, "nat-timeout", "broker") == near(50.3)
    assert times(result, "connection-lost") == near(50.3)


@pytest.mark.parametrize("fidelity", ["packet", "message"])
def test_the_nat_of_a_frozen_node_goes_on(fidelity):
    faults = [{"type": "freeze", "node": "sensor1", "at": "5s", "until": "140s"}]

    assert times(run(fidelity, 90, duration=150, faults=faults), "nat-timeout") == near(
        TIMEOUT + 0.3
    )


@pytest.mark.parametrize("fidelity", ["packet", "message"])
def test_a_connection_that_has_ended_does_not_expire(fidelity):
    faults = [{"type": "crash", "node": "sensor1", "at": "5s"}]

    assert times(run(fidelity, 1000, duration=150, faults=faults), "nat-timeout") == []


def test_an_action_without_a_timeout_is_warned_of():
    (warning,) = il.Scenario.of(
        {"network": {"link": {"natAction": "reset"}}, "traffic": TRAFFIC}
    ).warnings

    assert "network.link.natAction: no effect without natTimeout" in warning


def test_several_cores_are_refused():
    network = {
        "fidelity": "message",
        "topology": "star",
        "trunk": {"delay": "5ms"},
        "link": {"natTimeout": "1min"},
    }

    with pytest.raises(
        ValueError, match="network.link.natTimeout: expected no NAT for a run on several cores"
    ):
        il.sweep({"network": network, "mqtt": {"bridgedBrokers": 1}, "traffic": TRAFFIC}, cores=2)
