# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A round that overloads the network is simulated in full, and not extrapolated."""

import numpy as np
import pytest

import iotledger as il
from iotledger._calibrate import fabric_trials
from iotledger._calibrate.fabric_costs import COSTS
from iotledger._calibrate.fabric_inputs import read_load
from iotledger._calibrate.fabric_profile import Profile
from iotledger._calibrate.fabric_round_figures import needs_full_length

pytestmark = pytest.mark.long

# The latency climbs, but falls at the end, when the workers stop and free the shared cores.
SHARED = """
network:
  fidelity: message
  transport: tls
  link: { rate: 20Gbps, delay: 15us, queue: 100000 }
  mtu: 65535
  tcp: { sendBuffer: 4MB, receiveBuffer: 4MB }
hosts:
  machine: { nodes: "*", shared: true, cores: 10, profile: epyc-go-1.19 }
fabric:
  orderers: 2
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }, { name: Org3, peers: 1 }]
  BatchTimeout: 2s
  BatchSize: { MaxMessageCount: 500, PreferredMaxBytes: 2000KB }
  costFactors: { validation: 0.63, client: 0.64 }
workload:
  sdk: fabric-network
  workers: 4
  clients: 12
  operations:
    create:
      function: CreateAsset
      arguments: ["${uuid}", blue, "5", Org1MSP, "1"]
      endorsers: [Org1MSP, Org2MSP, Org3MSP]
  rounds:
    - { label: write, operation: create, txNumber: 12000,
        rateControl: { type: fixed-rate, opts: { tps: 800 } } }
"""
SLOW_PEER = """
network: { fidelity: message }
hosts: { peer: { cores: 1, speed: 0.05 } }
fabric: { organizations: 1, orderers: 1, BatchTimeout: 200ms, costs: none }
workload:
  rounds:
    - { label: write, operation: CreateAsset, txNumber: 800,
        rateControl: { type: fixed-rate, opts: { tps: 50 } } }
"""


def test_a_queue_that_shrinks_at_the_end_of_a_round_is_noticed():
    result = il.run(il.Scenario.parse(SHARED))

    assert needs_full_length(result.folder)


@pytest.mark.parametrize(
    "control, is_overloaded",
    [
        ({"type": "fixed-rate", "opts": {"tps": 50}}, True),
        ({"type": "fixed-rate", "opts": {"tps": 5}}, False),
        ({"type": "closed-loop", "opts": {"slots": 20}}, False),
    ],
)
def test_a_fit_gets_the_latency_of_the_full_round(control, is_overloaded, tmp_path, monkeypatch):
    monkeypatch.setattr(fabric_trials, "BUDGET", 0.1)
    scenario = il.Scenario.parse(SLOW_PEER).set("workload.rounds[0].rateControl", control)
    whole = il.run(scenario)
    load, _ = read_load("a", scenario, [whole.folder / "caliper.csv"], held_out=None, notes=[])
    trials = fabric_trials.Trials([load], Profile(None, False), tmp_path, jobs=1)

    values = trials.simulate(np.zeros(len(COSTS)))

    assert load.figures[0].name == "write: mean latency"
    assert values[0] == pytest.approx(load.figures[0].value, rel=0.05)
    assert (fabric_trials.IN_FULL in trials.notes) == is_overloaded
