# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether a queue grows, or stays full and sheds work, and whether a resource is saturated.

All tests divide the time after the warm-up into batches. A queue stands if even its minimum in a
batch is high, as in CoDel (RFC 8289): bursts and blocks do not raise that minimum.
"""

from __future__ import annotations

import math
from typing import Iterator, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.frames import condensed, places
from .._base.quantities import ROUNDING, half_width
from .._subjects import flows, load, periods
from .._subjects.flows import Flow, Operations
from .._subjects.subject import Tables, once
from .intervals import BATCHES, PRINTED, Spread

# The rise from the first batch to the last that counts, as a share of the first. Without chance,
# any drift would be significant. Our choice.
SMALLEST_RISE = 0.1
# What random arrivals at 70 % load lose to a server with one waiting place (M/D/1/2: 16.4 %).
CHANCE_LOSS = 1 / 6
# A queue stands if its shortest wait is this many times the idle one, and within this factor of the
# median. Our choice.
STANDING = 2
SATURATED = 0.99  # the utilization that counts as 1 under a regular load. Our choice.
Z_995 = 2.576  # the quantile of the normal distribution for `intervals.DECIDING`
RESOURCES = ("cpu", "thread", "disk", "sending", "receiving", "trunk")  # kinds of load.csv
# The kinds whose work need not belong to an operation of a flow, as in a program's inbox.
SAMPLED_QUEUES = (*RESOURCES, "inbox", "unread", "gossip-cpu")

Numbers = NDArray[np.float64]


class Batches(NamedTuple):
    """The operations of a flow in one run, and the batches in which they are examined."""

    run: int
    operations: Operations  # in the order of their begins
    edges: Numbers  # [s]


class QueueGrowth(NamedTuple):
    """A queue of load.csv that grows."""

    name: str  # such as "the inbox of broker"
    growth: float  # [s/s]


def is_busy(tables: Tables, point: int) -> bool:
    """Return whether a resource is so busy at a point that a longer run may show overload."""
    uses = load.of_points(tables).get(point, [])
    return any(use.busy >= load.FULL and use.kind != "throttle" for use in uses)


@once
def is_disturbed(tables: Tables, point: int) -> bool:
    """Return whether faults may explain a queue, because no resource is saturated."""
    return bool((tables.faults["point"] == point).any()) and not is_busy(tables, point)


@once
def _divide(tables: Tables, flow: Flow, point: int) -> list[Batches]:
    """Return the batches of each run of a flow that is a load."""
    if flow.is_sequential(tables, point):
        return []
    every = flows.operations(tables, flow, point)
    every = every[every.order]
    found = []
    for (run,), in_run in places(every.runs).items():
        operations = every[in_run]
        period = flows.period_of(tables, flow, point, run)
        stretches = _avoid_faults(tables, point, run, operations, period.warm, period.last)
        begin, end = max(stretches, key=lambda stretch: stretch[1] - stretch[0])
        if end - begin > (period.last - period.warm) / BATCHES:
            operations = operations.where(operations.begins <= end)
            found.append(Batches(run, operations, np.linspace(begin, end, BATCHES + 1)))
    return found


def _avoid_faults(
    tables: Tables, point: int, run: int, operations: Operations, begin: float, end: float
) -> Iterator[tuple[float, float]]:
    """Yield the parts of a time [s] that lie between the operations that faults have met.

    What waits for a node that is down, or is lost with it, is no overload. A fault counts until
    operations get answers again, and one without an end until the last that got none.
    """
    if is_disturbed(tables, point):
        faults = tables.faults[(tables.faults["point"] == point) & (tables.faults["run"] == run)]
        is_unanswered = operations.is_pending | np.isinf(operations.latencies)
        latest = operations.begins[is_unanswered].max(initial=0.0)
        ends = faults["end_s"].fillna(faults["begin_s"].clip(lower=latest))
        for first, last in sorted(zip(faults["begin_s"], ends)):
            is_later = ~is_unanswered & (operations.begins >= last)
            last = operations.begins[is_later].min(initial=math.inf)
            is_met = (operations.begins <= last) & (operations.ends >= first)
            yield begin, min(end, operations.begins[is_met].min(initial=first))
            begin = max(begin, operations.ends[is_met].max(initial=last))
    yield begin, end


def _find_minima(times: Numbers, values: Numbers, edges: Numbers) -> Numbers | None:
    """Return the minimum of each batch along the last axis; None if a batch has no value."""
    firsts = np.searchsorted(times, edges[:-1])
    if np.diff(firsts, append=len(times)).min() <= 0:
        return None
    return np.minimum.reduceat(values, firsts, axis=-1)


def _rises_steadily(levels: Numbers) -> bool:
    """Return whether Student's t test finds that some levels rise from batch to batch."""
    rises = np.diff(levels)
    return bool(rises.mean() > half_width(rises.tolist()))


@once
def growth_of(tables: Tables, flow: Flow, point: int) -> float:
    """Return by how much a flow's work in progress grows [s/s], or 0 if chance explains that."""
    minima = []
    lengths = []
    for _, operations, edges in _divide(tables, flow, point):
        if (of_run := _find_minima(*_work_in_progress(operations), edges)) is not None:
            minima.append(of_run)
            lengths.append(edges[1] - edges[0])
    if not minima:
        return 0.0
    backlogs, waits = np.mean(minima, axis=0)
    if waits[-1] <= (1 + SMALLEST_RISE) * waits[0]:  # as when a block fills, or the rate rises
        return 0.0
    if np.median(np.diff(waits)) <= 0:  # one step, as when the last block waits for its timeout
        return 0.0
    for levels in (backlogs, waits):
        if _rises_steadily(levels):
            return float(np.diff(levels).mean() / np.mean(lengths))
    return 0.0


def _work_in_progress(operations: Operations) -> tuple[Numbers, Numbers]:
    """Return when each operation of a run began, and two rows with the work that it found [s].

    The first is arrivals minus departures, divided by the rate of departures (Little's law). The
    second is the time until the earlier operations had ended, which also shows the queue of one
    slow sender among many. If some never ended, the first stands in for it.
    """
    is_work = np.isfinite(operations.latencies) | operations.is_timed_out  # a lost one is none
    begins, ends = operations.begins[is_work], operations.ends[is_work]
    if not len(begins):
        return begins, np.empty((2, 0))
    departures = np.searchsorted(np.sort(ends), begins)
    backlogs = (np.arange(len(begins)) - departures) * np.ptp(begins) / max(departures[-1], 1)
    waits = backlogs
    if np.isfinite(ends).all():
        latest_ends = np.maximum.accumulate(np.concatenate([begins[:1], ends[:-1]]))
        waits = np.maximum(latest_ends - begins, 0.0)
    return begins, np.array([backlogs, waits])


def find_sampled_growth(tables: Tables, flow: Flow | None, point: int) -> QueueGrowth | None:
    """Return the queue of load.csv that grows fastest while a flow is sent, if any grows.

    Samples show that a queue has not emptied only if its wait exceeds the time between them.

    @param flow None: during the load of a point that has no flow, such as one without subscribers
    """
    rows = _find_long_queues(tables)
    rows = rows[rows["point"] == point]
    if rows.empty:
        return None
    if flow:
        batches = {run: edges for run, _, edges in _divide(tables, flow, point)}
    else:
        batches = _divide_load(tables, point)
    if is_disturbed(tables, point):  # no operation tells when a fault's backlog has left the queue
        first = tables.faults.loc[tables.faults["point"] == point, "begin_s"].min()
        batches = {run: edges for run, edges in batches.items() if edges[-1] <= first}
    found = []
    for (kind, _), of_queue in rows.groupby(["kind", "role"]) if batches else ():
        minima = []
        for run, edges in batches.items():
            samples = of_queue[(of_queue["run"] == run) & (of_queue["time_s"] <= edges[-1])]
            times, waits = samples[["time_s", "wait_s"]].to_numpy(dtype=float).T
            levels = _find_minima(times, waits, edges)
            minima.append(np.zeros(BATCHES) if levels is None else levels)
        means = np.mean(minima, axis=0)
        spacing = (of_queue["time_s"] - of_queue["begin_s"]).median()
        if means[-1] > max(spacing, (1 + SMALLEST_RISE) * means[0]) and _rises_steadily(means):
            length = np.mean([edges[1] - edges[0] for edges in batches.values()])
            node = of_queue.loc[of_queue["wait_s"].idxmax(), "queue"]
            growth = float(np.diff(means).mean() / length)
            found.append(QueueGrowth(load.NAMES[kind].format(node), growth))
    return max(found, key=lambda queue: queue.growth) if found else None


def _divide_load(tables: Tables, point: int) -> dict[int, Numbers]:
    """Return the edges of the batches [s] in each run's last period, which follows the warm-up."""
    nodes = tables.nodes[tables.nodes["point"] == point]
    warm_ups = nodes["warm_up_s"].fillna(periods.WARM_UP * nodes["duration_s"])
    length = (nodes["duration_s"] - warm_ups).max()
    if not length > 0:
        return {}
    rows = load.with_increments(tables.load[tables.load["point"] == point])
    begins = rows.groupby("run")["since_s"].max().to_dict()
    return {run: np.linspace(begin, begin + length, BATCHES + 1) for run, begin in begins.items()}


@once
def _find_long_queues(tables: Tables) -> pd.DataFrame:
    """Return the samples of the queues whose wait ever exceeded the time between two samples."""
    rows = tables.load[tables.load["kind"].isin(SAMPLED_QUEUES)]
    is_long = rows["wait_s"] > rows["time_s"] - rows["begin_s"]
    queues = [rows["point"], rows["kind"], rows["role"]]
    return rows[is_long.groupby(queues).transform("any").astype(bool)]


def find_excess_demand(tables: Tables, flow: Flow, point: int) -> QueueGrowth | None:
    """Return a resource whose busy time exceeds the duration of a flow by more than chance.

    This is the utilization law. It needs fewer operations than a trend does: with n arrivals from
    the rarest group of senders, the load has a standard deviation of 1 / √n.
    """
    duration, arrivals = _measure_load(tables, flow, point)
    parts = _divide(tables, flow, point)
    if not arrivals * len(parts) > 0:
        return None
    least = (1 + Z_995 / math.sqrt(arrivals * len(parts))) * duration * len(parts)  # [s]
    operations = flows.operations(tables, flow, point)
    successes = operations.where(operations.is_good)
    spans = condensed(
        {"run": successes.runs}, begin=(np.fmin, successes.begins), end=(np.fmax, successes.ends)
    )
    spans = spans.groupby("run").agg({"begin": "min", "end": "max"})
    if (spans["end"] - spans["begin"]).sum() <= least:
        return None
    rows = tables.load[(tables.load["point"] == point) & tables.load["kind"].isin(RESOURCES)]
    rows = load.with_increments(rows).join(spans, on="run")
    # After the load, only a resource that is fully busy is working off a queue.
    is_full = rows["added"] >= load.FULL * (rows["time_s"] - rows["begin_s"])
    ends = rows["end"].where(is_full, rows["begin"] + duration)
    overlaps = ends.clip(upper=rows["time_s"]) - rows["begin"].clip(lower=rows["begin_s"])
    rows = rows.assign(added=rows["added"].clip(upper=overlaps))[overlaps > 0]
    totals = rows.groupby(["kind", "role"]).agg({"added": "sum", "top_node": "last"})
    if not totals["added"].max() > least:
        return None
    (kind, _), busy, node = next(totals.nlargest(1, "added").itertuples(name=None))
    return QueueGrowth(load.NAMES[kind].format(node), busy / (duration * len(parts)) - 1)


def _measure_load(tables: Tables, flow: Flow, point: int) -> tuple[float, float]:
    """Return a flow's duration [s] and the arrivals of the rarest senders, for one run.

    They are NaN if the senders wait for answers.
    """
    if not flows.round_of(tables, flow, point):
        duration, _ = periods.load_of(tables, point, flow.activity.senders(tables, flow.group))
        nodes = tables.nodes[tables.nodes["point"] == point]
        return duration, (nodes["count"] * duration / nodes["cycle_s"]).min()
    if not (rates := flows.offered_rates(tables, flow, point)):
        return math.nan, math.nan
    arrivals = flows.count_messages(tables, flow, point) / len(rates)
    times = {run: flows.period_of(tables, flow, point, run) for run in rates}
    # Clients that fall behind their rate send for longer.
    durations = [max(arrivals / rates[run], time.last - time.first) for run, time in times.items()]
    return float(np.mean(durations)), arrivals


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
def shedding_of(tables: Tables, flow: Flow, point: int) -> float:
    """Return the share of a flow that a queue sheds while it stays full, or else 0.

    It sheds in each batch until the end, and in two at least. Random arrivals also overflow a short
    queue now and then. So either its operations all wait long, or it drops more than chance would.
    """
    if not (parts := _divide(tables, flow, point)):
        return 0.0
    operations = flows.operations(tables, flow, point)
    is_shed = operations.is_dropped | operations.is_timed_out
    if not is_shed.any():
        return 0.0
    batches = _number_batches(operations, parts)
    is_counted = ~operations.is_pending
    if flow.activity.subscriber:  # each has a queue of its own
        names = tables.rows(flow.activity)[flow.activity.subscriber].iloc[operations.positions]
        is_counted &= (names == names[is_shed].mode().iloc[0]).to_numpy()
    shedding_batches = set(batches[is_shed & is_counted])
    first = BATCHES  # of the unbroken series at the end
    while first > 0 and first - 1 in shedding_batches:
        first -= 1
    if first > BATCHES - 2:
        return 0.0
    shedding = operations[is_counted & (batches >= first)]
    is_answered = is_counted & np.isfinite(operations.latencies)
    last_latencies = operations.latencies[is_answered & (batches >= BATCHES - 2)]
    if len(last_latencies):
        idle = operations.latencies[is_answered].min()
        floor = max(STANDING * idle, np.median(last_latencies) / STANDING)
        drops = Spread(shedding.is_dropped.mean(), trials=len(shedding)).interval(PRINTED)
        is_full = last_latencies.min() > floor or drops.low > CHANCE_LOSS
    else:  # the wait has outgrown the timeout, or the rest of the run
        is_full = is_answered.any() or is_busy(tables, point)
    return _share_since_first_shed(shedding) if is_full else 0.0


def _share_since_first_shed(operations: Operations) -> float:
    """Return the share that is shed, without the time in which each run's queue still filled."""
    is_shed = operations.is_dropped | operations.is_timed_out
    count = 0
    for in_run in places(operations.runs).values():
        begins = operations.begins[in_run]
        count += int((begins >= begins[is_shed[in_run]].min(initial=math.inf)).sum())
    return int(is_shed.sum()) / count


def _number_batches(operations: Operations, parts: list[Batches]) -> NDArray[np.int64]:
    """Return the batch of each operation, from 0; -1 if it is in none."""
    numbers = np.full(len(operations), -1)
    for run, _, edges in parts:
        is_within = (operations.runs == run) & (operations.begins <= edges[-1])
        numbers[is_within] = np.searchsorted(edges[:-1], operations.begins[is_within], "right") - 1
    return numbers


@once
def find_saturated(tables: Tables, flow: Flow, point: int) -> load.Use | None:
    """Return the busiest resource if one run cannot tell its utilization from 1.

    That matters only if the flow's senders do not slow down for it. With n random arrivals, the
    load of a run has a standard deviation of 1 / √n.
    """
    uses = load.of_points(tables).get(point, [])
    if not is_busy(tables, point):
        return None
    patterns = flows.patterns(tables, flow, point)
    count = flows.count_messages(tables, flow, point)
    if not count or not patterns & flows.OPEN_PATTERNS:
        return None
    lowest = load.FULL if flows.RANDOM in patterns else SATURATED
    least = max(1 - Z_995 / math.sqrt(count / len(tables.runs[point])), lowest)
    return next((use for use in uses if use.busy >= least and use.kind != "throttle"), None)
