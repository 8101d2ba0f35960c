# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Confidence intervals and verdicts keep their promise where values are correlated: in the queue of
a busy link.
"""

import numpy as np
import pytest

import iotledger as il
from iotledger import cli
from iotledger._base import quantities
from iotledger._compare import ratios
from iotledger._compare.ratios import Mean

INTERVAL = 0.1  # [s] between Poisson arrivals, on average
QUEUE = {
    "network": {"fidelity": "message", "link": {"rate": "100kbps", "delay": "10ms"}},
    "mqtt": {"noDelay": True},  # so that all messages wait in the link's queue
    "traffic": {
        "duration": "2min",
        "publishers": {"count": 1, "payload": "1000B", "arrivals": "poisson", "interval": "100ms"},
    },
}
RUNS = 200


@pytest.fixture(scope="module")
def runs():
    """The telemetry of each of many independent runs."""
    return [rows for _, rows in il.sweep(QUEUE, repetitions=RUNS).telemetry.groupby("run")]


def groups(count):
    """As many sets of runs as there are runs, each of `count` different runs."""
    draw = np.random.default_rng(1)
    return [draw.choice(RUNS, count, replace=False) for _ in range(RUNS)]


def long_run_mean(runs):
    return np.mean(np.concatenate([run["latency_s"] for run in runs]))


@pytest.mark.long
def test_the_link_is_an_m_d_1_queue_that_is_85_percent_utilized(runs):
    service = runs[0]["received_s"].diff().median()  # most messages leave back to back
    utilization = service / INTERVAL
    wait = utilization * service / (2 * (1 - utilization))  # Pollaczek and Khinchine

    assert utilization == pytest.approx(0.85, abs=0.015)
    # Each run begins with an empty queue.
    assert 0.85 < (long_run_mean(runs) - runs[0]["latency_s"].min()) / wait < 1


@pytest.mark.parametrize("repetitions", [2, 5, 10])
@pytest.mark.long
def test_the_interval_of_repetitions_contains_the_long_run_mean(runs, repetitions):
    truth, hits = long_run_mean(runs), 0
    for chosen in groups(repetitions):
        latencies = [runs[place]["latency_s"].to_numpy() for place in chosen]
        found = quantities.describe(
            np.concatenate(latencies), np.repeat(chosen, [len(samples) for samples in latencies])
        )
        hits += abs(found["mean"] - truth) <= found["ci95"]

    print(f"{hits} of {RUNS} intervals of {repetitions} repetitions contain {truth:.3f} s")
    assert hits >= 0.88 * RUNS


@pytest.mark.parametrize("repetitions", [5, 30])
def test_the_interval_is_of_the_printed_mean_where_runs_with_more_messages_are_slower(repetitions):
    """A run has 1 to 100 messages, each as many seconds late: a message is (2 * 100 + 1) / 3 s late
    on average.
    """
    draw, hits = np.random.default_rng(1), 0
    for _ in range(1000):
        counts = draw.integers(1, 101, repetitions)
        found = quantities.describe(
            np.repeat(counts, counts).astype(float), np.repeat(range(repetitions), counts)
        )
        hits += abs(found["mean"] - 201 / 3) <= found["ci95"]

    print(f"{hits} of 1000 intervals of {repetitions} repetitions contain the mean")
    assert 900 <= hits <= 975


@pytest.mark.parametrize("repetitions", [1, 2, 5])
@pytest.mark.long
def test_few_results_that_differ_only_in_their_runs_are_called_different(runs, repetitions):
    means = np.array([run["latency_s"].mean() for run in runs])

    verdicts = [
        ratios.of_means(*(Mean.of(half.tolist()) for half in np.split(means[chosen], 2))).verdict
        for chosen in groups(2 * repetitions)
    ]

    different = verdicts.count("higher") + verdicts.count("lower")
    print(f"{different} of {RUNS} pairs of {repetitions} repetitions are called different")
    assert different <= 0.1 * RUNS


def test_a_single_run_prints_no_interval_and_gets_no_verdict(tmp_path, capfd):
    path = tmp_path / "queue.yaml"
    path.write_text(il.Scenario.of(QUEUE).to_yaml(), encoding="utf-8")
    for seed in "12":
        assert cli.main(["run", str(path), "--seed", seed, "--out", str(tmp_path / seed)]) == 0

    found = il.compare(tmp_path / "1", tmp_path / "2")

    assert "±" not in capfd.readouterr().out
    assert il.Result(tmp_path / "1").summary["ci95"].isna().all()
    assert set(found.table["verdict"]) == {"same", "untested"} and found.table["low"].isna().all()
