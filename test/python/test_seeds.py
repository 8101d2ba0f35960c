# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Different seeds, like different run numbers, draw independent numbers."""

import json
import warnings

import numpy as np
import pytest

import iotledger as il
from in_process import call

SENSORS = {
    "network": {"fidelity": "message"},
    "traffic": {"duration": "2s", "publishers": {"count": 2, "interval": "1s"}},
}


def draw_phases(run=1, **keys):
    """Return the share of its period at which each of 500 sensors sends."""
    traffic = {"duration": "10s", "publishers": {"count": 500, "interval": "10s"}}
    rows = il.run({**SENSORS, "traffic": traffic, **keys}, run).telemetry
    return rows.groupby("publisher")["sent_s"].min().to_numpy() / 10


@pytest.mark.long
def test_seeds_and_runs_are_uncorrelated():
    phases = [draw_phases(seed=seed) for seed in (1, 2, 3, 4, 4_294_944_442)]
    phases += [draw_phases(2, seed=seed) for seed in (1, 2)]

    correlations = np.corrcoef(phases)[np.triu_indices(len(phases), 1)]

    # Of 21 correlations of independent numbers, one exceeds 3.5 standard errors once in 100 tries.
    assert np.abs(correlations).max() < 3.5 / np.sqrt(500)


def test_seed_1_draws_the_numbers_of_ns3():
    assert (draw_phases() == draw_phases(mixSeed=False)).all()


def test_a_stored_scenario_keeps_the_numbers_of_its_seed(tmp_path):
    phases = []
    for seed in (1, 2, 3):
        path = tmp_path / f"{seed}.yaml"
        path.write_text(json.dumps({"format": 1, "seed": seed, **SENSORS}))
        with warnings.catch_warnings(action="ignore"):  # they name the former defaults
            rows = il.run(il.Scenario.load(path)).telemetry
        phases.append(rows.groupby("publisher")["sent_s"].min())

    # Seed s draws s times the numbers of seed 1, modulo 1.
    gaps = [(sent["publisher2"] - sent["publisher1"]) % 1 for sent in phases]
    assert gaps == pytest.approx([0.166, 0.333, 0.499], abs=0.001)


@pytest.mark.long
def test_the_generators_of_programs_are_uncorrelated():
    def draw(seed):
        numbers = np.zeros(300)

        async def device(node):
            numbers[node.number - 1] = node.random.random()

        devices = {"duration": "1min", "dev": {"program": device, "count": 300}}
        il.run({"network": {"fidelity": "message"}, "devices": devices, "seed": seed})
        return numbers

    assert abs(np.corrcoef(draw(1), draw(2))[0, 1]) < 3 / np.sqrt(300)


@pytest.mark.long
def test_compare_pairs_only_the_runs_of_one_seed(tmp_path):
    il.sweep(SENSORS, repetitions=3, out=tmp_path / "a")
    il.sweep(SENSORS, {"seed": [1, 2]}, repetitions=3, out=tmp_path / "b")

    printed, _, code = call("compare", "a", "b", "--json", "--out=c", cwd=tmp_path)

    found = json.loads(printed)
    assert code == 0 and not found["warnings"]
    bases = {(row["seed"], row["basis"]) for row in found["rows"] if row["basis"]}
    assert bases == {("1", "pairs"), ("2", "runs")}


@pytest.mark.long
@pytest.mark.parametrize("precision", [None, "20%"])
def test_find_confirms_a_limit_with_the_repetitions_of_one_seed(precision, tmp_path):
    scenario = {
        "seed": 7,
        "network": {"fidelity": "message"},
        "mqtt": {"packetCost": "20ms"},
        "traffic": {"duration": "20s", "publishers": {"count": 20, "interval": "1s"}},
        **({"precision": precision, "budget": "2s"} if precision else {}),
    }

    il.find(scenario, "publishers.count", "broker cpu < 50%", tries=4, out=tmp_path)

    runs = [json.loads(path.read_text()) for path in tmp_path.glob("tries/*/0*/run*/manifest.json")]
    assert {run["seed"] for run in runs} == {7}
    assert {run["run"] for run in runs} >= ({1, 2} if precision else {1, 2, 3})
