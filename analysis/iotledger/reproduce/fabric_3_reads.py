# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measured queries at a real Fabric 3.1 peer (reads.csv), and the scenarios that repeat them."""

from __future__ import annotations

import math
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from .._base.saved_table import COUNT, NUMBER, Row, SavedTable, TableError
from .._runs.scenario import Scenario
from .fabric_3_runs import LEAST_CPU, make_network
from .validation_runs import ROUND, RunsError

PEER = "peer1.org1"
KEYS = 1000  # in the simulated state. A real peer with ten times as many was no slower.
MOST_QUERIES = 1500  # of a simulated run; the saturated peer needs a second for them
ROLES = ("peer", "chaincode", "client")
FUNCTIONS = ("Noop", "Get", "Range")  # of the chaincode key-value
NEEDED = ("run", "function", "in_flight", "n")
KINDS = {
    **dict.fromkeys(("in_flight", "n"), COUNT),
    **dict.fromkeys(("results", "tps", "lat_mean_ms", "lat_p95_ms"), NUMBER),
    **dict.fromkeys((f"cpu_{role}_s" for role in ROLES), NUMBER),
}
FILL = {
    "label": "fill",
    "operation": "fill",
    "txNumber": 1,
    "report": False,
    "rateControl": {"type": "closed-loop", "opts": {"slots": 1}},
}


@dataclass(frozen=True)
class Reads:
    """One run of queries in a closed loop."""

    name: str
    use: str  # fit or check
    function: str
    results: int
    in_flight: int
    count: int
    values: dict[str, float]  # by the keys of `fabric_3.QUANTITIES`; NaN: it was not measured

    def make_scenario(self) -> Scenario:
        """Return the scenario that repeats the run."""
        load = {
            "operation": "query",
            "txNumber": min(self.count, MOST_QUERIES),
            "rateControl": {"type": "closed-loop", "opts": {"slots": self.in_flight}},
        }
        warm_up = {**load, "label": "warm-up", "txNumber": 2, "report": False}
        operations = {
            "fill": {"function": "Fill", "arguments": ["0", str(KEYS)]},
            "query": {"function": self.function, "arguments": self._arguments, "readOnly": True},
        }
        changes: dict[str, dict[str, Any]] = {
            "fabric": {"chaincode": "key-value"},
            "workload": {"clients": 1, "gateways": [PEER], "operations": operations},
        }
        return make_network(self.name, "Raft", 4, load, [FILL, warm_up], changes)

    @property
    def _arguments(self) -> list[str]:
        if self.function == "Range":
            return ["k000000", f"k{self.results:06}"]
        if self.function == "Get":
            return ["k000001" if self.results else "absent"]
        return []

    def measure(self, folder: Path) -> dict[str, float]:
        """Return what `values` has, of a simulated run."""
        queries = pd.read_csv(folder / "transactions.csv")
        queries = queries[queries["round"] == ROUND]
        period = queries["submit_s"].min(), queries["end_s"].max()
        values = {
            "rate": len(queries) / (period[1] - period[0]),
            "lat_mean_ms": 1e3 * queries["latency_s"].mean(),
            "lat_p95_ms": 1e3 * queries["latency_s"].quantile(0.95),
        }
        resources = pd.read_csv(folder / "resources.csv")
        for role in ROLES:
            samples = resources[resources["role"] == role]
            if role != "client":
                samples = samples[samples["node"].str.contains(PEER, regex=False)]
            total = samples.groupby("time_s")["process_cpu_s"].sum().cumsum()
            before, after = np.interp(period, [0, *total.index], [0, *total])
            values[f"cpu_{role}"] = 1e3 * (after - before) / len(queries)
        return values


def read_runs(folder: Path) -> list[Reads]:
    """Return the runs of a folder's reads.csv; none if it has no such file. @throws RunsError"""
    path = folder / "reads.csv"
    if not path.exists():
        return []
    try:
        table = SavedTable(path, NEEDED, KINDS)
        return [_read_run(table, row) for row in table.rows]
    except OSError as error:
        raise RunsError(f"{path}: expected a table of runs, got {error.strerror}") from None
    except TableError as error:
        raise RunsError(error) from None


def _read_run(table: SavedTable, row: Row) -> Reads:
    numbers = {column: table.number(row, column) for column in KINDS}
    if not re.fullmatch(r"\w[\w.-]*", row.cells.get("run", "")):
        raise table.error(row, "run", "a name of letters, digits, - and _")
    if row.cells.get("function") not in FUNCTIONS:
        raise table.error(row, "function", f"one of {', '.join(FUNCTIONS)}")
    for column in ("in_flight", "n"):
        if not numbers[column] > 0:
            raise table.error(row, column, "a number above 0")
    results = 0 if math.isnan(numbers["results"]) else numbers["results"]
    if not 0 <= results <= KEYS:
        raise table.error(row, "results", f"a number from 0 to {KEYS}")
    values = {
        # With one query in flight, the rate says the same as the latency.
        "rate": numbers["tps"] if numbers["in_flight"] > 1 else math.nan,
        "lat_mean_ms": numbers["lat_mean_ms"],
        "lat_p95_ms": numbers["lat_p95_ms"],
    }
    for role in ROLES:
        used = numbers[f"cpu_{role}_s"]
        values[f"cpu_{role}"] = 1e3 * used / numbers["n"] if used >= LEAST_CPU else math.nan
    return Reads(
        row.cells["run"],
        "fit" if row.cells.get("use", "").lower() == "fit" else "check",
        row.cells["function"],
        int(results),
        int(numbers["in_flight"]),
        int(numbers["n"]),
        values,
    )
