# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The waterfall as an SVG file that needs no script, font or style sheet."""

from __future__ import annotations

import html
from typing import Iterator, NamedTuple

from .._base.text import scale_for
from .._store.whole import step_width
from .spans import Kind
from .story import MOST_FAULTS, Story
from .waterfall import describe, duration, lines_of, share, totals

# The palette of Okabe and Ito, which readers with a colour vision deficiency can tell apart.
COLOURS = {
    Kind.COMPUTATION: "#0072B2",
    Kind.DISK: "#CC79A7",
    Kind.TRANSMISSION: "#009E73",
    Kind.PROPAGATION: "#56B4E9",
    Kind.QUEUE: "#E69F00",
    Kind.RETRANSMISSION: "#D55E00",
    Kind.TIMER: "#8A949E",
}
INK = "#24313f"  # of text
SOFT = "#5b6875"  # of secondary text
PALE = "#d5dbe1"  # of grid lines
STRIPE = "#f4f6f8"  # behind every other line
BAD = "#b3261e"  # of faults
MOST_LINES = 32
MARGIN = 16  # [px]
HEADING = 64  # [px] the height of the heading
LEGEND = 77  # [px] where the legend begins
TEXT = 20  # [px] the height of a line of text, and of a bar with its margins
WHAT = 190  # [px] where the column `what` begins
LETTER = 6.4  # [px] that a letter takes, on average


class Form(NamedTuple):
    """Where the parts of a line are [px]."""

    width: int
    took: int  # where a duration ends
    left: int  # where the bars begin
    right: int  # where they end
    drop: int  # how far a bar is below its text; 0: next to it
    steps: int  # of the time axis, at most


WIDE = Form(width=1000, took=560, left=572, right=972, drop=0, steps=6)
NARROW = Form(width=380, took=364, left=MARGIN, right=356, drop=14, steps=4)


def svg_of(story: Story, has_heading: bool = True, form: Form = WIDE) -> str:
    """Return the SVG file. @param has_heading false where a page has it"""
    lines = lines_of(story.spans, MOST_LINES)
    faults = story.faults[:MOST_FAULTS]
    legend, first = _legend(story, form)
    pitch = TEXT + form.drop
    bottom = first + pitch * (len(lines) + len(faults))

    def x(time: int) -> float:
        passed = min(max((time - story.row.begin) / story.latency, 0), 1)
        return form.left + (form.right - form.left) * passed

    parts = []
    if has_heading:
        parts += [
            _text(MARGIN, 26, story.heading, 110, "font-size='16' font-weight='bold'"),
            _text(MARGIN, 45, story.origin, 150, f"fill='{SOFT}'"),
            _text(MARGIN, 63, story.verdict, 150),
        ]
    parts += legend
    parts += [
        _box(MARGIN / 2, first + pitch * place, form.width - MARGIN, pitch, STRIPE)
        for place in range(0, len(lines) + len(faults), 2)
    ]
    parts += _axis(story.latency, form, first, bottom)
    for place, line in enumerate(lines):
        y = first + pitch * place
        bar = y + form.drop + 4
        main_kind, _ = totals(line.spans, lambda span: span.kind)[0]
        if form.drop:
            parts.append(_text(MARGIN, y + 14, f"{line.place}: {line.text}", 50))
        else:
            parts += [_text(MARGIN, y + 14, line.place, 27), _text(WHAT, y + 14, line.text, 53)]
        parts += [
            _text(form.took, y + 14, duration(line.duration), 12, "text-anchor='end'"),
            _box(x(line.begin), bar, 1.5, TEXT - 8, COLOURS[main_kind]),
        ]
        for span in line.spans:
            left = x(span.begin)
            width = x(span.end) - left
            if width >= 0.01:
                tooltip = f"{span.place}: {span.name}, {duration(span.duration)}"
                parts.append(_box(left, bar, width, TEXT - 8, COLOURS[span.kind], tooltip))
    for place, fault in enumerate(faults, len(lines)):
        y = first + pitch * place
        end = story.row.end if fault.end is None else fault.end
        text = describe(fault, story.row.begin)
        parts.append(_text(MARGIN, y + 14, text, int(form.took / LETTER) - 2, f"fill='{BAD}'"))
        if end >= story.row.begin:
            width = max(x(end) - x(fault.begin), 3)
            parts.append(_box(x(fault.begin), y + form.drop + 7, width, TEXT - 14, BAD))
    top = 0 if has_heading else HEADING
    height = bottom + MARGIN - top
    return "\n".join(
        [
            f"<svg xmlns='http://www.w3.org/2000/svg' width='{form.width}' height='{height}' "
            f"role='img' viewBox='0 {top} {form.width} {height}' "
            f"font-family='Helvetica, Arial, sans-serif' font-size='12' fill='{INK}'>",
            f"<title>{_escape(story.heading)}</title>",
            _box(0, top, form.width, height, "#ffffff"),
            *parts,
            "</svg>",
            "",
        ]
    )


def _legend(story: Story, form: Form) -> tuple[list[str], int]:
    """Return the entries of the legend, and where the first line below it begins [px]."""
    entries = []
    left: float = MARGIN
    y = LEGEND
    for kind, time in totals(story.spans, lambda span: span.kind):
        label = f"{kind.value} {share(time, story.latency)}"
        if left + 14 + LETTER * len(label) > form.width:
            left, y = MARGIN, y + TEXT
        entries.append(_box(left, y, 10, 10, COLOURS[kind]) + _text(left + 14, y + 9, label, 30))
        left += 30 + LETTER * len(label)
    return entries, y + 45


def _axis(latency: int, form: Form, top: int, bottom: int) -> Iterator[str]:
    heads = ((MARGIN, "where", "start"), (WHAT, "what", "start"), (form.took, "duration", "end"))
    for left, head, anchor in () if form.drop else heads:
        yield _text(left, top - 7, head, 10, f"font-weight='bold' text-anchor='{anchor}'")
    seconds = latency / 1e9
    step = step_width(seconds, form.steps)
    factor, unit = scale_for(seconds, "s")
    for number in range(int(seconds / step + 1e-9) + 1):
        left_of_tick = form.left + (form.right - form.left) * number * step / seconds
        label = f"{number * step / factor:.6g} {unit}" if number else "0"
        yield _box(left_of_tick - 0.5, top - 3, 1, bottom - top + 3, PALE)
        yield _text(left_of_tick, top - 7, label, 12, f"fill='{SOFT}' text-anchor='middle'")


def _escape(text: str) -> str:
    """Escape a text, with spaces for control characters, which XML has no way to write."""
    return html.escape("".join(letter if letter.isprintable() else " " for letter in text))


def _text(x: float, y: float, text: str, most: int, attributes: str = "") -> str:
    """Return a text element. @param most letters; the whole of a longer text is its tooltip"""
    shown = _escape(text)
    if len(text) > most:
        shown = f"{_escape(text[:most - 1])}…<title>{shown}</title>"
    return f"<text x='{x:.1f}' y='{y:g}' {attributes}>{shown}</text>"


def _box(x: float, y: float, width: float, height: float, colour: str, tooltip: str = "") -> str:
    tag = f"<rect x='{x:.2f}' y='{y:g}' width='{width:.2f}' height='{height:g}' fill='{colour}'"
    return f"{tag}><title>{_escape(tooltip)}</title></rect>" if tooltip else f"{tag}/>"
