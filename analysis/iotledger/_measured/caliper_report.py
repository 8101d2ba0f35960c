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
from .._base.text import listed, noun
from . import caliper_tables
from .text_file import MeasurementError, TextFile, list_some, opened

LATENCIES = ("max_latency", "min_latency", "avg_latency")
KINDS = {
    "succ": COUNT,
    "fail": COUNT,
    "send_rate": RATE,
    **dict.fromkeys(LATENCIES, "s"),
    "throughput": RATE,
}
LATENCY_STEP = 0.01  # [s]: Caliper writes latencies with two decimals
# The labels of rows that somebody added in a spreadsheet, in some of its languages.
SUMMARIES = re.compile(
    r"(?:(?:grand|overall) )?(?:totals?|sum|overall|all(?: rounds)?|average|avg|mean|median"
    r"|min(?:imum)?|max(?:imum)?|summe|gesamt(?:summe|ergebnis)?|mittelwert|durchschnitt|somme"
    r"|moyenne|suma|promedio|media|soma|média|totale|somma|totaal|gemiddelde|итого|сумма|среднее"
    r"|合计|总计|合計|平均值?|합계|평균)[.:]?",
    re.IGNORECASE,
)
ROUNDING = 0.02  # the share by which a sum or a mean may differ from that of the written numbers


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
    """Reads a report in any of the formats of doc/compare.rst. @throws MeasurementError"""
    with opened(path) as file:
        return parse(file)


def parse(file: TextFile) -> CaliperReport:
    """Return the report in an open file. @throws MeasurementError"""
    try:
        tables = caliper_tables.find(file)
        found = [pair for table in tables for pair in _rounds(file, table)]
    except TableError as error:
        raise MeasurementError(str(error)) from None
    if not found:
        raise file.error(_why_empty(file.head))
    present = {caliper_tables.name_of(heading) for table in tables for heading in table.headings}
    columns = caliper_tables.SPELLINGS
    if missing := [name.replace("_", " ").title() for name in columns if name not in present]:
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
    if empty := [round_.name for round_ in rounds if _is_empty(round_)]:
        file.notes.append(
            f"The table has no numbers for the {noun(len(empty), 'rounds')} {list_some(empty)}."
        )
    return CaliperReport(file.path, file.notes, rounds)


def _is_empty(round_: Round) -> bool:
    return all(math.isnan(getattr(round_, name)) for name in KINDS)


def _rounds(file: TextFile, found: caliper_tables.Table) -> Iterator[tuple[Row, Round]]:
    separator = found.separator.replace(" ", "\t")
    lines = []
    for number, written in [(found.line, found.headings), *found.rows]:
        # Infinity is the rate of 1 request.
        cells = ["-" if cell == "Infinity" else cell for cell in written]
        # The empty first cell keeps a name that begins with # from being a comment.
        lines.append((number, caliper_tables.quoted(["", *cells], separator)))
    known = [name for name in map(caliper_tables.name_of, found.headings) if name in KINDS]
    table = SavedTable(file.path, known, KINDS, lines)
    summaries = _find_summaries(table)
    if summaries:
        names = list_some([row.cells["name"] for row in summaries])
        file.notes.append(
            f"Ignored the {noun(len(summaries), 'rows')} {names}, as a summary of the others."
        )
    rows = [row for row in table.rows if row not in summaries]
    steps = {name: _finest_step(table, rows, name) for name in LATENCIES}
    # A spreadsheet drops the zeros at the end of a number, so the other cells show better how it
    # was rounded.
    step = min(steps["avg_latency"], max(min(steps.values()), LATENCY_STEP))
    for place, row in enumerate(rows, 1):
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


def _find_summaries(table: SavedTable) -> list[Row]:
    """Return the rows such as Total or Average. A round may have such a label too, so their numbers
    must be sums of the rounds' numbers, or lie between them.
    """
    named = []
    rounds = []
    for row in table.rows:
        if SUMMARIES.fullmatch(row.cells.get("name", "")):
            named.append(row)
        else:
            rounds.append(row)
    if not rounds:
        return []
    for column in KINDS:
        values = [table.number(row, column) for row in rounds]
        values = [value for value in values if not math.isnan(value)]
        named = [row for row in named if _may_summarize(table, row, column, values)]
    return named


def _may_summarize(table: SavedTable, row: Row, column: str, values: Sequence[float]) -> bool:
    try:
        value = table.number(row, column)
    except TableError:  # such as a count of 33.3, which no round has
        return True
    if math.isnan(value) or not values:
        return True
    is_between = (1 - ROUNDING) * min(values) <= value <= (1 + ROUNDING) * max(values)
    return is_between or math.isclose(value, sum(values), rel_tol=ROUNDING)


def _finest_step(table: SavedTable, rows: Sequence[Row], column: str) -> float:
    """Return the finest resolution of the numbers in a column, or infinity if it has none."""
    steps = (table.step(row, column) for row in rows)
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
