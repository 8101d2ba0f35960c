# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compares the CPU time of finished runs with their estimate, and fits the estimate's constants.

    PYTHONPATH=analysis /usr/bin/python3 tools/fit_effort.py results/*

It prints the table SECONDS for _base/effort.py, and needs the package python3-scipy. With
`--record test/effort/measured.csv` it adds the measurements to that file, to which the tests hold
the estimate, and uses all that the file has. Each result must then have the name of a file in
scenarios/ or test/effort/, and replaces the rows of that name.
"""

from __future__ import annotations

import argparse
import csv
import json
import statistics
from pathlib import Path
from typing import Any, Mapping, NamedTuple, Sequence

import numpy as np
from numpy.typing import NDArray
from scipy.optimize import least_squares

import iotledger as il
from iotledger._base import effort
from iotledger._base.points import yaml_text, yaml_value

Vector = NDArray[np.float64]

ROOT = Path(__file__).resolve().parents[1]
NOISE = 0.1  # [s] differences between shorter times do not count
INERTIA = 0.05  # weight with which a constant keeps its value, if no run has its kind of work


class MeasuredPoint(NamedTuple):
    """A point of a sweep."""

    amounts: list[float]  # of each constant of effort.SECONDS, row by row
    seconds: float  # mean CPU time of its runs
    folder: Path


def list_amounts(scenario: Any) -> list[float]:
    """Return the amount of each constant of effort.SECONDS in a `_core.Scenario`, row by row."""
    return [
        amount if fidelity == scenario.get("network.fidelity") else 0.0
        for amount in effort.amounts(scenario).values()
        for fidelity in effort.FIDELITIES
    ]


def find_file(name: str) -> Path:
    """Return the scenario file of a recorded result."""
    [path] = [*ROOT.glob(f"scenarios/{name}.yaml"), *ROOT.glob(f"test/effort/{name}.yaml")]
    return path


def read_rows(path: Path) -> list[tuple[str, ...]]:
    """Return the rows of a file of recorded measurements, if it exists."""
    if not path.exists():
        return []
    with path.open(encoding="utf-8", newline="") as file:
        return [tuple(row) for row in csv.reader(file)][1:]


def read_recorded(path: Path) -> dict[str, list[MeasuredPoint]]:
    """Return the points of each result in a file of recorded measurements."""
    results: dict[str, list[MeasuredPoint]] = {}
    for name, values, seconds in read_rows(path):
        scenario = il.Scenario.load(find_file(name)).core.at_point(json.loads(values))
        point = MeasuredPoint(list_amounts(scenario), float(seconds), path.parent)
        results.setdefault(name, []).append(point)
    return results


def read(result: Path) -> list[MeasuredPoint]:
    """Return the points of a result, except those whose load is not known before the run."""
    points = []
    for path in sorted(result.glob("*/scenario.yaml")):
        scenario = il.Scenario.load(path).core
        runs = [json.loads(run.read_bytes()) for run in path.parent.glob("run*/manifest.json")]
        if runs and not scenario.work.open_ended:
            seconds = statistics.mean(run["cpuSeconds"] for run in runs)
            points.append(MeasuredPoint(list_amounts(scenario), seconds, path.parent))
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


def find_values(name: str, folder: Path) -> dict[str, str]:
    """Return the values that turn the scenario file of this name into a point of its result."""
    path = find_file(name)
    scenario = il.Scenario.load(path).core
    measured = il.Scenario.load(folder / "scenario.yaml").core
    points = json.loads((folder.parent / "manifest.json").read_bytes()).get("points", [])
    values: dict[str, str] = {}
    for point in points:
        if point["folder"] == folder.name:
            values.update(point["values"])
    for axis in scenario.axes:
        if axis.key not in values:  # the sweep was reduced
            values[axis.key] = measured.get(axis.key)
    amounts = effort.amounts(measured)
    if effort.amounts(scenario.at_point(values)) != amounts and measured.has("fabric"):
        rounds = yaml_value(measured.to_yaml())["workload"]["rounds"]  # they may be shortened
        values["workload.rounds"] = yaml_text(rounds)
    if effort.amounts(scenario.at_point(values)) != amounts:
        raise SystemExit(f"{folder}: expected a point of {path}")
    return values


def record(results: Mapping[str, Sequence[MeasuredPoint]], path: Path) -> None:
    """Write a row for each point: its scenario, its values as JSON, and its mean CPU time."""
    rows = [row for row in read_rows(path) if row[0] not in results]
    rows += [
        (name, json.dumps(find_values(name, point.folder)), f"{point.seconds:.3f}")
        for name, points in results.items()
        for point in points
    ]
    rows.sort(key=lambda row: row[0])
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows([("scenario", "values", "cpu_s"), *rows])


def main() -> None:
    """Print the ratio of each result with today's constants, and then the fitted constants."""
    parser = argparse.ArgumentParser()
    parser.add_argument("results", nargs="*", type=Path)
    parser.add_argument("--record", type=Path, metavar="FILE")
    arguments = parser.parse_args()
    results = {path.name: points for path in arguments.results if (points := read(path))}
    if arguments.record:
        record(results, arguments.record)
        results = read_recorded(arguments.record)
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
