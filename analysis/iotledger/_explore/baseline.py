# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the run without added faults did: the moments near which faults are worth trying."""

from __future__ import annotations

import contextlib
import random
from collections import defaultdict
from dataclasses import dataclass
from functools import partial
from typing import Any, NamedTuple

import pandas as pd

from .._parts import listeners
from .._parts.tasks import Stage
from .._subjects.tables import Tables

# The trace sources that fire when something is sent, acknowledged or committed.
SOURCES = (
    "DeviceNode.Published",
    "FabricClient.TransactionEnded",
    "FabricOrderer.BlockAgreed",
    "FabricOrderer.BlockCut",
    "FabricPeer.BlockCommitted",
    "FabricPeer.Endorsed",
    "MqttBroker.Delivered",
    "MqttBroker.Received",
    "MqttClient.Received",
    "MtpSender.Started",
    "MtpSender.Verified",
    "QueueBroker.Appended",
    "QueueBroker.Committed",
    "StreamServer.Published",
)
STARTUP_SOURCES = ("MqttBroker.Connected", "MqttBroker.Subscribed")
RECORDS = "devices"  # the table of what device programs record, which marks moments too
MOST_MOMENTS = 5000  # of one source: a random sample stands for more


class Moment(NamedTuple):
    """When a source fired, and who took part."""

    time: float  # [s] as the times of faults count
    nodes: tuple[str, ...]  # its node, and the client of a broker


@dataclass(frozen=True)
class Baseline:
    """Times [s] count as those of faults do, unless they are said to count from the run's start."""

    origin: float  # from the run's start: when the times of faults begin to count
    end: float
    startups: list[float]  # when each client first connected, and first subscribed
    moments: list[list[Moment]]  # by source and the roles of the nodes
    roles: dict[str, str]  # by node
    slowest: dict[str, float]  # the highest latency of each table of operations


class Observer:
    """Listens to a run that has started."""

    def __init__(self, stage: Stage):
        self._random = random.Random(0)
        self._moments: dict[str, list[Moment]] = defaultdict(list)
        self._counts: dict[str, int] = defaultdict(int)
        self._startups: dict[tuple[str, str], float] = {}
        for source in (*SOURCES, *STARTUP_SOURCES):
            with contextlib.suppress(ValueError):  # no node has it
                listeners.listen(stage, source, partial(self._hear, source), "*")

    def _hear(self, source: str, trace: Any) -> None:
        client = getattr(trace, "client", "")
        if source in STARTUP_SOURCES:
            self._startups.setdefault((source, client), trace.time)
            return
        moment = Moment(trace.time, (trace.node, client) if client else (trace.node,))
        self._counts[source] += 1
        sample = self._moments[source]
        if len(sample) < MOST_MOMENTS:
            sample.append(moment)
        elif (place := self._random.randrange(self._counts[source])) < MOST_MOMENTS:
            sample[place] = moment

    def describe(self, tables: Tables, nodes: list[str], end: float) -> Baseline:
        """Return what the finished run did. @param end [s] from the run's start"""
        rows = pd.DataFrame({"point": 1, "node": nodes})
        roles = dict(zip(nodes, tables.of_nodes(rows, "role")))
        origin = find_origin(tables)
        kinds: dict[tuple[str, ...], list[Moment]] = defaultdict(list)
        for source, moments in {**self._moments, RECORDS: _list_records(tables)}.items():
            for time, involved in moments:
                known = tuple(node for node in involved if node in roles)
                kind = (source, *(roles[node] for node in known))
                if time >= origin:
                    kinds[kind].append(Moment(time - origin, known))
        return Baseline(
            origin,
            end - origin,
            sorted(time - origin for time in self._startups.values()),
            [sorted(kinds[kind]) for kind in sorted(kinds)],
            roles,
            {
                activity.name: float(tables.rows(activity)["latency_s"].max())
                for activity in tables.activities
            },
        )


def _list_records(tables: Tables) -> list[Moment]:
    moments = [
        Moment(time, (node,))
        for rows in (tables.pieces(RECORDS, ["node"], ["time_s"]) if RECORDS in tables else ())
        for node, time in zip(rows["node"], rows["time_s"])
    ]
    return moments[:: len(moments) // MOST_MOMENTS + 1]


def find_origin(tables: Tables) -> float:
    """Return when the times of faults begin to count in run 1 [s]: after a ledger's startup."""
    start = pd.DataFrame({"point": [1], "run": [1], "time": [0.0]})
    return abs(float(tables.of_load(start, "time").iloc[0]))
