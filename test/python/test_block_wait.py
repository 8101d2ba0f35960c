# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The wait for a block starts when the orderer queues the transaction."""

import pandas as pd
import pytest

import iotledger as il

SCENARIO = """
network: { fidelity: message, link: { delay: 25ms } }
fabric: { organizations: 1, orderers: 1, BatchSize: { MaxMessageCount: 10 } }
workload:
  clients: 1
  rounds:
    - label: create
      operation: CreateAsset
      txNumber: 200
      rateControl: { type: fixed-rate, opts: { tps: 20 } }
"""
DELAY = 0.025  # [s]
WAIT = 4.5 / 20  # [s] for 0 to 9 further transactions
STAGES = ("endorse", "to-orderer", "batching", "agreement", "validation")
RAFT: dict[str, object] = {"fabric.orderers": 3}
BFT = {
    "fabric.orderers": 4,
    "fabric.OrdererType": "BFT",
    "fabric.SmartBFT.RequestBatchMaxInterval": "1s",
}


def run(settings: dict[str, object]) -> il.Result:
    scenario = il.Scenario.parse(SCENARIO)
    for key, value in settings.items():
        scenario.set(key, value)
    return il.run(scenario)


def join_blocks(result: il.Result) -> pd.DataFrame:
    return result.transactions.merge(result.blocks, left_on="block", right_on="number")


@pytest.mark.parametrize(
    "settings",
    [
        {"network.link.delay": "10us"},
        {"network.link.delay": "5ms"},
        {},
        {"network.fidelity": "packet"},
        {"fabric.OrdererType": "solo"},
        {"workload.sdk": "fabric-network"},
        RAFT,
        BFT,
    ],
    ids=str,
)
def test_a_transaction_waits_for_the_rest_of_its_block(settings: dict[str, object]) -> None:
    mean = run(settings).summary.set_index("quantity")["mean"]

    assert mean["create.batching"] == pytest.approx(WAIT, rel=0.05)
    assert sum(mean[f"create.{stage}"] for stage in STAGES) == pytest.approx(mean["create.latency"])


def test_the_answer_has_the_new_stage_and_the_released_one_keeps_its_start() -> None:
    result = run({"answer": ["slowest stage"]})

    rows = join_blocks(result)
    after_acknowledgment = (rows["cut_s"] - rows["ordered_s"]).clip(lower=0).mean()
    mean = result.summary.set_index("quantity")["mean"]
    assert mean["create.cut"] == pytest.approx(after_acknowledgment)
    assert after_acknowledgment < WAIT - 2 * DELAY
    assert "wait for the block cut" in " ".join(str(result.answer).split())


@pytest.mark.long
@pytest.mark.parametrize("ordering", [RAFT, BFT], ids=["Raft", "BFT"])
def test_the_time_is_that_of_the_leader_whose_block_counts(ordering: dict[str, object]) -> None:
    crash = {"type": "crash", "node": "leader", "at": "2.2s"}

    result = run({**ordering, "workload.rounds[0].txNumber": 400, "faults": [crash]})

    rows = join_blocks(result)
    elected = result.events.query("event == 'leader-elected'")["time_s"].max()
    assert (rows["cut_s"] < elected).any() and (rows["cut_s"] > elected).any()
    assert rows["queued_s"].between(rows["endorsed_s"] + 2 * DELAY, rows["cut_s"]).all()
    # A BFT follower has the requests in its pool before it leads. A Raft leader starts empty.
    is_inherited = (rows["queued_s"] < elected) & (rows["cut_s"] > elected)
    assert is_inherited.any() == (ordering is BFT)


@pytest.mark.parametrize("pause", [0.1, 1.0], ids=["same-block", "next-block"])
def test_of_a_resubmitted_transaction_the_first_copy_counts(pause: float) -> None:
    async def writer(node: il.Node) -> None:
        transaction = await node.endorse("CreateAsset", "asset", "blue", 5, "owner", 300)
        first = node.submit(transaction)
        await node.sleep(pause)
        await node.submit(transaction)
        await first

    result = il.run(
        {
            "network": {"fidelity": "message", "link": {"delay": "25ms"}},
            "fabric": {"organizations": 1, "orderers": 1, "BatchTimeout": "950ms"},
            "devices": {"duration": "10s", "writer": {"program": writer, "organization": "Org1"}},
        }
    )

    rows = join_blocks(result)
    assert list(rows["cut_s"] - rows["queued_s"]) == pytest.approx([0.95], abs=0.001)
