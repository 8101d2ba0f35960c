# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Parts of a design that did nothing in a run, so that the tables have no rows that could fail."""

from __future__ import annotations

from typing import Collection, Iterator

import pandas as pd

from .subject import Tables, once

NO_READINGS = "no-readings"
NEVER_STARTED = "never-started"
EVENTS = (NO_READINGS, NEVER_STARTED, "unused-rule")
TOO_LATE = "the run ended before"  # the detail of an event such as crash-missed


def notes(tables: Tables) -> Iterator[str]:
    """Yield a sentence for each such part."""
    for detail in _events(tables)["detail"].unique():
        rows = _events(tables)[_events(tables)["detail"] == detail]
        yield f"{detail[0].upper()}{detail[1:]}{tables.tell_place(rows)}."


def find_gap(
    tables: Tables, point: int, groups: Collection[str], covers_all: bool
) -> tuple[int, str] | None:
    """Return a run in which a clause on flows would pass on nothing, and the reason.

    @param groups of the message balance, whose messages the clause covers
    @param covers_all whether it names no flow, and so covers the anchors
    """
    for at, run, event, detail in _events(tables).itertuples(index=False):
        if at == point and event == NO_READINGS and covers_all:
            return run, detail
        if at == point and event == NEVER_STARTED:
            rows = tables.balance
            rows = rows[(rows["point"] == at) & (rows["run"] == run) & rows["group"].isin(groups)]
            if set(rows["group"]) - set(rows.loc[rows["subscriber"] != "", "group"]):
                return run, detail
    return None


def find_missed_fault(tables: Tables, point: int) -> tuple[int, str] | None:
    """Return a run that ended before one of its faults began, and a sentence that says so."""
    events = tables.events
    missed = events[(events["point"] == point) & (events["detail"] == TOO_LATE)]
    for run, event, node in zip(missed["run"], missed["event"], missed["node"]):
        if event != "restart-missed":  # the outage has begun, and lasts until the end
            fault = event.removesuffix("-missed")
            return run, f"run {run} ended before the fault {fault} of {node} was due"
    return None


@once
def _events(tables: Tables) -> pd.DataFrame:
    events = tables.events
    return events.loc[events["event"].isin(EVENTS), ["point", "run", "event", "detail"]]
