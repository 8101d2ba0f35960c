# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a run has shown: its flows of operations, whether their queues grow, and what they used."""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import cached_property
from typing import Iterator, Sequence

import numpy as np
import pandas as pd

from .._store.measures import OK, is_pending
from .._subjects.tables import Tables
from .._subjects import balance, load
from .._subjects.outcomes import Activity
from .._subjects.publishes import ACKS
from . import backlog as backlogs, summary

SETTLING = 0.2  # of a flow's time, in which its queues fill
GROWING = 0.01  # [s/s] by which latency rises if a queue gets 1 % more than it serves
PERCENTILES = (0.1, 0.5, 0.9)  # in which that is looked for: a queue may hold up all operations, or only some
SENT = 0.97  # of the rate that was asked for: clients that send less do not keep up
ERRORS = 4  # standard errors of the first quarter's mean, by which a rise has to exceed chance
OVERDUE = 1.0  # [s] in flight, before which a flow of which nothing has arrived is not held against a trial
FEWEST = 40  # operations that show a trend


@dataclass(frozen=True)
class Flow:
    """Operations of one kind: the messages of telemetry, or the transactions of a round."""

    name: str
    activity: Activity
    rows: pd.DataFrame  # with `begin` [s], `good`, and `answered`: also a conflict is an answer
    share: float  # of all its rows that these are
    ages: pd.Series[float]  # [s] for which each of its messages has been in flight at the end

    @property
    def end(self) -> float:
        """When its work ended [s]. Waiting for what gets no answer is no work."""
        return float((self.rows["begin"] + self.rows["latency_s"].where(self.rows["answered"]).fillna(0.0)).max())

    @property
    def span(self) -> tuple[float, float]:
        """From when to when it was steady [s]."""
        first, last = self.rows["begin"].min(), self.rows["begin"].max()
        if self.activity.are_sequential or first == last:  # none is still settling
            return first, self.end
        return first + SETTLING * (last - first), last

    def growth(self, fatal: float, tail: float) -> float:
        """By how much latency rises in a second [s/s], if it does so from quarter to quarter; else 0.

        @param fatal, tail as `Outcome` has them
        """
        begin, end = self.span
        rows = self.rows[self.rows["answered"] & (self.rows["begin"] >= begin)]
        if self.activity.are_sequential or len(rows) < FEWEST or end <= begin:
            return 0.0
        quarters = rows["latency_s"].groupby(np.minimum((4 * (rows["begin"] - begin) / (end - begin)) // 1, 3))
        slopes, chance = [0.0], ERRORS * quarters.sem().iloc[0]
        for share in (*PERCENTILES, 1 - tail):
            steps = quarters.quantile(share).to_numpy()
            rises = np.diff(steps)  # a queue that only settles rises less and less
            if (len(steps) == 4 and (rises > 0).all() and rises[2] > rises[0] / 3
                    and steps[3] - steps[0] > max(0.1 * steps[0], chance)):
                slope = (steps[3] - steps[0]) / (0.75 * (end - begin))
                is_straight = rises.min() > rises.max() / 3  # chance seldom draws a line
                if (share in PERCENTILES and slope >= GROWING) or (is_straight and slope >= fatal):
                    slopes.append(slope)
        return float(max(slopes))

    @property
    def throughput(self) -> float:
        """How many came to a good end in a second of its steady time."""
        begin, end = self.span
        ends = (self.rows["begin"] + self.rows["latency_s"])[self.rows["good"]]
        if end <= begin or ends.empty:
            return 0.0
        shift = ends.min() - self.rows["begin"].min()  # until the first has ended, none can
        return float(ends.between(begin + shift, end + shift).sum() / (end - begin) / self.share)


def _without_pending(rows: pd.DataFrame) -> pd.DataFrame:
    """Leaves out messages in flight that may yet arrive as fast as others have. Older ones count as unanswered."""
    end = (rows["sent_s"] + rows["latency_s"].fillna(0.0)).max()
    return rows[~(is_pending(rows) & (end - rows["sent_s"] <= rows["latency_s"].max()))]


class Outcome:
    """The tables of one run, as a condition reads them."""

    def __init__(self, tables: Tables, fatal: float = math.inf, tail: float = 0.0, publishers: Sequence[int] = ()):
        """@param fatal growth of latency [s/s] that counts although it is below GROWING, as this run was shortened
        @param tail share of the slowest operations that the condition leaves out
        @param publishers how many each entry of `traffic.publishers` has
        """
        self.tables = tables
        self._publishers = publishers
        self._fatal, self._tail = fatal, tail
        self.flows = list(self._flows())
        meant = [flow for flow in self.flows if flow.name not in flow.activity.preparing]
        self.main = [flow for flow in meant if not flow.name.endswith(ACKS)] if meant else self.flows
        self.main = [flow for flow in self.main if not self._has_just_begun(flow)] or self.main

    def _has_just_begun(self, flow: Flow) -> bool:
        """Whether all its messages are in flight at the end, and none of them is overdue."""
        if not is_pending(flow.rows).all():
            return False
        end = np.nanmax([self.tables.resources["time_s"].max(), *(own.end for own in self.flows)])
        return bool(end - flow.rows["begin"].min() <= OVERDUE)

    def _flows(self) -> Iterator[Flow]:
        for kind in self.tables.activities:
            rows = self.tables.rows(kind)
            if not len(rows):
                continue
            pending = rows[is_pending(rows)]
            ages = np.fmax(self.tables.resources["time_s"].max(), rows[kind.begin].max()) - pending[kind.begin]
            rows = _without_pending(rows) if "cause" in rows else kind.counted(rows)
            rows = rows.assign(begin=rows[kind.begin], good=kind.is_good(rows), answered=kind.is_answered(rows))
            for name, own in kind.flows(rows):
                own_ages = ages[pending[kind.group] == name] if kind.group else ages
                yield Flow(kind.flow_name(self.tables, name), kind, own, self.tables.shares.get(kind.name, 1.0),
                           own_ages)

    def losses(self, flows: list[Flow], subject: str) -> list[float]:
        """The share that failed of each flow. Of MQTT messages it is the message balance's.

        A group for which that has no figure counts as lost if its messages are overdue, or if nothing else is known.

        @param subject of a clause, in lower case; empty: also of the messages of all other groups but attackers
        """
        every = balance.losses(self.tables)
        groups = {group: loss for group, loss in every.items() if not math.isnan(loss)}
        asked = [group for group in every if (group.lower() == subject if subject else group != "attacker")]
        found = {group: groups[group] for group in asked if group in groups}
        for flow in flows:
            group = flow.activity.balance_group(flow.name)
            found[group or f"{flow.activity.name}.{flow.name}"] = groups.get(group, float((~flow.rows["good"]).mean()))
        return list(found.values()) or [1.0 for _ in asked]

    @cached_property
    def uses(self) -> list[load.Use]:
        """What was used in the flow that used it most, the fullest first."""
        rows = self.tables.load
        found: dict[tuple[str, str], load.Use] = {}
        spans = [flow.span for flow in self.main if flow.span[1] > flow.span[0]] or [(0.0, rows["time_s"].max())]
        idle = max(*(end for _, end in spans), *(flow.end for flow in self.flows), 0.0)
        for begin, end in spans:
            span = pd.DataFrame({"begin": [begin], "end": [end], "idle": [idle]}, [rows["run"].max()])
            for use in load.uses(rows, span) if end > begin else ():
                known = found.setdefault((use.kind, use.role), use)
                found[use.kind, use.role] = max(known, use, key=lambda own: (own.busy, own.wait))
        return sorted(found.values(), key=lambda use: -use.busy)

    def _by_entry(self, rows: pd.DataFrame) -> list[pd.DataFrame]:
        """Messages by entry of `traffic.publishers`, whose nodes are numbered in that order."""
        if len(self._publishers) < 2 or rows.empty:
            return [rows]
        places = np.repeat(np.arange(len(self._publishers)), self._publishers)
        entries = {f"publisher{number}": place for number, place in enumerate(places, 1)}
        return [own for _, own in rows.groupby(rows["publisher"].map(entries))]

    @cached_property
    def entry_losses(self) -> list[float]:
        """The share that failed of each entry of `traffic.publishers`, if there are several: the balance pools them."""
        if len(self._publishers) < 2:
            return []
        entries = [*self._by_entry(self.tables.telemetry), *self._by_entry(self.tables.deliveries)]
        ends = [rows.loc[~is_pending(rows), "outcome"] for rows in entries]
        return [float((own != OK).mean()) for own in ends if len(own)]

    @cached_property
    def summary(self) -> pd.DataFrame:
        """By quantity."""
        return summary.summarise(self.tables).set_index("quantity")

    def slowest(self, flow: Flow) -> float:
        """The maximum latency of all successes of a flow [s], also if only a part of its rows was kept."""
        name = flow.rows[flow.activity.group].iloc[0] if flow.activity.group else ""
        return float(self.summary["max"].get(f"{flow.activity.prefix.format(name)}.latency", 0.0))

    @cached_property
    def sent(self) -> float:
        """The least share of the rate that was asked for that a round's clients sent."""
        rounds = self.tables.caliper
        rounds = rounds[rounds["Succ"] + rounds["Fail"] >= FEWEST]
        share = (rounds["Send Rate (TPS)"] / rounds["Asked Rate (TPS)"]).min() if len(rounds) else math.nan
        return 1.0 if math.isnan(share) else min(float(share), 1.0)

    @cached_property
    def growth(self) -> float:
        """Of the flow whose latency rises fastest, or would if its messages in flight had arrived."""
        growth = max((flow.growth(self._fatal, self._tail) for flow in self.main), default=0.0)
        return growth or (self.backlog.growth if self.backlog else 0.0)

    @cached_property
    def backlog(self) -> backlogs.Backlog | None:
        """The worst of any group of publishers, if one grows or is old."""
        tables = self.tables
        groups = [*(("telemetry", rows) for rows in self._by_entry(tables.telemetry)),
                  *(("deliveries", rows) for name, rows in tables.deliveries.groupby("group") if name != "attacker")]
        found = [backlogs.of_rows(rows, tables.shares.get(table, 1.0), tables.resources["time_s"].max(), SETTLING,
                                  self._tail) for table, rows in groups]
        return max(filter(None, (*found, *backlogs.without_subscriber(tables))), default=None)

    @property
    def answered(self) -> float:
        """The least share of a flow that got an answer."""
        return min((float(flow.rows["answered"].mean()) for flow in self.main), default=1.0)
