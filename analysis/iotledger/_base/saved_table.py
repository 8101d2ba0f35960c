# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads a table of measurements as people, programs and spreadsheets save it.

    Runs of March                 titles and comments, before the header
    Op;In flight;lat_mean [ms]    names in any case, with spaces, perhaps with a unit
    get;1.000;4,7                 separated by commas, semicolons, tabs or bars

What could mean two things is refused with both. The rules for numbers are those of recorded times
(doc/writing.rst).
"""

from __future__ import annotations

import csv
import math
import re
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from pathlib import Path
from typing import Iterator, Mapping, Sequence

from .points import find_unit
from .text import clipped
from .text_encoding import decode

SEPARATORS = ",;\t|"
MOST_DIGITS = 15  # that a double holds; a spreadsheet may save 0.33 as 0.33000000000000002
MISSING = ("", "na", "n/a", "#n/a", "nan", "null", "none", "-", "\N{EN DASH}", "\N{EM DASH}")
# A column's kind is the base unit of its numbers, or one of these.
COUNT = "count"
NUMBER = "number"
RATE = "1/s"
EXPECTED = {
    COUNT: "a whole number",
    NUMBER: "a number",
    RATE: "a number per second",
    "s": "a time such as 0.25 or 250ms",
    "B": "a size such as 2048 or 2KB",
}
# A number as it is written in a cell: digits, exponent, unit.
WRITTEN = re.compile(r"([-+]?[.,]?\d[\d.,]*)([eE][-+]?\d+)?\s*([^\d\s.,]*|1/s)")
GROUPS = re.compile(r"(?<=\d)[\s'\u2019_](?=\d{3}(?!\d))")  # what else stands between thousands
HEADING = re.compile(r"(.*?)(?:\s*[\[(]\s*(.*?)\s*[\])])?", re.DOTALL)  # name, unit


class TableError(ValueError):
    """A table that cannot be read, in one line."""


class NoHeader(TableError):
    """No line of the file names the needed columns."""


@dataclass(frozen=True)
class Row:
    """The cells of a row by the names of their columns, without those that are empty."""

    line: int  # of the file, from 1
    cells: Mapping[str, str]


class SavedTable:
    """The rows of a file. Column names are in lower case, with _ between words."""

    def __init__(
        self,
        path: Path,
        needed: Sequence[str],
        kinds: Mapping[str, str],
        excerpt: Sequence[tuple[int, str]] = (),
    ):
        """Read a file.

        @param needed columns by which the header is found
        @param kinds of the columns that have numbers
        @param excerpt lines with their numbers, to read instead of the whole file
        @throws OSError, TableError
        """
        self._path = path
        self._kinds = kinds
        self._numbers: Sequence[int]
        if excerpt:
            lines = [line for _, line in excerpt]
            self._numbers = [number for number, _ in excerpt]
        else:
            lines = re.split(r"\r\n|\r|\n", decode(path.read_bytes()))
            self._numbers = range(1, len(lines) + 1)
        place, self._separator, headings = self._find_header(lines, needed)
        self.columns = [name for name, _ in headings]
        self._units = dict(headings)
        header_line = self._numbers[place]
        for name, unit in headings:
            if name and self.columns.count(name) > 1:
                raise TableError(
                    f"{path}: row {header_line}: expected each column once, got {name} again"
                )
            if name in kinds and _factor(unit, kinds[name]) is None:
                header = Row(header_line, {name: unit})
                raise self.error(header, name, f"the unit of {EXPECTED[kinds[name]]}")
        self.rows = list(self._read_rows(lines, place))

    def error(self, row: Row, column: str, expected: str, hint: str = "") -> TableError:
        """Return the error to raise for a wrong cell."""
        cell = clipped(row.cells.get(column, ""))
        message = f"{self._path}: row {row.line}: {column}: expected {expected}, got {cell!r}"
        if hint:
            message += f" ({hint})"
        return TableError(message)

    def number(self, row: Row, column: str) -> float:
        """Return a cell's value in the base unit of its column, or NaN if it has none.

        @throws TableError
        """
        digits, factor = self._read(row, column)
        value = float(digits) * factor
        kind = self._kinds[column]
        is_valid = math.isfinite(value) and (kind != COUNT or value.is_integer())
        if digits != "nan" and not is_valid:
            raise self.error(row, column, EXPECTED[kind])
        return value

    def step(self, row: Row, column: str) -> float:
        """Return the resolution of a cell in the base unit, such as 0.01 for 2.50.

        The result is NaN if the cell has no value.
        """
        if math.isnan(self.number(row, column)):
            return math.nan
        digits, factor = self._read(row, column)
        if len(digits) > MOST_DIGITS:
            digits = f"{float(digits):.{MOST_DIGITS}g}"
        return float(f"1e{Decimal(digits).as_tuple().exponent}") * factor

    def _read(self, row: Row, column: str) -> tuple[str, float]:
        """Return a cell's number in Python's notation, and the factor of its unit."""
        text = row.cells.get(column, "")
        kind = self._kinds[column]
        if text.lower() in MISSING:
            return "nan", 1.0
        match = _split(text)
        if not match:
            raise self.error(row, column, EXPECTED[kind])
        factor = _factor(match[3] or self._units[column], kind)
        readings = _readings(match[1])
        if factor is None or not readings:
            raise self.error(row, column, EXPECTED[kind])
        if len(set(readings.values())) > 1:
            # Only a spreadsheet with decimal commas writes 1.000, and it does not separate columns
            # by commas.
            is_usual = "." in match[1] and (self._separator == "," or kind != COUNT)
            marks = self._decimal_marks or ({"."} if is_usual else set())
            if len(marks) != 1:
                meanings = " or ".join(f"{float(digits):g}" for digits in readings.values())
                expected = "a number without a separator of thousands"
                raise self.error(row, column, expected, f"it may mean {meanings}")
            readings = {mark: readings[mark] for mark in marks}
        return next(iter(readings.values())) + (match[2] or ""), factor

    @cached_property
    def _decimal_marks(self) -> set[str]:
        """The decimal marks of the numbers that can be read in one way only."""
        marks: set[str] = set()
        for row in self.rows:
            for column, text in row.cells.items():
                match = _split(text) if column in self._kinds else None
                if not match:
                    continue
                readings = _readings(match[1])
                if len(readings) == 1:
                    marks.update(readings)
        return marks

    def _find_header(
        self, lines: Sequence[str], needed: Sequence[str]
    ) -> tuple[int, str, list[tuple[str, str]]]:
        """Find the first line that has the needed columns.

        @return its index, its separator, and the name and unit of each column
        """
        missing = list(needed)
        for place, line in enumerate(lines):
            if not line.strip() or line.lstrip().startswith("#"):
                continue
            for separator in SEPARATORS:
                reader = csv.reader(
                    [_without_comment(line)], delimiter=separator, skipinitialspace=True
                )
                try:
                    headings = [_heading(cell) for cell in next(reader)]
                except csv.Error:
                    continue
                lacking = [name for name in needed if name not in dict(headings)]
                if not lacking:
                    return place, separator, headings
                missing = min(missing, lacking, key=len)
        raise NoHeader(
            f"{self._path}: expected a column {missing[0]}, in a header with {', '.join(needed)}"
        )

    def _read_rows(self, lines: Sequence[str], header: int) -> Iterator[Row]:
        reader = csv.reader(
            (f"{_without_comment(line)}\n" for line in lines[header + 1 :]),
            delimiter=self._separator,
            skipinitialspace=True,
        )
        width = max(place for place, name in enumerate(self.columns, 1) if name)
        try:
            for cells in reader:
                cells = [cell.strip() for cell in cells]
                line = self._numbers[header + reader.line_num]
                if not any(cells):
                    continue
                if [_heading(cell)[0] for cell in cells[:width]] == self.columns[:width]:
                    continue  # tables that were joined repeat their header
                if any(cells[len(self.columns) :]):
                    hint = " (a number with a comma needs quotes)" if self._separator == "," else ""
                    raise TableError(
                        f"{self._path}: row {line}: expected {len(self.columns)} cells as in the "
                        f"header, got {len(cells)}{hint}"
                    )
                filled = {name: cell for name, cell in zip(self.columns, cells) if name and cell}
                yield Row(line, filled)
        except csv.Error as error:
            raise TableError(
                f"{self._path}: row {self._numbers[header + reader.line_num]}: expected a row of a "
                f"table, got {error}"
            ) from None


def _without_comment(line: str) -> str:
    """Return a line up to a # that is outside quotes and not a spreadsheet error such as #N/A."""
    if line.lstrip().startswith(("#", '"#')):
        return ""
    for match in re.finditer(r"#(?![A-Z/0]+[!?]|N/A)", line):
        before = line[: match.start()]
        if before.count('"') % 2 == 0:
            return before
    return line


def _heading(cell: str) -> tuple[str, str]:
    match = HEADING.fullmatch(cell.strip())
    assert match  # every text does
    return re.sub(r"[\s_-]+", "_", match[1].lower()), match[2] or ""


def _split(text: str) -> re.Match[str] | None:
    return WRITTEN.fullmatch(GROUPS.sub("", text).replace("\N{MINUS SIGN}", "-"))


def _factor(unit: str, kind: str) -> float | None:
    """Return the factor from a unit to a column's base unit, or None if it is of another kind."""
    known = find_unit(unit)
    return known.factor if known and (not unit or (known.base or NUMBER) == kind) else None


def _readings(digits: str) -> dict[str, str]:
    """Return what some digits may mean, in Python's notation, for each possible decimal mark."""
    return {
        mark: digits.replace(between, "").replace(mark, ".")
        for mark, between in ((".", ","), (",", "."))
        if re.fullmatch(rf"[-+]?(\d*|[1-9]\d{{0,2}}([{between}]\d{{3}})+)([{mark}]\d*)?", digits)
    }
