# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What has to hold in a search: `p95 latency < 1s and loss < 1%`."""

from __future__ import annotations

import math
import operator
import re
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple, Sequence

from .._base.points import parse_quantity
from .._base.text import human, percent

if TYPE_CHECKING:
    import pandas as pd

    from .._subjects.load import Use
    from .limit_outcome import Flow, Outcome

SIGNS = {"<=": operator.le, "≤": operator.le, ">=": operator.ge, "≥": operator.ge, "<": operator.lt, ">": operator.gt,
         "==": operator.le, "=": operator.le}  # the last two only with 0
CLAUSE = re.compile(rf"(.*?)({'|'.join(SIGNS)})(.*)", re.DOTALL)
STATISTICS = {"mean": "mean", "average": "mean", "avg": "mean", "median": "p50", "min": "min", "max": "max"}
PERCENTILE = re.compile(r"p\d\d?(\.\d+)?")
# What can be asked of, by its names: unit, and for the use of things their kinds in load.csv.
QUANTITIES = {"latency": "s", "loss": "1", "success": "1", "throughput": "1/s", "cpu": "1", "link": "1", "disk": "1",
              "memory": "B"}
SYNONYMS = {"failures": "loss", "failure": "loss", "failed": "loss", "lost": "loss", "errors": "loss",
            "delay": "latency", "delivery": "success", "delivered": "success", "tps": "throughput", "core": "cpu",
            "cores": "cpu", "links": "link", "use": "cpu", "utilisation": "cpu", "utilization": "cpu"}
USED = {"cpu": ("cpu",), "link": ("sending", "receiving", "trunk"), "disk": ("disk",)}
FILLERS = ("of", "the", "rate", "ratio", "usage")
EXAMPLE = "such as 'p95 latency < 1s and loss < 1%'"
UNANSWERED = 0.05  # from this share on a mean counts as endless, as a 95th percentile does
BEYOND = 20  # operations beyond a percentile, or failed ones at the allowed share, that a trial needs
# The share of operations that a trial resolves at least, and in place of a single one, which only a full run can show.
WIDEST_TAIL, EXTREME_TAIL = 0.01, 0.001


@dataclass(frozen=True)
class Clause:
    """One comparison."""

    text: str  # its left side
    statistic: str  # empty: none is named
    subject: str  # a flow, a role or a node; empty: the worst of all
    quantity: str  # of QUANTITIES, or the end of a name in the summary
    sign: str
    bound: float
    unit: str  # of the bound, as in the summary

    @property
    def is_upper(self) -> bool:
        """Whether it bounds its quantity from above."""
        return SIGNS[self.sign] in (operator.lt, operator.le)

    def holds(self, value: float) -> bool:
        """Whether a measured value keeps it."""
        return bool(SIGNS[self.sign](value, self.bound))

    def tell(self, value: float) -> str:
        """A measured value with its unit."""
        if not math.isfinite(value):
            return "endless" if value > 0 else "none"
        if self.quantity == "throughput":
            return f"{human(value, '')}/s"
        return percent(value) if self.quantity in QUANTITIES and self.unit == "1" else human(value, self.unit)


class Demand(NamedTuple):
    """What a condition asks of a trial."""

    latency: float  # [s] that it allows; 0 if it names none
    loss: float  # share that it allows; 0 if it names none
    tail: float  # the smallest share of operations that decides a clause, as 0.001 of p99.9; 0: a single one
    is_steady: bool  # no quantity adds up over a run, as energy and memory may
    samples: float  # how many operations a trial needs

    def fatal_growth(self, length: float) -> float:
        """How fast a queue has to grow to break the condition within some time [s/s]. @param length [s]; 0: never"""
        return min(filter(None, (self.latency / length, self.loss)), default=math.inf) if length else math.inf


def demand(clauses: Sequence[Clause]) -> Demand:
    """Of all clauses together."""
    latencies = [own.bound for own in clauses if own.quantity == "latency" and own.is_upper]
    losses = [_tail(own) for own in clauses if (own.quantity, own.is_upper) in (("loss", True), ("success", False))]
    return Demand(min(latencies, default=0.0), min(filter(None, losses), default=0.0), min(map(_tail, clauses)),
                  all(own.quantity in QUANTITIES and own.quantity != "memory" for own in clauses),
                  max(round(BEYOND / min(_tail(own) or EXTREME_TAIL, WIDEST_TAIL)) for own in clauses))


def _tail(clause: Clause) -> float:
    if clause.statistic in ("min", "max"):
        return 0.0
    share = (clause.bound if clause.quantity in ("loss", "success") else
             float(clause.statistic[1:]) / 100 if PERCENTILE.fullmatch(clause.statistic) else WIDEST_TAIL)
    return min(share, 1 - share)


def parse(condition: str) -> list[Clause]:
    """Reads clauses that `and` joins. @throws ValueError that says what was expected"""
    if re.search(r"\bor\b|\|\|", condition, re.IGNORECASE):
        raise ValueError(f"condition: expected clauses that 'and' joins, got '{condition}'")
    return [_parse_clause(text.strip()) for text in re.split(r"(?i)\band\b|&&?", condition)]


def _parse_clause(text: str) -> Clause:
    match = CLAUSE.fullmatch(text)
    if not match or not match[1].strip():
        raise ValueError(f"condition: expected a quantity, < or >, and a value, {EXAMPLE}; got '{text}'")
    statistic, words = "", []
    for word in re.sub(r"[()]", " ", match[1]).split():
        if word.lower() in STATISTICS or PERCENTILE.fullmatch(word.lower()):
            statistic = STATISTICS.get(word.lower(), word.lower())
        elif word.lower() not in FILLERS:
            words.append(word)
    if len(words) > 1 and words[-1].lower() in ("use", "utilisation", "utilization") and _known(words[-2]):
        words.pop()
    if len(words) == 2 and _known(words[0]) and not _known(words[1]):  # latency of create
        words.reverse()
    subject, _, quantity = ".".join(words or ["latency"]).rpartition(".")  # p95 < 1s
    quantity = _known(quantity) or quantity
    unit = QUANTITIES.get(quantity)
    bound = parse_quantity(re.sub(r"(?i)\s*(tps|/\s*s)$", "", match[3].strip()) if unit == "1/s" else match[3])
    if bound is None or (unit and bound[0] != 0 and (
            bound[1] != (unit if unit in ("s", "B") else "") or (unit == "1" and bound[0] > 1)
            or (unit == "1/s" and "%" in match[3]))):
        example = {"s": "250ms", "1": "1%", "1/s": "100", "B": "500MB"}.get(unit or "", "3 or 250ms")
        raise ValueError(f"condition: {match[1].strip()}: expected a value such as {example}, got '{match[3].strip()}'")
    if match[2] in ("=", "==") and bound[0] != 0:
        raise ValueError(f"condition: {match[1].strip()}: expected < or >; only 0 can be met exactly")
    if len(words) > 2 or (statistic not in ("", "mean") and unit and quantity not in ("latency", "memory")
                          and (statistic, quantity in USED) != ("max", True)):
        raise ValueError(f"condition: expected a clause {EXAMPLE}; got '{text}'")
    return Clause(" ".join(match[1].split()), statistic, subject, quantity, match[2], bound[0], unit or bound[1] or "1")


def _known(word: str) -> str:
    word = SYNONYMS.get(word.lower(), word.lower())
    return word if word in QUANTITIES else ""


def measure(clause: Clause, outcome: Outcome, clauses: Sequence[Clause]) -> float:
    """The worst value of a clause's quantity in a run. @throws ValueError if the scenario has no such quantity"""
    quantity, subject = clause.quantity, clause.subject.lower()
    flows = ([flow for flow in outcome.flows if subject == flow.name.lower()] or
             [flow for flow in outcome.flows
              if re.sub(r"\.(publish|message)$", "", subject) in (flow.name.lower(), flow.activity.name)])
    flows = flows if subject else outcome.main
    values: list[float] = []
    if quantity in USED:
        values = [use.peak if clause.statistic == "max" else use.busy for use in used_by(clause, outcome)]
    elif quantity == "latency":
        counts_lost = not any(own.quantity in ("loss", "success") for own in clauses)
        values = [_latency(flow, clause.statistic, counts_lost) for flow in flows]
    elif quantity in ("loss", "success"):
        has_traffic = subject == "publisher" or any(flow.name in ("telemetry", "publisher") for flow in flows)
        losses = [*outcome.losses(flows, subject), *(outcome.entry_losses if has_traffic else ())]
        values = [loss if quantity == "loss" else 1 - loss for loss in losses]
    elif quantity == "throughput":
        values = [flow.throughput for flow in flows]
    else:
        values = _from_summary(clause, outcome)
    if not values:
        names = ([use.role for use in outcome.uses if use.kind in USED[quantity]] if quantity in USED else
                 [flow.name for flow in outcome.flows] if quantity in QUANTITIES and quantity != "memory" else
                 [*QUANTITIES, "a name from summary.csv"])
        raise ValueError(f"condition: {clause.text}: expected what this scenario has"
                         f"{''.join(f' ({own})' for own in [', '.join(dict.fromkeys(names))] if own)}, "
                         f"got '{clause.subject if quantity in QUANTITIES and clause.subject else clause.quantity}'")
    return max(values) if clause.is_upper else min(values)


def used_by(clause: Clause, outcome: Outcome) -> list[Use]:
    """What a clause on the use of cores, links or disks is of, the fullest first."""
    subject = clause.subject.lower()
    return [use for use in outcome.uses if use.kind in USED[clause.quantity]
            and (not subject or subject in (use.role.lower(), f"{use.role.lower()}s", use.node.lower()))]


def _latency(flow: Flow, statistic: str, counts_lost: bool) -> float:
    """@param counts_lost whether what got no answer is endlessly late; else only what ended well counts"""
    rows = flow.rows if counts_lost else flow.rows[flow.rows["good"]]
    times = rows["latency_s"].where(rows["answered"], math.inf)
    if times.empty:
        return math.inf
    if statistic in ("", "mean"):
        if rows["answered"].mean() < 1 - UNANSWERED:
            return math.inf
        times = times[rows["answered"]]
    # A message in flight will take at least as long as it has so far.
    return max(_statistic(times, statistic), _statistic(flow.ages.combine_first(times.dropna()), statistic))


def _statistic(times: pd.Series[float], statistic: str) -> float:
    if statistic in ("", "mean"):
        return float(times.mean())
    share = {"min": 0.0, "max": 1.0}.get(statistic)
    return float(times.quantile(float(statistic[1:]) / 100 if share is None else share, interpolation="nearest"))


def _from_summary(clause: Clause, outcome: Outcome) -> list[float]:
    end = f".{clause.subject}.{clause.quantity}".replace("..", ".").lower()
    rows = outcome.summary[[f".{name}".lower().endswith(end) for name in outcome.summary.index]]
    statistic = clause.statistic or ("max" if clause.quantity == "memory" else "mean")
    if statistic not in rows:
        raise ValueError(f"condition: {clause.text}: expected mean, min, p50, p95, p99 or max, got '{statistic}'")
    units = set(rows["unit"]) - {clause.unit}
    if clause.bound and units and (clause.unit != "1" or units & {"s", "B"}):
        raise ValueError(f"condition: {clause.text}: expected a value with a unit that fits '{units.pop()}'")
    return [float(value) for value in rows[statistic]]
