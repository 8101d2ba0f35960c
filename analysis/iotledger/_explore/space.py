# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The schedules that a search may try, and how it draws them.

Faults start near the moments at which the run without them did something, or during and just after
another fault. In a trial with six planted bugs, uniform starts missed a window of 20 ms, and only
overlapping faults found a bug that needs two. Uniform ones cover what the moments do not show.
"""

from __future__ import annotations

import math
from collections import defaultdict
from random import Random
from typing import Iterable, Sequence

from .. import _core
from .baseline import Baseline, Moment
from .schedules import Fault, Schedule, make_schedule, replace_fault, write_seconds

# How often each type is drawn, the simplest first. Most others act like one of the first two.
TYPES = {"link-down": 3, "crash": 4, "freeze": 1, "stop": 1, "partition": 1, "degrade": 1}
LOSSES = (0.1, 0.3, 0.6)
DELAYS = (0.2, 1.0, 4.0)  # [s]
MOST_OTHERS = 4  # nodes on the other side of a partition
NEAREST, FARTHEST = 1e-4, 0.1  # [s] between a moment and a fault near it
# Shares of the draws.
OVERLAPPING = 0.5  # of the faults after the first
NEAR = 0.85  # of the others
AFTER = 0.6  # of the faults near a moment: they start after it
INVOLVED = 0.8  # of the same: they hit a node that took part

LONGEST_DEFAULT = 300.0  # [s] of `explore.longest` and `explore.settle`
LEDGER_CLIENT = "client"  # a role that every ledger has, also if only devices call it
STARTUP_MARGIN = 0.5  # [s] after the last first subscription


class Space:
    """The section `explore` with the defaults that follow from a run. Times are in seconds."""

    def __init__(self, scenario: _core.Scenario, baseline: Baseline):
        """@throws ValueError if no fault fits into the run"""
        limits = scenario.exploration_limits
        load = min(scenario.outline.durations_s.values(), default=baseline.end)
        third = round(min(load / 3, LONGEST_DEFAULT), 3)
        self.most_faults = limits.faults
        self.shortest = limits.shortest_s
        self.longest = limits.longest_s if limits.longest_s > 0 else max(third, self.shortest)
        self.deadline = round(load - (limits.settle_s if limits.settle_s >= 0 else third), 3)
        times = [moment.time for kind in baseline.moments for moment in kind]
        latest = round(self.deadline - self.shortest, 3)
        self.first, last = limits.between_s or _find_period(baseline, times, latest)
        self.last = min(last, latest)
        if self.last < self.first:
            raise ValueError(
                f"explore: expected time for a fault of {self.shortest:g} s after "
                f"{write_seconds(self.first)} s, but faults have to end by "
                f"{write_seconds(self.deadline)} s; lengthen the load, or shorten explore.settle"
            )
        late = sum(time > self.last + FARTHEST for time in times)
        # The share of the run's activity that no fault can start near, unless that was asked for.
        self.untested = late / len(times) if times and last > latest else 0.0
        self.roles = baseline.roles
        self._victims = _choose_victims(limits, baseline)
        self.types = [name for name in TYPES if name in self._victims]
        self.nodes = list(dict.fromkeys(node for nodes in self._victims.values() for node in nodes))
        self._groups = {name: self._group(nodes) for name, nodes in self._victims.items()}
        kinds = ([moment for moment in kind if self._is_near(moment)] for kind in baseline.moments)
        self._moments = [kind for kind in kinds if kind]

    def _group(self, nodes: Iterable[str]) -> list[list[str]]:
        """Return nodes by role, so that one broker is hit as often as a thousand publishers."""
        groups = defaultdict(list)
        for node in nodes:
            groups[self.roles.get(node, node)].append(node)
        return list(groups.values())

    def _is_near(self, moment: Moment) -> bool:
        return self.first - FARTHEST <= moment.time <= self.last + FARTHEST

    def allows(self, schedule: Schedule) -> bool:
        """Return whether all faults keep the limits."""
        return all(
            self.first <= fault.at <= self.last
            and self.shortest <= fault.duration <= self.longest
            and round(fault.at + fault.duration, 5) <= self.deadline
            and fault.node in self._victims.get(fault.type, ())
            for fault in schedule
        )

    def draw(self, random: Random) -> Schedule:
        """Return a random schedule."""
        faults: list[Fault] = []
        for _ in range(random.randint(1, self.most_faults)):
            faults.append(self._draw_fault(random, faults))
        return make_schedule(faults)

    def vary(self, random: Random, schedule: Schedule) -> Schedule:
        """Return a schedule that differs in the start or the duration of a fault, or in a fault."""
        place = random.randrange(len(schedule))
        fault = schedule[place]
        change = random.random()
        if change < 0.6:
            step = _draw_scale(random, 1e-3, max((self.last - self.first) / 4, 1e-3))
            moved = fault._replace(at=fault.at + random.choice((-1, 1)) * step)
            return replace_fault(schedule, place, self._fit(moved))
        if change < 0.8:
            stretched = fault._replace(duration=fault.duration * _draw_scale(random, 0.5, 4))
            return replace_fault(schedule, place, self._fit(stretched))
        kept = [fault] if len(schedule) < self.most_faults else []
        return replace_fault(schedule, place, *kept, self._draw_fault(random, schedule))

    def _draw_fault(self, random: Random, earlier: Sequence[Fault]) -> Fault:
        (kind,) = random.choices(self.types, [TYPES[name] for name in self.types])
        node = random.choice(random.choice(self._groups[kind]))
        at = random.uniform(self.first, self.last)
        if earlier and random.random() < OVERLAPPING:
            at = _draw_overlap(random, random.choice(earlier))
        elif self._moments and random.random() < NEAR:
            moment = random.choice(random.choice(self._moments))
            sign = 1 if random.random() < AFTER else -1
            at = moment.time + sign * _draw_scale(random, NEAREST, FARTHEST)
            involved = [name for name in moment.nodes if name in self._victims[kind]]
            if involved and random.random() < INVOLVED:
                node = random.choice(involved)
        duration = random.uniform(self.shortest, self.longest)
        if random.random() < 0.5:
            duration = _draw_scale(random, self.shortest, self.longest)
        return self._fit(self._add_details(random, Fault(at, duration, kind, node)))

    def _add_details(self, random: Random, fault: Fault) -> Fault:
        if fault.type == "degrade":
            if random.random() < 0.5:
                return fault._replace(loss=random.choice(LOSSES))
            return fault._replace(delay=random.choice(DELAYS))
        if fault.type == "partition":
            group = random.choice(self._groups[fault.type])
            chosen = random.sample(group, min(len(group), MOST_OTHERS))
            others = sorted(node for node in chosen if node != fault.node and node in self.roles)
            return fault._replace(others=tuple(others), one_way=random.random() < 0.5)
        return fault

    def _fit(self, fault: Fault) -> Fault:
        """Return the nearest fault that keeps the limits."""
        at = round(min(max(fault.at, self.first), self.last), 6)
        duration = min(fault.duration, self.longest, self.deadline - at)
        return fault._replace(at=at, duration=max(duration, self.shortest))


def _find_period(baseline: Baseline, times: Sequence[float], latest: float) -> tuple[float, float]:
    """Return the first and the last start of a fault, without `explore.between`.

    No design can deliver to a client that has never subscribed, so faults wait for the startup.
    """
    last = math.ceil(max(times, default=baseline.end) + FARTHEST)
    startups = [time for time in baseline.startups if time < min(last, latest) / 2]
    first = max(startups, default=-math.inf) + STARTUP_MARGIN
    return math.ceil(10 * max(first, 0.0)) / 10, float(last)


def _choose_victims(
    limits: _core.ExplorationLimits, baseline: Baseline
) -> dict[str, dict[str, None]]:
    """Return the nodes of each type, in order. By default, a ledger's idle clients are spared."""
    active = {baseline.roles[node] for kind in baseline.moments for node in kind[0].nodes}
    spared = set() if limits.are_nodes_chosen else {LEDGER_CLIENT} - active
    victims = {
        name: dict.fromkeys(node for node in nodes if baseline.roles.get(node) not in spared)
        for name, nodes in limits.victims.items()
    }
    return {name: nodes for name, nodes in victims.items() if nodes}


def _draw_overlap(random: Random, earlier: Fault) -> float:
    """Return a time during a fault, just after its start, or in the recovery from it."""
    during = random.uniform(0, earlier.duration)
    recovering = earlier.duration + _draw_scale(random, 1e-3, 10)
    return earlier.at + random.choice((during, during, _draw_scale(random, 1e-3, 1), recovering))


def _draw_scale(random: Random, low: float, high: float) -> float:
    """Return a number of which each order of magnitude is equally likely."""
    return math.exp(random.uniform(math.log(low), math.log(high)))
