# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A peer validates, decodes and commits one block at a time, and logs only two of these stages."""

from pathlib import Path
from typing import Any

import pandas as pd
import pytest
import yaml

import iotledger as il
from iotledger._measured.peer_log import read_peer_log
from iotledger.reproduce import validation_runs

TRANSACTIONS = 10  # per block
DECODING = 0.002  # [s] per transaction
NETWORK = f"""
network: {{ fidelity: message }}
hosts: {{ peer: {{ cores: 16 }} }}
fabric:
  organizations: [{{ name: Org1, peers: 1 }}]
  orderers: 1
  BatchSize: {{ MaxMessageCount: {TRANSACTIONS} }}
workload:
  rounds:
    - {{ label: a, operation: CreateAsset, txNumber: {4 * TRANSACTIONS},
        rateControl: {{ type: closed-loop, opts: {{ slots: {TRANSACTIONS} }} }} }}
results: {{ peerLogs: true }}
"""


def run(folder: Path, **sections: Any) -> il.Result:
    """Run NETWORK with a profile that has only some sections, and so no random times."""
    folder.mkdir()
    profile = folder / "costs.yaml"
    profile.write_text(
        yaml.safe_dump({"name": "a", "description": "b", "library": "c", **sections})
    )
    return il.run(il.Scenario.parse(NETWORK).set("fabric.costs", str(profile)), out=folder / "out")


def read_unlogged_times(result: il.Result) -> list[float]:
    """Return the time between each block's two log lines that the commit does not explain [s]."""
    lines = (result.folder / "peer-logs" / "peer1.org1.log").read_text().splitlines()
    validated, committed = (
        pd.to_datetime([line.partition(" UTC")[0] for line in lines if f"{word} block" in line])
        for word in ("Validated", "Committed")
    )
    between = (committed - validated).total_seconds()[-4:]
    return list(between - result.blocks["commit_s"].iloc[-4:])


# Fabric v2.4.3, gossip/privdata/coordinator.go: StoreBlock calls getTxPvtdataInfoFromBlock, a plain
# loop over the transactions, between Validate and CommitLegacy.
@pytest.mark.parametrize("factor", [1, 3])
def test_decoding_is_serial_and_in_neither_logged_stage(factor: int, tmp_path: Path) -> None:
    factors = {"Commit": factor}
    plain = run(tmp_path / "plain", factors=factors)

    result = run(tmp_path / "slow", factors=factors, peer={"DecodeTransaction": f"{DECODING}s"})

    expected = factor * TRANSACTIONS * DECODING
    assert read_unlogged_times(result) == pytest.approx([expected] * 4, abs=0.001)
    delays = [
        (blocks["first_commit_s"] - blocks["agreed_s"]).iloc[-4:].mean()
        for blocks in (plain.blocks, result.blocks)
    ]
    assert delays[1] - delays[0] == pytest.approx(expected, rel=0.01)
    for column in ("validation_s", "commit_s"):
        assert list(result.blocks[column].iloc[-4:]) == pytest.approx(
            list(plain.blocks[column].iloc[-4:]), rel=0.01
        )


def test_a_profile_without_that_cost_has_no_such_step(tmp_path: Path) -> None:
    assert read_unlogged_times(run(tmp_path / "plain")) == pytest.approx([0] * 4, abs=0.001)


def test_decoding_is_cpu_time_and_no_wait_for_private_data(tmp_path: Path) -> None:
    result = run(tmp_path / "slow", peer={"DecodeTransaction": f"{DECODING}s"})

    waits = pd.read_csv(result.folder / "waits.csv")

    assert "pipeline" in set(waits["kind"])
    assert "private-data" not in set(waits["kind"])


@pytest.mark.long
def test_an_isolated_peer_takes_about_the_recorded_time_for_a_small_block(tmp_path: Path) -> None:
    """The peers with two cores lag behind the others, and so commit block after block."""
    replay = pd.read_csv(validation_runs.MEASURED / "replay.csv", comment="#")
    recorded = replay.set_index("transactions").loc[1]
    fast = ["orderer", "client", "peer1.org1", "peer1.org2"]
    hosts = {
        "fast": {"nodes": fast, "cores": 16, "speed": 2},
        "alone": {"nodes": ["peer2.org1", "peer2.org2"], "cores": 2, "profile": "epyc-go-1.19"},
    }
    scenario = il.Scenario.load(validation_runs.SCENARIO)
    scenario.set("hosts", hosts)
    scenario.set("network.fidelity", "message")
    scenario.set("fabric.BatchSize.MaxMessageCount", 1)
    scenario.set("fabric.gossip.blockGossipEnabled", False)
    scenario.set("workload.gateways", ["peer1.org1", "peer1.org2"])
    scenario.set("workload.rounds[2].txNumber", 400)
    scenario.set("workload.rounds[2].rateControl.opts.slots", 400)
    scenario.set("results.peerLogs", True)

    logs = il.run(scenario, out=tmp_path).folder / "peer-logs"

    blocks = pd.concat(read_peer_log(path).blocks for path in logs.glob("peer2.*"))
    simulated = 1e3 * (blocks["validation_s"] + blocks["commit_s"]).mean()
    assert simulated == pytest.approx(recorded["validate_ms"] + recorded["commit_ms"], rel=0.25)
