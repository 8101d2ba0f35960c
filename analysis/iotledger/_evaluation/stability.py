# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether a resource is saturated, and how much of a run's load remains in the long run."""

from __future__ import annotations

import math

import numpy as np

from .._base.frames import places
from .._base.quantities import ROUNDING
from .._subjects import balance, flows, load, periods
from .._subjects.flows import Flow
from .._subjects.subject import Tables, once
from .intervals import BATCHES

SATURATED = 0.99  # the utilization that counts as 1 under a regular load. Our choice.
Z_995 = 2.576  # the quantile of the normal distribution for `intervals.DECIDING`

Spans = dict[int, tuple[float, float]]  # a time of each run [s]


def is_busy(tables: Tables, point: int) -> bool:
    """Return whether a resource is so busy at a point that a longer run may show overload."""
    return bool(load.list_saturated(tables, point))


@once
def is_disturbed(tables: Tables, point: int) -> bool:
    """Return whether faults may explain a queue, because no resource is saturated."""
    return bool((tables.faults["point"] == point).any()) and not is_busy(tables, point)


def is_sustained(tables: Tables, flow: Flow, point: int) -> bool:
    """Return whether a flow keeps arriving at a rate: it is no closed loop, ramp or recording."""
    others = flows.patterns(tables, flow, point) & {flows.CLOSED, flows.CHANGING, flows.RECORDED}
    return not others and len(flows.operations(tables, flow, point)) > 0


@once
def find_long_run_rate(tables: Tables, flow: Flow, point: int) -> float:
    """Return a flow's messages per second with the pauses of its senders; infinite if unknown."""
    if flows.round_of(tables, flow, point):
        return max(flows.offered_rates(tables, flow, point).values(), default=math.inf)
    senders = flows.senders(tables, flow, point)
    # Where the rate is unknown, the interval gives an upper bound.
    rates = senders["count"] * senders["arrival_rate"].fillna(1 / senders["interval_s"])
    if len(rates) and rates.notna().all():
        return float(rates.sum())
    if periods.PROGRAM not in flows.patterns(tables, flow, point):
        return math.inf
    first = flows.operations(tables, flow, point).begins.min()
    end = periods.run_ends(tables).get((point, tables.runs[point][0]), math.inf)
    seconds = float(min(senders["duration_s"].max(), end - first)) * len(tables.runs[point])
    sent = flows.count_messages(tables, flow, point)
    sent += balance.count_unrouted(tables, point, flow.group)  # the flow has no row for these
    return sent / seconds if seconds > 0 else math.inf


def measure_load(tables: Tables, point: int, spans: Spans) -> tuple[float, float]:
    """Return the long-run rate of all sustained flows [1/s], and their messages in some times.

    A storm that was sent at one instant before those times counts as a whole.
    """
    rate = meanwhile = total = 0.0
    for flow in [flow for flow in flows.of(tables) if is_sustained(tables, flow, point)]:
        every = flows.operations(tables, flow, point)
        count = flows.count_messages(tables, flow, point)
        rate += find_long_run_rate(tables, flow, point)
        total += count
        for run, (begin, end) in spans.items():
            is_within = (every.runs == run) & (begin < every.begins) & (every.begins <= end)
            meanwhile += count * is_within.mean()
    return rate or math.inf, meanwhile or total or math.inf


def has_emptied(tables: Tables, flow: Flow, point: int) -> bool:
    """Return whether each run shows that a flow's queues did not grow, which no trend test can.

    Some operation of its second half then was as fast as the median of its first half.
    """
    operations = flows.operations(tables, flow, point)
    for in_run in places(operations.runs).values():
        order = np.argsort(operations.begins[in_run])
        first, second = np.array_split(operations.latencies[in_run][order], 2)
        if len(second) < BATCHES or second.min() > np.median(first) * (1 + ROUNDING):
            return False
    return len(operations) > 0


@once
def find_saturated(tables: Tables, flow: Flow, point: int) -> load.Use | None:
    """Return the busiest resource if one run cannot tell its long-run utilization from 1.

    That matters only if the flow's senders do not slow down for it. With n random arrivals, the
    load of a run has a standard deviation of 1 / √n.
    """
    if not (uses := load.list_saturated(tables, point)):
        return None
    patterns = flows.patterns(tables, flow, point)
    count = flows.count_messages(tables, flow, point) / len(tables.runs[point])
    if not count or not patterns & flows.OPEN_PATTERNS:
        return None
    lowest = load.FULL if flows.RANDOM in patterns else SATURATED
    least = max(1 - Z_995 / math.sqrt(count), lowest)
    span = flows.period_of(tables, flow, point, flows.operations(tables, flow, point).runs[0])
    expected = find_long_run_rate(tables, flow, point) * (span.last - span.first)
    is_storm = flows.RANDOM not in patterns and expected < load.FULL * (count - 1)
    is_storm = is_storm and not flows.round_of(tables, flow, point)
    return uses[0] if uses[0].busy >= least and not is_storm else None
