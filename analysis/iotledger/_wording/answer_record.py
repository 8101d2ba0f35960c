# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The class `Answer`, and how it prints.

An answer fits into 25 lines of 100 columns, with the paths that the command adds.
"""

from __future__ import annotations

import math
import re
from dataclasses import dataclass, field, replace
from typing import Any, Collection, Mapping, Sequence

from .._base import notebook
from .._base.text import INDENT, WIDTH, listed, noun, shortened
from .._evaluation.answer_figures import Figure
from .._evaluation.conditions import parse_choice
from .._evaluation.value import Value
from .._figures.report_page import Table
from .._judging import gate
from .._judging.advice import Advice
from .._judging.judgment import Judgment, Verdict, having
from .._trust.trust import Trust
from . import answer_grid
from .answer_table import (
    BEST,
    RUNS,
    find_marks,
    has_figure,
    notes_on,
    select_columns,
    shows_intervals,
)
from .terminal import RULE, draw, table_lines, trust_lines, wrap
from .verdict import tell_not_simulated

LINES = 19  # without three for the bottleneck, and the three of results, report and time
MOST_LINES_WITH_VERDICTS = 41  # of a sweep, so that it shows the verdict of each point
FEWEST_ROWS = 6  # that a table keeps, however much else there is to say
MOST_FAILING = 15  # rows of flows with failures that it keeps likewise
MOST_WITH_CAPACITY = 48  # points whose grid has the capacity, however much else there is to say
MOST_FAILURES = 3
MOST_LETTERS = 150  # of a failure: two lines


@dataclass(frozen=True)
class Answer:
    """What a result says about its scenario's question. `print(answer)` shows it as the command
    does.

        answer = il.run("telemetry").answer
        print(answer.sentences, answer.figures[0].values)

    Points are numbered from 1, and values are in base units.
    """

    question: str
    """The scenario's, or else one that the figures answer."""
    figures: Sequence[Figure] = field(repr=False)
    """What the key `answer` names, the main one first."""
    sentences: Sequence[str]
    """The answer in a few sentences: the verdict, the failures, and the main figures."""
    table: Table = field(repr=False)
    """The figures as text: `head` and `rows`."""
    bottleneck: str
    """The `advice` in words; or else the stage with most of the latency and the busiest resource,
    after `none` if neither is notable."""
    failures: Sequence[str]
    """A line for each kind of failure, the most frequent first."""
    requirement: str
    """The condition of the key `require`; empty without one."""
    passed: dict[int, bool]
    """Whether each point meets the requirement and passes the check; empty without either. No point
    of an unfinished sweep does.
    """
    warnings: Sequence[str] = ()
    """What the figures leave out, such as messages that were still in flight."""
    checks: Mapping[int, Sequence[gate.Check]] = field(default_factory=dict, repr=False)
    """The measured value of each clause of the requirement, by point."""
    verdicts: Table | None = field(default=None, repr=False)
    """The same as text."""
    points: Mapping[int, Mapping[str, str]] = field(default_factory=dict, repr=False)
    """The swept values of each point, by key."""
    repetitions: int = 1
    """Runs of each point."""
    unfinished: str = ""
    """How many runs had finished, if not all had."""
    failure_counts: Sequence[int] = field(default=(), repr=False)
    """How often each kind of failure occurred, also those that `failures` leaves out. Empty for a
    sweep.
    """
    trust: Trust = field(default=Trust(), repr=False)
    """The assumptions on which the main figure and the verdict rest, and the accuracy of all costs
    in use.
    """
    is_asked: bool = field(default=True, repr=False)
    """Whether the scenario states the question. Otherwise, the terminal omits it."""
    is_near_limit: bool = field(default=True, repr=False)
    """Whether there is advice, a resource that is at least half busy, or a receive buffer that
    overflowed. Otherwise, the terminal omits `bottleneck`.
    """
    violations: Mapping[int, str] = field(default_factory=dict, repr=False)
    """What the scenario's `check` objects to at each point; an empty text where it passes."""
    precision: float = field(default=0.0, repr=False)
    """The key `precision`, if it has chosen the runs. `repetitions` is then the highest number."""
    runs: Mapping[int, int] = field(default_factory=dict, repr=False)
    """The number of runs of each point."""
    stage: str = field(default="", repr=False)
    """With `precision`: the number and the length of the runs, in words."""
    main: Figure | None = field(default=None, repr=False)
    """The figure that the key `best` is about, or else that the sentences lead with."""
    marks: Mapping[int, Sequence[str]] = field(default_factory=dict, repr=False)
    """The marks of each point, such as `overloaded`, or `*` if it is among `chosen`."""
    not_simulated: Sequence[str] = field(default=(), repr=False)
    """The options of `mqtt.config` that may change the answer, but were not simulated."""
    judgments: Mapping[int, Judgment] = field(default_factory=dict, repr=False)
    """The verdict, doubt, overload and failures of each point."""
    choice: str = field(default="", repr=False)
    """What the key `best` asks for, such as `lowest p95 latency`; empty without it."""
    chosen: Sequence[int] = field(default=(), repr=False)
    """The points that win this choice, or tie with a winner. The table marks them with `*`."""
    advice: Advice | None = field(default=None, repr=False)
    """What further runs gave, each with one key relieved. None if none were made."""
    brief_failures: Sequence[str] = field(default=(), repr=False)
    """The lines of `failures` without the affected nodes."""
    flat_keys: Sequence[str] = field(default=(), repr=False)
    """The swept keys that changed no recorded outcome, at any value of the other keys."""
    full: Sequence[str] = field(default=(), repr=False)
    """A line for each capacity: the resource or queue that was full at it, or that none was."""
    stated: Collection[str] = field(default=(), repr=False)
    """The labels of the figures that the terminal has elsewhere, and so leaves out of `table`."""
    stated_clauses: Collection[int] = field(default=(), repr=False)
    """The places of the clauses that it leaves out of `verdicts`, as the sentences have them."""
    further_figure: str = field(default="", repr=False)
    """The label of a figure other than the main one, if a sweep's last sentence only gives its
    range. The terminal omits that sentence if its table has all values of the figure.
    """

    @property
    def is_sweep(self) -> bool:
        """Whether it has points with different values."""
        return len({tuple(values.values()) for values in self.points.values()}) > 1

    @property
    def overloaded(self) -> list[int]:
        """The points that are overloaded."""
        return [point for point, judgment in self.judgments.items() if judgment.overload]

    @property
    def undecided(self) -> list[int]:
        """The points that neither pass nor fail, for lack of runs."""
        return having(self.judgments, Verdict.UNDECIDED)

    @property
    def failed(self) -> list[int]:
        """The points that do not meet the requirement, or at which a run fails the check."""
        return having(self.judgments, Verdict.FAILS)

    @property
    def is_met(self) -> bool | None:
        """Whether all points meet the requirement. None without one, or if some are undecided and
        none has failed.
        """
        return False if self.failed else True if self.passed and not self.undecided else None

    @property
    def verdict(self) -> str:
        """The same in words, such as `failed at 1 of 4 points`; empty without a requirement."""
        count = len(self.passed)
        if self.failed:
            text = "failed"
            if count > 1:
                text += f" at {len(self.failed)} of {count} points"
            if self.unfinished:
                text += " so far"
            return text
        if not count:
            return ""
        if self.unfinished:
            return f"undecided, as only {self.unfinished}"
        if self.undecided:
            return (
                f"undecided at {len(self.undecided)} of {count} points"
                if count > 1
                else "undecided"
            )
        return f"passed at all {count} points" if count > 1 else "passed"

    def to_dict(self) -> dict[str, Any]:
        """What `run --json` prints of the answer. A number that is not finite is None."""
        undecided = set(self.undecided)
        return {
            "question": self.question,
            "answer": list(self.sentences),
            "bottleneck": self.bottleneck,
            "failures": list(self.failures),
            "warnings": list(self.warnings),
            "repetitions": self.repetitions,
            "requirement": self.requirement or None,
            "passed": self.is_met,
            "points": [
                {
                    "point": point,
                    "values": dict(values),
                    "passed": None if point in undecided else self.passed.get(point),
                    "figures": [_figure_fields(figure, point) for figure in self.figures],
                    "checks": [_check_fields(check) for check in self.checks.get(point, ())],
                    "violation": self.violations.get(point) or None,
                    "runs": self.runs.get(point),
                    "marks": list(self.marks.get(point, ())),
                    "chosen": point in self.chosen if self.choice else None,
                    "overload": _overload_fields(self.judgments.get(point)),
                }
                for point, values in self.points.items()
            ],
            "trust": self.trust.to_dict(),
            "precision": self.precision or None,
            "not_simulated": list(self.not_simulated),
            "choice": self.choice or None,
            "advice": self.advice.to_dict() if self.advice else None,
            "flat_keys": list(self.flat_keys),
            "full": list(self.full),
        }

    def _repr_html_(self) -> str:
        legend = _legend(self, [str(cell) for row in self.table.rows for cell in row], {})
        return notebook.of_answer(self, " ".join(legend))

    def _repr_pretty_(self, printer: Any, is_cycle: bool) -> None:
        printer.text(str(self))

    def __str__(self) -> str:
        return "\n".join([*format_findings(self), *format_bottleneck(self)])


def _overload_fields(judgment: Judgment | None) -> dict[str, Any] | None:
    if not judgment or not judgment.overload:
        return None
    excess = judgment.overload.excess
    return {"reason": judgment.overload.reason, "excess": excess if math.isfinite(excess) else None}


def _figure_fields(figure: Figure, point: int) -> dict[str, Any]:
    value = figure.evaluated.get(point)
    return {
        "label": figure.label,
        "quantity": figure.quantity or None,
        "statistic": figure.statistic,
        "unit": figure.unit,
        "value": figure.values.get(point),
        "ci95": figure.ci95.get(point),
        "name": figure.names.get(point, figure.unended.get(point)),
        "status": value.status.value if value else None,
        "count": value.count if value else None,
        "failed": value.failed if value else None,
        "unreliable": (value.unreliable or None) if value else None,
        "interval": _interval_field(value),
        "offered": figure.offered(point),
        "is_lower_bound": bool(value and value.is_lower_bound),
        "full": value.full if value else None,
    }


def _interval_field(value: Value | None) -> list[float | None] | None:
    if not value or not value.spread or not math.isfinite(value.number):
        return None
    if value.spread.parts < 2 and not value.spread.trials and not value.is_lower_bound:
        return None
    return [end if math.isfinite(end) else None for end in value.interval()]


def _check_fields(check: gate.Check) -> dict[str, Any]:
    decisive = check.decisive or check
    has_value = math.isfinite(decisive.judged) and not math.isnan(decisive.value)
    value, run = decisive.judged if has_value else None, decisive.run or None
    if check.further and check.is_contradicted:
        value, run = check.further.value, None
    return {
        "label": check.clause.text,
        "sign": check.clause.sign,
        "bound": check.clause.bound,
        "unit": check.clause.unit,
        "value": value,
        "run": run,
        "flow": decisive.flow if check.flow else None,
        "passed": None if check.is_undecided else check.passed,
        "left_out": check.left_out.reason if check.left_out and check.fails_by_left_out else None,
        "unreliable": check.caveat or None,
        "measured": check.value if math.isfinite(check.value) else None,
        "interval": _interval_field(check.pooled),
        "overload": check.overload or None,
        "is_lower_bound": decisive.is_lower_bound,
        "further": check.further.to_dict() if check.further else None,
    }


@dataclass(frozen=True)
class _Text:
    """Lines for the terminal."""

    lines: Sequence[str] = ()
    figures: Collection[str] = ()  # the labels of those of which they have every value


def format_bottleneck(answer: Answer) -> list[str]:
    """Return the last lines of an answer, which are the only ones that depend on the advice."""
    return wrap(answer.bottleneck, "bottleneck:") if answer.is_near_limit else []


def format_findings(answer: Answer) -> list[str]:
    """Return the lines of the question, sentences, table, failures, trust, notes and verdict."""
    if answer.further_figure:
        text = _lay_out(answer, answer.sentences[:-1])
        if answer.further_figure in text.figures:
            return list(text.lines)
    return [*_lay_out(answer, answer.sentences).lines, *_requirement(answer)]


def _lay_out(answer: Answer, sentences: Sequence[str]) -> _Text:
    """Return some sentences, with as much of the table and of the failures as fits."""
    top = wrap(answer.question) if answer.is_asked else []
    top += wrap(" ".join(sentences))
    lines = MOST_LINES_WITH_VERDICTS if answer.is_sweep and answer.passed else LINES
    table = _table(answer)
    if len(answer.figures) == 1 or len(top) + len(table.lines) + len(_bottom(answer, 1)) >= LINES:
        others = len(top) + len(_bottom(answer, 1, True))
        if grid := _grid(answer, lines - others):
            table, lines = grid, max(lines, others + len(grid.lines))
    for most in range(MOST_FAILURES, 0, -1):
        bottom = _bottom(answer, most)
        if len(top) + len(table.lines) + len(bottom) < lines:
            gap = [""] if table.lines else []
            return replace(table, lines=[*top, *gap, *table.lines, *bottom])
    bottom = _bottom(answer, 1, is_clipped=True)
    room = lines - len(top) - len(bottom)
    if len(table.lines) > room:
        table = replace(table, lines=[line for line in table.lines if not line.startswith(RULE)])
    if len(table.lines) > room:
        table = _table(answer, room)
    gap = [""] if len(table.lines) < room else []
    return replace(table, lines=[*top, *gap, *table.lines, *bottom])


def _bottom(answer: Answer, most: int, is_clipped: bool = False) -> list[str]:
    """@param most kinds of failures @param is_clipped whether each has only one line"""
    said = []
    for place, line in enumerate(answer.failures[:most], 1):
        more = ""
        if place == most < len(answer.failures):
            rest = sum(answer.failure_counts[place:])
            more = f"; {rest:,} more in the report" if rest else "; more in the report"
        room = WIDTH - INDENT - len(more)
        line = line if len(line) <= room else answer.brief_failures[place - 1]
        line = _clip(line, room if is_clipped else MOST_LETTERS)
        said += wrap(line + more, "failed:" if place == 1 else " ")
    for place, line in enumerate(answer.full):
        said += wrap(line, " " if place else "capacity:")
    said += trust_lines(answer.trust)
    return [*said, *(line for warning in answer.warnings for line in wrap(warning, "note:"))]


def _clip(text: str, most: int) -> str:
    """Return a text of at most so many letters, which does not end within a number."""
    clipped = shortened(text, most)
    return clipped if clipped == text else re.sub(r"\d[\d.,]*…$", "…", clipped)


def _requirement(answer: Answer) -> list[str]:
    """Of a single point: the table of the clauses, and the verdict on these and on the check."""
    if answer.is_sweep:
        return []
    verdict = answer.verdict
    if answer.failed:
        verdict = "FAILED so far" if answer.unfinished else "FAILED"
    if answer.not_simulated:
        verdict += f" ({tell_not_simulated(answer.not_simulated)})"
    if not answer.verdicts:
        return wrap(verdict, "check:") if answer.violations else []
    if any(judgment.doubt for judgment in answer.judgments.values()):
        verdict += " (unreliable)"
    asked = answer.requirement + (", and the check" if answer.violations else "")
    return [*_clauses(answer, answer.verdicts), *wrap(f"{verdict}: {asked}", "require:")]


def _clauses(answer: Answer, verdicts: Table) -> list[str]:
    """The table of the clauses that the sentences leave out, with its legend."""
    first = verdicts.text_columns
    left = [
        place for place in range(len(verdicts.head) - first) if place not in answer.stated_clauses
    ]
    if not left:
        return []
    table = select_columns(verdicts, [first + place for place in left])
    checks = {point: [every[place] for place in left] for point, every in answer.checks.items()}
    notes = notes_on(checks, table)
    if answer.repetitions > 1 and not answer.precision:
        notes.insert(0, f"the worst of {answer.repetitions} runs")
    return ["", *table_lines(table), *_note(notes)]


def _table(answer: Answer, room: int | None = None) -> _Text:
    """As many columns as fit, with a legend. A sweep's main and required figures are cut last.

    @param room lines at most; the rows that are shown then reach from the first to the last
    """
    marks = find_marks(answer.judgments, answer.chosen) if answer.is_sweep else {}
    has_marks = any(marks.values())
    if not answer.figures and not has_marks:
        return _Text()
    kept = [check.label for checks in answer.checks.values() for check in checks if marks]
    if answer.main and marks:
        kept.append(answer.main.label)
        kept += [figure.label for figure in answer.figures if figure.is_capacity]
    if len(set(answer.runs.values())) > 1:  # otherwise the legend has them
        kept.append(RUNS)
    whole = answer.table
    places = [
        place for place in range(len(whole.head)) if not has_figure(whole, place, answer.stated)
    ]
    if len(places) == whole.text_columns:
        return _Text()
    columns = len(places)
    optional = places[whole.text_columns : len(places) - has_marks]
    optional.sort(key=lambda place: not has_figure(whole, place, kept))
    table = select_columns(whole, places)
    while optional[1:] and max(map(len, table_lines(table))) > WIDTH:
        places.remove(optional.pop())
        table = select_columns(whole, places)
    head, rows = draw(table, len(table.head))
    count = len(rows)
    if room is not None:
        legend = _legend(answer, rows, {"rows": len(rows), "columns": len(table.head)})
        count = min(max(room - len(head) - len(legend), FEWEST_ROWS), count)
    if failing := _failing_rows(answer, table)[:MOST_FAILING]:
        count = max(count, len(failing))
        wanted = [*failing, *range(len(rows))]
    elif not table.figures:  # stages, causes or attacks, the largest first
        wanted = list(range(count))
    else:
        by_marks = {tuple(words): place for place, words in enumerate(marks.values())}
        even = [round(place * (len(rows) - 1) / max(count - 1, 1)) for place in range(count)]
        wanted = [*even[-1:], *by_marks.values(), *even]
    left_out = {"rows": len(rows) - count, "columns": columns - len(table.head)}
    rows = [rows[place] for place in sorted(list(dict.fromkeys(wanted))[:count])]
    complete = [] if left_out["rows"] else [label for labels in table.figures for label in labels]
    return _Text([*head, *rows, *_legend(answer, rows, left_out)], complete)


def _grid(answer: Answer, room: int) -> _Text | None:
    """A sweep of several keys with as many figures as fit; nothing if the main one does not.

    Further runs were made for a capacity, so it is shown with another figure, even beyond the room.
    """
    if not answer.main or not answer.is_sweep:
        return None
    marks = list(find_marks(answer.judgments, answer.chosen).values())
    capacities = [figure.label for figure in answer.figures if figure.is_capacity]
    checks = [check for of_point in answer.checks.values() for check in of_point]
    capacities += {check.label for check in checks if check.is_capacity and check.label}
    columns = answer_grid.order_columns(answer.table, answer.main, any(marks), capacities)
    count = len(columns)
    fewest = min(count, 2) if capacities and len(answer.points) <= MOST_WITH_CAPACITY else 0
    for shown in range(count, 0, -1):
        lines = answer_grid.draw_grid(answer.table, answer.main, marks, columns[:shown], capacities)
        legend = _legend(answer, lines, {"figures": count - shown})
        if lines and (len(lines) + len(legend) <= room or shown <= fewest):
            labels = [label for place in columns[:shown] for label in answer.table.figures[place]]
            return _Text([*lines, *legend], labels)
    return None


def _legend(answer: Answer, rows: Sequence[str], left_out: Mapping[str, int]) -> list[str]:
    """@param left_out the numbers of things that only the report has, by their noun"""
    notes: list[str] = []
    if answer.precision:
        notes += filter(None, [answer.stage])
        if shows_intervals(answer.table):
            notes.append("in parentheses: 95 % confidence interval")
    elif answer.repetitions > 1:
        runs = f"{answer.repetitions} runs"
        notes.append(f"{runs} each" if len(answer.points) > 1 else runs)
    if any(" ± " in row for row in rows):
        notes.append("±: 95 % confidence interval")
    if answer.chosen and answer.main:
        end = "lowest" if parse_choice(answer.choice).is_lowest else "highest"
        notes.append(f"{BEST}: {end} {answer.main.label}, or not distinguishable from it")
    if more := [f"{count} more {noun(count, nouns)}" for nouns, count in left_out.items() if count]:
        notes.append(f"{listed(more)} in the report")
    return _note(notes)


def _failing_rows(answer: Answer, table: Table) -> list[int]:
    """The places of the rows that are of flows with failures, the highest share first; none in a
    sweep.
    """
    shares = {
        figure.subject: max(figure.values.values(), default=0.0)
        for figure in answer.figures
        if figure.measure in ("loss", "failure rate") and len(answer.points) == 1
    }
    failing = {
        place: share for place, row in enumerate(table.rows) if (share := shares.get(row[0]))
    }
    return sorted(failing, key=lambda place: -failing[place])


def _note(notes: Sequence[str]) -> list[str]:
    return wrap(f"({'; '.join(notes)})") if notes else []
