# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Plots of any quantities as a picture for a PNG file."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Sequence

from . import figures, plots, png
from .figures import Curve, Frame
from .marks import Gap
from .panels import BOUND_COLOUR, UNITS, Bound, Series
from .units import scale_of

COLUMNS = 3
SIZE = (430, 340)  # of a plot [px]


@dataclass(frozen=True)
class Plot:
    """One quantity as lines over a swept key, or as bars."""

    title: str
    series: Sequence[Series]
    frame: Frame
    unit: str  # the base unit of the values
    is_share: bool
    bounds: Sequence[Bound]


def to_frame(labels: list[str]) -> Frame:
    """Return the frame of a bar for each of some labels."""
    return Frame("", [], "", False, "", False, labels, True)


def draw(shown: Sequence[Plot]) -> png.Picture:
    """Return some plots in rows, above one legend."""
    panels = []
    legend: dict[str, png.Mark] = {}
    for plot in shown:
        panels.append(_draw_panel(plot))
        kind = png.Line if plot.frame.numeric else png.Box
        legend |= {series.name: kind((), (), series.colour) for series in plot.series}
    legend.pop("", None)
    for plot in shown:
        legend |= {bound.text: png.Line((), (), BOUND_COLOUR) for bound in plot.bounds}
    marks = [mark for plot in shown for series in plot.series for mark in series.marks.values()]
    rows = [panels[first : first + COLUMNS] for first in range(0, len(panels), COLUMNS)]
    return png.Picture(rows, SIZE, {**legend, **plots.explain_symbols(marks)})


def _draw_panel(plot: Plot) -> png.Panel:
    results = [series.results() for series in plot.series]
    values = [value for series in results for value in series.values.values()]
    values = figures.finite([*values, *(bound.value for bound in plot.bounds)])
    largest = max((abs(value) for value in values), default=0.0)
    factor, unit = scale_of(largest, plot.unit, plot.is_share)
    curves = [_to_curve(series, plot.frame, factor) for series in results]
    colours = {series.name: series.colour or figures.CURVE_COLOURS[0] for series in results}
    levels = {bound.value / factor: BOUND_COLOUR for bound in plot.bounds}
    return plots.draw_curves(
        plot.title, curves, plot.frame, colours, _format_tick, UNITS.get(unit, unit), levels
    )


def _format_tick(value: float) -> str:
    return f"{value:,.10g}"


def _to_curve(series: Series, frame: Frame, factor: float) -> Curve:
    """Return the finite values of a series, divided by a factor. Other marked points are gaps."""
    places = dict(zip(frame.texts, figures.places(frame)))
    texts = [text for text in places if math.isfinite(series.values.get(text, math.nan))]
    errors = [series.errors.get(text, (0.0, 0.0)) for text in texts]
    means = [series.values[text] / factor for text in texts]
    return Curve(
        label=series.name,
        points=[],
        x=[places[text] for text in texts],
        texts=texts,
        mean=means,
        low=[mean - below / factor for mean, (below, _) in zip(means, errors)],
        high=[mean + above / factor for mean, (_, above) in zip(means, errors)],
        rows=[],
        marks=[series.mark(text) for text in texts],
        gaps=[
            Gap(places[text], mark)
            for text, mark in series.marks.items()
            if mark.symbols and text not in texts
        ],
    )
