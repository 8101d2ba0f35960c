# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Attacks on a ledger and what came of them, from events.csv."""

from __future__ import annotations

from textwrap import shorten
from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base import causes
from .._base.described import ATTACKS
from .._base.text import print_table
from .._figures.report_page import Section, Table, sentence

if TYPE_CHECKING:
    from .subject import Tables

OUTCOMES = ("rejected", "refused", "fork", "forked", "complaint", "censorship-suspected",
            "halted", "failed", "token-stolen", "stream-ended")
MOST_LETTERS = 100  # of a detail; events.csv has all
TITLE = "attacks and their detection by peers and clients, with the first occurrence of each event"
COLUMNS = ("time [s]", "node", "event", "detail", "count", "nodes")


def rows_of(tables: Tables) -> list[list[str]]:
    """A row of cells for each attack and each kind of outcome, in order of time; none without attacks.

    Outcomes are of one kind if they agree in their round, their code and their cause. Timeouts and limits are one cause
    each, whichever nodes their errors name.
    """
    told = tables.events[tables.events["event"].isin(ATTACKS + OUTCOMES)]
    is_attack = told["event"].isin(ATTACKS)
    if not is_attack.any():
        return []
    is_failed = told["code"].ne("") & told["event"].eq("failed")  # of a round, told at its end
    how = told["round"] + ": " + told["code"] + (": " + told["cause"]).where(told["cause"] != "", "")
    told = told.assign(times=told["count"].where(is_failed, 1).astype(int), detail=how.where(is_failed, told["detail"]))
    is_plain = told["cause_code"].map(causes.kind_of).isin(("timeout", "overload"))
    kinds = ["point", "event", "round", "code", told["cause"].mask(is_plain, told["cause_code"]),
             told["node"].where(is_attack, ""), told["detail"].where(is_attack, "")]
    rows = []
    for (point, *_), group in told.groupby(kinds, sort=False):
        first = group.iloc[0]
        rows.append([*tables.values[point], f"{first['time']:.1f}", first["node"],
                     first["event"], shorten(first["detail"], MOST_LETTERS, placeholder=" …"),
                     str(group["times"].sum()), "" if first["event"] == "failed" else str(group["node"].nunique())])
    return rows


def print_attacks(tables: Tables, _summary: pd.DataFrame) -> None:
    """Prints the attacks and what came of them; nothing without one."""
    if rows := rows_of(tables):
        head = [*tables.names, *COLUMNS]
        print_table(TITLE, head, rows, texts=head)


def show(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    if rows := rows_of(tables):
        yield Section("Attacks", sentence(TITLE), tables=[
            Table([*tables.names, *COLUMNS], rows, len(tables.keys) + 4)])
