# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""AWS IoT Core's quotas, mosquitto's default keep-alive limit, and the cost of large messages."""

import pytest

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")


def make(mqtt, duration="10s", network=None, faults=(), **publishers):
    return il.Scenario.of(
        {
            "network": {"fidelity": "message", **(network or {})},
            "mqtt": mqtt,
            "traffic": {
                "duration": duration,
                "patience": "30s",
                "publishers": {"interval": "1s", **publishers},
            },
            "faults": list(faults),
        }
    )


def aws(**keys):
    return {"rateLimit": "aws-iot-core", "qos": 1, **keys}


def loss(scenario):
    return (il.run(scenario).telemetry["outcome"] != "ok").mean()


@pytest.mark.parametrize("release", ["2.0.11", "2.0.22"])
def test_aws_keeps_100_messages_in_flight(release):
    """90 messages per second need 27 in flight at a round trip of 300 ms."""
    far = {"links": [{"nodes": "subscriber1", "delay": "150ms"}]}
    mqtt = aws(protocolVersion=5, mosquitto=release, noDelay=True)
    rows = il.run(make(mqtt, "30s", far, count=90)).telemetry
    assert (rows["outcome"] == "ok").all()
    assert rows["latency_s"].quantile(0.95) == pytest.approx(0.155, abs=0.002)


@pytest.mark.parametrize("version", [4, 5])
@pytest.mark.parametrize(
    "keys, refusal",
    [({"qos": 2}, "does not accept QoS 2"), ({"payload": "131073B"}, "above 128KB")],
)
def test_aws_refuses_qos_2_and_large_messages(version, keys, refusal):
    scenario = make(aws(protocolVersion=version), **keys)
    assert any(refusal in warning for warning in scenario.warnings)
    assert loss(scenario) == 1


def test_aws_accepts_a_message_of_exactly_its_limit():
    assert loss(make(aws(), payload="128KB")) == 0


@pytest.mark.parametrize("keep_alive", ["2h", "0s"])
def test_aws_replaces_a_long_keep_alive(keep_alive):
    def count_losses(version):
        scenario = make(aws(keepAlive=keep_alive, protocolVersion=version), "3h", interval="1h")
        assert "the broker uses 1200s instead" in scenario.warnings[0]
        events = il.run(scenario).events
        return events.query("event == 'connection-lost' and node == 'subscriber1'")["time_s"]

    assert len(count_losses(5)) == 0
    assert len(count_losses(4)) >= 3


def test_aws_waits_at_least_45_seconds_for_a_silent_client():
    away = {"type": "link-down", "node": "subscriber1", "at": "1.5s", "until": "80s"}
    scenario = make(aws(keepAlive="2s", mosquitto="2.0.22"), "90s", faults=[away], interval="85s")
    with il.Simulation(scenario) as simulation:
        ends = []
        simulation.on("MqttBroker.Disconnected", ends.append)
        simulation.finish()
    assert ends[0].time == pytest.approx(45, abs=1.5)


@pytest.mark.parametrize("minutes, keeps", [(55, True), (65, False)])
@pytest.mark.parametrize("mqtt", [aws(), {"qos": 1, "sessionExpiry": "1h"}])
def test_session_expires_after_an_hour(mqtt, minutes, keeps):
    away = {"type": "crash", "node": "subscriber1", "at": "1min", "until": f"{minutes + 1}min"}
    assert (loss(make(mqtt, "70min", faults=[away], interval="1min")) == 0) == keeps


@pytest.mark.parametrize(
    "release, keys, refuses",
    [
        ("2.0.11", {}, False),
        ("2.0.12", {}, True),
        ("2.0.15", {}, True),
        ("2.0.15", {"maxKeepAlive": "0s"}, False),
        ("2.0.15", {"protocolVersion": 5}, False),
        ("2.0.16", {}, False),
        ("2.0.16", {"maxKeepAlive": "65535s"}, True),
    ],
)
def test_some_releases_refuse_a_client_without_keep_alive(release, keys, refuses):
    """src/conf.c: max_keepalive is 65535 up to 2.0.15; src/handle_connect.c refuses from 2.0.12."""
    scenario = make({"keepAlive": "0s", "mosquitto": release, **keys})
    assert any("will refuse" in warning for warning in scenario.warnings) == refuses
    assert loss(scenario) == refuses


@pytest.mark.parametrize(
    "keep_alive, interval, warns",
    [
        ("60s", "10min", True),
        ("59500ms", "10min", True),
        ("45s", "10min", False),
        ("61s", "10min", False),  # the run shows the drops
        ("60s", "10s", False),
        ("10min", "60s", True),
    ],
)
def test_margin_that_needs_exact_timing_is_warned_of(keep_alive, interval, warns):
    proxy = {"links": [{"nodes": "publisher1", "natTimeout": "60s", "natAction": "reset"}]}
    scenario = make({"keepAlive": keep_alive}, "30min", proxy, interval=interval)
    assert any("only by exact timing" in warning for warning in scenario.warnings) == warns
