# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a run has shown: its flows of operations, whether their queues grow, and what they used."""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import cached_property
from typing import Iterator

import numpy as np
import pandas as pd

from .._base.frames import extended, groups
from .._store.measures import IN_FLIGHT, OK, is_pending
from .._subjects import balance, load, subject
from .._subjects.outcomes import Activity
from .._subjects.publishes import ACKS
from .._subjects.steady import OVERDUE, SETTLING, judged
from .._subjects.subject import once
from .._subjects.tables import Tables
from . import backlog as backlogs
from . import summary

PUBLISHERS = "traffic.publishers"
GROWING = 0.01  # [s/s] by which latency rises if a queue gets 1 % more than it serves
PERCENTILES = (
    0.1,
    0.5,
    0.9,
)  # in which that is looked for: a queue may hold up all operations, or only some
SENT = 0.97  # of the rate that was asked for: clients that send less do not keep up
ERRORS = 4  # standard errors of the first quarter's mean, by which a rise has to exceed chance
FEWEST = 40  # operations that show a trend


@dataclass(frozen=True)
class Flow:
    """Operations of one kind: the messages of telemetry, or the transactions of a round."""

    name: str
    activity: Activity
    rows: pd.DataFrame  # with `begin` [s], `good`, and `answered`: also a conflict is an answer
    share: float  # of all its rows that these are
    ages: pd.Series[float]  # [s] for which each of its messages has been in flight at the end
    stalled_until: float = 0.0  # [s] the end of the run, if all its senders were stuck by then
    discarded: float = 0.0  # share of the good rows that only seemed so to their senders

    @property
    def end(self) -> float:
        """When its work ended [s]. Waiting for what gets no answer is no work."""
        return float(
            (
                self.rows["begin"] + self.rows["latency_s"].where(self.rows["answered"]).fillna(0.0)
            ).max()
        )

    @cached_property
    def span(self) -> tuple[float, float]:
        """From when to when it was steady [s]."""
        first, last = self.rows["begin"].min(), max(self.rows["begin"].max(), self.stalled_until)
        if self.activity.are_sequential or first == last:  # none is still settling
            return first, self.end
        return first + SETTLING * (last - first), last

    def growth(self, fatal: float, tail: float) -> float:
        """By how much latency rises in a second [s/s], if it does so from quarter to quarter; else
        0.

        @param fatal, tail as `Outcome` has them
        """
        begin, end = self.span
        rows = self.rows.loc[
            self.rows["answered"] & (self.rows["begin"] >= begin), ["begin", "latency_s"]
        ]
        if self.activity.are_sequential or len(rows) < FEWEST or end <= begin:
            return 0.0
        quarters = rows["latency_s"].groupby(
            np.minimum((4 * (rows["begin"] - begin) / (end - begin)) // 1, 3)
        )
        slopes, chance = [0.0], ERRORS * quarters.sem().iloc[0]
        for share in (*PERCENTILES, 1 - tail):
            steps = quarters.quantile(share).to_numpy()
            rises = np.diff(steps)  # a queue that only settles rises less and less
            if (
                len(steps) == 4
                and (rises > 0).all()
                and rises[2] > rises[0] / 3
                and steps[3] - steps[0] > max(0.1 * steps[0], chance)
            ):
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
        return float(
            ends.between(begin + shift, end + shift).sum() / (end - begin) / self.share
        ) * (1 - self.discarded)


def count_by_publisher(tables: Tables, name: str) -> pd.DataFrame:
    """Of all messages in a table that arrived or failed: `count` and `bad` by `point`, `run` and
    `publisher`.
    """
    return pd.concat(
        map(_by_publisher, tables.pieces(name, ["publisher", "outcome", "cause"])),
        ignore_index=True,
    )


def _by_publisher(rows: pd.DataFrame) -> pd.DataFrame:
    rows = rows[~is_pending(rows)]
    return (
        rows.assign(count=1, bad=rows["outcome"] != OK)
        .groupby(["point", "run", "publisher"], as_index=False)[["count", "bad"]]
        .sum()
    )


@once
def _count_entries(tables: subject.Tables) -> dict[int, int]:
    """Return the number of entries of `traffic.publishers` at each point."""
    nodes = tables.nodes[tables.nodes["key"].str.startswith(PUBLISHERS)]
    return dict(nodes.groupby("point")["key"].nunique())


class Outcome:
    """The tables of one run, as a condition reads them."""

    def __init__(
        self,
        tables: Tables,
        fatal: float = math.inf,
        tail: float = 0.0,
        whole: Tables | None = None,
    ):
        """@param fatal growth of latency [s/s] that counts although it is below GROWING, as this
        run was shortened
        @param tail share of the slowest operations that the condition leaves out
        @param whole the tables of all runs, if `tables` is one run's part of them
        """
        self.tables = tables
        self._whole = whole or tables
        self._fatal, self._tail = fatal, tail
        self.flows = list(self._flows())
        meant = [flow for flow in self.flows if flow.name not in flow.activity.preparing]
        self.main = (
            [flow for flow in meant if not flow.name.endswith(ACKS)] if meant else self.flows
        )
        self.main = [flow for flow in self.main if not self._has_just_begun(flow)] or self.main

    def _has_just_begun(self, flow: Flow) -> bool:
        """Whether all its messages are in flight at the end, and none of them is overdue."""
        if not is_pending(flow.rows).all():
            return False
        end = np.nanmax(
            [self.tables.resources["time_s"].max(), *(other.end for other in self.flows)]
        )
        return bool(end - flow.rows["begin"].min() <= OVERDUE)

    def _flows(self) -> Iterator[Flow]:
        for kind in self.tables.activities:
            rows = self.tables.rows(kind)
            if not len(rows):
                continue
            waits = is_pending(rows)
            pending = pd.DataFrame(
                {name: rows[name][waits] for name in (kind.begin, kind.group) if name}
            )
            ages = (
                np.fmax(self.tables.resources["time_s"].max(), rows[kind.begin].max())
                - pending[kind.begin]
            )
            rows = judged(kind, rows)
            rows = extended(
                rows,
                begin=rows[kind.begin],
                good=kind.is_good(rows),
                answered=kind.is_answered(rows),
            )
            for name, flow_rows in kind.flows(rows):
                flow_ages = ages[pending[kind.group] == name] if kind.group else ages
                yield Flow(
                    kind.flow_name(self.tables, name),
                    kind,
                    flow_rows,
                    self.tables.shares.get(kind.name, 1.0),
                    flow_ages,
                    self.tables.resources["time_s"].max() if kind.is_stalled(flow_rows) else 0.0,
                    kind.discarded(self.tables, name, flow_rows),
                )

    def losses(self, flows: list[Flow], subject: str) -> list[float]:
        """The share that failed of each flow. Of MQTT messages it is the message balance's.

        A group for which that has no figure counts as lost if its messages are overdue, or if
        nothing else is known.

        @param subject of a clause, in lower case; empty: also of the messages of all other groups
            but attackers
        """
        every = balance.losses(self.tables)
        known = {group: loss for group, loss in every.items() if not math.isnan(loss)}
        asked = [
            group
            for group in every
            if (group.lower() == subject if subject else group != "attacker")
        ]
        found = {group: known[group] for group in asked if group in known}
        shares = {(flow.activity, flow.name): float((~flow.rows["good"]).mean()) for flow in flows}
        for kind in self.tables.activities:
            if kind.name not in self.tables.shares:
                continue
            drawn = {flow.name for flow in self.flows if flow.activity is kind}
            for group, ends in kind.flows(kind.counted(self._ends(kind))):
                name = kind.flow_name(self.tables, group)
                is_meant = (
                    subject in (name.lower(), kind.name)
                    if subject
                    else name not in kind.preparing and not name.endswith(ACKS)
                )
                if (kind, name) in shares or (
                    is_meant and name not in drawn
                ):  # a sample may lack a rare flow
                    ends = ends[ends["outcome"] != IN_FLIGHT] if kind.are_messages else ends
                    shares[kind, name] = (
                        float(ends.loc[~ends["is_good"], "count"].sum() / ends["count"].sum())
                        if len(ends)
                        else 1.0
                    )
        for (kind, name), share in shares.items():
            group = kind.balance_group(name)
            found[group or f"{kind.name}.{name}"] = known.get(group, share)
        return list(found.values()) or [1.0 for _ in asked]

    def _ends(self, kind: Activity) -> pd.DataFrame:
        """How all rows of a sampled table ended, as `Whole` has it."""
        return self.tables.whole(kind.name).ends

    def _counts(self, name: str) -> pd.DataFrame:
        """`count_by_publisher` of a sampled table."""
        return count_by_publisher(self.tables, name)

    @cached_property
    def uses(self) -> list[load.Use]:
        """What was used in the flow that used it most, the fullest first."""
        return next(iter(load.of_points(self.tables).values()), [])

    @property
    def _has_several_entries(self) -> bool:
        """Whether `traffic.publishers` has more than one entry."""
        if "telemetry" not in self.tables:
            return False
        return _count_entries(self._whole).get(self.tables.points[0].number, 0) > 1

    def _by_entry(self, rows: pd.DataFrame) -> dict[str, pd.DataFrame]:
        """Return messages by the entry of `traffic.publishers` that has their publisher."""
        if rows.empty or not self._has_several_entries:
            return {"": rows}
        keys = self._whole.of_nodes(rows, "key", "publisher")
        return dict(iter(rows.groupby(keys.to_numpy())))

    @cached_property
    def entry_losses(self) -> dict[str, float]:
        """The share that failed of each entry of `traffic.publishers`, if there are several: the
        balance pools them.
        """
        if not self._has_several_entries:
            return {}
        tables = {"telemetry": self.tables.telemetry, "deliveries": self.tables.deliveries}
        counts = [
            self._counts(name) if name in self.tables.shares else _by_publisher(rows)
            for name, rows in tables.items()
            if name in self.tables
        ]
        found: dict[str, float] = {}
        for rows in counts:
            for entry, entry_rows in self._by_entry(rows).items():
                if entry.startswith(PUBLISHERS):
                    loss = float(entry_rows["bad"].sum() / entry_rows["count"].sum())
                    found[entry] = max(found.get(entry, 0.0), loss)
        return found

    @cached_property
    def summary(self) -> pd.DataFrame:
        """By quantity."""
        return summary.summarise(self.tables).set_index("quantity")

    def slowest(self, flow: Flow) -> float:
        """The maximum latency of all successes of a flow [s], also if only a part of its rows was
        kept.
        """
        name = flow.rows[flow.activity.group].iloc[0] if flow.activity.group else ""
        return float(self.summary["max"].get(f"{flow.activity.prefix.format(name)}.latency", 0.0))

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
        senders = [
            *(("telemetry", rows) for rows in self._by_entry(tables.telemetry).values()),
            *(
                ("deliveries", rows)
                for (name,), rows in groups(tables.deliveries, "group")
                if name != "attacker"
            ),
        ]
        found = [
            backlogs.of_rows(
                rows,
                tables.shares.get(table, 1.0),
                tables.resources["time_s"].max(),
                SETTLING,
                self._tail,
            )
            for table, rows in senders
        ]
        return max(filter(None, (*found, *backlogs.without_subscriber(tables))), default=None)

    @property
    def answered(self) -> float:
        """The least share of a flow that got an answer."""
        return min((float(flow.rows["answered"].mean()) for flow in self.main), default=1.0)
