# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compares the CPU time of finished runs with their estimate, and fits the estimate's constants.

    PYTHONPATH=analysis /usr/bin/python3 tools/fit_effort.py results/*

It prints the table SECONDS for _base/effort.py, and needs the package python3-scipy.
"""

from __future__ import annotations

import json
import statistics
import sys
from pathlib import Path
from typing import NamedTuple, Sequence

import numpy as np
from numpy.typing import NDArray
from scipy.optimize import least_squares

import iotledger as il
from iotledger._base import effort

Vector = NDArray[np.float64]

NOISE = 0.1  # [s] differences between shorter times do not count
INERTIA = 0.05  # weight with which a constant keeps its value, if no run has its kind of work


class MeasuredPoint(NamedTuple):
    """A point of a sweep."""

    amounts: list[float]  # of each constant of effort.SECONDS, row by row
    seconds: float  # mean CPU time of its runs


def read(result: Path) -> list[MeasuredPoint]:
    """Return the points of a result, except those whose load is not known before the run."""
    points = []
    for path in sorted(result.glob("*/scenario.yaml")):
        scenario = il.Scenario.load(path).core
        runs = [json.loads(run.read_bytes()) for run in path.parent.glob("run*/manifest.json")]
        if runs and not scenario.work.open_ended:
            amounts = [
                amount if fidelity == scenario.get("network.fidelity") else 0.0
                for amount in effort.amounts(scenario).values()
                for fidelity in effort.FIDELITIES
            ]
            seconds = statistics.mean(run["cpuSeconds"] for run in runs)
            points.append(MeasuredPoint(amounts, seconds))
    return points


def fit(results: Sequence[Sequence[MeasuredPoint]], start: Vector) -> Vector:
    """Return the constants with the least squared logarithmic error. Each result counts once."""
    points = [point for result in results for point in result]
    weights = np.array([len(result) ** -0.5 for result in results for _ in result])
    amounts = np.array([point.amounts for point in points])
    measured = np.array([point.seconds for point in points])

    def errors(changes: Vector) -> Vector:
        ratios = (amounts @ (start * np.exp(changes)) + NOISE) / (measured + NOISE)
        return np.array([*(weights * np.log(ratios)), *(INERTIA * changes)])

    return np.array(start * np.exp(least_squares(errors, np.zeros(len(start))).x))


def main() -> None:
    """Print the ratio of each result with today's constants, and then the fitted constants."""
    results = {path.name: points for path in map(Path, sys.argv[1:]) if (points := read(path))}
    constants = np.array(list(effort.SECONDS.values())).flatten()
    print(f"{'result':30} measured [s]  estimated [s]  ratio")
    for name, points in results.items():
        measured = sum(point.seconds for point in points)
        estimated = sum(float(constants @ point.amounts) for point in points)
        print(f"{name:30} {measured:12.1f}  {estimated:13.1f}  {estimated / measured:5.2f}")
    fitted = fit(list(results.values()), constants).reshape(-1, 2)
    for kind, (at_packet_level, at_message_level) in zip(effort.SECONDS, fitted):
        print(f'    "{kind}": ({at_packet_level:.2g}, {at_message_level:.2g}),')


if __name__ == "__main__":
    main()
