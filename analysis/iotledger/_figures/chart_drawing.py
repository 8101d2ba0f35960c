# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws the chart of `Result.plot` with matplotlib, without pyplot, and legible in grey print."""

from __future__ import annotations

import io
import math
import textwrap
from functools import partial
from typing import Any, Iterable, Sequence

import matplotlib
import numpy as np
from matplotlib import ticker
from matplotlib.axes import Axes
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.backends.backend_pdf import PdfPages
from matplotlib.figure import Figure

from .._base.text import scale_for
from . import figures
from .chart import PERCENT, Across, Chart, Panel
from .figures import plain

WIDTH = 3.4  # of a column of a paper [in]
HEIGHT = 2.3  # of the first panel [in]
MORE_HEIGHT = 1.45  # of each panel below it [in]
MOST_ROWS = 4  # of panels in one column; more stand in two
LETTERS = 44  # about as many fit below a panel
LEAST_GAP = 0.09  # between ticks at the swept values, as a share of the axis
TICK_GAP = 3  # between the numbers of two ticks [pt]
LETTERS_UP = 24  # about as many fit beside a panel
MOST_SLANTED = 12  # texts below a panel; more stand upright
MARKERS = "os^Dv<>PXh*"
DASHES = ("-", "--", ":", "-.", (0, (5, 1, 1, 1, 1, 1)), (0, (8, 2)), (0, (1, 3)))
HATCHES = ("", "////", "....", "xxxx", "\\\\\\\\", "----", "oo")
STYLE = {
    "font.size": 8,
    "axes.titlesize": 8,
    "axes.titleweight": "bold",
    "axes.titlepad": 4,
    "axes.grid": True,
    "axes.axisbelow": True,
    "axes.spines.top": False,
    "axes.spines.right": False,
    "axes.linewidth": 0.6,
    "grid.color": "#e3e3e3",
    "grid.linewidth": 0.5,
    "xtick.labelsize": 8,
    "ytick.labelsize": 8,
    "text.usetex": False,
}
# Saves text as text: in TrueType fonts, or without any outlines.
AS_TEXT = {"pdf.fonttype": 42, "ps.fonttype": 42, "svg.fonttype": "none"}


def draw(chart: Chart, ax: Axes | Iterable[Axes] | None) -> Figure:
    """Draw a chart into a new figure, or into the given axes.

    @throws ValueError unless there is one pair of axes for each panel
    """
    if ax is None:
        with matplotlib.rc_context(STYLE):
            figure = _new_figure(chart)
    else:
        given = [ax] if isinstance(ax, Axes) else list(np.ravel(np.array(list(ax), dtype=object)))
        if len(given) != len(chart.panels):
            titles = ", ".join(panel.title or panel.name for panel in chart.panels)
            raise ValueError(
                f"ax: expected axes for each of {len(chart.panels)} panels ({titles}), "
                f"got {len(given)}"
            )
        handles = [_draw_panel(axes, panel) for axes, panel in zip(given, chart.panels)]
        if chart.legend:
            _legend(given[0], handles[0], chart)
        figure = given[0].figure.figure  # also of axes in a subfigure
    _thin_out_ticks(figure, figure.axes if ax is None else given, chart)
    figure.savefig = partial(_save, figure)
    return figure


def _thin_out_ticks(figure: Figure, panel_axes: Sequence[Axes], chart: Chart) -> None:
    """Remove the numbers below the panels that would touch their neighbours, but keep both ends."""
    if not any(panel.across.numbers for panel in chart.panels):
        return
    figure.draw_without_rendering()
    gap = TICK_GAP * figure.dpi / 72
    for axes, panel in zip(panel_axes, chart.panels):
        low, high = axes.get_xlim()
        ticks = [
            (place, label.get_window_extent())
            for place, label in zip(axes.get_xticks(), axes.get_xticklabels())
            if low <= place <= high
        ]
        if not panel.across.numbers or len(ticks) < 2:
            continue
        kept = ticks[:1]
        for place, box in ticks[1:-1]:
            if kept[-1][1].x1 + gap <= box.x0 and box.x1 + gap <= ticks[-1][1].x0:
                kept.append((place, box))
        kept.append(ticks[-1])
        if len(kept) < len(ticks):
            for other_axes, other_panel in zip(panel_axes, chart.panels):
                is_alike = other_panel.across == panel.across
                if other_axes is axes or (is_alike and not other_axes.get_xticklabels()):
                    other_axes.set_xticks([place for place, _ in kept])


def _save(figure: Figure, fname: Any, *arguments: Any, **options: Any) -> None:
    """Save a figure with its text as text.

    PdfPages embeds fonts when it is closed, with the settings in force at that time.
    """
    with matplotlib.rc_context({} if isinstance(fname, PdfPages) else AS_TEXT):
        type(figure).savefig(figure, fname, *arguments, **options)


def _as_png(figure: Figure) -> bytes:
    picture = io.BytesIO()
    figure.savefig(picture, format="png")
    return picture.getvalue()


def blank(width: float, height: float) -> Figure:
    """Return an empty figure of a size [in] that saves text as text.

    A notebook shows it even if pyplot has not been used yet.
    """
    figure = Figure((width, height), dpi=200, layout="constrained")
    FigureCanvasAgg(figure)
    figure._repr_png_ = partial(_as_png, figure)
    figure.savefig = partial(_save, figure)
    return figure


def _new_figure(chart: Chart) -> Figure:
    count = len(chart.panels)
    columns = 1 if count <= MOST_ROWS else 2
    rows = math.ceil(count / columns)
    figure = blank(WIDTH * columns, HEIGHT + MORE_HEIGHT * (rows - 1))
    for place, panel in enumerate(chart.panels):
        axes = figure.add_subplot(rows, columns, place + 1)
        handles = _draw_panel(axes, panel)
        if place >= columns and chart.panels[place - columns].title == panel.title:
            axes.set_title("")
        if place + columns < count and chart.panels[place + columns].across == panel.across:
            axes.set_xlabel("")
            axes.tick_params(labelbottom=False)
    figure.align_ylabels()
    if chart.legend:
        _legend_above(figure, handles, chart)
    return figure


def _legend(owner: Any, handles: list[Any], chart: Chart, **options: Any) -> Any:
    legend = owner.legend(
        handles,
        ["-"] * len(handles),
        title=plain(chart.legend),
        frameon=False,
        handlelength=2.6,
        columnspacing=1.2,
        **options,
    )
    # The labels are set afterwards, because matplotlib would drop one that begins with _.
    for text, label in zip(legend.get_texts(), chart.labels):
        text.set_text(plain(label))
    return legend


def _legend_above(figure: Figure, handles: list[Any], chart: Chart) -> None:
    """Makes room above the panels for a legend in as few rows as fit."""
    for rows in range(1, len(handles) + 1):
        legend = _legend(
            figure,
            handles,
            chart,
            loc="upper center",
            ncol=math.ceil(len(handles) / rows),
            borderaxespad=0.1,
        )
        box = legend.get_window_extent(figure.canvas.get_renderer())
        if box.width <= figure.bbox.width or rows == len(handles):
            break
        legend.remove()
    height = figure.get_figheight()
    width = max(figure.bbox.width, box.width) / figure.dpi
    figure.set_size_inches(width, height + box.height / figure.dpi)
    figure.get_layout_engine().set(rect=(0, 0, 1, height / figure.get_figheight()))


def _scale(name: str, values: Sequence[float], unit: str) -> tuple[float, str]:
    """Return the divisor for the values of an axis, and its title with the resulting unit."""
    sizes = [abs(value) for value in values if value] or [0.0]
    suited = math.sqrt(min(sizes) * max(sizes)) if figures.wide(sizes) else max(sizes)
    if unit == PERCENT:
        factor, shown = 0.01, unit
    elif unit == "1/s":
        factor, shown = 1.0, unit
    else:
        factor, shown = scale_for(suited, "B" if unit == "B/s" else unit)
    if not shown:
        return factor, plain(name)
    if unit == "B/s":
        shown += "/s"
    return factor, plain(f"{name} [{shown}]")


def _draw_panel(axes: Axes, panel: Panel) -> list[Any]:
    """Draw a panel, and return the legend handle of each series."""
    estimates = np.array(panel.series, dtype=float)  # by series, place across, and mean or half
    known = [
        estimate.mean
        for series in panel.series
        for estimate in series
        if not math.isnan(estimate.mean)
    ]
    factor, title = _scale(panel.name, known, panel.unit)
    means = estimates[..., 0] / factor
    halves = estimates[..., 1] / factor
    is_log = figures.wide(known)
    # A logarithmic axis cannot show zero, so bands are cut off somewhere below its end.
    floor = 0.0 if min(known, default=0.0) >= 0 else -math.inf
    if is_log:
        floor = _lowest_positive(means, halves) / 2
    places = np.array(_draw_across(axes, panel.across))
    width = 0.8 / len(means)
    handles = []
    for number, (mean, half) in enumerate(zip(means, halves)):
        colour = figures.CURVE_COLOURS[number % len(figures.CURVE_COLOURS)]
        marks = {"color": colour, "marker": MARKERS[number % len(MARKERS)], "markersize": 4}
        if panel.across.numbers:
            handles += axes.plot(
                places, mean, linestyle=DASHES[number % len(DASHES)], linewidth=1.2, **marks
            )
            positions = places
            has_band = ~np.isnan(half)
            if has_band.any():
                axes.fill_between(
                    places,
                    np.maximum(mean - half, floor),
                    mean + half,
                    color=colour,
                    alpha=0.15,
                    lw=0,
                )
            around = np.pad(has_band, 1)
            has_bar = has_band & ~around[:-2] & ~around[2:]  # a band needs a neighbour
        else:
            positions = places + (number - (len(means) - 1) / 2) * width
            has_bar = ~np.isnan(half)
            if is_log:  # a bar would have no beginning
                handles += axes.plot(positions, mean, linestyle="none", **marks)
            else:
                bars = axes.bar(
                    positions,
                    mean,
                    0.85 * width,
                    color=(*matplotlib.colors.to_rgb(colour), 0.55),
                    edgecolor="#222222",
                    linewidth=0.5,
                    hatch=HATCHES[number % len(HATCHES)],
                )
                handles.append(bars)
        if has_bar.any():
            axes.errorbar(
                positions[has_bar],
                mean[has_bar],
                [np.minimum(half, mean - floor)[has_bar], half[has_bar]],
                fmt="none",
                ecolor="#222222",
                elinewidth=0.8,
                capsize=2,
                capthick=0.8,
            )
    axes.set_title(plain(panel.title))
    axes.set_ylabel(textwrap.fill(title, LETTERS_UP, break_long_words=False))
    if known:
        _limit(axes, means, np.nan_to_num(halves), is_log, panel.unit == PERCENT)
    return handles


def _lowest_positive(means: Any, halves: Any) -> float:
    """Return the lowest end of an interval. Half its mean stands for one that is not above zero."""
    lows = means - np.nan_to_num(halves)
    return float(np.nanmin(np.where(lows > 0, lows, means / 2)))


def _limit(axes: Axes, means: Any, halves: Any, is_log: bool, is_percent: bool) -> None:
    """Limit the vertical axis to possible values, and to what a logarithmic scale can show."""
    top = min(np.nanmax(means + halves), 100 if is_percent else math.inf)
    if is_log:
        bottom = _lowest_positive(means, halves)
        axes.set_yscale("log")
        axes.set_ylim(bottom / 1.3, top * 1.3)
        if figures.few_decades([bottom, top]):
            axes.yaxis.set_major_locator(ticker.LogLocator(subs=(1, 2, 5)))
    elif np.nanmin(means) >= 0:
        axes.set_ylim(0, 1.05 * top or 1)
    _write_numbers(axes.yaxis)


def _write_numbers(axis: Any, shortens: bool = False) -> None:
    """Label the ticks with plain numbers, also on a logarithmic axis.

    @param shortens whether 2000 is written as 2k
    """

    def write(value: float, _position: int) -> str:
        text = f"{value:.9g}".replace("-", "\N{MINUS SIGN}")
        return figures.tick_text(text) if shortens else text

    axis.set_major_formatter(ticker.FuncFormatter(write))
    axis.set_minor_formatter(ticker.NullFormatter())


def _draw_across(axes: Axes, across: Across) -> Sequence[float]:
    """Set up the horizontal axis, and return the positions of its values."""
    factor, title = _scale(across.name, across.numbers or [], across.unit)
    axes.set_xlabel(title)
    if not across.numbers:
        is_crowded = len(across.texts) * (max(map(len, across.texts)) + 1) > LETTERS
        angle = 30 if len(across.texts) <= MOST_SLANTED else 90
        slant = {"rotation": angle, "ha": "right", "rotation_mode": "anchor"} if is_crowded else {}
        axes.set_xticks(range(len(across.texts)), [plain(text) for text in across.texts], **slant)
        axes.set_xlim(-0.6, len(across.texts) - 0.4)
        axes.xaxis.grid(False)
        return range(len(across.texts))
    places = [number / factor for number in across.numbers]
    if figures.wide(places):
        axes.set_xscale("log")
    elif places[0] == 0 and figures.wide(places[1:]):  # linear from zero to the next value
        axes.set_xscale("symlog", linthresh=places[1], linscale=0.5)
    transform = axes.xaxis.get_transform()
    spots = transform.transform(places)
    margin = 0.04 * (spots[-1] - spots[0]) or 1.0
    axes.set_xlim(transform.inverted().transform([spots[0] - margin, spots[-1] + margin]))
    if min(np.diff(spots)) >= LEAST_GAP * (spots[-1] - spots[0]):
        axes.set_xticks(places)
        axes.xaxis.set_minor_locator(ticker.NullLocator())
        if factor != 1 and any(float(f"{place:.4g}") != round(place, 9) for place in places):
            # No single unit suits them all, as with 100B and 1MB.
            axes.set_xticks(places, [plain(text) for text in across.texts])
            axes.set_xlabel(plain(across.name))
            return places
    elif axes.get_xscale() == "linear":
        are_whole = all(place.is_integer() for place in places)
        axes.xaxis.set_major_locator(ticker.MaxNLocator(6, steps=(1, 2, 5, 10), integer=are_whole))
    _write_numbers(axes.xaxis, shortens=axes.get_xscale() != "linear")
    return places
