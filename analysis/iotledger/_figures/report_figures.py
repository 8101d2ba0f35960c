# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The report's interactive figures, as the JSON that plotly.js takes."""

from __future__ import annotations

import html
import math
from dataclasses import replace
from typing import Any, Collection, Iterable, Mapping, NamedTuple, Sequence

import numpy as np
import pandas as pd

from .._base import text
from .._base.definitions import STAGE_LABELS
from .._base.points import short_names
from .._base.text import SCALES, interval, scale_for
from . import figures, marks
from .figures import Bar, Curve, Frame
from .marks import Gap, Mark
from .units import human

Figure = dict[str, Any]

# Colours of text, axes and ground are the page's, by templates/report.js.
FONT = {"family": "system-ui, -apple-system, 'Segoe UI', Roboto, 'Helvetica Neue', sans-serif",
        "size": 13}
AXIS = {"zeroline": False, "showline": True, "ticks": "outside", "automargin": True}
SECONDS = {"tickformat": "~s", "ticksuffix": "s"}  # 0.02 as 20ms
LIGHTEST, DARKEST = (240, 245, 250), (8, 81, 156)  # red, green and blue of a map's least and most
MAX_POINTS = 150  # of a curve over time, so that the report stays small
DIGITS = 5  # significant ones of what is drawn over time
MAX_FAULTS = 20  # that are marked
WHOLE_PAGE, HALF_PAGE, A_THIRD = 180, 85, 52  # letters of labels that figures of these widths have room for
LABEL_ROWS, LABEL_HEIGHT = 2, 13  # of the names of faults above a plot; [px]
FAULT_COLOUR = "#CC79A7"
# For each kind of line, the pattern of plotly.js that a bar has instead, and its name.
PATTERNS = {"solid": ("", "plain"), "dot": (".", "dotted"), "dash": ("/", "hatched"), "dashdot": ("x", "crossed"),
            "longdash": ("-", "striped"), "longdashdot": ("+", "checked")}
MAX_TOTALS = 60  # bars above which their totals would overlap
CLOSE = 0.01  # share of an axis within which one line covers another
EDGES, MOST_WIDENING = 3.5, 12  # [px] that a covered line is wider than the one above it, and than the top one
MAX_BARS = 120  # bars that are drawn
STRIP_ROW, MOST_STRIP = 0.08, 0.35  # heights of the strip of gaps, as shares of a figure
NO_RESULT = "rgb(224,224,224)"  # the colour of a map's cell whose value is withheld


def latency(summary: pd.DataFrame, frame: Frame, operation: str, noun: str, name: str = "") -> Figure:
    """Mean latency over the main swept key, a curve per other combination, with its interval.

    @param name of the operation, if it is called otherwise
    """
    found = figures.curves(summary, frame, f"{operation}.latency")
    vertical = {**SECONDS, "title": title("mean latency")}
    return over_key(found, frame, figures.title_of(name or operation), vertical, "s", noun,
                    figures.colours_in(summary, frame))


def surface(summary: pd.DataFrame, frame: Frame, quantity: str, heading: str) -> Figure | None:
    """Means over two swept keys as a map, the darker the more; nothing unless both are numeric."""
    rows = summary[(summary["quantity"] == quantity) & np.isfinite(summary["mean"])]
    if rows.empty or len(frame.curve_keys) != 1 or not frame.numeric:
        return None
    key = frame.curve_keys[0]
    if not figures.is_numeric(heights := sorted(rows[key].unique(), key=figures.number_of)):
        return None
    y, means = rows[key].tolist(), rows["mean"].tolist()
    x, columns = ([figures.value_text(frame, text) for text in texts] for texts in (rows[frame.x_key], frame.texts))
    unit = rows["unit"].iloc[0]
    cells = [Cell(mean, human(mean, unit), frame.marks.at(point, quantity, unit))
             for point, mean in zip(rows["point"], means)]
    return heat_map(dict(zip(zip(x, y), cells)), (frame.title, columns),
                    (figures.spoken(short_names([frame.x_key, key])[key]), heights), heading, cells)


class Cell(NamedTuple):
    """A value in a map."""

    value: float
    text: str
    mark: Mark


def shades_of(cells: Iterable[Cell]) -> dict[float, float]:
    """How dark the value of each cell is, from 0 to 1. A withheld or infinite one has no part in that."""
    values = figures.finite(cell.value for cell in cells if not cell.mark.is_withheld)
    scaled = [math.log(value) for value in values] if figures.wide(values) else values
    least, most = min(scaled, default=0.0), max(scaled, default=0.0)
    return {value: (place - least) / ((most - least) or 1.0) for value, place in zip(values, scaled)}


def heat_map(cells: Mapping[tuple[str, str], Cell], across: tuple[str, list[str]], up: tuple[str, list[str]],
             heading: str, alike: Iterable[Cell]) -> Figure:
    """A map over two keys.

    @param cells by column and row @param across, up title and labels @param alike the cells of all maps of one scale
    """
    (x_title, columns), (y_title, rows), known = across, up, shades_of(alike)
    shades = [None if cell.mark.is_withheld else known.get(cell.value, 1.0) for cell in cells.values()]
    return with_key({"data": [
        {"type": "scatter", "mode": "text", "hoverinfo": "skip",
         "text": [cell.mark.write(cell.text) for cell in cells.values()],
         "x": [literal(column) for column, _ in cells], "y": [literal(row) for _, row in cells],
         "textfont": {"size": 11, "color": ["#ffffff" if shade and shade > 0.5 else "#24313f" for shade in shades]}}],
        "layout": {**layout(heading),
                   "shapes": [_cell(columns.index(column), rows.index(row), shade)
                              for (column, row), shade in zip(cells, shades)],
                   "xaxis": {**_categories([*map(literal, columns)]), "title": title(x_title)},
                   "yaxis": {**_categories([*map(literal, rows)]), "title": title(y_title)}}},
        [cell.mark for cell in cells.values()])


def with_key(figure: Figure, shown: Iterable[Mark]) -> Figure:
    """A figure with the key of some marks above its right corner, if they have symbols."""
    if key := marks.write_key(shown):
        figure["layout"]["annotations"] = [
            {"text": key, "xref": "paper", "yref": "paper", "x": 1, "y": 1, "xanchor": "right", "yanchor": "bottom",
             "yshift": 3, "showarrow": False, "font": {"size": 12}}]
    return figure


def mark_points(trace: Figure, shown: Sequence[Mark]) -> None:
    """Gives the markers of a line the symbols of their points, and writes them above bars."""
    if not marks.symbols_in(shown):
        return
    if trace["type"] == "bar":
        trace.update(texttemplate=[mark.characters or " " for mark in shown], textposition="outside", cliponaxis=False)
        return
    marker = trace["marker"]
    marker["symbol"] = [mark.symbols[0].plotly if mark.symbols else "circle" for mark in shown]
    marker["size"] = [marker["size"] + (5 if mark.symbols else 0) for mark in shown]
    # plotly.js takes several sizes for a bubble chart, which is translucent and has white outlines.
    marker.update(opacity=1, line={"width": [2 if name.endswith("-open") else 0 for name in marker["symbol"]]})


def add_strip(figure: Figure, curves: Sequence[tuple[str, str, Sequence[Gap]]]) -> None:
    """Marks the gaps of some curves in a strip above the vertical axis. @param curves label, colour and gaps of each"""
    every = [gap for _, _, gaps in curves for gap in gaps]
    if not every:
        return
    rows = marks.stack(every)
    count, look = max(rows) + 1, figure["layout"]
    bottom = 1 - min(STRIP_ROW * count, MOST_STRIP)
    look["yaxis"]["domain"] = [0, bottom - 0.04]
    if not any(trace["y"] for trace in figure["data"]) and not look.get("shapes"):
        look["yaxis"].update(showticklabels=False, showgrid=False, ticks="")
        figure["data"].append({"type": "scatter", "x": [], "y": []})  # or plotly.js would leave out both axes
    look["yaxis2"] = {**AXIS, "domain": [bottom, 1], "range": [-0.5, count - 0.5], "fixedrange": True, "ticks": "",
                      "showgrid": False, "showline": False, "tickfont": {"size": 11}, "tickmode": "array",
                      "tickvals": [(count - 1) / 2], "ticktext": [marks.name_gaps(every)]}
    look["shapes"] = [*look.get("shapes", ()),
                      {"type": "rect", "layer": "below", "xref": "paper", "yref": "paper", "x0": 0, "x1": 1,
                       "y0": bottom, "y1": 1, "line": {"width": 0}, "fillcolor": "rgba(127,127,127,0.12)"}]
    remaining = iter(rows)
    for label, colour, gaps in curves:
        if gaps:
            trace = {"type": "scatter", "mode": "markers", "yaxis": "y2", "name": literal(label), "legendgroup": label,
                     "x": [gap.x for gap in gaps], "y": [next(remaining) for _ in gaps], "cliponaxis": False,
                     "marker": {"color": colour, "size": 6}, "text": [gap.mark.words for gap in gaps],
                     "hovertemplate": "%{fullData.name} %{text}<extra></extra>"}
            mark_points(trace, [gap.mark for gap in gaps])
            figure["data"].append(trace)


def _categories(names: list[str]) -> Figure:
    return {**AXIS, "type": "category", "categoryarray": names, "showgrid": False,
            "range": [-0.5, len(names) - 0.5]}


def _cell(column: int, row: int, share: float | None) -> Figure:
    """A cell of a map. @param share how dark it is, 0 to 1; None if it has no result"""
    colour = ",".join(f"{light + (share or 0.0) * (dark - light):.0f}" for light, dark in zip(LIGHTEST, DARKEST))
    return {"type": "rect", "layer": "below", "line": {"width": 0},
            "fillcolor": NO_RESULT if share is None else f"rgb({colour})",
            "x0": column - 0.49, "x1": column + 0.49, "y0": row - 0.49, "y1": row + 0.49}


def throughput(summary: pd.DataFrame, frame: Frame, label: str) -> Figure:
    """Throughput of a round over the main swept key."""
    found = figures.curves(summary, frame, f"{label}.throughput")
    return over_key(found, frame, figures.title_of(label), {"title": title("throughput [1/s]")}, "1/s",
                    "repetitions", figures.colours_in(summary, frame))


def over_key(found: list[Curve], frame: Frame, heading: str, vertical: Figure, unit: str,
             noun: str, colours: Mapping[str, str], dashes: Mapping[str, str] | None = None) -> Figure:
    """Curves over the main swept key, each with its interval; bars if its values are categories.

    @param vertical what the vertical axis has beside the usual @param noun what the means are over
    @param colours of the curves by label
    @param dashes of the curves by label if colours do not tell them apart; then there are too many to draw intervals
    """
    data: list[Figure] = []
    means = [value for curve in found for value in curve.mean]
    if unit == "B" and not (frame.numeric and figures.wide(means)):
        vertical = {**vertical, **in_bytes(means)}
        factor = scale_for(max(means, default=0.0), unit)[0]
        found = [replace(curve, **{name: [value / factor for value in getattr(curve, name)]
                                   for name in ("mean", "low", "high")}) for curve in found]
        means = [value / factor for value in means]
    if frame.numeric:
        drawn = [stretch for curve in found for stretch in curve.stretches()]
        traces = [_line(curve, colours[curve.label], unit, noun) for curve in drawn]
        for curve, line in zip(drawn, traces):
            if dashes is None:
                data.append(_band(curve, figures.lows_on(means, curve.low), colours[curve.label]))
            else:
                line["line"]["dash"] = dashes[curve.label]
            data.append(line)
        if dashes is None:
            widen_hidden(traces, means)
        look: Figure = {"xaxis": x_axis(frame),
                        "yaxis": {**AXIS, **vertical, **scale(means, vertical.get("ticksuffix", ""))}}
    else:
        drawn = found
        traces = [_bars(curve, colours[curve.label], unit, noun, dashes and dashes[curve.label]) for curve in found]
        data += traces
        look = {"barmode": "group", "bargap": max(0.2, 0.7 - 0.1 * len(means)),
                "xaxis": {**AXIS, "title": title(frame.title), "showgrid": False, "tickmode": "array",
                          "tickvals": figures.places(frame), "ticktext": [*map(literal, frame.texts)],
                          "range": [-0.5, len(frame.texts) - 0.5]},
                "yaxis": {**AXIS, **vertical, "rangemode": "tozero"}}
    for curve, trace in zip(drawn, traces):
        mark_points(trace, curve.marks)
    figure = {"data": data, "layout": {**layout(heading), **look}}
    width = 0.0 if frame.numeric else (1 - look["bargap"]) / max(len(found), 1)  # of a bar
    add_strip(figure, [(curve.label, colours[curve.label],
                        [Gap(gap.x + (number - (len(found) - 1) / 2) * width, gap.mark) for gap in curve.gaps])
                       for number, curve in enumerate(found)])
    return with_key(figure, [mark for curve in found for mark in (*curve.marks, *(gap.mark for gap in curve.gaps))])


def widen_hidden(lines: Sequence[Figure], values: Sequence[float]) -> None:
    """Widens each line that later ones cover, so that it shows at their edges. @param values that the axis spans"""
    is_log = figures.wide(values)
    place = math.log if is_log else float
    span = math.log(max(values) / min(values)) if is_log else max(map(abs, values), default=0.0)
    heights = [dict(zip(line["x"], map(place, line["y"]))) for line in lines]
    depths = [0] * len(lines)  # how many lines lie on top of each
    for lower in reversed(range(len(lines))):
        for upper in range(lower + 1, len(lines)):
            covered = sum(abs(y - heights[upper].get(x, math.inf)) <= CLOSE * span for x, y in heights[lower].items())
            if covered >= min(2, len(heights[lower])):
                depths[lower] = max(depths[lower], depths[upper] + 1)
    step = min(EDGES, MOST_WIDENING / max([1, *depths]))
    for line, depth in zip(lines, depths):
        line["line"]["width"] += step * depth
        line["marker"]["size"] += step * depth


def in_bytes(values: Iterable[float], rate: str = "") -> Figure:
    """What a linear axis of bytes has whose values are in the unit that suits the greatest. @param rate as `/s`"""
    return {"ticksuffix": scale_for(max(values, default=0.0), "B")[1] + rate}


def scale(values: list[float], suffix: str) -> Figure:
    """What an axis has for some values: it is logarithmic if they need it, with ticks enough to read.

    @param suffix unit behind each tick's number, which plotly.js leaves out between decades
    """
    values = figures.finite(values)
    if not figures.wide(values):
        return {"rangemode": "tozero"}
    if suffix == "B":
        digits = (1, 2, 5, 10, 20, 50, 100, 200, 500) if figures.few_decades(values) else (1, 10, 100)
        ticks = [digit * factor for factor, _ in reversed(SCALES["B"]) for digit in digits]
        return {"type": "log", "tickmode": "array", "tickvals": ticks,
                "ticktext": [f"{digit}{name}" for _, name in reversed(SCALES["B"]) for digit in digits]}
    if not (figures.few_decades(values) and suffix):
        return {"type": "log", "dtick": "D2" if figures.few_decades(values) else 1}  # D2: 1, 2 and 5
    decades = range(math.floor(math.log10(min(values))), math.ceil(math.log10(max(values))) + 1)
    ticks = [float(f"{digit}e{decade}") for decade in decades for digit in (1, 2, 5)]
    return {"type": "log", "tickmode": "array", "tickvals": ticks,
            "ticktext": [text.with_prefix(tick) + suffix for tick in ticks]}


def x_axis(frame: Frame) -> Figure:
    """The axis of the main swept key."""
    axis: Figure = {**AXIS, "title": title(frame.title), "tickangle": 0}
    if frame.log:
        axis["type"] = "log"
    if frame.written:
        axis.update({"tickmode": "array", "tickvals": figures.places(frame),
                     "ticktext": [*map(literal, figures.tick_texts(frame))]})
    return axis


def _band(curve: Curve, lows: list[float], colour: str) -> Figure:
    return {"type": "scatter", "mode": "lines", "x": curve.x + curve.x[::-1],
            "y": curve.high + lows[::-1],
            "fill": "toself", "fillcolor": f"{colour}2e", "line": {"width": 0, "color": colour},
            "hoverinfo": "skip", "showlegend": False, "legendgroup": curve.label}


def _line(curve: Curve, colour: str, unit: str, noun: str) -> Figure:
    hover = [
        f"{literal(value)}{', ' if curve.label else ''}{literal(curve.label)}<br><b>"
        f"{interval(row['mean'], row['ci95'], unit.replace('1/s', '/s'))}</b><br>p95 {human(row['p95'], unit)}, max "
        f"{human(row['max'], unit)}<br>{row['count']} {text.noun(row['count'], noun)}"
        for value, row in zip(curve.texts, curve.rows)]
    return {"type": "scatter", "mode": "lines+markers", "x": curve.x,
            "y": curve.mean, "name": curve.label, "legendgroup": curve.label,
            "line": {"color": colour, "width": 2}, "marker": {"size": 6}, "text": hover,
            "hovertemplate": "%{text}<extra></extra>"}


def _bars(curve: Curve, colour: str, unit: str, noun: str, dash: str | None) -> Figure:
    """A curve as bars. @param dash of its line, which a pattern replaces"""
    line = _line(curve, colour, unit, noun)
    return {**{key: line[key] for key in ("x", "y", "name", "legendgroup", "text", "hovertemplate")},
            "type": "bar", "textposition": "none",
            "marker": {"color": colour, "pattern": {"shape": PATTERNS[dash or "solid"][0], "fillmode": "overlay"}},
            "error_y": {"array": [high - mean for mean, high in zip(curve.mean, curve.high)],
                        "arrayminus": [mean - low for mean, low in zip(curve.mean, curve.low)],
                        "visible": curve.high != curve.mean, "thickness": 1, "width": 3, "color": "#7F7F7F"}}


def distribution(latencies: Mapping[str, pd.Series], noun: str, withheld: Collection[str] = ()) -> Figure:
    """Distribution function of the latency of each operation or round, without a sweep."""
    steps = [(name, *figures.distribution(values)) for name, values in latencies.items()]
    return distributions(steps, "Distribution of latency", noun, withheld)


def distributions(steps: list[tuple[str, list[float], list[float]]], heading: str, noun: str,
                  withheld: Collection[str] = (), colours: Iterable[str] = figures.CURVE_COLOURS) -> Figure:
    """Distribution functions of latency.

    @param steps name, values [s] and shares of each
    @param withheld the names of those that are no result: they are dotted, and set the axis only if all are
    """
    everything = ([value for name, values, _ in steps for value in values if name not in withheld]
                  or [value for _, values, _ in steps for value in values])
    across = {**AXIS, **SECONDS, **scale(everything, SECONDS["ticksuffix"]), "title": title("latency")}
    if "type" not in across:
        across["range"] = [0, 1.03 * max(everything, default=1.0)]  # the last step is within
    else:
        across["range"] = [math.log10(0.93 * min(everything)), math.log10(1.07 * max(everything))]
    data = [{"type": "scatter", "mode": "lines", "x": values, "y": shares, "name": name,
             "legendgroup": name,
             "line": {"shape": "hv", "color": colour, "width": 2, "dash": "dot" if name in withheld else "solid"},
             "hovertemplate": f"%{{y:.1%}} of {literal(name)} within %{{x:.4s}}s<extra></extra>"}
            for (name, values, shares), colour in zip(steps, colours)]
    return {"data": data, "layout": {
        **layout(heading),
        "xaxis": across,
        "yaxis": {**AXIS, "tickformat": "~%", "range": [0, 1.02],
                  "title": title(f"share of {noun}")}}}


def parts(bars: list[Bar], heading: str, x_title: str) -> Figure:
    """What mean latencies are made of: stacked shares; `seconds` holds the same in seconds."""
    bars = bars[:MAX_BARS]
    grouped = any(bar.group for bar in bars)
    inner = [literal(figures.tick_text(bar.text)) for bar in bars]
    places: list[Any] = [[literal(bar.group) for bar in bars], inner] if grouped else inner
    data = [_part(part, bars, places) for part in STAGE_LABELS
            if any(bar.parts.get(part) for bar in bars)]
    seconds = [[bar.parts.get(part, 0.0) for bar in bars] for part in STAGE_LABELS
               if any(bar.parts.get(part) for bar in bars)]
    top = max((bar.whole for bar in bars if not bar.mark.is_withheld), default=0.0)
    top = top or max((bar.whole for bar in bars), default=0.0)
    for heights in seconds:  # a withheld latency is cut down to the highest result
        heights[:] = [height * top / bar.whole if bar.whole > top else height for height, bar in zip(heights, bars)]
    totals = [bar.mark.write(human(bar.whole, "s") if len(bars) <= MAX_TOTALS else "") for bar in bars]
    if any(totals):
        data.append({"type": "scatter", "mode": "text", "x": places, "y": [1.0] * len(bars), "text": totals,
                     "hoverinfo": "skip", "textposition": "top center", "cliponaxis": False,
                     "textfont": {"size": 10}})
        seconds.append([min(bar.whole, top) for bar in bars])
    look = layout(heading)
    look.update({
        "barmode": "stack", "bargap": max(0.25, 1 - 0.17 * len(bars)),  # few bars are no wider
        "xaxis": {**AXIS, "title": title(x_title), "showgrid": False,
                  "type": "multicategory" if grouped else "category", "dtick": 1},
        "yaxis": {**AXIS, **as_shares()}})
    in_seconds = {**SECONDS, "title": title("mean latency"), "range": [0, 1.08 * top]}
    return with_key({"data": data, "layout": look, "seconds": {"y": seconds, "axis": in_seconds}},
                    [bar.mark for bar in bars])


def as_shares() -> Figure:
    """A vertical axis of shares."""
    return {"tickformat": "~%", "ticksuffix": "", "title": title("share of latency"),
            "range": [0, 1.08]}


def _part(part: str, bars: list[Bar], places: list[Any]) -> Figure:
    values = [bar.parts.get(part, 0.0) for bar in bars]
    shares = [value / bar.whole if bar.whole else 0.0 for value, bar in zip(values, bars)]
    return {"type": "bar", "x": places, "y": shares, "name": STAGE_LABELS[part],
            "legendgroup": STAGE_LABELS[part],
            "marker": {"color": figures.PART_COLOURS[part],
                       "opacity": [figures.PALE if bar.mark.is_withheld else 1 for bar in bars]},
            "text": [f"{bar.mark.words if bar.mark.is_withheld else human(value, 's')} ({share:.0%})"
                     for bar, value, share in zip(bars, values, shares)],
            "textposition": "none", "hovertemplate": "%{fullData.name}: %{text}<extra></extra>"}


def curve_legend(summary: pd.DataFrame, frame: Frame) -> list[tuple[str, str]]:
    """Names and colours of the curves; none if there is but one."""
    return [(label, colour) for label, colour in figures.colours_in(summary, frame).items() if label]


def part_legend(bars: list[Bar]) -> list[tuple[str, str]]:
    """Names and colours of the parts that occur."""
    return [(name, figures.PART_COLOURS[part]) for part, name in STAGE_LABELS.items()
            if any(bar.parts.get(part) for bar in bars)]


def over_time(data: list[Figure], heading: str, vertical: Figure,
              faults: Sequence[tuple[float, str]] = (), letters: int = A_THIRD) -> Figure:
    """What happened in the course of a run.

    @param faults times [s] and names, each with a line, and with its name where that has room
    @param letters that the figure has room for side by side
    """
    shown = faults[:MAX_FAULTS]
    times = [time for trace in data for time in trace["x"] if time is not None] + [time for time, _ in shown]
    return {"data": data, "layout": {
        **layout(heading), "xaxis": {**AXIS, "title": title("time [s]")}, "yaxis": {**AXIS, **vertical},
        "shapes": [{"type": "line", "x0": time, "x1": time, "yref": "paper", "y0": 0, "y1": 1,
                    "line": {"color": FAULT_COLOUR, "width": 1.2, "dash": "dash"}} for time, _ in shown],
        "annotations": _labels(shown, min(times, default=0.0), max(times, default=0.0), letters),
        **({"margin": {**layout("")["margin"], "t": 66}} if shown else {})}}


def _labels(faults: Sequence[tuple[float, str]], first: float, last: float, letters: int) -> list[Figure]:
    """The names of faults above the plot, clear of its curves, in the lowest row that has room for each.

    @param first, last times on the axis [s] @param letters that fit between them
    """
    names: dict[float, list[str]] = {}
    for time, name in sorted(faults):
        names.setdefault(time, []).append(name)
    labels, free = [], [-math.inf] * LABEL_ROWS  # from where each row has room [letters]
    for time, own in names.items():
        label = own[0] + f" +{len(own) - 1}" * (len(own) > 1)
        place = (time - first) / ((last - first) or 1.0) * letters
        anchor = "left" if place < len(label) / 2 else "right" if place > letters - len(label) / 2 else "center"
        begin = place - {"left": 0, "center": 0.5, "right": 1}[anchor] * len(label)
        if (row := next((row for row, end in enumerate(free) if begin > end), None)) is not None:
            free[row] = begin + len(label) + 1
            labels.append({"x": time, "yref": "paper", "y": 1, "text": literal(label), "showarrow": False,
                           "xanchor": anchor, "yanchor": "bottom", "yshift": LABEL_HEIGHT * row, "borderpad": 0,
                           "font": {"size": 11, "color": FAULT_COLOUR}, "hovertext": "<br>".join(map(literal, own))})
    return labels


def step_edges(edges: np.ndarray) -> np.ndarray:
    """The places of those edges of samples at which a curve over time has its steps, about MAX_POINTS of them.

    Short samples are joined. One that is longer than a step stays by itself, so that nothing is drawn across it.
    """
    if len(edges) <= MAX_POINTS + 1:
        return np.arange(len(edges))
    steps = np.floor((edges - edges[0]) / (edges[-1] - edges[0]) * MAX_POINTS)
    is_long = np.diff(edges) > (edges[-1] - edges[0]) / MAX_POINTS
    return np.flatnonzero(np.append(True, np.diff(steps) > 0) | np.append(is_long, True))


def literal(text: str) -> str:
    """A text in which plotly.js finds no tag, entity or placeholder."""
    return html.escape(text, quote=False).replace("%{", "&#37;{")


def shortened(values: Iterable[float]) -> list[float]:
    """Values to as many digits as can be seen."""
    return [float(f"{value:.{DIGITS}g}") for value in values]


def title(text: str) -> Figure:
    """The title of an axis."""
    return {"text": literal(text), "standoff": 10, "font": {"size": 13}}


def layout(heading: str) -> Figure:
    """What all figures look like."""
    return {"title": {"text": f"<b>{literal(heading)}</b>", "x": 0.01, "xanchor": "left", "y": 0.965,
                      "yanchor": "top", "font": {"size": 15}},
            "font": FONT,
            "margin": {"l": 70, "r": 20, "t": 56, "b": 56}, "height": 350, "showlegend": False,
            "hoverlabel": {"font": FONT}}
