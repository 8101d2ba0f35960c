# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`find` overlooks no MQTT message: neither one that is still in flight, nor one of a small group.
"""

import pytest

import iotledger as il
from iotledger import cli
from iotledger._find import limit_cost
from test_limit_trials import site, variants

RATE = "network.links[0].rate"
LOSS = "loss < 1%"
NEEDED = 10 * 8 * (1024 + 70)  # [bit/s] for ten messages of 1 KB in a second, with their headers


def devices(slow="reader1", **parameters):
    """The programs are local, so they travel whole to each run, which would otherwise import this
    module.
    """

    async def sensor(node, gap=0.1, count=10**6, qos=0):
        await node.sleep(2)
        for _ in range(count):
            node.publish("r", 1, qos=qos, size=1024)
            await node.sleep(gap)

    async def reader(node):
        await node.subscribe("r")
        while await node.receive():
            pass

    return {
        "network": {"fidelity": "message", "links": [{"nodes": slow, "rate": "8kbps"}]},
        "devices": {
            "duration": "30s",
            "sensor": {"program": sensor, "parameters": {"gap": 0.1, **parameters}},
            **({"reader": {"program": reader}} if slow == "reader1" else {}),
        },
    }


CUT_OFF = {
    "timeLimit": "30s",
    "network": {"fidelity": "message", "link": {"rate": "8kbps"}},
    "traffic": {"duration": "30s", "publishers": {"interval": "100ms", "payload": "1KB"}},
}


@pytest.mark.long
def test_a_link_has_to_carry_what_is_published(quick):
    limit = il.find({**devices(), "mqtt.noDelay": True}, RATE, LOSS, start="20kbps")

    assert (
        limit.value == pytest.approx(NEEDED, rel=0.06) and limit.kind == "link"
    ), limit.tries.to_string()
    assert limit.raised is None and "doubling" not in str(limit)  # the rate is what was searched


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario, key, start",
    [
        (devices(), RATE, "500bps"),
        (devices(gap=0.7), RATE, "8kbps"),
        (devices(gap=0.001, count=100), RATE, "8kbps"),
        (devices("sensor1", qos=1), RATE, "8kbps"),
        (devices("sensor1"), RATE, "8kbps"),
        (CUT_OFF, "network.link.rate", "758bps"),
        (CUT_OFF, "network.link.rate", "10bps"),
    ],
    ids=[
        "one-arrives",
        "few-messages",
        "burst",
        "no-subscriber",
        "no-subscriber-qos-0",
        "time-limit",
        "no-connection",
    ],
)
@pytest.mark.filterwarnings("ignore:.*timeLimit")
def test_a_value_fails_if_the_run_ends_before_its_messages_arrive(quick, scenario, key, start):
    assert il.find(scenario, key, LOSS, start=start, tries=1).value is None


def test_messages_on_a_long_way_are_no_backlog(quick):
    scenario = devices()
    scenario["network"]["links"] = [{"nodes": "reader1", "rate": "1Mbps", "delay": "400ms"}]

    limit = il.find(scenario, RATE, LOSS, tries=1)

    assert limit.confirmed and (limit.result.balance["outcome"] == "in-flight").any()


def test_a_programs_work_is_expected_to_grow_with_its_parameter():
    scenario = il.Scenario.of(devices())
    earlier = [
        limit_cost.Measured(scenario, 10.0, 20_000, 0.0),
        limit_cost.Measured(scenario, 12.0, 24_000, 0.0),
    ]

    assert limit_cost.expect(scenario, 36_000.0, earlier, is_parameter=True).is_high


def test_a_run_says_how_many_messages_were_still_in_flight(tmp_path, capsys):
    (tmp_path / "cut.yaml").write_text(il.Scenario.of(CUT_OFF).to_yaml())

    cli.main(["run", str(tmp_path / "cut.yaml"), "--out", str(tmp_path / "out")])

    outcomes = il.Result(tmp_path / "out").telemetry["outcome"]
    line = (
        f"{(outcomes == 'in-flight').sum()} of {len(outcomes)} messages from group publisher "
        "were still in flight at the end"
    )
    printed = capsys.readouterr().out
    assert line in printed and line in (tmp_path / "out" / "report.html").read_text()
    assert "in flight" in printed.partition("message balance")[0]


ALARMS = {
    "network.fidelity": "message",
    "mqtt.maxPacketSize": "1KB",
    "traffic": {
        "duration": "20s",
        "publishers": [
            {"count": 20, "interval": "1s"},
            {"topic": "alarms", "interval": "10s", "payload": "500B"},
        ],
    },
}


def test_the_loss_is_that_of_each_group_of_publishers(quick):
    """The alarms are 0.5 % of all messages, and the broker refuses each whose packet exceeds 1,024
    B.
    """
    limit = il.find(ALARMS, "traffic.publishers[1].payload", LOSS, start="2KB", tries=1)

    assert limit.value is None and limit.tries["loss"][0] == 1


def test_a_trial_waits_for_a_rare_group_if_its_loss_counts():
    scenario = site({"topic": "alive", "payload": "100B", "interval": "5min"})

    assert (
        variants(scenario, "publishers[0].count", LOSS).quick(200).changes["traffic.duration"]
        == f"{6 * 300}s"
    )


OUTAGE = {
    "network.fidelity": "message",
    "mqtt": {"bridgedBrokers": 2, "maxQueuedMessages": 100},
    "traffic": {
        "duration": "60s",
        "publishers": {"count": 10, "interval": "1s", "qos": 1},
        "subscribers": {"qos": 1},
    },
    "faults": [{"type": "link-down", "node": "broker", "at": "20s", "until": "50s"}],
}


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario, key, start, kind, words",
    [
        (
            OUTAGE,
            "mqtt.maxQueuedMessages",
            100,
            "queue",
            "dropped by the broker",
        ),
        (
            OUTAGE,
            "publishers.count",
            10,
            "queue",
            "dropped by the broker",
        ),
        (
            {
                **OUTAGE,
                "mqtt": {},
                "faults": [{"type": "crash", "node": "publisher1", "at": "20s"}],
            },
            "publishers.count",
            10,
            "failure",
            "publisher down",
        ),
    ],
    ids=["queue", "load", "crash"],
)
def test_the_cause_of_a_loss_is_that_of_the_balance(quick, scenario, key, start, kind, words):
    limit = il.find(scenario, key, LOSS, start=start, tries=1, advice=True)

    assert limit.kind == kind and words in limit.cause, limit.cause
    assert kind != "queue" or limit.cause.endswith("; see mqtt.maxQueuedMessages")


def test_a_queue_that_overflows_gets_no_estimate(quick):
    limit = il.find(OUTAGE, "publishers.count", LOSS, start=1, tries=3)

    assert limit.value and "dropped by the broker" in limit.cause and limit.raised is None, limit


def test_a_message_in_flight_is_at_least_as_late_as_it_is_old(quick):
    """At 8 kbps, three quarters of all messages have been in flight for 11 s when the run ends."""

    async def late_burst(node):
        await node.sleep(1)
        for _ in range(300):
            node.publish("r", 1)
            await node.sleep(0.06)
        for _ in range(1000):
            node.publish("r", 1, size=1024)
        await node.sleep(100)

    scenario = devices()
    scenario["devices"]["sensor"] = {"program": late_burst}

    limit = il.find(scenario, RATE, "p95 latency < 1s and loss < 1%", start="8kbps", tries=1)

    assert limit.value is None and limit.tries["p95_latency_s"][0] == pytest.approx(11, abs=1)


def test_the_loss_of_an_entry_counts_if_only_a_program_subscribes(quick):
    traffic = {**ALARMS["traffic"], "subscribers": {"topics": ["telemetry/#"]}}
    traffic["publishers"] = [traffic["publishers"][0], {**traffic["publishers"][1], "topic": "r"}]
    reader = devices()["devices"]["reader"]
    scenario = {**ALARMS, "traffic": traffic, "devices": {"duration": "25s", "reader": reader}}

    limit = il.find(scenario, "traffic.publishers[1].payload", LOSS, start="2KB", tries=1)

    assert limit.value is None and limit.tries["loss"][0] == 1
