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

from . import figures
from .figures import PALE, Frame
from .marks import Gap, Mark, split, write_key
from .report_figures import (
    AXIS,
    Figure,
    add_strip,
    layout,
    literal,
    mark_points,
    scale,
    title,
    widen_hidden,
    x_axis,
)
from .report_page import Section
from .units import amount, scale_of

MOST_BARS = 24  # that a first screen has room for
LABEL_LETTERS = 22  # in a line of a bar's label
BOUND_COLOUR = "#D62728"
INFINITE_BAR = 1.1  # its length, as a multiple of the longest finite one
# How the title of an axis spells out a unit.
UNITS = {
    "1/s": "per second",
    "%": "percent",
    "s": "seconds",
    "ms": "milliseconds",
    "µs": "microseconds",
    "J": "joules",
    "mJ": "millijoules",
}


class Series(NamedTuple):
    """Values in a base unit, by their labels along the axis."""

    name: str
    values: Mapping[str, float]
    errors: Mapping[str, tuple[float, float]] = {}  # how far an interval reaches down and up
    colour: str = ""
    marks: Mapping[str, Mark] = {}  # also of labels that have no value

    def mark(self, label: str) -> Mark:
        """Return the mark at a label."""
        return self.marks.get(label, Mark())

    def results(self) -> Series:
        """Return the series without the values that are withheld."""
        kept = [label for label in self.values if not self.mark(label).is_withheld]
        return self._replace(
            values={label: self.values[label] for label in kept},
            errors={label: self.errors[label] for label in kept if label in self.errors},
        )


class Bound(NamedTuple):
    """A required value in a base unit, which a plot shows as a line."""

    value: float
    text: str


def panel(
    heading: str, figure: Figure, legend: Sequence[tuple[str, str]] = (), note: str = ""
) -> Section:
    """Return a figure that fills its box on the first screen; the page writes its heading."""
    look = {key: value for key, value in figure["layout"].items() if key not in ("title", "height")}
    top = 34 if look.get("annotations") else 8
    look["margin"] = {"l": 10, "r": 14, "t": top, "b": 10}
    if not re.match(r"p\d", heading):  # a percentile such as p95 stays in lower case
        heading = heading[:1].upper() + heading[1:]
    return Section(heading, note, {"": {**figure, "layout": look}}, legend)


def label(text: str, lines: int = 2) -> str:
    """Return a bar's label, wrapped into at most so many lines."""
    width = LABEL_LETTERS + 6 if lines == 1 else LABEL_LETTERS
    wrapped = wrap(text, width, max_lines=lines, placeholder="…")
    return "<br>".join(map(literal, wrapped))


def bars(
    heading: str,
    series: Sequence[Series],
    unit: str,
    is_share: bool = False,
    is_stacked: bool = False,
    across: str = "",
    bounds: Sequence[Bound] = (),
) -> Section:
    """Return a panel of horizontal bars with their values.

    An infinite one is pale and the longest. Withheld values have no bars, or pale ones if all are.

    @param across the title of the axis that has the bars' labels
    """
    labels = list(dict.fromkeys(text for bar_set in series for text in _labels_of(bar_set)))
    bars_per_label = 1 if is_stacked else len(series)
    shown = labels[: max(MOST_BARS // bars_per_label, 1)]
    results = [bar_set.results() for bar_set in series]
    if any(bar_set.values for bar_set in results):
        series = results
    ends = _bar_ends(series, shown, is_stacked)
    spanned = [*figures.finite(ends), *(bound.value for bound in bounds)]
    factor, name = scale_of(max((abs(end) for end in spanned), default=0.0), unit, is_share)
    longest = max([*spanned, *_interval_ends(results), 0.0]) / factor or 1.0
    if math.inf in ends:
        longest *= INFINITE_BAR
    data: list[Figure] = []
    for bar_set, drawn, colour in zip(series, results, _colours(series)):
        texts = [text for text in shown if text in _labels_of(bar_set)]
        values = [bar_set.values.get(text, 0.0) for text in texts]
        amounts = [_write_bar(bar_set, text, unit, is_share) for text in texts]
        trace: Figure = {
            "type": "bar",
            "orientation": "h",
            "name": literal(bar_set.name),
            "legendgroup": bar_set.name,
            "y": [shown.index(text) for text in texts],
            "x": [min(value / factor, longest) for value in values],
            "marker": {
                "color": colour,
                "opacity": [
                    1 if math.isfinite(drawn.values.get(text, math.nan)) else PALE for text in texts
                ],
            },
            "text": amounts,
            "cliponaxis": False,
            "constraintext": "none",
            "textposition": "none" if is_stacked else "outside",
            "textfont": {"size": 12 if len(ends) <= MOST_BARS // 2 else 10},
            "hovertemplate": "%{fullData.name} %{text}<extra></extra>",
        }
        if (error_bars := _error_bars(drawn, texts, factor))["visible"]:
            trace["error_x"] = {**error_bars, "color": "#7F7F7F"}
            if len(ends) <= MOST_BARS // 3:
                # Moves the value to the bar's edge, so that the error bar does not cross it.
                trace["text"] = [text + "<br> " for text in amounts]
        data.append(trace)
    horizontal = {
        **AXIS,
        "range": [1.35 * min([*ends, 0.0]) / factor, longest * (1.03 if is_stacked else 1.4)],
        "title": title(UNITS.get(name, name)),
        "tickangle": 0,
        "nticks": 5,
        "showticklabels": any(spanned),
        "showgrid": any(spanned),
    }
    figure = {
        "data": data,
        "layout": {
            **layout(""),
            "barmode": "stack" if is_stacked else "group",
            "bargap": max(0.2, 0.8 - 0.1 * len(ends)),
            "xaxis": horizontal,
            "yaxis": _label_axis(
                [series[0].mark(text).label(text) for text in shown] if is_stacked else shown,
                across,
            ),
            **_bound_lines(bounds, "x", factor),
        },
    }
    note = (
        "" if is_stacked else write_key(bar_set.mark(text) for bar_set in series for text in shown)
    )
    if len(shown) < len(labels):
        note = f"The first {len(shown)} of {len(labels)} are shown; the table lists all. {note}"
    return panel(heading, figure, _legend(series), note.strip())


def _labels_of(series: Series) -> list[str]:
    """Return the labels that have a value or a mark."""
    labels = dict.fromkeys([*series.marks, *series.values])
    return [text for text in labels if text in series.values or series.mark(text).symbols]


def _write_bar(series: Series, text: str, unit: str, is_share: bool) -> str:
    """Return what stands at the end of a bar."""
    mark = series.mark(text)
    if text not in series.values:
        return f"{mark.characters} {mark.words}"
    return mark.write(amount(series.values[text], unit, is_share).replace(" per second", "/s"))


def _bound_lines(bounds: Sequence[Bound], axis: str, factor: float) -> Figure:
    """Return the part of a layout that has a labeled line at each bound. @param axis x or y"""
    other = "y" if axis == "x" else "x"
    shapes = [
        {
            "type": "line",
            f"{axis}0": bound.value / factor,
            f"{axis}1": bound.value / factor,
            f"{other}ref": "paper",
            f"{other}0": 0,
            f"{other}1": 1,
            "line": {"color": BOUND_COLOUR, "width": 1.5, "dash": "dash"},
        }
        for bound in bounds
    ]
    key = {
        "text": literal(f"╌╌ required: {' and '.join(bound.text for bound in bounds)}"),
        "xref": "paper",
        "yref": "paper",
        "x": 1,
        "y": 1,
        "xanchor": "right",
        "yanchor": "bottom",
        "yshift": 6,
        "showarrow": False,
        "font": {"size": 12, "color": BOUND_COLOUR},
    }
    return {"shapes": shapes, "annotations": [key]} if bounds else {}


def is_one_bar(section: Section) -> bool:
    """Return whether a panel has a single bar, and so says no more than its number."""
    traces = [trace for plot in (section.plots or {}).values() for trace in plot["data"]]
    return len(traces) == 1 and traces[0]["type"] == "bar" and len(traces[0]["x"]) == 1


def _bar_ends(series: Sequence[Series], labels: Sequence[str], is_stacked: bool) -> list[float]:
    """Return the value at which each bar, or each stack of bars, ends."""
    if is_stacked:
        return [sum(bar_set.values.get(text, 0.0) for bar_set in series) for text in labels]
    ends = []
    for bar_set in series:
        ends += [bar_set.values[text] for text in labels if text in bar_set.values]
    return ends


def _label_axis(labels: Sequence[str], heading: str) -> Figure:
    """Return the vertical axis of horizontal bars, with the first label at the top."""
    count = len(labels)
    return {
        **AXIS,
        "tickmode": "array",
        "tickvals": list(range(count)),
        "showgrid": False,
        "ticks": "",
        "ticktext": [label(text, min(max(16 // count, 1), 3)) + " " for text in labels],
        "tickfont": {"size": 12 if count <= 12 else 10},
        "range": [count - 0.5, -0.5],
        "title": title(heading),
    }


def lines(
    heading: str,
    series: Sequence[Series],
    frame: Frame,
    unit: str,
    is_share: bool = False,
    bounds: Sequence[Bound] = (),
) -> Section:
    """Return a panel with a line for each series over the main swept key.

    Error bars show the confidence intervals. Infinite and withheld values are left out.
    """
    series = [curve.results() for curve in series]
    all_values = figures.finite(value for curve in series for value in curve.values.values())
    all_values += [bound.value for bound in bounds]
    all_values += _interval_ends(series)
    is_log = figures.wide(all_values)
    typical = (
        math.sqrt(min(all_values) * max(all_values)) if is_log else max(all_values, default=0.0)
    )
    factor, name = scale_of(typical, unit, is_share)
    stretches = []
    for curve, colour in zip(series, _colours(series)):
        texts = _drawn(curve, frame)
        parts = split([figures.number_of(text) for text in texts], _gaps(curve, frame))
        stretches += [(curve, colour, texts[part]) for part in parts]
    data: list[Figure] = []
    for curve, colour, texts in stretches:
        values = [curve.values[text] / factor for text in texts]
        tooltips = [
            f"{literal(text)}: "
            + curve.mark(text).qualify(amount(curve.values[text], unit, is_share))
            for text in texts
        ]
        trace = {
            "type": "scatter",
            "mode": "lines+markers",
            "name": literal(curve.name),
            "legendgroup": curve.name,
            "x": [figures.number_of(text) for text in texts],
            "y": values,
            "cliponaxis": False,
            "line": {"color": colour, "width": 2},
            "marker": {"size": 7},
            "error_y": _error_bars(curve, texts, factor),
            "text": tooltips,
            "hovertemplate": "%{fullData.name} %{text}<extra></extra>",
        }
        data.append(trace)
    spanned = [value / factor for value in all_values]
    widen_hidden(data, spanned)
    for (curve, _, texts), line in zip(stretches, data):
        mark_points(line, [curve.mark(text) for text in texts])
    vertical: Figure = {**AXIS, **plain_scale(spanned)}
    # plotly.js would put a bound at the very edge. On a logarithmic axis, its option to include a
    # value cuts off all that is higher.
    if bounds and is_log:
        vertical["range"] = [math.log10(min(spanned) / 1.5), math.log10(max(spanned) * 1.5)]
    elif bounds:
        vertical["autorangeoptions"] = {
            "include": [times * bound.value / factor for bound in bounds for times in (0.9, 1.1)]
        }
    vertical["title"] = title(UNITS.get(name, name))
    look = {**layout(""), "xaxis": x_axis(frame), "yaxis": vertical}
    figure: Figure = {"data": data, "layout": {**look, **_bound_lines(bounds, "y", factor)}}
    add_strip(
        figure,
        [
            (curve.name, colour, _gaps(curve, frame))
            for curve, colour in zip(series, _colours(series))
        ],
    )
    key = write_key(mark for curve in series for mark in curve.marks.values())
    return panel(heading, figure, _legend(series), key)


def _drawn(curve: Series, frame: Frame) -> list[str]:
    return [text for text in frame.texts if math.isfinite(curve.values.get(text, math.nan))]


def _gaps(curve: Series, frame: Frame) -> list[Gap]:
    drawn = _drawn(curve, frame)
    return [
        Gap(figures.number_of(text), mark)
        for text, mark in curve.marks.items()
        if mark.symbols and text not in drawn
    ]


def _error_bars(series: Series, texts: Sequence[str], factor: float) -> Figure:
    errors = [series.errors.get(text, (0.0, 0.0)) for text in texts]
    return {
        "array": [above / factor for _, above in errors],
        "arrayminus": [below / factor for below, _ in errors],
        "visible": any(map(any, errors)),
        "thickness": 1,
        "width": 3,
    }


def _interval_ends(series: Sequence[Series]) -> list[float]:
    """Return the ends of all error bars, which the axis has to include."""
    ends = []
    for curve in series:
        for text, (below, above) in curve.errors.items():
            ends += [curve.values[text] - below, curve.values[text] + above]
    return figures.finite(ends)


def plain_scale(values: Sequence[float]) -> Figure:
    """Return an axis from zero, or a logarithmic one whose ticks are plain numbers."""
    if not figures.wide(values):
        return scale(list(values), "")
    decades = range(math.floor(math.log10(min(values))), math.ceil(math.log10(max(values))) + 1)
    digits = (1, 2, 5) if figures.few_decades(values) else (1,)
    ticks = [float(f"{digit}e{decade}") for decade in decades for digit in digits]
    return {
        "type": "log",
        "tickmode": "array",
        "tickvals": ticks,
        "ticktext": [f"{tick:,.10g}" for tick in ticks],
    }


def _colours(series: Sequence[Series]) -> list[str]:
    return [
        curve.colour or figures.CURVE_COLOURS[place % len(figures.CURVE_COLOURS)]
        for place, curve in enumerate(series)
    ]


def _legend(series: Sequence[Series]) -> list[tuple[str, str]]:
    return [(curve.name, colour) for curve, colour in zip(series, _colours(series)) if curve.name]
