# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The faults in effect during an operation, from the events of its run and from its scenario."""

from __future__ import annotations

from typing import Any, Collection, Iterator, Mapping, NamedTuple, Sequence

from .. import _core
from .._base.described import FAULTS
from .._subjects.events import LOAD_BEGAN
from .._subjects.tables import Tables
from .rows import Row, nanoseconds

ENDED_BY = {
    "crash": "restart",
    "stop": "restart",
    **{
        name: f"{name}-ended"
        for name in (
            "compromise",
            "degrade",
            "forge-endorsement",
            "freeze",
            "link-down",
            "partition",
            "replay",
        )
    },
}
UNENDED = ("alter-data", "replay-token")  # they last, but no event tells their end
# Attacks on key verification from nodes of their own, as in Fault::HasAttacker. No event tells
# their begin.
OF_ATTACKERS = ("flood", "replay", "revoked-certificate", "sybil")
LOST = "connection-lost"
RESTORED = "connection-restored"
ELECTED = "leader-elected"  # no fault, but often what the operation waited for


class Fault(NamedTuple):
    """A fault, or an election. Times are nanoseconds of the run."""

    name: str
    node: str
    begin: int
    end: int | None  # none: it lasted until the end of the run


def met_by(
    tables: Tables, row: Row, nodes: Collection[str], planned: Sequence[Mapping[str, Any]]
) -> list[Fault]:
    """Return the faults that an operation met, those on its path first.

    A fault that is over counts while a node of the path is still disconnected.

    @param nodes of the path
    @param planned the scenario's `faults`, resolved
    """
    found = list(_of_attackers(planned))
    origin = 0  # from which the times of the faults of nodes count
    # Places in `found`, by the event that ends the fault and the node.
    lasting: dict[tuple[str, str], int] = {}
    lost: dict[str, int] = {}
    for time, node, event in _events_of(tables, row):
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
        elif event == LOAD_BEGAN:
            origin = time
        elif event in UNENDED:
            ends = [
                _time(fault, "until")
                for fault in planned
                if fault["type"] == event and origin + _time(fault, "at") == time
            ]
            end = origin + max(ends) if ends and all(ends) else None
            found.append(Fault(event, node, time, end))
        elif event == ELECTED or (event in FAULTS and event not in ENDED_BY):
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
    names = {*FAULTS, *ENDED_BY.values(), LOST, RESTORED, ELECTED, LOAD_BEGAN}
    for rows in tables.pieces("events", ["time_s", "node", "event"]):
        is_of_run = (rows["point"] == row.point) & (rows["run"] == row.run)
        events = rows[is_of_run & rows["event"].isin(names)]
        yield from zip(map(nanoseconds, events["time_s"]), events["node"], events["event"])


def _of_attackers(planned: Sequence[Mapping[str, Any]]) -> Iterator[Fault]:
    attacks = [
        fault for fault in planned if fault["type"] in OF_ATTACKERS and not fault.get("node")
    ]
    for number, fault in enumerate(attacks, 1):
        begin = _time(fault, "at")
        end = begin if fault["type"] == "revoked-certificate" else _time(fault, "until") or None
        yield Fault(fault["type"], f"attacker{number}", begin, end)


def _time(fault: Mapping[str, Any], field: str) -> int:
    """Return a time of a planned fault [ns]; 0 if it is not set."""
    return round(1e9 * (_core.seconds(str(fault.get(field, ""))) or 0))
