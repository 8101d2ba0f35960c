# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Applies `flow_balance` to the recorded arrivals and departures of each flow and each queue."""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Iterator

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.frames import label_rows, places
from .._subjects import flows, load, periods, steady
from .._subjects.flows import Flow, Operations
from .._subjects.subject import Tables, once
from . import stability
from .flow_balance import SMALLEST_EXCESS, Balance, Curve, find_chance, weigh
from .intervals import BATCHES, DECIDING
from .stability import Spans

# The excess that random arrivals at 70 % load lose with one waiting place (M/D/1/2: 16.4 % lost).
CHANCE_LOSS = 1 / 5
# A queue stands if its shortest wait is this many times the idle one, and within this factor of the
# median. Our choice.
STANDING = 2
PAUSE = 5  # mean gaps between arrivals. Of the gaps of a Poisson process, 0.7 % are longer.
# The kinds of load.csv whose work need not belong to a flow. A resource has the wait of the next
# arrival, and a queue that of the last departure.
RESOURCES = ("cpu", "thread", "disk", "sending", "receiving", "trunk", "gossip-cpu")
QUEUES = ("inbox", "unread", "throttle")


@once
def weigh_flow(tables: Tables, flow: Flow, point: int) -> Balance | None:
    """Return the overload of a flow, or of the sender or subscriber that waits longest."""
    if not stability.is_sustained(tables, flow, point):
        return None
    every = flows.operations(tables, flow, point)
    if every.is_good.all() and np.ptp(every.latencies) < SMALLEST_EXCESS * np.ptp(every.begins) / 2:
        return None  # no wait has grown enough, as in most runs
    copies = len(every) / flows.count_messages(tables, flow, point)
    long_run = stability.find_long_run_rate(tables, flow, point) * copies
    found = [_weigh_part(tables, flow, point, every, long_run, 1)]
    sender = flow.activity.sender or flow.activity.whom
    waits = np.minimum(every.latencies, np.ptp(every.begins))
    for column in filter(None, (sender, flow.activity.subscriber)):
        names = tables.rows(flow.activity)[column].iloc[every.positions]
        nodes = label_rows(names)
        is_worst = nodes == np.bincount(nodes, waits).argmax()
        if 2 * BATCHES <= is_worst.sum() < len(every):
            node = names.iloc[is_worst.argmax()]
            row = pd.DataFrame({"point": [point], "node": [node]})
            rate = tables.of_nodes(row, "arrival_rate")[0] if column == sender else math.nan
            rate = np.fmin(rate * copies, long_run)
            balance = _weigh_part(tables, flow, point, every[is_worst], rate, nodes.max() + 1)
            # A shared queue that is full can hit one periodic sender far more than the others.
            if balance and (balance.growth or column != sender or not found[0]):
                found.append(replace(balance, node=node))
    # A node has the less precise figure, which stands only if the flow dilutes it.
    balances = list(filter(None, found))
    diluted = [balance for balance in balances if balance.excess > 3 * balances[0].excess]
    return next(iter(diluted + balances), None)


def _weigh_part(
    tables: Tables, flow: Flow, point: int, part: Operations, long_run: float, nodes: int
) -> Balance | None:
    """Return the overload of a flow's operations: all of them, or those of one node.

    @param nodes the number among which that node is the worst; 1 for the whole flow
    """
    pattern, *others = flows.patterns(tables, flow, point) or {flows.RANDOM}
    pattern = flows.RANDOM if others else pattern
    share = len(part) / len(flows.operations(tables, flow, point))
    chance = find_chance(flows.count_messages(tables, flow, point) * share, nodes)
    stretches = _find_stretches(tables, flow, point)
    busy = max((use.busy for use in load.list_saturated(tables, point)), default=0.0)
    busy = busy if nodes == 1 and point not in tables.faults["point"].values else 0.0
    if busy:  # a backlog also ends connections, as when it delays their pings
        part = replace(part, is_timed_out=np.isinf(part.latencies) & ~part.is_dropped)
    if not _stands(part, stretches, busy):
        # A timeout may be too short for any load, and a short queue overflows by chance.
        part = part.where(~part.is_timed_out & ~part.is_pending)
        if part.is_dropped.any():
            chance, pattern = max(chance, CHANCE_LOSS), flows.RANDOM
        elif not _waits_longer(part.where(np.isfinite(part.latencies))):
            return None  # slow retries also pile up, until the run has outlasted the slowest
    curves = {run: _follow(part, run, *stretch) for run, stretch in stretches.items()}
    if busy and all(curve.shape[1] < BATCHES for curve in curves.values()):
        return _weigh_whole(part, long_run, chance)
    # After the load, a queue may be served faster. During it, too few blocks may have left.
    cut = [curve[:, curve[2] <= stretches[run][1]] for run, curve in curves.items()]
    rule = (long_run, chance, pattern)
    return weigh(cut, *rule) or weigh(list(curves.values()), *rule)


def _weigh_whole(operations: Operations, long_run: float, chance: float) -> Balance | None:
    """Return the overload of runs that ended when too few operations had left to make batches."""
    runs = places(operations.runs).values()
    seconds = sum(float(np.ptp(operations.begins[in_run])) for in_run in runs)
    offered = np.fmin(len(operations), long_run * seconds)
    served = np.count_nonzero(~operations.is_pending) + len(runs)  # each run was serving one
    excess = float(offered / served - 1)
    return Balance(excess) if excess > stability.Z_995 * chance else None


@once
def _find_stretches(tables: Tables, flow: Flow, point: int) -> Spans:
    """Return the longest time after the warm-up of each run that no fault disturbs."""
    every = flows.operations(tables, flow, point)
    found = {}
    for (run,), in_run in places(every.runs).items():
        period = flows.period_of(tables, flow, point, run)
        stretches = _avoid_faults(tables, point, run, every[in_run], period.warm, period.last)
        begin, end = max(stretches, key=lambda stretch: stretch[1] - stretch[0])
        if end - begin >= (period.last - period.warm) / BATCHES:
            found[run] = (begin, end)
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


def _stands(operations: Operations, stretches: Spans, busy: float) -> bool:
    """Return whether the operations of the last two batches had to wait.

    @param busy the utilization of the busiest saturated resource; 0 if none counts
    """
    is_last = np.zeros(len(operations), dtype=bool)
    for run, (begin, end) in stretches.items():
        is_late = operations.begins >= end - 2 * (end - begin) / BATCHES
        is_last |= (operations.runs == run) & is_late & (operations.begins <= end)
    is_answered = ~operations.is_pending & np.isfinite(operations.latencies)
    latencies = operations.latencies[is_answered & is_last]
    if not len(latencies):  # the wait may have outgrown the timeout, or the rest of the run
        return bool(busy) or _has_stopped_answering(operations, is_answered, stretches)
    idle, median = operations.latencies[is_answered].min(), np.median(latencies)
    if busy >= stability.SATURATED or (busy and median > STANDING * idle):
        return True
    return bool(latencies.min() > max(STANDING * idle, median / STANDING))


def _has_stopped_answering(
    operations: Operations, is_answered: NDArray[np.bool_], stretches: Spans
) -> bool:
    """Return whether the answered operations began earlier than chance explains.

    A random choice of k operations lies within the first share p of them with a probability of p^k.
    """
    is_early = operations.begins <= max((end for _, end in stretches.values()), default=0.0)
    answered = operations.begins[is_early & is_answered]
    if not len(answered):
        return False
    share = np.mean(operations.begins[is_early] <= answered.max())
    return bool(share ** len(answered) < 1 - DECIDING)


def _waits_longer(operations: Operations) -> bool:
    """Return whether Welch's test finds the later half of some operations to be slower."""
    halves = np.array_split(operations.latencies[np.argsort(operations.begins)], 2)
    if len(halves[1]) < 2:
        return False
    error = math.sqrt(sum(half.var(ddof=1) / len(half) for half in halves))
    return bool(halves[1].mean() - halves[0].mean() > stability.Z_995 * error)


def _follow(operations: Operations, run: int, begin: float, end: float) -> Curve:
    """Return an observation for each operation that has left. One that was lost is no work."""
    is_shed = operations.is_dropped | operations.is_timed_out
    is_work = np.isfinite(operations.latencies) | is_shed
    is_work &= (operations.runs == run) & (operations.begins <= end)
    ends = np.where(operations.is_pending, math.inf, operations.ends)[is_work]
    order = np.argsort(ends)
    begins, ends = np.sort(operations.begins[is_work]), ends[order]
    gaps = begins - np.concatenate([begins[:1], ends[:-1]])
    pauses = np.where(gaps * len(gaps) > PAUSE * (begins[-1:] - begins[:1]), gaps, 0.0)
    rows = [np.arange(len(ends)), begins, ends, is_shed[is_work][order].cumsum(), pauses.cumsum()]
    return np.array(rows)[:, (begin <= ends) & np.isfinite(ends)]


def weigh_clients(tables: Tables, flow: Flow, point: int) -> Balance | None:
    """Return the overload of a round's clients, at which transactions arrive when they are due."""
    if not flows.round_of(tables, flow, point) or stability.is_disturbed(tables, point):
        return None
    rows = tables.caliper[tables.caliper["point"] == point]
    asked = rows.loc[rows["Name"] == flow.group, "Asked Rate (TPS)"].astype(float).mean()
    operations = flows.operations(tables, flow, point)
    curves = []
    for in_run in places(operations.runs).values() if asked > 0 else ():
        due = np.arange(len(operations.runs[in_run])) / tables.shares.get(flow.activity.name, 1.0)
        zeros = np.zeros(len(due))
        curves.append(
            np.array([due, due / asked, np.sort(operations.begins[in_run]), zeros, zeros])
        )
    return weigh(curves, asked, stability.Z_995 * find_chance(len(operations)), flows.RANDOM)


def weigh_queues(tables: Tables, point: int) -> Iterator[tuple[str, Balance]]:
    """Yield the name and the overload of the queues of load.csv, after the last warm-up."""
    rows = tables.load[tables.load["point"] == point]
    is_long = (rows["wait_s"] > rows["time_s"] - rows["begin_s"]) | (rows["drops"].fillna(0) > 0)
    if not (kinds := set(rows.loc[is_long, "kind"]) & {*RESOURCES, *QUEUES}):
        return
    nodes = tables.nodes[tables.nodes["point"] == point]
    warm_ups = nodes["warm_up_s"].fillna(periods.WARM_UP * nodes["duration_s"])
    begins = load.with_increments(rows).groupby("run")["since_s"].transform("max")
    ends = begins + (nodes["duration_s"] - warm_ups).max()
    lasts = steady.spans(tables).query("point == @point").groupby("run")["end"].max()
    ends = ends.fillna(rows["run"].map(lasts))  # rounds have no duration in nodes.csv
    if stability.is_disturbed(tables, point):  # no operation tells when a fault's backlog has left
        faults = tables.faults[tables.faults["point"] == point]
        ends = ends.where(ends <= faults["begin_s"].min())
    rows = rows[rows["kind"].isin(kinds) & rows["time_s"].between(begins, ends)]
    # Only `weigh_flow` knows the long-run rate of one sender of bursts.
    rows = rows[~rows["role"].isin(nodes.loc[nodes["arrivals"] == "bursts", "role"])]
    pattern = periods.PROGRAM if tables.has_devices else flows.RANDOM
    for (kind, role), samples in rows.groupby(["kind", "role"]):
        items = samples["departures"].fillna(0).sum()
        curves = {run: _sample(of_run, kind, items > 0) for run, of_run in samples.groupby("run")}
        spans = {run: (curve[1, 0], curve[1, -1]) for run, curve in curves.items()}
        rate, messages = stability.measure_load(tables, point, spans)
        long_run = rate * float(sum(np.ptp(curve[0]) for curve in curves.values())) / messages
        of_role = nodes[nodes["role"] == role]
        senders = of_role.loc[of_role["pattern"] == flows.RANDOM, "count"].sum()
        chance = find_chance(items or messages / max(senders, 1), of_role["count"].sum())
        if balance := weigh(list(curves.values()), long_run, chance, pattern):
            worst = samples.loc[samples["wait_s"].idxmax()]
            yield load.NAMES[kind].format(worst["queue"] or worst["node"]), balance


def _sample(rows: pd.DataFrame, kind: str, has_items: bool) -> Curve:
    """Return an observation for each sample. Without items, work is in seconds of arrivals."""
    columns = ["begin_s", "time_s", "wait_s", "busy", "departures", "drops"]
    begins, times, waits, busy, departures, drops = rows[columns].fillna(0).to_numpy(float).T
    arrived_by = times if kind in RESOURCES else times - waits
    arrived = np.cumsum(departures + drops) if has_items else arrived_by
    pauses = times - np.cumsum(np.where(waits > 0, 1.0, busy) * (times - begins))
    return np.array([arrived, arrived_by, arrived_by + waits, np.cumsum(drops), pauses])


def weigh_work(tables: Tables, flow: Flow, point: int) -> Iterator[tuple[str, Balance]]:
    """Yield the resources to which a flow has brought more work than fits into its time.

    This weighs a whole run as one batch, for a round that has too few blocks for `weigh_flow`.
    """
    operations = flows.operations(tables, flow, point)
    messages = flows.count_messages(tables, flow, point)
    longest = operations.latencies[operations.is_good].max(initial=0.0)
    if longest < np.ptp(operations.begins) * find_chance(messages) and operations.is_good.all():
        return  # the work has ended with the load
    times = flow.activity.periods(tables)
    times = times[(times["point"] == point) & (times["flow"] == flow.group)].set_index("run")
    duration, _ = periods.load_of(tables, point, flow.activity.senders(tables, flow.group))
    sending = np.fmin(times["last"] - times["first"], duration).sum()
    seconds = max(sending, messages / stability.find_long_run_rate(tables, flow, point))
    nodes = tables.nodes[tables.nodes["point"] == point]
    rarest = (nodes["count"] * seconds / nodes["cycle_s"]).min()
    chance = stability.Z_995 * find_chance(np.fmin(rarest, messages))
    if not (times["done"] - times["first"]).sum() > seconds * (1 + chance) > 0:
        return
    rows = tables.load[(tables.load["point"] == point) & tables.load["kind"].isin(RESOURCES)]
    rows = load.with_increments(rows).join(times[["first", "last", "done"]], on="run")
    # After the load, only a resource that is fully busy is working off a queue.
    is_full = rows["added"] >= load.FULL * (rows["time_s"] - rows["begin_s"])
    ends = rows["done"].where(is_full, rows["last"]).clip(upper=rows["time_s"])
    overlaps = ends - rows["first"].clip(lower=rows["begin_s"])
    rows = rows.assign(added=rows["added"].clip(upper=overlaps))[overlaps > 0]
    totals = rows.groupby(["kind", "role"]).agg({"added": "sum", "top_node": "last"})
    senders = nodes[nodes["arrivals"] != ""].groupby("role")["count"].sum()
    served = (
        tables.waits[tables.waits["point"] == point].groupby(["kind", "role"])["served_s"].sum()
    )
    for (kind, role), work, node in totals.itertuples(name=None):
        if role in senders:  # the busiest may have had more arrivals by chance, so the mean counts
            work = min(work, served.get((kind, role), 0.0) / senders[role])
        if work > seconds * (1 + chance):
            yield load.NAMES[kind].format(node), Balance(work / seconds - 1)
