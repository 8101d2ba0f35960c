# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The stopping rule of `precision`: which runs a point gets next, by what its runs have shown.

It depends only on results and on estimated costs, so every machine makes the same runs.
"""

from __future__ import annotations

import enum
from dataclasses import dataclass, replace
from typing import Any, Iterator, Mapping, NamedTuple, Sequence

from .._base.effort import expected_seconds
from .._base.heading import Heading
from .._results import answer, conditions, evaluator, pooled_gate, ranking, verdict
from .._results.answer_figures import Figure
from .._results.intervals import PRINTED
from .._results.value import Value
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
    return _choose_need(tables, values)


@dataclass(frozen=True)
class Entrant:
    """What the runs of one point have shown about the figure by which the points compete."""

    figures: Sequence[Figure]  # of each flow
    fails: bool
    is_overloaded: bool
    need: Need  # to make these figures more precise

    @classmethod
    def of(cls, tables: Tables, heading: Heading) -> Entrant:
        """Return that of a single point's tables."""
        (point,) = tables.runs
        figures = answer.choose_main(tables, heading)
        clauses = conditions.parse(heading.requirement) if heading.requirement else []
        checks = pooled_gate.judge(evaluator.of(tables), clauses)[point]
        values = [value for figure in figures for value in figure.evaluated.values()]
        return cls(
            figures,
            any(check.fails for check in checks) or any(verdict.find_violations(tables).values()),
            bool(pooled_gate.tell_overload(evaluator.of(tables), point)),
            _choose_need(tables, values),
        )


def find_open_contests(
    entrants: Mapping[int, Entrant], groups: Sequence[Sequence[int]], precision: float
) -> Iterator[int]:
    """Yield the points that can still win, until the difference between two of them is precise.

    @param groups as `ranking.find_rivals` has them
    """
    figures: dict[str, Figure] = {}
    for entrant in entrants.values():
        for figure in entrant.figures:
            whole = figures.setdefault(
                figure.label, replace(figure, values={}, unended={}, evaluated={})
            )
            whole.unended.update(figure.unended)
            whole.values.update(figure.values)
            whole.evaluated.update(figure.evaluated)
    if not figures:
        return
    main = ranking.most_affected(list(figures.values()))
    failed = {point for point, entrant in entrants.items() if entrant.fails}
    overloaded = {point for point, entrant in entrants.items() if entrant.is_overloaded}
    for rivals in groups:
        contenders = ranking.find_contenders(main, rivals, failed, overloaded)
        if len(contenders) > 1:
            yield from (point for point in contenders if not main.is_precise(point, precision / 2))


def _choose_need(tables: Tables, values: Sequence[Value]) -> Need:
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

    @property
    def is_spent(self) -> bool:
        """Whether the budget allows no further stage, not even of runs that are no longer."""
        return self.stage.runs * expected_seconds(self.scenario) > self._left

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
