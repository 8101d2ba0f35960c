# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""When each flow of each run was under load, when its warm-up ended, and its throughput."""

from __future__ import annotations

import math
from typing import Callable

import numpy as np
import pandas as pd

from .subject import Tables, once

WARM_UP = 0.2  # share of a flow's sending period, unless the scenario sets results.warmUp
CLOCK_RESOLUTION = 1e-9  # [s] of the simulator
RUN = ["point", "run"]
PROGRAM = "program"  # the pattern of a node that need not send for the whole duration


def of_table(
    tables: Tables, name: str, sender: Callable[[str], str], has_warm_up: bool
) -> pd.DataFrame:
    """Return a row for each `point`, `run` and `flow` of an activity's table.

    The times [s] are the `first` and the `last` start, the last success (`done`), and the end of
    the warm-up (`warm`). `successes` is a count, and `length` the time [s] that divides it to give
    the throughput.

    @param sender returns the role of the nodes that send a flow
    """
    rows = tables.whole(name).periods
    if rows.empty:
        return rows.assign(warm=0.0, length=0.0)
    loads = [
        load_of(tables, point, sender(flow)) for point, flow in zip(rows["point"], rows["flow"])
    ]
    durations, warm_ups = np.array(loads, dtype=float).T
    first, last = rows["first"].to_numpy(dtype=float), rows["last"].to_numpy(dtype=float)
    warm_ups = np.where(np.isnan(warm_ups), WARM_UP * (last - first), warm_ups)
    # A run that reaches its time limit is shorter than its duration.
    ends = [run_ends(tables).get(run, math.inf) for run in zip(rows["point"], rows["run"])]
    busy = np.fmax(last, rows["done"].to_numpy(dtype=float)) - first
    return rows.assign(
        # A periodic message may start at the very end of the warm-up, but for rounding.
        warm=np.maximum(first + warm_ups - CLOCK_RESOLUTION / 2, first) if has_warm_up else first,
        length=np.fmax(busy, np.minimum(durations, ends)),
    )


@once
def senders(tables: Tables, point: int, role: str) -> pd.DataFrame:
    """Return the rows of nodes.csv of a role at a point."""
    positions = _nodes_by_role(tables).get((point, role), [])
    return tables.nodes.iloc[positions]


@once
def _nodes_by_role(tables: Tables) -> dict[tuple[int, str], list[int]]:
    positions: dict[tuple[int, str], list[int]] = {}
    for position, key in enumerate(zip(tables.nodes["point"], tables.nodes["role"])):
        positions.setdefault(key, []).append(position)
    return positions


@once
def load_of(tables: Tables, point: int, role: str) -> tuple[float, float]:
    """Return for how long a role's nodes send, and their warm-up [s]. NaN: it is not set."""
    positions = _nodes_by_role(tables).get((point, role))
    if not positions:
        return math.nan, math.nan
    patterns, durations, warm_ups = (
        tables.nodes[column].to_numpy()[positions]
        for column in ("pattern", "duration_s", "warm_up_s")
    )
    duration = np.fmax.reduce(durations[patterns != PROGRAM], initial=math.nan)
    return float(duration), float(np.fmin.reduce(warm_ups))


@once
def run_ends(tables: Tables) -> dict[tuple[int, int], float]:
    """Return when each run ended [s], by point and run."""
    ends: dict[tuple[int, int], float] = tables.resources.groupby(RUN)["time_s"].max().to_dict()
    return ends
