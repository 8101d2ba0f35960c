# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench commands`: what whole commands cost, compared with a SimPy model and with another release.
"""

from __future__ import annotations

import json
import statistics
import sys
import tempfile
from functools import partial
from pathlib import Path
from typing import Any, Callable, Mapping, NamedTuple, Sequence

from .._base.places import DRIVER
from .bench_goals import Goal, in_turn, publish
from .stopwatch import disk_space, time_command

Costs = dict[str, float]
ROOT = DRIVER.parent
MB = 1e6
SIMPY_MODEL = (ROOT / "bench" / "plant_in_simpy.py", "10000", "100")
OWN, BASELINE, SIMPY, TWO_CORES = "iot-ledger", "baseline", "SimPy", "--cores 2"


class Row(NamedTuple):
    """One cost of a scenario, and what it is compared with."""

    text: str
    scenario: str  # a file below the project's folder, or the name of one that each release ships
    cost: str
    unit: str
    here: str  # who runs it
    reference: str
    limit: float  # of the ratio. Those of rows with a baseline are meant for commit b5a53e74.


ROWS = (
    Row(
        "a million readings: CPU, compared with SimPy",
        "bench/plant.yaml",
        "cpu_s",
        "s",
        OWN,
        SIMPY,
        0.15,
    ),
    Row("a day of 1,000 sensors: CPU", "bench/day.yaml", "cpu_s", "s", OWN, BASELINE, 0.33),
    Row(
        "a day of 1,000 sensors: disk space", "bench/day.yaml", "disk_mb", "MB", OWN, BASELINE, 0.5
    ),
    Row(
        "an idle ledger for two hours: CPU",
        "bench/idle-ledger.yaml",
        "cpu_s",
        "s",
        OWN,
        BASELINE,
        0.4,
    ),
    Row(
        "quickstart: CPU outside the simulation", "quickstart", "outside_s", "s", OWN, BASELINE, 0.5
    ),
    Row(
        "20,000 sensors: wall time with --cores 2, compared with a run without it",
        "bench/cores.yaml",
        "wall_s",
        "s",
        TWO_CORES,
        OWN,
        1 / 1.5,
    ),
)
HEAD = ("", "iot-ledger", "reference", "ratio")
METHOD = """\
- A whole command is `./iot-ledger run SCENARIO` with its summary and report, measured from outside with all its
  processes. The scenarios are plant.yaml, day.yaml, idle-ledger.yaml and cores.yaml in bench/, and quickstart.
- The SimPy model is bench/plant_in_simpy.py: two link delays, a broker's core and a row per reading, with no protocol.
- Where a row names no other reference, the reference is the release in the folder that --baseline names."""


def run(out: Path, repetitions: int, baseline: Path | None = None) -> None:
    """Measures, prints the table and writes commands.json and commands.md.

    @param baseline another release's folder
    """
    out.mkdir(parents=True, exist_ok=True)
    warm_up(baseline)
    raw = in_turn(turns(baseline) * repetitions, lambda measure: measure())
    figures = summarize(raw)
    publish(
        out / "commands",
        raw,
        figures,
        HEAD,
        cells(figures),
        goals(figures),
        f"Method\n{METHOD}\n- The programs alternate. A figure is the median of {repetitions}; a ratio is the "
        "median of the individual ratios.",
    )


def warm_up(baseline: Path | None) -> None:
    """Has each release build what it needs, and fill its caches. @throws BenchError"""
    for who in (OWN, BASELINE) if baseline else (OWN,):
        for scenario in ("quickstart", "fabric-quickstart"):
            _measure(scenario, who, baseline)


def turns(baseline: Path | None) -> list[Callable[[], dict[str, Any]]]:
    """The measurements of one repetition, in their order."""
    cases = dict.fromkeys((row.scenario, who) for row in ROWS for who in (row.here, row.reference))
    return [
        partial(_measure, scenario, who, baseline)
        for scenario, who in cases
        if baseline or who != BASELINE
    ]


def _measure(scenario: str, who: str, baseline: Path | None) -> dict[str, Any]:
    case = {"case": f"{scenario}, {who}"}
    if who == SIMPY:
        return {**case, **time_command([sys.executable, *SIMPY_MODEL])}
    driver = baseline / DRIVER.name if baseline and who == BASELINE else DRIVER
    source = ROOT / scenario if scenario.endswith(".yaml") else scenario
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        out = Path(folder, "results")
        costs = time_command(
            [driver, "run", source, "--out", out, *(who.split() if who == TWO_CORES else ())]
        )
        simulating = json.loads((out / "manifest.json").read_text(encoding="utf-8"))["cpuSeconds"]
        return {
            **case,
            **costs,
            "outside_s": costs["cpu_s"] - simulating,
            "disk_mb": disk_space(out) / MB,
        }


def summarize(raw: Sequence[Mapping[str, Any]]) -> list[Costs]:
    """For each of ROWS the median `here`, and, if its reference was measured, `beside` and `ratio`.
    """

    def each(row: Row, who: str) -> list[float]:
        return [said[row.cost] for said in raw if said["case"] == f"{row.scenario}, {who}"]

    return [compare(each(row, row.here), each(row, row.reference)) for row in ROWS]


def compare(here: Sequence[float], beside: Sequence[float]) -> Costs:
    """The medians of two series of measurements, and of the ratios within each pair; only `here`
    without pairs.
    """
    if not beside:
        return {"here": statistics.median(here)}
    return {
        "here": statistics.median(here),
        "beside": statistics.median(beside),
        "ratio": statistics.median(own / other for own, other in zip(here, beside)),
    }


def to_cells(text: str, both: Mapping[str, float], unit: str) -> list[str]:
    """A row of the table. @param both what `compare` returns"""
    reference = (
        [f"{both['beside']:.2f} {unit}", f"{both['ratio']:.3f}"] if "ratio" in both else ["", ""]
    )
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
