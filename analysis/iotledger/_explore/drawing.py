# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws the type, the node and the duration of one fault."""

from __future__ import annotations

import math
from collections import defaultdict
from random import Random
from typing import Sequence

from .corpus import Corpus
from .schedules import Fault, Schedule
from .space import Space

# How often each type is drawn. The rare ones mostly act like one of the first two.
TYPE_WEIGHTS = {"crash": 7, "link-down": 5, "freeze": 1, "stop": 1, "partition": 1, "degrade": 1}
ENDING_TYPES = ("crash", "stop")  # which have an effect however short they are
SUSPECT_SHARE = 0.85  # of the faults: they hit a node that takes part in what is going on
LOSSES = (0.1, 0.3, 0.6)
DELAYS = (0.2, 1.0, 4.0)  # [s]
MOST_OTHERS = 4  # nodes on the other side of a partition
LEAST_MARGIN = 0.01  # by which a fault is longer or shorter than a timer, as a share of it


class FaultSource:
    """Draws faults for the nodes that carry traffic, with lengths near the known timers."""

    def __init__(self, space: Space, corpus: Corpus):
        self._space = space
        self._corpus = corpus

    def draw_type(self, random: Random) -> str:
        """Return one of the allowed types."""
        kinds = list(self._space.victims)
        return random.choices(kinds, [TYPE_WEIGHTS[kind] for kind in kinds])[0]

    def draw(
        self,
        random: Random,
        at: float,
        kind: str,
        suspects: Sequence[str] = (),
        base: Schedule = (),
    ) -> Fault:
        """Return a fault that starts at a time [s], if possible of a node that is running then.

        @param suspects the nodes that it most likely hits @param base the earlier faults
        """
        victims = self._space.victims
        down = list_down(base, at)
        busy = [node for node in victims[kind] if node not in self._corpus.idle]
        running = [node for node in busy if node not in down]
        # By role, so that one broker is hit as often as a thousand publishers.
        groups = self._group(running or busy or list(victims[kind]))
        likely = [node for node in suspects if node in running]
        node = random.choice(random.choice(groups))
        if likely and random.random() < SUSPECT_SHARE:
            node = random.choice(likely)
        others = [other for other in random.choice(groups) if other in self._space.roles]
        return add_details(random, Fault(at, self.draw_duration(random, kind), kind, node), others)

    def draw_duration(self, random: Random, kind: str) -> float:
        """Return a duration [s]: half are near a timer, mostly above it, and the others are any.

        A timer may start late, such as when an outage is noticed, so margins go up to its length.
        """
        space = self._space
        timers = {
            timer.duration
            for timer in (*space.timers, *self._corpus.timers)
            if timer.duration > space.shortest and space.can_outlast(timer)
        }
        if timers and random.random() < 0.5:
            factor = 1 + draw_scale(random, LEAST_MARGIN, 1)
            return random.choice(sorted(timers)) * random.choice(
                (factor, factor, factor, 1 / factor)
            )
        if kind in ENDING_TYPES and random.random() < 0.5:
            return draw_scale(random, space.shortest, space.usual_longest)
        return random.uniform(space.shortest, space.usual_longest)

    def _group(self, nodes: Sequence[str]) -> list[list[str]]:
        groups = defaultdict(list)
        for node in nodes:
            groups[self._space.roles.get(node, node)].append(node)
        return list(groups.values())


def list_down(schedule: Schedule, time: float) -> set[str]:
    """Return the nodes whose programs have ended at a time [s]."""
    ending = [fault for fault in schedule if fault.type in ENDING_TYPES]
    return {fault.node for fault in ending if fault.at <= time < fault.end}


def add_details(random: Random, fault: Fault, others: Sequence[str]) -> Fault:
    """Return a fault with the further fields of its type.

    @param others from which the other side of a partition is taken; none: all nodes
    """
    if fault.type == "degrade":
        if random.random() < 0.5:
            return fault._replace(loss=random.choice(LOSSES))
        return fault._replace(delay=random.choice(DELAYS))
    if fault.type == "partition":
        chosen = random.sample(others, min(len(others), MOST_OTHERS))
        side = sorted(node for node in chosen if node != fault.node)
        return fault._replace(others=tuple(side), one_way=random.random() < 0.5)
    return fault


def draw_scale(random: Random, low: float, high: float) -> float:
    """Return a number of which each order of magnitude is equally likely."""
    return math.exp(random.uniform(math.log(low), math.log(high)))
