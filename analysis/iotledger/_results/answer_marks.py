# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What an answer says about its runs: how many and how long they were, and if that was enough."""

from __future__ import annotations

import math
from itertools import islice
from typing import Collection, Iterator, Sequence

from .._base.heading import Heading
from .._base.progress import human_time
from .._base.text import noun, percent
from .._figures.units import amount
from .._subjects import flows
from .._subjects.tables import Tables
from . import evaluator, flow_caveats
from .answer_figures import Figure
from .answer_sentences import Places
from .value import NOTABLE, WIDE

TRY_PRECISION = "try --precision 5%"
TRY_BUDGET = "a higher --budget may help"


def write(
    tables: Tables,
    figures: Sequence[Figure],
    heading: Heading,
    places: Places,
    marked: Collection[int],
) -> list[str]:
    """Return the most important note about the runs, and one if `precision` was not reached.

    @param marked the points that the table already shows as overloaded or saturated
    """
    points = [point for point in tables.runs if point not in marked]
    marks = list(islice(_find_marks(tables, figures, points, bool(heading.requirement)), 1))
    if tables.is_staged and not heading.requirement:
        marks += islice(_find_imprecise(tables, figures, heading.precision), 1)
    notes = []
    for point, text in marks:
        place = places.one(point)
        notes.append(f"With {place}: {text}." if place else f"{text}.")
    if heading.budget and not heading.precision:
        notes.append("budget has no effect without precision.")
    return notes


def tell_overload(tables: Tables, point: int) -> str:
    """Return a sentence, without its full stop, if a longer run may be far worse at a point."""
    for flow in evaluator.of(tables).flows.main:
        for caveat in flow_caveats.of_overload(tables, flow, point, 0.0, math.inf):
            return caveat.advice
    return ""


def tell_runs(tables: Tables, point: int) -> str:
    """Return words such as `20 runs of 8 min`. The time is that of the longest load."""
    runs = tables.runs[point]
    lengths = list(tables.nodes.loc[tables.nodes["point"] == point, "duration_s"].dropna())
    for flow in flows.of(tables) if not lengths else ():
        operations = flows.operations(tables, flow, point)
        if len(operations) and not flow.is_sequential(tables, point):
            period = flows.period_of(tables, flow, point, int(operations.runs[0]))
            lengths.append(period.last - period.first)
    count = f"{len(runs)} {noun(len(runs), 'runs')}"
    if not lengths:
        return count
    return f"{count} of {human_time(max(lengths))}".removesuffix(" 00 s").removesuffix(" 00 min")


def _find_marks(
    tables: Tables, figures: Sequence[Figure], points: Sequence[int], is_judged: bool
) -> Iterator[tuple[int, str]]:
    """Yield points with what is doubtful about them, the most important first.

    @param is_judged whether there is a verdict, which says if a wide interval matters
    """
    for point in points:
        if overload := tell_overload(tables, point):
            yield point, overload
    for figure in figures:
        for point, value in figure.evaluated.items():
            if value.advice and point in points:
                yield point, value.advice
    # Repetitions narrow an interval around the figure of short runs. Those of `precision` do not.
    for figure in figures if not tables.is_staged else ():
        for point, half_width in figure.ci95.items():
            value = figure.evaluated[point]
            for caveat in value.caveats if point in points else ():
                other = max(caveat.low, caveat.high, key=lambda end: abs(end - value.number))
                if max(half_width, NOTABLE * value.number) < abs(other - value.number) < math.inf:
                    yield point, (
                        f"The runs are too short for the {figure.label}, which may be "
                        f"{amount(other, figure.unit, figure.is_share)}; {TRY_PRECISION}"
                    )
    for figure in (
        figures[:1] if len(tables.points) > 1 and not (tables.is_staged or is_judged) else ()
    ):
        for point in points:
            if point in figure.ci95 and figure.ci95[point] > (WIDE - 1) * abs(figure.values[point]):
                yield point, f"{len(tables.runs[point])} runs give a wide interval; {TRY_PRECISION}"


def _find_imprecise(
    tables: Tables, figures: Sequence[Figure], precision: float
) -> Iterator[tuple[int, str]]:
    for figure in figures:
        for point in figure.values:
            if not figure.is_precise(point, precision) and not tell_overload(tables, point):
                yield point, f"The {figure.label} is not within {percent(precision)}; {TRY_BUDGET}"
