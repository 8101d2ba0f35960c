# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tables of computation and communication costs that compare authentication schemes."""

from __future__ import annotations

import csv
import io
import re
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Callable, Collection, Iterator, Mapping, Sequence

import pandas as pd

from .._base.points import as_text_cell
from .._base.text import listed, setting
from .._figures.report_page import Table
from .scheme_work import (
    ESTIMATED,
    PLACES,
    Term,
    Variant,
    sum_seconds,
    write_count,
    write_milliseconds,
)

STEPS, OPERATIONS = "scheme_steps", "scheme_operations"  # the tables of the simulator
TLS = "tls"  # the built-in scheme
ALL_PARTIES = "all parties"  # no party's name has a space
VERSION = re.compile(r" v?\d.*")  # after the name of a library; its releases count as one
TO = " to "  # between the ends of a range
# The name of each table's files, and its title.
COMPUTATION_NAMES = ("computation-costs", "Computation costs")
COMMUNICATION_NAMES = ("communication-costs", "Communication costs")
ORIGINS = {
    "measured": "measured",
    "published": "taken from published measurements",
    "estimated": "estimated, in whole or in part",
    "user": "given by the user",
}


@dataclass(frozen=True)
class Count:
    """A number that readers get as a formula in n, and spreadsheets as its value."""

    value: int
    formula: str

    def __str__(self) -> str:
        return str(self.value)


Cell = str | int | float | Count
Rows = tuple[tuple[Cell, ...], ...]
Measured = Mapping[tuple[int, str], float]  # bytes, by point and scheme


@dataclass(frozen=True)
class Column:
    """A column of a table of costs."""

    name: str  # in CSV, with the base unit
    head: str  # for readers
    write: Callable[[Any], str] = str
    is_text: bool = False


def _write_range(counts: Cell) -> str:
    """Return a cell of `make_range` with separators of thousands."""
    return TO.join(write_count(int(count)) for count in str(counts).split(TO) if count)


def make_range(numbers: Collection[float]) -> Cell:
    """Return the whole number that some numbers share, or else their range; empty for none."""
    if not numbers:
        return ""
    low, high = round(min(numbers)), round(max(numbers))
    return low if low == high else f"{low}{TO}{high}"


SCHEME = Column("scheme", "scheme", is_text=True)
COMPUTATION = (
    SCHEME,
    Column("party", "party", is_text=True),
    Column("operations", "operations", is_text=True),
    Column("time_s", "time [ms]", write_milliseconds),
)
COMMUNICATION = (
    SCHEME,
    Column("sizes", "message sizes [bit]", is_text=True),
    Column("messages", "messages", lambda count: str(count.formula)),
    Column("bits", "bits", write_count),
    Column("wire_bytes", "bytes on the wire", write_count),
)
MEASURED = Column("measured_bytes", "measured bytes", _write_range)
NODES = Column("n", "n", _write_range)  # only if a scheme has an n


@dataclass(frozen=True)
class CostTable:
    """One of the two tables."""

    name: str  # of its files, without the extension
    title: str
    note: str
    columns: Sequence[Column]
    rows: Rows

    def to_table(self) -> Table:
        """Return it for readers. A scheme is named only in its first row."""
        cells = [
            [column.write(cell) for column, cell in zip(self.columns, row)] for row in self.rows
        ]
        for above, row in zip(self.rows, cells[1:]):
            if row[0] == above[0]:
                row[0] = ""
        texts = sum(column.is_text for column in self.columns)
        return Table([column.head for column in self.columns], cells, texts)

    def to_csv(self) -> str:
        """Return it for spreadsheets, with numbers in base units."""
        text = io.StringIO()
        writer = csv.writer(text, lineterminator="\n")
        writer.writerow(column.name for column in self.columns)
        for row in self.rows:
            writer.writerow(as_text_cell(cell) if isinstance(cell, str) else cell for cell in row)
        return text.getvalue()


@dataclass(frozen=True)
class Schemes:
    """The described schemes of all points of a sweep."""

    steps: pd.DataFrame  # with the column `point`, and in its order
    operations: pd.DataFrame  # likewise
    values: Mapping[int, Mapping[str, str]]  # the swept values of each point, by short name

    def list_names(self) -> list[str]:
        """Return the schemes in the order in which the sweep runs them, and then the others.

        A resumed handshake follows the full one.
        """
        simulated = self.steps.loc[self.steps["simulated"] == 1, "scheme"]
        names = []
        for name in dict.fromkeys([*simulated, *self.steps["scheme"].unique()]):
            names += [name, *(other for other, full in self._resumed.items() if full == name)]
        return list(dict.fromkeys(names))

    @cached_property
    def _resumed(self) -> dict[str, str]:
        """The scheme of the full handshake, by that of each resumed one."""
        rows = self.steps[self.steps["resumes"] != ""]
        return dict(zip(rows["scheme"], rows["resumes"]))

    @cached_property
    def variants(self) -> dict[str, list[Variant]]:
        """The different descriptions of each scheme. Every point describes all, mostly alike."""
        operations = _split_by_scheme(self.operations)
        found: dict[str, dict[tuple[Rows, Rows], Variant]] = {}
        for (point, name), (places, cells) in _split_by_scheme(self.steps).items():
            operation_places, operation_cells = operations.get((point, name), ([], ()))
            known = found.setdefault(name, {})
            if (cells, operation_cells) not in known:
                known[cells, operation_cells] = Variant.from_tables(
                    self.steps.iloc[places], self.operations.iloc[operation_places]
                )
            known[cells, operation_cells].points.append(point)
        return {name: list(found[name].values()) for name in self.list_names()}

    def make_tables(self, measured: Measured | None = None) -> list[CostTable]:
        """Return the computation costs and the communication costs.

        @param measured what runs have measured; without any, that column is left out
        """
        return [self._make_computation_table(), self._make_communication_table(measured or {})]

    def describe_libraries(self, compared: Collection[str]) -> Iterator[str]:
        """Yield a line if the public-key costs of some schemes mix libraries on a party's host."""
        names = self.operations["scheme"].replace(self._resumed)
        rows = self.operations.assign(scheme=names)[names.isin(compared)]
        hosts: dict[tuple[str, ...], dict[str, None]] = {}  # profiles, by their libraries
        for (profile, _), of_host in rows.groupby(["profile", "party"], sort=False):
            libraries = tuple(
                sorted({VERSION.sub("", name) for name in of_host["library"] if name})
            )
            if len(libraries) > 1 and of_host["scheme"].nunique() > 1:
                hosts.setdefault(libraries, {})[str(profile)] = None
        mixes = [
            f"{listed(libraries)} on {listed(list(profiles))}"
            for libraries, profiles in hosts.items()
        ]
        if mixes:
            yield f"The public-key costs mix libraries: {'; '.join(mixes)}."

    @cached_property
    def has_n(self) -> bool:
        """Whether any scheme counts the nodes of a party."""
        return bool((self.steps["per"] != "").any())

    def describe_n(self) -> Iterator[str]:
        """Yield a sentence that says what n is, if any scheme has one."""
        schemes: dict[str, list[str]] = {}  # by the meaning of their n
        rows = self.steps.loc[self.steps["per"] != "", ["scheme", "per", "group"]]
        for name, party, group in rows.drop_duplicates().itertuples(index=False):
            meaning = f"of {party} in the largest group" if group else f"of {party}"
            schemes.setdefault(meaning, []).append(name)
        meanings = [
            meaning if len(schemes) == 1 else f"{meaning} for {listed(names)}"
            for meaning, names in schemes.items()
        ]
        if meanings:
            yield f"n is the number of nodes {'; '.join(meanings)}."

    def describe_units(self, compared: Collection[str]) -> Iterator[str]:
        """Yield a sentence if an authentication covers a group in only some of the schemes."""
        grouped = [name for name in self.variants if self.variants[name][0].group]
        grouped = [name for name in grouped if name in compared]
        single = [name for name in self.variants if name in compared and name not in grouped]
        if grouped and single:
            yield (
                f"One authentication covers a whole group in {listed(grouped)}, but a single "
                f"device in {listed(single)}."
            )

    def describe_computation(self) -> Iterator[str]:
        """Yield the sentences that say what the times of the operations cover."""
        omitted = "socket costs"
        if TLS in self.variants:
            omitted += " and a TLS library's other work"
        yield f"Median times of the operations on each party's host, without {omitted}."
        idle = []
        if (self.steps["ledger"] != "").any():
            idle.append("ledger calls")
        if (self.steps["wait_s"] > 0).any():
            idle.append("waits")
        if idle:
            yield f"The times are CPU times, and leave out the {listed(idle)}."
        if groups := [group for group in self.steps["group"].unique() if group]:
            yield f"The work of {listed(groups)} is that of one node, and the total has it n times."
        yield from self.describe_units(list(self.variants))
        if (self.operations["origin"] == "estimated").any():
            yield f"The cost of an operation with {ESTIMATED} is an estimate."
        yield from self.describe_libraries(list(self.variants))

    def describe_communication(self, has_measured: bool, has_range: bool) -> Iterator[str]:
        """Yield the sentences that say what the bytes cover.

        @param has_range whether the measured bytes of some row are a range
        """
        omitted = ["acknowledgments", "retransmissions", "TCP's handshake"]
        if TLS in self.variants:
            omitted.append("TLS's session tickets")
        yield f"Bytes on the wire are those of the IP packets, without {listed(omitted)}."
        if has_measured:
            end = ", as a range over the sweep's points." if has_range else "."
            yield (
                "Measured bytes include them: the mean per authentication until the run ended" + end
            )
        if (self.steps["ledger"] != "").any():
            where = "only in the measured bytes" if has_measured else "left out"
            yield f"The traffic of ledger calls is {where}."
        yield from self.describe_units(list(self.variants))

    def _make_computation_table(self) -> CostTable:
        notes = list(self.describe_computation())
        columns: Sequence[Column] = COMPUTATION
        if self.has_n:
            columns = (*columns, NODES)
            notes += [*self.describe_n(), "The times are evaluated at n."]
        rows = tuple(row[: len(columns)] for _, _, row in self._compare(_list_computations))
        return CostTable(*COMPUTATION_NAMES, " ".join(notes), columns, rows)

    def _make_communication_table(self, measured: Measured) -> CostTable:
        columns = [*COMMUNICATION, MEASURED] if measured else [*COMMUNICATION]
        rows = []
        has_range = False
        for name, points, (*cells, n) in self._compare(_list_messages):
            if measured:
                means = [measured[point, name] for point in points if (point, name) in measured]
                cells.append(make_range(means))
                has_range = has_range or TO in str(cells[-1])
            rows.append((*cells, n) if self.has_n else tuple(cells))
        notes = list(self.describe_communication(bool(measured), has_range))
        if self.has_n:
            columns.append(NODES)
            notes += [*self.describe_n(), "The bits and bytes are evaluated at n."]
        return CostTable(*COMMUNICATION_NAMES, " ".join(notes), columns, tuple(rows))

    def _compare(
        self, list_rows: Callable[[Variant], Iterator[tuple[Cell, ...]]]
    ) -> Iterator[tuple[str, list[int], tuple[Cell, ...]]]:
        """Yield the rows of each scheme, once for all points at which they are the same.

        Each comes after the name of its scheme and these points.
        """
        for name, variants in self.variants.items():
            points: dict[Rows, list[int]] = {}
            for variant in variants:
                points.setdefault(tuple(list_rows(variant)), []).extend(variant.points)
            labels = self.label(name, [sorted(group) for group in points.values()])
            for (alike, group), label in zip(points.items(), labels):
                for row in alike:
                    yield name, group, (label, *row)

    def label(self, name: str, groups: Sequence[Sequence[int]]) -> list[str]:
        """Return a scheme's name for each group of points, with the values that set it apart."""
        if len(groups) == 1:
            return [name]
        keys = [key for key in self.values[groups[0][0]] if key != "scheme"]
        texts = [
            {key: list(dict.fromkeys(self.values[point][key] for point in group)) for key in keys}
            for group in groups
        ]
        telling = [key for key in keys if any(group[key] != texts[0][key] for group in texts)]
        return [
            f"{name} ({', '.join(setting(key, listed(group[key], 'or')) for key in telling)})"
            for group in texts
        ]


def _split_by_scheme(rows: pd.DataFrame) -> dict[tuple[int, str], tuple[list[int], Rows]]:
    """Return the places of the rows of each point and scheme, and the cells that describe it."""
    described = rows.drop(columns=["point", "run", "simulated"], errors="ignore").fillna(0)
    cells = list(described.itertuples(index=False, name=None))
    places: dict[tuple[int, str], list[int]] = {}
    for place, owner in enumerate(zip(rows["point"], rows["scheme"])):
        places.setdefault(owner, []).append(place)
    return {
        owner: (owned, tuple(cells[place] for place in owned)) for owner, owned in places.items()
    }


def _list_computations(variant: Variant) -> Iterator[tuple[Cell, ...]]:
    """Yield the cells of COMPUTATION after the scheme, and n."""
    n = variant.n or ""
    for party, steps in variant.parties.items():
        yield party, describe_operations(variant.list_work(party)), sum_seconds(steps), n
    of_members = variant.parties.get(variant.group, [])
    total = sum_seconds(variant.steps) + (variant.n - 1) * sum_seconds(of_members)
    yield ALL_PARTIES, "", round(total, PLACES), n


def _list_messages(variant: Variant) -> Iterator[tuple[Cell, ...]]:
    """Yield the cells of COMMUNICATION after the scheme, and n."""
    count = variant.count_messages()
    yield (
        " + ".join(message.format() for message in variant.messages.values()),
        Count(int(count.evaluate(variant.n)), count.format()),
        int(variant.sum_bits().evaluate(variant.n)),
        variant.sum_wire_bytes(),
        variant.n or "",
    )


def describe_operations(terms: Sequence[Term]) -> str:
    """Return a party's work as a sum, such as `8 × sha-256 + 2 × puf + ledger read`."""
    return " + ".join(term.format() for term in terms)


def describe_origins(rows: pd.DataFrame) -> Iterator[str]:
    """Say where the costs in scheme_operations.csv or computations.csv come from."""
    rows = rows[["origin", "profile", "operation"]].astype(str)
    rows["operation"] = rows["operation"].replace("", "the steps' plain times")
    rows["profile"] = rows["profile"].mask(rows["origin"] == "given", "")
    for (origin, profile), of_origin in rows.groupby(["origin", "profile"]):
        names = listed(sorted(set(of_origin["operation"])))
        if profile:
            yield f"For the profile {profile}, the costs of {names} were {ORIGINS[origin]}."
        else:
            yield f"The costs of {names} were given in the scenario."
