# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether a point's runs show that a flow is served in time, which is more than no overload."""

from __future__ import annotations

import numpy as np

from .._base.frames import places
from .._base.quantities import ROUNDING
from .._evaluation.intervals import BATCHES
from .._subjects import flows, load
from .._subjects.flows import Flow
from .._subjects.subject import Tables
from .overload import find_overload


def keeps_up(tables: Tables, flow: Flow, point: int, shortfall: float) -> bool:
    """Return whether a point's runs show that all of an open-loop flow is served in time.

    @param shortfall the offered rate over the throughput. By the utilization law, a throughput that
        reaches the offered rate multiplies each utilization by this.
    """
    uses = load.of_points(tables).get(point, [])
    busiest = max((use.busy for use in uses if use.kind != "throttle"), default=0.0)
    patterns = flows.patterns(tables, flow, point)
    return (
        bool(patterns)
        and patterns <= flows.OPEN_PATTERNS
        and bool(flows.operations(tables, flow, point).is_good.all())
        and not find_overload(tables, point)
        and busiest * max(shortfall, 1.0) < load.FULL
        and _has_emptied(tables, flow, point)
    )


def _has_emptied(tables: Tables, flow: Flow, point: int) -> bool:
    """Return whether each run shows that a flow's queues did not grow, which no trend test can.

    Some operation of its second half then was as fast as the median of its first half.
    """
    operations = flows.operations(tables, flow, point)
    for in_run in places(operations.runs).values():
        order = np.argsort(operations.begins[in_run])
        first, second = np.array_split(operations.latencies[in_run][order], 2)
        if len(second) < BATCHES or second.min() > np.median(first) * (1 + ROUNDING):
            return False
    return len(operations) > 0
