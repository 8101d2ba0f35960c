# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench python`: what devices in Python cost beside the same in C++.

Each run has a process of its own, and the two languages take turns. Measured is the CPU time from
the scenario that is read to the tables that are written. Both must write the same tables.
"""

from __future__ import annotations

import json
import statistics
import sys
import tempfile
from pathlib import Path
from typing import Any, Mapping

from iotledger._base.places import DRIVER

from .bench_goals import PROGRAMS, BenchError, Goal, ask, ask_scenario, in_turn, publish

SCENARIO = DRIVER.parent / "bench" / "meters.yaml"
PYTHON_COST = DRIVER.parent / "bench" / "python_cost.py"
# By packets a message takes ten times as long.
CASES = {
    "packet level": {"network.fidelity": "packet", "devices.duration": "15min"},
    "message level": {"network.fidelity": "message"},
}
LIMITS = {"packet level": 1.15, "message level": 1.7}
HEAD = ("1,000 meters", "messages", "C++ [s]", "Python [s]", "ratio", "overhead per message [µs]")


def run(out: Path, repetitions: int, programs: Path | None = None) -> None:
    """Measures, prints the table and writes python.json and python.md."""
    out.mkdir(parents=True, exist_ok=True)
    raw = in_turn(
        [*CASES] * repetitions,
        lambda case: {"case": case, **measure(programs or PROGRAMS, CASES[case])},
    )
    rows = []
    for case in CASES:
        samples = [sample for sample in raw if sample["case"] == case]
        medians: dict[str, Any] = {"case": case}
        for name in ("messages", "cpp_s", "python_s", "ratio"):
            medians[name] = statistics.median(sample[name] for sample in samples)
        rows.append(medians)
    cells = [
        [
            row["case"],
            f"{row['messages']:,.0f}",
            f"{row['cpp_s']:.2f}",
            f"{row['python_s']:.2f}",
            f"{row['ratio']:.2f}",
            f"{1e6 * (row['ratio'] - 1) * row['cpp_s'] / row['messages']:.1f}",
        ]
        for row in rows
    ]
    goals = [
        Goal(
            f"CPU of Python relative to C++, {row['case']}, at most",
            row["ratio"],
            LIMITS[row["case"]],
        )
        for row in rows
    ]
    publish(out / "python", raw, rows, HEAD, cells, goals)


def measure(programs: Path, changes: Mapping[str, Any]) -> dict[str, float]:
    """Runs the meters once in each language. @throws BenchError if their tables differ"""
    with (
        tempfile.TemporaryDirectory(prefix="iot-ledger-") as cpp,
        tempfile.TemporaryDirectory() as python,
    ):
        first = ask_scenario(programs, SCENARIO, cpp, {**changes, "devices.meter.program": "meter"})
        second = ask(
            Path(sys.executable),
            ["-P", str(PYTHON_COST), str(SCENARIO), python, json.dumps(changes)],
            ["cpu_s"],
        )
        for table in Path(cpp).glob("*.csv"):
            if table.read_bytes() != Path(python, table.name).read_bytes():
                raise BenchError(
                    f"the meters in C++ and in Python wrote different versions of {table.name}"
                )
        messages = Path(cpp, "publishes.csv").read_bytes().count(b"\n") - 1
    return {
        "messages": messages,
        "cpp_s": first["cpu_s"],
        "python_s": second["cpu_s"],
        "ratio": second["cpu_s"] / first["cpu_s"],
    }
