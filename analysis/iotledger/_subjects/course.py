# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The course of a run: how much succeeded and failed when, with the scenario's faults, and what took longest."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import numpy as np

from .._base.text import human
from .._figures import report_figures
from .._figures.figures import PART_NAMES
from .._figures.report_figures import WHOLE_PAGE, Figure, shortened, title
from .._figures.report_page import Section, Table
from . import events
from .outcomes import Activity
from .subject import name_first_run

if TYPE_CHECKING:
    from .tables import Tables

FEWEST = 5  # that ended: fewer have no rate
ENDS = {"succeeded": "#0072B2", "failed": "#D55E00"}


def over_time(tables: Tables, activity: Activity) -> Iterator[Section]:
    """How many ended in a second, well and badly, in the first run."""
    noun = activity.nouns
    begins, *rates = tables.whole(activity.name).course.rates()
    if not len(begins) or sum(map(sum, rates)) * (begins[1] - begins[0]) < FEWEST - 0.5:
        return
    found = {end: of_end for end, of_end in zip(ENDS, rates) if of_end.any()}
    faults = events.faults(tables)
    yield Section(
        f"{title_of(noun)} over time", f"{name_first_run(tables, tables.rows(activity))}Completions per second"
        f"{'' if 'failed' in found else '; none failed'}. "
        f"{'Dashed lines mark faults. ' if faults else ''}{tables.tell_clock()}".strip(),
        {f"course-{noun.replace(' ', '-')}": report_figures.over_time(
            [_steps(end, begins, of_end) for end, of_end in found.items()], f"{title_of(noun)} per second",
            {"rangemode": "tozero", "title": title(f"{noun} per second")}, faults, WHOLE_PAGE)},
        [(end, ENDS[end]) for end in found], is_wide=True)


def title_of(noun: str) -> str:
    """As a heading has it."""
    return noun[:1].upper() + noun[1:]


def _steps(end: str, begins: np.ndarray, rates: np.ndarray) -> Figure:
    """A curve of steps. @param begins where each begins [s], and where the last ends"""
    return {"type": "scatter", "mode": "lines", "name": end, "legendgroup": end,
            "x": shortened(begins), "y": shortened([*rates, rates[-1]]),
            "line": {"shape": "hv", "color": ENDS[end], "width": 1.8},
            "hovertemplate": f"%{{y}} {end} per second at %{{x}}s<extra></extra>"}


def show_slowest(tables: Tables, activity: Activity, words: list[str]) -> Iterator[Section]:
    """Those that took longest, of all points and runs, with their stages. @param words the columns that name them"""
    rows = tables.whole(activity.name).slowest
    if rows.empty:
        return
    shown = {PART_NAMES[name]: values.tolist() for name, values in activity.stages(rows).items()
             if (values > 0).any()}
    begun = tables.of_load(rows, activity.begin).tolist()
    cells = [[*tables.values[row["point"]], row["run"], *(row[word] for word in words), f"{begun[place]:.3f}",
              human(row["latency_s"], "s"),
              *(human(values[place], "s") if values[place] > 0 else "" for values in shown.values())]
             for place, row in enumerate(rows.to_dict("records"))]
    yield Section(f"Slowest {activity.nouns}",
                  f"The slowest successful {activity.nouns} of all runs, with the time spent in each stage.",
                  tables=[Table([*tables.names, "run", *words, "start [s]", "latency", *shown], cells,
                                len(tables.keys) + 1 + len(words))])
