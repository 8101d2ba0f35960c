# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""report.html, the plots and the terminal's tables: whatever the tables of a finished sweep tell."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any, Callable, Collection, Iterator, Sequence

import pandas as pd

from .._base.frames import records
from .._base.heading import Heading
from .._base.points import Point, yaml_value
from .._base.text import noun
from .._figures import report_page
from .._figures.figures import spoken
from .._figures.report_page import MAX_ROWS, Fact, Opening, Section, Table, Verdict, sentence
from .._figures.units import human
from .._subjects import SUBJECTS, chaincode_times, events, failures, network
from .._subjects.subject import WHOLE_RUN
from .._subjects.tables import Tables
from .._evaluation import summary
from . import answer as answers, answer_maps, answer_panels, answer_table, plot_marks
from .verdict import OPENINGS

MOST_FAILURES = 2  # kinds that the first screen names
MOST_OPEN = 40  # rows of a table that is not folded away


def build(out: Path, points: Sequence[Point], repetitions: int, scenario_yaml: str, state: str = "",
          answer: Callable[..., None] | None = None) -> Tables:
    """Writes summary.csv, report.html and the plots from the merged tables in a folder.

    @param state of the sweep, if it has not ended @param answer called when there is a summary @return the tables
    """
    tables = Tables(out, points, has_manifest=False)
    tables.unfinished = state
    numbers = summary.summarise(tables)
    summary.write(numbers, out / "summary.csv")
    if answer:
        answer(tables, numbers, yaml_value(scenario_yaml) or {})
    for subject in tables.subjects:
        subject.export(tables, out)
    from .._figures import plots
    from . import answer_picture

    scenario = yaml_value(scenario_yaml) or {}
    answered = answers.of(tables, numbers, scenario)
    answer_picture.write(answered, Heading.of(scenario), tables, tables.labelled(numbers), out)
    marks = plot_marks.from_judgments(answered.judgments, tables)
    plots.draw(tables.labelled(numbers), tables.keys,
               {name: values for activity in tables.activities for name, values in activity.latencies(tables).items()},
               " and ".join(activity.nouns for activity in tables.activities if activity.succeeded), out, marks,
               {name: text for activity in tables.activities for name, text in activity.spoken_names(tables).items()})
    report_page.write(out, state=state, **page(tables, numbers, repetitions, scenario_yaml))
    return tables


def load_libraries() -> None:
    """Loads in advance what `build` would load after it has given the answer."""
    from . import answer_picture  # noqa: F401

    report_page.template()


def page(tables: Tables, numbers: pd.DataFrame, repetitions: int, scenario_yaml: str) -> dict[str, Any]:
    """What the template shows. @param numbers the summary"""
    scenario = yaml_value(scenario_yaml) or {}
    heading = Heading.of(scenario)
    answer = answers.of(tables, numbers, scenario)
    tables.marks = plot_marks.from_judgments(answer.judgments, tables)
    numbers = tables.labelled(numbers)
    chapters: dict[str, list[Section]] = {  # an empty one would count in the ids of later plots
        subject.chapter: [] for subject in SUBJECTS if subject.chapter != "Devices" or tables.has_devices}
    for subject in tables.subjects:
        chapters.setdefault(subject.chapter, []).extend(subject.show(tables, numbers))
    chapters[WHOLE_RUN] += chaincode_times.show(tables.folder)
    chapters[WHOLE_RUN] += [*events.show_all(tables), Section(tables=[_all_quantities(tables, numbers)])]
    has_headings = sum(bool(sections) for title, sections in chapters.items() if title != WHOLE_RUN) > 1
    swept = " × ".join(_swept(name, {point.values[key] for point in tables.points})
                       for key, name in zip(tables.keys, tables.names))
    most = "up to " if len({point.runs for point in tables.points}) > 1 else ""
    return {
        "name": heading.name,
        "swept": " · ".join(filter(None, [swept, f"{most}{repetitions} {noun(repetitions, 'repetitions')}",
                                          f"seed {heading.seed}"])),
        "opening": _opening(answer, tables, numbers),
        "leading": [*answer_maps.show(answer, tables), *_show_answer(answer)],
        # A sum over different designs would describe none of them.
        "cards": [card for subject in tables.subjects if len(tables.points) == 1 for card in subject.cards(tables)],
        "chapters": [(title if has_headings else "", sections) for title, sections in chapters.items()],
        "scenario": scenario_yaml.strip()}


def _opening(answer: answers.Answer, tables: Tables, numbers: pd.DataFrame) -> Opening:
    """The first screen."""
    verdict, sentences = _split_verdict(answer)
    picture = network.describe(tables)
    facts = [Fact("Failures", line) for line in answer.failures[:MOST_FAILURES]]
    if len(answer.failures) > MOST_FAILURES:
        facts.append(Fact("Failures", "The section Failures lists further kinds of failure."))
    facts += [Fact("Capacity", sentence(line)) for line in answer.full]
    if answer.is_near_limit:
        facts.append(Fact("Bottleneck", sentence(answer.bottleneck)))
    facts += [Fact("Note", warning) for warning in answer.warnings]
    return Opening(answer.question if answer.is_asked else "", sentences, verdict,
                   answer_panels.draw(answer, tables, numbers), [picture] if picture else [], facts,
                   [answer.trust.table] if answer.trust.table else [])


def _split_verdict(answer: answers.Answer) -> tuple[Verdict | None, Sequence[str]]:
    """The badge, and the sentences that follow it. The badge of an unreliable verdict has no color."""
    if not answer.passed:
        return None, answer.sentences
    is_good = None if any(judgment.doubt for judgment in answer.judgments.values()) else answer.is_met
    if answer.not_simulated:
        is_good = None
    if answer.unfinished:  # no sentence has the verdict
        said = answer.verdict
        return Verdict(f"{said[0].upper()}{said[1:]}: {answer.requirement or 'the check'}", is_good), answer.sentences
    if answer.is_sweep:  # the sentences say which points pass
        return None if answer.failed else Verdict(answer.verdict.capitalize(), is_good), answer.sentences
    opening = OPENINGS[next(iter(answer.judgments.values())).verdict]
    return Verdict(opening, is_good), [answer.sentences[0].removeprefix(f"{opening} "), *answer.sentences[1:]]


def _show_answer(answer: answers.Answer) -> Iterator[Section]:
    """The tables behind the first screen."""
    rule = "The runs of a sweep point are pooled." if answer.precision else "A sweep point passes only if all its runs pass."
    legend = ""
    if answer.precision and answer_table.shows_intervals(answer.table):
        legend = "Parentheses have the 95 % confidence interval."
    elif not answer.precision and any(figure.ci95 for figure in answer.figures):
        legend = "The value after ± is the half-width of the 95 % confidence interval."
    for heading, note, table in (
            ("Key figures", legend, answer.table if answer.figures else None),
            ("Requirement", " ".join([f"{answer.requirement}. {rule}",
                                      *map(sentence, answer_table.notes_on(answer.checks, answer.verdicts))]), answer.verdicts)):
        if table:
            is_long = len(table.rows) > MOST_OPEN or (table is answer.verdicts and answer.is_sweep)
            yield Section(heading, note, tables=[replace(table, heading="Table" * is_long, is_folded=is_long)])


def _swept(name: str, values: Collection[str]) -> str:
    return f"{len(values)} {noun(len(values), 'values')} of {spoken(name)}"


def print_summary(tables: Tables) -> None:
    """Prints the tables of a finished sweep that suit a terminal."""
    numbers = summary.read(tables)
    for subject in tables.subjects:
        subject.print_summary(tables, numbers)
    failures.print_failures(tables)
    if tables.shares:
        print(tables.tell_shares())


def _all_quantities(tables: Tables, summary: pd.DataFrame) -> Table:
    """The summary itself, folded away."""
    columns = ("mean", "ci95", "p50", "p95", "p99", "max")
    rows = [[row["point"], *tables.values[row["point"]], row["quantity"],
             *(human(row[column], row["unit"]) for column in columns), row["count"]]
            for row in records(summary.head(MAX_ROWS))]
    more = "" if len(rows) == len(summary) else f" (first {MAX_ROWS}; all are in summary.csv)"
    return Table(["point", *tables.names, "quantity", "mean", "± ci95", *columns[2:], "count"], rows,
                 heading=f"All quantities{more}", is_folded=True)
