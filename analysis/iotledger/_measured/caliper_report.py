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
# The names of a last row that somebody added in a spreadsheet.
TOTALS = ("total", "totals", "sum", "grand total")


@dataclass(frozen=True)
class Round:
    """A row of Caliper's summary. Latencies are in seconds, rates per second; NaN means missing."""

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
    """Return the report in an open file. @throws MeasurementError"""
    try:
        tables = caliper_tables.find(file)
        found = [pair for table in tables for pair in _rounds(file.path, table)]
    except TableError as error:
        raise MeasurementError(str(error)) from None
    if not found:
        raise file.error(_why_empty(file.head))
    present = {name for table in tables for name in _known(table)}
    if missing := [name.replace("_", " ").title() for name in KINDS if name not in present]:
        file.notes.append(f"The table has no column {listed(missing, 'or')}.")
    if len(points := {row.cells.get("point") for row, _ in found}) > 1:
        raise file.error(
            f"expected the rounds of one benchmark, got a sweep of {len(points)} points; "
            "use the caliper.csv in the folder of one run"
        )
    runs: dict[str, list[Round]] = {}
    for row, round_ in found:
        runs.setdefault(row.cells.get("run", ""), []).append(round_)
    rounds = _mean(list(runs.values()))
    if len(runs) > 1:
        file.notes.append(f"The values are the means of {len(runs)} runs.")
    if _ends_with_total(rounds):
        total = rounds.pop()
        file.notes.append(f"Ignored the row {total.name}, which is the sum of the others.")
    return CaliperReport(file.path, file.notes, rounds)


def _ends_with_total(rounds: Sequence[Round]) -> bool:
    """Return whether the last row is not a round, but the sum of the others."""
    if len(rounds) < 2 or rounds[-1].name.lower() not in TOTALS:
        return False
    return rounds[-1].succ == sum(round_.succ for round_ in rounds[:-1])


def _known(table: caliper_tables.Table) -> list[str]:
    """The columns of numbers that a table has."""
    names = {re.split(r" ?[(\[]", heading)[0] for heading in table.headings}
    return [name for name in KINDS if name in names]


def _rounds(path: Path, found: caliper_tables.Table) -> Iterator[tuple[Row, Round]]:
    separator = found.separator.replace(" ", "\t")
    lines = []
    for number, written in [(found.line, found.headings), *found.rows]:
        # Infinity is the rate of 1 request.
        cells = ["-" if cell == "Infinity" else cell for cell in written]
        # The empty first cell keeps a name that begins with # from being a comment.
        lines.append((number, caliper_tables.quoted(["", *cells], separator)))
    table = SavedTable(path, _known(found), KINDS, lines)
    steps = {name: _finest_step(table, name) for name in LATENCIES}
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


def _finest_step(table: SavedTable, column: str) -> float:
    """Return the finest resolution of the numbers in a column, or infinity if it has none."""
    steps = (table.step(row, column) for row in table.rows)
    return min((step for step in steps if step > 0), default=math.inf)


def _mean(runs: Sequence[Sequence[Round]]) -> list[Round]:
    """Return the mean of each round over the runs that have it."""
    repeated: dict[tuple[str, int], list[Round]] = {}
    for rounds in runs:
        seen: Counter[str] = Counter()
        for round_ in rounds:
            seen[round_.name] += 1
            repeated.setdefault((round_.name, seen[round_.name]), []).append(round_)
    means = []
    for (name, _), rounds in repeated.items():
        columns = zip(*(astuple(round_)[1:] for round_ in rounds))
        means.append(Round(name, *map(_mean_of, columns)))
    return means


def _mean_of(values: Sequence[float]) -> float:
    known = [value for value in values if not math.isnan(value)]
    return sum(known) / len(known) if known else math.nan


def _why_empty(head: str) -> str:
    if not caliper_tables.is_page(head):
        return (
            "expected Caliper's table, with a header such as Name, Succ, Fail, Send Rate, Avg "
            "Latency and a row for each round, found none; Caliper prints it when a round has "
            "finished"
        )
    if "Caliper Report" in head:
        return "the Caliper report has no finished round"
    return "expected Caliper's report.html, got an HTML page that is not Caliper's"
