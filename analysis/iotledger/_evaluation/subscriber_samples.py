# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The values of a flow that is limited to some subscribers. The summary has no rows for it."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from .._base.definitions import LATENCY, THROUGHPUT
from .._store import whole
from .._store.measures import of_ends
from .._subjects import balance, flows, telemetry
from .._subjects.flows import Flow
from .._subjects.subject import Tables, once
from .._subjects.subscribers import Subscribers
from .samples import Sample

COLUMNS = ["point", "run", "count", "failed"]  # `failed` is a part of `count`


class Losses:
    """The losses of some publishers, in all and for each subscriber."""

    def __init__(self, counts: NDArray[np.int64], subscribers: Subscribers):
        """@param counts rows with the COLUMNS @param subscribers of the same rows"""
        self._counts = counts
        self.subscribers = subscribers

    def to(self, name: str) -> dict[int, Sample]:
        """Return the loss of a subscriber or a group by point; without a name, that of all."""
        counts = self._counts[self.subscribers.select(name)] if name else self._counts
        points, runs, ended, failed = counts.T
        samples = {}
        for point in np.unique(points):
            is_of_point = points == point
            run_numbers, run_indices = np.unique(runs[is_of_point], return_inverse=True)
            totals = np.bincount(run_indices, weights=ended[is_of_point]).astype(float)
            shares = np.bincount(run_indices, weights=failed[is_of_point]) / totals
            samples[int(point)] = Sample(shares, run_numbers, weights=totals)
        return samples


@once
def losses_of(tables: Tables, group: str) -> Losses:
    """Return the losses of a group of the message balance."""
    counts = balance.count_by_subscriber(tables, group)
    return Losses(counts[COLUMNS].to_numpy(dtype=np.int64), Subscribers.from_rows(tables, counts))


@once
def losses_by_entry(tables: Tables, is_steady: bool) -> dict[str, Losses]:
    """Return the losses of each entry of `traffic.publishers`, if there are several."""
    counts = telemetry.count_by_entry(tables, is_steady)
    numbers = counts[COLUMNS].to_numpy(dtype=np.int64)
    subscribers = Subscribers.from_rows(tables, counts)
    return {
        str(entry): Losses(numbers[positions], subscribers.take(positions))
        for entry, positions in counts.groupby("entry").indices.items()
    }


@once
def of_balance(tables: Tables, flow: Flow) -> dict[int, Sample]:
    """Return the loss of a flow by point, if the message balance has it."""
    return losses_of(tables, flow.balance_group).to(flow.to)


@once
def of_rows(tables: Tables, flow: Flow, quantity: str, point: int) -> Sample | None:
    """Return the latency, the throughput or else the success rate; None without values."""
    if quantity == THROUGHPUT:
        return _throughput(tables, flow, point)
    operations = flows.operations(tables, flow, point)
    if quantity == LATENCY:
        values, is_counted = operations.latencies, operations.is_good
    else:
        values, is_counted = operations.is_good.astype(float), ~operations.is_pending
    moments = None
    if flow.activity.name in tables.shares:
        to_all = flow._replace(to="")
        names = frozenset({flow.to, *flows.find_subscribers(tables, to_all, "")})
        moments = _measure_all_rows(tables, to_all, names).get((point, f"{flow.to}.{quantity}"))
    if not moments and not is_counted.any():
        return None
    return Sample(values[is_counted], operations.runs[is_counted], moments)


def _throughput(tables: Tables, flow: Flow, point: int) -> Sample | None:
    """Divide by the time of the whole flow, so that the groups' throughputs add up to its own."""
    ends = of_rows(tables, flow, flow.activity.ratio, point)
    if not ends:
        return None
    rates = {
        run: sample.size * sample.statistic("mean") / length
        for run, sample in ends.by_run.items()
        if (length := flows.period_of(tables, flow, point, run).length)
    }
    return Sample(np.array(list(rates.values())), np.array(list(rates))) if rates else None


@once
def _measure_all_rows(
    tables: Tables, flow: Flow, names: frozenset[str]
) -> dict[tuple[int, str], whole.Moments]:
    """Read a sampled table again, once for all these subscribers."""
    found: dict[tuple[int, str], whole.Moments] = {}
    for piece in tables.all_rows(flow.activity):
        rows = flows.select(tables, flow, piece)
        subscribers = Subscribers.from_rows(tables, rows, flow.activity.subscriber)
        for name in names:
            received = rows.iloc[subscribers.select(name)]
            whole.measure(found, of_ends(received, name, flow.activity.ratio))
    return found
