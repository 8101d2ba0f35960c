# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The quantities of a summary, and their statistics.

Sums are exactly rounded (`math.fsum`), so the statistics are the same on every machine.
"""

from __future__ import annotations

import math
from typing import NamedTuple, Sequence

import numpy as np
import pandas as pd

from .frames import places

COLUMNS = ("count", "mean", "stddev", "min", "p50", "p95", "p99", "max", "ci95")

# Student's t distribution, 0.975 quantile for 1 … 12 degrees of freedom.
T_975 = (12.7062047, 4.3026527, 3.1824463, 2.7764451, 2.5705818, 2.4469118, 2.3646243, 2.3060041,
         2.2621572, 2.2281389, 2.2009852, 2.1788128)
Z_975 = 1.959963984540054  # the same of the normal distribution
ROUNDING = 1e-9  # of a value: a difference below it is the error of floating point
BLOCK_BITS = 15  # `sum_of` adds 2**15 values at a time, which fit in the cache


class Quantity(NamedTuple):
    """The values of one quantity at one point of a sweep. Those that are missing do not count."""

    point: int
    name: str
    values: pd.Series  # infinite for a wait that never ended
    rows: pd.DataFrame  # that the values are of, with the `run` of each
    unit: str = ""  # of a quantity that a program recorded; the others have theirs in `definitions`
    weights: pd.Series | None = None  # of the values in their mean
    caveat: str = ""  # why the values are unreliable
    is_listed: bool = True  # whether summary.csv has it; a condition can name it in any case
    is_lower_bound: bool = False  # whether some true values are higher, by an unknown amount

    def known(self) -> tuple[np.ndarray, np.ndarray]:
        """The values that count, and the run of each."""
        values, runs = self.values.to_numpy(dtype=float), self.rows["run"].to_numpy()
        is_missing = np.isnan(values)
        return (values[~is_missing], runs[~is_missing]) if is_missing.any() else (values, runs)


def student_t(freedom: int) -> float:
    """0.975 quantile of Student's t. Source beyond the table: Abramowitz and Stegun, 26.7.5."""
    if freedom <= len(T_975):
        return T_975[freedom - 1]
    z, n = Z_975, float(freedom)
    return (z + (z**3 + z) / (4 * n) + (5 * z**5 + 16 * z**3 + 3 * z) / (96 * n**2)
            + (3 * z**7 + 19 * z**5 + 17 * z**3 - 15 * z) / (384 * n**3))


def sum_of(values: np.ndarray) -> float:
    """`math.fsum` of an array, several times faster.

    Adding and subtracting a large power of two leaves the leading bits of each value, whose sum is exact. The same is
    then done with the remainders. Source: the error-free vector transformation of Rump, Ogita and Oishi.
    """
    exact: list[float] = []
    for begin in range(0, len(values), 2**BLOCK_BITS):
        rest = values[begin:begin + 2**BLOCK_BITS]
        while len(rest) > 1000 and 0 < (most := np.abs(rest).max()) < 1e300:
            shift = math.ldexp(1.0, math.frexp(most)[1] + BLOCK_BITS + 1)
            leading = rest + shift - shift
            exact.append(leading.sum())
            rest = rest - leading
        exact += rest[rest != 0].tolist()
    return math.fsum(exact)


def mean_of(values: Sequence[float]) -> float:
    """Arithmetic mean, exactly rounded sum."""
    return math.fsum(values) / len(values)


def stddev_of(values: Sequence[float]) -> float:
    """Standard deviation of a sample of two or more."""
    mean = mean_of(values)
    return math.sqrt(math.fsum((value - mean) ** 2 for value in values) / (len(values) - 1))


def half_width(samples: Sequence[float]) -> float:
    """Half the 95 % confidence interval of the mean; not a number for fewer than two samples.

    The samples must be independent, as the results of repetitions are. The values within one run are not.
    """
    count = len(samples)
    return student_t(count - 1) * stddev_of(samples) / math.sqrt(count) if count > 1 else math.nan


def pooled_half_width(runs: Sequence[tuple[int, float]]) -> float:
    """The same for the mean of all values of some independent runs, by the jackknife (Tukey's pseudo-values).

    If all runs have equally many values, this is `half_width` of their means.

    @param runs the number of values of each, and their sum
    """
    if len(runs) < 2:
        return math.nan
    count, total = sum(own for own, _ in runs), math.fsum(own for _, own in runs)
    mean = total / count
    return half_width([(len(runs) - 1) * (part - size * mean) / (count - size) for size, part in runs])


def has_intervals(summary: pd.DataFrame) -> bool:
    """Whether a summary has confidence intervals. That of a single repetition has none."""
    return bool(summary["ci95"].notna().any())


def percentile(ordered: Sequence[float] | np.ndarray, share: float) -> float:
    """The value below which @p share of the ordered values lie, interpolated linearly."""
    place = share * (len(ordered) - 1)
    low = math.floor(place)
    high = min(low + 1, len(ordered) - 1)
    if place == low or ordered[low] == ordered[high]:  # either may be infinite
        return float(ordered[low])
    return float(ordered[low] + (ordered[high] - ordered[low]) * (place - low))


def percentile_of(values: np.ndarray, share: float) -> float:
    """The same of values in any order."""
    low = math.floor(share * (len(values) - 1))
    return percentile(np.partition(values, [low, min(low + 1, len(values) - 1)]), share)


def percentile_interval(values: np.ndarray, share: float) -> tuple[float, float]:
    """The 95 % confidence interval of a percentile of independent values; an end is infinite if there are too few.

    The number of values below the true percentile is binomial; the ends are ranks of its normal approximation.
    """
    count = len(values)
    spread = Z_975 * math.sqrt(count * share * (1 - share))
    low, high = math.floor(count * share - spread) - 1, math.ceil(count * share + spread - 0.5)
    ordered = np.partition(values, [max(low, 0), min(high, count - 1)])
    return float(ordered[low]) if low >= 0 else -math.inf, float(ordered[high]) if high < count else math.inf


def percentiles(values: Sequence[float] | np.ndarray) -> dict[str, float]:
    """Those of the COLUMNS."""
    shares = {f"p{share}": share / 100 for share in (50, 95, 99)}
    last = len(values) - 1
    ordered = np.partition(values, [min(math.floor(share * last) + step, last)  # at the places that are read
                                    for share in shares.values() for step in (0, 1)])
    return {name: percentile(ordered, share) for name, share in shares.items()}


def by_run(values: np.ndarray, runs: np.ndarray) -> dict[int, np.ndarray]:
    """The values of each repetition. @param runs the repetition of each value"""
    if (runs[1:] >= runs[:-1]).all():  # as tables have them
        starts = np.flatnonzero(runs[1:] > runs[:-1]) + 1
        return dict(zip(map(int, (*runs[:1], *runs[starts])), np.split(values, starts)))
    return {int(run): values[own] for (run,), own in sorted(places(runs).items())}


def describe(values: np.ndarray, runs: np.ndarray, weights: np.ndarray | None = None) -> dict[str, float]:
    """The COLUMNS for some values. @param runs the repetition of each value @param weights of each in the mean"""
    count, greatest = len(values), float(values.max())
    mean, stddev, ci95 = greatest, math.nan, math.nan
    if math.isfinite(greatest):
        mean = sum_of(values) / count
        stddev = math.sqrt(sum_of((values - mean) ** 2) / (count - 1)) if count > 1 else math.nan
        if weights is not None and count > 1:
            mean = sum_of(values * weights) / sum_of(weights)
            ci95 = pooled_half_width(list(zip(map(sum_of, by_run(weights, runs).values()),
                                              map(sum_of, by_run(values * weights, runs).values()))))
        elif (runs != runs[0]).any():
            ci95 = pooled_half_width([(len(own), sum_of(own)) for own in by_run(values, runs).values()])
    return {"count": count, "mean": mean, "stddev": stddev, "min": float(values.min()), **percentiles(values),
            "max": greatest, "ci95": ci95}
