# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""publishes.csv: how many of the messages that programmed devices published went through, and after how long."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._figures.report_page import Card, Section
from . import course, events
from .outcomes import Activity

if TYPE_CHECKING:
    from .tables import Tables

UNFINISHED = "unfinished"  # the outcome of a message that was still under way at the end


class Publishes(Activity):
    """Messages that programmed devices published, without those that were still under way at the end."""

    name, chapter = "publishes", "Devices"
    columns = ("group", "node", "outcome", "start_s", "latency_s")
    nouns, group, prefix = "published messages", "group", "{}.publish"
    words, whom = ("group", "outcome"), "node"
    good, bad, succeeded = "accepted", "refused or lost", "went through"
    title, heading = "messages of {}, until the broker's acknowledgement (QoS 0: until sent)", "Messages of {}"
    note = ("From the call until the broker's acknowledgement; with QoS 0, until the connection had the message. "
            "Messages that were still under way at the end are left out.")

    def prepare(self, tables: Tables, rows: pd.DataFrame) -> pd.DataFrame:
        return rows[rows["outcome"] != UNFINISHED]

    def ended(self, rows: pd.DataFrame) -> pd.Series[float]:
        return rows["start_s"] + rows["latency_s"].fillna(0.0)

    def cards(self, tables: Tables) -> Iterator[Card]:
        if len(tables.publishes):
            yield from super().cards(tables)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from super().show(tables, summary)
        if len(tables.publishes):
            yield from course.over_time(tables, self)
        yield from events.show_log(tables)
