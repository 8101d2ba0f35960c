# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Peers and orderers verify as many signatures as Fabric's packages were counted to."""

import pytest

import iotledger as il

VERIFY = 103e-6  # [s] in the profile epyc-go-1.19
LEDGER = """
network: {{ fidelity: message }}
crypto: {{ profile: epyc-go-1.19, execution: modelled }}
hosts: {{ peer: {{ cores: 1 }} }}
fabric:
  version: "3.1"
  costs: none
  organizations: {organizations}
  orderers: 1
  policy: "{policy}"
  BatchSize: {{ MaxMessageCount: 10 }}
workload:
  clients: 1
  rounds:
    - label: load
      operation: CreateAsset
      txNumber: 30
      rateControl: {{ type: closed-loop, opts: {{ slots: 10 }} }}
"""


def validation_per_transaction(organizations, policy):
    result = il.run(il.Scenario.parse(LEDGER.format(organizations=organizations, policy=policy)))
    blocks = result.blocks[result.blocks["transactions"] == 10]
    return blocks["validation_s"].min() / 10


@pytest.mark.parametrize(("organizations", "majority", "explicit"), [(4, 11, 3), (8, 37, 5)])
def test_majority_verifies_more_often_than_the_same_explicit_policy(
    organizations, majority, explicit
):
    """Counted with Fabric 3.1.4. Each verification also hashes about 1.5 KB, which takes 5 us."""
    peers = ", ".join(f"'Org{number}MSP.peer'" for number in range(1, organizations + 1))

    implicit = validation_per_transaction(organizations, "MAJORITY")
    written_out = validation_per_transaction(organizations, f"OutOf({explicit}, {peers})")

    assert (implicit - written_out) / VERIFY == pytest.approx(majority - explicit, rel=0.12)


def test_calling_another_chaincode_checks_the_clients_access_again():
    """core/chaincode/handler.go, checkACL: Writers asks (n + 1) / 2 of n organizations."""

    def latency(organizations, function, arguments):
        scenario = il.Scenario.parse(LEDGER.format(organizations=organizations, policy="ANY"))
        scenario.set("fabric.chaincode", "key-value")
        scenario.set("fabric.chaincodes", {"other": {"chaincode": "key-value"}})
        query = {"function": function, "arguments": arguments, "readOnly": True}
        scenario.set("workload.operations", {"CreateAsset": query})
        scenario.set("load.rateControl.opts.slots", 1)
        return il.run(scenario).transactions["latency_s"].median()

    def cost_of_call(organizations):
        called = latency(organizations, "Call", ["other", "Noop"])
        return called - latency(organizations, "Noop", [])

    assert (cost_of_call(8) - cost_of_call(2)) / VERIFY == pytest.approx(4.5 - 1.5, rel=0.12)
