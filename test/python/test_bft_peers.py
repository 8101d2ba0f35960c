# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Peers, gateways and clients on a BFT channel, against the source of Fabric 3.1.4 and measurements
of it.
"""

import pytest

import iotledger as il

BEGIN = 2  # [s] of every fault
PEERS = 4
PACKET_HEADERS = 2 + 20 + 32  # [B] PPP, IP and TCP, which the measurement of a real peer left out
both_fidelities = pytest.mark.parametrize("fidelity", ["packet", "message"])


def simulate(faults=(), seconds=6, tps=2, fabric=(), fidelity="message", **workload):
    rounds = [
        {
            "label": "create",
            "operation": "CreateAsset",
            "txDuration": seconds,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": tps}},
        }
    ]
    return il.run(
        {
            "network": {"fidelity": fidelity, "transport": "tls", "link": {"delay": "100us"}},
            "fabric": {"OrdererType": "BFT", **dict(fabric)},
            "workload": {"clients": PEERS, "rounds": rounds, **workload},
            "faults": [{"at": f"{BEGIN}s", **fault} for fault in faults],
        }
    )


def lie(name, *numbers, **fields):
    return [
        {"type": "compromise", "node": f"orderer{number}", "lie": name, **fields}
        for number in numbers
    ]


def events(result, name):
    return result.events[result.events["event"] == name]


def is_all_valid(result):
    return set(result.transactions["code"]) == {"VALID"}


def total(result, role, column):
    return result.resources.loc[result.resources["role"] == role, column].sum()


@pytest.mark.long
@pytest.mark.parametrize("orderers, measured", [(4, 550), (7, 760)])
def test_each_other_orderer_sends_a_peer_a_header_for_each_block(orderers, measured):
    def received(policy, tps):
        fabric = {
            "orderers": orderers,
            "deliveryclient": {"policy": policy},
            "gossip": {"enabled": False},
        }
        result = simulate(seconds=4, tps=tps, fabric=fabric, clients=1)
        assert is_all_valid(result)
        return total(result, "peer", "rx_bytes"), len(result.blocks)

    (few, first), (many, second) = received("cluster", 1), received("cluster", 5)
    extra = many - few - (received("simple", 5)[0] - received("simple", 1)[0])

    assert extra / (second - first) / PEERS / (orderers - 1) - PACKET_HEADERS == pytest.approx(
        measured, rel=0.03
    )


@both_fidelities
def test_a_peer_leaves_an_orderer_that_withholds_blocks_after_30_seconds(fidelity):
    result = simulate(lie("withhold", 2, 3), fidelity=fidelity, timeouts={"commitStatus": "100s"})

    found = events(result, "censorship-suspected")
    assert is_all_valid(result)
    assert len(found) > 0
    assert set(found["peer"]) <= {"orderer2", "orderer3"}
    assert found["seconds"].between(30, 30.3).all()  # it checks a hundred times per timeout
    begin = events(result, "compromise")["time_s"].min()
    lacking = result.blocks.loc[result.blocks["agreed_s"] > begin, "agreed_s"].min()
    assert (found.groupby("node")["time_s"].min() - lacking).between(30, 30.4).all()


def test_a_peer_leaves_a_frozen_orderer_30_seconds_after_the_first_header_that_it_lacks():
    # The peers choose their orderers at random, so one of the followers may have no peer.
    for orderer in ("orderer2", "orderer3", "orderer4"):
        result = simulate(
            [{"type": "freeze", "node": orderer, "until": "60s"}], timeouts={"commitStatus": "100s"}
        )
        found = events(result, "censorship-suspected")
        if len(found):
            break

    assert is_all_valid(result) and set(found["peer"]) == {orderer}
    assert 30.1 < (result.blocks["last_commit_s"] - result.blocks["agreed_s"]).max() < 30.6


def test_a_peer_tries_each_orderer_in_turn():
    result = simulate(
        lie("withhold", 1, 2, 3), fabric={"deliveryclient": {"blockCensorshipTimeoutKey": "1s"}}
    )

    found = events(result, "censorship-suspected")
    assert is_all_valid(result) and found["seconds"].between(1, 1.01).all()
    assert not found.duplicated(["node", "peer"]).any()
    assert set(found["peer"]) <= {"orderer1", "orderer2", "orderer3"}
    gaps = found.groupby("node")["time_s"].diff().dropna()
    # The back-off stays at 100 ms for a whole round.
    assert len(gaps) > 0
    assert gaps.between(1.1, 1.15).all()


def test_the_simple_policy_does_not_notice_withheld_blocks():
    result = simulate(
        lie("withhold", 1, 2, 3, until="50s"), fabric={"deliveryclient": {"policy": "simple"}}
    )

    assert events(result, "censorship-suspected").empty
    assert result.transactions["latency_s"].max() > 45


@pytest.mark.parametrize(
    "orderers, liars, is_forked", [(4, 2, False), (4, 3, True), (7, 4, False), (7, 5, True)]
)
def test_only_a_quorum_can_sign_a_forged_block(orderers, liars, is_forked):
    result = simulate(
        lie("sign", *range(1, liars + 1)),
        4,
        fabric={"orderers": orderers},
        timeouts={"commitStatus": "3s"},
    )

    causes = set(events(result, "refused")["cause"])
    assert events(result, "forked").empty != is_forked and is_all_valid(result) != is_forked
    assert causes == {
        "unexpected previous block hash"
        if is_forked
        else "its signatures do not meet the policy BlockValidation"
    }


@pytest.mark.parametrize(
    "name, cause", [("alter", "hash of the data"), ("rehash", "BlockValidation")]
)
def test_an_altered_block_is_refused_once_and_fetched_from_the_next_orderer(name, cause):
    result = simulate(lie(name, 1, 2, 3), 4)

    refused = events(result, "refused")
    assert is_all_valid(result) and refused["cause"].str.contains(cause).all()
    assert 0 < refused.groupby("node").size().max() <= 3


@pytest.mark.long
def test_a_peer_takes_another_orderer_100_ms_after_its_own_was_killed():
    delays = []
    for number in (2, 3, 4):
        result = simulate([{"type": "crash", "node": f"orderer{number}"}], 3, 20)
        assert is_all_valid(result) and events(result, "censorship-suspected").empty
        delays.append((result.blocks["last_commit_s"] - result.blocks["agreed_s"]).max())

    assert 0.05 < max(delays) < 0.15


def test_a_submit_without_a_quorum_fails_but_its_transaction_is_committed_later():
    result = simulate([{"type": "crash", "node": ["orderer3", "orderer4"], "until": "5s"}], 70, 1)

    failed = result.unconfirmed
    assert len(failed) >= 2 and set(failed["validation"]) == {"VALID"}
    assert events(result, "failed")["cause"].str.contains("insufficient number of orderers").all()


def test_a_restarted_peer_catches_up_and_watches_again():
    faults = [
        {"type": "crash", "node": "peer2.org2", "until": "4s"},
        *lie("withhold", 1, 2, 3, at="6s"),
    ]
    result = simulate(
        faults,
        8,
        fabric={"deliveryclient": {"blockCensorshipTimeoutKey": "1s"}},
        gateways=["peer1.org1"],
    )

    assert result.blocks["last_commit_s"].notna().all() and events(result, "refused").empty
    assert (
        events(result, "censorship-suspected")["time_s"]
        > events(result, "compromise")["time_s"].min()
    ).all()


def test_a_direct_client_waits_two_seconds_if_it_has_chosen_a_follower():
    result = simulate(seconds=8, tps=0.25 * PEERS, sdk="fabric-network")

    waits = result.transactions["committed_s"] - result.transactions["ordered_s"]
    assert is_all_valid(result)
    assert waits.between(2, 2.2).any()
    assert (waits.between(2, 2.2) | (waits < 0.2)).all()


@both_fidelities
def test_a_configuration_update_reaches_the_peers(fidelity):
    # With these costs, a transaction is still pending when the update arrives, and gets a block.
    revoke = {"type": "revoke", "node": "client1"}
    result = simulate([revoke], 10, fidelity=fidelity, fabric={"costs": "none"})

    rows = result.transactions
    late = rows[rows["submit_s"] > events(result, "revoke")["time_s"].min() + 4]
    assert set(late.loc[late["code"] != "VALID", "client"]) == {"client1"}
    assert (late["code"] == "VALID").any()
    assert events(result, "revoke-refused").empty
    assert (result.blocks["reason"] == "config").sum() == 2


def test_blocks_are_not_gossiped():
    """The blocks have to outweigh membership gossip, whose bytes depend on the time to start."""

    def received(is_enabled):
        return total(
            simulate(seconds=3, tps=100, fabric={"gossip": {"blockGossipEnabled": is_enabled}}),
            "peer",
            "rx_bytes",
        )

    assert received(True) == pytest.approx(received(False), rel=0.02)
    (warning,) = il.Scenario.parse(
        "fabric: { OrdererType: BFT, gossip: { blockGossipEnabled: true } }\n"
        "platform: { providers: [{ count: 1, services: lock }] }"
    ).warnings
    assert "no effect with BFT" in warning
    with pytest.raises(il.ScenarioError, match="because blocks are not gossiped"):
        simulate(fabric={"gossip": {"blockGossipEnabled": True, "orgLeader": "first"}})


def test_the_platform_serves_requests():
    result = il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": {"OrdererType": "BFT"},
            "platform": {
                "duration": "20s",
                "providers": [{"count": 1, "services": "lock"}],
                "applications": [{"count": 2, "service": "lock", "interval": "5s"}],
            },
        }
    )

    assert len(result.requests) >= 6 and set(result.requests["outcome"]) == {"ok"}
