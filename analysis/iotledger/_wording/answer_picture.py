# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""answer.png: the quantities that a scenario asks for with `require`, `answer` and `best`."""

from __future__ import annotations

from dataclasses import replace
from itertools import chain, zip_longest
from pathlib import Path
from typing import Iterator, Sequence

import pandas as pd

from .._base.definitions import STAGE
from .._base.heading import Heading
from .._figures import figure_plots, figures, png
from .._figures.figure_plots import Plot
from .._figures.figures import Frame
from .._figures.panels import Bound, Series
from .._subjects.tables import Tables
from . import answer_panels, plot_marks
from .answer import Answer, Figure

FILE = "answer.png"
MOST_PLOTS = 12


def write(
    answer: Answer, heading: Heading, tables: Tables, summary: pd.DataFrame, folder: Path
) -> None:
    """Writes the picture, if the scenario asks for a quantity that has values.

    @param summary with short labels
    """
    plots = []
    if heading.terms or heading.requirement or heading.choice:
        marks = plot_marks.from_judgments(answer.judgments, tables)
        frame = figures.layout(summary, tables.keys, marks)
        by_entry = [
            _plot_entry(entry, bounds, answer, tables, summary, frame)
            for entry, bounds in _list_entries(answer, tables)
        ]
        # Each entry gets a plot before any gets its second.
        plots = list(filter(None, chain(*zip_longest(*by_entry))))
    if plots:
        png.write(figure_plots.draw(plots[:MOST_PLOTS]), folder / FILE)
    else:
        (folder / FILE).unlink(missing_ok=True)


def _list_entries(answer: Answer, tables: Tables) -> Iterator[tuple[list[Figure], list[Bound]]]:
    """Yield the figures of each required quantity with its bounds, and then the other entries."""
    required = answer_panels.find_required(answer, tables)
    for entry, clauses in required:
        yield entry, answer_panels.to_bounds(clauses)
    plotted = {figure.label for entry, _ in required for figure in entry}
    entries: dict[str, list[Figure]] = {}
    for figure in answer.figures:
        if figure.values and figure.label not in plotted:
            entries.setdefault(figure.entry, []).append(figure)
    for entry in entries.values():
        yield entry, []


def _plot_entry(
    entry: Sequence[Figure],
    bounds: Sequence[Bound],
    answer: Answer,
    tables: Tables,
    summary: pd.DataFrame,
    frame: Frame,
) -> Iterator[Plot]:
    """Yield a plot over the sweep for each figure, or else bars of the only point."""
    main = entry[0]
    if frame.x_key is None:
        point = min(main.values)
        shown = _split_parts(main) if main.names else entry
        named = {
            figure.subject or figure.label: figure for figure in shown if figure.unit == main.unit
        }
        if named:
            bars = answer_panels.compare(named, point, frame.marks)
            title = main.label if main.names or len(named) == 1 else main.measure
            yield _plot(title, shown[0], [bars], figure_plots.to_frame(list(named)), bounds)
        return
    for figure in entry:
        marks = frame.marks
        if answer.main and figure.label == answer.main.label:
            marks = plot_marks.with_choice(marks, answer)
        for part in _split_parts(figure) if figure.names else [figure]:
            series = answer_panels.to_series([part], tables, summary, replace(frame, marks=marks))
            yield _plot(part.label, part, series, frame, bounds)


def _plot(
    title: str, figure: Figure, series: Sequence[Series], frame: Frame, bounds: Sequence[Bound]
) -> Plot:
    return Plot(title, series, frame, figure.unit, figure.is_share, bounds)


def _split_parts(figure: Figure) -> list[Figure]:
    """Return a figure for each stage, cause or attack."""
    names = dict.fromkeys(name for parts in figure.parts.values() for name in parts)
    return [
        replace(
            figure,
            label=f"{figure.label.removeprefix('main ')}: {name}",
            subject=name,
            values={point: parts.get(name, 0.0) for point, parts in figure.parts.items()},
            is_share=figure.measure != STAGE,
            names={},
        )
        for name in names
    ]
