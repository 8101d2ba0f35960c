# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The longest pause in ordering: how long transactions waited while no block was agreed on.

A transaction waits from the end of its endorsement until its block is agreed on. If it reaches no
block, it waits until its client gives up, or until the next block if that is earlier.
"""

from __future__ import annotations

from typing import Iterable, NamedTuple

import numpy as np
import pandas as pd

from .subject import Tables

CHANNEL = ["point", "run", "channel"]
PENDING = "pending"  # outcome of a transaction whose client was still waiting when the run ended


class Pause(NamedTuple):
    """The longest pause of a channel or of a run."""

    seconds: float  # of a pause that never ended: until the last client stopped waiting
    is_halted: bool  # the last pause never ended


def of_runs(tables: Tables) -> dict[tuple[int, int], Pause]:
    """Return the longest pause on any channel by point and run, for runs that endorsed anything."""
    unconfirmed = tables.unconfirmed
    blocks = tables.blocks.dropna(subset=["agreed_s"])
    parts: Iterable[pd.DataFrame]
    if "transactions" in tables.shares:  # a sample would shorten pauses
        parts = tables.pieces("transactions", ["channel"], ["endorsed_s", "block"])
    else:
        parts = [tables.transactions]
    firsts = pd.concat(
        [rows.groupby([*CHANNEL, "block"])["endorsed_s"].min() for rows in (*parts, unconfirmed)]
    )
    begins = firsts.groupby(level=[0, 1, 2, 3]).min().to_dict()
    keys = zip(*(blocks[column] for column in (*CHANNEL, "number")))
    blocks = blocks.assign(begin=[begins.get(key, np.inf) for key in keys])
    blocks = blocks.sort_values("agreed_s", kind="stable")
    failed = unconfirmed[unconfirmed["block"].isna()]
    places = failed.groupby(CHANNEL).indices
    found: dict[tuple[int, int], Pause] = {}
    for (point, run, channel), of_channel in blocks.groupby(CHANNEL):
        if pause := longest(of_channel, failed.iloc[places.get((point, run, channel), [])]):
            other = found.get((point, run), pause)
            found[point, run] = Pause(
                max(pause.seconds, other.seconds), pause.is_halted or other.is_halted
            )
    return found


def longest(blocks: pd.DataFrame, failed: pd.DataFrame) -> Pause | None:
    """The longest pause of one channel; None if no transaction waited.

    @param blocks in order of `agreed_s`, with `begin`: when their first transaction was endorsed,
        or infinity
    @param failed the rows of unconfirmed.csv that reached no block
    """
    agreed = blocks["agreed_s"].to_numpy(dtype=float)
    # Between two blocks, the transactions of all later blocks may be waiting.
    waiting = np.minimum.accumulate(blocks["begin"].to_numpy(dtype=float)[::-1])[::-1]
    begins = np.clip(waiting, np.concatenate(([-np.inf], agreed[:-1])), agreed)
    pauses = agreed - begins
    gaps = np.searchsorted(agreed, failed["endorsed_s"].to_numpy(dtype=float))
    for gap, in_gap in failed[gaps < len(agreed)].groupby(gaps[gaps < len(agreed)]):
        # The time between the last failure and the next transaction that succeeds is idle.
        end = min(in_gap["end_s"].max(), begins[gap])
        pauses[gap] += max(end - in_gap["endorsed_s"].min(), 0.0)
    pauses = pauses[pauses > 0]
    last = failed[gaps == len(agreed)]
    if last.empty:
        return Pause(float(pauses.max()), False) if len(pauses) else None
    unended = float(last["end_s"].max() - last["endorsed_s"].min())
    if not len(pauses):
        return Pause(unended, True)
    # The end of a run cuts an ordinary wait short, and a single refusal takes no time. Neither is a
    # halt.
    usual = pauses.max() if (last["outcome"] == PENDING).all() else np.median(pauses)
    return Pause(max(unended, float(pauses.max())), bool(unended > usual))
