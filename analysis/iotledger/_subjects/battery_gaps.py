# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Batteries whose measurement lacks their node's work: it was down, or its program sent nothing."""

from __future__ import annotations

import math
from typing import TYPE_CHECKING

import pandas as pd

from .publishes import Publishes

if TYPE_CHECKING:
    from .tables import Tables

NODE = ["point", "run", "node"]
OUTAGES = ("crash", "stop", "restart", "freeze", "freeze-ended")  # events that begin and end them


def downtimes(tables: Tables, batteries: pd.DataFrame) -> pd.Series[float]:
    """For how long each battery's node did not run during its measurement [s]; of several nodes,
    the longest.
    """
    times = pd.Series(0.0, batteries.index)
    events = tables.all_events[tables.all_events["event"].isin(OUTAGES)]
    if batteries.empty or events.empty:
        return times
    for _, own in events.merge(_nodes(tables, batteries), on=NODE).groupby([*NODE, "battery"]):
        ends = own["time_s"].shift(-1, fill_value=math.inf)
        # A crash ends a freeze, and the two events have the same time.
        has_exited = own["event"].map({"crash": 1.0, "stop": 1.0, "restart": 0.0}).ffill() == 1
        spans = (ends.clip(upper=own["end"]) - own["time_s"].clip(lower=own["begin"])).clip(lower=0)
        battery = own["battery"].iloc[0]
        times[battery] = max(times[battery], spans[has_exited | (own["event"] == "freeze")].sum())
    return times


def are_silent(tables: Tables, batteries: pd.DataFrame) -> pd.Series[bool]:
    """For the batteries of programs: whether all devices of the host published only outside the
    measurement, or slept through it. Devices that never publish may have other work, such as
    receiving.
    """
    rows = batteries[batteries["pattern"] == "program"]
    if rows.empty or Publishes.name not in tables:
        return pd.Series(False, rows.index)
    nodes, ever, within = _nodes(tables, rows), set(), set()
    for piece in tables.pieces(Publishes.name, ["node"], ["start_s"]):
        sent = piece.merge(nodes, on=NODE)
        ever.update(sent["battery"].unique())
        within.update(
            sent.loc[sent["start_s"].between(sent["begin"], sent["end"]), "battery"].unique()
        )
    hosts = rows.assign(
        ever=rows.index.isin(ever),
        within=rows.index.isin(within),
        awake=rows["sleep_w"].isna() | (rows["radio_w"] != 0),
    ).groupby(["point", "run", "host"])
    has = hosts[["ever", "within", "awake"]].transform("any").astype(bool)
    return ~has["within"] & (has["ever"] | ~has["awake"])


def _nodes(tables: Tables, batteries: pd.DataFrame) -> pd.DataFrame:
    """A row for each node on a `battery` (its index), with the `begin` and `end` of the measurement
    [s].
    """
    keys = ["point", "run", "host"]
    machines = pd.concat(
        rows.drop_duplicates() for rows in tables.pieces("resources", ["host", "node"])
    )
    spans = batteries.assign(
        battery=batteries.index,
        host=batteries["node"],
        begin=batteries["begin_s"],
        end=batteries["begin_s"] + batteries["measured_s"],
    )
    return spans[[*keys, "battery", "begin", "end"]].merge(machines.drop_duplicates(), on=keys)
