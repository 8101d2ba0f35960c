# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What each line of paper-fabric-figures.csv asks of the simulation, and when it holds.

An item is measured as curves over the points of its condition. What was published of it is a number or a
range, which the mean of all values has to meet, or words, which have to be true of each curve.
"""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any, Callable, NamedTuple, Sequence

import numpy as np
import pandas as pd

from .._base.text import rounded
from .comparison import Finding
from .fabric_runs import (BASE, BATCHES, KEYS, MANY, SINGLE_READS, TIMEOUTS, WRITES, Measured,
                          to_number)

PUBLISHED = Path(__file__).with_name("paper-fabric-figures.csv")
LIMIT_PERCENT = 20.0    # how far off a number may be
UNCHANGED_PERCENT = 10.0  # change of a fitted line from its first point to its last
LITTLE_PERCENT = 25.0   # likewise; and how far alike machines may be apart
LINEAR = 0.98           # least coefficient of determination
LOGARITHMIC = 0.85      # likewise; the published 80, 25 and 12.5 TPS have 0.88
NOTHING = 0.1           # [MB]

# The operations whose use of resources a figure shows.
READ, WRITE = "query request", "request"
SHOWN = {"13": (READ,), "14": (WRITE,), "17": (READ,), "18": (WRITE,), "20": (READ, WRITE)}


class Curve(NamedTuple):
    """Values of one thing at the points of a condition."""

    label: str
    values: np.ndarray


Measure = Callable[[Measured, str], list[Curve]]  # of the points of a condition, for a figure
Judge = Callable[[np.ndarray, np.ndarray], tuple[str, bool]]  # of what was varied, and a curve's values


def _swept(name: str, texts: Sequence[Any]) -> dict[str, Any]:
    base = {key: to_number(text) for key, text in BASE.items()}
    return {**base, name: [to_number(text) for text in texts]}


# Which points a line is about: values in the columns of `Measured`, a list in that which is varied.
CONDITIONS = {
    "128KB to 8MB": _swept("batch", BATCHES),
    "1MB to 8MB": _swept("batch", BATCHES[3:]),
    "128KB": _swept("batch", ["128KB"]),
    "2MB": _swept("batch", ["2MB"]),
    "0.5s to 8s": _swept("timeout", TIMEOUTS),
    **{text: _swept("timeout", [text]) for text in ("0.5s", "2s", "8s")},
    "2000 connections": _swept("connections", [MANY]),
    "2000 beside 10 connections": _swept("connections", [BASE["connections"], MANY]),
}


def _one(value: float) -> list[Curve]:
    """A single value of all points together."""
    return [Curve("", np.array([value]))]


def _over_points(rows: pd.DataFrame, column: str) -> np.ndarray:
    return rows.groupby(list(KEYS))[column].mean().to_numpy()


def _of_rounds(column: str, names: Sequence[str]) -> Measure:
    """A column of some rounds, in their mean."""
    return lambda found, _: [Curve("", _over_points(found.of(names).rounds, column))]


def _change(column: str, names: Sequence[str]) -> Measure:
    """By how much [%] the last point's value differs from the first one's."""
    def measure(found: Measured, _: str) -> list[Curve]:
        values = _over_points(found.of(names).rounds, column)
        return _one(100 * (values[-1] / values[0] - 1))
    return measure


def _beside_one(column: str, names: Sequence[str]) -> Measure:
    """A column of some queries over that of queries of one thing."""
    def measure(found: Measured, _: str) -> list[Curve]:
        single = _over_points(found.of(SINGLE_READS).rounds, column)
        return [Curve(name, _over_points(found.of([name]).rounds, column) / single)
                for name in names]
    return measure


def _of_hosts(column: str) -> Measure:
    """What a machine of each role used for each operation that the figure shows."""
    def measure(found: Measured, figure: str) -> list[Curve]:
        return [Curve(f"{role} for {name}" if len(SHOWN[figure]) > 1 else role,
                      _over_points(rows, column))
                for name in SHOWN[figure] for role, rows in found.of([name]).hosts.groupby("role")]
    return measure


def _highest(*columns: str) -> Measure:
    """The highest point of a plot."""
    return lambda found, figure: _one(max(
        curve.values.max() for column in columns for curve in _of_hosts(column)(found, figure)))


def _ratio(column: str, split: str, above: Sequence[str], below: Sequence[str]) -> Measure:
    """A column's mean over the rows of some values of `split`, over that of others."""
    def measure(found: Measured, _: str) -> list[Curve]:
        means = [found.hosts[found.hosts[split].isin(names)][column].mean()
                 for names in (above, below)]
        return _one(means[0] / means[1])
    return measure


def _spread(found: Measured, _: str) -> list[Curve]:
    """Of each role, how far [%] its busiest machine is above their mean, in the mean of all rounds."""
    return [Curve(role, np.array([100 * (table.max() / table.mean() - 1)]))
            for role, rows in found.hosts.groupby("role")
            for table in [rows.groupby("host")["cpu"].mean()]]


def _growth(found: Measured, name: str, role: str) -> float:
    """How many times the bytes that a machine sends for an operation are at the last point."""
    rows = found.of([name]).hosts
    values = _over_points(rows[rows["role"] == role], "sent")
    return float(values[-1] / values[0])


ITEMS: dict[str, Measure] = {
    "read throughput": _of_rounds("throughput", SINGLE_READS),
    "read latency": _of_rounds("latency", SINGLE_READS),
    "write throughput": _of_rounds("throughput", WRITES),
    "write latency": _of_rounds("latency", WRITES),
    "writes in flight": _of_rounds("in_flight", WRITES),
    "duration of a round of writes": _of_rounds("duration", WRITES),
    "change of read throughput": _change("throughput", SINGLE_READS),
    "change of write throughput": _change("throughput", WRITES),
    "change of write latency": _change("latency", WRITES),
    "throughput of querying all services or requests beside one": _beside_one(
        "throughput", ("query all services", "query all requests")),
    "latency of querying all services or requests beside one": _beside_one(
        "latency", ("query all services", "query all requests")),
    "throughput of querying all devices beside one": _beside_one(
        "throughput", ("query all devices",)),
    "CPU": _of_hosts("cpu"),
    "memory": _of_hosts("memory"),
    "sent": _of_hosts("sent"),
    "received": _of_hosts("received"),
    "disk written": _of_hosts("written"),
    "highest CPU": _highest("cpu"),
    "highest memory": _highest("memory"),
    "highest sent or received": _highest("sent", "received"),
    "highest disk written": _highest("written"),
    "CPU of peers beside orderers": _ratio("cpu", "role", ["peer"], ["orderer"]),
    "CPU of machines of one role": _spread,
    "disk read": lambda found, _: [Curve("", found.hosts["read"].to_numpy())],
    "received for writes beside reads": _ratio("received", "round", WRITES, SINGLE_READS),
    "disk written for writes beside reads": _ratio("written", "round", WRITES, SINGLE_READS),
    "CPU for larger answers beside smaller": _ratio(
        "cpu", "round", ["query all requests"], SINGLE_READS),
    "memory for larger answers beside smaller": _ratio(
        "memory", "round", ["query all requests"], SINGLE_READS),
    "growth of sent": lambda found, _: _one(_growth(found, WRITE, "peer")),
    "growth of sent for writes beside reads": lambda found, _: _one(
        _growth(found, WRITE, "peer") / _growth(found, READ, "peer")),
    "growth of sent by peers beside orderers": lambda found, _: _one(
        _growth(found, WRITE, "peer") / _growth(found, WRITE, "orderer")),
}


def _line(x: np.ndarray, y: np.ndarray) -> tuple[float, float]:
    """Of a fitted line: by how much it changes from the first point to the last [% of the first], and its
    coefficient of determination."""
    total = float(((y - y.mean()) ** 2).sum())
    if total == 0:
        return 0.0, 1.0
    slope, start = np.polyfit(x, y, 1)
    left = float(((y - start - slope * x) ** 2).sum())
    return 100 * float(slope * (x[-1] - x[0]) / (start + slope * x[0])), 1 - left / total


def _changes(holds: Callable[[float], bool]) -> Judge:
    """Judges the change over points of which each is about twice the one before."""
    def judge(x: np.ndarray, y: np.ndarray) -> tuple[str, bool]:
        change = _line(np.log2(x), y)[0]
        return f"{change:+.0f} %", holds(change)
    return judge


def _values(holds: Callable[[np.ndarray], Any], unit: str = " times") -> Judge:
    """Judges values as they are."""
    def judge(_: np.ndarray, y: np.ndarray) -> tuple[str, bool]:
        ends = dict.fromkeys(rounded(value, 2) for value in (y.min(), y.max()))
        return " to ".join(ends) + unit, bool(np.all(holds(y)))
    return judge


def _linear(x: np.ndarray, y: np.ndarray) -> tuple[str, bool]:
    change, fit = _line(x, y)
    return f"{change:+.0f} %, R² {fit:.3f}", change > UNCHANGED_PERCENT and fit > LINEAR


def _logarithmic(x: np.ndarray, y: np.ndarray) -> tuple[str, bool]:
    change, fit = _line(np.log2(x), y)
    return f"{change:+.0f} %, R² {fit:.3f}", change < -UNCHANGED_PERCENT and fit > LOGARITHMIC


WORDS: dict[str, Judge] = {
    "unchanged": _changes(lambda change: abs(change) <= UNCHANGED_PERCENT),
    "little changed": _changes(lambda change: abs(change) <= LITTLE_PERCENT),
    "falls": _changes(lambda change: change < -UNCHANGED_PERCENT),
    "climbs": _changes(lambda change: change > UNCHANGED_PERCENT),
    "linear increase": _linear,
    "logarithmic decrease": _logarithmic,
    "higher": _values(lambda ratio: ratio > 1),
    "lower": _values(lambda ratio: ratio < 1),
    "about equal": _values(lambda ratio: abs(ratio - 1) <= UNCHANGED_PERCENT / 100),
    "alike": _values(lambda percent: percent <= LITTLE_PERCENT, " % above the mean"),
    "about 0": _values(lambda amount: amount <= NOTHING, " MB"),
}


def read_published(figure: int | None = None) -> pd.DataFrame:
    """The lines of one figure, or all: columns figure, item, condition, unit, published, basis."""
    lines = pd.read_csv(PUBLISHED, comment="#", dtype=str, keep_default_na=False)
    if figure is None:
        return lines
    return lines[[str(figure) in figures.split() for figures in lines["figure"]]]


def compare(published: pd.DataFrame, measured: Measured) -> list[Finding]:
    """A finding for each line."""
    return [_compare(line, measured) for line in published.itertuples()]


def _compare(line: Any, measured: Measured) -> Finding:
    values = CONDITIONS[line.condition]
    curves = ITEMS[line.item](measured.select(values), line.figure)
    source = line.figure if line.figure == "abstract" else f"figure {line.figure}"
    if line.published not in WORDS:
        simulated = float(np.mean([curve.values.mean() for curve in curves]))
        error = error_percent(line.published, simulated)
        return Finding(source, line.item, line.condition, line.unit, line.published,
                       rounded(simulated), error, abs(error) <= LIMIT_PERCENT)
    along = next(value for value in values.values() if isinstance(value, list))
    verdicts = [WORDS[line.published](np.array(along), curve.values) for curve in curves]
    return Finding(source, line.item, line.condition, line.unit, line.published,
                   ", ".join(f"{curve.label} {text}".strip()
                             for curve, (text, _) in zip(curves, verdicts)),
                   math.nan, all(holds for _, holds in verdicts))


def error_percent(published: str, simulated: float) -> float:
    """How far a value is from a published number, or from the nearer end of `A to B` or `at most B`."""
    low, _, high = published.removeprefix("at most ").partition(" to ")
    ends = float(low), float(high or low)
    if published.startswith("at most ") and simulated < ends[0] or ends[0] <= simulated <= ends[1]:
        return 0.0
    nearest = min(ends, key=lambda end: abs(simulated - end))
    return round(100 * (simulated - nearest) / abs(nearest), 1)
