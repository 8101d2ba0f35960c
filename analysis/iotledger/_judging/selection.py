# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which figures an answer has, and which of them is the main one."""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Collection, Iterator, Sequence

from .._base.definitions import ATTACKS, BATTERY, CAPACITY, LATENCY, LOSS, SUCCESS, THROUGHPUT
from .._base.heading import Heading
from .._evaluation import conditions
from .._evaluation.answer_figures import Figure, Reader
from .._subjects.tables import Tables

# What is chosen without `answer`.
WITH_FAULTS = (ATTACKS, LOSS, "mean latency", "p95 latency")
WITHOUT_FAULTS = ("mean latency", THROUGHPUT, "p95 latency")
WITHOUT_LATENCY = (LOSS, "balance.delivered", "balance.lost", "cpu")
# These are added unless `answer` has a battery life.
OF_BATTERIES = ("mean battery life", "shortest battery life")
MOST_RECORDED = 4  # quantities of programmed devices that are added to these


def choose_figures(tables: Tables, heading: Heading) -> list[Figure]:
    """Return the figures that the answer has."""
    reader = Reader(tables)
    _, entries = read_entries(reader, heading, tables)
    return [figure for entry in (*entries, losses_to_lead(reader, entries)) for figure in entry]


def read_choice(reader: Reader, choice: conditions.Choice) -> list[Figure]:
    """Return the figure of each flow that a choice is about."""
    return end_to_end(reader.read(choice.term))


def join_worst(figures: Sequence[Figure], choice: conditions.Choice) -> Figure:
    """Return a figure that has at each point the value of the flow that is worst for a choice."""
    sign = 1 if choice.is_lowest else -1
    worst: dict[int, Figure] = {}
    for point in sorted(
        {point for figure in figures for point in (*figure.values, *figure.unended)}
    ):
        measured = [
            figure for figure in figures if point in figure.values or point in figure.unended
        ]
        badness = [sign * figure.values.get(point, math.inf) for figure in measured]
        worst[point] = measured[badness.index(max(badness))]
    first = next(iter(worst.values()), figures[0])
    if all(figure is first for figure in worst.values()):
        return first
    label = f"{first.measure} of the worst flow"
    joined = replace(first, label=label, quantity="", subject="", measure=label)
    joined = replace(joined, values={}, ci95={}, unended={}, evaluated={})
    for point, figure in worst.items():
        if point in figure.values:
            joined.values[point] = figure.values[point]
        else:
            joined.unended[point] = figure.unended[point]
        if point in figure.ci95:
            joined.ci95[point] = figure.ci95[point]
        joined.evaluated[point] = figure.evaluated[point]
    return joined


def find_main(reader: Reader, heading: Heading, entries: Sequence[list[Figure]]) -> list[Figure]:
    """Return the first entry of `answer`, or else the quantity of the first clause of `require`."""
    if heading.requirement and not heading.terms:
        if required := reader.read(conditions.parse(heading.requirement)[0].term):
            return end_to_end(required)
    return end_to_end(entries[0]) if entries else []


def read_required(
    reader: Reader, clauses: Sequence[conditions.Clause], known: Sequence[Figure]
) -> Iterator[list[Figure]]:
    """Yield the figures of each clause, without those that are known."""
    for clause in clauses:
        if entry := without(reader.read(clause.term), known):
            known = [*known, *entry]
            yield entry


def without(figures: Sequence[Figure], known: Sequence[Figure]) -> list[Figure]:
    labels = {figure.label for figure in known}
    return [figure for figure in figures if figure.label not in labels]


def read_entries(
    reader: Reader, heading: Heading, tables: Tables
) -> tuple[dict[str, list[Figure]], list[list[Figure]]]:
    """Return the figures of each entry of `answer`, and the entries that the answer has."""
    named = {text: reader.read(conditions.parse_term(text)) for text in heading.terms}
    entries: list[list[Figure]] = []
    for text, figures in named.items():
        # Programs rely on the positions of the other figures, even if two entries name one.
        if conditions.parse_term(text).quantity == CAPACITY:
            figures = without(figures, [figure for entry in entries for figure in entry])
        if figures:
            entries.append(figures)
    entries = entries or _choose(reader, heading, tables)
    if not any(conditions.parse_term(text).quantity == BATTERY for text in named):
        lives = [
            life for text in OF_BATTERIES if (life := reader.read(conditions.parse_term(text)))
        ]
        entries = [*entries, *lives] if named else [*lives, *entries]
    if heading.choice:
        chosen = read_choice(reader, conditions.parse_choice(heading.choice))
        if further := without(chosen, [figure for entry in entries for figure in entry]):
            entries = [*entries, further]
    return named, entries


def losses_to_lead(reader: Reader, entries: Sequence[list[Figure]]) -> list[Figure]:
    """Return the failure rates that have to come first, because a latency or throughput follows.

    They are one of the entries if that shows the failures, and none if the first entry does.
    """
    quantities = [quantity_of(entry) for entry in entries]
    speeds = [place for place, name in enumerate(quantities) if name in (LATENCY, THROUGHPUT)]
    if not speeds:
        return []
    losses = reader.read(conditions.parse_term(LOSS))
    failing = {figure.subject for figure in losses if has_failed(figure)}
    if not failing:
        return []
    for place, entry in enumerate(entries):
        shown = {figure.subject for figure in entry}
        if quantities[place] in (LOSS, SUCCESS) and shown >= failing:
            return entry if place > speeds[0] else []
    shown = {figure.subject for entry in entries for figure in entry}
    return [figure for figure in losses if figure.subject in failing | shown]


def quantity_of(entry: Sequence[Figure]) -> str:
    return conditions.parse_term(entry[0].entry).quantity


def has_failed(loss: Figure) -> bool:
    return any(loss.values.values())


def end_to_end(entry: list[Figure]) -> list[Figure]:
    """Return the figures of flows that contain the others, if any. No flow's loss is left out."""
    return [figure for figure in entry if figure.is_end_to_end and not figure.is_share] or entry


def _choose(reader: Reader, heading: Heading, tables: Tables) -> list[list[Figure]]:
    """The figures of a scenario that names none that it has.

    The times that programs recorded come first, unless a flow is end to end.
    """
    times_first = sorted(reader.recorded(), key=lambda figure: figure.unit != "s")
    recorded = [[figure] for figure in times_first[:MOST_RECORDED]]
    has_faults = heading.has_faults or "faults" in tables.keys
    for texts in (WITH_FAULTS if has_faults else WITHOUT_FAULTS, WITHOUT_LATENCY):
        found = [
            entry
            for text in texts
            if (entry := reader.read(conditions.parse_term(text), is_default=True))
        ]
        if found or recorded:
            is_led = any(figure.is_end_to_end for entry in found for figure in entry)
            count = 0 if is_led else sum(figure.unit == "s" for (figure,) in recorded)
            return [*recorded[:count], *found, *recorded[count:]]
    return []


def lead(figures: Sequence[Figure]) -> Figure:
    """The worst of the figures of one entry, which is the one that a condition would judge."""
    sign = -1 if figures[0].better == "higher" else 1
    return max(
        figures,
        key=lambda figure: (
            bool(figure.unended) and sign > 0,
            max((sign * value for value in figure.values.values()), default=-math.inf),
        ),
    )


def most_affected(figures: Sequence[Figure], left_out: Collection[int] = ()) -> Figure:
    """Return the figure of the flow that a sweep changes most; of equals, the worst.

    @param left_out the points that do not count, unless a figure has no others
    """

    def change(figure: Figure) -> float:
        if figure.unended:
            return math.inf
        values = [value for point, value in figure.values.items() if point not in left_out]
        values = values or list(figure.values.values())
        return max(values) - min(values)

    most = max(map(change, figures))
    return lead([figure for figure in figures if change(figure) == most])
