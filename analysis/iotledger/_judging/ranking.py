# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The choice that the key `best` asks for: which points compete, and which of them win."""

from __future__ import annotations

import enum
import math
import statistics
from dataclasses import dataclass
from typing import Mapping, Sequence

from .._base.definitions import LOSS, SUCCESS, THROUGHPUT
from .._base.points import Point
from .._base.quantities import half_width
from .._evaluation.answer_figures import Figure
from .._evaluation.conditions import Choice
from .._evaluation.intervals import PRINTED, Interval, Spread
from . import selection
from .axes import Axis, axes_of, group_by
from .judgment import Judgment, Verdict


class Exclusion(enum.Enum):
    """Why a point may not win."""

    UNDECIDED = enum.auto()
    FAILS = enum.auto()
    OVERLOADED = enum.auto()
    MORE_FAILURES = enum.auto()


@dataclass(frozen=True)
class Contest:
    """Points that differ only in the keys to choose among."""

    ranked: list[int]  # those with a value, the best value first
    admitted: list[int]  # those of them that may win, in the same order
    winners: list[int]  # the first of these, and those that tie with it and do not fail more
    rivals: list[int]  # all of them
    excluded: dict[int, Exclusion]
    # The winners, and the points that the runs cannot tell from the first for lack of an interval.
    inseparable: list[int]


@dataclass(frozen=True)
class Chosen:
    """The outcome of a requested choice."""

    choice: Choice
    figure: Figure  # at each point, of the flow that is worst for the choice
    contests: Sequence[Contest]  # one for each value of the given keys
    among: Sequence[Axis]
    given: Sequence[Axis]  # the other keys


def choose(
    points: Sequence[Point],
    choice: Choice,
    figures: Sequence[Figure],
    judgments: Mapping[int, Judgment],
) -> Chosen | None:
    """Return the outcome of a choice; None if the result lacks its figure or all of its keys.

    @param figures of each flow
    """
    axes, swept = axes_of(points), list(points[0].values)
    among = [axis for axis in axes if choice.covers(axis.key, swept)]
    given = [axis for axis in axes if axis not in among]
    if not figures or not among:
        return None
    figure = selection.join_worst(figures, choice)
    failures = {point: _bound_failures(judgment) for point, judgment in judgments.items()}
    if figure.is_capacity:  # the failures of the runs as written say nothing about it
        failures = dict.fromkeys(judgments, Interval(0.0, 1.0))
    contests = []
    for rivals in group_by(judgments, given):
        ranked = in_order(figure, rivals, is_descending=not choice.is_lowest)
        excluded = _exclude(ranked, choice, judgments, failures, figure.is_capacity)
        admitted = [point for point in ranked if point not in excluded]
        if choice.is_lowest:
            admitted = [point for point in admitted if point not in figure.unended]
        inseparable = [
            point
            for point in admitted
            if not differ(figure, admitted[0], point)
            and failures[point].low <= failures[admitted[0]].high
        ]
        winners = [point for point in inseparable if are_tied(figure, admitted[0], point)]
        contests.append(Contest(ranked, admitted, winners, rivals, excluded, inseparable))
    return Chosen(choice, figure, contests, among, given)


def _exclude(
    points: Sequence[int],
    choice: Choice,
    judgments: Mapping[int, Judgment],
    failures: Mapping[int, Interval],
    is_capacity: bool,
) -> dict[int, Exclusion]:
    """Return the points that may not win.

    A winner passes. Unless the quantity is a throughput or a capacity, it is not overloaded either,
    and no other has fewer failures, since failures shorten a latency and save work. A condition
    that limits the loss replaces that last rule.
    """
    quantity = choice.term.quantity
    excluded = {}
    for point in points:
        if judgments[point].verdict is Verdict.UNDECIDED:
            excluded[point] = Exclusion.UNDECIDED
        elif judgments[point].verdict is Verdict.FAILS:
            excluded[point] = Exclusion.FAILS
        elif judgments[point].overload and quantity != THROUGHPUT and not is_capacity:
            excluded[point] = Exclusion.OVERLOADED
    left = [point for point in points if point not in excluded]
    limits_loss = any(
        check.clause.limits_loss for point in left for check in judgments[point].checks
    )
    if quantity not in (THROUGHPUT, LOSS, SUCCESS) and not limits_loss:
        fewest = min((failures[point].high for point in left), default=0.0)
        excluded.update(
            {point: Exclusion.MORE_FAILURES for point in left if failures[point].low > fewest}
        )
    return excluded


def _bound_failures(judgment: Judgment) -> Interval:
    """Return the binomial interval of the share of failures, the narrowest that it can have."""
    if not judgment.ended:
        return Interval(0.0, 1.0)
    return Spread(judgment.failures / judgment.ended, trials=judgment.ended).interval(PRINTED)


def in_order(figure: Figure, points: Sequence[int], is_descending: bool = False) -> list[int]:
    """Return the points that have a value, which may be infinite, in the order of these values."""
    known = [point for point in points if point in figure.values or point in figure.unended]
    return sorted(
        known, key=lambda point: figure.values.get(point, math.inf), reverse=is_descending
    )


def has_interval(figure: Figure, point: int) -> bool:
    """Return whether the runs bound a figure on both sides."""
    if point not in figure.values or point not in figure.evaluated:
        return False
    return all(map(math.isfinite, figure.interval(point)))


def are_tied(figure: Figure, one: int, other: int) -> bool:
    """Return whether two points have the same value, or intervals that do not distinguish them."""
    if rounded(figure, one) == rounded(figure, other):
        return True
    if not {one, other}.isdisjoint(figure.lower_bounds):
        return not differ(figure, one, other)
    if not has_interval(figure, one) or not has_interval(figure, other):
        return False
    return not differ(figure, one, other)


def rounded(figure: Figure, point: int) -> float:
    """Return a figure's value to three significant digits.

    A share near 1 gets three digits of its distance from 1, and a whole number keeps all.
    """
    value = figure.values.get(point, math.inf)
    if figure.unit == "1" and value.is_integer():
        return value
    nearest = float(f"{value:.2e}")
    if figure.is_share and nearest == 1:
        return 1 - float(f"{1 - value:.2e}")
    return nearest


def differ(figure: Figure, one: int, other: int) -> bool:
    """Return whether chance does not explain the difference between two points.

    That is so if their 95 % intervals do not overlap. Plain repetitions share their seeds, so a
    paired t test of their logarithms can also show it.
    """
    if rounded(figure, one) == rounded(figure, other):
        return False
    if not {one, other} <= figure.values.keys() & figure.evaluated.keys():
        return True  # one is infinite, or a count without an interval
    first, second = figure.interval(one), figure.interval(other)
    if first.high < second.low or second.high < first.low:
        return True
    if figure.is_staged:  # its points have different numbers of runs
        return False
    if not {one, other}.isdisjoint(figure.lower_bounds):
        return False
    runs, other_runs = figure.evaluated[one].runs, figure.evaluated[other].runs
    pairs = [(runs[run], other_runs[run]) for run in runs if run in other_runs]
    if len(pairs) < 2 or not all(0 < number < math.inf for pair in pairs for number in pair):
        return False
    logarithms = [math.log(number / other_number) for number, other_number in pairs]
    sign = math.copysign(1, figure.values[one] - figure.values[other])
    return sign * statistics.fmean(logarithms) > half_width(logarithms)
