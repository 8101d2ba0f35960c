# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What results say of an ordering service under faults and lies, checked against the raw tables."""

import math
import re
from pathlib import Path

import pandas as pd
import pytest

import iotledger as il
from iotledger._evaluation import summary
from iotledger._subjects import lies, ordering, pauses
from iotledger._subjects.tables import Tables

ROOT = Path(__file__).resolve().parents[2]
BEGIN = 3  # [s] of every fault
END = 33  # [s] of every fault


def simulate(folder, faults, seconds=40, fabric=(), **workload):
    rounds = [
        {
            "label": "create",
            "operation": "CreateAsset",
            "txDuration": seconds,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": 2}},
        }
    ]
    return il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": {"version": "3.1", "orderers": 4, **(fabric or {"BatchTimeout": "200ms"})},
            "workload": {"rounds": rounds, **workload},
            "faults": [{"at": f"{BEGIN}s", "until": f"{END}s", **fault} for fault in faults],
        },
        out=folder,
    )


def means(result):
    found = summary.summarise(Tables(result.folder)).set_index("quantity")["mean"]
    return {name: found[f"ordering.{name}"] for name in ordering.NAMES}


def lie_of(result):
    (lie,) = lies.of_run(Tables(result.folder), 1, 1)
    return lie


def count_ordered(result):
    """Count the committed transactions after the configuration and the chaincode definition."""
    return result.blocks.query("number > 1 and first_commit_s > 0")["transactions"].sum()


def longest(blocks, failed=()):
    """@param blocks when each was agreed on, and when its first transaction was endorsed"""
    return pauses.longest(
        pd.DataFrame(blocks, columns=["agreed_s", "begin"]),
        pd.DataFrame(failed, columns=["endorsed_s", "end_s", "outcome"]),
    )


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
    assert (
        found["lost"]
        == rows["ordered_s"].count() - count_ordered(result)
        == pytest.approx(2 * (END - BEGIN), abs=1)
    )
    assert set(result.unconfirmed["id"]) == set(rows.loc[rows["code"] != "VALID", "id"])
    first = result.unconfirmed["endorsed_s"].min()
    assert found["pause"] == pytest.approx(
        result.blocks.query(f"agreed_s > {first}")["agreed_s"].min() - first
    )
    assert (found["halted"], found["misreported"], found["forked"]) == (0, 0, 0)
    assert lie_of(result).verdict == f"{found['lost']:.0f} transactions lost"
    assert set(result.unconfirmed["cause"]) == {"omitted"} and found["undelivered"] == 0


def test_a_timeout_is_no_loss_if_the_block_arrives_later(tmp_path):
    result = simulate(
        tmp_path,
        [{"type": "compromise", "node": "orderer*", "lie": "withhold"}],
        fabric={"BatchTimeout": "200ms", "costs": "none"},
        timeouts={"commitStatus": "10s"},
    )

    assert len(result.unconfirmed) > 30 and set(result.unconfirmed["validation"]) == {"VALID"}
    assert count_ordered(result) == len(result.transactions)
    assert means(result)["lost"] == 0 and means(result)["pause"] < 0.3  # the orderers went on
    assert lie_of(result).delay == pytest.approx(10, abs=0.5)
    assert lie_of(result).unconfirmed == len(result.unconfirmed)


def test_a_ledger_without_a_quorum_is_said_to_have_halted(tmp_path, capsys):
    result = simulate(
        tmp_path, [{"type": "partition", "node": ["orderer1", "orderer2"], "until": "1h"}], 20
    )

    rows = result.unconfirmed
    assert means(result)["halted"] == 1
    assert means(result)["pause"] == float("inf")
    waited = ordering.of_runs(Tables(tmp_path))["pause"].iloc[0]
    assert waited == pytest.approx(rows["end_s"].max() - rows["endorsed_s"].min())
    assert any("ordering never resumed" in warning for warning in result.answer.warnings)
    ordering.Ordering().print_summary(Tables(tmp_path), None)
    assert "never ended" in capsys.readouterr().out


@pytest.mark.long
def test_a_pause_that_never_ended_is_no_number_in_the_answer(tmp_path):
    rounds = [
        {
            "label": "a",
            "operation": "CreateAsset",
            "txNumber": 6,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": 1}},
        }
    ]
    crash = {"type": "crash", "node": "orderer1", "at": "2s"}
    scenario = {
        "network": {"fidelity": "message"},
        "fabric": {"orderers": 1},
        "workload": {"rounds": rounds},
        "answer": "ordering.pause",
        "require": "ordering.pause < 1h",
    }
    faults = [[{**crash, "type": "freeze", "until": "3s"}], [crash], [{**crash, "type": "freeze"}]]

    answer = il.sweep(
        {**scenario, "sweep": {"faults": faults}}, out=tmp_path / "some", jobs=1
    ).answer
    assert list(answer.figures[0].values) == [1]
    assert [row[1] for row in answer.table.rows[1:]] == ["never ended"] * 2
    assert "1 of 3 points meets" in answer.sentences[0] and "passes with the freeze" in str(answer)
    assert answer.passed == {1: True, 2: False, 3: False}
    assert [point["figures"][0]["name"] for point in answer.to_dict()["points"]] == [
        None,
        "never ended",
        "never ended",
    ]

    answer = il.sweep(
        {**scenario, "sweep": {"faults": faults[1:]}}, out=tmp_path / "all", jobs=1
    ).answer
    assert answer.sentences[1].startswith("Nothing succeeded at any point")
    assert [row[1] for row in answer.table.rows] == ["never ended"] * 2

    answer = il.run({**scenario, "faults": [crash]}, out=tmp_path / "one").answer
    assert answer.sentences[0].startswith("No: the longest pause in ordering never ended, ")
    assert "never ended" in str(answer)


@pytest.mark.long
@pytest.mark.parametrize("fabric", [(), {"OrdererType": "BFT"}], ids=["etcdraft", "BFT"])
def test_withheld_transactions_are_said_to_be_ordered(tmp_path, fabric):
    result = simulate(
        tmp_path,
        [{"type": "compromise", "node": "orderer*", "lie": "withhold", "until": "1h"}],
        8,
        fabric,
    )

    rows = result.unconfirmed
    withheld = result.blocks.query("agreed_s > 0 and first_commit_s != first_commit_s")
    assert set(rows["outcome"]) == {"lost"} and set(rows["cause"]) == {"ordered but not delivered"}
    assert set(rows["ordered_block"]) == set(withheld["number"]) and rows["block"].isna().all()
    assert means(result)["undelivered"] == means(result)["lost"] == len(rows) > 5
    assert lie_of(result).verdict == f"{len(rows)} transactions ordered but not delivered"
    assert any("ordered but not delivered" in warning for warning in result.answer.warnings)


@pytest.mark.parametrize(
    "fault, causes",
    [
        ({"type": "freeze", "node": ["orderer3", "orderer4"]}, {"forwarded to a former leader"}),
        ({"type": "partition", "node": "leader", "from": "orderer*"}, {"leader stepped down"}),
        ({"type": "crash", "node": "leader"}, {"leader crashed"}),
        ({"type": "link-down", "node": "leader", "until": "1h"}, {"lost in forwarding"}),
    ],
    ids=lambda argument: str(argument)[:20],
)
def test_what_raft_loses_with_its_leader_has_a_cause(tmp_path, fault, causes):
    result = simulate(tmp_path, [{"until": "18s", **fault}], 30, {"BatchTimeout": "2s"})

    lost, events = result.unconfirmed.query("outcome == 'lost'"), result.events
    leader = events.loc[events["event"] == "leader-elected", "node"].iloc[0]
    assert causes <= set(lost["cause"]) and "not ordered" not in set(lost["cause"])
    assert set(lost.loc[lost["cause"] != "lost in forwarding", "orderer"]) <= {leader}
    assert (leader in set(events.loc[events["event"] == "leader-stepped-down", "node"])) == (
        fault["type"] != "crash"
    )


def test_commits_resume_with_the_blocks_that_the_new_leader_inherits(tmp_path):
    result = simulate(
        tmp_path, [{"type": "freeze", "node": ["orderer3", "orderer4"], "until": "18s"}], 30
    )

    (resumed,) = result.events.query("event == 'commits-resumed'").itertuples()
    commits = result.blocks["first_commit_s"]
    assert resumed.seconds == pytest.approx(commits.diff().max()) and resumed.seconds > 18 - BEGIN
    assert resumed.time_s == commits[commits.diff().idxmax()]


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
    page = (ROOT / "doc" / "ordering.rst").read_text(encoding="utf-8")
    rows = re.findall(
        r"^(?:the leader|a site)\D+?  (\d+)\D+(\d+) +([\d.]+) +([\d.]+)$", page, re.MULTILINE
    )

    found = il.sweep(ROOT / "scenarios" / "bft-faults.yaml", out=tmp_path).summary
    lost, pause = (
        list(found.loc[found["quantity"] == f"ordering.{name}", "mean"])
        for name in ("lost", "pause")
    )

    assert len(rows) == 4
    for fault, (raft_lost, bft_lost, *pauses_shown) in enumerate(rows):
        assert [int(raft_lost), int(bft_lost)] == lost[fault::4]
        assert [*map(float, pauses_shown)] == pytest.approx(pause[fault::4], rel=0.03, abs=0.06)
