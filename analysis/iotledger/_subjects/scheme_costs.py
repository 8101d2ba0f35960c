# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tables of computation and communication costs that compare authentication schemes."""

from __future__ import annotations

import csv
import io
import re
from dataclasses import dataclass, field
from functools import cached_property
from typing import Callable, Collection, Iterator, Mapping, Sequence

import pandas as pd

from .._base import latex
from .._base.points import as_text_cell
from .._base.text import digits, listed, setting
from .._figures.report_page import Table

STEPS, OPERATIONS = "scheme_steps", "scheme_operations"  # the tables of the simulator
TLS = "tls"  # the built-in scheme
ALL_PARTIES = "all parties"  # no party's name has a space
ESTIMATED = "*"
VERSION = re.compile(r" v?\d.*")  # after the name of a library; its releases count as one
TO = " to "  # between the ends of a range
ORIGINS = {
    "measured": "measured",
    "published": "taken from published measurements",
    "estimated": "estimated, in whole or in part",
}

Cell = str | int | float
Rows = tuple[tuple[Cell, ...], ...]
Measured = Mapping[tuple[int, str], float]  # bytes, by point and scheme


@dataclass(frozen=True)
class Column:
    """A column of a table of costs."""

    name: str  # in CSV, with the base unit
    head: str  # for readers
    write: Callable[[Cell], str] = str
    latex: str = "r"  # its specification in a tabular


def _write_milliseconds(seconds: Cell) -> str:
    return digits(1000 * float(seconds), most=4)


def _write_count(count: Cell) -> str:
    return f"{count:,}"


def _write_range(counts: Cell) -> str:
    """Return a cell of `_make_range` with separators of thousands."""
    return TO.join(_write_count(int(count)) for count in str(counts).split(TO) if count)


def _make_range(numbers: Collection[float]) -> Cell:
    """Return the whole number that some numbers share, or else their range; empty for none."""
    if not numbers:
        return ""
    low, high = round(min(numbers)), round(max(numbers))
    return low if low == high else f"{low}{TO}{high}"


SCHEME = Column("scheme", "scheme", latex="l")
COMPUTATION = (
    SCHEME,
    Column("party", "party", latex="l"),
    Column("operations", "operations", latex=r"p{0.45\linewidth}"),
    Column("time_s", "time [ms]", _write_milliseconds),
)
COMMUNICATION = (
    SCHEME,
    Column("sizes", "message sizes [bit]", latex="l"),
    Column("messages", "messages"),
    Column("bits", "bits", _write_count),
    Column("wire_bytes", "bytes on the wire", _write_count),
)
MEASURED = Column("measured_bytes", "measured bytes", _write_range)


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
        texts = sum(column.latex != "r" for column in self.columns)
        return Table([column.head for column in self.columns], cells, texts)

    def to_csv(self) -> str:
        """Return it for spreadsheets, with numbers in base units."""
        text = io.StringIO()
        writer = csv.writer(text, lineterminator="\n")
        writer.writerow(column.name for column in self.columns)
        for row in self.rows:
            writer.writerow(as_text_cell(cell) if isinstance(cell, str) else cell for cell in row)
        return text.getvalue()

    def to_latex(self) -> str:
        """Return a table for the package booktabs."""
        table = self.to_table()
        lines = [
            r"\begin{table}",
            r"\centering",
            rf"\caption{{{latex.escape(self.title)}. {latex.escape(self.note)}}}",
            rf"\label{{tab:{self.name}}}",
            rf"\begin{{tabular}}{{{''.join(column.latex for column in self.columns)}}}",
            r"\toprule",
            _write_latex_row(table.head),
        ]
        for row in table.rows:
            lines += [r"\midrule"] if row[0] else []
            lines.append(_write_latex_row(row))
        text = "\n".join([*lines, r"\bottomrule", r"\end{tabular}", r"\end{table}", ""])
        return latex.note_engine(text)


@dataclass(frozen=True)
class Variant:
    """A scheme as one or more points of a sweep describe it."""

    steps: pd.DataFrame  # at the first of these points
    operations: pd.DataFrame  # likewise
    points: list[int] = field(default_factory=list)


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
                known[cells, operation_cells] = Variant(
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

    def _make_computation_table(self) -> CostTable:
        omitted = "socket costs"
        if TLS in self.variants:
            omitted += " and a TLS library's other work"
        notes = [f"Median times of the operations on each party's host, without {omitted}."]
        if (self.operations["origin"] == "estimated").any():
            notes.append(f"The cost of an operation with {ESTIMATED} is an estimate.")
        notes += self.describe_libraries(list(self.variants))
        rows = tuple(row for _, _, row in self._compare(_list_computations))
        return CostTable(
            "computation-costs", "Computation costs", " ".join(notes), COMPUTATION, rows
        )

    def _make_communication_table(self, measured: Measured) -> CostTable:
        omitted = ["acknowledgments", "retransmissions", "TCP's handshake"]
        if TLS in self.variants:
            omitted.append("TLS's session tickets")
        note = f"Bytes on the wire are those of the IP packets, without {listed(omitted)}."
        columns: Sequence[Column] = COMMUNICATION
        rows = []
        for name, points, row in self._compare(_list_messages):
            if measured:
                means = [measured[point, name] for point in points if (point, name) in measured]
                row = (*row, _make_range(means))
            rows.append(row)
        if measured:
            columns = (*columns, MEASURED)
            note += " Measured bytes include them: the mean per authentication until the run ended"
            has_range = any(TO in str(row[-1]) for row in rows)
            note += ", as a range over the sweep's points." if has_range else "."
        return CostTable("communication-costs", "Communication costs", note, columns, tuple(rows))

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
            labels = self._label(name, [sorted(group) for group in points.values()])
            for (alike, group), label in zip(points.items(), labels):
                for row in alike:
                    yield name, group, (label, *row)

    def _label(self, name: str, groups: Sequence[Sequence[int]]) -> list[str]:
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
    rows = variant.operations
    for party, of_party in variant.steps.groupby("party", sort=False):
        operations = describe_operations(rows[rows["party"] == party])
        yield str(party), operations, round(of_party["time_s"].sum(), 9)
    yield ALL_PARTIES, "", round(variant.steps["time_s"].sum(), 9)


def _list_messages(variant: Variant) -> Iterator[tuple[Cell, ...]]:
    messages = variant.steps[variant.steps["to"] != ""]
    bits = [int(size) for size in messages["bits"]]
    yield " + ".join(map(str, bits)), len(bits), sum(bits), int(messages["wire_bytes"].sum())


def describe_operations(rows: pd.DataFrame) -> str:
    """Return some rows of scheme_operations.csv as a sum, such as `8 × sha-256 + 2 × puf`."""
    terms = []
    for name, of_name in rows.groupby("operation", sort=False):
        mark = ESTIMATED if (of_name["origin"] == "estimated").any() else ""
        if not name:
            terms.append(f"{_write_milliseconds(of_name['time_s'].sum())} ms")
        elif count := int(of_name["count"].sum()):
            terms.append(f"{count} × {name}{mark}" if count > 1 else f"{name}{mark}")
    return " + ".join(terms)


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


def _write_latex_row(cells: Sequence[str]) -> str:
    return " & ".join(map(latex.escape, cells)) + r" \\"
