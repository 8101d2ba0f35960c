# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The joules of resources.csv, for a node and for each thing that nodes did."""

from __future__ import annotations

from typing import Iterator

import numpy as np
import pandas as pd

from .._base.quantities import Quantity
from .._base.text import human, print_table
from .._figures.report_page import Section, Table
from .outcomes import activities_of
from .subject import Tables, by_quantity, points_in
from .usage import JOULES, measured

RUN = ["point", "run"]
COLUMNS = [column for _, column in JOULES]
NODE = "node"
RADIO_ONLY = (
    "If a row shows only radio energy, its host has no power model: use the profile esp32 or "
    "raspberry-pi-4, or set hosts.NAME.power."
)


def is_known(tables: Tables) -> bool:
    """Whether any node has joules."""
    return bool(tables.resources[COLUMNS].notna().any(axis=None))


def quantities(tables: Tables) -> Iterator[Quantity]:
    """Yield the joules per reading, operation, message, request or transaction for summary.csv."""
    known = measured(tables.resources).dropna(subset=COLUMNS, how="all")
    for work, role, counts in _work(tables, set(known["role"])):
        samples = known[known["role"] == role]
        if work == "transaction":
            joules = _in_workload(samples, tables.workload).groupby(RUN)[COLUMNS].sum(min_count=1)
        elif "resources" in tables.shares:
            joules = _sum_all_rows(tables, role)
        else:
            joules = samples.groupby(RUN)[COLUMNS].sum(min_count=1)
        for point, runs in joules.div(counts, axis=0).reset_index().groupby("point"):
            for part, column in JOULES:
                yield Quantity(point, f"energy.{role}.{work}{part}", runs[column], runs)


def _sum_all_rows(tables: Tables, role: str) -> pd.DataFrame:
    """Return a role's joules by point and run, from all rows of a sampled resources.csv."""
    sums = []
    for rows in tables.pieces("resources", ["role"], [*COLUMNS, "measured_s"]):
        of_role = rows[(rows["role"] == role) & (rows["measured_s"] != 0)]
        sums.append(of_role.groupby(RUN)[COLUMNS].sum(min_count=1))
    return pd.concat(sums).groupby(RUN).sum(min_count=1)


def _work(tables: Tables, roles: set[str]) -> Iterator[tuple[str, str, pd.Series]]:
    """Yield a unit of work, a role that works for it, and its count per run, failures included."""
    activities = activities_of(tables)
    # In the order of summary.csv.
    activities.sort(key=lambda activity: (activity.work != "reading", activity.work == "message"))
    for activity in activities:
        # `rows` lacks unfinished publishes, which took energy too.
        if roles and (len(tables.rows(activity)) or len(tables.count(activity.name))):
            for role, counts in activity.work_of(tables, roles).items():
                yield activity.work, role, counts


def _in_workload(samples: pd.DataFrame, workload: pd.DataFrame) -> pd.DataFrame:
    """Return the samples that overlap a ledger's workload, without the idle joules outside it."""
    rows = samples.merge(workload.reset_index(), on=RUN)
    overlap = np.minimum(rows["time_s"], rows["end"]) - np.maximum(rows["begin_s"], rows["begin"])
    outside = rows["idle_j"] * (1 - overlap / rows["measured_s"]).clip(lower=0)
    rows = rows.assign(idle_j=rows["idle_j"] - outside, energy_j=rows["energy_j"] - outside)
    return rows[overlap > 0]


def _subjects(summary: pd.DataFrame) -> list[tuple[str, str]]:
    """Return each role that has joules with its unit of work, or NODE if none is counted."""
    works: dict[str, dict[str, None]] = {}
    for name in summary.loc[summary["unit"] == "J", "quantity"].unique():
        _, role, *rest = name.split(".")
        works.setdefault(role, {}).update(
            (word, None) for word in rest if f".{word}" not in dict(JOULES)
        )
    return [(role, work) for role, of_role in works.items() for work in of_role or [NODE]]


def _table(tables: Tables, summary: pd.DataFrame) -> Table:
    """A row for each point, role and what it works for."""
    found = by_quantity(summary)
    subjects = _subjects(summary)
    sleeps = summary["quantity"].str.fullmatch(r"energy\..*\.sleep").any()
    parts = [part for part, _ in JOULES if sleeps or part not in (".sleep", ".wake")]

    def mean(point: int, name: str) -> str:
        row = found.get((point, f"energy.{name}"))
        return human(row["mean"], row["unit"]) if row else ""

    rows = []
    for point in points_in(summary):
        for role, work in subjects:
            prefix = role if work == NODE else f"{role}.{work}"
            joules = [mean(point, prefix + part) for part in parts]
            if any(joules):
                per_node = [mean(point, role), mean(point, f"{role}.power")]
                rows.append([*tables.values[point], role, work, *joules, *per_node])
    part_names = [part[1:] or "energy" for part in parts]
    head = [*tables.names, "role", "per", *part_names, "total per node", "mean power"]
    return Table(head, rows, len(tables.keys) + 2)


def _has_all_machines(table: Table) -> bool:
    return all(row[table.text_columns] for row in table.rows)


def _notes(tables: Tables, table: Table) -> list[str]:
    """Return the notes that a reader needs to understand the table."""
    notes = [] if _has_all_machines(table) else [RADIO_ONLY]
    for activity in activities_of(tables):
        if len(tables.rows(activity)):
            notes.extend(activity.energy_notes(tables))
    return notes


def print_summary(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints the joules at each point, if any are known."""
    if (summary["unit"] == "J").any():
        table = _table(tables, summary)
        print_table("energy", table.head, table.rows, ("role", "per"))
        for note in _notes(tables, table):
            print(note)


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    if (summary["unit"] == "J").any():
        table = _table(tables, summary)
        yield Section(
            "Energy",
            "The column 'energy' is the energy of all nodes of a role, divided by the number of "
            "items (such as readings) named in the column 'per'. This energy is the sum of idle "
            "energy, additional energy for computation (busy), radio energy, and any energy for "
            "deep sleep and waking up." + "".join(f" {note}" for note in _notes(tables, table)),
            tables=[table],
        )
