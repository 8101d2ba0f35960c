# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The course of a run: how much succeeded and failed when, with the scenario's faults, and what took longest."""

from __future__ import annotations

from typing import Iterator, Mapping

import numpy as np
import pandas as pd

from .._base.text import human
from .._figures import report_figures
from .._figures.figures import PART_NAMES
from .._figures.report_figures import WHOLE_PAGE, Figure, shortened, title
from .._figures.report_page import Section, Table, name_first_run
from .._store.measures import PARTS, STAGES
from .._store.tables import Tables
from . import events, telemetry

FEWEST = 5  # that ended: fewer have no rate
ENDS = {"succeeded": "#0072B2", "failed": "#D55E00"}


def show_operations(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Operations of key verification. Attacks are none, and what was given up is not slow."""
    yield from _over_time(tables, "operations", "operations")
    rows = tables.whole("operations").slowest
    yield from _slowest(tables, rows, "start_s", ["operation", "source", "target"],
                        {part: rows[f"{part}_s"] for part in PARTS}, "operations")


def show_telemetry(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Published messages; those that were lost when they were sent."""
    yield from _over_time(tables, "telemetry", "messages")
    rows = tables.whole("telemetry").slowest
    yield from _slowest(tables, rows, "sent_s", ["publisher"], telemetry.parts_of(rows), "messages")


def show_publishes(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Messages of programmed devices; those that did not go through when they were published."""
    if len(tables.publishes):
        yield from _over_time(tables, "publishes", "published messages")


def show_transactions(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Transactions and queries of a ledger."""
    yield from _over_time(tables, "transactions", "transactions")
    rows = tables.whole("transactions").slowest
    is_read = rows["kind"] == "read"
    parts = {stage: (rows[end] - rows[begin]).mask(is_read) for stage, begin, end in STAGES}
    parts["evaluate"] = rows["latency_s"].where(is_read)
    yield from _slowest(tables, rows, "submit_s", ["round", "operation", "client"], parts, "transactions")


def _over_time(tables: Tables, name: str, noun: str) -> Iterator[Section]:
    """How many ended in a second, well and badly, in the first run."""
    begins, *rates = tables.whole(name).course.rates()
    if not len(begins) or sum(map(sum, rates)) * (begins[1] - begins[0]) < FEWEST - 0.5:
        return
    found = {end: of_end for end, of_end in zip(ENDS, rates) if of_end.any()}
    faults = events.faults(tables)
    yield Section(
        f"{title_of(noun)} over time", f"{name_first_run(tables, getattr(tables, name))}How many ended in a second"
        f"{'' if 'failed' in found else '; none failed'}. "
        f"{'Dashed lines are what the scenario has go wrong. ' if faults else ''}{tables.tell_clock()}".strip(),
        {f"course-{noun.replace(' ', '-')}": report_figures.over_time(
            [_steps(end, begins, of_end) for end, of_end in found.items()], f"{title_of(noun)} a second",
            {"rangemode": "tozero", "title": title(f"{noun} a second")}, faults, WHOLE_PAGE)},
        [(end, ENDS[end]) for end in found], is_wide=True)


def title_of(noun: str) -> str:
    """As a heading has it."""
    return noun[:1].upper() + noun[1:]


def _steps(end: str, begins: np.ndarray, rates: np.ndarray) -> Figure:
    """A curve of steps. @param begins where each begins [s], and where the last ends"""
    return {"type": "scatter", "mode": "lines", "name": end, "legendgroup": end,
            "x": shortened(begins), "y": shortened([*rates, rates[-1]]),
            "line": {"shape": "hv", "color": ENDS[end], "width": 1.8},
            "hovertemplate": f"%{{y}} {end} a second from %{{x}}s on<extra></extra>"}


def _slowest(tables: Tables, rows: pd.DataFrame, begin: str, words: list[str], parts: Mapping[str, pd.Series],
             noun: str) -> Iterator[Section]:
    """Those that took longest, of all points and runs, with what their time is made of."""
    if rows.empty:
        return
    shown = {PART_NAMES[name]: values.tolist() for name, values in parts.items() if (values > 0).any()}
    begun = tables.of_load(rows, begin).tolist()
    cells = [[*tables.values[row["point"]], row["run"], *(row[word] for word in words), f"{begun[place]:.3f}",
              human(row["latency_s"], "s"),
              *(human(values[place], "s") if values[place] > 0 else "" for values in shown.values())]
             for place, row in enumerate(rows.to_dict("records"))]
    yield Section(f"Slowest {noun}", "Of all points and runs, those that succeeded, with the parts of their latency.",
                  tables=[Table([*tables.names, "run", *words, "begun [s]", "latency", *shown], cells,
                                len(tables.keys) + 1 + len(words))])
