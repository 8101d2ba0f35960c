# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The behaviors that the runs of a search have shown, and the schedules that lead to them."""

from __future__ import annotations

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from random import Random
from typing import Hashable, Iterable, NamedTuple, Sequence

from .recording import Behavior, Moment, Recording, keep_longest
from .schedules import TICK, Schedule, replace_fault
from .space import Space

MOST_OPENINGS = 200  # of a new behavior, that are sure to be kept
STEP_SHARE = 0.75  # of the choices: they go to the user's code, which has the bugs, if there is any

Kind = tuple[tuple[str, ...], str]  # the roles and the source of a behavior


class Opening(NamedTuple):
    """A moment at which a further fault can start.

    A run is deterministic, so any schedule that begins with the same faults has this moment too.
    """

    base: Schedule  # the faults that start before it
    moment: Moment


@dataclass
class Target:
    """A behavior at which faults are tried."""

    behavior: Behavior  # with only the features that were new
    openings: list[Opening] = field(default_factory=list)  # at which a run had all these features
    tries: int = 0
    tries_by_base: Counter[Schedule] = field(default_factory=Counter)

    def add(self, openings: Iterable[Opening]) -> None:
        """Take further openings. If there are too many, the newest with short bases stay."""
        self.openings += openings
        if len(self.openings) > 2 * MOST_OPENINGS:
            self.openings.sort(key=lambda opening: -len(opening.base))
            del self.openings[:-MOST_OPENINGS]


class Corpus:
    """Keeps a behavior if it has a feature that no earlier one had, as AFL keeps an input."""

    def __init__(self, space: Space, recording: Recording):
        """@param recording of the run without added faults"""
        self.idle = space.idle  # the nodes that have carried no traffic in any run
        self.timers = recording.timers  # of the programs
        self._space = space
        self._features: dict[Kind, set[Hashable]] = defaultdict(set)
        self._usual: list[Target] = []  # of the run without added faults
        self._new: list[Target] = []
        self._new_by_kind: dict[Kind, list[Target]] = defaultdict(list)
        self._tries_by_base: Counter[Schedule] = Counter()
        for behavior, moments in recording.moments.items():
            openings = self._list_openings((), moments)
            if self._take_features(behavior) and openings:
                self._usual.append(Target(behavior, openings))

    def add(self, schedule: Schedule, recording: Recording) -> None:
        """Take the recording of a run with added faults."""
        self.timers = keep_longest([*self.timers, *recording.timers])
        self.idle -= recording.talkers
        for behavior, moments in recording.moments.items():
            kind = behavior.roles, behavior.source
            of_kind = self._new_by_kind[kind]
            targets = [other for other in of_kind if other.behavior.features <= behavior.features]
            is_known = behavior.features <= self._features[kind]
            if is_known and not targets:
                continue
            openings = self._list_openings(schedule, moments)
            if openings and not is_known:
                targets.append(Target(behavior._replace(features=self._take_features(behavior))))
                self._new.append(targets[-1])
                of_kind.append(targets[-1])
            for target in targets:
                target.add(openings)

    def choose(self, random: Random) -> tuple[Target, Opening] | None:
        """Return where to try a fault; None if no run has had a moment for one.

        Two of three choices go to the behaviors that need a fault, but only one of three until each
        step of the run without faults has been tried.
        """
        is_covered = all(target.tries for target in self._usual if target.behavior.is_step)
        wants_new = random.random() < (2 / 3 if is_covered else 1 / 3)
        if wants_new and self._new and self._space.most_faults > 1:
            return self._choose_new(random)
        if not self._usual:
            return None
        target = _choose_target(random, self._usual)
        # The earlier of two moments leaves more activity for further faults.
        return target, min(random.choices(target.openings, k=2))

    def _choose_new(self, random: Random) -> tuple[Target, Opening]:
        """Return a moment of a behavior that needs a fault.

        A short base comes first, and then one that has been used little. It loses a fault, if
        possible of another node, if it leaves no room; and half of the time if no shorter one is
        known. The moment stays if the behavior does not need that fault.
        """
        target = _choose_target(random, self._new)

        def rank(opening: Opening) -> tuple[int, int, float]:
            base = opening.base
            return (
                len(base) + target.tries_by_base[base],
                self._tries_by_base[base],
                random.random(),
            )

        opening = min(target.openings, key=rank)
        target.tries_by_base[opening.base] += 1
        self._tries_by_base[opening.base] += 1
        base, moment = opening
        remote = [fault for fault in base if fault.node not in moment.nodes]
        is_shortest = all(len(base) <= len(other.base) for other in target.openings)
        may_be_shorter = is_shortest and len(base) > 1 and remote and random.random() < 0.5
        if may_be_shorter or len(base) >= self._space.most_faults:
            base = replace_fault(base, base.index(random.choice(remote or base)))
        return target, Opening(base, moment)

    def _take_features(self, behavior: Behavior) -> frozenset[Hashable]:
        """Remember the features of a behavior. @return those that were new"""
        known = self._features[behavior.roles, behavior.source]
        new = behavior.features - known
        known.update(new)
        return new

    def _list_openings(self, schedule: Schedule, moments: Iterable[Moment]) -> list[Opening]:
        """Return the moments at which, or before the next of which, a further fault may start."""
        space = self._space
        openings = []
        for moment in moments:
            base = tuple(fault for fault in schedule if fault.at <= moment.time + 2 * TICK)
            last = min(space.last, space.find_deadline(base[0].at)) if base else space.last
            is_in_time = space.first <= moment.time + moment.gap and moment.time <= last
            is_busy = bool(moment.nodes) and moment.nodes[0] not in self.idle
            if is_in_time and is_busy:
                openings.append(Opening(base, moment))
        return openings


def _choose_target(random: Random, targets: Sequence[Target]) -> Target:
    """Return the target that has been tried least, of the programs' steps or of the others."""
    wants_step = random.random() < STEP_SHARE
    wanted = [target for target in targets if target.behavior.is_step == wants_step]
    target = min(wanted or targets, key=lambda other: (other.tries, random.random()))
    target.tries += 1
    return target
