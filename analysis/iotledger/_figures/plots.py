# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""latency.png and parts.png beside the report, for documents."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Callable, Iterable, Mapping, Sequence

import numpy as np
import pandas as pd

from .._base.definitions import STAGE_LABELS
from .._base.text import human, scale_for
from . import figures, marks as point_marks, png
from .figures import PALE, Bar, Curve, Frame
from .marks import Gap, Marks
from .png import Area, Axis, Box, Glyph, Line, Mark, Panel, Picture

MAX_COLUMNS = 4  # curves whose parts are drawn
MAX_STEPS = 8  # between the ticks of a linear axis
STRIP_ROW, MOST_STRIP = 0.08, 0.5  # heights of the strip of gaps, as shares of the axis below it
SHARES = {step / 5: f"{20 * step}%" for step in range(6)}  # ticks


def draw(summary: pd.DataFrame, keys: list[str], latencies: Mapping[str, pd.Series], noun: str,
         folder: Path, marks: Marks = Marks(), spoken: Mapping[str, str] = {}) -> None:
    """Draws both pictures.

    @param latencies [s] of each operation or round to show @param noun what these are of
    @param spoken what the answer calls them
    """
    frame, names = figures.layout(summary, keys, marks), {name: spoken.get(name, name) for name in latencies}
    if not names:
        return
    if frame.x_key is None:
        point = summary["point"].iloc[0]
        found = {name: frame.marks.at(point, f"{name}.latency", "s") for name in names}
        picture = _distributions({found[name].label(names[name]): values for name, values in latencies.items()}, noun,
                                 [mark.is_withheld for mark in found.values()], marks.at(point).outcome.capitalize())
    else:
        picture = _latency(summary, frame, names)
    png.write(picture, folder / "latency.png")
    if names := {name: text for name, text in names.items() if figures.parts_in(summary, name)}:
        png.write(_parts(summary, frame, names), folder / "parts.png")


def _latency(summary: pd.DataFrame, frame: Frame, names: Mapping[str, str]) -> Picture:
    colours = figures.colours_in(summary, frame)
    panels, shown, explained = [], set(), []
    for name, text in names.items():
        found = figures.curves(summary, frame, f"{name}.latency")
        unit = "" if panels else "mean latency"
        panels.append(draw_curves(figures.title_of(text), found, frame, colours, _tick, unit))
        shown.update(curve.label for curve in found)
        explained += [mark for curve in found for mark in (*curve.marks, *(gap.mark for gap in curve.gaps))]
    kind = Line if frame.numeric else Box
    legend = {label: kind((), (), colour) for label, colour in colours.items() if label in shown and label}
    return Picture([panels], (430, 400), {**legend, **explain_symbols(explained)})


def draw_curves(title: str, curves: Sequence[Curve], frame: Frame, colours: Mapping[str, str],
                tick: Callable[[float], str], unit: str, levels: Mapping[float, str] = {}) -> Panel:
    """Curves over the main swept key, as bars if its values are categories.

    @param tick makes the text of a value @param unit the title of their axis @param levels lines, with their colours
    """
    across, means = _across(frame), [value for curve in curves for value in curve.mean]
    marks: list[Mark] = [Line((across.low, across.high), (level, level), colour, width=2)
                         for level, colour in levels.items()]
    gaps = []
    for number, curve in enumerate(curves):
        colour = colours[curve.label]
        shift = 0.0 if frame.numeric else (number - (len(curves) - 1) / 2) * 0.8 / len(curves)
        if frame.numeric:
            marks += [mark for stretch in curve.stretches() for mark in _band(stretch, colour, [*means, *levels])]
        else:
            marks += _bars(curve, colour, shift, 0.8 / len(curves))
        lift = 0.0 if frame.numeric else 0.04 * max(means, default=0.0)  # above a bar
        marks += [Glyph([x + shift], [mean + lift], colour, mark.symbols[0].character)
                  for x, mean, mark in zip(curve.x, curve.mean, curve.marks) if mark.symbols]
        gaps += [(Gap(gap.x + shift, gap.mark), colour) for gap in curve.gaps]
    heights = [y for mark in marks for y in mark.y]
    vertical = _axis(heights, frame.numeric and figures.wide([*means, *levels]), tick, unit,
                     from_zero=min([*means, *levels], default=0.0) >= 0)
    panel = Panel(title, across, vertical if means or levels else vertical._replace(ticks={}), marks)
    return _with_strip(panel, gaps) if gaps else panel


def _with_strip(panel: Panel, gaps: list[tuple[Gap, str]]) -> Panel:
    """A panel with a strip above its values, in which gaps are marked. @param gaps each with its colour"""
    rows = point_marks.stack(gap for gap, _ in gaps)
    count = max(rows) + 1
    height, axis = min(STRIP_ROW * count, MOST_STRIP), panel.y
    glyphs = [Glyph([gap.x], [axis.value(1.03 + height * (row + 0.5) / count)], colour, gap.mark.symbols[0].character)
              for (gap, colour), row in zip(gaps, rows)]
    border = Line((panel.x.low, panel.x.high), [axis.value(1.02)] * 2, png.FRAME, width=1)
    ticks = {**axis.ticks, axis.value(1.03 + height / 2): point_marks.name_gaps(gap for gap, _ in gaps)}
    return Panel(panel.title, panel.x, axis._replace(high=axis.value(1.04 + height), ticks=ticks),
                 [*panel.marks, border, *glyphs])


def explain_symbols(marks: Iterable[point_marks.Mark]) -> dict[str, Mark]:
    """The entries of a legend that explain symbols."""
    return {symbol.words: Glyph((), (), png.PALE, symbol.character) for symbol in point_marks.symbols_in(marks)}


def _band(curve: Curve, colour: str, means: list[float]) -> list[Mark]:
    """A curve as a line within its confidence interval. @param means of all curves of the panel"""
    return [Area(curve.x + curve.x[::-1], curve.high + figures.lows_on(means, curve.low)[::-1], colour),
            Line(curve.x, curve.mean, colour, has_dots=True)]


def _bars(curve: Curve, colour: str, shift: float, width: float) -> list[Mark]:
    """A curve as bars with error bars. @param shift from its places, as other curves stand beside it"""
    places = [x + shift for x in curve.x]
    return [*(Line((x, x), ends, "#000000", width=2)
              for x, *ends in zip(places, curve.low, curve.high) if ends[0] < ends[1]),
            *(Box((x - 0.45 * width, x + 0.45 * width), (0, mean), colour) for x, mean in zip(places, curve.mean))]


def _across(frame: Frame) -> Axis:
    """The axis of the main swept key."""
    places = figures.places(frame)
    written = dict(zip(places, figures.tick_texts(frame)))
    if not frame.numeric:
        return Axis(-0.55, len(places) - 0.45, written, frame.title, has_grid=False)
    axis = _axis(places, frame.log, lambda value: f"{value:.9g}", frame.title)
    return axis._replace(ticks=written) if frame.written else axis


def _axis(values: Iterable[float], is_log: bool, tick: Callable[[float], str], title: str,
          from_zero: bool = False) -> Axis:
    """An axis with a margin around some values, and ticks at round numbers. @param tick makes the text of one"""
    known = [value for value in values if math.isfinite(value)] or [0.0]
    low, high = min(known), max(known)
    if is_log:
        digits = (1, 2, 5) if figures.few_decades(known) else (1,)
        margin = max(high / low, 2) ** 0.05
        low, high = low / margin, high * margin
        ticks = [digit * 10.0**decade for decade in range(math.floor(math.log10(low)), math.ceil(math.log10(high)))
                 for digit in digits]
    else:
        margin = 0.05 * (high if from_zero else high - low) or 1.0
        low, high = 0.0 if from_zero else low - margin, high + margin
        least = (high - low) / MAX_STEPS
        step = next(step for digit in (1, 2, 2.5, 5, 10)
                    if (step := digit * 10.0**math.floor(math.log10(least))) >= least)
        ticks = [step * number for number in range(math.ceil(low / step), math.floor(high / step) + 1)]
    return Axis(low, high, {value: tick(float(f"{value:.12g}")) for value in ticks if low <= value <= high}, title,
                is_log)


def _tick(seconds: float) -> str:
    """`20 ms`, to as many digits as tell neighbours apart."""
    factor, unit = scale_for(seconds, "s")
    return f"{seconds / factor:.6g} {unit}" if seconds else "0"


def _distributions(latencies: Mapping[str, pd.Series], noun: str, withheld: Sequence[bool] = (),
                   heading: str = "") -> Picture:
    """Without a sweep: how each operation's latency is distributed.

    @param withheld whether each is no result: it is then thin, and sets the axis only if all are
    """
    lines, results = {}, []
    for (name, found), colour, is_withheld in zip(latencies.items(), figures.CURVE_COLOURS,
                                                  withheld or [False] * len(latencies)):
        values, shares = figures.distribution(found)
        lines[name] = Line(np.repeat(values, 2)[1:].tolist(), np.repeat(shares, 2)[:-1].tolist(), colour,  # as steps
                           width=1 if is_withheld else 3)
        results += [] if is_withheld else values
    drawn = results or [value for line in lines.values() for value in line.x]
    across = _axis(drawn, figures.wide(drawn), _tick, "latency", from_zero=True)
    for name, line in lines.items():  # far beyond the axis, a line would need a huge mask
        lines[name] = line._replace(x=np.clip(line.x, across.value(-0.1), across.value(1.1)).tolist())
    panel = Panel(heading, across,
                  Axis(-0.03, 1.03, SHARES, f"cumulative share of {noun}"), list(lines.values()))
    return Picture([[panel]], (760, 420), lines)


def _parts(summary: pd.DataFrame, frame: Frame, names: Mapping[str, str]) -> Picture:
    """Shares of the parts, with the whole latency written above each bar."""
    grid = _grid(summary, frame, names)
    first, others = Axis(0, 1, SHARES, "share of latency"), Axis(0, 1, dict.fromkeys(SHARES, ""))
    shown: dict[str, Box] = {}
    rows = [[Panel(title, Axis(-0.6, max(len(bars), 3) - 0.4,
                               {place: figures.tick_text(bar.text) for place, bar in enumerate(bars)},
                               frame.title if cells is grid[-1] else "", has_grid=False),
                   others if column else first, _stack(bars, shown),
                   [(place, bar.mark.write(human(bar.whole, "s"))) for place, bar in enumerate(bars)])
             for column, (title, bars) in enumerate(cells)] for cells in grid if cells]
    return Picture(rows, (680 if max(map(len, rows)) == 1 else 420, 200 if len(rows) > 1 else 260),
                   {**{name: shown[part] for part, name in STAGE_LABELS.items() if part in shown},
                    **explain_symbols(bar.mark for cells in grid for _, bars in cells for bar in bars)})


def _grid(summary: pd.DataFrame, frame: Frame,
          names: Mapping[str, str]) -> list[list[tuple[str, list[Bar]]]]:
    """Rows of panels, each a title and its bars: a row per operation, a column per curve."""
    found = {name: figures.bars(summary, frame, name, text) for name, text in names.items()}
    if frame.x_key is None:
        return [[("", [bar for bars in found.values() for bar in bars])]]
    grid = []
    for name, bars in found.items():
        groups = list(dict.fromkeys(bar.group for bar in bars))[:MAX_COLUMNS]
        heading = figures.title_of(names[name])
        grid.append([(f"{heading}, {group}" if group else heading,
                      [bar for bar in bars if bar.group == group]) for group in groups])
    return grid


def _stack(bars: list[Bar], shown: dict[str, Box]) -> list[Box]:
    """The shares of each bar, one above the other. @param shown gets a box of each part that occurs"""
    boxes = []
    for place, bar in enumerate(bars):
        base = 0.0
        for part, colour in figures.PART_COLOURS.items():
            if bar.whole and (share := bar.parts.get(part, 0.0) / bar.whole):
                shown[part] = Box((place - 0.36, place + 0.36), (base, base + share), colour)
                pale = shown[part]._replace(colour=figures.lighten(colour, 1 - PALE))
                boxes.append(pale if bar.mark.is_withheld else shown[part])
                base += share
    return boxes
