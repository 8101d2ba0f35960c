# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How long peers held up blocks for private data, and what they then lacked, from events.csv."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.text import human, noun, print_table
from .._figures.report_page import Section, Table
from .subject import Tables

LATE = "private-data-late"
MISSING = "private-data-missing"
RECONCILED = "private-data-reconciled"
COLUMNS = ("peer", "blocks", "total wait", "longest wait", "write sets missing", "reconciled")
MOST_PRINTED = 20  # rows in the terminal


def _table(tables: Tables) -> Table:
    events = tables.events[tables.events["event"].isin((LATE, MISSING, RECONCILED))]
    rows = []
    for (point, peer), of_peer in events.groupby(["point", "node"]):
        waits = of_peer.loc[of_peer["event"] != RECONCILED, "seconds"]
        missing = int(of_peer.loc[of_peer["event"] == MISSING, "count"].sum())
        reconciled = int(of_peer.loc[of_peer["event"] == RECONCILED, "count"].sum())
        rows.append(
            [
                *tables.values[point],
                peer,
                f"{len(waits):,}",
                human(waits.sum(), "s"),
                human(waits.max(), "s"),
                f"{missing:,}",
                f"{reconciled:,}",
            ]
        )
    return Table([*tables.names, *COLUMNS], rows, len(tables.keys) + 1)


def print_waits(tables: Tables) -> None:
    """Print a row for each peer that waited for private data or lacked some, if any did."""
    if (table := _table(tables)).rows:
        print_table(
            "blocks with late or missing private data",
            table.head,
            table.rows[:MOST_PRINTED],
            texts=("peer",),
        )
    if more := len(table.rows[MOST_PRINTED:]):
        print(f"and {more} more {noun(more, 'rows')} in the report")


def show(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    if (table := _table(tables)).rows:
        yield Section(
            "Late or missing private data",
            "A peer delays the commit of a block, and of all later blocks, until it has received "
            "the block's private data or pullRetryThreshold has passed. By default, the peer later "
            "fetches private data that is still missing (reconciliation). Commit delays below one "
            "second are not listed. Counts and total waits are summed over all repetitions.",
            tables=[table],
        )
