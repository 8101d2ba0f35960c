# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The joules of resources.csv, for a node and for each thing that nodes did."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import numpy as np
import pandas as pd

from .._base.quantities import Quantity
from .._base.text import human, print_table
from .._figures.report_page import Section, Table
from .subject import by_quantity, points_in
from .usage import JOULES, measured

if TYPE_CHECKING:
    from .tables import Tables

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
    """What summary.csv says of the joules for one reading, operation, message, request or
    transaction.
    """
    known = measured(tables.resources).dropna(subset=COLUMNS, how="all")
    for work, role, counts in _work(tables, set(known["role"])):
        samples = known[known["role"] == role]
        if work == "transaction":
            joules = _in_workload(samples, tables.workload).groupby(RUN)[COLUMNS].sum(min_count=1)
        elif "resources" in tables.shares:
            joules = (
                pd.concat(
                    rows[(rows["role"] == role) & (rows.get("measured_s") != 0)]
                    .groupby(RUN)[COLUMNS]
                    .sum(min_count=1)
                    for rows in tables.pieces("resources", ["role"], [*COLUMNS, "measured_s"])
                )
                .groupby(RUN)
                .sum(min_count=1)
            )
        else:
            joules = samples.groupby(RUN)[COLUMNS].sum(min_count=1)
        for point, runs in joules.div(counts, axis=0).reset_index().groupby("point"):
            for part, column in JOULES:
                yield Quantity(point, f"energy.{role}.{work}{part}", "J", runs[column], runs)


def _work(tables: Tables, roles: set[str]) -> Iterator[tuple[str, str, pd.Series]]:
    """What some roles work for, the role, and how many of these each run has, however they ended.
    """
    # In the order of summary.csv.
    for activity in sorted(
        tables.activities, key=lambda own: (own.work != "reading", own.work == "message")
    ):
        if roles and len(tables.rows(activity)):
            yield from (
                (activity.work, role, counts)
                for role, counts in activity.work_of(tables, roles).items()
            )


def _in_workload(samples: pd.DataFrame, workload: pd.DataFrame) -> pd.DataFrame:
    """The samples that overlap a ledger's workload, without the idle joules of the time before and
    after it.
    """
    rows = samples.merge(workload.reset_index(), on=RUN)
    overlap = np.minimum(rows["time_s"], rows["end"]) - np.maximum(rows["begin_s"], rows["begin"])
    outside = rows["idle_j"] * (1 - overlap / rows["measured_s"]).clip(lower=0)
    return rows.assign(idle_j=rows["idle_j"] - outside, energy_j=rows["energy_j"] - outside)[
        overlap > 0
    ]


def _subjects(summary: pd.DataFrame) -> list[tuple[str, str]]:
    """The roles that have joules, each with what it works for, or with NODE if that is not counted.
    """
    works: dict[str, dict[str, None]] = {}
    for name in summary.loc[summary["unit"] == "J", "quantity"].unique():
        _, role, *rest = name.split(".")
        works.setdefault(role, {}).update(
            (word, None) for word in rest if f".{word}" not in dict(JOULES)
        )
    return [(role, work) for role, own in works.items() for work in own or [NODE]]


def _table(tables: Tables, summary: pd.DataFrame) -> Table:
    """A row for each point, role and what it works for."""
    found, subjects, rows = by_quantity(summary), _subjects(summary), []
    sleeps = summary["quantity"].str.fullmatch(r"energy\..*\.sleep").any()
    parts = [part for part, _ in JOULES if sleeps or part not in (".sleep", ".wake")]

    def mean(point: int, name: str) -> str:
        row = found.get((point, f"energy.{name}"))
        return human(row["mean"], row["unit"]) if row else ""

    for point in points_in(summary):
        for role, work in subjects:
            each = [
                mean(point, f"{role}{'' if work == NODE else f'.{work}'}{part}") for part in parts
            ]
            if any(each):
                rows.append(
                    [
                        *tables.values[point],
                        role,
                        work,
                        *each,
                        mean(point, role),
                        mean(point, f"{role}.power"),
                    ]
                )
    return Table(
        [
            *tables.names,
            "role",
            "per",
            *(part[1:] or "energy" for part in parts),
            "total per node",
            "mean power",
        ],
        rows,
        len(tables.keys) + 2,
    )


def _has_all_machines(table: Table) -> bool:
    return all(row[table.text_columns] for row in table.rows)


def _notes(tables: Tables, table: Table) -> list[str]:
    """What a reader has to know about the table."""
    return [
        *([] if _has_all_machines(table) else [RADIO_ONLY]),
        *(
            note
            for own in tables.activities
            if len(tables.rows(own))
            for note in own.energy_notes(tables)
        ),
    ]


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
            "energy, additional energy for computation (busy), radio energy, and any energy for deep sleep "
            "and waking up." + "".join(f" {note}" for note in _notes(tables, table)),
            tables=[table],
        )
