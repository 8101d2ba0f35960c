# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The evaluator: which metrics of a result some words name, and their values.

The summary, the answer, the gate, `find`, `compare`, `sensitivity` and the plots only present what
it returns, so the same words give the same number in all of them:

    for metric in evaluator.of(tables).find(conditions.parse_term("p95 latency")):
        print(metric.label, metric.evaluate(1, None).number)
"""

from __future__ import annotations

import math
import re
from dataclasses import replace
from functools import cached_property, partial
from typing import Sequence

import numpy as np
import pandas as pd

from .._base import definitions
from .._base.definition import HIGHER, LOWER, PLACEHOLDER
from .._base.definitions import (
    BATTERY,
    CAPACITY,
    DISORDER,
    GENERAL,
    LATENCY,
    MEMORY,
    OF_FLOWS,
    UTILIZATIONS,
)
from .._base.described import EVENTS
from .._base.text import percent
from .._store import records
from .._store.measures import OK
from .._subjects import balance, flows, load
from .._subjects.subject import Tables, once
from . import batches, flow_caveats
from . import samples as all_samples
from .capacity_metrics import CapacityMetrics
from .conditions import BUSIEST_NODE, OF_EVENTS, Clause, Term, is_host, split_variants
from .flow_metrics import FlowMetrics
from .intervals import Spread
from .samples import Row, Sample, statistic_of
from .value import INFINITE, NOTABLE, Caveat, LeftOut, Metric, Value

LIFE = re.compile(r"battery\.(.+)\.life")
LIFE_STATISTICS = {"min": "shortest", "max": "longest"}
ALIKE = "in a short run, identical nodes differ by chance"
FEW_SAMPLES = "its time has too few samples; shorten results.interval"


class Evaluator:
    """Finds the metrics of one result."""

    def __init__(self, tables: Tables):
        self.tables = tables
        self.samples = all_samples.of(tables)

    @cached_property
    def flows(self) -> FlowMetrics:
        """The metrics of flows."""
        return FlowMetrics(self.tables, self.samples)

    @cached_property
    def capacities(self) -> CapacityMetrics:
        """The metrics of capacities."""
        return CapacityMetrics(self.tables, self.samples)

    def is_capacity(self, term: Term) -> bool:
        """Return whether a term is a capacity, and not a value of that name that is recorded."""
        return term.quantity == CAPACITY and not any(
            metric.is_recorded for metric in self.find(term)
        )

    def find_judged(self, clause: Clause) -> list[Metric]:
        """Return the metrics that must meet a clause. Fast subscribers must not hide slow ones."""
        return self.find(clause.term, with_groups=clause.quantity == LATENCY and clause.is_upper)

    def find(self, term: Term, with_groups: bool = False) -> list[Metric]:
        """Return a metric for each flow, host or row that a term names; none if there is none.

        A full name from summary.csv always means that row.

        @param with_groups as `FlowMetrics.find` has it
        """
        if rows := self._rows_by_lower_name.get(term.row.lower()):
            return [self.of_row(row, term.statistic) for row in rows]
        found: list[Metric] = []
        if term.quantity in OF_FLOWS:
            found = self._of_flows(term, with_groups)
        elif term.quantity in UTILIZATIONS and term.statistic in ("", "mean", "max"):
            found = self._of_utilization(term)
        elif term.quantity == BATTERY:
            return self._of_batteries(term)
        elif term.quantity == OF_EVENTS and term.subject in EVENTS:
            return [self._of_events(term.subject)]
        elif term.quantity in DISORDER:
            return self._of_disorder(term)
        elif term.quantity == CAPACITY:
            return self._of_capacity(term)
        if found or not (term.subject or term.quantity not in GENERAL or term.quantity == MEMORY):
            return found
        return self._of_ending(f"{term.subject}.{term.quantity}".lstrip("."), term.statistic)

    def of_row(self, row: Row, statistic: str = "") -> Metric:
        """Return a statistic of a row of the summary; by default the one that it declares."""
        definition = row.definition
        statistic = statistic or definition.statistic
        if row.family is definitions.CAPACITIES:
            return self.capacities.from_load(row.name.rpartition(".")[0], statistic)
        if row.family is not definitions.RECORDS:
            if metric := self.flows.of_row(row.family.table, row.name, statistic):
                return metric
            if life := LIFE.fullmatch(row.name):
                return self._of_battery(life[1], statistic)
        words = definition.label_of(row.name)
        is_implied = statistic == definition.statistic == "mean"
        is_plain = is_implied and (words or definition.is_share or definition.is_count)
        return Metric(
            partial(self._evaluate_row, row, statistic),
            words or row.name if is_plain else f"{statistic} {words or row.name}",
            statistic,
            row.unit,
            definition.is_share,
            definition.better,
            row.name,
            is_occasional=row.family.is_occasional,
            is_recorded=row.family is definitions.RECORDS,
        )

    def _evaluate_row(self, row: Row, statistic: str, point: int, run: int | None) -> Value:
        prefix, _, last = row.name.lower().rpartition(".")
        is_disorder = last in DISORDER and row.family is not definitions.RECORDS
        if is_disorder and (prefix, point, run) not in self._with_deliveries:
            return Value()
        value = self.samples.evaluate(row, statistic, point, run)
        sample = self.samples.at(row, point)
        if row.family is definitions.RECORDS and sample:
            value = replace(value, left_out=_with_infinite(sample, statistic, run))
        if run is not None or not sample or not value.spread:
            return value
        caveats = list(value.caveats)
        definition = row.definition
        if value.unended:
            caveats += flow_caveats.of_unended(self.tables, self.flows.main, point)
        elif definition.name == "<role>.cpu" and statistic != "mean":
            mean = sample.statistic("mean")
            caveats.append(flow_caveats.of_peak(self.tables, point, value.number, mean))
        elif definition.is_share and statistic == "mean" and sample.is_of_attempts:
            return value.as_share(sample.size)
        elif definition.is_count and statistic == "mean" and definition.better == LOWER:
            return replace(value, spread=replace(value.spread, exposure=value.count))
        elif row.unit == "s" and (flow := self.flows.of_stage(row.family.table, row.name)):
            place = (self.tables, flow, point)
            value = replace(value, caveats=list(flow_caveats.of_latency(*place, value.number)))
            if sample.quantity and flow.activity.begin in sample.quantity.rows:
                ids = sample.quantity.rows.index[sample.quantity.values.notna()]
                rows = self.tables.rows(flow.activity).index.get_indexer(ids)
                value = batches.with_trials(value, statistic, sample.values, rows, place)
            is_steady = batches.has_steady_load(*place)
            return batches.of_series(value, statistic, sample.values, sample.runs, is_steady)
        return replace(value, caveats=caveats)

    @cached_property
    def _with_deliveries(self) -> set[tuple[str, int, int | None]]:
        """The flows of which a message arrived, with the point and the run; None: any run."""
        rows = self.tables.balance
        rows = rows.loc[rows["outcome"] == OK, ["group", "point", "run"]].drop_duplicates()
        return {
            (balance.prefix_of(group).lower(), point, number)
            for group, point, run in rows.itertuples(index=False)
            for number in (run, None)
        }

    def explain_missing(self, term: Term) -> str:
        """Return what a term needs that names no metric of this result; empty if unknown."""
        if self.is_capacity(term):
            return self.capacities.explain_missing(term.subject)
        name = f"{term.subject}.{term.quantity}".lstrip(".")
        for _, definition in definitions.ending_with(name):
            if definition.needs:
                return f"no run recorded it; it needs {definition.needs}"
        return ""

    def choices(self, term: Term) -> list[str]:
        """Return what this result has in place of the subject or the quantity of a term."""
        if term.quantity in UTILIZATIONS:
            uses = [use for found in load.of_points(self.tables).values() for use in found]
            return [use.role for use in among(uses, term.quantity, "")]
        if term.quantity in OF_FLOWS:
            names = [flow.name for flow in self.flows.flows]
            for flow in self.flows.flows:
                names += sorted(flows.find_subscribers(self.tables, flow, ""))
            return names
        return [*GENERAL, "a name from summary.csv"]

    @cached_property
    def _rows_by_lower_name(self) -> dict[str, list[Row]]:
        found: dict[str, list[Row]] = {}
        for row in self.samples.by_table.values():
            found.setdefault(row.name.lower(), []).append(row)
        return found

    def _of_flows(self, term: Term, with_groups: bool) -> list[Metric]:
        subject, variants = term.subject.lower(), set[str]()
        if not subject or not self.flows.named(subject):  # a round may be labeled "steady"
            subject, variants = split_variants(subject, term.quantity)
        return self.flows.find(
            term.quantity, subject, term.statistic or "mean", variants, with_groups
        )

    def _of_disorder(self, term: Term) -> list[Metric]:
        """Return the counts of duplicates or reordered messages, unless a program records some."""
        named = self._of_ending(f"{term.subject}.{term.quantity}".lstrip("."), term.statistic)
        recorded = [metric for metric in named if metric.is_recorded]
        of_group = f"{term.subject}.message.{term.quantity}"
        return recorded or named or self._of_ending(of_group, term.statistic)

    def _of_capacity(self, term: Term) -> list[Metric]:
        """Return the capacities of loads, unless a program records a value of that name."""
        recorded = self._of_ending(f"{term.subject}.{CAPACITY}".lstrip("."), term.statistic)
        return recorded or self.capacities.find(term.subject, term.statistic)

    def _of_ending(self, ending: str, statistic: str) -> list[Metric]:
        """Return the rows of the runs as written whose names end with some dotted steps."""
        ending = ending.lower()
        rows = [
            row
            for row in self.samples.by_table.values()
            if f".{row.name.lower()}".endswith(f".{ending}")
            and row.family is not definitions.CAPACITIES
        ]
        rows = [row for row in rows if row.name in self._listed] or rows
        if not rows:  # a count of which nothing happened
            names = [
                ending if definition.is_named(ending) else definition.complete(ending)
                for _, definition in definitions.ending_with(ending)
            ]
            names = [name for name in names if not PLACEHOLDER.search(name)]
            rows = [row for name in dict.fromkeys(names) if (row := self.samples.find(name))]
            rows = [row for row in rows if row.family is not definitions.CAPACITIES]
        metrics = [self.of_row(row, statistic) for row in rows]
        if len(metrics) == 1:
            return metrics
        return [self._among_several(metric, metrics) for metric in metrics]

    @cached_property
    def _listed(self) -> set[str]:
        return {row.name for _, row in self.samples.listed}

    def _among_several(self, metric: Metric, metrics: Sequence[Metric]) -> Metric:
        """Name a row like the other rows of its term."""
        if metric.subject:
            return metric
        prefix, _, last = metric.row.rpartition(".")
        front = "" if metric.statistic == "mean" and metric.is_share else f"{metric.statistic} "
        spoken = {flow.prefix: flow.spoken for flow in self.flows.flows}
        are_all_worded = not any(other.label.endswith(other.row) for other in metrics)
        return replace(
            metric,
            label=metric.label if are_all_worded else front + metric.row,
            measure=front + last,
            subject=spoken.get(prefix, prefix),
        )

    def _of_batteries(self, term: Term) -> list[Metric]:
        hosts = sorted(set(self.tables.battery["host"]))
        statistic = term.statistic or GENERAL[BATTERY].statistic
        return [self._of_battery(host, statistic) for host in hosts if is_host(host, term)]

    def _of_battery(self, host: str, statistic: str) -> Metric:
        measure = f"{LIFE_STATISTICS.get(statistic, statistic)} {BATTERY}"
        is_only_host = self.tables.battery["host"].nunique() == 1
        return Metric(
            partial(self._life, host, statistic),
            measure if is_only_host else f"{measure} of {host}",
            statistic,
            "d",
            better=HIGHER,
            row=f"battery.{host}.life",
            measure=measure,
            subject=host,
        )

    def _life(self, host: str, statistic: str, point: int, run: int | None) -> Value:
        row = self.samples.rows.get(f"battery.{host}.life")
        value = self.samples.evaluate(row, statistic, point, run) if row else Value()
        if value.count and (run is not None or statistic == "mean" or math.isinf(value.number)):
            return replace(value, unended=INFINITE if math.isinf(value.number) else "")
        rows = self.tables.battery
        rows = rows[(rows["point"] == point) & (rows["host"] == host)]
        if value.count:
            return _with_alike_nodes(value, statistic, rows.dropna(subset="life_d"), self.tables)
        if rows.empty:
            return value
        if rows["is_down"].all():
            return Value(missing="expected a node that has such a battery and stays up")
        return Value(missing="expected a run that lasts at least two cycles of each node")

    def _of_utilization(self, term: Term) -> list[Metric]:
        is_peak = term.statistic == "max"

        def evaluate(point: int, run: int | None) -> Value:
            if run is None or len(self.tables.runs[point]) == 1:
                uses = load.of_points(self.tables).get(point, [])
            else:
                uses = load.of_runs(self.tables).get((point, run), [])
            covered = among(uses, term.quantity, subject)
            if not covered:
                return Value()
            number = max(use.peak if is_peak else use.busy for use in covered)
            if run is not None:
                return Value(number, 1)
            caveats = [*_thread_caveats(uses, term)]
            if is_peak:
                mean = max(use.busy for use in covered)
                caveats.append(flow_caveats.of_peak(self.tables, point, number, mean))
            else:
                low, high = max(use.low for use in covered), max(use.high for use in covered)
                caveats.append(Caveat(FEW_SAMPLES, low, high))
            return with_spread(Value(number, 1, caveats=caveats, highest=1.0), point)

        def with_spread(value: Value, point: int) -> Value:
            runs = self.tables.runs[point]
            if len(runs) > 1:
                figures = [evaluate(point, run).number for run in runs]
                spread = Spread.of(value.number, statistic, figures, [1.0] * len(runs))
                return replace(value, spread=spread)
            places = [(self.tables, flow, point) for flow in self.flows.main]
            largest = max(places, key=lambda place: len(flows.operations(*place)), default=None)
            return batches.of_utilization(value, largest) if largest else value

        subject = term.subject.lower()
        if not any(
            among(uses, term.quantity, subject) for uses in load.of_points(self.tables).values()
        ):
            return []
        measure = GENERAL[term.quantity].label
        if is_peak:
            measure = f"peak {measure}"
        name = term.subject or BUSIEST_NODE
        statistic = term.statistic or "mean"
        label = f"{measure} of {name}"
        return [Metric(evaluate, label, statistic, "1", True, LOWER, measure=measure, subject=name)]

    def _of_events(self, name: str) -> Metric:
        events = self.tables.all_events[self.tables.all_events["event"] == name]
        counts = events["count"].astype(float).fillna(1.0)
        sums = counts.groupby([events["point"], events["run"]]).sum().to_dict()

        samples = {
            point: Sample(np.array([sums.get((point, run), 0.0) for run in runs]), np.array(runs))
            for point, runs in self.tables.runs.items()
        }

        def evaluate(point: int, run: int | None) -> Value:
            value = samples[point].evaluate("mean", run)
            if value.spread and (value.spread.error or not value.number):  # or else it is scheduled
                return replace(value, spread=replace(value.spread, exposure=value.count))
            return value

        label = definitions.EVENT_LABELS.get(name, f"'{name}' events")
        return Metric(evaluate, f"number of {label}", "mean", "1")


@once
def of(tables: Tables) -> Evaluator:
    """Return the evaluator of a result."""
    return Evaluator(tables)


def among(uses: Sequence[load.Use], quantity: str, subject: str) -> list[load.Use]:
    """Return the utilizations that a quantity covers, of a role or node in lower case if named."""
    return [
        use
        for use in uses
        if use.kind in UTILIZATIONS[quantity]
        and (not subject or subject in (use.role.lower(), f"{use.role.lower()}s", use.node.lower()))
    ]


def _with_infinite(sample: Sample, statistic: str, run: int | None) -> LeftOut | None:
    """Return a statistic of what programs recorded with the infinite values, if there are any."""
    assert sample.quantity
    values = records.column_of(sample.quantity)
    if run is not None:
        values = values[sample.quantity.rows["run"] == run]
    values = values.dropna()
    is_infinite = records.infinite(values)
    if not is_infinite.any():
        return None
    with np.errstate(invalid="ignore"):  # the mean of both infinities
        number = statistic_of(values.mask(is_infinite, values * math.inf).to_numpy(), statistic)
    reason = f"{percent(float(is_infinite.mean()))} of the recorded values are infinite"
    return LeftOut(reason, math.inf if math.isnan(number) else number)


def _with_alike_nodes(value: Value, statistic: str, rows: pd.DataFrame, tables: Tables) -> Value:
    """Add the caveat that the battery lives of alike nodes approach their mean in a long run.

    @param rows of battery.csv. Nodes are alike if they share a row of nodes.csv and run no program
    """
    means = rows["life_d"].groupby(tables.find_nodes(rows)).transform("mean")
    lives = means.where(
        tables.of_nodes(rows, "pattern").isin(flows.STEADY_PATTERNS), rows["life_d"]
    )
    low, high = sorted((value.number, statistic_of(lives.to_numpy(), statistic)))
    advice = ""
    if high - low > NOTABLE * value.number:
        name = f"{LIFE_STATISTICS.get(statistic, statistic)} {BATTERY}"
        advice = f"The {name} is uncertain: {ALIKE}"
    return replace(value, caveats=[*value.caveats, Caveat(ALIKE, low, high, advice)])


def _thread_caveats(uses: Sequence[load.Use], term: Term) -> list[Caveat]:
    """Say if a saturated thread hides behind the mean of its host's cores."""
    if term.quantity != "cpu":
        return []
    return [
        Caveat(f"{use.name} is saturated, which only the quantity 'core' shows", 0.0, use.busy)
        for use in among(uses, "core", term.subject.lower())
        if use.kind == "thread" and use.busy >= load.FULL
    ]
