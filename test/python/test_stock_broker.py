# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A scenario without keys for its sockets is an unconfigured mosquitto with Paho clients."""

import pytest

import iotledger as il
from iotledger.reproduce import stock

by_both = pytest.mark.parametrize("fidelity", ["message", "packet"])
SLOW = {"hosts.broker.speed": 0.02}  # a connection then takes 5 ms
ONCE = {"traffic.duration": "1s", "traffic.publishers.interval": "1h"}
RACE = {
    "require": "loss = 0",
    "network.fidelity": "message",
    "mqtt.qos": 1,
    "traffic": {"duration": "3min", "publishers": {"count": 20, "interval": "10s"}},
    "faults": [{"type": "crash", "node": "broker", "at": "1min", "duration": "1min"}],
}


def verify(fidelity, delay, **mqtt):
    """Return the mean latency of a verification among three boards [s]."""
    keys = {"devices": 3, "registration": "provisioned", "rate": 1, "duration": "15s"}
    rows = il.run(
        {
            "network": {"fidelity": fidelity, "link": {"delay": delay}},
            "mqtt": mqtt,
            "hosts": {"device": {"profile": "raspberry-pi-4"}},
            "keyVerification": {**keys, "payload": "1KB"},
        }
    ).operations
    return rows.loc[rows["operation"] == "pubcheck", "latency_s"].mean()


def events(result, name):
    return result.events[result.events["event"] == name]


# Medians of mosquitto 2.0.11 with three clients of Paho 1.6.1.
@by_both
@pytest.mark.parametrize("delay, real", [("1ms", 0.050), ("10ms", 0.108)])
def test_a_verification_takes_as_long_as_with_a_stock_mosquitto(fidelity, delay, real):
    assert verify(fidelity, delay) == pytest.approx(real, rel=0.2)


@by_both
def test_no_delay_leaves_the_four_link_delays(fidelity):
    assert verify(fidelity, "10ms", noDelay=True) == pytest.approx(4 * 0.010, rel=0.02)


def test_an_answer_delays_the_acknowledgment_of_a_message_that_it_crosses():
    keys = {"devices": 3, "payload": "318B", "rounds": 10}
    scenario = {"seed": 101, "network.link.delay": "1ms", "mqtt.qos": 1, "keyVerification": keys}
    packet, message = (
        il.run({**scenario, "network.fidelity": level}).operations["latency_s"].tolist()
        for level in ("packet", "message")
    )
    assert message == pytest.approx(packet, rel=0.02)


def time_program(fidelity, keys, **programs):
    """Return the mean time of the operations of some servers behind links of 10 ms [s]."""
    groups = {name: {"program": program} for name, program in programs.items()}
    scenario = {
        "crypto.profile": "x86-server",
        "network": {"fidelity": fidelity, "link": {"delay": "10ms"}},
        "devices": {"duration": "5s", "startSpread": "0s", **groups},
    }
    return il.run({**scenario, **keys}).device_operations["latency_s"].mean()


async def reconnect(node):
    await node.sleep(1)
    await node.disconnect()
    with node.operation("connect"):
        await node.connect()


@by_both
@pytest.mark.parametrize("execution", ["modelled", "real"])
def test_the_second_ticket_of_tls_holds_the_connack_back(fidelity, execution):
    """mosquitto 2.0.11 took 164 ms, and 100 ms with set_tcp_nodelay."""
    keys = {"network.transport": "tls", "crypto.execution": execution}
    stock_time = time_program(fidelity, keys, client=reconnect)
    tuned_time = time_program(fidelity, {**keys, "mqtt.brokerNoDelay": True}, client=reconnect)
    assert stock_time - tuned_time == pytest.approx(0.164 - 0.100, rel=0.2)


async def ask(node):
    await node.subscribe("answers")
    for _ in range(4):
        await node.sleep(0.7)
        with node.operation("ask"):
            node.publish("questions", "?" * 100)
            await node.receive()


async def answer(node):
    await node.subscribe("questions")
    while True:
        await node.receive()
        node.publish("answers", "!" * 100)


@by_both
def test_an_answer_at_qos_2_takes_as_long_as_with_paho(fidelity):
    """Paho sends its answer alone, and Nagle's algorithm holds the PUBCOMP: 190 ms in all."""
    time = time_program(fidelity, {"mqtt.qos": 2}, client=ask, server=answer)
    assert time == pytest.approx(0.190, rel=0.2)


@by_both
def test_a_client_connects_across_a_round_trip_of_four_seconds(fidelity):
    scenario = {"network": {"fidelity": fidelity, "link": {"delay": "2s"}}}
    rows = il.run({**scenario, "traffic.duration": "3s", "traffic.publishers.count": 1}).telemetry
    assert set(rows["outcome"]) == {"ok"}


@pytest.mark.parametrize("keys, more", [({}, 0), ({"mqtt.acceptCost": "1ms"}, 1e-3 - 86.687e-6)])
def test_the_cost_of_a_connection_includes_its_accept(keys, more):
    """The profile's 86.687 us were measured from the accept to the end."""
    scenario = {"hosts.broker.cores": 1, "traffic": {"duration": "2s", "publishers": {"count": 19}}}

    def measure(settings):
        rows = il.run({**scenario, **settings}).resources
        return rows.query("node == 'broker'").eval("cpu_util * measured_s").sum()

    assert measure(keys) - measure({"mqtt.listenBacklog": 0}) == pytest.approx(20 * more, abs=1e-5)


@pytest.fixture(scope="module", name="compared")
def fixture_compared():
    return stock.compare(stock.RECORDED.read_text(encoding="utf-8"))


@pytest.mark.long
@pytest.mark.parametrize("item", ["latency", "capacity", "scatter"])
def test_the_defaults_agree_with_the_recorded_mosquitto_at_8_of_10_points(compared, item):
    held = [row.holds for row in compared if row.item == item]
    assert sum(held) >= 0.8 * len(held)


@pytest.mark.long
def test_clients_that_return_together_overflow_mosquittos_backlog():
    scenario = {
        "network": {"fidelity": "message", "transport": "tls"},
        "traffic": {
            "duration": "2min",
            "patience": "30s",
            "publishers": {"count": 2000, "interval": "1min"},
        },
        "faults": [{"type": "crash", "node": "broker", "at": "60s", "until": "90s"}],
    }
    default, mosquitto, unlimited = (
        events(il.run({**scenario, **keys}), "connection-restored")["time_s"].max()
        for keys in ({}, {"mqtt.listenBacklog": 100}, {"mqtt.listenBacklog": 0})
    )
    assert default == mosquitto > unlimited + 1  # TCP repeats a SYN after 1 s (RFC 6298, 2.1)


def test_a_websocket_listener_has_the_sockets_of_libwebsockets():
    """As `ss -ltn` and getsockopt show them for Debian's mosquitto 2.0.11."""
    text = il.Scenario.parse(
        "{ mqtt: { webSocket: true }, traffic: { publishers: { count: 1 } } }"
    ).to_yaml()
    assert "listenBacklog: 4096" in text and "brokerNoDelay: true" in text


async def idle(node):
    await node.sleep(1)


STEPS = [{"from": "sensor", "to": "server", "size": "20B"}]
CROWDS = {
    "publishers": {**ONCE, **SLOW, "traffic.publishers.count": 600},
    "subscribers": {**ONCE, **SLOW, "traffic.subscribers.count": 600},
    "packets": {**ONCE, **SLOW, "traffic.publishers.count": 400, "network.fidelity": "packet"},
    "rsa": {
        **ONCE,
        "traffic.publishers.count": 800,
        "network.transport": "tls",
        "network.tls": {"certificate": "rsa-2048", "mutual": True},
    },
    "board": {
        **ONCE,
        "traffic.publishers.count": 1000,
        "network.transport": "tls",
        "hosts.broker.profile": "raspberry-pi-4",
    },
    "pings": {**ONCE, **SLOW, "traffic.publishers.count": 600, "mqtt.keepAlive": "2s"},
    "bridges": {**ONCE, **SLOW, "mqtt.bridgedBrokers": 200},
    "provisioned": {
        **SLOW,
        "keyVerification": {"devices": 600, "rounds": 1, "registration": "provisioned"},
        "keyVerification.payload": "100B",
    },
    "programs": {**SLOW, "devices": {"duration": "3s", "meter": {"count": 600, "program": idle}}},
    "authentication": {
        **SLOW,
        "authentication": {
            "transport": "mqtt",
            "parties": {"sensor": 600, "server": 1},
            "schemes": {"hello": STEPS},
            "duration": "1s",
            "interval": "1h",
        },
    },
}


@pytest.mark.long
@pytest.mark.parametrize("crowd", CROWDS)
def test_the_default_start_does_not_overflow_the_backlog(crowd):
    scenario = {"network.fidelity": "message", "crypto.execution": "modelled", **CROWDS[crowd]}
    paced = il.run(scenario)
    assert events(paced, "backlog-overflow").empty
    assert events(paced, "given-up").empty and events(paced, "never-started").empty
    assert len(events(il.run({**scenario, "mqtt.pacedStart": False}), "backlog-overflow"))


def test_clients_that_fit_into_the_backlog_keep_their_start():
    scenario = {**SLOW, "traffic": {"duration": "3s", "publishers": {"count": 90}}}
    scenario.update({"network.fidelity": "message", "traffic.publishers.interval": "2s"})
    unpaced = il.run({**scenario, "mqtt.pacedStart": False})
    assert il.run(scenario).telemetry.equals(unpaced.telemetry)


def test_a_written_start_is_kept_although_it_is_a_storm():
    scenario = {"network.fidelity": "message", **CROWDS["publishers"], "traffic.startSpread": "1s"}
    assert len(events(il.run(scenario), "backlog-overflow"))


def test_clients_reconnect_milliseconds_apart():
    restored = events(il.run(RACE), "connection-restored")
    times = restored.loc[restored["node"].str.startswith("publisher"), "time_s"]
    assert 0.0005 < times.std() < 0.005


def test_a_subscriber_as_distant_as_the_publishers_can_lose_the_race():
    links = [{"nodes": "subscriber1", "delay": "5ms"}]
    runs = (il.run({**RACE, "network.links": links, "seed": seed}) for seed in range(1, 6))
    assert any(run.telemetry["received_s"].isna().any() for run in runs)


@pytest.mark.parametrize(
    "keys, remedy",
    [
        ({}, "mqtt.persistence"),
        ({"mqtt.persistence": True}, "mqtt.autosaveInterval"),
        ({"mqtt.persistence": True, "mqtt.autosaveInterval": "10s"}, None),
        ({"mqtt.qos": 0}, None),
    ],
)
def test_the_answer_says_that_the_broker_lost_the_subscriptions(keys, remedy):
    result = il.run({**RACE, **keys})
    assert list(events(result, "subscriptions-lost")["cause"]) == ([remedy] if remedy else [])
    said = " ".join(str(result.answer).split())
    assert ("lost the subscriptions" in said) == bool(remedy)
    assert not remedy or remedy in said
