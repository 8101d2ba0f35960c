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
from . import course, energy, events, periods
from .balance import NO_SUBSCRIBER
from .outcomes import Activity, activities_of
from .subject import Tables, once

UNFINISHED = "unfinished"  # the outcome of a message that was still under way at the end
# Replaces UNFINISHED if a rate limit has dropped the message, so that no answer will come.
STUCK = "unacknowledged"
STUCK_AFTER = 1.0  # [s] without an answer
DISCARDED = causes.texts_of(  # in the message balance
    Cause.MESSAGE_REFUSED, Cause.RATE_LIMITED, Cause.PAYLOAD_TOO_LARGE, Cause.INBOUND_WINDOW_FULL
)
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

    def periods(self, tables: Tables) -> pd.DataFrame:
        """Return the periods, without the successes that only seemed so to their senders.

        A flow whose senders all wait for an answer that never comes lasts until the end of the run.
        """
        rows = super().periods(tables)
        keys = list(zip(rows["point"], rows["run"], rows["flow"]))
        passed = _count_passed(tables)
        stalled = _find_stalled(tables)
        if not passed and not stalled:
            return rows
        ends = pd.Series([stalled.get(key, 0.0) for key in keys], rows.index, dtype=float)
        return rows.assign(
            successes=[
                min(passed.get(key, successes), successes)
                for key, successes in zip(keys, rows["successes"])
            ],
            last=rows["last"].clip(lower=ends),
            length=rows["length"].clip(lower=ends - rows["first"]),
        )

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
        acknowledged = super().periods(tables).groupby("flow")["successes"].sum()
        passed = self.periods(tables).groupby("flow")["successes"].sum()
        for flow in acknowledged.index[passed < acknowledged]:
            yield (
                f"The broker discarded {percent(1 - passed[flow] / acknowledged[flow])} of the "
                f"acknowledged messages of {flow} without telling the publishers. The throughput "
                "excludes them."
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


@once
def _count_passed(tables: Tables) -> dict[tuple[int, int, str], int]:
    """Return how many messages the broker took, by point, run and group, if it discarded any.

    Groups with subscribers are left out: their deliveries are the main flow, and lack the rest.
    """
    rows = tables.balance
    if not rows["cause"].isin(DISCARDED).any():
        return {}
    return {
        key: int(counts.loc[counts["outcome"] == NO_SUBSCRIBER, "count"].sum())
        for key, counts in rows.groupby(["point", "run", "group"])
        if counts["cause"].isin(DISCARDED).any() and (counts["subscriber"] == "").all()
    }


@once
def _find_stalled(tables: Tables) -> dict[tuple[int, int, str], float]:
    """Return the run's end [s] by point, run and group, if each sender's last message is stuck."""
    rows = tables.publishes
    if not (rows["outcome"] == STUCK).any():
        return {}
    last = rows.loc[rows.groupby(["point", "run", "node"])["start_s"].idxmax()]
    keys = [last["point"], last["run"], last["group"].astype(str)]
    are_stuck = (last["outcome"] == STUCK).groupby(keys).all()
    return {key: periods.run_ends(tables)[key[:2]] for key in are_stuck.index[are_stuck]}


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
