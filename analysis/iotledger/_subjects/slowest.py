# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The slowest 1 % beside the rest: what the time of each went to, at each point.

Both are of what succeeded, in all repetitions together. The parts are means, so they add up to the
mean latency.
"""

from __future__ import annotations

import math
from typing import TYPE_CHECKING, Iterator, Mapping, NamedTuple

import numpy as np
import numpy.typing as npt
import pandas as pd

from .._base.frames import places, selected
from .._base.text import human
from .._figures import report_figures
from .._figures.figures import PART_NAMES, Bar, spoken, title_of
from .._figures.report_page import Section, Table
from .outcomes import Activity

if TYPE_CHECKING:
    from .tables import Tables

ONE_IN = 100  # is among the slowest
SLOWEST, REST = "slowest 1 %", "other 99 %"
MOST_DRAWN = 24  # points in a plot
MOST_NARROW = 3  # points in a plot that stands beside others
MOST_OPEN = 40  # rows of a table that is not folded away
SAME = 1e-9  # [s], the simulator's resolution: latencies that differ by less are equal


class Group(NamedTuple):
    """Some that succeeded: how many, and their mean latency and its parts [s]."""

    size: int
    latency: float
    parts: dict[str, float]  # without those that the result does not tell


class Split(NamedTuple):
    """Those of one kind at one point."""

    point: int
    kind: str
    slowest: Group
    rest: Group | None  # none if there is only one


def _split(
    rows: pd.DataFrame, is_good: pd.Series, by: str, parts: Mapping[str, pd.Series]
) -> Iterator[Split]:
    """Takes the slowest 1 %, rounded up, from the rest.

    @param by the column of the rows' kinds, if there are kinds
    """
    latencies, good = rows["latency_s"].to_numpy(dtype=float), is_good.to_numpy(dtype=bool)
    times = {name: values.to_numpy(dtype=float) for name, values in parts.items()}

    def group(members: npt.NDArray[np.intp]) -> Group:
        means = {
            name: known.mean()
            for name, values in times.items()
            for own in [values[members]]
            if len(known := selected(own, ~np.isnan(own)))
        }
        return Group(len(members), latencies[members].mean(), means)

    every = np.arange(len(rows))
    for (point, *kind), own in places(rows["point"], *([rows[by]] if by else [])).items():
        if len(members := selected(every[own], good[own])):
            rest = len(members) - math.ceil(len(members) / ONE_IN)
            members = members[np.argpartition(latencies[members], rest)]
            yield Split(
                int(point),
                "".join(kind),
                group(members[rest:]),
                group(members[:rest]) if rest else None,
            )


def show(
    tables: Tables, activity: Activity, rows: pd.DataFrame, note: str = ""
) -> Iterator[Section]:
    """The section of some rows of a table, for each of their flows. @param note on their stages"""
    nouns, by, parts = activity.nouns, activity.group, activity.stages(rows)
    found = list(_split(rows, activity.is_good(rows), by, parts))
    if not found:
        return
    shown = [
        part
        for part in parts
        if any(group.parts.get(part, 0.0) >= SAME for own in found for _, group in _groups(own))
    ]
    words = [*tables.names, *filter(None, [by]), "group"]
    cells = [
        [
            *tables.values[own.point],
            *([own.kind] if by else []),
            which,
            f"{group.size:,}",
            human(group.latency, "s"),
            *([_cause(own) if which == SLOWEST else ""] if shown else []),
            *(_part(group, part) for part in shown),
        ]
        for own in found
        for which, group in _groups(own)
    ]
    head = [
        *words,
        nouns,
        "mean latency",
        *(["main cause"] if shown else []),
        *(PART_NAMES[part] for part in shown),
    ]
    bars = _bars(tables, found, nouns) if shown and len(tables.points) <= MOST_DRAWN else {}
    across = ", ".join(map(spoken, tables.names)) if len(tables.points) > 1 else ""
    is_folded = len(cells) > MOST_OPEN
    yield Section(
        f"Tail latency of {nouns}",
        f"The slowest 1 % of successful {nouns}, compared with the other 99 %"
        f"{', in a random sample' * (activity.name in tables.shares)}. "
        + (
            "Each group's mean times per stage add up to that group's mean latency. "
            f"{note}".strip()
            if shown
            else "This result does not break the latency down into stages."
        ),
        {
            f"slowest-{nouns}-{number}": report_figures.parts(own, heading, across)
            for number, (heading, own) in enumerate(bars.items(), 1)
        }
        or None,
        report_figures.part_legend([bar for own in bars.values() for bar in own]),
        has_switch=True,
        is_wide=len(tables.points) > MOST_NARROW,
        tables=[Table(head, cells, len(words), "Table" if is_folded else "", is_folded)],
    )


def _groups(own: Split) -> list[tuple[str, Group]]:
    return [(SLOWEST, own.slowest), *([(REST, own.rest)] if own.rest else [])]


def _part(group: Group, part: str) -> str:
    value = group.parts.get(part, 0.0)
    return human(value, "s") if value >= SAME else ""


def _cause(own: Split) -> str:
    """`network (85 %)`: the part that adds most to what the slowest take longer, and its share of
    that.
    """
    if own.rest is None or (longer := own.slowest.latency - own.rest.latency) < SAME:
        return ""
    more = {
        part: value - own.rest.parts[part]
        for part, value in own.slowest.parts.items()
        if part in own.rest.parts
    }
    most = max(more, key=more.__getitem__, default="")
    return most and f"{PART_NAMES[most]} ({100 * more[most] / longer:.0f} % of the extra latency)"


def _bars(tables: Tables, found: list[Split], nouns: str) -> dict[str, list[Bar]]:
    """The bars of each plot, by its heading: of a sweep a plot for each kind, else one for all."""
    plots: dict[str, list[Bar]] = {}
    is_swept = len(tables.points) > 1
    for own in found:
        heading = title_of(own.kind if is_swept and own.kind else nouns)
        label = ", ".join(tables.values[own.point]) if is_swept else own.kind
        plots.setdefault(heading, []).extend(
            Bar(
                label,
                "1 %" if which == SLOWEST else "99 %",
                group.latency,
                {part: value for part, value in group.parts.items() if value >= SAME},
            )
            for which, group in _groups(own)
        )
    return plots
