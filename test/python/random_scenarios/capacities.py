# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Asks a stored result for its capacities, which must change nothing else in it."""

from __future__ import annotations

import json
import math
import subprocess
import sys
from pathlib import Path

import iotledger as il
from iotledger._base import effort

from . import descriptions, naive

MOST_SECONDS = 0.5  # of a run's estimated CPU time; its trials take several times as long
MOST_LOADS = 2


def find_fault(folder: Path) -> str:
    """Return what is wrong with the capacities, as `trial.Ending.fault` has it.

    @param folder with scenario.yaml and its `results`, which are left without capacities again
    """
    scenario = il.Scenario.load(folder / "scenario.yaml")
    loads = [load.name for load in scenario.core.outline.loads if not load.obstacle]
    if not 0 < len(loads) <= MOST_LOADS or effort.expected_seconds(scenario.core) > MOST_SECONDS:
        return ""
    out = folder / "results"
    before = _read_tables(out)
    asked = ["--set", f"answer={json.dumps([f'capacity of {load}' for load in loads])}"]
    done = _run(out, asked)
    if not done.stdout or "a trial failed" in done.stderr:
        return f"no capacity is measured: {done.stderr}"
    after = _read_tables(out)
    if changed := [name for name in before if after.get(name) != before[name]]:
        return f"asking for the capacity changes other tables: {changed}"
    if fault := _compare(out, json.loads(done.stdout), len(loads)):
        return fault
    if _run(out, [*asked, "--all"]).stderr.count("measuring the capacity"):
        return "a repeated command makes trials again"
    _run(out, [])
    return "" if _read_tables(out) == before else "capacities stay although none is asked for"


def _compare(out: Path, answer: dict, count: int) -> str:
    """Compare the answer and the summary with the naive reading of the run's table."""
    if fault := next(iter(descriptions.find_faults(out / "0001" / "run1")), ""):
        return fault
    rows = naive.summarize(naive.Run(out / "0001" / "run1"))
    summary = il.Result(out).summary.set_index("quantity")["mean"]
    figures = [figure for figure in answer["points"][0]["figures"] if figure["full"] is not None]
    if len(figures) != count:
        return f"the answer lacks a capacity: {answer['warnings']}"
    for figure in figures:
        name = figure["quantity"] + ("-over" if figure["is_lower_bound"] else "")
        (expected,) = rows[figure["quantity"]]
        if not all(math.isclose(expected, found) for found in (figure["value"], summary[name])):
            return f"a capacity is not the naive one: {figure}, and not {expected}"
    return ""


def _run(out: Path, options: list[str]) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "iotledger", "run", str(out.with_name("scenario.yaml"))]
    command += ["--jobs", "1", "--no-advice", "--json", "--out", str(out), *options]
    return subprocess.run(command, check=False, capture_output=True, text=True)


def _read_tables(out: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in out.glob("*.csv") if path.stem != "summary"}
