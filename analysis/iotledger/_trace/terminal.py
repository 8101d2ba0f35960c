# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The waterfall as text."""

from __future__ import annotations

import textwrap

from .._base.text import WIDTH
from .story import Story
from .waterfall import Line, duration, lines_of, meanwhile, share, totals

MOST_LINES = 12
BAR = 12  # letters for the whole latency
MOST_PLACE = 24  # letters


def text_of(story: Story) -> str:
    """Return the waterfall and its notes as text, with at most WIDTH letters in a line."""
    lines = lines_of(story.spans, MOST_LINES)
    width = min(max(len("where"), *(len(line.place) for line in lines)), MOST_PLACE)
    table = [f"{'start':>8} {'duration':>8}  {'':{BAR}}  {'where':{width}}  what"]
    for line in lines:
        start = duration(line.begin - story.row.begin)
        text = (
            f"{start:>8} {duration(line.duration):>8}  {_bar(line, story):{BAR}}  "
            f"{_cut(line.place, width):{width}}  {line.text}"
        )
        table.append(_cut(text, WIDTH))
    kinds = ", ".join(
        f"{kind.value} {share(time, story.latency)}"
        for kind, time in totals(story.spans, lambda span: span.kind)
        if 100 * time >= story.latency
    )
    longest = max(story.spans, key=lambda span: span.duration)
    notes = []
    if behind := meanwhile(longest):
        notes.append(f"The longest wait ended after: {behind}.")
    notes.append(f"By kind: {kinds}.")
    if story.faults:
        notes.append(f"Faults, timed from its start: {'; '.join(story.list_faults())}.")
    return "\n".join(
        [*_wrap(story.heading, story.origin, story.verdict), "", *table, "", *_wrap(*notes)]
    )


def _bar(line: Line, story: Story) -> str:
    begin = min(BAR * (line.begin - story.row.begin) // story.latency, BAR - 1)
    length = min(round(BAR * line.duration / story.latency), BAR - begin)
    return " " * begin + ("█" * length if length > 0 else "│")


def _printable(text: str) -> str:
    return "".join(letter if letter.isprintable() else " " for letter in text)


def _cut(text: str, width: int) -> str:
    return _printable(text if len(text) <= width else f"{text[:width - 1]}…")


def _wrap(*paragraphs: str) -> list[str]:
    return [
        line
        for text in paragraphs
        for line in textwrap.wrap(_printable(text), WIDTH, subsequent_indent="  ")
    ]
