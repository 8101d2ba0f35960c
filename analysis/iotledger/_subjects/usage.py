# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the rows of resources.csv tell: the utilization, the traffic and the energy of each role."""

from __future__ import annotations

from typing import Iterator

import numpy as np
import pandas as pd

from .._base.frames import selected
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
    """Return the rows of resources.csv, except for times when the run only waited for a timeout."""
    return selected(samples, samples["measured_s"] > 0)


def of_hosts(samples: pd.DataFrame) -> Iterator[Quantity]:
    """Yield the CPU utilization and the memory of the hosts of each role."""
    for (point, role), of_role in samples.groupby(["point", "role"]):
        yield Quantity(point, f"{role}.cpu", of_role["cpu_util"], of_role)
        yield Quantity(point, f"{role}.memory", of_role["memory_bytes"], of_role)


def of_energy(samples: pd.DataFrame) -> Iterator[Quantity]:
    """The joules of a node of each role in a whole run, and its mean power.

    @param samples all of each node
    """
    columns = [column for _, column in JOULES]
    known = samples.dropna(subset=columns, how="all")
    if known.empty:
        return
    groups = known.groupby(["point", "run", "node", "role"], sort=False)
    used = groups[columns].sum(min_count=1).assign(length=groups["measured_s"].sum()).reset_index()
    for (point, role), nodes in used.groupby(["point", "role"]):
        for part, column in JOULES:
            yield Quantity(point, f"energy.{role}{part}", nodes[column], nodes)
        power = nodes["energy_j"] / nodes["length"]
        yield Quantity(point, f"energy.{role}.power", power, nodes)


def of_nodes(samples: pd.DataFrame, workload: pd.DataFrame) -> Iterator[Quantity]:
    """Yield what the nodes and programs of each role used while a workload lasted.

    @param samples all of each node
    @param workload its `begin` and `end` [s] by point and run
    """
    for (point, role), nodes in _usage_of(samples, workload).groupby(["point", "role"]):
        if role in PROGRAMS:
            yield Quantity(point, f"{role}.cpu_time", nodes["cpu_time"], nodes)
            continue
        yield Quantity(point, f"{role}.cpu", nodes["cpu"], nodes)
        yield Quantity(point, f"{role}.cpu_time", nodes["cpu_time"], nodes)
        yield Quantity(point, f"{role}.memory", nodes["memory"], nodes)
        for name, _ in TOTALS:
            yield Quantity(point, f"{role}.{name}", nodes[name], nodes)


def _usage_of(samples: pd.DataFrame, workload: pd.DataFrame) -> pd.DataFrame:
    """Return a row with what each node and program used in each run's workload.

    The columns are `point`, `run`, `node`, `role`, `cpu`, `cpu_time`, `memory` and those of TOTALS.
    """
    rows = samples.merge(workload.reset_index(), on=["point", "run"])
    begins = np.maximum(rows["begin_s"], rows["begin"])
    rows["weight"] = np.minimum(rows["time_s"], rows["end"]) - begins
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
