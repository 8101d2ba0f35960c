# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The report of a search: a timeline for each schedule that it has singled out."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any, Sequence

from .._base.text import listed, noun, shortened
from .._figures import report_page
from .._figures.report_figures import AXIS, FAULT_COLOUR, layout, literal, title
from .._figures.report_page import Fact, Opening, Section, Table, Verdict
from .exploration import Exploration, Finding, tell_command
from .timeline import DELAYED, FAILED, IN_PROGRESS, UNAFFECTED, Span, Timeline

FAULT = "fault"
COLOURS = {
    FAULT: FAULT_COLOUR,
    UNAFFECTED: "#969696",
    IN_PROGRESS: "#0072B2",
    DELAYED: "#E69F00",
    FAILED: "#D55E00",
}
MOST_LANES = 14
MOST_LETTERS = 60  # of a label in a heading
HEAD = ("node", "operation", "effect", "outcome", "start [s]", "end [s]")


def write(out: Path, name: str, exploration: Exploration) -> Path:
    """Write report.html. @param name of the scenario @return its path"""
    told = [*exploration.findings, *exploration.errors]
    sentences = exploration.tell_verdict()
    if told:
        sentences += exploration.tell(told[0])
    if len(told) > 1:
        sentences.append(f"This is the first of {len(told)} findings below.")
    verdict = None
    if sentences and sentences[0].startswith("No: "):
        verdict = Verdict("No:", False)
        sentences[0] = sentences[0].removeprefix("No: ")
    facts = [Fact(label.capitalize(), text) for label, text in exploration.tell_coverage()]
    sections = [_show(exploration, number, finding) for number, finding in enumerate(told)]
    return report_page.write(
        out,
        name=name,
        swept=f"explore · search seed {exploration.seed}",
        opening=Opening("", sentences, verdict, [], [], facts),
        chapters=[("", sections)],
    )


def _show(exploration: Exploration, number: int, finding: Finding) -> Section:
    caption = f"{number + 1}. {shortened(finding.label, MOST_LETTERS)}"
    if finding.faults:
        causes = dict.fromkeys(f"{fault.type} of {fault.node}" for fault in finding.faults)
        caption += f": {listed(list(causes))}"
    note = " ".join(exploration.tell(finding))
    timeline = finding.timeline
    if timeline and timeline.origin:
        note += f" The result tables count from the start of the run: add {timeline.origin:.3f} s."
    if finding.file:
        note += f" Replay: {tell_command(finding.file)}"
    if not timeline or not timeline.faults:
        return Section(caption, note)
    rows = [
        [span.node, span.what, span.fate, span.outcome, _tell(span.begin), _tell(span.end)]
        for span in timeline.hit
    ]
    count = timeline.hit_count
    heading = f"{count:,} {noun(count, 'operations')} failed, delayed, or in progress at a fault"
    if count > len(rows):
        heading += f" (the first {len(rows)})"
    return Section(
        caption,
        note,
        plots={f"timeline-{number}": _draw(timeline)},
        legend=list(COLOURS.items()),
        is_wide=True,
        tables=[Table(HEAD, rows, 4, heading, is_folded=len(rows) > 10)] if rows else [],
    )


def _draw(timeline: Timeline) -> dict[str, Any]:
    """Return a figure with a lane for each node: faults as bars, and operations as lines."""
    operations = [*timeline.hit, *timeline.unaffected]
    lanes = list(dict.fromkeys(span.node for span in (*timeline.faults, *operations)))[:MOST_LANES]
    times = [time for span in (*timeline.faults, *operations) for time in (span.begin, span.end)]
    last = max(time for time in times if not math.isnan(time))
    faults = [
        fault._replace(end=last) if math.isnan(fault.end) else fault for fault in timeline.faults
    ]
    data = [_trace(FAULT, faults, lanes)]
    for fate in (UNAFFECTED, IN_PROGRESS, DELAYED, FAILED):
        data.append(_trace(fate, [span for span in operations if span.fate == fate], lanes))
    vertical: dict[str, Any] = {
        **AXIS,
        "tickvals": list(range(len(lanes))),
        "ticktext": [literal(lane) for lane in lanes],
        "range": [len(lanes) - 0.5, -0.5],
    }
    horizontal: dict[str, Any] = {**AXIS, "title": title("time since the start of the load [s]")}
    return {"data": data, "layout": {**layout(""), "xaxis": horizontal, "yaxis": vertical}}


def _trace(kind: str, spans: Sequence[Span], lanes: Sequence[str]) -> dict[str, Any]:
    x: list[float | None] = []
    y: list[float | None] = []
    texts = []
    for place, span in enumerate(span for span in spans if span.node in lanes):
        # Operations that last at the same time would hide each other.
        height = lanes.index(span.node) + (0 if kind == FAULT else (place % 5 - 2) * 0.07)
        x += [span.begin, span.begin if math.isnan(span.end) else span.end, None]
        y += [height, height, None]
        texts += [literal(f"{span.node}: {span.what} {span.outcome}".strip())] * 3
    return {
        "type": "scatter",
        "name": kind,
        "legendgroup": kind,
        "meta": kind,
        "mode": "lines+markers",
        "x": x,
        "y": y,
        "text": texts,
        "hovertemplate": "%{text}<br>%{x:.3f} s<extra></extra>",
        "opacity": 0.5 if kind == FAULT else 1,
        "line": {"color": COLOURS[kind], "width": 26 if kind == FAULT else 2},
        "marker": {
            "color": COLOURS[kind],
            "size": 26 if kind == FAULT else 6,
            "symbol": "line-ns-open" if kind == FAULT else "circle",
        },
    }


def _tell(time: float) -> str:
    return "" if math.isnan(time) else f"{time:.3f}"
