# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The figures and checks that the entry `trust:` is about."""

from __future__ import annotations

import math
from dataclasses import replace
from functools import partial
from typing import Iterator, Mapping, Sequence

from .._base.definitions import BATTERY, LATENCY, LOSS, THROUGHPUT
from .._evaluation import conditions, evaluator
from .._evaluation.answer_figures import Figure, Reader
from .._figures.units import amount
from .._judging.gate import Check
from .._judging.overload import find_overload
from .._subjects import capacities, flows, load
from .._subjects.tables import Tables
from .._trust import trust
from .._trust.shares import ENERGY, TIME, UTILIZATION, Focus
from .._trust.trust import Trust
from .answer_sentences import Places

MOST_FIGURES = 4  # of one term, such as the latencies of several rounds
KINDS = {"1/s": THROUGHPUT, "d": BATTERY, "J": ENERGY, "W": ENERGY}  # by unit
COMPARED = ("mean latency", BATTERY)  # the terms with which a comparison leads


def of_answer(
    tables: Tables, figures: Sequence[Figure], checks: Mapping[int, Sequence[Check]] | None = None
) -> Trust:
    """Return how far to trust a verdict, and the figures of the same entry as the first.

    If some flows fail a clause, only their figures count.
    """
    main = [figure for figure in figures if figure.entry == figures[0].entry]
    failing = {check.flow for every in (checks or {}).values() for check in every} - {""}
    main = [figure for figure in main if figure.subject in failing] or main
    return trust.of(tables, [*_of_checks(tables, checks or {}), *_of_figures(tables, main)])


def of_terms(tables: Tables, terms: Sequence[str] = COMPARED, measured_point: int = 0) -> Trust:
    """Return how far to trust the figures that some terms name.

    @param measured_point the point that is compared with a real system; 0: none is
    """
    reader = Reader(tables)
    foci: list[Focus] = []
    for term in terms:
        figures = reader.read(conditions.parse_term(term))
        foci += _of_figures(tables, figures, measured_point)
    return trust.of(tables, [replace(focus, is_measured=bool(measured_point)) for focus in foci])


def _of_figures(tables: Tables, figures: Sequence[Figure], only: int = 0) -> Iterator[Focus]:
    """Yield each figure at the points with its extreme values and the busiest, or only at one."""
    busy = {point: uses[0].busy for point, uses in load.of_points(tables).items() if uses}
    for figure in figures[:MOST_FIGURES]:
        points = sorted(figure.values, key=figure.values.__getitem__)
        points = [point for point in points if point not in figure.lower_bounds]
        busiest = sorted(points, key=lambda point: busy.get(point, 0.0))[-1:]
        wanted = [*points[-1:], *points[:1], *busiest]
        if only:
            wanted = [point for point in points if point == only]
        for point in dict.fromkeys(wanted):
            yield _focus(tables, figure, point, figure.values[point])


def _of_checks(tables: Tables, checks: Mapping[int, Sequence[Check]]) -> Iterator[Focus]:
    """Yield each clause that decides a verdict, at the point where it is closest to its bound."""
    for place in range(len(next(iter(checks.values()), ()))):
        deciding = [
            (point, every[place])
            for point, every in checks.items()
            if math.isfinite(every[place].value)
            and not every[place].is_lower_bound
            and not every[place].fails_by_left_out
            and (not every[place].passed or all(check.passed for check in every))
        ]
        if not deciding:
            continue
        point, check = min(deciding, key=lambda entry: _distance(entry[1]))
        others_pass = all(other.passed for other in checks[point] if other is not check)
        for metric in evaluator.of(tables).find_judged(check.clause):
            if metric.label == check.label:
                figure = Figure(
                    metric.label,
                    metric.row,
                    metric.statistic,
                    metric.unit,
                    {},
                    is_share=metric.is_share,
                    measure=metric.measure,
                    subject=metric.subject,
                    is_capacity=metric.is_capacity,
                )
                yield replace(
                    _focus(tables, figure, point, check.value),
                    write=check.clause.write,
                    judge=partial(_judge, check, others_pass) if _is_by_value(check) else None,
                )


def _is_by_value(check: Check) -> bool:
    return not (check.is_undecided or check.overload or check.is_contradicted)


def _judge(check: Check, others_pass: bool, number: float) -> bool:
    return others_pass and check.clause.holds(number)


def _distance(check: Check) -> float:
    if min(check.value, check.clause.bound) <= 0:
        return math.inf
    return abs(math.log(check.value / check.clause.bound))


def _focus(tables: Tables, figure: Figure, point: int, number: float) -> Focus:
    prefix = figure.quantity.rpartition(".")[0]
    named = [flow for flow in flows.of(tables) if flow.prefix == prefix]
    named += [
        flow
        for flow in flows.of(tables)
        if f"{figure.subject} to ".startswith(f"{flow.spoken} to ")
    ]
    place = Places(tables).one(point) if len(tables.points) > 1 else ""
    return Focus(
        figure.label,
        _kind_of(figure),
        point,
        number,
        partial(amount, unit=figure.unit, is_share=figure.is_share),
        place and f" with {place}",
        figure.quantity,
        figure.statistic,
        named[0] if named else None,
        may_grow=figure.unit == "s" and bool(find_overload(tables, point)),
        full=_find_full(tables, figure, point),
    )


def _find_full(tables: Tables, figure: Figure, point: int) -> tuple[str, str] | None:
    """Return the kind and the role of what was full at a capacity; None for another figure."""
    rows = capacities.measured(tables).get((point, figure.quantity.rpartition(".")[0]))
    if rows is None or not figure.is_capacity:
        return None
    return capacities.find_full(rows)[0], capacities.find_role(tables, rows)


def _kind_of(figure: Figure) -> str:
    if figure.unit == "s":
        return LATENCY if figure.measure.endswith(LATENCY) else TIME
    if figure.measure.endswith(UTILIZATION) or figure.quantity.endswith(".cpu"):
        return UTILIZATION
    return LOSS if figure.is_share else KINDS.get(figure.unit, "")
