# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""conflicts.csv: on which keys and ranges of keys transactions conflicted, and how often."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.text import clipped, listed, noun, percent, print_table
from .._figures.report_page import Section, Table
from .failures import name_all
from .subject import Subject, Tables

OF_KEY = "MVCC_READ_CONFLICT"
OF_RANGE = "PHANTOM_READ_CONFLICT"
FIRST = r"\x01"  # how the table spells where all keys begin
LAST = r"\xf4\x8f\xbf\xbf"  # how it spells what ends the range of a prefix
READ = ["channel", "collection", "code", "key", "range_end"]  # columns that say what was read
MOST_KEYS_PRINTED = 5  # that the terminal names of a round at a point
MOST_KEYS_SHOWN = 10  # that the report names of a round at a point
FEWEST_HOT = 2  # conflicts on a key that a note names
MOST_HOT = 4  # rounds whose keys a note names
MOST_PRINTED = 24  # rows in the terminal
MOST_OPEN = 60  # rows of a table that is not folded away


class Conflicts(Subject):
    """Transaction attempts that ended in a read conflict; they are shown with the transactions."""

    name = "conflicts"

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Name each round's keys with the most conflicts; one alone if it has at least half."""
        if tables.conflicts.empty:
            return
        totals = tables.conflicts.groupby(["point", "round"]).size()
        counts: dict[tuple[int, str], dict[str, int]] = {}
        for point, label, read, conflicts in _by_key(tables, MOST_KEYS_PRINTED):
            if len(conflicts) >= FEWEST_HOT and conflicts["key"].nunique() == 1:
                counts.setdefault((point, label), {})[read] = len(conflicts)
        hot = []
        for (point, label), of_round in counts.items():
            reads, total = list(of_round)[:MOST_KEYS_PRINTED], totals[point, label]
            if of_round[reads[0]] >= total / 2:
                reads = reads[:1]
            hot.append((sum(of_round[read] for read in reads), total, label, listed(reads)))
        hottest: dict[str, tuple[int, int, str]] = {}  # of each round, at any point
        for count, total, label, read in sorted(hot, key=lambda hot_key: -hot_key[0]):
            hottest.setdefault(clipped(label), (count, total, read))
        if not hottest:
            return
        (label, (count, total, read)), *others = hottest.items()
        where = " in one configuration" if len(tables.points) > 1 else ""
        said = [f"{count:,} of the {total:,} read conflicts of {label}{where} are on {read}"]
        for label, (count, total, read) in others[: MOST_HOT - 1]:
            said.append(f"of {label}, {count:,} of {total:,} on {read}")
        if more := len(hottest) - len(said):
            said.append(f"{more} more {noun(more, 'rounds')} in the report")
        yield "; ".join(said)


def name_read(code: str, key: str, range_end: str) -> str:
    """A key in quotes, or a range in words."""
    start = f'"{clipped(key)}"'
    if code != OF_RANGE:
        return start
    if range_end == key + LAST:
        return f"keys that begin with {start}"
    words = ["keys"]
    if key not in ("", FIRST):
        words.append(f"from {start}")
    if range_end:
        words.append(f'to "{clipped(range_end)}"')
    return " ".join(words) if words[1:] else "all keys"


def _by_key(tables: Tables, most: int) -> Iterator[tuple[int, str, str, pd.DataFrame]]:
    """Yield the point, the round, what was read, and its conflicts.

    The keys with most conflicts come first, then all others together.
    """
    rows = tables.conflicts
    has_channels = rows["channel"].nunique() > 1
    for (point, label), of_round in rows.groupby(["point", "round"], sort=False):
        reads = of_round.groupby(READ).ngroup()
        order = reads.value_counts().sort_index().sort_values(ascending=False, kind="stable").index
        named = order if len(order) <= most + 1 else order[:most]
        for number in named:
            of_key = of_round[reads == number]
            channel, collection, *read = of_key[READ].iloc[0]
            name = name_read(*read)
            if collection:
                name += f" in {clipped(collection)}"
            if has_channels:
                name += f" on {channel}"
            yield point, label, name, of_key
        if len(named) < len(order):
            others = of_round[~reads.isin(named)]
            nouns = " and ".join(
                word
                for code, word in ((OF_KEY, "keys"), (OF_RANGE, "ranges"))
                if (others["code"] == code).any()
            )
            yield point, label, f"{len(order) - len(named):,} more {nouns}", others


def _within_block(rows: pd.DataFrame) -> str:
    return percent((rows["changed_in"] == "same-block").mean())


def _of_rounds(tables: Tables) -> Table:
    """Return each round's transactions, conflicts, and transactions that conflicts made fail."""
    ends = tables.whole("transactions").ends
    counts = tables.conflicts.groupby(["point", "round"]).size()
    shown = {*tables.caliper["Name"], *tables.conflicts["round"]}
    ends = ends[ends["round"].isin(shown)]
    rows = []
    for (point, label), of_round in ends.groupby(["point", "round"], sort=False):
        sent = of_round["count"].sum()
        failed = of_round.loc[of_round["code"].isin((OF_KEY, OF_RANGE)), "count"].sum()
        good = of_round.loc[of_round["is_good"], "count"].sum()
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
            ", ".join(sorted(conflicts["operation"].unique())),
            name_all(conflicts["client"].unique(), {}),
            f"{len(conflicts):,}",
            _within_block(conflicts),
        ]
        for point, label, read, conflicts in _by_key(tables, MOST_KEYS_SHOWN)
    ]
    words = [*tables.names, "round", "key or range", "operations", "clients"]
    head = [*words, "conflicts", "changed in the same block"]
    keys = Table(head, rows, len(words), "By key", len(rows) > MOST_OPEN)
    rounds = _of_rounds(tables)
    yield Section(
        "Conflicts",
        "A transaction has a read conflict if it reads a key, and another transaction changes that "
        "key before the first one commits. Each attempt that fails with a conflict is counted "
        "once, under its first conflicting key or key range. Counts are summed over all "
        "repetitions. If only some of a transaction's endorsers have committed the conflicting "
        "change, their endorsements differ. A transaction with mismatched endorsements fails with "
        "ABORTED, and counts under other failures instead of conflicts.",
        tables=[rounds, keys] if rounds.rows else [keys],  # real programs have no rounds
    )


def print_keys(tables: Tables, _summary: pd.DataFrame) -> None:
    """Print each round's keys with most conflicts and the others together, if there were any."""
    rows = [
        [*tables.values[point], label, read, f"{len(conflicts):,}", _within_block(conflicts)]
        for point, label, read, conflicts in _by_key(tables, MOST_KEYS_PRINTED)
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
