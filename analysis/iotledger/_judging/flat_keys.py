# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the swept keys that changed nothing.

A key is flat if the runs of the same number recorded the same rows for all its values, at every
value of the other keys. The tables are read only while a key may still be flat, the smallest first.
"""

from __future__ import annotations

from functools import partial
from typing import Callable, Mapping, Sequence

from .._base.described import TABLES
from .._evaluation import samples
from .._evaluation.answer_figures import Figure
from .._subjects import subject
from .._subjects.tables import Tables
from .axes import Axis, axes_of, group_by
from .judgment import Judgment

# These tables describe what was built, so they repeat a swept value even if it has no effect.
DESCRIPTIONS = ("nodes", "network", "parameters", "profiles", "properties", "work", "charges")


def find(
    tables: Tables, figures: Sequence[Figure], judgments: Mapping[int, Judgment]
) -> list[Axis]:
    """Return the flat keys of a sweep; none while some of its runs are missing."""
    every_axis = [] if tables.unfinished else axes_of(tables.points)
    groups = {
        axis.key: group_by(tables.runs, [other for other in every_axis if other is not axis])
        for axis in every_axis
    }

    def select(axes: Sequence[Axis], are_alike: Callable[[int, int], bool]) -> list[Axis]:
        return [
            axis
            for axis in axes
            if all(are_alike(first, point) for first, *rest in groups[axis.key] for point in rest)
        ]

    flat = select(every_axis, partial(_are_evaluated_alike, tables, figures, judgments))
    outcomes = [name for name in TABLES if flat and name not in DESCRIPTIONS and name in tables]
    for name in sorted(outcomes, key=tables.size):
        if flat:
            flat = select(flat, partial(_have_same_rows, tables, tables.digest_runs(name)))
    return flat


def _are_evaluated_alike(
    tables: Tables,
    figures: Sequence[Figure],
    judgments: Mapping[int, Judgment],
    point: int,
    other: int,
) -> bool:
    """Return whether two points have the same verdict, figures and summary.

    A key such as a warm-up changes no row, but what is computed from the rows.
    """
    if judgments[point].verdict is not judgments[other].verdict:
        return False
    if tables.runs[point] != tables.runs[other]:  # `precision` has given one of them further runs
        return True
    if any(figure.values.get(point) != figure.values.get(other) for figure in figures):
        return False
    return _summarize(tables).get(point) == _summarize(tables).get(other)


@subject.once
def _summarize(tables: subject.Tables) -> dict[int, dict[str, str]]:
    """Return each quantity's statistics by point. They are text, because no NaN equals another."""
    summary: dict[int, dict[str, str]] = {}
    for point, row in samples.of(tables).listed:
        summary.setdefault(point, {})[row.name] = repr(row.samples[point].statistics)
    return summary


def _have_same_rows(
    tables: Tables, digests: Mapping[tuple[int, int], bytes], point: int, other: int
) -> bool:
    runs = set(tables.runs[point]).intersection(tables.runs[other])
    return bool(runs) and all(
        digests.get((point, run)) == digests.get((other, run)) for run in runs
    )
