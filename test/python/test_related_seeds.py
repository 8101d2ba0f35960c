# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Seeds keep their related numbers, and independent draws come from run numbers."""

import json
import warnings

import pytest

import iotledger as il
from in_process import call

SENSORS = {
    "network": {"fidelity": "message"},
    "traffic": {"duration": "2s", "publishers": {"count": 2, "interval": "1s"}},
}


def test_a_sweep_of_seeds_warns_and_keeps_their_numbers(quick):
    with pytest.warns(il.ScenarioWarning, match=r"sweep\.seed: .*sweep\.repetitions: 4"):
        result = il.sweep(SENSORS, {"seed": [1, 2, 3, 4]}, jobs=1)

    # Each sensor draws its phase in the period of 1 s.
    phases = result.telemetry.groupby(["seed", "publisher"])["sent_s"].min().unstack()
    gaps = (phases["publisher2"] - phases["publisher1"]) % 1
    assert gaps.tolist() == pytest.approx([0.166, 0.333, 0.499, 0.665], abs=0.001)


@pytest.mark.parametrize(
    "line, options, place",
    [
        ("sweep: { seed: [1, 2] }", [], "s.yaml:2"),
        ("", ["--sweep", "seed=1,2"], "--sweep"),
        ("sweep: { seed: [1, 2] }", ["--seed", "3"], None),
        ("sweep: { seed: [7], repetitions: 2 }", [], None),
    ],
)
def test_check_warns_of_several_seeds(line, options, place, tmp_path):
    (tmp_path / "s.yaml").write_text(f"traffic: {{ publishers: {{ count: 2 }} }}\n{line}")

    _, said, code = call("check", "s.yaml", *options, cwd=tmp_path)

    expected = (
        f"warning: {place}: sweep.seed: the random numbers of different seeds are related; for "
        "independent draws, use repetitions (sweep.repetitions: 2, or --sweep repetitions=2)\n"
    )
    assert (code, said) == (0, expected if place else "")


def test_compare_warns_only_if_the_seeds_differ():
    first, second = (il.run({**SENSORS, "seed": seed}) for seed in (1, 2))

    with pytest.warns(il.ScenarioWarning, match=r"\(1 in A, 2 in B\).*sweep\.repetitions"):
        assert il.compare(first, second).warnings
    with warnings.catch_warnings():
        warnings.simplefilter("error", il.ScenarioWarning)
        assert il.compare(first, il.run(SENSORS, run=2)).warnings == []


@pytest.mark.long
@pytest.mark.filterwarnings("default::iotledger.ScenarioWarning")
def test_the_command_compare_warns_and_pairs_only_the_runs_of_one_seed(tmp_path):
    il.sweep(SENSORS, repetitions=3, out=tmp_path / "a")
    with pytest.warns(il.ScenarioWarning):
        il.sweep(SENSORS, {"seed": [1, 2]}, repetitions=3, out=tmp_path / "b")

    printed, said, code = call("compare", "a", "b", "--json", "--out=c", cwd=tmp_path)

    found = json.loads(printed)
    (warning,) = found["warnings"]
    assert code == 0 and said.count(f"warning: {warning}") == 1
    assert "seeds differ (1 in A, 2 in B)" in (tmp_path / "c" / "comparison.html").read_text()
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
