# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Signs of a growing queue: a latency that keeps rising, and messages that are still in flight."""

from __future__ import annotations

import math
from typing import Iterator, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.frames import extended, groups, selected
from .._store.measures import is_pending
from .._subjects import flows, periods
from .._subjects.flows import Flow
from .._subjects.subject import Tables, once

BRIEF = 1.0  # [s] for which any message may be in flight
CHANCE = 4  # standard deviations of a Poisson count, by which a backlog has to rise
GROWING = 0.01  # [s/s] by which latency rises if a queue gets 1 % more than it serves
# The percentiles in which that is looked for: a queue may hold up all operations, or only some.
PERCENTILES = (0.1, 0.5, 0.9)
SMALLEST_RISE = 0.1  # from the first quarter to the last, as a share of the first
LINEAR = 0.7  # the smallest of a line's three rises, as a share of the largest
ERRORS = 4  # standard errors of the first quarter's mean, by which a rise has to exceed chance
FEWEST = 40  # operations that show a trend
FEWEST_OF_ONE = 16  # the same of one publisher, whose messages all wait in one queue


class Backlog(NamedTuple):
    """Messages of one group that the run did not get through."""

    growth: float  # [s/s] of the latency that they would have; 0 if the backlog does not grow
    waiting: int
    sent: int

    def __str__(self) -> str:
        return f"{self.waiting:,} of {self.sent:,} messages are still in flight at the end"


@once
def growth_of(
    tables: Tables, flow: Flow, point: int, run: int, fatal: float = math.inf, tail: float = 0.0
) -> float:
    """Return `latency_growth` of the operations of a flow that got an answer in a run."""
    operations = flows.operations(tables, flow, point)
    is_answered = np.isfinite(operations.latencies) & ~operations.is_pending
    wanted = is_answered & (operations.runs == run)
    if flow.is_sequential(tables, point) or not wanted.any():
        return 0.0
    period = flows.period_of(tables, flow, point, run)
    span = period.warm, period.last
    begins, latencies = selected(operations.begins, wanted), selected(operations.latencies, wanted)
    if np.ptp(latencies) <= SMALLEST_RISE * latencies.min():  # so no part of them rises more
        return 0.0
    growth = latency_growth(begins, latencies, span, fatal, tail)
    publishers = flows.publishers(tables, flow, point)
    if growth or publishers is None:
        return growth
    # The other publishers' messages may hide the queue of the slowest one.
    publishers = publishers[wanted]
    is_of_slowest = (publishers == publishers.iloc[latencies.argmax()]).to_numpy()
    return latency_growth(
        begins[is_of_slowest], latencies[is_of_slowest], span, fatal, tail, FEWEST_OF_ONE
    )


@once
def of_flow(tables: Tables, flow: Flow, point: int, run: int, tail: float = 0.0) -> Backlog | None:
    """Return the worst backlog of a flow's publishers in a run, if one grows or is old."""
    operations = flows.operations(tables, flow, point)
    has_pending = operations.is_pending[operations.runs == run].any()
    if not has_pending or flow.activity.name not in ("telemetry", "deliveries"):
        return None
    rows = tables.rows(flow.activity)
    rows = rows[(rows["point"] == point) & (rows["run"] == run)]
    if flow.group:
        rows = rows[rows["group"] == flow.group]
    share = tables.shares.get(flow.activity.name, 1.0)
    end = periods.run_ends(tables).get((point, run), 0.0)
    warm = flows.period_of(tables, flow, point, run).warm
    # Each entry of `traffic.publishers` has a backlog of its own.
    rows = extended(rows, entry=tables.of_nodes(rows, "key", "publisher"))
    found = (of_rows(of_entry, share, end, warm, tail) for _, of_entry in groups(rows, "entry"))
    return max(filter(None, found), default=None)


def latency_growth(
    begins: NDArray[np.float64],
    latencies: NDArray[np.float64],
    span: tuple[float, float],
    fatal: float = math.inf,
    tail: float = 0.0,
    fewest: int = FEWEST,
) -> float:
    """Return by how much latency rises [s/s] if it does so from quarter to quarter, and else 0.

    @param span the steady time [s]
    @param fatal a growth [s/s] that counts although it is below GROWING, as the run was shortened
    @param tail share of the slowest operations that the condition leaves out
    @param fewest steady operations that show a trend
    """
    begin, end = span
    is_steady = begins >= begin
    if is_steady.sum() < fewest or end <= begin:
        return 0.0
    numbers = np.minimum((4 * (begins - begin) / (end - begin)) // 1, 3)
    quarters = [latencies[is_steady & (numbers == number)] for number in range(4)]
    if min(map(len, quarters)) == 0:
        return 0.0
    first = quarters[0]
    chance = ERRORS * first.std() / math.sqrt(max(len(first) - 1, 1))
    shares = (*PERCENTILES, 1 - tail)
    slopes = [0.0]
    for share, steps in zip(shares, np.array([np.quantile(part, shares) for part in quarters]).T):
        rises = np.diff(steps)  # a queue that only settles rises less and less
        rise = steps[3] - steps[0]
        is_large = rise > max(SMALLEST_RISE * steps[0], chance)
        if (rises > 0).all() and rises[2] > rises[0] / 3 and is_large:
            slope = rise / (0.75 * (end - begin))
            straightness = rises.min() / rises.max()  # chance seldom draws a line
            is_steep = share in PERCENTILES and slope >= GROWING
            if is_steep or straightness > LINEAR or (straightness > 1 / 3 and slope >= fatal):
                slopes.append(slope)
    return float(max(slopes))


def of_rows(
    rows: pd.DataFrame, share: float, end: float, warm: float, tail: float
) -> Backlog | None:
    """The backlog, if it grows or is old.

    @param rows of telemetry.csv or deliveries.csv
    @param share of all rows that these are
    @param end of the run [s]
    @param warm when the warm-up ended [s]
    @param tail share of the messages that may be old
    """
    waits = is_pending(rows)
    if not waits.any():
        return None
    sent = rows["sent_s"]
    ended = (sent + rows["latency_s"].fillna(0.0))[~waits]
    growth = _growth(np.sort(sent.to_numpy()), np.sort(ended.to_numpy()), warm)
    is_old = waits & (end - sent > max((end - sent.min()) / 2, BRIEF))
    if growth or is_old.mean() > tail:
        return Backlog(growth, round(waits.sum() / share), round(len(rows) / share))
    return None


def _growth(sent: NDArray[np.float64], ended: NDArray[np.float64], warm: float) -> float:
    """Compares the smallest backlog of each quarter, which a burst or a subscriber's sleep does not
    raise.
    """
    edges = np.linspace(np.clip(warm, sent[0], sent[-1]), sent[-1], 5)
    times = np.union1d(edges, sent)
    counts = np.searchsorted(sent, times) - np.searchsorted(ended, times)  # just before each time
    steps = np.array(
        [counts[(times >= begin) & (times <= end)].min() for begin, end in zip(edges, edges[1:])]
    )
    rises = np.diff(steps)
    if (
        rises.min() <= rises.max() / 3
        or rises.min() <= 0
        or rises.sum() <= CHANCE * math.sqrt(max(steps[0], 1))
    ):
        return 0.0
    served = np.diff(np.searchsorted(ended, edges[[0, 3]]))[0]
    return float(rises.sum() / max(served, 1))


def without_subscriber(balance: pd.DataFrame) -> Iterator[Backlog]:
    """Of groups without a subscriber, only the balance has all messages, and it has no times."""
    for _, rows in balance.groupby("group"):
        waiting, sent = int(rows.loc[is_pending(rows), "count"].sum()), int(rows["count"].sum())
        if (rows["subscriber"] == "").all() and waiting > max(CHANCE * math.sqrt(sent), sent / 5):
            yield Backlog(0.0, waiting, sent)
