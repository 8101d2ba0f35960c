# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes a schedule simpler, one step at a time, while it keeps what it was found for."""

from __future__ import annotations

import math
from typing import Callable, Iterator, Sequence

from .schedules import DIGITS, Fault, Schedule, replace_fault
from .space import PLAIN_TYPES, Space

ROUND_DURATIONS = (0.1, 0.5, 1, 2, 5, 10, 15, 20, 30, 45, 60, 90, 120, 180, 300, 600, 1800)  # [s]

# Returns the first of some schedules that is still of interest, if any.
Chooser = Callable[[Sequence[Schedule]], Schedule | None]


def shrink(schedule: Schedule, space: Space, choose: Chooser) -> None:
    """Offer ever simpler schedules: with fewer faults, plainer, shorter and at rounder times."""
    seen = set()
    simplest: Schedule | None = schedule
    while simplest:
        seen.add(simplest)
        candidates = dict.fromkeys(_list_simpler(simplest, space))
        simplest = choose(
            [other for other in candidates if other not in seen and space.allows(other)]
        )


def _list_simpler(schedule: Schedule, space: Space) -> Iterator[Schedule]:
    """Yield the schedules that are one step simpler, the greatest steps first."""
    if len(schedule) > 1:
        yield from ((fault,) for fault in schedule)
        yield from (replace_fault(schedule, place) for place in range(len(schedule)))
        for fault in schedule:  # one long fault may do the work of several
            yield space.fit([fault._replace(duration=math.inf)])
        yield from _list_alone(schedule)
    for simplify in (_list_plainer, _list_shorter, _list_rounder):
        for place, fault in enumerate(schedule):
            yield from (replace_fault(schedule, place, simpler) for simpler in simplify(fault))


def _list_alone(schedule: Schedule) -> Iterator[Schedule]:
    """Yield each fault by itself, from each of the starts, and with lengths near its own.

    The other faults may only have shifted the moment or the length that it needs.
    """
    for fault in schedule:
        lengths = [length for length in ROUND_DURATIONS if 0.5 <= length / fault.duration <= 2]
        for at in (other.at for other in schedule):
            yield from ((fault._replace(at=at, duration=float(length)),) for length in lengths)


def _list_plainer(fault: Fault) -> Iterator[Fault]:
    if fault.type not in PLAIN_TYPES:
        yield from (Fault(fault.at, fault.duration, kind, fault.node) for kind in PLAIN_TYPES)
    if fault.others:
        yield fault._replace(others=())


def _list_shorter(fault: Fault) -> Iterator[Fault]:
    for duration in ROUND_DURATIONS:
        if duration < fault.duration:
            yield fault._replace(duration=float(duration))
    for decimals in range(-3, 0):  # such as 3000, 3600 and 3620 for 3621 s
        shorter = math.floor(fault.duration * 10**decimals) * 10**-decimals
        if ROUND_DURATIONS[-1] < shorter < fault.duration:
            yield fault._replace(duration=float(shorter))
    yield from (fault._replace(duration=duration) for duration in _round(fault.duration))


def _list_rounder(fault: Fault) -> Iterator[Fault]:
    return (fault._replace(at=at) for at in _round(fault.at))


def _round(time: float) -> Iterator[float]:
    """Yield the neighbors of a time that have fewer decimals, those with the fewest first."""
    for decimals in range(DIGITS):
        if round(time, decimals) == time:
            return
        yield math.floor(time * 10**decimals) / 10**decimals
        yield math.ceil(time * 10**decimals) / 10**decimals
