# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The stopping rule of `precision`: which runs a point gets next, by what its runs have shown.

It depends only on results and on estimated costs, so every machine makes the same runs.
"""

from __future__ import annotations

import enum
from typing import Any, NamedTuple

from .._base.effort import expected_seconds
from .._base.heading import Heading
from .._results import answer, conditions, evaluator, pooled_gate, verdict
from .._results.intervals import PRINTED
from .._subjects import flows
from .._subjects.tables import Tables
from . import stretching

# These are our choice. doc/precision.rst has the error rates with them.
FIRST_RUNS = 10
LONGER = 4  # the factor by which a stage lengthens the load
DEFAULT_BUDGET = 60.0  # [s] of estimated CPU time for each point
FEWEST_RUNS = 2  # that give an interval


class Stage(NamedTuple):
    """The runs of a point."""

    runs: int
    stretch: int = 1  # their length, in multiples of the scenario's


class Need(enum.Enum):
    """What would help most to answer the question."""

    NOTHING = enum.auto()
    LENGTH = enum.auto()  # all runs have the same caveat, however many there are
    REPETITIONS = enum.auto()  # a run draws its phases once, however long it is
    EITHER = enum.auto()
    CONFIRMATION = enum.auto()  # of a growing queue, which may only be settling


def find_need(tables: Tables, heading: Heading) -> Need:
    """Return what the runs of a single point lack for a scenario's condition, or its figures."""
    (point,) = tables.runs
    if any(verdict.find_violations(tables).values()):
        return Need.NOTHING
    if pooled_gate.tell_overload(evaluator.of(tables), point):
        return Need.CONFIRMATION
    if heading.requirement:
        clauses = conditions.parse(heading.requirement)
        checks = pooled_gate.judge(evaluator.of(tables), clauses)[point]
        if any(check.fails and not check.error for check in checks):
            return Need.NOTHING
        values = [check.pooled for check in checks if check.pooled and check.is_undecided]
    else:
        figures = answer.choose_figures(tables, heading)
        imprecise = [
            figure for figure in figures if not figure.is_precise(point, heading.precision)
        ]
        values = [figure.evaluated[point] for figure in imprecise]
    if not values:
        return Need.NOTHING
    for value in values:
        whole, chance = value.interval(PRINTED), value.chance(PRINTED)
        if whole.high - whole.low >= 2 * (chance.high - chance.low):  # caveats are most of it
            return Need.LENGTH
    return Need.REPETITIONS if flows.has_phases(tables.nodes) else Need.EITHER


class Course:
    """The stages of one point, within its budget."""

    def __init__(self, scenario: Any, repetitions: int, budget: float):
        """@param scenario a `_core.Scenario` without a sweep
        @param repetitions that it gets in any case
        @param budget [s] of estimated CPU time; 0: the default, which pays for two stages at least
        """
        self._written = scenario
        self.scenario = scenario
        """With the length of the present stage."""
        cost = expected_seconds(scenario)
        budget = budget or max(DEFAULT_BUDGET, (FIRST_RUNS * (1 + LONGER) + 1) * cost)
        self.stage = Stage(max(min(FIRST_RUNS, int(budget / cost)), FEWEST_RUNS, repetitions))
        self._left = budget - self.stage.runs * cost
        self._need = Need.NOTHING  # of the stage before

    def advance(self, need: Need) -> bool:
        """Goes on to the next stage. @return False if the present one is the last"""
        before, self._need = self._need, need
        if need is Need.NOTHING:
            return False
        if need is Need.CONFIRMATION:
            return before is not need and self._lengthen()
        # Adding runs keeps the earlier ones, but longer runs cost less per operation.
        is_short = self.stage.stretch <= self.stage.runs / 2
        if need is Need.LENGTH or (need is Need.EITHER and is_short):
            return self._lengthen() or self._repeat()
        return self._repeat()

    def _lengthen(self) -> bool:
        stage = Stage(self.stage.runs, LONGER * self.stage.stretch)
        longer = stretching.stretch(self._written, stage.stretch)
        return longer is not None and self._enter(stage, longer)

    def _repeat(self) -> bool:
        return self._enter(Stage(2 * self.stage.runs, self.stage.stretch), self.scenario)

    def _enter(self, stage: Stage, scenario: Any) -> bool:
        cost = self.stage.runs * expected_seconds(scenario)  # either step makes so many new runs
        if cost > self._left:
            return False
        self._left -= cost
        self.stage, self.scenario = stage, scenario
        return True
