# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The faults of a replayed run, and the messages and transactions that they hit."""

from __future__ import annotations

import math
from typing import Iterator, Mapping, NamedTuple, Sequence

import pandas as pd

from .._subjects.outcomes import Activity
from .._subjects.tables import Tables
from .baseline import find_origin

FAILED, DELAYED, IN_PROGRESS, UNAFFECTED = "failed", "delayed", "in progress", "unaffected"
MOST_HIT = 200  # operations that a timeline keeps
MOST_UNAFFECTED = 300
MARGIN = 5.0  # [s] before the first fault and after the last operation that was hit
SLOWER = 1.5  # than the slowest operation without faults: it counts as delayed


class Span(NamedTuple):
    """A fault or an operation. Its times [s] count as those of the key `faults`."""

    node: str
    what: str  # a type of fault, or such as "messages of meter"
    begin: float
    end: float  # NaN: it did not end
    fate: str = ""  # of an operation
    outcome: str = ""  # as its table says


class Timeline(NamedTuple):
    """What happened around the faults."""

    faults: list[Span]
    hit: list[Span]  # the first operations that failed, were delayed, or met the start of a fault
    hit_count: int
    unaffected: list[Span]  # a sample of the others
    origin: float = 0.0  # [s] what the result tables add to these times


def read(tables: Tables, slowest: Mapping[str, float]) -> Timeline:
    """Return the timeline of a run. @param slowest as `Baseline` has it"""
    origin = find_origin(tables)
    if "faults" not in tables:  # none has begun
        return Timeline([], [], 0, [])
    faults = [
        Span(row.node, row.type, row.begin_s - origin, row.end_s - origin)
        for rows in tables.pieces("faults", ["type", "node"], ["begin_s", "end_s"])
        for row in rows.itertuples()
    ]
    operations = [
        operation
        for activity in tables.activities
        for operation in _list(tables, activity, origin, faults, slowest.get(activity.name, 0.0))
    ]
    operations.sort(key=lambda operation: operation.begin)
    hit = [operation for operation in operations if operation.fate != UNAFFECTED]
    ends = [span.end for span in (*faults, *hit[:MOST_HIT]) if not math.isnan(span.end)]
    last = max([faults[-1].begin, *ends]) + MARGIN
    others = [span for span in operations if span.fate == UNAFFECTED and span.begin <= last]
    step = math.ceil(len(others) / MOST_UNAFFECTED) or 1
    return Timeline(faults, hit[:MOST_HIT], len(hit), others[::step], origin)


def _list(
    tables: Tables, activity: Activity, origin: float, faults: Sequence[Span], slowest: float
) -> Iterator[Span]:
    """Yield the operations of a table, except those that were over well before the first fault."""
    rows = activity.counted(tables.rows(activity))
    begins, ends = rows[activity.begin] - origin, activity.ended(rows) - origin
    fates = pd.Series(UNAFFECTED, rows.index)
    for fault in faults:
        fates[(begins <= fault.begin) & (ends >= fault.begin)] = IN_PROGRESS
    is_after = ~(ends < faults[0].begin)
    fates[is_after & (rows["latency_s"] > SLOWER * slowest)] = DELAYED
    fates[(is_after | (begins >= faults[0].begin)) & ~activity.is_good(rows)] = FAILED
    flows = rows[activity.group] if activity.group else pd.Series("", rows.index)
    outcomes = rows["outcome" if "outcome" in activity.words else activity.words[-1]]
    if "cause" in rows:
        causes = rows["cause"].astype(str)
        outcomes = outcomes.astype(str) + (": " + causes).where(causes != "", "")
    for node, flow, begin, end, fate, outcome in zip(
        rows[activity.whom], flows, begins, ends, fates, outcomes
    ):
        if begin >= faults[0].begin - MARGIN or fate not in (UNAFFECTED, FAILED):
            yield Span(str(node), activity.label(str(flow)), begin, end, fate, str(outcome))
