# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which rows of a table belong to the same independent trial: those that one random draw caused.

The copies of a message, one for each subscriber, are one trial. So are all operations of a periodic
sender in a run: it draws its phase once, and then meets the same other senders, beacons and timers
in each period. nodes.csv says which senders these are, and draws.csv has the draws of bursts and of
a user's code. Any other message is a trial of its own.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.frames import label_rows, places
from .._store import inferred_draws
from . import periods
from .outcomes import Activity
from .subject import Tables, once

ON_GRID = ("periodic", "irregular")  # the patterns of nodes.csv that keep their phase for a run
BURSTS = "bursts"  # in its column `arrivals`
DRAWS = "draws"  # the table
HALF_STEP = 0.5e-9  # [s] of simulated time, more than the error of reading a time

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
    first_rows = rows[["point", "run", column]].iloc[np.unique(senders, return_index=True)[1]]
    groups = tables.find_nodes(first_rows, column).to_numpy()
    nodes = tables.nodes.reindex(groups)

    begins = rows[activity.begin].to_numpy(dtype=float)
    messages = label_rows(senders, begins) if activity.subscriber else np.arange(len(rows))
    is_on_grid = nodes["pattern"].isin(ON_GRID).to_numpy()
    cycles = np.where(is_on_grid, nodes["cycle_s"].to_numpy(dtype=float), np.nan)
    within_sender = np.where(is_on_grid[senders], 0, messages)

    is_program = _is_program(nodes).to_numpy()
    is_drawn = is_program | nodes["arrivals"].eq(BURSTS).to_numpy()
    if is_drawn.any():
        keys = list(first_rows.itertuples(index=False, name=None))
        intervals = nodes["interval_s"].to_numpy(dtype=float)
        drawing_groups = set()
        for (sender,), positions in places(senders).items():
            if not is_drawn[sender]:
                continue
            times = begins[positions]
            if DRAWS in tables:
                draws = _read_draws(tables).get(keys[sender], np.empty(0))
            elif is_program[sender]:
                draws = inferred_draws.infer_sleeps(times)
            else:
                draws = inferred_draws.infer_bursts(times, intervals[sender])
            within_sender[positions] = np.searchsorted(draws, times)
            if len(draws):
                drawing_groups.add(groups[sender])
            elif is_program[sender] and np.ptp(times) > 0:
                cycles[sender] = np.diff(np.unique(times)).mean()
        cycles[np.isin(groups, list(drawing_groups))] = np.nan
    return RowTrials(messages, label_rows(senders, within_sender), cycles[senders], groups[senders])


def has_phases(nodes: pd.DataFrame) -> bool:
    """Return whether rows of nodes.csv have a sender that keeps its phase for a run."""
    return bool(nodes["pattern"].isin(ON_GRID).any())


def _is_program(nodes: pd.DataFrame) -> pd.Series[bool]:
    """Return whether a user's code decides when the nodes of each group send."""
    is_plug_in = nodes["pattern"].eq("") & ~nodes["arrivals"].isin(("", "recorded"))
    return nodes["pattern"].eq(periods.PROGRAM) | is_plug_in


@once
def _read_draws(tables: Tables) -> dict[tuple[object, ...], Numbers]:
    """Return the ascending times of the draws [s], by point, run and node."""
    rows = pd.concat(tables.pieces(DRAWS, ["node"], ["time_s"]))
    # An operation that begins at the time of a draw was caused by the one before it.
    times = rows["time_s"].to_numpy(dtype=float) + HALF_STEP
    by_node = places(rows["point"], rows["run"], rows["node"]) if len(rows) else {}
    return {key: times[positions] for key, positions in by_node.items()}
