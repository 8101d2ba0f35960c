# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a run tells the search about itself: its behaviors, when they occurred, and its timers."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Hashable, Iterable, NamedTuple


class Behavior(NamedTuple):
    """A kind of event, or a path through a step of a program. Nodes of one role share theirs."""

    roles: tuple[str, ...]
    source: str  # a trace source, or the kind of plug-in
    features: frozenset[Hashable]  # such as an event's name, or the branches that a step took

    @property
    def is_step(self) -> bool:
        """Whether it is a step of the user's code. The name of a trace source has a dot."""
        return "." not in self.source


class Moment(NamedTuple):
    """When a behavior occurred, and who took part."""

    time: float  # [s] as the times of faults count
    gap: float  # [s] until the next moment of the last of the nodes; infinite if there is none
    nodes: tuple[str, ...]  # its node, and the client of a broker


class Timer(NamedTuple):
    """A duration that a fault may outlast."""

    name: str
    duration: float  # [s]
    is_timeout: bool = True  # False: a program only sleeps for so long


@dataclass(frozen=True)
class Recording:
    """The part of a run after its first added fault, or all of a run without any."""

    moments: dict[Behavior, list[Moment]] = field(default_factory=dict)  # a sample of each
    timers: list[Timer] = field(default_factory=list)  # of the programs
    talkers: frozenset[str] = frozenset()  # the nodes that sent or received a message
    startups: list[float] = field(default_factory=list)  # [s] first connections and subscriptions
    heard: int = 0  # the number of all moments, also of those that are in no sample


def keep_longest(timers: Iterable[Timer]) -> list[Timer]:
    """Return the longest timer of each name: one line of a program may wait ever longer."""
    longest: dict[str, Timer] = {}
    for timer in timers:
        if timer.name not in longest or timer.duration > longest[timer.name].duration:
            longest[timer.name] = timer
    return list(longest.values())
