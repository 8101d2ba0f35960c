# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A second implementation of the general quantities and their variants, as `naive` is of rows."""

from __future__ import annotations

import math
from collections import Counter
from functools import cached_property
from typing import Callable, Iterator, NamedTuple

from . import naive
from .naive import Flow, Run, by, column, statistic, where

PREPARING = ("register", "topic-register", "topic-subscribe")
STATISTICS = ("mean", "median", "p95", "p99.9", "max")
KINDS = {
    "cpu": ("cpu",),
    "core": ("cpu", "thread"),
    "link": ("sending", "receiving", "trunk", "channel"),
    "disk": ("disk",),
}
SATURATED = 0.9
SHIFT = 0.05  # share of its length by which the time of a utilization may move to a sample's start


class Expected(NamedTuple):
    """The range of a term's value. Only a utilization has a width, which is due to its samples."""

    term: str
    low: float
    high: float


def _exactly(term: str, value: float) -> Expected:
    return Expected(term, value, value)


def _end_of_warm_up(flow: Flow) -> float:
    return flow.first + flow.warm_up


def _steady(flow: Flow, rows: naive.Rows) -> naive.Rows:
    begin = _end_of_warm_up(flow)
    return [row for row in rows if float(row[flow.start]) >= begin - 0.5e-9]


class Terms:
    """What words should give in one run."""

    def __init__(self, run: Run):
        self.run = run
        self.rows = naive.summarize(run)
        self.flows = naive.flows(run)

    @cached_property
    def main_flows(self) -> list[str]:
        """The flows that a term covers unless it names one."""
        labels = set(by(self.run["transactions"], "round"))
        unreported = labels - set(by(self.run["caliper"], "Name")) - {"devices"}
        reported = [name for name in self.flows if name not in unreported]
        main = [name for name in reported if not self._is_secondary(name)]
        return main or reported or list(self.flows)

    def _is_secondary(self, name: str) -> bool:
        group, _, kind = name.rpartition(".")
        return name in PREPARING or (kind == "publish" and f"{group}.message" in self.flows)

    def _balance_group(self, name: str) -> str:
        if self._is_secondary(name):
            return ""
        return "publisher" if name == "telemetry" else name.rpartition(".")[0]

    def latency(self) -> Iterator[Expected]:
        """Yield the latencies of each flow, also with the word successful."""
        for name, flow in self.flows.items():
            for word in STATISTICS:
                value = statistic(word, flow.latencies())
                yield _exactly(f"{word} {name} latency", value)
            yield _exactly(f"successful max {name} latency", value)

    def _loss(self, name: str) -> float:
        balanced = self.rows.get(f"balance.{self._balance_group(name)}.loss")
        return balanced[0] if balanced else 1 - statistic("mean", self.flows[name].successes())

    def loss(self) -> Iterator[Expected]:
        """Yield the failure rate and the success rate of each flow."""
        for name in self.flows:
            yield _exactly(f"{name} loss", self._loss(name))
            yield _exactly(f"{name} success", 1 - self._loss(name))

    def by_subscriber(self) -> Iterator[Expected]:
        """Yield the loss and the latency of each flow's first and last subscriber."""
        for name, flow in self.flows.items():
            key = "receiver" if name == "telemetry" else "subscriber"
            nodes = list(by(flow.rows, key)) if key in flow.rows[0] else []
            for node in nodes[:1] + nodes[1:][-1:]:
                latencies = column(where(flow.succeeded, **{key: node}), "latency_s")
                failures = [1.0] * len(where(flow.failed, **{key: node})) + [0.0] * len(latencies)
                yield _exactly(f"p95 {name} latency to {node}", statistic("p95", latencies))
                yield _exactly(f"{name} loss to {node}", statistic("mean", failures))

    def throughput(self) -> Iterator[Expected]:
        """Yield the throughput of each flow."""
        for name, flow in self.flows.items():
            yield _exactly(f"{name} throughput", statistic("mean", flow.throughput()))

    def steady(self) -> Iterator[Expected]:
        """Yield the latency, loss and throughput of each flow after its warm-up."""
        for name, flow in self.flows.items():
            latencies = column(_steady(flow, flow.succeeded), "latency_s")
            for word in ("mean", "p95"):
                yield _exactly(f"steady {word} {name} latency", statistic(word, latencies))
            failures = [1.0] * len(_steady(flow, flow.failed)) + [0.0] * len(latencies)
            yield _exactly(f"steady {name} loss", statistic("mean", failures))
            ends = flow.ends()
            shift = min(ends, default=0) - flow.first
            begin, end = _end_of_warm_up(flow) + shift, flow.last + shift
            rates = naive.ratio(sum(begin < time - 1e-9 <= end for time in ends), end - begin)
            yield _exactly(f"steady {name} throughput", statistic("mean", rates) if ends else 0)

    def overall(self) -> Iterator[Expected]:
        """Yield the latencies of all operations of each flow."""
        for name, flow in self.flows.items():
            # An operation of a program cannot end after that program has stopped.
            stops = column(
                [row for row in flow.in_flight if "group" in row and "end_s" in row], "end_s"
            )
            end = max(stops, default=self.run.end())
            ages = [end - start for start in column(flow.in_flight, flow.start)]
            failures = [
                float(row["latency_s"]) if "round" in row and row["committed_s"] else math.inf
                for row in flow.failed
            ]
            for word in ("mean", "median", "p95"):
                value = statistic(word, flow.latencies() + ages + failures)
                yield _exactly(f"overall {word} {name} latency", value)

    def _busy_times(self) -> Iterator[tuple[float, float]]:
        """Yield the times over which a utilization is averaged."""
        names = [name for name in self.flows if not self._is_secondary(name)]
        for group in (names, list(self.flows)):
            times = []
            for name in group:
                flow = self.flows[name]
                begin, end = _end_of_warm_up(flow), flow.last
                if begin >= end or flow.is_sequential:
                    begin, end = flow.first, max([flow.last, *flow.ends()])
                if end > begin:
                    times.append((begin, end))
            if times:
                yield from times
                return
        yield 0.0, max(column(self.run["load"], "time_s"))

    def _utilization(self, kind: str) -> tuple[float, float]:
        """Return the busy share without and with the samples that lie partly outside its time."""
        low = high = 0.0
        for samples in by(where(self.run["load"], kind=kind), "role").values():
            for begin, end in self._busy_times():
                shift = SHIFT * (end - begin)
                inside = overlapping = 0.0
                so_far: dict[str, float] = {}
                for row in samples:
                    busy = float(row["top_busy_s"]) - so_far.get(row["since_s"], 0.0)
                    so_far[row["since_s"]] = float(row["top_busy_s"])
                    first, last = float(row["begin_s"]), float(row["time_s"])
                    if first >= begin + shift and last <= end:
                        inside += busy
                    if last > begin - shift and first < end:
                        overlapping += busy
                low = max(low, inside / (end - begin + shift))
                high = max(high, overlapping / (end - begin - shift))
        return min(low, SATURATED if kind == "thread" else 1), min(high, 1)

    def utilization(self) -> Iterator[Expected]:
        """Yield the utilization of the busiest CPU, core, link and disk."""
        for name, kinds in KINDS.items():
            lows, highs = zip(*map(self._utilization, kinds))
            if max(lows):
                yield Expected(name, max(lows), max(highs))
                yield Expected(f"max {name}", max(lows), 1.0)

    def memory(self) -> Iterator[Expected]:
        """Yield the memory of each role that has any."""
        for role in by(self.run["nodes"], "role"):
            if any(values := self.rows.get(f"{role}.memory", [])):
                yield _exactly(f"{role} memory", max(values))

    def battery_life(self) -> Iterator[Expected]:
        """Yield the shortest and the mean life of each host's batteries."""
        for host in by(self.run["battery"], "host"):
            lives = self.rows.get(f"battery.{host}.life", [])
            yield _exactly(f"{host} battery life", statistic("min", lives))
            yield _exactly(f"mean {host} battery life", statistic("mean", lives))

    def events(self) -> Iterator[Expected]:
        """Yield the number of events of each name."""
        for name in {"crash", *by(self.run["events"], "event")}:
            counts = [float(row["count"] or 1) for row in self.run.events(name)]
            yield _exactly(f"{name} events", sum(counts))

    def slowest_stage(self) -> Iterator[Expected]:
        """Yield the mean of each flow's slowest stage."""
        for name, flow in self.flows.items():
            stages = [
                values
                for row, values in self.rows.items()
                if row.rpartition(".")[0] == name and row.rpartition(".")[2] in STAGES
            ]
            if name == "telemetry":
                names = ("to_broker_s", "in_broker_s", "to_subscriber_s")
                stages = [column(flow.succeeded, stage) for stage in names]
            if any(map(any, stages)):
                slowest = max(map(sum, stages)) / len(flow.succeeded)
                yield _exactly(f"slowest stage of {name}", slowest)

    def cause_of_loss(self) -> Iterator[Expected]:
        """Yield the share of each flow's failures that its most frequent cause has."""
        for name in self.main_flows:
            causes: Counter[tuple[str | None, ...]] = Counter()
            rows = self.flows[name].failed
            if group := self._balance_group(name):
                rows = naive.failed_messages(where(self.run["balance"], group=group))
            for row in rows:
                cause = row["detail"] if name == "stream" else row.get("cause")
                causes[row.get("outcome"), cause, row.get("code")] += int(row.get("count", 1))
            if causes:
                # These statuses are named by their reasons, which can be the same.
                vague = sum(count for key, count in causes.items() if key[2] in VAGUE_STATUSES)
                most = max(causes.values())
                total = causes.total()
                yield Expected(f"cause of loss of {name}", most / total, max(most, vague) / total)

    def successful_attacks(self) -> Iterator[Expected]:
        """Yield the number of kinds of attack that succeeded, if any was tried."""
        tried = where(self.run["operations"], operation=naive.ATTACKS)
        if tried or self.run.events("tampered-send-caught", "tampered-send-missed"):
            count = len(by(where(tried, outcome="accepted"), "operation"))
            if self.run.events("tampered-send-missed"):
                count += 1
            yield _exactly("successful attacks", count)


VAGUE_STATUSES = ("ABORTED", "UNKNOWN")
STAGES = """queue keygen crypto network broker device retry endorse
to-orderer batching agreement validation
evaluate token connect buffer to-broker in-broker to-subscriber endorsement submission block-commit
to-gateway gateway query store ask ask-order ask-commit ask-notice ask-fetch retrieve act answer
answer-order answer-commit answer-notice answer-fetch answer-delivery""".split()

# The method that covers each word of doc/quantities.rst.
WORDS: dict[str, Callable[[Terms], Iterator[Expected]]] = {
    "latency": Terms.latency,
    "successful": Terms.latency,
    "loss": Terms.loss,
    "success": Terms.loss,
    "throughput": Terms.throughput,
    "steady": Terms.steady,
    "overall": Terms.overall,
    **dict.fromkeys(KINDS, Terms.utilization),
    "memory": Terms.memory,
    "battery life": Terms.battery_life,
    "NAME events": Terms.events,
    "slowest stage": Terms.slowest_stage,
    "cause of loss": Terms.cause_of_loss,
    "successful attacks": Terms.successful_attacks,
}


def expect(terms: Terms) -> list[Expected]:
    """Return what each general quantity should be. NaN: it has no value."""
    methods = [*dict.fromkeys(WORDS.values()), Terms.by_subscriber]
    return [expected for method in methods for expected in method(terms)]
