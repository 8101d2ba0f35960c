# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The lines of a waterfall: spans that follow each other, grouped until they fit."""

from __future__ import annotations

import itertools
from collections import Counter
from dataclasses import dataclass
from typing import Callable, Iterable, Sequence, TypeVar

from .._base.text import human
from .faults import ELECTED, Fault
from .spans import Span

OWN_LINE = 0.05  # share of the latency from which a span has a line of its own
EXPLAINED = 0.1  # share of a wait from which what it waited behind is named

Group = TypeVar("Group")


def duration(nanoseconds: int) -> str:
    """Return a time as text, such as `1.23 ms`."""
    return human(nanoseconds / 1e9, "s")


def share(part: int, whole: int) -> str:
    """Return a share as text, such as `12 %`, `< 1 %` or `> 99 %`."""
    percent = 100 * part / whole
    if percent < 1:
        return "< 1 %"
    if 99 < percent < 100:
        return "> 99 %"
    return f"{percent:.0f} %"


def totals(spans: Iterable[Span], group_of: Callable[[Span], Group]) -> list[tuple[Group, int]]:
    """Return the total time [ns] of each group of spans, the longest first."""
    sums: Counter[Group] = Counter()
    for span in spans:
        sums[group_of(span)] += span.duration
    return sums.most_common()


def meanwhile(span: Span) -> str:
    """What the work that ended a wait did for most of it."""
    return ", ".join(
        f"{name} {duration(time)}"
        for name, time in span.behind[:3]
        if time >= EXPLAINED * span.duration
    )


def describe(fault: Fault, begin: int) -> str:
    """`crash of broker from -1.00 s to 29.0 s`. @param begin from which times count [ns]"""
    since = duration(fault.begin - begin)
    if fault.end == fault.begin:
        name = "election" if fault.name == ELECTED else fault.name
        return f"{name} of {fault.node} at {since}"
    until = "on" if fault.end is None else f"to {duration(fault.end - begin)}"
    return f"{fault.name} of {fault.node} from {since} {until}"


@dataclass(frozen=True)
class Line:
    """One or more spans without a gap."""

    spans: Sequence[Span]

    @property
    def begin(self) -> int:
        """When the first span begins [ns of the run]."""
        return self.spans[0].begin

    @property
    def duration(self) -> int:
        """The length of all spans together [ns]."""
        return self.spans[-1].end - self.begin

    @property
    def place(self) -> str:
        """`a`, `a → b`, `a ↔ b` for a round trip, or `a … z` for the first and the last of more
        nodes.
        """
        visits = [
            next(group) for _, group in itertools.groupby(self.spans, lambda span: span.place)
        ]
        ends = [node for span in visits for node in (span.node, span.peer) if node]
        nodes = [node for node, _ in itertools.groupby(ends)]
        if len(nodes) < 3:
            return " → ".join(nodes)
        if nodes[0] == nodes[-1] and len(set(nodes)) == 2:
            return f"{nodes[0]} ↔ {nodes[1]}"
        return f"{nodes[0]} … {nodes[-1]}"

    @property
    def text(self) -> str:
        """What most of the time went to, and what was worked on."""
        text, time = totals(self.spans, lambda span: span.name)[0]
        if time <= 0.99 * self.duration:
            text += f" ({share(time, self.duration)})"
        subject = self.spans[0].subject
        if subject and all(span.subject == subject for span in self.spans):
            text += f", {subject}"
        return text


def lines_of(spans: Sequence[Span], most: int) -> list[Line]:
    """Return a line for each stay at a node and each passage.

    If there are too many, the shortest neighbours share one.
    """
    latency = spans[-1].end - spans[0].begin

    def line_key(span: Span) -> tuple[str, str, int]:
        is_long = span.duration >= OWN_LINE * latency
        return span.place, span.subject, span.begin if is_long else 0

    lines = [Line(list(group)) for _, group in itertools.groupby(spans, line_key)]
    while len(lines) > most:
        sums = [first.duration + second.duration for first, second in zip(lines, lines[1:])]
        place = sums.index(min(sums))
        lines[place : place + 2] = [Line([*lines[place].spans, *lines[place + 1].spans])]
    return lines
