# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Extends a stored result to a sweep, which must keep its run and equal a fresh sweep."""

from __future__ import annotations

import filecmp
import random
import subprocess
import sys
from pathlib import Path

import iotledger as il
from iotledger._base.points import parse_quantity

KEY = "timeLimit"  # every scenario has it, and a slightly later one makes no run much longer


def find_fault(folder: Path) -> str:
    """Return what is wrong with an extension, as `trial.Ending.fault` has it.

    @param folder with scenario.yaml and its `results`, which this changes
    """
    grown, fresh = folder / "results", folder / "fresh"
    options = _draw_options(il.Scenario.load(folder / "scenario.yaml"))
    before = _identify_runs(grown)
    expected = _run(fresh, options)
    if not (fresh / "manifest.json").is_file():  # a further run may have no result
        return ""
    for turn in ("an extended", "a repeated"):
        if (printed := _run(grown, options)) != expected:
            return f"{turn} sweep prints another answer than a fresh one: {options}: {printed}"
        if not before < _identify_runs(grown):
            return f"{turn} sweep simulates a finished run again: {options}"
        names = {path.name for out in (grown, fresh) for path in out.glob("*.csv")}
        _, differing, missing = filecmp.cmpfiles(grown, fresh, names, shallow=False)
        if differing or missing:
            return f"{turn} sweep has other tables: {options}: {differing + missing}"
    return ""


def _draw_options(scenario: il.Scenario) -> list[str]:
    draw = random.Random(scenario.to_yaml())
    present = scenario.core.get(KEY)
    later = f"{parse_quantity(present)[0] + 1:.0f}s"
    settings = [
        "sweep.repetitions=2",
        f"sweep.{KEY}=[{present}, {later}]",
        f"sweep.{KEY}=[{later}, {present}]",
    ]
    return ["--set", draw.choice(settings)]


def _run(out: Path, options: list[str]) -> tuple[int, str]:
    """Return the exit code and the answer, or else the error."""
    command = [sys.executable, "-m", "iotledger", "run", str(out.with_name("scenario.yaml"))]
    command += ["--jobs", "1", "--no-advice", "--out", str(out), *options]
    done = subprocess.run(command, check=False, capture_output=True, text=True)
    answer = done.stdout.rpartition("\nresults: ")[0]
    return done.returncode, answer.replace(str(out), "") or done.stderr


def _identify_runs(out: Path) -> set[bytes]:
    """Return the runs' manifests, whose wall-clock times tell a run from its repetition."""
    return {path.read_bytes() for path in out.glob("*/run*/manifest.json")}
