# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What results say of an ordering service under faults and lies, checked against the raw tables."""

import math
import re
from pathlib import Path

import iotledger as il
import pandas as pd
import pytest
from iotledger._results import summary
from iotledger._subjects import lies, ordering, pauses
from iotledger._subjects.tables import Tables

ROOT = Path(__file__).resolve().parents[2]
BEGIN, END = 3, 33  # [s] of every fault


def simulate(folder, faults, seconds=40, fabric=(), **workload):
    rounds = [{"label": "create", "operation": "CreateAsset", "txDuration": seconds,
               "rateControl": {"type": "fixed-rate", "opts": {"tps": 2}}}]
    return il.run({"network": {"fidelity": "message"},
                   "fabric": {"version": "3.1", "orderers": 4, **(fabric or {"BatchTimeout": "200ms"})},
                   "workload": {"rounds": rounds, **workload},
                   "faults": [{"at": f"{BEGIN}s", "until": f"{END}s", **fault} for fault in faults]}, out=folder)


def means(result):
    found = summary.summarise(Tables(result.folder)).set_index("quantity")["mean"]
    return {name: found[f"ordering.{name}"] for name in ordering.UNITS}


def lie_of(result):
    (lie,) = lies.of_run(Tables(result.folder), 1, 1)
    return lie


def count_ordered(result):
    """The transactions in committed blocks, after the configuration and the chaincode's definition."""
    return result.blocks.query("number > 1 and first_commit_s > 0")["transactions"].sum()


def longest(blocks, failed=()):
    """@param blocks when each was agreed on, and when its first transaction was endorsed"""
    return pauses.longest(pd.DataFrame(blocks, columns=["agreed_s", "begin"]),
                          pd.DataFrame(failed, columns=["endorsed_s", "end_s", "outcome"]))


def test_idle_time_is_no_pause():
    assert longest([(1, math.inf), (12, 10), (101, 100)]) == (2, False)
    assert longest([(1, math.inf)]) is None


def test_a_backlog_waits_from_the_previous_block():
    assert longest([(2, 1), (9, 1.5), (10, 1.6)]) == (7, False)


def test_refused_transactions_prolong_a_pause_but_the_idle_time_after_them_does_not():
    refused = [(10, 10.1, "refused"), (14.9, 15, "refused")]

    assert longest([(2, 1), (16, 15)], refused) == (6, False)
    assert longest([(2, 1), (101, 100)], refused) == (6, False)


def test_a_lost_transaction_does_not_wait_beyond_the_next_block():
    assert longest([(2, 1), (4, 3)], [(2.5, 60, "lost")]) == (1.5, False)


def test_a_pause_that_never_ends_counts_until_the_last_client_gave_up():
    assert longest([(2, 1)], [(5, 15, "lost"), (20, 30, "lost")]) == (25, True)
    assert longest([(2, 1), (3, 2), (50, 3)], [(60, 70, "lost")]) == (47, True)


def test_the_end_of_the_run_is_no_halt_unless_the_wait_was_unusually_long():
    assert longest([(3, 1), (4, 3.9), (5, 4.9)], [(6, 7, "pending")]) == (2, False)
    assert longest([(3, 1)], [(6, 60, "pending")]) == (54, True)


def test_a_run_without_faults_has_no_further_table(tmp_path):
    simulate(tmp_path, [], 2)

    assert not (tmp_path / "unconfirmed.csv").exists()


def test_raft_loses_what_a_lying_leader_acknowledges(tmp_path):
    result = simulate(tmp_path, [{"type": "compromise", "node": "leader", "lie": "omit"}])

    rows, found = result.transactions, means(result)
    assert found["lost"] == rows["ordered_s"].count() - count_ordered(result) == pytest.approx(2 * (END - BEGIN), abs=1)
    assert set(result.unconfirmed["id"]) == set(rows.loc[rows["code"] != "VALID", "id"])
    first = result.unconfirmed["endorsed_s"].min()
    assert found["pause"] == pytest.approx(result.blocks.query(f"agreed_s > {first}")["agreed_s"].min() - first)
    assert (found["halted"], found["misreported"], found["forked"]) == (0, 0, 0)
    assert lie_of(result).verdict == f"{found['lost']:.0f} transactions lost"


def test_a_timeout_is_no_loss_if_the_block_arrives_later(tmp_path):
    result = simulate(tmp_path, [{"type": "compromise", "node": "orderer*", "lie": "withhold"}],
                      timeouts={"commitStatus": "10s"})

    assert len(result.unconfirmed) > 30 and set(result.unconfirmed["validation"]) == {"VALID"}
    assert count_ordered(result) == len(result.transactions)
    assert means(result)["lost"] == 0 and means(result)["pause"] < 0.3  # the orderers went on
    assert lie_of(result).delay == pytest.approx(10, abs=0.5)
    assert lie_of(result).unconfirmed == len(result.unconfirmed)


def test_a_ledger_without_a_quorum_is_said_to_have_halted(tmp_path, capsys):
    result = simulate(tmp_path, [{"type": "partition", "node": ["orderer1", "orderer2"], "until": "1h"}], 20)

    rows = result.unconfirmed
    assert means(result)["halted"] == 1
    assert means(result)["pause"] == pytest.approx(rows["end_s"].max() - rows["endorsed_s"].min())
    assert any("ordering never resumed" in warning for warning in result.answer.warnings)
    ordering.Ordering().print_summary(Tables(tmp_path), None)
    assert "never ended" in capsys.readouterr().out


def test_an_equivocating_raft_leader_forks_the_ledger(tmp_path):
    result = simulate(tmp_path, [{"type": "compromise", "node": "leader", "lie": "equivocate"}], 6)

    liar, forks = (result.events[result.events["event"] == name] for name in ("compromise", "fork"))
    assert len(forks) == (result.blocks["cut_s"] > liar["time_s"].iloc[0]).sum() > 0
    assert not set(liar["node"]) & {*forks["node"], *forks["peer"]}
    assert means(result)["forked"] == 1 and lie_of(result).verdict.startswith("fork")


def test_a_partition_survives_the_resolved_scenario():
    scenario = il.Scenario.load(ROOT / "scenarios" / "fabric-quickstart.yaml")
    text = scenario.set("faults", [{"type": "partition", "node": "orderer*", "at": "1s"}]).to_yaml()

    assert il.Scenario.parse(text).to_yaml() == text and text.count("type: partition") == 1


@pytest.mark.long
def test_the_table_of_the_manual_is_what_the_scenario_gives(tmp_path):
    page = (ROOT / "doc" / "bft.rst").read_text(encoding="utf-8")
    rows = re.findall(r"^(?:the leader|a site)\D+?  (\d+)\D+(\d+) +([\d.]+) +([\d.]+)$", page, re.MULTILINE)

    found = il.sweep(ROOT / "scenarios" / "bft-faults.yaml", out=tmp_path).summary
    lost, pause = (list(found.loc[found["quantity"] == f"ordering.{name}", "mean"]) for name in ("lost", "pause"))

    assert len(rows) == 4
    for fault, (raft_lost, bft_lost, *pauses_shown) in enumerate(rows):
        assert [int(raft_lost), int(bft_lost)] == lost[fault::4]
        assert [*map(float, pauses_shown)] == pytest.approx(pause[fault::4], rel=0.03, abs=0.06)
