# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The network and the times of the run without added faults, as its tables have them."""

from __future__ import annotations

from dataclasses import dataclass

import pandas as pd

from .._subjects.tables import Tables


@dataclass(frozen=True)
class Baseline:
    """What a search and its runs have to know before the first fault."""

    origin: float  # [s] from the run's start: when the times of faults begin to count
    end: float  # [s] as the times of faults count
    roles: dict[str, str]  # by node
    servers: dict[str, tuple[str, ...]]  # each node's broker and gateway peer, if it has any
    sections: dict[str, str]  # of the scenario, by role
    slowest: dict[str, float]  # [s] the highest latency of each table of operations
    nat_timeouts: list[float]  # [s] of the nodes' links


def describe(tables: Tables, nodes: list[str], end: float) -> Baseline:
    """Return the baseline of a finished run. @param end [s] from the run's start"""
    rows = pd.DataFrame({"point": 1, "node": nodes})
    origin = find_origin(tables)
    servers = zip(nodes, tables.of_nodes(rows, "broker"), tables.of_nodes(rows, "gateway"))
    return Baseline(
        origin,
        end - origin,
        dict(zip(nodes, tables.of_nodes(rows, "role"))),
        {node: tuple(filter(None, names)) for node, *names in servers},
        dict(zip(tables.nodes["role"], tables.nodes["section"])),
        {
            activity.name: float(tables.rows(activity)["latency_s"].max())
            for activity in tables.activities
        },
        sorted({float(timeout) for timeout in tables.nodes["nat_timeout_s"] if timeout > 0}),
    )


def find_origin(tables: Tables) -> float:
    """Return when the times of faults begin to count in run 1 [s]: after a ledger's startup."""
    start = pd.DataFrame({"point": [1], "run": [1], "time": [0.0]})
    return abs(float(tables.of_load(start, "time").iloc[0]))
