# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""latency.png and parts.png beside the report, for documents."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Callable, Iterable, Mapping

import numpy as np
import pandas as pd

from .._base.definitions import STAGE_LABELS
from .._base.text import human, scale_for
from . import figures, png
from .figures import Bar, Curve, Frame
from .png import Area, Axis, Box, Line, Mark, Panel, Picture

MAX_COLUMNS = 4  # curves whose parts are drawn
MAX_STEPS = 8  # between the ticks of a linear axis
SHARES = {step / 5: f"{20 * step}%" for step in range(6)}  # ticks


def draw(summary: pd.DataFrame, keys: list[str], latencies: Mapping[str, pd.Series], noun: str,
         folder: Path) -> None:
    """Draws both pictures.

    @param latencies [s] of each operation or round to show @param noun what these are of
    """
    frame, names = figures.layout(summary, keys), list(latencies)
    if not names:
        return
    picture = _distributions(latencies, noun) if frame.x_key is None else _latency(summary, frame, names)
    png.write(picture, folder / "latency.png")
    if names := [name for name in names if figures.parts_in(summary, name)]:
        png.write(_parts(summary, frame, names), folder / "parts.png")


def _latency(summary: pd.DataFrame, frame: Frame, names: list[str]) -> Picture:
    colours, across = figures.colours_in(summary, frame), _across(frame)
    panels, shown = [], {}
    for name in names:
        found = figures.curves(summary, frame, f"{name}.latency")
        means = [value for curve in found for value in curve.mean]
        marks: list[Mark] = []
        for number, curve in enumerate(found):
            colour = colours[curve.label]
            marks += _band(curve, colour, means) if frame.numeric else _bars(curve, colour, number, len(found))
            shown[curve.label] = marks[-1]
        vertical = _axis([y for mark in marks for y in mark.y], frame.numeric and figures.wide(means), _tick,
                         "" if panels else "mean latency", from_zero=True)
        panels.append(Panel(figures.title_of(name), across, vertical, marks))
    return Picture([panels], (430, 400), {label: shown[label] for label in colours if label in shown and label})


def _band(curve: Curve, colour: str, means: list[float]) -> list[Mark]:
    """A curve as a line within its confidence interval. @param means of all curves of the panel"""
    return [Area(curve.x + curve.x[::-1], curve.high + figures.lows_on(means, curve.low)[::-1], colour),
            Line(curve.x, curve.mean, colour, has_dots=True)]


def _bars(curve: Curve, colour: str, number: int, count: int) -> list[Mark]:
    """A curve as bars with error bars. @param number of the curve, of @p count that stand beside each other"""
    width = 0.8 / count
    places = [x + (number - (count - 1) / 2) * width for x in curve.x]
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


def _distributions(latencies: Mapping[str, pd.Series], noun: str) -> Picture:
    """Without a sweep: how each operation's latency is distributed."""
    lines = {}
    for (name, found), colour in zip(latencies.items(), figures.CURVE_COLOURS):
        values, shares = figures.distribution(found)
        lines[name] = Line(np.repeat(values, 2)[1:].tolist(), np.repeat(shares, 2)[:-1].tolist(), colour)  # as steps
    drawn = [value for line in lines.values() for value in line.x if math.isfinite(value)]
    panel = Panel("", _axis(drawn, figures.wide(drawn), _tick, "latency", from_zero=True),
                  Axis(-0.03, 1.03, SHARES, f"cumulative share of {noun}"), list(lines.values()))
    return Picture([[panel]], (760, 420), lines)


def _parts(summary: pd.DataFrame, frame: Frame, names: list[str]) -> Picture:
    """Shares of the parts, with the whole latency written above each bar."""
    grid = _grid(summary, frame, names)
    first, others = Axis(0, 1, SHARES, "share of latency"), Axis(0, 1, dict.fromkeys(SHARES, ""))
    shown: dict[str, Box] = {}
    rows = [[Panel(title, Axis(-0.6, max(len(bars), 3) - 0.4,
                               {place: figures.tick_text(bar.text) for place, bar in enumerate(bars)},
                               frame.title if cells is grid[-1] else "", has_grid=False),
                   others if column else first, _stack(bars, shown),
                   [(place, human(bar.whole, "s")) for place, bar in enumerate(bars)])
             for column, (title, bars) in enumerate(cells)] for cells in grid if cells]
    return Picture(rows, (680 if max(map(len, rows)) == 1 else 420, 200 if len(rows) > 1 else 260),
                   {name: shown[part] for part, name in STAGE_LABELS.items() if part in shown})


def _grid(summary: pd.DataFrame, frame: Frame,
          names: list[str]) -> list[list[tuple[str, list[Bar]]]]:
    """Rows of panels, each a title and its bars: a row per operation, a column per curve."""
    found = {name: figures.bars(summary, frame, name) for name in names}
    if frame.x_key is None:
        return [[("", [bar for bars in found.values() for bar in bars])]]
    grid = []
    for name, bars in found.items():
        groups = list(dict.fromkeys(bar.group for bar in bars))[:MAX_COLUMNS]
        heading = figures.title_of(name)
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
                boxes.append(shown[part])
                base += share
    return boxes
