# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measured runs of a real Fabric network, and the scenario that repeats each of them."""

from __future__ import annotations

import math
import warnings
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Container, Mapping

import pandas as pd

from .._base.places import SCENARIOS
from .._base.saved_table import COUNT, NUMBER, RATE, NoHeader, Row, SavedTable, TableError
from .._core import ScenarioError
from .._runs.scenario import Scenario
from .testbed import Testbed

MEASURED = Path(__file__).with_name("fabric-runs")
SCENARIO = SCENARIOS / "fabric-validation.yaml"
COLUMNS = ("op", "mode", "batch_timeout", "preferred_bytes", "max_msg_count", "in_flight", "conns",
           "n")  # what was run; all others are what came out, or the run's name and use
TESTBED = "testbed.yaml"  # a folder without it is taken to be of the first testbed
ROUND = "measured"
ORDERERS = ("orderer1", "orderer2", "orderer3")
PEERS = ("peer1.org1", "peer2.org1", "peer1.org2", "peer2.org2")
# The columns of numbers that are simulated or compared.
KINDS = {**dict.fromkeys(("max_msg_count", "in_flight", "conns", "n", "blocks"), COUNT),
         "tps": RATE, "tx_per_block": NUMBER, "core_speed": NUMBER, "validate_ms": NUMBER, "commit_ms": NUMBER,
         **dict.fromkeys(("batch_timeout", "lat_mean", "lat_p50", "lat_p95", "endorse_mean", "submit_mean",
                          "commit_wait_mean", "cpu_client", "cpu_cc_total",
                          *(f"cpu_{name}" for name in (*ORDERERS, *PEERS))), "s"),
         **dict.fromkeys(("preferred_bytes", "block_bytes_mean", "env_bytes_mean", "proposal_bytes_mean",
                          "response_bytes_mean"), "B")}
BATCHES = {"fabric.BatchTimeout": "batch_timeout", "fabric.BatchSize.PreferredMaxBytes": "preferred_bytes",
           "fabric.BatchSize.MaxMessageCount": "max_msg_count"}
BY_KEY = {**BATCHES, "name": "config", "workload.clients": "conns", "workload.rounds": "n",
          "workload.rounds[].txNumber": "n", "hosts.testbed.speed": "core_speed"}  # the column that sets a key
READ_REQUESTS = 100  # that there are to be read: 10 of each identity

# What the runs call an operation, the scenario's name for it, and what is there before.
DEVICES = ("devices", "registerDevice", 10)
SERVICES = ("services", "registerService", 10)
OPERATIONS: dict[str, tuple[str, tuple[tuple[str, str, int], ...]]] = {
    "registerDevice": ("registerDevice", ()),
    "registerService": ("registerService", (DEVICES,)),
    "request": ("request", (DEVICES, SERVICES)),
    "respond": ("respond", (DEVICES, SERVICES, ("request", "request", 0))),  # 0: one of each
    "get": ("getRequest", (DEVICES, SERVICES, ("request", "request", READ_REQUESTS))),
    "getall": ("getAllRequests", (DEVICES, SERVICES, ("request", "request", READ_REQUESTS))),
    "getservice": ("getService", (DEVICES, SERVICES)),
}


class RunsError(ValueError):
    """A folder of runs that cannot be read, in one line."""


@dataclass(frozen=True)
class Run:
    """One measured run: its row of summary.csv, and its per-transaction times if there are any."""

    name: str
    use: str
    row: Mapping[str, Any]
    largest_block: float  # transactions; NaN: not known
    settings: Mapping[str, Any] = field(default_factory=dict)  # keys of the scenario that its testbed sets

    @property
    def operation(self) -> str:
        """The operation as the runs call it."""
        return str(self.row["op"])

    @property
    def transactions(self) -> int:
        """How many there were."""
        return int(self.row["n"])

    @property
    def is_write(self) -> bool:
        """Whether its transactions were ordered."""
        return not self.operation.startswith("get")

    @property
    def dead_orderers(self) -> int:
        """How many orderers had been killed: those that used no CPU at all."""
        return sum(pd.isna(self.row.get(f"cpu_{name}", 0)) for name in ORDERERS)


def read_runs(folder: Path) -> list[Run]:
    """The runs of a folder's summary.csv, each of which can be simulated. @throws RunsError"""
    path = folder / "summary.csv"
    runs: dict[str, Run] = {}
    try:
        table = SavedTable(path, COLUMNS, KINDS)
        testbed = Testbed(next(own for own in (folder / TESTBED, MEASURED / TESTBED) if own.exists()), SCENARIO)
        for number, row in enumerate(table.rows, 2):
            run = _read_run(folder, table, row, f"row-{number}", runs, testbed)
            runs[run.name] = run
            try:
                make_scenario(run)
            except ScenarioError as error:
                key, message = error.key, error.diagnostics[0].message
                raise RunsError(f"{path}: row {row.line}: {BY_KEY.get(key, key)}: {message}") from None
    except OSError as error:
        raise RunsError(f"{path}: expected a table of runs, got {error.strerror or error}") from None
    except TableError as error:
        raise RunsError(error) from None
    if not (folder / TESTBED).exists() and (own := [name for name, run in runs.items() if run.settings]):
        warnings.warn(f"{folder}: there is no {TESTBED}, so {len(own)} of the runs, such as {own[0]}, get the overheads of "
                      f"our first testbed ({MEASURED / TESTBED})", stacklevel=2)
    if not runs:
        raise RunsError(f"{path}: expected a row for each run, got none")
    return list(runs.values())


def _read_run(folder: Path, table: SavedTable, row: Row, unnamed: str, others: Container[str], testbed: Testbed) -> Run:
    values: dict[str, Any] = {column: table.number(row, column) if column in KINDS else row.cells.get(column, math.nan)
                              for column in table.columns if column}
    for column, known in (("op", OPERATIONS), ("mode", ("lan", "wan")), ("use", ("check", "fit"))):
        written = row.cells.get(column, "check" if column == "use" else "")
        values[column] = next((name for name in known if name.lower() == written.lower()), written)
        if values[column] not in known and column != "use":
            raise table.error(row, column, f"one of {', '.join(known)}")
    for column in ("in_flight", "conns", "n"):
        if not values[column] >= 1:
            raise table.error(row, column, "a whole number from 1")
    if values.get("core_speed", 1) <= 0:
        raise table.error(row, "core_speed", "a number above 0")
    config = row.cells.get("config", unnamed)
    name, copies = config, 1
    while name in others:  # runs may have been repeated
        copies += 1
        name = f"{config}-{copies}"
    return Run(name, values["use"], values, _largest_block(folder / f"{config}.csv") if copies == 1 else math.nan,
               testbed.get_settings(values["mode"], name))


def _largest_block(path: Path) -> float:
    """The most transactions of one block, from a file of transactions that need not be there, or have no blocks."""
    try:
        table = SavedTable(path, ("block",), {"block": COUNT})
    except (OSError, NoHeader):
        return math.nan
    return float(pd.Series([table.number(row, "block") for row in table.rows], dtype=float).value_counts().max())


def make_scenario(run: Run, base: Path = SCENARIO) -> Scenario:
    """The scenario that repeats a run. @throws ScenarioError if a value of its row does not fit"""
    scenario = Scenario.load(base)
    row = run.row
    for key, column in BATCHES.items():
        if not pd.isna(value := row[column]):
            scenario.set(key, f"{value:.9f}s" if KINDS[column] == "s" else int(value))
    if not pd.isna(speed := row.get("core_speed", math.nan)):
        scenario.set("hosts.testbed.speed", float(speed))
    for key, value in run.settings.items():
        scenario.set(key, value)
    scenario.set("name", run.name)
    scenario.set("workload.clients", int(row["conns"]))
    scenario.set("workload.rounds", _rounds(run))
    dead = ORDERERS[len(ORDERERS) - run.dead_orderers:]
    scenario.set("faults", [{"type": "crash", "node": name, "at": "0s"} for name in dead])
    return scenario


def _rounds(run: Run) -> list[dict[str, Any]]:
    operation, before = OPERATIONS[run.operation]
    rounds = [_round(label, name, count or run.transactions, 100, report=False)
              for label, name, count in before]
    return [*rounds, _round(ROUND, operation, run.transactions, int(run.row["in_flight"]))]


def _round(label: str, operation: str, count: int, slots: int, **more: Any) -> dict[str, Any]:
    return {"label": label, "operation": operation, "txNumber": count, **more,
            "rateControl": {"type": "closed-loop", "opts": {"slots": min(slots, count)}}}
