# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The small tables of an answer. Each column has one unit, which stands in its head."""

from __future__ import annotations

import math
import re
import statistics
from dataclasses import replace
from typing import Collection, Iterable, Mapping, Sequence

from .._base.definitions import ATTACKS, LATENCY, STAGE
from .._base.text import digits, over, shortened, tell_interval
from .._evaluation.answer_figures import Figure
from .._evaluation.conditions import distinct_digits
from .._evaluation.intervals import DECIDING
from .._figures.report_page import Table
from .._figures.units import scale_of
from .._judging.gate import Check
from .._judging.judgment import Judgment, Verdict
from .._judging.selection import lead
from .._subjects.tables import Tables
from .answer_marks import tell_runs
from .verdict import name_doubt

NO_VALUE = "–"
BEST, UNRELIABLE, OVERLOADED, SATURATED = "*", "?", "overloaded", "saturated"  # marks
FAILED = "FAIL"
RUNS = "runs"  # the column with the runs that `precision` has chosen
RESULTS = {Verdict.PASSES: "pass", Verdict.FAILS: FAILED, Verdict.UNDECIDED: "undecided", None: ""}
INFINITE = "in the overall latency, lost messages and unanswered operations count as infinite"
MOST_LETTERS = 60  # of a swept value
MOST_COLUMNS = 6  # of figures, that a terminal surely has room for
SMALL_PART = 0.01  # share of the latency below which stages are shown together
INTERVAL = re.compile(r"\((at least|\S+( \S+)? to) ")  # as `tell_interval` writes it

Cell = tuple[Figure, int] | None  # a figure at a point


def of_figures(entries: Sequence[Sequence[Figure]], tables: Tables, told: Collection[str]) -> Table:
    """A row for each point. Of a single point a row for each flow; or else for each stage, cause or
    attack, if the sentences have all other figures.

    @param told the labels of the figures that the sentences have
    """
    figures = [figure for entry in entries for figure in entry]
    points = [point.number for point in tables.points]
    if len(points) == 1 and (
        named := [figure for figure in figures if figure.names and len(figure.parts[points[0]]) > 1]
    ):
        if all(len(entry) == 1 for entry in entries) and all(
            figure.label in told for figure in figures if figure is not named[0]
        ):
            return _of_parts(named[0], points[0])
    subjects = list(dict.fromkeys(figure.subject for figure in figures))
    if (
        len(points) == 1
        and all(subjects)
        and len({figure.measure for figure in figures}) < len(figures)
    ):
        by_measure: dict[str, dict[str, Figure]] = {}
        for figure in figures:
            by_measure.setdefault(figure.measure, {})[figure.subject] = figure
        return _table(
            [("", subjects)],
            [
                (
                    measure,
                    [
                        (by_subject[subject], points[0]) if subject in by_subject else None
                        for subject in subjects
                    ],
                )
                for measure, by_subject in by_measure.items()
            ],
            tables,
        )
    if (
        len(figures) > MOST_COLUMNS
    ):  # the terminal shows the first, which are then of the flow that the sentences name
        main = lead(entries[0]).subject
        figures.sort(key=lambda figure: (figure.subject != main, subjects.index(figure.subject)))
    return _table(
        _swept(tables),
        [
            (
                figure.label,
                [
                    (figure, point) if point in figure.values or point in figure.unended else None
                    for point in points
                ],
            )
            for figure in figures
        ],
        tables,
    )


def find_marks(
    judgments: Mapping[int, Judgment], best: Collection[int], names_clauses: bool = True
) -> dict[int, list[str]]:
    """Return the words of the column `result` for each point.

    @param names_clauses whether the mark of a doubt says which clauses have it: `(loss?)`
    """
    marks = {}
    for point, judgment in judgments.items():
        words = [BEST] if point in best else []
        if judgment.verdict:
            words.append(judgment.verdict.value)
        if judgment.doubt:
            clauses = name_doubt(judgment) if names_clauses else ""
            words.append(f"({clauses}{UNRELIABLE})" if clauses else UNRELIABLE)
        if judgment.overload:
            words.append(OVERLOADED)
        if judgment.is_saturated:
            words.append(SATURATED)
        marks[point] = words
    return marks


def with_marks(table: Table, marks: Mapping[int, Sequence[str]]) -> Table:
    """Return the table of a sweep with a last column for the marks of its points, if any."""
    if not any(marks.values()):
        return table
    rows = [[*row, " ".join(words)] for row, words in zip(table.rows, marks.values())]
    return replace(table, head=[*table.head, "result"], rows=rows, figures=[*table.figures, ()])


def select_columns(table: Table, places: Sequence[int]) -> Table:
    """Return a table with only some of its columns."""
    return replace(
        table,
        head=[table.head[place] for place in places],
        rows=[[row[place] for place in places] for row in table.rows],
        text_columns=sum(place < table.text_columns for place in places),
        figures=[table.figures[place] for place in places if table.figures],
    )


def has_figure(table: Table, place: int, labels: Collection[str]) -> bool:
    """Return whether a column has figures, and no others than those with some labels."""
    shown = table.figures[place] if table.figures else ()
    return bool(shown) and all(label in labels for label in shown)


def of_checks(judgments: Mapping[int, Judgment], tables: Tables) -> Table:
    """A row for each point: whether it passes, and the measured value of each clause."""
    texts = [
        *_swept(tables),
        ("result", [RESULTS[judgment.verdict] for judgment in judgments.values()]),
    ]
    columns = []
    for of_clause in zip(*(judgment.checks for judgment in judgments.values())):
        clause = of_clause[0].clause
        factor, unit = _scale([clause.bound or 1.0], clause.unit, clause.is_share)
        if clause.unit == "d" and clause.written.symbol:
            factor, unit = clause.written.factor, clause.written.symbol
        columns.append(
            (
                f"{clause.text} {clause.sign} {clause.bound / factor:.10g} {unit}".strip(),
                [_measured(check, factor, unit) for check in of_clause],
            )
        )
    return _joined(texts, columns)


def shows_intervals(table: Table) -> bool:
    """Return whether a table has an interval in parentheses. One with equal ends is left out."""
    return any(INTERVAL.search(cell) for row in table.rows for cell in row[table.text_columns :])


def notes_on(checks: Mapping[int, Sequence[Check]], table: Table | None) -> list[str]:
    """What the table of `of_checks` needs explained."""
    is_infinite = any(
        check.fails_by_left_out and check.clause.quantity == LATENCY
        for of_point in checks.values()
        for check in of_point
    )
    notes = [INFINITE] if is_infinite else []
    if table and shows_intervals(table):
        notes.append("in parentheses: the 99 % confidence interval, which decides")
    return notes


def _measured(check: Check, factor: float, unit: str) -> str:
    """With as many digits as it takes to tell the value from the bound."""

    def write(number: float) -> str:
        if math.isinf(number):
            return "infinite"
        if not unit and number.is_integer():
            return f"{number:,.0f}"
        return f"{distinct_digits(number / factor, check.clause.bound / factor)} {unit}".strip()

    if math.isnan(check.value):
        text = "not measured" if check.error else NO_VALUE
    elif check.is_lower_bound:
        text = over(write(check.value))
    else:
        text = check.unended or write(check.value)
    if check.further and check.is_contradicted:
        further = OVERLOADED if check.further.overload else write(check.further.number)
        text += f" (further runs: {further})"
    elif check.fails_by_left_out:
        counted = "overall" if check.clause.quantity == LATENCY else "worst case"
        text += f" ({counted}: {write(check.judged)})"
    elif check.fails_by_overload:
        text += " (overloaded)"
    elif check.pooled and not check.is_lower_bound:
        interval = tell_interval(*map(write, check.pooled.interval(DECIDING)))
        text += f" ({interval})" if interval else ""
    if check.is_undecided:
        return f"{RESULTS[Verdict.UNDECIDED]} {text}"
    if check.fails:
        text = f"{FAILED} {text}"
    return f"{text} (unreliable)" if check.caveat else text


def _swept(tables: Tables) -> list[tuple[str, list[str]]]:
    return [
        (
            name,
            [shortened(tables.values[point.number][axis], MOST_LETTERS) for point in tables.points],
        )
        for axis, name in enumerate(tables.names)
    ]


def _of_parts(figure: Figure, point: int) -> Table:
    parts = figure.parts[point]
    shares = {name: digits(100 * value) for name, value in parts.items()}
    if figure.measure != STAGE:
        text, head = (
            ("attack", "accepted [%]")
            if figure.label == ATTACKS
            else ("cause", "share of failures [%]")
        )
        return _joined([(text, list(parts))], [(head, list(shares.values()))])
    total = sum(parts.values()) or 1.0
    small = [name for name, value in parts.items() if value < SMALL_PART * total]
    if len(small) > 1:
        parts = {
            **{name: value for name, value in parts.items() if name not in small},
            f"{len(small)} shorter stages": sum(parts[name] for name in small),
        }
    factor, unit = _scale(parts.values(), figure.unit, False)
    return _joined(
        [("stage", list(parts))],
        [
            (f"mean [{unit}]", [digits(value / factor) for value in parts.values()]),
            ("share [%]", [f"{100 * value / total:.1f}" for value in parts.values()]),
        ],
    )


def _table(
    texts: Sequence[tuple[str, Sequence[str]]],
    columns: Sequence[tuple[str, Sequence[Cell]]],
    tables: Tables,
) -> Table:
    written = [_column(label, cells) for label, cells in columns]
    labels = [list(dict.fromkeys(cell[0].label for cell in cells if cell)) for _, cells in columns]
    if tables.is_staged and len(tables.points) > 1:
        written.append((RUNS, [tell_runs(tables, point) for point in tables.runs]))
        labels.append([RUNS])
    return replace(_joined(texts, written), figures=[*(() for _ in texts), *labels])


def _column(label: str, cells: Sequence[Cell]) -> tuple[str, list[str]]:
    known = [cell for cell in cells if cell]
    first = known[0][0]
    if first.names:
        return label, [cell[0].names[cell[1]] if cell else NO_VALUE for cell in cells]
    known = [(figure, point) for figure, point in known if point in figure.values]
    factor, unit = _scale(
        [figure.values[point] for figure, point in known], first.unit, first.is_share
    )
    is_count = not unit and all(
        figure.values[point].is_integer() and not figure.ci95.get(point) for figure, point in known
    )

    def write(figure: Figure, point: int) -> str:
        if point in figure.unended:
            return figure.unended[point]
        value = figure.values[point] / factor
        if is_count:
            return f"{value:,.0f}"
        if point in figure.lower_bounds:
            return over(digits(value))
        half_width = figure.ci95.get(point, 0.0) / factor
        if figure.is_symmetric(point):
            return digits(value, half_width, whole=whole)
        ends = [
            digits(end / factor, whole=whole) if math.isfinite(end) else "infinite"
            for end in figure.interval(point)
        ]
        interval = tell_interval(*ends)
        return digits(value, whole=whole) + (f" ({interval})" if interval else "")

    def write_offered(figure: Figure, point: int) -> str:
        offered = figure.offered(point)
        return "" if offered is None else f" of {digits(offered / factor)}"

    whole = 100.0 if first.is_share else math.nan
    head = f"{label} [{unit}]" if unit and known else label
    if any(write_offered(*cell) for cell in known):
        head += " of offered"
    return head, [write(*cell) + write_offered(*cell) if cell else NO_VALUE for cell in cells]


def _scale(values: Iterable[float], unit: str, is_share: bool) -> tuple[float, str]:
    return scale_of(
        statistics.median_high([abs(value) for value in values if value] or [0.0]), unit, is_share
    )


def _joined(
    texts: Sequence[tuple[str, Sequence[str]]], columns: Sequence[tuple[str, Sequence[str]]]
) -> Table:
    every = [*texts, *columns]
    return Table(
        [head for head, _ in every],
        [list(row) for row in zip(*(cells for _, cells in every))],
        len(texts),
    )
