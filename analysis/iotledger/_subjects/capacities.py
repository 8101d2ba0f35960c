# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""capacities.csv: the highest rate of each load, as further runs have measured it."""

from __future__ import annotations

from collections import Counter
from typing import Iterator

import pandas as pd

from .._base.definitions import CAPACITY, OPERATION_LABELS
from .._base.quantities import Quantity
from .._base.text import digits, over, percent, print_table, shortened
from .._figures.report_page import Section, Table
from .._store.capacity_table import FAILED, MEASURED, NO_RATE, OVER, TABLE
from .load import NAMES
from .subject import Subject, Tables, once

MOST_LETTERS = 200  # of the error of a trial
NOTHING = "no resource or queue"  # stands for the full one if none was


class Capacities(Subject):
    """The capacity of each load in each repetition."""

    name = TABLE

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """Yield the capacity of each load at each point at which all repetitions have one."""
        for (point, load), rows in measured(tables).items():
            is_over = bool((rows["outcome"] == OVER).any())
            yield Quantity(point, name_row(load), rows[CAPACITY], rows, is_lower_bound=is_over)

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Say where a trial has failed, or a load lacks the rate that it has at other points."""
        every = tables.capacities
        is_tried = every["load"].isin(list_tried(tables))
        missing = every[is_tried & every["outcome"].isin((FAILED, NO_RATE))]
        for _, rows in missing.groupby(["load", "outcome"], sort=False):
            more = rows["point"].nunique() - 1
            place = tables.tell_place(rows) + (f" and at {more} more" if more else "")
            yield f"The capacity of {speak(rows)} is missing{place}: {explain(rows)}"

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Print each capacity with what was full."""
        if (table := _table(tables)).rows:
            texts = [*table.head[: table.text_columns], table.head[-1]]
            print_table("capacity", table.head, table.rows, texts=texts)

    def describe_methods(self, tables: Tables) -> Iterator[str]:
        """Say where the capacities come from."""
        if measured(tables):
            yield (
                "The capacity of a load was measured for each repetition by further runs in which "
                "only that load was changed."
            )

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """Yield the same table for the report."""
        if (table := _table(tables)).rows:
            yield Section(
                "Capacity",
                "The highest rate of successful operations that a point sustains. Further runs at "
                "other loads have measured it, and this table describes the deciding one. All "
                "other figures are of the runs as written.",
                tables=[table],
            )


def name_row(load: str) -> str:
    """Return the name of a load's capacity in the summary."""
    return f"{load}.{CAPACITY}"


def speak(rows: pd.DataFrame) -> str:
    """Return what the answer calls the load of some rows."""
    section, load = rows["section"].iloc[0], str(rows["load"].iloc[0])
    return OPERATION_LABELS["pubcheck"] if section == "keyVerification" else load


def list_tried(tables: Tables) -> set[str]:
    """Return the loads for which trials were made at any point."""
    rows = tables.capacities
    return set(rows.loc[rows["outcome"].isin((MEASURED, OVER, FAILED)), "load"])


@once
def by_load(tables: Tables) -> dict[tuple[int, str], pd.DataFrame]:
    """Return the rows of each point and load."""
    groups = tables.capacities.groupby(["point", "load"], sort=False)
    return {(int(point), str(load)): rows for (point, load), rows in groups}


@once
def measured(tables: Tables) -> dict[tuple[int, str], pd.DataFrame]:
    """Return the same for the loads that have a capacity in every run of their point."""
    return {
        (point, load): rows
        for (point, load), rows in by_load(tables).items()
        if rows["outcome"].isin((MEASURED, OVER)).sum() == len(tables.runs[point])
    }


def explain(rows: pd.DataFrame) -> str:
    """Return why the rows of a point and load give no capacity; empty if they do not tell."""
    for outcome, detail in zip(rows["outcome"], rows["detail"]):
        if outcome == FAILED:
            error = shortened(detail, MOST_LETTERS).rstrip(".")
            return f"a trial failed ({error}); repeat the command to try it again"
        if outcome == NO_RATE:
            return f"no trial can measure it ({detail}); use iot-ledger find"
    return ""


def find_full(rows: pd.DataFrame) -> tuple[str, str]:
    """Return the kind and the node of what was full in most of some runs; empty if nothing was."""
    ((kind, _),) = Counter(rows["kind"]).most_common(1)
    ((node, _),) = Counter(rows.loc[rows["kind"] == kind, "node"]).most_common(1)
    return kind, node


def find_role(tables: Tables, rows: pd.DataFrame) -> str:
    """Return the role of that node; empty if there is none."""
    _, node = find_full(rows)
    return str(tables.of_nodes(rows[rows["node"] == node], "role").iloc[0])


def name_full(rows: pd.DataFrame) -> str:
    """Return the same in words, as in `the CPU of broker`."""
    return name_resource(*find_full(rows))


def name_resource(kind: str, node: str) -> str:
    """Return words for a resource or queue; nothing without a kind."""
    return NAMES.get(kind, f"the {kind} of {{}}").format(node) if kind else ""


def _table(tables: Tables) -> Table:
    """Return a row for each point and load."""
    cells = []
    for (point, _), rows in measured(tables).items():
        rate = digits(float(rows[CAPACITY].mean()))
        if (rows["outcome"] == OVER).any():
            rate = over(rate)
        trial = [digits(float(rows["offered"].mean())), percent(float(rows["failed"].mean()))]
        cells.append([*tables.values[point], speak(rows), rate, *trial, name_full(rows) or NOTHING])
    head = [*tables.names, "load", "capacity [1/s]", "offered [1/s]", "failed", "what was full"]
    return Table(head, cells, len(tables.keys) + 1)
