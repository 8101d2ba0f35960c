# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the costs with which simulated figures come closest to measured ones.

Durations are nearly linear in the costs until something saturates. So short simulations give each
figure's slopes, SciPy's least_squares solves that linear model, and a full simulation of the
solution corrects it; after a long step, the slopes are found again. A cost changes only if that
improves the fit by more than chance would (Akaike's criterion) or repairs a figure, because a
change that merely follows noise makes predictions for other loads worse.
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
GAIN = 2.0  # of the sum of squares, that a cost must bring in order to change (Akaike)
REPAIR = 0.1  # or else the share by which it must bring a figure closer to its measurement
OUTLIER = 2.0  # standard deviations, beyond which an error counts less than its square
# The largest standard deviation of a determined cost: of a factor's logarithm, or of the delay in
# ms.
DETERMINED = 0.35
# It is also at most this share of the standard deviation that the cost had without measurements.
NARROWED = 0.5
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
    deviations: Vector  # the standard deviations of those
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

    def is_far(self, changes: Vector, others: Vector) -> bool:
        """Whether the slopes at one set of costs may not hold at the other."""
        return bool(np.any(self._get_differences(changes, others) > FAR))

    def is_near(self, changes: Vector, others: Vector) -> bool:
        """Whether the measurements could not tell two sets of costs apart."""
        return bool(np.all(self._get_differences(changes, others) < NEAR * self._deviations))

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
        slopes = approx_fprime(full, self._weigh)[:count]
        covariance = (
            TIES @ np.linalg.inv(slopes.T @ slopes / doubt + np.diag(SPREADS**-2)) @ TIES.T
        )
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
                return Fit(parameters, TIES @ full, np.sqrt(np.diag(covariance)))
            _, is_free, parameters = best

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
    misfit = model.get_misfit(parameters, simulated)
    reach = 1.0  # the share of the way to the solution that a step takes
    for step in range(1, STEPS + 1):
        report(step)
        changes = TIES @ parameters
        if reach == 1:
            if step == 1 or model.is_far(model.origin, changes):
                model.linearize(changes, simulator)
                visited = []
            visited.append(changes)
            model.correct(changes, simulated)
            solution = model.solve(parameters, lowest_delay)
            if any(model.is_near(earlier, solution.changes) for earlier in visited):
                return solution
        length = np.abs(solution.changes - changes)[IS_FACTOR].max()
        stride = (solution.parameters - parameters) * reach / max(1.0, length / LONGEST_STEP)
        trial = parameters + stride
        found = simulator.simulate(TIES @ trial)
        trial_misfit = model.get_misfit(trial, found)
        # After a short step, a slightly worse misfit is chance.
        tolerated = misfit if model.is_far(changes, TIES @ trial) else 2 * misfit + GAIN
        if trial_misfit > tolerated:
            reach /= 2  # the linear model does not hold that far
        else:
            parameters, simulated, misfit = trial, found, trial_misfit
            reach = 1.0
    return replace(
        solution,
        parameters=parameters,
        has_converged=not model.is_far(TIES @ parameters, solution.changes),
    )


def _sum_up(errors: Vector) -> float:
    """The sum of squares, as SciPy's loss soft_l1 softens it."""
    total = 2 * OUTLIER**2 * float(np.sum(np.sqrt(1 + (errors / OUTLIER) ** 2) - 1))
    return total if math.isfinite(total) else math.inf
