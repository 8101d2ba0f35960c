# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Figures of a first screen, as the JSON that plotly.js takes: a few labeled bars, or lines over a
swept key.
"""

from __future__ import annotations

import math
import re
from textwrap import wrap
from typing import Mapping, NamedTuple, Sequence

from .._base.text import amount, scale_of
from . import figures
from .figures import Frame
from .report_figures import AXIS, Figure, layout, literal, scale, title, x_axis
from .report_page import Section

MOST_BARS = 24  # that a first screen has room for
LABEL_LETTERS = 22  # in a line of a bar's label
UNITS = {
    "1/s": "per second",
    "%": "percent",
    "s": "seconds",
    "ms": "milliseconds",
    "µs": "microseconds",
    "J": "joules",
    "mJ": "millijoules",
}  # as titles of axes


class Series(NamedTuple):
    """Values in a base unit, by their labels along the axis."""

    name: str
    values: Mapping[str, float]
    ci95: Mapping[str, float] = {}
    colour: str = ""


def panel(
    heading: str, figure: Figure, legend: Sequence[tuple[str, str]] = (), note: str = ""
) -> Section:
    """A figure that fills its box on the first screen; the page writes its heading."""
    look = {key: value for key, value in figure["layout"].items() if key not in ("title", "height")}
    top = 34 if look.get("annotations") else 8
    return Section(
        heading if re.match(r"p\d", heading) else heading[:1].upper() + heading[1:],
        note,
        {"": {**figure, "layout": {**look, "margin": {"l": 10, "r": 14, "t": top, "b": 10}}}},
        legend,
    )


def label(text: str, lines: int = 2) -> str:
    """A bar's label, folded."""
    return "<br>".join(
        map(literal, wrap(text, LABEL_LETTERS + 6 * (lines == 1), max_lines=lines, placeholder="…"))
    )


def bars(
    heading: str,
    series: Sequence[Series],
    unit: str,
    is_share: bool = False,
    is_stacked: bool = False,
    across: str = "",
) -> Section:
    """Horizontal bars with their values. @param across what their labels are values of"""
    labels = list(dict.fromkeys(text for own in series for text in own.values))
    shown = labels[: max(MOST_BARS // (1 if is_stacked else len(series)), 1)]
    ends = (
        [sum(own.values.get(text, 0.0) for own in series) for text in shown]
        if is_stacked
        else [own.values[text] for own in series for text in shown if text in own.values]
    )
    factor, name = scale_of(max((abs(end) for end in ends), default=0.0), unit, is_share)
    data: list[Figure] = []
    for own, colour in zip(series, _colours(series)):
        texts = [text for text in shown if text in own.values]
        said = [
            amount(own.values[text], unit, is_share).replace(" per second", "/s") for text in texts
        ]
        data.append(
            {
                "type": "bar",
                "orientation": "h",
                "name": literal(own.name),
                "legendgroup": own.name,
                "y": [shown.index(text) for text in texts],
                "x": [own.values[text] / factor for text in texts],
                "marker": {"color": colour},
                "text": said,
                "cliponaxis": False,
                "constraintext": "none",
                "textposition": "none" if is_stacked else "outside",
                "textfont": {"size": 12 if len(ends) <= MOST_BARS // 2 else 10},
                "hovertemplate": "%{fullData.name} %{text}<extra></extra>",
            }
        )
        if any(
            own.ci95.get(text) for text in texts
        ):  # at the bar's edge, so that it does not cross the value
            data[-1]["error_x"] = {
                "array": [own.ci95.get(text, 0.0) / factor for text in texts],
                "thickness": 1,
                "width": 3,
                "color": "#7F7F7F",
            }
            data[-1]["text"] = [
                text + "<br> " if len(ends) <= MOST_BARS // 3 else text for text in said
            ]
    most = max([*ends, 0.0]) / factor or 1.0
    figure = {
        "data": data,
        "layout": {
            **layout(""),
            "barmode": "stack" if is_stacked else "group",
            "bargap": max(0.2, 0.8 - 0.1 * len(ends)),
            "xaxis": {
                **AXIS,
                "range": [1.35 * min([*ends, 0.0]) / factor, most * (1.03 if is_stacked else 1.4)],
                "title": title(UNITS.get(name, name)),
                "tickangle": 0,
                "nticks": 5,
                "showticklabels": any(ends),
                "showgrid": any(ends),
            },
            "yaxis": {
                **AXIS,
                "tickmode": "array",
                "tickvals": list(range(len(shown))),
                "showgrid": False,
                "ticks": "",
                "ticktext": [label(text, min(max(16 // len(shown), 1), 3)) + " " for text in shown],
                "tickfont": {"size": 12 if len(shown) <= 12 else 10},
                "range": [len(shown) - 0.5, -0.5],
                "title": title(across),
            },
        },
    }
    note = f"The first {len(shown)} of {len(labels)} are shown; the table lists all." * (
        len(shown) < len(labels)
    )
    return panel(heading, figure, _legend(series), note)


def lines(
    heading: str, series: Sequence[Series], frame: Frame, unit: str, is_share: bool = False
) -> Section:
    """A line for each series over the main swept key, with the confidence intervals as error bars.
    """
    every = [value for own in series for value in own.values.values()]
    factor, name = scale_of(
        math.sqrt(min(every) * max(every)) if figures.wide(every) else max(every), unit, is_share
    )
    data: list[Figure] = []
    for own, colour in zip(series, _colours(series)):
        texts = [text for text in frame.texts if text in own.values]
        values, halves = (
            [found.get(text, 0.0) / factor for text in texts] for found in (own.values, own.ci95)
        )
        data.append(
            {
                "type": "scatter",
                "mode": "lines+markers",
                "name": literal(own.name),
                "legendgroup": own.name,
                "x": [figures.number_of(text) for text in texts],
                "y": values,
                "cliponaxis": False,
                "line": {"color": colour, "width": 2},
                "marker": {"size": 7},
                "error_y": {
                    "array": halves,
                    "thickness": 1,
                    "width": 3,
                    "visible": any(halves),
                    "arrayminus": [
                        min(half, value * (0.5 if figures.wide(every) else 1))
                        for value, half in zip(values, halves)
                    ],
                },
                "text": [
                    f"{literal(text)}: {amount(own.values[text], unit, is_share)}" for text in texts
                ],
                "hovertemplate": "%{fullData.name} %{text}<extra></extra>",
            }
        )
    vertical: Figure = {**AXIS, **plain_scale([value / factor for value in every])}
    vertical["title"] = title(UNITS.get(name, name))
    return panel(
        heading,
        {"data": data, "layout": {**layout(""), "xaxis": x_axis(frame), "yaxis": vertical}},
        _legend(series),
    )


def plain_scale(values: Sequence[float]) -> Figure:
    """An axis from zero, or a logarithmic one whose ticks are plain numbers."""
    if not figures.wide(values):
        return scale(list(values), "")
    decades = range(math.floor(math.log10(min(values))), math.ceil(math.log10(max(values))) + 1)
    ticks = [
        float(f"{digit}e{decade}")
        for decade in decades
        for digit in ((1, 2, 5) if figures.few_decades(values) else (1,))
    ]
    return {
        "type": "log",
        "tickmode": "array",
        "tickvals": ticks,
        "ticktext": [f"{tick:,.10g}" for tick in ticks],
    }


def _colours(series: Sequence[Series]) -> list[str]:
    return [
        own.colour or figures.CURVE_COLOURS[place % len(figures.CURVE_COLOURS)]
        for place, own in enumerate(series)
    ]


def _legend(series: Sequence[Series]) -> list[tuple[str, str]]:
    return [(own.name, colour) for own, colour in zip(series, _colours(series)) if own.name]
