# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The answer of a result: its question, the figures that answer it, and whether it meets its
requirement.
"""

from __future__ import annotations

import math
import re
import weakref
from dataclasses import dataclass, field
from typing import Any, Mapping, Sequence

import pandas as pd

from .._base.points import ASKING
from .._base.text import listed, noun, percent
from .._figures.report_page import Table
from .._subjects import battery, failures, load, offline, restrictions, transactions, wifi
from .._subjects.steady import SETTLING
from .._subjects.tables import Tables
from .._trust import trust as trusts
from .._trust.trust import Trust
from . import answer_sentences, answer_table, conditions, gate, terminal
from .answer_figures import Figure, Reader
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

_made: weakref.WeakKeyDictionary[Tables, tuple[list[Any], Answer]] = weakref.WeakKeyDictionary()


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
    """The answer in one or two sentences."""
    table: Table = field(repr=False)
    """The figures as text: `head` and `rows`."""
    bottleneck: str
    """The busiest core, link or disk, and whether it is saturated; or else a rate limit or a Wi-Fi cell's drops."""
    failures: Sequence[str]
    """A line for each kind of failure, the most frequent first."""
    requirement: str
    """The condition of the key `require`; empty without one."""
    passed: dict[int, bool]
    """Whether each point meets the requirement; empty without one. No point of an unfinished sweep does."""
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
    """How often each kind of failure occurred, also those that `failures` leaves out. Empty for a sweep."""
    trust: Trust = field(default=Trust(), repr=False)
    """What the costs in use were measured on, their error there, and where the scenario leaves that range."""

    @property
    def failed(self) -> list[int]:
        """The points at which a run breaks the requirement."""
        return [
            point for point, every in self.checks.items() if not all(own.passed for own in every)
        ]

    @property
    def is_met(self) -> bool | None:
        """Whether all points meet the requirement. None without one, or if runs are missing and
        none has failed.
        """
        return False if self.failed else True if self.checks and not self.unfinished else None

    @property
    def verdict(self) -> str:
        """The same in words, such as `failed at 1 of 4 points`; empty without a requirement."""
        count = len(self.checks)
        if self.failed:
            return (
                "failed"
                + f" at {len(self.failed)} of {count} points" * (count > 1)
                + " so far" * bool(self.unfinished)
            )
        if count and self.unfinished:
            return f"undecided, as only {self.unfinished}"
        return "passed" * bool(count) + f" at all {count} points" * (count > 1)

    def to_dict(self) -> dict[str, Any]:
        """What `run --json` prints of the answer. A number that is not finite is None."""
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
                    "passed": None
                    if self.unfinished and point not in self.failed
                    else self.passed.get(point),
                    "figures": [
                        {
                            "label": own.label,
                            "quantity": own.quantity or None,
                            "statistic": own.statistic,
                            "unit": own.unit,
                            "value": own.values.get(point),
                            "ci95": own.ci95.get(point),
                            "name": own.names.get(point, own.unended.get(point)),
                        }
                        for own in self.figures
                    ],
                    "checks": [
                        {
                            "label": own.clause.text,
                            "sign": own.clause.sign,
                            "bound": own.clause.bound,
                            "unit": own.clause.unit,
                            "value": own.value if math.isfinite(own.value) else None,
                            "run": own.run,
                            "flow": own.flow or None,
                            "passed": own.passed,
                        }
                        for own in self.checks.get(point, ())
                    ],
                }
                for point, values in self.points.items()
            ],
            "trust": self.trust.to_dict(),
        }

    def __str__(self) -> str:
        return "\n".join(terminal.lines(self))


def of(tables: Tables, summary: pd.DataFrame, scenario: Mapping[str, Any]) -> Answer:
    """The answer in some tables. The terminal and the report get the same one.

    @param scenario resolved
    """
    asked = [scenario.get(key) for key in ASKING]
    if tables not in _made or _made[tables][0] != asked:
        _made[tables] = asked, _make(tables, summary, scenario)
    return _made[tables][1]


def _make(tables: Tables, summary: pd.DataFrame, scenario: Mapping[str, Any]) -> Answer:
    runs, places = gate.Runs(tables, scenario), Places(tables)
    reader = Reader(runs, summary)
    named = {
        text: reader.read(conditions.parse_term(text)) for text in conditions.terms_of(scenario)
    }
    entries = [own for own in named.values() if own] or _choose(reader, scenario, tables)
    if not any(conditions.parse_term(text).quantity == conditions.BATTERY for text in named):
        lives = [own for text in OF_BATTERIES if (own := reader.read(conditions.parse_term(text)))]
        entries = [*entries, *lives] if named else [*lives, *entries]
    sentences = answer_sentences.write(entries, places)
    if len(broken := failures.find(tables, scenario)) == len(tables.points):
        where = f" at any point; with {places.one(min(broken))}" if len(broken) > 1 else ""
        sentences = [f"Nothing succeeded{where}: {broken[min(broken)]}.", *sentences[:1]]
    figures = [own for entry in entries for own in entry]
    if figures and len(tables.points) > 1:
        main = answer_sentences.lead(entries[0])
        figures.sort(key=lambda own: own is not main)
    requirement = conditions.requirement_of(scenario)
    checks = gate.judge(runs, requirement) if requirement else {}
    warnings = [
        *[f"Only {tables.unfinished}. The results cover only the finished runs."]
        * bool(tables.unfinished),
        *(f"answer: this result has no '{text}'" for text, own in named.items() if not own),
        *dict.fromkeys(
            f"require: {own.error}" for every in checks.values() for own in every if own.error
        ),
        *_worst_flows(checks),
        *transactions.tell_of_default_chaincode(tables, scenario),
        *(line for subject in tables.subjects for line in subject.warnings(tables)),
        *offline.notes(tables),
    ]
    asked = {
        *(own.label for own in figures),
        *(conditions.parse_term(text).quantity for text in named),
    }
    if conditions.ATTACKS in asked and reader.unjudged:
        warnings.append(
            f"'{conditions.ATTACKS}' does not cover {listed(reader.unjudged)}; see the report's events for "
            "the outcome."
        )
    if any(
        own.quantity == f"{prefix}.throughput"
        for own in figures
        for prefix in reader.failing_rounds
    ):
        warnings.append(
            "As in Caliper, this throughput counts failed transactions too. In the conditions of --require "
            "and iot-ledger find, throughput counts only successes."
        )
    warnings += _tell_stalled(figures, runs, tables)
    if any(own.quantity.startswith("energy.") for own in figures):
        warnings += [
            line for activity in tables.activities for line in activity.energy_notes(tables)
        ]
    return Answer(
        " ".join(str(scenario.get("question", "")).split()) or _ask(entries, tables),
        figures,
        sentences or ["No latency, loss or utilization was measured."],
        answer_table.of_figures(entries, tables, sentences),
        _bottleneck(reader, places, tables),
        _failures(reader, places, tables),
        requirement,
        {
            point: not tables.unfinished and all(own.passed for own in every)
            for point, every in checks.items()
        },
        [*warnings, *filter(None, [tables.tell_shares()])],
        checks,
        answer_table.of_checks(checks, tables) if checks else None,
        {point.number: dict(point.values) for point in tables.points},
        max(map(len, runs.numbers.values())),
        tables.unfinished,
        [own[0] for own in reader.failures if len(tables.points) == 1],
        trusts.of(tables),
    )


def _worst_flows(checks: Mapping[int, Sequence[gate.Check]]) -> list[str]:
    """For each clause that fails in one of several flows, which that is."""
    return [
        f"require: {own[0].clause.text} is checked separately for each kind of traffic; the worst is "
        f"{listed(flows)}"
        for own in zip(*checks.values())
        if (flows := list(dict.fromkeys(each.flow for each in own if each.flow)))
    ]


def _choose(reader: Reader, scenario: Mapping[str, Any], tables: Tables) -> list[list[Figure]]:
    """The figures of a scenario that names none that it has."""
    has_faults = scenario.get("faults") or "faults" in tables.keys or reader.failing_rounds
    is_lossy = battery.tell_loss(tables) or offline.tell_timeouts(
        tables
    )  # saving energy can cost messages
    for texts in (WITH_FAULTS if has_faults or is_lossy else WITHOUT_FAULTS, WITHOUT_LATENCY):
        found = [
            own
            for text in texts
            if (own := reader.read(conditions.parse_term(text), is_default=True))
        ]
        if found := found + [[own] for own in reader.recorded()[:MOST_RECORDED]]:
            return found
    return []


def _ask(entries: Sequence[Sequence[Figure]], tables: Tables) -> str:
    measures = [own[0].measure for own in entries[:2]]
    if not measures:
        return "What happened?"
    if len(tables.points) > 1:
        return f"How {'do' if measures[1:] else 'does'} the {listed(measures)} depend on {listed(tables.names)}?"
    return f"What {'are' if measures[1:] else 'is'} the {listed(measures)}?"


def _bottleneck(reader: Reader, places: Places, tables: Tables) -> str:
    busiest = {point: uses[0] for point, uses in reader.uses.items() if uses and uses[0].busy > 0}
    if not busiest:
        return ""
    point = max(busiest, key=lambda own: busiest[own].busy)
    use, place = busiest[point], places.one(point)
    if use.busy < load.FULL:
        return (
            _other_bottleneck(reader, places, tables)
            or f"none; the busiest resource is {use.name} ({percent(use.busy)} utilization)"
        )
    others = sum(own.busy >= load.FULL for own in busiest.values()) - 1
    more = (
        f"; {others} more {noun(others, 'points')} {'has' if others == 1 else 'have'} one"
        * bool(others)
    )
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
    more = (
        f"; {others} more {noun(others, 'points')} {'has' if others == 1 else 'have'} one"
        * bool(others)
    )
    return f"{found[min(found)]}{place and f' (with {place})'}{more}"


def _tell_stalled(figures: Sequence[Figure], runs: gate.Runs, tables: Tables) -> list[str]:
    """Explains a throughput of 0 in a run in which something succeeded."""
    zeros = {
        point
        for own in figures
        if own.unit == "1/s"
        for point, value in own.values.items()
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
        f"A throughput of 0 means that nothing succeeded after the warm-up (the first {percent(SETTLING)} of the "
        "traffic), which the throughput leaves out."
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
        more = f"; also at {len(others)} more {noun(len(others), 'points')}" * bool(others)
        place = places.one(point)
        whom = failures.name_all(nodes, failures.organizations_of(tables, point))
        why = failures.explain(tables, point, kind, how)
        what = re.sub(r"^\w+(?= of | from |$)", lambda nouns: noun(count, nouns[0]), kind)
        lines.append(
            f"{count:,} {what}: {how}{why and ', '}{why}{place and f' ({place}{more})'}"
            f"{whom and terminal.AFFECTED}{whom}"
        )
    return lines
