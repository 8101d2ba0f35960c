# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How plots mark the points of a result. The caller says which points have which marks."""

from __future__ import annotations

import enum
from collections import Counter
from dataclasses import dataclass, field, replace
from typing import Collection, Iterable, Mapping, Sequence

from .._base.text import over


class Symbol(enum.Enum):
    """A fact about a point. Where a marker can show only one, it shows the first."""

    BEST = "★", "best", "star", "*"
    LOWER_BOUND = "↑", "lower bound", "arrow-up", r"$\uparrow$"
    OVERLOADED = "▲", "overloaded", "triangle-up", "^"
    FAILS = "✕", "fails", "x", "X"
    FAILURES = "○", "some operations fail", "circle-open", "o"

    def __init__(self, character: str, words: str, plotly: str, matplotlib: str):
        self.character = character
        self.words = words  # as the terminal has them
        self.plotly = plotly  # the name of its marker there
        self.matplotlib = matplotlib


@dataclass(frozen=True)
class Mark:
    """What a plot shows of a point in addition to one of its values, or in its place."""

    symbols: tuple[Symbol, ...] = ()
    is_withheld: bool = False  # whether the value is no result, as a latency under overload

    @property
    def characters(self) -> str:
        """Such as `▲✕`."""
        return "".join(symbol.character for symbol in self.symbols)

    @property
    def words(self) -> str:
        """Such as `overloaded, fails`."""
        return ", ".join(symbol.words for symbol in self.symbols)

    @property
    def outcome(self) -> str:
        """Those of its words that the terminal has as marks."""
        of_value = (Symbol.FAILURES, Symbol.LOWER_BOUND)
        return ", ".join(symbol.words for symbol in self.symbols if symbol not in of_value)

    def qualify(self, value: str) -> str:
        """Return a value, such as `over 500/s` if it is a lower bound."""
        return over(value) if Symbol.LOWER_BOUND in self.symbols else value

    def write(self, value: str) -> str:
        """Return a value with the symbols, such as `670 ms ✕`, or only these if it is withheld."""
        if self.is_withheld:
            return self.characters
        return f"{self.qualify(value)} {self.characters}".strip()

    def label(self, name: str) -> str:
        """Return a name for a legend that has no key of symbols, such as `40ms (overloaded)`."""
        return f"{name} ({self.outcome})".strip() if self.outcome else name


@dataclass(frozen=True)
class Marks:
    """The marks of all points of a result."""

    points: Mapping[Symbol, Collection[int]] = field(default_factory=dict)
    stable_rounds: Collection[tuple[int, str]] = ()
    """Each overloaded point with the rounds of its workload that are not overloaded themselves."""
    failing_flows: Collection[tuple[int, str]] = ()
    """Each point with the flows of which some operations fail."""
    is_by_flow: bool = False
    """Whether a mark says only what holds for the value's own flow."""
    capacities: Mapping[tuple[int, str], bool] = field(default_factory=dict)
    """Whether each capacity is a lower bound, by its point and its name in the summary."""

    def by_flow(self) -> Marks:
        """Return the marks for a plot that compares the flows of one point."""
        return replace(self, is_by_flow=True)

    def at(self, point: int, quantity: str = "", unit: str = "", flow: str = "") -> Mark:
        """Return the mark of a value, or without a quantity and a unit that of the whole point.

        @param quantity its name in the summary, which begins with that of its flow
        @param flow what the answer calls the flow, for a value that the summary lacks
        """
        place = (point, quantity.rpartition(".")[0] or flow)
        symbols = [symbol for symbol in Symbol if point in self.points.get(symbol, ())]
        if (point, quantity) in self.capacities:
            return self.at_capacity(point, self.capacities[point, quantity])
        is_overloaded = Symbol.OVERLOADED in symbols and place not in self.stable_rounds
        if self.is_by_flow:
            symbols = [Symbol.OVERLOADED] if is_overloaded else []
        is_elapsed = is_elapsed_time(quantity, unit)
        if is_elapsed and not symbols and place in self.failing_flows:
            symbols.append(Symbol.FAILURES)
        return Mark(tuple(symbols), is_elapsed and is_overloaded)

    def at_capacity(self, point: int, is_lower_bound: bool) -> Mark:
        """Return the mark of a capacity, about which the overload of its point says nothing."""
        symbols = set(self.at(point).symbols) - {Symbol.OVERLOADED}
        if is_lower_bound:
            symbols.add(Symbol.LOWER_BOUND)
        return Mark(tuple(symbol for symbol in Symbol if symbol in symbols))


@dataclass(frozen=True)
class Gap:
    """A marked point at which a curve has no value to draw."""

    x: float
    mark: Mark


def is_elapsed_time(quantity: str, unit: str) -> bool:
    """Return whether a quantity is a time that includes waiting in queues."""
    return unit == "s" and not quantity.endswith(".cpu_time")


def symbols_in(marks: Iterable[Mark]) -> list[Symbol]:
    """Return the symbols that a key has to explain."""
    found = {symbol for mark in marks for symbol in mark.symbols}
    return [symbol for symbol in Symbol if symbol in found]


def write_key(marks: Iterable[Mark]) -> str:
    """Return a key such as `▲ overloaded  ✕ fails`."""
    return "\N{EM SPACE}".join(f"{symbol.character} {symbol.words}" for symbol in symbols_in(marks))


def name_gaps(gaps: Iterable[Gap]) -> str:
    """Return the label of the strip above a plot in which some gaps are marked."""
    return Symbol.OVERLOADED.words if all(gap.mark.is_withheld for gap in gaps) else "no result"


def stack(gaps: Iterable[Gap]) -> list[int]:
    """Return the row of each gap in that strip, so that none covers another."""
    taken: Counter[float] = Counter()
    rows = []
    for gap in gaps:
        rows.append(taken[gap.x])
        taken[gap.x] += 1
    return rows


def split(places: Sequence[float], gaps: Collection[Gap]) -> list[slice]:
    """Return the parts of some ascending places that a line may join, as no gap is within them."""
    starts = [
        index
        for index, place in enumerate(places)
        if index == 0 or any(places[index - 1] < gap.x < place for gap in gaps)
    ]
    return [slice(start, stop) for start, stop in zip(starts, [*starts[1:], len(places)])]
