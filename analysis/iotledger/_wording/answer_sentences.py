# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Words for the points and values of a result, and the sentences about a single point."""

from __future__ import annotations

import copy
import itertools
import math
import re
from functools import partial
from typing import Collection, Iterable, Sequence

from .._base import fault_labels
from .._base.definitions import ATTACKS, STAGE
from .._base.text import digits, listed, noun, over, percent, setting, shortened
from .._evaluation.answer_figures import ONLY_DELIVERED, Figure
from .._evaluation.value import INFINITE
from .._figures.units import amount
from .._judging.selection import lead
from .._subjects.tables import Tables

COUNTED = (
    "devices",
    "clients",
    "orderers",
    "organizations",
    "peers",
    "cores",
    "bridgedBrokers",
)  # as in "10 devices"
PARTIES = "authentication.parties."  # each of these keys counts nodes
TIME_OF_FAULT = re.compile(rf"faults\[[^]]*\]\.({'|'.join(fault_labels.TIMES)})")
MOST_NAMED = 3  # points, flows or groups of them in one sentence
PER_CENT = 100  # a percentage of fewer attempts comes with its count
MOST_LETTERS = 40  # of a swept value


def tell(figure: Figure, point: int, *equals: int) -> str:
    """A value with its unit. @param equals further points with that value"""
    if point in figure.unended:
        return figure.unended[point]
    text = amount(figure.values[point], figure.unit, figure.is_share)
    if point in figure.lower_bounds:
        return over(text)
    counted = figure.evaluated.keys() & {point, *equals}
    attempts = sum(figure.evaluated[number].attempts for number in counted)
    if figure.values[point] and 0 < attempts < PER_CENT:
        text += f" ({round(figure.values[point] * attempts)} of {attempts})"
    return text.replace("per second", f"{figure.counted} per second") if figure.counted else text


def describe_with_failures(figure: Figure, point: int) -> str:
    """Return a value for a sentence about a sweep, with the share of operations that it omits."""
    if point in figure.unended:
        return INFINITE
    failed = figure.evaluated[point].failed if point in figure.evaluated else 0.0
    return tell(figure, point) + (f" (but {percent(failed)} fail)" if failed else "")


def find_equals(figure: Figure, point: int, among: Sequence[int]) -> list[int]:
    """Return the points of which `describe_with_failures` says the same as of one."""
    said = describe_with_failures(figure, point)
    return [other for other in among if describe_with_failures(figure, other) == said]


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

    def with_axes(self, axes: Iterable[int]) -> Places:
        """Return a copy that names the points by only some of the swept keys."""
        narrowed = copy.copy(self)
        narrowed.axes = list(axes)
        return narrowed

    def one(self, point: int, axes: Iterable[int] | None = None) -> str:
        """`10 devices and delay 5ms`."""
        axes = self.axes if axes is None else axes
        return listed([self._phrase([point], axis) for axis in axes])

    def name_key(self, axis: int) -> str:
        """Return the short name of a swept key."""
        return self._tables.names[axis]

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
        if value.isdecimal() and (name in COUNTED or counted != name or key.startswith(PARTIES)):
            nouns = counted if counted.endswith("s") else f"{counted} nodes"
            return f"{value} {noun(value, nouns)}"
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

    def combined(self, points: Collection[int]) -> str:
        """Names points that are all combinations of a few values: `3 or 10 devices and qos 1`."""
        phrases, combinations = [], set(self.points)
        for axis in self.axes:
            chosen = {self._texts[point][axis]: point for point in sorted(points)}
            if others := {point for point in self.points if self._texts[point][axis] not in chosen}:
                if len(chosen) > MOST_NAMED:
                    return ""
                combinations -= others
                phrases.append(self._phrase(chosen.values(), axis))
        return listed(phrases) if combinations == set(points) else ""

    def by_values(self, points: Sequence[int], most: int) -> str:
        """Names any points briefly: `devices/delay 3/5ms, 10/5ms or 10/1ms`."""
        names = "/".join(self._tables.names[axis] for axis in self.axes)
        values = [
            "/".join(
                shortened(self._tables.values[point][axis], MOST_LETTERS) for axis in self.axes
            )
            for point in points[:most]
        ]
        if more := len(points) - len(values):
            return f"{names} {', '.join(values)}, and at {more} more {noun(more, 'points')}"
        return f"{names} {listed(values, 'or')}"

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


def write(entries: Sequence[Sequence[Figure]], point: int) -> dict[str, list[Figure]]:
    """Return the sentences about the first entries of `answer`, each with the figures in it.

    @param entries the figures of each
    """
    entries = entries[:MOST_NAMED]
    groups = [[entry] for entry in entries]
    if all(len(entry) == 1 for entry in entries):  # the numbers then share a sentence
        numbers = [entry for entry in entries if not entry[0].names]
        groups = [numbers if entry in numbers else [entry] for entry in entries]
    sentences = {}
    for group in groups:
        clause = listed([_of_one_point(entry, point) for entry in group])
        sentences[as_sentence(clause)] = [figure for entry in group for figure in entry]
    return dict(itertools.islice(sentences.items(), 2))


def as_sentence(clause: str) -> str:
    """Return a clause with a capital letter and a full stop."""
    return f"{clause[:1].upper()}{clause[1:]}."


def _of_one_point(figures: Sequence[Figure], point: int) -> str:
    first = lead(figures)
    if first.names:
        return tell_name(first, point) + _share_of_stage(first, point)
    if len(figures) == 1:
        verb = " is" if first.unended.get(point, INFINITE) == INFINITE else ""
        return f"the {first.wording}{verb} {_describe_with_offered(first, point)}"
    measure = figures[0].measure
    if any(figure.is_of_delivered for figure in figures):
        measure += ONLY_DELIVERED
    ordered = sorted(figures, key=lambda figure: figure.values.get(point, math.inf))
    groups = [
        (value, [figure.subject for figure in equal])
        for value, equal in itertools.groupby(ordered, partial(_describe_with_offered, point=point))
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


def _describe_with_offered(figure: Figure, point: int) -> str:
    """Return a value such as `15.8 transactions per second (20 offered)`."""
    if (offered := figure.offered(point)) is None:
        return tell(figure, point)
    return f"{tell(figure, point)} ({digits(offered)} offered)"


def _some(names: Sequence[str]) -> str:
    return (
        listed(names)
        if len(names) <= MOST_NAMED
        else f"{', '.join(names[:2])} and {len(names) - 2} more"
    )


def tell_name(figure: Figure, point: int) -> str:
    """Return which stage, cause or attack a figure is of at a point."""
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
