# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The rounds of a Caliper report."""

from __future__ import annotations

import math
import os
import re
from collections import Counter
from dataclasses import astuple, dataclass
from pathlib import Path
from typing import Iterator, Sequence

from .._base.saved_table import COUNT, RATE, Row, SavedTable, TableError
from .._base.text import listed
from . import caliper_tables
from .text_file import MeasurementError, TextFile, opened

LATENCIES = ("max_latency", "min_latency", "avg_latency")
KINDS = {
    "succ": COUNT,
    "fail": COUNT,
    "send_rate": RATE,
    **dict.fromkeys(LATENCIES, "s"),
    "throughput": RATE,
}
LATENCY_STEP = 0.01  # [s]: Caliper writes latencies with two decimals
TOTALS = (
    "total",
    "totals",
    "sum",
    "grand total",
)  # names of a last row that somebody added in a spreadsheet


@dataclass(frozen=True)
class Round:
    """A row of Caliper's summary. Latencies are in seconds, and rates per second. A missing value
    is NaN.
    """

    name: str
    succ: float
    fail: float
    send_rate: float
    max_latency: float
    min_latency: float
    avg_latency: float
    throughput: float
    latency_step: float = LATENCY_STEP  # the resolution of the written average latency


@dataclass(frozen=True)
class CaliperReport:
    """The rounds of a benchmark, in their order; several may have the same name.

    `notes` has a sentence for each thing that a user should know about the file.
    """

    path: Path
    notes: list[str]
    rounds: list[Round]


def read_caliper_report(path: str | os.PathLike[str]) -> CaliperReport:
    """Reads a report in any of the formats of doc/files.rst. @throws MeasurementError"""
    with opened(path) as file:
        return parse(file)


def parse(file: TextFile) -> CaliperReport:
    """@throws MeasurementError"""
    try:
        tables = caliper_tables.find(file)
        found = [pair for table in tables for pair in _rounds(file.path, table)]
    except TableError as error:
        raise MeasurementError(str(error)) from None
    if not found:
        raise file.error(_why_empty(file.head))
    if missing := [
        name.replace("_", " ").title()
        for name in KINDS
        if not any(name in _known(own) for own in tables)
    ]:
        file.notes.append(f"The table has no column {listed(missing, 'or')}.")
    if len(points := {row.cells.get("point") for row, _ in found}) > 1:
        raise file.error(
            f"expected the rounds of one benchmark, got a sweep of {len(points)} points; "
            "use the caliper.csv in the folder of one run"
        )
    runs: dict[str, list[Round]] = {}
    for row, own in found:
        runs.setdefault(row.cells.get("run", ""), []).append(own)
    rounds = _mean(list(runs.values()))
    if len(runs) > 1:
        file.notes.append(f"The values are the means of {len(runs)} runs.")
    if (
        len(rounds) > 1
        and rounds[-1].name.lower() in TOTALS
        and rounds[-1].succ == sum(r.succ for r in rounds[:-1])
    ):
        file.notes.append(f"Ignored the row {rounds.pop().name}, which is the sum of the others.")
    return CaliperReport(file.path, file.notes, rounds)


def _known(table: caliper_tables.Table) -> list[str]:
    """The columns of numbers that a table has."""
    names = {re.split(r" ?[(\[]", heading)[0] for heading in table.headings}
    return [name for name in KINDS if name in names]


def _rounds(path: Path, found: caliper_tables.Table) -> Iterator[tuple[Row, Round]]:
    # The empty first cell keeps a name that begins with # from being a comment. Infinity is the
    # rate of 1 request.
    lines = [
        (
            number,
            caliper_tables.quoted(
                ["", *("-" if cell == "Infinity" else cell for cell in cells)],
                found.separator.replace(" ", "\t"),
            ),
        )
        for number, cells in [(found.line, found.headings), *found.rows]
    ]
    table = SavedTable(path, _known(found), KINDS, lines)
    steps = {
        name: min(
            (step for row in table.rows if (step := table.step(row, name)) > 0), default=math.inf
        )
        for name in LATENCIES
    }
    # A spreadsheet drops the zeros at the end of a number, so the other cells show better how it
    # was rounded.
    step = min(steps["avg_latency"], max(min(steps.values()), LATENCY_STEP))
    for place, row in enumerate(table.rows, 1):
        values = {name: table.number(row, name) for name in KINDS}
        if values["succ"] == 0:  # Caliper 0.4 writes the initial values of its minimum and maximum
            values.update(dict.fromkeys(LATENCIES, math.nan))
        for name, value in values.items():
            if value < 0:
                raise table.error(row, name, "a value of 0 or more")
        yield row, Round(
            row.cells.get("name", f"round {place}"),
            **values,
            latency_step=step if math.isfinite(step) else LATENCY_STEP,
        )


def _mean(runs: Sequence[Sequence[Round]]) -> list[Round]:
    """Of each round over the runs that have it."""
    repeated: dict[tuple[str, int], list[Round]] = {}
    for rounds in runs:
        seen: Counter[str] = Counter()
        for own in rounds:
            seen[own.name] += 1
            repeated.setdefault((own.name, seen[own.name]), []).append(own)
    return [
        Round(name, *(_mean_of(values) for values in zip(*(astuple(own)[1:] for own in rounds))))
        for (name, _), rounds in repeated.items()
    ]


def _mean_of(values: Sequence[float]) -> float:
    known = [value for value in values if not math.isnan(value)]
    return sum(known) / len(known) if known else math.nan


def _why_empty(head: str) -> str:
    if not caliper_tables.is_page(head):
        return (
            "expected Caliper's table, with a header such as Name, Succ, Fail, Send Rate, Avg Latency and a row "
            "for each round, found none; Caliper prints it when a round has finished"
        )
    if "Caliper Report" in head:
        return "the Caliper report has no finished round"
    return "expected Caliper's report.html, got an HTML page that is not Caliper's"
