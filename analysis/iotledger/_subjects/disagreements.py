# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""disagreements.csv: in which functions and keys endorsers got different results, and why."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.text import clipped, listed, noun, print_table
from .._figures.report_page import Section, Table
from .subject import Subject

if TYPE_CHECKING:
    from .tables import Tables

TITLE = "endorsers that disagreed"
CAUSES = {
    "chaincode": "not deterministic",
    "private-data": "private data missing",
    "unknown": "unknown",
    "block-height": "different block heights",
}  # in the order in which they are shown
DIFFERENCES = {
    "read-version": "version read",
    "range-results": "results of a range",
    "status": "status",
    "written-value": "value written",
    "private-hash": "private value written",
    "written-keys": "keys written",
    "key-policy": "policy of a key",
    "read-keys": "keys read",
    "range-bounds": "bounds of a range",
    "event": "event",
    "response": "response",
    "chaincode-version": "chaincode version",
    "other": "encoding",
}
KIND = ["chaincode", "function", "difference"]  # columns that say which disagreements are alike
OF_KEYS = ("written-keys", "read-keys")  # differences whose values are keys
MOST_WARNINGS, MOST_NAMED = 3, 12  # functions with a note each, and those that one more note names
MOST_PRINTED = 24  # rows in the terminal
MOST_SHOWN = 200  # rows in the report
MOST_OPEN = 60  # rows of a table that is not folded away


class Disagreements(Subject):
    """Proposals of which two peers got different results."""

    name = "disagreements"

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Names the functions that are not deterministic, since a test with a single peer cannot
        find them.
        """
        rows = tables.disagreements
        functions: dict[tuple[str, str], pd.DataFrame] = {}  # the most frequent kind of each
        for own in _by_kind(rows[rows["cause"] == "chaincode"]):
            functions.setdefault((own["chaincode"].iloc[0], own["function"].iloc[0]), own)
        for own in list(functions.values())[:MOST_WARNINGS]:
            first, count = _example(own), _count(own)
            if (
                first["difference"] in OF_KEYS or first["key"] == first["value"]
            ):  # the values name the key
                where = f' in {clipped(first["collection"])}' * bool(first["collection"])
            else:
                where = f" for {_name_keys(own)}" * bool(first["key"])
            yield (
                f'The function "{clipped(first["function"])}" of {first["chaincode"]} is not deterministic. In '
                f'{count:,} {noun(count, "proposals")}, endorsers disagreed on the '
                f'{DIFFERENCES[first["difference"]]}{where}: {_tell_values(first)}.'
            )
        if names := [f'"{clipped(function)}"' for _, function in list(functions)[MOST_WARNINGS:]]:
            more = len(names[MOST_NAMED:])
            yield (
                f"{listed([*names[:MOST_NAMED], *[f'{more:,} more'] * bool(more)])} "
                f"{'are' if names[1:] else 'is'} not deterministic either; see disagreements.csv."
            )

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints a row for each function, cause and kind of difference; nothing if all endorsers
        agreed.
        """
        head, rows = _head(tables), [row[:-1] for row in _rows(tables)]
        if rows:
            print_table(TITLE, head, rows[:MOST_PRINTED], texts=head[len(tables.names) : -1])
        if more := len(rows[MOST_PRINTED:]):
            print(f"and {more:,} more {noun(more, 'rows')} in disagreements.csv")

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report, with an example for each row."""
        *words, count = _head(tables)
        if rows := [[*cells, example, number] for *cells, number, example in _rows(tables)]:
            more = len(rows[MOST_SHOWN:])
            yield Section(
                TITLE.capitalize(),
                "Each endorser executes a proposal independently. If two endorsers read the same state and get "
                "different results, the chaincode function is not deterministic. Typical causes are the clock, random "
                "numbers and global variables. A disagreement caused by different block heights is not a bug in the "
                "chaincode: one peer had already committed a change to a key that both peers read. Counts are summed "
                "over all repetitions."
                + f" disagreements.csv has {more:,} more {noun(more, 'cases')}." * bool(more),
                tables=[
                    Table(
                        [*words, "example", count],
                        rows[:MOST_SHOWN],
                        len(words) + 1,
                        "By function",
                        len(rows) > MOST_OPEN,
                    )
                ],
            )


def _count(rows: pd.DataFrame) -> int:
    """The number of proposals, each of which has a row for every peer that disagreed."""
    return len(rows.drop_duplicates(["point", "run", "transaction"]))


def _by_kind(rows: pd.DataFrame) -> list[pd.DataFrame]:
    """The rows of each function and kind of difference, the most frequent first."""
    return sorted((own for _, own in rows.groupby(KIND)), key=_count, reverse=True)


def _example(rows: pd.DataFrame) -> dict[str, str]:
    """The first row of the most frequent key."""
    first = rows.iloc[
        int(rows.groupby(["collection", "key"])["key"].transform("size").to_numpy().argmax())
    ]
    return {str(column): str(cell) for column, cell in first.items()}


def _name_keys(rows: pd.DataFrame) -> str:
    """`"total" and 3 more`; empty if the difference concerns no key."""
    first = _example(rows)
    if not first["key"]:
        return ""
    more = len(rows.drop_duplicates(["collection", "key"])) - 1
    return (
        f'"{clipped(first["key"])}"'
        + f' in {clipped(first["collection"])}' * bool(first["collection"])
        + f" and {more:,} more" * bool(more)
    )


def _tell_values(row: dict[str, str]) -> str:
    """What each of the two peers had. The table has clipped the values around their first
    difference.
    """
    is_lagging = row["cause"] in ("block-height", "unknown")
    return ", ".join(
        row[f"{side}peer"]
        + f" at height {row[f'{side}height']}" * is_lagging
        + f' had "{row[f"{side}value"]}"'
        for side in ("", "other_")
    )


def _head(tables: Tables) -> list[str]:
    return [*tables.names, "function", "cause", "difference", "key", "proposals"]


def _rows(tables: Tables) -> Iterator[list[str]]:
    """The cells under `_head`, followed by an example."""
    rows = tables.disagreements
    has_chaincodes = rows["chaincode"].nunique() > 1
    for cause, words in CAUSES.items():
        for point, of_point in rows[rows["cause"] == cause].groupby("point"):
            for own in _by_kind(of_point):
                first = _example(own)
                yield [
                    *tables.values[point],
                    clipped(first["function"]) + f" of {first['chaincode']}" * has_chaincodes,
                    words,
                    DIFFERENCES[first["difference"]],
                    _name_keys(own),
                    f"{_count(own):,}",
                    _tell_values(first),
                ]
