# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compares a result with its own Caliper table and a peer's log, as if a real network had written
them.
"""

from __future__ import annotations

import math
from pathlib import Path

import iotledger as il
from iotledger._calibrate.fabric_inputs import read_load
from iotledger._measured.files import MeasurementError
from iotledger._measured.peer_log import read_peer_log


def find_fault(folder: Path) -> str:
    """@return what is wrong, as `trial.Ending.fault` has it; empty: nothing"""
    result = il.Result(folder)
    if (
        "caliper.csv" in result.manifest["files"]
        and len(result.caliper)
        and result.caliper["point"].nunique() == 1
    ):
        found = il.compare(result, folder / "caliper.csv")
        if (
            found.warnings
            or (found.table["error"].abs() > 1e-9).any()
            or found.answer().verdict == "differs"
        ):
            return f"a result differs from its own Caliper table: {found.answer().sentences}"
    for path in sorted(folder.glob("*/run*/peer-logs/peer*.log"))[:1]:
        try:
            notes = read_peer_log(path).notes
        except MeasurementError as error:
            # A peer may have been down all the time.
            notes = [] if "is empty" in str(error) else [str(error)]
        if any("Ignored" in note or "expected" in note for note in notes):
            return f"a peer's log is not read whole: {notes}"
    return _find_fault_of_fit(folder)


def _find_fault_of_fit(folder: Path) -> str:
    """What `calibrate --fabric` reads of a run's files is what it measures in that run."""
    for run in sorted(folder.glob("*/run1"))[:1]:
        files = [*run.glob("caliper.csv"), *run.glob("peer-logs/*.log")]
        try:
            load, _ = read_load(
                "scenario", il.Scenario.load(run.parent / "scenario.yaml"), files, None, []
            )
        except ValueError:  # no ledger, or too little happened
            return ""
        found = load.measure(run, False)
        for figure in load.figures:
            if not (
                found.get(figure.key, 0) > 0
                and (
                    ": " not in figure.name
                    or math.isclose(found[figure.key], figure.value, rel_tol=1e-6)
                )
            ):
                return f"a fit does not find a run's own figure: {figure}, {found.get(figure.key)}"
    return ""
