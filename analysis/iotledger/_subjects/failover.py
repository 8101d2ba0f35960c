# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What follows when the leading orderer of a ledger crashes or is stopped, from events.csv."""

from __future__ import annotations

import math
from typing import TYPE_CHECKING, Any, Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._base.text import human, print_table
from .._figures.report_page import Section, Table, sentence
from .subject import by_quantity, points_in

if TYPE_CHECKING:
    from .subject import Tables

NAMES = ("election", "resume", "lost")
TITLE = ("failover: recovery time after a stop or crash of the leading orderer, and acknowledged transactions lost "
         "before the leader ordered them")
COLUMNS = ("until new leader", "until next commit", "lost at the leader")


def quantities(tables: Tables) -> Iterator[Quantity]:
    """What summary.csv says of crashes: a value for each crash of a leader and channel it led.

    `election` and `resume` count from the crash; they are infinite if it never came to that. A leader
    that crashes before it has made a block keeps those waiting who wait since an earlier crash.
    `lost` has one value for each run.
    """
    rows = [row for (point, run), events in tables.events.groupby(["point", "run"])
            for row in _of_run(point, run, events)]
    crashes = pd.DataFrame(rows, columns=["point", "run", *NAMES])
    for point, own in crashes.groupby("point"):
        for name in ("election", "resume"):
            yield Quantity(point, f"failover.{name}", own[name].fillna(math.inf), own)
        runs = own.drop_duplicates("run")
        yield Quantity(point, "failover.lost", runs["lost"], runs)


def _of_run(point: int, run: int, events: pd.DataFrame) -> Iterator[dict[str, Any]]:
    rows: list[dict[str, Any]] = []
    lost = 0
    leaders: dict[str, str] = {}  # by channel
    waiting: dict[str, list[tuple[float, dict[str, Any]]]] = {}  # crashes and rows, by channel
    for time, node, event, channel, count in events[["time", "node", "event", "channel", "count"]].to_numpy():
        if event in ("crash", "stop"):
            for led in [led for led, leader in leaders.items() if leader == node]:
                rows.append({"point": point, "run": run})
                waiting.setdefault(led, []).append((time, rows[-1]))
                del leaders[led]
        elif event == "leader-elected":
            if leaders.get(channel) != node:
                for crashed, row in waiting.get(channel, []):
                    row.setdefault("election", time - crashed)
            leaders[channel] = node
        elif event == "commits-resumed":
            for crashed, row in waiting.pop(channel, []):
                row["resume"] = time - crashed
                row.setdefault("election", row["resume"])
            leaders.setdefault(channel, node)  # a BFT leader that is back in time needs no election
        elif event == "messages-lost":
            lost += int(count)
    for row in rows:
        yield {**row, "lost": lost}


def _table(tables: Tables, summary: pd.DataFrame) -> Table:
    """A row for each point at which a leader crashed; after several crashes, rows for the mean and the extremes."""
    found = by_quantity(summary)
    crashes = {point: found[point, "failover.resume"]["count"] for point in points_in(summary)
               if (point, "failover.resume") in found}
    several = max(crashes.values(), default=0) > 1
    rows = [[*tables.values[point], *[f"{statistic} of {count}"] * several,
             *(_cell(found.get((point, f"failover.{name}")), statistic) for name in NAMES)]
            for point, count in crashes.items() for statistic in (("mean", "min", "max") if count > 1 else ("mean",))]
    return Table([*tables.names, *["crashes"] * several, *COLUMNS], rows, len(tables.keys) + several)


def _cell(row: dict[str, Any] | None, statistic: str) -> str:
    return "never" if row is None or math.isinf(row[statistic]) else human(row[statistic], row["unit"])


def print_failover(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints what followed crashes of the leading orderer; nothing without one."""
    if (table := _table(tables, summary)).rows:
        print_table(TITLE, table.head, table.rows, texts=("crashes",))


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    if (table := _table(tables, summary)).rows:
        yield Section("Failover", sentence(TITLE), tables=[table])
