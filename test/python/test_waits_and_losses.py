# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Work that waits is in load.csv, only what cannot arrive is lost, and failures have reasons."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

import iotledger as il
from iotledger._base.described import CAUSES
from iotledger._subjects import load
from iotledger._subjects.tables import Tables

TRAFFIC = {"network.fidelity": "message", "traffic.duration": "60s"}


def uses_of(result: il.Result) -> dict[str, load.Use]:
    """Return the busiest use of each kind."""
    return {use.kind: use for use in reversed(load.of_points(Tables(result.folder))[1])}


def crash(**fields: str) -> dict[str, str]:
    return {"type": "crash", "node": "broker", "at": "10s", **fields}


def test_a_fault_with_a_duration_moves_with_its_start(tmp_path: Path) -> None:
    faults = [crash(node="subscriber1", until="12s"), crash(duration="5s")]
    scenario = il.Scenario.of(
        {**TRAFFIC, "traffic.publishers.interval": "1s", "faults": faults}
        | {"sweep": {"faults[1].at": ["20s", "30s"]}}
    )

    swept = il.sweep(il.Scenario.parse(scenario.to_yaml()), out=tmp_path, jobs=1)
    fixed = il.run(scenario.set("faults[1].at", "40s"))

    for result, periods in ((swept, [[20, 25], [30, 35]]), (fixed, [[40, 45]])):
        rows = result.faults.query("node == 'broker'")
        assert rows[["begin_s", "end_s"]].values.tolist() == periods


@pytest.mark.parametrize(
    "more, error",
    [
        ({"faults": [crash(duration="5s", until="15s")]}, "either until or duration"),
        ({"faults": [crash(duration="0s")]}, "above 0s"),
        ({"faults": [crash(type="restart", duration="5s")]}, "with restart"),
        ({"faults": [crash()], "sweep": {"faults[1].at": ["1s"]}}, "an entry that this scenario"),
    ],
)
def test_wrong_times_of_faults_are_refused(more: dict[str, Any], error: str) -> None:
    with pytest.raises(il.ScenarioError, match=error):
        il.Scenario.of({**TRAFFIC, "traffic.publishers.interval": "1s", **more})


@pytest.mark.parametrize("kind", ["crash", "link-down", "freeze", "partition"])
@pytest.mark.parametrize("node", ["broker", "publisher1", "subscriber1"])
def test_nothing_is_heard_after_an_outage_that_never_ends(kind: str, node: str) -> None:
    faults = [crash(duration="2s"), crash(type=kind, node=node, at="40s")]
    result = il.run({**TRAFFIC, "traffic.publishers.interval": "1s", "faults": faults})

    heard = result.events.query("event == 'telemetry-heard'")
    assert heard["seconds"].isna().tolist() == [False, True]


@pytest.mark.parametrize("kind", ["freeze", "partition"])
@pytest.mark.parametrize("node", ["broker", "publisher1", "subscriber1"])
def test_a_freeze_and_a_partition_have_a_recovery_time(kind: str, node: str) -> None:
    faults = [crash(type=kind, node=node, until="15.3s")]
    publishers = {"count": 1, "interval": "1s"}
    result = il.run({**TRAFFIC, "traffic.publishers": publishers, "faults": faults})

    first = result.telemetry.query("sent_s >= 10 and received_s >= 15.3")["received_s"].min()
    heard = result.events.query("event == 'telemetry-heard'")
    assert heard["seconds"].tolist() == [pytest.approx(first - 15.3, abs=1e-3)]


@pytest.mark.parametrize("patience", ["60s", "3h"])
def test_a_sensor_wakes_again_after_its_last_reading(patience: str) -> None:
    result = il.run(
        {
            "network.fidelity": "message",
            "mqtt.qos": 1,
            "traffic": {"duration": "2h", "patience": patience},
            "traffic.publishers": {"count": 10, "interval": "1h", "sleep": True},
            "faults": [{"type": "link-down", "node": "publisher*", "at": "70min", "until": "2h"}],
        }
    )

    assert result.balance.groupby("outcome")["count"].sum().to_dict() == {"ok": 20}
    assert 3600 < result.telemetry["latency_s"].max() < 3700


async def source(node: Any) -> None:
    if node.now < 5:
        await node.sleep(5 - node.now)
        await node.publish("t", 1, qos=2)


async def sink(node: Any) -> None:
    await node.subscribe("t", qos=2)
    while True:
        await node.receive()


@pytest.mark.parametrize(
    "faults, cause",
    [
        ([crash(node="source1", at="5.007s", until="6s")], "in the crashed publisher"),
        (
            [
                crash(node="sink1", at="5.027s", until="6s"),
                crash(type="stop", at="5.5s", until="7s"),
            ],
            "in the crashed subscriber",
        ),
    ],
)
def test_a_message_that_no_pubrel_can_release_is_lost(faults: list[Any], cause: str) -> None:
    scenario = il.Scenario.of(
        {"mqtt.persistence": True, "devices.duration": "1min", "faults": faults},
        devices={
            "source": {"program": source, "lastingSession": True},
            "sink": {"program": sink, "lastingSession": True},
        },
    )

    rows = il.run(scenario).deliveries

    assert rows[["outcome", "cause"]].values.tolist() == [["lost", cause]]


def test_messages_wait_for_the_window_of_their_client() -> None:
    """One message per round trip of 0.2 s is half of what is offered."""
    result = il.run(
        {
            "network.fidelity": "message",
            "network.links": [{"nodes": ["publisher1"], "delay": "100ms"}],
            "mqtt": {"qos": 1, "sendMaximum": 1},
            "traffic": {"duration": "20s", "publishers": {"interval": "100ms"}},
        }
    )

    use = uses_of(result)["window"]
    assert use.name == "the in-flight window of publisher1"
    assert use.wait == pytest.approx(20 / 2, rel=0.1)


def ledger(fabric: dict[str, Any], operation: dict[str, Any], **round_: Any) -> dict[str, Any]:
    """Return a scenario with one round of one operation."""
    rounds = [{"label": "a", "operation": "put", "rateControl": {"type": "fixed-rate"}, **round_}]
    return {
        "network.fidelity": "message",
        "fabric": {"chaincode": "key-value", "organizations": ["Org1"], **fabric},
        "workload": {"operations": {"put": operation}, "rounds": rounds},
    }


def put(size: int) -> dict[str, Any]:
    return {"function": "Put", "arguments": ["k${index}", f"${{bytes:{size}}}"]}


def purging_ledger(**round_: Any) -> dict[str, Any]:
    """Return a scenario whose peer purges private data before it has committed them."""
    collection: dict[str, Any] = {"name": "c", "policy": "OR('Org1MSP.member')"}
    fabric = {
        "BatchSize": {"MaxMessageCount": 1},
        "gossip": {"pvtData": {"transientstoreMaxBlockRetention": 10}},
        "collections": [{**collection, "requiredPeerCount": 0, "maxPeerCount": 0}],
    }
    write = {"function": "PutPrivate", "arguments": ["c", "k${index}"], "transient": {"v": "x"}}
    return ledger(fabric, write, **round_)


def test_transactions_behind_missing_private_data_wait_and_are_not_lost() -> None:
    result = il.run(purging_ledger(txNumber=40, txPerTurn=40))

    assert set(result.unconfirmed["outcome"]) == {"pending"}
    use = uses_of(result)["private-data"]
    assert use.wait > 50 and use.name == "the wait for private data at peer1.org1"


def test_a_block_that_no_peer_has_is_lost_although_a_peer_is_committing() -> None:
    control = {"type": "fixed-rate", "opts": {"tps": 2}}
    scenario = purging_ledger(txNumber=60, txPerTurn=30, rateControl=control)
    scenario["faults"] = [{"type": "compromise", "node": "orderer*", "lie": "withhold", "at": "8s"}]

    rows = il.run(scenario).unconfirmed

    is_withheld = rows["endorsed_s"] > rows["endorsed_s"].min() + 8
    assert set(rows.loc[~is_withheld, "outcome"]) == {"committed", "pending"}
    assert set(rows.loc[is_withheld, "outcome"]) == {"lost"}


@pytest.mark.parametrize("rate, is_full", [(10, False), (60, True)])
def test_bft_ordering_is_full_only_above_a_block_for_each_decision(
    rate: int, is_full: bool
) -> None:
    fabric = {"OrdererType": "BFT", "BatchSize": {"MaxMessageCount": 10}}
    control = {"type": "fixed-rate", "opts": {"tps": rate}}
    scenario = ledger(fabric, put(10), txDuration=5, rateControl=control)

    result = il.run({**scenario, "network.links": [{"nodes": ["orderer*"], "delay": "40ms"}]})

    use = uses_of(result)["consensus"]
    decision = 3 * 2 * 0.04  # [s] three phases, each over two links
    assert use.busy == pytest.approx(min(rate * decision / 10, 1), rel=0.25)
    assert (use.busy >= load.FULL, use.wait > 1) == (is_full, is_full)


@pytest.mark.parametrize(
    "fabric, key",
    [
        (
            {"OrdererType": "BFT", "SmartBFT": {"RequestMaxBytes": 10240}},
            "SmartBFT.RequestMaxBytes",
        ),
        (
            {
                "OrdererType": "BFT",
                "BatchSize": {"AbsoluteMaxBytes": "60KB", "PreferredMaxBytes": "10KB"},
            },
            "BatchSize.AbsoluteMaxBytes",
        ),
        ({"limits": {"gatewayService": 1}}, "limits.gatewayService"),
    ],
)
def test_a_refusal_names_the_key_to_change(fabric: dict[str, Any], key: str) -> None:
    turn = 3 if "limits" in fabric else 1
    result = il.run(ledger(fabric, put(50_000), txNumber=3, txPerTurn=turn))

    codes = Tables(result.folder).events.query("event == 'failed'")["cause_code"]
    assert {CAUSES[code]["key"] for code in codes} == {f"fabric.{key}"}


def test_statuses_with_the_same_reason_are_one_cause(tmp_path: Path) -> None:
    """A query of a missing asset ends as UNKNOWN, and a transfer of one as ABORTED."""
    operations = {"ReadAsset": 2, "TransferAsset": 1}
    rate = {"type": "fixed-rate"}
    rounds = [{"label": "missing", "txNumber": 30, "rateControl": rate, "operations": operations}]

    result = il.run(il.Scenario.of({"fabric": {}, "workload.rounds": rounds}), out=tmp_path)

    assert set(result.transactions["code"]) == {"UNKNOWN", "ABORTED"}
    assert "none of 30 transactions succeeded: 30 chaincode error" in str(result.answer)
    assert "30 transactions of missing: chaincode error" in str(result.answer)


async def publish_in_vain(node):
    await node.sleep(5)
    await node.publish("t", b"x", qos=1)


def test_a_message_that_is_still_under_way_has_taken_energy() -> None:
    result = il.run(
        {
            "devices": {"duration": "6s", "meter": {"program": publish_in_vain}},
            "hosts.meter.profile": "esp32",
            "faults": [crash(at="4s")],
            "timeLimit": "8s",
        }
    )

    means = result.summary.set_index("quantity")["mean"]
    assert result.publishes["outcome"].tolist() == ["unfinished"]
    assert means["energy.meter.message"] == pytest.approx(means["energy.meter"])
