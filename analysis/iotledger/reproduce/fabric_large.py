# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Published peak throughputs of Fabric on large machines, predicted with the default costs
(doc/fabric-validation.rst). No cost is fitted to them.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Mapping, Sequence

import pandas as pd

from .._base.points import Point
from .._base.progress import Progress, for_stream
from .._runs import sweeps
from .._runs.scenario import Scenario
from .comparison import Comparison, print_table, write_csv

SCENARIOS = Path(__file__).with_name("fabric-large")
LIMIT_PERCENT = 30.0
OPERATION = "workload.rounds[0].operation"
# How the runs in the notes of the blog's author differ from the blog's.
NOTES = {
    "fabric.version": "2.4",
    "fabric.BatchTimeout": "1s",
    "fabric.BatchSize.MaxMessageCount": 50,
    "fabric.BatchSize.PreferredMaxBytes": "512KB",
}


@dataclass(frozen=True)
class Peak:
    """The highest throughput that a source reports for one configuration."""

    source: str  # the name of its scenario, which cites it
    condition: str
    published: float  # [1/s]
    settings: Mapping[str, Any] = field(default_factory=dict)  # that differ from the scenario

    def make_scenario(self) -> Scenario:
        """Return a scenario that saturates this configuration."""
        scenario = Scenario.load(SCENARIOS / f"{self.source}.yaml")
        for key, value in self.settings.items():
            scenario.set(key, value)
        return scenario


PEAKS = (
    Peak("androulaki", "coin transfer, blocks of 670", 3560),
    Peak("thakkar", "write 20 B, blocks of 500", 2700),
    Peak("blog", "write 100 B, blocks of 500", 2947),
    Peak("blog", "write 1,000 B, blocks of 2 MB", 2939, {OPERATION: "writeLarge"}),
    Peak("blog", "write 100 B, blocks of 50", 2984, NOTES),
    Peak("blog", "read and write 100 B, blocks of 50", 2695, {**NOTES, OPERATION: "readWrite"}),
)


def run(out: Path, jobs: int | None) -> None:
    """Simulate every configuration, print the errors and write comparison.csv.

    @throws SweepError if a run failed
    """
    rows = compare(PEAKS, out, jobs, for_stream())
    write_csv(rows, out / "comparison.csv")
    print_table(rows)
    print(f"results: {out / 'comparison.csv'}")


def compare(
    peaks: Sequence[Peak], out: Path, jobs: int | None, progress: Progress | None = None
) -> list[Comparison]:
    """Simulate each configuration once, and return its published and simulated peak."""
    points = [
        Point.of(number, {}, f"{number}-{peak.source}", peak.make_scenario().core)
        for number, peak in enumerate(peaks, 1)
    ]
    plan = sweeps.plan_points(points, 1, out)
    with sweeps.locked(out):
        sweeps.make_runs(plan, sweeps.prepare(plan), jobs, progress=progress)
    rows = []
    for peak, point in zip(peaks, points):
        folder = out / point.folder / "run1"
        simulated = measure_peak(
            pd.read_csv(folder / "transactions.csv"), pd.read_csv(folder / "blocks.csv")
        )
        rows.append(
            Comparison(
                peak.source,
                "peak throughput",
                peak.condition,
                "1/s",
                peak.published,
                simulated,
                LIMIT_PERCENT,
                "predicted",
            )
        )
    return rows


def measure_peak(transactions: pd.DataFrame, blocks: pd.DataFrame) -> float:
    """Return the rate [1/s] at which the slowest peer commits in a closed loop's steady state.

    That lasts from the commit of the transactions that started together until the last one starts.
    """
    is_initial = transactions["submit_s"] < transactions["end_s"].min()
    is_steady = (blocks["number"] >= transactions.loc[is_initial, "block"].max()) & (
        blocks["last_commit_s"] <= transactions["submit_s"].max()
    )
    steady = blocks[is_steady]
    seconds = steady["last_commit_s"].max() - steady["last_commit_s"].min()
    return float(steady["transactions"].iloc[1:].sum() / seconds)
