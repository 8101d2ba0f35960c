# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""deliveries.csv: the delivery ratio and latency of messages from and to programmed devices."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._figures.report_page import Card, Section
from .._store.measures import message_ended
from . import course
from .outcomes import Activity
from .subject import Tables


class Deliveries(Activity):
    """Messages from and to programmed devices, once for each subscriber.

    The balance counts their failures.
    """

    name = "deliveries"
    chapter = "Devices"
    columns = ("group", "publisher", "subscriber", "outcome", "cause", "sent_s", "latency_s")
    has_only_times = True
    nouns = "messages"
    group = "group"
    prefix = "{}.message"
    begin = "sent_s"
    words = ("group", "outcome")
    whom = "subscriber"
    subscriber = "subscriber"
    sender = "publisher"
    ratio = "delivery"
    good = "delivered"
    title = "messages of {}, from publish to receipt, counted once per subscriber"
    heading = "Deliveries of {}"
    note = (
        "Latency from publish to receipt. Each message counts once per subscriber. Messages still "
        "in flight at the end of the run are excluded, unless an outage blocked them."
    )
    are_messages = True

    def ended(self, rows: pd.DataFrame) -> pd.Series[float]:
        return message_ended(rows)

    def flows(self, rows: pd.DataFrame) -> list[tuple[str, pd.DataFrame]]:
        return sorted(super().flows(rows), key=lambda flow: flow[0])

    def cards(self, tables: Tables) -> Iterator[Card]:
        return iter(())

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from super().show(tables, summary)
        if len(tables.deliveries):
            yield from course.show_slowest(tables, self, ["publisher", "subscriber"], "deliveries")
