# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""unconfirmed.csv: what faults cost an ordering service in time and in transactions, whatever its
consensus.
"""

from __future__ import annotations

import weakref
from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.described import FAULTS
from .._base.quantities import Quantity
from .._base.text import human, noun, print_table
from .._figures.report_page import Section, Table
from . import lies, pauses
from .subject import Subject

if TYPE_CHECKING:
    from .tables import Tables

UNITS = {
    "pause": "s",
    "halted": "1",
    "lost": "1",
    "misreported": "1",
    "forked": "1",
    "undelivered": "1",
}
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

    name, chapter = "unconfirmed", "Ledger"
    columns = ("channel", "endorsed_s", "ordered_s", "end_s", "outcome", "block", "cause")

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """A value for each run."""
        for point, own in of_runs(tables).groupby("point"):
            for name, unit in UNITS.items():
                yield Quantity(point, f"ordering.{name}", unit, own[name], own)

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Says where a pause is only a lower bound, where blocks reached no peer, and where the
        ledger has forked.
        """
        runs = of_runs(tables)
        if len(halted := runs[runs["halted"] > 0]):
            yield f"ordering never resumed{where(tables, halted)}"
        if len(undelivered := runs[runs["undelivered"] > 0]):
            yield f"transactions were {lies.UNDELIVERED}{where(tables, undelivered)}; they count as lost"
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
                "A pause is a period in which an endorsed transaction is "
                "waiting, but the orderers agree on no block. A lost transaction was acknowledged, but no "
                "peer has it when the run ends. The table shows means of the runs.",
                tables=[table],
            )
        yield from lies.show(tables)


def of_runs(tables: Tables) -> pd.DataFrame:
    """A row for each run in which a transaction was endorsed, with `point`, `run` and the columns
    of UNITS.
    """
    if tables not in _runs:
        rows, events = tables.unconfirmed, tables.events
        counts = [
            own.groupby(["point", "run"]).size().to_dict()
            for own in (
                rows[rows["outcome"] == "lost"],
                rows[rows["block"].notna() & rows["ordered_s"].isna()],
                events[events["event"].isin(lies.FORKS)],
                rows[rows["cause"] == lies.UNDELIVERED],
            )
        ]
        _runs[tables] = pd.DataFrame(
            [
                (
                    *key,
                    pause.seconds,
                    int(pause.is_halted),
                    counts[0].get(key, 0),
                    counts[1].get(key, 0),
                    int(key in counts[2]),
                    counts[3].get(key, 0),
                )
                for key, pause in pauses.of_runs(tables).items()
            ],
            columns=["point", "run", *UNITS],
        )
    return _runs[tables][:0] if _has_only_refusals(tables) else _runs[tables]


def _has_only_refusals(tables: Tables) -> bool:
    """Whether there was no fault, and orderers only refused transactions, as they do for a policy
    or a size limit.
    """
    outcomes = set(tables.unconfirmed["outcome"]) - {pauses.PENDING}
    return outcomes == {"refused"} and not any(
        own.startswith((*FAULTS, *lies.FORKS)) for own in tables.events["event"].unique()
    )


def where(tables: Tables, rows: pd.DataFrame) -> str:
    """Names the first point that some rows are of, and counts the others; empty without a sweep."""
    if len(tables.points) == 1:
        return ""
    first, *others = tables.labels(rows).values()
    return f" with {first}" + f" and at {len(others)} more {noun(len(others), 'points')}" * bool(
        others
    )


def _table(tables: Tables) -> Table:
    rows, lost = [], tables.unconfirmed[tables.unconfirmed["cause"] != ""]
    for point, own in of_runs(tables).groupby("point"):
        pause = human(own["pause"].mean(), "s")
        causes = lost.loc[lost["point"] == point, "cause"].value_counts()
        rows.append(
            [
                *tables.values[point],
                f"over {pause} (never ended{_share(own['halted'])})"
                if own["halted"].any()
                else pause,
                *(_count(own[name].mean()) for name in ("lost", "misreported")),
                f"yes{_share(own['forked'])}" if own["forked"].any() else "no",
                ", ".join(f"{_count(count / len(own))} {cause}" for cause, count in causes.items()),
            ]
        )
    return Table([*tables.names, *COLUMNS], rows, len(tables.keys))


def _count(mean: float) -> str:
    return f"{mean:,.1f}".removesuffix(".0")


def _share(flags: pd.Series[int]) -> str:
    return "" if flags.all() else f" in {flags.sum()} of {len(flags)} runs"
