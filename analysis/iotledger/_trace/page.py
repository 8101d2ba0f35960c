# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The page of one operation: its picture, its faults, its longest waits, all spans and its row."""

from __future__ import annotations

from html import escape
from typing import Iterable, Sequence

from .picture import NARROW, svg_of
from .story import Story
from .waterfall import OWN_LINE, describe, duration, meanwhile, share

STYLE = """
:root { color-scheme: light dark; --ink: #24313f; --soft: #5b6875; --line: #dde3e8; \
--page: #f4f6f8; --ground: #fff; }
@media (prefers-color-scheme: dark) {
  :root { --ink: #dfe5eb; --soft: #9fabb7; --line: #37414c; --page: #14191f; --ground: #1d242c; }
  svg { filter: invert(0.88) hue-rotate(180deg); }
}
body { margin: 0; background: var(--page); color: var(--ink); \
font: 15px/1.5 system-ui, sans-serif; }
main { max-width: 1100px; margin: 0 auto; padding: 20px 16px 60px; }
h1 { margin: 0; font-size: 25px; line-height: 1.2; }
h1, p, li { overflow-wrap: anywhere; }
h2, summary { margin: 28px 0 6px; font-size: 18px; font-weight: bold; }
p { margin: 6px 0; }
.note { color: var(--soft); }
.scroll { overflow-x: auto; margin-top: 10px; background: var(--ground); \
border: 1px solid var(--line);
  border-radius: 8px; }
svg { display: block; width: 100%; height: auto; }
.narrow { display: none; max-width: 520px; }
@media (max-width: 900px) {
  .wide { display: none; }
  .narrow { display: block; }
  main table th, main table td { padding: 4px; font-size: 12px; }
  main > .scroll td:not(.number) { overflow-wrap: anywhere; }
}
table { border-collapse: collapse; width: 100%; font-size: 13px; \
font-variant-numeric: tabular-nums; }
th, td { padding: 4px 10px; text-align: left; border-bottom: 1px solid var(--line); }
.number { text-align: right; white-space: nowrap; }
"""


def page_of(story: Story, stem: str) -> str:
    """Return the HTML page. @param stem of the names of the SVG and the JSON file next to it"""
    begin = story.row.begin
    waits = [
        [
            duration(span.duration),
            share(span.duration, story.latency),
            span.place,
            span.name,
            meanwhile(span),
        ]
        for span in story.spans
        if span.duration >= OWN_LINE * story.latency and meanwhile(span)
    ]
    spans = [
        [
            duration(span.begin - begin),
            duration(span.duration),
            span.place,
            span.kind.value,
            span.name,
            span.subject,
            span.link,
            f"{span.size:,} B" if span.size else "",
        ]
        for span in story.spans
    ]
    parts = [
        f"<h1>{escape(story.heading)}</h1><p>{escape(story.verdict)}</p>"
        f"<p class='note'>{escape(story.origin)}. "
        f"Also as <a href='{escape(stem)}.svg'>SVG</a>, and as "
        f"<a href='{escape(stem)}.json'>JSON for Perfetto</a>.</p>",
        f"<div class='scroll wide'>{svg_of(story, has_heading=False)}</div>",
        f"<div class='scroll narrow'>{svg_of(story, has_heading=False, form=NARROW)}</div>",
    ]
    if waits:
        wait_table = _table(["duration", "share", "where", "what", "ended after"], waits, 2)
        parts.append(
            "<h2>What the long waits were for</h2>"
            "<p class='note'>Each of these waits ended when some other work finished. "
            f"The last column shows what that work spent its time on.</p>{wait_table}"
        )
    if story.faults:
        faults = "".join(f"<li>{escape(describe(fault, begin))}</li>" for fault in story.faults)
        parts.append(
            "<h2>Faults and elections</h2>"
            f"<p class='note'>Times count from the start of the operation.</p><ul>{faults}</ul>"
        )
    span_head = ["start", "duration", "where", "kind", "what", "subject", "link of", "size"]
    parts.append(
        f"<details><summary>All {len(spans):,} spans of the critical path</summary>"
        f"{_table(span_head, spans, 2)}</details>"
    )
    row_table = _table(["column", "value"], story.row.cells.items(), 0)
    parts.append(f"<details><summary>The row</summary>{row_table}</details>")
    body = "\n".join(parts)
    return (
        "<!DOCTYPE html>\n<html lang='en'><head><meta charset='utf-8'>"
        "<meta name='viewport' content='width=device-width, initial-scale=1'>"
        f"<title>{escape(story.row.id)}: {escape(story.heading)}</title>"
        f"<style>{STYLE}</style></head>\n"
        f"<body><main>\n{body}\n</main></body></html>\n"
    )


def _table(head: Sequence[str], rows: Iterable[Sequence[str]], numbers: int) -> str:
    """Return an HTML table. @param numbers how many of the first columns hold numbers"""

    def line(tag: str, cells: Sequence[str]) -> str:
        elements = []
        for place, cell in enumerate(cells):
            attributes = " class=number" if place < numbers else ""
            elements.append(f"<{tag}{attributes}>{escape(cell)}</{tag}>")
        return f"<tr>{''.join(elements)}</tr>\n"

    body = "".join(line("td", row) for row in rows)
    return f"<div class='scroll'><table>{line('th', head)}{body}</table></div>"
