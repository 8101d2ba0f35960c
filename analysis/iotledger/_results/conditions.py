# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The conditions of `find` and `require`, such as `p95 latency < 1s and loss < 1%`, and the
quantities of `answer`.

They are checked before anything runs, so this module loads no large library.
"""

from __future__ import annotations

import difflib
import math
import operator
import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol, Sequence, TypeVar

from .._base.described import EVENTS, TABLES
from .._base.heading import read_heading
from .._base.points import DAY, parse_quantity, split_quantity
from .._base.refusals import Mismatch
from .._base.scenario_error import ScenarioError
from .._base.text import human, listed, percent

if TYPE_CHECKING:
    import pandas as pd

    from .. import _core
    from .._subjects.load import Use
    from .._subjects.outcomes import Activity
    from .outcome import Flow, Outcome

SIGNS = {
    "<=": operator.le,
    "≤": operator.le,
    ">=": operator.ge,
    "≥": operator.ge,
    "<": operator.lt,
    ">": operator.gt,
    "==": operator.le,
    "=": operator.le,
}  # the last two only with 0
CLAUSE = re.compile(rf"(.*?)({'|'.join(SIGNS)})(.*)", re.DOTALL)
STATISTICS = {
    "mean": "mean",
    "average": "mean",
    "avg": "mean",
    "median": "p50",
    "min": "min",
    "max": "max",
}
PERCENTILE = re.compile(r"p\d\d?(\.\d+)?")
BATTERY = "battery life"
# As in `mean publisher battery life`, or as the summary names it. One word alone may be what a
# program records.
OF_BATTERY = re.compile(
    r"(?i)\bbattery[ -]life(?:time)?\b|\bbattery\.(\S+)\.(?:shortest-)?life(?!\S)"
)
LIFE_STATISTICS = {**STATISTICS, "shortest": "min", "longest": "max"}
SHORTEST_LIFE_UNIT = 3600  # [s]
# What can be asked of, by its names: unit, and for the use of things their kinds in load.csv.
QUANTITIES = {
    "latency": "s",
    "loss": "1",
    "success": "1",
    "throughput": "1/s",
    "cpu": "1",
    "link": "1",
    "disk": "1",
    "memory": "B",
    BATTERY: "d",
}
SYNONYMS = {
    "failures": "loss",
    "failure": "loss",
    "failed": "loss",
    "lost": "loss",
    "errors": "loss",
    "delay": "latency",
    "delivery": "success",
    "delivered": "success",
    "tps": "throughput",
    "core": "cpu",
    "cores": "cpu",
    "links": "link",
    "use": "cpu",
    "utilisation": "cpu",
    "utilization": "cpu",
}
USED = {"cpu": ("cpu",), "link": ("sending", "receiving", "trunk", "channel"), "disk": ("disk",)}
# Quantities of the summary that are no shares.
COUNTS = re.compile(
    r"(?i)(balance|outage|failover|ordering|handshake)\..*(lost|delivered|failed|misreported)"
)
HIGH_SHARES = (
    "success",
    "delivery",
    "caught",
    "refused",
    "recovered",
    "resumed",
)  # ends of names in the summary
LOW_SHARES = ("loss", "cpu", "halted", "forked")
OF_FLOWS = ("latency", "loss", "success", "throughput")
# What these can be of, in addition to the rounds and groups that a scenario names: by section, and
# less usual ones.
FLOWS = {
    "traffic": ("telemetry",),
    "platform": ("request", "stream"),
    "fabric": ("transaction",),
    "keyVerification": (
        "register",
        "pubcheck",
        "datasend",
        "topic-register",
        "topic-subscribe",
        "topic-send",
    ),
}
OTHER_FLOWS = (
    *TABLES,
    "message",
    "operation",
    "viewing",
    "balance",
    "reconnect",
    "handshake",
    "platform",
    "anchor",
    "keyverification",
    "publisher",
    "subscriber",
    "device",
    "broker",
    "bridge",
    "gateway",
    "provider",
    "application",
    "attacker",
    "guest",
)
OF_EVENTS = "events"  # as in `forked events`: how many a run has
STAGE, CAUSE, ATTACKS = (
    "slowest stage",
    "cause of loss",
    "successful attacks",
)  # only in `answer`: they name something
NAMING = re.compile(rf"(?i)(?:the )?(?:main )?({STAGE}|{CAUSE}|{ATTACKS})(?: of (.+))?")
FILLERS = ("of", "the", "rate", "ratio", "usage")
EXAMPLE = "such as 'p95 latency < 1s and loss < 1%'"
PAUSE, HALTED = (
    "ordering.pause",
    "ordering.halted",
)  # in a run that has halted, the pause is only a lower bound
UNANSWERED = 0.05  # above this share a mean counts as infinite, as a 95th percentile does
BEYOND = (
    20  # operations beyond a percentile, or failed ones at the allowed share, that a trial needs
)
# The share of operations that a trial resolves at least, and in place of a single one, which only a
# full run can show.
WIDEST_TAIL, EXTREME_TAIL = 0.01, 0.001


class _HasName(Protocol):
    """A flow, of one run or of a whole result."""

    @property
    def name(self) -> str:
        """What a condition calls it."""

    @property
    def activity(self) -> Activity:
        """Its table."""


AnyFlow = TypeVar("AnyFlow", bound=_HasName)


class Term(NamedTuple):
    """A quantity as somebody names it. The fields are those of `Clause`."""

    text: str
    statistic: str
    subject: str
    quantity: str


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
    is_percentage: bool = False  # whether the bound is written with %, and is not 0

    @property
    def is_upper(self) -> bool:
        """Whether it bounds its quantity from above."""
        return SIGNS[self.sign] in (operator.lt, operator.le)

    @property
    def is_share(self) -> bool:
        """Whether its quantity is a share of something."""
        return (self.quantity in QUANTITIES or self.is_percentage) and self.unit == "1"

    @property
    def limits_loss(self) -> bool:
        """Whether it bounds loss from above, or success from below."""
        return (self.quantity, self.is_upper) in (("loss", True), ("success", False))

    def holds(self, value: float) -> bool:
        """Whether a measured value keeps it."""
        return bool(SIGNS[self.sign](value, self.bound))

    def tell(self, value: float) -> str:
        """A measured value with its unit."""
        if not math.isfinite(value):
            return "infinite" if value > 0 else "none"
        if self.quantity == "throughput":
            return f"{human(value, '')}/s"
        return percent(value) if self.is_share else human(value, self.unit)


class Demand(NamedTuple):
    """What a condition asks of a trial."""

    latency: float  # [s] that it allows; 0 if it names none
    loss: float  # share that it allows; 0 if it names none
    # The smallest share of operations that decides a clause, as 0.001 of p99.9; 0: a single one.
    tail: float
    is_steady: bool  # no quantity adds up over a run, as energy and memory may
    samples: float  # how many operations a trial needs

    def fatal_growth(self, length: float) -> float:
        """How fast a queue has to grow to break the condition within some time [s/s].

        @param length [s]; 0: never
        """
        return (
            min(filter(None, (self.latency / length, self.loss)), default=math.inf)
            if length
            else math.inf
        )


def demand(clauses: Sequence[Clause]) -> Demand:
    """Of all clauses together."""
    latencies = [
        clause.bound for clause in clauses if clause.quantity == "latency" and clause.is_upper
    ]
    losses = [_tail(clause) for clause in clauses if clause.limits_loss]
    return Demand(
        min(latencies, default=0.0),
        min(filter(None, losses), default=0.0),
        min(map(_tail, clauses)),
        all(clause.quantity in QUANTITIES and clause.quantity != "memory" for clause in clauses),
        max(round(BEYOND / min(_tail(clause) or EXTREME_TAIL, WIDEST_TAIL)) for clause in clauses),
    )


def _tail(clause: Clause) -> float:
    if clause.quantity == BATTERY:  # its statistic is over nodes, not over operations
        return WIDEST_TAIL
    if clause.statistic in ("min", "max"):
        return 0.0
    share = (
        clause.bound
        if clause.quantity in ("loss", "success")
        else float(clause.statistic[1:]) / 100
        if PERCENTILE.fullmatch(clause.statistic)
        else WIDEST_TAIL
    )
    return min(share, 1 - share)


def parse(condition: str) -> list[Clause]:
    """Reads clauses that `and` joins. @throws ValueError that says what was expected"""
    if re.search(r"\bor\b|\|\|", condition, re.IGNORECASE):
        raise _mismatch("clauses joined by 'and'", condition)
    return [_parse_clause(text.strip()) for text in re.split(r"(?i)\band\b|&&?", condition)]


def _mismatch(expected: str, value: str | None, about: str = "", hint: str = "") -> Mismatch:
    return Mismatch(expected, value, about, hint, key="condition")


def _parse_clause(text: str) -> Clause:
    match = CLAUSE.fullmatch(text)
    if not match or not match[1].strip():
        raise _mismatch(f"a quantity, < or >, and a value, {EXAMPLE}", text)
    term = _parse_term(match[1])
    quantity = term.quantity if term else ""
    unit = QUANTITIES.get(quantity)
    bound = _parse_bound(match[3], unit)
    if bound is None or (
        unit
        and bound[0] != 0
        and (
            bound[1] != (unit if unit in ("s", "B", "d") else "")
            or (unit == "1" and bound[0] > 1)
            or (unit == "1/s" and "%" in match[3])
        )
    ):
        example = {
            "s": "250ms",
            "1": "1%",
            "1/s": "100",
            "B": "500MB",
            "d": "5 years or 90 days",
        }.get(unit or "", "3 or 250ms")
        raise _mismatch(f"a value such as {example}", match[3].strip(), match[1].strip())
    if match[2] in ("=", "==") and bound[0] != 0:
        raise _mismatch("< or >", match[2], match[1].strip(), "only 0 can be met exactly")
    if not term:
        raise _mismatch(f"a clause {EXAMPLE}", text)
    clause = Clause(
        *term, match[2], bound[0], unit or bound[1] or "1", "%" in match[3] and bound[0] != 0
    )
    if quantity == OF_EVENTS or COUNTS.match(f"{term.subject}.{quantity}"):
        _check_share(clause)
    return clause


def _parse_bound(text: str, base: str | None) -> tuple[float, str] | None:
    """Return the value of a clause and its base unit; a number per second has none.

    @param base that of the clause's quantity, if it is known
    """
    quantity = split_quantity(text.lower().replace("/ ", "/"))
    unit = quantity.unit if quantity else None
    if quantity and unit and base == unit.base == "1/s":
        return quantity.number, ""
    if base != "d":
        return parse_quantity(text)
    if not quantity or not unit or unit.base != "s" or unit.factor < SHORTEST_LIFE_UNIT:
        return None
    days = quantity.number * (unit.factor / DAY)
    return (days, "d") if 0 <= days < math.inf else None


def _check_share(clause: Clause) -> None:
    """Refuses a percentage of one of the simulator's quantities that is not a share."""
    if clause.is_percentage and clause.quantity.lower() not in (*QUANTITIES, *HIGH_SHARES):
        raise _mismatch(
            "a value without %, as this is not a share like 'loss' or 'success'",
            f"{100 * clause.bound:g}%",
            clause.text,
        )


def _parse_battery(text: str, match: re.Match[str]) -> Term | None:
    rest = re.sub(r"[()]", " ", text.replace(match[0], f" {match[1] or ''} ")).split()
    named = {
        word: LIFE_STATISTICS.get(word.lower(), word.lower())
        for word in rest
        if word.lower() in LIFE_STATISTICS or PERCENTILE.fullmatch(word.lower())
    }
    hosts = [word for word in rest if word not in named and word.lower() not in FILLERS]
    if len(named) > 1 or len(hosts) > 1:
        return None
    return Term(" ".join(text.split()), "".join(named.values()), "".join(hosts), BATTERY)


def _parse_term(text: str) -> Term | None:
    if match := OF_BATTERY.search(text):
        return _parse_battery(text, match)
    statistic, words = "", []
    for word in re.sub(r"[()]", " ", text).split():
        if word.lower() in STATISTICS or PERCENTILE.fullmatch(word.lower()):
            statistic = STATISTICS.get(word.lower(), word.lower())
        elif word.lower() not in FILLERS:
            words.append(word)
    if (
        len(words) > 1
        and words[-1].lower() in ("use", "utilisation", "utilization")
        and _known(words[-2])
    ):
        words.pop()
    if (
        len(words) > 1 and _known(words[0]) and not _known(words[-1]) and words[-1] != OF_EVENTS
    ):  # latency of create
        words.append(words.pop(0))
    if len(words) > 2 and any(
        _known(word) or word[0].isdigit() for word in words[:-1]
    ):  # else a label with spaces
        return None
    name = (
        f"{' '.join(words[:-1])}.{words[-1]}".removeprefix(".") if words else "latency"
    )  # p95 < 1s
    subject, _, quantity = name.rpartition(".")
    quantity = quantity if COUNTS.fullmatch(name) else _known(quantity) or quantity
    if (
        statistic not in ("", "mean")
        and quantity in QUANTITIES
        and quantity not in ("latency", "memory")
        and (statistic, quantity in USED) != ("max", True)
    ):
        return None
    return Term(" ".join(text.split()), statistic, subject, quantity)


def parse_term(text: str) -> Term:
    """Reads an entry of `answer`. @throws ValueError that says what was expected"""
    text = " ".join(text.split())
    if naming := NAMING.fullmatch(text):
        return Term(text, "", naming[2] or "", naming[1].lower())
    term = (
        _parse_term(text)
        if text and not CLAUSE.fullmatch(text) and not re.search(r"(?i),|\band\b", text)
        else None
    )
    if not term:
        raise Mismatch("one quantity, such as 'p95 latency', 'loss' or 'broker cpu'", text)
    return term


def check(scenario: Any) -> list[str]:
    """Return a line for each error that `find_errors` finds."""
    return [str(error) for error in find_errors(scenario)]


def find_errors(scenario: Any) -> list[_core.Diagnostic]:
    """Return what is wrong with the keys `answer` and `require`, as far as a scenario tells.

    @param scenario a `Scenario`, or the compiled one, or what is known of an invalid one
    """
    from .._core import PartialScenario

    core = getattr(scenario, "core", scenario)
    heading = read_heading(core.to_yaml())
    entries = [("answer", text) for text in heading.terms]
    if heading.requirement:
        entries.append(("require", heading.requirement))
    errors = []
    for key, text in entries:
        try:
            if key == "answer":
                _check_name(parse_term(text), core)
            for clause in parse(text) if key == "require" else ():
                _check_name(clause, core)
                if not isinstance(core, PartialScenario):  # which may lack rounds and batteries
                    if unknown := _unknown_flow(clause, core):
                        raise unknown
                if not core.has("devices"):  # programs may record shares of any name
                    _check_share(clause)
        except Mismatch as error:
            errors.append(_locate(error, core, key))
    return errors


def warnings_of(scenario: Any) -> list[_core.Diagnostic]:
    """Return a warning for each entry of a valid `answer` that the scenario cannot have, as when
    --set has replaced its rounds.

    Such a scenario runs, and its answer leaves the entry out.
    """
    core = getattr(scenario, "core", scenario)
    return [
        _locate(unknown, core, "answer")
        for text in read_heading(core.to_yaml()).terms
        if (unknown := _unknown_flow(parse_term(text), core))
    ]


def _locate(error: Mismatch, scenario: _core.Scenario, key: str) -> _core.Diagnostic:
    file, line = scenario.place(key)
    return replace(error, file=file, line=line, key=key).to_diagnostic()


def refuse_errors(scenario: Any) -> None:
    """Raises the errors that `find_errors` finds, as a ScenarioError."""
    if errors := find_errors(scenario):
        raise ScenarioError(*errors)


def _check_name(term: Term | Clause, scenario: _core.Scenario) -> None:
    """Refuses a misspelled name. Device programs may record quantities of any name."""
    if (
        scenario.has("devices")
        or term.quantity in (*QUANTITIES, STAGE, CAUSE, ATTACKS)
        or COUNTS.fullmatch(f"{term.subject}.{term.quantity}")
    ):
        return
    if term.quantity == OF_EVENTS and term.subject not in EVENTS:
        hint = "".join(
            f"did you mean '{event}'?"
            for event in difflib.get_close_matches(term.subject, list(EVENTS), 1)
        )
        raise Mismatch("the name of an event before 'events'", term.subject, hint=hint)
    for near in difflib.get_close_matches(term.quantity.lower(), list(QUANTITIES), 1, 0.8):
        raise Mismatch("a quantity", term.quantity, hint=f"did you mean '{near}'?")


def _unknown_flow(term: Term | Clause, scenario: _core.Scenario) -> Mismatch | None:
    """Return what is wrong if a scenario cannot have the flow or battery of a term."""
    if term.quantity == BATTERY:
        return missing_battery(term, scenario)
    renaming = r"^(devices(\.[^.]+)?|workload(\.(rounds|caliper))?)$|\.(label|operation)$"
    if term.quantity not in OF_FLOWS or not term.subject or _sweeps(scenario, renaming):
        return None
    outline = scenario.outline
    flow_names = [
        *(load.label for load in outline.rounds),
        *outline.device_groups,
        *(name for section, names in FLOWS.items() if scenario.has(section) for name in names),
    ]
    known = {
        name.lower()
        for name in (
            *flow_names,
            *OTHER_FLOWS,
            *(name for names in FLOWS.values() for name in names),
        )
    }
    if known & {term.subject.lower(), term.subject.lower().partition(".")[0]}:
        return None
    expected = listed(flow_names, "or") if flow_names else "a flow"
    return Mismatch(f"the {term.quantity} of {expected}", term.subject, term.text)


def _sweeps(scenario: _core.Scenario, pattern: str) -> bool:
    return any(re.search(pattern, axis.key) for axis in scenario.axes)


def missing_battery(term: Term | Clause, scenario: _core.Scenario) -> Mismatch | None:
    """Return what is wrong if a scenario has no battery that a term can be about."""
    if _sweeps(scenario, r"^hosts(\.[^.]+)?(\.battery|$)"):
        return None
    hosts = scenario.outline.battery_hosts
    if not hosts:
        expected = "a scenario with a battery, such as hosts.publisher.battery: 2400mAh"
        return Mismatch(expected, None, term.text)
    if term.subject and not any(is_host(name, term) for name in hosts):
        return Mismatch(f"the battery life of {listed(hosts, 'or')}", term.subject, term.text)
    return None


def is_host(name: str, term: Term | Clause) -> bool:
    """Whether a term is about the batteries of this entry of `hosts`."""
    return term.subject.lower() in ("", name.lower(), f"{name.lower()}s")


def batteries_of(clause: Clause, outcome: Outcome) -> pd.DataFrame:
    """The rows of battery.csv that a clause is about, without nodes that were down."""
    rows = outcome.tables.battery
    return rows[
        rows["host"].isin([name for name in rows["host"].unique() if is_host(name, clause)])
        & ~rows["is_down"]
    ]


def _battery_lives(clause: Clause, outcome: Outcome) -> list[float]:
    """The clause's statistic for each host. A battery that is never drained lasts for ever."""
    rows = batteries_of(clause, outcome)
    if rows.empty or rows["is_short"].any():
        raise ValueError(
            f"condition: {clause.text}: expected "
            + (
                "a node that has such a battery and stays up"
                if rows.empty
                else "a run that lasts at least two cycles of each node"
            )
        )
    lives = rows["life_d"].fillna(math.inf)
    return [
        _statistic(host_lives, clause.statistic or "min")
        for _, host_lives in lives.groupby(rows["host"])
    ]


def _known(word: str) -> str:
    word = SYNONYMS.get(word.lower(), word.lower())
    return word if word in QUANTITIES else ""


def measure(clause: Clause, outcome: Outcome, clauses: Sequence[Clause]) -> float:
    """The worst value of a clause's quantity in a run. @throws ValueError if the scenario has no
    such quantity
    """
    quantity, subject = clause.quantity, clause.subject.lower()
    flows = named(outcome.flows, subject) if subject else outcome.main
    values: list[float] = []
    if quantity in USED:
        values = [
            use.peak if clause.statistic == "max" else use.busy for use in used_by(clause, outcome)
        ]
    elif quantity == "latency":
        values = [
            _latency(
                flow,
                clause.statistic,
                not any(_limits_loss_of(other, flow, outcome) for other in clauses),
            )
            for flow in flows
        ]
        if clause.statistic == "max":  # the slowest may not be among the rows that were kept
            values = [
                max(value, outcome.slowest(flow)) if flow.share < 1 else value
                for value, flow in zip(values, flows)
            ]
    elif quantity in ("loss", "success"):
        has_traffic = subject == "publisher" or any(
            flow.name in ("telemetry", "publisher") for flow in flows
        )
        losses = [
            *outcome.losses(flows, subject),
            *(outcome.entry_losses.values() if has_traffic else ()),
        ]
        values = [loss if quantity == "loss" else 1 - loss for loss in losses]
    elif quantity == "throughput":
        values = [flow.throughput for flow in flows]
    elif quantity == BATTERY:
        values = _battery_lives(clause, outcome)
    elif quantity == OF_EVENTS and subject in EVENTS:
        values = [float(event_counts(outcome.tables.events, subject).sum())]
    if not values and (
        subject or quantity not in QUANTITIES or quantity == "memory"
    ):  # also reconnect.success
        values = _from_summary(clause, outcome)
    if not values:
        names = (
            [use.role for use in outcome.uses if use.kind in USED[quantity]]
            if quantity in USED
            else [flow.name for flow in outcome.flows]
            if quantity in QUANTITIES and quantity != "memory"
            else [*QUANTITIES, "a name from summary.csv"]
        )
        choices = ", ".join(dict.fromkeys(names))
        hint = f" ({choices})" if choices else ""
        given = clause.subject if quantity in QUANTITIES and clause.subject else clause.quantity
        raise ValueError(
            f"condition: {clause.text}: expected a quantity that this scenario has{hint}, "
            f"got '{given}'"
        )
    return max(values) if clause.is_upper else min(values)


def _limits_loss_of(clause: Clause, flow: Flow, outcome: Outcome) -> bool:
    """Whether a clause fails if this flow loses too much."""
    subject = clause.subject.lower()
    group = flow.activity.balance_group(flow.name).lower().removesuffix(".publish")
    return clause.limits_loss and (
        any(
            covered is flow
            for covered in (named(outcome.flows, subject) if subject else outcome.main)
        )
        or (group == subject if subject else group not in ("", "attacker"))
    )


def named(flows: Sequence[AnyFlow], subject: str) -> list[AnyFlow]:
    """The flows that a subject in lower case stands for: one by its name, or all of a table or kind
    of rows.
    """
    return [flow for flow in flows if subject == flow.name.lower()] or [
        flow
        for flow in flows
        if re.sub(r"\.(publish|message)$", "", subject)
        in (flow.name.lower(), flow.activity.name, flow.activity.nouns.removesuffix("s"))
    ]


def event_counts(events: pd.DataFrame, name: str) -> pd.Series[float]:
    """What each row of an event counts for: its field `count`, or else 1."""
    return events.loc[events["event"] == name, "count"].astype(float).fillna(1.0)


def used_by(clause: Clause, outcome: Outcome) -> list[Use]:
    """What a clause on the use of cores, links or disks is of, the fullest first."""
    return among(outcome.uses, clause)


def among(uses: Sequence[Use], term: Term | Clause) -> list[Use]:
    """Those of some uses that a term names."""
    subject = term.subject.lower()
    return [
        use
        for use in uses
        if use.kind in USED[term.quantity]
        and (not subject or subject in (use.role.lower(), f"{use.role.lower()}s", use.node.lower()))
    ]


def is_named(name: str, term: Term | Clause) -> bool:
    """Whether a term is the end of a name in the summary."""
    return f".{name}".lower().endswith(
        f".{term.subject}.{term.quantity}".replace("..", ".").lower()
    )


def _latency(flow: Flow, statistic: str, counts_lost: bool) -> float:
    """@param counts_lost whether what got no answer is endlessly late; else only what ended well
    counts
    """
    rows = flow.rows if counts_lost else flow.rows[flow.rows["good"]]
    times = rows["latency_s"].where(rows["answered"], math.inf)
    if times.empty:
        return math.inf
    if statistic in ("", "mean"):
        if rows["answered"].mean() < 1 - UNANSWERED:
            return math.inf
        times = times[rows["answered"]]
    # A message in flight will take at least as long as it has so far.
    return max(
        _statistic(times, statistic), _statistic(flow.ages.combine_first(times.dropna()), statistic)
    )


def _statistic(times: pd.Series[float], statistic: str) -> float:
    if statistic in ("", "mean"):
        return float(times.mean())
    share = {"min": 0.0, "max": 1.0}.get(statistic)
    return float(
        times.quantile(
            float(statistic[1:]) / 100 if share is None else share, interpolation="nearest"
        )
    )


def _from_summary(clause: Clause, outcome: Outcome) -> list[float]:
    rows = outcome.summary.loc[[is_named(name, clause) for name in outcome.summary.index]]
    if rows.empty:
        return []
    statistic = clause.statistic or ("max" if clause.quantity == "memory" else "mean")
    if statistic not in rows:
        raise ValueError(
            f"condition: {clause.text}: expected mean, min, p50, p95, p99 or max, got '{statistic}'"
        )
    is_fraction = rows["min"].min() >= 0 and rows["max"].max() <= 1
    if not (
        is_fraction
        and clause.quantity.lower() in map(str.lower, outcome.tables.recorded(texts=False))
    ):
        _check_share(clause)
    units = set(rows["unit"]) - {clause.unit}
    if clause.bound and units and (clause.unit != "1" or units & {"s", "B"}):
        raise ValueError(
            f"condition: {clause.text}: expected a value with a unit that fits '{units.pop()}'"
        )
    is_halted = (
        outcome.summary["max"].get(HALTED, 0) > 0
    )  # a pause that never ended exceeds every bound
    return [
        math.inf if name == PAUSE and is_halted else float(value)
        for name, value in rows[statistic].items()
    ]
