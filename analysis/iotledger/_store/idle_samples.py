# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Statistics over resources.csv, in which a long run has one row for many idle samples."""

from __future__ import annotations

import math
from typing import Any, Iterator

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.quantities import half_width, sum_of

SAMPLES = "number of samples"  # the column that says how many a row stands for
SEPARATE = 3600  # the first samples of a node have a row each: ResourceRecorder::SEPARATE_SAMPLES


def count(rows: pd.DataFrame) -> pd.Series[int]:
    """How many samples each row of resources.csv stands for. @param rows with `begin_s`"""
    lengths = (rows["time_s"] - rows["begin_s"]).astype(float)
    nodes = [rows[column] for column in ("point", "run", "node", "role")]
    is_separate = lengths.groupby(nodes, sort=False).cumcount() < SEPARATE
    # The median, because a wait may split a sample.
    interval = lengths.where(is_separate).groupby(nodes, sort=False).transform("median")
    samples = (lengths / interval).round().mask(is_separate, 1)
    return samples.clip(lower=1).astype("int64")


class Repeated:
    """Values that each count several times. The statistics are those of the values written out."""

    def __init__(self, values: NDArray[Any], times: NDArray[Any], runs: NDArray[Any]):
        """@param times how often each value counts @param runs the repetition of each"""
        self._values = values
        self._times = times
        self._runs = runs

    def by_run(self) -> Iterator[tuple[int, Repeated]]:
        """Yield the number of each repetition, and its values."""
        for run in np.unique(self._runs):
            in_run = self._runs == run
            yield int(run), Repeated(self._values[in_run], self._times[in_run], self._runs[in_run])

    def describe(self, _kept: NDArray[Any]) -> dict[str, float]:
        """Return all statistics of `quantities.COLUMNS`. Only repetitions give an interval."""
        total = int(self._times.sum())
        mean = self._mean()
        squares = sum_of(np.square(self._values - mean) * self._times)
        order = np.argsort(self._values, kind="stable")
        ordered = self._values[order]
        ends = np.cumsum(self._times[order])

        def percentile(share: float) -> float:
            place = share * (total - 1)
            neighbours = np.searchsorted(ends, [math.floor(place), math.ceil(place)], "right")
            low, high = ordered[neighbours]
            return float(low + (high - low) * (place - math.floor(place)))

        return {
            "count": total,
            "mean": mean,
            "stddev": math.sqrt(squares / (total - 1)) if total > 1 else math.nan,
            "min": float(ordered[0]),
            **{f"p{share}": percentile(share / 100) for share in (50, 95, 99)},
            "max": float(ordered[-1]),
            "ci95": half_width([repetition._mean() for _, repetition in self.by_run()]),
        }

    def _mean(self) -> float:
        return sum_of(self._values * self._times) / int(self._times.sum())
