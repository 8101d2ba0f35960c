# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the shipped profiles say that a Fabric network's programs take, beside published figures."""

import iotledger as il
import pytest

pytestmark = pytest.mark.long

# Hyperledger Fabric 2.1.0 with Go chaincode and LevelDB read 1,445.4 values of 100 B a second and 324.5 of
# 64 KB (hyperledger/caliper-benchmarks, branch reports, docs/fabric/performance/2.1.0/goContract).
PUBLISHED = 324.5 / 1445.4

READS = """
name: reads
network: {{ fidelity: message, transport: tls, link: {{ rate: 20Gbps, delay: 15us }}, tcp: {{ sendBuffer: 4MB, receiveBuffer: 4MB }} }}
hosts: {{ all: {{ nodes: "*", shared: true, cores: 2 }} }}
fabric: {{ organizations: [{{ name: Org1 }}, {{ name: Org2 }}], orderers: 1, BatchTimeout: 250ms, costs: {profile} }}
workload:
  clients: 10
  operations:
    write100: {{ function: CreateAsset, arguments: ["s${{index}}", "${{bytes:100}}", "1", "x", "1"] }}
    write64000: {{ function: CreateAsset, arguments: ["l${{index}}", "${{bytes:64000}}", "1", "x", "1"] }}
    read100: {{ function: ReadAsset, arguments: ["s${{random:10}}"], readOnly: true }}
    read64000: {{ function: ReadAsset, arguments: ["l${{random:10}}"], readOnly: true }}
  rounds:
    - {{ label: a, operation: write64000, txNumber: 10, report: false, rateControl: &slots {{ type: closed-loop, opts: {{ slots: 20 }} }} }}
    - {{ label: b, operation: write100, txNumber: 10, report: false, rateControl: *slots }}
    - {{ label: small, operation: read100, txNumber: 450, rateControl: *slots }}
    - {{ label: large, operation: read64000, txNumber: 240, rateControl: *slots }}
"""


@pytest.mark.parametrize("profile", ["epyc-2-core", "paper-fabric-testbed"])
def test_large_values_are_read_as_much_slower_as_was_published(profile, tmp_path):
    path = tmp_path / "reads.yaml"
    path.write_text(READS.format(profile=profile), encoding="utf-8")

    ratios = []
    for seed in (1, 2, 3):  # the ratio of one such short run varies by 0.03
        rounds = il.run(il.Scenario.load(path).set("seed", seed)).transactions.groupby("round")
        rate = rounds.size() / (rounds["end_s"].max() - rounds["submit_s"].min())
        ratios.append(rate["large"] / rate["small"])

    assert sum(ratios) / len(ratios) == pytest.approx(PUBLISHED, abs=0.1)


# The same source has 593 writes of 100 B a second and 117 of 64 KB.
PUBLISHED_WRITES = 117 / 593

WRITES = """
name: writes
network: { fidelity: message, transport: tls, link: { rate: 20Gbps, delay: 15us }, tcp: { sendBuffer: 4MB, receiveBuffer: 4MB } }
hosts: { all: { nodes: "*", shared: true, cores: 2 } }
fabric: { organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }], orderers: 3, BatchTimeout: 250ms, costs: epyc-2-core }
workload:
  clients: 10
  operations:
    write100: { function: CreateAsset, arguments: ["s${index}", "${bytes:100}", "1", "x", "1"] }
    write64000: { function: CreateAsset, arguments: ["l${index}", "${bytes:64000}", "1", "x", "1"] }
  rounds:
    - { label: small, operation: write100, txNumber: 400, rateControl: &slots { type: closed-loop, opts: { slots: 50 } } }
    - { label: large, operation: write64000, txNumber: 150, rateControl: *slots }
"""


def test_large_values_are_written_as_much_slower_as_was_published(tmp_path):
    table = il.run(il.Scenario.parse(WRITES), out=tmp_path / "out").transactions

    rounds = table.groupby("round")
    rate = rounds.size() / (rounds["end_s"].max() - rounds["submit_s"].min())
    assert rate["large"] / rate["small"] == pytest.approx(PUBLISHED_WRITES, abs=0.06)


DELAYED = """
name: delayed
network: {{ transport: tls, topology: {{ type: star }}, link: {{ delay: 8ms, delayCost: {cost} }} }}
hosts: {{ all: {{ nodes: "*", shared: true, cores: 1 }} }}
fabric: {{ organizations: [{{ name: Org1 }}], orderers: 1, BatchTimeout: 250ms }}
workload:
  clients: 1
  operations:
    write: {{ function: CreateAsset, arguments: ["a", "x", "1", "x", "1"] }}
    read: {{ function: ReadAsset, arguments: ["a"], readOnly: true }}
  rounds:
    - {{ label: before, operation: write, txNumber: 1, report: false, rateControl: {{ type: closed-loop, opts: {{ slots: 1 }} }} }}
    - {{ label: reads, operation: read, txNumber: 20, rateControl: {{ type: closed-loop, opts: {{ slots: 1 }} }} }}
"""


def read_latency(cost, folder):
    """The median latency of reads [s] where a program takes this for each packet that it delays."""
    folder.mkdir()
    path = folder / "delayed.yaml"
    path.write_text(DELAYED.format(cost=cost), encoding="utf-8")
    table = il.run(il.Scenario.load(path), out=folder / "out").transactions
    return table[table["round"] == "reads"]["latency_s"].median()


def test_a_program_that_delays_packets_takes_its_time_for_each(tmp_path):
    longer = read_latency("500us", tmp_path / "slow") - read_latency("0s", tmp_path / "free")

    assert 4 * 0.0005 <= longer < 12 * 0.0005  # two links there, two back; acknowledgements go by too


@pytest.mark.parametrize("messages", ["fidelity: message", "links: [{ nodes: peer*, fidelity: message }]"])
def test_only_packets_can_be_delayed_by_a_program(messages):
    text = DELAYED.format(cost="1us").replace("transport: tls", f"transport: tls, {messages}")

    with pytest.raises(il.ScenarioError, match=r":\d+: network.link.delayCost: expected 0s with fidelity: message"):
        il.Scenario.parse(text)
