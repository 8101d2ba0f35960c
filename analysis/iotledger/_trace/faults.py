# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The faults that were in effect during an operation, from the events of its run."""

from __future__ import annotations

from typing import Collection, NamedTuple

from .._base.described import FAULTS
from .._subjects.tables import Tables
from .rows import Row, nanoseconds

ENDED_BY = {"crash": "restart", **{name: f"{name}-ended" for name in ("compromise", "forge-endorsement", "link-down",
                                                                      "replay")}}
LOST, RESTORED = "connection-lost", "connection-restored"
ELECTED = "leader-elected"  # no fault, but often what the operation waited for


class Fault(NamedTuple):
    """A fault, or an election. Times are nanoseconds of the run."""

    name: str
    node: str
    begin: int
    end: int | None  # none: it lasted until the end of the run


def met_by(tables: Tables, row: Row, nodes: Collection[str]) -> list[Fault]:
    """Those on the path first. A fault that is over counts while a node of the path is still disconnected.

    @param nodes of the path
    """
    found: list[Fault] = []
    lasting: dict[tuple[str, str], int] = {}  # places in `found`, by the event that ends it and the node
    lost: dict[str, int] = {}
    names = {*FAULTS, *ENDED_BY.values(), LOST, RESTORED, ELECTED}
    for rows in tables.pieces("events", ["time_s", "node", "event"]) if "events" in tables else ():
        own = rows[(rows["point"] == row.point) & (rows["run"] == row.run) & rows["event"].isin(names)]
        for time, node, event in zip(map(nanoseconds, own["time_s"]), own["node"], own["event"]):
            if (event, node) in lasting:
                place = lasting.pop((event, node))
                found[place] = found[place]._replace(end=time)
            elif event == LOST and node in nodes and time <= row.begin:
                lost.setdefault(node, time)
            elif event == RESTORED and time <= row.begin:
                lost.pop(node, None)
            elif event in ENDED_BY and (ENDED_BY[event], node) not in lasting:
                lasting[ENDED_BY[event], node] = len(found)
                found.append(Fault(event, node, time, None))
            elif event == ELECTED or event in FAULTS and event not in ENDED_BY:
                found.append(Fault(event, node, time, time))
    since = min(lost.values(), default=row.begin)
    met = [fault for fault in found if fault.begin <= row.end and (fault.end is None or fault.end >= since)]
    return sorted(met, key=lambda fault: (fault.node not in nodes, fault.begin))
