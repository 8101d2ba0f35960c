# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds Caliper's tables of performance in a page, a log or a saved sheet, and tells the summary
from its repetitions.

Caliper writes each round twice: in a table of its own, and in the summary. The summary comes first
in report.html, and last in the console. Tables of resources stand between them.

Source: Hyperledger Caliper 0.1 to 0.7.1, packages/caliper-core/lib/manager/report: report.js and
template/report.html; and the monitors in lib/manager/monitors.
"""

from __future__ import annotations

import csv
import re
from collections import Counter
from dataclasses import dataclass, field
from html.parser import HTMLParser
from typing import Iterable, Iterator, Sequence

from .._base.saved_table import MISSING
from .._base.text import noun
from . import log_lines
from .text_file import TextFile, list_some

# Characters of a page; a round with the charts of 20 containers takes about 30,000.
MOST_PAGE = 64 * 2**20
MOST_ROWS = 100_000  # of all tables
LONGEST = 2**13  # characters of a row
MOST_BREAKS = 20  # of lines within the cells of a row
FEWEST_COLUMNS = 3  # that make a header Caliper's
_LATENCY = r"\.? ?(?:latency|delay)"
SPELLINGS = {
    "name": "name|label|round name",
    "succ": "succ(?:ess(?:es|ful)?|eeded)?",
    "fail": "fail(?:ed|ures|s)?",
    "send_rate": "send ?rate",
    "max_latency": f"max(?:imum)?{_LATENCY}",
    "min_latency": f"min(?:imum)?{_LATENCY}",
    "avg_latency": f"(?:avg|average|mean){_LATENCY}",
    "throughput": "throughput",
}
HEADING = re.compile(
    rf"(?:{'|'.join(f'(?P<{name}>{words})' for name, words in SPELLINGS.items())})"
    r"(?P<unit> ?[(\[][^()\[\]]*[)\]])?(?!\w)",
    re.IGNORECASE,
)
HINT = re.compile("succ|throughput|latency")  # in a header, in small letters
SUMMARY = re.compile("summary of performance metrics|all test results")
ROUND = re.compile("performance metrics for|# ?test result")
# In the header of a table of resources, which also has a column Name.
RESOURCES = re.compile(r"(?:cpu%?|memory) ?\((?:max|avg)\)|prometheus query")
LABELS = re.compile("round|test|name|label", re.IGNORECASE)  # in another heading for the labels
PAGE = re.compile(
    r"\s*(?:<\?xml[^>]*>\s*|<!--[^>]*>\s*)*"
    r"<(?:!doctype html|html|head|body|meta|table|script|div)\b",
    re.IGNORECASE,
)
BARS = str.maketrans("│┃║", "|||")
RULE = re.compile(r"[-─━═=:]{3,} ?[|+┼╇╪╋]")  # a line of a frame
VALUE = re.compile(
    r"[-+]?[.,]?\d[\d.,'\u2019\s]*(?:[eE][-+]?\d+)?\s*[a-zA-Zµ/]{0,7}|Infinity|"
    + "|".join(filter(None, MISSING)),
    re.IGNORECASE,
)
NUMBER = re.compile(r"\d(?!/s)")
TIME_UNIT = re.compile(r"[(\[]?([mµu]?s)(?:ec)?[)\]]?", re.IGNORECASE)
OPEN_CELL = re.compile(r'(?:^|[,;\t])"(?:[^"]|"")*$')  # a quoted cell that goes on in the next line

Line = tuple[int, str]  # its number in the file, and its text


@dataclass
class Table:
    """A table of performance.

    Caliper's headings are stored as their names in SPELLINGS, followed by their unit.
    """

    line: int
    headings: list[str]
    separator: str
    skipped: int  # cells at the start of each line that are a prefix or a frame
    is_framed: bool  # whether its lines end with a bar
    is_summary: bool = False  # by its title
    rows: list[tuple[int, tuple[str, ...]]] = field(default_factory=list)
    ignored: list[tuple[int, str]] = field(default_factory=list)  # lines, each with the cause
    # The line and the cells of the last text that may be the header of a table of something else.
    other_line: int = 0
    other_width: int = 0

    def add(self, number: int, line: str) -> bool:
        """Take a line below the header. @return whether it is now among `rows` or `ignored`"""
        cells = _cells(line, self)
        filled = [cell for cell in cells if cell]
        values = sum(bool(VALUE.fullmatch(cell)) for cell in filled)
        width = max((place for place, cell in enumerate(cells, 1) if cell), default=0)
        if not filled:
            # In a log, other lines follow a table with bars.
            words = [] if self.separator == "|" else re.split(r"[\s,;|]+", line)
            if sum(bool(VALUE.fullmatch(word)) for word in words) < FEWEST_COLUMNS:
                return False
            cause = "the cells do not match the header"
        elif filled[0].startswith("#") and values <= 1:  # a comment
            return False
        elif not self.rows and not NUMBER.search(line) and any(map(TIME_UNIT.fullmatch, cells)):
            self._add_units(cells)
            return False
        elif self.is_framed and len(cells) < len(self.headings) and line.rstrip()[-1] != "|":
            cause = "the row is incomplete"
        elif values and width <= self.other_width:
            cause = f"line {self.other_line} seems to begin another table"
        elif values and len(filled) > 1:
            return self._add_row(number, cells)
        elif len(filled) >= len(self.headings) and len(set(filled)) == 2 < len(filled):
            # A label, and a word such as ERROR in place of each number.
            return self._add_row(
                number, [cell if cells.count(cell) == 1 else "-" for cell in cells]
            )
        else:
            cause = "expected a round with numbers"
            if len(set(filled)) >= FEWEST_COLUMNS:
                self.other_line, self.other_width = number, width
        self.ignored.append((number, cause))
        return True

    def find_labels(self) -> None:
        """Unless there is a column Name, give that heading to the only column of text."""
        if "name" in self.headings:
            return
        texts = Counter(
            place
            for _, cells in self.rows
            for place, (heading, cell) in enumerate(zip(self.headings, cells))
            if cell and not VALUE.fullmatch(cell) and name_of(heading) not in SPELLINGS
        )
        places = [place for place, count in texts.items() if 2 * count > len(self.rows)]
        places = [place for place in places if LABELS.search(self.headings[place])] or places
        if len(places) == 1:
            self.headings[places[0]] = "name"

    def _add_units(self, cells: Sequence[str]) -> None:
        """Take a row of units below the header."""
        for place, (heading, cell) in enumerate(zip(self.headings, cells)):
            if heading.endswith("latency") and (unit := TIME_UNIT.fullmatch(cell)):
                self.headings[place] += f" ({unit[1].lower()})"

    def _add_row(self, number: int, cells: Sequence[str]) -> bool:
        self.rows.append((number, tuple(cells)))
        self.other_width = 0
        return True


def name_of(heading: str) -> str:
    """A heading without its unit."""
    return re.split(r" ?[(\[]", heading)[0]


def is_page(head: str) -> bool:
    """Whether a file is HTML."""
    return bool(PAGE.match(head))


def has_header(head: str) -> bool:
    """Whether some text has the header of a table of performance."""
    return any(
        _header(0, log_lines.without_colours(line))
        for line in head.split("\n")
        if len(line) < LONGEST and HINT.search(line.lower())
    )


def find(file: TextFile) -> list[Table]:
    """Return the tables that together have each round once; none if the file has none.

    @throws MeasurementError
    """
    lines = _page_lines(file) if is_page(file.head) else log_lines.unwrapped(file.lines())
    tables = _tables(file, _joined(lines))
    if summaries := [table for table in tables if table.is_summary]:
        different = {tuple(cells for _, cells in table.rows) for table in summaries}
        if len(different) > 1:
            file.notes.append(
                f"The file has the results of {len(different)} benchmarks. Only the last is used."
            )
        return summaries[-1:]
    for summary, others in ((tables[:1], tables[1:]), (tables[-1:], tables[:-1])):
        if others and _count(summary) == _count(others):
            return summary
    return tables


def _count(tables: Sequence[Table]) -> Counter[tuple[str, ...]]:
    return Counter(cells for table in tables for _, cells in table.rows)


def _joined(lines: Iterable[Line]) -> Iterator[Line]:
    """The lines, with a space for each line break in a quoted cell."""
    parts: list[Line] = []
    for number, line in lines:
        is_odd = line.count('"') % 2
        if not parts and not (is_odd and len(line) < LONGEST and OPEN_CELL.search(line)):
            yield number, line
            continue
        parts.append((number, line))
        if is_odd and len(parts) > 1:
            yield parts[0][0], " ".join(text.rstrip("\n") for _, text in parts)
            parts = []
        elif len(parts) > MOST_BREAKS:  # the quote did not begin a cell
            yield from parts
            parts = []
    yield from parts


def _tables(file: TextFile, lines: Iterable[Line]) -> list[Table]:
    """Return the tables that have rows. A table ends only at the header of another."""
    tables = []
    table = None
    is_summary = False  # whether the last title announced a summary
    count = 0
    for number, line in lines:
        line = log_lines.without_colours(line[:LONGEST]).translate(BARS)
        small = line.lower()
        if (title := SUMMARY.search(small)) or ROUND.search(small):
            is_summary = bool(title)
        elif HINT.search(small) and (found := _header(number, line)):
            table = found
            table.is_summary = is_summary
            is_summary = False
            tables.append(table)
        elif table and "name" in small and RESOURCES.search(small):
            table = None
        elif table and not RULE.search(line):
            count += table.add(number, line)
            if count > MOST_ROWS:
                raise file.error(f"the table is too large: expected at most {MOST_ROWS:,} rows")
    ignored: dict[str, list[str]] = {}
    for table in tables:
        for number, cause in table.ignored:
            ignored.setdefault(cause, []).append(str(number))
    for cause, numbers in ignored.items():
        file.notes.append(f"Ignored {noun(len(numbers), 'lines')} {list_some(numbers)}: {cause}.")
    tables = [table for table in tables if table.rows]
    for table in tables:
        table.find_labels()
    return tables


def _header(number: int, line: str) -> Table | None:
    """The table that a line begins, if it is a header."""
    line = line.replace("\N{FULLWIDTH LEFT PARENTHESIS}", "(")
    line = line.replace("\N{FULLWIDTH RIGHT PARENTHESIS}", ")")
    for separator in "|\t;, ":
        if separator == " ":
            cells = [match[0] for match in HEADING.finditer(line)]
            other_words = HEADING.sub("", line).split()
            if other_words:  # only the labels, which come first, may have another heading
                has_name = any(match["name"] for match in HEADING.finditer(line))
                if has_name or other_words != line.split()[:1] or len(cells) < FEWEST_COLUMNS:
                    continue
                cells = ["name", *cells]
        else:
            cells = _split(line, separator)
        matches = [
            HEADING.fullmatch(" ".join(cell.strip("*").replace("_", " ").split())) for cell in cells
        ]
        if sum(map(bool, matches)) < FEWEST_COLUMNS:
            continue
        headings = [_heading(match) if match else cell for cell, match in zip(cells, matches)]
        skipped = 0
        if separator == "|" and "name" in headings:
            skipped = next(place for place, match in enumerate(matches) if match)
        is_framed = separator == "|" and not cells[-1]
        if is_framed:
            headings.pop()
        return Table(number, headings[skipped:], separator, skipped, is_framed)
    return None


def _heading(match: re.Match[str]) -> str:
    """Return the name in SPELLINGS for a match of HEADING, followed by its unit."""
    name = next(name for name in SPELLINGS if match[name])
    return name + (match["unit"] or "").lower()


def _cells(line: str, table: Table) -> list[str]:
    """Return the cells of a line; none if it cannot be a row of this table.

    Where nothing quotes a name, the name gets the surplus cells.
    """
    if table.separator not in line:
        return []
    if table.separator == " ":
        line = re.sub(r"(?<=\d) (?=(?:tps|TPS|m?s)\b)", "", line)  # joins each number and its unit
        cells = line.strip().rsplit(None, len(table.headings) - 1)
        is_row = len(cells) == len(table.headings) and all(map(VALUE.fullmatch, cells[1:]))
        return cells if is_row else []
    cells = _split(line, table.separator)[table.skipped :]
    if table.separator != "|":
        return cells
    cells = cells[:-1] if table.is_framed else cells
    more = max(len(cells) - len(table.headings), 0) if table.headings[0] == "name" else 0
    return [
        cell.removeprefix("**").removesuffix("**")
        for cell in ("|".join(cells[: more + 1]), *cells[more + 1 :])
    ]


def _split(line: str, separator: str) -> list[str]:
    if separator == "|":
        return [
            cell.replace("&nbsp;", " ").strip().replace("\\|", "|")
            for cell in re.split(r"(?<!\\)\|", line)
        ]
    try:
        reader = csv.reader([line], delimiter=separator, skipinitialspace=True)
        return [cell.strip() for cell in next(reader, [])]
    except csv.Error:
        return []


def _page_lines(file: TextFile) -> list[Line]:
    page = _Page()
    size = 0
    for chunk in file.chunks():
        size += len(chunk)
        if size > MOST_PAGE:
            raise file.error(f"the page is too large: expected at most {MOST_PAGE // 2**20} MB")
        try:
            page.feed(chunk)
        except AssertionError:  # how html.parser refuses a declaration such as <![x
            raise file.error(
                f"line {page.getpos()[0]}: expected HTML, got a damaged declaration"
            ) from None
    return page.lines


class _Page(HTMLParser):
    """Turns the headings and the rows of a page into lines. Tabs separate the cells of a row."""

    def __init__(self) -> None:
        super().__init__()
        self.lines: list[Line] = []
        self._cells: list[str] = []
        self._line = 0
        self._is_open = False

    def handle_starttag(self, tag: str, attrs: object) -> None:
        """Begins a cell. A heading is a row of one cell."""
        if tag in ("tr", "h2", "h3"):
            self._end_row()
        if tag in ("td", "th", "h2", "h3"):
            if not self._cells:
                self._line = self.getpos()[0]
            self._cells.append("")
            self._is_open = True
        elif tag == "br":
            self.handle_data(" ")

    def handle_endtag(self, tag: str) -> None:
        """Ends a cell or a row."""
        if tag in ("tr", "table", "h2", "h3"):
            self._end_row()
        elif tag in ("td", "th"):
            self._is_open = False

    def handle_data(self, data: str) -> None:
        """Adds text to the open cell."""
        if self._is_open and len(self._cells[-1]) < LONGEST:
            self._cells[-1] += data

    def _end_row(self) -> None:
        if self._cells:
            cells = [" ".join(cell.split()) for cell in self._cells]
            self.lines.append((self._line, quoted(cells, "\t")))
        self._cells = []
        self._is_open = False


def quoted(cells: Iterable[str], separator: str) -> str:
    """A line of CSV in which each cell has quotes."""
    return separator.join('"' + cell.replace('"', '""') + '"' for cell in cells)
