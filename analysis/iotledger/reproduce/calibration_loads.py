# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A folder of measured runs, as `reproduce validation` reads it, as loads for `calibrate --fabric`.

The runs marked fit are fitted. Of the others, throughput and latency are held out.
"""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any, Callable, Mapping, Sequence

import pandas as pd

from .._calibrate.fabric_loads import Figure, Load, Simulated, Use
from .._calibrate.fabric_log_figures import ROUNDED_OFF
from .._runs.scenario import Scenario
from . import fabric_3, fabric_3_reads, fabric_3_runs, validation, validation_runs

# The uncertainty of each fitted figure, as Figure has it. Repeated real runs differ by about a
# tenth; the stages of a transaction also depend on details of scheduling that are not simulated.
UNCERTAINTIES = {
    "throughput": 0.08,
    "latency beyond the batch timeout": 0.15,
    "mean latency": 0.1,
    "Endorse": 0.25,
    "Submit": 0.4,
    "consensus": 0.3,
    "validation per block": 0.25,
    "commit per block": 0.3,
    **dict.fromkeys(
        ("CPU of peers", "CPU of orderers", "CPU of the leader", "CPU of a follower"), 0.15
    ),
    "CPU of chaincodes": 0.25,
    "CPU of the client": 0.25,
}
HELD_OUT = ("throughput", "mean latency", "p95 latency")
UNITS = {"throughput": "1/s"}  # the others are in seconds
# The columns of the figures: in the tables of Fabric 2.4, in seconds, and in those of Fabric 3.1,
# in milliseconds.
COLUMNS = {
    "throughput": ("tps", "rate"),
    "mean latency": ("lat_mean", "lat_mean_ms"),
    "p95 latency": ("lat_p95", "lat_p95_ms"),
    "latency beyond the batch timeout": ("beyond", "beyond_ms"),
    "Endorse": ("endorse_mean", "endorse_ms"),
    "Submit": ("submit_mean", "submit_ms"),
    "consensus": ("", "leader_decided_p50_ms"),
    "CPU of peers": ("cpu_peers", "cpu_peer"),
    "CPU of orderers": ("cpu_orderers", ""),
    "CPU of the leader": ("", "cpu_leader"),
    "CPU of a follower": ("", "cpu_follower"),
    "CPU of chaincodes": ("cpu_cc_total", "cpu_chaincode"),
    "CPU of the client": ("cpu_client", "cpu_client"),
}
STAGES = {
    "validation per block": ("validate_ms", "validation_s"),
    "commit per block": ("commit_ms", "commit_s"),
}
LEAST_CPU = 0.5  # [s] of a role's processes in a run of Fabric 2.4; less was measured too coarsely

Values = Mapping[str, float]  # by the name of a figure


def read_loads(folder: Path, inputs: Path) -> list[Load]:
    """@param inputs an existing folder for files that the scenarios name @throws RunsError"""
    if fabric_3_runs.is_fabric_3(folder):
        experiments = fabric_3_runs.read_experiments(folder)
        writes = [
            _of_experiment(experiment, inputs) for experiment in experiments if experiment.is_quiet
        ]
        return writes + [_of_reads(reads) for reads in fabric_3_reads.read_runs(folder)]
    runs = validation_runs.read_runs(folder)
    first = validation.first_times(runs)
    loads = []
    for run in runs:
        if first[run.name] is run:
            repeats = [repeat for repeat in runs if first[repeat.name] is run]
            loads.append(_of_runs(repeats, folder.name))
    return loads


def _of_runs(repeats: Sequence[validation_runs.Run], testbed: str) -> Load:
    run = repeats[0]

    def name(row: Mapping[str, Any]) -> dict[str, float]:
        is_lone = run.is_write and run.row["in_flight"] == 1 and run.row["max_msg_count"] > 1
        beyond = math.nan
        if is_lone:
            beyond = row.get("lat_mean", math.nan) - run.row["batch_timeout"]
        row = {**row, "beyond": beyond}
        return {figure: row.get(columns[0], math.nan) for figure, columns in COLUMNS.items()}

    real = []
    for repeat in repeats:
        values = {
            figure: value
            for figure, value in name(validation.published(repeat)).items()
            if not (figure.startswith("CPU") and value < LEAST_CPU)
        }
        values.update(_read_stages(repeat.row))
        real.append((repeat.use, values))
    return _make_load(
        f"{testbed}/{run.name}",
        validation_runs.make_scenario(run),
        real,
        lambda folder: name(validation.measure_one(folder)),
    )


def _name_figures(row: Mapping[str, Any]) -> dict[str, float]:
    """Return the quantities of a run of Fabric 3.1 as figures."""
    return {
        figure: row.get(columns[1], math.nan) * (1 if figure in UNITS else 1e-3)
        for figure, columns in COLUMNS.items()
    }


def _of_reads(reads: fabric_3_reads.Reads) -> Load:
    return _make_load(
        reads.name,
        reads.make_scenario(),
        [(reads.use, _name_figures(reads.values))],
        lambda folder: _name_figures(reads.measure(folder)),
    )


def _of_experiment(experiment: fabric_3_runs.Experiment, inputs: Path) -> Load:
    rows = [{**_name_figures(fabric_3.derive(run)), **_read_stages(run)} for run in experiment.runs]
    real = pd.DataFrame(rows).mean()
    is_cpu = real.index.str.startswith("CPU")
    is_coarse = is_cpu & (real * experiment.settings["n"] < fabric_3_runs.LEAST_CPU)
    return _make_load(
        experiment.name,
        fabric_3_runs.make_scenario(experiment, inputs),
        [(experiment.use, real[~is_coarse].to_dict())],
        lambda folder: _name_figures(
            fabric_3.derive(fabric_3.measure(folder, experiment.settings))
        ),
    )


def _read_stages(row: Mapping[str, Any]) -> Values:
    return {
        figure: 1e-3 * row.get(column, math.nan) + ROUNDED_OFF
        for figure, (column, _) in STAGES.items()
    }


def _make_load(
    name: str,
    scenario: Scenario,
    real: Sequence[tuple[str, Values]],
    simulated: Callable[[Path], Values],
) -> Load:
    """@param real the use and the values of each repeat of the run"""
    figures = []
    for use, values in real:
        figures += _make_figures(values, Use.FITTED if use == "fit" else Use.HELD_OUT)

    def measure(folder: Path, _: bool) -> Simulated:
        transactions = pd.read_csv(folder / "transactions.csv")
        blocks = pd.read_csv(folder / "blocks.csv")
        measured = transactions[transactions["round"] == validation_runs.ROUND]
        blocks = blocks[blocks["number"].isin(measured["block"])]
        values = {
            **simulated(folder),
            **{figure: blocks[column].mean() for figure, (_, column) in STAGES.items()},
        }
        return {(figure, use): value for figure, value in values.items() for use in Use}

    return Load(name, scenario, figures, measure, may_shorten=False)


def _make_figures(values: Values, use: Use) -> list[Figure]:
    """Return the figures of one real run that are fitted or held out, if they were measured."""
    if use is Use.FITTED:
        names = [name for name in UNCERTAINTIES if not _is_redundant(name, values)]
    else:
        names = list(HELD_OUT)
    return [
        Figure(name, use, values[name], UNITS.get(name, "s"), UNCERTAINTIES.get(name, math.nan))
        for name in names
        if values.get(name, math.nan) > 0
    ]


def _is_redundant(figure: str, values: Values) -> bool:
    """With a fixed number of transactions in flight, latency and throughput say the same."""
    if values.get("latency beyond the batch timeout", math.nan) > 0:
        return figure in ("throughput", "mean latency")
    return figure == "mean latency" and values.get("throughput", math.nan) > 0
