# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench chaincode`: what a call of a real chaincode adds to the simulator's own CPU time.

The same load runs with the built-in chaincode and with its twin in JavaScript. Each call reads a
key and writes it. Both must write the same transactions.
"""

from __future__ import annotations

import json
import shutil
import statistics
import tempfile
from pathlib import Path

from iotledger._base.places import DRIVER

from .bench_goals import PROGRAMS, BenchError, Goal, ask_scenario, in_turn, publish

SCENARIO = DRIVER.parent / "bench" / "chaincode.yaml"
LIMIT = 0.2  # [ms]
HEAD = (
    "calls",
    "built-in [s]",
    "JavaScript [s]",
    "more for a call [ms]",
    "Node.js for a call [ms]",
)


def run(out: Path, repetitions: int, programs: Path | None = None) -> None:
    """Measures, prints the table and writes chaincode.json and chaincode.md."""
    if not shutil.which("npm"):
        print("chaincode: skipped, because it needs Node.js with npm")
        return
    out.mkdir(parents=True, exist_ok=True)
    raw = in_turn(range(repetitions), lambda _: measure(programs or PROGRAMS))
    row = {name: statistics.median(sample[name] for sample in raw) for name in raw[0]}
    cells = [
        f"{row['calls']:,.0f}",
        f"{row['built_in_s']:.2f}",
        f"{row['real_s']:.2f}",
        f"{row['call_ms']:.3f}",
        f"{row['node_ms']:.2f}",
    ]
    goal = Goal(
        "the simulator's CPU for a call of a real chaincode [ms], at most", row["call_ms"], LIMIT
    )
    publish(out / "chaincode", raw, [row], HEAD, [cells], [goal])


def measure(programs: Path) -> dict[str, float]:
    """Runs the load once with each chaincode. @throws BenchError if their transactions differ"""
    with (
        tempfile.TemporaryDirectory(prefix="iot-ledger-") as built_in,
        tempfile.TemporaryDirectory() as real,
    ):
        settings = {"fabric.chaincode": "key-value"}
        first = ask_scenario(programs, SCENARIO, built_in, settings)["cpu_s"]
        second = ask_scenario(programs, SCENARIO, real, {})["cpu_s"]
        expected = Path(built_in, "transactions.csv").read_bytes()
        if Path(real, "transactions.csv").read_bytes() != expected:
            raise BenchError(
                "the built-in chaincode and the one in JavaScript have written different "
                "transactions"
            )
        (function,) = json.loads(Path(real, "logs", "functions.json").read_bytes())
    return {
        "calls": function["calls"],
        "built_in_s": first,
        "real_s": second,
        "call_ms": 1e3 * (second - first) / function["calls"],
        "node_ms": 1e3 * (function["cpuSeconds"] or 0),
    }
