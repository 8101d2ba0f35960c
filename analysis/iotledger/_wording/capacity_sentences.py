# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What an answer says of capacities besides their values: what was full, and why one is missing."""

from __future__ import annotations

from typing import Iterator, Mapping, Sequence

import pandas as pd

from .._base.heading import Heading
from .._base.text import digits, noun, percent
from .._evaluation.answer_figures import Figure
from .._subjects import capacities, flows
from .._subjects.tables import Tables
from .answer_sentences import MOST_NAMED
from .regions import Regions

MOST_LETTERS = 40  # of the words for some points


def describe_full(figures: Sequence[Figure], tables: Tables, regions: Regions) -> list[str]:
    """Return a line for each load, with what was full and what failed in the deciding trials."""
    by_load = {
        figure.subject: figure for figure in figures if figure.is_capacity and figure.subject
    }
    lines = []
    for load, figure in by_load.items():
        front = f"of {load}: " if figure.label != figure.measure else ""
        load = figure.quantity.rpartition(".")[0]
        rows = {point: capacities.measured(tables)[point, load] for point in figure.full}
        parts = [
            *_explain_zeros(rows, regions),
            _describe_load(_group_points(figure, rows, tables), regions),
            *_describe_failures(rows, regions),
        ]
        lines.append(front + "; ".join(parts))
    if lines and _has_irregular_arrivals(tables):
        lines.append("it is for periodic arrivals; irregular ones may reach less")
    if lines and any(Heading.of(tables.scenario(point)).has_faults for point in tables.runs):
        lines.append("it was measured without the scenario's faults")
    return lines


def _has_irregular_arrivals(tables: Tables) -> bool:
    """Return whether any flow is written with arrivals that are less even than those of a trial."""
    return any(
        flows.patterns(tables, flow, point) & {flows.RANDOM, flows.IRREGULAR}
        for flow in flows.of(tables)
        for point in tables.runs
    )


def _explain_zeros(by_point: Mapping[int, pd.DataFrame], regions: Regions) -> Iterator[str]:
    """Yield each reason for which a measurement gave 0."""
    by_reason: dict[str, list[int]] = {}
    for point, rows in by_point.items():
        for reason in rows.loc[rows["detail"] != "", "detail"].unique():
            by_reason.setdefault(reason, []).append(point)
    for reason, points in by_reason.items():
        yield f"{reason} {_locate(points, regions)}" if regions.places.axes else reason


def _describe_failures(by_point: Mapping[int, pd.DataFrame], regions: Regions) -> Iterator[str]:
    """Yield the offered rate and the failures of the point at which most failed, if any did."""
    shares = {
        point: float(rows["failed"].mean())
        for point, rows in by_point.items()
        if rows["failed"].any() and rows["capacity"].any()
    }
    if not shares:
        return
    worst = max(shares, key=lambda point: shares[point])
    offered = digits(float(by_point[worst]["offered"].mean()))
    text = f"reached at {offered} offered per second, of which {percent(shares[worst])} failed"
    yield f"{regions.where([worst])}, it was {text}" if regions.places.axes else f"it was {text}"
    if more := len(shares) - 1:
        yield f"see the report for the failures at {more} more {noun(more, 'points')}"


def _group_points(
    figure: Figure, by_point: Mapping[int, pd.DataFrame], tables: Tables
) -> dict[str, list[int]]:
    """Return the points by what was full. The nodes of one role are named together."""
    alike: dict[tuple[str, str], list[int]] = {}
    for point, rows in by_point.items():
        kind, node = capacities.find_full(rows)
        alike.setdefault((kind, capacities.find_role(tables, rows) or node), []).append(point)
    groups = {}
    for (kind, role), points in alike.items():
        name, *others = {figure.full[point] for point in points}
        if others:
            name = capacities.name_resource(kind, f"one {role}")
        groups[name or capacities.NOTHING] = points
    return groups


def _describe_load(groups: Mapping[str, list[int]], regions: Regions) -> str:
    (first, points), *others = sorted(groups.items(), key=lambda group: -len(group[1]))
    if not regions.places.axes:
        return f"{first} was full"
    parts = [f"{first} was full {_locate(points, regions)}"]
    parts += [f"{name} {_locate(points, regions)}" for name, points in others[: MOST_NAMED - 1]]
    if more := sum(len(points) for _, points in others[MOST_NAMED - 1 :]):
        parts.append(f"see the report for {more} more {noun(more, 'points')}")
    return "; ".join(parts)


def _locate(points: Sequence[int], regions: Regions) -> str:
    """Return a few words for some points. The report has what was full at each."""
    where = regions.where(points)
    return (
        where if len(where) <= MOST_LETTERS else f"at {len(points)} {noun(len(points), 'points')}"
    )
