# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Simulates the loads of a fit with changed costs, within a budget of CPU time.

The budget counts expected time, not measured time, so a machine's speed does not change a fit. A
load that overloads the network is simulated in full, whatever the budget.
"""

from __future__ import annotations

import dataclasses
import math
import shutil
from pathlib import Path
from typing import Any, Mapping, NamedTuple, Sequence

import numpy as np
import pandas as pd

from .._base.points import expand
from .._results.result import Result
from .._runs import sweeps
from .._runs.scenario import Scenario
from .._trust import ranges
from .fabric_costs import Vector
from .fabric_loads import Load, Use
from .fabric_profile import Profile
from .fabric_round_figures import needs_full_length

# Expected CPU time [s] of all loads. A fit has at most seven sets and five times ten probes.
BUDGET = 20.0  # for one set of costs with all repetitions
PROBE_BUDGET = 2.0  # for one probe of a slope
FEWEST_REPETITIONS = 2
MOST_REPETITIONS = 12
VALIDATION_REPETITIONS = 3  # of loads that cannot be shortened; as `reproduce validation` has
MOST_DESCRIBED = 6  # repetitions whose load is averaged for the range
# What a run and each of its transactions count toward a budget [s], by `network.fidelity`. These
# decide the repetitions, and so the fitted costs. They do not follow the estimate of `check`.
START_SECONDS = 0.2
TRANSACTION_SECONDS = {"packet": 3e-3, "message": 0.9e-3}
USUAL_PEERS = 4  # for which these hold
# What a shortened round keeps at least.
FEWEST_TRANSACTIONS = 200
FEWEST_TURNS = 3  # times the transactions in flight
FEWEST_BLOCKS = 4
IN_FULL = "A load that may overload the simulated network is simulated once at its full length."


class _Outcome(NamedTuple):
    """The means of a load's repetitions."""

    values: Vector  # of its figures
    properties: Mapping[str, Any]  # of its network and load, as `ranges` has them
    is_too_short: bool  # whether it was shortened, and cannot be extrapolated


class Trials:
    """The loads of a fit. A result has a value for each of their figures, in order; NaN if it has
    none.
    """

    def __init__(self, loads: Sequence[Load], profile: Profile, folder: Path, jobs: int | None):
        """@param folder empty, for the runs"""
        self._loads = loads
        self._profile = profile
        self._folder = folder
        self._jobs = jobs
        self._results: dict[tuple[str, int, int], _Outcome] = {}  # by profile, load and repetitions
        self.notes: list[str] = []
        self._whole = self._fit_budget([load.scenario for load in loads])
        fitted = [place for place, load in enumerate(loads) if load.has(Use.FITTED)]
        quick = {place: _at_message_level(self._whole[place]) for place in fitted}
        share = PROBE_BUDGET / sum(map(_expect, quick.values()))
        self._probes = {place: _shorten(scenario, share) for place, scenario in quick.items()}
        self._probe_repetitions = int(np.clip(share, 1, MOST_REPETITIONS))
        affordable = BUDGET / sum(map(_expect, self._whole))
        if all(load.may_shorten for load in loads):
            self._final = int(np.clip(affordable, FEWEST_REPETITIONS, MOST_REPETITIONS))
            self._repetitions = self._final
        else:  # there are many loads, whose errors of chance cancel
            self._final = VALIDATION_REPETITIONS
            self._repetitions = 1

    @property
    def repetitions(self) -> int:
        """The runs of a load that `simulate` averages."""
        return self._repetitions

    def get_range(self, changes: Vector) -> dict[str, Any]:
        """The networks and loads as a profile's `measured.range` has them.

        @param changes that were evaluated
        """
        text = self._profile.to_text(changes)
        return ranges.join(
            [
                self._results[text, place, self._final].properties
                for place in range(len(self._loads))
            ]
        )

    def simulate(self, changes: Vector) -> Vector:
        """Simulate the loads that have fitted figures. @throws SweepError, SweepInterrupted"""
        return self._repeat(changes, list(self._probes), self._repetitions)

    def evaluate(self, changes: Vector) -> Vector:
        """Simulate all loads. @throws SweepError, SweepInterrupted"""
        return self._repeat(changes, range(len(self._loads)), self._final)

    def probe(self, changes: Sequence[Vector]) -> list[Vector]:
        """Return quick results, of which only the ratios have a meaning.

        @throws SweepError, SweepInterrupted
        """
        trials = [
            (costs, place, scenario)
            for costs in changes
            for place, scenario in self._probes.items()
        ]
        found = iter(self._run(trials, self._probe_repetitions))
        return [self._join({place: next(found).values for place in self._probes}) for _ in changes]

    def _repeat(self, changes: Vector, places: Sequence[int], repetitions: int) -> Vector:
        keys = {place: (self._profile.to_text(changes), place, repetitions) for place in places}
        missing = [place for place in places if keys[place] not in self._results]
        describes = repetitions == self._final
        trials = [(changes, place, self._whole[place]) for place in missing]
        found = dict(zip(missing, self._run(trials, repetitions, describes)))
        overloaded = [place for place in missing if found[place].is_too_short]
        trials = [
            (changes, place, _at_message_level(self._loads[place].scenario)) for place in overloaded
        ]
        found.update(zip(overloaded, self._run(trials, 1, describes)))
        if overloaded and IN_FULL not in self.notes:
            self.notes.append(IN_FULL)
        self._results.update({keys[place]: outcome for place, outcome in found.items()})
        return self._join({place: self._results[key].values for place, key in keys.items()})

    def _join(self, found: Mapping[int, Vector]) -> Vector:
        return np.concatenate(
            [
                found.get(place, np.full(len(load.figures), math.nan))
                for place, load in enumerate(self._loads)
            ]
        )

    def _run(
        self,
        trials: Sequence[tuple[Vector, int, Scenario]],
        repetitions: int,
        describes: bool = False,
    ) -> list[_Outcome]:
        """@param describes whether the outcomes also get `properties` and `is_too_short`"""
        if not trials:
            return []
        points = []
        out = self._folder / "runs"
        for count, (changes, _, scenario) in enumerate(trials, 1):
            costs = self._folder / f"costs-{count}.yaml"
            costs.write_text(self._profile.to_text(changes), encoding="utf-8")
            (point,) = expand(scenario.copy().set("fabric.costs", str(costs)).core)
            points.append(dataclasses.replace(point, number=count, folder=f"{count:04}"))
        plan = sweeps.plan_points(points, repetitions, out)
        with sweeps.locked(out):
            sweeps.make_runs(plan, sweeps.prepare(plan), self._jobs)
        found = []
        for point, (_, place, scenario) in zip(points, trials):
            load = self._loads[place]
            folders = sorted((out / point.folder).glob("run*"))
            is_shortened = scenario.core.work.transactions < load.scenario.core.work.transactions
            runs = [load.measure(folder, is_shortened) for folder in folders]
            rows = [[run.get(figure.key, math.nan) for figure in load.figures] for run in runs]
            values = pd.DataFrame(rows, dtype=float).mean().to_numpy()
            properties = _describe(folders[:MOST_DESCRIBED]) if describes else {}
            is_too_short = describes and is_shortened and any(map(needs_full_length, folders))
            found.append(_Outcome(values, properties, is_too_short))
        shutil.rmtree(out)
        return found

    def _fit_budget(self, scenarios: list[Scenario]) -> list[Scenario]:
        """The scenarios at message level, and then shortened, as far as the budget needs it."""

        def get_share() -> float:
            return BUDGET / FEWEST_REPETITIONS / sum(map(_expect, scenarios))

        if not all(load.may_shorten for load in self._loads) or get_share() >= 1:
            return scenarios
        before = scenarios
        scenarios = [_at_message_level(scenario) for scenario in scenarios]
        if any(
            new.core.outline.transport.fidelity != old.core.outline.transport.fidelity
            for new, old in zip(scenarios, before)
        ):
            self.notes.append(
                "To save time, the fit simulates at message level (network.fidelity: message)."
            )
        share = get_share()
        scenarios = [_shorten(scenario, share) for scenario in scenarios]
        whole = sum(scenario.core.work.transactions for scenario in before)
        short = sum(scenario.core.work.transactions for scenario in scenarios)
        if short < whole:
            self.notes.append(
                f"To save time, the fit simulates about {short:,.0f} of the {whole:,.0f} "
                "transactions, and extrapolates each round to its full length."
            )
        return scenarios


def _describe(runs: Sequence[Path]) -> dict[str, Any]:
    """Return the properties of the runs' network and load, with the mean of each float."""
    by_run = [ranges.of_ledger(Result(run)._tables()) for run in runs]
    described = dict(by_run[0])
    for name, value in by_run[0].items():
        if isinstance(value, float):
            mean = np.mean([properties[name] for properties in by_run if name in properties])
            described[name] = float(f"{mean:.3g}")
    return described


def _expect(scenario: Scenario) -> float:
    """CPU time [s] of a run."""
    nodes = scenario.nodes
    peers = int(nodes.loc[nodes["role"] == "peer", "count"].sum())
    of_transaction = TRANSACTION_SECONDS[scenario.core.outline.transport.fidelity]
    seconds = START_SECONDS + scenario.core.work.transactions * of_transaction
    return seconds * max(1.0, peers / USUAL_PEERS)


def _at_message_level(scenario: Scenario) -> Scenario:
    try:
        return scenario.copy().set("network.fidelity", "message").at_point({})
    except ValueError:  # something in it needs packets
        return scenario


def _shorten(scenario: Scenario, share: float) -> Scenario:
    """Return the scenario with each round cut to about this share.

    Faults happen at fixed times, so a scenario with such faults stays as it is.
    """
    outline = scenario.core.outline
    rounds = outline.rounds
    if share >= 1 or not rounds or not outline.ledger or outline.last_fault_s:
        return scenario
    timer = outline.ledger.batch_timeout_s
    in_flight = max(load.in_flight for load in rounds)
    per_block = min(timer * max(load.rate_tps for load in rounds), outline.ledger.batch_count)
    # Rounds of the same length get the same length again, because one may read what another has
    # written.
    fewest = max(FEWEST_TRANSACTIONS, FEWEST_TURNS * in_flight, FEWEST_BLOCKS * per_block)
    shortest = FEWEST_BLOCKS * max(timer, 1)
    shortened = scenario.copy()
    for place, load in enumerate(rounds):
        if load.tx_number > fewest:
            count = math.ceil(max(share * load.tx_number, fewest))
            shortened.set(f"workload.rounds[{place}].txNumber", count)
        elif not load.tx_number and load.duration_s > shortest:
            seconds = math.ceil(max(share * load.duration_s, shortest))
            shortened.set(f"workload.rounds[{place}].txDuration", seconds)
    return shortened
