# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Peers that stopped committing because of a block, and the failures that followed."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.described import CAUSES
from .._base.text import listed, noun

if TYPE_CHECKING:
    from .subject import Tables

PANICKED = "peer-panicked"
VERBS = {"commits-aborted": "stopped committing", PANICKED: "panicked"}  # by event
MOST_NAMED = 3  # peers


def describe(tables: Tables) -> Iterator[tuple[str, pd.DataFrame]]:
    """Yield a sentence for each cause, about the first run that has it, and all its events."""
    for _, halts in _find(tables).groupby("cause_code", sort=False, observed=True):
        first = halts.iloc[0]
        of_run = halts[(halts["point"] == first["point"]) & (halts["run"] == first["run"])]
        peers = sorted(set(of_run["node"]))
        if len(peers) > MOST_NAMED:
            peers = [f"{len(peers)} peers"]
        yield f"{listed(peers)} {VERBS[first['event']]} at {first['detail']}", halts


def explain(tables: Tables, failed: pd.DataFrame) -> str:
    """Name the halt that preceded most of some failures; empty if none did.

    @param failed rows of transactions.csv, all of one point
    """
    halts = _find(tables)
    if halts.empty:
        return ""
    pairs = failed[["point", "run", "channel", "end_s"]].reset_index(names="transaction")
    pairs = pairs.merge(halts, on=["point", "run"], suffixes=("", "_halted"))
    is_affected = (pairs["event"] == PANICKED) | (
        pairs["channel"].astype(str) == pairs["channel_halted"].astype(str)
    )
    pairs = pairs[is_affected & (pairs["time_s"] <= pairs["end_s"])]
    if 2 * pairs["transaction"].nunique() <= len(failed):
        return ""
    first = pairs.iloc[0]
    count = pairs["node"].nunique()
    peers = f"{count} {noun(count, 'peers')}"
    return f"after {peers} {VERBS[first['event']]}: {CAUSES[first['cause_code']]['text']}"


def _find(tables: Tables) -> pd.DataFrame:
    return tables.events[tables.events["event"].isin(list(VERBS))]
