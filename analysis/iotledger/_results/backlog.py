# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the MQTT messages tell that are still in flight when a trial ends. They have no latency, and
are not lost.
"""

from __future__ import annotations

import math
from typing import Iterator, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._store.measures import is_pending
from .._subjects.tables import Tables

BRIEF = 1.0  # [s] for which any message may be in flight
CHANCE = 4  # standard deviations of a Poisson count, by which a backlog has to rise


class Backlog(NamedTuple):
    """Messages of one group that the run did not get through."""

    growth: float  # [s/s] of the latency that they would have; 0 if the backlog does not grow
    waiting: int
    sent: int

    def __str__(self) -> str:
        return f"{self.waiting:,} of {self.sent:,} messages are still in flight at the end"


def of_rows(
    rows: pd.DataFrame, share: float, end: float, settling: float, tail: float
) -> Backlog | None:
    """The backlog, if it grows or is old.

    @param rows of telemetry.csv or deliveries.csv
    @param share of all rows that these are
    @param end of the run [s]
    @param settling share of the time in which queues fill
    @param tail share of the messages that may be old
    """
    waits = is_pending(rows)
    if not waits.any():
        return None
    sent = rows["sent_s"]
    ended = (sent + rows["latency_s"].fillna(0.0))[~waits]
    growth = _growth(np.sort(sent.to_numpy()), np.sort(ended.to_numpy()), settling)
    is_old = waits & (end - sent > max((end - sent.min()) / 2, BRIEF))
    if growth or is_old.mean() > tail:
        return Backlog(growth, round(waits.sum() / share), round(len(rows) / share))
    return None


def _growth(sent: NDArray[np.float64], ended: NDArray[np.float64], settling: float) -> float:
    """Compares the smallest backlog of each quarter, which a burst or a subscriber's sleep does not
    raise.
    """
    edges = np.linspace(sent[0] + settling * (sent[-1] - sent[0]), sent[-1], 5)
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


def without_subscriber(tables: Tables) -> Iterator[Backlog]:
    """Of groups without a subscriber, only the balance has all messages, and it has no times."""
    for _, rows in tables.balance.groupby("group"):
        waiting, sent = int(rows.loc[is_pending(rows), "count"].sum()), int(rows["count"].sum())
        if (rows["subscriber"] == "").all() and waiting > max(CHANCE * math.sqrt(sent), sent / 5):
            yield Backlog(0.0, waiting, sent)
