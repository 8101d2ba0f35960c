# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What an answer says of capacities besides their values: what was full, and why one is missing."""

from __future__ import annotations

from typing import Mapping, Sequence

from .._base.heading import Heading
from .._base.text import noun
from .._evaluation import evaluator
from .._evaluation.answer_figures import Figure
from .._evaluation.conditions import parse_term
from .._subjects import capacities
from .._subjects.tables import Tables
from .answer_sentences import MOST_NAMED
from .regions import Regions

MOST_LETTERS = 40  # of the words for some points


def describe_full(figures: Sequence[Figure], tables: Tables, regions: Regions) -> list[str]:
    """Return a line for each load, with the resource or queue that was full at its capacity."""
    by_load = {
        figure.subject: figure for figure in figures if figure.is_capacity and figure.subject
    }
    lines = []
    for load, figure in by_load.items():
        front = f"of {load}: " if figure.label != figure.measure else ""
        lines.append(front + _describe_load(_group_points(figure, tables), regions))
    if lines and any(Heading.of(tables.scenario(point)).has_faults for point in tables.runs):
        lines.append("it was measured without the scenario's faults")
    return lines


def _group_points(figure: Figure, tables: Tables) -> dict[str, list[int]]:
    """Return the points by what was full. The nodes of one role are named together."""
    alike: dict[tuple[str, str], list[int]] = {}
    for point in figure.full:
        rows = capacities.measured(tables)[point, figure.quantity.rpartition(".")[0]]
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


def explain_missing(text: str, tables: Tables) -> str:
    """Return why a result has no figure for a capacity, after a colon; nothing for another term."""
    term = parse_term(text)
    found = evaluator.of(tables)
    if not found.is_capacity(term):
        return ""
    reason = found.capacities.explain_missing(term.subject)
    return f": {reason}"
