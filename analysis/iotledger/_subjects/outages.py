# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The telemetry that crashes and link failures cost, why and for how long, from events.csv."""

from __future__ import annotations

import math
from typing import Any, Iterator, Mapping

import pandas as pd

from .._base.quantities import Quantity
from .._base.text import human, print_table
from .._figures.report_page import Section, Table, caption
from .subject import Tables, by_quantity, points_in

LOST = "telemetry-lost"
HEARD = "telemetry-heard"
CAUSE = "outage.lost."  # in front of the quantity of each cause
TITLE = (
    "outages: messages lost per run, counted once per subscriber, and the mean recovery time from "
    "the end of an outage until messages of all affected publishers arrive again"
)
COLUMNS = ("lost", "causes", "recovery time")


def quantities(tables: Tables) -> Iterator[Quantity]:
    """Yield the losses with a value for each run, and the recovery with one for each outage."""
    events = tables.events[tables.events["event"].isin((LOST, HEARD))]
    for point, rows in events.groupby("point"):
        is_lost = rows["event"] == LOST
        counts = rows["count"].fillna(0)
        heard = rows[~is_lost]
        lost = counts.groupby(rows["run"]).sum()
        runs = lost.index.to_frame()
        yield Quantity(point, "outage.lost", lost, runs)
        for cause in sorted(rows.loc[is_lost, "cause"].unique()):
            by_cause = counts.where(rows["cause"] == cause, 0).groupby(rows["run"]).sum()
            yield Quantity(point, CAUSE + cause.replace(" ", "-"), by_cause, runs)
        yield Quantity(point, "outage.heard", heard["seconds"].fillna(math.inf), heard)
        yield Quantity(point, "outage.recovered", heard["seconds"].notna(), heard)


def rows_of(tables: Tables, summary: pd.DataFrame) -> list[list[str]]:
    """A row of cells for each point that had an outage."""
    found = by_quantity(summary)
    causes = summary[summary["quantity"].str.startswith(CAUSE)].sort_values(
        "mean", ascending=False, kind="stable"
    )
    rows = []
    for point in points_in(summary):
        if (point, "outage.lost") not in found:
            continue
        lost = _count(found[point, "outage.lost"]["mean"])
        by_cause = ", ".join(
            f"{_count(row.mean)} {row.quantity.removeprefix(CAUSE).replace('-', ' ')}"
            for row in causes[causes["point"] == point].itertuples()
        )
        heard = _heard(found.get((point, "outage.heard")), found.get((point, "outage.recovered")))
        rows.append([*tables.values[point], lost, by_cause, heard])
    return rows


def _count(mean: float) -> str:
    return f"{mean:,.1f}".removesuffix(".0")


def _heard(times: Mapping[str, Any] | None, recovered: Mapping[str, Any] | None) -> str:
    """The mean time, with the longest if they differ, and how often it never came to that."""
    if times is None or recovered is None:
        return ""
    if not recovered["mean"]:
        return "never"
    if never := round((1 - recovered["mean"]) * recovered["count"]):
        return f"never in {never} of {recovered['count']} outages"
    mean, longest = human(times["mean"], "s"), human(times["max"], "s")
    return mean if mean == longest else f"{mean} (max {longest})"


def print_outages(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints what outages cost, one row a point; nothing without one."""
    if rows := rows_of(tables, summary):
        print_table(TITLE, [*tables.names, *COLUMNS], rows, texts=("causes",))


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    if rows := rows_of(tables, summary):
        yield Section(
            "Outages",
            caption(TITLE),
            tables=[Table([*tables.names, *COLUMNS], rows, len(tables.keys) + 2)],
        )
