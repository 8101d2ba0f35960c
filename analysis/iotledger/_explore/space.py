# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The schedules that a search may try: the section `explore`, with its defaults from a run."""

from __future__ import annotations

import math
from typing import Iterable

from .. import _core
from .baseline import Baseline
from .recorder import TRAFFIC_SOURCES
from .recording import Recording, Timer
from .schedules import DIGITS, Fault, Schedule, write_seconds

PLAIN_TYPES = ("link-down", "crash")  # most other faults act like one of these
TYPES = (*PLAIN_TYPES, "freeze", "stop", "partition", "degrade")
LONGEST_DEFAULT = 300.0  # [s] of `explore.longest` and `explore.settle`
STARTUP_MARGIN = 0.5  # [s] after the last first subscription
# The roles whose whole traffic a `Recorder` hears. Only their nodes can be known to be idle.
HEARD_ROLES = ("broker", "client", "publisher", "subscriber")


class Space:
    """The limits of the faults. Times are in seconds, and count as those of the key `faults`."""

    def __init__(self, scenario: _core.Scenario, baseline: Baseline, recording: Recording):
        """@param recording of the run without added faults @throws ValueError if no fault fits"""
        limits = scenario.exploration_limits
        self._load = min(scenario.outline.durations_s.values(), default=baseline.end)
        self._is_settle_chosen = limits.settle_s >= 0
        third = round(min(self._load / 3, LONGEST_DEFAULT), 3)
        self.most_faults = limits.faults
        self.deadline = round(self._load - (limits.settle_s if limits.settle_s >= 0 else third), 3)
        self.shortest = limits.shortest_s
        is_longest_chosen = limits.longest_s > 0
        # Only a fault that is to outlast a timer is longer than usual.
        self.usual_longest = limits.longest_s if is_longest_chosen else max(third, self.shortest)
        self.longest = self.usual_longest if is_longest_chosen else math.inf
        traffic = _list_traffic(recording)
        latest = round(self.deadline - self.shortest, 3)
        self.first, last = limits.between_s or (_find_startup(recording, traffic, latest), math.inf)
        self.last = min(last, latest)
        if self.last < self.first:
            raise ValueError(
                f"explore: expected time for a fault of {self.shortest:g} s after "
                f"{write_seconds(self.first)} s, but faults have to end by "
                f"{write_seconds(self.deadline)} s; lengthen the load, or shorten explore.settle"
            )
        late = sum(time > self.last for time in traffic)
        # The share of the run's activity that no fault can precede, unless that was asked for.
        self.untested = late / len(traffic) if traffic and last > latest else 0.0
        self.roles = baseline.roles
        self.servers = baseline.servers
        self.programs: dict[str, list[str]] = {}  # the devices that run one, by role
        for node, role in baseline.roles.items():
            if baseline.sections.get(role) == "devices":
                self.programs.setdefault(role, []).append(node)
        victims = limits.victims
        self.victims = {name: dict.fromkeys(victims[name]) for name in TYPES if name in victims}
        self.nodes = list(dict.fromkeys(node for nodes in self.victims.values() for node in nodes))
        self.idle = _find_idle(baseline, recording)
        self.timers = _list_timers(scenario, baseline, self.idle)
        if limits.are_nodes_chosen or self.idle.issuperset(self.nodes):
            self.idle = frozenset()

    def find_deadline(self, first_start: float) -> float:
        """Return by when the faults of a schedule have to end, if its first one starts at a time.

        TCP, MQTT clients and gRPC up to double their delay at each failed attempt, so they may need
        as long to come back as they were cut off. By default, the run leaves them that time,
        unless `explore.shortest` or `explore.longest` asks for longer faults.
        """
        if self._is_settle_chosen:
            return self.deadline
        halfway = round((first_start + self._load) / 2, 3)
        return min(
            self.deadline,
            max(halfway, self._load - LONGEST_DEFAULT, first_start + self.usual_longest),
        )

    def can_outlast(self, timer: Timer) -> bool:
        """Return whether a fault may be longer than a timer."""
        return timer.duration < self.longest and self.has_time_for(timer)

    def has_time_for(self, timer: Timer) -> bool:
        """Return whether the run is long enough for a fault that outlasts a timer."""
        return timer.duration < self.find_deadline(self.first) - self.first

    def allows(self, schedule: Schedule) -> bool:
        """Return whether all faults keep the limits."""
        return all(
            self.first <= fault.at <= self.last
            and self.shortest <= fault.duration <= self.longest
            and round(fault.end, DIGITS - 1) <= self.find_deadline(schedule[0].at)
            and fault.node in self.victims.get(fault.type, ())
            for fault in schedule
        )

    def fit(self, faults: Iterable[Fault]) -> Schedule:
        """Return the schedule nearest to some faults that keeps the limits, as a file has it."""
        fitted: list[Fault] = []
        for fault in sorted(faults):
            at = min(max(fault.at, self.first), self.last)
            deadline = self.find_deadline(fitted[0].at if fitted else round(at, DIGITS))
            at = round(max(min(at, deadline - self.shortest), self.first), DIGITS)
            duration = max(min(fault.duration, self.longest, deadline - at), self.shortest)
            fitted.append(fault._replace(at=at, duration=round(duration, DIGITS)))
        return tuple(sorted(fitted))


def _list_traffic(recording: Recording) -> list[float]:
    """Return a sample of the times at which something was sent, acknowledged or committed."""
    return [
        moment.time
        for behavior, moments in recording.moments.items()
        for moment in moments
        if behavior.source in TRAFFIC_SOURCES and moment.time >= 0
    ]


def _find_startup(recording: Recording, traffic: list[float], latest: float) -> float:
    """Return the first start of a fault, without `explore.between`.

    No design can deliver to a client that has never subscribed, so faults wait for the startup.
    """
    last = min(math.ceil(max(traffic, default=latest)), latest)
    startups = [time for time in recording.startups if time < last / 2]
    first = max(startups, default=-math.inf) + STARTUP_MARGIN
    return math.ceil(10 * max(first, 0.0)) / 10


def _find_idle(baseline: Baseline, recording: Recording) -> frozenset[str]:
    """Return the nodes that neither carry traffic nor run a program."""
    return frozenset(
        node
        for node, role in baseline.roles.items()
        if role in HEARD_ROLES
        and baseline.sections[role] != "devices"
        and node not in recording.talkers
    )


def _list_timers(scenario: _core.Scenario, baseline: Baseline, idle: frozenset[str]) -> list[Timer]:
    """Return the scenario's timers, without those of a section whose nodes are all idle."""
    busy = {
        baseline.sections.get(role) for node, role in baseline.roles.items() if node not in idle
    }
    unused = set(baseline.sections.values()) - busy
    timers = [
        Timer(timer.name, timer.duration_s)
        for timer in scenario.timers
        if timer.section not in unused
    ]
    timers += [Timer("a link's natTimeout", timeout) for timeout in baseline.nat_timeouts]
    return list(dict.fromkeys(timers))
