# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether each quantity of a run is the naive one, and is the same wherever it is presented."""

from __future__ import annotations

import itertools
import math
from typing import Any, Iterator, Sequence

import iotledger as il
from iotledger._base import definitions
from iotledger._base.text import amount
from iotledger._evaluation import conditions
from iotledger._evaluation.answer_figures import Figure, Reader
from iotledger._evaluation.summary import summarise
from iotledger._judging import gate
from iotledger._wording import answer
from iotledger._wording.plotted import Plotted

from . import naive, naive_terms

STATISTICS = ("mean", "p50", "p95", "p99", "max")
PRINTED = 0.006  # relative error of three significant digits
TOLERANCE = 1e-6
RESOLUTION = 1e-8  # of a difference between two times in a table [s]


def find_faults(result: il.Result, scenario: il.Scenario) -> Iterator[str]:
    """Yield a line for each quantity of a single run that differs between two places."""
    terms = naive_terms.Terms(naive.Run(result.folder))
    table = summarise(result._evaluated)
    summary = {row["quantity"]: row for row in table.to_dict("records")}
    expected = naive_terms.expect(terms)
    yield from _faults_of_rows(result, summary, terms)
    yield from _faults_of_terms(result, expected, terms)
    yield from _faults_of_presenters(result, summary)
    # Each row is asked for with one statistic, in turn.
    asked = {
        f"{statistic} {name}": row[statistic]
        for (name, row), statistic in zip(summary.items(), itertools.cycle(STATISTICS))
    }
    general = [*definitions.GENERAL, *(term for term, _, _ in expected)]
    yield from _faults_of_answer(result, scenario, asked, general)


def _same(first: float | None, second: float | None) -> bool:
    first, second = (math.nan if value is None else value for value in (first, second))
    if math.isnan(first) or math.isnan(second):
        return math.isnan(first) and math.isnan(second)
    return math.isclose(first, second, rel_tol=TOLERANCE, abs_tol=RESOLUTION)


def _finite(value: float) -> float:
    return value if math.isfinite(value) else math.nan


def _faults_of_rows(
    result: il.Result, summary: dict[str, Any], terms: naive_terms.Terms
) -> Iterator[str]:
    for name, row in summary.items():
        values = terms.rows.get(name, [])
        for statistic in ("min", *STATISTICS):
            value = naive.statistic(statistic, values)
            if not _same(row[statistic], value) or row["count"] != len(values):
                yield (
                    f"a row is not the naive one: {statistic} {name} is {row[statistic]} of "
                    f"{row['count']} values, and not {value} of {len(values)}"
                )
                break
    for name, values in terms.rows.items():
        is_optional = name.startswith(("ordering.", "failover.lost", "chaincode.", "couchdb."))
        if any(values) and not is_optional and not result._evaluator.samples.find(name):
            if not name.endswith(("pubcheck.caught", "reconnect.dropped")):
                yield f"a row is missing: {name} has the values {values[:5]}"
        elif values and name.endswith(".offered") and name not in summary:
            samples = result._evaluator.samples
            offered = samples.evaluate(samples.rows[name], "mean", 1).number
            if not _same(offered, values[0]):
                yield f"a row is not the naive one: {name} is {offered}, and not {values[0]}"


def _faults_of_terms(
    result: il.Result, expected: Sequence[naive_terms.Expected], terms: naive_terms.Terms
) -> Iterator[str]:
    reader = Reader(result._evaluated)

    def read(text: str) -> list[float]:
        figures = reader.read(conditions.parse_term(text))
        return [figure.values.get(1, math.inf) for figure in figures]

    for text, low, high in expected:
        value = next(iter(read(text)), math.nan)
        if not (low <= value <= high or _same(value, low) or _same(value, high)):
            yield f"a term is not the naive one: {text} is {value}, and not from {low} to {high}"
    latencies = [terms.flows[name].latencies() for name in terms.main_flows]
    maxima, found = sorted(map(max, filter(None, latencies))), sorted(read("max latency"))
    if len(maxima) != len(found) or not all(map(_same, maxima, found)):
        yield f"a term covers other flows: max latency is {found}, and not {maxima}"


def _faults_of_presenters(result: il.Result, summary: dict[str, Any]) -> Iterator[str]:
    plotted = Plotted(result._evaluator, result._marks)
    is_overloaded = bool(result.answer.judgments[1].overload)
    for row in il.compare(result, result).table.to_dict("records") if summary else ():
        name, statistic = row["quantity"], row["statistic"]
        value = summary[name][statistic]
        if not _same(row["a"], value) or not _same(row["b"], value):
            yield f"compare differs from the summary: {row}, and not {value}"
        estimate = plotted.estimates(name, statistic).get(1)
        if not _same(estimate.mean if estimate else None, _finite(value)):
            yield f"a plot differs from the summary: {statistic} {name}: {estimate}, not {value}"
        drawn, mark = plotted.of_row(name, statistic).at(1)
        if name.endswith(".latency") and mark.is_withheld != is_overloaded:
            is_light_round = (1, name.removesuffix(".latency")) in result._marks.stable_rounds
            if not is_light_round:
                yield f"a plot and the answer differ in overload: {name} has {mark}"
        if mark.is_withheld and not math.isnan(drawn.mean):
            yield f"a plot has a time under overload: {statistic} {name} is {drawn.mean}"


def _faults_of_answer(
    result: il.Result, scenario: il.Scenario, of_rows: dict[str, float], general: Sequence[str]
) -> Iterator[str]:
    """Ask for all terms in one answer, and put an upper limit on each."""
    texts = list(dict.fromkeys([*of_rows, *general]))
    limited = [text for text in texts if not conditions.NAMING.fullmatch(text)]
    requirement = " and ".join(f"{text} <= 0" for text in limited)
    asking = {**result.manifest["scenario"], "answer": texts, "require": requirement}
    found = answer.of(result._evaluated, None, asking)
    (point,) = found.to_dict()["points"]
    values: dict[str, list[float]] = {text: [] for text in texts}
    for figure, fields in zip(found.figures, point["figures"], strict=True):
        values.get(figure.entry, []).append(math.inf if figure.unended else figure.values[1])
        if not _same(fields["value"], figure.values.get(1)):
            yield f"--json differs from the answer: {fields}, {figure}"
    for text, value in of_rows.items():
        if len(values[text]) != 1 or not _same(values[text][0], value):
            yield f"the answer differs from the summary: {text} is {values[text]}, and not {value}"
    for text, check, fields in zip(limited, found.checks[1], point["checks"], strict=True):
        if not _same(fields["measured"], _finite(check.value)):
            yield f"--json differs from the gate: {fields}, {check}"
        is_within = fields["value"] is not None and fields["value"] <= 0
        if fields["passed"] != (is_within and not fields["overload"]):
            yield f"the value in --json contradicts its verdict: {fields}"
        is_upper_limit_natural = check.clause.quantity != definitions.SUCCESS
        if is_upper_limit_natural and not check.error and not math.isnan(check.value):
            # An answer shows the latency of a group of subscribers only if it is asked for it.
            judged = result._evaluator.find_judged(check.clause)
            for metric in judged if check.clause.quantity == definitions.LATENCY else ():
                if metric.is_minor:
                    asked = Reader(result._evaluated).read(conditions.parse_term(metric.label))
                    values[text] += [figure.values.get(1, math.inf) for figure in asked]
            if not _same(check.value, max(values[text], default=None)):
                yield f"the gate differs from the answer: {check}, and not {values[text]}"
    figures = {figure.wording: figure for figure in found.figures if not figure.names}
    for figure in figures.values():
        if figure.values and (fault := _fault_of_label(result, scenario, figure)):
            yield fault


def _fault_of_label(result: il.Result, scenario: il.Scenario, figure: Figure) -> str:
    """Use a figure as a condition, in the words and the unit in which an answer prints it."""
    value = figure.values[1]
    text = f"{figure.wording} <= {amount(value, figure.unit, figure.is_share)}"
    try:
        (clause,) = conditions.parse(text)
        conditions._check_clause(clause, scenario.core)
    except ValueError as error:
        return f"a printed figure is no condition: {text}: {error}"
    if unknown := conditions.not_applicable(clause.term, scenario.core):
        return f"a printed figure is no condition: {text}: {unknown}"
    if not math.isclose(clause.bound, value, rel_tol=PRINTED):
        return f"a printed value is read as another: {text} is {clause.bound}, and not {value}"
    (check,) = gate.judge(result._evaluator, [clause])[1]
    never_started = result.events.query("event == 'never-started'")["detail"]
    if check.error.endswith(tuple(never_started)):  # a condition does not pass on nothing
        return ""
    # A condition also covers the parts of the traffic that an answer omits.
    has_minor = any(metric.is_minor for metric in result._evaluator.find_judged(clause))
    is_worse = check.value > value or check.judged > value
    if check.error or not (_same(check.value, value) or has_minor and is_worse):
        return f"a printed label names another value: {text} gives {check.error or check.value}"
    return ""
