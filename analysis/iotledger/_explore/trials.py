# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Tries the schedules of a strategy, so that the number of workers has no effect on them."""

from __future__ import annotations

import contextlib
import math
import time
from collections import deque
from dataclasses import replace
from random import Random
from typing import Generator, Iterator, Protocol

from .recording import Recording
from .requests import Trial
from .runner import Runner
from .schedules import Schedule

# A schedule does not wait for the outcomes of the one before it, and of this share of all earlier
# ones. So feedback is quick at first, and a longer search keeps ever more workers busy.
UNAWAITED_SHARE = 0.25
MOST_UNAWAITED = 1000


class Strategy(Protocol):
    """Chooses schedules. It depends on nothing but the arguments of its calls."""

    def learn(self, trial: Trial) -> None:
        """Take the outcome of the next one of the proposed schedules."""

    def propose(self, random: Random) -> Schedule:
        """Return a schedule to try."""


class Budget:
    """How long a search goes on. @param schedules, seconds None: no such limit"""

    def __init__(self, schedules: int | None, seconds: float | None):
        self._schedules = schedules or math.inf
        self._seconds = seconds or math.inf
        self._began = 0.0

    def begin(self) -> None:
        """Start the clock."""
        self._began = time.monotonic()

    def share(self, tried: int) -> float:
        """Return how much is used, from 0 to 1, after some schedules."""
        elapsed = time.monotonic() - self._began
        return min(max(tried / self._schedules, elapsed / self._seconds), 1.0)

    def allows(self, tried: int) -> bool:
        """Return whether another schedule may begin. The first one always may."""
        return tried == 0 or self.share(tried) < 1


def try_schedules(
    runner: Runner, strategy: Strategy, seed: int, budget: Budget
) -> Generator[Trial, None, None]:
    """Yield the trials of a search in their order, until the budget is used.

    Of their recordings they keep only the timers and the count, since moments take much memory.
    """
    running: deque[Schedule] = deque()
    unlearned: deque[Trial] = deque()

    def propose() -> Iterator[Schedule | None]:
        place = learned = 0
        while budget.allows(place):
            while learned < place - 1 - min(int(UNAWAITED_SHARE * place), MOST_UNAWAITED):
                while not unlearned:
                    yield None
                strategy.learn(unlearned.popleft())
                learned += 1
            running.append(strategy.propose(Random(f"{seed} {place}")))
            place += 1
            yield running[-1]

    budget.begin()
    with contextlib.closing(runner.search(propose())) as outcomes:
        for outcome in outcomes:
            schedule = running.popleft()
            unlearned.append(Trial(schedule, outcome))
            kept = Recording(timers=outcome.recording.timers, heard=outcome.recording.heard)
            yield Trial(schedule, replace(outcome, recording=kept))
