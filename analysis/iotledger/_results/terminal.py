# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An answer as the terminal shows it: in 25 lines of 100 columns, with the paths that the command adds."""

from __future__ import annotations

import re
import textwrap
from typing import TYPE_CHECKING, Sequence

from .._base.text import WIDTH, noun, shortened
from .._figures.report_page import Table

if TYPE_CHECKING:
    from .answer import Answer

LINES = 22  # without the three of results, report and time
FEWEST_ROWS = 6  # that a table keeps, however much else there is to say
MOST_VERDICTS = 20  # rows of the requirement's table
MOST_FAILURES = 3
MOST_HEAD_LINES = 3
GAP = "  "
AFFECTED = "; affected: "  # in a line of failures, before the nodes
NUMBER = re.compile(r"(FAIL )?-?\d")  # how a cell begins that is aligned to the right
RULE = "─"
INDENT = 12  # of the text behind a label


def lines(answer: Answer) -> list[str]:
    """Question, answer, table, bottleneck, failures and warnings; then the requirement, if there is one."""
    top = [*_wrap(answer.question), *_wrap(" ".join(answer.sentences)), ""]
    failures = list(answer.failures[:MOST_FAILURES]) or ["nothing"]
    if len(answer.failures) > MOST_FAILURES:
        failures[-1] = "other kinds too; the report lists them"
    bottom = [*(_wrap(answer.bottleneck, "bottleneck:") if answer.bottleneck else ()),
              *(_failure(f"{'' if place else 'failed:':<{INDENT}}{line}") for place, line in enumerate(failures)),
              *(line for warning in answer.warnings for line in _wrap(warning, "note:"))]
    notes = [f"{answer.repetitions} runs{' of each point' * (len(answer.points) > 1)}"] * (answer.repetitions > 1)
    table = _fit(answer.table, LINES - len(top) - len(bottom), notes) if answer.figures else []
    return [*top, *table, *bottom, *_requirement(answer)]


def _failure(line: str) -> str:
    return shortened(_plain(line if len(line) <= WIDTH else line.partition(AFFECTED)[0]), WIDTH)


def _requirement(answer: Answer) -> list[str]:
    if not answer.verdicts:
        return []
    table, passed = answer.verdicts, list(answer.passed.values())
    failed = passed.count(False)
    if len(passed) > 1:
        verdict = f"FAILED at {failed} of {len(passed)} points" if failed else f"passed at all {len(passed)} points"
    else:
        verdict = "FAILED" if failed else "passed"
    shown = sorted(sorted(range(len(passed)), key=passed.__getitem__)[:MOST_VERDICTS])  # those that fail come first
    notes = [f"the worst of {answer.repetitions} runs"] * (answer.repetitions > 1)
    notes += [f"{len(shown)} of {len(passed)} points; --json has all"] * (len(shown) < len(passed))
    head, rows = _draw(Table(table.head, [table.rows[place] for place in shown], table.text_columns), len(table.head))
    return ["", *head, *rows, *_note(notes), *_wrap(f"{verdict}: {answer.requirement}", "require:")]


def _fit(table: Table, room: int, notes: Sequence[str]) -> list[str]:
    """As much of a table as there is room for: its first columns, and rows from its first to its last."""
    columns = len(table.head)
    while columns > table.text_columns + 1 and max(map(len, _draw(table, columns)[0])) > WIDTH:
        columns -= 1
    head, rows = _draw(table, columns)
    left_out = [f"{len(table.head) - columns} more {noun(len(table.head) - columns, 'columns')}"] * (
        columns < len(table.head))
    notes = [*notes, *["± is the 95 % confidence interval"] * any(" ± " in row for row in rows)]
    room -= len(head) + 1
    if len(rows) > max(room - bool(notes or left_out), FEWEST_ROWS):
        count = max(room - 1, FEWEST_ROWS)
        left_out.insert(0, f"{len(rows) - count} more {noun(len(rows) - count, 'rows')}")
        rows = [rows[round(place * (len(rows) - 1) / (count - 1))] for place in range(count)]
    return [*head, *rows, *_note([*notes, *[f"{' and '.join(left_out)} in the report"] * bool(left_out)]), ""]


def _note(notes: Sequence[str]) -> list[str]:
    return _wrap(f"({'; '.join(notes)})") if notes else []


def _draw(table: Table, columns: int) -> tuple[list[str], list[str]]:
    """The lines of the head and of the rows, with the first columns. Heads are folded as far as the width needs."""
    cells = [[_plain(str(row[place])) for row in table.rows] for place in range(columns)]
    names = [_plain(name) for name in table.head[:columns]]
    least = [max(map(len, own), default=0) for own in cells]
    for height in range(1, MOST_HEAD_LINES + 1):
        heads = [_fold(name, height, width) for name, width in zip(names, least)]
        widths = [max(width, *map(len, head)) for width, head in zip(least, heads)]
        if sum(widths) + len(GAP) * (columns - 1) <= WIDTH:
            break
    is_text = [place < table.text_columns or not any(NUMBER.match(cell) for cell in own)
               for place, own in enumerate(cells)]

    def join(row: Sequence[str]) -> str:
        return GAP.join(cell.ljust(width) if is_left else cell.rjust(width)
                        for cell, width, is_left in zip(row, widths, is_text)).rstrip()

    height = max(map(len, heads))
    top = [join(row) for row in zip(*([""] * (height - len(head)) + head for head in heads))]
    return [*top, GAP.join(RULE * width for width in widths)], [join(row) for row in zip(*cells)]


def _fold(name: str, height: int, least: int) -> list[str]:
    """A head in at most so many lines, as narrow as that allows."""
    return next(folded for width in range(max(least, 1), len(name) + least + 2)
                if len(folded := textwrap.wrap(name, width, break_long_words=False) or [""]) <= height)


def _wrap(text: str, label: str = "") -> list[str]:
    indent = INDENT if label else 0
    kept = re.sub(r"(?<=\d) (?=(%|[mµn]?[sJW]|[KMG]?B)(\W|$))", "\0", _plain(text))  # a unit stays with its number
    return [line.replace("\0", " ") for line in textwrap.wrap(
        kept, WIDTH, initial_indent=label.ljust(indent), subsequent_indent=" " * indent, break_on_hyphens=False)]


def _plain(text: str) -> str:
    """Users' text without control characters."""
    return "".join(letter if letter.isprintable() else " " for letter in text)
