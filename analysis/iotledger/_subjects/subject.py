# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`Subject`: what is known of one result table."""

from __future__ import annotations

import functools
import math
from typing import (
    TYPE_CHECKING,
    Any,
    Callable,
    Concatenate,
    Iterable,
    Iterator,
    Mapping,
    ParamSpec,
    Sequence,
    TypeVar,
)

import pandas as pd

from .._base.described import TABLES
from .._base.quantities import Quantity
from .._base.text import human, rounded, scale_for
from .._figures.figures import spoken
from .._figures.report_page import Card, Section

if TYPE_CHECKING:
    from .tables import Tables

WHOLE_RUN = "System"
PERCENTILES = ("p50", "p95", "p99", "max")

Arguments = ParamSpec("Arguments")
Found = TypeVar("Found")


class Subject:
    """A result table: how it is read, and what the summary, the terminal and the report show of it.

    Its methods are called only for results that have the table. By default they show nothing.
    """

    name: str  # of its file, without .csv
    chapter = WHOLE_RUN  # its heading in a report that has several
    columns: Sequence[str] = ()  # that are read, if not all that its section describes
    # Columns with few different texts, which are categorical so that comparing them is fast. Group
    # by them with `frames.groups`: pandas' groupby and value_counts may also list texts that the
    # rows at hand do not have.
    categorical: Sequence[str] = ()
    is_sampled = (
        False  # whether only a random part of a long table is kept; `measure` then sees all rows
    )
    # Whether its numbers are all times. Up to 15 digits, which are 11 days, pandas' faster parser
    # is exact too.
    has_only_times = False

    def read(self, tables: Tables) -> pd.DataFrame:
        """Its rows, as `tables.NAME` has them."""
        types = {
            column: own[0]
            for column, own in TABLES[self.name]["columns"].items()
            if column != "run"
        }
        columns = dict.fromkeys([*(self.columns or types), *self.counted_by(tables)])
        return tables.read(
            self,
            [column for column in columns if types[column] == "text"],
            [column for column in columns if types[column] != "text"],
        )

    def counted_by(self, tables: Tables) -> Sequence[str]:
        """Columns of text by which its rows are counted as they are read, so that `Tables.count`
        reads nothing.
        """
        return ()

    def prepare(self, tables: Tables, rows: pd.DataFrame) -> pd.DataFrame:
        """Adds columns to some rows that were just read, or leaves rows out."""
        return rows

    def is_needed(self, rows: pd.DataFrame) -> pd.Series[bool]:
        """Which rows of a sampled table are always kept: one for each value of the first of
        `columns`.
        """
        return ~rows.duplicated(["point", *self.columns[:1]])

    def measure(self, tables: Tables, rows: pd.DataFrame) -> Iterator[Quantity]:
        """The quantities that any part of the rows tells without the others."""
        return iter(())

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """What summary.csv says."""
        return iter(())

    def cards(self, tables: Tables) -> Iterator[Card]:
        """The totals in the report of a single point."""
        return iter(())

    def warnings(self, tables: Tables) -> Iterator[str]:
        """What a reader of the answer has to know, as its figures would mislead otherwise."""
        return iter(())

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints its tables in the terminal."""

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """Its sections of the report."""
        return iter(())


def once(
    find: Callable[Concatenate[Tables, Arguments], Found]
) -> Callable[Concatenate[Tables, Arguments], Found]:
    """Makes a function of some tables remember its results for as long as these exist. Callers must
    not change them.
    """

    @functools.wraps(find)
    def remembering(
        tables: Tables, /, *arguments: Arguments.args, **named: Arguments.kwargs
    ) -> Found:
        if (key := (find, *arguments, *named.items())) not in tables.remembered:
            tables.remembered[key] = find(tables, *arguments, **named)
        found: Found = tables.remembered[key]
        return found

    return remembering


def roles_of(nodes: pd.Series[str]) -> pd.Series[str]:
    """The role of each node, as `publisher` of `publisher7`; empty for a name without a number."""
    return nodes.astype(str).str.extract(r"^(\D*)\d", expand=False).fillna("")


def by_quantity(summary: pd.DataFrame) -> dict[tuple[int, str], dict[str, Any]]:
    """The rows of a summary by point and quantity."""
    return {(row["point"], row["quantity"]): row for row in summary.to_dict("records")}


def latency_head(has_interval: bool) -> list[str]:
    """The heads of the columns of `latency_cells`."""
    return ["mean latency", *["95 % CI"] * has_interval, *PERCENTILES]


def latency_cells(row: Mapping[str, Any] | None, has_interval: bool) -> list[str]:
    """The mean, its confidence interval and the percentiles in a row of the summary; empty cells
    without one.
    """
    if row is None:
        return [""] * len(latency_head(has_interval))
    return [
        human(row["mean"], "s"),
        *[confidence(row)] * has_interval,
        *(human(row[own], "s") for own in PERCENTILES),
    ]


def confidence(row: Mapping[str, Any]) -> str:
    """`11.8 to 12.9 ms`: the 95 % confidence interval of a mean that cannot be negative; empty if
    it has none.
    """
    if math.isnan(row["ci95"]):
        return ""
    factor, unit = scale_for(row["mean"], row["unit"])
    low, high = max(row["mean"] - row["ci95"], 0.0), row["mean"] + row["ci95"]
    return f"{rounded(low / factor)} to {rounded(high / factor)} {unit}".strip()


def points_in(rows: pd.DataFrame) -> Iterable[int]:
    """The numbers of the points that some rows are of, each once."""
    return map(int, rows["point"].unique())


def name_first_run(tables: Tables, rows: pd.DataFrame) -> str:
    """A sentence that names the run of `Tables.of_first_run`, if some rows are of several."""
    if rows.empty or rows["point"].nunique() == 1 and rows["run"].nunique() == 1:
        return ""
    values = tables.values[tables.first_run[0]]
    place = ", ".join(f"{spoken(name)} = {value}" for name, value in zip(tables.names, values))
    point = f" of the sweep point with {place}" if place else ""
    return f"The time series show only one run: repetition {tables.first_run[1]}{point}. "
