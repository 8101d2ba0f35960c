# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The figures that an entry of a scenario's `answer` names, at each point of a result."""

from __future__ import annotations

import math
import re
from collections import Counter
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Any, Mapping, Sequence

import pandas as pd

from .._base.definition import HIGHER
from .._base.definitions import ATTACKS, CAUSE, STAGE, STAGE_LABELS, choose_stages
from .._base.described import EVENTS
from .._subjects import balance, failures
from .._subjects.flows import Flow
from .._subjects.operations import CAUGHT, MISSED
from .._subjects.tables import Tables
from . import evaluator
from .conditions import Term
from .intervals import PRINTED, Interval
from .samples import Row
from .value import Metric, Value

TAMPERED = "tampered-send"  # the attack that `pubcheck.caught` judges, by the name of its events
# Faults that are attacks, each with the name under which it can be judged.
ATTACKING = {
    "alter-data": "",
    "compromise": "",
    "forge-endorsement": "",
    "replay": "",
    "replay-token": "",
    "tamper-key": TAMPERED,
}
ONLY_DELIVERED = " (delivered messages only)"


@dataclass(frozen=True)
class Figure:
    """A statistic of one quantity at each point.

    A point at which it was not measured has no value.
    """

    label: str
    """Such as `p95 latency of create`."""
    quantity: str
    """Its name in summary.csv, if it has one."""
    statistic: str
    unit: str
    """The base unit, as in summary.csv."""
    values: dict[int, float]
    """By point."""
    ci95: dict[int, float] = field(default_factory=dict)
    """Half the width of the 95 % confidence interval, at the points that have one."""
    is_share: bool = False
    better: str = ""
    """`lower`, `higher`, or empty if that is not known."""
    measure: str = ""
    """The label without its subject: `p95 latency`."""
    subject: str = ""
    """The rest of it: `create`."""
    entry: str = ""
    """The entry of `answer` that names it."""
    names: dict[int, str] = field(default_factory=dict)
    """What the value is of, if that differs by point: the slowest stage, the main cause, the
    successful attacks.
    """
    parts: dict[int, dict[str, float]] = field(default_factory=dict)
    """The values of all stages, causes or attacks, the largest first."""
    counted: str = ""
    """What a rate counts: `messages`."""
    is_of_delivered: bool = False
    """Whether it is a latency that leaves out lost messages."""
    unended: dict[int, str] = field(default_factory=dict)
    """The points at which it is infinite, as a wait that never ended, and so has no value, each
    with what a table says.
    """
    evaluated: dict[int, Value] = field(default_factory=dict, repr=False)
    """All that is known of its value at each point, such as why it may be unreliable."""
    is_staged: bool = field(default=False, repr=False)
    """Whether `precision` has chosen the runs."""
    is_end_to_end: bool = field(default=False, repr=False)
    """Whether its flow contains other flows, as a login contains its messages."""
    is_capacity: bool = field(default=False, repr=False)
    """Whether trials at other loads have measured it. A point's overload says nothing about it."""

    @property
    def lower_bounds(self) -> list[int]:
        """The points at which its value is only a lower bound, which answers print as `over N`."""
        return [point for point, value in self.evaluated.items() if value.is_lower_bound]

    @property
    def full(self) -> dict[int, str]:
        """The resource or queue that was full at a capacity, by point; empty where none was."""
        return {
            point: value.full for point, value in self.evaluated.items() if value.full is not None
        }

    def offered(self, point: int) -> float | None:
        """Return the rate that was offered at a point [1/s], if it is an open loop's throughput."""
        if point not in self.values or point not in self.evaluated:
            return None
        offered = self.evaluated[point].offered
        return None if math.isnan(offered) else offered

    def is_symmetric(self, point: int) -> bool:
        """Whether its interval at a point is shown as ± `ci95`, which must not reach below zero."""
        return not self.is_staged and not 0 <= self.values[point] < self.ci95.get(point, 0.0)

    def interval(self, point: int) -> Interval:
        """Return its 95 % interval at a point as the table has it, or else from batch means."""
        if not self.is_symmetric(point) or point in self.lower_bounds:
            return self.evaluated[point].interval()
        if point not in self.ci95:
            return self.evaluated[point].chance(PRINTED)
        value, half_width = self.values[point], self.ci95[point]
        return Interval(value - half_width, value + half_width)

    def is_precise(self, point: int, precision: float) -> bool:
        """Whether both ends of its interval at a point are within a share of its value.

        No number of runs gives that for a value of 0, for a lower bound, or for none.
        """
        if not self.values.get(point) or point not in self.evaluated or point in self.lower_bounds:
            return True
        return self.relative_error(point) <= precision

    def relative_error(self, point: int) -> float:
        """Return the distance to the farther end of its interval, as a share of its value."""
        low, high = self.evaluated[point].interval()
        value = self.values[point]
        return max(high - value, value - low) / abs(value)

    @property
    def wording(self) -> str:
        """What a sentence calls it."""
        if not self.is_of_delivered:
            return self.label
        return self.label + (
            " of delivered messages" if self.label == self.measure else ONLY_DELIVERED
        )


class Reader:
    """Finds the figures that the entries of an answer name."""

    def __init__(self, tables: Tables):
        self._tables = tables
        self._evaluator = evaluator.of(tables)
        self._rows = self._evaluator.samples.rows

    @cached_property
    def failures(self) -> list[tuple[int, int, str, str, Any]]:
        """As `failures.kinds_of` has them."""
        return failures.kinds_of(self._tables)

    def read(self, term: Term, is_default: bool = False) -> list[Figure]:
        """A figure for each flow or quantity that a term names; none if the result has no such
        thing.

        @param is_default whether the program chose the term, which then leaves out what says little
        """
        flows = self._evaluator.flows.named(term.subject.lower())
        if term.quantity == STAGE:
            found = [self._stage(flow) for flow in flows]
        elif term.quantity == CAUSE:
            found = [self._cause(flows)] if flows else []
        elif term.quantity == ATTACKS:
            found = [self._attacks()]
        else:
            metrics = self._evaluator.find(term)
            if is_default:
                metrics = [
                    metric for metric in metrics if not (metric.counted and metric.is_sequential)
                ]
            found = self._figures(metrics)
            if is_default:  # a flow of which nothing succeeded has only a failure rate
                found = [
                    figure for figure in found if not figure.counted or any(figure.values.values())
                ]
        return [
            replace(figure, entry=term.text, measure=figure.measure or figure.label)
            for figure in found
            if figure.values or figure.unended
        ]

    def recorded(self) -> list[Figure]:
        """The means of the numbers that programmed devices recorded."""
        columns = self._tables.recorded(texts=False)
        names = [
            f"{group}.{re.sub('_(s|bytes)$', '', column)}"
            for group in (self._tables.devices["group"].unique() if columns else ())
            for column in columns
        ]
        metrics = [self._evaluator.of_row(self._rows[name]) for name in names if name in self._rows]
        return [
            replace(figure, measure=figure.label, entry=figure.quantity)
            for figure in self._figures([metric for metric in metrics if metric.is_recorded])
            if figure.values
        ]

    def _figures(self, metrics: Sequence[Metric]) -> list[Figure]:
        """Return the figures of some metrics, and of the minor one that is worse than them all."""
        shown = [metric for metric in metrics if not metric.is_minor]
        minor = [metric for metric in metrics if metric.is_minor]
        for point, runs in self._tables.runs.items() if minor else ():
            badness = partial(_badness, point=point, runs=runs)
            worst = max(minor, key=badness)
            if badness(worst) > max(map(badness, shown), default=-math.inf) + 1e-12:
                shown.append(worst)
        return [self._figure(metric) for metric in shown]

    def _figure(self, metric: Metric) -> Figure:
        evaluated = {point: metric.evaluate(point, None) for point in self._tables.runs}
        finite = {point: value for point, value in evaluated.items() if math.isfinite(value.number)}
        return Figure(
            metric.label,
            metric.row,
            metric.statistic,
            metric.unit,
            {point: value.number for point, value in finite.items()},
            {point: value.ci95 for point, value in finite.items() if math.isfinite(value.ci95)},
            metric.is_share,
            metric.better,
            metric.measure,
            metric.subject,
            counted=metric.counted,
            is_of_delivered=metric.is_of_delivered
            and any(value.failed for value in evaluated.values()),
            unended={point: value.unended for point, value in evaluated.items() if value.unended},
            evaluated=evaluated,
            is_staged=self._tables.is_staged,
            is_end_to_end=metric.is_end_to_end,
            is_capacity=metric.is_capacity,
        )

    def _stage(self, flow: Flow) -> Figure:
        parts: dict[int, dict[str, float]] = {}
        counts = {
            part: sum(sample.statistic("count") for sample in self._rows[name].samples.values())
            for part in STAGE_LABELS
            if (name := f"{flow.prefix}.{part}") in self._rows
        }
        for part in choose_stages(counts):
            for point, sample in self._rows[f"{flow.prefix}.{part}"].samples.items():
                # Queries and transactions have different stages, and a round may have both.
                latencies = self._rows[f"{flow.prefix}.latency"].samples[point]
                share = sample.statistic("count") / latencies.statistic("count")
                parts.setdefault(point, {})[STAGE_LABELS[part]] = share * sample.statistic("mean")
        parts = {point: stages for point, stages in parts.items() if any(stages.values())}
        is_only_flow = [flow] == self._evaluator.flows.main
        return replace(
            _largest(STAGE if is_only_flow else f"{STAGE} of {flow.spoken}", "s", parts),
            measure=STAGE,
            is_end_to_end=flow.activity.is_end_to_end,
            subject=flow.spoken,
        )

    def _cause(self, flows: Sequence[Flow]) -> Figure:
        """The share of each cause among the failures of some flows."""
        labels = {
            label
            for flow in flows
            for label in (
                flow.activity.label(flow.group),
                balance.label(flow.balance_group),
            )
        }
        counts: dict[int, Counter[str]] = {point.number: Counter() for point in self._tables.points}
        for count, point, kind, how, _ in self.failures:
            if kind in labels:
                counts[point][how] += count
        figure = _largest(
            f"main {CAUSE}",
            "1",
            {
                point: {how: count / sum(causes.values()) for how, count in causes.items()}
                for point, causes in counts.items()
            },
        )
        return replace(figure, is_share=True, better="")

    def _accepted_at(self, point: int, run: int | None = None) -> dict[str, float]:
        """The share of the attempts that succeeded, of each attack whose attempts are counted."""
        parts = {}
        for attack, row in self._refusals.items():
            refused = self._evaluator.samples.evaluate(row, "mean", point, run)
            if refused.count:
                parts[attack] = 1 - refused.number
        # As `pubcheck.caught`, which a run without any verification lacks.
        sends = self._wrong_sends
        sends = sends[(sends["point"] == point) & (run is None or sends["run"] == run)]
        if len(sends):
            parts[TAMPERED] = float((sends["event"] == MISSED).mean())
        return parts

    @cached_property
    def _refusals(self) -> dict[str, Row]:
        attacks = {name.removesuffix(".refused"): row for name, row in self._rows.items()}
        return {attack: row for attack, row in attacks.items() if f"{attack}-refused" in EVENTS}

    @cached_property
    def _wrong_sends(self) -> pd.DataFrame:
        return self._tables.events[self._tables.events["event"].isin((CAUGHT, MISSED))]

    @cached_property
    def _accepted(self) -> dict[int, dict[str, float]]:
        if not self._refusals and self._wrong_sends.empty:
            return {}
        return {point: parts for point in self._tables.runs if (parts := self._accepted_at(point))}

    def attacks_metric(self) -> Metric:
        """Return the number of kinds of attack that were accepted at least once."""

        def evaluate(point: int, run: int | None) -> Value:
            shares = self._accepted_at(point, run).values()
            return Value(float(sum(share > 0 for share in shares)), 1) if shares else Value()

        return Metric(evaluate, ATTACKS, "count", "1")

    @property
    def unjudged(self) -> list[str]:
        """The attacks that took place, and of which `successful attacks` says nothing at some
        point.
        """
        events = self._tables.events[self._tables.events["event"].isin(list(ATTACKING))]
        return sorted(
            {
                event
                for point, event in zip(events["point"], events["event"])
                if ATTACKING[event] not in self._accepted.get(point, ())
            }
        )

    def _attacks(self) -> Figure:
        """How many kinds of attack were accepted at least once.

        The parts are the accepted shares.
        """
        parts = self._accepted
        names = {
            point: [attack for attack, share in shares.items() if share > 0]
            for point, shares in parts.items()
        }
        return replace(
            _largest(ATTACKS, "1", parts),
            values={point: float(len(attacks)) for point, attacks in names.items()},
            names={
                point: ", ".join(attacks) or f"none of {', '.join(parts[point])}"
                for point, attacks in names.items()
            },
            statistic="count",
        )


def _badness(metric: Metric, point: int, runs: Sequence[int]) -> float:
    """Return a metric's value at a point, with the sign that makes worse values greater."""
    number = metric.glance(point, runs).number
    if not math.isfinite(number):
        return -math.inf
    return -number if metric.better == HIGHER else number


def _largest(label: str, unit: str, parts: Mapping[int, Mapping[str, float]]) -> Figure:
    """The largest part at each point. Parts that are exactly as large are named together, unless
    all are 0.
    """
    ordered = {
        point: dict(sorted(sizes.items(), key=lambda part: -part[1]))
        for point, sizes in parts.items()
    }
    values = {point: max(sizes.values(), default=0.0) for point, sizes in ordered.items()}
    names = {
        point: " and ".join(name for name, value in sizes.items() if value == values[point] > 0)
        or "none"
        for point, sizes in ordered.items()
    }
    return Figure(label, "", "mean", unit, values, better="lower", names=names, parts=ordered)
