# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""telemetry.csv: how many of the published messages arrived, and after how long."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._figures.report_page import Card, Section
from .._store.measures import KINDS
from .._store.tables import Tables
from .outcomes import Subject

MESSAGES = Subject("telemetry", "messages", "delivery", "delivered", "lost")


def quantities(tables: Tables) -> Iterator[Quantity]:
    """What summary.csv says of telemetry."""
    return KINDS["telemetry"].quantities(tables.telemetry)


def latencies(tables: Tables) -> dict[str, pd.Series]:
    """The latencies [s] of the messages that arrived; nothing if none did."""
    return MESSAGES.latencies(tables.telemetry)


def parts_of(rows: pd.DataFrame) -> dict[str, pd.Series]:
    """What the latencies of some messages are made of [s]; no numbers where a result does not tell."""
    return {"to-broker": rows["to_broker_s"], "in-broker": rows["in_broker_s"],
            "to-subscriber": rows["latency_s"] - rows["to_broker_s"] - rows["in_broker_s"]}


def cards(tables: Tables) -> Iterator[Card]:
    """How many messages there were, and how many were lost."""
    return MESSAGES.cards(tables.whole("telemetry"))


def print_summary(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints the delivery ratio and the latency at each point."""
    MESSAGES.print_table("telemetry: a message counts once for each of its subscribers", tables,
                         tables.telemetry, summary)


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    yield MESSAGES.section("Telemetry", "From publish to receipt. A message counts once for each of its "
                           "subscribers.", tables, tables.telemetry, summary)
