# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench`: what the paper's run of a ledger costs, and how its cost grows with the transactions.

A cost per transaction is the CPU time of so many over that of the smallest run, which stands for
setting the network up: (cpu(n) - cpu(10)) / (n - 10). Memory is the most that the program
took, against the size of the blocks on all nodes that keep them.
"""

from __future__ import annotations

import csv
import statistics
import tempfile
from pathlib import Path
from typing import Any, Mapping, Sequence

from iotledger._base.places import DATA
from .bench_goals import PROGRAMS, Goal, ask_scenario, in_turn, publish

SCENARIO = DATA / "bench" / "ledger-paper.yaml"
PAPER = 0  # stands for the scenario's own rounds
SET_UP = 10
SIZES = (SET_UP, 1_000, 10_000, 100_000)
LEDGERS = 7  # nodes of the scenario that keep every block: 3 orderers, 4 peers
MB = 1024.0 * 1024.0


def run(out: Path, repetitions: int, programs: Path | None = None) -> None:
    """Measures, prints the table and writes ledger.json and ledger.md."""
    out.mkdir(parents=True, exist_ok=True)
    raw = measure(programs or PROGRAMS, repetitions)
    rows = compare(raw)
    publish(out / "ledger", raw, rows, HEAD, [cells(row) for row in rows], goals(raw, rows))


def measure(programs: Path, repetitions: int) -> list[dict[str, Any]]:
    """Runs the paper's run and the growing ones; the largest once. @return what each run said"""
    plan = [size for repetition in range(repetitions)
            for size in (PAPER, *SIZES) if repetition == 0 or size < SIZES[-1]]
    return in_turn(plan, lambda size: {"size": size, **_measure(programs, size)}, lambda size: max(size, 1000))


def _measure(programs: Path, size: int) -> dict[str, Any]:
    rounds = [{"label": "grow", "operation": "CreateAsset", "txNumber": size,
               "rateControl": {"type": "closed-loop", "opts": {"slots": 1000}}}]
    changes = {} if size == PAPER else {"workload.rounds": rounds}
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        said = ask_scenario(programs, SCENARIO, folder, changes)
        with open(Path(folder, "blocks.csv"), encoding="utf-8") as blocks:
            said["ledger_bytes"] = sum(int(block["bytes"]) for block in csv.DictReader(blocks))
        return said


def _median(raw: Sequence[Mapping[str, Any]], size: int, name: str) -> float:
    return statistics.median(float(said[name]) for said in raw if said["size"] == size)


def compare(raw: Sequence[Mapping[str, Any]]) -> list[dict[str, float]]:
    """A row per number of transactions, medians."""
    base = _median(raw, SET_UP, "cpu_s")
    rows: list[dict[str, float]] = []
    for size in SIZES[1:]:
        rows.append({
            "transactions": size,
            "us": 1e6 * (_median(raw, size, "cpu_s") - base) / (size - SET_UP),
            "rss_bytes": _median(raw, size, "rss_bytes"),
            "ledger_bytes": LEDGERS * _median(raw, size, "ledger_bytes"),
        })
    for row in rows:
        row["growth"] = row["us"] / rows[0]["us"]
        row["memory"] = row["rss_bytes"] / row["ledger_bytes"]
    return rows


def goals(raw: Sequence[Mapping[str, Any]], rows: Sequence[Mapping[str, float]]) -> list[Goal]:
    """The project's goals for a ledger."""
    simulated, wall = (_median(raw, PAPER, name) for name in ("simulated_s", "wall_s"))
    return [
        Goal("CPU of the paper's run [s], at most", _median(raw, PAPER, "cpu_s"), 10.0),
        Goal("its wall time relative to the simulated time, at most", wall / simulated, 0.1),
        Goal("CPU per transaction at 100000 transactions relative to 1000, at most", rows[-1]["growth"], 1.2),
        Goal("memory at 100000 transactions relative to the size of all ledgers, at most", rows[-1]["memory"], 1.0),
    ]


HEAD = ("transactions", "CPU per transaction [µs]", "relative to 1,000 transactions", "memory [MB]",
        "ledgers [MB]", "memory / ledgers")


def cells(row: Mapping[str, float]) -> list[str]:
    """A row of the table."""
    return [f"{row['transactions']:.0f}", f"{row['us']:.0f}", f"{row['growth']:.2f}",
            f"{row['rss_bytes'] / MB:.0f}", f"{row['ledger_bytes'] / MB:.0f}",
            f"{row['memory']:.2f}"]
