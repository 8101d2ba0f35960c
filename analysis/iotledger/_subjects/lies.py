# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The effects of each lie of compromised orderers on the transactions endorsed while it lasted."""

from __future__ import annotations

import math
from typing import Iterator, NamedTuple

import pandas as pd

from .._base.described import FAULTS
from .._base.text import human, listed, noun, print_table
from .._figures.report_page import MAX_ROWS, Section, Table
from .subject import Tables

BEGAN = "compromise"
ENDED = "compromise-ended"
FORKS = ("fork", "forked")  # the events of orderers and of peers
# A lie has delayed transactions if one waited this many times as long as any did before the first
# fault.
NOTICEABLE = 2.0
STOPPED = "stopped"
UNDELIVERED = "ordered but not delivered"
TITLE = "effects of each attack by compromised orderers, in the first run"
COLUMNS = ("time [s]", "orderers", "lie", "result")


class Lie(NamedTuple):
    """A lie that one or more orderers began to tell at the same time, and its effects."""

    time: float  # [s] from the start of the load
    orderers: list[str]
    detail: str
    has_forked: bool
    lost: int  # acknowledged transactions that no peer has, and that are in no block
    undelivered: int  # those that are in a block of an orderer
    refused: int  # transactions whose Submit failed, and that no peer has
    unconfirmed: int  # transactions that were committed, but whose clients got an error or gave up
    # [s] by which the longest wait for a commit exceeded that before the first fault; 0 if
    # unnoticeable
    delay: float
    sent: int  # transactions that were endorsed while it lasted

    @property
    def verdict(self) -> str:
        """Its effects in words."""
        effects = ["fork"] if self.has_forked else []
        for count, word in (
            (self.lost, "lost"),
            (self.undelivered, UNDELIVERED),
            (self.refused, "refused"),
            (self.unconfirmed, "committed but unconfirmed"),
        ):
            if count:
                effects.append(f"{count:,} {noun(count, 'transactions')} {word}")
        if self.delay > 0:
            bound = "at least" if self.unconfirmed else "up to"
            effects.append(f"delayed by {bound} {human(self.delay, 's')}")
        return ", ".join(effects) or (STOPPED if self.sent else "no transaction was sent")


def are_undelivered(unconfirmed: pd.DataFrame) -> pd.Series[bool]:
    """Mark the lost transactions that are in a block of an orderer."""
    return (unconfirmed["outcome"] == "lost") & unconfirmed["ordered_block"].notna()


def of_run(tables: Tables, point: int, run: int) -> list[Lie]:
    """The lies of one run, in order of time."""
    events, transactions, unconfirmed = (
        rows[(rows["point"] == point) & (rows["run"] == run)]
        for rows in (tables.events, tables.transactions, tables.unconfirmed)
    )
    told = events[(events["event"] == BEGAN) & (tables.of_nodes(events, "role") == "orderer")]
    changes = events[events["event"].isin((BEGAN, ENDED))]
    forks = events.loc[events["event"].isin(FORKS), "time_s"]
    # A client that gave up on a transaction that was committed has waited at least that long.
    committed = pd.concat(
        [
            transactions.loc[transactions["committed_s"].notna(), ["endorsed_s", "end_s"]],
            unconfirmed.loc[unconfirmed["block"].notna(), ["endorsed_s", "end_s"]],
        ]
    )
    waits = committed["end_s"] - committed["endorsed_s"]
    before = waits[committed["end_s"] < events.loc[events["event"].isin(FAULTS), "time_s"].min()]
    usual = before.max() if len(before) else waits.median()
    found = []
    for (begin, detail), liars in told.groupby(["time_s", "detail"]):
        later = changes[(changes["time_s"] > begin) & changes["node"].isin(liars["node"])]
        end = later.groupby("node")["time_s"].min().reindex(liars["node"]).fillna(math.inf).max()
        # A fork may show only later.
        following = min(told.loc[told["time_s"] >= end, "time_s"], default=math.inf)
        during = unconfirmed[unconfirmed["endorsed_s"].between(begin, end)]
        undelivered = are_undelivered(during)
        outcomes = during.loc[~undelivered, "outcome"]
        longest = waits[committed["endorsed_s"].between(begin, end)].max()
        found.append(
            Lie(
                time=liars["time"].iloc[0],
                orderers=list(liars["node"]),
                detail=detail,
                has_forked=bool(forks.between(begin, following).any()),
                lost=int((outcomes == "lost").sum()),
                undelivered=int(undelivered.sum()),
                refused=int((outcomes == "refused").sum()),
                unconfirmed=int((outcomes == "committed").sum()),
                delay=float(longest - usual) if longest > NOTICEABLE * usual else 0.0,
                sent=int(transactions["endorsed_s"].between(begin, end).sum()),
            )
        )
    return found


def _table(tables: Tables) -> Table:
    runs = tables.events[tables.events["event"] == BEGAN].groupby("point")["run"].min()
    rows = [
        [*tables.values[point], f"{lie.time:.1f}", listed(lie.orderers), lie.detail, lie.verdict]
        for point, run in runs.items()
        for lie in of_run(tables, point, run)
    ]
    head = [*tables.names, *COLUMNS]
    return Table(head, rows[:MAX_ROWS], len(head))


def print_lies(tables: Tables) -> None:
    """Prints a row for each lie; nothing without one."""
    if (table := _table(tables)).rows:
        print_table(TITLE, table.head, table.rows, texts=table.head)


def show(tables: Tables) -> Iterator[Section]:
    """The same in the report."""
    if (table := _table(tables)).rows:
        yield Section(
            "Lies of orderers",
            "Each row shows the effects of one attack (lie) by compromised orderers in the first "
            "run. A row covers all transactions that were endorsed during the attack, so it "
            "includes the effects of other faults at that time. A delay is the increase in the "
            "longest wait for a commit, compared with the time before the first fault. The result "
            "'stopped' means no fork, no failure, and at most a doubling of that wait.",
            tables=[table],
        )
