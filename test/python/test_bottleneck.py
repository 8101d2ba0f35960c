# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An answer names why operations fail, and the key that further runs have shown to help."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

import iotledger as il
import planted_bottlenecks

pytestmark = pytest.mark.usefixtures("one_fork_server")

MESSAGES = {"network.fidelity": "message"}


def a_round(label: str, count: int, rate: float, **more: Any) -> dict[str, Any]:
    control = {"type": "fixed-rate", "opts": {"tps": rate}}
    return {"label": label, "operation": label, "txNumber": count, "rateControl": control, **more}


def sender(count: int, interval: str, qos: int = 0, **more: Any) -> dict[str, Any]:
    publishers = {"count": count, "interval": interval, "qos": qos, "payload": "100B"}
    traffic = {"duration": "10s", "publishers": publishers, "subscribers": {"qos": qos}}
    return {**MESSAGES, "traffic": traffic, **more}


@pytest.mark.long
def test_bft_ordering_and_the_limit_that_rejects_are_named() -> None:
    """A block of 2 needs three trips of 100 ms, so fewer than 10 of the 40 per second pass."""
    scenario = {
        **MESSAGES,
        "network.link.delay": "50ms",
        "fabric": {"OrdererType": "BFT", "organizations": 1, "BatchSize": {"MaxMessageCount": 2}},
        "fabric.limits.gatewayService": 50,
        "workload": {"rounds": [a_round("create", 160, 40, operation="CreateAsset")]},
    }

    result = il.run(scenario, advice=True)

    rejected = (result.transactions["code"] == "UNKNOWN").sum()
    assert result.answer.failures[0].startswith(
        f"{rejected} transactions of create: rejected by the gateway's limit of 50 calls "
        "(fabric.limits.gatewayService)"
    )
    helping = [tried.settings for tried in result.answer.advice.experiments if tried.helps]
    assert {"fabric.BatchSize.MaxMessageCount": "4"} in helping


def test_a_request_that_is_too_large_is_no_lost_quorum() -> None:
    big = {"function": "Put", "arguments": ["k${index}", "${bytes:25000}"]}
    scenario = {
        **MESSAGES,
        "fabric": {"OrdererType": "BFT", "chaincode": "key-value"},
        "fabric.SmartBFT.RequestMaxBytes": 10240,
        "workload": {"operations": {"big": big}, "rounds": [a_round("big", 3, 2)]},
    }

    answer = il.run(scenario).answer

    for text in (answer.sentences[0], answer.failures[0]):
        assert "size limit" in text and "fabric.SmartBFT.RequestMaxBytes" in text
    assert "quorum" not in str(answer)


@pytest.mark.long
def test_a_wait_for_private_data_is_named() -> None:
    write = {"function": "PutPrivate", "arguments": ["c", "k${index}"], "transient": {"v": "x"}}
    collection = {"name": "c", "policy": "OR('Org1MSP.member')"}
    scenario = {
        **MESSAGES,
        "fabric": {
            "chaincode": "key-value",
            "organizations": ["Org1"],
            "BatchSize": {"MaxMessageCount": 1},
            "gossip": {"pvtData": {"transientstoreMaxBlockRetention": 10}},
            "collections": [{**collection, "requiredPeerCount": 0, "maxPeerCount": 0}],
        },
        "workload": {
            "operations": {"write": write},
            "rounds": [a_round("write", 40, 10, txPerTurn=40)],
        },
    }

    answer = il.run(scenario, advice=True).answer

    assert "the wait for private data at peer1.org1 is 100 % busy" in " ".join(answer.warnings)
    assert answer.advice.key == "fabric.gossip.pvtData.pullRetryThreshold"
    assert "(to relieve the wait for private data at peer1.org1)" in answer.bottleneck


def test_the_keys_with_most_conflicts_are_named() -> None:
    operations = {
        "create": {"function": "CreateAsset", "arguments": ["user${index}", "red", "1", "me", "1"]},
        "move": {"function": "TransferAsset", "arguments": ["user${random:5}", "owner${index}"]},
    }
    rounds = [a_round("create", 5, 20), a_round("move", 50, 50)]
    workload = {"operations": operations, "rounds": rounds}

    result = il.run({**MESSAGES, "fabric": {"organizations": 1}, "workload": workload})

    (note,) = (note for note in result.answer.warnings if "read conflicts" in note)
    counts = result.conflicts["key"].value_counts()
    named = re.findall(r'"(\w+)"', note)
    assert len(counts) == 5 and [counts[key] for key in named] == list(counts)


def test_a_busy_run_without_a_problem_is_not_sent_to_the_advice() -> None:
    scenario = sender(7, "100ms", **{"hosts.broker.cores": 4, "mqtt.packetCost": "10ms"})

    answer = il.run(scenario).answer

    assert answer.is_near_limit and not answer.overloaded
    assert answer.bottleneck.endswith("utilization)")


def test_without_further_runs_there_are_only_facts() -> None:
    scenario = sender(12, "100ms", **{"hosts.broker.cores": 4, "mqtt.packetCost": "10ms"})

    answer = il.run(scenario).answer

    assert answer.advice is None and answer.to_dict()["advice"] is None
    assert re.fullmatch(
        r"\d+ % of the latency is in the stage 'in the broker', and the busiest resource is a "
        r"thread of broker \(100 % utilization\)\. To see which key helps, use run --advice",
        answer.bottleneck,
    )


@pytest.mark.long
def test_a_queue_that_overflows_during_an_outage_has_its_key() -> None:
    mqtt = {"bridgedBrokers": 2, "maxQueuedMessages": 20, "maxInflightMessages": 5}
    scenario = sender(10, "200ms", 1, mqtt=mqtt)
    scenario["faults"] = [{"type": "link-down", "node": "broker", "at": "2s", "until": "8s"}]

    result = il.run({**scenario, "require": "loss < 1%"}, advice=True)

    advice = result.answer.advice
    assert advice.key == "mqtt.maxQueuedMessages"
    tenfold, twice, *_ = advice.experiments
    saved = (advice.baseline.value - twice.measured.value) * len(result.telemetry)
    assert saved == pytest.approx(20, abs=1) and tenfold.measured.passed


@pytest.mark.long
def test_a_full_window_has_its_key() -> None:
    """5 messages in a round trip of 100 ms are 50 of the 100 per second."""
    scenario = sender(1, "10ms", 1, **{"network.link.delay": "50ms", "mqtt.sendMaximum": 5})
    scenario["mqtt.noDelay"] = True  # Nagle's algorithm would add round trips

    text = il.run(scenario, advice=True).answer.bottleneck

    assert text.startswith(
        "doubling mqtt.sendMaximum (to relieve the in-flight window of publisher1)"
    )


@pytest.mark.long
def test_a_duty_cycle_is_relieved_at_the_overloaded_point() -> None:
    """A duty cycle of 1 % of 1 Mbps carries 7 messages of 175 B per second."""
    scenario = sender(1, "100ms", **{"network.link.rate": "1Mbps", "mqtt.keepAlive": "0s"})
    scenario["mqtt.noDelay"] = True  # or messages would share headers
    scenario["network.links"] = [{"nodes": "publisher1", "duty": 0.01}]
    scenario["sweep"] = {"traffic.publishers.interval": ["1s", "100ms"], "repetitions": 2}

    answer = il.sweep(scenario, jobs=1, advice=True).answer

    assert answer.bottleneck.startswith("with interval 100ms, doubling network.links[0].duty")
    assert ", without overload" in answer.bottleneck


def test_only_the_fields_say_that_nothing_is_near_its_limit(tmp_path: Path) -> None:
    far_away = {
        "network.links": [{"nodes": "subscriber1", "delay": "5ms"}],
        "mqtt.packetCost": "1ms",
    }

    answer = il.run(sender(2, "1s", **far_away), out=tmp_path).answer

    assert "bottleneck" not in str(answer) and not answer.is_near_limit
    assert answer.to_dict()["bottleneck"].startswith("none; the busiest resource is")


def queue_at_a_link(duration: str, **more: Any) -> dict[str, Any]:
    publishers = {"count": 1, "arrivals": "poisson", "interval": "50ms", "payload": "1000B"}
    return {
        "network": {"fidelity": "message", "link": {"rate": "200kbps", "delay": "1ms"}},
        "mqtt": {"qos": 0, "noDelay": True},  # so that all wait in the link's queue
        "traffic": {"duration": duration, "publishers": publishers},
        **more,
    }


@pytest.mark.long
def test_a_link_that_is_not_saturated_is_named_for_its_queue() -> None:
    result = il.run(queue_at_a_link("10min", require="mean latency < 100ms"), advice=True)

    assert result.answer.advice.key == "network.link.rate"
    # A message that does not wait has the minimum latency.
    latencies = result.telemetry["latency_s"]
    rows = result.waits.query("kind == 'sending' and role == 'publisher'")
    assert rows["waited_s"].sum() == pytest.approx((latencies - latencies.min()).sum(), rel=0.02)


@pytest.mark.long
def test_run_and_find_name_the_same_bottleneck() -> None:
    condition = "mean latency < 100ms"

    advice = il.run(queue_at_a_link("1min", require=condition), advice=True).answer.advice
    limit = il.find(queue_at_a_link("1min"), "publishers.interval", condition, tries=1, advice=True)

    assert limit.kind == "link" and limit.cause.endswith(f"; see {advice.key}")


@pytest.mark.long
@pytest.mark.parametrize(
    "kind, role, keys",
    [
        ("sending", "publisher", {"network.link.rate": "400kbps"}),
        ("sending", "publisher", {"network.link.rate": "400kbps", "network.fidelity": "packet"}),
        ("inbox", "broker", {"network.link.rate": "1Gbps", "mqtt.packetCost": "22ms"}),
    ],
)
def test_waits_are_those_of_an_m_d_1_queue(kind: str, role: str, keys: dict[str, str]) -> None:
    """Pollaczek-Khinchine: the mean wait is rho * S / (2 * (1 - rho)), here with S = 22 ms."""
    waits = il.run(queue_at_a_link("5min", **keys)).waits

    rows = waits[(waits["kind"] == kind) & (waits["role"] == role)]
    expected = 0.44 * 0.022 / (2 * (1 - 0.44))
    assert rows["waited_s"].sum() / rows["arrivals"].sum() == pytest.approx(expected, rel=0.1)


@pytest.mark.long
def test_the_peers_are_named_although_an_orderer_is_busier() -> None:
    """Twice the speed lowers the p95 of 922 ms to 300 ms at the peers, and 837 ms at orderers."""
    control = {"type": "poisson", "opts": {"tps": 120}}
    write = {"label": "write", "operation": "CreateAsset", "txDuration": 8, "rateControl": control}
    scenario = {
        **MESSAGES,
        "fabric": {"organizations": 2, "orderers": 3, "BatchTimeout": "250ms"},
        "fabric.BatchSize.MaxMessageCount": 1,
        "hosts.peer.cores": 2,
        "workload": {"rounds": [write]},
    }

    assert il.run(scenario, advice=True).answer.advice.key == "hosts.peer.speed"


@pytest.mark.long
def test_the_key_is_that_of_the_entry_that_sets_the_rate() -> None:
    links = [{"nodes": "publisher1", "rate": "190kbps"}, {"nodes": "publisher1", "delay": "2ms"}]

    answer = il.run(queue_at_a_link("20s", **{"network.links": links}), advice=True).answer

    assert answer.advice.key == "network.links[0].rate"


@pytest.mark.long
@pytest.mark.parametrize(
    "fault, keys",
    # With the default sockets, half the delay moves a retransmission to just after the outage.
    [("freeze", {}), ("link-down", {"mqtt.noDelay": True, "network.tcp.quickAck": False})],
)
def test_the_wait_for_the_end_of_a_fault_is_no_bottleneck(fault: str, keys: dict) -> None:
    faults = [{"type": fault, "node": "broker", "at": "3s", "until": "7s"}]

    answer = il.run(sender(2, "50ms", 1, faults=faults, **keys), advice=True).answer

    # The messages wait in the window, but a wider one does not shorten the fault.
    assert answer.advice.key in (None, "network.link.delay")
    values = [tried.measured.value for tried in answer.advice.experiments]
    assert values == pytest.approx([answer.advice.baseline.value] * 4, rel=0.1)
    if not answer.advice.key:
        assert answer.bottleneck.startswith("no key that was tried helps")
        assert all(tried.key in answer.bottleneck for tried in answer.advice.experiments)


@pytest.mark.long
def test_a_result_without_waits_has_the_same_facts(tmp_path: Path) -> None:
    result = il.run(sender(12, "100ms", **{"mqtt.packetCost": "10ms"}), out=tmp_path)
    text = result.answer.bottleneck
    for table in tmp_path.glob("**/waits.*"):
        table.unlink()
    manifest = json.loads((tmp_path / "manifest.json").read_text(encoding="utf-8"))
    del manifest["files"]["waits.csv"]
    (tmp_path / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")

    assert il.Result(tmp_path).answer.bottleneck == text and "the CPU of broker (100 %" in text


@pytest.mark.long
def test_following_the_advice_gains_nearly_as_much_as_the_best_key() -> None:
    assert planted_bottlenecks.count_good_advice(seed=1, scenarios=12) == 12


@pytest.mark.long
@pytest.mark.parametrize("cause", range(len(planted_bottlenecks.CAUSES)))
def test_the_advice_finds_a_planted_cause_that_is_no_resource(cause: int) -> None:
    number = planted_bottlenecks.WITH_RESOURCES + cause

    assert planted_bottlenecks.rate_advice(1, number) >= planted_bottlenecks.GOOD


@pytest.mark.long
def test_no_wait_limits_the_throughput_of_a_load_that_gets_through():
    traffic = {"duration": "5s", "publishers": {"interval": "100ms", "payload": "1000B"}}

    result = il.run(
        {"network.link.rate": "5Mbps", "traffic": traffic, "require": "throughput > 99"},
        advice=True,
    )

    assert result.answer.failed and result.answer.advice.key is None


@pytest.mark.long
def test_a_short_queue_of_a_link_that_drops_packets_is_named():
    publishers = {"count": 20, "interval": "2s", "payload": "10KB"}
    scenario = {
        "network.trunk.rate": "10Mbps",
        "traffic": {"duration": "10s", "publishers": publishers},
    }

    short = il.run({**scenario, "network.trunk.queue": 5}, advice=True)
    ample = il.run({**scenario, "network.trunk.queue": 1000})

    assert "network.trunk.queue" in short.answer.bottleneck and short.answer.advice.key
    assert short.telemetry["latency_s"].mean() > ample.telemetry["latency_s"].mean()
