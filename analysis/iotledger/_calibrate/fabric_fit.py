# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the costs with which simulated figures come closest to measured ones.

Durations are nearly linear in the costs until something saturates. So short simulations give each
figure's slopes, SciPy's least_squares solves that linear model, and a full simulation of the
solution checks it. If that simulation is worse than the best so far, the step is taken back and
corrects the slopes (Broyden's update); after a long step that is kept, the slopes are found again.
A cost changes only if that improves the fit by more than chance would (Akaike's criterion) or
repairs a figure, because a change that merely follows noise makes predictions for other loads
worse.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import Callable, Protocol, Sequence

import numpy as np
from numpy.typing import NDArray
from scipy.optimize import approx_fprime, least_squares

from .fabric_costs import COSTS, DELAY, IS_FACTOR, SPREADS, TIES, Vector
from .fabric_loads import Figure, Use

Mask = NDArray[np.bool_]

STEPS = 5  # full simulations after the first, at most
# The factor of a cost for its slopes. It is below 1, because a higher cost could saturate the
# network.
PROBE = 0.6
PROBE_DELAY = 0.5  # [ms]
LONGEST_STEP = math.log(12)  # of a factor
FAR = math.log(1.35)  # change of a figure after which the slopes are found again
# [standard deviations] The fit ends when it has simulated figures so close to the solution's.
NEAR = 0.5
# The largest ratio of a simulated and a predicted duration that corrects the slopes. A larger one
# comes from saturation, and says only that the step was too long.
SURPRISE = 2.0
# A step that changes the costs by this share corrects the slopes by half of what it shows. The
# error of a shorter one is mostly chance.
SHORT_STEP = 0.3
GAIN = 2.0  # of the sum of squares, that a cost must bring in order to change (Akaike)
REPAIR = 0.1  # or else the share by which it must bring a figure closer to its measurement
OUTLIER = 2.0  # standard deviations, beyond which an error counts less than its square
# The largest standard deviation of a determined cost: of a factor's logarithm, or of the delay in
# ms.
DETERMINED = 0.35
# It is also at most this share of the standard deviation that the cost had without measurements.
NARROWED = 0.5
# The standard deviation of a network's speed from one measurement to the next, as a share. Two
# repetitions then typically differ by 10 %, as real ones do (doc/fabric-3-validation.rst).
DRIFT = 0.1
Z = 1.96  # standard deviations of a 95 % interval
LEAST_TIME = 0.1  # share of a simulated duration below which the linear model does not go


class Simulator(Protocol):
    """Gives a value for each figure."""

    @property
    def repetitions(self) -> int:
        """The runs that `simulate` averages."""

    def simulate(self, changes: Vector) -> Vector:
        """Return accurate figures for one set of costs."""

    def probe(self, changes: Sequence[Vector]) -> list[Vector]:
        """Return quick figures for each set of costs. Only their ratios have a meaning."""


@dataclass(frozen=True)
class Fit:
    """The best costs."""

    parameters: Vector  # see TIES; 0 if the measurements did not need one
    centers: Vector  # the best changes of COSTS if all parameters are free
    deviations: Vector  # the standard deviations of those, including DRIFT
    has_converged: bool = True  # false: the steps ran out on the way to the best parameters

    @property
    def changes(self) -> Vector:
        """The fitted change of each of COSTS."""
        return np.array(TIES @ self.parameters)

    @property
    def is_determined(self) -> Mask:
        """Whether the measurements determine a cost, and not what was expected without them."""
        sizes = np.where(IS_FACTOR, 1, np.maximum(1, np.abs(self.changes)))
        limits = np.minimum(DETERMINED, NARROWED * np.sqrt(TIES**2 @ SPREADS**2))
        # If fewer parameters fit as well with a value outside the interval, the interval is too
        # narrow.
        is_inside = np.abs(self.changes - self.centers) <= Z * self.deviations
        return np.array((self.deviations <= limits * sizes) & is_inside & self.has_converged)


class _Model:
    """The fitted figures as durations, linear near some costs.

    A throughput counts as the time per transaction.
    """

    def __init__(self, figures: Sequence[Figure], start: Vector, repetitions: int):
        """@param start the simulated figures at the starting costs"""
        self._places = [
            place
            for place, figure in enumerate(figures)
            if figure.use == Use.FITTED and start[place] > 0
        ]
        if not self._places:
            raise ValueError(
                "expected a scenario whose simulation has one of the measured figures, got none"
            )
        fitted = [figures[place] for place in self._places]
        self._powers = np.array([-1 if figure.unit == "1/s" else 1 for figure in fitted])
        self._measured = np.array([figure.value for figure in fitted]) ** self._powers
        uncertainties = np.array([figure.uncertainty for figure in fitted])
        self._deviations = uncertainties * math.sqrt(1 + 1 / repetitions)
        loads = [figure.load for figure in fitted]
        self._is_of_load = np.array(loads)[:, np.newaxis] == np.unique(loads)
        self.origin = np.zeros(len(COSTS))
        self._slopes = np.zeros((len(fitted), len(COSTS)))
        self._levels: list[Vector] = []

    def linearize(self, origin: Vector, simulator: Simulator) -> None:
        """Finds the slopes at some costs."""
        steps = np.where(IS_FACTOR, math.log(PROBE), max(PROBE_DELAY, abs(origin[DELAY]) / 2))
        base, *probes = map(self._to_times, simulator.probe([origin, *(origin + np.diag(steps))]))
        self.origin = origin
        self._levels = []
        growths = np.transpose([probe / base - 1 for probe in probes])
        self._slopes = np.nan_to_num(growths / self._to_linear(origin + steps), posinf=0, neginf=0)

    def correct(self, changes: Vector, simulated: Vector) -> None:
        """Take a full simulation into account.

        Nearby ones are averaged, as chance changes each by a few percent.
        """
        self._levels.append(self._to_times(simulated) / self._get_growth(changes))

    def correct_slopes(self, changes: Vector, trial: Vector, simulated: Vector) -> None:
        """Bend the model toward the simulation of a trial, without moving it at `changes`."""
        predicted = self._get_growth(trial)
        ratios = self._to_times(simulated) / np.mean(self._levels, axis=0) / predicted
        ratios = np.clip(np.nan_to_num(ratios, nan=SURPRISE), 1 / SURPRISE, SURPRISE)
        step = self._to_linear(trial) - self._to_linear(changes)
        before = self._get_growth(changes)
        self._slopes += np.outer(predicted * (ratios - 1), step) / (step @ step + SHORT_STEP**2)
        self._levels = [level * before / self._get_growth(changes) for level in self._levels]

    def is_far(self, changes: Vector, others: Vector) -> bool:
        """Whether the slopes at one set of costs may not hold at the other."""
        return bool(np.any(self._get_differences(changes, others) > FAR))

    def is_near(self, changes: Vector, others: Vector) -> bool:
        """Whether the measurements could not tell two sets of costs apart.

        The slopes are too rough to say so of large changes that cancel each other.
        """
        step = self._to_linear(others) - self._to_linear(changes)
        effects = np.log1p(np.abs(self._slopes) @ np.abs(step) / self._get_growth(changes))
        is_equal = self._get_differences(changes, others) < NEAR * self._deviations
        return bool(np.all(is_equal & (effects <= FAR)))

    def get_misfit(self, parameters: Vector, simulated: Vector) -> float:
        """Return what the fit minimizes, for a simulation; infinite if that lacks a figure."""
        return _sum_up(self._weigh(parameters, self._to_times(simulated)))

    def solve(self, start: Vector, lowest_delay: float) -> Fit:
        """The best parameters, of which as few differ from 0 as the measurements allow."""
        count = len(self._places)
        is_free = np.ones(len(SPREADS), bool)
        parameters = full = self._solve(is_free, start, lowest_delay)
        # Errors larger than the figures' uncertainties mean that these are too small.
        doubt = max(1.0, _sum_up(self._weigh(full)) / count)
        allowed = np.abs(self._weigh(full)[:count]) + REPAIR / self._deviations
        while True:
            choices = []
            for place in np.flatnonzero(is_free):
                fewer = is_free & (np.arange(len(SPREADS)) != place)
                reduced = self._solve(fewer, parameters, lowest_delay)
                errors = self._weigh(reduced)
                if np.all(np.abs(errors[:count]) <= allowed):
                    choices.append((_sum_up(errors), fewer, reduced))
            best = min(choices, key=lambda choice: choice[0], default=None)
            if not best or best[0] > _sum_up(self._weigh(parameters)) + GAIN * doubt:
                return Fit(parameters, TIES @ full, self._get_deviations(full, doubt))
            _, is_free, parameters = best

    def _get_deviations(self, parameters: Vector, doubt: float) -> Vector:
        """The standard deviation of each cost, if these are the best parameters.

        Each figure has an error of its own. In addition, all costs were higher or lower by the same
        share while one load was measured, which more figures of that load do not average out.

        @param doubt the factor of the figures' own variances
        """
        slopes = approx_fprime(parameters, self._weigh)[: len(self._places)] / math.sqrt(doubt)
        covariance = np.linalg.inv(slopes.T @ slopes + np.diag(SPREADS**-2))
        drifts = slopes[:, : len(COSTS)] @ (DRIFT * IS_FACTOR)  # of the figures
        shifts = covariance @ (slopes.T * drifts) @ self._is_of_load  # of the parameters, by load
        return np.array(np.sqrt(np.diag(TIES @ (covariance + shifts @ shifts.T) @ TIES.T)))

    def _solve(self, is_free: Mask, start: Vector, lowest_delay: float) -> Vector:
        """The best parameters if only some of them may differ from 0."""
        expand = np.eye(len(SPREADS))[:, is_free]
        least = np.where(np.arange(len(SPREADS)) == DELAY, lowest_delay, -math.inf)[is_free]
        free = np.maximum(start[is_free], least + 1e-3)  # within the bounds
        if is_free.any():
            free = least_squares(
                lambda values: self._weigh(expand @ values),
                free,
                bounds=(least, math.inf),
                loss="soft_l1",
                f_scale=OUTLIER,
            ).x
        return np.array(expand @ free)

    def _weigh(self, parameters: Vector, times: Vector | None = None) -> Vector:
        """The errors of the figures, and then the parameters, in standard deviations.

        @param times None: the model's
        """
        if times is None:
            times = np.mean(self._levels, axis=0) * self._get_growth(TIES @ parameters)
        return np.concatenate(
            [np.log(times / self._measured) / self._deviations, parameters / SPREADS]
        )

    def _to_times(self, simulated: Vector) -> Vector:
        with np.errstate(divide="ignore"):
            return np.array(simulated[self._places] ** self._powers)

    def _to_linear(self, changes: Vector) -> Vector:
        """How much each cost has grown since the origin: as a share, or the delay in ms."""
        return np.where(
            IS_FACTOR,
            np.expm1(np.where(IS_FACTOR, changes - self.origin, 0)),
            changes - self.origin,
        )

    def _get_differences(self, changes: Vector, others: Vector) -> Vector:
        return np.array(np.abs(np.log(self._get_growth(others) / self._get_growth(changes))))

    def _get_growth(self, changes: Vector) -> Vector:
        """Each duration over that at the origin."""
        return np.array(np.maximum(1 + self._slopes @ self._to_linear(changes), LEAST_TIME))


def fit(
    figures: Sequence[Figure],
    simulator: Simulator,
    lowest_delay: float,
    report: Callable[[int], None],
) -> Fit:
    """Return the costs with which the simulated figures come closest to the measured ones.

    @param lowest_delay [ms] of the delay's change
    @param report is called with the number of each step
    @throws ValueError if no fitted figure is simulated
    """
    parameters = np.zeros(len(SPREADS))
    simulated = simulator.simulate(TIES @ parameters)
    model = _Model(figures, simulated, simulator.repetitions)
    least_misfit = model.get_misfit(parameters, simulated)
    is_kept = True  # whether the last simulation is that of `parameters`
    for step in range(1, STEPS + 1):
        report(step)
        changes = TIES @ parameters
        if is_kept:
            if step == 1 or model.is_far(model.origin, changes):
                model.linearize(changes, simulator)
                visited = []
            visited.append(changes)
            model.correct(changes, simulated)
        solution = model.solve(parameters, lowest_delay)
        if any(model.is_near(earlier, solution.changes) for earlier in visited):
            return solution
        length = np.abs(solution.changes - changes)[IS_FACTOR].max()
        trial = parameters + (solution.parameters - parameters) / max(1.0, length / LONGEST_STEP)
        simulated = simulator.simulate(TIES @ trial)
        misfit = model.get_misfit(trial, simulated)
        # The standard deviation that the noise of a simulation gives a sum of squares.
        chance = 2 * math.sqrt(least_misfit / (simulator.repetitions + 1))
        is_kept = misfit <= least_misfit + max(chance, GAIN)
        if is_kept:
            parameters = trial
            least_misfit = min(least_misfit, misfit)
        else:
            model.correct_slopes(changes, TIES @ trial, simulated)
    return replace(
        solution,
        parameters=parameters,
        has_converged=not model.is_far(TIES @ parameters, solution.changes),
    )


def _sum_up(errors: Vector) -> float:
    """The sum of squares, as SciPy's loss soft_l1 softens it."""
    total = 2 * OUTLIER**2 * float(np.sum(np.sqrt(1 + (errors / OUTLIER) ** 2) - 1))
    return total if math.isfinite(total) else math.inf
