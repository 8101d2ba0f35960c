# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""conflicts.csv: on which keys and ranges of keys transactions conflicted, and how often."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.text import clipped, noun, percent, print_table
from .._figures.report_page import Section, Table
from .failures import name_all
from .subject import Subject

if TYPE_CHECKING:
    from .tables import Tables

OF_KEY, OF_RANGE = "MVCC_READ_CONFLICT", "PHANTOM_READ_CONFLICT"
FIRST, LAST = (
    r"\x01",
    r"\xf4\x8f\xbf\xbf",
)  # as the table spells where all keys begin, and what ends a prefix's range
READ = ["channel", "collection", "code", "key", "range_end"]  # columns that say what was read
MOST_KEYS = {"terminal": 1, "report": 10}  # that are named of a round at a point
FEWEST_HOT = 2  # conflicts on a key that a note names
MOST_HOT = 4  # rounds whose keys a note names
MOST_PRINTED = 24  # rows in the terminal
MOST_OPEN = 60  # rows of a table that is not folded away


class Conflicts(Subject):
    """Attempts at transactions that ended in a read conflict. They are shown with the transactions.
    """

    name = "conflicts"

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Names each round's key or range with the most conflicts, if it has at least half of them.
        """
        reads = list(_by_key(tables, 1)) if len(tables.conflicts) else []
        totals = tables.conflicts.groupby(["point", "round"]).size() if reads else {}
        hot = [
            (len(own), totals[point, label], label, read)
            for point, label, read, own in reads
            if len(own) >= max(FEWEST_HOT, totals[point, label] / 2) and own["key"].nunique() == 1
        ]
        hottest: dict[str, tuple[int, int, str]] = {}  # of each round, at any point
        for count, total, label, read in sorted(hot, key=lambda own: -own[0]):
            hottest.setdefault(clipped(label), (count, total, read))
        if hottest:
            (label, (count, total, read)), *others = hottest.items()
            where = " in one configuration" * (len(tables.points) > 1)
            said = [
                f"{count:,} of the {total:,} read conflicts of {label}{where} are on {read}",
                *(
                    f"of {name}, {own[0]:,} of {own[1]:,} on {own[2]}"
                    for name, own in others[: MOST_HOT - 1]
                ),
            ]
            more = len(hottest) - len(said)
            yield "; ".join(said) + f"; {more} more {noun(more, 'rounds')} in the report" * bool(
                more
            )


def name_read(code: str, key: str, range_end: str) -> str:
    """A key in quotes, or a range in words."""
    start = f'"{clipped(key)}"'
    if code != OF_RANGE:
        return start
    if range_end == key + LAST:
        return f"keys that begin with {start}"
    words = [
        "keys",
        *([f"from {start}"] if key not in ("", FIRST) else []),
        *([f'to "{clipped(range_end)}"'] if range_end else []),
    ]
    return " ".join(words) if words[1:] else "all keys"


def _by_key(tables: Tables, most: int) -> Iterator[tuple[int, str, str, pd.DataFrame]]:
    """Point, round, what was read, and its conflicts: the keys with most, then all others together.
    """
    rows = tables.conflicts
    rows = rows.assign(
        collection=rows["collection"].fillna("") if "collection" in rows else ""
    )  # old results lack it
    has_channels = rows["channel"].nunique() > 1
    for (point, label), own in rows.groupby(["point", "round"], sort=False):
        reads = own.groupby(READ).ngroup()
        order = reads.value_counts().sort_index().sort_values(ascending=False, kind="stable").index
        named = order if len(order) <= most + 1 else order[:most]
        for number in named:
            of_key = own[reads == number]
            channel, collection, *read = of_key[READ].iloc[0]
            name = name_read(*read) + f" in {clipped(collection)}" * bool(collection)
            yield point, label, name + f" on {channel}" * has_channels, of_key
        if len(named) < len(order):
            others = own[~reads.isin(named)]
            nouns = " and ".join(
                word
                for code, word in ((OF_KEY, "keys"), (OF_RANGE, "ranges"))
                if (others["code"] == code).any()
            )
            yield point, label, f"{len(order) - len(named):,} more {nouns}", others


def _within_block(rows: pd.DataFrame) -> str:
    return percent((rows["changed_in"] == "same-block").mean())


def _of_rounds(tables: Tables) -> Table:
    """How many transactions each round had, how many conflicts, and how many transactions they cost
    in the end.
    """
    ends = tables.whole("transactions").ends
    counts = tables.conflicts.groupby(["point", "round"]).size()
    shown = {*tables.caliper["Name"], *tables.conflicts["round"]}
    rows = []
    for (point, label), own in ends[ends["round"].isin(shown)].groupby(
        ["point", "round"], sort=False
    ):
        sent, failed = (
            own["count"].sum(),
            own.loc[own["code"].isin((OF_KEY, OF_RANGE)), "count"].sum(),
        )
        good = own.loc[own["is_good"], "count"].sum()
        rows.append(
            [
                *tables.values[point],
                label,
                f"{sent:,}",
                f"{counts.get((point, label), 0):,}",
                f"{failed:,}",
                f"{sent - good - failed:,}",
                percent(good / sent),
            ]
        )
    head = [
        *tables.names,
        "round",
        "transactions",
        "conflicts",
        "conflict failures",
        "other failures",
        "succeeded",
    ]
    return Table(head, rows, len(tables.keys) + 1, "By round", len(rows) > MOST_OPEN)


def show(tables: Tables, _summary: pd.DataFrame) -> Iterator[Section]:
    """The conflicts of each round and of its keys; nothing if there were none."""
    if tables.conflicts.empty:
        return
    rows = [
        [
            *tables.values[point],
            label,
            read,
            ", ".join(sorted(own["operation"].unique())),
            name_all(own["client"].unique(), {}),
            f"{len(own):,}",
            _within_block(own),
        ]
        for point, label, read, own in _by_key(tables, MOST_KEYS["report"])
    ]
    words, rounds = [*tables.names, "round", "key or range", "operations", "clients"], _of_rounds(
        tables
    )
    yield Section(
        "Conflicts",
        "A transaction has a read conflict if it reads a key, and another transaction changes that key "
        "before the first one commits. Each attempt that fails with a conflict is counted once, under its first "
        "conflicting key or key range. Counts are summed over all repetitions. If only some of a transaction's "
        "endorsers have committed the conflicting change, their endorsements differ. A transaction with mismatched "
        "endorsements fails with ABORTED, and counts under other failures instead of conflicts.",
        tables=[
            *[rounds] * bool(rounds.rows),  # real programs have none
            Table(
                [*words, "conflicts", "changed in the same block"],
                rows,
                len(words),
                "By key",
                len(rows) > MOST_OPEN,
            ),
        ],
    )


def print_keys(tables: Tables, _summary: pd.DataFrame) -> None:
    """Prints the key with most conflicts of each round, and the others together; nothing if there
    were none.
    """
    rows = [
        [*tables.values[point], label, read, f"{len(own):,}", _within_block(own)]
        for point, label, read, own in _by_key(tables, MOST_KEYS["terminal"])
    ]
    if rows:
        print_table(
            "read conflicts by key",
            [*tables.names, "round", "key or range", "conflicts", "in the same block"],
            rows[:MOST_PRINTED],
            texts=("round", "key or range"),
        )
    if more := len(rows[MOST_PRINTED:]):
        print(f"and {more} more {noun(more, 'rows')} in the report")
