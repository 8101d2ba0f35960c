# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A verdict that a longer run or another sampling interval reverses says that it is unreliable."""

import json
import math

import pytest

import iotledger as il
from iotledger import cli

MESSAGES = {"network.fidelity": "message"}
SENSORS = {**MESSAGES, "traffic.publishers": {"count": 10, "interval": "1s"}}


async def source(node):
    await node.sleep(2)
    while True:
        await node.sleep(1)
        await node.publish("readings", "x" * 100, qos=1)


async def slow_sink(node):
    await node.subscribe("readings", qos=1)
    while True:
        await node.receive()
        await node.compute(0.3)


def devices(sources, **keys):
    groups = {"source": {"program": source, "count": sources}, "sink": {"program": slow_sink}}
    return {**MESSAGES, "devices": groups, **keys}


async def busy_sink(node):
    async def work():
        with node.operation("work"):
            await node.compute(0.3)

    await node.subscribe("readings", qos=1)
    while await node.receive():
        node.spawn(work())


def backlog(duration):
    groups = {"source": {"program": source, "count": 5}, "sink": {"program": busy_sink}}
    return {**MESSAGES, "devices": {**groups, "duration": duration}}


def ledger(seconds, rate, **keys):
    control = {"type": "fixed-rate", "opts": {"tps": rate}}
    only = {"label": "a", "operation": "CreateAsset", "txDuration": seconds, "rateControl": control}
    return {**MESSAGES, "fabric.BatchTimeout": "1s", "workload.rounds": [only], **keys}


def rate_limited(seconds, interval="160ms"):
    return {
        **MESSAGES,
        "mqtt.rateLimit": {"publishes": 5, "burst": "20s"},
        "traffic": {"duration": f"{seconds}s", "publishers": {"count": 3, "interval": interval}},
    }


def crashing(seconds):
    crash = {"type": "crash", "node": "broker", "at": "170s", "duration": "20s"}
    return {**SENSORS, "traffic.duration": f"{seconds}s", "faults": [crash]}


def bursty(interval):
    publishers = {"count": 10, "interval": "200ms", "arrivals": "bursts"}
    return {
        **MESSAGES,
        "hosts.broker.speed": 0.002,
        "mqtt.listenBacklog": 0,
        "results.interval": interval,
        "traffic.duration": "100s",
        "traffic.publishers": {**publishers, "burstLength": "2s", "pause": "8s"},
    }


def telemetry(seconds, publishers, **keys):
    return {**MESSAGES, "traffic": {"duration": f"{seconds}s", "publishers": publishers}, **keys}


def full_window(seconds):
    publishers = {"interval": "10.4ms", "payload": "50B"}
    keys = {"mqtt.qos": 1, "mqtt.noDelay": True, "network.link.delay": "105ms"}
    return telemetry(seconds, publishers, **keys)


def one_camera(seconds):
    camera = {"name": "camera", "interval": "1s", "payload": "140KB"}
    publishers = [{"count": 40, "interval": "500ms"}, camera]
    return telemetry(seconds, publishers, **{"network.link.rate": "1Mbps"})


def late(seconds, fault):
    return telemetry(seconds, {"count": 5, "interval": "500ms"}, faults=[{**fault, "at": "97s"}])


SLOW_PEERS = {"hosts.peer.speed": 0.235, "workload.clients": 2, "fabric.costs": "none"}
DELAYED = {"type": "degrade", "node": "publisher*", "delay": "2s"}
FROZEN = {"type": "freeze", "node": "subscriber1"}


def answer(scenario, condition):
    return il.run({**scenario, "require": condition}).answer


def said(found):
    return " ".join(str(found).split())


@pytest.mark.parametrize(
    "first, second, condition, reason",
    [
        (rate_limited(60), rate_limited(240), "loss < 1%", "only the burst allowance"),
        (rate_limited(90), rate_limited(360), "loss < 8%", "confidence interval"),
        (crashing(200), crashing(260), "max outage.heard < 30s", "the load ends 10."),
        (bursty("20s"), bursty("100ms"), "max broker cpu < 40%", "results.interval"),
        (bursty("20s"), bursty("100ms"), "max broker.cpu < 40%", "results.interval"),
        (late(100, DELAYED), late(400, DELAYED), "p95 latency < 1s", "confidence interval"),
        (late(110, FROZEN), late(400, FROZEN), "loss < 20%", "confidence interval"),
        pytest.param(
            ledger(10, 76, **SLOW_PEERS),
            ledger(40, 76, **SLOW_PEERS),
            "throughput > 65",
            "--precision",
            marks=pytest.mark.long,
        ),
    ],
    ids=[
        "burst",
        "late loss",
        "cut recovery",
        "peak",
        "peak of a row",
        "lasting delay",
        "lasting loss",
        "pipeline",
    ],
)
def test_a_verdict_that_changes_was_called_unreliable(first, second, condition, reason):
    before, after = answer(first, condition), answer(second, condition)

    assert before.is_met != after.is_met
    assert reason in before.sentences[0].partition("(unreliable: ")[2]


@pytest.mark.parametrize(
    "scenario, condition",
    [
        (backlog("60s"), "p95 work latency < 25s"),
        (full_window(20), "p95 latency < 500ms"),
        (one_camera(30), "max latency < 10s"),
    ],
    ids=["backlog", "slow growth", "one publisher"],
)
def test_a_growing_queue_fails_before_it_reaches_the_limit(scenario, condition):
    found = answer(scenario, condition)

    (check,) = found.checks[1]
    assert check.clause.holds(check.value) and found.failed and not found.judgments[1].doubt


def test_the_utilization_of_a_rate_limit_is_the_rate_over_the_limit():
    """Three periodic senders are three trials, which bound a loss only below 71 %."""
    result = il.run({**rate_limited(60, interval="500ms"), "require": "loss < 75%"})

    rows = result.load.query("kind == 'throttle' and begin_s >= 12 and time_s <= 59")
    assert rows["busy"].mean() == pytest.approx(2 / 5, rel=0.02)
    assert result.answer.sentences[0] == "Yes: the loss is 0 %, against the limit of 75 %."


def test_senders_that_wait_for_a_dead_broker_do_not_show_a_small_loss():
    crash = {"type": "crash", "node": "broker", "at": "70s"}
    healthy = devices(2, **{"devices.duration": "120s"})
    a, b = il.run(healthy), il.run({**healthy, "faults": [crash], "require": "loss < 5%"})

    note = "did not succeed, and nothing was sent after 7"
    assert "unreliable: nothing was sent after 7" in b.answer.sentences[0]
    assert any(note in warning for warning in b.answer.warnings)
    assert note in " ".join(il.compare(a, b).answer().sentences)


def test_the_verdict_names_its_overloaded_point_and_the_cause_of_the_failures(tmp_path):
    sensors = {"count": 3, "interval": "160ms", "qos": 1}
    scenario = {
        **MESSAGES,
        "mqtt.rateLimit.publishes": 5,
        "traffic": {"duration": "60s", "publishers": sensors},
        "sweep": {"mqtt.rateLimit.action": ["delay", "drop"]},
        "require": "throughput > 14 and mean latency < 10s",
    }

    found = il.sweep(scenario, out=tmp_path, jobs=1).answer

    assert "overloaded" in found.marks[1] and found.failed == [1, 2]
    assert "(action drop)" in found.failures[0] and found.bottleneck.startswith("with action ")


def test_the_loss_of_telemetry_is_the_same_number_in_a_condition():
    groups = [{"count": 20, "interval": "1s"}, {"count": 1, "name": "alarm", "interval": "5s"}]
    scenario = {**MESSAGES, "traffic": {"duration": "60s", "publishers": groups}}
    scenario["faults"] = [{"type": "link-down", "node": "*alarm", "at": "10s"}]

    result = il.run({**scenario, "require": "loss of telemetry < 1% and loss < 1%"})

    pooled, by_entry = result.answer.checks[1]
    assert pooled.value == pytest.approx((result.telemetry["outcome"] != "ok").mean())
    assert pooled.passed and not by_entry.passed


def test_a_condition_can_name_a_stage_as_it_is_printed():
    stages = "validate and commit of a < 1s and 'wait for the block' < 2s"
    stages += " and wait for the block cut of a < 2s"
    fabric = il.run({**ledger(3, 5), "require": stages})
    mqtt = il.run({**SENSORS, "traffic.duration": "5s", "require": "p95 reach the broker < 1s"})

    means = fabric.summary.set_index("quantity")["mean"]
    values = [check.value for check in fabric.answer.checks[1]]
    assert values == pytest.approx([means["a.validate"], means["a.cut"], means["a.batching"]])
    assert mqtt.answer.checks[1][0].value == pytest.approx(
        mqtt.telemetry["to_broker_s"].quantile(0.95)
    )


def test_failures_under_faults_say_what_was_missing():
    crash = {"type": "crash", "node": "orderer*", "at": "4.5s"}

    failures = " ".join(il.run(ledger(10, 5, faults=[crash])).answer.failures)

    assert "UNAVAILABLE (no orderers could successfully process transaction)" in failures
    assert "DEADLINE_EXCEEDED (waiting for the commit status)" in failures


@pytest.mark.long
def test_find_blames_the_reconnect_delay_for_a_slow_recovery():
    scenario = crashing(400)

    limit = il.find(scenario, "faults[0].duration", "max outage.heard < 20s", jobs=1, advice=True)

    assert "mqtt.reconnectDelay" in limit.cause or "mqtt.maxReconnectDelay" in limit.cause
    assert "the results are not monotonic" in limit.text


def test_a_bft_leader_that_is_back_before_an_election_ends_the_wait():
    faults = [
        {"type": "crash", "until": "1.5s"},
        {"type": "crash", "at": "8s", "duration": "0.5s"},
    ]
    result = il.run(ledger(40, 2, **{"fabric": {"OrdererType": "BFT"}, "faults": faults}))

    rows = result.summary.set_index("quantity").loc[["failover.election", "failover.resume"]]
    resumed = result.events.query("event == 'commits-resumed'")["seconds"]
    assert rows["count"].tolist() == [2, 2]
    assert rows["min"].tolist() == pytest.approx([resumed.min()] * 2, abs=1e-5)
    assert result.summary.set_index("quantity").loc["failover.lost", "count"] == 1


def test_the_utilization_of_a_round_that_is_shorter_than_its_latency_is_unreliable():
    found = answer(ledger(5, 6, **{"network.link.delay": "200ms"}), "cpu < 20%")

    assert "unreliable: no operation succeeds while it is measured" in said(found)


def test_a_steady_throughput_of_two_blocks_is_unreliable():
    found = answer(ledger(5, 6, **{"fabric.BatchTimeout": "2s"}), "steady throughput > 5.9")

    assert "unreliable: the start and the end of the run" in said(found)


def test_a_latency_in_a_saturated_wifi_cell_fails_before_it_reaches_the_limit():
    """At 6 Mbps, 802.11 carries less than the 4.8 Mbps of these payloads."""
    cell = {"nodes": "publisher*", "rate": "6Mbps"}
    publishers = {"count": 6, "interval": "100ms", "payload": "10KB"}
    scenario = {"wifi.hall": cell, "traffic": {"duration": "6s", "publishers": publishers}}

    found = answer(scenario, "p95 latency < 5s")

    (check,) = found.checks[1]
    assert check.clause.holds(check.value) and found.failed
    assert said(found).startswith("No: a queue keeps growing.")


def test_five_caught_keys_do_not_show_a_share_of_95_percent():
    scenario = {
        **MESSAGES,
        "keyVerification": {"devices": 4, "rounds": 5, "pairs": [[1, 2]], "payload": "1KB"},
        "faults": [{"type": "tamper-key", "device": 1, "target": 2}],
    }

    assert "is 47.8 to 100 %" in said(answer(scenario, "pubcheck.caught > 95%"))
    assert "unreliable" not in said(answer(scenario, "pubcheck.caught >= 100%"))


@pytest.mark.long
def test_a_closed_loop_that_fills_no_block_is_held_back_by_the_batch_timeout():
    control = {"type": "closed-loop", "opts": {"slots": 5}}
    only = {"label": "a", "operation": "CreateAsset", "txNumber": 30, "rateControl": control}
    scenario = {**MESSAGES, "fabric.orderers": 1, "workload.rounds": [only]}

    found = il.run({**scenario, "require": "throughput > 20"}, advice=True).answer

    assert "setting fabric.BatchTimeout=200ms (to relieve the block cutter of orderer1)" in said(
        found
    )


def test_find_blames_the_cause_in_the_balance_for_the_loss_of_an_outage():
    crash = {"type": "crash", "node": "broker", "at": "60s", "duration": "20s"}
    scenario = {**SENSORS, "traffic.duration": "180s", "faults": [crash]}
    limit = il.find(scenario, "faults[0].duration", "loss < 10%", tries=4, jobs=1)

    assert limit.cause.startswith("failed messages") and limit.kind == "failure"


def test_the_range_of_a_poisson_rate_covers_the_exact_interval():
    publishers = {"count": 13, "interval": "10s", "arrivals": "poisson"}
    scenario = {**MESSAGES, "traffic": {"duration": "10s", "publishers": publishers}}
    result = il.run(scenario)
    count = len(result.telemetry)
    rate = result.summary.set_index("quantity").loc["telemetry.throughput", "mean"]

    def chance_of_so_few(mean):
        return sum(math.exp(-mean) * mean**k / math.factorial(k) for k in range(count + 1))

    highest = max(n / 10 for n in range(10 * count, 1000) if chance_of_so_few(n / 10) > 0.03)
    assert "unreliable" in said(answer(scenario, f"throughput > {rate * highest / count:.3f}"))


def test_a_ledger_that_nobody_calls_has_a_report_and_its_resources(tmp_path):
    scenario = {
        "platform.providers": [{"services": "archive"}],
        "network.links": [{"nodes": "provider1", "psm": True, "sleepAfter": "28ms"}],
    }
    path = tmp_path / "idle.yaml"
    path.write_text(json.dumps(scenario))
    cli.main(["run", str(path), "--out", str(tmp_path / "idle")])
    result = il.Result(tmp_path / "idle")

    assert result.transactions.empty and (result.folder / "report.html").is_file()
    samples = result.resources.query("role == 'orderer' and measured_s > 0")
    assert result.summary.set_index("quantity").loc["orderer.cpu", "count"] == len(samples)
