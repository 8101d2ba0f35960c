# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Block-cutting rules of one's own, and the warning of a swept key that has no effect."""

import re

import pandas as pd
import pytest

import iotledger as il
from test_examples import run as run_example


def ledger(rate="poisson", **fabric):
    only_round = {
        "label": "create",
        "operation": "CreateAsset",
        "txNumber": 60,
        "rateControl": {"type": rate, "opts": {"tps": 20}},
    }
    return {
        "network": {"fidelity": "message"},
        "crypto": {"execution": "modelled"},
        "fabric": fabric,
        "workload": {"rounds": [only_round]},
    }


def of_workload(result):
    return result.blocks[result.blocks["number"].isin(result.transactions["block"])]


def as_fabric(batch):
    """Hyperledger Fabric v2.4.3, orderer/common/blockcutter/blockcutter.go."""
    count = len(batch.envelopes)
    if batch.expired:
        return il.Cut("timeout")
    if batch.bytes > batch.preferred_max_bytes:
        return il.Cut("bytes", count - 1) if count > 1 else il.Cut("oversize")
    return il.Cut("count") if count >= batch.max_message_count else None


def every(batch, count=5):
    return il.Cut("enough") if len(batch.envelopes) == count else None


@pytest.mark.parametrize("orderer_type", ["etcdraft", "solo"])
@pytest.mark.parametrize("limits", [{"MaxMessageCount": 7}, {"PreferredMaxBytes": "20KB"}], ids=str)
def test_fabrics_rule_in_python_cuts_the_same_blocks(orderer_type, limits):
    keys = {"OrdererType": orderer_type, "BatchTimeout": "300ms", "BatchSize": limits}

    built_in, plug_in = (il.run(ledger(**keys, **rule)) for rule in ({}, {"cutRule": as_fabric}))

    assert of_workload(built_in)["reason"].nunique() == 2
    pd.testing.assert_frame_equal(plug_in.blocks, built_in.blocks)
    pd.testing.assert_frame_equal(plug_in.transactions, built_in.transactions)


def test_a_rule_sees_the_envelopes_and_the_blocks_that_the_tables_have():
    seen = []

    def watching(batch, node):
        ages = [envelope.age for envelope in batch.envelopes]
        seen.append((batch, ages, node.name))
        return every(batch)

    result = il.run(ledger("fixed-rate", cutRule=watching))

    batch, ages, orderer = seen[-1]
    assert ages == [batch.now - envelope.arrived for envelope in batch.envelopes]
    assert ages == sorted(ages, reverse=True) and ages[-1] == 0
    assert ages[0] == pytest.approx(4 / 20, abs=0.04)  # some take a detour through a follower
    assert batch.bytes == sum(envelope.size for envelope in batch.envelopes)
    sizes = result.transactions["envelope_bytes"]
    assert batch.bytes == pytest.approx(5 * sizes.mean(), rel=0.01)
    assert batch.now == pytest.approx(result.blocks["cut_s"].iloc[-1])
    assert (batch.max_message_count, batch.batch_timeout) == (500, 2)
    earlier = result.blocks.iloc[-len(batch.blocks) - 1 : -1]
    assert [block.cut for block in batch.blocks] == pytest.approx(list(earlier["cut_s"]))
    assert [block.reason for block in batch.blocks] == list(earlier["reason"])
    assert [block.transactions for block in batch.blocks] == list(earlier["transactions"])
    assert re.fullmatch("orderer[123]", orderer)


def test_a_timer_cuts_that_long_after_it_was_set():
    waits = []

    def timed(batch):
        if batch.expired:
            waits.append(batch.envelopes[0].age)
        return "120ms" if len(batch.envelopes) == 1 and not batch.expired else None

    result = il.run(ledger("fixed-rate", cutRule=timed))

    assert set(of_workload(result)["reason"]) == {"timer"}
    assert len(waits) == len(result.blocks.query("reason == 'timer'"))
    assert waits == pytest.approx([0.12] * len(waits), abs=1e-3)  # the orderer may be busy


def test_a_new_leader_applies_the_rule_and_nothing_is_committed_twice():
    scenario = ledger(cutRule=every)
    scenario["workload"]["rounds"][0]["txNumber"] = 400
    scenario["faults"] = [{"type": "crash", "node": "leader", "at": "3s"}]

    result = il.run(scenario)

    blocks = of_workload(result)
    elected = result.events.query("event == 'leader-elected'")["time_s"].max()
    assert (blocks.loc[blocks["cut_s"] > elected, "reason"] == "enough").sum() > 10
    assert blocks["transactions"].max() == 5
    assert blocks["transactions"].sum() == (result.transactions["code"] == "VALID").sum()


def test_a_rule_in_a_file_is_swept_against_fabrics_and_the_report_has_its_reason(tmp_path):
    (tmp_path / "rules.py").write_text(
        "import iotledger as il\n\n"
        "def every(batch, count):\n"
        "    return il.Cut('enough') if len(batch.envelopes) == count else None\n"
    )
    scenario = il.Scenario.of(ledger(cutRuleParameters={"count": 4}))
    rules = ["fabric", f"{tmp_path}/rules.py:every"]

    study = il.sweep(scenario, {"fabric.cutRule": rules}, out=tmp_path / "study", jobs=1)

    blocks = study.blocks[study.blocks["reason"] == "enough"]
    assert list(blocks["transactions"]) == [4] * 15 and set(blocks["point"]) == {2}
    latencies = study.transactions.groupby("point")["latency_s"].mean()
    assert latencies[2] < latencies[1] / 4
    assert "enough" in (study.folder / "report.html").read_text(encoding="utf-8")


def test_a_trace_names_the_wait_for_the_rule():
    scenario = il.Scenario.of(ledger(cutRule=every))
    result = il.run(scenario)

    spans = il.trace(result, "transactions:0", scenario=scenario).spans

    assert "wait for the cutting rule" in set(spans["name"])


@pytest.mark.parametrize(
    ("answer", "expected"),
    [
        (lambda: True, "expected il.Cut"),
        (lambda: "full", "expected il.Cut"),
        (lambda: float("nan"), "expected a time"),
        (lambda: il.Cut("config"), "expected a reason"),
        (lambda: il.Cut("=1+1"), "expected a reason"),
        (lambda: il.Cut("few", 0), "expected a whole number"),
    ],
)
def test_a_wrong_answer_ends_the_run_with_what_was_expected(answer, expected):
    with pytest.raises((TypeError, ValueError), match=expected) as failure:
        il.run(ledger(cutRule=lambda batch: answer()))

    assert "in the cutting rule of orderer" in failure.value.__notes__[0]


def test_a_rule_that_never_cuts_is_named_in_the_error():
    with pytest.raises(il.RunError, match="fabric.cutRule"):
        il.run(ledger(cutRule=lambda batch: "1s"))


def test_a_swept_parameter_is_warned_of_where_there_is_no_rule_to_take_it():
    sweep = {"fabric.cutRule": ["fabric", every], "fabric.cutRuleParameters.count": [2, 3]}

    (warning,) = il.Scenario.of({**ledger(), "sweep": sweep}).diagnostics

    assert warning.key == "sweep.fabric.cutRuleParameters.count"
    assert warning.reason == "at some points, no effect without a plug-in"


def test_bft_has_no_use_for_a_rule():
    (warning,) = il.Scenario.of(ledger(OrdererType="BFT", cutRule=every)).diagnostics

    assert (warning.key, warning.code) == ("fabric.cutRule", il.Code.NO_EFFECT)


@pytest.mark.parametrize(
    ("scenario", "key", "reason"),
    [
        (
            {**ledger(OrdererType="BFT"), "sweep": {"fabric.BatchTimeout": ["1s", "2s"]}},
            "fabric.BatchTimeout",
            "^no effect with BFT.*RequestBatchMaxInterval",
        ),
        (
            {
                **ledger(version="3.1", orderers=4),
                "sweep": {
                    "fabric.OrdererType": ["etcdraft", "BFT"],
                    "fabric.BatchTimeout": ["1s", "2s"],
                },
            },
            "fabric.BatchTimeout",
            "^at some points, no effect with BFT.*RequestBatchMaxInterval",
        ),
        (
            {
                "keyVerification": {},
                "sweep": {
                    "keyVerification.verification.type": ["quorum", "digest"],
                    "keyVerification.verification.witnesses": [1, 2],
                },
            },
            "keyVerification.verification.witnesses",
            "^at some points, no effect without keyVerification.verification.type: quorum",
        ),
    ],
)
def test_a_swept_key_without_effect_is_warned_of(scenario, key, reason):
    (warning,) = il.Scenario.of(scenario).diagnostics

    assert warning.key == f"sweep.{key}" and re.search(reason, warning.reason)


@pytest.mark.long
def test_a_rule_in_cpp_cuts_a_burst_after_its_pause(tmp_path):
    run_example("own-cut-rule", f"--out={tmp_path}")

    plug_in, built_in = (
        pd.read_csv(tmp_path / rule / "transactions.csv") for rule in ("after-pause", "fabric")
    )
    assert set(plug_in["code"]) == set(built_in["code"]) == {"VALID"}
    assert plug_in["latency_s"].max() < 0.5 < 1.5 < built_in["latency_s"].min()
    assert pd.read_csv(tmp_path / "after-pause" / "blocks.csv")["reason"].iloc[-1] == "pause"
