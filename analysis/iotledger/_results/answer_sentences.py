# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The answer in one or two sentences, which say no more than the figures show.

Two values differ only if they are written differently and their confidence intervals do not
overlap.
"""

from __future__ import annotations

import itertools
import math
import re
from typing import Callable, Collection, Iterable, Sequence

from .._base import fault_labels
from .._base.definitions import ATTACKS, STAGE
from .._base.points import parse_quantity
from .._base.text import listed, noun, setting, shortened
from .._figures.units import amount
from .._subjects.tables import Tables
from .answer_figures import ONLY_DELIVERED, Figure
from .value import INFINITE, NEVER_ENDED

COUNTED = (
    "devices",
    "clients",
    "orderers",
    "organizations",
    "peers",
    "cores",
    "bridgedBrokers",
)  # as in "10 devices"
TIME_OF_FAULT = re.compile(rf"faults\[[^]]*\]\.({'|'.join(fault_labels.TIMES)})")
MOST_NAMED = 3  # points, flows or groups of them in one sentence
MOST_LETTERS = 40  # of a swept value
TRIVIAL = 0.02  # a relative difference that is not called one without confidence intervals


def tell(figure: Figure, point: int) -> str:
    """A value with its unit."""
    if point in figure.unended:
        return figure.unended[point]
    text = amount(figure.values[point], figure.unit, figure.is_share)
    return text.replace("per second", f"{figure.counted} per second") if figure.counted else text


class Places:
    """Names the points of a sweep by their swept values."""

    def __init__(self, tables: Tables):
        self._tables = tables
        self._fault_types: dict[int, str] = {}  # by axis
        self._texts = {point.number: list(point.values.values()) for point in tables.points}
        self.points = list(self._texts)
        self.axes = [
            axis
            for axis in range(len(tables.keys))
            if len({texts[axis] for texts in self._texts.values()}) > 1
        ]

    def one(self, point: int, axes: Iterable[int] | None = None) -> str:
        """`10 devices and delay 5ms`."""
        axes = self.axes if axes is None else axes
        return listed([self._phrase([point], axis) for axis in axes])

    def _phrase(self, points: Iterable[int], axis: int) -> str:
        """Return the values of a swept key at some points, as they follow "with" in a sentence."""
        key, name = self._tables.keys[axis], self._tables.names[axis]
        labels = [shortened(self._tables.values[point][axis], MOST_LETTERS) for point in points]
        value = listed(labels, "or")
        if key == "faults":
            return listed([fault_labels.phrase(label) for label in labels], "or")
        if (time := TIME_OF_FAULT.fullmatch(key)) and self._fault_type(axis) in fault_labels.NOUNS:
            start = f"{self._fault_type(axis)} {fault_labels.TIMES[time[1]]}"
            return listed([fault_labels.phrase(f"{start} {label}") for label in labels], "or")
        counted = name.removesuffix(".count")
        if value.isdecimal() and (name in COUNTED or counted != name):
            return f"{value} {noun(value, counted)}"
        return setting(name, value)

    def _fault_type(self, axis: int) -> str:
        """Return the type of the fault that a swept key changes; empty if it is not just one.

        The key's index does not tell, as a resolved scenario has its faults in another order.
        """
        if axis not in self._fault_types:
            first = self._texts[self.points[0]]
            before = self._tables.scenario(self.points[0]).get("faults", [])
            after = before
            for point, texts in self._texts.items():
                if [place for place, text in enumerate(texts) if text != first[place]] == [axis]:
                    after = self._tables.scenario(point).get("faults", [])
                    break
            types = [fault["type"] for fault in after if fault not in before]
            self._fault_types[axis] = types[0] if len(types) == 1 else ""
        return self._fault_types[axis]

    def some(self, points: Collection[int]) -> str:
        """Names exactly these points: by the fewest values that they share, or else one by one."""
        first = min(points)
        for length in range(1, len(self.axes) + 1):
            for axes in itertools.combinations(self.axes, length):
                if set(points) == {
                    point
                    for point, texts in self._texts.items()
                    if all(texts[axis] == self._texts[first][axis] for axis in axes)
                }:
                    return self.one(first, axes)
        for axis in self.axes:
            chosen = {self._texts[point][axis]: point for point in sorted(points)}
            if len(chosen) <= MOST_NAMED + 1 and set(points) == {
                point for point, texts in self._texts.items() if texts[axis] in chosen
            }:
                return self._phrase(chosen.values(), axis)
        return ""

    def along_axis(self, points: Collection[int]) -> list[int]:
        """Some points in the order of the only swept key; none unless its values are quantities of
        one unit.
        """
        if len(self.axes) != 1:
            return []
        numbers = {
            point: quantity
            for point in points
            if (quantity := parse_quantity(self._texts[point][self.axes[0]]))
        }
        is_numeric = (
            len(numbers) == len(points)
            and len({unit for size, unit in numbers.values() if size}) == 1
        )
        return sorted(points, key=numbers.__getitem__) if is_numeric else []


def lead(figures: Sequence[Figure]) -> Figure:
    """The worst of the figures of one entry, which is the one that a condition would judge."""
    sign = -1 if figures[0].better == "higher" else 1
    return max(
        figures,
        key=lambda figure: (
            bool(figure.unended) and sign > 0,
            max((sign * value for value in figure.values.values()), default=-math.inf),
        ),
    )


def write(entries: Sequence[Sequence[Figure]], places: Places) -> list[str]:
    """The sentences about the first two entries of `answer`. @param entries the figures of each"""
    if len(places.points) == 1:
        clauses = [_of_one_point(figures, places.points[0]) for figures in entries[:MOST_NAMED]]
        plain = [clause for clause, entry in zip(clauses, entries) if not entry[0].names]
        # These share a sentence.
        if plain and all(len(entry) == 1 for entry in entries[:MOST_NAMED]):
            clauses = list(
                dict.fromkeys(listed(plain) if clause in plain else clause for clause in clauses)
            )
    else:
        told = [lead(entry) for entry in entries[:1]]
        for figures in entries[1:2]:
            told.append(
                lead([figure for figure in figures if figure.subject == told[0].subject] or figures)
            )
        if len(entries) == 1:
            told += [figure for figure in entries[0] if figure is not told[0]][:1]
        clauses = [
            _of_names(figure, places) if figure.names else _of_sweep(figure, places)
            for figure in told
        ]
    return [f"{clause[:1].upper()}{clause[1:]}." for clause in clauses[:2]]


def _of_one_point(figures: Sequence[Figure], point: int) -> str:
    first = lead(figures)
    if first.names:
        return _naming(first, point) + _share_of_stage(first, point)
    if len(figures) == 1:
        verb = "" if first.unended.get(point, "").startswith(NEVER_ENDED) else " is"
        return f"the {first.wording}{verb} {tell(first, point)}"
    measure = figures[0].measure
    if any(figure.is_of_delivered for figure in figures):
        measure += ONLY_DELIVERED
    ordered = sorted(figures, key=lambda figure: figure.values.get(point, math.inf))
    groups = [
        (value, [figure.subject for figure in equal])
        for value, equal in itertools.groupby(ordered, lambda figure: tell(figure, point))
    ]
    if len(groups) == 1:
        return f"the {measure} is {groups[0][0]} for {_some(groups[0][1])}"
    if len(groups) <= MOST_NAMED:
        return f"the {measure} is " + listed(
            [f"{value} for {_some(subjects)}" for value, subjects in groups]
        )
    return (
        f"the {measure} ranges from {groups[0][0]} for {_some(groups[0][1])} "
        f"to {groups[-1][0]} for {_some(groups[-1][1])}"
    )


def _some(names: Sequence[str]) -> str:
    return (
        listed(names)
        if len(names) <= MOST_NAMED
        else f"{', '.join(names[:2])} and {len(names) - 2} more"
    )


def _naming(figure: Figure, point: int) -> str:
    name = figure.names[point]
    if figure.label == ATTACKS:
        attacks = name.split(", ") if figure.values[point] else list(figure.parts[point])
        if figure.values[point]:
            verb = "succeed" if len(attacks) > 1 else "succeeds"
        else:
            verb = "are stopped" if len(attacks) > 1 else "is stopped"
        return f"{listed(attacks)} {verb}"
    return "nothing is lost" if name == "none" else f"the {figure.label} is '{name}'"


def _share_of_stage(figure: Figure, point: int) -> str:
    total = sum(figure.parts[point].values())
    if figure.label == ATTACKS or not total:
        return ""
    if figure.measure == STAGE:
        return f", with {tell(figure, point)} of a mean of {amount(total, figure.unit)}"
    return f", with {tell(figure, point)} of all failures"


def _of_names(figure: Figure, places: Places) -> str:
    """Which stage, cause or attack it is at which points."""
    groups: dict[str, list[int]] = {}
    for point in sorted(figure.values, key=lambda point: -figure.values[point]):
        groups.setdefault(figure.names[point], []).append(point)
    ordered = list(groups.values())
    if len(ordered[0]) == len(places.points):
        return f"{_naming(figure, ordered[0][0])} in every configuration"
    if figure.label == ATTACKS:  # the most and the fewest
        told = ordered if len(ordered) <= 2 else [ordered[0], ordered[-1]]
        return "; ".join(
            f"{_naming(figure, points[0])} {_where(points, places)}" for points in told
        )
    told = sorted(
        (points for name, points in groups.items() if name != "none"),
        key=lambda points: (-len(points), min(points)),
    )
    parts = [
        f"'{figure.names[points[0]]}' {_where(points, places)}" for points in told[:MOST_NAMED]
    ]
    return (
        f"the {figure.label} is {', '.join(parts)}"
        if parts
        else f"nothing is lost {_where(ordered[0], places)}"
    )


def _where(points: Sequence[int], places: Places) -> str:
    """Names some points, or else the first of them."""
    if name := places.some(points):
        return f"with {name}"
    word = "points" if len(points) > 2 else "point"
    return f"with {places.one(points[0])} and at {len(points) - 1} more {word}"


def _of_sweep(figure: Figure, places: Places) -> str:
    if not figure.unended:
        return _of_values(figure, places)
    subject, points = f"the {figure.wording}", sorted(figure.unended)
    texts = set(figure.unended.values())
    if texts == {INFINITE}:
        verb, everywhere = f"is {INFINITE}", "in every configuration"
    elif texts == {NEVER_ENDED}:
        verb, everywhere = NEVER_ENDED, "in any configuration"
    else:
        nouns = "cases" if any(text.endswith("cases") for text in texts) else "runs"
        verb, everywhere = f"{NEVER_ENDED} in some {nouns}", "of every configuration"
    where = everywhere if points == places.points else _where(points, places)
    text = f"{subject} {verb} {where}"
    return (
        f"{text}; otherwise it{_of_values(figure, places).removeprefix(subject)}"
        if figure.values
        else text
    )


def _of_values(figure: Figure, places: Places) -> str:
    values = figure.values
    lacking = len(places.points) - len(values) - len(figure.unended)
    rest = ""
    if lacking:
        verb = "has" if lacking == 1 else "have"
        rest = f"; {lacking} of {len(places.points)} points {verb} no value"

    def differ(one: int, other: int) -> bool:
        halves = figure.ci95.get(one, 0.0) + figure.ci95.get(other, 0.0)
        return (
            tell(figure, one) != tell(figure, other) and abs(values[one] - values[other]) > halves
        )

    ordered = sorted(values, key=values.__getitem__)
    low, high = ordered[0], ordered[-1]
    if tell(figure, low) == tell(figure, high):
        where = _where(ordered, places) if lacking or figure.unended else "in every configuration"
        return f"the {figure.wording} is {tell(figure, low)} {where}{rest}"
    if (
        not figure.ci95
        and not figure.is_share
        and values[high] - values[low] < TRIVIAL * abs(values[low])
    ):
        where = _where(ordered, places) if lacking or figure.unended else "in every configuration"
        return f"the {figure.wording} is about the same {where} ({_range(figure, ordered)}){rest}"
    if not differ(low, high):
        is_flat = not any(differ(*pair) for pair in itertools.combinations(ordered, 2))
        return (
            f"the {figure.wording} is {_range(figure, ordered)}; the "
            f"{'differences are' if is_flat else 'difference between these two is'} "
            f"within the 95 % confidence intervals{rest}"
        )
    if trend := _trend(figure, places.along_axis(values), differ):
        verb, first, last = trend
        return (
            f"the {figure.wording} {verb} from {tell(figure, first)} with {places.one(first)} "
            f"to {tell(figure, last)} with {places.one(last)}{rest}"
        )
    lows = [
        point
        for point in ordered
        if not differ(point, low) and (point == low or differ(point, high))
    ]
    highs = [
        point
        for point in reversed(ordered)
        if not differ(point, high) and (point == high or differ(point, low))
    ]
    wheres = [_where(points, places) for points in (lows, highs)]
    if len(lows) + len(highs) == len(places.points) and bool(places.some(lows)) != bool(
        places.some(highs)
    ):
        wheres = [
            where if places.some(points) else f"at the other {len(points)} points"
            for where, points in zip(wheres, (lows, highs))
        ]
    ends = [
        f"{word} {where} ({_range(figure, points)}{_tie(figure, points)})"
        for word, where, points in zip(("lowest", "highest"), wheres, (lows, highs))
    ]
    if wheres[0].startswith("at") or (figure.better == "higher" and not wheres[1].startswith("at")):
        ends.reverse()  # the best comes first, and the others come last
    return f"the {figure.wording} is {', and '.join(ends)}{rest}"


def _trend(
    figure: Figure, points: Sequence[int], differ: Callable[[int, int], bool]
) -> tuple[str, int, int] | None:
    """The verb and both ends, if all differences along a numeric axis go the same way."""
    if not points or not differ(points[0], points[-1]):
        return None
    rises = {
        figure.values[later] > figure.values[earlier]
        for earlier, later in itertools.combinations(points, 2)
        if differ(earlier, later)
    }
    return ("rises" if rises.pop() else "falls", points[0], points[-1]) if len(rises) == 1 else None


def _range(figure: Figure, points: Sequence[int]) -> str:
    ends = (tell(figure, choose(points, key=figure.values.__getitem__)) for choose in (min, max))
    return " to ".join(dict.fromkeys(ends))


def _tie(figure: Figure, points: Sequence[int]) -> str:
    return "" if len(points) == 1 else ", a tie" if " to " in _range(figure, points) else " each"
