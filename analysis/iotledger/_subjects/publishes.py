# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""publishes.csv: the success ratio and latency of the messages that device programs published."""

from __future__ import annotations

from typing import Iterator, Sequence

import pandas as pd

from .._base import causes
from .._base.described import Cause
from .._base.frames import selected
from .._base.text import human, noun, percent
from .._figures.report_page import Card, Section
from .._store.measures import OK
from . import course, energy, events
from .balance import NO_SUBSCRIBER
from .outcomes import Activity, activities_of
from .subject import Tables

UNFINISHED = "unfinished"  # the outcome of a message that was still under way at the end
# Replaces UNFINISHED if a rate limit has dropped the message, so that no answer will come.
STUCK = "unacknowledged"
STUCK_AFTER = 1.0  # [s] without an answer
DISCARDED = causes.texts_of(Cause.MESSAGE_REFUSED, Cause.RATE_LIMITED)  # in the message balance
ACKS = ".publish"  # after the name of a group whose deliveries are a flow too


class Publishes(Activity):
    """Messages that programmed devices published, without those still pending at the end."""

    name = "publishes"
    chapter = "Devices"
    columns = ("group", "node", "outcome", "start_s", "latency_s", "bytes", "qos")
    nouns = "published messages"
    group = "group"
    prefix = "{}.publish"
    words = ("group", "outcome")
    whom = "node"
    good = "acknowledged"
    bad = "refused or lost"
    succeeded = "were accepted"
    title = "messages of {}, until the broker's acknowledgement (QoS 0: until sent)"
    heading = "Messages of {}"
    note = (
        "Latency is measured from the publish call to the broker's acknowledgement. With QoS 0, it "
        "ends when the message is written to the connection. Messages still pending at the end of "
        "the run are excluded."
    )
    are_messages = True
    work = "message"

    def prepare(self, tables: Tables, rows: pd.DataFrame) -> pd.DataFrame:
        if (rows["outcome"] == UNFINISHED).any():
            rows = _mark_stuck(tables, rows)
        return selected(rows, rows["outcome"] != UNFINISHED)

    def is_stalled(self, rows: pd.DataFrame) -> bool:
        is_stuck = rows["outcome"] == STUCK
        return bool(is_stuck.any() and is_stuck[rows.groupby("node")["start_s"].idxmax()].all())

    def discarded(self, tables: Tables, flow: str, rows: pd.DataFrame) -> float:
        """Return the share of acknowledged messages that the broker discarded.

        It is 0 with subscribers: the deliveries are then the main flow, and lack these messages.
        """
        counts = tables.balance[tables.balance["group"] == flow]
        if not counts["cause"].isin(DISCARDED).any() or (counts["subscriber"] != "").any():
            return 0.0
        good = (rows["outcome"] == OK).sum() / tables.shares.get(self.name, 1.0)
        passed = counts.loc[counts["outcome"] == NO_SUBSCRIBER, "count"].sum()
        return max(float(1 - passed / good), 0.0) if good else 0.0

    def warnings(self, tables: Tables) -> Iterator[str]:
        rows = tables.publishes
        if len(stuck := rows[rows["outcome"] == STUCK]):
            nodes = stuck["node"].unique()
            others = len(nodes) - 1
            more = f" and {others:,} more {noun(others, 'devices')}" if others else ""
            yield (
                f"A publish call of {nodes[0]}{more} never returned, the first at "
                f"{human(stuck['start_s'].min(), 's')}: mqtt.rateLimit dropped the message, and "
                "MQTT 3.1.1 sends no answer then. A program that awaits the call is stuck; use "
                "mqtt.protocolVersion: 5 or node.first."
            )
        for flow, of_flow in self.flows(rows):
            if share := self.discarded(tables, flow, of_flow):
                yield (
                    f"The broker discarded {percent(share)} of the acknowledged messages of {flow} "
                    "without telling the publishers. The throughput excludes them."
                )

    def ended(self, rows: pd.DataFrame) -> pd.Series[float]:
        return rows["start_s"] + rows["latency_s"].fillna(0.0)

    def flow_name(self, tables: Tables, flow: str) -> str:
        has_deliveries = (tables.deliveries["group"] == flow).any()
        return flow + ACKS if has_deliveries else flow

    def counted_by(self, tables: Tables) -> Sequence[str]:
        return ("group", "node") if energy.is_known(tables) else ()

    def work_of(self, tables: Tables, roles: set[str]) -> dict[str, pd.Series]:
        """Each group works for its own messages."""
        return {
            str(group): counts.droplevel("group")
            for group, counts in tables.count(self.name, ["group"]).groupby("group")
            if group in roles
        }

    def energy_notes(self, tables: Tables) -> Iterator[str]:
        if any(activity.work for activity in activities_of(tables) if activity is not self):
            return
        ends = pd.DataFrame(
            {
                "last": tables.whole(self.name).spans["end"],
                "run": tables.resources.groupby(["point", "run"])["time_s"].max(),
            }
        )
        for last, run in ends[ends["last"] < ends["run"] / 2].head(1).itertuples(index=False):
            yield (
                f"The device programs stopped publishing after {human(last, 's')}, but the run "
                f"lasted {human(run, 's')}. The figures include that idle time: to leave it out, "
                "shorten devices.duration or let waiting programs time out."
            )

    def cards(self, tables: Tables) -> Iterator[Card]:
        if len(tables.publishes):
            yield from super().cards(tables)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from super().show(tables, summary)
        if len(tables.publishes):
            yield from course.over_time(tables, self)
            yield from course.show_slowest(tables, self, ["node"])
        yield from events.show_log(tables)


def _mark_stuck(tables: Tables, rows: pd.DataFrame) -> pd.DataFrame:
    """Return the rows, with the outcome STUCK for unfinished messages that a rate limit dropped."""
    drops = tables.events[tables.events["cause_code"] == Cause.PUBLISH_DROPPED]
    if not len(drops):
        return rows
    ends = tables.resources.groupby(["point", "run"])["time_s"].max().rename("end")
    limited = list(zip(drops["point"], drops["run"], drops["peer"]))
    is_limited = pd.MultiIndex.from_frame(rows[["point", "run", "node"]]).isin(limited)
    is_old = rows.join(ends, on=["point", "run"])["end"] - rows["start_s"] > STUCK_AFTER
    is_stuck = (rows["outcome"] == UNFINISHED) & is_old & is_limited
    return rows.assign(outcome=rows["outcome"].astype(str).mask(is_stuck, STUCK).astype("category"))
