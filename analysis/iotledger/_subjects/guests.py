# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""guests.csv: the connections of real programs, and those to a real broker."""

from __future__ import annotations

from typing import Any, Iterator

import pandas as pd

from .._base.text import human, print_table
from .._figures.report_page import Section, Table
from .subject import Subject, Tables

TITLE = "real connections"
INVALID = "guest-invalid"  # the event of a real program's transaction


class Guests(Subject):
    """Connections of real programs."""

    name = "guests"

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Print the number of connections, how they ended and their bytes, if there were any."""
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
    invalid = tables.events[tables.events["event"] == INVALID]
    for (point, code), events in invalid.groupby(["point", "code"]):
        yield len(events), int(point), "transactions of real programs", str(code), []
    disagreements = tables.disagreements[tables.disagreements["client"] == ""]
    for point, of_point in disagreements.groupby("point"):
        count = len(of_point.drop_duplicates(["run", "transaction"]))
        yield count, int(point), "proposals of real programs", "endorsers disagreed", []


def _table(tables: Tables) -> Table:
    """A row for each point, way and end."""
    words = ["protocol", "node", "server", "end"]
    rows = []
    for (point, *way), connections in tables.guests.groupby(["point", *words]):
        sent = human(connections["from_program_bytes"].sum(), "B")
        received = human(connections["to_program_bytes"].sum(), "B")
        rows.append([*tables.values[point], *way, f"{len(connections):,}", sent, received])
    head = [*tables.names, *words, "connections", "sent by the program", "received by the program"]
    return Table(head, rows, len(tables.keys) + len(words))
