# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Scenarios in which a ledger's consenters change, and in which its clients crash."""

from pathlib import Path

import pytest
import yaml

import iotledger as il

SHIPPED = Path(__file__).resolve().parents[2] / "scenarios" / "fabric-consenters.yaml"
SMALL = """
network: { fidelity: message, link: { rate: 1Gbps, delay: 1ms } }
fabric: { organizations: [{ name: Org1 }, { name: Org2 }], orderers: 3, BatchTimeout: 200ms }
workload:
  clients: 2
  rounds:
    - { label: make, operation: CreateAsset, txDuration: 15,
        rateControl: { type: fixed-rate, opts: { tps: 4 } } }
"""


@pytest.fixture(name="small")
def small_scenario(tmp_path):
    (tmp_path / "small.yaml").write_text(SMALL, encoding="utf-8")
    return il.Scenario.load(tmp_path / "small.yaml")


def details(result, event):
    return list(result.events.loc[result.events["event"] == event, "detail"])


def times(result, event):
    return list(result.events.loc[result.events["event"] == event, "time_s"])


# From 15 to 30 s orderers 1 and 2 live, from 45 s on 1 and 5. They commit if they are a majority of
# the consenters.
@pytest.mark.long
@pytest.mark.parametrize(
    "left_out, commits",
    [
        ("nothing", [True, True]),
        ("remove-consenter", [False, False]),
        ("add-consenter", [True, False]),
    ],
)
def test_the_shipped_ledger_commits_while_a_majority_of_its_consenters_lives(left_out, commits):
    scenario = (
        il.Scenario.load(SHIPPED)
        .set("network.fidelity", "message")
        .set("crypto.execution", "modelled")
    )
    faults = yaml.safe_load(SHIPPED.read_text(encoding="utf-8"))["faults"]
    result = il.run(
        scenario.set("faults", [fault for fault in faults if fault["type"] != left_out])
    )

    committed = result.transactions["committed_s"] - times(result, "load-began")[0]
    assert [committed.between(16, 30).any(), committed.between(46, 61).any()] == commits


def test_a_removed_leader_hands_over_on_every_channel_and_comes_back_at_until(small):
    small.set("fabric.channels", 2).set("fabric.version", "2.5")
    result = il.run(
        small.set(
            "faults", [{"type": "remove-consenter", "node": "leader", "at": "1s", "until": "8s"}]
        )
    )

    assert details(result, "consenter-removed") == [
        "mychannel1 consenters: 2",
        "mychannel2 consenters: 2",
    ]
    assert details(result, "consenter-added") == [
        "mychannel1 consenters: 3",
        "mychannel2 consenters: 3",
    ]
    assert (
        result.events.loc[result.events["event"].str.contains("consenter"), "node"].nunique() == 1
    )
    # The election does not wait for a timeout of 10 ticks.
    assert times(result, "leader-elected")[-1] - times(result, "remove-consenter")[0] < 5
    # These messages were in the removed consenter's unfinished batches.
    lost = sum(int(detail.split()[1]) for detail in details(result, "messages-lost"))
    assert result.transactions["code"].ne("VALID").sum() == lost


def test_changes_that_cannot_be_made_say_why(small):
    small.set("workload.timeouts.submit", "2s").set("workload.timeouts.commitStatus", "2s")
    small.set(
        "faults",
        [
            {"type": "add-consenter", "node": "leader", "at": "1s"},
            {"type": "crash", "node": "orderer[12]", "at": "2s"},
            {"type": "remove-consenter", "node": "orderer1", "at": "3s"},
        ],
    )
    result = il.run(small)

    assert details(result, "add-consenter-refused") == ["mychannel: it is a consenter already"]
    assert details(result, "remove-consenter-missed") == ["the run ended before"]


def outcomes(result):
    rows = result.events[result.events["event"].str.contains("consenter-")]
    return list(zip(rows["event"], rows["detail"].str.replace("mychannel: BAD_REQUEST: ", "")))


def quorum_loss(alive, consenters):
    return f"{alive} out of {consenters} nodes are alive, configuration will result in quorum loss"


def change(kind, node, at):
    return {"type": kind if kind == "crash" else f"{kind}-consenter", "node": node, "at": f"{at}s"}


# Fabric v2.5.15, orderer/consensus/etcdraft/membership.go, UnacceptableQuorumLoss. In 13 s every
# orderer has learnt of a crash, also of the leader's.
@pytest.mark.parametrize(
    "orderers, faults, expected",
    [
        *(
            (
                3,
                [
                    change("crash", f"orderer{dead}", 0),
                    change("remove", f"orderer{dead % 3 + 1}", 13),
                ],
                [("remove-consenter-refused", quorum_loss(2, 3))],
            )
            for dead in (1, 2, 3)
        ),
        (
            3,
            [change("crash", "orderer3", 0), change("remove", "orderer3", 13)],
            [("consenter-removed", "mychannel consenters: 2")],
        ),
        (
            3,
            [{**change("crash", "orderer3", 0), "until": "7s"}, change("remove", "orderer2", 20)],
            [("consenter-removed", "mychannel consenters: 2")],
        ),
        (
            4,
            [change("crash", "orderer4", 0), change("remove", "orderer1", 13)],
            [("consenter-removed", "mychannel consenters: 3")],
        ),
        (
            5,
            [change("crash", "orderer[45]", 0), change("remove", "orderer1", 13)],
            [("remove-consenter-refused", quorum_loss(3, 5))],
        ),
        (
            4,
            [
                change("remove", "orderer4", 0),
                change("crash", "orderer3", 5),
                change("add", "orderer4", 18),
            ],
            [
                ("consenter-removed", "mychannel consenters: 3"),
                ("add-consenter-refused", quorum_loss(2, 3)),
            ],
        ),
        (
            2,
            [change("remove", "orderer2", 0), change("add", "orderer2", 13)],
            [
                ("consenter-removed", "mychannel consenters: 1"),
                ("consenter-added", "mychannel consenters: 2"),
            ],
        ),
    ],
)
def test_a_change_is_refused_if_it_would_leave_no_majority_alive(small, orderers, faults, expected):
    small.set(
        "workload.rounds",
        [
            {
                "label": "make",
                "operation": "CreateAsset",
                "txDuration": 30,
                "rateControl": {"type": "fixed-rate", "opts": {"tps": 1}},
            }
        ],
    )
    result = il.run(
        small.set("fabric.version", "2.5").set("fabric.orderers", orderers).set("faults", faults)
    )

    assert outcomes(result) == expected
    assert result.transactions.sort_values("submit_s")["code"].tail(4).eq("VALID").all()


@pytest.mark.parametrize("sdk", ["fabric-gateway", "fabric-network"])
def test_only_the_transactions_of_a_crashed_client_fail_until_it_restarts(small, sdk):
    small.set("workload.sdk", sdk).set(
        "faults", [{"type": "crash", "node": "client1", "at": "3s", "until": "8s"}]
    )
    result = il.run(small)

    rows = result.transactions
    [crash], [restart] = times(result, "crash"), times(result, "restart")
    is_hit = (rows["client"] == "client1") & (rows["end_s"] >= crash) & (rows["submit_s"] < restart)
    assert is_hit.sum() >= 10  # it has every second one of 4 a second, for 5 s
    assert rows.loc[is_hit, "code"].eq("UNAVAILABLE").all()
    assert rows.loc[~is_hit, "code"].eq("VALID").all()


@pytest.mark.parametrize("sdk", ["fabric-gateway", "fabric-network"])
def test_a_closed_loop_ends_its_round_although_all_clients_are_dead(small, sdk):
    small.set(
        "workload.rounds",
        [
            {
                "label": "make",
                "operation": "CreateAsset",
                "txDuration": 2,
                "rateControl": {"type": "fixed-load", "opts": {"transactionLoad": 2}},
            }
        ],
    )
    result = il.run(
        small.set("workload.sdk", sdk).set(
            "faults", [{"type": "crash", "node": "client*", "at": "0s"}]
        )
    )

    assert set(result.transactions["code"]) == {"UNAVAILABLE"}
    assert result.transactions["end_s"].max() < times(result, "load-began")[0] + 4
    assert not details(result, "given-up")
