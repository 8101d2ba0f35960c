# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The ratio of two means, and its 95 % confidence interval by Fieller's theorem.

A ratio r is in the interval if Student's t test cannot tell b - r a from zero. So the interval
leaves out 1 exactly if that test tells b from a.
"""

from __future__ import annotations

import math
from typing import NamedTuple, Sequence

from scipy.special import stdtr

from .._base.quantities import ROUNDING, mean_of, stddev_of, student_t

SIGNIFICANCE = 0.05


class Mean(NamedTuple):
    """A mean of independent samples."""

    value: float
    variance: float = (
        math.nan
    )  # of the mean: the square of its standard error; no number if nothing tells it
    samples: int = 1

    @staticmethod
    def of(samples: Sequence[float]) -> Mean:
        """Of one sample or more."""
        count = len(samples)
        return Mean(
            mean_of(samples), stddev_of(samples) ** 2 / count if count > 1 else math.nan, count
        )


class Ratio(NamedTuple):
    """b / a, which is 1 if both are zero."""

    ratio: float
    low: float  # of the interval; no number if there is none, infinite where a may be zero
    high: float
    # b is: same, higher, lower, unclear (within chance), or untested (nothing tells chance)
    verdict: str
    p_value: float = math.nan  # of the test that tells b from a


def of_pairs(a: Sequence[float], b: Sequence[float]) -> Ratio:
    """Of two or more pairs of samples. The two of a pair may share their random numbers."""
    first, second, count = Mean.of(a), Mean.of(b), len(a)
    covariance = (
        math.fsum((x - first.value) * (y - second.value) for x, y in zip(a, b))
        / (count - 1)
        / count
    )
    return _fieller(first, second, covariance, count - 1)


def of_means(a: Mean, b: Mean) -> Ratio:
    """Of independent means, with Welch's degrees of freedom for their difference, rounded down."""
    spread = a.variance + b.variance
    if not spread > 0:
        return _fieller(a, b, 0.0, 1)
    freedom = 1 / sum((mean.variance / spread) ** 2 / (mean.samples - 1) for mean in (a, b))
    return _fieller(a, b, 0.0, math.floor(freedom + ROUNDING))


def at(a: float, b: float, of_runs: Ratio) -> Ratio:
    """Return the ratio of two statistics of all runs, with the interval that the runs' own give.

    A percentile of all runs together need not change as those of the single runs do. A difference
    is significant only if both agree.
    """
    ratio, _, _, pooled_verdict, _ = _fieller(Mean(a), Mean(b), 0.0, 1)
    if math.isnan(of_runs.low):
        return Ratio(ratio, math.nan, math.nan, pooled_verdict)
    verdict = of_runs.verdict
    if pooled_verdict == "same":
        verdict = "same"
    elif verdict != ("higher" if b > a else "lower"):
        verdict = "unclear"
    return Ratio(ratio, min(of_runs.low, ratio), max(of_runs.high, ratio), verdict, of_runs.p_value)


def of_unended(a: float, b: float, are_alike: bool) -> Ratio:
    """Return the ratio of two statistics if a wait never ended in some run. It has no interval.

    @param are_alike whether equally many waits never ended in both
    """
    if a == b and are_alike:
        return Ratio(1.0, math.nan, math.nan, "same")
    return Ratio(b / a if a else math.inf, math.nan, math.nan, "untested")


def holm_limit(p_values: Sequence[float]) -> float:
    """Return the lowest p-value that is not significant in Holm's step-down test of them all."""
    for rank, p_value in enumerate(sorted(p_values)):
        if p_value > SIGNIFICANCE / (len(p_values) - rank):
            return p_value
    return math.inf


def _fieller(a: Mean, b: Mean, covariance: float, freedom: int) -> Ratio:
    difference = b.value - a.value
    is_same = abs(difference) <= ROUNDING * abs(a.value)
    ratio = 1.0 if is_same else b.value / a.value if a.value else math.copysign(math.inf, b.value)
    if math.isnan(a.variance + b.variance):
        return Ratio(ratio, math.nan, math.nan, "same" if is_same else "untested")
    t = student_t(freedom)
    error = math.sqrt(max(a.variance - 2 * covariance + b.variance, 0.0))
    is_certain = abs(difference) > t * error
    p_value = 2 * float(stdtr(freedom, -abs(difference) / error)) if error else float(is_same)
    verdict = (
        "same"
        if is_same
        else "unclear"
        if not is_certain
        else "higher"
        if difference > 0
        else "lower"
    )
    size = (
        max(abs(a.value), abs(b.value), math.sqrt(a.variance + b.variance)) or 1.0
    )  # keeps the squares finite
    scale = (t / size) ** 2
    low, high = _ends(
        a.value / size,
        b.value / size,
        a.variance * scale,
        covariance * scale,
        b.variance * scale,
        ratio,
    )
    return Ratio(ratio, min(low, ratio), max(high, ratio), verdict, p_value)


def _ends(
    a: float, b: float, of_a: float, of_both: float, of_b: float, ratio: float
) -> tuple[float, float]:
    """The stretch around a ratio in which (b - r a)² <= of_b - 2 r of_both + r² of_a: variances
    times t².
    """
    square, linear, constant = a * a - of_a, a * b - of_both, b * b - of_b
    least = 0.0 if a >= 0 and b >= 0 else -math.inf  # what is never negative has no negative ratio
    if (
        math.isfinite(ratio)
        and of_b - 2 * ratio * of_both + ratio * ratio * of_a <= ROUNDING * of_b
    ):
        return (
            (ratio, ratio) if square > 0 or ratio == 1 else (least, math.inf)
        )  # every sample has this ratio
    root = linear**2 - square * constant
    if square == 0:  # a is zero in every sample
        return (ratio, ratio) if constant > 0 else (least, math.inf)
    if root < 0:
        return least, math.inf
    low, high = sorted((linear + sign * math.sqrt(root)) / square for sign in (-1, 1))
    if square > 0:
        return max(low, least), high
    # a may be zero, and the set is two rays. If 1 is between them, a and b differ, and the sign of
    # a chooses the ray.
    if low < 1 < high or low <= least:
        return (max(high, least), math.inf) if ratio >= high else (least, low)
    return least, math.inf
