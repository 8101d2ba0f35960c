# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench bft`: the CPU time that a transaction takes to simulate with BFT, compared with Raft.

The work of BFT is mostly per block, and its default timer cuts smaller blocks. So there is a row
for each timer.
"""

from __future__ import annotations

import statistics
import tempfile
from pathlib import Path

from iotledger._base.places import DRIVER

from .bench_goals import PROGRAMS, Goal, ask_scenario, in_turn, publish

SCENARIO = DRIVER.parent / "bench" / "bft.yaml"
LIMIT = 2  # times the CPU time of Raft
HEAD = ("ordering", "CPU [s]", "times Raft")
RAFT = "Raft"
SAME_BLOCKS = "BFT, the same blocks"
SETTINGS: dict[str, dict[str, str]] = {
    RAFT: {},
    SAME_BLOCKS: {"fabric.OrdererType": "BFT", "fabric.SmartBFT.RequestBatchMaxInterval": "2s"},
    "BFT, default timer": {"fabric.OrdererType": "BFT"},
}


def run(out: Path, repetitions: int, programs: Path | None = None) -> None:
    """Measures, prints the table and writes bft.json and bft.md."""
    out.mkdir(parents=True, exist_ok=True)
    raw = in_turn(range(repetitions), lambda _: measure(programs or PROGRAMS))
    row = {name: statistics.median(sample[name] for sample in raw) for name in SETTINGS}
    cells = [
        [name, f"{seconds:.2f}", f"{seconds / row[RAFT]:.2f}"] for name, seconds in row.items()
    ]
    ratio = row[SAME_BLOCKS] / row[RAFT]
    goal = Goal("BFT's CPU time over Raft's with the same blocks, at most", ratio, LIMIT)
    publish(out / "bft", raw, [row], HEAD, cells, [goal])


def measure(programs: Path) -> dict[str, float]:
    """Runs the load once with each setting. @return the CPU times [s]"""
    seconds = {}
    for name, settings in SETTINGS.items():
        with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
            seconds[name] = ask_scenario(programs, SCENARIO, folder, settings)["cpu_s"]
    return seconds
