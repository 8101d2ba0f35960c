# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The default broker keeps its in-flight limit and its queue limit, and the answer says so."""

import json
import re
from pathlib import Path

import pytest

import iotledger as il
from iotledger._runs import sweeps

WINDOW = 20  # mosquitto's max_inflight_messages
QUEUE = 1000  # and max_queued_messages
OPEN = "listener 1883\nallow_anonymous true\n"
AWS = {"mqtt.rateLimit.profile": "aws-iot-core", "mqtt.rateLimit.publishes": 1000}
DISTANT_SUBSCRIBER = """
require: p99 latency < 250ms and loss < 0.1%
network: { fidelity: message, links: [{ nodes: subscriber*, delay: 15ms }] }
mqtt: { qos: 1 }
traffic: { duration: 10s, publishers: { count: 1000, interval: 1s } }
"""
# After GabrielWoicie/tcc-mqtt-benchmark, which measured a loss of 74 % and a latency of 7.7 s.
BENCHMARK = """
require: loss = 0
network:
  { fidelity: message, link: { delay: 74ms }, links: [{ nodes: subscriber1, delay: 74ms }] }
mqtt: { qos: 1, protocolVersion: 5 }
traffic: { duration: 20s, publishers: { count: 500, payload: 256B, interval: 1s } }
"""
BURST = """
network: { fidelity: message, links: [{ nodes: subscriber1, delay: 50ms }] }
mqtt: { qos: 1 }
traffic: { duration: 1s, publishers: { count: 30, interval: 100ms } }
"""
FAST_PUBLISHER = """
network: { fidelity: message, link: { delay: 30ms }, links: [{ nodes: subscriber1, delay: 0s }] }
mqtt: { qos: 1, protocolVersion: 5 }
traffic: { duration: 1s, publishers: { count: 1, interval: 2ms }, subscribers: { qos: 0 } }
"""


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def run(text: str, settings: dict[str, object] | None = None) -> il.Result:
    scenario = il.Scenario.parse(text)
    for key, value in (settings or {}).items():
        scenario.set(key, value)
    return il.run(scenario)


def count_events(result: il.Result, name: str) -> int:
    return int(result.events.loc[result.events["event"] == name, "count"].sum())


@pytest.mark.long
@pytest.mark.parametrize("text, round_trip", [(DISTANT_SUBSCRIBER, 0.030), (BENCHMARK, 0.148)])
def test_a_broker_with_no_delay_delivers_one_window_in_a_round_trip(
    text: str, round_trip: float
) -> None:
    result = run(text, {"mqtt.noDelay": True})

    received = result.telemetry["received_s"].dropna()
    assert len(received) / (received.max() - received.min()) == pytest.approx(
        WINDOW / round_trip, rel=0.02
    )
    assert result.telemetry["latency_s"].max() == pytest.approx(
        (QUEUE + 2 * WINDOW) / WINDOW * round_trip, rel=0.03
    )
    assert set(result.answer.passed.values()) == {False}
    assert "2.0.22" in result.answer.trust.text
    assert "mqtt.maxInflightMessages" in result.answer.trust.text


@pytest.mark.long
@pytest.mark.parametrize("text", [DISTANT_SUBSCRIBER, BENCHMARK])
def test_a_pass_that_rests_on_an_old_release_says_so(text: str) -> None:
    answer = run(text, {"mqtt.mosquitto": "2.0.11"}).answer

    assert set(answer.passed.values()) == {True}
    assert "rests on mosquitto 2.0.11, which exceeded mqtt.maxInflightMessages" in answer.trust.text


@pytest.mark.parametrize("release, exceeds", [("2.0.12", True), ("2.0.13", False)])
def test_the_answer_names_the_release_whose_window_was_full(release: str, exceeds: bool) -> None:
    result = run(BURST, {"mqtt.mosquitto": release})

    text = result.answer.trust.text
    assert all(word in text for word in (release, "mqtt.mosquitto", "mqtt.maxInflightMessages"))
    assert ("exceeded" in text) == exceeds == (count_events(result, "window-exceeded") > 0)
    assert 0 < count_events(result, "window-full") <= len(result.telemetry) - WINDOW


@pytest.mark.parametrize(
    "settings",
    [
        {"mqtt.qos": 0},
        {"mqtt.maxInflightMessages": 100},
        {"mqtt.maxInflightMessages": 100, "mqtt.mosquitto": "2.0.11"},
        {"mqtt.rateLimit.inFlight": 10},
    ],
    ids=str,
)
def test_a_release_whose_window_was_never_full_is_not_named(settings: dict[str, object]) -> None:
    result = run(BURST, settings)

    assert "mosquitto 2.0" not in result.answer.trust.text
    assert not result.events["event"].str.startswith("window-").any()


def list_wait_keys(result: il.Result, kind: str) -> set[str]:
    return set(result.waits.loc[result.waits["kind"] == kind, "key"].fillna(""))


def name_limits(result: il.Result) -> set[str]:
    """Return the keys of the section `mqtt` that the trust statement names, without the release."""
    return set(re.findall(r"mqtt\.([\w.\[\]]*\w)", result.answer.trust.text)) - {"mosquitto"}


@pytest.mark.parametrize(
    "messages, size, key",
    [
        (100, "1B", "maxInflightBytes"),
        (0, "1B", "maxInflightBytes"),
        (5, "1MB", "maxInflightMessages"),
    ],
)
def test_of_two_limits_only_the_one_that_was_reached_is_named(
    messages: int, size: str, key: str
) -> None:
    result = run(BURST, {"mqtt.maxInflightMessages": messages, "mqtt.maxInflightBytes": size})

    assert name_limits(result) == {key}
    assert list_wait_keys(result, "outbox") == {f"mqtt.{key}"}


def test_a_wait_for_the_quota_of_a_service_has_its_key() -> None:
    for text, kind in ((BURST, "outbox"), (FAST_PUBLISHER, "window")):
        result = run(text, {"mqtt.rateLimit.inFlight": 10})

        assert list_wait_keys(result, kind) == {"mqtt.rateLimit.inFlight"}


@pytest.mark.parametrize(
    "settings, key",
    [
        ({"mqtt.bridge.receiveMaximum": 5}, "bridge.receiveMaximum"),
        ({"mqtt.bridges": [{"receiveMaximum": 5}]}, "bridges[0].receiveMaximum"),
        ({"mqtt.maxInflightMessages": 5}, "maxInflightMessages"),
        ({"mqtt.configuredBrokers": ["broker1"]}, "configuredBrokers"),
        ({"mqtt.configuredBrokers": ["broker"], "mqtt.deviations": True}, "configuredBrokers"),
    ],
    ids=str,
)
def test_the_limit_of_an_importing_bridge_is_named(settings: dict[str, object], key: str) -> None:
    bridged = {
        "mqtt.bridgedBrokers": 1,
        "mqtt.bridge.topics": ["# in 1"],
        "mqtt.maxInflightMessages": 100,
        "traffic.publishers.broker": "broker",
        "traffic.subscribers": {"broker": "broker1", "qos": 0},
        "network.links": [{"nodes": "broker1", "delay": "50ms"}],
    }

    result = run(BURST, {**bridged, **settings})

    assert name_limits(result) == {key}
    assert list_wait_keys(result, "outbox") == {f"mqtt.{key}"}


@pytest.mark.parametrize(
    "settings, keys",
    [
        ({"mqtt.maxInflightMessages": 2}, {"maxInflightMessages"}),
        ({}, {"maxInflightMessages", "sendMaximum"}),
        ({"mqtt.sendMaximum": 2}, set()),
        ({"mqtt.maxInflightMessages": 2, "mqtt.protocolVersion": 4}, set()),
        ({"mqtt.rateLimit.inFlight": 2}, set()),
        ({**AWS, "mqtt.sendMaximum": 1000, "network.link.delay": "200ms"}, set()),
    ],
)
def test_a_receive_maximum_that_holds_a_publisher_back_is_named(
    settings: dict[str, object], keys: set[str]
) -> None:
    result = run(FAST_PUBLISHER, settings)

    assert "window" in set(result.waits["kind"])
    assert name_limits(result) == keys
    assert ("mosquitto 2.0.22 held messages back" in result.answer.trust.text) == bool(keys)


def test_a_sweep_says_of_each_release_what_its_window_did() -> None:
    releases = ["2.0.11", "2.0.12", "2.0.13", "2.0.18"]

    text = il.sweep(il.Scenario.parse(BURST), {"mqtt.mosquitto": releases}).answer.trust.text

    exceeded, _, held = text.partition(". ")
    assert "exceeded" in exceeded and "2.0.11 and 2.0.12" in exceeded
    assert "held messages back" in held and "2.0.13 and 2.0.18" in held
    assert "rests on" not in text


def test_a_sweep_of_all_releases_has_room_for_both_statements() -> None:
    releases = [f"2.0.{number}" for number in range(11, 23)]

    text = il.sweep(il.Scenario.parse(BURST), {"mqtt.mosquitto": releases}).answer.trust.text

    assert "exceeded" in text and "held messages back" in text


@pytest.mark.parametrize("local, key", [(5, "maxInflightMessages"), (100, "configuredBrokers")])
def test_an_exporting_bridge_names_the_lower_of_both_brokers_limits(local: int, key: str) -> None:
    settings = {
        "mqtt.maxInflightMessages": local,
        "mqtt.configuredBrokers": ["broker1"],
        "mqtt.bridgedBrokers": 1,
        "mqtt.bridge.topics": ["# out 1"],
        "traffic.subscribers": {"broker": "broker", "qos": 0},
        "network.links": [{"nodes": "broker1", "delay": "50ms"}],
    }

    result = run(BURST, settings)

    assert set(result.events.query("event == 'window-full'")["node"]) == {"broker1"}
    assert name_limits(result) == {key}
    assert "2.0.22" in result.answer.trust.text


def test_lost_retained_messages_are_neither_excluded_nor_blamed_on_their_sender() -> None:
    async def store(node: il.Node) -> None:
        for number in range(300):
            node.publish(f"item/{number}", size=10_000, qos=0, retain=True)
            await node.sleep("1ms")

    async def viewer(node: il.Node) -> None:
        await node.sleep(5)
        node.subscribe("item/#", qos=0)
        while await node.receive(5):
            pass

    Path("mosquitto.conf").write_text(OPEN + "max_queued_messages 20\n")
    programs = {"store": {"program": store}, "viewer": {"program": viewer}}

    result = il.run(
        {
            "require": "loss = 0",
            "network": {"fidelity": "message", "links": [{"nodes": "viewer", "rate": "10Mbps"}]},
            "mqtt": {"config": "mosquitto.conf"},
            "devices": {"duration": "1min", **programs},
        }
    )

    text = " ".join(str(result.answer).split())
    assert set(result.answer.passed.values()) == {False}
    assert "The loss counts such a message only if it is retained" in text
    assert "loss excludes" not in text and "may have stopped" not in text


def count_retained(settings: dict[str, object]) -> int:
    """Return how many of 3,000 retained messages of 10 KB reach a slow subscriber at QoS 0."""
    received = []

    async def store(node: il.Node) -> None:
        for number in range(3000):
            node.publish(f"item/{number}", size=10_000, qos=0, retain=True)
            await node.sleep("1ms")

    async def viewer(node: il.Node) -> None:
        await node.sleep(10)
        node.subscribe("item/#", qos=0)
        while message := await node.receive(5):
            received.append(message.topic)

    Path("mosquitto.conf").write_text(OPEN)
    programs = {"store": {"program": store}, "viewer": {"program": viewer}}
    il.run(
        {
            "network": {"fidelity": "message", "links": [{"nodes": "viewer", "rate": "10Mbps"}]},
            "mqtt": {"config": "mosquitto.conf"},
            "devices": {"duration": "1min", **programs},
            **settings,
        }
    )
    return len(received)


@pytest.mark.parametrize("release", ["2.0.11", "2.0.20", "2.0.22"])
def test_retained_messages_at_qos_0_do_not_pass_the_queue_limit(release: str) -> None:
    """The link carries 125 messages in a second, and the broker writes all within 0.1 s."""
    assert QUEUE < count_retained({"mqtt.mosquitto": release}) < QUEUE + 50


def test_with_the_socket_buffer_of_loopback_as_many_arrive_as_from_a_real_broker() -> None:
    """There, Linux gives 4 MB. mosquitto 2.0.11 delivered 1,423, and 2.0.20 delivered 1,395."""
    assert count_retained({"network.tcp.sendBuffer": "4MB"}) == pytest.approx(1400, rel=0.05)


@pytest.mark.parametrize(
    "config, former",
    [
        ("set_tcp_nodelay true", {"mqtt.noDelay": True}),
        ("connection up\naddress cloud:1883\ntopic # out 1\nrestart_timeout 7", {}),
    ],
)
def test_a_sweep_resumes_although_its_file_now_sets_other_keys(
    config: str, former: dict[str, object], quick: None
) -> None:
    Path("mosquitto.conf").write_text(OPEN + config)
    text = (
        "mqtt: { config: mosquitto.conf }\nsweep: { seed: [1, 2] }\n"
        "traffic: { duration: 1s, publishers: { count: 1 } }"
    )
    former = {"mqtt.mosquitto": "2.0.11", **former}
    released = il.Scenario.parse(text)
    for key, value in former.items():
        released.set(key, value)
    il.sweep(released, out="out", jobs=1)
    for path in Path("out").rglob("manifest.json"):  # as if they had been defaults
        manifest = json.loads(path.read_text())
        manifest["written"] = [key for key in manifest["written"] if key not in former]
        manifest["versions"]["iot-ledger"] = "1.1.0"
        path.write_text(json.dumps(manifest))

    with pytest.warns(UserWarning, match="continues with its original defaults"):
        plan = sweeps.make_plan(il.Scenario.parse(text).core, "out", keep=True)

    assert sweeps.begin(plan, replace=False) == []


def measure_latency(config: str, slow_node: str, settings: dict[str, object]) -> float:
    """Return the mean latency [s] of small messages that cross one link of 50 ms."""
    Path("mosquitto.conf").write_text(OPEN + config)
    scenario = {
        "network": {"link": {"delay": "0s"}, "links": [{"nodes": slow_node, "delay": "50ms"}]},
        "mqtt": {"config": "mosquitto.conf"},
        "traffic": {"duration": "5s", "publishers": {"count": 1, "interval": "20ms"}},
    }
    return float(il.run({**scenario, **settings}).telemetry["latency_s"].mean())


@pytest.mark.parametrize(
    "config, settings, waiting",
    [
        ("", {}, {"publisher1", "subscriber1"}),
        ("set_tcp_nodelay true", {}, {"publisher1"}),
        ("set_tcp_nodelay true", {"mqtt.noDelay": False}, {"publisher1", "subscriber1"}),
        ("set_tcp_nodelay false", {"mqtt.noDelay": True}, set()),
    ],
)
def test_set_tcp_nodelay_is_for_the_brokers_sockets_and_no_delay_for_both_ends(
    config: str, settings: dict[str, object], waiting: set[str]
) -> None:
    """With Nagle's algorithm, a message waits for about half a round trip (RFC 896)."""
    for node in ("publisher1", "subscriber1"):
        expected = pytest.approx(0.095, rel=0.1) if node in waiting else pytest.approx(0.05, 0.01)

        assert measure_latency(config, node, settings) == expected, node
