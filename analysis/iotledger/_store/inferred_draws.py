# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Infers a sender's draws from its operations, for a result without draws.csv.

A user's own ns-3 program does not record them.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

Times = NDArray[np.float64]


def infer_sleeps(begins: Times) -> Times:
    """Return the times [s] after which a program's operations have another phase.

    The phase of a renewal process is a random walk. If its gaps have the coefficient of variation
    c, it has moved by a whole gap after 1 / c² of them.
    """
    times = np.unique(begins)
    gaps = np.diff(times)
    if not len(gaps):
        return times[:0]
    variance = max(gaps.var(), gaps.mean() ** 2 / (2 * len(times)))
    length = max(int(gaps.mean() ** 2 / variance), 1)
    return times[length - 1 : -1 : length]


def infer_bursts(begins: Times, interval: float) -> Times:
    """Return the time of the last operation before each pause [s]. @param interval in a burst"""
    times = np.unique(begins)
    return times[:-1][np.diff(times) > 2 * interval]
