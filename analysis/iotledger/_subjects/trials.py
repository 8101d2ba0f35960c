# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which rows of a table belong to the same independent trial.

The copies of a message, one for each subscriber, are one trial. So are all operations of a periodic
sender in a run: it draws its phase once, and then meets the same other senders, beacons and timers
in each period.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.frames import label_rows, places
from . import periods
from .outcomes import Activity
from .subject import Tables, once

ON_GRID = ("periodic", "irregular")  # the patterns of nodes.csv that keep their phase for a run

Labels = NDArray[np.intp]
Numbers = NDArray[np.float64]


@dataclass(frozen=True)
class RowTrials:
    """Facts about each row of an activity's table."""

    messages: Labels  # the same for the copies of a message
    trials: Labels  # the same for the rows of a trial
    cycles: Numbers  # [s] of its sender, if that keeps its phase; otherwise NaN
    nodes: Labels  # the index of its sender's group in `Tables.nodes`


@once
def of_table(tables: Tables, activity: Activity) -> RowTrials:
    """Return the trials of the rows that `Tables.rows` has."""
    rows = tables.rows(activity)
    column = activity.sender or activity.whom
    senders = label_rows(rows["point"], rows["run"], rows[column])
    first_rows = rows[["point", column]].iloc[np.unique(senders, return_index=True)[1]]
    groups = tables.find_nodes(first_rows, column).to_numpy()
    nodes = tables.nodes.reindex(groups)

    begins = rows[activity.begin].to_numpy(dtype=float)
    messages = label_rows(senders, begins) if activity.subscriber else np.arange(len(rows))
    is_on_grid = nodes["pattern"].isin(ON_GRID).to_numpy()
    cycles = np.where(is_on_grid, nodes["cycle_s"].to_numpy(dtype=float), np.nan)[senders]
    within_sender = np.where(is_on_grid[senders], 0, messages)
    is_program = _is_program(nodes).to_numpy()[senders]
    if is_program.any():
        blocks, gaps = _divide_into_blocks(senders[is_program], begins[is_program])
        within_sender[is_program], cycles[is_program] = blocks, gaps
    return RowTrials(messages, label_rows(senders, within_sender), cycles, groups[senders])


def has_phases(nodes: pd.DataFrame) -> bool:
    """Return whether rows of nodes.csv have a sender that keeps its phase for a run."""
    return bool(nodes["pattern"].isin(ON_GRID).any())


def _is_program(nodes: pd.DataFrame) -> pd.Series[bool]:
    """Return whether a user's code decides when the nodes of each group send."""
    is_plug_in = nodes["pattern"].eq("") & ~nodes["arrivals"].isin(("", "recorded"))
    return nodes["pattern"].eq(periods.PROGRAM) | is_plug_in


def _divide_into_blocks(senders: Labels, begins: Numbers) -> tuple[Labels, Numbers]:
    """Return the block of each row in which its sender keeps its phase, and that sender's mean gap.

    The phase of a renewal process is a random walk. If its gaps have the coefficient of variation
    c, it has moved by a whole gap after 1 / c² of them. The gap is NaN if that takes less than two.
    """
    blocks = np.zeros(len(senders), dtype=np.intp)
    cycles = np.full(len(senders), np.nan)
    for positions in places(senders).values():
        times, numbers = np.unique(begins[positions], return_inverse=True)
        gaps = np.diff(times)
        length = 1
        if len(gaps):
            variance = max(gaps.var(), gaps.mean() ** 2 / (2 * len(times)))
            length = max(int(gaps.mean() ** 2 / variance), 1)
        blocks[positions] = numbers // length
        if length > 1:
            cycles[positions] = gaps.mean()
    return blocks, cycles
