# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether a resource is saturated, and how much of a run's load remains in the long run."""

from __future__ import annotations

import math

from .._subjects import flows, load, periods
from .._subjects.flows import Flow
from .._subjects.subject import Tables, once

SATURATED = 0.99  # the utilization that counts as 1 under a regular load. Our choice.
Z_995 = 2.576  # the quantile of the normal distribution for `intervals.DECIDING`


def is_busy(tables: Tables, point: int) -> bool:
    """Return whether a resource is so busy at a point that a longer run may show overload."""
    return bool(load.list_saturated(tables, point))


@once
def is_disturbed(tables: Tables, point: int) -> bool:
    """Return whether faults may explain a queue, because no resource is saturated."""
    return bool((tables.faults["point"] == point).any()) and not is_busy(tables, point)


@once
def find_long_run_rate(tables: Tables, flow: Flow, point: int) -> float:
    """Return a flow's messages per second with the pauses of its senders; infinite if unknown."""
    senders = flows.senders(tables, flow, point)
    # An earlier release has only the interval, which gives an upper bound.
    rates = senders["count"] * senders["arrivals_per_s"].fillna(1 / senders["interval_s"])
    if len(rates) and rates.notna().all():
        return float(rates.sum())
    if periods.PROGRAM not in flows.patterns(tables, flow, point):
        return math.inf
    first = flows.operations(tables, flow, point).begins.min()
    end = periods.run_ends(tables).get((point, tables.runs[point][0]), math.inf)
    seconds = min(senders["duration_s"].max(), end - first) * len(tables.runs[point])
    return flows.count_messages(tables, flow, point) / seconds if seconds > 0 else math.inf


def find_long_run_share(tables: Tables, flow: Flow, point: int) -> float:
    """Return a flow's long-run rate over the rate at which it arrived, but at most 1."""
    runs = set(flows.operations(tables, flow, point).runs.tolist())
    times = [flows.period_of(tables, flow, point, run) for run in runs]
    expected = find_long_run_rate(tables, flow, point) * sum(
        time.last - time.first for time in times
    )
    share = expected / max(flows.count_messages(tables, flow, point) - len(runs), 1)
    return share if share < 1 else 1.0


@once
def find_saturated(tables: Tables, flow: Flow, point: int) -> load.Use | None:
    """Return the busiest resource if one run cannot tell its long-run utilization from 1.

    That matters only if the flow's senders do not slow down for it. With n random arrivals, the
    load of a run has a standard deviation of 1 / √n.
    """
    if not (uses := load.list_saturated(tables, point)):
        return None
    patterns = flows.patterns(tables, flow, point)
    count = flows.count_messages(tables, flow, point)
    if not count or not patterns & flows.OPEN_PATTERNS:
        return None
    lowest = load.FULL if flows.RANDOM in patterns else SATURATED
    least = max(1 - Z_995 / math.sqrt(count / len(tables.runs[point])), lowest)
    is_storm = flows.RANDOM not in patterns and find_long_run_share(tables, flow, point) < load.FULL
    return uses[0] if uses[0].busy >= least and not is_storm else None
