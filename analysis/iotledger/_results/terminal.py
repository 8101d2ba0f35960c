# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An answer as the terminal shows it: in 25 lines of 100 columns, with the paths that the command
adds.
"""

from __future__ import annotations

import re
import textwrap
from typing import TYPE_CHECKING, Sequence

from .._base.text import INDENT, WIDTH, listed, noun, shortened, wrapped
from .._figures.report_page import Table
from .answer_table import notes_on

if TYPE_CHECKING:
    from .._trust.trust import Trust
    from .answer import Answer

LINES = 22  # without the three of results, report and time
FEWEST_ROWS = 6  # that a table keeps, however much else there is to say
MOST_FAILING = 15  # rows of flows with failures that it keeps likewise
MOST_VERDICTS = 20  # rows of the requirement's table
MOST_FAILURES = 3
MOST_LETTERS = 150  # of a failure: two lines
MOST_HEAD_LINES = 3
GAP = "  "
AFFECTED = "; affected: "  # in a line of failures, before the nodes
NUMBER = re.compile(r"(FAIL )?-?\d")  # how a cell begins that is aligned to the right
RULE = "─"


def lines(answer: Answer) -> list[str]:
    """Question, answer, table, bottleneck, failures, trust and warnings; then the requirement, if
    there is one.
    """
    top = [*_wrap(answer.question), *_wrap(" ".join(answer.sentences))]
    table = _table(answer, answer.table)
    for most, is_brief in ((MOST_FAILURES, False), (MOST_FAILURES, True), (2, True), (1, True)):
        bottom = _bottom(answer, most, is_brief)
        if len(top) + len(table) + len(bottom) + 2 <= LINES:
            return [*top, "", *table, *[""] * bool(table), *bottom, *_requirement(answer)]
    bottom = _bottom(answer, 1, is_brief=True, is_clipped=True)
    room = LINES - len(top) - len(bottom)
    if len(table) > room:
        without_rule = [line for line in table if not line.startswith(RULE)]
        table = without_rule if len(without_rule) <= room else _grid(answer) or table
    if len(table) > room:
        table = _table(answer, answer.table, room)
    if len(table) > room:  # it is down to its fewest rows
        trust = trust_lines(answer.trust, is_brief=True)
        bottom = [line for line in bottom if line not in trust[1:]]
        bottom = [
            shortened(f"{line} …", WIDTH) if trust[1:] and line == trust[0] else line
            for line in bottom
        ]
    gap = [""] * (len(table) + 2 <= room)
    return [*top, *gap, *table, *gap, *bottom, *_requirement(answer)]


def trust_lines(
    trust: Trust, label: str = "trust:", indent: int = INDENT, is_brief: bool = False
) -> list[str]:
    """The entry that says how far to trust a result, if anything is known.

    @param is_brief whether room is short
    """
    return _wrap(trust.brief if is_brief else trust.text, label, indent)


def _bottom(answer: Answer, most: int, is_brief: bool, is_clipped: bool = False) -> list[str]:
    """@param most kinds of failures

    @param is_clipped whether each has only one line
    @param is_brief of trust
    """
    said = _wrap(answer.bottleneck, "bottleneck:") if answer.bottleneck else []
    for place, line in enumerate(answer.failures[:most] or ["nothing"], 1):
        rest = sum(answer.failure_counts[place:])
        more = f"; {f'{rest:,} ' * bool(rest)}more in the report" * (
            place == most < len(answer.failures)
        )
        room = WIDTH - INDENT - len(more)
        line = line if len(line) <= room else line.partition(AFFECTED)[0]
        said += _wrap(
            shortened(line, room if is_clipped else MOST_LETTERS) + more,
            "failed:" if place == 1 else " ",
        )
    said += trust_lines(answer.trust, is_brief=is_brief)
    return [*said, *(line for warning in answer.warnings for line in _wrap(warning, "note:"))]


def _requirement(answer: Answer) -> list[str]:
    if not answer.verdicts:
        return []
    table, failed = answer.verdicts, set(answer.failed)
    passed, verdict = [point not in failed for point in answer.checks], answer.verdict.replace(
        "failed", "FAILED"
    )
    shown = sorted(
        sorted(range(len(passed)), key=passed.__getitem__)[:MOST_VERDICTS]
    )  # those that fail come first
    notes = [f"the worst of {answer.repetitions} runs"] * (answer.repetitions > 1)
    notes += [f"{len(shown)} of {len(passed)} points; --json has all"] * (len(shown) < len(passed))
    notes += notes_on(answer.checks)
    head, rows = _draw(
        Table(table.head, [table.rows[place] for place in shown], table.text_columns),
        len(table.head),
    )
    return ["", *head, *rows, *_note(notes), *_wrap(f"{verdict}: {answer.requirement}", "require:")]


def _table(answer: Answer, table: Table, room: int | None = None, rest: str = "") -> list[str]:
    """The first columns of a table, as many as fit, and a note.
    @param rest what else only the report has

    @param room lines at most; the rows that are shown then reach from the first to the last, or are
        those that failed
    """
    if not answer.figures:
        return []
    columns = len(table.head)
    while columns > table.text_columns + 1 and max(map(len, _draw(table, columns)[0])) > WIDTH:
        columns -= 1
    head, rows = _draw(table, columns)
    count = len(rows) if room is None else min(max(room - len(head) - 1, FEWEST_ROWS), len(rows))
    failing = _failing_rows(answer, table)[:MOST_FAILING]
    count = max(count, len(failing))
    shown = (
        sorted(list(dict.fromkeys([*failing, *range(len(rows))]))[:count])
        if failing
        else [round(place * (len(rows) - 1) / max(count - 1, 1)) for place in range(count)]
    )
    left_out = [
        f"{number} more {noun(number, nouns)}"
        for number, nouns in ((len(rows) - count, "rows"), (len(table.head) - columns, "columns"))
        if number
    ] + [rest] * bool(rest)
    rows = [rows[place] for place in shown]
    notes = [f"{answer.repetitions} runs{' each' * (len(answer.points) > 1)}"] * (
        answer.repetitions > 1
    )
    notes += ["±: 95 % confidence interval"] * any(" ± " in row for row in rows)
    return [*head, *rows, *_note([*notes, *[f"{listed(left_out)} in the report"] * bool(left_out)])]


def _failing_rows(answer: Answer, table: Table) -> list[int]:
    """The places of the rows that are of flows with failures, the highest share first; none in a
    sweep.
    """
    shares = {
        own.subject: max(own.values.values(), default=0.0)
        for own in answer.figures
        if own.measure in ("loss", "failure rate") and len(answer.points) == 1
    }
    failing = {
        place: share for place, row in enumerate(table.rows) if (share := shares.get(row[0]))
    }
    return sorted(failing, key=lambda place: -failing[place])


def _grid(answer: Answer) -> list[str]:
    """The main figure alone, with a column for each value of one swept key; nothing unless several
    are swept.
    """
    table, keys = answer.table, answer.table.text_columns
    if keys < 2 or len(answer.points) < 2 or not answer.figures:
        return []
    main = next(
        place
        for place, head in enumerate(table.head)
        if place >= keys and head.partition(" [")[0] == answer.figures[0].label.partition(" [")[0]
    )
    axes = [list(dict.fromkeys(row[key] for row in table.rows)) for key in range(keys)]
    for key in sorted(range(keys), key=lambda own: (-len(axes[own]), -own)):
        cells: dict[tuple[str, ...], dict[str, str]] = {}
        for row in table.rows:
            cells.setdefault((*row[:key], *row[key + 1 : keys]), {})[row[key]] = row[main]
        grid = Table(
            [*table.head[:key], *table.head[key + 1 : keys], *axes[key]],
            [
                [*others, *(own.get(value, "") for value in axes[key])]
                for others, own in cells.items()
            ],
            keys - 1,
        )
        if (
            sum(map(len, cells.values())) == len(table.rows)
            and max(map(len, _draw(grid, len(grid.head))[0])) <= WIDTH
        ):
            return [
                *_wrap(f"{table.head[main]}, with a column for each value of {table.head[key]}:"),
                *_table(answer, grid, rest="the other figures" * (len(table.head) > keys + 1)),
            ]
    return []


def _note(notes: Sequence[str]) -> list[str]:
    return _wrap(f"({'; '.join(notes)})") if notes else []


def _draw(table: Table, columns: int) -> tuple[list[str], list[str]]:
    """The lines of the head and of the rows, with the first columns. Heads are folded as far as the
    width needs.
    """
    cells = [[_plain(str(row[place])) for row in table.rows] for place in range(columns)]
    names = [_plain(name) for name in table.head[:columns]]
    least = [max(map(len, own), default=0) for own in cells]
    for height in range(1, MOST_HEAD_LINES + 1):
        heads = [_fold(name, height, width) for name, width in zip(names, least)]
        widths = [max(width, *map(len, head)) for width, head in zip(least, heads)]
        if sum(widths) + len(GAP) * (columns - 1) <= WIDTH:
            break
    is_text = [
        place < table.text_columns or not any(NUMBER.match(cell) for cell in own)
        for place, own in enumerate(cells)
    ]

    def join(row: Sequence[str]) -> str:
        return GAP.join(
            cell.ljust(width) if is_left else cell.rjust(width)
            for cell, width, is_left in zip(row, widths, is_text)
        ).rstrip()

    height = max(map(len, heads))
    top = [join(row) for row in zip(*([""] * (height - len(head)) + head for head in heads))]
    return [*top, GAP.join(RULE * width for width in widths)], [join(row) for row in zip(*cells)]


def _fold(name: str, height: int, least: int) -> list[str]:
    """A head in at most so many lines, as narrow as that allows."""
    return next(
        folded
        for width in range(max(least, 1), len(name) + least + 2)
        if len(folded := textwrap.wrap(name, width, break_long_words=False) or [""]) <= height
    )


def _wrap(text: str, label: str = "", indent: int = INDENT) -> list[str]:
    return wrapped(_plain(text), label, indent if label else 0)


def _plain(text: str) -> str:
    """Users' text without control characters."""
    return "".join(letter if letter.isprintable() else " " for letter in text)


def labeled(label: str, text: str) -> list[str]:
    """The lines of an entry such as `note:`, for other commands. Without a label, the text is not
    indented.
    """
    return _wrap(text, label)


def table_lines(table: Table) -> list[str]:
    """The lines of a whole table, for other commands."""
    return [line for lines in _draw(table, len(table.head)) for line in lines]
