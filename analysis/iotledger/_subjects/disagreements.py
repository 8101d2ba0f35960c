# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""disagreements.csv: in which functions and keys endorsers got different results, and why."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.text import clipped, listed, noun, print_table
from .._figures.report_page import Section, Table
from .subject import Subject, Tables

TITLE = "endorsers that disagreed"
# In the order in which they are shown.
CAUSES = {
    "chaincode": "not deterministic",
    "private-data": "private data missing",
    "unknown": "unknown",
    "block-height": "different block heights",
}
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
MOST_WARNINGS = 3  # functions with a note each
MOST_NAMED = 12  # functions that one more note names
MOST_PRINTED = 24  # rows in the terminal
MOST_SHOWN = 200  # rows in the report
MOST_OPEN = 60  # rows of a table that is not folded away


class Disagreements(Subject):
    """Proposals of which two peers got different results."""

    name = "disagreements"

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Name the functions that are not deterministic, which a test with one peer cannot find."""
        rows = tables.disagreements
        functions: dict[tuple[str, str], pd.DataFrame] = {}  # the most frequent kind of each
        for of_kind in _by_kind(rows[rows["cause"] == "chaincode"]):
            key = (of_kind["chaincode"].iloc[0], of_kind["function"].iloc[0])
            functions.setdefault(key, of_kind)
        for of_kind in list(functions.values())[:MOST_WARNINGS]:
            first, count = _example(of_kind), _count(of_kind)
            if first["difference"] in OF_KEYS or first["key"] == first["value"]:
                # The values name the key.
                where = f' in {clipped(first["collection"])}' if first["collection"] else ""
            else:
                where = f" for {_name_keys(of_kind)}" if first["key"] else ""
            yield (
                f'The function "{clipped(first["function"])}" of {first["chaincode"]} is not '
                f'deterministic. In {count:,} {noun(count, "proposals")}, endorsers disagreed '
                f'on the {DIFFERENCES[first["difference"]]}{where}: {_tell_values(first)}.'
            )
        if names := [f'"{clipped(function)}"' for _, function in list(functions)[MOST_WARNINGS:]]:
            named = names[:MOST_NAMED]
            if more := len(names[MOST_NAMED:]):
                named.append(f"{more:,} more")
            verb = "are" if len(names) > 1 else "is"
            yield f"{listed(named)} {verb} not deterministic either; see disagreements.csv."

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Print a row for each function, cause and kind of difference, if there are any."""
        head = _head(tables)
        rows = [row[:-1] for row in _rows(tables)]
        if rows:
            print_table(TITLE, head, rows[:MOST_PRINTED], texts=head[len(tables.names) : -1])
        if more := len(rows[MOST_PRINTED:]):
            print(f"and {more:,} more {noun(more, 'rows')} in disagreements.csv")

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report, with an example for each row."""
        *words, count = _head(tables)
        rows = [[*cells, example, number] for *cells, number, example in _rows(tables)]
        if not rows:
            return
        note = (
            "Each endorser executes a proposal independently. If two endorsers read the same state "
            "and get different results, the chaincode function is not deterministic. Typical "
            "causes are the clock, the time zone, random numbers and global variables. A "
            "disagreement caused by different block heights is not a bug in the chaincode: one "
            "peer had already committed a change to a key that both peers read. Counts are summed "
            "over all repetitions."
        )
        if more := len(rows[MOST_SHOWN:]):
            note += f" disagreements.csv has {more:,} more {noun(more, 'cases')}."
        head = [*words, "example", count]
        table = Table(head, rows[:MOST_SHOWN], len(words) + 1, "By function", len(rows) > MOST_OPEN)
        yield Section(TITLE.capitalize(), note, tables=[table])


def _count(rows: pd.DataFrame) -> int:
    """The number of proposals, each of which has a row for every peer that disagreed."""
    return len(rows.drop_duplicates(["point", "run", "transaction"]))


def _by_kind(rows: pd.DataFrame) -> list[pd.DataFrame]:
    """The rows of each function and kind of difference, the most frequent first."""
    return sorted((of_kind for _, of_kind in rows.groupby(KIND)), key=_count, reverse=True)


def _example(rows: pd.DataFrame) -> dict[str, str]:
    """The first row of the most frequent key."""
    counts = rows.groupby(["collection", "key"])["key"].transform("size")
    first = rows.iloc[int(counts.to_numpy().argmax())]
    return {str(column): str(cell) for column, cell in first.items()}


def _name_keys(rows: pd.DataFrame) -> str:
    """`"total" and 3 more`; empty if the difference concerns no key."""
    first = _example(rows)
    if not first["key"]:
        return ""
    text = f'"{clipped(first["key"])}"'
    if first["collection"]:
        text += f' in {clipped(first["collection"])}'
    if more := len(rows.drop_duplicates(["collection", "key"])) - 1:
        text += f" and {more:,} more"
    return text


def _tell_values(row: dict[str, str]) -> str:
    """Say what both peers had. The table has clipped the values around their first difference."""
    is_lagging = row["cause"] in ("block-height", "unknown")
    clauses = []
    for side in ("", "other_"):
        peer, value = row[f"{side}peer"], row[f"{side}value"]
        if is_lagging:
            peer += f" at height {row[f'{side}height']}"
        clauses.append(f'{peer} had "{value}"')
    return ", ".join(clauses)


def _head(tables: Tables) -> list[str]:
    return [*tables.names, "function", "cause", "difference", "key", "proposals"]


def _rows(tables: Tables) -> Iterator[list[str]]:
    """The cells under `_head`, followed by an example."""
    rows = tables.disagreements
    has_chaincodes = rows["chaincode"].nunique() > 1
    for cause, words in CAUSES.items():
        for point, of_point in rows[rows["cause"] == cause].groupby("point"):
            for of_kind in _by_kind(of_point):
                first = _example(of_kind)
                function = clipped(first["function"])
                if has_chaincodes:
                    function += f" of {first['chaincode']}"
                yield [
                    *tables.values[point],
                    function,
                    words,
                    DIFFERENCES[first["difference"]],
                    _name_keys(of_kind),
                    f"{_count(of_kind):,}",
                    _tell_values(first),
                ]
