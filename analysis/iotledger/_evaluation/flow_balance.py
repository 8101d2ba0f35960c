# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The rule for overload: even in its best batch, a queue served less than was offered to it.

A batch ends where the backlog is lowest, as in CoDel (RFC 8289), so that a block or a burst does
not count before it has had its turn. What is dropped has arrived, and was not served.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Sequence

import numpy as np
from numpy.typing import NDArray

from .._subjects.flows import PERIODIC
from .._subjects.periods import PROGRAM
from .intervals import BATCHES

SMALLEST_EXCESS = 0.001  # Without chance, any drift of a latency would count. Our choice.

# A queue in one run, with a column for each observation. The rows are the work that has arrived,
# when it had arrived [s], when it had left [s], how much was shed, and the pauses so far [s].
Curve = NDArray[np.float64]


@dataclass(frozen=True)
class Balance:
    """By how much a queue is overloaded."""

    excess: float  # offered over served, minus 1
    shed: float = 0.0  # the share of the arrivals that the last batch has shed
    node: str = ""  # if the figures are those of one sender or subscriber of a flow

    @property
    def growth(self) -> float:
        """By how much the wait grows [s/s]; 0 if most of the excess is shed instead."""
        return 0.0 if self.shed > (1 - 1 / (1 + self.excess)) / 2 else self.excess


def weigh(curves: Sequence[Curve], long_run: float, chance: float, pattern: str) -> Balance | None:
    """Return the balance of a queue in some runs, if it is overloaded.

    @param long_run no more than this rate counts as offered, whatever a storm or a burst brought
    @param chance the excess that random arrivals explain
    @param pattern of the arrivals. Periodic ones leave only the scatter of the service to chance.
        Programs may wait for answers, so the later batches too must show their load
    """
    rises = [_divide(curve) for curve in curves if curve.shape[1] >= BATCHES]
    if not rises:
        return None
    arrived, arriving, leaving, shed, paused = np.sum(rises, axis=0)
    served, serving = arrived - shed, np.maximum(leaving - paused, 0.0)
    later = BATCHES // 2 if pattern == PROGRAM else 0
    with np.errstate(all="ignore"):  # a storm arrives at once, and a block leaves at once
        rates = [arrived[first:].sum() / arriving[first:].sum() for first in (0, later)]
        offered = np.fmin.reduce([long_run, *rates])
        best, worst = np.fmax.reduce(served / serving), np.fmin.reduce(served / serving)
        if pattern == PERIODIC:
            chance = np.fmin(chance, 1 - worst / best)
        if not offered > best * (1 + max(chance, SMALLEST_EXCESS)):
            return None
        excess = offered * serving.sum() / served.sum() - 1
        return Balance(float(excess), float(shed[-1] / arrived[-1]))


def find_chance(arrivals: float, nodes: float = 1) -> float:
    """Return the standard deviation of a node's load, or how far the worst of several deviates."""
    return math.sqrt((1 + 2 * math.log(max(nodes, 1))) / max(arrivals, 1))


def _divide(curve: Curve) -> Curve:
    """Return how much each row rises from the lowest backlog of one batch to that of the next."""
    arrived, arrived_by, left_by, shed, _ = curve
    backlogs = left_by - arrived_by + shed * np.ptp(left_by) / max(np.ptp(arrived), 1)
    batches = np.array_split(np.arange(len(backlogs)), BATCHES)
    return np.diff(curve[:, [batch[backlogs[batch].argmin()] for batch in batches]])
