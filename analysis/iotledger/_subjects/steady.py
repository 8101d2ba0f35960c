# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""When the flows of all runs were under steady load: without warm-up and pauses between them."""

from __future__ import annotations

import pandas as pd

from . import flows as all_flows
from .outcomes import Activity, activities_of
from .periods import RUN
from .subject import Tables

MOST_FLOWS = 20  # that are examined one by one, even if they overlap in time


def spans(tables: Tables) -> pd.DataFrame:
    """Return the steady time of each `point`, `run` and main `flow`, from `begin` to `end` [s].

    `idle` is when all work of the run had ended [s]. A run without a steady time has one row for
    all of its samples.
    """
    whole = (
        tables.load.groupby(RUN, as_index=False)
        .agg(end=("time_s", "max"))
        .assign(flow="", begin=0.0)
    )
    whole["idle"] = whole["end"]
    parts = [_of_table(tables, kind) for kind in activities_of(tables) if len(tables.rows(kind))]
    parts = [part for part in parts if len(part)]
    if not parts:
        return whole
    flows = pd.concat(parts, ignore_index=True)
    flows["idle"] = flows[["end", "done"]].max(axis=1)
    flows["idle"] = flows.groupby(RUN)["idle"].transform("max")
    flows = flows[flows["end"] > flows["begin"]]
    flows = flows[flows["is_preparing"] == flows.groupby(RUN)["is_preparing"].transform("min")]
    if flows["flow"].nunique() > MOST_FLOWS:
        flows = _join_overlapping(flows)
    steady_runs = list(zip(flows["point"], flows["run"]))
    lacking = whole[~pd.MultiIndex.from_frame(whole[RUN]).isin(steady_runs)]
    parts = [part[whole.columns] for part in (flows, lacking) if len(part)]
    return pd.concat(parts or [whole], ignore_index=True)


def _join_overlapping(flows: pd.DataFrame) -> pd.DataFrame:
    """Return one span for each set of a run's flows that overlap in time.

    Each group of devices is both a flow and a role, so examining each role during each flow would
    take time in proportion to the square of the groups.
    """
    flows = flows.sort_values([*RUN, "begin"])
    flows = flows.assign(latest_end=flows.groupby(RUN)["end"].cummax())
    overlaps = flows["begin"] < flows.groupby(RUN)["latest_end"].shift()
    flows = flows.assign(is_new=~overlaps)
    flows["flow"] = flows.groupby(RUN)["is_new"].cumsum().astype(str)
    totals = {"begin": "min", "end": "max", "idle": "max"}
    return flows.groupby([*RUN, "flow"], as_index=False).agg(totals)


def _of_table(tables: Tables, kind: Activity) -> pd.DataFrame:
    """Return the flows of one table. Those that are sent at once last until they are done."""
    flows = {flow.group: flow for flow in all_flows.of(tables) if flow.activity is kind}
    rows = kind.periods(tables)
    rows = rows[rows["flow"].isin(list(flows))]
    is_load = [not kind.is_sequential(tables, *flow) for flow in zip(rows["point"], rows["flow"])]
    is_sending = (rows["warm"] < rows["last"]) & pd.Series(is_load, rows.index, dtype=bool)
    return rows.assign(
        begin=rows["warm"].where(is_sending, rows["first"]),
        end=rows["last"].where(is_sending, rows[["last", "done"]].max(axis=1)),
        is_preparing=[flows[group].is_preparing for group in rows["flow"]],
        flow=[f"{kind.name} {group}" for group in rows["flow"]],
    )
