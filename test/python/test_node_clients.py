# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Clients of the SDKs for Node.js have costs of their own, and one thread."""

import iotledger as il

QUERIES = """
network: { fidelity: message, link: { delay: 100us } }
crypto: { profile: epyc-go-1.19, execution: modelled }
hosts: { peer: { cores: 16 }, client: { cores: 4 } }
fabric: { organizations: 2, orderers: 1, BatchTimeout: 200ms }
workload:
  clients: 1
  operations: { get: { function: AssetExists, arguments: [a], readOnly: true } }
  rounds:
    - label: read
      operation: get
      txNumber: 400
      rateControl: { type: closed-loop, opts: { slots: 20 } }
"""


def queries_per_second(key, value):
    queries = il.run(il.Scenario.parse(QUERIES).set(key, value)).transactions
    assert len(queries) == 400 and set(queries["code"]) == {"OK"}
    return len(queries) / (queries["end_s"].max() - queries["submit_s"].min())


def test_a_worker_with_fabric_network_sends_a_few_hundred_queries_per_second():
    """One Caliper worker sent about 160, in public reports and in the IoT platform's paper. The
    profile has the SDK without Caliper.
    """
    assert 150 < queries_per_second("workload.sdk", "fabric-network") < 400


def test_a_worker_with_fabric_network_sends_at_most_a_few_hundred_writes_per_second():
    """One process sent 290 to 300, in a public report of an unknown machine."""
    scenario = il.Scenario.parse(QUERIES).set("workload.sdk", "fabric-network")
    scenario.set("read.operation", "CreateAsset").set("read.rateControl.opts.slots", 100)

    writes = il.run(scenario).transactions

    assert set(writes["code"]) == {"VALID"}
    assert 100 < len(writes) / (writes["end_s"].max() - writes["submit_s"].min()) < 300


def test_the_gateway_sdk_for_node_is_limited_by_one_core():
    """A query took the real SDK 1.0 to 1.7 ms of CPU time, and one in Go took 0.24 ms."""
    assert 1 / 1.8e-3 < queries_per_second("workload.language", "node") < 1 / 1e-3
    assert queries_per_second("workload.language", "go") > 1 / 0.5e-3


def test_a_limit_of_the_node_client_is_not_called_validated():
    trust = il.run(il.Scenario.parse(QUERIES).set("workload.language", "node")).answer.trust

    assert any("fabric-gateway-node" in text for text in trust.costs[0].outside)


def test_costs_without_node_clients_give_a_warning():
    scenario = il.Scenario.parse(QUERIES).set("workload.language", "node")

    assert not scenario.warnings
    assert "no costs for Node.js" in scenario.set("fabric.costs", "none").warnings[0]
