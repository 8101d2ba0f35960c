# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The lines of a waterfall: spans that follow each other, grouped until they fit."""

from __future__ import annotations

import itertools
from collections import Counter
from dataclasses import dataclass
from typing import Iterable, Sequence

from .._base.text import human
from .faults import ELECTED, Fault
from .spans import Span

OWN_LINE = 0.05  # share of the latency from which a span has a line of its own
EXPLAINED = 0.1  # share of a wait from which what it waited behind is named


def duration(nanoseconds: int) -> str:
    """`1.23 ms`."""
    return human(nanoseconds / 1e9, "s")


def share(part: int, whole: int) -> str:
    """`12 %`, `< 1 %`, `> 99 %`."""
    percent = 100 * part / whole
    return "< 1 %" if percent < 1 else "> 99 %" if 99 < percent < 100 else f"{percent:.0f} %"


def totals(spans: Iterable[Span], field: str) -> list[tuple[str, int]]:
    """The time [ns] of each value of a field, the longest first."""
    sums: Counter[str] = Counter()
    for span in spans:
        sums[getattr(span, field)] += span.duration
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
        return f"{'election' if fault.name == ELECTED else fault.name} of {fault.node} at {since}"
    return f"{fault.name} of {fault.node} from {since} " + (
        "on" if fault.end is None else f"to {duration(fault.end - begin)}"
    )


@dataclass(frozen=True)
class Line:
    """One or more spans without a gap."""

    spans: Sequence[Span]

    @property
    def begin(self) -> int:
        """[ns] of the run"""
        return self.spans[0].begin

    @property
    def duration(self) -> int:
        """[ns]"""
        return self.spans[-1].end - self.begin

    @property
    def place(self) -> str:
        """`a`, `a → b`, `a ↔ b` for a round trip, or `a … z` for the first and the last of more
        nodes.
        """
        visits = [next(own) for _, own in itertools.groupby(self.spans, lambda span: span.place)]
        nodes = [
            node
            for node, _ in itertools.groupby(
                node for span in visits for node in (span.node, span.peer) if node
            )
        ]
        if len(nodes) < 3:
            return " → ".join(nodes)
        if nodes[0] == nodes[-1] and len(set(nodes)) == 2:
            return f"{nodes[0]} ↔ {nodes[1]}"
        return f"{nodes[0]} … {nodes[-1]}"

    @property
    def text(self) -> str:
        """What most of the time went to, and what was worked on."""
        names, subjects = totals(self.spans, "name"), totals(self.spans, "subject")
        subject = f", {subjects[0][0]}" if len(subjects) == 1 and subjects[0][0] else ""
        name, time = names[0]
        return (
            name if time > 0.99 * self.duration else f"{name} ({share(time, self.duration)})"
        ) + subject


def lines_of(spans: Sequence[Span], most: int) -> list[Line]:
    """A line for each stay at a node and each passage; of too many, the shortest neighbours share
    one.
    """
    latency = spans[-1].end - spans[0].begin
    lines = [
        Line(list(own))
        for _, own in itertools.groupby(
            spans,
            lambda span: (
                span.place,
                span.subject,
                span.duration >= OWN_LINE * latency and span.begin,
            ),
        )
    ]
    while len(lines) > most:
        sums = [first.duration + second.duration for first, second in zip(lines, lines[1:])]
        place = sums.index(min(sums))
        lines[place : place + 2] = [Line([*lines[place].spans, *lines[place + 1].spans])]
    return lines
