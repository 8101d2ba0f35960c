# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The signatures and identities that peers verify, and the overload that gossip causes."""

from pathlib import Path

import pytest
import yaml

import iotledger as il
from test_many_peers import MODES, ledger, measure

PROFILES = Path(__file__).resolve().parents[2] / "profiles"
SPEED = 1000  # of peers at which only the verification of a signature takes a notable time

# Two organizations whose clients have 40 or 80 identities each.
IDENTITIES = """
answer: [peer cpu, mean latency]
network: { fidelity: message }
fabric: { organizations: 2, orderers: 1 }
workload:
  clients: 160
  rounds:
    - { label: write, operation: CreateAsset, txNumber: 1280,
        rateControl: { type: fixed-rate, opts: { tps: 100 } } }
"""
LARGE_GROUP = """
answer: [peer cpu, mean latency]
network: { fidelity: message }
fabric:
  organizations: [{ name: Org1, peers: 450 }]
  orderers: 1
  gossip: { membership: load }
workload:
  clients: 1
  rounds:
    - { label: write, operation: CreateAsset, txDuration: 12s,
        rateControl: { type: fixed-rate, opts: { tps: 1 } } }
"""


def verifying_in(seconds, folder, cores=1):
    """Return the hosts of peers that take this time for a signature, and little for all else."""
    profile = yaml.safe_load((PROFILES / "epyc-go-1.19.yaml").read_text(encoding="utf-8"))
    profile["operations"]["ecdsa-p256-verify"]["cost"] = f"{seconds * SPEED}s"
    path = folder / "slow-signatures.yaml"
    path.write_text(yaml.safe_dump(profile), encoding="utf-8")
    # Without ledgerSpeed, a host with such slow signatures would count as a board.
    return {"peer": {"profile": str(path), "speed": SPEED, "ledgerSpeed": 1, "cores": cores}}


def growing(peers, mode, seconds, hosts):
    """Return a scenario whose ledger gets a block every two seconds."""
    scenario = ledger(peers, mode, seconds // 2, 0.5, {"blockGossipEnabled": False}, hosts=hosts)
    scenario["fabric"].update(costs="none", orderers=1, BatchTimeout="100ms")
    scenario["workload"].update(clients=1, workers=1)
    return scenario


def count_verifications(peers, mode, folder, **gossip):
    """Return gossip's verifications per peer and second, from the CPU time that it adds."""
    cost = 1e-3  # [s]
    scenario = growing(peers, mode, 100, verifying_in(cost, folder))
    scenario["fabric"]["gossip"].update(gossip)
    with_gossip = measure(il.run(scenario))["cpu"]
    scenario["fabric"]["gossip"] = {"enabled": False}
    return (with_gossip - measure(il.run(scenario))["cpu"]) / cost


# Measured with the gossip code of Fabric 2.4.9 on loopback: one organization, default intervals.
@pytest.mark.long
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("peers, measured", [(10, 29.3), (14, 38.5)])
def test_peers_verify_as_many_signatures_as_in_fabric(peers, measured, mode, tmp_path):
    count = count_verifications([peers], mode, tmp_path)

    print(f"{peers} peers, {mode}: {count:.1f} verifications per peer and second, for {measured}")
    assert count == pytest.approx(measured, rel=0.15)


@pytest.mark.long
@pytest.mark.parametrize("mode", MODES)
def test_the_policy_readers_verifies_the_messages_of_other_organizations(mode, tmp_path):
    """ANY Readers asks 5.5 of 10 organizations on average, and each verifies the signature.

    Of 10 peers, Fabric was measured to verify 17 StateInfo and 6 alive messages per second, the
    latter with two signatures. Its own are a tenth of the StateInfo, and 1.3 alive messages.
    """
    expected = (17 * 0.9 + 6 - 1.3) * 5.5 + 17 * 0.1 + 1.3 * 2

    assert count_verifications([1] * 10, mode, tmp_path) == pytest.approx(expected, rel=0.15)


@pytest.mark.long
@pytest.mark.parametrize("mode", MODES)
def test_peers_that_push_nothing_still_pull_three_snapshots(mode, tmp_path):
    """Every 4 s, a peer verifies the 10 heights in each of 3 snapshots: pullPeerNum is 3."""
    assert count_verifications([10], mode, tmp_path, propagatePeerNum=0) > 3 * 10 / 4


# Of 14 peers, each verifies about 24 signatures per second on one thread, and 15 on others.
@pytest.mark.long
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(
    "cores, cost, resource",
    [(1, 0.015, None), (1, 0.04, "CPU"), (8, 0.025, None), (8, 0.06, "thread")],
)
def test_a_peer_that_gossip_saturates_is_overloaded(mode, cores, cost, resource, tmp_path):
    answer = il.run(growing([14], mode, 60, verifying_in(cost, tmp_path, cores))).answer

    assert answer.overloaded == ([1] if resource else [])
    if resource:
        assert f"{resource} of peer" in answer.bottleneck
        assert "of its load is membership gossip" in answer.bottleneck


@pytest.mark.long
def test_alive_messages_that_the_load_puts_off_are_an_overload():
    answer = il.run(ledger([10, 10], "load", 200, 10, {"aliveTimeInterval": "10ms"})).answer

    assert answer.overloaded == [1]


@pytest.mark.long
def test_a_restarted_peer_has_lost_its_backlog(tmp_path):
    """In 0.3 s, it gets less than 3 s of new work: three snapshots, and 24 signatures a second."""
    scenario = growing([14], "load", 40, verifying_in(0.06, tmp_path, cores=8))
    scenario["faults"] = [{"type": "crash", "node": "peer*", "at": "20s", "until": "30.7s"}]

    result = il.run(scenario)

    crashed = result.faults["begin_s"].min()
    rows = result.load[result.load["kind"].isin(["thread", "gossip-cpu"])]
    rows = rows[rows["role"] == "peer"]
    assert rows.loc[rows["time_s"].between(crashed - 2, crashed - 0.1), "wait_s"].max() > 5
    assert not (rows.loc[rows["time_s"].between(crashed + 1, crashed + 11), "wait_s"] > 3).any()


@pytest.mark.long
def test_gossip_saturates_the_core_of_each_of_450_peers():
    answer = il.run(il.Scenario.parse(LARGE_GROUP)).answer

    assert answer.judgments[1].is_saturated or answer.overloaded
    assert "membership gossip saturates the CPU of peer" in " ".join(str(answer).split())


@pytest.mark.long
def test_the_identities_of_two_organizations_do_not_share_a_cache():
    """Only the first validation of the 80 further identities costs more: 1 ms at each peer."""
    few, many = (
        measure(il.run(il.Scenario.parse(IDENTITIES).set("workload.identities", identities)))
        for identities in (80, 160)
    )

    assert many["cpu"] == pytest.approx(few["cpu"], rel=0.05)
    assert many["latency"] == pytest.approx(few["latency"], rel=0.05)


@pytest.mark.long
def test_gossip_that_fills_its_thread_is_an_overload_even_if_its_backlog_levels_off():
    """Peers that lag learn more from snapshots, and so pass fewer heights on."""
    scenario = il.Scenario.parse(LARGE_GROUP)
    scenario.set("fabric.organizations[0].peers", 40).set("fabric.gossip.membership", "messages")
    scenario.set("hosts.peer", {"speed": 0.007, "cores": 16}).set("fabric.orderers", 3)
    scenario.set("workload.clients", 5)
    scenario.set("network.link.delay", "1ms").set("workload.rounds[0].txDuration", "40s")

    result = il.run(scenario)

    threads = result.load[result.load["kind"] == "gossip-thread"]
    assert (threads.loc[threads["time_s"] > 20, "busy"] > 0.99).all()
    assert result.answer.overloaded == [1]
