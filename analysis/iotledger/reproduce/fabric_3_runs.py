# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measured runs of a real Fabric 3.1 network, and the scenario that repeats each of them."""

from __future__ import annotations

import json
import math
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Mapping, Sequence

import numpy as np

from .._base.points import parse_quantity
from .._runs.scenario import Scenario
from .saved_table import COUNT, NUMBER, NoHeader, Row, SavedTable, TableError
from .validation_runs import ROUND, RunsError

MEASURED = Path(__file__).with_name("fabric-3-runs")
COSTS = "epyc-2-core-3.1"
# The experiments that tools/fit_fabric_3.py reads.
FITTED = ("leveldb-create-k1", "raft4-50tps", "raft4-full1-k40", "raft4-k100", "alt-raft4-full100")
# The experiments from whose CPU times the default of the orderer's VoteCost was estimated.
ESTIMATED = ("bft4-lone", "bft7-lone", "bft4-full1-k40", "bft7-k100")
QUIET = 0.12  # cores that other programs may have used in a run whose times are compared
REPEAT = re.compile(r"-r2(?=-|$)|(?<=[a-z0-9])-[1-4]$")  # what sets the name of a repeat apart
NEEDED = ("run", "ordering", "orderers", "batchtimeout", "maxmessagecount", "load", "n")
KINDS = {**dict.fromkeys(("orderers", "maxmessagecount", "in_flight", "n"), COUNT), **dict.fromkeys((
    "relay_delay_ms", "rate", "tps", "tps_steady", "lat_mean_ms", "lat_p95_ms", "endorse_ms", "submit_ms",
    "tx_per_block", "tx_per_block_max", "envelope_bytes", "block_bytes", "metadata_bytes_peer", "signatures",
    "leader_decided_p50_ms", "bytes_among_orderers", "bytes_peers_to_orderers", "bytes_orderers_to_peers",
    "cpu_leader_s", "cpu_follower_s", "cpu_peer_s", "cpu_chaincode_s", "cpu_client_s", "cpu_window_s",
    "other_cores", "first_block_s"), NUMBER)}
KEYS = {"fabric.BatchTimeout": "batchtimeout",
        **{f"fabric.BatchSize.{name}": name.lower()
           for name in ("MaxMessageCount", "AbsoluteMaxBytes", "PreferredMaxBytes")},
        **{f"fabric.SmartBFT.{name}": name.lower()
           for name in ("RequestBatchMaxInterval", "RequestBatchMaxCount", "RequestBatchMaxBytes")}}
# The real networks had ordered transactions before a run, so their gateways were connected to the orderers.
WARM_UP = {"label": "warm-up", "operation": "CreateAsset", "txNumber": 30, "report": False,
           "rateControl": {"type": "closed-loop", "opts": {"slots": 30}}}
PAUSE = 1.0  # [s] after the warm-up
COMMIT_LAG = 0.04  # [s] from the last decision of the warm-up to its end
BFT_INTERVAL = "50ms"  # of fabric-samples
ORDERINGS = ("Raft", "BFT")
LOADS = ("closed", "closed with pauses", "poisson", "fixed")


@dataclass(frozen=True)
class Experiment:
    """The runs that repeat one setting, each as its row of summary.csv. The first one is simulated."""

    name: str
    runs: Sequence[Mapping[str, Any]]
    arrivals: Sequence[int]  # of the first run's transactions [ms]; empty: not recorded

    @property
    def settings(self) -> Mapping[str, Any]:
        """The row that is simulated."""
        return self.runs[0]

    @property
    def use(self) -> str:
        """fit if a cost was derived from it, otherwise check."""
        return "fit" if self.name in (*FITTED, *ESTIMATED) else "check"

    @property
    def is_quiet(self) -> bool:
        """Whether the network had the machine to itself. If not, only counts and sizes can be compared."""
        return not any(run["other_cores"] > QUIET for run in self.runs)


def is_fabric_3(folder: Path) -> bool:
    """Whether a folder's summary.csv has the columns of these runs, rather than those of Fabric 2.4."""
    try:
        SavedTable(folder / "summary.csv", ("run", "ordering"), {})
    except (OSError, NoHeader):
        return False
    except TableError:
        pass  # read_experiments reports it
    return True


def read_experiments(folder: Path = MEASURED) -> list[Experiment]:
    """The runs of CreateAsset with LevelDB and two peers in a folder's summary.csv. @throws RunsError"""
    path = folder / "summary.csv"
    runs: dict[str, list[dict[str, Any]]] = {}
    try:
        table = SavedTable(path, NEEDED, KINDS)
        for row in table.rows:
            if all(row.cells.get(column) == value for column, value in
                   (("function", "CreateAsset"), ("state", "LevelDB"), ("peers", "2")) if column in table.columns):
                run = _read_run(table, row)
                try:
                    make_scenario(Experiment("run", [run], ()), folder)
                except ValueError as error:
                    raise RunsError(f"{path}: row {row.line}: {str(error).partition(': ')[2]}") from None
                # A run that began at another phase of BFT's batch timer is no repeat.
                name = REPEAT.sub("", run["run"]) if math.isnan(run["first_block_s"]) else run["run"]
                runs.setdefault(name, []).append(run)
        arrivals = _read_arrivals(folder / "arrivals.csv")
    except OSError as error:
        raise RunsError(f"{path}: expected a table of runs, got {error.strerror or error}") from None
    except TableError as error:
        raise RunsError(error) from None
    if not runs:
        raise RunsError(f"{path}: expected a row for each run, got none")
    return [Experiment(name, own, arrivals.get(own[0]["run"], ())) for name, own in runs.items()]


def _read_run(table: SavedTable, row: Row) -> dict[str, Any]:
    run: dict[str, Any] = {**row.cells, **{column: table.number(row, column) for column in KINDS}}
    if not re.fullmatch(r"\w[\w.-]*", run.get("run", "")):
        raise table.error(row, "run", "a name of letters, digits, - and _")
    for column, known in (("ordering", ORDERINGS), ("load", LOADS)):
        if run.get(column) not in known:
            raise table.error(row, column, f"one of {', '.join(known)}")
    for column in ("orderers", "maxmessagecount", "n", "in_flight" if run["load"].startswith("closed") else "rate"):
        if not run[column] > 0:
            raise table.error(row, column, "a number above 0")
    return run


def _read_arrivals(path: Path) -> dict[str, list[int]]:
    if not path.exists():
        return {}
    table = SavedTable(path, ("run", "gaps"), {})
    arrivals = {}
    for row in table.rows:
        gaps = row.cells.get("gaps", "").split()
        if not all(gap.isdecimal() for gap in gaps):
            raise table.error(row, "gaps", "whole milliseconds, separated by spaces")
        arrivals[row.cells.get("run", "")] = np.cumsum([0, *map(int, gaps)]).tolist()
    return arrivals


def make_network(name: str, ordering: str, orderers: int, work: Mapping[str, Any],
                 before: Sequence[Mapping[str, Any]] = ()) -> Scenario:
    """The measured network with the settings of fabric-samples.

    @param work keys of the measured round
    @param before the rounds that precede it
    """
    scenario = Scenario.parse(json.dumps({
        "name": name,
        "network": {"transport": "tls", "topology": {"type": "star"}, "link": {"rate": "20Gbps", "delay": "15us"},
                    "mtu": 65535, "tcp": {"sendBuffer": "4MB", "receiveBuffer": "4MB"}},
        "hosts": {"testbed": {"nodes": "*", "shared": True, "cores": 2, "profile": "epyc-go-1.19"}},
        "crypto": {"execution": "modelled"},
        "fabric": {"version": "3.1", "organizations": 2, "orderers": orderers, "costs": COSTS, "channel": "mychannel",
                   "chaincode": "asset-transfer-basic", "chaincodeName": "basic", "BatchTimeout": "2s",
                   "BatchSize": {"MaxMessageCount": 10, "AbsoluteMaxBytes": "99MB", "PreferredMaxBytes": "512KB"}},
        "workload": {"workers": 1, "clients": 2, "gateways": ["peer1.org1", "peer1.org2"],
                     "roundPause": f"{PAUSE:g}s",
                     "rounds": [*before, {"label": ROUND, "operation": "CreateAsset", **work}]},
        "results": {"interval": "100ms"},
    }))
    if ordering == "BFT":
        scenario.set("fabric.OrdererType", "BFT").set("fabric.SmartBFT.RequestBatchMaxInterval", BFT_INTERVAL)
    return scenario


def make_scenario(experiment: Experiment, inputs: Path) -> Scenario:
    """The scenario that repeats an experiment.

    @param inputs an existing folder, which gets the file of arrival times if they were recorded
    @throws ScenarioError if a value of its row does not fit
    """
    row = experiment.settings
    orderers = int(row["orderers"])
    scenario = make_network(experiment.name, row["ordering"], orderers,
                            {"txNumber": int(row["n"]), "rateControl": _rate_control(experiment, inputs)}, [WARM_UP])
    for key, column in KEYS.items():
        if value := row.get(column):
            scenario.set(key, value.replace(" ", "") if isinstance(value, str) else int(value))
    if row["ordering"] == "BFT" and not math.isnan(row["first_block_s"]):
        # The batch timer has run freely since the warm-up's last decision. This pause gives it the real run's phase.
        text = row.get("requestbatchmaxinterval") or BFT_INTERVAL
        interval = (parse_quantity(text.replace(" ", "")) or (math.nan,))[0]
        scenario.set("workload.roundPause", f"{PAUSE + -(PAUSE + COMMIT_LAG + row['first_block_s']) % interval:.3f}s")
    if not math.isnan(delay := row["relay_delay_ms"]):
        # The relays delayed only the connections between orderers, so each of those is a site.
        sites = [{"name": f"site{number}", "nodes": [f"orderer{number}"]} for number in range(1, orderers + 1)]
        scenario.set("network.topology", {
            "type": "sites", "sites": [*sites, {"name": "others", "nodes": ["*"]}],
            "delays": [[f"{delay:g}ms" if one != other and orderers not in (one, other) else "0ms"
                        for other in range(orderers + 1)] for one in range(orderers + 1)]})
    return scenario


def _rate_control(experiment: Experiment, inputs: Path) -> dict[str, Any]:
    row = experiment.settings
    if experiment.arrivals:
        path = inputs.resolve() / f"{experiment.name}.times"
        path.write_text("\n".join(map(str, experiment.arrivals)), encoding="utf-8")
        return {"type": "replay-rate", "opts": {"pathTemplate": str(path)}}
    if row["load"].startswith("closed"):
        return {"type": "closed-loop", "opts": {"slots": int(row["in_flight"])}}
    return {"type": "poisson" if row["load"] == "poisson" else "fixed-rate", "opts": {"tps": row["rate"]}}
