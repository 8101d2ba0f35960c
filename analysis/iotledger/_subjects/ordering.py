# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""unconfirmed.csv: the time and transactions that faults cost any kind of ordering service."""

from __future__ import annotations

import math
import weakref
from typing import Iterator

import pandas as pd

from .._base.described import FAULTS
from .._base.quantities import Quantity
from .._base.text import human, noun, print_table
from .._figures.report_page import Section, Table
from . import halts, lies, pauses
from .subject import Subject, Tables

NAMES = ("pause", "halted", "lost", "misreported", "forked", "undelivered")
TITLE = "ordering service under faults (means of the runs)"
COLUMNS = (
    "longest pause",
    "acknowledged but lost (all causes)",
    "Submit failed but committed",
    "fork",
    "causes of the losses",
)

_runs: weakref.WeakKeyDictionary[Tables, pd.DataFrame] = weakref.WeakKeyDictionary()


class Ordering(Subject):
    """Endorsed transactions whose clients received no commit status."""

    name = "unconfirmed"
    chapter = "Ledger"
    columns = (
        "channel",
        "endorsed_s",
        "ordered_s",
        "end_s",
        "outcome",
        "block",
        "cause",
        "ordered_block",
    )

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """A value for each run."""
        for point, runs in of_runs(tables).groupby("point"):
            runs = runs.assign(pause=runs["pause"].mask(runs["halted"] > 0, math.inf))
            for name in NAMES:
                yield Quantity(point, f"ordering.{name}", runs[name], runs)

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Warn of halted peers, pauses that never ended, blocks that reached no peer, and forks."""
        for sentence, events in halts.describe(tables):
            yield f"{sentence}{where(tables, events)}"
        runs = of_runs(tables)
        if len(halted := runs[runs["halted"] > 0]):
            yield f"ordering never resumed{where(tables, halted)}"
        if len(undelivered := runs[runs["undelivered"] > 0]):
            yield (
                f"transactions were {lies.UNDELIVERED}{where(tables, undelivered)}; they count as "
                "lost"
            )
        if len(forks := tables.events[tables.events["event"] == "fork"]):
            yield f"honest orderers wrote different blocks{where(tables, forks)}"
        if len(forks := tables.events[tables.events["event"] == "forked"]):
            yield f"a peer's chain has forked from that of the orderers{where(tables, forks)}"

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints a row for each point, and one for each lie."""
        if (table := _table(tables)).rows:
            print_table(TITLE, table.head, table.rows, texts=(*tables.names, *COLUMNS[-2:]))
        lies.print_lies(tables)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report."""
        if (table := _table(tables)).rows:
            yield Section(
                "Ordering service under faults",
                "A pause is a period in which an endorsed transaction is waiting, but the orderers "
                "agree on no block. A lost transaction was acknowledged, but no peer has it when "
                "the run ends. The table shows means of the runs.",
                tables=[table],
            )
        yield from lies.show(tables)


def of_runs(tables: Tables) -> pd.DataFrame:
    """Return `point`, `run` and the columns of NAMES for each run that endorsed a transaction."""
    if tables not in _runs:
        _runs[tables] = _measure_runs(tables)
    return _runs[tables][:0] if _has_only_refusals(tables) else _runs[tables]


def _measure_runs(tables: Tables) -> pd.DataFrame:
    rows, events = tables.unconfirmed, tables.events
    lost = _count_by_run(rows[rows["outcome"] == "lost"])
    misreported = _count_by_run(rows[rows["block"].notna() & rows["ordered_s"].isna()])
    forks = _count_by_run(events[events["event"].isin(lies.FORKS)])
    undelivered = _count_by_run(rows[lies.are_undelivered(rows)])
    runs = [
        (
            *key,
            pause.seconds,
            int(pause.is_halted),
            lost.get(key, 0),
            misreported.get(key, 0),
            int(key in forks),
            undelivered.get(key, 0),
        )
        for key, pause in pauses.of_runs(tables).items()
    ]
    return pd.DataFrame(runs, columns=["point", "run", *NAMES])


def _count_by_run(rows: pd.DataFrame) -> dict[tuple[int, int], int]:
    counts: dict[tuple[int, int], int] = rows.groupby(["point", "run"]).size().to_dict()
    return counts


def _has_only_refusals(tables: Tables) -> bool:
    """Tell whether orderers only refused, as for a policy or size limit, and no fault occurred."""
    outcomes = set(tables.unconfirmed["outcome"]) - {pauses.PENDING}
    return outcomes == {"refused"} and not any(
        event.startswith((*FAULTS, *lies.FORKS)) for event in tables.events["event"].unique()
    )


def where(tables: Tables, rows: pd.DataFrame) -> str:
    """Names the first point that some rows are of, and counts the others; empty without a sweep."""
    if len(tables.points) == 1:
        return ""
    first, *others = tables.labels(rows).values()
    more = f" and at {len(others)} more {noun(len(others), 'points')}" if others else ""
    return f" with {first}{more}"


def _table(tables: Tables) -> Table:
    lost = tables.unconfirmed[tables.unconfirmed["cause"] != ""]
    rows = []
    for point, runs in of_runs(tables).groupby("point"):
        pause = human(runs["pause"].mean(), "s")
        if runs["halted"].any():
            pause = f"over {pause} (never ended{_share(runs['halted'])})"
        means = [_count(runs[name].mean()) for name in ("lost", "misreported")]
        fork = f"yes{_share(runs['forked'])}" if runs["forked"].any() else "no"
        counts = lost.loc[lost["point"] == point, "cause"].value_counts()
        causes = [f"{_count(count / len(runs))} {cause}" for cause, count in counts.items()]
        rows.append([*tables.values[point], pause, *means, fork, ", ".join(causes)])
    return Table([*tables.names, *COLUMNS], rows, len(tables.keys))


def _count(mean: float) -> str:
    return f"{mean:,.1f}".removesuffix(".0")


def _share(flags: pd.Series[int]) -> str:
    return "" if flags.all() else f" in {flags.sum()} of {len(flags)} runs"
