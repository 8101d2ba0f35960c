# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`reproduce broker`: a real mosquitto against the simulated one (doc/broker-profile.rst)."""

from __future__ import annotations

import statistics
import sys
from pathlib import Path

import pandas as pd

from .._base import progress, text
from .._calibrate import broker_calibration, broker_fit, broker_profile
from .._calibrate.broker_calibration import Measurement, Progress
from .._calibrate.broker_fit import Fit, Runs, average
from .._calibrate.broker_workloads import Load, Pattern, Workload
from .._results.merge import write_text
from . import broker_plot, broker_runs
from .broker_simulation import simulate

TOLERANCE = 25  # [%]
OPTIONAL_TERMS = ("largeByte", "recipient")
# Deliveries per second of a saturated mosquitto elsewhere. EMQX's are from "Open MQTT Benchmarking
# Comparison: MQTT Brokers in 2023"; its 50,000 pairs are simulated as 100. The others have the
# lowest and highest ratio of 32 workloads: medians of three runs of another generator on loopback.
OTHER_SERVERS = (
    ("AWS c5.4xlarge, 2.0.15 (EMQX)", Workload(Pattern.PAIRS, 100, 16, qos=1), 37_000),
    ("AWS c5.4xlarge, 2.0.15 (EMQX)", Workload(Pattern.FAN_OUT, 1000, 16, qos=1), 81_000),
    ("another 2.0 GHz Xeon VM, 2.0.11", Workload(Pattern.FAN_OUT, 100, 64, 2, tls=True), 9739),
    ("another 2.0 GHz Xeon VM, 2.0.11", Workload(Pattern.FAN_IN, 2000, 64), 38_970),
)


def run(out: Path, measures: bool = False) -> None:
    """Print the comparison, and write runs.csv, mosquitto.yaml, comparison.csv and broker.png.

    @param measures whether to measure this machine, instead of using the recorded runs
    @throws RuntimeError if the measurement fails; OSError
    """
    out.mkdir(parents=True, exist_ok=True)
    recorded = broker_runs.from_csv(broker_runs.RECORDED.read_text(encoding="utf-8"))
    steps = progress.Steps(sys.stderr)
    try:
        if measures:
            measurement = broker_runs.measure(steps.update)
        else:
            measurement = recorded
        write_text(out / "runs.csv", broker_runs.to_csv(measurement))
        fitted, held_out = split(measurement.runs)
        profile = out.resolve() / "mosquitto.yaml"
        fit = broker_fit.fit(fitted)
        write_text(profile, broker_profile.write_profile(profile.stem, measurement, fit))
        rows = compare(held_out, str(profile), steps.update, measurement.about["broker"])
    finally:
        steps.end()
    write_text(out / "comparison.csv", rows.to_csv(index=False, lineterminator="\n"))
    broker_plot.draw(rows, TOLERANCE).savefig(out / "broker.png")
    _print_figures(rows, measurement)
    _print_terms(fitted, held_out)
    _print_other_servers(str(profile))
    _print_summary(rows)
    for warning in measurement.warnings:
        print(f"warning: {warning}", file=sys.stderr)
    if measures:
        print(describe_default_costs(measurement.runs, recorded.runs))
    else:
        print("These are recorded runs; add --measure to measure this machine.")
    print(f"results: {out / 'comparison.csv'}, {out / 'broker.png'}, {out / profile.name}")


def split(runs: Runs) -> tuple[Runs, Runs]:
    """Return the runs of the calibration, and all others."""
    fitted = {workload: runs[workload] for workload in broker_calibration.WORKLOADS}
    return fitted, {workload: runs[workload] for workload in runs if workload not in fitted}


def compare(runs: Runs, profile: str, report: Progress, broker: str = "") -> pd.DataFrame:
    """Return a row for each workload: its throughput if it saturates, or else its mean latency."""
    rows = []
    for place, (workload, samples) in enumerate(runs.items()):
        report("simulating", place / len(runs))
        quantity, unit = "mean latency", "s"
        repeats = [sample.latency for sample in samples]
        if workload.load is Load.SATURATED:
            quantity, unit = "throughput", "1/s"
            repeats = [sample.completions / sample.duration for sample in samples]
        real, simulated = average(repeats), simulate(workload, profile, broker)
        deviation = statistics.median(abs(repeat / real - 1) for repeat in repeats)
        rows.append(
            {
                "workload": str(workload),
                "quantity": quantity,
                "unit": unit,
                "real": real,
                "real_min": min(repeats),
                "real_max": max(repeats),
                "repeat_deviation_percent": 100 * deviation,
                "simulated": simulated,
                "error_percent": 100 * (simulated / real - 1),
            }
        )
    return pd.DataFrame(rows)


def predict_cpu(fit: Fit, runs: Runs) -> list[float]:
    """Return the absolute error [%] of a fit in the CPU time of each workload."""
    return [100 * abs(ratio - 1) for ratio in _divide_cpu(fit, runs)]


def describe_default_costs(runs: Runs, recorded: Runs) -> str:
    """Return how the default costs, which are fitted to the recorded runs, suit other runs."""
    ratios = _divide_cpu(broker_fit.fit(split(recorded)[0]), runs)
    errors = [100 * abs(ratio - 1) for ratio in ratios]
    within = sum(error <= TOLERANCE for error in errors)
    return (
        f"The default costs give {statistics.median(ratios):.2f} times the measured CPU time "
        f"(median); {within} of {len(errors)} workloads are within {TOLERANCE} %."
    )


def _divide_cpu(fit: Fit, runs: Runs) -> list[float]:
    """Return the CPU time of each workload by a fit, divided by the measured one."""
    ratios = []
    for workload, samples in runs.items():
        counts = broker_fit.count_work(workload, samples[0])
        predicted = sum(fit.costs[term] * count for term, count in counts.items())
        measured = average(sample.cpu / sample.completions for sample in samples)
        ratios.append(predicted / measured)
    return ratios


def _show(number: float, unit: str) -> str:
    return f"{text.rounded(number)}/s" if unit == "1/s" else text.human(number, unit)


def _print_figures(rows: pd.DataFrame, measurement: Measurement) -> None:
    cells = []
    for row in rows.itertuples():
        real, simulated = _show(row.real, row.unit), _show(row.simulated, row.unit)
        spread = f"{row.real_min / row.real:.2f} to {row.real_max / row.real:.2f}"
        cells.append([row.workload, real, spread, simulated, f"{row.error_percent:+.0f} %"])
    print("{broker} on {machine}, {date}".format(**measurement.about))
    text.print_table(
        "throughput at saturation, and otherwise mean latency, of workloads outside the fit",
        ["workload", "real", "repeats / real", "simulated", "error"],
        cells,
        texts=("workload",),
    )


def _print_terms(fitted: Runs, held_out: Runs) -> None:
    formulas = {"all terms": broker_fit.fit(fitted)}
    for term in OPTIONAL_TERMS:
        formulas[f"without {term}"] = broker_fit.fit(fitted, left_out=[term])
    cells = []
    for name, fit in formulas.items():
        errors = predict_cpu(fit, held_out)
        within = sum(error <= TOLERANCE for error in errors)
        cells.append([name, f"{statistics.median(errors):.1f} %", f"{within} of {len(errors)}"])
    text.print_table(
        "the broker's CPU time outside the fit",
        ["formula", "median error", f"within {TOLERANCE} %"],
        cells,
        texts=("formula",),
    )


def _print_other_servers(profile: str) -> None:
    cells = []
    for server, workload, throughput in OTHER_SERVERS:
        name = str(workload).removesuffix(", saturated")
        speed = throughput / simulate(workload, profile, server)
        cells.append([server, name, _show(throughput, "1/s"), f"{speed:.2g}"])
    text.print_table(
        "mosquitto on other servers",
        ["server", "workload", "real", "real / simulated"],
        cells,
        texts=("server", "workload"),
    )


def _print_summary(rows: pd.DataFrame) -> None:
    errors = rows["error_percent"].abs()
    within = errors <= TOLERANCE
    print(
        f"Median error {errors.median():.1f} %; {within.sum()} of {len(rows)} figures "
        f"({100 * within.mean():.0f} %) are within {TOLERANCE} %."
    )
    for quantity, sizes in errors.groupby(rows["quantity"], sort=False):
        print(f"Median error of the {quantity}: {sizes.median():.1f} % ({len(sizes)} figures).")
    spans = 100 * (rows["real_max"] - rows["real_min"]) / rows["real"]
    print(
        f"A real repeat deviates from its figure by {rows['repeat_deviation_percent'].median():.1f}"
        f" %, and all repeats span {spans.median():.0f} % of it (medians)."
    )
