# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The quantities of a result as `Result.plot` shows them."""

from __future__ import annotations

import math
from typing import cast

from .._base.definitions import GENERAL, STAGE_LABELS, UTILIZATIONS
from .._base.quantities import half_width, mean_of
from .._evaluation.answer_figures import Reader
from .._evaluation.conditions import parse_term
from .._evaluation.evaluator import Evaluator
from .._figures.chart import PERCENT, Estimate, Measured
from .._figures.marks import Mark, Marks
from .._subjects.tables import Tables

OF_SINGLE_RUNS = ("count", "stddev")  # statistics that describe a run's values, not the design


class Plotted:
    """Implements `chart.Quantities`."""

    def __init__(self, evaluator: Evaluator, marks: Marks = Marks()):
        self._samples, self._runs = evaluator.samples, evaluator.tables.runs
        self._evaluator = evaluator
        self._marks = marks
        self.names = list(dict.fromkeys(row.name for _, row in self._samples.listed))

    def of_row(self, name: str, statistic: str) -> Measured:
        """Return a statistic of a quantity of the summary."""
        unit = "1" if statistic == "count" else self.unit(name)
        estimates = self.estimates(name, statistic)
        return Measured(*self.words(name), statistic, unit, estimates, self._mark(name, unit))

    def of_term(self, text: str, statistic: str) -> dict[str, Measured]:
        """Return the figures that an answer has for some words, by label."""
        try:
            term = parse_term(text if statistic == "mean" else f"{statistic} {text}")
        except ValueError:
            return {}
        found = {}
        for figure in Reader(cast(Tables, self._evaluator.tables)).read(term):
            estimates = {
                point: Estimate(value, figure.ci95.get(point, math.nan))
                for point, value in figure.values.items()
            }
            unit = PERCENT if figure.is_share else figure.unit
            marks = self._mark(figure.quantity, unit, figure.subject)
            found[figure.label] = Measured(
                figure.subject, figure.measure, "", unit, estimates, marks
            )
        if not found and (reason := self._evaluator.explain_missing(term)):
            raise ValueError(f"quantity: this result has no {text!r}: {reason}")
        return found

    def _mark(self, quantity: str, unit: str, flow: str = "") -> dict[int, Mark]:
        return {point: self._marks.at(point, quantity, unit, flow) for point in self._runs}

    def unit(self, name: str) -> str:
        """Return a quantity's unit, which is PERCENT for a share."""
        row = self._samples.rows[name]
        return PERCENT if row.definition.is_share else row.unit

    def words(self, name: str) -> tuple[str, str]:
        """Return what the report calls a quantity's subject, and what it measures of that."""
        row = self._samples.rows[name]
        metric = self._evaluator.of_row(row, "mean")
        if metric.subject and metric.measure:
            return metric.subject, metric.measure.removeprefix("mean ")
        if label := row.definition.label_of(name):
            return "", label
        prefix, _, last = name.rpartition(".")
        subjects = {flow.prefix: flow.spoken for flow in self._evaluator.flows.flows}
        if prefix in subjects and last in STAGE_LABELS:
            return f"{subjects[prefix]}: {STAGE_LABELS[last]}", "time"
        return subjects.get(prefix, prefix), GENERAL[last].label if last in UTILIZATIONS else last

    def estimates(self, name: str, statistic: str) -> dict[int, Estimate]:
        """Return a quantity's statistic at each point at which it is finite."""
        found = {point: self._estimate(name, statistic, point) for point in self._runs}
        return {point: value for point, value in found.items() if math.isfinite(value.mean)}

    def _estimate(self, name: str, statistic: str, point: int) -> Estimate:
        value = self._samples.evaluate(self._samples.rows[name], statistic, point)
        if statistic not in OF_SINGLE_RUNS:
            return Estimate(value.number, value.ci95)
        absent = 0.0 if statistic == "count" else math.nan
        numbers = [value.runs.get(run, absent) for run in self._runs[point]]
        numbers = [number for number in numbers if not math.isnan(number)]
        return Estimate(mean_of(numbers), half_width(numbers)) if numbers else Estimate()
