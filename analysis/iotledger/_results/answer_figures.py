# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The figures that an entry of a scenario's `answer` names, at each point of a result."""

from __future__ import annotations

import math
import re
from collections import Counter
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, Iterator, Mapping, NamedTuple, Sequence

import pandas as pd

from .._base.described import EVENTS
from .._base.quantities import half_width, mean_of, pooled_half_width
from .._figures.figures import PART_NAMES, parts_in
from .._subjects import balance, failures, load
from .._subjects.operations import CAUGHT, MISSED
from .._subjects.outcomes import Activity
from .._subjects.publishes import ACKS
from . import conditions
from . import summary as summaries
from .conditions import (
    ATTACKS,
    BATTERY,
    CAUSE,
    HIGH_SHARES,
    LOW_SHARES,
    OF_EVENTS,
    STAGE,
    USED,
    Term,
)
from .gate import Runs

# What some names of the summary are in words, with {0} for a group of the pattern.
WORDS = {
    r"failover\.election": "time to a new leader",
    r"failover\.resume": "time until blocks are committed again",
    r"failover\.lost": "number of acknowledged transactions lost",
    r"outage\.lost": "number of messages lost",
    r"ordering\.pause": "longest pause in ordering",
    r"ordering\.lost": "number of acknowledged transactions lost",
    r"ordering\.misreported": "number of failed Submits that were committed",
    r"ordering\.undelivered": "number of transactions ordered but not delivered",
    r"ordering\.halted": "share of runs that halted",
    r"ordering\.forked": "share of runs with a fork",
    r"outage\.heard": "recovery time per outage",
    r"reconnect\.wait": "time to reconnect",
    r"reconnect\.last": "time until the last client has reconnected",
    r"handshake\.first": "time of the first handshake",
    r"handshake\.again": "time of a later handshake",
    r"handshake\.bytes": "size of a handshake",
    r"pubcheck\.caught": "share of wrong keys caught",
    r"pubcheck\.bytes": "traffic of a key verification",
    r"balance\.(delivered|lost)": "number of messages {0}",
    r"block\.consensus": "time to agree on a block",
    r"([^.]+)\.sent": "data sent by a {0}",
    r"block\.interval": "time between blocks",
    r"block\.bytes": "size of a block",
    r"stream\.stalled": "stall time",
    r"energy\.([^.]+)\.(reading|operation|message|request|transaction)": "{0} energy per {1}",
    r"battery\.([^.]+)\.power": "power draw per {0}",
    r"energy\.([^.]+)\.power": "{0} power",
    r"([^.]+)\.cpu_time": "{0} CPU time",
    r"([^.]+)\.memory": "{0} memory",
}
EVENT_WORDS = {
    "forked": "commits of forged blocks",
    "rejected": "rejections by peers",
    "refused": "refusals",
    "fork": "blocks on which honest orderers differ",
    "complaint": "requests for a view change",
    "records-lost": "acknowledged records lost",
    "token-stolen": "stolen tokens",
}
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
MANY_FAILURES = 0.01  # share of a round's transactions
RESOURCES = {"cpu": "CPU", "link": "link", "disk": "disk"}
ONLY_DELIVERED = " (delivered messages only)"
NEVER_ENDED = "never ended"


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
    """The points at which it is a pause that never ended, and so has no value, each with what a
    table says.
    """

    @property
    def wording(self) -> str:
        """What a sentence calls it."""
        if not self.is_of_delivered:
            return self.label
        return self.label + (
            " of delivered messages" if self.label == self.measure else ONLY_DELIVERED
        )


class _Flow(NamedTuple):
    """The operations of one kind in all runs."""

    name: str  # as a condition calls it
    activity: Activity
    group: str  # its value in the table's column of groups

    @property
    def prefix(self) -> str:
        """In front of its quantities in the summary."""
        return self.activity.prefix.format(self.group)


class Reader:
    """Finds figures in the tables of a result and in their summary."""

    def __init__(self, runs: Runs, summary: pd.DataFrame):
        self._runs, self._tables, self._summary = runs, runs.tables, summary
        self._rows: dict[str, dict[int, dict[str, Any]]] = {}  # by quantity and point
        for row in summary.to_dict("records"):
            self._rows.setdefault(row["quantity"], {})[int(row["point"])] = row
        self.has_repetitions = bool(summary["ci95"].notna().any())

    @cached_property
    def uses(self) -> dict[int, list[load.Use]]:
        """What was used at each point, the busiest first."""
        return load.of_points(self._tables) if "load" in self._tables else {}

    @cached_property
    def failures(self) -> list[tuple[int, int, str, str, Any]]:
        """As `failures.kinds_of` has them."""
        return failures.kinds_of(self._tables)

    @cached_property
    def _flows(self) -> list[_Flow]:
        flows = [
            _Flow(activity.flow_name(self._tables, group), activity, group)
            for activity in self._tables.activities
            for group in (
                self._tables.rows(activity)[activity.group].unique() if activity.group else [""]
            )
        ]
        return [flow for flow in flows if f"{flow.prefix}.{flow.activity.ratio}" in self._rows]

    @cached_property
    def _main(self) -> list[_Flow]:
        return [
            flow
            for flow in self._flows
            if flow.name not in flow.activity.preparing and not flow.name.endswith(ACKS)
        ] or self._flows

    @cached_property
    def failing_rounds(self) -> list[str]:
        """The summary's prefixes of the rounds whose throughput, which is Caliper's, includes many
        failures.
        """
        return [
            flow.prefix
            for flow in self._flows
            if f"{flow.prefix}.sendrate" in self._rows
            and any(share >= MANY_FAILURES for share in self._loss(flow, "loss").values.values())
        ]

    def read(self, term: Term, is_default: bool = False) -> list[Figure]:
        """A figure for each flow or quantity that a term names; none if the result has no such
        thing.

        @param is_default whether the program chose the term, which then leaves out what says little
        """
        flows = conditions.named(self._flows, term.subject.lower()) if term.subject else self._main
        found: Sequence[Figure | None] = []
        if term.quantity == "latency":
            found = self._latencies(flows, term.statistic or "mean")
        elif term.quantity in ("loss", "success"):
            found = [self._loss(flow, term.quantity) for flow in flows]
        elif term.quantity == "throughput":
            found = [
                self._throughput(flow)
                for flow in flows
                if not (is_default and flow.activity.are_sequential)
            ]
        elif term.quantity == STAGE:
            found = [self._stage(flow) for flow in flows]
        elif term.quantity == CAUSE:
            found = [self._cause(flows)] if flows else []
        elif term.quantity == ATTACKS:
            found = [self._attacks()]
        elif term.quantity == BATTERY:
            found = self._lives(term)
        elif term.quantity in USED:
            found = [self._use(term)]
        elif term.quantity == OF_EVENTS and term.subject in EVENTS:
            found = [self._events(term.subject)]
        if not any(found) and (
            term.subject or term.quantity not in conditions.QUANTITIES or term.quantity == "memory"
        ):
            found = list(self._of_summary(term))
        return [
            replace(figure, entry=term.text, measure=figure.measure or figure.label)
            for figure in found
            if figure and (figure.values or figure.unended)
        ]

    def recorded(self) -> list[Figure]:
        """The means of the numbers that programmed devices recorded."""
        columns = self._tables.recorded(texts=False)
        names = [
            name
            for group in (self._tables.devices["group"].unique() if columns else ())
            for column in columns
            for name in (f"{group}.{re.sub('_(s|bytes)$', '', column)}",)
            if name in self._rows
        ]
        return [
            replace(
                figure,
                label=f"mean {figure.quantity}",
                measure=f"mean {figure.quantity}",
                entry=figure.quantity,
            )
            for figure in self._statistics(names, "mean")
            if figure.values
        ]

    def _of_flow(self, flow: _Flow, figure: Figure) -> Figure:
        """Names the flow in a figure's label, unless it is the only one."""
        subject = flow.activity.spoken(flow.name)
        return replace(
            figure,
            label=figure.label if [flow] == self._main else f"{figure.label} of {subject}",
            measure=figure.label,
            subject=subject,
        )

    def _statistics(self, names: Sequence[str], statistic: str) -> list[Figure]:
        """Of some quantities of the summary, with the statistic for a label."""
        is_percentile = bool(conditions.PERCENTILE.fullmatch(statistic))
        percentiles = (
            summaries.percentile_of(self._tables, names, float(statistic[1:]) / 100)
            if is_percentile and names and (self.has_repetitions or statistic not in self._summary)
            else {}
        )
        found = []
        for name in names:
            rows = self._rows[name]
            pairs = {
                point: percentiles.get((point, name))
                or (row.get(statistic, math.nan), row["ci95"] if statistic == "mean" else math.nan)
                for point, row in rows.items()
            }
            found.append(
                Figure(
                    statistic, name, statistic, next(iter(rows.values()))["unit"], *_split(pairs)
                )
            )
        return found

    def _latencies(self, flows: Sequence[_Flow], statistic: str) -> list[Figure]:
        flows = [flow for flow in flows if f"{flow.prefix}.latency" in self._rows]
        figures = self._statistics([f"{flow.prefix}.latency" for flow in flows], statistic)
        return [
            self._of_flow(
                flow,
                replace(
                    figure,
                    label=f"{statistic} latency",
                    better="lower",
                    is_of_delivered=self._loses_messages(flow),
                ),
            )
            for flow, figure in zip(flows, figures)
        ]

    def _lives(self, term: Term) -> list[Figure]:
        hosts = {
            name: match[1]
            for name in self._rows
            if (match := re.fullmatch(r"battery\.(.+)\.life", name))
        }
        statistic = term.statistic or "min"
        measure = f"{ {'min': 'shortest', 'max': 'longest'}.get(statistic, statistic)} {BATTERY}"
        return [
            replace(
                figure,
                label=f"{measure} of {hosts[figure.quantity]}" if len(hosts) > 1 else measure,
                measure=measure,
                subject=hosts[figure.quantity],
                better="higher",
            )
            for figure in self._statistics(
                [name for name in hosts if conditions.is_host(hosts[name], term)], statistic
            )
        ]

    def _loses_messages(self, flow: _Flow) -> bool:
        return (
            flow.activity.are_messages
            and not flow.name.endswith(ACKS)
            and any(self._loss(flow, "loss").values.values())
        )

    def _loss(self, flow: _Flow, quantity: str) -> Figure:
        """The share that failed or succeeded. Of MQTT messages it is the message balance's."""
        activity, name = flow.activity, f"balance.{flow.activity.balance_group(flow.name)}.loss"
        if name in self._rows:
            pairs = {point: (row["mean"], row["ci95"]) for point, row in self._rows[name].items()}
        elif activity.are_messages:
            pairs = {
                point: (1 - row["mean"], row["ci95"])
                for point, row in self._rows[f"{flow.prefix}.{activity.ratio}"].items()
            }
        else:
            ends = self._tables.whole(activity.name).ends
            ends = ends[ends[activity.group] == flow.group] if activity.group else ends
            counts = (
                ends.assign(bad=ends["count"].where(~ends["is_good"], 0))
                .groupby(["point", "run"])[["count", "bad"]]
                .sum()
            )
            pairs = {
                int(point): (
                    runs["bad"].sum() / runs["count"].sum(),
                    pooled_half_width(list(zip(runs["count"], runs["bad"]))),
                )
                for point, runs in counts.groupby("point")
            }
        if quantity == "success":
            label = "delivery rate" if activity.are_messages else "success rate"
            pairs = {point: (1 - value, half) for point, (value, half) in pairs.items()}
        else:
            label = "loss" if activity.are_messages else "failure rate"
        is_loss = quantity == "loss"
        return self._of_flow(
            flow,
            Figure(
                label,
                name if is_loss and name in self._rows else "",
                "mean",
                "1",
                *_split(pairs),
                True,
                "lower" if is_loss else "higher",
            ),
        )

    def _throughput(self, flow: _Flow) -> Figure:
        """Caliper's of a round, else what a condition measures."""
        name = f"{flow.prefix}.throughput"
        figure = (
            self._statistics([name], "mean")[0]
            if name in self._rows
            else Figure(
                "",
                "",
                "mean",
                "1/s",
                *_of_runs(self._rates.get((flow.activity.name, flow.name), {})),
            )
        )
        return self._of_flow(
            flow,
            replace(
                figure, label="throughput", better="higher", counted=flow.activity.nouns.split()[-1]
            ),
        )

    @cached_property
    def _rates(self) -> dict[tuple[str, str], dict[int, list[float]]]:
        found: dict[tuple[str, str], dict[int, list[float]]] = {}
        for point in self._tables.points:
            for run in self._runs.numbers[point.number]:
                for flow in self._runs.outcome(point, run).flows:
                    if flow.span[1] > flow.span[0]:
                        found.setdefault((flow.activity.name, flow.name), {}).setdefault(
                            point.number, []
                        ).append(flow.throughput)
        return found

    def _stage(self, flow: _Flow) -> Figure:
        parts: dict[int, dict[str, float]] = {}
        for part in parts_in(self._summary, flow.prefix):
            for point, row in self._rows[f"{flow.prefix}.{part}"].items():
                parts.setdefault(point, {})[PART_NAMES[part]] = row["mean"]
        if not parts:  # the summary has no stages of messages
            rows = self._tables.rows(flow.activity)
            rows = rows[
                flow.activity.is_good(rows)
                & (rows[flow.activity.group] == flow.group if flow.activity.group else True)
            ]
            for part, times in flow.activity.stages(rows).items():
                for point, mean in times.groupby(rows["point"]).mean().dropna().items():
                    parts.setdefault(int(point), {})[PART_NAMES[part]] = float(mean)
        parts = {point: stages for point, stages in parts.items() if any(stages.values())}
        return self._of_flow(flow, _largest(STAGE, "s", parts))

    def _cause(self, flows: Sequence[_Flow]) -> Figure:
        """The share of each cause among the failures of some flows."""
        labels = {
            label
            for flow in flows
            for label in (
                flow.activity.label(flow.group),
                balance.label(flow.activity.balance_group(flow.name)),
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

    @cached_property
    def _accepted(self) -> dict[int, dict[str, float]]:
        """The share of the attempts that succeeded, by point and attack, of those whose attempts
        the result counts.
        """
        parts: dict[int, dict[str, float]] = {}
        for name, rows in self._rows.items():
            attack, _, last = name.rpartition(".")
            for point, row in (
                rows.items() if last == "refused" and f"{attack}-refused" in EVENTS else ()
            ):
                parts.setdefault(point, {})[attack] = 1 - row["mean"]
        # As `pubcheck.caught`, which a run without any verification lacks.
        sends = self._tables.events[self._tables.events["event"].isin((CAUGHT, MISSED))]
        for point, share in (
            (sends["event"] == MISSED).groupby(sends["point"]).mean().to_dict().items()
        ):
            parts.setdefault(int(point), {})[TAMPERED] = float(share)
        return parts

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

    def _use(self, term: Term) -> Figure:
        is_peak = term.statistic == "max"
        values = {
            point: max(use.peak if is_peak else use.busy for use in named_uses)
            for point, uses in self.uses.items()
            if (named_uses := conditions.among(uses, term))
        }
        label = f"{RESOURCES[term.quantity]} utilization"
        if is_peak:
            label = f"peak {label}"
        subject = term.subject or "the busiest node"
        return Figure(
            f"{label} of {subject}",
            "",
            term.statistic or "mean",
            "1",
            values,
            {},
            True,
            "lower",
            label,
            subject,
        )

    def _events(self, name: str) -> Figure:
        events = self._tables.events
        sums = (
            conditions.event_counts(events, name)
            .groupby([events["point"], events["run"]])
            .sum()
            .to_dict()
        )
        counts = {
            point: [sums.get((point, run), 0.0) for run in runs]
            for point, runs in self._runs.numbers.items()
        }
        label = EVENT_WORDS.get(name, f"'{name}' events")
        return Figure(f"number of {label}", "", "mean", "1", *_of_runs(counts))

    def _of_summary(self, term: Term) -> Iterator[Figure]:
        statistic = term.statistic or ("max" if term.quantity == "memory" else "mean")
        names = [name for name in self._rows if conditions.is_named(name, term)]
        spoken = {flow.prefix: flow.activity.spoken(flow.name) for flow in self._flows}
        in_words = {
            name: next(
                (
                    text.format(*match.groups())
                    for pattern, text in WORDS.items()
                    if (match := re.fullmatch(pattern, name))
                ),
                "",
            )
            for name in names
        }
        for figure in self._statistics(names, statistic):
            subject, _, last = figure.quantity.rpartition(".")
            # The figures of one entry are named alike.
            words = in_words[figure.quantity] if all(in_words.values()) else ""
            is_share = (
                figure.unit == "1"
                and last in (*HIGH_SHARES, *LOW_SHARES)
                and all(
                    0 <= row["min"] and row["max"] <= 1
                    for row in self._rows[figure.quantity].values()
                )
            )
            better = (
                "higher"
                if is_share and last in HIGH_SHARES
                else "lower"
                if is_share or in_words[figure.quantity] or last == "lost"
                else ""
            )
            front = "" if statistic == "mean" and (words or is_share) else f"{statistic} "
            if figure.quantity == conditions.PAUSE:
                figure = self._without_unended(figure)
            yield replace(
                figure,
                label=front + (words or figure.quantity),
                is_share=is_share,
                better=better,
                measure=front + last if len(names) > 1 else "",
                subject=spoken.get(subject, subject) if len(names) > 1 else "",
            )

    def _without_unended(self, pause: Figure) -> Figure:
        """The length of a pause that never ended only tells how long clients wait, so it is not
        compared.
        """
        unended = {}
        for point, row in self._rows[conditions.HALTED].items():
            if not row["max"]:
                continue
            unended[point] = NEVER_ENDED
            if not row["min"]:
                halted = round(row["mean"] * row["count"])
                unended[point] += f" in {halted} of {row['count']:.0f} runs"
        return replace(
            pause,
            values={point: value for point, value in pause.values.items() if point not in unended},
            ci95={point: half for point, half in pause.ci95.items() if point not in unended},
            unended=unended,
        )


def _split(pairs: Mapping[int, tuple[float, float]]) -> tuple[dict[int, float], dict[int, float]]:
    """The values and the half widths that are numbers."""
    values = {point: float(value) for point, (value, _) in pairs.items() if math.isfinite(value)}
    return values, {
        point: float(pairs[point][1]) for point in values if math.isfinite(pairs[point][1])
    }


def _of_runs(values: Mapping[int, Sequence[float]]) -> tuple[dict[int, float], dict[int, float]]:
    return _split(
        {point: (mean_of(samples), half_width(samples)) for point, samples in values.items()}
    )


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
