# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""BFT orderers that fail or lie, checked against SmartBFT's timeouts and the arithmetic of quorums.
"""

import pytest

import iotledger as il
from random_scenarios import consensus, scenarios, trial
from random_scenarios.draw import to_yaml

BEGIN = 3  # [s] of every fault
FORWARD = 2  # [s] SmartBFT's default
COMPLAIN = 20  # [s] SmartBFT's default


def simulate(folder, faults, seconds=30, orderers=4):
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
            "fabric": {"OrdererType": "BFT", "orderers": orderers},
            "workload": {"rounds": rounds},
            "faults": [{"at": f"{BEGIN}s", **fault} for fault in faults],
        },
        out=folder,
    )


def lie(folder, kind, liars, **settings):
    nodes = [f"orderer{number}" for number in range(1, liars + 1)]
    return simulate(folder, [{"type": "compromise", "node": nodes, "lie": kind}], **settings)


def events(result, name):
    return result.events[result.events["event"] == name]


@pytest.mark.parametrize("orderers, liars", [(4, 1), (7, 2)])
@pytest.mark.parametrize("kind", ["sign", "withhold", "omit", "equivocate"])
def test_f_liars_cost_no_transaction(tmp_path, kind, orderers, liars):
    result = lie(tmp_path, kind, liars, orderers=orderers, seconds=4)

    held = result.blocks.query("number > 1 and last_commit_s > 0")["transactions"].sum()
    assert events(result, "fork").empty and held >= len(result.transactions) > 0
    assert set(result.transactions["code"]) <= {"VALID", "DEADLINE_EXCEEDED"}


@pytest.mark.parametrize("orderers, liars", [(4, 2), (7, 3)])
def test_one_more_liar_forks_the_ledger(tmp_path, orderers, liars):
    assert not events(
        lie(tmp_path, "equivocate", liars, orderers=orderers, seconds=4), "fork"
    ).empty


def test_the_answer_tells_of_a_fork_that_only_peers_see(tmp_path):
    result = simulate(
        tmp_path,
        [{"type": "compromise", "node": "orderer*", "lie": "sign", "until": "5s"}],
        seconds=6,
    )

    assert events(result, "fork").empty
    assert any("has forked" in warning for warning in result.answer.warnings)


def test_one_more_liar_keeps_the_leader_that_omits(tmp_path):
    result = lie(tmp_path, "omit", 2, seconds=4)

    assert set(events(result, "complaint")["node"]) == {"orderer3", "orderer4"}
    assert list(events(result, "leader-elected")["node"]) == ["orderer1"]
    began = events(result, "compromise")["time_s"].min()
    assert set(result.transactions.query(f"endorsed_s > {began}")["code"]) == {"DEADLINE_EXCEEDED"}


@pytest.mark.parametrize(
    "fault", [{"type": "crash"}, {"type": "partition"}, {"type": "compromise", "lie": "omit"}]
)
def test_the_next_orderer_leads_when_the_first_request_has_timed_out(tmp_path, fault):
    result = simulate(tmp_path, [{"node": "leader", **fault}], seconds=4)

    began = events(result, fault["type"])["time_s"].iloc[0]
    first = result.transactions.query(f"endorsed_s > {began}")["endorsed_s"].min()
    elected = events(result, "leader-elected").iloc[1]
    assert elected["node"] == "orderer2"
    assert elected["time_s"] - first == pytest.approx(FORWARD + COMPLAIN, abs=0.6)


def test_a_restarted_follower_fetches_what_it_missed_and_completes_a_quorum(tmp_path):
    result = simulate(
        tmp_path,
        [
            {"type": "crash", "node": "orderer4", "until": "8s"},
            {"type": "crash", "node": "orderer3", "at": "25s"},
        ],
    )

    assert events(result, "caught-up").query("node == 'orderer4'")["count"].sum() >= 2 * (8 - BEGIN)
    assert set(result.transactions["code"]) == {"VALID"}
    assert len(events(result, "leader-elected")) == 1


@pytest.mark.long
def test_a_random_scenario_holds():
    assert trial.find_fault(to_yaml(scenarios.draw(23).settings), thorough=False) == ""


def test_the_checker_of_random_scenarios_sees_a_fork_and_a_halt():
    scenario = il.Scenario.parse(to_yaml(scenarios.draw(23).settings))
    found = consensus.find_faults(
        scenario, [{"event": "fork"}], [{"round": "after", "code": "DEADLINE_EXCEEDED"}]
    )

    assert [fault.split(":")[0] for fault in found] == ["events.csv", "transactions.csv"]


@pytest.mark.long
@pytest.mark.parametrize("version, pause", [("3.1", 0), ("3.1.4", FORWARD + COMPLAIN)])
def test_only_3_1_4_loses_count_of_its_decisions_in_an_empty_synchronization(version, pause):
    """SmartBFT, internal/bft/controller.go, `sync`, before and after commit 62e7161.

    orderer4 has missed heartbeats but no block. Without orderer3, the quorum needs its vote.
    """
    load = {"txNumber": 3, "rateControl": {"type": "fixed-rate", "opts": {"tps": 5}}}
    rounds = [{"label": label, "operation": "CreateAsset", **load} for label in "ab"]
    result = il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": {"OrdererType": "BFT", "organizations": 1, "version": version},
            "workload": {"roundPause": "130s", "rounds": rounds},
            "faults": [
                {"type": "partition", "node": "orderer4", "at": "5s", "until": "105s"},
                {"type": "crash", "node": "orderer3", "at": "125s"},
            ],
        }
    )

    last = result.transactions.iloc[-1]
    assert last["code"] == "VALID" and last["latency_s"] == pytest.approx(pause, abs=1.5)
