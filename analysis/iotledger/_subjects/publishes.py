# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""publishes.csv: how many of the messages that programmed devices published went through, and after how long."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._figures.report_page import Card, Section
from .._store.measures import of_publishes
from .._store.tables import Tables
from .outcomes import Subject

NOTE = ("From the call until the broker's acknowledgement; with QoS 0, until the connection had the message. "
        "Messages that were still under way at the end are left out.")


def _subject(group: str) -> Subject:
    return Subject(f"{group}.publish", "published messages", "success", "accepted", "refused or lost")


def _groups(tables: Tables) -> list[tuple[str, Subject, pd.DataFrame]]:
    return [(str(group), _subject(str(group)), rows) for group, rows in tables.publishes.groupby("group", sort=False)]


def quantities(tables: Tables) -> Iterator[Quantity]:
    """What summary.csv says of each group's messages."""
    return of_publishes(tables.publishes)


def latencies(tables: Tables) -> dict[str, pd.Series[float]]:
    """The latencies [s] of the messages that went through, of each group that has any."""
    return {name: values for _, subject, rows in _groups(tables) for name, values in subject.latencies(rows).items()}


def cards(tables: Tables) -> Iterator[Card]:
    """How many messages all groups published, and how many did not go through; nothing without any."""
    if len(tables.publishes):
        yield from _subject("").cards(tables.whole("publishes"))


def print_summary(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints the share that went through and the latency at each point, a table for each group."""
    for group, subject, rows in _groups(tables):
        subject.print_table(f"messages of {group}, until the broker's acknowledgement (QoS 0: until sent)",
                            tables, rows, summary)


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    for group, subject, rows in _groups(tables):
        yield subject.section(f"Messages of {group}", NOTE, tables, rows, summary)
