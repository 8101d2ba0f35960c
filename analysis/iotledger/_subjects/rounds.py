# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""caliper.csv: the rounds of a ledger's workload, in Caliper's table."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.quantities import half_width, mean_of
from .._base.text import print_table
from .._figures.report_page import Section, Table, sentence
from .subject import Subject

if TYPE_CHECKING:
    from .subject import Tables

# Caliper's columns: how repetitions are joined, and the digits that Caliper shows.
COUNTS = ("Succ", "Fail")
MEANS = (("Asked Rate (TPS)", 1), ("Send Rate (TPS)", 1), ("Max Latency (s)", 2),
         ("Min Latency (s)", 2), ("Avg Latency (s)", 2), ("Throughput (TPS)", 1))
EXTREMES = {"Max Latency (s)": max, "Min Latency (s)": min}
COLUMNS = ("Name", *COUNTS, *(name for name, _ in MEANS))
NOTHING = "-"  # as Caliper shows what is not defined


class Rounds(Subject):
    """Rounds of a ledger's workload, as Caliper reports them."""

    name, chapter = "caliper", "Ledger"

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints Caliper's table, one row a round; of a sweep, one a point and round."""
        print_table(_title(tables), *_shown(tables), texts=("Name",))

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report."""
        yield Section("Rounds", sentence(_title(tables)), tables=[
            Table(*_shown(tables), len(tables.keys) + 1)])


def rows_of(tables: Tables) -> list[list[str]]:
    """A row of cells for each point and round: the swept values, then Caliper's columns.

    Of several repetitions, Succ and Fail are sums, Max and Min Latency the extremes, the others
    means with half their 95 % confidence interval.
    """
    caliper = tables.caliper
    place = caliper.groupby(["point", "run"]).cumcount().rename("place")
    return [[*tables.values[point], rounds["Name"].iloc[0],
             *(str(int(rounds[column].sum())) for column in COUNTS),
             *(_cell(rounds[column].dropna().tolist(), column, digits) for column, digits in MEANS)]
            for (point, _), rounds in caliper.groupby(["point", place], sort=True)]


def _cell(values: list[float], column: str, digits: int) -> str:
    if not values:
        return NOTHING
    if column in EXTREMES:
        return f"{EXTREMES[column](values):.{digits}f}"
    mean, half = mean_of(values), half_width(values)
    if half > mean >= 0:
        return f"{mean:.{digits}f} (CI 0 to {mean + half:.{digits}f})"  # nothing here is ever less
    return f"{mean:.{digits}f}" if min(values) == max(values) else f"{mean:.{digits}f} ± {half:.{digits}f}"


def _shown(tables: Tables) -> tuple[list[str], list[list[str]]]:
    """Head and rows, without the rate that was asked for if no round's controller has one."""
    head, rows = [*tables.names, *COLUMNS], rows_of(tables)
    asked = len(tables.names) + COLUMNS.index(MEANS[0][0])
    if all(row[asked] == NOTHING for row in rows):
        return head[:asked] + head[asked + 1:], [row[:asked] + row[asked + 1:] for row in rows]
    return head, rows


def _title(tables: Tables) -> str:
    """What the numbers are of."""
    repetitions = tables.caliper["run"].nunique()
    if repetitions < 2:
        return "simulated rounds, in Caliper's format"
    return (f"simulated rounds, in Caliper's format: totals and extremes of {repetitions} repetitions; "
            "rates and average latency are means ± 95 % confidence interval (CI)")
