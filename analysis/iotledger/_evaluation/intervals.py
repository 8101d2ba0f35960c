# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How far chance can move a figure: confidence intervals from runs, or from batches of one run.

SciPy is imported only when an interval is needed, because that takes a tenth of a second.
"""

from __future__ import annotations

import bisect
import math
from dataclasses import dataclass, field
from functools import cached_property
from typing import Iterator, Sequence

import numpy as np
from numpy.typing import NDArray

from .._base.quantities import ROUNDING

PRINTED = 0.95  # the confidence of an interval that is shown
# The confidence of a verdict with `precision`. Within the default budget, it looks at its runs
# about five times, and these looks share the 5 % (Bonferroni).
DECIDING = 0.99
# The batches of a single run. Few and long ones are the least correlated; doc/ci.rst has
# the error rates with this number.
BATCHES = 5


@dataclass(frozen=True)
class Interval:
    """A range of values. An end is infinite if nothing bounds it."""

    low: float
    high: float

    def __iter__(self) -> Iterator[float]:
        return iter((self.low, self.high))


@dataclass(frozen=True, eq=False)
class Ranks:
    """The values of a percentile, whose ranks would bound it if they were independent."""

    values: NDArray[np.float64]
    share: float  # of the values that are below it

    @cached_property
    def ordered(self) -> NDArray[np.float64]:
        """The values in ascending order."""
        return np.sort(self.values)

    def interval(self, confidence: float) -> Interval:
        """Return the exact interval: the number of values below the true percentile is binomial."""
        from scipy.special import bdtr

        count, tail = len(self.ordered), (1 - confidence) / 2

        def at_most(rank: int) -> float:
            return float(bdtr(rank, count, self.share))

        low = bisect.bisect_left(range(count), tail, key=at_most)
        high = bisect.bisect_left(range(count), 1 - tail, key=at_most)
        return Interval(
            float(self.ordered[low - 1]) if low else -math.inf,
            float(self.ordered[high]) if high < count else math.inf,
        )


@dataclass(frozen=True)
class Spread:
    """What independent parts of a result, such as its runs, tell about the chance in a figure."""

    number: float  # the figure of all parts together
    error: float = 0.0  # its standard error
    parts: int = 1
    trials: float = 0.0  # if it is a share: the number of attempts
    exposure: float = 0.0  # if it is a rate of random events: their count is `number` times this
    statistic: str = "mean"
    ranks: Ranks | None = field(default=None, repr=False, compare=False)  # if it is a percentile

    @classmethod
    def of(
        cls, number: float, statistic: str, figures: Sequence[float], sizes: Sequence[float]
    ) -> Spread:
        """Return the spread of a figure by the method of batch means, or sectioning.

        @param figures the same statistic of each part
        @param sizes the weight of each part
        """
        count = len(figures)
        if count < 2 or not all(map(math.isfinite, (number, *figures))):
            return cls(number)
        weights = np.array(sizes) / np.mean(sizes)
        center = np.average(figures, weights=weights) if statistic == "mean" else number
        error = math.sqrt(math.fsum((weights * (np.array(figures) - center)) ** 2) / (count - 1))
        if statistic not in ("min", "max"):  # more parts do not make an extreme more certain
            error /= math.sqrt(count)
        return cls(
            number, error if error > ROUNDING * abs(number) else 0.0, count, statistic=statistic
        )

    def interval(self, confidence: float) -> Interval:
        """Return the two-sided confidence interval."""
        ends = list(self._from_error(confidence))
        if self.ranks:
            ends += self.ranks.interval(confidence)
        low = self.number if self.statistic == "max" else min(ends)  # it has been observed
        high = self.number if self.statistic == "min" else max(ends)
        return Interval(max(low, 0.0) if self.number >= 0 else low, high)

    def _from_error(self, confidence: float) -> Interval:
        if not (self.error or self.trials or self.exposure):
            return Interval(self.number, self.number)
        from scipy import special

        tail = (1 - confidence) / 2
        half = self.error * float(special.stdtrit(self.parts - 1, 1 - tail)) if self.error else 0.0
        # The variance that would give this half-width if it were known.
        variance = (half / float(special.ndtri(tail))) ** 2
        if self.trials:
            return _of_share(self.number, self.trials, variance, tail)
        if self.exposure:
            return _of_rate(self.number, self.exposure, variance, tail)
        if self.number <= 0:
            return Interval(self.number - half if self.number else 0.0, self.number + half)
        # Waits are skewed, but their cube roots are nearly normal (Wilson and Hilferty).
        # The skew stops growing where the lower end reaches 0.
        step = min(half / self.number / 3, 1.0)
        skew = 1 + step + step**2 / 3  # so that the upper end is number * (1 + step)³
        return Interval(self.number * (1 - step) ** 3, self.number + skew * half)


def _of_share(share: float, trials: float, variance: float, tail: float) -> Interval:
    """Return Clopper and Pearson's exact interval.

    Failures come in clusters, so it counts only as many attempts as would give the observed
    variance if they were independent (Korn and Graubard).
    """
    from scipy.special import betaincinv

    if variance and 0 < share < 1:
        trials = min(trials, share * (1 - share) / variance)
    hits, misses = trials * share, trials * (1 - share)
    return Interval(
        float(betaincinv(hits, misses + 1, tail)) if hits > 0 else 0.0,
        float(betaincinv(hits + 1, misses, 1 - tail)) if misses > 0 else 1.0,
    )


def _of_rate(rate: float, exposure: float, variance: float, tail: float) -> Interval:
    """Return Garwood's exact interval of a Poisson rate, with the same allowance for clusters."""
    from scipy.special import gammaincinv

    if variance and rate:
        exposure = min(exposure, rate / variance)
    count = rate * exposure
    return Interval(
        float(gammaincinv(count, tail)) / exposure if count else 0.0,
        float(gammaincinv(count + 1, 1 - tail)) / exposure,
    )
