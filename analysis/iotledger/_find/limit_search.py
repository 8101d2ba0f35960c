# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which values to try next, so that few tries enclose a limit closely.

It knows only loads: positive numbers of which small ones hold and great ones do not. A guess of the
limit saves tries. Once the limit is enclosed, the search relies on a guess only so far that halving
could still finish.
"""

from __future__ import annotations

import math
from typing import Callable, Mapping, NamedTuple, Sequence

CLOSE = 1.05  # the ratio of two loads that enclose the limit closely enough
BESIDE = 1.02  # two tries beside a guess enclose it closely, also when they are rounded
LEAPS = (
    1.2,
    1.2,
    1.5,
    3,
    10,
    30,
)  # by how much the load grows at least, by the number of tries that have held
BESIDE_REFUTED = (
    1.04,
    1.2,
    2,
)  # steps away from a load that a check has refuted: the limit is often next to it
FARTHEST = 3000  # times a load that has held, to which a guess may lead
FARTHEST_DOWN = 30  # the same below a load that has failed: long intervals make long trials


class Try(NamedTuple):
    """What a run has told."""

    load: float
    is_over: bool  # the limit
    pressures: Mapping[str, float] = {}  # what rises with the load, and is 1 at its own limit
    served: float = 1.0  # share of the load that a full system has served
    # A pressure that is a straight line over the load, also beyond the limit; 0: there is none.
    drain: float = 0.0


def enclosing(tries: Sequence[Try]) -> tuple[Try | None, Try | None]:
    """The least load that is over the limit, and the greatest below that one, as far as there are
    such.
    """
    over = min(
        (trial for trial in tries if trial.is_over), key=lambda trial: trial.load, default=None
    )
    below = [trial for trial in tries if not over or trial.load < over.load]
    return max(below, key=lambda trial: trial.load) if below else None, over


def next_loads(
    tries: Sequence[Try], left: int, near: Callable[[float], float], misses: int | None = None
) -> list[float]:
    """One or two loads to try, side by side; none if the search is over.

    @param left tries that may still be made @param near the nearest load that can be tried
    @param misses how many steps were made since a check refuted the limit; None if none has
    """
    under, over = enclosing(tries)
    leap = LEAPS[min(len(tries), len(LEAPS)) - 1]
    if under and over:
        plans = _between(under.load, over.load, _guess(tries, under, over), left)
    elif under:
        line, power = (
            min(
                max(_extrapolate(tries, under, scale) or 8 * under.load, leap * under.load),
                FARTHEST * under.load,
            )
            for scale in (_same, _log)
        )
        far = min(max(power, line) * 1.1, 4 * line)
        plans = [
            [line] if len(tries) == 1 else [far] if far > 1.5 * line else [line / BESIDE, far],
            [2 * under.load],
        ]
    else:
        assert over
        load = over.load * (over.served / 1.1 if 0 < over.served < 0.98 else 1 / max(leap, 4))
        plans = [[load if len(tries) < 3 else load / leap], [over.load / 2]]
        if over.drain > 1 and (
            root := _solve(
                over,
                min(
                    (trial for trial in tries if trial.load > over.load),
                    key=lambda trial: trial.load,
                    default=Try(0.0, False),
                ),
            )
        ):
            root = max(root, over.load / FARTHEST_DOWN)
            plans.insert(
                0,
                [root / BESIDE, root * BESIDE]
                if len(tries) > 1 and over.drain < 2
                else [root / BESIDE],
            )
    if misses is not None and not (under and over):
        known = under.load if under else over.load if over else 0.0
        plans = [
            *([known * step if under else known / step] for step in BESIDE_REFUTED[misses:]),
            *plans,
        ]
    for plan in plans:
        loads = sorted(
            {
                load
                for load in map(near, plan)
                if (not under or load > under.load) and (not over or load < over.load)
            }
        )
        if loads:
            return loads[:left]
    return []


def _between(low: float, high: float, guess: float | None, left: int) -> list[list[float]]:
    """Ways to narrow an interval, the best first."""
    if high / low <= CLOSE:
        return []
    plans = (
        [[low * (high / low) ** (part / 3) for part in (1, 2)]] if high / low > CLOSE**2 else []
    )
    if guess and plans:
        guess = min(max(guess, low * BESIDE * 1.04), high / BESIDE / 1.04)
        beyond = guess * (
            1.08 if guess * guess < low * high else 1 / 1.08
        )  # cuts off the greater part
        plans = [[guess / BESIDE, guess * BESIDE], [beyond]] if high / low < 1.5 else [[beyond]]
    safe = [
        plan
        for plan in plans
        if all(_halvings(a, b) <= left - len(plan) for a, b in zip([low, *plan], [*plan, high]))
    ]
    is_lost = guess and _halvings(low, high) > left  # only the guess can still do it
    return [*(plans if is_lost else safe), [math.sqrt(low * high)]]


def _halvings(low: float, high: float) -> int:
    """How many tries, one after the other, narrow an interval enough."""
    return max(math.ceil(math.log2(max(math.log(high / low) / math.log(CLOSE * 0.997), 1e-9))), 0)


def _guess(tries: Sequence[Try], under: Try, over: Try) -> float | None:
    guesses = [
        _solve(under, over) if over.drain > 1 else None,
        over.load * over.served if over.served < 1 else None,
        _extrapolate(tries, under, _same),
    ]
    return next(
        (guess for guess in guesses if guess and under.load / CLOSE < guess < over.load * CLOSE),
        None,
    )


def _solve(one: Try, other: Try) -> float | None:
    """The load at which the line through the drains of two tries is 1, if it rises and there is
    such a load.
    """
    slope = (one.drain - other.drain) / (one.load - other.load)
    load = one.load + (1 - one.drain) / slope if slope > 0 else 0.0
    return load if load > 0 else None


def _same(value: float) -> float:
    return value


def _log(value: float) -> float:
    return math.log(max(value, 1e-300))


def _extrapolate(tries: Sequence[Try], last: Try, scale: Callable[[float], float]) -> float | None:
    """Where the first pressure reaches 1: on the line through the last two tries that held, or
    through the origin.

    @param scale of both axes: `_same`, or `_log` for pressures that rise ever more slowly, as
        batches make work cheaper
    """
    before = max(
        (trial for trial in tries if trial.load < last.load),
        key=lambda trial: trial.load,
        default=Try(0.0, False),
    )
    places = []
    for name, pressure in last.pressures.items():
        earlier = before.pressures.get(name, 0.0)
        if 1.01 * earlier < pressure < math.inf:
            slope = (scale(pressure) - scale(earlier)) / (scale(last.load) - scale(before.load))
            places.append(scale(last.load) + (scale(1.0) - scale(pressure)) / slope)
    return None if not places else math.exp(min(*places, 100.0)) if scale is _log else min(places)
