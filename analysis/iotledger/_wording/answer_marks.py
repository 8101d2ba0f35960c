# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What an answer says about its runs: how many and how long they were, and if that was enough."""

from __future__ import annotations

import math
from typing import Collection, Iterator, Mapping, Sequence

from .. import _core
from .._base.heading import Heading
from .._base.points import parse_quantity
from .._base.progress import human_time
from .._base.text import listed, noun, percent, shortened
from .._evaluation import evaluator, flow_caveats
from .._evaluation.answer_figures import Figure
from .._evaluation.value import NOTABLE, WIDE
from .._figures.units import amount
from .._judging.overload import find_overload
from .._subjects.tables import Tables
from . import overload_sentences
from .answer_sentences import MOST_NAMED, Places
from .regions import Regions

TRY_PRECISION = "try --precision 5%"
TRY_BUDGET = "a higher --budget may help"
MINUTE = 60.0  # [s]
MOST_NOTES = 2  # of one kind that differ from point to point
MOST_LISTED = 12  # points in a note, by their values alone
MOST_LETTERS = 60  # of the names of the lengthened loads


def write(
    tables: Tables,
    figures: Sequence[Figure],
    heading: Heading,
    places: Places,
    marked: Collection[int],
) -> list[str]:
    """Return the most important note about the runs, and one if `precision` was not reached.

    A note names all the points for which it holds.

    @param marked the points that the table already shows as overloaded or saturated
    """
    points = [point for point in tables.runs if point not in marked]
    doubts = _find_doubts(tables, figures, points, places, bool(heading.requirement))
    notes = _write_notes(next(filter(None, doubts), {}), tables, places)
    if tables.is_staged and not heading.requirement:
        notes += _write_notes(_find_imprecise(tables, figures, heading.precision), tables, places)
    return notes


def group_by_text(texts: Mapping[int, str]) -> dict[str, list[int]]:
    """Return the points that have each text. After the first few texts, one is general."""
    groups: dict[str, list[int]] = {}
    for point, text in texts.items():
        if text not in groups and len(groups) >= MOST_NOTES:
            text = "A longer run may give other figures, too"
        groups.setdefault(text, []).append(point)
    return groups


def name_points(points: Sequence[int], tables: Tables, places: Places) -> str:
    """Return words for all these points, such as `with delay 5ms or 10ms`; none without a sweep."""
    if not places.axes:
        return ""
    if len(points) == len(places.points):
        return "at every point"
    if name := places.combined(points):
        return f"with {name}"
    return Regions(tables, places).name(points) or f"with {places.by_values(points, MOST_LISTED)}"


def _write_notes(texts: Mapping[int, str], tables: Tables, places: Places) -> list[str]:
    notes = []
    for text, points in group_by_text(texts).items():
        where = name_points(points, tables, places)
        notes.append(f"{where[:1].upper()}{where[1:]}: {text}." if where else f"{text}.")
    return notes


def tell_overload(tables: Tables, point: int) -> str:
    """Return a sentence, without its full stop, if a longer run may be far worse at a point."""
    if overload := find_overload(tables, point):
        return f"The design is overloaded: {overload_sentences.describe(overload)}"
    for flow in evaluator.of(tables).flows.main:
        for caveat in flow_caveats.of_overload(tables, flow, point, 0.0, math.inf):
            return caveat.advice
    return ""


def tell_runs(tables: Tables, point: int) -> str:
    """Return words such as `20 runs of 8 min`. The length is that of the load."""
    return _describe_runs(tables, [point])


def describe_stages(tables: Tables) -> str:
    """Return the runs that `precision` has chosen for all points, and which loads it lengthened."""
    text = _describe_runs(tables, list(tables.runs))
    if len(tables.points) > 1:
        text += " each"
    first = tables.points[0]
    if first.stretch > 1 and first.steady_loads:
        loads = shortened(listed(first.steady_loads), MOST_LETTERS)
        text += f", with {loads} {first.stretch} times as long as written"
    return text


def describe_remedy(tables: Tables, point: int) -> str:
    """Say what could give a point more runs of `precision`, or why nothing can."""
    runs = sum(map(len, tables.runs.values()))
    if runs + len(tables.runs[point]) > _core.MOST_RUNS_OF_SWEEP:
        return f"a sweep may have only {_core.MOST_RUNS_OF_SWEEP:,} runs"
    return TRY_BUDGET


def _describe_runs(tables: Tables, points: Sequence[int]) -> str:
    counts = sorted(len(tables.runs[point]) for point in points)
    text = f"{_describe_range([f'{count:,}' for count in counts])} {noun(counts[-1], 'runs')}"
    lengths = sorted(filter(any, (_length_of_load(tables, point) for point in points)))
    if not lengths:
        return text
    return f"{text} of {_describe_range([_describe_length(*length) for length in lengths])}"


def _describe_range(ascending: Sequence[str]) -> str:
    return " to ".join(dict.fromkeys([ascending[0], ascending[-1]]))


def _length_of_load(tables: Tables, point: int) -> tuple[float, int]:
    """Return the longest duration of a point's nodes [s], or else the length of all its rounds.

    The second number counts the transactions of the rounds that have no duration.
    """
    durations = tables.nodes.loc[tables.nodes["point"] == point, "duration_s"].dropna()
    if len(durations):
        return float(durations.max()), 0
    seconds, transactions = 0.0, 0
    for load in tables.scenario(point).get("workload", {}).get("rounds", ()):
        if duration := parse_quantity(str(load.get("txDuration"))):
            seconds += duration[0]
        else:
            transactions += int(load.get("txNumber", 0))
    return seconds, transactions


def _describe_length(seconds: float, transactions: int) -> str:
    parts = []
    if seconds >= MINUTE:
        parts.append(human_time(seconds).removesuffix(" 00 s").removesuffix(" 00 min"))
    elif seconds:
        parts.append(f"{seconds:g} s")
    if transactions:
        parts.append(f"{transactions:,} {noun(transactions, 'transactions')}")
    return " and ".join(parts)


def _find_doubts(
    tables: Tables,
    figures: Sequence[Figure],
    points: Sequence[int],
    places: Places,
    is_judged: bool,
) -> Iterator[dict[int, str]]:
    """Yield each kind of doubt, the most important first, as a text for each point that has it.

    @param is_judged whether there is a verdict, which says if a wide interval matters
    """
    yield {point: text for point in points if (text := tell_overload(tables, point))}
    advice: dict[int, str] = {}
    for figure in figures:
        for point, value in figure.evaluated.items():
            if value.advice and point in points:
                advice.setdefault(point, value.advice)
    yield advice
    # Repetitions narrow an interval around the figure of short runs. Those of `precision` do not.
    if tables.is_staged:
        return
    for figure in figures:
        yield _find_too_short(figure, points, places)
    if figures and len(tables.points) > 1 and not is_judged:
        yield {
            point: f"{len(tables.runs[point])} runs give a wide interval; {TRY_PRECISION}"
            for point, half_width in figures[0].ci95.items()
            if point in points and half_width > (WIDE - 1) * abs(figures[0].values[point])
        }


def _find_too_short(figure: Figure, points: Sequence[int], places: Places) -> dict[int, str]:
    """Return one text for all the points at which longer runs may leave a figure's interval."""
    others: dict[int, float] = {}  # what they may give
    for point in filter(figure.ci95.__contains__, points):
        value = figure.evaluated[point]
        least = max(figure.ci95[point], NOTABLE * value.number)
        for caveat in value.caveats:
            other = max(caveat.low, caveat.high, key=lambda end: abs(end - value.number))
            if least < abs(other - value.number) < math.inf:
                others.setdefault(point, other)
    if not others:
        return {}

    def write_other(point: int) -> str:
        return amount(others[point], figure.unit, figure.is_share)

    if len(others) > MOST_NAMED:
        point = max(others, key=lambda point: abs(others[point] - figure.values[point]))
        amounts = f"{write_other(point)} with {places.one(point)}, for example"
    else:
        amounts = listed([write_other(point) for point in others])
        amounts += ", respectively" if len(others) > 1 else ""
    text = f"The runs are too short for the {figure.label}, which may be {amounts}"
    return dict.fromkeys(others, f"{text}; {TRY_PRECISION}")


def _find_imprecise(tables: Tables, figures: Sequence[Figure], precision: float) -> dict[int, str]:
    """Return one text for all the points at which the least precise figure is not precise."""
    imprecise = [
        (figure, point)
        for figure in figures
        for point in figure.values
        if not figure.is_precise(point, precision)
        and (figure.is_capacity or not tell_overload(tables, point))
    ]
    if not imprecise:
        return {}
    widest, worst = max(imprecise, key=lambda entry: entry[0].relative_error(entry[1]))
    points = [point for figure, point in imprecise if figure is widest]
    text = f"The {widest.label} is not within {percent(precision)}"
    if others := len(imprecise) - len(points):
        verb = "is" if others == 1 else "are"
        text += f", nor {verb} {others} other {noun(others, 'values')}"
    return dict.fromkeys(points, f"{text}; {describe_remedy(tables, worst)}")
