# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""guests.csv: the connections of real programs, and those to a real broker."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Iterator

import pandas as pd

from .._base.text import human, print_table
from .._figures.report_page import Section, Table
from .subject import Subject

if TYPE_CHECKING:
    from .tables import Tables

TITLE = "real connections"
INVALID = "guest-invalid"  # the event of a real program's transaction


class Guests(Subject):
    """Connections of real programs."""

    name = "guests"

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints how many connections there were, how they ended, and their bytes; nothing without
        any.
        """
        table = _table(tables)
        if table.rows:
            print_table(TITLE, table.head, table.rows, texts=table.head[: table.text_columns])

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report."""
        if (table := _table(tables)).rows:
            yield Section(
                TITLE.capitalize(),
                "Real programs were connected to this simulation through iot-ledger "
                "serve. The table summarizes their connections.",
                tables=[table],
            )


def failures(tables: Tables) -> Iterator[tuple[int, int, str, str, Any]]:
    """What the peers know of real programs' failures on a ledger, as `failures.kinds_of` has it."""
    if "guests" not in tables:
        return
    for (point, code), own in tables.events[tables.events["event"] == INVALID].groupby(
        ["point", "code"]
    ):
        yield len(own), int(point), "transactions of real programs", str(code), []
    for point, own in tables.disagreements[tables.disagreements["client"] == ""].groupby("point"):
        count = len(own.drop_duplicates(["run", "transaction"]))
        yield count, int(point), "proposals of real programs", "endorsers disagreed", []


def _table(tables: Tables) -> Table:
    """A row for each point, way and end."""
    words = ["protocol", "node", "server", "end"]
    rows = [
        [
            *tables.values[point],
            *way,
            f"{len(own):,}",
            *(
                human(own[column].sum(), "B")
                for column in ("from_program_bytes", "to_program_bytes")
            ),
        ]
        for (point, *way), own in tables.guests.groupby(["point", *words])
    ]
    return Table(
        [*tables.names, *words, "connections", "sent by the program", "received by the program"],
        rows,
        len(tables.keys) + len(words),
    )
