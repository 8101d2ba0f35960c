# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The latency, loss, success rate and throughput of a result's flows."""

from __future__ import annotations

import math
from dataclasses import replace
from functools import cache, partial
from typing import Callable, Collection, Iterator, Mapping

import numpy as np
from numpy.typing import NDArray

from .._base.definition import HIGHER, LOWER
from .._base.definitions import LATENCY, LOSS, OVERALL, STEADY, SUCCESS, SUCCESSFUL, THROUGHPUT
from .._base.quantities import ROUNDING
from .._base.text import noun, percent
from .._subjects import flows, telemetry, trials
from .._subjects.flows import Flow, Operations
from .._subjects.publishes import ACKS
from .._subjects.subject import Tables, once
from . import batches, flow_caveats, subscriber_samples
from .clusters import ShareBounds
from .conditions import split_subscribers
from .intervals import Spread
from .samples import Sample, Samples, statistic_of
from .subscriber_samples import Losses
from .value import INFINITE, LeftOut, Metric, Value

# Above this share of operations without an answer, a mean meets no upper limit, as with a p95.
UNANSWERED = 0.05
BALANCE = "balance"  # the table
ATTACKERS = "attacker"  # a group of the message balance; a condition covers it only by name

Evaluate = Callable[[int, int | None], Value]


class FlowMetrics:
    """Makes the metrics of flows."""

    def __init__(self, tables: Tables, samples: Samples):
        self._tables, self._samples = tables, samples
        self.flows = flows.of(tables)
        listed = {row.name for _, row in samples.listed}
        reported = [
            flow
            for flow in self.flows
            if listed & {f"{flow.prefix}.{THROUGHPUT}", f"{flow.prefix}.{flow.activity.ratio}"}
        ]
        self.main = [flow for flow in reported if not flow.is_preparing] or reported or self.flows
        """The flows that a term covers unless it names one."""
        # A condition, the answer and its trust statement all ask for the same values.
        self._find = cache(self._find_anew)
        self._by_row_prefix: dict[tuple[str, str], list[Flow]] = {}
        for flow in self.flows:
            for key in (flow.activity.name, flow.prefix), (
                BALANCE,
                f"balance.{flow.balance_group}",
            ):
                self._by_row_prefix.setdefault(key, []).append(flow)

    def named(self, subject: str) -> list[Flow]:
        """Return the flows that a subject in lower case stands for; empty: the main ones."""
        return flows.named(self.flows, subject) if subject else self.main

    def find(
        self,
        quantity: str,
        subject: str,
        statistic: str,
        variants: Collection[str],
        with_groups: bool = False,
    ) -> list[Metric]:
        """Return a metric for each flow that a subject in lower case stands for.

        The subject is `SENDERS`, or else `SENDERS to SUBSCRIBERS`, or else `SUBSCRIBERS`.

        @param with_groups whether to add a minor metric for each group of subscribers, as a loss
            always does
        """
        with_groups = with_groups or quantity in (LOSS, SUCCESS)
        return list(self._find(quantity, subject, statistic, frozenset(variants), with_groups))

    def _find_anew(
        self,
        quantity: str,
        subject: str,
        statistic: str,
        variants: Collection[str],
        with_groups: bool,
    ) -> list[Metric]:
        is_share = quantity in (LOSS, SUCCESS)
        for senders, to in dict.fromkeys(
            [(subject, ""), split_subscribers(subject), ("", subject)]
        ):
            named = self.named(senders)
            found = [] if to else [self.make(flow, quantity, statistic, variants) for flow in named]
            for flow in named if to or with_groups else ():
                for part in self._divide(flow, to, is_share):
                    metric = self.make(part, quantity, statistic, variants)
                    found.append(replace(metric, is_minor=not to))
            if is_share:
                covered = {flow.balance_group.removesuffix(ACKS) for flow in named}
                found += self._further_shares(quantity, senders, to, covered, variants)
            if found:
                break
        return [replace(metric, evaluate=cache(metric.evaluate)) for metric in found]

    def _divide(self, flow: Flow, to: str, is_share: bool) -> list[Flow]:
        """Return a flow to the named subscribers, or else to each of its groups of subscribers."""
        names = flows.find_subscribers(self._tables, flow, to)
        if flow.activity.subscriber and (is_share or flow.activity.name in self._tables.shares):
            # The balance also has real programs, and those that a sample of the rows lacks.
            losses = subscriber_samples.losses_of(self._tables, flow.balance_group)
            names.update(losses.subscribers.find(to))
        return [flow._replace(to=name) for name in sorted(names)]

    def of_row(self, table: str, name: str, statistic: str) -> Metric | None:
        """Return the metric of a row of the summary, if that is one of a flow's four."""
        prefix, _, last = name.rpartition(".")
        for flow in self._by_row_prefix.get((table, prefix), ()):
            if last == THROUGHPUT and prefix == flow.prefix and statistic != "mean":
                # Only the row has such statistics, which are over the runs.
                label = f"{statistic} {name}"
                return replace(
                    self.make(flow, last, statistic), label=label, measure="", subject=""
                )
            if last in (LATENCY, THROUGHPUT) and prefix == flow.prefix:
                return self.make(flow, last, statistic)
            if statistic != "mean":
                continue
            if last == LOSS and prefix == f"balance.{flow.balance_group}":
                return self.make(flow, LOSS, statistic)
            if last == flow.activity.ratio and prefix == flow.prefix:
                evaluate = partial(self._success, partial(self._loss, flow, name, False))
                return replace(self.make(flow, SUCCESS, statistic), evaluate=evaluate, row=name)
        return None

    def of_stage(self, table: str, name: str) -> Flow | None:
        """Return the flow to which a row of the summary belongs, if there is one."""
        return next(iter(self._by_row_prefix.get((table, name.rpartition(".")[0]), ())), None)

    def make(
        self, flow: Flow, quantity: str, statistic: str, variants: Collection[str] = ()
    ) -> Metric:
        """Return a metric of one flow."""
        is_steady = STEADY in variants
        row = f"{flow.prefix}.{quantity}"
        if quantity == LATENCY:
            evaluate: Evaluate = partial(self._latency, flow, statistic, variants)
            words = [statistic, *(word for word in (OVERALL, SUCCESSFUL) if word in variants)]
            metric = Metric(evaluate, " ".join([*words, LATENCY]), statistic, "s", better=LOWER)
            if len(words) == 1 and flow.activity.are_messages and not flow.name.endswith(ACKS):
                metric = replace(metric, is_of_delivered=True)
        elif quantity == THROUGHPUT:
            evaluate = partial(self._throughput, flow, statistic, is_steady)
            counted = flow.activity.nouns.split()[-1]
            metric = Metric(evaluate, THROUGHPUT, statistic, "1/s", better=HIGHER, counted=counted)
        else:
            row = f"balance.{flow.balance_group}.{LOSS}"
            if row not in self._samples.rows:
                row = f"{flow.prefix}.{flow.activity.ratio}"
            evaluate = partial(self._loss, flow, row, is_steady)
            metric = self._share(evaluate, quantity, flow.activity.are_messages)
            if row.endswith(LOSS) != (quantity == LOSS):  # the row has the complement
                row = ""
        measure = f"{STEADY} {metric.label}" if is_steady else metric.label
        return replace(
            metric,
            label=measure if [flow] == self.main else f"{measure} of {flow.spoken}",
            row="" if is_steady or OVERALL in variants or flow.to else row,
            measure=measure,
            subject=flow.spoken,
            operations=flow.balance_group or f"{flow.activity.name} {flow.name}",
            to=flow.to,
            is_end_to_end=flow.activity.is_end_to_end,
            is_steady=is_steady,
            is_sequential=all(
                flow.is_sequential(self._tables, point) for point in self._tables.runs
            ),
        )

    def _operations(self, flow: Flow, point: int, run: int | None, is_steady: bool) -> Operations:
        operations = flows.operations(self._tables, flow, point)
        if run is not None and len(self._tables.runs[point]) > 1:
            operations = operations[operations.runs == run]
        return operations[operations.is_steady] if is_steady else operations

    def _of_row(self, table: str, name: str, statistic: str, point: int, run: int | None) -> Value:
        row = self._samples.by_table.get((table, name))
        return self._samples.evaluate(row, statistic, point, run) if row else Value()

    def _of_flow(
        self, flow: Flow, quantity: str, statistic: str, point: int, run: int | None
    ) -> Value:
        """Return a statistic of a flow's latency, success rate or throughput, from all its rows."""
        if flow.to:
            sample = subscriber_samples.of_rows(self._tables, flow, quantity, point)
            return sample.evaluate(statistic, run) if sample else Value()
        return self._of_row(flow.activity.name, f"{flow.prefix}.{quantity}", statistic, point, run)

    def _latency(
        self, flow: Flow, statistic: str, variants: Collection[str], point: int, run: int | None
    ) -> Value:
        operations = self._operations(flow, point, run, STEADY in variants)
        is_overall = OVERALL in variants
        counted = operations if is_overall else operations.where(operations.is_good)
        if is_overall or STEADY in variants:
            value = _evaluate(counted.latencies, counted.runs, statistic)
            if statistic == "max" and flow.activity.name in self._tables.shares:
                slowest = self._slowest_success(flow, STEADY in variants, point, run)
                value = slowest if slowest.number > value.number else value
        else:
            value = self._of_flow(flow, LATENCY, statistic, point, run)
        has_ended = ~operations.is_pending
        failed = 0.0
        if not is_overall and has_ended.any():
            failed = 1 - operations.is_good.sum() / has_ended.sum()
        if run is None and math.isfinite(value.number) and len(counted):
            place = (self._tables, flow, point)
            value = replace(value, caveats=list(flow_caveats.of_latency(*place, value.number)))
            value = batches.of_operations(value, statistic, counted.latencies, counted, place)
            value = batches.with_trials(
                value, statistic, counted.latencies, counted.positions, place
            )
        left_out = in_flight = self._in_flight(flow, operations, statistic, value.number)
        if SUCCESSFUL not in variants or not value.count:
            least = in_flight.number if in_flight else value.number
            left_out = _late(flow, operations, statistic, least) or in_flight
        return replace(
            value,
            failed=float(failed),
            unended=INFINITE if math.isinf(value.number) else "",
            left_out=left_out,
            in_flight=in_flight,
        )

    def _slowest_success(self, flow: Flow, is_steady: bool, point: int, run: int | None) -> Value:
        """Return the max latency from all rows of a table, of which `_operations` has a sample."""
        if not is_steady:
            return self._of_flow(flow, LATENCY, "max", point, run)
        maxima = flows.steady_maxima(self._tables, flow)
        wanted = self._tables.runs[point] if run is None else [run]
        runs = {number: maxima[point, number] for number in wanted if (point, number) in maxima}
        return Value(max(runs.values(), default=math.nan), len(runs), runs=runs)

    def _loss(self, flow: Flow, row: str, is_steady: bool, point: int, run: int | None) -> Value:
        """@param row of the summary: the flow's loss in the message balance, or its success rate"""
        operations = self._operations(flow, point, run, is_steady)
        ended = operations.where(~operations.is_pending)
        if is_steady:
            value = _evaluate((~ended.is_good).astype(float), ended.runs, "mean")
        else:
            if flow.to:
                value = _counted_loss(subscriber_samples.of_balance(self._tables, flow), point, run)
            else:
                value = self._of_row(BALANCE, row, "mean", point, run)
            if not value.count:  # the balance lacks the messages of a real broker
                value = _complement(self._of_flow(flow, flow.activity.ratio, "mean", point, run))
        left_out = None
        if overdue := int(operations.is_overdue.sum()):
            failures = value.number * len(ended) if len(ended) else 0.0
            worst = (failures + overdue) / (len(ended) + overdue)
            left_out = LeftOut(f"{self._tell_count(flow, overdue)} overdue", worst)
        if run is None and len(ended) and not math.isnan(value.number):
            place = (self._tables, flow, point)
            caveats = flow_caveats.of_overload(*place, value.number, 1.0)
            value = replace(value, caveats=list(caveats))
            failed = 1.0 - ended.is_good
            value = batches.of_operations(value, "mean", failed, ended, place)
            value = batches.with_trials(value, batches.SHARE, failed, ended.positions, place)
            if len(value.runs) == 1 and batches.has_passing_outage(self._tables, point, ended):
                value = replace(value, spread=Spread(value.number))
            value = value.as_share(len(ended) / self._tables.shares.get(flow.activity.name, 1.0))
        return replace(value, left_out=left_out)

    def _in_flight(
        self, flow: Flow, operations: Operations, statistic: str, number: float
    ) -> LeftOut | None:
        """Return the latency with the ages of the messages in flight, if these raise it."""
        pending = int(operations.is_pending.sum())
        if not pending:
            return None
        times = operations.latencies[operations.is_good | operations.is_pending]
        aged = statistic_of(times, statistic)
        if not aged > number * (1 + ROUNDING):
            return None
        return LeftOut(f"{self._tell_count(flow, pending)} still in flight", aged)

    def _tell_count(self, flow: Flow, kept: int) -> str:
        """Return words such as `3 messages are`. @param kept of the rows in memory"""
        count = round(kept / self._tables.shares.get(flow.activity.name, 1.0))
        nouns = "messages" if flow.activity.are_messages else flow.activity.nouns
        return f"{count:,} {noun(count, nouns)} {'is' if count == 1 else 'are'}"

    @staticmethod
    def _success(loss: Evaluate, point: int, run: int | None) -> Value:
        return _complement(loss(point, run))

    def _share(self, loss: Evaluate, quantity: str, are_messages: bool) -> Metric:
        """Return the metric of a loss, or of the success rate that is its complement."""
        if quantity == LOSS:
            return Metric(loss, LOSS if are_messages else "failure rate", "mean", "1", True, LOWER)
        label = "delivery rate" if are_messages else "success rate"
        return Metric(partial(self._success, loss), label, "mean", "1", True, HIGHER)

    def _further_shares(
        self, quantity: str, subject: str, to: str, covered: set[str], variants: Collection[str]
    ) -> Iterator[Metric]:
        """Yield the failure rates that are no main flow's, but that a condition must not miss.

        These are of other groups in the message balance, of the single entries of
        `traffic.publishers`, and of the rounds that the summary does not report. The balance has no
        times, so it has no steady loss.
        """
        is_steady = STEADY in variants
        counted: dict[str, Losses] = {}
        samples: dict[tuple[str, str], Mapping[int, Sample]] = {}  # by senders and subscribers
        for group in self._tables.balance["group"].unique():
            is_meant = subject == group.lower() if subject else group != ATTACKERS
            if is_meant and group not in covered and not is_steady:
                row = self._samples.by_table.get((BALANCE, f"balance.{group}.{LOSS}"))
                counted[group] = subscriber_samples.losses_of(self._tables, group)
                samples[group, ""] = row.samples if row else {}
        has_traffic = not subject and "publisher" in (*covered, *counted)
        if has_traffic or subject.startswith(telemetry.PUBLISHERS):
            by_entry = subscriber_samples.losses_by_entry(self._tables, is_steady)
            for entry, losses in by_entry.items():
                if has_traffic or subject == entry:
                    counted[entry] = losses
                    samples[entry, ""] = losses.to("")
        if to:
            samples.clear()
        for senders, losses in counted.items():
            for subscribers in losses.subscribers.find(to):
                samples[senders, subscribers] = losses.to(subscribers)
        for (senders, subscribers), by_point in samples.items():
            loss = partial(self._loss_of_part, by_point, senders, subscribers)
            metric = self._share(loss, quantity, are_messages=True)
            measure = f"{STEADY} {metric.label}" if is_steady else metric.label
            name = f"{senders} to {subscribers}" if subscribers else senders
            yield replace(
                metric,
                label=f"{measure} of {name}",
                measure=measure,
                is_steady=is_steady,
                subject=name,
                operations=senders,
                to=subscribers,
                is_minor=(subject, to) != (senders.lower(), subscribers.lower()),
            )
        for flow in self.flows if not subject and not to else ():
            if flow not in self.main and not flow.is_preparing:
                yield replace(self.make(flow, quantity, "mean", variants), is_minor=True)

    def _loss_of_part(
        self, samples: Mapping[int, Sample], senders: str, to: str, point: int, run: int | None
    ) -> Value:
        """@param senders a group of the message balance, or an entry of `traffic.publishers`"""
        value = _counted_loss(samples, point, run)
        is_entry = senders.startswith(telemetry.PUBLISHERS)
        group = "publisher" if is_entry else senders
        flow = next((flow for flow in self.flows if flow.balance_group == group), None)
        if run is not None or not value.count or not flow:
            return value
        place = (self._tables, flow._replace(to=to), point)
        operations = flows.operations(*place)
        is_counted = ~operations.is_pending
        if is_entry:
            nodes = trials.of_table(self._tables, flow.activity).nodes[operations.positions]
            is_counted &= np.isin(nodes, _find_entries(self._tables).get(senders, ()))
        ended = operations[is_counted]
        failed = 1.0 - ended.is_good
        value = batches.with_trials(value, batches.SHARE, failed, ended.positions, place)
        return value.as_share(samples[point].size)

    def _throughput(
        self, flow: Flow, statistic: str, is_steady: bool, point: int, run: int | None
    ) -> Value:
        operations = self._operations(flow, point, run, False)
        if is_steady:
            runs = np.unique(operations.runs)
            rates = np.array([self._steady_rate(flow, point, int(number)) for number in runs])
            value = _evaluate(rates[~np.isnan(rates)], runs[~np.isnan(rates)], statistic)
        else:
            value = self._of_flow(flow, THROUGHPUT, statistic, point, run)
        place = (self._tables, flow, point)
        if run is None and (offered := flows.offered_rates(*place)):
            value = replace(value, offered=float(np.mean(list(offered.values()))))
        if run is not None or not value.number > 0:
            return value
        value = replace(value, caveats=list(flow_caveats.of_throughput(*place, value.number)))
        return batches.of_throughput(value, is_steady, place) if statistic == "mean" else value

    def _steady_rate(self, flow: Flow, point: int, run: int) -> float:
        """Return the successes per second after the warm-up; NaN if that leaves no time."""
        operations = self._operations(flow, point, run, False)
        period = flows.period_of(self._tables, flow, point, run)
        ends = (operations.begins + operations.latencies)[operations.is_good]
        if not len(ends):
            return 0.0
        if period.last <= period.warm:
            return math.nan
        times = ends - (ends.min() - period.first)  # none can end before the first has
        times -= ROUNDING  # those of one block are equal but for rounding
        successes = np.count_nonzero((times > period.warm) & (times <= period.last))
        share = self._tables.shares.get(flow.activity.name, 1.0)
        return successes / share / (period.last - period.warm)


@once
def _find_entries(tables: Tables) -> dict[str, NDArray[np.int64]]:
    """Return the labels of the rows of nodes.csv, by the key of the scenario that has the nodes."""
    labels = tables.nodes.groupby("key").groups
    return {str(key): np.asarray(of_key) for key, of_key in labels.items()}


def _counted_loss(samples: Mapping[int, Sample], point: int, run: int | None) -> Value:
    if point not in samples:
        return Value()
    return samples[point].evaluate("mean", run).as_share(samples[point].size)


def _evaluate(values: NDArray[np.float64], runs: NDArray[np.int64], statistic: str) -> Value:
    return Sample(values, runs).evaluate(statistic) if len(values) else Value()


def _late(flow: Flow, operations: Operations, statistic: str, number: float) -> LeftOut | None:
    """Return the latency of all operations, with overdue ones as infinite, if that is higher."""
    if operations.is_good.all():
        return None
    operations = operations[~operations.is_pending | operations.is_overdue]
    latencies = np.where(operations.is_overdue, math.inf, operations.latencies)
    if not len(latencies):
        return None
    is_unanswered = np.isinf(latencies)
    if statistic == "mean" and is_unanswered.mean() <= UNANSWERED:
        latencies = latencies[~is_unanswered]
    overall = statistic_of(latencies, statistic)
    if overall <= number * (1 + ROUNDING):
        return None
    verb = "failed or are overdue" if operations.is_overdue.any() else "failed"
    share = percent(float((~operations.is_good).mean()))
    return LeftOut(f"{share} of the {flow.activity.nouns} {verb}", overall)


def _complement(value: Value) -> Value:
    """Return the share of the others. Rounding must not make a loss of a success rate of 1."""
    left_out = value.left_out and value.left_out._replace(number=1 - value.left_out.number)
    return replace(
        value,
        number=round(1 - value.number, 15),
        runs={run: round(1 - number, 15) for run, number in value.runs.items()},
        left_out=left_out,
        spread=value.spread and replace(value.spread, number=1 - value.spread.number),
        phases=value.phases and replace(value.phases, number=1 - value.phases.number),
        bounds=value.bounds.complement() if isinstance(value.bounds, ShareBounds) else None,
        caveats=[
            caveat._replace(low=1 - caveat.high, high=1 - caveat.low) for caveat in value.caveats
        ],
    )
