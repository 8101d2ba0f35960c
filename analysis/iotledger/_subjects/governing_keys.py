# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The key that governs a cause of loss at the node that recorded it."""

from __future__ import annotations

from dataclasses import dataclass

from .._base.described import CAUSES, Cause
from .subject import Tables

DROPPED = "message-dropped"  # the event of a broker


@dataclass(frozen=True)
class GoverningKey:
    """The key for a cause. Its name is empty if there is none."""

    name: str
    unconfigured: str = ""  # the broker that has default limits, as the key does not select it


def find(tables: Tables, point: int, code: str) -> GoverningKey:
    """Return the key of a cause code, or the one that most of a point's drops name instead."""
    if code == Cause.MESSAGE_DROPPED:
        events = tables.events
        is_of_broker = (events["event"] == DROPPED) & (events["peer"] != "")
        drops = events[is_of_broker & (events["point"] == point)]
        counts = drops["count"].astype(float).groupby([drops["cause"], drops["node"]]).sum()
        if counts.any():
            key, broker = counts.idxmax()
            if key:
                return GoverningKey(key, broker)
    return GoverningKey(CAUSES[code]["key"] if code in CAUSES else "")
