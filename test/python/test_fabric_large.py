# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Fabric on large machines: published peak throughputs, and what an answer says about them."""

import re
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._store import accuracy
from iotledger.reproduce import fabric_large

ROOT = Path(__file__).parents[2]
RECORDED = pd.read_csv(ROOT / "doc" / "data" / "fabric-large.csv")
RATIOS = RECORDED["simulated"] / RECORDED["published"]
STATED = f"gave {RATIOS.min():.2g} to {RATIOS.max():.3g} times the measured peak throughput"
PROFILE = ROOT / "profiles" / "fabric" / "epyc-2-core.yaml"
ROUND = "workload.rounds[0]"
# The blog's network, with a full core for each hardware thread.
MANY_CORES = {"hosts": {"servers": {"nodes": ["peer", "orderer"], "cores": 40}}}
SHORT = {
    "fabric.BatchSize.MaxMessageCount": 10,
    "workload.workers": 1,
    "workload.clients": 1,
    f"{ROUND}.txNumber": 20,
    f"{ROUND}.rateControl.opts.slots": 10,
}
MANY_ORGANIZATIONS = """
network: { fidelity: message, link: { delay: 100us, rate: 10Gbps } }
hosts: { peer: { cores: 16 }, client: { cores: 4 }, orderer: { cores: 2 } }
fabric:
  organizations: 40
  orderers: 1
  policy: OR('Org1MSP.peer')
  BatchTimeout: 200ms
  BatchSize: { MaxMessageCount: 100 }
  gossip: { enabled: false }
workload:
  clients: 1
  gateways: [peer1.org1]
  rounds:
    - { label: write, operation: CreateAsset, txNumber: 1000,
        rateControl: { type: closed-loop, opts: { slots: 400 } } }
"""


def describe(source: str, settings: dict[str, Any]) -> il.Scenario:
    return fabric_large.Peak(source, "", 0, settings).make_scenario()


@pytest.mark.long
def test_each_published_peak_is_predicted_within_30_percent(tmp_path: Path) -> None:
    assert cli.main(["reproduce", "fabric-large", "--out", str(tmp_path)]) == 0

    found = pd.read_csv(tmp_path / "fabric-large" / "comparison.csv")
    assert list(found["simulated"]) == pytest.approx(list(found["published"]), rel=0.3)
    assert list(found["simulated"]) == pytest.approx(list(RECORDED["simulated"]), rel=0.05)


def test_the_profile_and_the_manual_state_the_recorded_errors() -> None:
    large = yaml.safe_load(PROFILE.read_text(encoding="utf-8"))["measured"]["largeMachines"]
    page = (ROOT / "doc" / "fabric-validation.rst").read_text(encoding="utf-8")

    assert list(RECORDED["published"]) == [peak.published for peak in fabric_large.PEAKS]
    assert large["error"]["values"] == len(RECORDED)
    assert large["error"]["ratios"] == pytest.approx([RATIOS.min(), RATIOS.max()], abs=0.005)
    assert large["range"]["tps"] == [RECORDED["published"].min(), RECORDED["published"].max()]
    for row in RECORDED.itertuples():
        cells = f"{row.published:,} {row.simulated:,.0f} {row.error_percent:+.0f} %"
        assert f"{row.condition} {cells}" in " ".join(page.split())


def test_the_peak_leaves_out_the_start_and_the_end_of_a_closed_loop() -> None:
    # Two slots. The pipeline commits one transaction in 2 s, but the first and last ones sooner.
    ends = [1.0, 1.5, 3.5, 5.5, 7.5, 8.0, 8.5]
    numbers = range(len(ends))
    transactions = pd.DataFrame({"submit_s": [0, 0, *ends[:-2]], "end_s": ends, "block": numbers})
    blocks = pd.DataFrame({"number": numbers, "transactions": 1, "last_commit_s": ends})

    assert fabric_large.measure_peak(transactions, blocks) == 0.5


@pytest.mark.parametrize("settings", [{}, MANY_CORES])
def test_trust_gives_the_measured_range_for_large_machines(settings: dict[str, Any]) -> None:
    trust = il.run(describe("blog", {**SHORT, **settings})).answer.trust

    assert STATED in trust.text
    assert "extrapolated" not in trust.text


@pytest.mark.long
def test_only_a_throughput_gets_the_range_of_large_machines() -> None:
    load = {f"{ROUND}.txNumber": 3000, f"{ROUND}.rateControl.opts.slots": 1500}

    throughput, latency = (
        il.run(describe("blog", {**load, "answer": [figure]})).answer.trust.text
        for figure in ("throughput", "mean latency")
    )

    assert re.search(r"The real throughput .*may be [\d,]+ to [\d,]+", throughput)
    assert "not compared for latency" in latency and "The real" not in latency


@pytest.mark.long
@pytest.mark.parametrize(
    "settings, caveat",
    [
        ({"hosts.machines.cores": 8}, "8 cores per peer (measured: 2)"),
        ({"hosts.machines.speed": 2}, "hosts.machines.speed 2"),
        ({"fabric.stateDatabase": "CouchDB"}, "CouchDB"),
        ({"fabric.version": "3.1"}, "24 cores per peer (measured: 2)"),
        (
            {
                "workload.operations.write": {
                    "function": "Get",
                    "arguments": ["k"],
                    "readOnly": True,
                }
            },
            "24 cores per peer (measured: 2)",
        ),
    ],
)
def test_what_was_not_compared_is_still_extrapolated(settings: dict[str, Any], caveat: str) -> None:
    trust = il.run(describe("blog", {**SHORT, **settings})).answer.trust

    assert f"extrapolated to {caveat}" in trust.text


@pytest.mark.long
def test_each_point_of_a_sweep_over_cores_has_the_error_of_its_machines(tmp_path: Path) -> None:
    scenario = describe("blog", {**SHORT, "sweep": {"hosts.machines.cores": [2, 24]}})

    costs = il.sweep(scenario, out=tmp_path).answer.trust.costs

    errors = {tuple(cost.points): cost.error for cost in costs if cost.profile == "epyc-2-core"}
    measured = accuracy.check_file(PROFILE)
    assert measured
    assert errors == {(1,): measured["error"], (2,): measured["largeMachines"]["error"]}


def test_large_machines_need_their_cores(tmp_path: Path) -> None:
    path = tmp_path / "costs.yaml"
    path.write_text("measured:\n  setup: a\n  largeMachines: {error: {mean: 0}, range: {tps: 1}}\n")

    with pytest.raises(ValueError, match="3: measured.largeMachines.range: .*the key peerCores"):
        accuracy.check_file(path)


@pytest.mark.long
def test_a_block_takes_about_as_much_longer_than_its_logged_stages_as_was_published() -> None:
    """Androulaki et al. log 169 ms for a block of 670, but commit 3,560 transactions per second."""
    published = 1 / 3560 - 0.169 / 670
    hosts = {"peer": {"cores": 32}, "orderer": {"cores": 16}, "client": {"cores": 4}}
    settings = {"hosts": hosts, "fabric.orderers": 1, f"{ROUND}.txNumber": 6700}

    blocks = il.run(describe("androulaki", settings)).blocks.query("transactions == 670")

    ends = (blocks["first_commit_s"] + blocks["last_commit_s"]) / 2
    unlogged = ends.diff() - blocks["validation_s"] - blocks["commit_s"]
    assert unlogged.median() / 670 == pytest.approx(published, rel=0.5)


@pytest.mark.long
def test_below_the_peak_the_bottleneck_is_a_stage_and_not_packet_loss() -> None:
    rate = {"type": "fixed-rate", "opts": {"tps": 3000}}
    settings = {**MANY_CORES, f"{ROUND}.txNumber": 8000, f"{ROUND}.rateControl": rate}

    result = il.run(describe("blog", settings))

    answer = result.answer
    assert "of the latency is in the stage 'deliver and commit'" in answer.bottleneck
    assert "dropped" not in answer.bottleneck + str(answer)


@pytest.mark.long
def test_any_writers_saturates_the_orderer_and_a_signature_policy_does_not() -> None:
    """Fabric v2.4.3, common/policies/implicitmeta.go: each sub-policy verifies the signature."""
    scenario = il.Scenario.parse(MANY_ORGANIZATIONS)
    policies = {"Application": {"Writers": "OR('Org1MSP.member')"}}

    default = il.run(scenario)
    signature = il.run(scenario.set("fabric.policies", policies))

    assert re.search(r"CPU\s+of\s+orderer1\s+\(9\d", str(default.answer))
    slow, fast = (result.caliper["Throughput (TPS)"].iloc[0] for result in (default, signature))
    assert fast > 2 * slow
