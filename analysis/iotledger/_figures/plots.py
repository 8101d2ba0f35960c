# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""latency.png and parts.png beside the report, for documents."""

from __future__ import annotations

import threading
from pathlib import Path
from typing import Any, Mapping

import matplotlib
import numpy as np
import pandas as pd
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.figure import Figure
from matplotlib.ticker import FuncFormatter, LogLocator, NullFormatter, NullLocator, PercentFormatter

from .._base.text import human, scale_for
from . import figures
from .figures import Bar, Curve, Frame, plain

DPI = 150
MAX_COLUMNS = 4  # curves whose parts are drawn
LEGEND_COLUMNS = 5  # below the panels
STYLE = {
    "font.size": 9, "axes.grid": True, "grid.color": "#e3e3e3", "grid.linewidth": 0.6,
    "axes.spines.top": False, "axes.spines.right": False, "axes.edgecolor": "#888888",
    "axes.axisbelow": True, "axes.titlesize": 10, "axes.titleweight": "bold",
    "legend.frameon": False, "xtick.color": "#444444", "ytick.color": "#444444", "text.usetex": False,
}
_DRAWING = threading.Lock()  # matplotlib's settings are global, and sweeps may end in several threads at once


def draw(summary: pd.DataFrame, keys: list[str], latencies: Mapping[str, pd.Series], noun: str,
         folder: Path) -> None:
    """Draws both pictures, without date or version, so that they repeat byte for byte.

    @param latencies [s] of each operation or round to show @param noun what these are of
    """
    frame, names = figures.layout(summary, keys), list(latencies)
    if not names:
        return
    with _DRAWING, matplotlib.rc_context(STYLE):
        if frame.x_key is None:
            picture = _distributions(latencies, noun)
        else:
            picture = _latency(summary, frame, names)
        _save(picture, folder / "latency.png")
        if names := [name for name in names if figures.parts_in(summary, name)]:
            _save(_parts(summary, frame, names), folder / "parts.png")


def _save(picture: Any, path: Path) -> None:
    picture.savefig(path, dpi=DPI, metadata={"Software": None})


def _subplots(rows: int, columns: int, figsize: tuple[float, float], **options: Any) -> tuple[Figure, Any]:
    """A picture and its panels, without pyplot, whose backend is that of the caller's own figures."""
    picture = FigureCanvasAgg(Figure(figsize)).figure
    return picture, picture.subplots(rows, columns, **options)


def _latency(summary: pd.DataFrame, frame: Frame, names: list[str]) -> Any:
    picture, panels = _subplots(1, len(names), (3.5 * len(names) + 0.4, 3.5), squeeze=False)
    colours, shown = figures.colours_in(summary, frame), {}
    for panel, name in zip(panels[0], names):
        found = figures.curves(summary, frame, f"{name}.latency")
        means = [value for curve in found for value in curve.mean]
        for number, curve in enumerate(found):
            colour = colours[curve.label]
            if not frame.numeric:
                width = 0.8 / len(found)
                errors = [[mean - low for mean, low in zip(curve.mean, curve.low)],
                          [high - mean for mean, high in zip(curve.mean, curve.high)]]
                shown[curve.label] = panel.bar([x + (number - (len(found) - 1) / 2) * width for x in curve.x],
                                               curve.mean, 0.9 * width, color=colour, yerr=np.maximum(errors, 0),
                                               error_kw={"lw": 0.8})
                continue
            panel.fill_between(curve.x, figures.lows_on(means, curve.low), curve.high, color=colour, alpha=0.18, lw=0)
            shown[curve.label], = panel.plot(curve.x, curve.mean, marker="o", ms=3.5, lw=1.5, color=colour)
        panel.set_title(plain(figures.title_of(name)))
        panel.set_xlabel(plain(frame.title))
        _axes(panel, frame, found)
    panels[0][0].set_ylabel("mean latency")
    labels = [label for label in colours if label in shown and label]
    rows = -(-len(labels) // LEGEND_COLUMNS)
    picture.set_figheight(3.5 + 0.2 * max(rows - 1, 0))
    picture.tight_layout(rect=(0, 0.08 * rows, 1, 1))
    if labels:
        _legend(picture, {label: shown[label] for label in labels}, loc="lower center",
                ncol=min(len(labels), LEGEND_COLUMNS))
    return picture


def _legend(owner: Any, lines: Mapping[str, Any], **options: Any) -> None:
    """Gives a picture or panel a legend. matplotlib would leave out a label that begins with _."""
    for text, label in zip(owner.legend(lines.values(), ["-"] * len(lines), **options).get_texts(), lines):
        text.set_text(plain(label))


def _seconds(axis: Any, values: list[float]) -> None:
    """Has an axis show latencies from nothing on, or on a logarithmic scale if they need it."""
    if figures.wide(values):
        (axis.axes.set_xscale if axis.axis_name == "x" else axis.axes.set_yscale)("log")
        if figures.few_decades(values):
            axis.set_major_locator(LogLocator(subs=(1, 2, 5)))
    else:
        most = 1.05 * max(axis.get_view_interval())  # no line is hidden by the frame
        (axis.axes.set_xlim if axis.axis_name == "x" else axis.axes.set_ylim)(0, most)
    axis.set_major_formatter(FuncFormatter(lambda value, _: _tick(value)))
    axis.set_minor_formatter(NullFormatter())


def _axes(panel: Any, frame: Frame, found: list[Curve]) -> None:
    _seconds(panel.yaxis, [value for curve in found for value in curve.mean] if frame.numeric else [])
    if frame.log:
        panel.set_xscale("log")
    if frame.written:
        panel.set_xticks(figures.places(frame), [*map(plain, figures.tick_texts(frame))], fontsize=8)
        panel.xaxis.set_minor_locator(NullLocator())


def _tick(seconds: float) -> str:
    """`20 ms`, to as many digits as tell neighbours apart."""
    factor, unit = scale_for(seconds, "s")
    return f"{seconds / factor:.6g} {unit}" if seconds else "0"


def _distributions(latencies: Mapping[str, pd.Series], noun: str) -> Any:
    """Without a sweep: how each operation's latency is distributed."""
    picture, panel = _subplots(1, 1, (6, 3.5))
    lines = {}
    for (name, found), colour in zip(latencies.items(), figures.CURVE_COLOURS):
        values, shares = figures.distribution(found)
        lines[name], = panel.step(values, shares, where="post", lw=1.6, color=colour)
    _seconds(panel.xaxis, [extreme for found in latencies.values() for extreme in (found.min(), found.max())])
    panel.yaxis.set_major_formatter(PercentFormatter(1.0))
    panel.set_xlabel("latency")
    panel.set_ylabel(f"cumulative share of {noun}")
    _legend(panel, lines)
    picture.tight_layout()
    return picture


def _parts(summary: pd.DataFrame, frame: Frame, names: list[str]) -> Any:
    """Shares of the parts, with the whole latency written above each bar."""
    grid = _grid(summary, frame, names)
    columns = max(len(row) for row in grid)
    size = (max(3.1 * columns, 4.8) + 0.6, 1.9 * len(grid) + 0.9)
    picture, panels = _subplots(len(grid), columns, size, squeeze=False, sharey=True)
    shown: dict[str, Any] = {}
    for row, cells in zip(panels, grid):
        for panel in row[len(cells):]:
            panel.set_visible(False)
        for panel, (title, bars) in zip(row, cells):
            _stack(panel, bars, shown)
            panel.set_title(plain(title), pad=14)
        row[0].set_ylabel("share of latency")
    for panel in panels[-1]:
        panel.set_xlabel(plain(frame.title))
    order = [part for part in figures.PART_NAMES if part in shown]
    rows = -(-len(order) // LEGEND_COLUMNS)
    if rows > 1:
        size = (size[0] + 3, size[1] + 0.22 * rows)
        picture.set_size_inches(size)
    picture.tight_layout(rect=(0, (0.08 + 0.22 * rows) / size[1], 1, 1))
    picture.legend([shown[part] for part in order],
                   [figures.PART_NAMES[part] for part in order], loc="lower center",
                   ncol=min(len(order), LEGEND_COLUMNS) or 1, columnspacing=1.2, handlelength=1.4)
    return picture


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


def _stack(panel: Any, bars: list[Bar], shown: dict[str, Any]) -> None:
    places = list(range(len(bars)))
    base = [0.0] * len(bars)
    for part, colour in figures.PART_COLOURS.items():
        shares = [bar.parts.get(part, 0.0) / bar.whole if bar.whole else 0.0 for bar in bars]
        if any(shares):
            shown[part] = panel.bar(places, shares, bottom=base, width=0.72, color=colour)
            base = [low + share for low, share in zip(base, shares)]
    for place, bar in enumerate(bars):
        panel.annotate(human(bar.whole, "s"), (place, 1), (0, 3), textcoords="offset points",
                       ha="center", fontsize=7, color="#444444")
    panel.set_xticks(places, [plain(figures.tick_text(bar.text)) for bar in bars])
    panel.set_xlim(-0.6, max(len(places), 3) - 0.4)
    panel.set_ylim(0, 1)
    panel.yaxis.set_major_formatter(PercentFormatter(1.0))
    panel.grid(axis="x", visible=False)
