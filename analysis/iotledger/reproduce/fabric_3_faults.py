# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Crashed and frozen orderers of a real Fabric 3.1 network, compared with the simulator's.

See doc/fabric-3-validation.rst. Real runs are not averaged, because repeats of a fault can end in
different ways.
"""

from __future__ import annotations

import math
from pathlib import Path
from typing import IO, Any, Collection, Mapping, Sequence

import pandas as pd
from rich.console import Console
from rich.table import Table

from .._base.progress import Progress, for_stream
from .._runs.scenario import Scenario
from .comparison import Comparison, write_csv
from .fabric_3 import EXACT_PERCENT, REPETITIONS, TIME_PERCENT, simulate
from .fabric_3_runs import MEASURED, make_network

QUANTITIES = {
    "new_leader_s": "new leader",
    "next_block_s": "next block",
    "caught_up_s": "caught up",
    "suspected_s": "peer's suspicion",
    "failed_submits": "failed Submits",
    "failed_uncommitted": "of these not committed",
    "unanswered": "no commit status",
}
# An idle network is simulated as two transactions with the fault between them. It follows the first
# one by half the time between two heartbeats of BFT, since the real phase is not known.
IDLE = {"rate": 1 / 80, "load_s": 160, "fault_s": 3.0}


class Count(Comparison):
    """A number of transactions, which may be 0, and which chance changes by one."""

    @property
    def error_percent(self) -> float:
        """How far the simulated value is off [%]; NaN if none was measured."""
        return super().error_percent if self.published else math.nan

    @property
    def holds(self) -> bool:
        """Whether the simulated value is within the limit, or within one transaction."""
        return abs(self.simulated - self.published) <= 1 or super().holds


def run(out: Path, jobs: int | None, stream: IO[str] | None = None) -> None:
    """Simulates every fault, prints the comparison and writes comparison.csv.

    @throws SweepError if a run failed
    """
    rows = compare(out, jobs, progress=for_stream())
    write_csv(rows, out / "comparison.csv")
    print_results(rows, stream)
    print(f"results: {out / 'comparison.csv'}", file=stream)


def read_faults() -> list[dict[str, Any]]:
    """The rows of faults.csv."""
    table = pd.read_csv(MEASURED / "faults.csv", comment="#").fillna(IDLE).fillna({"back": ""})
    return [
        {str(column): value for column, value in row.items()} for row in table.to_dict("records")
    ]


def make_scenario(real: Mapping[str, Any]) -> Scenario:
    """The scenario that repeats a row of faults.csv."""
    scenario = make_network(
        real["run"],
        real["ordering"],
        real["orderers"],
        {
            "txNumber": round(real["rate"] * real["load_s"]),
            "rateControl": {"type": "fixed-rate", "opts": {"tps": real["rate"]}},
        },
    )
    faults = []
    for node in real["nodes"].split():
        fault = {"type": real["fault"], "node": node, "at": f"{real['fault_s']:.2f}s"}
        if node == real["back"]:
            fault["until"] = f"{real['fault_s'] + real['back_s']:.2f}s"
        faults.append(fault)
    return scenario.set("results.interval", "10s").set("faults", faults)


def compare(
    out: Path,
    jobs: int | None,
    names: Collection[str] = (),
    repetitions: int = REPETITIONS,
    progress: Progress | None = None,
) -> list[Comparison]:
    """Makes the runs that are not there yet. @param names of the runs to compare; none: all"""
    faults = [real for real in read_faults() if not names or real["run"] in names]
    simulate([make_scenario(real) for real in faults], out, jobs, repetitions, progress)
    rows = []
    for real in faults:
        runs = pd.DataFrame(
            [
                measure(out / real["run"] / f"run{number}", real["fault_s"])
                for number in range(1, repetitions + 1)
            ]
        )
        found = runs.mean(skipna=False)
        # This mean is over the runs in which a peer had chosen the frozen orderer.
        found["suspected_s"] = runs["suspected_s"].mean()
        for column, name in QUANTITIES.items():
            if math.isnan(real[column]):
                continue
            is_time = column.endswith("_s")
            # BFT's timers are fixed. Raft's election timeout is random, and so is the back-off
            # after which gRPC finds a restarted follower.
            needs_follower = real["fault"] == "crash" and real["back"] not in ("", "orderer1")
            is_random = needs_follower or (is_time and real["ordering"] == "Raft")
            limit = TIME_PERCENT if is_random else EXACT_PERCENT
            kind, unit = (Comparison, "s") if is_time else (Count, "1")
            rows.append(
                kind(
                    real["run"],
                    name,
                    real["ordering"],
                    unit,
                    real[column],
                    found[column],
                    limit,
                    "check",
                )
            )
    return rows


def measure(folder: Path, fault_s: float) -> dict[str, float]:
    """A simulated run, by column of faults.csv.

    @param fault_s when the fault began, as the scenario counts [s]
    """
    events = pd.read_csv(folder / "events.csv")
    table = pd.read_csv(folder / "transactions.csv")
    fault = events["time_s"][events["event"] == "load-began"].iloc[0] + fault_s
    first = events[events["time_s"] > fault].groupby("event")["time_s"].min() - fault
    failed = table[table["endorsed_s"].notna() & table["ordered_s"].isna()]
    if len(failed):
        unconfirmed = pd.read_csv(folder / "unconfirmed.csv")
    else:
        unconfirmed = pd.DataFrame(columns=["id", "outcome"])
    committed = unconfirmed["id"][unconfirmed["outcome"] == "committed"]
    agreed = pd.read_csv(folder / "blocks.csv")["agreed_s"].dropna().sort_values()
    pauses = agreed.diff()[agreed > fault]
    return {
        "new_leader_s": first.get("leader-elected", math.nan),
        "caught_up_s": first.get("caught-up", math.nan),
        "suspected_s": first.get("censorship-suspected", math.nan),
        "next_block_s": agreed[pauses.idxmax()] - fault if len(pauses) else math.nan,
        "failed_submits": float(len(failed)),
        "failed_uncommitted": float((~failed["id"].isin(committed)).sum()),
        "unanswered": float((table["ordered_s"].notna() & table["committed_s"].isna()).sum()),
    }


def print_results(rows: Sequence[Comparison], stream: IO[str] | None = None) -> None:
    """Prints a line for each run, and how many values are within their limits."""
    console = Console(file=stream, highlight=False, markup=False, emoji=False)
    if not console.is_terminal:
        console.width = 170
    table = Table(
        "run",
        *(f"{name} [s]" if column.endswith("_s") else name for column, name in QUANTITIES.items()),
        title="Fabric 3.1.4, faults: measured / simulated (* out of tolerance)",
        header_style="bold",
    )
    cells = {}
    for row in rows:
        mark = "" if row.holds else " *"
        cells[row.source, row.item] = f"{row.published:.3g} / {row.simulated:.3g}{mark}"
    for name in dict.fromkeys(row.source for row in rows):
        table.add_row(name, *(cells.get((name, quantity), "") for quantity in QUANTITIES.values()))
    console.print(table)
    console.print(
        f"{sum(row.holds for row in rows)} of {len(rows)} values are within their tolerance"
    )
