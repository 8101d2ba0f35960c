# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""queries.csv: which rich queries ran without an index, and how many documents they examined."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.text import clipped, human, noun, print_table
from .._figures.report_page import Section, Table
from .subject import Subject, Tables

MOST_PRINTED = 24  # rows in the terminal
MOST_WARNED = 3  # queries without an index
MOST_OPEN = 60  # rows of a table that is not folded away


class Queries(Subject):
    """Rich queries that CouchDB answered."""

    name = "queries"
    columns = (
        "chaincode",
        "collection",
        "function",
        "query",
        "index",
        "examined",
        "returned",
        "duration_s",
    )

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Name the unindexed queries that examined most documents, and more than they returned."""
        rows = tables.queries
        scans = rows[(rows["index"] == "") & (rows["examined"] > rows["returned"])]
        scans = scans.sort_values("examined", ascending=False, kind="stable")
        worst = scans.drop_duplicates(["function", "query"])
        for row in worst.head(MOST_WARNED).to_dict("records"):
            yield (
                f"no index serves the query {clipped(row['query'])} of {clipped(row['function'])}: "
                f"CouchDB examined up to {row['examined']:,.0f} documents, and returned "
                f"{row['returned']:,.0f}"
            )

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints each kind of query; nothing without any."""
        table = _table(tables)
        if table.rows:
            print_table(
                "rich queries (means)",
                table.head,
                table.rows[:MOST_PRINTED],
                texts=table.head[: table.text_columns],
            )
        if more := len(table.rows[MOST_PRINTED:]):
            print(f"and {more} more {noun(more, 'rows')} in the report")

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report."""
        if (table := _table(tables)).rows:
            yield Section(
                "Rich queries",
                "Queries that differ only in the values in their selectors are combined in one "
                "row. The row shows the mean number of documents that CouchDB examined and "
                "returned. A query counts once for each endorser that executed it. A query without "
                "an index gets slower as the state grows.",
                tables=[table],
            )


def _table(tables: Tables) -> Table:
    """A row for each point and kind of query, those that examine the most documents first."""
    queries = tables.queries
    words = [column for column in ("chaincode", "collection") if queries[column].nunique() > 1]
    words += ["function", "query", "index"]
    kinds = (
        queries.groupby(["point", *words], observed=True)
        .agg(
            executions=("examined", "size"),
            examined=("examined", "mean"),
            returned=("returned", "mean"),
            duration=("duration_s", "mean"),
        )
        .reset_index()
    )
    kinds = kinds.sort_values(["point", "examined"], ascending=[True, False], kind="stable")
    records = kinds.itertuples(index=False, name=None)
    rows = [
        [
            *tables.values[point],
            *texts,
            index or "no index",
            f"{executions:,}",
            f"{examined:,.0f}",
            f"{returned:,.0f}",
            human(duration, "s"),
        ]
        for point, *texts, index, executions, examined, returned, duration in records
    ]
    return Table(
        [*tables.names, *words, "executions", "examined", "returned", "duration"],
        rows,
        len(tables.keys) + len(words),
        "By query",
        len(rows) > MOST_OPEN,
    )
