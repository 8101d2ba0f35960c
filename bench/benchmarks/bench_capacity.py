# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench capacity`: what a capacity costs, against `find` and in the README's study."""

from __future__ import annotations

import statistics
import tempfile
from pathlib import Path
from typing import Any

import yaml

from iotledger._base.places import DRIVER
from iotledger.reproduce import capacity_designs
from iotledger.reproduce.capacity_designs import Design

from .bench_goals import Goal, in_turn, publish
from .stopwatch import time_command

SEED = 401  # of the designs; the search was developed with seeds below 100
STUDY = "latency-and-capacity"
# The first of these keys that a design has sets the rate of its load.
RATE_KEYS = {
    "workload": "workload.rounds[0].rateControl.opts.tps",
    "authentication": "authentication.interval",
    "traffic": "traffic.publishers[0].interval",
    "keyVerification": "keyVerification.rate",
}
METHOD = (
    "Each design of 'reproduce capacity' is written at half its capacity. The times are those of "
    "whole commands: 'run' with the answer capacity, of which the trials are a part, and 'find' "
    "for the load's rate while 'loss < 1%', which also names the bottleneck."
)


def run(out: Path, repetitions: int) -> None:
    """Measure, print the table, and write capacity.json and capacity.md.

    @param repetitions of the study; each design is measured once
    """
    out.mkdir(parents=True, exist_ok=True)
    rows = in_turn(capacity_designs.draw(SEED), _measure_design)
    studies = [_time("run", STUDY, "--jobs", "2") for _ in range(repetitions)]
    wall, cpu = (
        statistics.median(study[part] for study in studies) for part in ("wall_s", "cpu_s")
    )
    cells = [
        [row["design"], *(f"{row[part]:.1f}" for part in ("run_s", "trials_s", "find_s"))]
        for row in rows
    ]
    cells.append([STUDY, f"{cpu:.1f}", "", ""])
    head = ("scenario", "run with capacity, CPU [s]", "of which trials", "find, CPU [s]")
    trials, whole = (
        statistics.median(row[part] / row["find_s"] for row in rows)
        for part in ("trials_s", "run_s")
    )
    goals = [
        Goal("median CPU time of the trials, relative to find, at most", trials, 1 / 3),
        Goal("the same with the run as written and its report, at most", whole, 1 / 3),
        Goal(f"{STUDY} with both tables on two cores [s], at most", wall, 45),
    ]
    publish(out / "capacity", [*rows, *studies], rows, head, cells, goals, METHOD)


def _measure_design(design: Design) -> dict[str, Any]:
    keys = design.make_at(design.written.capacity / 2, design.written.seconds)
    sections = {key.partition(".")[0] for key in keys}
    rate_key = next(key for section, key in RATE_KEYS.items() if section in sections)
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        file = Path(folder, "design.yaml")
        file.write_text(yaml.safe_dump(keys), encoding="utf-8")
        plain = _time("run", str(file), "--set", "answer=throughput")
        asked = _time("run", str(file), "--set", "answer=capacity")
        found = _time("find", str(file), rate_key, "--while", "loss < 1%")
    return {
        "design": design.family.name,
        "run_s": asked["cpu_s"],
        "trials_s": asked["cpu_s"] - plain["cpu_s"],
        "find_s": found["cpu_s"],
    }


def _time(*arguments: str) -> dict[str, float]:
    """Return what a command costs with an empty folder for its results."""
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        return time_command([DRIVER, *arguments, "--out", folder])
