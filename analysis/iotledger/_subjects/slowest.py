# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The slowest 1 % beside the rest: what the time of each went to, at each point.

Both are of what succeeded, in all repetitions together. The parts are means, so they add up to the mean latency.
"""

from __future__ import annotations

import math
from typing import Iterator, Mapping, NamedTuple

import numpy as np
import numpy.typing as npt
import pandas as pd

from .._base.text import human
from .._figures import report_figures
from .._figures.figures import PART_NAMES, Bar, spoken, title_of
from .._figures.report_page import Section, Table
from .._store.measures import KINDS, PARTS, REQUEST_STEPS
from .._store.tables import Tables
from . import streams, telemetry

ONE_IN = 100  # is among the slowest
SLOWEST, REST = "slowest 1 %", "the rest"
OTHER_ROUNDS = ("devices", "platform", "keyVerification")  # that are no workload's, and so not in caliper.csv
MOST_DRAWN = 24  # points in a plot
MOST_NARROW = 3  # points in a plot that stands beside others
MOST_OPEN = 40  # rows of a table that is not folded away
SAME = 1e-9  # [s], the simulator's resolution: latencies that differ by less are equal

Parts = Mapping[str, pd.Series]  # [s] of each row, by a name in PART_NAMES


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


def show_operations(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Of each operation of key verification."""
    rows = tables.operations
    yield from _show(tables, "operations", "operations", "operation", rows, {part: rows[f"{part}_s"] for part in PARTS})


def show_telemetry(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Of published messages."""
    rows = tables.telemetry
    yield from _show(tables, "telemetry", "messages", "", rows, telemetry.parts_of(rows),
                     "Waiting in the publisher counts as the way to the broker, and bridges count as the broker.")


def show_requests(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Of requests for services of the platform."""
    yield from _show(tables, "requests", "requests", "", tables.requests, _steps(tables.requests, REQUEST_STEPS))


def show_streams(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Of the time until viewers have a picture."""
    yield from _show(tables, "streams", "viewings", "", tables.streams, _steps(tables.streams, streams.STEPS))


def show_transactions(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """Of each round, but for those that only prepare others."""
    rows = tables.transactions
    rows = rows[rows["round"].isin((*tables.caliper["Name"], *OTHER_ROUNDS))]
    if len(rows):
        yield from _show(tables, "transactions", "transactions", "round", rows, _stages(tables, rows),
                         "The commit lasts until the client has heard of it. With several channels it includes the "
                         "wait for the block.")


def _steps(rows: pd.DataFrame, ends: Mapping[str, str]) -> Parts:
    """Parts that follow each other from `start_s` on. @param ends the column that says when each ended"""
    return {step: rows[end] - rows[begin] for (step, end), begin in zip(ends.items(), ("start_s", *ends.values()))}


def _stages(tables: Tables, rows: pd.DataFrame) -> Parts:
    """Of transactions and queries. With several channels the commit is not divided: a row does not name its own."""
    place = ["point", "run", "number"]
    blocks = tables.blocks.drop_duplicates([*place, "channel"])
    blocks = blocks[blocks["point"].map(blocks.groupby("point")["channel"].nunique()) == 1]
    blocks = blocks.astype(dict.fromkeys(place, float))
    own = rows[["point", "run", "block"]].astype(float).merge(
        blocks, "left", left_on=["point", "run", "block"], right_on=place).set_index(rows.index)
    times = rows.assign(start_s=rows["submit_s"])
    times["cut_s"] = np.fmin(np.fmax(own["cut_s"].astype(float), rows["ordered_s"]), rows["end_s"])
    times["agreed_s"] = np.fmin(np.fmax(own["agreed_s"].astype(float), times["cut_s"]), rows["end_s"])
    steps = _steps(times, {"retry": "attempt_s", "endorse": "endorsed_s", "submit": "ordered_s", "cut": "cut_s",
                           "agree": "agreed_s", "commit": "end_s"})
    is_read = rows["kind"] == "read"
    return {**{step: values.mask(is_read, 0.0) for step, values in steps.items()},
            "evaluate": rows["latency_s"].where(is_read, 0.0)}


def _split(rows: pd.DataFrame, is_good: pd.Series, by: str, parts: Parts) -> Iterator[Split]:
    """Takes the slowest 1 %, rounded up, from the rest. @param by the column of the rows' kinds, if there are kinds"""
    latencies, good = rows["latency_s"].to_numpy(dtype=float), is_good.to_numpy(dtype=bool)
    times = {name: values.to_numpy(dtype=float) for name, values in parts.items()}

    def group(places: npt.NDArray[np.intp]) -> Group:
        known = {name: own[~np.isnan(own)] for name, values in times.items() for own in [values[places]]}
        means = {name: own.mean() for name, own in known.items() if len(own)}
        return Group(len(places), latencies[places].mean(), means)

    found = rows.groupby(["point", by] if by else "point").indices
    for key, places in sorted(found.items(), key=lambda item: int(item[1][0])):  # as the table has them
        point, kind = key if by else (key, "")
        if len(places := places[good[places]]):
            rest = len(places) - math.ceil(len(places) / ONE_IN)
            places = places[np.argpartition(latencies[places], rest)]
            yield Split(int(point), kind, group(places[rest:]), group(places[:rest]) if rest else None)


def _show(tables: Tables, table: str, nouns: str, by: str, rows: pd.DataFrame, parts: Parts,
          note: str = "") -> Iterator[Section]:
    found = list(_split(rows, KINDS[table].is_good(rows), by, parts))
    if not found:
        return
    shown = [part for part in parts if any(group.parts.get(part, 0.0) >= SAME
                                           for own in found for _, group in _groups(own))]
    words = [*tables.names, *filter(None, [by]), "which"]
    cells = [[*tables.values[own.point], *([own.kind] if by else []), which, f"{group.size:,}",
              human(group.latency, "s"), *(_part(group, part) for part in shown),
              *([_cause(own) if which == SLOWEST else ""] if shown else [])]
             for own in found for which, group in _groups(own)]
    head = [*words, nouns, "mean latency", *(PART_NAMES[part] for part in shown),
            *(["most of the difference"] if shown else [])]
    bars = _bars(tables, found, nouns) if shown and len(tables.points) <= MOST_DRAWN else {}
    across = ", ".join(map(spoken, tables.names)) if len(tables.points) > 1 else ""
    is_folded = len(cells) > MOST_OPEN
    yield Section(
        f"The slowest 1 % of {nouns}, beside the rest",
        f"Of those that succeeded{', in a random part of the rows' * (table in tables.shares)}. "
        + (f"The parts are means, and add up to the mean latency. {note}".strip() if shown else
           "This result does not have the parts of their latency."),
        {f"slowest-{nouns}-{number}": report_figures.parts(own, heading, across)
         for number, (heading, own) in enumerate(bars.items(), 1)} or None,
        report_figures.part_legend([bar for own in bars.values() for bar in own]), has_switch=True,
        is_wide=len(tables.points) > MOST_NARROW,
        tables=[Table(head, cells, len(words), "In numbers" if is_folded else "", is_folded)])


def _groups(own: Split) -> list[tuple[str, Group]]:
    return [(SLOWEST, own.slowest), *([(REST, own.rest)] if own.rest else [])]


def _part(group: Group, part: str) -> str:
    value = group.parts.get(part, 0.0)
    return human(value, "s") if value >= SAME else ""


def _cause(own: Split) -> str:
    """`network (85 %)`: the part that adds most to what the slowest take longer, and its share of that."""
    if own.rest is None or (longer := own.slowest.latency - own.rest.latency) < SAME:
        return ""
    more = {part: value - own.rest.parts[part] for part, value in own.slowest.parts.items() if part in own.rest.parts}
    most = max(more, key=more.__getitem__, default="")
    return most and f"{PART_NAMES[most]} ({100 * more[most] / longer:.0f} %)"


def _bars(tables: Tables, found: list[Split], nouns: str) -> dict[str, list[Bar]]:
    """The bars of each plot, by its heading: of a sweep a plot for each kind, else one for all."""
    plots: dict[str, list[Bar]] = {}
    is_swept = len(tables.points) > 1
    for own in found:
        heading = title_of(own.kind if is_swept and own.kind else nouns)
        label = ", ".join(tables.values[own.point]) if is_swept else own.kind
        plots.setdefault(heading, []).extend(
            Bar(label, "1 %" if which == SLOWEST else "rest", group.latency,
                {part: value for part, value in group.parts.items() if value >= SAME}) for which, group in _groups(own))
    return plots
