# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The range in which a limit lies, if the values near it may be undecided."""

from __future__ import annotations

import math
from typing import Callable, Iterator, Mapping


def next_load(
    verdicts: Mapping[float, bool | None], precision: float, near: Callable[[float], float]
) -> float | None:
    """Return the load to decide next, or None if both ends of the range are precise.

    @param verdicts of at least one load: whether it meets the condition, or None if undecided
    @param near returns the nearest load that can be tried
    """
    loads = map(near, _candidates(verdicts, 1 + precision))
    return next((load for load in loads if load not in verdicts), None)


def _candidates(verdicts: Mapping[float, bool | None], close: float) -> Iterator[float]:
    """Step outward, ever further, until a load passes and one fails. Then bisect toward both."""
    loads = sorted(verdicts)
    high = next((load for load in loads if verdicts[load] is False), math.inf)
    low = max((load for load in loads if verdicts[load] and load < high), default=0.0)
    step = max(close, loads[-1] / loads[0])
    if not low:
        yield from (loads[0] / step, loads[0] / 2)  # rounding may undo a small step
    if math.isinf(high):
        yield from (loads[-1] * step, loads[-1] * 2)
    for lower, upper in zip(loads, loads[1:]):
        # A step that rounding has widened a little needs no bisection.
        if (lower == low or upper == high) and upper / lower > close**1.5:
            yield math.sqrt(lower * upper)
