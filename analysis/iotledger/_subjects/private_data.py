# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How long peers held up blocks for private data, and what they lacked afterwards. It is read from
the events.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.text import human, noun, print_table
from .._figures.report_page import Section, Table

if TYPE_CHECKING:
    from .tables import Tables

LATE, MISSING, RECONCILED = "private-data-late", "private-data-missing", "private-data-reconciled"
COLUMNS = ("peer", "blocks", "total wait", "longest wait", "write sets missing", "reconciled")
MOST_PRINTED = 20  # rows in the terminal


def _table(tables: Tables) -> Table:
    events = tables.events[tables.events["event"].isin((LATE, MISSING, RECONCILED))]
    rows = []
    for (point, peer), own in events.groupby(["point", "node"]):
        waits = own.loc[own["event"] != RECONCILED, "seconds"]
        rows.append(
            [
                *tables.values[point],
                peer,
                f"{len(waits):,}",
                human(waits.sum(), "s"),
                human(waits.max(), "s"),
                *(
                    f"{int(own.loc[own['event'] == event, 'count'].sum()):,}"
                    for event in (MISSING, RECONCILED)
                ),
            ]
        )
    return Table([*tables.names, *COLUMNS], rows, len(tables.keys) + 1)


def print_waits(tables: Tables) -> None:
    """Prints a row for each peer that waited for private data or lacked some; nothing if none did.
    """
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
            "A peer delays the commit of a block, and of all later blocks, until it has received the block's private "
            "data or pullRetryThreshold has passed. By default, the peer later fetches private data that is still "
            "missing (reconciliation). Commit delays below one second are not listed. Counts and total waits are "
            "summed over all repetitions.",
            tables=[table],
        )
