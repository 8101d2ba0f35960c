# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tables of computation and communication costs that compare authentication schemes."""

from __future__ import annotations

import csv
import io
import re
from dataclasses import dataclass
from typing import Callable, Iterator, Mapping, Sequence

import pandas as pd

from .._base.text import digits, listed, setting
from .._figures.report_page import Table

STEPS, OPERATIONS = "scheme_steps", "scheme_operations"  # the tables of the simulator
ALL_PARTIES = "all parties"  # no party's name has a space
ESTIMATED = "*"
ORIGINS = {
    "measured": "measured",
    "published": "taken from published measurements",
    "estimated": "estimated, in whole or in part",
}
LATEX_WORDS = {"\\": r"\textbackslash{}", "~": r"\textasciitilde{}", "^": r"\textasciicircum{}"}
LATEX_WORDS |= {"<": r"\textless{}", ">": r"\textgreater{}", "×": r"$\times$"}
LATEX_WORDS |= {"[": "{[}", "|": r"\textbar{}"}  # a row cannot begin with a bracket

Cell = str | int | float
Rows = tuple[tuple[Cell, ...], ...]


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
        """Return it with numbers in base units."""
        text = io.StringIO()
        writer = csv.writer(text, lineterminator="\n")
        writer.writerows([[column.name for column in self.columns], *self.rows])
        return text.getvalue()

    def to_latex(self) -> str:
        """Return a table for the package booktabs."""
        table = self.to_table()
        lines = [
            r"\begin{table}",
            r"\centering",
            rf"\caption{{{_escape(self.title)}. {_escape(self.note)}}}",
            rf"\label{{tab:{self.name}}}",
            rf"\begin{{tabular}}{{{''.join(column.latex for column in self.columns)}}}",
            r"\toprule",
            _write_latex_row(table.head),
        ]
        for row in table.rows:
            lines += [r"\midrule"] if row[0] else []
            lines.append(_write_latex_row(row))
        return "\n".join([*lines, r"\bottomrule", r"\end{tabular}", r"\end{table}", ""])


@dataclass(frozen=True)
class Schemes:
    """The described schemes of all points of a sweep."""

    steps: pd.DataFrame  # with the column `point`
    operations: pd.DataFrame  # likewise
    values: Mapping[int, Mapping[str, str]]  # the swept values of each point, by short name

    def list_names(self) -> list[str]:
        """Return the schemes in the order in which the sweep names them, and then the others."""
        described = list(self.steps["scheme"].unique())
        swept = [values.get("scheme") for values in self.values.values()]
        return [name for name in dict.fromkeys([*swept, *described]) if name in described]

    def make_tables(self) -> list[CostTable]:
        """Return the computation costs and the communication costs."""
        computation = self._compare(self._list_computations)
        note = "Median times on each party's host."
        if (self.operations["origin"] == "estimated").any():
            note += f" The cost of an operation with {ESTIMATED} is an estimate."
        omitted = ["acknowledgments", "retransmissions", "TCP's handshake"]
        if "tls" in self.list_names():
            omitted.append("TLS's session tickets")
        wire = f"Bytes on the wire are those of the IP packets, without {listed(omitted)}."
        communication = self._compare(self._list_messages)
        return [
            CostTable("computation-costs", "Computation costs", note, COMPUTATION, computation),
            CostTable(
                "communication-costs", "Communication costs", wire, COMMUNICATION, communication
            ),
        ]

    def _compare(self, list_rows: Callable[[pd.DataFrame], Iterator[tuple[Cell, ...]]]) -> Rows:
        """Return the rows of each scheme, once for all points at which they are the same."""
        rows: list[tuple[Cell, ...]] = []
        for name in self.list_names():
            variants: dict[Rows, list[int]] = {}
            for point, steps in self.steps[self.steps["scheme"] == name].groupby("point"):
                variants.setdefault(tuple(list_rows(steps)), []).append(int(point))
            for variant, label in zip(variants, self._label(name, list(variants.values()))):
                rows += [(label, *row) for row in variant]
        return tuple(rows)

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

    def _list_computations(self, steps: pd.DataFrame) -> Iterator[tuple[Cell, ...]]:
        point, scheme = steps.iloc[0][["point", "scheme"]]
        rows = self.operations
        rows = rows[(rows["point"] == point) & (rows["scheme"] == scheme)]
        for party, of_party in steps.groupby("party", sort=False):
            operations = describe_operations(rows[rows["party"] == party])
            yield str(party), operations, round(of_party["time_s"].sum(), 9)
        yield ALL_PARTIES, "", round(steps["time_s"].sum(), 9)

    @staticmethod
    def _list_messages(steps: pd.DataFrame) -> Iterator[tuple[Cell, ...]]:
        messages = steps[steps["to"] != ""]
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
    return " & ".join(map(_escape, cells)) + r" \\"


def _escape(text: str) -> str:
    """Return a text in which LaTeX finds no command."""
    return re.sub(
        r"^\[|[\\~^<>×&%$#_{}|]", lambda match: LATEX_WORDS.get(match[0], f"\\{match[0]}"), text
    )
