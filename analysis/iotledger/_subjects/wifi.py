# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""wifi.csv: the air time, retries and drops of each Wi-Fi cell."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._base.text import human, noun, percent, print_table
from .._figures.report_page import Section, Table
from .subject import Subject, Tables, by_quantity

TITLE = "Wi-Fi cells"
SHARES = {"airtime": "cell_airtime_s", "busy": "cell_busy_s"}  # quantities, and their columns
COUNTS = {
    "packets": "packets",
    "retries": "retries",
    "retry-drops": "retry_drops",
    "queue-drops": "queue_drops",
}
HEAD = (
    "stations",
    "air time",
    "busy",
    "throughput",
    "packets",
    "retries",
    "retry drops",
    "queue drops",
)
# Retry drops limit a cell if they reach both of these.
MANY_DROPS = 0.01  # share of the stations' packets
FEWEST_DROPS = 10  # packets


class Wifi(Subject):
    """What the access points and stations of Wi-Fi cells sent."""

    name = "wifi"

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """The totals of each cell, with one value for each run."""
        for (point, cell), rows in tables.wifi.groupby(["point", "cell"], sort=False):
            by_run = rows.groupby("run")
            sums = by_run[[*SHARES.values(), *COUNTS.values(), "packet_bytes"]].sum()
            seconds = by_run["time_s"].max().where(lambda length: length > 0)
            runs = sums.index.to_frame()
            for name, column in SHARES.items():
                yield Quantity(point, f"wifi.{cell}.{name}", sums[column] / seconds, runs)
            for name, column in COUNTS.items():
                yield Quantity(point, f"wifi.{cell}.{name}", sums[column], runs)
            throughput = sums["packet_bytes"] / seconds
            yield Quantity(point, f"wifi.{cell}.throughput", throughput, runs)

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Name stations that never associated: their traffic is lost, or is not on the channel."""
        rows = tables.wifi[tables.wifi["associated_s"].isna()]
        why = "it is out of range, or the run ended first."
        for cell, stations in rows[rows["kind"] == "station"].groupby("cell"):
            nodes = stations["node"].unique()
            more = f" and {len(nodes) - 1:,} more" if len(nodes) > 1 else ""
            yield f"{nodes[0]}{more} never associated with the access point of {cell}: {why}"
        for cell, stations in rows[rows["kind"] == "background"].groupby("cell"):
            counts = stations.groupby(["point", "run"]).size()
            most = int(counts.max())
            bound = "Up to " if counts.nunique() > 1 else ""
            yield (
                f"{bound}{most:,} background {noun(most, 'stations')} never "
                f"associated with the access point of {cell}: {why}"
            )

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints a row for each point and cell; nothing if no cell is enabled."""
        if (table := _table(tables, summary)).rows:
            print_table(TITLE, table.head, table.rows, texts=("cell",))

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report."""
        if (table := _table(tables, summary)).rows:
            yield Section(
                TITLE,
                "Values are means of the runs. The air time is the share of the run in which at "
                "least one member of the cell transmits. The cell is busy while at least one "
                "member has a packet to send, so a saturated cell is always busy. Collisions and "
                "weak signals cause retries. A packet is dropped at the retry limit, or when a "
                "queue is full. The throughput counts IP packets, including background traffic.",
                tables=[table],
            )


def tell_retry_drops(rows: pd.DataFrame) -> str:
    """Describe the cell whose stations drop most packets as a bottleneck; empty if few drop."""
    sums = rows[rows["kind"] == "station"].groupby("cell")[["packets", "retry_drops"]].sum()
    threshold = (MANY_DROPS * sums["packets"]).clip(lower=FEWEST_DROPS)
    drops = sums.loc[sums["retry_drops"] >= threshold, "retry_drops"]
    if drops.empty:
        return ""
    return (
        f"the Wi-Fi channel of {drops.idxmax()}, where stations drop {drops.max():,.0f} packets at "
        "the retry limit because of collisions (as between hidden stations) or weak signals"
    )


def tell_out_of_range(rows: pd.DataFrame) -> str:
    """Describe the cell with most unassociated stations as a bottleneck; empty without any."""
    is_unassociated = (rows["kind"] == "station") & rows["associated_s"].isna()
    counts = rows.loc[is_unassociated, "cell"].value_counts()
    if counts.empty:
        return ""
    return (
        f"the range of the Wi-Fi cell {counts.idxmax()}; stations that never associated: "
        f"{counts.max():,}"
    )


def _table(tables: Tables, summary: pd.DataFrame) -> Table:
    means = {key: row["mean"] for key, row in by_quantity(summary).items()}
    rows = []
    for (point, cell), of_cell in tables.wifi.groupby(["point", "cell"], sort=False):
        mean = {
            name: means.get((point, f"wifi.{cell}.{name}"), 0.0)
            for name in (*SHARES, *COUNTS, "throughput")
        }
        rows.append(
            [
                *tables.values[point],
                str(cell),
                f"{len(of_cell) // of_cell['run'].nunique() - 1:,}",
                *(percent(mean[name]) for name in SHARES),
                human(8 * mean["throughput"], "bit/s"),
                *(f"{mean[name]:,.0f}" for name in COUNTS),
            ]
        )
    return Table([*tables.names, "cell", *HEAD], rows, len(tables.keys) + 1)
