# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The columns of devices.csv, which users' programs name: which of them are text, and what the
others measure.
"""

from __future__ import annotations

import re
from pathlib import Path
from typing import Iterable, Iterator

import pandas as pd

from .._base import interrupts
from .._base.frames import groups
from .._base.quantities import Quantity

TABLE = "devices"
LAST_OWN = "group"  # of the columns that every such table has
# As the simulator writes numbers: not 007, 1.50, +1 or 1e5.
NUMBER = re.compile(r"-?(?:(?:0|[1-9][0-9]*)(?:\.[0-9]*[1-9])?(?:e[-+][0-9]{2,3})?|inf|nan)|")
UNITS = {"_s": "s", "_bytes": "B"}  # by a column's ending
GREATEST = 1e150  # what is greater counts as infinite, since sums of its squares are
INFIX = ".record."  # between group and column, in a name that no other quantity has
CHUNK = 250_000  # rows that are read at a time


@interrupts.undisguised()
def types_in(table: Path) -> dict[str, bool]:
    """Whether each recorded column of a CSV file is text: one cell that is no number makes it so.
    """
    types = dict.fromkeys(recorded(pd.read_csv(table, nrows=0).columns), False)
    if types:
        with pd.read_csv(
            table, usecols=list(types), dtype=str, na_filter=False, chunksize=CHUNK
        ) as chunks:
            for rows in chunks:
                types = {
                    name: is_text or not all(map(NUMBER.fullmatch, rows[name].unique()))
                    for name, is_text in types.items()
                }
    return types


def recorded(columns: Iterable[str]) -> list[str]:
    """Those of the table's columns that programs named."""
    names = list(columns)
    return names[names.index(LAST_OWN) + 1 :]


def texts_with(types: dict[str, bool], texts: Iterable[str]) -> list[str]:
    """The table's columns that are text. A recorded `target` may be a number, though it is among @p
    texts.
    """
    return [name for name in dict.fromkeys((*texts, *types)) if types.get(name, True)]


def split(column: str) -> tuple[str, str]:
    """The name and the unit of a column: `wait` and `s` of `wait_s`."""
    return next(
        (
            (column.removesuffix(ending), unit)
            for ending, unit in UNITS.items()
            if column.endswith(ending) and column != ending
        ),
        (column, "1"),
    )


def finite(values: pd.Series[float]) -> pd.Series[float]:
    """The same, in which what is infinite is missing."""
    return values.where(values.abs() <= GREATEST)


def quantities(rows: pd.DataFrame, numbers: Iterable[str]) -> Iterator[Quantity]:
    """Each of some columns of each group, as `sensor.record.wait_s`."""
    for (point, group), own in groups(rows, "point", "group"):
        for column in numbers:
            yield Quantity(
                point, f"{group}{INFIX}{column}", split(column)[1], finite(own[column]), own
            )


def count_texts(rows: pd.DataFrame, texts: Iterable[str]) -> dict[tuple[int, str, str, str], int]:
    """How often each value of some columns occurs, by point, group, column and value."""
    return {
        (point, group, column, value): count
        for column in texts
        for (point, group, value), count in rows.groupby(["point", "group", column], sort=False)
        .size()
        .items()
        if value
    }
