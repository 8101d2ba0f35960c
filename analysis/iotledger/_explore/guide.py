# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The coverage-guided choice of schedules.

A schedule takes a base from the corpus, and adds a fault at a moment of the base's own run. If
there is room for more faults, these overlap the earlier ones or hit the recovery from them.
"""

from __future__ import annotations

from random import Random

from .corpus import Corpus, Opening, Target
from .drawing import ENDING_TYPES, FaultSource, draw_scale, list_down
from .requests import Outcome, Trial
from .schedules import Fault, Schedule
from .space import Space

AT_ONCE = 2e-6  # [s] after a moment: the next time that a file can express, whatever the rounding
NEAREST, FARTHEST = 1e-4, 0.1  # [s] between a fault and a moment that it precedes
SOONEST, LATEST = 0.01, 10.0  # [s] between the end of a fault and one that hits the recovery
FOLLOWED_SHARE = 0.9  # of the faults: another one follows, if there is room
# How a further fault relates to an earlier one, and how often.
RELATIONS = {"overlap": 3, "recovery": 1, "repetition": 1}


class Guide:
    """The `Strategy` of `explore`."""

    def __init__(self, space: Space, base: Outcome):
        """@param base the run without added faults"""
        self._corpus = Corpus(space, base.recording)
        self._space = space
        self._source = FaultSource(space, self._corpus)
        self._known_failures = len(base.violations)

    def learn(self, trial: Trial) -> None:
        """Take the outcome of a schedule. One that fails is no base: more faults add nothing."""
        if len(trial.outcome.violations) <= self._known_failures:
            self._corpus.add(trial.schedule, trial.outcome.recording)

    def propose(self, random: Random) -> Schedule:
        """Return a schedule to try."""
        space = self._space
        if chosen := self._corpus.choose(random):
            target, opening = chosen
            schedule = space.fit([*opening.base, self._hit(random, target, opening)])
        else:
            at = random.uniform(space.first, space.last)
            schedule = space.fit([self._source.draw(random, at, self._source.draw_type(random))])
        while len(schedule) < space.most_faults and random.random() < FOLLOWED_SHARE:
            fault = self._follow(random, schedule)
            if fault.node in list_down(schedule, fault.at):  # as all are
                break
            schedule = space.fit([*schedule, fault])
        return schedule

    def _hit(self, random: Random, target: Target, opening: Opening) -> Fault:
        """Return a fault just after a moment, just before it, or on the way to the next one.

        Every second fault at a program's step crashes that program, beginning with the first. That
        leaves its disk as the step has written it.
        """
        base, moment = opening
        node = moment.nodes[0]
        is_crashable = target.behavior.is_step and node in self._space.victims.get("crash", ())
        if is_crashable and target.tries % 2:
            duration = self._source.draw_duration(random, "crash")
            return Fault(moment.time + AT_ONCE, duration, "crash", node)
        gap = max(min(moment.gap, self._space.last - moment.time), NEAREST)
        before = -draw_scale(random, NEAREST, FARTHEST)
        offset = random.choice((AT_ONCE, AT_ONCE, draw_scale(random, NEAREST, gap), before))
        kind = self._source.draw_type(random)
        suspects = [*moment.nodes, *self._space.servers[node]]
        if is_crashable and kind in ENDING_TYPES:
            suspects.remove(node)  # it has its own turns
        return self._source.draw(random, moment.time + offset, kind, suspects, base)

    def _follow(self, random: Random, schedule: Schedule) -> Fault:
        """Return a fault during an earlier one, one soon after it, or a repetition of the last.

        Unless it is a repetition, it is mostly a crash of a program, broker or gateway peer that no
        fault has hit yet. So a schedule tries as many pairs of nodes as it can.
        """
        (relation,) = random.choices(list(RELATIONS), list(RELATIONS.values()))
        delay = draw_scale(random, SOONEST, LATEST)
        if relation == "repetition":
            return schedule[-1]._replace(at=schedule[-1].end + delay)
        earlier = random.choice(schedule)
        at = earlier.end + delay
        if relation == "overlap":
            at = random.uniform(earlier.at, earlier.end)
        suspects = []
        for nodes in self._space.programs.values():
            node = random.choice(nodes)
            suspects += [node, *self._space.servers[node]]
        spent = self._corpus.idle | {fault.node for fault in schedule}
        fresh = [node for node in dict.fromkeys(suspects) if node not in spent]
        kind = self._source.draw_type(random)
        if "crash" in self._space.victims:
            kind = random.choice((kind, "crash"))
        return self._source.draw(random, at, kind, fresh or suspects, schedule)
