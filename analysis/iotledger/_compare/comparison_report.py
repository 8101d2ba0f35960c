# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""comparison.html: the answer on two results, their networks, and their figures side by side."""

from __future__ import annotations

import math
import os
from dataclasses import replace
from pathlib import Path
from typing import Any, Mapping, Sequence
from urllib.parse import quote

import pandas as pd

from .._base.text import clipped
from .._figures import panels, report_page
from .._figures.report_figures import AXIS, Figure, layout, literal, title
from .._figures.report_page import MAX_ROWS, Fact, Network, Opening, Section, Table
from .._results.result import Result
from .._subjects import network
from .._trust.trust import Trust
from . import comparison_answer, comparison_text
from .comparison_answer import Row, place_of
from .comparison_text import name_of, tell_ratio

NAME = "comparison.html"
COLOURS = {
    "higher": "#D55E00",
    "lower": "#0072B2",
    "same": "#009E73",
    "unclear": "#7F7F7F",
    "untested": "#CC79A7",
}
MOST_RATIOS = 8  # in the plot
MOST_DIFFERENCES = 3  # on the first screen


def write(
    out: Path,
    a: Result,
    b: Result,
    rows: pd.DataFrame,
    keys: Sequence[str],
    differences: Mapping[str, tuple[str, str]],
    notes: Sequence[str],
    trusts: Sequence[Trust],
    question: str,
    sentences: Sequence[str],
) -> Path:
    """Writes the page.

    @param rows of a comparison's table, with short labels and their marks
    @param keys that are swept
    """
    records: list[Any] = rows.to_dict("records")
    ranked = comparison_answer.ranked(records)
    sides = {"A": a, "B": b}
    names = {letter: result.folder.resolve().name for letter, result in sides.items()}
    changed = []
    for key, values in differences.items():
        first, second = comparison_text.tell_apart(values)
        changed.append(f"{key} is {first} in A and {second} in B")
    mentioned = changed[:MOST_DIFFERENCES]
    if len(changed) > MOST_DIFFERENCES:
        mentioned.append(f"{len(changed) - MOST_DIFFERENCES} more")
    facts = [
        Fact("Scenarios", "; ".join(mentioned) or "No setting differs."),
        *(Fact("Note", note) for note in notes),
    ]
    facts += [
        Fact("Details", f"Report of {letter}", quote(Path(os.path.relpath(path, out)).as_posix()))
        for letter, result in sides.items()
        if (path := result.folder / "report.html").is_file()
    ]
    pictures = [
        network.describe(result._evaluated, f"{letter}: {names[letter]}")
        for letter, result in sides.items()
    ]
    boxes = {letter: trust.table for letter, trust in zip(sides, trusts) if trust.table}
    if "A" in boxes and boxes["A"] == boxes.get("B"):
        boxes = {"A and B": boxes["A"]}
    opening = Opening(
        question,
        sentences,
        None,
        [_ratios(ranked, records, keys)] if ranked else [],
        _joined([picture for picture in pictures if picture]),
        facts,
        [replace(box, heading=f"How far to trust {letter}") for letter, box in boxes.items()],
    )
    head, cells = comparison_text.table_of(rows.head(MAX_ROWS), keys)
    sections = [
        Section(
            "Figures",
            "Values are means unless a row names another statistic. The interval is the 95 % "
            "confidence interval of the ratio B / A. A difference is significant if the interval "
            "excludes 1. comparison.csv has all quantities and statistics.",
            tables=[Table(head, cells, len(keys) + 1)],
        )
    ]
    if differences:
        sections.append(
            Section(
                "Differences between the scenarios",
                tables=[
                    Table(
                        ["key", "A", "B"],
                        [[key, *map(clipped, values)] for key, values in differences.items()],
                        3,
                    )
                ],
            )
        )
    return report_page.write(
        out,
        NAME,
        name=f"{names['A']} and {names['B']}",
        swept="comparison",
        opening=opening,
        chapters=[("", sections)],
        scenario="",
    )


def _joined(networks: list[Network]) -> list[Network]:
    """Return one network for two with the same picture. A line that only one has names its side."""
    if len(networks) < 2 or networks[0].picture != networks[1].picture:
        return networks
    a, b = networks
    caption = a.caption if a.caption == b.caption else f"A: {a.caption}; B: {b.caption}"
    faults = [fault if fault in b.faults else f"A: {fault}" for fault in a.faults]
    faults += [f"B: {fault}" for fault in b.faults if fault not in a.faults]
    return [Network("Simulated network of A and B", a.picture, caption, faults)]


def _write_marks(row: Row, place: int, left: float) -> Figure:
    """Return the marks of a row as a text at its left end, above the ratio if it has one."""
    return {
        "type": "scatter",
        "mode": "text",
        "x": [left],
        "y": [place],
        "text": [f" {row['marks']}"],
        "textposition": "middle right" if row["is_withheld"] else "top right",
        "textfont": {"size": 11},
        "cliponaxis": False,
        "hoverinfo": "skip",
    }


def _ratios(ranked: Sequence[Row], rows: Sequence[Row], keys: Sequence[str]) -> Section:
    """The ratios that rank first, in the order of the table, on a logarithmic axis."""
    chosen = {id(row) for row in ranked[:MOST_RATIOS]}
    shown = [row for row in rows if id(row) in chosen]
    results = [row for row in shown if not row["is_withheld"]]
    finite = [row["ratio"] for row in results if 0 < row["ratio"] < math.inf]
    least: float
    most: float
    least, most = min([0.95, *finite]), max([1.05, *finite])
    bounds = [row[end] for row in results for end in ("low", "high") if 0 < row[end] < math.inf]
    least, most = max(min([least, *bounds]), least / 4), min(max([most, *bounds]), most * 4)
    margin = (most / least) ** 0.06
    least, most = least / margin, most * margin

    def within(value: float, otherwise: float) -> float:
        return otherwise if math.isnan(value) else min(max(value, least), most)

    data: list[Figure] = []
    for place, row in enumerate(shown):
        if row["marks"]:
            data.append(_write_marks(row, place, least))
        if row["is_withheld"]:
            continue
        x = within(row["ratio"], 1.0)
        mark = (
            "circle"
            if x == row["ratio"]
            else "triangle-right"
            if x < row["ratio"]
            else "triangle-left"
        )
        data.append(
            {
                "type": "scatter",
                "mode": "markers",
                "x": [x],
                "y": [place],
                "legendgroup": row["verdict"],
                "marker": {"color": COLOURS[row["verdict"]], "size": 9, "symbol": mark},
                "cliponaxis": False,
                "error_x": {
                    "array": [within(row["high"], x) - x],
                    "arrayminus": [x - within(row["low"], x)],
                    "thickness": 1.5,
                    "width": 0,
                    "color": COLOURS[row["verdict"]],
                },
                "text": [
                    literal(f"{name_of(row)} {place_of(row, keys)}: {tell_ratio(row['ratio'])}")
                ],
                "hovertemplate": "%{text}<extra></extra>",
            }
        )
    labels = [
        "<br>".join(panels.label(text, 1) for text in (name_of(row), place_of(row, keys)) if text)
        for row in shown
    ]
    ticks: Figure
    ticks = (
        {"tickmode": "array", "tickvals": [0.1, 0.2, 0.5, 1, 2, 5, 10], "tickformat": "~g"}
        if 4 < most / least < 20
        else panels.plain_scale([least, most])
        if most / least >= 20
        else {"nticks": 5}
    )
    note = ""
    if len(shown) < len(ranked):
        note = f"The {len(shown)} main differences of {len(ranked)}."
    return panels.panel(
        "ratio B / A, with its 95 % confidence interval",
        {
            "data": data,
            "layout": {
                **layout(""),
                "shapes": [
                    {
                        "type": "line",
                        "yref": "paper",
                        "y0": 0,
                        "y1": 1,
                        "x0": 1,
                        "x1": 1,
                        "line": {"color": "#7F7F7F", "width": 1.2},
                    }
                ],
                "xaxis": {
                    **AXIS,
                    **ticks,
                    "type": "log",
                    "range": [math.log10(least), math.log10(most)],
                    "title": title("B / A"),
                },
                "yaxis": {
                    **AXIS,
                    "tickmode": "array",
                    "tickvals": list(range(len(shown))),
                    "ticktext": labels,
                    "tickfont": {"size": 11},
                    "range": [len(shown) - 0.5, -0.5],
                },
            },
        },
        [
            (name, colour)
            for name, colour in COLOURS.items()
            if any(row["verdict"] == name for row in results)
        ],
        note,
    )
