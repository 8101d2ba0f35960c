# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""waits.csv: how long work spent in each queue, and the key that relieves it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Sequence

import numpy as np
import pandas as pd

from . import flows
from .subject import Subject, Tables

# The stays in one queue that count for an operation at most: a request and its answer, or a chain
# of tasks on a CPU. Further arrivals are parallel, as in a broadcast, or unrelated. Our choice.
MOST_STAYS, MOST_TASKS = 2, 10


class Waits(Subject):
    """The totals of all queues in each period."""

    name = "waits"


@dataclass(frozen=True)
class Wait:
    """The queues of one kind, role and key under steady load."""

    kind: str
    role: str
    key: str
    node: str  # at which work spent most time
    nodes: int
    mean: float  # [s] of an arrival's wait and service
    share: float  # of the mean latency
    queueing_share: float  # the same without the service


def of_flows(tables: Tables, point: int, measured: Sequence[flows.Flow]) -> list[Wait]:
    """Return the queues of a point, the largest share first. Old results have none.

    An operation spends the time of one arrival in a queue, or that of several if each node has
    more arrivals than there are operations. So parallel work, as on all peers, counts once.
    """
    rows = tables.waits[(tables.waits["point"] == point) & (tables.waits["arrivals"] > 0)]
    if rows.empty:
        return []
    period = ["run", "begin_s", "time_s"]
    periods = _count_operations(tables, point, measured, rows[period].drop_duplicates())
    rows = rows.merge(periods[periods["latency_s"] > 0], on=period)
    rows = rows.assign(spent=rows["waited_s"] + rows["served_s"])
    stays = rows["arrivals"] / (rows["nodes"] * rows["operations"])
    most = np.where(rows["kind"] == "cpu", MOST_TASKS, MOST_STAYS)
    rows["visits"] = rows["arrivals"] / np.clip(stays, 1, most)
    queue = ["kind", "role", "key"]
    of_partitions = rows.groupby([*queue, *period])[["visits", "nodes"]].transform("sum")
    weights = rows["operations"] / of_partitions["visits"] / periods["latency_s"].sum()
    rows = rows.assign(
        share=rows["spent"] * weights,
        queueing=rows["waited_s"] * weights,
        nodes=of_partitions["nodes"],
    )
    sums = dict.fromkeys(("spent", "arrivals", "share", "queueing"), "sum")
    totals = rows.sort_values("spent").groupby(queue).agg({"node": "last", "nodes": "max", **sums})
    return [
        Wait(kind, role, key, node, int(nodes), spent / arrivals, share, queueing)
        for (kind, role, key), node, nodes, spent, arrivals, share, queueing in totals.sort_values(
            "share", ascending=False
        ).itertuples(name=None)
    ]


def _count_operations(
    tables: Tables, point: int, measured: Sequence[flows.Flow], periods: pd.DataFrame
) -> pd.DataFrame:
    """Add the `operations` that began in each period and were not lost, and their `latency_s`.

    A period that lies mostly in a flow's warm-up has none of that flow.
    """
    totals = np.zeros((len(periods), 2))
    for flow in measured:
        operations = flows.operations(tables, flow, point)
        sampled = tables.shares.get(flow.activity.name, 1.0)
        for total, (run, begin, end) in zip(totals, periods.to_numpy()):
            is_within = (operations.begins >= begin) & (operations.begins < end)
            counted = is_within & (operations.runs == run) & np.isfinite(operations.latencies)
            if 2 * operations.is_steady[counted].sum() >= counted.sum():
                total += np.array([counted.sum(), operations.latencies[counted].sum()]) / sampled
    return periods.assign(operations=totals[:, 0], latency_s=totals[:, 1])
