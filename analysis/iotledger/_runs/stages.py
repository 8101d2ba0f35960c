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

from .. import _core
from .._base.effort import expected_seconds
from .._base.heading import Heading
from .._base.points import Point
from .._evaluation import batches, conditions, evaluator
from .._evaluation.answer_figures import Figure, Reader
from .._evaluation.intervals import PRINTED
from .._evaluation.value import Value
from .._judging import ranking, selection
from .._judging.judgment import Judgment, judge
from .._subjects import trials
from .._subjects.tables import Tables
from . import stretching

# These are our choice. doc/ci.rst has the error rates with them.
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
    REPETITIONS = enum.auto()  # a run draws its phases once, or has a load that cannot be longer
    EITHER = enum.auto()
    CONFIRMATION = enum.auto()  # of a growing queue, which may only be settling


def find_need(tables: Tables, heading: Heading) -> Need:
    """Return what the runs of a single point lack for a scenario's condition, or its figures."""
    (point,) = tables.runs
    judgment = _judge(tables, heading)
    if judgment.violation:
        return Need.NOTHING
    checks = judgment.checks
    if any(check.overload for check in checks):
        return Need.CONFIRMATION
    if any(check.fails and not check.error for check in checks):
        return Need.NOTHING
    if checks:
        open_checks = [check for check in checks if not check.is_beyond_trials]
        values = [check.pooled for check in open_checks if check.pooled and check.is_undecided]
    else:
        figures = selection.choose_figures(tables, heading)
        imprecise = [
            figure for figure in figures if not figure.is_precise(point, heading.precision)
        ]
        values = [figure.evaluated[point] for figure in imprecise]
        is_growing = judgment.overload and judgment.overload.is_unbounded
        if is_growing and not any(value.is_capacity for value in values):
            return Need.CONFIRMATION
    return _choose_need(tables, values)


@dataclass(frozen=True)
class Entrant:
    """What the runs of one point have shown about the figure by which the points compete."""

    figures: Sequence[Figure]  # of each flow
    judgment: Judgment
    need: Need  # to make these figures more precise

    @classmethod
    def from_tables(cls, tables: Tables, heading: Heading) -> Entrant:
        """Return that of a single point's tables. The scenario must ask for a choice."""
        figures = selection.read_choice(Reader(tables), conditions.parse_choice(heading.choice))
        values = [value for figure in figures for value in figure.evaluated.values()]
        return cls(figures, _judge(tables, heading), _choose_need(tables, values))


def _judge(tables: Tables, heading: Heading) -> Judgment:
    (judgment,) = judge(tables, conditions.parse_requirement(heading.requirement)).values()
    return judgment


def find_open_contests(
    entrants: Mapping[int, Entrant], points: Sequence[Point], heading: Heading
) -> Iterator[int]:
    """Yield the points that can still win, until the difference between two of them is precise."""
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
    judgments = {point: entrant.judgment for point, entrant in entrants.items()}
    choice = conditions.parse_choice(heading.choice)
    if not (chosen := ranking.choose(points, choice, list(figures.values()), judgments)):
        return
    main = chosen.figure
    for contest in chosen.contests:
        admitted = contest.admitted
        close = [point for point in admitted if not ranking.differ(main, admitted[0], point)]
        if len(close) > 1:
            precision = heading.precision / 2
            yield from (point for point in close if not main.is_precise(point, precision))


def _choose_need(tables: Tables, values: Sequence[Value]) -> Need:
    if not values:
        return Need.NOTHING
    if any(value.is_capacity for value in values):  # its trials have their own length
        return Need.REPETITIONS
    for value in values:
        whole, chance = value.interval(PRINTED), value.chance(PRINTED)
        if whole.high - whole.low > 2 * (chance.high - chance.low):  # caveats are most of it
            return Need.LENGTH
    (point,) = tables.runs
    are_steady = all(
        batches.has_steady_load(tables, flow, point) for flow in evaluator.of(tables).flows.main
    )
    return Need.EITHER if are_steady and not trials.has_phases(tables.nodes) else Need.REPETITIONS


@dataclass
class Course:
    """The present stage of one point, and what is left of its budget."""

    written: Any  # its `_core.Scenario`
    scenario: Any  # with the length of the present stage
    runs: int
    left: float  # [s] of estimated CPU time
    trials: float = 0.0  # [s] of the same that the capacities of its runs have cost

    def pay_trials(self, seconds: float) -> None:
        """Takes what the capacities of a run have cost [s] from the budget."""
        self.trials += seconds
        self.left -= seconds

    def can_repeat(self) -> bool:
        """Return whether the budget allows as many runs again, with their capacities."""
        return self.runs * expected_seconds(self.scenario) + self.trials <= self.left

    def can_pay(self, scenario: Any) -> bool:
        """Return whether the budget allows as many new runs of a scenario as the stage has."""
        return self.runs * expected_seconds(scenario) <= self.left

    def enter(self, scenario: Any, runs: int) -> None:
        """Goes on to a stage that doubles the runs, or replaces them by longer ones."""
        self.left -= self.runs * expected_seconds(scenario)
        self.scenario, self.runs = scenario, runs


class Study:
    """The stages of all points of a sweep. Their runs always have the same length."""

    def __init__(self, scenarios: Mapping[int, Any], repetitions: int, budget: float):
        """@param scenarios a `_core.Scenario` for each point
        @param repetitions that each gets in any case
        @param budget [s] of estimated CPU time for each; 0: the default, which pays for two stages
        """
        self.steady_loads = stretching.find_steady_loads(scenarios.values())
        self.stretch = 1
        """The length of these loads, in multiples of the scenario's."""
        self.courses: dict[int, Course] = {}
        first_runs = min(FIRST_RUNS, _core.MOST_RUNS_OF_SWEEP // len(scenarios))
        for point, scenario in scenarios.items():
            cost = expected_seconds(scenario)
            seconds = budget or max(DEFAULT_BUDGET, (FIRST_RUNS * (1 + LONGER) + 1) * cost)
            affordable = max(int(seconds / cost), FEWEST_RUNS)
            runs = max(min(first_runs, affordable), repetitions)
            self.courses[point] = Course(scenario, scenario, runs, seconds - runs * cost)
        self._grew: set[int] = set()  # the points whose queues also grew in the shorter runs

    def stage(self, point: int) -> Stage:
        """Return the present stage of a point."""
        return Stage(self.courses[point].runs, self.stretch)

    def is_spent(self, point: int) -> bool:
        """Return whether its budget allows a point no further stage."""
        return not self.courses[point].can_repeat()

    def advance(self, needs: Mapping[int, Need]) -> list[int]:
        """Goes on to the next stages. @return the points that have a new one"""
        growing = {point for point, need in needs.items() if need is Need.CONFIRMATION}
        wants_length = Need.LENGTH in needs.values() or bool(growing - self._grew)
        # Longer runs cost less per operation than further ones, but all points have to make them.
        suits_all = all(
            needs.get(point) is Need.EITHER and self.stretch <= course.runs / 2
            for point, course in self.courses.items()
        )
        if (wants_length or suits_all) and self._lengthen():
            self._grew = growing
            return list(self.courses)
        repeated = []
        for point, need in needs.items():
            if need not in (Need.NOTHING, Need.CONFIRMATION) and self._repeat(point):
                repeated.append(point)
        return repeated

    def _lengthen(self) -> bool:
        longer = {}
        for point, course in self.courses.items():
            scenario = stretching.stretch(course.written, self.steady_loads, LONGER * self.stretch)
            if scenario is None or not course.can_pay(scenario):
                return False
            longer[point] = scenario
        self.stretch *= LONGER
        for point, course in self.courses.items():
            course.enter(longer[point], course.runs)
        return True

    def _repeat(self, point: int) -> bool:
        course = self.courses[point]
        total = sum(other.runs for other in self.courses.values())
        if self.is_spent(point) or total + course.runs > _core.MOST_RUNS_OF_SWEEP:
            return False
        course.enter(course.scenario, 2 * course.runs)
        return True
