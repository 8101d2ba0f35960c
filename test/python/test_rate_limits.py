# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Rate limits of a broker, compared with the token bucket's formula: rate * (time + burst) get
through.
"""

import pytest

import iotledger as il
from iotledger import cli

pytestmark = pytest.mark.filterwarnings("ignore")


def load(limit, count=1, interval="20ms", duration="4s", payload="20B", network=None, **mqtt):
    return {
        "network": {"fidelity": "message", **(network or {})},
        "mqtt": {"rateLimit": limit, "noDelay": True, **mqtt},
        "traffic": {
            "duration": duration,
            "startSpread": "0s",
            "patience": "30s",
            "publishers": {"count": count, "interval": interval, "payload": payload, "topic": "t"},
        },
    }


def arrived(result):
    return result.telemetry.query("outcome == 'ok'")


def limited(result):
    return (
        result.events.query("event == 'rate-limited'")
        .groupby("cause", observed=True)["count"]
        .sum()
        .to_dict()
    )


@pytest.mark.parametrize(
    "key, count, options, expected",
    [
        ("publishes", 2, {}, 2 * 10 * (4 + 1)),  # each connection has its own bucket
        ("publishes", 1, {"qos": 1, "protocolVersion": 5}, 50),
        (
            "publishes",
            1,
            {
                "qos": 2,
                "protocolVersion": 5,
                "webSocket": True,
                "network": {"fidelity": "packet", "transport": "tls"},
            },
            50,
        ),
        ("deliveries", 2, {}, 50),
        ("deliveries", 2, {"qos": 1}, 50),
    ],
)
def test_messages_above_the_limit_are_dropped_and_counted(key, count, options, expected):
    result = il.run(load({key: 10}, count, **options))

    lost = result.telemetry.query("outcome != 'ok'")
    assert len(arrived(result)) == pytest.approx(expected, abs=count)
    assert set(lost["cause"]) == {"over the rate limit"}
    assert limited(result) == {f"dropped by mqtt.rateLimit.{key}": len(lost)}


def test_drops_fill_the_window_of_an_mqtt_3_publisher():
    result = il.run(load({"publishes": 10}, qos=1))

    assert limited(result) == {"dropped by mqtt.rateLimit.publishes": 20}  # mqtt.sendMaximum
    assert len(arrived(result)) < 20
    assert set(result.telemetry.query("outcome != 'ok'")["cause"]) == {"over the rate limit"}


# A PUBLISH with 994 B on the topic t has 1,000 B. So each limit allows 20 messages a second.
@pytest.mark.parametrize(
    "key, value", [("publishes", 20), ("deliveries", 20), ("bytesIn", 20000), ("bytesOut", 20000)]
)
@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_delayed_messages_arrive_at_the_rate_of_the_limit(key, value, fidelity):
    limit = {key: value, **({"action": "delay"} if value == 20 else {})}

    result = il.run(load(limit, duration="2s", payload="994B", network={"fidelity": fidelity}))

    assert len(arrived(result)) == 100
    assert list(limited(result)) == [f"delayed by mqtt.rateLimit.{key}"]
    assert result.telemetry["latency_s"].max() == pytest.approx(100 / 20 - 1 - 99 * 0.02, abs=0.03)


def test_a_broker_that_stops_sends_what_it_has_delayed():
    scenario = load({"deliveries": 1, "action": "delay"}, interval="100ms", duration="2s")
    scenario["faults"] = [{"type": "stop", "node": "broker", "at": "3s"}]

    assert len(arrived(il.run(scenario))) == 20


def test_messages_for_an_absent_subscriber_are_neither_limited_nor_paced_without_that_limit():
    limit = {"profile": "aws-iot-core", "storedMessages": 0}
    scenario = load(limit, 4, duration="2s", qos=1)  # 200 messages a second
    scenario["faults"] = [{"type": "crash", "node": "subscriber1", "at": "1ms", "until": "5s"}]

    rows = arrived(il.run(scenario))

    assert len(rows) == 400 and (rows["sent_s"] + rows["latency_s"]).max() < 6


def test_a_client_that_connects_too_often_is_refused_until_it_has_a_token():
    scenario = load({"connects": 0.1}, interval="1s", duration="20s", qos=1)
    scenario["faults"] = [{"type": "restart", "node": "publisher1", "at": "2s"}]

    result = il.run(scenario)

    # Refused at 2, 3, 5 and 9 s; admitted at 17 s.
    assert limited(result) == {"refused by mqtt.rateLimit.connects": 4}
    assert result.telemetry["latency_s"].max() == pytest.approx(17 - 2.5, abs=0.6)


# github.com/lhthang96/aws_iot_playground, README: the mean of three bursts of one second each at
# AWS IoT Core.
@pytest.mark.parametrize(
    "sent, measured", [(100, 100), (500, 500), (600, 532), (700, 568), (1000, 701)]
)
def test_aws_iot_core_tolerates_the_bursts_of_a_bucket_of_5_s(sent, measured):
    def received(**burst):
        return len(
            arrived(
                il.run(
                    load({"profile": "aws-iot-core", **burst}, 1, f"{10**9 // sent + 1}ns", "1s")
                )
            )
        )

    documented, tolerant = received(), received(burst="5s")

    print(f"{sent} sent: {documented} arrive, and {tolerant} with a burst of 5 s")
    assert documented == pytest.approx(min(sent, 200), abs=2)
    assert tolerant == pytest.approx(measured, rel=0.15)


@pytest.mark.long
def test_find_names_the_limit(quick, tmp_path):
    limit = il.find(
        load({"deliveries": 10}, 2, "200ms", "10s"),
        "traffic.publishers.count",
        "loss < 20%",
        out=tmp_path,
        advice=True,
    )

    assert limit.value == 2 and "mqtt.rateLimit.deliveries" in limit.cause


def test_a_profile_of_the_user_is_read_and_the_scenario_overrides_it(tmp_path):
    (tmp_path / "own.yaml").write_text(
        "name: own\nrateLimit:\n  publishes: { value: 5, source: a }\n"
        "  burst: { value: 2s, source: a }\n"
    )

    result = il.run(load({"profile": str(tmp_path / "own.yaml"), "publishes": 10}))

    assert len(arrived(result)) == pytest.approx(10 * (4 + 2), abs=1)


@pytest.mark.parametrize(
    "limit, arguments, message",
    [
        ("aws", [], "aws-iot-core"),
        ("{ publishes: -1 }", [], "mqtt.rateLimit.publishes"),
        ("{ publishes: 1, action: close }", [], "delay"),
        ("aws-iot-core", ["--cores", "2"], "mqtt.rateLimit"),
    ],
)
def test_mistakes_are_refused_in_one_line(tmp_path, capsys, limit, arguments, message):
    (tmp_path / "s.yaml").write_text(
        "network: { fidelity: message }\ntraffic: { publishers: { count: 4 } }\n"
        f"mqtt: {{ rateLimit: {limit} }}\n"
    )

    assert (
        cli.main(["run", str(tmp_path / "s.yaml"), "--out", str(tmp_path / "out"), *arguments]) == 2
    )

    [line] = capsys.readouterr().err.splitlines()
    assert "s.yaml:3" in line and message in line


def away(until="100s", interval="1s", count=5, limit="aws-iot-core", fidelity="message", **mqtt):
    """Return a scenario in which the subscriber is down from 20 s on."""
    return {
        "network": {"fidelity": fidelity},
        "mqtt": {"qos": 1, "noDelay": True, "rateLimit": limit, **mqtt},
        "traffic": {"duration": "3min", "publishers": {"count": count, "interval": interval}},
        "faults": [{"type": "crash", "node": "subscriber1", "at": "20s", "until": until}],
    }


def stored_arrivals(result):
    """Return when the messages arrived that were delayed by over a second [s]."""
    rows = arrived(result).query("latency_s > 1")
    return rows["sent_s"] + rows["latency_s"]


@pytest.mark.parametrize(
    "options",
    [{}, {"fidelity": "packet"}, {"protocolVersion": 5}, {"deviations": True}],
    ids=str,
)
def test_aws_sends_ten_stored_messages_per_second_along_with_new_ones(options):
    # AWS IoT Developer Guide, MQTT, "Message traffic after reconnection to a persistent session".
    result = il.run(away(**options))
    stored = stored_arrivals(result)

    assert len(arrived(result)) == 900
    assert len(stored) == pytest.approx(400, abs=5)
    assert stored.max() - stored.min() == pytest.approx(40, abs=0.5)
    waits = result.waits.query("key == 'mqtt.rateLimit.storedMessages'")
    assert len(waits) > 0


def test_stored_messages_come_at_once_without_their_limit():
    stored = stored_arrivals(il.run(away(limit={"profile": "aws-iot-core", "storedMessages": 0})))

    assert stored.max() - stored.min() < 1


def test_second_outage_loses_no_stored_message():
    scenario = away()
    scenario["faults"].append(
        {"type": "crash", "node": "subscriber1", "at": "110s", "until": "115s"}
    )

    assert len(arrived(il.run(scenario))) == 900


def test_messages_for_an_absent_client_count_toward_its_deliveries():
    limit = {"deliveries": 2, "storedMessages": 1}
    result = il.run(away(limit=limit))

    away_rows = arrived(result).query("25 < sent_s < 95")
    assert len(away_rows) == pytest.approx(2 * 70, abs=2)
