# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Turns the judgments of a result's points into the marks of its plots."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Mapping

from .._base.heading import Heading
from .._evaluation import conditions
from .._evaluation.answer_figures import Figure
from .._figures.marks import Mark, Marks, Symbol
from .._judging.judgment import Judgment, Verdict, judge
from .._judging.overload import Overload
from .._subjects import flows
from .._subjects.capacities import Capacities
from .._subjects.flows import Flow
from .._subjects.tables import Tables
from .answer_record import Answer


def from_judgments(judgments: Mapping[int, Judgment], tables: Tables) -> Marks:
    """Return the marks that all plots have."""
    points: dict[Symbol, set[int]] = {Symbol.OVERLOADED: set(), Symbol.FAILS: set()}
    stable_rounds: set[tuple[int, str]] = set()
    failing_flows: set[tuple[int, str]] = set()
    for point, judgment in judgments.items():
        if judgment.verdict is Verdict.FAILS:
            points[Symbol.FAILS].add(point)
        if judgment.overload:
            points[Symbol.OVERLOADED].add(point)
        for flow in flows.of(tables):
            names = {(point, flow.prefix), (point, flow.spoken)}
            if judgment.overload and _is_stable_round(judgment.overload, tables, flow, point):
                stable_rounds |= names
            if judgment.failures and flows.operations(tables, flow, point).has_failed.any():
                failing_flows |= names
    lower_bounds = {
        (quantity.point, quantity.name): quantity.is_lower_bound
        for quantity in Capacities().quantities(tables)
    }
    return Marks(points, stable_rounds, failing_flows, capacities=lower_bounds)


def _is_stable_round(overload: Overload, tables: Tables, flow: Flow, point: int) -> bool:
    """Return whether an overload leaves a flow alone, because rounds run one after another."""
    is_elsewhere = bool(overload.flows) and flow.name not in overload.flows
    return is_elsewhere and bool(flows.round_of(tables, flow, point))


def mark_figure(marks: Marks, figure: Figure, point: int) -> Mark:
    """Return the mark of an answer's figure at a point."""
    if figure.is_capacity:  # that of the worst load has no name in the summary
        return marks.at_capacity(point, point in figure.lower_bounds)
    return marks.at(point, figure.quantity, figure.unit, figure.subject)


def with_choice(marks: Marks, answer: Answer) -> Marks:
    """Return the marks of a plot of the main figure, which also has the requested choice."""
    return replace(marks, points={**marks.points, Symbol.BEST: answer.chosen})


def explain_choice(answer: Answer) -> str:
    """Return a sentence that says what the best point is; nothing if there is none."""
    return f"Best: {answer.choice}, or not distinguishable from it." if answer.chosen else ""


def from_scenario(scenario: Mapping[str, Any], tables: Tables) -> Marks:
    """Return the marks of a result whose answer is not needed. @param scenario resolved"""
    clauses = conditions.parse_requirement(Heading.of(scenario).requirement)
    return from_judgments(judge(tables, clauses), tables)
