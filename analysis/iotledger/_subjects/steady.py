# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""When the flows of all runs were under steady load: without warm-up and pauses between them."""

from __future__ import annotations

import numpy as np
import pandas as pd

from .._base.frames import condensed
from .._store.measures import is_pending
from .outcomes import Activity, activities_of
from .publishes import ACKS
from .subject import Tables

SETTLING = 0.2  # of a flow's time, in which its queues fill
# [s] in flight, before which a flow of which nothing has arrived is not held against a run
OVERDUE = 1.0
MOST_FLOWS = 20  # that are examined one by one, even if they overlap in time
RUN = ["point", "run"]


def judged(kind: Activity, rows: pd.DataFrame) -> pd.DataFrame:
    """The rows that succeeded or failed.

    Messages in flight that may yet arrive as fast as others of their run have are left out. Older
    ones are unanswered.
    """
    if "cause" not in rows:
        return kind.counted(rows)
    if not (pending := is_pending(rows)).any():
        return rows
    most = (
        rows[[*RUN, "latency_s"]]
        .assign(end=rows["sent_s"] + rows["latency_s"].fillna(0.0))
        .groupby(RUN)
        .transform("max")
    )
    return rows[~(pending & (most["end"] - rows["sent_s"] <= most["latency_s"]))]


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
    if flows["is_pending"].any():
        last = tables.resources.groupby(RUN)["time_s"].max().rename("stopped")
        stopped = flows.join(last, on=RUN)[["stopped", "idle"]].max(axis=1)
        flows["rank"] += flows["is_pending"] & (stopped - flows["first"] <= OVERDUE)
    is_main = flows["rank"] == flows.groupby(RUN)["rank"].transform("min")
    flows = flows[is_main & (flows["end"] > flows["begin"])]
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
    """The flows of one table. Of a run's flows, those of the lowest `rank` are the main ones."""
    rows = judged(kind, tables.rows(kind))
    # Waiting in vain is not work.
    done = rows[kind.begin] + rows["latency_s"].where(kind.is_answered(rows)).fillna(0.0)
    keys = {"point": rows["point"], "run": rows["run"]}
    if kind.group:
        keys["flow"] = rows[kind.group]
    flows = condensed(
        keys,
        first=(np.fmin, rows[kind.begin]),
        last=(np.fmax, rows[kind.begin]),
        done=(np.fmax, done),
        is_pending=(np.logical_and, is_pending(rows)),
    )
    if not kind.group:
        flows = flows.assign(flow="")
    totals = {"first": "min", "last": "max", "done": "max", "is_pending": "all"}
    flows = flows.groupby([*RUN, "flow"], as_index=False).agg(totals)
    names = {flow: kind.flow_name(tables, flow) for flow in flows["flow"].unique()}
    minor = {flow for flow, name in names.items() if name in kind.preparing or name.endswith(ACKS)}
    settles = (flows["first"] < flows["last"]) & (not kind.are_sequential)
    warm_up = SETTLING * (flows["last"] - flows["first"])
    return flows.assign(
        begin=flows["first"] + warm_up.where(settles, 0.0),
        end=flows["last"].where(settles, flows["done"]),
        flow=[f"{kind.name} {flow}" for flow in flows["flow"]],
        rank=[2 if flow in minor else 0 for flow in flows["flow"]],
    )
