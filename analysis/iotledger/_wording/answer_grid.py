# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

"""The table of a sweep over several keys, with a column for each value of one key."""

from __future__ import annotations

from typing import Collection, Sequence

from .._base.text import WIDTH
from .._evaluation.answer_figures import Figure
from .._figures.report_page import Table
from .._judging.judgment import Verdict
from .answer_table import OVERLOADED, SATURATED, has_figure
from .terminal import draw, wrap

OF_LOAD = (OVERLOADED, SATURATED)  # the marks that are only about the load as written


def order_columns(
    table: Table, main: Figure, has_marks: bool, capacities: Collection[str]
) -> list[int]:
    """Return the places of a table's figures, the main one first.

    @param capacities the labels of those that come next to a main figure that is none
    """
    return sorted(
        range(table.text_columns, len(table.head) - has_marks),
        key=lambda column: (
            not has_figure(table, column, [main.label]),
            not main.is_capacity and not has_figure(table, column, capacities),
        ),
    )


def draw_grid(
    table: Table,
    main: Figure,
    marks: Sequence[Sequence[str]],
    columns: Sequence[int],
    capacities: Collection[str] = (),
) -> list[str]:
    """Return the lines of the main figure with its marks, and below it those of other figures.

    @param table with a row for each point @param columns the places of the figures to show
    @param capacities the labels of the figures that are capacities
    @return nothing if only one key is swept, or if no key's columns fit
    """
    keys = range(table.text_columns)
    values = [list(dict.fromkeys(row[key] for row in table.rows)) for key in keys]
    if sum(len(texts) > 1 for texts in values) < 2:
        return []
    if len({tuple(row[: len(keys)]) for row in table.rows}) < len(table.rows):
        return []  # long values were shortened to the same text

    written = [column for column in columns if not has_figure(table, column, capacities)]
    for across in sorted(keys, key=lambda key: (-len(values[key]), -key)):
        others = [key for key in keys if key != across]
        cells: dict[tuple[int, tuple[str, ...]], dict[str, str]] = {}
        for column in columns:
            for row, words in zip(table.rows, marks):
                text = row[column]
                if column == columns[0]:
                    text = mark(text, words, main)
                elif main.is_capacity and [column] == written[:1]:
                    text = " ".join([text, *(word for word in words if word in OF_LOAD)])
                cells.setdefault((column, tuple(row[key] for key in others)), {})[
                    row[across]
                ] = text
        names = [table.head[key] for key in others]
        names += [f"{table.head[across]} {value}" for value in values[across]]
        grid = [
            [*labels, *(by_value.get(value, "") for value in values[across])]
            for (_, labels), by_value in cells.items()
        ]
        head, rows = draw(Table(names, grid, len(names)), len(names))
        if max(map(len, head)) <= WIDTH:
            height = len(rows) // len(columns)
            lines = []
            for place, column in enumerate(columns):
                lines += wrap(f"{table.head[column]}:")
                if place == 0:
                    lines += head
                lines += rows[place * height : (place + 1) * height]
            return lines
    return []


def mark(value: str, words: Sequence[str], figure: Figure) -> str:
    """Return a value with its marks. Under overload, a time only shows how long the run was."""
    words = [word for word in words if word != Verdict.PASSES.value]
    if figure.is_capacity:
        words = [word for word in words if word not in OF_LOAD]
    if OVERLOADED in words and figure.unit == "s":
        fails = Verdict.FAILS.value
        return f"{OVERLOADED}, {fails}" if fails in words else OVERLOADED
    return " ".join([value, *words])
