# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The plots that show an answer on the report's first screen."""

from __future__ import annotations

import math
from dataclasses import replace
from itertools import chain, islice
from typing import Collection, Iterator, Mapping, Sequence

import pandas as pd

from .._base.definitions import STAGE_LABELS
from .._evaluation.answer_figures import Reader
from .._evaluation.conditions import Clause
from .._figures import figures, panels, report_figures
from .._figures.figures import CURVE_COLOURS, PART_COLOURS, Frame
from .._figures.marks import Marks
from .._figures.panels import Bound, Series
from .._figures.report_page import Section
from .._subjects import course, events
from .._subjects.tables import Tables
from . import plot_marks
from .answer import Answer, Figure

MOST_PANELS = 2  # as many as the answer has sentences
SHORT_STAGE = 0.03  # of the longest bar: stages below it are drawn as one
COLOURS = {name: PART_COLOURS[part] for part, name in STAGE_LABELS.items()}  # of stages


def draw(answer: Answer, tables: Tables, summary: pd.DataFrame) -> list[Section]:
    """A plot for each required quantity, and then for the first entries of the answer.

    @param summary with short labels
    """
    required = find_required(answer, tables)
    plotted = {figure.label for entry, _ in required for figure in entry}
    entries: dict[str, list[Figure]] = {}
    for figure in answer.figures:
        if figure.values:  # else it is a wait that never ended
            entries.setdefault(figure.entry, []).append(figure)
    marks = plot_marks.from_judgments(answer.judgments, tables)
    frame = figures.layout(summary, tables.keys, marks)
    if frame.x_key is None:
        first = [
            _against_bounds(entry, clauses, answer, frame.marks) for entry, clauses in required
        ]
        rest = _of_one_point(list(entries.values()), tables, plotted, frame.marks)
    else:
        first = [
            _of_entry(answer, entry, tables, summary, frame, to_bounds(clauses))
            for entry, clauses in required
        ]
        rest = (
            _of_entry(answer, entry, tables, summary, frame)
            for entry in entries.values()
            if entry[0].label not in plotted
        )
    noted = (
        replace(panel, note=_add(panel.note, _tell_hidden_failures(answer, *shown)))
        for panel, shown in zip(first, required)
    )
    found = (panel for panel in chain(noted, rest) if not panels.is_one_bar(panel))
    return list(islice(found, MOST_PANELS))


def find_required(answer: Answer, tables: Tables) -> list[tuple[list[Figure], list[Clause]]]:
    """Return the figures of each required quantity with its clauses, those that fail first.

    Of several flows, the one that decides the verdict is the first.
    """
    checks = [check for of_point in answer.checks.values() for check in of_point if not check.error]
    checks.sort(key=lambda check: check.passed)
    reader = Reader(tables)
    found = []
    for term in dict.fromkeys(check.clause.term for check in checks):
        of_term = [check for check in checks if check.clause.term == term]
        entry = [figure for figure in reader.read(term) if figure.values and not figure.names]
        entry.sort(key=lambda figure: figure.label != of_term[0].label)
        if entry:
            found.append((entry, list(dict.fromkeys(check.clause for check in of_term))))
    return found


def to_bounds(clauses: Sequence[Clause]) -> list[Bound]:
    """Return the lines that a plot has for some clauses."""
    return [
        Bound(clause.bound, f"{clause.text} {clause.sign} {clause.write(clause.bound)}")
        for clause in clauses
    ]


def _tell_hidden_failures(
    answer: Answer, entry: Sequence[Figure], clauses: Sequence[Clause]
) -> str:
    """Return a note if a point fails although its plotted value is within the bound."""
    hidden = [
        check
        for point, of_point in answer.checks.items()
        for check in of_point
        if check.clause in clauses and not check.passed and point in entry[0].values
        if check.clause.holds(entry[0].values[point])
    ]
    if not hidden:
        return ""
    if any(check.fails_by_left_out for check in hidden):
        return "A value within the bound fails here, as it leaves out failed or pending operations."
    return "A value within the bound fails here, as each run and each flow must meet the bound."


def _against_bounds(
    entry: Sequence[Figure], clauses: Sequence[Clause], answer: Answer, marks: Marks
) -> Section:
    """Return bars of a required quantity at a single point, with a line at each bound.

    A single figure is compared with the answer's other statistics of it, or else with the bound.
    """
    main = entry[0]
    named = {figure.label: figure for figure in entry if figure.unit == main.unit}
    if len(named) == 1:
        for figure in answer.figures:
            is_alike = (figure.quantity, figure.unit) == (main.quantity, main.unit)
            if is_alike and figure.quantity and figure.values and not figure.names:
                named.setdefault(figure.label, figure)
    point = min(main.values)
    bars = compare(named, point, marks)
    if len(named) == 1:
        name = "limit" if clauses[0].is_upper else "required"
        bars = bars._replace(values={**bars.values, name: clauses[0].bound})
    return panels.bars(main.measure, [bars], main.unit, main.is_share, bounds=to_bounds(clauses))


def _errors(figure: Figure, point: int) -> tuple[float, float]:
    """Return how far the table's interval reaches down and up. An endless one has no error bar."""
    if point not in figure.values or not (point in figure.ci95 or figure.is_staged):
        return 0.0, 0.0
    low, high = figure.interval(point)
    value = figure.values[point]
    return (value - low, high - value) if math.isfinite(high - low) else (0.0, 0.0)


def _of_entry(
    answer: Answer,
    entry: Sequence[Figure],
    tables: Tables,
    summary: pd.DataFrame,
    frame: Frame,
    bounds: Sequence[Bound] = (),
) -> Section:
    """Return the plot of an entry over a sweep. That of the main figure has the best point."""
    if not answer.main or entry[0].label != answer.main.label:
        return _of_sweep(entry, tables, summary, frame, bounds)
    frame = replace(frame, marks=plot_marks.with_choice(frame.marks, answer))
    panel = _of_sweep(entry, tables, summary, frame, bounds)
    return replace(panel, note=_add(panel.note, plot_marks.explain_choice(answer)))


def _add(note: str, sentence: str) -> str:
    """Return a note, which may end in a key of symbols, with a further sentence."""
    return "\N{EM SPACE}".join(filter(None, [note, sentence]))


def to_series(
    shown: Sequence[Figure], tables: Tables, summary: pd.DataFrame, frame: Frame
) -> list[Series]:
    """Return a series for each figure and design. A design has the color that all plots give it."""
    swept = {point: dict(zip(tables.keys, values)) for point, values in tables.values.items()}
    curves = {
        point: figures.label_of(frame, [values[key] for key in frame.curve_keys])
        for point, values in swept.items()
    }
    series = []
    for figure in shown:
        values = {**figure.values, **dict.fromkeys(figure.unended, math.inf)}
        for curve, colour in figures.colours_in(summary, frame).items():
            texts = {
                point: swept[point][frame.x_key or ""] for point in swept if curves[point] == curve
            }
            marks = {
                text: plot_marks.mark_figure(frame.marks, figure, point)
                for point, text in texts.items()
            }
            texts = {point: text for point, text in texts.items() if point in values}
            if texts or any(mark.symbols for mark in marks.values()):
                series.append(
                    Series(
                        curve or (figure.subject if len(shown) > 1 else ""),
                        {text: values[point] for point, text in texts.items()},
                        {text: _errors(figure, point) for point, text in texts.items()},
                        colour if curve else "",
                        marks,
                    )
                )
    return series


def _of_sweep(
    entry: Sequence[Figure],
    tables: Tables,
    summary: pd.DataFrame,
    frame: Frame,
    bounds: Sequence[Bound],
) -> Section:
    main = entry[0]
    if any(main.parts.values()):
        labels = tables.labels(pd.DataFrame({"point": list(main.parts)}))
        colours = figures.colours_of_points(tables.values, tables.keys, list(labels))
        return _of_parts(main, labels, frame.marks, colours)
    shown = [main] if frame.curve_keys else [figure for figure in entry if figure.unit == main.unit]
    series = to_series(shown, tables, summary, frame)
    heading = main.measure if len(shown) > 1 else main.label
    # A line has no place for an infinite value, so bars are drawn if there is room for them.
    has_room = sum(len(curve.values) for curve in series) <= panels.MOST_BARS
    is_line = frame.numeric and not (main.unended and has_room)
    if main.unended and is_line:
        heading += " (where it is finite)"
    if len(series) > len(CURVE_COLOURS):
        heading += f" ({len(CURVE_COLOURS)} of {len(series)} series)"
    series = series[: len(CURVE_COLOURS)]
    if is_line:
        return panels.lines(heading, series, frame, main.unit, main.is_share, bounds)
    return panels.bars(heading, series, main.unit, main.is_share, False, frame.title, bounds)


def _of_parts(
    figure: Figure, labels: dict[int, str], marks: Marks, colours: Mapping[int, str] = {}
) -> Section:
    """Stages, causes or attacks. The first two add up, and are stacked for several points."""
    is_sum, is_time = figure.statistic != "count", figure.unit == "s"
    heading = (
        f"mean latency{figure.subject and f' of {figure.subject}'} by stage"
        if is_time
        else "failures by cause"
        if is_sum
        else "accepted attempts of each attack"
    )
    marked = {point: plot_marks.mark_figure(marks, figure, point) for point in labels}
    if len(labels) == 1:
        (point,) = labels
        bars = Series(
            "", figure.parts[point], marks=dict.fromkeys(figure.parts[point], marked[point])
        )
        return panels.bars(heading, [bars], figure.unit, not is_time)
    if not is_sum:
        series = [
            Series(marked[point].label(label), figure.parts[point], colour=colours[point])
            for point, label in labels.items()
        ]
        return panels.bars(heading, series, figure.unit, not is_time)
    results = [point for point in labels if not marked[point].is_withheld] or list(labels)
    top = max(sum(figure.parts[point].values()) for point in results)
    names = list(
        dict.fromkeys(
            name
            for parts in figure.parts.values()
            for name, value in parts.items()
            if value and (not is_time or value >= SHORT_STAGE * top)
        )
    )
    series = [
        Series(
            name,
            {label: figure.parts[point].get(name, 0.0) for point, label in labels.items()},
            colour=COLOURS.get(name, "") if is_time else "",
        )
        for name in ([stage for stage in COLOURS if stage in names] if is_time else names)
    ]
    rest = {
        label: sum(value for name, value in figure.parts[point].items() if name not in names)
        for point, label in labels.items()
    }
    if any(rest.values()):
        series.append(Series("shorter stages", rest, colour="#BBBBBB"))
    by_label = {label: marked[point] for point, label in labels.items()}
    series = [bars._replace(marks=by_label) for bars in series]
    return panels.bars(heading, series, figure.unit, not is_time, True)


def _of_one_point(
    entries: Sequence[Sequence[Figure]], tables: Tables, plotted: Collection[str], marks: Marks
) -> Iterator[Section]:
    """Bars where there is something to compare; else the run over time, and the distribution of
    latency.

    @param plotted the labels of the figures that already have a plot
    """
    point, has_faults = min(entries[0][0].values) if entries else 0, bool(events.faults(tables))
    entries = [
        found
        for entry in entries
        if (found := [figure for figure in entry if point in figure.values])
    ]
    quantities = [figure.quantity for entry in entries for figure in entry]
    is_of_latency = bool(entries) and len(entries[0]) == 1 and quantities[0].endswith(".latency")
    context = _context(tables, quantities, has_faults and not is_of_latency)
    for place, entry in enumerate(entries):
        main = entry[0]
        if main.parts.get(point):
            yield _of_parts(main, {point: ""}, marks)
        elif len(entry) > 1 and main.label not in plotted:
            yield _beside(
                main.measure,
                {
                    figure.subject or figure.label: figure
                    for figure in entry
                    if figure.unit == main.unit
                },
                point,
                marks,
            )
        elif place == 0 and not is_of_latency and not plotted:
            alike = {
                other[0].label: other[0]
                for other in entries
                if len(other) == 1
                and not other[0].names
                and (other[0].unit, other[0].is_share) == (main.unit, main.is_share)
            }
            if any(figure.values[point] for figure in alike.values()):
                yield _beside("key figures", alike, point, marks)
        if place == 0 and (has_faults or is_of_latency):
            yield from islice(context, 1)
    yield from context


def _beside(heading: str, named: Mapping[str, Figure], point: int, marks: Marks) -> Section:
    """A bar for each of some figures of one unit."""
    first = next(iter(named.values()))
    return panels.bars(heading, [compare(named, point, marks)], first.unit, first.is_share)


def compare(named: Mapping[str, Figure], point: int, marks: Marks) -> Series:
    """Return some figures of the only point as a series."""
    return Series(
        "",
        {name: figure.values[point] for name, figure in named.items()},
        {name: _errors(figure, point) for name, figure in named.items()},
        marks={
            name: plot_marks.mark_figure(marks, figure, point) for name, figure in named.items()
        },
    )


def _context(tables: Tables, quantities: Sequence[str], is_course_first: bool) -> Iterator[Section]:
    """The distribution of latency and the rate over time."""
    latencies = {activity: activity.latencies(tables) for activity in tables.activities}
    named = {
        activity: {
            name: values for name, values in by_flow.items() if f"{name}.latency" in quantities
        }
        for activity, by_flow in latencies.items()
    }
    activities = sorted(
        (activity for activity in latencies if len(tables.rows(activity))),
        key=lambda activity: not named[activity],
    )
    found = []
    for activity in activities[:1]:
        if shown := named[activity] or latencies[activity]:
            figure, legend = activity.draw_distribution(tables, shown)
            found.append(panels.panel(f"latency distribution of {activity.nouns}", figure, legend))
        for section in course.over_time(tables, activity, report_figures.A_THIRD):
            found.append(
                panels.panel(
                    section.heading, next(iter((section.plots or {}).values())), section.legend
                )
            )
    yield from reversed(found) if is_course_first else found
