# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The flows of a result: operations of one kind, such as the transactions of one round."""

from __future__ import annotations

import re
from dataclasses import dataclass, fields
from functools import cached_property
from typing import Any, Iterator, Mapping, NamedTuple, Sequence

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.frames import label_rows, places
from .._base.quantities import Quantity
from .._store.measures import is_pending
from . import periods, trials
from .outcomes import Activity, activities_of
from .publishes import ACKS
from .subject import Tables, once
from .subscribers import Subscribers

# A message in flight is overdue if it is older than this [s], and than twice the slowest success.
OVERDUE = 1.0
# How operations arrive: the patterns of nodes.csv, and what they do not distinguish.
PERIODIC, IRREGULAR, RANDOM = "periodic", "irregular", "random"
RECORDED, CLOSED, CHANGING = "recorded", "closed", "changing"
OPEN_PATTERNS = {PERIODIC, IRREGULAR, RANDOM, RECORDED}  # which do not wait for answers
STEADY_PATTERNS = {PERIODIC, IRREGULAR, RANDOM, CLOSED}
CONTROLLER_PATTERNS = {  # of the rate controllers whose load is steady
    "fixed-rate": PERIODIC,
    "poisson": RANDOM,
    "fixed-load": CLOSED,
    "fixed-feedback-rate": CLOSED,
    "documented-feedback-rate": CLOSED,
    "closed-loop": CLOSED,
}


class Flow(NamedTuple):
    """The operations of one kind in all runs."""

    name: str  # as a condition calls it
    activity: Activity
    group: str  # its value in the table's column of groups
    to: str = ""  # the subscriber, or the group of subscribers, to which it is limited

    @property
    def prefix(self) -> str:
        """What stands in front of its quantities in the summary."""
        return self.activity.prefix.format(self.group)

    @property
    def spoken(self) -> str:
        """What the answer calls it."""
        whole = self.activity.spoken(self.name)
        return f"{whole} to {self.to}" if self.to else whole

    @property
    def balance_group(self) -> str:
        """The group of the message balance that has its messages; empty if there is none."""
        return self.activity.balance_group(self.name)

    def is_sequential(self, tables: Tables, point: int) -> bool:
        """Return whether each of its operations at a point waits for the one before it to end."""
        return self.activity.is_sequential(tables, point, self.group)

    @property
    def is_preparing(self) -> bool:
        """Whether it only prepares other flows, or repeats one from the sender's side."""
        return self.name in self.activity.preparing or self.name.endswith(ACKS)


@dataclass(frozen=True)
class Operations:
    """The operations of a flow at one point. Of a long table, they are a random part."""

    runs: NDArray[np.int64]
    begins: NDArray[np.float64]  # [s]
    # [s] until the answer. That of a message in flight is its age, and else it is infinite.
    latencies: NDArray[np.float64]
    is_good: NDArray[np.bool_]
    is_pending: NDArray[np.bool_]
    is_dropped: NDArray[np.bool_]  # by a full queue or a limit
    is_timed_out: NDArray[np.bool_]
    # [s] when it succeeded or failed. That of a lost message is its begin, unless it timed out.
    # Then it is infinite, like that of one in flight.
    ends: NDArray[np.float64]
    is_overdue: NDArray[np.bool_]
    is_steady: NDArray[np.bool_]  # whether it began after the warm-up
    positions: NDArray[np.intp]  # in the rows of its table

    @property
    def has_failed(self) -> NDArray[np.bool_]:
        """Which have ended without success."""
        return ~self.is_good & ~self.is_pending

    @cached_property
    def order(self) -> NDArray[np.intp]:
        """The indices that sort them by run, and then by begin."""
        order: NDArray[np.intp] = np.lexsort((self.begins, self.runs))
        return order

    def where(self, is_wanted: NDArray[np.bool_]) -> Operations:
        """Return some of them, without a copy if all are wanted."""
        return self if is_wanted.all() else self[is_wanted]

    def __len__(self) -> int:
        return len(self.runs)

    def __getitem__(self, wanted: Any) -> Operations:
        return Operations(*(getattr(self, column.name)[wanted] for column in fields(self)))


class Period(NamedTuple):
    """The times [s] and the rate of a flow in one run, as `periods.of_table` has them."""

    first: float
    warm: float
    last: float
    length: float
    offered: float  # [1/s]


@once
def of(tables: Tables) -> list[Flow]:
    """Return the flows of a result, in the order of its tables."""
    flows = []
    for activity in activities_of(tables):
        for group in activity.groups(tables):
            flows.append(Flow(activity.flow_name(tables, group), activity, group))
    return flows


def named(flows: Sequence[Flow], subject: str) -> list[Flow]:
    """Return the flow that a subject in lower case names, or else all of a table or kind."""
    if found := [flow for flow in flows if subject == flow.name.lower()]:
        return found
    if found := [flow for flow in flows if subject == flow.spoken.removeprefix("the ")]:
        return found
    stem = re.sub(r"\.(publish|message)$", "", subject)
    return [
        flow
        for flow in flows
        if stem in (flow.name.lower(), flow.activity.name, flow.activity.nouns.removesuffix("s"))
    ]


def period_of(tables: Tables, flow: Flow, point: int, run: int) -> Period:
    """Return the times of a flow in a run in which it has operations."""
    return _periods(tables, flow.activity)[point, run, flow.group]


@once
def _periods(tables: Tables, activity: Activity) -> dict[tuple[int, int, str], Period]:
    rows = activity.periods(tables)
    keys = zip(rows["point"], rows["run"], rows["flow"])
    return dict(zip(keys, map(Period, *(rows[name] for name in Period._fields))))


@once
def operations(tables: Tables, flow: Flow, point: int) -> Operations:
    """Return the operations of a flow at a point, if it has any."""
    columns = _columns(tables, flow.activity)
    positions = _positions(tables, flow.activity).get((point, flow.group), slice(0))
    if flow.to:
        positions = columns[-1][positions]
        positions = positions[_subscribers(tables, flow._replace(to=""), point).select(flow.to)]
    selected = [column[positions] for column in columns]
    runs, begins, latencies, is_good, is_waiting, is_dropped, is_timed_out, ends, rows = selected
    is_overdue = np.zeros(len(runs), dtype=bool)
    is_steady = np.zeros(len(runs), dtype=bool)
    if is_waiting.any():
        latencies = latencies.copy()
    for (run,), in_run in places(runs).items():
        period = period_of(tables, flow, point, run)
        is_steady[in_run] = begins[in_run] >= period.warm
        if is_waiting[in_run].any():
            end = max(_stops(tables, flow.activity).get((point, run), 0.0), period.last)
            ages = end - begins[in_run]
            slowest = latencies[in_run][is_good[in_run]].max(initial=0.0)
            is_overdue[in_run] = is_waiting[in_run] & (ages > max(OVERDUE, 2 * slowest))
            latencies[in_run] = np.where(is_waiting[in_run], ages, latencies[in_run])
    fates = (is_good, is_waiting, is_dropped, is_timed_out, ends, is_overdue)
    return Operations(runs, begins, latencies, *fates, is_steady, rows)


@once
def _stops(tables: Tables, activity: Activity) -> dict[tuple[int, int], float]:
    return activity.stopped_at(tables)


@once
def _subscribers(tables: Tables, flow: Flow, point: int) -> Subscribers:
    positions = _positions(tables, flow.activity).get((point, flow.group), slice(0))
    rows = tables.rows(flow.activity).iloc[positions]
    return Subscribers.from_rows(tables, rows, flow.activity.subscriber)


def find_subscribers(tables: Tables, flow: Flow, name: str) -> set[str]:
    """Return what `Subscribers.find` finds among the operations of a flow at any point."""
    points = tables.runs if flow.activity.subscriber else ()
    return {found for point in points for found in _subscribers(tables, flow, point).find(name)}


def select(tables: Tables, flow: Flow, rows: pd.DataFrame) -> pd.DataFrame:
    """Return those of some rows of a flow's table that belong to the flow."""
    if flow.activity.group:
        rows = rows[rows[flow.activity.group] == flow.group]
    if flow.to:
        subscribers = Subscribers.from_rows(tables, rows, flow.activity.subscriber)
        rows = rows.iloc[subscribers.select(flow.to)]
    return rows


def senders(tables: Tables, flow: Flow, point: int) -> pd.DataFrame:
    """Return the rows of nodes.csv of the nodes that send a flow."""
    return periods.senders(tables, point, flow.activity.senders(tables, flow.group))


@once
def patterns(tables: Tables, flow: Flow, point: int) -> set[str]:
    """Return how the operations of a flow arrive."""
    if flow.is_sequential(tables, point):
        return {CLOSED}
    if load := round_of(tables, flow, point):
        return {CONTROLLER_PATTERNS.get(load.get("rateControl", {}).get("type"), CHANGING)}
    nodes = senders(tables, flow, point)
    return {
        RECORDED if arrivals == RECORDED else pattern
        for arrivals, pattern in zip(nodes["arrivals"], nodes["pattern"])
    }


def round_of(tables: Tables, flow: Flow, point: int) -> Mapping[str, Any]:
    """Return the round of the workload that a flow is, as the scenario has it; empty if none."""
    if flow.activity.name == "transactions":
        for load in tables.scenario(point).get("workload", {}).get("rounds", ()):
            if str(load.get("label")) == flow.group:
                return dict(load)
    return {}


def offered_rates(tables: Tables, flow: Flow, point: int) -> dict[int, float]:
    """Return the operations per second that each run offers, if they do not wait for answers.

    A round with a fixed rate offers that rate, even if its clients fall behind.
    """
    if CLOSED in patterns(tables, flow, point):
        return {}
    whole = flow._replace(to="")
    every = operations(tables, whole, point)
    runs = sorted(run for (run,) in places(every.runs))
    rates = {run: period_of(tables, flow, point, run).offered for run in runs}
    if control := round_of(tables, flow, point).get("rateControl"):
        rows = tables.caliper
        rows = rows[(rows["point"] == point) & (rows["Name"] == flow.group)]
        asked = rows.set_index("run")["Asked Rate (TPS)"].dropna().to_dict()
        if not asked and control.get("type") != "replay-rate":
            return {}
        if patterns(tables, flow, point) == {PERIODIC}:
            rates = asked
    share = len(operations(tables, flow, point)) / max(len(every), 1)
    return {run: share * rate for run, rate in rates.items() if rate > 0}


def quantities(tables: Tables) -> Iterator[tuple[str, Quantity]]:
    """Yield the offered rate of each flow at each point, after the name of its table."""
    for flow in of(tables):
        for point in [point.number for point in tables.points]:
            if rates := offered_rates(tables, flow, point):
                rows = pd.DataFrame({"run": list(rates), "rate": list(rates.values())})
                name = f"{flow.prefix}.offered"
                yield flow.activity.name, Quantity(point, name, rows["rate"], rows, is_listed=False)


@once
def count_messages(tables: Tables, flow: Flow, point: int) -> float:
    """Return the number of a flow's operations at a point, with the copies of a message as one.

    Where messages have different numbers of copies, this is Kish's effective sample size.
    """
    rows = operations(tables, flow, point).positions
    share = tables.shares.get(flow.activity.name, 1.0)
    if not flow.activity.subscriber or not len(rows):
        return len(rows) / share
    copies = np.bincount(label_rows(trials.of_table(tables, flow.activity).messages[rows]))
    further_copies = (copies * (copies - 1)).sum() / len(rows) / share  # that a row has on average
    return float(len(rows) / share / (1 + further_copies))


@once
def steady_maxima(tables: Tables, flow: Flow) -> dict[tuple[int, int], float]:
    """Return the latency of the slowest success after the warm-up, by point and run.

    Unlike `operations`, it covers all rows of a long table.
    """
    activity = flow.activity
    maxima: dict[tuple[int, int], float] = {}
    for rows in tables.all_rows(activity):
        successes = select(tables, flow, rows[activity.is_good(rows)])
        for (point, run), of_run in successes.groupby(periods.RUN):
            is_steady = of_run[activity.begin] >= period_of(tables, flow, point, run).warm
            if is_steady.any():
                slowest = float(of_run.loc[is_steady, "latency_s"].max())
                maxima[point, run] = max(slowest, maxima.get((point, run), 0.0))
    return maxima


@once
def _columns(tables: Tables, activity: Activity) -> tuple[NDArray[Any], ...]:
    rows = tables.rows(activity)
    is_answered = activity.is_answered(rows).to_numpy(dtype=bool)
    is_timed_out = activity.is_timed_out(tables, rows).to_numpy(dtype=bool)
    ends = activity.ended(rows).to_numpy(dtype=float)
    has_no_end = np.isnan(ends) | (is_timed_out & activity.are_messages)
    return (
        rows["run"].to_numpy(),
        rows[activity.begin].to_numpy(dtype=float),
        np.where(is_answered, rows["latency_s"].to_numpy(dtype=float), np.inf),
        activity.is_good(rows).to_numpy(dtype=bool),
        is_pending(rows).to_numpy(dtype=bool),
        activity.is_dropped(tables, rows).to_numpy(dtype=bool),
        is_timed_out,
        np.where(has_no_end, np.inf, ends),
        np.arange(len(rows)),
    )


@once
def _positions(tables: Tables, activity: Activity) -> dict[tuple[Any, ...], Any]:
    rows: pd.DataFrame = tables.rows(activity)
    if activity.group:
        return places(rows["point"], rows[activity.group])
    return {(point, ""): positions for (point,), positions in places(rows["point"]).items()}
