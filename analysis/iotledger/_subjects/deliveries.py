# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""deliveries.csv: how many of the messages from and to programmed devices arrived, and after how long."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._figures.report_page import Section
from .._store.measures import of_deliveries
from .._store.tables import Tables
from .outcomes import Subject

NOTE = ("From publish to receipt. A message counts once for each of its subscribers. Messages that were still in "
        "flight at the end are left out, unless an outage blocked their way.")


def _groups(tables: Tables) -> list[tuple[str, Subject, pd.DataFrame]]:
    return [(str(group), Subject(f"{group}.message", "messages", "delivery", "delivered", "lost"), rows)
            for group, rows in tables.deliveries.groupby("group")]


def quantities(tables: Tables) -> Iterator[Quantity]:
    """What summary.csv says of each group's messages."""
    return of_deliveries(tables.deliveries)


def latencies(tables: Tables) -> dict[str, pd.Series[float]]:
    """The latencies [s] of the messages that arrived, of each group that has any."""
    return {name: values for _, subject, rows in _groups(tables) for name, values in subject.latencies(rows).items()}


def print_summary(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints the delivery ratio and the latency at each point, a table for each group of publishers."""
    for group, subject, rows in _groups(tables):
        subject.print_table(f"messages of {group}, from publish to receipt, once for each subscriber",
                            tables, rows, summary)


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    for group, subject, rows in _groups(tables):
        yield subject.section(f"Deliveries of {group}", NOTE, tables, rows, summary)
