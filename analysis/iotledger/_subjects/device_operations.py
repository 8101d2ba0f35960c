# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""device_operations.csv: the success rate and latency of the operations that programs define."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._figures.report_page import Card, Section
from .._store.measures import is_pending
from . import course
from .outcomes import Activity
from .subject import Tables, once


class DeviceOperations(Activity):
    """The `node.operation` blocks of device programs. Each name is a flow."""

    name = "device_operations"
    chapter = "Devices"
    columns = ("operation", "group", "node", "outcome", "cause", "start_s", "end_s", "latency_s")
    has_only_times = True
    nouns = "operations"
    group = "operation"
    prefix = "{}"
    words = ("operation", "outcome", "cause")
    whom = "node"
    succeeded = "succeeded"
    title = "operation {} of device programs"
    heading = "Operation {}"
    note = (
        "Latency is the time that a program spent in the operation's block. Operations still in "
        "flight when the programs stopped count neither as successes nor as failures."
    )
    is_end_to_end = True

    def is_dropped(self, tables: Tables, rows: pd.DataFrame) -> pd.Series[bool]:
        return pd.Series(False, rows.index)

    def is_timed_out(self, tables: Tables, rows: pd.DataFrame) -> pd.Series[bool]:
        return rows["outcome"] == "timeout"

    def senders(self, tables: Tables, flow: str) -> tuple[str, ...]:
        return _find_groups(tables).get(flow, ())

    def stopped_at(self, tables: Tables) -> dict[tuple[int, int], float]:
        rows = tables.rows(self)
        ends = rows[is_pending(rows)].groupby(["point", "run"])["end_s"].max()
        return dict(ends.to_dict())

    def cards(self, tables: Tables) -> Iterator[Card]:
        if len(tables.rows(self)):
            yield from super().cards(tables)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        if len(tables.rows(self)):
            yield from super().show(tables, summary)
            yield from course.over_time(tables, self)
            yield from course.show_slowest(tables, self, ["operation", "node"])


@once
def _find_groups(tables: Tables) -> dict[str, tuple[str, ...]]:
    """Return the groups of devices that perform each operation."""
    pairs = tables.device_operations[["operation", "group"]].drop_duplicates().astype(str)
    return {str(name): tuple(rows["group"]) for name, rows in pairs.groupby("operation")}
