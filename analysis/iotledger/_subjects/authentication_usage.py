# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""authentication_bytes.csv and authentication_energy.csv: what one authentication uses."""

from __future__ import annotations

from typing import Iterator, Sequence

import pandas as pd

from .._base.frames import groups
from .._base.quantities import Quantity
from .._base.text import human, print_table
from .._figures.report_page import Section, Table
from .subject import Subject, Tables, by_quantity, points_in

CHAPTER = "Authentication"
ALL = "all"  # the row of authentication_bytes.csv that covers every authentication of a run
# The last step of each quantity's name, and its column.
ADDED_PARTS = {"added": "added_j", "added-cpu": "busy_j", "added-radio": "radio_j"}


class AuthenticationBytes(Subject):
    """The IP bytes that each run has measured."""

    name, chapter = "authentication_bytes", CHAPTER

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        rows = _with_authentications(tables.rows(self))
        for (point,), runs in groups(rows[rows["covers"] == ALL], "point"):
            sizes = runs["ip_bytes"] / runs["authentications"]
            yield Quantity(point, "authentication.ip-bytes", sizes, runs)


class AuthenticationEnergy(Subject):
    """The energy that authentications add at each party."""

    name, chapter = "authentication_energy", CHAPTER

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        rows = _with_authentications(tables.rows(self))
        for (point, party), runs in groups(rows, "point", "party"):
            for part, column in ADDED_PARTS.items():
                joules = runs[column] / runs["authentications"]
                yield Quantity(point, f"{_name_total(party)}.{part}", joules, runs)

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        if (table := _make_energy_table(tables, summary)).rows:
            print_table("energy added per authentication", table.head, table.rows, ("party",))

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        if (table := _make_energy_table(tables, summary)).rows:
            yield Section(
                "Energy added per authentication",
                "What all nodes of a party use for one authentication, beyond what they use in the "
                "same time without authentications.",
                tables=[table],
            )


def find_measured_bytes(tables: Tables) -> dict[tuple[int, str], float]:
    """Return the mean IP bytes of an authentication, by point and scheme of scheme_steps.csv.

    Where a point has resumed handshakes, the full ones alone stand for their scheme.
    """
    rows = tables.authentication_bytes
    is_all = rows["covers"] == ALL
    is_divided = rows["point"].isin(rows.loc[~is_all, "point"])
    rows = _with_authentications(rows[~(is_all & is_divided)])
    return {
        (int(point), str(scheme)): runs["ip_bytes"].sum() / runs["authentications"].sum()
        for (point, scheme), runs in groups(rows, "point", "scheme")
    }


def describe_added_energy(tables: Tables, quantities: Sequence[str]) -> Iterator[str]:
    """Say what an authentication adds, if some quantities have only the energy with idle time."""
    rows = _with_authentications(tables.authentication_energy).dropna(subset="added_j")
    for party in tables.nodes["role"].unique():
        added = f"{_name_total(party)}.added"
        if _name_total(party) not in quantities or added in quantities:
            continue
        of_party = rows[rows["party"] == party]
        if of_party.empty:
            yield f"To leave out the idle time, run the scenario again, and ask for {added}."
            continue
        means = (
            (of_party["added_j"] / of_party["authentications"]).groupby(of_party["point"]).mean()
        )
        ends = dict.fromkeys(human(joules, "J") for joules in (means.min(), means.max()))
        yield f"Without the idle time, an authentication adds {' to '.join(ends)} ({added})."


def share_added_energy(rows: pd.DataFrame, part: str) -> dict[str, float]:
    """Return the shares of `busy` and `radio` in one of ADDED_PARTS, for a party's rows."""
    column = ADDED_PARTS[part]
    whole = rows[column].sum()
    uses = [use for use in ("busy", "radio") if column in ("added_j", f"{use}_j")]
    return {use: rows[f"{use}_j"].sum() / whole for use in uses if whole > 0}


def _name_total(party: str) -> str:
    """Return the name of a party's energy per authentication, which includes its idle time."""
    return f"energy.{party}.authentication"


def _with_authentications(rows: pd.DataFrame) -> pd.DataFrame:
    return rows[rows["authentications"] > 0]


def _make_energy_table(tables: Tables, summary: pd.DataFrame) -> Table:
    """Return a row for each point and party that has figures."""
    found = by_quantity(summary[summary["unit"] == "J"])
    parties = tables.authentication_energy["party"].unique()
    rows = []
    for point in points_in(summary):
        for party in parties:
            parts = [found.get((point, f"{_name_total(party)}.{part}")) for part in ADDED_PARTS]
            if any(parts):
                joules = [human(part["mean"], "J") if part else "" for part in parts]
                rows.append([*tables.values[point], party, *joules])
    return Table([*tables.names, "party", "added", "CPU", "radio"], rows, len(tables.keys) + 1)
