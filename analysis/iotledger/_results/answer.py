# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The answer of a result: its question, the figures that answer it, and whether it meets its
requirement.
"""

from __future__ import annotations

import re
import weakref
from typing import Any, Mapping, Sequence

import pandas as pd

from .._base.heading import Heading
from .._base.text import listed, noun, percent
from .._subjects import battery, failures, load, offline, restrictions, transactions, wifi
from .._subjects.steady import SETTLING
from .._subjects.tables import Tables
from .._trust import trust as trusts
from . import answer_sentences, answer_table, conditions, gate
from .answer_figures import Figure, Reader
from .answer_record import AFFECTED, Answer
from .answer_sentences import Places
from .conditions import check

__all__ = ["Answer", "Figure", "check", "of"]

WITH_FAULTS = (
    conditions.ATTACKS,
    "loss",
    "mean latency",
    "p95 latency",
)  # what is chosen without `answer`
WITHOUT_FAULTS = ("mean latency", "throughput", "p95 latency")
WITHOUT_LATENCY = ("loss", "balance.delivered", "balance.lost", "cpu")
OF_BATTERIES = (
    "mean battery life",
    "shortest battery life",
)  # added unless `answer` has a battery life
MOST_RECORDED = 4  # quantities of programmed devices that are added to these
MOST_FAILURES = 10  # kinds that are listed

_made: weakref.WeakKeyDictionary[Tables, tuple[Heading, Answer]] = weakref.WeakKeyDictionary()


def of(tables: Tables, summary: pd.DataFrame, scenario: Mapping[str, Any]) -> Answer:
    """The answer in some tables. The terminal and the report get the same one.

    @param scenario resolved
    """
    asked = Heading.of(scenario)
    if tables not in _made or _made[tables][0] != asked:
        _made[tables] = asked, _make(tables, summary, scenario)
    return _made[tables][1]


def _make(tables: Tables, summary: pd.DataFrame, scenario: Mapping[str, Any]) -> Answer:
    heading = Heading.of(scenario)
    runs, places = gate.Runs(tables), Places(tables)
    reader = Reader(runs, summary)
    named = {text: reader.read(conditions.parse_term(text)) for text in heading.terms}
    entries = [entry for entry in named.values() if entry] or _choose(reader, heading, tables)
    if not any(conditions.parse_term(text).quantity == conditions.BATTERY for text in named):
        lives = [
            life for text in OF_BATTERIES if (life := reader.read(conditions.parse_term(text)))
        ]
        entries = [*entries, *lives] if named else [*lives, *entries]
    sentences = answer_sentences.write(entries, places)
    if len(broken := failures.find(tables)) == len(tables.points):
        where = f" at any point; with {places.one(min(broken))}" if len(broken) > 1 else ""
        sentences = [f"Nothing succeeded{where}: {broken[min(broken)]}.", *sentences[:1]]
    figures = [figure for entry in entries for figure in entry]
    if figures and len(tables.points) > 1:
        main = answer_sentences.lead(entries[0])
        figures.sort(key=lambda figure: figure is not main)
    requirement = heading.requirement
    checks = gate.judge(runs, requirement) if requirement else {}
    warnings = []
    if tables.unfinished:
        warnings.append(f"Only {tables.unfinished}. The results cover only the finished runs.")
    warnings += [
        *(f"answer: this result has no '{text}'" for text, entry in named.items() if not entry),
        *dict.fromkeys(
            f"require: {clause_check.error}"
            for every in checks.values()
            for clause_check in every
            if clause_check.error
        ),
        *_worst_flows(checks),
        *transactions.tell_of_default_chaincode(tables, scenario),
        *(line for subject in tables.subjects for line in subject.warnings(tables)),
        *offline.notes(tables),
    ]
    asked = {
        *(figure.label for figure in figures),
        *(conditions.parse_term(text).quantity for text in named),
    }
    if conditions.ATTACKS in asked and reader.unjudged:
        warnings.append(
            f"'{conditions.ATTACKS}' does not cover {listed(reader.unjudged)}; "
            "see the report's events for the outcome."
        )
    if any(
        figure.quantity == f"{prefix}.throughput"
        for figure in figures
        for prefix in reader.failing_rounds
    ):
        warnings.append(
            "As in Caliper, this throughput counts failed transactions too. In the conditions of "
            "--require and iot-ledger find, throughput counts only successes."
        )
    warnings += _tell_stalled(figures, runs, tables)
    if any(figure.quantity.startswith("energy.") for figure in figures):
        warnings += [
            line for activity in tables.activities for line in activity.energy_notes(tables)
        ]
    return Answer(
        heading.question or _ask(entries, tables),
        figures,
        sentences or ["No latency, loss or utilization was measured."],
        answer_table.of_figures(entries, tables, sentences),
        _bottleneck(reader, places, tables),
        _failures(reader, places, tables),
        requirement,
        {
            point: not tables.unfinished and all(clause_check.passed for clause_check in every)
            for point, every in checks.items()
        },
        [*warnings, *filter(None, [tables.tell_shares()])],
        checks,
        answer_table.of_checks(checks, tables) if checks else None,
        {point.number: dict(point.values) for point in tables.points},
        max(map(len, runs.numbers.values())),
        tables.unfinished,
        [failure[0] for failure in reader.failures if len(tables.points) == 1],
        trusts.of(tables),
    )


def _worst_flows(checks: Mapping[int, Sequence[gate.Check]]) -> list[str]:
    """For each clause that fails in one of several flows, which that is."""
    return [
        f"require: {of_clause[0].clause.text} is checked separately for each kind of traffic; "
        f"the worst is {listed(flows)}"
        for of_clause in zip(*checks.values())
        if (
            flows := list(
                dict.fromkeys(clause_check.flow for clause_check in of_clause if clause_check.flow)
            )
        )
    ]


def _choose(reader: Reader, heading: Heading, tables: Tables) -> list[list[Figure]]:
    """The figures of a scenario that names none that it has."""
    has_faults = heading.has_faults or "faults" in tables.keys or reader.failing_rounds
    is_lossy = battery.tell_loss(tables) or offline.tell_timeouts(
        tables
    )  # saving energy can cost messages
    for texts in (WITH_FAULTS if has_faults or is_lossy else WITHOUT_FAULTS, WITHOUT_LATENCY):
        found = [
            entry
            for text in texts
            if (entry := reader.read(conditions.parse_term(text), is_default=True))
        ]
        if found := found + [[figure] for figure in reader.recorded()[:MOST_RECORDED]]:
            return found
    return []


def _ask(entries: Sequence[Sequence[Figure]], tables: Tables) -> str:
    measures = [entry[0].measure for entry in entries[:2]]
    if not measures:
        return "What happened?"
    if len(tables.points) > 1:
        verb = "do" if measures[1:] else "does"
        return f"How {verb} the {listed(measures)} depend on {listed(tables.names)}?"
    return f"What {'are' if measures[1:] else 'is'} the {listed(measures)}?"


def _bottleneck(reader: Reader, places: Places, tables: Tables) -> str:
    busiest = {point: uses[0] for point, uses in reader.uses.items() if uses and uses[0].busy > 0}
    if not busiest:
        return ""
    point = max(busiest, key=lambda number: busiest[number].busy)
    use, place = busiest[point], places.one(point)
    if use.busy < load.FULL:
        return (
            _other_bottleneck(reader, places, tables)
            or f"none; the busiest resource is {use.name} ({percent(use.busy)} utilization)"
        )
    others = sum(peak.busy >= load.FULL for peak in busiest.values()) - 1
    more = _tell_others(others)
    return f"{use.name} is busy {percent(use.busy)} of the time{place and f' with {place}'}{more}"


def _other_bottleneck(reader: Reader, places: Places, tables: Tables) -> str:
    """What holds traffic back although nothing is saturated, at the first point that has such a
    thing.
    """
    limited = tables.events[tables.events["event"] == restrictions.RATE_LIMITED]
    found = {
        int(point): text
        for point, rows in tables.wifi.groupby("point")
        if (text := wifi.tell_retry_drops(rows))
    }
    for point, rows in limited.groupby("point"):
        wait = max(
            (use.wait for use in reader.uses.get(int(point), ()) if use.kind == "throttle"),
            default=0.0,
        )
        found[int(point)] = restrictions.tell_exceeded(rows, wait)[1]
    if not found:
        return ""
    place, others = places.one(min(found)), len(found) - 1
    more = _tell_others(others)
    return f"{found[min(found)]}{place and f' (with {place})'}{more}"


def _tell_others(count: int) -> str:
    """Return the clause that says how many more points have a bottleneck; empty if none has."""
    if not count:
        return ""
    return f"; {count} more {noun(count, 'points')} {'has' if count == 1 else 'have'} one"


def _tell_stalled(figures: Sequence[Figure], runs: gate.Runs, tables: Tables) -> list[str]:
    """Explains a throughput of 0 in a run in which something succeeded."""
    zeros = {
        point
        for figure in figures
        if figure.unit == "1/s"
        for point, value in figure.values.items()
        if value == 0
    }
    if not any(
        flow.rows["good"].any() and not flow.throughput
        for point in tables.points
        if point.number in zeros
        for run in runs.numbers[point.number]
        for flow in runs.outcome(point, run).main
    ):
        return []
    return [
        "A throughput of 0 means that nothing succeeded after the warm-up "
        f"(the first {percent(SETTLING)} of the traffic), which the throughput leaves out."
    ]


def _failures(reader: Reader, places: Places, tables: Tables) -> list[str]:
    """Each kind of failure at the point that has most of it. Counts are over that point's
    repetitions.
    """
    kinds: dict[tuple[str, str], list[tuple[int, int, Any]]] = {}
    for count, point, kind, how, nodes in reader.failures:
        kinds.setdefault((kind, how), []).append((count, point, nodes))
    lines = []
    for (kind, how), ((count, point, nodes), *others) in list(kinds.items())[:MOST_FAILURES]:
        more = f"; also at {len(others)} more {noun(len(others), 'points')}" if others else ""
        place = places.one(point)
        whom = failures.name_all(nodes, failures.organizations_of(tables, point))
        why = failures.explain(tables, point, kind, how)
        what = re.sub(r"^\w+(?= of | from |$)", lambda nouns: noun(count, nouns[0]), kind)
        lines.append(
            f"{count:,} {what}: {how}{why and ', '}{why}{place and f' ({place}{more})'}"
            f"{whom and AFFECTED}{whom}"
        )
    return lines
