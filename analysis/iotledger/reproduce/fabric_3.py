# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs of a real Fabric 3.1 network, with Raft and with BFT, compared with the simulator's.

See doc/fabric-3-validation.rst. Repeats of a real run are averaged, and so are the simulated ones.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Any, Mapping, Sequence

import numpy as np
import pandas as pd
from rich.console import Console
from rich.table import Table

from .._base.points import Point, parse_quantity
from .._base.progress import Progress, for_stream
from .._base.traces import Traces
from .._runs import sweeps
from .._runs.scenario import Scenario
from . import fabric_3_reads
from .comparison import Comparison, write_csv
from .fabric_3_bytes import measure_metadata, measure_traffic
from .fabric_3_runs import (
    LEAST_CPU,
    MEASURED,
    ORDERINGS,
    Experiment,
    list_left_out,
    make_scenario,
    read_experiments,
)
from .validation_runs import ROUND

REPETITIONS = 3
EXACT_PERCENT = 3.0  # of counts, sizes and timers
TIME_PERCENT = 15.0  # of latencies, rates and CPU times
WARM_UP = 1.0  # [s] that the steady throughput leaves out
# The most transactions of a run whose blocks and packets are recorded; those of longer runs are too
# large.
FEW = 200
# The quantities that need the recorded blocks and packets.
RECORDED = ("signatures", "metadata", "among", "from_peers", "to_peers")
# The columns of a real run that describe its load, which the row of a simulated run repeats.
LOAD_COLUMNS = (
    "n",
    "ordering",
    "load",
    "in_flight",
    "batchtimeout",
    "maxmessagecount",
    "relay_delay_ms",
)
READS = "reads"  # the condition of runs of queries, where others have their ordering service
SHARE = "share of Raft's throughput"


@dataclass(frozen=True)
class Quantity:
    """A quantity that is compared, with its tolerance."""

    name: str
    unit: str
    limit: float  # [%]
    needs_quiet: bool = True  # whether other programs on the machine change it


QUANTITIES = {
    "rate": Quantity("throughput", "1/s", TIME_PERCENT),
    "lat_mean_ms": Quantity("latency, mean", "ms", TIME_PERCENT),
    "lat_p95_ms": Quantity("latency, p95", "ms", TIME_PERCENT),
    "beyond_ms": Quantity("latency beyond the batch timeout", "ms", TIME_PERCENT),
    "endorse_ms": Quantity("Endorse", "ms", TIME_PERCENT),
    "submit_ms": Quantity("Submit", "ms", TIME_PERCENT),
    "leader_decided_p50_ms": Quantity("decision", "ms", TIME_PERCENT),
    **{
        f"cpu_{role}": Quantity(f"CPU per transaction, {role}", "ms", TIME_PERCENT)
        for role in ("leader", "follower", "peer", "chaincode", "client")
    },
    "delays": Quantity("one-way delays of a decision", "1", EXACT_PERCENT),
    "tx_per_block": Quantity("transactions per block", "1", EXACT_PERCENT),
    "tx_per_block_max": Quantity("largest block", "1", EXACT_PERCENT, False),
    "signatures": Quantity("signatures", "1", EXACT_PERCENT, False),
    "metadata": Quantity("metadata without validation codes", "B", EXACT_PERCENT, False),
    "envelope_bytes": Quantity("envelope", "B", EXACT_PERCENT, False),
    "overhead": Quantity("block without its envelopes", "B", EXACT_PERCENT, False),
    "among": Quantity("bytes per transaction, among orderers", "B", EXACT_PERCENT),
    "from_peers": Quantity("bytes per transaction, peers to orderers", "B", EXACT_PERCENT),
    "to_peers": Quantity("bytes per transaction, orderers to peers", "B", EXACT_PERCENT),
}
SHOWN = {
    "rate": "TPS",
    "lat_mean_ms": "mean latency [ms]",
    "tx_per_block": "tx/block",
    "leader_decided_p50_ms": "decision [ms]",
    "cpu_leader": "leader [ms/tx]",
    "cpu_peer": "peer [ms/tx]",
}


def run(
    out: Path, jobs: int | None, folder: Path = MEASURED, stream: IO[str] | None = None
) -> None:
    """Simulates every experiment of a folder, prints the comparison and writes comparison.csv.

    @throws RunsError for what the folder holds; SweepError if a run failed
    """
    experiments = read_experiments(folder)
    reads = fabric_3_reads.read_runs(folder)
    rows = compare(experiments, out, jobs, progress=for_stream())
    rows += compare_reads(reads, out, jobs, progress=for_stream())
    write_csv(rows, out / "comparison.csv")
    print_results(rows, stream)
    for column in ("rate", "lat_mean_ms", "cpu_peer"):
        if spreads := _spreads(experiments, column):
            print(
                f"{QUANTITIES[column].name}: real repeats differ by {np.median(spreads):.0f} % "
                f"in the median, and by up to {max(spreads):.0f} %",
                file=stream,
            )
    if names := list_left_out(folder):
        print(
            f"left out, as not CreateAsset with LevelDB and two peers: {', '.join(names)}",
            file=stream,
        )
    print(f"results: {out / 'comparison.csv'}", file=stream)


def compare(
    experiments: Sequence[Experiment],
    out: Path,
    jobs: int | None,
    repetitions: int = REPETITIONS,
    progress: Progress | None = None,
    settings: Mapping[str, Any] | None = None,
    few: int = FEW,
) -> list[Comparison]:
    """Makes the runs that are not there yet.

    @param settings further keys of every scenario
    @param few most transactions of a run whose blocks and packets are recorded
    """
    out.mkdir(parents=True, exist_ok=True)
    rows = []
    for part, is_recorded in (("recorded", True), ("others", False)):
        selected = [
            experiment
            for experiment in experiments
            if (experiment.settings["n"] <= few) == is_recorded
        ]
        scenarios = [make_scenario(experiment, out) for experiment in selected]
        for scenario in scenarios:
            for key, value in (settings or {}).items():
                scenario.set(key, value)
        traces = Traces(pcap=("orderer*",), export_blocks=True) if is_recorded else Traces()
        simulate(scenarios, out / part, jobs, repetitions, progress, traces)
        for experiment in selected:
            found = [
                measure(out / part / experiment.name / f"run{number}", experiment.settings)
                for number in range(1, repetitions + 1)
            ]
            rows += _compare_one(experiment, found, is_recorded)
    return [*sorted(rows, key=lambda row: (row.condition, row.source)), *_shares(rows)]


def compare_reads(
    runs: Sequence[fabric_3_reads.Reads],
    out: Path,
    jobs: int | None,
    repetitions: int = REPETITIONS,
    progress: Progress | None = None,
) -> list[Comparison]:
    """Return the same for runs of queries."""
    simulate([reads.make_scenario() for reads in runs], out / READS, jobs, repetitions, progress)
    rows = []
    for reads in runs:
        folders = [out / READS / reads.name / f"run{n}" for n in range(1, repetitions + 1)]
        simulated = pd.DataFrame(map(reads.measure, folders)).mean()
        rows += [
            Comparison(
                reads.name,
                QUANTITIES[column].name,
                f"{READS}, {reads.use}",
                QUANTITIES[column].unit,
                value,
                simulated[column],
                QUANTITIES[column].limit,
                reads.use,
            )
            for column, value in reads.values.items()
            if value > 0
        ]
    return rows


def simulate(
    scenarios: Sequence[Scenario],
    out: Path,
    jobs: int | None,
    repetitions: int,
    progress: Progress | None,
    traces: Traces = Traces(),
) -> None:
    """Runs each scenario in the folder of its name. @throws SweepError, SweepInterrupted"""
    if not scenarios:
        return
    points = [
        Point.of(number, {}, scenario.name, scenario.core)
        for number, scenario in enumerate(scenarios, 1)
    ]
    plan = sweeps.plan_points(points, repetitions, out, traces=traces)
    with sweeps.locked(out):
        sweeps.make_runs(plan, sweeps.prepare(plan), jobs, progress=progress)


def measure(folder: Path, real: Mapping[str, Any]) -> dict[str, Any]:
    """A simulated run as a row of summary.csv. @param real the row of the run that it repeats"""
    table = pd.read_csv(folder / "transactions.csv")
    table = table[table["round"] == ROUND]
    is_valid = table["code"] == "VALID"
    if not is_valid.any():
        raise ValueError(
            f"{folder}: expected valid transactions, got {', '.join(sorted(set(table['code'])))}"
        )
    table = table[is_valid]  # under overload, a call can fail in the real network too
    blocks = pd.read_csv(folder / "blocks.csv")
    blocks = blocks[blocks["number"].isin(table["block"])]
    begin = table["submit_s"].min()
    end = table["end_s"].max()
    last = table["submit_s"].max()
    ends = table["end_s"][table["end_s"].between(begin + WARM_UP, last)]
    found = {
        **{column: real[column] for column in LOAD_COLUMNS},
        "tps": len(table) / (end - begin),
        "tps_steady": len(ends) / (last - begin - WARM_UP) if len(ends) > 1 else math.nan,
        "lat_mean_ms": 1e3 * table["latency_s"].mean(),
        "lat_p95_ms": 1e3 * table["latency_s"].quantile(0.95),
        "endorse_ms": 1e3 * (table["endorsed_s"] - table["submit_s"]).mean(),
        "submit_ms": 1e3 * (table["ordered_s"] - table["endorsed_s"]).mean(),
        "tx_per_block": blocks["transactions"].mean(),
        "tx_per_block_max": blocks["transactions"].max(),
        "envelope_bytes": table["envelope_bytes"].mean(),
        "block_bytes": blocks["bytes"].mean(),
        "leader_decided_p50_ms": 1e3 * _measure_decisions(folder, blocks).median(),
        **measure_metadata(folder, blocks["number"].tolist()),
        **measure_traffic(folder, begin, end),
        **_measure_resources(folder, begin, end),
    }
    if math.isnan(real["tps_steady"]):
        found["tps_steady"] = math.nan
    return found


def _measure_decisions(folder: Path, blocks: pd.DataFrame) -> pd.Series:
    """Return the time of each decision, as between a real leader's two log lines [s].

    A BFT leader writes the first line after verifying its proposal.
    """
    if not (folder / "decisions.csv").exists():
        return blocks["agreed_s"] - blocks["cut_s"]
    decisions = pd.read_csv(folder / "decisions.csv")
    durations = decisions["decided_s"] - decisions["proposed_s"]
    return durations[decisions["block"].isin(blocks["number"])]


def _measure_resources(folder: Path, begin: float, end: float) -> dict[str, float]:
    resources = pd.read_csv(folder / "resources.csv")
    events = pd.read_csv(folder / "events.csv")
    leader = ["orderer1", *events["node"][events["event"] == "leader-elected"]][-1]
    orderers = resources[resources["role"] == "orderer"]

    def used(samples: pd.DataFrame, column: str) -> float:
        total = samples.groupby("time_s")[column].sum().cumsum()
        return float(np.diff(np.interp((begin, end), [0, *total.index], [0, *total]))[0])

    processes = {
        "leader": orderers[orderers["node"] == leader],
        "follower": orderers[orderers["node"] != leader],
        "peer": resources[resources["role"] == "peer"],
        "chaincode": resources[resources["role"] == "chaincode"],
    }
    cpu = {
        f"cpu_{role}_s": used(samples, "process_cpu_s") / samples["node"].nunique()
        for role, samples in processes.items()
        if len(samples)
    }
    cpu["cpu_client_s"] = used(resources[resources["role"] == "client"], "process_cpu_s")
    return cpu


def derive(row: Mapping[str, Any]) -> dict[str, float]:
    """The QUANTITIES of a real or simulated run; NaN for those that it does not have."""

    def get(column: str) -> float:
        return float(row.get(column, math.nan))

    count = get("n")
    per_block = get("tx_per_block")
    found = {column: get(column) for column in QUANTITIES}
    for role in ("leader", "follower", "peer", "chaincode", "client"):
        found[f"cpu_{role}"] = 1e3 * get(f"cpu_{role}_s") / count
    rate = get("tps") if math.isnan(get("tps_steady")) else get("tps_steady")
    found["rate"] = rate if row["load"] == "closed" else math.nan  # otherwise the client sets it
    if row["ordering"] == "Raft" and get("in_flight") == 1 and get("maxmessagecount") > 1:
        timeout = (parse_quantity(row["batchtimeout"]) or (math.nan,))[0]  # [s]
        found["beyond_ms"] = get("lat_mean_ms") - 1e3 * timeout
    if get("in_flight") == 1:  # under load, a decision also waits for the cores
        found["delays"] = get("leader_decided_p50_ms") / get("relay_delay_ms")
    found["metadata"] = get("metadata_bytes_peer") - per_block
    # An envelope takes 4 B more in a block, for its length and its code.
    found["overhead"] = get("block_bytes") - per_block * (get("envelope_bytes") + 4)
    for name, column in (
        ("among", "among_orderers"),
        ("from_peers", "peers_to_orderers"),
        ("to_peers", "orderers_to_peers"),
    ):
        found[name] = get(f"bytes_{column}") / count
    return found


def _compare_one(
    experiment: Experiment, simulated: Sequence[Mapping[str, Any]], is_recorded: bool
) -> list[Comparison]:
    real = pd.DataFrame([derive(row) for row in experiment.runs]).mean()
    found = pd.DataFrame([derive(row) for row in simulated]).mean()
    condition = f"{experiment.settings['ordering']}, {experiment.use}"
    rows = []
    for column, quantity in QUANTITIES.items():
        is_coarse = (
            column.startswith("cpu_") and real[column] * experiment.settings["n"] < 1e3 * LEAST_CPU
        )
        is_missing = column in RECORDED and not is_recorded
        is_disturbed = quantity.needs_quiet and not experiment.is_quiet
        if real[column] > 0 and not (is_coarse or is_missing or is_disturbed):
            rows.append(
                Comparison(
                    experiment.name,
                    quantity.name,
                    condition,
                    quantity.unit,
                    real[column],
                    found[column],
                    quantity.limit,
                    experiment.use,
                )
            )
    return rows


def _shares(rows: Sequence[Comparison]) -> list[Comparison]:
    """BFT's throughput over Raft's, for the experiments whose names differ only in the ordering
    service.
    """
    rates = {row.source: row for row in rows if row.item == QUANTITIES["rate"].name}
    pairs = [
        (bft, rates.get(name.replace("bft", "raft")))
        for name, bft in sorted(rates.items())
        if "bft" in name
    ]
    return [
        Comparison(
            bft.source,
            SHARE,
            bft.condition,
            "1",
            bft.published / raft.published,
            bft.simulated / raft.simulated,
            TIME_PERCENT,
            bft.role,
        )
        for bft, raft in pairs
        if raft
    ]


def _spreads(experiments: Sequence[Experiment], column: str) -> list[float]:
    """For each quiet experiment with repeats, by how much its largest real value exceeds its
    smallest [%].
    """
    spreads = []
    for experiment in experiments:
        if experiment.is_quiet and len(experiment.runs) > 1:
            values = [derive(run)[column] for run in experiment.runs]
            if all(value > 0 for value in values):
                spreads.append(100 * (max(values) / min(values) - 1))
    return spreads


def print_results(rows: Sequence[Comparison], stream: IO[str] | None = None) -> None:
    """Prints the main values of each experiment, then the errors of each quantity."""
    console = Console(file=stream, highlight=False, markup=False, emoji=False)
    if not console.is_terminal:
        console.width = 170
    by_key = {(row.source, row.item): row for row in rows}
    table = Table(
        "run",
        "use",
        *SHOWN.values(),
        title="Fabric 3.1.4: measured / simulated",
        header_style="bold",
    )
    for name, use in dict.fromkeys((row.source, row.role) for row in rows):
        shown = [by_key.get((name, QUANTITIES[column].name)) for column in SHOWN]
        if any(shown):
            table.add_row(name, use, *(_pair(row) if row else "" for row in shown))
    console.print(table)
    for row in rows:
        if row.item == SHARE:
            console.print(f"{SHARE}, {row.source} ({row.role}): {_pair(row)}")
    kinds = [*ORDERINGS, READS] if any(READS in row.condition for row in rows) else ORDERINGS
    conditions = [f"{kind}, {use}" for use in ("check", "fit") for kind in kinds]
    table = Table(
        "quantity",
        "tolerance",
        *conditions,
        header_style="bold",
        title=(
            "Values within the tolerance, median and largest error "
            "(check: runs that were not fitted)"
        ),
    )
    limits = [(quantity.name, quantity.limit) for quantity in QUANTITIES.values()]
    limits.append((SHARE, TIME_PERCENT))
    for name, limit in limits:
        cells = [
            _summarize([row for row in rows if row.item == name and row.condition == condition])
            for condition in conditions
        ]
        if any(cells):
            table.add_row(name, f"{limit:g} %", *cells)
    console.print(table)
    for use, words in (("fit", "that the costs were fitted to"), ("check", "that were not fitted")):
        verdicts = [row.holds for row in rows if row.role == use]
        console.print(
            f"{sum(verdicts)} of {len(verdicts)} values of runs {words} are within their tolerance"
        )


def _pair(row: Comparison) -> str:
    real, found = (
        f"{value:.3g}" if value < 100 else f"{value:.0f}"
        for value in (row.published, row.simulated)
    )
    return f"{real} / {found} ({row.error_percent:+.0f} %)"


def _summarize(rows: Sequence[Comparison]) -> str:
    if not rows:
        return ""
    errors = [row.error_percent for row in rows]
    return (
        f"{sum(row.holds for row in rows)} of {len(rows)}, {np.median(np.abs(errors)):.0f} %, "
        f"{max(errors, key=abs):+.0f} %"
    )
