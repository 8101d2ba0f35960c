# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench commands`: what whole commands cost, compared with a SimPy model and another release."""

from __future__ import annotations

import json
import statistics
import sys
import tempfile
from enum import Enum
from functools import partial
from pathlib import Path
from typing import Any, Callable, Mapping, NamedTuple, Sequence

from iotledger._base.places import DRIVER

from .bench_goals import Goal, in_turn, publish
from .stopwatch import disk_space, time_command

Costs = dict[str, float]
ROOT = DRIVER.parent
MB = 1e6
NOISE = 1.25  # the margin of a guard for a ratio: two measurements of one have differed by 22 %
DRIFT = 2.0  # the margin for a time: the speed of the machine of doc/scale.rst varies so much
SIMPY_MODEL = (ROOT / "bench" / "plant_in_simpy.py", "10000", "100")
GROUPS_PROGRAM = (ROOT / "bench" / "many_groups.py", "300")
GROUPS = "300 groups"  # stands for the scenario of that program
SWEEP = "fabric-batching"  # the scenario that is run twice


class Runner(Enum):
    """The program that runs a scenario. The value names it in the cases of commands.json."""

    CURRENT = "iot-ledger"
    BASELINE = "baseline"
    SIMPY = "SimPy"
    TWO_CORES = "--cores 2"
    STAGES = "precision"


class Row(NamedTuple):
    """One cost of a scenario, and what it is compared with."""

    text: str
    scenario: str  # a file below the project's folder, or the name of one that each release ships
    cost: str
    unit: str
    here: Runner
    reference: Runner
    limit: float  # of the ratio. METHOD names the baseline for which it is meant.
    reference_cost: str = ""  # if it is not `cost`


ROWS = (
    Row(
        "a million readings: CPU, compared with SimPy",
        "bench/plant.yaml",
        "cpu_s",
        "s",
        Runner.CURRENT,
        Runner.SIMPY,
        round(0.46 * NOISE, 2),  # doc/scale.rst
    ),
    Row(
        "an unchanged sweep, run again: CPU",
        SWEEP,
        "again_s",
        "s",
        Runner.CURRENT,
        Runner.BASELINE,
        0.4,
    ),
    Row(
        "300 groups of subscribers: CPU of the answer",
        GROUPS,
        "answer_s",
        "s",
        Runner.CURRENT,
        Runner.BASELINE,
        0.125,
    ),
    Row(
        "a day of 1,000 sensors: CPU",
        "bench/day.yaml",
        "cpu_s",
        "s",
        Runner.CURRENT,
        Runner.BASELINE,
        0.33,
    ),
    Row(
        "a day of 1,000 sensors: disk space",
        "bench/day.yaml",
        "disk_mb",
        "MB",
        Runner.CURRENT,
        Runner.BASELINE,
        0.5,
    ),
    Row(
        "an idle ledger for two hours: CPU",
        "bench/idle-ledger.yaml",
        "cpu_s",
        "s",
        Runner.CURRENT,
        Runner.BASELINE,
        0.4,
    ),
    Row(
        "quickstart: CPU outside the simulation",
        "quickstart",
        "outside_s",
        "s",
        Runner.CURRENT,
        Runner.BASELINE,
        0.5,
    ),
    Row(
        "20,000 sensors: wall time with --cores 2, compared with a run without it",
        "bench/cores.yaml",
        "wall_s",
        "s",
        Runner.TWO_CORES,
        Runner.CURRENT,
        round(0.77 * NOISE, 2),  # doc/scale.rst
    ),
    Row(
        "40 small runs with precision: CPU without start and report, compared with simulating",
        "bench/precision.yaml",
        "stages_s",
        "s",
        Runner.STAGES,
        Runner.STAGES,
        round(2.2 * NOISE, 2),  # doc/scale.rst
        "simulating_s",
    ),
)
HEAD = ("", "iot-ledger", "reference", "ratio")
METHOD = (
    "- A whole command is `./iot-ledger run SCENARIO` with its summary and report, "
    "measured from outside with all its\n"
    "  processes. The scenarios are plant.yaml, day.yaml, idle-ledger.yaml, cores.yaml and "
    "precision.yaml in bench/, and quickstart.\n"
    f"- The sweep that is run again is {SWEEP}. bench/many_groups.py times the answer for the "
    "groups of subscribers.\n"
    "- The SimPy model is bench/plant_in_simpy.py: two link delays, a broker's core and a row "
    "per reading, with no protocol.\n"
    "- Where a row names no other reference, the reference is the release in the folder that "
    "--baseline names.\n"
    "  The goals for the sweep and the groups are meant for commit 081c6c38, and the others for "
    "b5a53e74."
)


def run(out: Path, repetitions: int, baseline: Path | None = None) -> None:
    """Measures, prints the table and writes commands.json and commands.md.

    @param baseline another release's folder
    """
    out.mkdir(parents=True, exist_ok=True)
    warm_up(baseline)
    raw = in_turn(turns(baseline) * repetitions, lambda turn: turn())
    figures = summarize(raw)
    notes = (
        f"Method\n{METHOD}\n- The programs alternate. A figure is the median of {repetitions}; "
        "a ratio is the median of the individual ratios."
    )
    publish(out / "commands", raw, figures, HEAD, cells(figures), goals(figures), notes)


def warm_up(baseline: Path | None) -> None:
    """Has each release build what it needs, and fill its caches. @throws BenchError"""
    runners = [Runner.CURRENT]
    if baseline:
        runners.append(Runner.BASELINE)
    for runner in runners:
        for scenario in ("quickstart", "fabric-quickstart"):
            measure(scenario, runner, baseline)


def turns(baseline: Path | None) -> list[Callable[[], dict[str, Any]]]:
    """The measurements of one repetition, in their order."""
    cases = []
    for row in ROWS:
        cases += [(row.scenario, row.here), (row.scenario, row.reference)]
    return [
        partial(measure, scenario, runner, baseline)
        for scenario, runner in dict.fromkeys(cases)
        if baseline or runner is not Runner.BASELINE
    ]


def _case_name(scenario: str, runner: Runner) -> str:
    return f"{scenario}, {runner.value}"


def measure(scenario: str, runner: Runner, baseline: Path | None = None) -> dict[str, Any]:
    """Return the costs of a scenario, as `Row` names it, and the name of the `case`."""
    case = {"case": _case_name(scenario, runner)}
    if runner is Runner.SIMPY:
        return {**case, **time_command([sys.executable, *SIMPY_MODEL])}
    driver = baseline / DRIVER.name if baseline and runner is Runner.BASELINE else DRIVER
    if scenario == GROUPS:
        return {**case, "answer_s": _time_answer(driver.parent)}
    source = ROOT / scenario if scenario.endswith(".yaml") else scenario
    options = ["--cores", "2"] if runner is Runner.TWO_CORES else []
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        out = Path(folder, "results")
        command: list[str | Path] = [driver, "run", source, "--no-advice", "--out", out, *options]
        costs = time_command(command)
        if scenario == SWEEP:
            costs["again_s"] = time_command(command)["cpu_s"]
        simulating = json.loads((out / "manifest.json").read_text(encoding="utf-8"))["cpuSeconds"]
        if runner is Runner.STAGES:
            costs["stages_s"] = costs["cpu_s"] - time_command([driver, "report", out])["cpu_s"]
        return {
            **case,
            **costs,
            "simulating_s": simulating,
            "outside_s": costs["cpu_s"] - simulating,
            "disk_mb": disk_space(out) / MB,
        }


def _time_answer(release: Path) -> float:
    """Return the CPU time [s] that GROUPS_PROGRAM measures with the package in a folder."""
    with tempfile.NamedTemporaryFile("r", prefix="iot-ledger-") as file:
        variables = {"PYTHONPATH": str(release / "analysis")}
        time_command([sys.executable, *GROUPS_PROGRAM, file.name], variables)
        return float(file.read())


def summarize(raw: Sequence[Mapping[str, Any]]) -> list[Costs]:
    """Return for each of ROWS the median `here`, and `beside` and `ratio` if they were measured."""

    def series(row: Row, runner: Runner, cost: str = "") -> list[float]:
        case = _case_name(row.scenario, runner)
        return [sample[cost or row.cost] for sample in raw if sample["case"] == case]

    return [
        compare(series(row, row.here), series(row, row.reference, row.reference_cost))
        for row in ROWS
    ]


def compare(here: Sequence[float], beside: Sequence[float]) -> Costs:
    """The medians of two series of measurements, and of the ratios within each pair; only `here`
    without pairs.
    """
    if not beside:
        return {"here": statistics.median(here)}
    return {
        "here": statistics.median(here),
        "beside": statistics.median(beside),
        "ratio": statistics.median(value / reference for value, reference in zip(here, beside)),
    }


def to_cells(text: str, both: Mapping[str, float], unit: str) -> list[str]:
    """A row of the table. @param both what `compare` returns"""
    reference = ["", ""]
    if "ratio" in both:
        reference = [f"{both['beside']:.2f} {unit}", f"{both['ratio']:.3f}"]
    return [text, f"{both['here']:.2f} {unit}", *reference]


def cells(figures: Sequence[Costs]) -> list[list[str]]:
    """The rows of the table."""
    return [to_cells(row.text, both, row.unit) for row, both in zip(ROWS, figures)]


def goals(figures: Sequence[Costs]) -> list[Goal]:
    """The project's goals for the ratios that were measured."""
    return [
        Goal(f"{row.text}; ratio at most", both["ratio"], round(row.limit, 3))
        for row, both in zip(ROWS, figures)
        if "ratio" in both
    ]
