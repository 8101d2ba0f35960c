# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The rule for overload: even in its best batch, a queue served less than was offered to it.

A batch ends where the backlog is lowest, as in CoDel (RFC 8289), so that a block or a burst does
not count before it has had its turn. Growing and shedding need no tests of their own: what is
dropped has arrived, and was not served.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Sequence

import numpy as np
from numpy.typing import NDArray

from .intervals import BATCHES

SMALLEST_EXCESS = 0.001  # Without chance, any drift of a latency would count. Our choice.

Numbers = NDArray[np.float64]


@dataclass(frozen=True)
class Curve:
    """The arrivals and departures of a queue in one run, with an entry for each observation."""

    arrived: Numbers  # the amount of work so far
    arrived_by: Numbers  # [s] when that amount had arrived
    left_by: Numbers  # [s] when that amount had left
    shed: Numbers  # the part of it that left without being served
    paused: Numbers  # [s] so far, in which the queue was empty

    def divide(self) -> Numbers:
        """Return a row for each field, with how much it rises between the lowest backlogs."""
        span = self.left_by[-1] - self.left_by[0]
        shed_seconds = self.shed * span / max(self.arrived[-1] - self.arrived[0], SMALLEST_EXCESS)
        backlogs = self.left_by - self.arrived_by + shed_seconds
        batches = np.array_split(np.arange(len(backlogs)), BATCHES)
        lowest = [batch[backlogs[batch].argmin()] for batch in batches]
        fields = (self.arrived, self.arrived_by, self.left_by, self.shed, self.paused)
        return np.diff([field[lowest] for field in fields])


@dataclass(frozen=True)
class Balance:
    """The rates of a queue, in any unit of work per second."""

    offered: float
    served: float
    most_served: float  # in any batch
    chance: float  # the share by which `offered` may exceed the capacity without overload
    shed: float = 0.0  # the share of the arrivals that the last batch has shed

    @classmethod
    def from_curves(cls, curves: Sequence[Curve], long_run: float, chance: float) -> Balance:
        """Return the balance of all runs. It is empty if none has an observation for each batch.

        @param long_run the rate that arrives in the long run. No more than that counts as offered,
            however much a storm or a burst has brought
        """
        rises = [curve.divide() for curve in curves if len(curve.arrived) >= BATCHES]
        if not rises:
            return cls(0.0, 0.0, 0.0, chance)
        arrived, arriving, leaving, shed, paused = np.sum(rises, axis=0)
        served, serving = arrived - shed, np.maximum(leaving - paused, 0.0)
        with np.errstate(all="ignore"):  # a storm arrives at once, and a block leaves at once
            return cls(
                offered=float(np.fmin(arrived.sum() / arriving.sum(), long_run)),
                served=float(served.sum() / serving.sum()),
                most_served=float(np.fmax.reduce(served / serving)),
                chance=chance,
                shed=float(np.nan_to_num(shed[-1] / arrived[-1])),
            )

    @property
    def is_overloaded(self) -> bool:
        """Whether more work keeps arriving than is served."""
        return self.offered > self.most_served * (1 + max(self.chance, SMALLEST_EXCESS))

    @property
    def excess(self) -> float:
        """How much more was offered than served, as a share of what was served."""
        return self.offered / self.served - 1 if self.served else math.inf

    @property
    def growth(self) -> float:
        """By how much the wait grows [s/s]; 0 if the queue rather sheds what it cannot serve."""
        unserved = 1 - self.served / self.offered
        return 0.0 if self.shed > unserved / 2 else self.excess
