# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The faults in effect during an operation."""

from __future__ import annotations

import math
from typing import Collection, Iterator, NamedTuple

from .._subjects.reconnects import LOST, RESTORED
from .._subjects.tables import Tables
from .rows import Row, nanoseconds

ELECTED = "leader-elected"  # no fault, but often what the operation waited for


class Fault(NamedTuple):
    """A fault, or an election. Times are nanoseconds of the run."""

    name: str
    node: str
    begin: int
    end: int | None  # none: it lasted until the end of the run


def met_by(tables: Tables, row: Row, nodes: Collection[str]) -> list[Fault]:
    """Return the faults that an operation met, those on its path first.

    A fault that is over counts while a node of the path is still disconnected.

    @param nodes of the path
    """
    rows = tables.faults[(tables.faults["point"] == row.point) & (tables.faults["run"] == row.run)]
    found = [
        Fault(name, node, nanoseconds(begin), None if math.isnan(end) else nanoseconds(end))
        for name, node, begin, end in rows[["type", "node", "begin_s", "end_s"]].to_numpy()
    ]
    lost: dict[str, int] = {}
    for time, node, event in _events_of(tables, row):
        if event == LOST and node in nodes and time <= row.begin:
            lost.setdefault(node, time)
        elif event == RESTORED and time <= row.begin:
            lost.pop(node, None)
        elif event == ELECTED:
            found.append(Fault(event, node, time, time))
    since = min(lost.values(), default=row.begin)
    met = [
        fault
        for fault in found
        if fault.begin <= row.end and (fault.end is None or fault.end >= since)
    ]
    return sorted(met, key=lambda fault: (fault.node not in nodes, fault.begin))


def _events_of(tables: Tables, row: Row) -> Iterator[tuple[int, str, str]]:
    """Yield the time [ns], node and name of each event of a row's run that bears on faults."""
    if "events" not in tables:
        return
    for rows in tables.pieces("events", ["time_s", "node", "event"]):
        is_of_run = (rows["point"] == row.point) & (rows["run"] == row.run)
        events = rows[is_of_run & rows["event"].isin((LOST, RESTORED, ELECTED))]
        yield from zip(map(nanoseconds, events["time_s"]), events["node"], events["event"])
