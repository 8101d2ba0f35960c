# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What is shown of messages and of requests alike: how many came to a good end, and after how long."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Iterator

import pandas as pd

from .._base.text import human, interval, print_table
from .._figures import figures, report_figures
from .._figures.report_page import Card, Section, Table
from .._store.measures import IN_FLIGHT, OK, is_pending
from .._store.tables import Tables, by_quantity, points_in
from .._store.whole import Whole


@dataclass(frozen=True)
class Subject:
    """A kind of rows that have a `latency_s` and an `outcome`."""

    name: str   # in front of its quantities, and of its plot
    noun: str   # for many of them
    ratio: str  # its quantity that is 1 for a good end, else 0
    good: str   # what came to a good end is called
    bad: str    # and the others

    @property
    def _latency_head(self) -> tuple[str, ...]:
        return ("mean latency", "p50", "p95", "p99", "max")

    def latencies(self, rows: pd.DataFrame) -> dict[str, pd.Series]:
        """The latencies [s] of what came to a good end; nothing if nothing did."""
        found = rows.loc[rows["outcome"] == OK, "latency_s"]
        return {} if found.empty else {self.name: found}

    def cards(self, whole: Whole) -> Iterator[Card]:
        """How many there were, and how many came to no good end."""
        ends = whole.ends
        bad = ends.loc[~ends["is_good"] & (ends["outcome"] != IN_FLIGHT), "count"].sum()
        yield Card(self.noun, f"{ends['count'].sum():,}")
        yield Card(self.bad, f"{bad:,}", bad > 0)

    def table(self, tables: Tables, rows: pd.DataFrame, summary: pd.DataFrame) -> Table:
        """A row for each point: the swept values, how many, the share, the latency, and any messages in flight."""
        found, cells = by_quantity(summary), []
        waiting = rows.loc[is_pending(rows), "point"].value_counts()
        share = tables.shares.get("deliveries" if "group" in rows else "telemetry", 1.0)
        for point in points_in(rows):
            ratio, latency = found.get((point, f"{self.name}.{self.ratio}")), found.get((point, f"{self.name}.latency"))
            cells.append([*tables.values[point],
                          *([f"{ratio['count']:,}", f"{100 * ratio['mean']:.4g} %"] if ratio else ["0", ""]),
                          *([interval(latency["mean"], latency["ci95"], "s"),
                             *(human(latency[column], "s") for column in self._latency_head[1:])]
                            if latency else [""] * len(self._latency_head))])
            if len(waiting):
                cells[-1].append(f"{'about ' * (share < 1)}{waiting.get(point, 0) / share:,.0f}")
        head = [*tables.names, self.noun, self.good, *self._latency_head, *(["also in flight"] if len(waiting) else [])]
        return Table(head, cells, len(tables.keys))

    def print_table(self, title: str, tables: Tables, rows: pd.DataFrame, summary: pd.DataFrame) -> None:
        """Prints the same."""
        table = self.table(tables, rows, summary)
        if table.rows:
            print_table(title, table.head, table.rows)

    def section(self, heading: str, note: str, tables: Tables, rows: pd.DataFrame,
                summary: pd.DataFrame) -> Section:
        """The same in the report, with a curve over the main swept key or the distribution of latency."""
        frame, found = figures.layout(summary, tables.keys), self.latencies(rows)
        if not found:
            plots = None
        elif frame.x_key is None:
            plots = {self.name: report_figures.distribution(found, self.noun)}
        else:
            plots = {self.name: report_figures.latency(summary, frame, self.name, self.noun)}
        return Section(heading, note, plots,
                       report_figures.curve_legend(summary, frame) if found else [],
                       tables=[self.table(tables, rows, summary)])
