# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measured runs of a real Fabric 3.1 network, and the scenario that repeats each of them."""

from __future__ import annotations

import itertools
import json
import math
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Mapping, Sequence

import numpy as np

from .._base.points import parse_quantity
from .._base.refusals import without_place
from .._base.saved_table import COUNT, NUMBER, NoHeader, Row, SavedTable, TableError
from .._runs.scenario import Scenario
from .validation_runs import ROUND, RunsError

MEASURED = Path(__file__).with_name("fabric-3-runs")
COSTS = "epyc-2-core-3.1"
# The experiments that `calibrate --fabric` fits.
FITTED = (
    "leveldb-create-k1",
    "leveldb-create-k10",
    "raft4-50tps",
    "raft4-full1-k40",
    "raft4-k100",
    "alt-raft4-full100",
    "bft4-lone",
    "bft7-lone",
    "bft4-500ms-100-50tps",
    "bft4-d25-k100",
    "bft4-full1-k40",
    "bft4-full100-k300",
    "bft7-k100",
)
# The rows that can be simulated have these cells, or not these columns.
SIMULATED = {"function": "CreateAsset", "state": "LevelDB", "peers": "2"}
LEAST_CPU = 0.2  # [s] that a process must have used: it was measured in steps of 10 ms
QUIET = 0.12  # cores that other programs may have used in a run whose times are compared
REPEAT = re.compile(r"-r\d(?=-|$)|(?<=[a-z0-9])-[1-9]$")  # what sets the name of a repeat apart
SAME_PHASE = 0.05  # [s] by which first_block_s may differ between repeats
NEEDED = ("run", "ordering", "orderers", "batchtimeout", "maxmessagecount", "load", "n")
KINDS = {
    **dict.fromkeys(("orderers", "maxmessagecount", "in_flight", "n"), COUNT),
    **dict.fromkeys(
        (
            "delay_ms",
            "relay_delay_ms",
            "rate",
            "tps",
            "tps_steady",
            "lat_mean_ms",
            "lat_p95_ms",
            "endorse_ms",
            "submit_ms",
            "tx_per_block",
            "tx_per_block_max",
            "envelope_bytes",
            "block_bytes",
            "metadata_bytes_peer",
            "signatures",
            "leader_decided_p50_ms",
            "bytes_among_orderers",
            "bytes_peers_to_orderers",
            "bytes_orderers_to_peers",
            "cpu_leader_s",
            "cpu_follower_s",
            "cpu_peer_s",
            "cpu_chaincode_s",
            "cpu_client_s",
            "cpu_window_s",
            "other_cores",
            "first_block_s",
            "validate_ms",
            "commit_ms",
        ),
        NUMBER,
    ),
}
KEYS = {
    "fabric.BatchTimeout": "batchtimeout",
    **{
        f"fabric.BatchSize.{name}": name.lower()
        for name in ("MaxMessageCount", "AbsoluteMaxBytes", "PreferredMaxBytes")
    },
    **{
        f"fabric.SmartBFT.{name}": name.lower()
        for name in ("RequestBatchMaxInterval", "RequestBatchMaxCount", "RequestBatchMaxBytes")
    },
}
# The real networks had ordered transactions before a run, so their gateways were connected to the
# orderers.
WARM_UP = {
    "label": "warm-up",
    "operation": "CreateAsset",
    "txNumber": 30,
    "report": False,
    "rateControl": {"type": "closed-loop", "opts": {"slots": 30}},
}
# Where the phase of BFT's batch timer matters, the warm-up ends with a block of one transaction.
LAST_WARM_UP = {**WARM_UP, "label": "last-warm-up", "txNumber": 1}
COMMIT_LAG = 0.012  # [s] from the decision of that block to the end of its round
PAUSE = 1.0  # [s] after the warm-up
BFT_INTERVAL = "50ms"  # of fabric-samples
LONG_INTERVAL = 0.1  # [s] of RequestBatchMaxInterval, above which its phase matters
ORDERINGS = ("Raft", "BFT")
LOADS = ("closed", "closed with pauses", "poisson", "fixed")


@dataclass(frozen=True)
class Experiment:
    """The runs that repeat one setting, as rows of summary.csv. The first one is simulated."""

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
        return "fit" if self.name in FITTED else "check"

    @property
    def is_quiet(self) -> bool:
        """Whether the network had the machine to itself. If not, only counts and sizes can be
        compared.
        """
        return not any(run["other_cores"] > QUIET for run in self.runs)


def is_fabric_3(folder: Path) -> bool:
    """Whether a folder's summary.csv has the columns of these runs, not those of Fabric 2.4."""
    try:
        SavedTable(folder / "summary.csv", ("run", "ordering"), {})
    except (OSError, NoHeader):
        return False
    except TableError:
        pass  # read_experiments reports it
    return True


def read_experiments(folder: Path = MEASURED) -> list[Experiment]:
    """Return the runs of CreateAsset with LevelDB and two peers in a folder's summary.csv.

    @throws RunsError
    """
    path = folder / "summary.csv"
    repeats: dict[str, list[dict[str, Any]]] = {}
    names = set()
    try:
        table = SavedTable(path, NEEDED, KINDS)
        arrivals = _read_arrivals(folder / "arrivals.csv")
        for row in table.rows:
            if not _is_simulated(table, row):
                continue
            run = _read_run(table, row)
            if run["run"] in names:
                raise table.error(row, "run", "a name that no other row has")
            names.add(run["run"])
            try:
                make_scenario(Experiment("run", [run], ()), folder)
            except ValueError as error:
                raise RunsError(f"{path}: row {row.line}: {without_place(error)}") from None
            _read_details(folder / "runs", run, arrivals)
            repeats.setdefault(REPEAT.sub("", run["run"]), []).append(run)
    except OSError as error:
        raise RunsError(
            f"{error.filename or path}: expected a table of runs, got {error.strerror or error}"
        ) from None
    except TableError as error:
        raise RunsError(error) from None
    if not repeats:
        raise RunsError(
            f"{path}: expected a row for each run of CreateAsset with LevelDB and two peers, "
            "got none"
        )
    experiments = []
    for stem, runs in repeats.items():
        for name, group in _group(stem, runs).items():
            times = arrivals.get(group[0]["run"]) or _invent_arrivals(group[0])
            experiments.append(Experiment(name, group, times))
    return experiments


def list_left_out(folder: Path) -> list[str]:
    """The names of the rows of a folder's summary.csv that read_experiments leaves out."""
    table = SavedTable(folder / "summary.csv", NEEDED, KINDS)
    return [
        row.cells.get("run", f"row {row.line}")
        for row in table.rows
        if not _is_simulated(table, row)
    ]


def _is_simulated(table: SavedTable, row: Row) -> bool:
    return all(
        row.cells.get(column) == value
        for column, value in SIMULATED.items()
        if column in table.columns
    )


def _group(stem: str, runs: Sequence[dict[str, Any]]) -> dict[str, list[dict[str, Any]]]:
    """Group runs with similar names by experiment. Only a group with no rival gets the stem."""
    groups: list[list[dict[str, Any]]] = []
    for run in runs:
        for group in groups:
            if _is_repeat(group[0], run):
                group.append(run)
                break
        else:
            groups.append([run])
    repeated = [group for group in groups if len(group) > 1]
    is_free = len(repeated) == 1 and all(group[0]["run"] != stem for group in groups)
    by_name = {}
    for group in groups:
        name = stem if is_free and len(group) > 1 else group[0]["run"]
        by_name[name] = group
    return by_name


def _is_repeat(first: Mapping[str, Any], other: Mapping[str, Any]) -> bool:
    def agree(column: str, tolerance: float) -> bool:
        is_close = np.isclose(first[column], other[column], rtol=0, atol=tolerance, equal_nan=True)
        return bool(is_close)

    for column in ("ordering", "orderers", "load", "in_flight", "rate", *KEYS.values()):
        if str(first.get(column)) != str(other.get(column)):
            return False
    delay_tolerance = 0.1 * np.nan_to_num(first["relay_delay_ms"])
    return agree("first_block_s", SAME_PHASE) and agree("relay_delay_ms", delay_tolerance)


def _read_run(table: SavedTable, row: Row) -> dict[str, Any]:
    run: dict[str, Any] = {**row.cells, **{column: table.number(row, column) for column in KINDS}}
    if not re.fullmatch(r"\w[\w.-]*", run.get("run", "")):
        raise table.error(row, "run", "a name of letters, digits, - and _")
    for column, known in (("ordering", ORDERINGS), ("load", LOADS)):
        if run.get(column) not in known:
            raise table.error(row, column, f"one of {', '.join(known)}")
    load_column = "in_flight" if run["load"].startswith("closed") else "rate"
    for column in ("orderers", "maxmessagecount", "n", load_column):
        if not run[column] > 0:
            raise table.error(row, column, "a number above 0")
    if math.isnan(run["relay_delay_ms"]) and run["delay_ms"] > 0:
        run["relay_delay_ms"] = run["delay_ms"]
    return run


def _read_details(folder: Path, run: dict[str, Any], arrivals: dict[str, list[int]]) -> None:
    """Adds the arrival times and first_block_s that a run lacks, if it has tables of its
    transactions and blocks.
    """
    name = run["run"]
    begin = 0.0
    if times := sorted(_read_numbers(folder / f"{name}.csv", "t_submit")):
        begin = times[0]
        if run["load"] != "closed" and len(times) == run["n"]:
            arrivals.setdefault(name, [round(1e3 * (time - begin)) for time in times])
    if (
        run["ordering"] == "BFT"
        and math.isnan(run["first_block_s"])
        and _get_interval(run) > LONG_INTERVAL
    ):
        sizes = _read_numbers(folder / f"{name}.blocks.csv", "tx")
        proposed = _read_numbers(folder / f"{name}.blocks.csv", "t_proposed")
        if sizes and proposed and sizes[0] < run["maxmessagecount"]:
            run["first_block_s"] = proposed[0] - begin


def _read_numbers(path: Path, column: str) -> list[float]:
    if not path.exists():
        return []
    table = SavedTable(path, (column,), {column: NUMBER})
    numbers = [table.number(row, column) for row in table.rows]
    return [number for number in numbers if not math.isnan(number)]


def _invent_arrivals(run: Mapping[str, Any]) -> list[int]:
    """For a run of one transaction at a time with unrecorded pauses: random pauses that give the
    measured rate.
    """
    pause = 1e3 / run["tps"] - run["lat_mean_ms"] if run["tps"] > 0 else math.nan  # [ms]
    if run["load"] != "closed with pauses" or run["in_flight"] != 1 or not pause > 0:
        return []
    factors = np.random.default_rng(1).uniform(0.5, 1.5, int(run["n"]) - 1)
    gaps = run["lat_mean_ms"] + pause * factors
    return [round(time) for time in np.cumsum([0, *gaps])]


def _get_interval(run: Mapping[str, Any]) -> float:
    """RequestBatchMaxInterval [s]."""
    text = run.get("requestbatchmaxinterval") or BFT_INTERVAL
    return float((parse_quantity(text.replace(" ", "")) or (math.nan,))[0])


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


def make_network(
    name: str,
    ordering: str,
    orderers: int,
    work: Mapping[str, Any],
    before: Sequence[Mapping[str, Any]] = (),
    changes: Mapping[str, Mapping[str, Any]] | None = None,
) -> Scenario:
    """The measured network with the settings of fabric-samples.

    @param work keys of the measured round
    @param before the rounds that precede it
    @param changes keys that differ, by section
    """
    sections: dict[str, Any] = {
        "name": name,
        "network": {
            "transport": "tls",
            "topology": {"type": "star"},
            "link": {"rate": "20Gbps", "delay": "15us"},
            "mtu": 65535,
            "tcp": {"sendBuffer": "4MB", "receiveBuffer": "4MB"},
        },
        "hosts": {"testbed": {"nodes": "*", "shared": True, "cores": 2, "profile": "epyc-go-1.19"}},
        "crypto": {"execution": "modelled"},
        "fabric": {
            "version": "3.1.4",
            "organizations": 2,
            "orderers": orderers,
            "costs": COSTS,
            "channel": "mychannel",
            "chaincode": "asset-transfer-basic",
            "chaincodeName": "basic",
            "BatchTimeout": "2s",
            "BatchSize": {
                "MaxMessageCount": 10,
                "AbsoluteMaxBytes": "99MB",
                "PreferredMaxBytes": "512KB",
            },
        },
        "workload": {
            "workers": 1,
            "clients": 2,
            "gateways": ["peer1.org1", "peer1.org2"],
            "roundPause": f"{PAUSE:g}s",
            "rounds": [*before, {"label": ROUND, "operation": "CreateAsset", **work}],
        },
        "results": {"interval": "100ms"},
    }
    for section, keys in (changes or {}).items():
        sections[section].update(keys)
    scenario = Scenario.parse(json.dumps(sections))
    if ordering == "BFT":
        scenario.set("fabric.OrdererType", "BFT")
        scenario.set("fabric.SmartBFT.RequestBatchMaxInterval", BFT_INTERVAL)
    return scenario


def make_scenario(experiment: Experiment, inputs: Path) -> Scenario:
    """The scenario that repeats an experiment.

    @param inputs an existing folder, which gets the file of arrival times if they were recorded
    @throws ScenarioError if a value of its row does not fit
    """
    row = experiment.settings
    orderers = int(row["orderers"])
    has_phase = row["ordering"] == "BFT" and not math.isnan(row["first_block_s"])
    scenario = make_network(
        experiment.name,
        row["ordering"],
        orderers,
        {"txNumber": int(row["n"]), "rateControl": _rate_control(experiment, inputs)},
        [WARM_UP, LAST_WARM_UP] if has_phase else [WARM_UP],
    )
    for key, column in KEYS.items():
        if value := row.get(column):
            scenario.set(key, value.replace(" ", "") if isinstance(value, str) else int(value))
    if has_phase:
        # The batch timer has run freely since the warm-up's last decision. This pause gives it the
        # real run's phase.
        pause = PAUSE + -(PAUSE + COMMIT_LAG + row["first_block_s"]) % _get_interval(row)
        scenario.set("workload.roundPause", f"{pause:.3f}s")
    if not math.isnan(row["relay_delay_ms"]):
        scenario.set("network.topology", _relay_topology(orderers, row["relay_delay_ms"]))
    return scenario


def _relay_topology(orderers: int, delay_ms: float) -> dict[str, Any]:
    """Return a topology with a site for each orderer: the relays delayed only their connections."""
    sites = [
        {"name": f"site{number}", "nodes": [f"orderer{number}"]}
        for number in range(1, orderers + 1)
    ]
    sites.append({"name": "others", "nodes": ["*"]})
    delays = [["0ms"] * len(sites) for _ in sites]
    for source, target in itertools.permutations(range(orderers), 2):
        delays[source][target] = f"{delay_ms:g}ms"
    return {"type": "sites", "sites": sites, "delays": delays}


def _rate_control(experiment: Experiment, inputs: Path) -> dict[str, Any]:
    row = experiment.settings
    if experiment.arrivals:
        path = inputs.resolve() / f"{experiment.name}.times"
        path.write_text("\n".join(map(str, experiment.arrivals)), encoding="utf-8")
        return {"type": "replay-rate", "opts": {"pathTemplate": str(path)}}
    if row["load"].startswith("closed"):
        return {"type": "closed-loop", "opts": {"slots": int(row["in_flight"])}}
    return {
        "type": "poisson" if row["load"] == "poisson" else "fixed-rate",
        "opts": {"tps": row["rate"]},
    }
