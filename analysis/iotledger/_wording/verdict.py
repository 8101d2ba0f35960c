# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The sentence with which the answer of a single point begins if there is a condition."""

from __future__ import annotations

import math
from typing import Mapping, Sequence

from .._base.definitions import LATENCY
from .._base.text import digits, listed, noun, over, shortened, tell_interval
from .._evaluation.value import INFINITE
from .._judging.findings import Finding
from .._judging.gate import Check
from .._judging.judgment import Judgment, Verdict
from .._judging.overload import find_overload
from .._subjects.tables import Tables
from . import overload_sentences
from .answer_marks import TRY_PRECISION, describe_remedy, tell_runs
from .regions import Regions

MOST_CLAUSES = 2  # that the sentence names
MOST_LETTERS = 300  # of a check's objection in it
BEYOND = "the trials did not reach the rate that the condition names"
GROWING = "a queue keeps growing"
OPENINGS = {Verdict.PASSES: "Yes:", Verdict.FAILS: "No:", Verdict.UNDECIDED: "Undecided:", None: ""}


def write(judgment: Judgment, tables: Tables, point: int) -> str:
    """Return a sentence such as `No: the loss is 3.46 %, against the limit of 1 %.`"""
    checks, violation = judgment.checks, judgment.violation
    told = told_checks(checks)
    fails = any(check.fails for check in checks)
    parts = _describe_checks(judgment, tables, point)
    opening = OPENINGS[judgment.verdict]
    if violation:
        return f"{opening} {'; '.join([tell_violation(violation), *(parts if fails else ())])}."
    if violation is not None and not fails:
        parts.insert(0, "the check passes")
    reasons = "; ".join(parts)
    if judgment.verdict is Verdict.UNDECIDED and told[0].is_beyond_trials:
        return f"{opening} {reasons}; {BEYOND}."
    if judgment.verdict is Verdict.UNDECIDED:
        doubt = told[0].caveat
        remedy = describe_remedy(tables, point)
        return f"{opening} {reasons}. {doubt[0].upper()}{doubt[1:]}; {remedy}."
    return f"{opening} {reasons}" + (f"; {TRY_PRECISION}." if judgment.doubt else ".")


def _describe_checks(judgment: Judgment, tables: Tables, point: int) -> list[str]:
    """Return the clauses of the sentence. Each one that is in doubt has its mark."""
    parts: dict[str, str] = {}  # the mark of each
    caveats = set()
    for check in told_checks(judgment.checks):
        mark = ""
        if judgment.doubt and check.caveat and check.further:
            runs = _describe_further_runs(check.further)
            finding = _describe_finding(check, check.further)
            mark = f" (unreliable: {runs} give {finding}, but do not decide it)"
        elif judgment.doubt and check.caveat:
            is_new = check.caveat not in caveats
            mark = f" (unreliable: {check.caveat})" if is_new else " (also unreliable)"
            caveats.add(check.caveat)
        parts.setdefault(tell(check, tables, point), mark)
    return [text + mark for text, mark in parts.items()]


def describe_contradictions(
    judgments: Mapping[int, Judgment], regions: Regions, tables: Tables
) -> list[str]:
    """Return a note on the points of a sweep whose verdicts further runs have reversed."""
    points = [point for point, judgment in judgments.items() if judgment.is_contradicted]
    if not points:
        return []
    check = told_checks(judgments[points[0]].checks)[0]
    example = f"with {regions.places.one(points[0])}, " if points[1:] else ""
    return [
        f"Further runs decide the {noun(len(points), 'verdicts')} {regions.where(points)}: "
        f"{example}{tell(check, tables, points[0])}."
    ]


def _describe_further_runs(finding: Finding) -> str:
    length = f" of {finding.stretch} times the length" if finding.stretch > 1 else ""
    return f"{finding.runs:,} runs{length}"


def _describe_finding(check: Check, finding: Finding) -> str:
    return "it is overloaded" if finding.overload else check.clause.write(finding.number)


def name_doubt(judgment: Judgment) -> str:
    """Return the clauses that are in doubt, such as `loss`; nothing if there is only one clause."""
    if len(judgment.checks) < 2:
        return ""
    is_passing = judgment.verdict is Verdict.PASSES
    doubted = [check for check in judgment.checks if check.caveat and check.passed is is_passing]
    return ", ".join(dict.fromkeys(check.clause.text for check in doubted))


def tell_not_simulated(options: Sequence[str]) -> str:
    """Return the qualification of a verdict for which options of a mosquitto.conf were left out."""
    return f"not simulated: {listed(options)}"


def qualify(sentences: Sequence[str], options: Sequence[str]) -> list[str]:
    """Return an answer's sentences, of which the first names the options that were left out."""
    if not options:
        return list(sentences)
    first, *rest = sentences
    return [f"{first.removesuffix('.')} ({tell_not_simulated(options)}).", *rest]


def tell_violation(violation: str) -> str:
    """Return what a check objects to, as a part of a sentence."""
    return shortened(violation, MOST_LETTERS).rstrip(".")


def told_checks(checks: Sequence[Check]) -> list[Check]:
    """Return the first checks that fail, or else that are undecided, or else that pass.

    Those that further runs have reversed come first, and those that fail only by overload last. Of
    those that pass, none that is in doubt is left out.
    """
    checks = sorted(checks, key=lambda check: (not check.is_contradicted, check.fails_by_overload))
    failing = [check for check in checks if check.fails]
    if deciding := failing or [check for check in checks if not check.passed]:
        return deciding[:MOST_CLAUSES]
    return [check for place, check in enumerate(checks) if place < MOST_CLAUSES or check.caveat]


def tell(check: Check, tables: Tables, point: int) -> str:
    """Return a clause such as `the loss is 3.46 %, against the limit of 1 %`."""
    clause = check.clause
    if check.error:
        return check.missed or f"{clause.text} was not measured"
    if check.overload and check.pooled and (overload := find_overload(tables, point)):
        return f"{overload_sentences.describe(overload)} ({tell_runs(tables, point)})"
    if check.fails_by_overload:
        return GROWING
    where = ""
    if check.pooled:
        details = [tell_runs(tables, point)]
        if check.is_told and not check.unended and not check.is_lower_bound:
            details.insert(0, tell_interval(*map(clause.write, check.pooled.interval())))
        where = f" ({'; '.join(filter(None, details))})"
    elif len(tables.runs[point]) > 1:
        where = f" in the worst of {len(tables.runs[point])} runs"
    bound = clause.write(clause.bound)
    against = f"against the limit of {bound}" if clause.is_upper else f"against {bound} required"
    if check.further and check.is_contradicted:
        further = _describe_further_runs(check.further)
        as_written = f"{clause.write(check.judged)}{where or ' in this run'}"
        if check.further.overload:
            return f"{GROWING} in {further}, although the {check.label} is {as_written}"
        value = clause.write(check.further.number)
        return f"the {check.label} is {value} in {further} ({as_written}), {against}"
    if check.left_out and check.fails_by_left_out:
        reason, worst = check.left_out.reason, clause.write(check.left_out.number)
        if math.isnan(check.value):
            return f"the {check.label} is unknown, as {reason}{where}"
        counted = "overall latency" if clause.quantity == LATENCY else "worst case"
        return f"{reason}{where}, so the {counted} is {worst}, {against}"
    if check.unended not in ("", INFINITE):
        return f"the {check.label} {check.unended}{where}, {against}"
    value = over(clause.write(check.value)) if check.is_lower_bound else clause.write(check.value)
    if not clause.is_upper and check.offered < clause.bound:
        value += f" (only {digits(check.offered)} offered)"
    return f"the {check.label} is {value}{where}, {against}"
