# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The search for the worst value of a quantity: hill climbing from the worst schedules so far."""

from __future__ import annotations

from random import Random

from .drawing import draw_scale
from .findings import rank
from .guide import Guide
from .requests import Trial
from .schedules import Schedule
from .space import Space

GUIDED_SCHEDULES = 45  # whose outcomes come before the first climb
PARENTS = 3  # the worst schedules, of which one is varied


class Climber:
    """A `Strategy` that moves or stretches a fault of one of the worst schedules, or else leaves
    the schedule to the guide.
    """

    def __init__(self, space: Space, guide: Guide):
        self._space = space
        self._guide = guide
        self._learned = 0
        self._parents: list[Trial] = []

    def learn(self, trial: Trial) -> None:
        """Take the outcome of the next one of the proposed schedules."""
        self._learned += 1
        trials = [*self._parents, trial]
        self._parents = [trials[place] for place in rank(trials)[:PARENTS]]
        self._guide.learn(trial)

    def propose(self, random: Random) -> Schedule:
        """Return a schedule to try."""
        change = random.choice(("start", "start", "duration", "all"))
        if self._learned < GUIDED_SCHEDULES or not self._parents or change == "all":
            return self._guide.propose(random)
        faults = list(random.choice(self._parents).schedule)
        fault = faults.pop(random.randrange(len(faults)))
        if change == "start":
            farthest = max((self._space.last - self._space.first) / 4, 1e-3)
            step = random.choice((-1, 1)) * draw_scale(random, 1e-3, farthest)
            return self._space.fit([*faults, fault._replace(at=fault.at + step)])
        longest = max(self._space.usual_longest, fault.duration)
        duration = min(fault.duration * draw_scale(random, 0.5, 4), longest)
        return self._space.fit([*faults, fault._replace(duration=duration)])
