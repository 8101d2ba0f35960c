# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Tables and labeled entries as the terminal shows them, in 100 columns."""

from __future__ import annotations

import re
import textwrap
from typing import TYPE_CHECKING, Sequence

from .._base.text import INDENT, WIDTH, wrapped
from .._figures.report_page import Table

if TYPE_CHECKING:
    from .._trust.trust import Trust

MOST_HEAD_LINES = 3
GAP = "  "
NUMBER = re.compile(r"(FAIL )?(over )?-?\d")  # how a cell begins that is aligned to the right
RULE = "─"


def trust_lines(trust: Trust, label: str = "trust:", indent: int = INDENT) -> list[str]:
    """The entry that says how far to trust a result, if there is anything to say."""
    return wrap(trust.text, label, indent)


def draw(table: Table, columns: int) -> tuple[list[str], list[str]]:
    """The lines of the head and of the rows, with the first columns. Heads are folded as far as the
    width needs.
    """
    cells = [[_plain(str(row[place])) for row in table.rows] for place in range(columns)]
    names = [_plain(name) for name in table.head[:columns]]
    least = [max(map(len, column), default=0) for column in cells]
    for height in range(1, MOST_HEAD_LINES + 1):
        heads = [_fold(name, height, width) for name, width in zip(names, least)]
        widths = [max(width, *map(len, head)) for width, head in zip(least, heads)]
        if sum(widths) + len(GAP) * (columns - 1) <= WIDTH:
            break
    is_text = [
        place < table.text_columns or not any(NUMBER.match(cell) for cell in column)
        for place, column in enumerate(cells)
    ]

    def join(row: Sequence[str]) -> str:
        return GAP.join(
            cell.ljust(width) if is_left else cell.rjust(width)
            for cell, width, is_left in zip(row, widths, is_text)
        ).rstrip()

    height = max(map(len, heads))
    top = [join(row) for row in zip(*([""] * (height - len(head)) + head for head in heads))]
    return [*top, GAP.join(RULE * width for width in widths)], [join(row) for row in zip(*cells)]


def _fold(name: str, height: int, least: int) -> list[str]:
    """A head in at most so many lines, as narrow as that allows."""
    return next(
        folded
        for width in range(max(least, 1), len(name) + least + 2)
        if len(folded := textwrap.wrap(name, width, break_long_words=False) or [""]) <= height
    )


def wrap(text: str, label: str = "", indent: int = INDENT) -> list[str]:
    """Return the lines of a text, indented behind its label if it has one."""
    return wrapped(_plain(text), label, indent if label else 0)


def _plain(text: str) -> str:
    """Users' text without control characters."""
    return "".join(letter if letter.isprintable() else " " for letter in text)


def labeled(label: str, text: str) -> list[str]:
    """The lines of an entry such as `note:`, for other commands. Without a label, the text is not
    indented.
    """
    return wrap(text, label)


def table_lines(table: Table) -> list[str]:
    """The lines of a whole table, for other commands."""
    return [line for lines in draw(table, len(table.head)) for line in lines]
