# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Deprecated: the best points by the rule of release 1.1.0, which guesses the aim from key names.

Only `Answer.best`, and `*` in `Answer.marks` and JSON, use it. The key `best` replaces it.
"""

from __future__ import annotations

import math
import re
from typing import Iterator, Mapping, Sequence

from .._base.definition import HIGHER
from .._evaluation.answer_figures import Figure
from .._judging import ranking
from .._judging.axes import Axis, group_by
from .._judging.judgment import Judgment, Verdict

# The keys that are no design choice: sizes, loads, the network and faults.
GIVEN = re.compile(
    r"seed|faults.*|workload\.rounds|traffic\.(publishers|subscribers)|(network|wifi)\..*\.downRate"
    r"|.*\.(devices|count|clients|organizations|peers|orderers|subscribersPerTopic|radius"
    r"|rate|rateControl|tps|\w+Tps|transactionLoad|arrivals|payload|\w*[dD]uration|txNumber|rounds"
    r"|burstLength|stations|delays?|jitter|loss|fidelity|interval|period|pause)"
)


def find_best(
    figure: Figure | None, axes: Sequence[Axis], judgments: Mapping[int, Judgment]
) -> Iterator[int]:
    """Yield the best point for each value of the given keys, and those that do not differ."""
    given = [axis for axis in axes if GIVEN.fullmatch(axis.key)]
    if not figure or not figure.better or figure.names or len(given) == len(axes):
        return
    if len({ranking.rounded(figure, point) for point in (*figure.values, *figure.unended)}) < 2:
        return
    for rivals in group_by(figure.values, given):
        points = [point for point in rivals if judgments[point].verdict in (None, Verdict.PASSES)]
        if not figure.counted and not figure.is_capacity:
            points = [point for point in points if not judgments[point].overload]
        points = [point for point in points if not _hides_failures(figure, point)] or points
        points = ranking.in_order(figure, points, is_descending=figure.better == HIGHER)
        yield from (point for point in points if not ranking.differ(figure, points[0], point))


def _hides_failures(figure: Figure, point: int) -> bool:
    left_out = figure.evaluated[point].left_out
    return bool(left_out and math.isinf(left_out.number))
