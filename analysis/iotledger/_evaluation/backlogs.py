# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The recorded arrivals and departures of a point, as a balance for each flow and each queue."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Iterator

import numpy as np
import pandas as pd

from .._base.frames import label_rows, places
from .._subjects import flows, load, periods
from .._subjects.flows import Flow, Operations
from .._subjects.subject import Tables, once
from . import stability
from .flow_balance import Balance, Curve
from .intervals import BATCHES
from .stability import Z_995

# What random arrivals at 70 % load lose to a server with one waiting place (M/D/1/2: 16.4 %), as a
# share of what it serves.
CHANCE_LOSS = 1 / 5
# A queue stands if its shortest wait is this many times the idle one, and within this factor of the
# median. Our choice.
STANDING = 2
PAUSE = 5  # mean gaps between arrivals. Of the gaps of a Poisson process, 0.7 % are longer.
RESOURCES = ("cpu", "thread", "disk", "sending", "receiving", "trunk")  # kinds of load.csv
# The kinds whose work need not belong to an operation of a flow, as in a program's inbox.
SAMPLED_QUEUES = (*RESOURCES, "gossip-cpu", "inbox", "unread", "throttle")


@dataclass(frozen=True)
class _Stretch:
    """The time in which a load is examined in one run [s]."""

    run: int
    begin: float
    end: float


@once
def weigh_flow(tables: Tables, flow: Flow, point: int) -> Balance | None:
    """Return the balance of a flow if it is overloaded, or else that of a sender or subscriber."""
    if not is_sustained(tables, flow, point):
        return None
    every = flows.operations(tables, flow, point)
    is_periodic = flows.patterns(tables, flow, point) == {flows.PERIODIC}
    for operations, long_run, nodes in _list_parts(tables, flow, point, every):
        stretches = _find_stretches(tables, flow, point)
        count = max(flows.count_messages(tables, flow, point) * len(operations) / len(every), 1)
        # The maximum of m standard normal variables is about √(2 ln m).
        chance = math.sqrt((1 + 2 * math.log(nodes)) / count)
        if is_periodic and nodes == 1:
            chance = 1 / count
        if not _stands(operations, stretches, stability.is_busy(tables, point)):
            operations = operations.where(~operations.is_timed_out & ~operations.is_pending)
            if operations.is_dropped.any():
                chance = max(chance, CHANCE_LOSS)
        # After the load, a queue may be served faster. During it, too few blocks may have left.
        for is_cut in (True, False):
            curves = [_follow(operations, stretch, is_cut) for stretch in stretches]
            if (balance := Balance.from_curves(curves, long_run, chance)).is_overloaded:
                return balance
    return None


def is_growing(tables: Tables, flow: Flow, point: int) -> bool:
    """Return whether the wait of a flow's operations keeps growing."""
    balance = weigh_flow(tables, flow, point)
    return bool(balance and balance.growth)


def is_sustained(tables: Tables, flow: Flow, point: int) -> bool:
    """Return whether a flow keeps arriving at a rate: it is no closed loop, ramp or recording."""
    others = {flows.CLOSED, flows.CHANGING, flows.RECORDED}
    has_operations = len(flows.operations(tables, flow, point)) > 0
    return has_operations and others.isdisjoint(flows.patterns(tables, flow, point))


def _list_parts(
    tables: Tables, flow: Flow, point: int, every: Operations
) -> Iterator[tuple[Operations, float, int]]:
    """Yield a flow, and then the operations of the sender and the subscriber that wait longest.

    Each comes with its long-run rate [1/s], and with the number of nodes that it was chosen from.
    """
    copies = len(every) / flows.count_messages(tables, flow, point)
    long_run = stability.find_long_run_rate(tables, flow, point) * copies
    yield every, long_run, 1
    activity = flow.activity
    sender = activity.sender or activity.whom
    is_late = every.is_dropped | every.is_timed_out
    waits = np.where(np.isfinite(every.latencies), every.latencies, is_late * np.ptp(every.begins))
    for column in filter(None, (sender, activity.subscriber)):
        names = tables.rows(activity)[column].iloc[every.positions]
        nodes = label_rows(names)
        totals = np.bincount(nodes, waits)
        is_worst = nodes == totals.argmax()
        if 2 * BATCHES <= is_worst.sum() < len(every):
            row = pd.DataFrame({"point": [point], "node": [names.iloc[is_worst.argmax()]]})
            rate = tables.of_nodes(row, "arrivals_per_s")[0] if column == sender else math.nan
            yield every[is_worst], float(np.fmin(rate * copies, long_run)), len(totals)


@once
def _find_stretches(tables: Tables, flow: Flow, point: int) -> list[_Stretch]:
    """Return the longest time after the warm-up of each run that no fault disturbs."""
    every = flows.operations(tables, flow, point)
    found = []
    for (run,), in_run in places(every.runs).items():
        period = flows.period_of(tables, flow, point, run)
        stretches = _avoid_faults(tables, point, run, every[in_run], period.warm, period.last)
        begin, end = max(stretches, key=lambda stretch: stretch[1] - stretch[0])
        if end - begin >= (period.last - period.warm) / BATCHES:
            found.append(_Stretch(run, begin, end))
    return found


def _avoid_faults(
    tables: Tables, point: int, run: int, operations: Operations, begin: float, end: float
) -> Iterator[tuple[float, float]]:
    """Yield the parts of a time [s] that lie between the operations that faults have met.

    What waits for a node that is down, or is lost with it, is no overload. A fault counts until
    operations get answers again, and one without an end until the last that got none.
    """
    if stability.is_disturbed(tables, point):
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


def _stands(operations: Operations, stretches: list[_Stretch], is_busy: bool) -> bool:
    """Return whether all of the last operations had to wait. Otherwise a loss has other causes.

    A timeout may be too short for any load, and a short queue overflows by chance.
    """
    is_last = np.zeros(len(operations), dtype=bool)
    for stretch in stretches:
        begin = stretch.end - 2 * (stretch.end - stretch.begin) / BATCHES
        is_within = (begin <= operations.begins) & (operations.begins <= stretch.end)
        is_last |= is_within & (operations.runs == stretch.run)
    is_answered = ~operations.is_pending & np.isfinite(operations.latencies)
    latencies = operations.latencies[is_answered & is_last]
    if not len(latencies):  # the wait has outgrown the timeout, or the rest of the run
        return bool(is_answered.any()) or is_busy
    idle = operations.latencies[is_answered].min()
    return bool(latencies.min() > max(STANDING * idle, np.median(latencies) / STANDING))


def _follow(operations: Operations, stretch: _Stretch, is_cut: bool) -> Curve:
    """Return an observation for each operation that has left. @param is_cut at the load's end"""
    is_shed = operations.is_dropped | operations.is_timed_out
    is_work = np.isfinite(operations.latencies) | is_shed  # a lost one is none
    is_work &= (operations.runs == stretch.run) & (operations.begins <= stretch.end)
    ends = np.where(operations.is_pending, math.inf, operations.ends)[is_work]
    order = np.argsort(ends)
    begins, ends = np.sort(operations.begins[is_work]), ends[order]
    gaps = begins - np.concatenate([begins[:1], ends[:-1]])
    is_pause = gaps * len(gaps) > PAUSE * (begins[-1:] - begins[:1])
    is_kept = (ends >= stretch.begin) & (ends <= stretch.end if is_cut else np.isfinite(ends))
    shed, paused = np.cumsum(is_shed[is_work][order]), np.cumsum(np.where(is_pause, gaps, 0.0))
    fields = (np.arange(len(ends)), begins, ends, shed, paused)
    return Curve(*(field[is_kept].astype(float) for field in fields))


def weigh_clients(tables: Tables, flow: Flow, point: int) -> Balance | None:
    """Return the balance of a round's clients, if they fall behind the rate that it asks for."""
    if not flows.round_of(tables, flow, point) or stability.is_disturbed(tables, point):
        return None
    rows = tables.caliper
    asked = rows.loc[(rows["point"] == point) & (rows["Name"] == flow.group), "Asked Rate (TPS)"]
    rate = asked.mean() * tables.shares.get(flow.activity.name, 1.0)
    if not rate > 0:
        return None
    operations = flows.operations(tables, flow, point)
    curves = []
    for in_run in places(operations.runs).values():
        sent = np.sort(operations.begins[in_run])
        due = np.arange(len(sent), dtype=float)
        curves.append(Curve(due, due / rate, sent, 0 * due, 0 * due))
    balance = Balance.from_curves(curves, rate, Z_995 / math.sqrt(len(operations)))
    return balance if balance.is_overloaded else None


def weigh_queues(tables: Tables, flow: Flow | None, point: int) -> Iterator[tuple[str, Balance]]:
    """Yield the name and the balance of each queue of load.csv that is overloaded during a flow.

    @param flow None: during the load of a point that has no flow, such as one without subscribers
    """
    rows = _find_long_queues(tables)
    rows = rows[rows["point"] == point]
    if rows.empty:
        return
    if flow:
        stretches = _find_stretches(tables, flow, point)
        share = stability.find_long_run_share(tables, flow, point)
        count = flows.count_messages(tables, flow, point)
        senders = flows.senders(tables, flow, point)
        rows = rows[~rows["role"].isin(senders.loc[senders["arrivals"] == "bursts", "role"])]
    else:
        stretches, share, count = _find_loads(tables, point), 1.0, math.inf
    if stability.is_disturbed(tables, point):  # no operation tells when a fault's backlog has left
        first = tables.faults.loc[tables.faults["point"] == point, "begin_s"].min()
        stretches = [stretch for stretch in stretches if stretch.end <= first]
    for (kind, _), samples in rows.groupby(["kind", "role"]) if stretches else ():
        items = samples["departures"].fillna(0).astype(float).sum()
        curves = [_sample(samples, stretch, kind, items > 0) for stretch in stretches]
        offered = Balance.from_curves(curves, math.inf, 0.0).offered
        balance = Balance.from_curves(curves, share * offered, 1 / math.sqrt(items or count))
        if balance.is_overloaded:
            worst = samples.loc[samples["wait_s"].idxmax()]
            yield load.NAMES[kind].format(worst["queue"] or worst["node"]), balance


@once
def _find_long_queues(tables: Tables) -> pd.DataFrame:
    """Return the samples of the queues that dropped work, or in which it outwaited a sample."""
    rows = tables.load[tables.load["kind"].isin(SAMPLED_QUEUES)]
    is_long = (rows["wait_s"] > rows["time_s"] - rows["begin_s"]) | (rows["drops"].fillna(0) > 0)
    queues = [rows["point"], rows["kind"], rows["role"]]
    return rows[is_long.astype(bool).groupby(queues).transform("any").astype(bool)]


def _find_loads(tables: Tables, point: int) -> list[_Stretch]:
    """Return each run's last period, which follows the warm-up."""
    nodes = tables.nodes[tables.nodes["point"] == point]
    warm_ups = nodes["warm_up_s"].fillna(periods.WARM_UP * nodes["duration_s"])
    length = (nodes["duration_s"] - warm_ups).max()
    rows = load.with_increments(tables.load[tables.load["point"] == point])
    begins = rows.groupby("run")["since_s"].max().to_dict()
    return [_Stretch(run, begin, begin + length) for run, begin in begins.items()]


def _sample(rows: pd.DataFrame, stretch: _Stretch, kind: str, has_items: bool) -> Curve:
    """Return an observation for each sample. Without items, work is in seconds of arrivals."""
    rows = rows[(rows["run"] == stretch.run) & rows["time_s"].between(stretch.begin, stretch.end)]
    columns = ["begin_s", "time_s", "wait_s", "busy", "departures", "drops"]
    begins, times, waits, busy, departures, drops = rows[columns].fillna(0).to_numpy(float).T
    is_ahead = kind in (*RESOURCES, "gossip-cpu")  # its wait is that of the next arrival
    arrived_by = times if is_ahead else times - waits
    arrived = np.cumsum(departures + drops) if has_items else arrived_by
    working = np.where(waits > 0, 1.0, busy) * (times - begins)
    return Curve(
        arrived, arrived_by, arrived_by + waits, np.cumsum(drops), times - working.cumsum()
    )


def weigh_demand(tables: Tables, flow: Flow, point: int) -> Iterator[tuple[str, Balance]]:
    """Yield the busiest resource, if the work that a flow has brought it exceeds its duration.

    This is the utilization law. It needs no batches, and so also covers a round of a few blocks.
    With n arrivals from the rarest senders, the load has a standard deviation of 1 / √n.
    """
    runs = len(_find_stretches(tables, flow, point))
    duration, arrivals = _measure_load(tables, flow, point)
    operations = flows.operations(tables, flow, point)
    successes = operations.where(operations.is_good)
    if not arrivals * runs * len(successes) > 0:
        return
    times = pd.DataFrame({"run": successes.runs, "begin": successes.begins, "end": successes.ends})
    spans = times.groupby("run").agg({"begin": "min", "end": "max"})
    chance = Z_995 / math.sqrt(arrivals * runs)
    if (spans["end"] - spans["begin"]).sum() <= (1 + chance) * duration * runs:
        return
    rows = tables.load[(tables.load["point"] == point) & tables.load["kind"].isin(RESOURCES)]
    rows = load.with_increments(rows).join(spans, on="run")
    # After the load, only a resource that is fully busy is working off a queue.
    is_full = rows["added"] >= load.FULL * (rows["time_s"] - rows["begin_s"])
    ends = rows["end"].where(is_full, rows["begin"] + duration)
    overlaps = ends.clip(upper=rows["time_s"]) - rows["begin"].clip(lower=rows["begin_s"])
    rows = rows.assign(added=rows["added"].clip(upper=overlaps))[overlaps > 0]
    totals = rows.groupby(["kind", "role"]).agg({"added": "sum", "top_node": "last"})
    for (kind, _), busy, node in totals.nlargest(1, "added").itertuples(name=None):
        long_run = stability.find_long_run_rate(tables, flow, point)
        rate = min(flows.count_messages(tables, flow, point) / (duration * runs), long_run)
        balance = Balance(busy * rate / flows.count_messages(tables, flow, point), 1, 1, chance)
        if balance.is_overloaded:
            yield load.NAMES[kind].format(node), balance


def _measure_load(tables: Tables, flow: Flow, point: int) -> tuple[float, float]:
    """Return a flow's duration [s] and the arrivals of the rarest senders in a run, or NaN."""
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
