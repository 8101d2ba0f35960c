# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""When the flows of all runs were under steady load: without their warm-up, and without the pauses
between them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from .._base.frames import condensed
from .._store.measures import is_pending
from .outcomes import Activity
from .publishes import ACKS

if TYPE_CHECKING:
    from .tables import Tables

SETTLING = 0.2  # of a flow's time, in which its queues fill
OVERDUE = (
    1.0  # [s] in flight, before which a flow of which nothing has arrived is not held against a run
)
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
    """A row for each `point`, `run` and main `flow`: its steady time from `begin` to `end`, and
    `idle`, when all work of the run had ended [s]. A run without such a time has one row for all of
    its samples.
    """
    whole = (
        tables.load.groupby(RUN, as_index=False)
        .agg(end=("time_s", "max"))
        .assign(flow="", begin=0.0)
    )
    whole["idle"] = whole["end"]
    told = [_of_table(tables, kind) for kind in tables.activities if len(tables.rows(kind))]
    if not (told := [own for own in told if len(own)]):
        return whole
    flows = pd.concat(told, ignore_index=True)
    flows["idle"] = (
        flows.assign(idle=flows[["end", "done"]].max(axis=1)).groupby(RUN)["idle"].transform("max")
    )
    if flows["is_pending"].any():
        last = tables.resources.groupby(RUN)["time_s"].max().rename("stopped")
        stopped = flows.join(last, on=RUN)[["stopped", "idle"]].max(axis=1)
        flows["rank"] += flows["is_pending"] & (stopped - flows["first"] <= OVERDUE)
    flows = flows[
        (flows["rank"] == flows.groupby(RUN)["rank"].transform("min"))
        & (flows["end"] > flows["begin"])
    ]
    lacking = whole[
        ~pd.MultiIndex.from_frame(whole[RUN]).isin(list(zip(flows["point"], flows["run"])))
    ]
    return pd.concat(
        [own[whole.columns] for own in (flows, lacking) if len(own)] or [whole], ignore_index=True
    )


def _of_table(tables: Tables, kind: Activity) -> pd.DataFrame:
    """The flows of one table. Of a run's flows, those of the lowest `rank` are the main ones."""
    rows = judged(kind, tables.rows(kind))
    done = rows[kind.begin] + rows["latency_s"].where(kind.is_answered(rows)).fillna(
        0.0
    )  # a vain wait is no work
    keys = {"point": rows["point"], "run": rows["run"]} | (
        {"flow": rows[kind.group]} if kind.group else {}
    )
    flows = condensed(
        keys,
        first=(np.fmin, rows[kind.begin]),
        last=(np.fmax, rows[kind.begin]),
        done=(np.fmax, done),
        is_pending=(np.logical_and, is_pending(rows)),
    )
    flows = (
        (flows if kind.group else flows.assign(flow=""))
        .groupby([*RUN, "flow"], as_index=False)
        .agg({"first": "min", "last": "max", "done": "max", "is_pending": "all"})
    )
    names = {flow: kind.flow_name(tables, flow) for flow in flows["flow"].unique()}
    settles = (flows["first"] < flows["last"]) & (not kind.are_sequential)
    return flows.assign(
        begin=flows["first"] + SETTLING * (flows["last"] - flows["first"]) * settles,
        end=flows["last"].where(settles, flows["done"]),
        flow=[f"{kind.name} {flow}" for flow in flows["flow"]],
        rank=[
            2 * (names[flow] in kind.preparing or names[flow].endswith(ACKS))
            for flow in flows["flow"]
        ],
    )
