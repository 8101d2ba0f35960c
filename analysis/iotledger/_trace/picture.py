# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The waterfall as an SVG file that needs no script, font or style sheet."""

from __future__ import annotations

import html
from typing import Iterator

from .._base.text import scale_for
from .._store.whole import step_width
from .story import MOST_FAULTS, Story
from .waterfall import describe, duration, lines_of, share, totals

# The palette of Okabe and Ito, which readers with a colour vision deficiency can tell apart.
COLOURS = {
    "computation": "#0072B2",
    "disk": "#CC79A7",
    "transmission": "#009E73",
    "propagation": "#56B4E9",
    "queue": "#E69F00",
    "retransmission": "#D55E00",
    "timer": "#8A949E",
}
INK, SOFT, PALE, STRIPE, BAD = "#24313f", "#5b6875", "#d5dbe1", "#f4f6f8", "#b3261e"
MOST_LINES = 32
WIDTH, MARGIN, HEADING, TOP, LINE = 1000, 16, 64, 122, 20  # [px]
WHAT, TOOK, LEFT, RIGHT = 190, 560, 572, 972  # [px] where the columns begin, or a number ends
LETTER = 6.4  # [px] that a letter takes, on average


def svg_of(story: Story, has_heading: bool = True) -> str:
    """The whole file. @param has_heading false where a page has it"""
    lines, faults = lines_of(story.spans, MOST_LINES), story.faults[:MOST_FAULTS]
    bottom = TOP + LINE * (len(lines) + len(faults))

    def x(time: int) -> float:
        return LEFT + (RIGHT - LEFT) * min(max((time - story.row.begin) / story.latency, 0), 1)

    parts = [
        _text(MARGIN, 26, story.heading, 110, "font-size='16' font-weight='bold'"),
        _text(MARGIN, 45, story.origin, 150, f"fill='{SOFT}'"),
        _text(MARGIN, 63, story.verdict, 150),
    ]
    parts = [*(parts if has_heading else []), *_legend(story)]
    parts += [
        _box(MARGIN / 2, TOP + LINE * place, WIDTH - MARGIN, LINE, STRIPE)
        for place in range(0, len(lines) + len(faults), 2)
    ]
    parts += _axis(story.latency, bottom)
    for place, line in enumerate(lines):
        y = TOP + LINE * place
        parts += [
            _text(MARGIN, y + 14, line.place, 27),
            _text(WHAT, y + 14, line.text, 53),
            _text(TOOK, y + 14, duration(line.duration), 12, "text-anchor='end'"),
            _box(x(line.begin), y + 4, 1.5, LINE - 8, COLOURS[totals(line.spans, "kind")[0][0]]),
        ]
        parts += [
            _box(
                x(span.begin),
                y + 4,
                x(span.end) - x(span.begin),
                LINE - 8,
                COLOURS[span.kind],
                f"{span.place}: {span.name}, {duration(span.duration)}",
            )
            for span in line.spans
            if x(span.end) - x(span.begin) >= 0.01
        ]
    for place, fault in enumerate(faults, len(lines)):
        y, end = TOP + LINE * place, story.row.end if fault.end is None else fault.end
        parts.append(_text(MARGIN, y + 14, describe(fault, story.row.begin), 85, f"fill='{BAD}'"))
        if end >= story.row.begin:
            parts.append(
                _box(x(fault.begin), y + 7, max(x(end) - x(fault.begin), 3), LINE - 14, BAD)
            )
    top = 0 if has_heading else HEADING
    height = bottom + MARGIN - top
    return "\n".join(
        [
            f"<svg xmlns='http://www.w3.org/2000/svg' width='{WIDTH}' height='{height}' role='img' "
            f"viewBox='0 {top} {WIDTH} {height}' font-family='Helvetica, Arial, sans-serif' font-size='12' fill='{INK}'>",
            f"<title>{_escape(story.heading)}</title>",
            _box(0, top, WIDTH, height, "#ffffff"),
            *parts,
            "</svg>",
            "",
        ]
    )


def _legend(story: Story) -> Iterator[str]:
    left: float = MARGIN
    for kind, time in totals(story.spans, "kind"):
        label = f"{kind} {share(time, story.latency)}"
        yield _box(left, 77, 10, 10, COLOURS[kind]) + _text(left + 14, 86, label, 30)
        left += 30 + LETTER * len(label)


def _axis(latency: int, bottom: int) -> Iterator[str]:
    for left, head, anchor in (
        (MARGIN, "where", "start"),
        (WHAT, "what", "start"),
        (TOOK, "duration", "end"),
    ):
        yield _text(left, TOP - 7, head, 10, f"font-weight='bold' text-anchor='{anchor}'")
    seconds = latency / 1e9
    step, (factor, unit) = step_width(seconds, 6), scale_for(seconds, "s")
    for number in range(int(seconds / step + 1e-9) + 1):
        left_of_tick = LEFT + (RIGHT - LEFT) * number * step / seconds
        label = f"{number * step / factor:.6g} {unit}" if number else "0"
        yield _box(left_of_tick - 0.5, TOP - 3, 1, bottom - TOP + 3, PALE)
        yield _text(left_of_tick, TOP - 7, label, 12, f"fill='{SOFT}' text-anchor='middle'")


def _escape(text: str) -> str:
    """XML has no way to write control characters."""
    return html.escape("".join(letter if letter.isprintable() else " " for letter in text))


def _text(x: float, y: float, text: str, most: int, attributes: str = "") -> str:
    """@param most letters; the whole of a longer text is its tooltip"""
    shown = (
        _escape(text)
        if len(text) <= most
        else f"{_escape(text[:most - 1])}…<title>{_escape(text)}</title>"
    )
    return f"<text x='{x:.1f}' y='{y:g}' {attributes}>{shown}</text>"


def _box(x: float, y: float, width: float, height: float, colour: str, tooltip: str = "") -> str:
    return (
        f"<rect x='{x:.2f}' y='{y:g}' width='{width:.2f}' height='{height:g}' fill='{colour}'"
        + (f"><title>{_escape(tooltip)}</title></rect>" if tooltip else "/>")
    )
