# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What one run has shown about overload: whether its queues grow, and what was utilized."""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import cached_property
from typing import Iterator

import numpy as np
import pandas as pd

from .._base.frames import extended, groups
from .._store.measures import is_pending
from .._subjects import flows, load, periods
from .._subjects.outcomes import Activity
from .._subjects.tables import Tables
from . import backlog as backlogs
from . import evaluator, summary
from .backlog import FEWEST

SENT = 0.97  # of the rate that was asked for: clients that send less do not keep up


@dataclass(frozen=True)
class Flow:
    """The operations of one kind in a run that have ended or are overdue."""

    name: str
    activity: Activity
    rows: pd.DataFrame  # with `begin` [s], `good`, and `answered`: also a conflict is an answer
    span: tuple[float, float]  # from when to when it was steady [s]

    def growth(self, fatal: float, tail: float) -> float:
        """Return `backlog.latency_growth` of the operations that got an answer."""
        if self.activity.are_sequential:
            return 0.0
        rows = self.rows[self.rows["answered"]]
        begins, latencies = (rows[name].to_numpy(dtype=float) for name in ("begin", "latency_s"))
        return backlogs.latency_growth(begins, latencies, self.span, fatal, tail)


class Outcome:
    """The tables of a single run, as `find` examines them."""

    def __init__(self, tables: Tables, fatal: float = math.inf, tail: float = 0.0):
        """@param fatal, tail as `backlog.latency_growth` has them"""
        self.tables = tables
        self._fatal, self._tail = fatal, tail
        ((self._point, (self._run, *_)),) = tables.runs.items()
        found = dict(self._flows())
        self.flows = list(found.values())
        self.main = [found[flow] for flow in evaluator.of(tables).flows.main if flow in found]

    def _flows(self) -> Iterator[tuple[flows.Flow, Flow]]:
        for kind in self.tables.activities:
            by_group = dict(kind.flows(self.tables.rows(kind)))
            for flow in flows.of(self.tables):
                if flow.activity is not kind or flow.group not in by_group:
                    continue
                operations = flows.operations(self.tables, flow, self._point)
                rows = extended(
                    by_group[flow.group],
                    begin=operations.begins,
                    good=operations.is_good,
                    answered=np.isfinite(operations.latencies) & ~operations.is_pending,
                )
                rows = rows[~operations.is_pending | operations.is_overdue]
                if len(rows):
                    yield flow, Flow(flow.name, kind, rows, self._span(flow))

    def _span(self, flow: flows.Flow) -> tuple[float, float]:
        period = flows.period_of(self.tables, flow, self._point, self._run)
        return period.warm, period.last

    @cached_property
    def uses(self) -> list[load.Use]:
        """What was used in the flow that used it most, the fullest first."""
        return load.of_points(self.tables).get(self._point, [])

    @cached_property
    def summary(self) -> pd.DataFrame:
        """By quantity."""
        return summary.summarise(self.tables).set_index("quantity")

    @cached_property
    def sent(self) -> float:
        """The least share of the rate that was asked for that a round's clients sent."""
        rounds = self.tables.caliper
        rounds = rounds[rounds["Succ"] + rounds["Fail"] >= FEWEST]
        share = (
            (rounds["Send Rate (TPS)"] / rounds["Asked Rate (TPS)"]).min()
            if len(rounds)
            else math.nan
        )
        return 1.0 if math.isnan(share) else min(float(share), 1.0)

    @cached_property
    def growth(self) -> float:
        """Of the flow whose latency rises fastest, or would if its pending messages had arrived."""
        growth = max((flow.growth(self._fatal, self._tail) for flow in self.main), default=0.0)
        return growth or (self.backlog.growth if self.backlog else 0.0)

    @cached_property
    def backlog(self) -> backlogs.Backlog | None:
        """The worst of any group of publishers, if one grows or is old."""
        tables = self.tables
        end = periods.run_ends(tables).get((self._point, self._run), 0.0)
        found = []
        for flow in flows.of(tables):
            table = flow.activity.name
            if table not in ("telemetry", "deliveries") or flow.group == "attacker":
                continue
            rows = tables.rows(flow.activity)
            if flow.group:
                rows = rows[rows["group"] == flow.group]
            if not is_pending(rows).any():
                continue
            # Each entry of `traffic.publishers` has a backlog of its own.
            rows = extended(rows, entry=tables.of_nodes(rows, "key", "publisher"))
            for _, of_entry in groups(rows, "entry"):
                share, warm = tables.shares.get(table, 1.0), self._span(flow)[0]
                found.append(backlogs.of_rows(of_entry, share, end, warm, self._tail))
        return max(filter(None, (*found, *backlogs.without_subscriber(tables))), default=None)

    @property
    def answered(self) -> float:
        """The least share of a flow that got an answer."""
        return min((float(flow.rows["answered"].mean()) for flow in self.main), default=1.0)
