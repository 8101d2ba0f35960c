# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Clients of fabric-network with `discover: false`. The rules are those of fabric-sdk-node v2.2.3:
`submit` in transaction.ts, `send` in Proposal.js, and `build` and `send` in Commit.js.
"""

import pytest

import iotledger as il

# The slow peer commits late, so it often endorses on an older state than the others.
LAGGING = """
network: { fidelity: message }
hosts: { slow: { nodes: peer1.org3, speed: 0.1 } }
fabric: { organizations: 3, orderers: 1, BatchTimeout: 200ms }
workload:
  sdk: fabric-network
  clients: 1
  operations:
    create: { function: CreateAsset, arguments: ["${uuid}", blue, "5", Org1MSP, "1"] }
    move:
      function: TransferAsset
      arguments: ["${uuid:create:3}", "owner${index}"]
      endorsers: [Org1MSP, Org2MSP, Org3MSP]
  rounds:
    - { label: create, operation: create, txNumber: 3,
        rateControl: { type: fixed-rate, opts: { tps: 10 } } }
    - { label: move, operation: move, txNumber: 100,
        rateControl: { type: fixed-rate, opts: { tps: 10 } } }
"""
PLAIN = """
network: { fidelity: message }
fabric:
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }, { name: Org3, peers: 1 }]
  orderers: 3
  BatchTimeout: 200ms
workload:
  sdk: fabric-network
  clients: 1
  operations:
    call: { function: CreateAsset, arguments: ["${uuid}", blue, "5", Org1MSP, "1"] }
  rounds:
    - { label: load, operation: call, txNumber: 10,
        rateControl: { type: fixed-rate, opts: { tps: 1 } } }
"""


def run(text, settings):
    scenario = il.Scenario.parse(text).set("workload.discover", False)
    for key, value in settings.items():
        scenario.set(key, value)
    return il.run(scenario)


def move(settings):
    return run(LAGGING, settings).transactions.query("round == 'move'")


def test_with_discovery_differing_endorsements_are_not_ordered():
    aborted = move({"workload.discover": True}).query("code == 'ABORTED'")

    assert len(aborted) > 0 and aborted["block"].isna().all()


@pytest.mark.parametrize("fidelity", ["message", pytest.param("packet", marks=pytest.mark.long)])
def test_differing_endorsements_are_ordered_and_the_peers_decide(fidelity):
    moves = move({"network.fidelity": fidelity})

    assert moves["block"].notna().sum() == 100
    assert set(moves["code"]) <= {"VALID", "MVCC_READ_CONFLICT", "ENDORSEMENT_POLICY_FAILURE"}


def test_the_result_of_the_first_peer_is_submitted_even_if_it_arrives_last():
    def count_failures(slow):
        return (move({"hosts.slow.nodes": slow})["code"] == "ENDORSEMENT_POLICY_FAILURE").sum()

    # The two fast peers are a majority, but their signatures do not cover the slow one's result.
    assert count_failures("peer1.org1") > count_failures("peer1.org3") + 5


@pytest.mark.parametrize(
    "settings, peers",
    [({}, 5), ({"workload.operations.call.endorsers": ["Org1MSP", "Org3MSP"]}, 3)],
)
def test_all_peers_of_the_channel_or_of_the_named_organizations_endorse(settings, peers):
    result = run(PLAIN, {**settings, "results.peerLogs": True})

    logs = [path.read_text() for path in (result.folder / "peer-logs").glob("peer*.log")]
    assert sum(log.count("finished chaincode: asset") == 10 for log in logs) == peers


@pytest.mark.parametrize(
    "settings",
    [
        {"fabric.gossip.enabled": False},
        {"faults": [{"type": "stop", "node": "peer1.org1", "at": "0s"}]},
        {
            "faults": [{"type": "stop", "node": "orderer1", "at": "0s"}],
            "load.rateControl.opts.tps": 0.3,
        },
    ],
    ids=["no gossip", "first peer down", "first orderer down"],
)
def test_transactions_commit_with_the_servers_that_respond(settings):
    assert list(run(PLAIN, settings).transactions["code"])[-3:] == ["VALID"] * 3


def test_a_transaction_that_no_peer_endorses_is_not_ordered():
    call = {"function": "TransferAsset", "arguments": ["missing", "Ann"]}

    transactions = run(PLAIN, {"workload.operations.call": call}).transactions

    assert set(transactions["code"]) == {"ABORTED"} and transactions["block"].isna().all()


def with_profiles(*profiles):
    organizations = [
        {"mspid": f"Org{number}MSP", **({"connectionProfile": profile} if profile else {})}
        for number, profile in enumerate(profiles, 1)
    ]
    network = {"channels": [{"channelName": "mychannel"}], "organizations": organizations}
    return il.Scenario.parse(PLAIN).set("workload.clients", 2).set("workload.network", network)


# Caliper 0.6.0, ConnectionProfileDefinition.js and ConnectorConfiguration.js.
@pytest.mark.parametrize(
    "profile, discover",
    [
        ({"discover": False}, False),
        ({"discover": True}, True),
        ({"path": "a"}, False),
        (None, True),
    ],
)
def test_a_network_file_sets_the_default(profile, discover):
    scenario = with_profiles(profile)

    assert scenario.get("workload.discover") is discover
    assert scenario.set("workload.discover", not discover).get("workload.discover") is not discover


def test_organizations_that_differ_cause_a_warning_only_with_fabric_network():
    scenario = with_profiles({"discover": False}, {"discover": True})

    assert any("differ in connectionProfile.discover" in text for text in scenario.warnings)
    scenario.set("workload.sdk", "fabric-gateway")
    assert not any("discover" in text for text in scenario.warnings)


def test_discover_in_a_network_file_must_be_a_flag():
    with pytest.raises(ValueError, match="connectionProfile.discover: expected true or false"):
        with_profiles({"discover": "never"}).get("workload.discover")
