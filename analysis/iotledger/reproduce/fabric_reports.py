# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Published Caliper reports of another machine, predicted with the default costs and with
calibrated ones (doc/fabric-validation.rst).
"""

from __future__ import annotations

import itertools
from pathlib import Path
from typing import Any, Collection, Mapping, Sequence

import pandas as pd
import yaml

from .._base.points import Point
from .._base.progress import Progress, for_stream
from .._base.text import print_table
from .._calibrate.fabric_inputs import read_load
from .._calibrate.fabric_loads import Load, Use
from .._calibrate.fabric_output import write_error
from .._calibrate.fabric_round_figures import needs_full_length
from .._results.merge import write_text
from .._runs import sweeps
from .._runs.scenario import Scenario
from .._store.accuracy import TOLERANCE

MEASURED = Path(__file__).with_name("fabric-reports")
FITTED = ("fabpub80tps", "fabpub320", "fabpub560")  # the reports that costs.yaml is fitted to
COSTS = {"before": "epyc-2-core", "after": str(MEASURED / "costs.yaml")}
ROUND = "transfer"  # the one that is compared; the others prepare it
QUANTITIES = {"mean latency": "Avg Latency (s)", "throughput": "Throughput (TPS)"}
TIMEOUTS = 4  # length of the shortened round [batch timeouts]
OVERLOAD = 680  # [1/s] from this rate, the real latency rises, and 48 % or more of the round fail
FACTOR = 1.5  # within which a latency under overload counts as predicted
PREFERRED_SIZE = 4  # [KB] of PreferredMaxBytes per MaxMessageCount; the source's gen_configtx.py

Case = tuple[str, str]  # the name of a report, and a key of COSTS


def run(out: Path, jobs: int | None) -> None:
    """Simulate every report, print the errors and write comparison.csv.

    @throws SweepError if a run failed
    """
    figures = compare(out, jobs, progress=for_stream())
    write_text(out / "comparison.csv", figures.to_csv(index=False, float_format="%.4g"))
    print_errors(figures)
    inputs = " ".join(f"--fabric {name}.yaml {name}.csv" for name in FITTED)
    print(f"\nTo repeat the calibration, run in {out / 'inputs'}:\n  iot-ledger calibrate {inputs}")
    print(f"results: {out / 'comparison.csv'}")


def compare(
    out: Path, jobs: int | None, names: Collection[str] = (), progress: Progress | None = None
) -> pd.DataFrame:
    """Return a row for each report and quantity. @param names of the reports; none: all"""
    rounds = pd.read_csv(MEASURED / "rounds.csv", comment="#")
    if names:
        rounds = rounds[rounds["report"].isin(names)]
    reports = rounds[rounds["Name"] == ROUND].set_index("report")
    by_report = {name: rounds[rounds["report"] == name] for name in reports.index}
    loads = {name: write_inputs(name, by_report[name], out / "inputs") for name in reports.index}

    def simulate(cases: Sequence[Case], is_shortened: bool) -> dict[Case, Path]:
        scenarios = {}
        for name, stage in cases:
            workload = _to_workload(_select_rounds(by_report[name], is_shortened))
            scenario = loads[name].scenario.copy().set("fabric.costs", COSTS[stage])
            scenarios[name, stage] = scenario.set("workload.rounds", workload)
        return _run(scenarios, out / ("runs" if is_shortened else "full-runs"), jobs, progress)

    steady = reports.index[reports["tps"] < OVERLOAD]
    short = simulate(list(itertools.product(steady, COSTS)), is_shortened=True)
    short = {case: folder for case, folder in short.items() if not needs_full_length(folder)}
    remaining = [case for case in itertools.product(reports.index, COSTS) if case not in short]
    folders = {**short, **simulate(remaining, is_shortened=False)}
    rows = []
    for name, quantity in itertools.product(reports.index, QUANTITIES):
        row = {
            "report": name,
            **reports.loc[name, ["organizations", "batch_timeout_s", "max_message_count", "tps"]],
            "use": (Use.FITTED if name in FITTED else Use.HELD_OUT).value,
            "quantity": quantity,
            "measured": reports.at[name, QUANTITIES[quantity]],
        }
        for stage in COSTS:
            simulated = loads[name].measure(folders[name, stage], (name, stage) in short)
            row[stage] = simulated[f"{ROUND}: {quantity}", Use.HELD_OUT]
            row[f"error_{stage}"] = row[stage] / row["measured"] - 1
        rows.append(row)
    return pd.DataFrame(rows)


def _run(
    scenarios: Mapping[Case, Scenario], out: Path, jobs: int | None, progress: Progress | None
) -> dict[Case, Path]:
    """Simulate each scenario once, and return the folders of the runs."""
    if not scenarios:
        return {}
    points = [
        Point.of(number, {}, "-".join(case), scenario.core)
        for number, (case, scenario) in enumerate(scenarios.items(), 1)
    ]
    plan = sweeps.plan_points(points, 1, out)
    with sweeps.locked(out):
        sweeps.make_runs(plan, sweeps.prepare(plan), jobs, progress=progress)
    return {case: out / point.folder / "run1" for case, point in zip(scenarios, points)}


def write_inputs(name: str, rounds: pd.DataFrame, folder: Path) -> Load:
    """Write the scenario and the table of a report, and return them as `calibrate` reads them."""
    folder.mkdir(parents=True, exist_ok=True)
    scenario = folder / f"{name}.yaml"
    report = folder / f"{name}.csv"
    write_text(scenario, yaml.safe_dump(_to_scenario(rounds), sort_keys=False))
    caliper_table = rounds.iloc[:, rounds.columns.get_loc("Name") :]
    write_text(report, caliper_table.to_csv(index=False))
    load, _ = read_load(name, Scenario.load(scenario), [report], held_out=None, notes=[])
    return load


def _to_scenario(rounds: pd.DataFrame) -> dict[str, Any]:
    report = next(rounds.itertuples())
    organizations = [f"Org{number + 1}" for number in range(report.organizations)]
    keys: dict[str, Any] = yaml.safe_load((MEASURED / "network.yaml").read_bytes())
    keys["fabric"].update(
        organizations=[{"name": name, "peers": 1} for name in organizations],
        BatchTimeout=f"{report.batch_timeout_s}s",
        BatchSize={
            "MaxMessageCount": report.max_message_count,
            "PreferredMaxBytes": f"{PREFERRED_SIZE * report.max_message_count}KB",
        },
    )
    keys["workload"].update(
        workers=report.workers,
        clients=report.workers * report.organizations,
        rounds=_to_workload(rounds),
    )
    return keys


def _to_workload(rounds: pd.DataFrame) -> list[dict[str, Any]]:
    return [
        {
            "label": row.Name,
            "operation": "create" if row.Name == "createAssets" else "transfer",
            "txNumber": row.tx_number,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": row.tps}},
        }
        for row in rounds.itertuples()
    ]


def _select_rounds(rounds: pd.DataFrame, is_shortened: bool) -> pd.DataFrame:
    """Return the rounds without the warm-up, which no model needs. Only ROUND is shortened."""
    rounds = rounds[rounds["Name"] != "warmup"]
    if not is_shortened:
        return rounds
    counts = TIMEOUTS * rounds["batch_timeout_s"] * rounds["tps"]
    return rounds.assign(tx_number=rounds["tx_number"].mask(rounds["Name"] == ROUND, counts))


def print_errors(figures: pd.DataFrame) -> None:
    """Print the error of each latency, and statistics of the reports outside the fit."""
    print_table(
        "mean latency, and its error before and after calibration",
        ("organizations", "timeout", "block size", "TPS", "use", "measured", "before", "after"),
        [
            (
                str(row.organizations),
                f"{row.batch_timeout_s} s",
                str(row.max_message_count),
                str(row.tps),
                row.use,
                f"{row.measured:.2f} s",
                write_error(row.error_before),
                write_error(row.error_after),
            )
            for row in figures[figures["quantity"] == "mean latency"].itertuples()
        ],
        ("use",),
    )
    held_out = figures[figures["use"] == Use.HELD_OUT.value]
    rows = []
    for quantity, stage in itertools.product(QUANTITIES, COSTS):
        errors = held_out.loc[held_out["quantity"] == quantity, f"error_{stage}"]
        is_close = errors.abs() <= TOLERANCE
        rows.append(
            (
                quantity,
                stage,
                f"{is_close.sum()} of {len(errors)} ({100 * is_close.mean():.0f} %)",
                f"{100 * errors.abs().median():.0f} %",
                f"{write_error(errors.min())} to {write_error(errors.max())}",
            )
        )
    print()
    print_table(
        "reports kept out of the fit",
        ("quantity", "calibration", f"within {100 * TOLERANCE:.0f} %", "median error", "range"),
        rows,
        ("quantity", "calibration"),
    )
    print()
    _print_overload(held_out[held_out["tps"] >= OVERLOAD])


def _print_overload(figures: pd.DataFrame) -> None:
    rows = []
    for quantity, stage in itertools.product(QUANTITIES, COSTS):
        errors = figures.loc[figures["quantity"] == quantity, f"error_{stage}"]
        is_close = (1 + errors).between(1 / FACTOR, FACTOR)
        extremes = f"{write_error(errors.min())} to {write_error(errors.max())}"
        rows.append((quantity, stage, f"{is_close.sum()} of {len(errors)}", extremes))
    print_table(
        f"of these, the overloaded ones (from {OVERLOAD} TPS)",
        ("quantity", "calibration", f"within a factor of {FACTOR}", "range"),
        rows,
        ("quantity", "calibration"),
    )
