# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the rows of a table tell, each by itself: the quantities of summary.csv, and how things ended.

Since no row needs another, a table is measured piece by piece, however long it is (`whole`).
"""

from __future__ import annotations

from typing import Iterator, Mapping

import pandas as pd

from .._base.frames import groups
from .._base.quantities import Quantity

OK = "ok"  # the outcome of what came to a good end
IN_FLIGHT = "in-flight"  # that of what was still under way at the end; also a transaction's code

ANSWERED = (OK, "mismatch")
ATTACKED = ("accepted", "refused")  # outcomes of attacks, which take no time


def is_pending(rows: pd.DataFrame) -> pd.Series:
    """Whether each is in flight at the end of its run, with nothing blocking its way."""
    is_in_flight = rows["outcome" if "outcome" in rows else "code"] == IN_FLIGHT
    return is_in_flight & (rows["cause"] == "") if "cause" in rows else is_in_flight


def of_ends(rows: pd.DataFrame, name: str, ratio: str) -> Iterator[Quantity]:
    """The latency of what came to a good end, and the share of that. @param name in front of both
    @param ratio what the share is called"""
    for (point,), own in groups(rows, "point"):
        is_good = own["outcome"] == OK
        yield Quantity(point, f"{name}.latency", own["latency_s"].where(is_good), own)
        yield Quantity(point, f"{name}.{ratio}", is_good.astype(float).mask(is_pending(own)), own)


def message_ended(rows: pd.DataFrame) -> pd.Series:
    """When each message arrived [s]; one that failed, when it was sent."""
    return (rows["sent_s"] + rows["latency_s"].fillna(0.0)).mask(is_pending(rows))


def steps(rows: pd.DataFrame, begin: str, ends: Mapping[str, str]) -> dict[str, pd.Series]:
    """The durations [s] of stages that follow each other. @param begin, ends columns of times, the ends by stage"""
    return {stage: rows[end] - rows[start] for (stage, end), start in zip(ends.items(), (begin, *ends.values()))}
