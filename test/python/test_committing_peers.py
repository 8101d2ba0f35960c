# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Peers beyond `endorsingPeers`, which know no other peer and pull their blocks from an orderer."""

import pytest

import iotledger as il
from test_many_peers import MEMBERSHIP, MODES, ledger, mean_of

PEERS = "fabric.organizations[0].peers"
COMMITTING = ["peer3.org1", "peer4.org1", "peer5.org1", "peer2.org2"]


def mixed(mode=None, **settings):
    """Return a scenario with three endorsing peers and the COMMITTING ones."""
    sections = ledger([5, 2], mode)
    for organization, count in zip(sections["fabric"]["organizations"], (2, 1)):
        organization["endorsingPeers"] = count
    sections["workload"]["clients"] = 8
    scenario = il.Scenario.of(sections)
    for key, value in settings.items():
        scenario.set(key, value)
    return scenario


def sum_by_node(result, role, column):
    rows = result.resources
    return rows[rows["role"] == role].groupby("node")[column].sum()


@pytest.mark.parametrize(
    "mode, settings",
    [
        ("messages", {}),
        ("load", {}),
        pytest.param("messages", {"network.fidelity": "packet"}, marks=pytest.mark.long),
        pytest.param("load", {"network.fidelity": "packet"}, marks=pytest.mark.long),
        pytest.param(None, {"fabric.gossip.enabled": False}, marks=pytest.mark.long),
        pytest.param(None, {"fabric.OrdererType": "BFT"}, marks=pytest.mark.long),
        pytest.param(None, {"fabric.stateDatabase": "CouchDB"}, marks=pytest.mark.long),
        pytest.param(None, {"workload.sdk": "fabric-network"}, marks=pytest.mark.long),
        pytest.param(
            None,
            {"workload.sdk": "fabric-network", "workload.discover": False},
            marks=pytest.mark.long,
        ),
    ],
)
def test_committing_peers_have_the_ledger_but_neither_endorse_nor_gossip(mode, settings):
    result = il.run(mixed(mode, **settings, **{"results.ledgerContents": True}))

    assert list(result.transactions["code"]) == ["VALID"] * 20
    assets = result.state.query("chaincode != '_lifecycle'").groupby("peer", observed=True).size()
    assert list(assets) == [20] * 7
    executed = sum_by_node(result, "chaincode", "process_cpu_s")
    assert set(executed[executed > 0].index) == {"peer1.org1", "peer2.org1", "peer1.org2"}
    # Each gets every block once, and sends little more than acknowledgments.
    blocks = result.blocks["bytes"].sum()
    assert sum_by_node(result, "peer", "rx_bytes")[COMMITTING].between(blocks, 1.5 * blocks).all()
    assert (sum_by_node(result, "peer", "tx_bytes")[COMMITTING] < 0.3 * blocks).all()


@pytest.mark.long
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(
    "fault, node",
    [("crash", "peer4.org1"), ("partition", "peer2.org2"), ("freeze", "peer3.org1")]
    + [("crash", "orderer*")],
)
def test_a_committing_peer_catches_up_after_a_fault(mode, fault, node):
    faults = [{"type": fault, "node": node, "at": "2.5s", "until": "9s"}]
    scenario = mixed(mode, faults=faults, **{"results.networkThreshold": "100%"})
    scenario.set("workload.rounds[0].rateControl.opts.tps", 1)

    result = il.run(scenario)

    assert result.blocks["confirmed_s"].notna().all()
    assert result.blocks["confirmed_s"].max() > result.faults["end_s"].max()


@pytest.mark.long
def test_a_sweep_may_have_fewer_peers_than_endorsing_peers():
    result = il.sweep(mixed(sweep={PEERS: [1, 2, 6]}))

    peers = result.nodes.query("role == 'peer'").groupby("point")["count"].sum()
    assert list(peers) == [3, 4, 8] and (result.transactions["code"] == "VALID").all()


@pytest.mark.long
def test_devices_call_only_endorsing_peers():
    organizations = [{"name": name, "peers": 4, "endorsingPeers": 1} for name in ("Org1", "Org2")]
    scenario = il.Scenario.load("platform").set("fabric.organizations", organizations)

    result = il.run(scenario.set("network.fidelity", "message"))

    assert set(" ".join(result.nodes["gateway"].dropna()).split()) == {"peer1.org1", "peer1.org2"}
    assert (result.transactions["code"] == "VALID").any()


def test_only_endorsing_peers_count_toward_the_limit_of_gossip_messages():
    scenario = mixed(**{PEERS: 2000})

    assert scenario.core.at_point({}).get(MEMBERSHIP) == "messages"
    assert [warning.key for warning in scenario.diagnostics] == [
        "fabric.organizations[].endorsingPeers"  # of the anchor peers, and none of the membership
    ]
    assert scenario.core.work.gossip_connections == 3 * 2


@pytest.mark.parametrize(
    "key, value, expected",
    [
        ("fabric.organizations[0].endorsingPeers", 0, "endorsingPeers: expected"),
        ("workload.gateways", ["peer2.org1", "peer3.org1"], "by gossip, got 'peer3.org1'"),
        ("fabric.gossip.orgLeader", "first", "get no blocks by gossip"),
        (
            "fabric.collections",
            [{"name": "prices", "policy": "OR('Org2MSP.member')"}],
            "private data travels by gossip.*remove endorsingPeers from Org2",
        ),
    ],
)
def test_what_needs_gossip_is_refused_in_one_line(key, value, expected):
    with pytest.raises(il.ScenarioError, match=expected) as refusal:
        mixed(**{key: value})

    assert "\n" not in str(refusal.value)


@pytest.mark.long
def test_committing_peers_of_other_organizations_do_not_wait_for_private_data():
    policy = "OR('Org2MSP.member')"
    sections = ledger([4, 2])
    sections["fabric"]["organizations"][0]["endorsingPeers"] = 1
    sections["fabric"].update(
        chaincode="key-value", collections=[{"name": "prices", "policy": policy}]
    )
    call = {"function": "PutPrivate", "arguments": ["prices", "${uuid}"], "transient": {"v": "1"}}
    sections["workload"]["operations"] = {"put": {**call, "endorsers": ["Org1MSP", "Org2MSP"]}}
    sections["workload"]["rounds"][0]["operation"] = "put"

    result = il.run(sections)

    assert list(result.transactions["code"]) == ["VALID"] * 20
    assert mean_of(result, "write.confirmation") < 3


@pytest.mark.long
def test_the_study_names_the_output_of_the_orderers_as_its_limit():
    """Each peer gets each block from an orderer. A tenth of the links' rate needs fewer peers."""
    peers, rate = 200, 100e6  # [bit/s]
    point = {"fabric.organizations[Org1].peers": peers, "network.links[0].rate": "100Mbps"}

    result = il.run(il.Scenario.load("fabric-peers").at_point(point))

    sent = sum_by_node(result, "orderer", "tx_bytes")
    assert sent.sum() == pytest.approx(peers * result.blocks["bytes"].sum(), rel=0.15)
    assert f"the busiest resource is the link from {sent.idxmax()}" in result.answer.bottleneck
    assert "dropped" not in result.answer.bottleneck
    # A peer waits for part of the time in which its orderer sends a block to all of its peers.
    sending = 8 * sent.max() / len(result.blocks) / rate
    waited = mean_of(result, "write.confirmation") - mean_of(result, "write.latency")
    assert 0 < waited < 1.5 * sending


@pytest.mark.long
def test_packets_dropped_on_a_trunk_are_not_called_the_bottleneck():
    """Without gossip, a tree of switches has all blocks on the trunk behind the orderers."""
    sections = ledger([200], None, 300, 30, {"enabled": False}, hosts={"orderer": {"cores": 8}})
    sections["network"].update(
        links=[{"nodes": "orderer", "rate": "10Gbps"}], trunk={"rate": "1Gbps", "queue": 100}
    )

    result = il.run(sections)

    assert result.waits.query("kind == 'trunk'")["drops"].sum() > 0
    assert "the busiest resource is" in result.answer.bottleneck
    assert "drop" not in result.answer.bottleneck
