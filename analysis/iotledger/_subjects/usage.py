# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the rows of resources.csv tell: the utilization, the traffic and the energy of each role."""

from __future__ import annotations

from typing import Iterator

import numpy as np
import pandas as pd

from .._base.frames import extended, selected
from .._base.quantities import Quantity

# Resources: what counts in total, and roles that are no nodes, as they run on another's.
TOTALS = (
    ("received", "rx_bytes"),
    ("sent", "tx_bytes"),
    ("written", "disk_write_bytes"),
    ("read", "disk_read_bytes"),
)
PROGRAMS = ("chaincode", "couchdb")
# Joules: what follows the name of a quantity for the whole and for each part, and the column.
JOULES = (
    ("", "energy_j"),
    (".idle", "idle_j"),
    (".busy", "busy_j"),
    (".radio", "radio_j"),
    (".sleep", "sleep_j"),
    (".wake", "wake_j"),
)


def measured(samples: pd.DataFrame) -> pd.DataFrame:
    """The rows of resources.csv that count: not those of a time in which the run only waited for a
    timeout.

    Earlier releases wrote no `measured_s`, and measured all the time.
    """
    lengths = samples["measured_s"].fillna(samples["time_s"] - samples["begin_s"])
    return selected(extended(samples, measured_s=lengths), lengths > 0)


def of_hosts(samples: pd.DataFrame) -> Iterator[Quantity]:
    """How much of the hosts of each role was in use, and of what memory."""
    for (point, role), own in samples.groupby(["point", "role"]):
        yield Quantity(point, f"{role}.cpu", "1", own["cpu_util"], own)
        yield Quantity(point, f"{role}.memory", "B", own["memory_bytes"], own)


def of_energy(samples: pd.DataFrame) -> Iterator[Quantity]:
    """The joules of a node of each role in a whole run, and its mean power.

    @param samples all of each node
    """
    columns = [column for _, column in JOULES]
    groups = samples.dropna(subset=columns, how="all").groupby(
        ["point", "run", "node", "role"], sort=False
    )
    used = groups[columns].sum(min_count=1).assign(length=groups["measured_s"].sum()).reset_index()
    for (point, role), nodes in used.groupby(["point", "role"]):
        for part, column in JOULES:
            yield Quantity(point, f"energy.{role}{part}", "J", nodes[column], nodes)
        yield Quantity(
            point, f"energy.{role}.power", "W", nodes["energy_j"] / nodes["length"], nodes
        )


def of_nodes(samples: pd.DataFrame, workload: pd.DataFrame) -> Iterator[Quantity]:
    """What the nodes and programs of each role used while a workload lasted.
    @param samples all of each node
    @param workload its `begin` and `end` [s] by point and run
    """
    for (point, role), nodes in _usage_of(samples, workload).groupby(["point", "role"]):
        if role in PROGRAMS:
            yield Quantity(point, f"{role}.cpu_time", "s", nodes["cpu_time"], nodes)
            continue
        yield Quantity(point, f"{role}.cpu", "1", nodes["cpu"], nodes)
        yield Quantity(point, f"{role}.cpu_time", "s", nodes["cpu_time"], nodes)
        yield Quantity(point, f"{role}.memory", "B", nodes["memory"], nodes)
        for name, _ in TOTALS:
            yield Quantity(point, f"{role}.{name}", "B", nodes[name], nodes)


def _usage_of(samples: pd.DataFrame, workload: pd.DataFrame) -> pd.DataFrame:
    """What each node and program used in each run's workload: a row with the columns `point`,
    `run`, `node`, `role`, `cpu`, `cpu_time`, `memory` and those of TOTALS."""
    rows = samples.merge(workload.reset_index(), on=["point", "run"])
    rows["weight"] = np.minimum(rows["time_s"], rows["end"]) - np.maximum(
        rows["begin_s"], rows["begin"]
    )
    rows = rows[rows["weight"] > 0]
    rows = rows.assign(
        cpu=rows["cpu_util"] * rows["weight"], memory=rows["memory_bytes"] * rows["weight"]
    )
    groups = rows.groupby(["point", "run", "node", "role"], sort=True)
    weight = groups["weight"].sum()
    usage = pd.DataFrame(
        {
            "cpu": groups["cpu"].sum() / weight,
            "cpu_time": groups["process_cpu_s"].sum(min_count=1),
            "memory": groups["memory"].sum() / weight,
            **{name: groups[column].sum() for name, column in TOTALS},
        }
    )
    return usage.reset_index()
