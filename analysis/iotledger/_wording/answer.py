# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The answer of a result: its question, the figures that answer it, and whether it meets its
requirement.
"""

from __future__ import annotations

import weakref
from collections import Counter
from dataclasses import replace
from itertools import chain
from typing import Any, Mapping, Sequence

import pandas as pd

from .._base.definitions import ATTACKS, CAPACITY, CAUSE, LOSS, SUCCESS
from .._base.heading import Heading
from .._base.points import unquoted
from .._base.text import listed
from .._evaluation import conditions, evaluator
from .._evaluation.answer_figures import Figure, Reader
from .._evaluation.conditions import check
from .._judging import advice as advice_file
from .._judging import flat_keys, ranking, selection
from .._judging.judgment import Judgment, Verdict, judge
from .._judging.ranking import Chosen
from .._subjects import failures, idle, offline, transactions
from .._subjects.tables import Tables
from . import (
    answer_failures,
    answer_marks,
    answer_sentences,
    answer_table,
    bottleneck,
    capacity_sentences,
    choice_sentences,
    overload_sentences,
    sweep_sentences,
    trust_focus,
    verdict,
)
from .answer_record import Answer
from .answer_sentences import MOST_NAMED, Places, as_sentence
from .regions import Regions

__all__ = ["Answer", "Figure", "check", "of"]

_made: weakref.WeakKeyDictionary[Tables, tuple[Heading, Answer]] = weakref.WeakKeyDictionary()


def of(tables: Tables, summary: pd.DataFrame, scenario: Mapping[str, Any]) -> Answer:
    """The answer in some tables. The terminal and the report get the same one.

    @param summary is not read: the answer has the numbers from which the summary is made
    @param scenario resolved
    """
    asked = Heading.of(scenario)
    if tables not in _made or _made[tables][0] != asked:
        _made[tables] = asked, _make(tables, scenario)
    return _made[tables][1]


def add_advice(tables: Tables) -> Answer:
    """Return the answer that `of` has made, with the advice that was stored since.

    From then on, `of` returns this one.
    """
    heading, answer = _made[tables]
    if advice_file.load(tables.folder) != answer.advice:
        answer = _with_bottleneck(answer, tables, heading)
        _made[tables] = heading, answer
    return answer


def _with_bottleneck(answer: Answer, tables: Tables, heading: Heading) -> Answer:
    line = bottleneck.describe(tables, heading, answer.judgments, Places(tables))
    text = f"{bottleneck.AS_WRITTEN}, {line.text}" if answer.full and line.text else line.text
    return replace(answer, bottleneck=text, is_near_limit=line.is_near_limit, advice=line.advice)


def _make(tables: Tables, scenario: Mapping[str, Any]) -> Answer:
    heading = Heading.of(scenario)
    reader, places = Reader(tables), Places(tables)
    named, entries = selection.read_entries(reader, heading, tables)
    figures = [figure for entry in entries for figure in entry]
    if figures and len(tables.points) > 1:
        first = selection.lead(selection.end_to_end(entries[0]))
        figures.sort(key=lambda figure: figure is not first)
    question = heading.question or _ask(entries, tables)
    competing = selection.find_main(reader, heading, entries)
    losses = selection.losses_to_lead(reader, entries)
    figures += selection.without(losses, figures)
    entries = [rest for entry in entries if (rest := selection.without(entry, losses))]
    requirement = heading.requirement
    clauses = conditions.parse_requirement(requirement)
    judgments = judge(tables, clauses)
    checks = {point: judgment.checks for point, judgment in judgments.items() if judgment.checks}
    violations = {
        point: judgment.violation
        for point, judgment in judgments.items()
        if judgment.violation is not None
    }
    warnings = []
    if tables.unfinished:
        warnings.append(f"Only {tables.unfinished}. The results cover only the finished runs.")
    main = selection.most_affected(competing) if competing else None
    regions = Regions(tables, places)
    marked = [point for point, judgment in judgments.items() if judgment.overload]
    if main and main.unit == "s":  # its range leaves out the overloaded points
        main = selection.most_affected(competing, marked)
    winners: list[int] = []
    told: list[Figure] = []
    stated: set[str] = set()
    stated_clauses: list[int] = []
    further_figure = ""
    flat = flat_keys.find(tables, figures, judgments)
    if places.axes:
        chosen = None
        if heading.choice:
            choice = conditions.parse_choice(heading.choice)
            rivals = selection.read_choice(reader, choice)
            chosen = ranking.choose(tables.points, choice, rivals, judgments)
            warnings += choice_sentences.write_notes(heading.choice, chosen)
            if not rivals and (why := _explain_missing(choice.term.text, tables)):
                warnings[-1] += why
        if chosen:
            main = chosen.figure
            if joined := selection.without([main], figures):
                entries.insert(0, joined)
            winners = sorted(point for contest in chosen.contests for point in contest.winners)
        marked += [point for point, judgment in judgments.items() if judgment.is_saturated]
        condition = " and ".join(filter(None, [requirement, "the check" if violations else ""]))
        condition = "" if tables.unfinished else condition
        shown = _lead_entries(main, entries)
        effective = Regions(tables, places, flat)
        sentences, further_figure = _write_sweep(
            chosen, losses, shown, condition, judgments, effective, tables
        )
        if flat:  # only the verdict and the reason why nothing succeeded come before it
            place = bool(condition) + (len(failures.find(tables)) == len(tables.points))
            sentences.insert(place, sweep_sentences.describe_flat(flat))
        warnings += verdict.describe_contradictions(judgments, effective, tables)
        warnings += sweep_sentences.explain_failure(judgments, main, places, tables)
        warnings += sweep_sentences.write_notes(judgments, tables)
        entries += selection.read_required(reader, clauses, figures)
    else:
        judgment = judgments[min(judgments)]
        sentences, told = _write(losses, entries, judgment, tables)
        stated, stated_clauses = _find_stated(told, judgment, tables)
    warnings += [
        *(
            f"answer: this result has no '{text}'{_explain_missing(text, tables)}"
            for text, entry in named.items()
            if not entry
        ),
        *dict.fromkeys(
            f"require: {clause_check.error}"
            for every in checks.values()
            for clause_check in every
            if clause_check.error
        ),
        *(f"require: {wrong}" for wrong in map(conditions.without_percent, clauses) if wrong),
        *answer_marks.write(tables, figures, heading, places, marked),
        *overload_sentences.write_notes(tables, figures, regions),
        *transactions.tell_of_default_chaincode(tables, scenario),
        *(line for subject in tables.subjects for line in subject.warnings(tables)),
        *offline.notes(tables),
        *idle.notes(tables),
    ]
    asked = {
        *(figure.label for figure in figures),
        *(conditions.parse_term(text).quantity for text in named),
    }
    if ATTACKS in asked and reader.unjudged:
        warnings.append(
            f"'{ATTACKS}' does not cover {listed(reader.unjudged)}; "
            "see the report's events for the outcome."
        )
    quantities = list(dict.fromkeys(figure.quantity for figure in figures))
    warnings += [
        line for subject in tables.subjects for line in subject.qualify(tables, quantities)
    ]
    if any(figure.quantity.startswith("energy.") for figure in figures):
        warnings += [
            line for activity in tables.activities for line in activity.energy_notes(tables)
        ]
    if losses:
        entries.insert(0, losses)
    passed = {
        point: judgment.verdict is Verdict.PASSES
        for point, judgment in judgments.items()
        if judgment.verdict
    }
    sentences = sentences or ["No latency, loss or utilization was measured."]
    table = answer_table.of_figures(entries, tables, {figure.label for figure in told})
    if places.axes:
        table = answer_table.with_marks(table, answer_table.find_marks(judgments, winners))
    failure_lines = answer_failures.write(tables, places)
    capacities = [reader.read(clause.term) for clause in clauses if clause.quantity == CAPACITY]
    required = selection.without([figure for entry in capacities for figure in entry], figures)
    full = capacity_sentences.describe_full([*figures, *required], tables, regions)
    answer = Answer(
        question,
        figures,
        verdict.qualify(sentences, heading.not_simulated),
        table,
        "",
        [line for line, _ in failure_lines],
        requirement,
        passed,
        [*warnings, *filter(None, [tables.tell_shares()])],
        checks,
        answer_table.of_checks(judgments, tables) if checks else None,
        {
            point.number: {key: unquoted(text) for key, text in point.values.items()}
            for point in tables.points
        },
        max(map(len, tables.runs.values())),
        tables.unfinished,
        [failure[0] for failure in reader.failures if len(tables.points) == 1],
        trust_focus.of_answer(tables, figures, checks),
        bool(heading.question),
        violations=violations,
        precision=heading.precision if tables.is_staged else 0.0,
        runs={point: len(runs) for point, runs in tables.runs.items()},
        stage=answer_marks.describe_stages(tables) if tables.is_staged else "",
        main=main,
        marks=answer_table.find_marks(judgments, winners, names_clauses=False),
        not_simulated=heading.not_simulated,
        judgments=judgments,
        choice=heading.choice,
        chosen=winners,
        brief_failures=[brief for _, brief in failure_lines],
        flat_keys=[axis.key for axis in flat],
        full=full,
        stated=stated,
        stated_clauses=stated_clauses,
        further_figure=further_figure,
    )
    return _with_bottleneck(answer, tables, heading)


def _lead_entries(main: Figure | None, entries: Sequence[list[Figure]]) -> list[Figure]:
    """Return the main figure, and one of each other entry: of the same flow, if possible."""
    if not main:
        return []
    figures = [main]
    for entry in entries:
        if all(figure.label != main.label for figure in entry):
            of_flow = [figure for figure in entry if figure.subject == main.subject]
            figures.append(selection.lead(of_flow or entry))
    return figures


def _write_sweep(
    chosen: Chosen | None,
    losses: Sequence[Figure],
    figures: Sequence[Figure],
    condition: str,
    judgments: Mapping[int, Judgment],
    regions: Regions,
    tables: Tables,
) -> tuple[list[str], str]:
    """Return the sentences of a sweep, and its `further_figure`.

    @param figures the main one first
    """
    further = ""
    broken = failures.find(tables)
    if len(broken) == len(tables.points):
        point = min(broken)
        place = regions.places.one(point)
        clauses = [f"nothing succeeded at any point; with {place}: {broken[point]}"]
        if condition:
            clauses.insert(0, sweep_sentences.describe_verdicts(condition, judgments, regions))
        elif figures:
            clauses.append(sweep_sentences.describe_range(figures[0], [], regions))
    else:
        loss = selection.lead(losses) if losses else None
        if loss and figures and loss.label == figures[0].label:
            loss = None
        choice = choice_sentences.write(chosen, regions) if chosen else ""
        clauses, further = sweep_sentences.write(
            choice, loss, figures, condition, judgments, regions
        )
    return [as_sentence(clause) for clause in clauses], further


def _write(
    losses: list[Figure], entries: Sequence[list[Figure]], judgment: Judgment, tables: Tables
) -> tuple[list[str], list[Figure]]:
    """Return the sentences of a single point, and the figures that they are about.

    The verdict comes first, then overload and failures, and then the first entries.
    """
    point = min(tables.runs)
    said = []
    told: list[Figure] = []
    if judgment.verdict and not tables.unfinished:
        said.append(verdict.write(judgment, tables, point))
        is_one_value = len(tables.runs[point]) == 1 or tables.is_staged
        if is_one_value and not judgment.violation:
            labels = {
                check.label for check in verdict.told_checks(judgment.checks) if check.is_told
            }
            told = [figure for figure in chain(losses, *entries) if figure.label in labels]
            losses = losses if selection.without(losses, told) else []
            entries = [
                rest
                for entry in map(selection.end_to_end, entries)
                if (rest := selection.without(entry, told))
            ]
    is_described = said and any(check.overload and check.pooled for check in judgment.checks)
    if judgment.overload and not is_described:
        said.append(f"It is overloaded: {overload_sentences.describe(judgment.overload)}.")
    if broken := failures.find(tables):
        said.append(f"Nothing succeeded: {broken[point]}.")
        stated = list(answer_sentences.write(entries, point).items())[:1]
    else:
        if any(selection.quantity_of(entry) in (LOSS, SUCCESS) for entry in entries):
            entries = [  # without "Nothing is lost."
                entry
                for entry in entries
                if selection.quantity_of(entry) != CAUSE or selection.has_failed(entry[0])
            ]
        stated = list(answer_sentences.write([losses] if losses else [], point).items())
        stated += answer_sentences.write(list(map(selection.end_to_end, entries)), point).items()
    told += selection.without([figure for _, figures in stated for figure in figures], told)
    return said + [sentence for sentence, _ in stated], told


def _find_stated(
    told: Sequence[Figure], judgment: Judgment, tables: Tables
) -> tuple[set[str], list[int]]:
    """Return the labels of the figures and the places of the clauses that no table need repeat.

    With several runs, the table of the figures adds their intervals. With `precision`, the verdict
    has those of its clauses.

    @param told the figures that the sentences of the only point are about
    """
    labels = set()
    if len(tables.runs[min(tables.runs)]) == 1:
        counts = Counter(figure.entry for figure in told)  # of more, a sentence has only the range
        labels = {figure.label for figure in told if counts[figure.entry] <= MOST_NAMED}
    if tables.unfinished or judgment.violation:
        return labels, []
    told_checks = verdict.told_checks(judgment.checks)
    if tables.is_staged:
        labels = {check.label for check in told_checks if check.is_told}
    in_verdict = [
        check.clause for check in told_checks if check.pooled or not check.fails_by_overload
    ]
    places = [
        place
        for place, check in enumerate(judgment.checks)
        if check.clause in in_verdict or (check.label in labels and check.passed)
    ]
    if labels and not tables.is_staged:
        labels |= {check.label for check in judgment.checks if check.is_told}
    return labels, places


def _ask(entries: Sequence[Sequence[Figure]], tables: Tables) -> str:
    measures = [entry[0].measure for entry in entries[:2]]
    if not measures:
        return "What happened?"
    if len(tables.points) > 1:
        verb = "do" if measures[1:] else "does"
        return f"How {verb} the {listed(measures)} depend on {listed(tables.names)}?"
    return f"What {'are' if measures[1:] else 'is'} the {listed(measures)}?"


def _explain_missing(text: str, tables: Tables) -> str:
    """Return why a result has no figure for a term, after a colon; nothing if that is unknown."""
    reason = evaluator.of(tables).explain_missing(conditions.parse_term(text))
    return f": {reason}" if reason else ""
