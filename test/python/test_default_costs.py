# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A ledger has the costs that were measured for its version, also in stored and resumed sweeps."""

import json
import shutil

import pytest
import yaml

import iotledger as il

LEDGER = """
network: { fidelity: message }
crypto: { execution: modelled }
fabric: { organizations: 2, orderers: 1, BatchTimeout: 100ms }
workload:
  rounds:
    - { label: a, operation: CreateAsset, txNumber: 5,
        rateControl: { type: fixed-rate, opts: { tps: 50 } } }
"""
VERSIONS = "sweep: { fabric.version: ['2.4', '3.1'] }"


def latencies(settings):
    scenario = il.Scenario.parse(LEDGER)
    for key, value in settings.items():
        scenario.set(f"fabric.{key}", value)
    return list(il.run(scenario).transactions["latency_s"])


def read_points(folder):
    """Return the cost profile and the block gossip of each point."""
    paths = sorted(folder.glob("0*/scenario.yaml"))
    ledgers = [yaml.safe_load(path.read_text())["fabric"] for path in paths]
    return [(ledger["costs"], ledger["gossip"]["blockGossipEnabled"]) for ledger in ledgers]


def interrupt(folder):
    """Leave a sweep's first run, as another build has made it, and return that run's manifest."""
    (folder / "manifest.json").unlink()
    shutil.rmtree(next(folder.glob("0002*/run1")))
    return next(folder.glob("0001*/run1/manifest.json"))


@pytest.mark.parametrize(
    "settings, profile",
    [
        ({}, "epyc-2-core"),
        ({"version": "2.5"}, "epyc-2-core"),
        ({"version": "3.1.4"}, "epyc-2-core-3.1"),
        ({"OrdererType": "BFT", "orderers": 4}, "epyc-2-core-3.1"),
    ],
)
def test_a_scenario_that_names_no_costs_has_those_of_its_version(settings, profile):
    default = latencies(settings)

    assert default == latencies({**settings, "costs": profile})
    assert default != latencies({**settings, "costs": "none"})


@pytest.mark.usefixtures("quick")
def test_the_stored_scenario_of_a_sweep_over_versions_gives_each_its_own_defaults(tmp_path):
    il.sweep(il.Scenario.parse(LEDGER + VERSIONS), out=tmp_path / "first")

    il.sweep(il.Scenario.load(tmp_path / "first" / "scenario.yaml"), out=tmp_path / "second")

    assert read_points(tmp_path / "second") == [("epyc-2-core", True), ("epyc-2-core-3.1", False)]


@pytest.mark.usefixtures("quick")
def test_an_earlier_sweep_over_versions_continues_as_it_began(tmp_path):
    """Earlier releases had no costs by default, and stored the gossip of the first version."""
    il.sweep(il.Scenario.parse(LEDGER + VERSIONS).set("fabric.costs", "none"), out=tmp_path)
    manifest = interrupt(tmp_path)
    facts = json.loads(manifest.read_text())
    facts["written"].remove("fabric.costs")
    facts["versions"]["iot-ledger"] = "1.0.0"
    manifest.write_text(json.dumps(facts))
    stored = tmp_path / "scenario.yaml"
    _, text = stored.read_text().split("\n", 1)  # without the format
    stored.write_text(text.replace("  gossip:\n", "  gossip:\n    blockGossipEnabled: true\n"))
    assert "blockGossipEnabled" in stored.read_text()

    with pytest.warns(UserWarning, match="original defaults"):
        il.sweep(il.Scenario.parse(LEDGER + VERSIONS), out=tmp_path, keep=True)

    assert read_points(tmp_path) == [("none", True), ("none", False)]


@pytest.mark.usefixtures("quick")
def test_keeping_runs_of_a_profile_that_has_changed_gives_a_warning(tmp_path):
    scenario = il.Scenario.parse(LEDGER + VERSIONS)
    il.sweep(scenario, out=tmp_path)
    manifest = interrupt(tmp_path)
    facts = json.loads(manifest.read_text())
    facts["profileDigests"]["fabric/epyc-2-core"] = "0" * 64
    manifest.write_text(json.dumps(facts))

    with pytest.warns(UserWarning, match="a bundled profile has changed"):
        il.sweep(scenario, out=tmp_path, keep=True)
