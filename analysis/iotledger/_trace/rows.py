# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The row to trace: found by its id or as the slowest, and found again in the repeated run."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal
from typing import Mapping, Sequence

import pandas as pd

from .._base.described import TABLES
from .._subjects import row_ids
from .._subjects.outcomes import Activity
from .._subjects.tables import Tables

# Columns that name where an operation begins and where it ends; a table has one of the first, and
# at most one of the second. Without one, the operation ends where it began.
SOURCES = ("client", "publisher", "source", "application", "viewer", "node")
TARGETS = ("receiver", "subscriber", "target")
TRANSACTION = "transaction"  # what fabric-transaction.cc calls its begin and its end
OPERATION = "operation"  # the same in device-node.cc and authentication-recorder.cc


def nanoseconds(text: str) -> int:
    """A time of a table, without the rounding of a float."""
    return int((Decimal(text) * 10**9).to_integral_value())


@dataclass(frozen=True)
class Row:
    """A row of an `Activity`, with its cells as they were written."""

    activity: Activity
    index: int
    point: int
    run: int
    cells: Mapping[str, str]

    @property
    def id(self) -> str:
        """The row's id, as `--id` takes it."""
        return row_ids.of(self.activity.name, self.index)

    @property
    def begin(self) -> int:
        """When the operation began [ns]."""
        return nanoseconds(self.cells[self.activity.begin])

    @property
    def end(self) -> int:
        """When it ended [ns]."""
        return self.begin + nanoseconds(self.cells["latency_s"])

    @property
    def source(self) -> str:
        """The node at which it began."""
        return self._first(SOURCES)

    @property
    def target(self) -> str:
        """The node at which it ended, or what it was meant for."""
        return self._first(TARGETS) or self.source

    @property
    def marks(self) -> tuple[str, str]:
        """What the simulator calls its begin and its end, if it marks them."""
        if "envelope_bytes" in self.cells:
            return TRANSACTION, TRANSACTION
        if self.activity.name in ("device_operations", "authentications"):
            return OPERATION, OPERATION
        topic = self.cells.get("topic", "")
        if self.activity.name == "anchors":
            is_secured = self.cells.get("role") == "device"  # it begins before it is published
            return "" if is_secured else topic, TRANSACTION
        return topic, topic if self._first(TARGETS) else ""

    @property
    def outcome(self) -> str:
        """How it ended."""
        return self._first(("outcome", "code"))

    @property
    def title(self) -> str:
        """`CreateAsset from client1`, `plant/7 from publisher7 to subscriber1`."""
        what = self._first(("operation", "topic", "service", "stream"))
        if not what:
            what = self.activity.nouns.removesuffix("s")
        if self.target == self.source:
            return f"{what} from {self.source}"
        return f"{what} from {self.source} to {self.target}"

    def is_in(self, tables: Tables) -> bool:
        """Whether the tables of one run have a row with the texts and times that this one has."""
        if self.activity.name not in tables:
            return False
        described = TABLES[self.activity.name]["columns"]
        compared = [
            name
            for name, cell in self.cells.items()
            if cell and (described[name][0] == "text" or described[name][1] == "s")
        ]
        for rows in tables.pieces(self.activity.name, compared):
            rows = rows[rows[self.source_column] == self.source]
            for name in compared:
                cell = self.cells[name]
                if described[name][0] != "text":
                    # Parquet keeps the value of a time, not its digits.
                    rows = rows[pd.to_numeric(rows[name]).sub(float(cell)).abs() < 5e-10]
                else:
                    rows = rows[rows[name] == cell]
            if len(rows):
                return True
        return False

    @property
    def source_column(self) -> str:
        """The column of `source`."""
        return next(name for name in SOURCES if name in self.cells)

    def _first(self, columns: Sequence[str]) -> str:
        return next((self.cells[name] for name in columns if name in self.cells), "")


def by_id(tables: Tables, text: str) -> Row:
    """The row of an id. @throws ValueError if there is none, or if it has no latency"""
    name, index = row_ids.parse(text)
    activity = _activity(tables, name)
    count = 0
    columns = [column for column in TABLES[name]["columns"] if column != "run"]
    for rows in tables.pieces(name, columns):
        count += len(rows)
        if index < count:
            cells = rows.loc[index]
            row = Row(
                activity,
                index,
                int(cells["point"]),
                int(cells["run"]),
                {column: cells[column] for column in columns},
            )
            if not row.cells["latency_s"] or not row.cells[activity.begin] or row.end == row.begin:
                ending = ", ".join(filter(None, [row.outcome, row.cells.get("cause")]))
                raise ValueError(
                    f"{text}: expected a row with a latency, got one without ({ending})"
                )
            return row
    raise ValueError(f"{text}: expected the number of a row, below {count}")


def slowest(tables: Tables, name: str | None, point: int | None, run: int | None) -> Row:
    """Return the slowest row that succeeded, of one table or of all.

    @throws ValueError if there is none
    """
    found = ""
    longest = 0.0
    for activity in [_activity(tables, name)] if name else tables.activities:
        described = TABLES[activity.name]["columns"]
        columns = activity.columns or described
        words = [column for column in columns if described[column][0] == "text"]
        numbers = [column for column in columns if column not in (*words, "run")]
        for rows in tables.pieces(activity.name, words, numbers):
            for column, wanted in (("point", point), ("run", run)):
                if wanted is not None:
                    rows = rows[rows[column] == wanted]
            if rows.empty:
                continue
            rows = activity.prepare(tables, rows)
            latencies = rows.loc[activity.is_good(rows), "latency_s"]
            if latencies.max() > longest:
                found = row_ids.of(activity.name, int(latencies.idxmax()))
                longest = latencies.max()
    if not found:
        where = "".join(
            f" in {word} {number}" for word, number in (("point", point), ("run", run)) if number
        )
        raise ValueError(
            f"{tables.folder}: expected an operation that succeeded and took time{where}, "
            "found none"
        )
    return by_id(tables, found)


def _activity(tables: Tables, name: str) -> Activity:
    known = {activity.name: activity for activity in tables.activities}
    if name not in known:
        raise ValueError(
            f"{tables.folder}: expected a table of this result whose rows can be traced "
            f"({', '.join(known) or 'it has none'}), got '{name}'"
        )
    return known[name]
