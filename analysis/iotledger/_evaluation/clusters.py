# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Confidence intervals of values that come in clusters, each of which is one independent trial.

The spread between runs or batches shows only what these had. These bounds also allow for trials of
a kind that none of them had, such as two periodic senders that collide.
"""

from __future__ import annotations

import bisect
import math
from dataclasses import dataclass, field
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from .intervals import Interval

Labels = NDArray[np.intp]
Numbers = NDArray[np.float64]


@dataclass(frozen=True, eq=False)
class Clusters:
    """The trials behind some values."""

    labels: Labels = field(repr=False)  # the trial of each value, counted from 0
    phases: int = 0  # the trials that are the phase of a sender, which a longer run only repeats

    @cached_property
    def sizes(self) -> Numbers:
        """The number of values of each trial."""
        return np.bincount(self.labels).astype(float)

    def count_hits(self, labels: Labels) -> Numbers:
        """Return how many of some values each trial has. @param labels of these values"""
        return np.bincount(labels, minlength=len(self.sizes)).astype(float)

    def highest_share(self, hits: Numbers, tail: float) -> float:
        """Return the upper confidence bound of the share of some values.

        It adds a trial of the largest size that has only hits (Fay and Feuer), and takes the beta
        distribution with the resulting mean and variance (Korn and Graubard). For trials of one
        size that have either only hits or none, this is Clopper and Pearson's exact bound.

        @param hits as `count_hits` gives them
        @param tail the probability that the true share is higher
        """
        from scipy.special import betaincinv

        unseen = self.sizes.max()
        total = len(self.labels) + unseen
        share = (hits.sum() + unseen) / total
        if share == 1:
            return 1.0
        squares = np.square(hits - share * self.sizes).sum() + (unseen * (1 - share)) ** 2
        trials = share * (1 - share) * total**2 / squares
        return float(betaincinv(share * trials, (1 - share) * trials, 1 - tail))


@dataclass(frozen=True, eq=False)
class Bounds:
    """The interval that its trials give a figure."""

    clusters: Clusters
    _intervals: dict[float, Interval] = field(default_factory=dict, init=False, repr=False)

    def interval(self, confidence: float) -> Interval:
        """Return the two-sided confidence interval."""
        if confidence not in self._intervals:
            self._intervals[confidence] = self._compute((1 - confidence) / 2)
        return self._intervals[confidence]

    def _compute(self, tail: float) -> Interval:
        raise NotImplementedError


@dataclass(frozen=True, eq=False)
class ShareBounds(Bounds):
    """Those of a share, such as a loss."""

    hits: Numbers = field(repr=False)  # as `Clusters.count_hits` gives them

    def complement(self) -> ShareBounds:
        """Return the bounds of the share of the other values."""
        return ShareBounds(self.clusters, self.clusters.sizes - self.hits)

    def _compute(self, tail: float) -> Interval:
        low = 1 - self.clusters.highest_share(self.clusters.sizes - self.hits, tail)
        return Interval(low, self.clusters.highest_share(self.hits, tail))


@dataclass(frozen=True, eq=False)
class PercentileBounds(Bounds):
    """Those of a percentile: the values that may have its share of all values below them.

    This is Woodruff's method. With one value in each trial, it gives the interval of the ranks.
    """

    values: Numbers = field(repr=False)
    share: float  # of the values that are below the percentile

    def _compute(self, tail: float) -> Interval:
        clusters = self.clusters
        order = np.argsort(self.values, kind="stable")
        labels = clusters.labels[order]

        def may_reach_percentile(rank: int) -> bool:
            below = clusters.sizes - clusters.count_hits(labels[rank:])
            return clusters.highest_share(below, tail) >= self.share

        def is_beyond_percentile(rank: int) -> bool:
            beyond = clusters.count_hits(labels[rank + 1 :])
            return clusters.highest_share(beyond, tail) <= 1 - self.share

        ranks = range(len(labels))
        low = bisect.bisect_left(ranks, True, key=may_reach_percentile)
        high = bisect.bisect_left(ranks, True, key=is_beyond_percentile)
        return Interval(
            float(self.values[order[low - 1]]) if low else 0.0,
            float(self.values[order[high]]) if high < len(labels) else math.inf,
        )


@dataclass(frozen=True, eq=False)
class MeanBounds(Bounds):
    """Those of a mean latency, which allow for collisions between trials that no run had.

    An operation finds another one in progress with a probability of at most their mean number
    (Little's law), and then waits for half of it on average (the N*D/D/1 queue at a low load). If
    that one belongs to a burst, it waits for half of the burst (the queue with batch arrivals).
    """

    mean: float  # [s]
    rate: float  # [1/s] of the operations that one can collide with
    batch: float = 1.0  # the mean size of the burst to which an operation belongs

    def _compute(self, tail: float) -> Interval:
        unseen = self.clusters.highest_share(np.zeros(len(self.clusters.sizes)), tail)
        collisions = min(unseen, self.rate * self.mean)
        return Interval(self.mean, self.mean * (1 + collisions * self.batch / 2))
