# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The conditions of `find` and `require`, such as `p95 latency < 1s and loss < 1%`, and the
quantities of `answer`.

They are checked before anything runs, so this module loads no large library.
"""

from __future__ import annotations

import contextlib
import difflib
import math
import operator
import re
from dataclasses import dataclass, replace
from functools import cache
from typing import TYPE_CHECKING, Any, Iterable, Iterator, NamedTuple, Sequence

from .._base import definitions
from .._base.definition import Definition
from .._base.definitions import (
    ATTACKS,
    BATTERY,
    CAPACITY,
    CAUSE,
    GENERAL,
    LATENCY,
    LOSS,
    MEMORY,
    OF_FLOWS,
    STAGE,
    STEADY,
    SUCCESS,
    SUCCESSFUL,
    THROUGHPUT,
    UTILIZATIONS,
    VARIANTS,
)
from .._base.described import EVENTS, TABLES
from .._base.heading import Heading, read_heading
from .._base.points import DAY, explain_notation, find_unit, short_names, split_quantity, yaml_value
from .._base.refusals import Mismatch
from .._base.scenario_error import ScenarioError
from .._base.text import amount, digits, human, listed, percent, scale_of
from . import loads, planned_nodes

if TYPE_CHECKING:
    from .. import _core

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
# As in `mean publisher battery life`, or as the summary names it. One word alone may be what a
# program records.
OF_BATTERY = re.compile(
    r"(?i)\bbattery[ -]life(?:time)?\b|\bbattery\.(\S+)\.(?:shortest-)?life(?!\S)"
)
# As in `min capacity of create`. The name of a load may have any words.
OF_LOAD = re.compile(rf"(?i)(?:the )?(?:(\S+) )?{CAPACITY} of (?:the )?(.+)")
LIFE_STATISTICS = {**STATISTICS, "shortest": "min", "longest": "max"}
SHORTEST_LIFE_UNIT = 3600  # [s]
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
    "cores": "cpu",
    "links": "link",
    "use": "cpu",
    "utilisation": "cpu",
    "utilization": "cpu",
}
BUSIEST_NODE = "the busiest node"
# Phrases that answers print, and the words that mean the same in a term.
PHRASES = {
    r" of delivered messages$| \(delivered messages only\)$": f" {SUCCESSFUL}",
    r"\bafter (the )?warm-?up\b|\bsteady-state\b": STEADY,
    rf"^peak (?=(\S+ )?({'|'.join([*UTILIZATIONS, MEMORY])})\b)": "max ",
    r"^the ": "",
    r"\bconfirmation latency\b(?! of )": "confirmation",
    rf"\b(of )?{BUSIEST_NODE}\b": "",
    rf"\b({'|'.join(UTILIZATIONS)}) (use|utili[sz]ation)\b": r"\1",
}
# What latency, loss and throughput can be of, in addition to the rounds and groups that a scenario
# names: by section, and less usual ones.
FLOWS = {
    "traffic": ("telemetry",),
    "authentication": ("authentication",),
    "authenticationLedger": ("steps",),
    "platform": ("request", "stream"),
    "fabric": ("transaction",),
    "keyVerification": tuple(definitions.OPERATION_LABELS),
}
OTHER_FLOWS = (
    *TABLES,
    *definitions.OPERATION_LABELS.values(),
    definitions.DEVICES_LABEL.removeprefix("the "),
    "traffic",
    "wifi",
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
CHOICE = re.compile(r"(?i)(lowest|highest) (.+?)(?: among (.+))?")
NAMING = re.compile(rf"(?i)(?:the )?(?:main )?({STAGE}|{CAUSE}|{ATTACKS})(?: of (.+))?")
STAGES_BY_LABEL = {
    label: stage for stage, label in definitions.STAGE_LABELS.items() if label != stage
}
_LABELS = "|".join(sorted(STAGES_BY_LABEL, key=len, reverse=True))
# A label, perhaps in quotes and followed by `of FLOW`, at the end of a term.
STAGE_LABEL = re.compile(rf"(?i)'?(?<![\w.-])({_LABELS})\b'?(?: of ([\w.-]+))?(?= *([<>=≤≥]|$))")
FILLERS = ("of", "the", "rate", "ratio", "usage")
EXAMPLE = "such as 'p95 latency < 1s and loss < 1%'"
BEYOND = (
    20  # operations beyond a percentile, or failed ones at the allowed share, that a trial needs
)
# The share of operations that a trial resolves at least, and in place of a single one, which only a
# full run can show.
WIDEST_TAIL, EXTREME_TAIL = 0.01, 0.001


# Large numbers as answers print them. This leaves out `1,500s` and `2,226 ms`, which are ambiguous.
THOUSANDS = re.compile(r"^[1-9]\d{0,2}(,\d{3})+(?=$|[./]| (?![mµun]s))")
EXAMPLES = {"s": "250ms", "1": "1%", "1/s": "100", "B": "500MB", "d": "5 years or 90 days"}


class Term(NamedTuple):
    """A quantity as somebody names it."""

    text: str
    statistic: str  # empty: none is named
    subject: str  # a flow, a role or a node, after any of VARIANTS; empty: all
    quantity: str  # of GENERAL, or the end of a name in the summary
    row: str = ""  # the text, if it has the form of a full name in the summary


class Bound(NamedTuple):
    """The right side of a clause."""

    number: float  # in the base unit
    unit: str  # that base unit, or % for a percentage; empty if it has none
    factor: float = 1.0  # of the unit in which it was written
    symbol: str = ""  # of that unit


@dataclass(frozen=True)
class Clause:
    """One comparison."""

    term: Term
    sign: str
    written: Bound
    unit: str  # of its quantity, as in the summary and as far as that is known before a run
    is_share: bool

    @property
    def text(self) -> str:
        """Its left side."""
        return self.term.text

    @property
    def statistic(self) -> str:
        """The statistic of its term."""
        return self.term.statistic

    @property
    def subject(self) -> str:
        """The subject of its term."""
        return self.term.subject

    @property
    def quantity(self) -> str:
        """The quantity of its term."""
        return self.term.quantity

    @property
    def bound(self) -> float:
        """Its right side, in the base unit."""
        return self.written.number

    @property
    def is_percentage(self) -> bool:
        """Whether the bound is written with %, and is not 0."""
        return self.written.unit == "%" and self.bound != 0

    @property
    def is_upper(self) -> bool:
        """Whether it bounds its quantity from above."""
        return SIGNS[self.sign] in (operator.lt, operator.le)

    @property
    def limits_loss(self) -> bool:
        """Whether it bounds loss from above, or success from below."""
        return (self.quantity, self.is_upper) in ((LOSS, True), (SUCCESS, False))

    def fits(self, unit: str) -> bool:
        """Whether the bound can be compared with values of a unit in the summary."""
        written = self.written.unit
        if self.bound == 0 or written == unit or (written, unit) in (("%", "1"), ("B", "B/s")):
            return True
        return not written and unit not in ("s", "B") and (unit != "d" or self.quantity != BATTERY)

    def holds(self, value: float) -> bool:
        """Whether a measured value keeps it."""
        return bool(SIGNS[self.sign](value, self.bound))

    def tell(self, value: float) -> str:
        """A measured value with its unit."""
        if not math.isfinite(value):
            return "infinite" if value > 0 else "none"
        if self.unit == "1/s":
            return f"{human(value, '')}/s"
        return percent(value) if self.is_share else human(value, self.unit)

    def write(self, value: float) -> str:
        """Return a value for a sentence, with as many digits as tell it from the bound."""
        if math.isinf(value):
            return "infinite"
        factor, name = scale_of(value, self.unit, self.is_share)
        if self.unit == "d" and self.written.symbol:
            factor, name = self.written.factor, self.written.symbol
            if name.removesuffix("s") in ("hour", "day", "week", "month", "year"):
                name = name.removesuffix("s") + ("" if value == factor else "s")
        name = "per second" if name == "1/s" else name
        if value == self.bound:
            return f"{value / factor:,.10g} {name}".strip()
        if not name and value.is_integer():
            return amount(value, self.unit)
        return f"{distinct_digits(value / factor, self.bound / factor)} {name}".strip()


def distinct_digits(value: float, other: float) -> str:
    """Return a number with three digits, or with as many as tell it from another."""
    for count in range(3, 12):
        if digits(value, 0.0, count) != digits(other, 0.0, count):
            return digits(value, 0.0, count)
    return digits(value)


class Demand(NamedTuple):
    """What a condition asks of a trial."""

    latency: float  # [s] that it allows; 0 if it names none
    loss: float  # share that it allows; 0 if it names none
    # The smallest share of operations that decides a clause, as 0.001 of p99.9; 0: a single one.
    tail: float
    is_steady: bool  # no quantity adds up over a run, as energy and memory may
    samples: float  # how many operations a trial needs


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
        all(clause.quantity in GENERAL and clause.quantity != MEMORY for clause in clauses),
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
    condition = _name_stages(condition)
    if re.search(r"\bor\b|\|\|", condition, re.IGNORECASE):
        raise _mismatch("clauses joined by 'and'", condition)
    return [_parse_clause(text.strip()) for text in re.split(r"(?i)\band\b|&&?", condition)]


def parse_requirement(requirement: str) -> list[Clause]:
    """Return the clauses of the key `require`; none if it is empty."""
    return parse(requirement) if requirement else []


def _name_stages(text: str) -> str:
    """Return a text with `create.validate` in place of `validate and commit of create`."""

    def name(match: re.Match[str]) -> str:
        stage = STAGES_BY_LABEL[match[1].lower()]
        return f"{match[2]}.{stage}" if match[2] else stage

    return STAGE_LABEL.sub(name, text)


def _mismatch(expected: str, value: str | None, about: str = "", hint: str = "") -> Mismatch:
    return Mismatch(expected, value, about, hint, key="condition")


def _parse_clause(text: str) -> Clause:
    match = CLAUSE.fullmatch(text)
    if not match or not match[1].strip():
        raise _mismatch(f"a quantity, < or >, and a value, {EXAMPLE}", text)
    left, sign, right = (part.strip() for part in match.groups())
    term = _parse_term(left)
    if not term:
        raise _mismatch(f"a clause {EXAMPLE}", text)
    declared = _declarations(term)
    units = list(dict.fromkeys(definition.unit for definition in declared))
    bound = _parse_bound(right, is_life="d" in units)
    wrong_value = _mismatch(
        f"a value such as {EXAMPLES.get(''.join(units[:1]), '3 or 250ms')}",
        right,
        left,
        explain_notation(right) if bound is None and units != ["1/s"] else "",
    )
    if bound is None:
        raise wrong_value
    unit = "1" if bound.unit == "%" else bound.unit or (units[0] if units else "1")
    if unit == "B" and units == ["B/s"]:
        unit = "B/s"
    is_share = bool(declared) and all(definition.is_share for definition in declared)
    clause = Clause(term, sign, bound, unit, is_share or (bound.unit == "%" and bound.number != 0))
    if term.quantity in GENERAL:  # a program may record any other name, in any unit
        is_too_great = is_share and not 0 <= bound.number <= 1
        if is_too_great or not any(map(clause.fits, units)):
            raise wrong_value
    elif clause.is_percentage and term.quantity == OF_EVENTS:
        raise not_a_share(clause)
    if sign in ("=", "==") and bound.number != 0:
        raise _mismatch("< or >", sign, left, "only 0 can be met exactly")
    return clause


def _declarations(term: Term) -> list[Definition]:
    """Return the declared quantities that a term may name."""
    name = f"{term.subject}.{term.quantity}".lstrip(".")
    if term.quantity == OF_EVENTS:
        return [definitions.EVENTS]
    if term.quantity == CAPACITY:
        return list(definitions.CAPACITIES.definitions)
    if term.quantity not in GENERAL:
        return [definition for _, definition in definitions.ending_with(name)]
    general = GENERAL[term.quantity]
    others = [
        definition
        for _, definition in definitions.declared()
        if definition.name.endswith(f".{term.quantity}") and definition.matches(name)
    ]
    return [definition for definition in others if definition.unit != general.unit] or [general]


def _abbreviate_rate(rate: re.Match[str]) -> str:
    """Return `/s` for `messages per second`. A unit stays, as in `KB per second`."""
    word = (rate[1] or "").strip()
    is_unit = word and (find_unit(word) or explain_notation(f"1{word}"))
    return f"{word}/s" if is_unit else "/s"


def _parse_bound(text: str, is_life: bool) -> Bound | None:
    """Read a value in any unit that the program prints. @param is_life whether days are its base"""
    text = THOUSANDS.sub(lambda number: number[0].replace(",", ""), text.strip("'\""))
    text = re.sub(r"(?i)( [a-z]+)? ?per second$|/ s$", _abbreviate_rate, text)
    is_byte_rate = text.endswith("B/s")
    quantity = split_quantity(text.removesuffix("/s") if is_byte_rate else text)
    if not quantity or not quantity.unit:
        return None
    base, factor = quantity.unit.base, quantity.unit.factor
    if is_byte_rate:
        base = "B/s"
    elif base == "bit/s":
        base, factor = "B/s", factor / 8
    elif base == "s" and is_life and factor >= SHORTEST_LIFE_UNIT:
        base, factor = "d", factor / DAY
    elif quantity.symbol == "%":
        base = "%"
    number = float(f"{quantity.number * factor:.15g}")  # 99.9% must be 0.999 exactly
    return Bound(number, base, factor, quantity.symbol) if math.isfinite(number) else None


def not_a_share(clause: Clause) -> Mismatch:
    """Return the error for a percentage of a quantity that is not a share."""
    expected = "a value without %, as this is not a share like 'loss' or 'success'"
    return Mismatch(expected, f"{100 * clause.bound:g}%", clause.text)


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
    row = match[0] if match[1] else ""
    return Term(" ".join(text.split()), "".join(named.values()), "".join(hosts), BATTERY, row)


def _parse_term(text: str) -> Term | None:
    if match := OF_BATTERY.search(text):
        return _parse_battery(text, match)
    text = plain = " ".join(text.split())
    if match := OF_LOAD.fullmatch(text):
        word = (match[1] or "").lower()
        if not word or word in STATISTICS or PERCENTILE.fullmatch(word):
            return Term(text, STATISTICS.get(word, word), match[2], CAPACITY)
    for phrase, meant in PHRASES.items():
        plain = re.sub(phrase, meant, plain, flags=re.IGNORECASE)
    statistic, words = "", []
    for word in re.sub(r"[()]", " ", plain).split():
        if word.lower() in STATISTICS or PERCENTILE.fullmatch(word.lower()):
            statistic = STATISTICS.get(word.lower(), word.lower())
        else:
            words.append(word)
    row = _name_of_label(" ".join(words))
    if row:
        subject, _, quantity = row.rpartition(".")
        return Term(text, statistic, subject, quantity, row)
    variants = [word for word in words if word.lower() in VARIANTS]
    words = [word for word in words if word.lower() not in FILLERS and word not in variants]
    if len(words) > 2 and words[-2].lower() == "to" and _known(words[-3]):
        words.append(words.pop(-3))  # telemetry loss to subscriber1
    if len(words) > 1 and _known(words[0]) and not _known(words[-1]) and words[-1] != OF_EVENTS:
        words.append(words.pop(0))  # latency of create
    if len(words) > 2 and any(_known(word) or word[0].isdigit() for word in words[:-1]):
        return None  # else it has a label with spaces
    if len(words) == 1 and "." in words[0] and not variants:
        row = words[0]
    # Without a word, as in p95 < 1s, it is the latency.
    name = f"{' '.join(words[:-1])}.{words[-1]}".removeprefix(".") if words else LATENCY
    subject, _, quantity = name.rpartition(".")
    is_count = any(
        definition.is_named(name.lower()) and not definition.is_share
        for _, definition in definitions.declared()
    )
    if not is_count or quantity.lower() in GENERAL:  # failover.lost is no loss
        quantity = _known(quantity) or quantity
    if quantity.lower() == CAPACITY:
        quantity = CAPACITY
    has_statistics = quantity not in GENERAL or quantity in (LATENCY, MEMORY) or row
    is_peak = statistic == "max" and quantity in UTILIZATIONS
    if statistic not in ("", "mean") and not has_statistics and not is_peak:
        return None
    return Term(text, statistic, " ".join([*variants, subject]).strip(), quantity, row)


@cache
def _name_of_label(label: str) -> str:
    """Return the name of the quantity that sentences call by a label; empty if there is none."""
    if match := re.fullmatch(r"number of '(\S+)' events", label):
        return f"{match[1]}.{OF_EVENTS}"
    for event, words in definitions.EVENT_LABELS.items():
        if label.lower() == f"number of {words}":
            return f"{event}.{OF_EVENTS}"
    names = (definition.name_of(label) for _, definition in definitions.declared())
    return next((name for name in names if name and " " not in name), "")


def _known(word: str) -> str:
    word = SYNONYMS.get(word.lower(), word.lower())
    return word if word in GENERAL else ""


def split_variants(subject: str, quantity: str) -> tuple[str, set[str]]:
    """Return a subject in lower case without the words of VARIANTS in front, and those words."""
    words = subject.split()
    variants = set()
    while words and words[0] in VARIANTS and (quantity == LATENCY or words[0] == STEADY):
        variants.add(words.pop(0))
    return " ".join(words), variants


def split_subscribers(subject: str) -> tuple[str, str]:
    """Return both sides of a subject such as `telemetry to subscriber1`. Either may be empty."""
    match = re.fullmatch(r"(?:(.*) )?to (\S+)", subject)
    return (match[1] or "", match[2]) if match else (subject, "")


def parse_term(text: str) -> Term:
    """Reads an entry of `answer`. @throws ValueError that says what was expected"""
    text = _name_stages(" ".join(text.split()))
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


@dataclass(frozen=True)
class Choice:
    """What the key `best` asks for."""

    is_lowest: bool
    term: Term
    names: tuple[str, ...]  # of the keys to choose among, as written; empty: all swept keys

    def covers(self, key: str, swept: Sequence[str]) -> bool:
        """Return whether one of the swept keys is to be chosen."""
        return not self.names or any(_is_name_of(name, key, swept) for name in self.names)

    def find_unswept(self, swept: Sequence[str]) -> Mismatch | None:
        """Return what is wrong if it names a key that a sweep does not have."""
        for name in self.names if swept else ():
            if not any(_is_name_of(name, key, swept) for key in swept):
                return Mismatch(f"a swept key ({', '.join(swept)})", name)
        return None


def _is_name_of(name: str, key: str, swept: Sequence[str]) -> bool:
    return f".{key}".endswith(f".{name}") or name == short_names(swept)[key]


def parse_choice(text: str) -> Choice:
    """Reads the key `best`. @throws ValueError that says what was expected"""
    found = CHOICE.fullmatch(text)
    if not found:
        raise Mismatch("'lowest' or 'highest' and a quantity, such as 'lowest p95 latency'", text)
    direction, quantity, keys = found.groups("")
    term = parse_term(quantity)
    if term.quantity in (STAGE, CAUSE):
        raise Mismatch("a quantity that is a number, such as 'p95 latency'", quantity)
    names = re.split(r" ?, ?(?:and )?| and ", keys)
    return Choice(direction.lower() == "lowest", term, tuple(filter(None, names)))


def list_asked(heading: Heading) -> Iterator[tuple[str, Term]]:
    """Yield the terms of `answer`, `require` and `best`, each after its key.

    What cannot be parsed is an error, and is left out.
    """
    for text in heading.terms:
        with contextlib.suppress(Mismatch):
            yield "answer", parse_term(text)
    with contextlib.suppress(Mismatch):
        yield from (("require", clause.term) for clause in parse_requirement(heading.requirement))
    with contextlib.suppress(Mismatch):
        yield "best", parse_choice(heading.choice).term


def needs_trials(term: Term, scenario: _core.Scenario) -> bool:
    """Return whether a term is a capacity that no program of a scenario can have recorded."""
    return term.quantity == CAPACITY and not loads.may_be_recorded(term.subject, scenario)


def asks_for_trials(scenario: _core.Scenario) -> bool:
    """Return whether any term of a scenario's `answer`, `require` or `best` needs trials."""
    asked = list_asked(read_heading(scenario.to_yaml()))
    return any(needs_trials(term, scenario) for _, term in asked)


def refuse_trials(terms: Iterable[Term], scenario: _core.Scenario, key: str, hint: str) -> None:
    """Raise ValueError if a command that makes no capacity trials is asked for a capacity.

    @param key the key or option that has the terms @param hint what to do instead
    """
    for term in terms:
        if needs_trials(term, scenario):
            raise Mismatch("a quantity that needs no further runs", term.text, hint=hint, key=key)


def check(scenario: Any) -> list[str]:
    """Return a line for each error that `find_errors` finds."""
    return [str(error) for error in find_errors(scenario)]


def find_errors(scenario: Any) -> list[_core.Diagnostic]:
    """Return what is wrong with the keys `answer`, `require` and `best`, as far as is known.

    @param scenario a `Scenario`, or the compiled one, or what is known of an invalid one
    """
    from .._core import PartialScenario

    core = getattr(scenario, "core", scenario)
    heading = read_heading(core.to_yaml())
    entries = [("answer", text) for text in heading.terms]
    if heading.requirement:
        entries.append(("require", heading.requirement))
    if heading.choice:
        entries.append(("best", heading.choice))
    errors = []
    for key, text in entries:
        try:
            if key == "answer":
                _check_name(parse_term(text), core)
            if key == "best":
                _check_choice(parse_choice(text), heading.swept, core)
            for clause in parse(text) if key == "require" else ():
                _check_clause(clause, core)
                # A partial scenario may lack rounds and batteries.
                if not isinstance(core, PartialScenario):
                    if unknown := not_applicable(clause.term, core):
                        raise unknown
        except Mismatch as error:
            errors.append(_locate(error, core, key))
    if not 0 <= heading.precision < 1:
        mismatch = Mismatch("a share below 100%, such as 5%", f"{heading.precision:g}")
        errors.append(_locate(mismatch, core, "precision"))
    return errors


def refuse_term(text: str, scenario: Any, source: str) -> None:
    """Raise ValueError unless a text names a quantity that a scenario can have.

    @param source where the text is from, such as an option
    """
    core = getattr(scenario, "core", scenario)
    try:
        term = parse_term(text)
        _check_name(term, core)
        if unknown := not_applicable(term, core):
            raise unknown
    except Mismatch as error:
        raise ValueError(f"{source}: {error}") from None


def warnings_of(scenario: Any) -> list[_core.Diagnostic]:
    """Return the warnings about the swept keys that `best` names, and the bounds of `require`."""
    core = getattr(scenario, "core", scenario)
    heading = read_heading(core.to_yaml())
    found = []
    if heading.choice:
        swept = [key for key in heading.swept if key != "repetitions"]
        if unswept := parse_choice(heading.choice).find_unswept(swept):
            found.append(_locate(unswept, core, "best"))
    for clause in parse(heading.requirement) if heading.requirement else ():
        if lacking := without_percent(clause):
            found.append(_locate(lacking, core, "require"))
    return found


def without_percent(clause: Clause) -> Mismatch | None:
    """Return a warning about a clause such as `loss < 1`, which is met unless all is lost."""
    is_whole = clause.written == Bound(1.0, "") and clause.is_upper
    if not is_whole or clause.quantity not in GENERAL or not clause.is_share:
        return None
    return Mismatch("a share with %", "1", clause.text, "it is read as 100%; write 1% or 100%")


def _locate(error: Mismatch, scenario: _core.Scenario, key: str) -> _core.Diagnostic:
    file, line = scenario.place(key)
    return replace(error, file=file, line=line, key=key).to_diagnostic()


def refuse_errors(scenario: Any) -> None:
    """Raises the errors that `find_errors` finds, as a ScenarioError."""
    if errors := find_errors(scenario):
        raise ScenarioError(*errors)


def _check_name(term: Term, scenario: _core.Scenario) -> None:
    """Refuses a misspelled name. Device programs may record quantities of any name."""
    if scenario.has("devices") or term.quantity in (*GENERAL, *definitions.NAMING):
        return
    if term.quantity == OF_EVENTS and term.subject not in EVENTS:
        raise Mismatch(
            "the name of an event before 'events'", term.subject, hint=_hint(term.subject, EVENTS)
        )
    if not _declarations(term) and (hint := _hint(term.quantity, [*GENERAL, CAPACITY], 0.8)):
        raise Mismatch("a quantity", term.quantity, hint=hint)


def _check_choice(choice: Choice, swept: Sequence[str], scenario: _core.Scenario) -> None:
    """Refuses a misspelled name. A key that --set took out of the sweep gets only a warning."""
    _check_name(choice.term, scenario)
    known = set(_list_keys(yaml_value(scenario.to_yaml())))
    names = tuple(name for name in choice.names if name.rpartition(".")[2] not in known)
    keys = [key for key in swept if key != "repetitions"]
    if unswept := replace(choice, names=names).find_unswept(keys):
        raise unswept


def _list_keys(value: object) -> Iterator[str]:
    """Yield the last step of each key of a scenario."""
    if isinstance(value, dict):
        yield from map(str, value)
        value = list(value.values())
    for item in value if isinstance(value, list) else ():
        yield from _list_keys(item)


def _hint(word: str, known: Iterable[str], likeness: float = 0.6) -> str:
    near = difflib.get_close_matches(word.lower(), list(known), 1, likeness)
    return f"did you mean '{near[0]}'?" if near else ""


def _check_clause(clause: Clause, scenario: _core.Scenario) -> None:
    """Refuses a clause whose name is misspelled, or whose bound has the wrong unit."""
    _check_name(clause.term, scenario)
    declared = _declarations(clause.term)
    if not declared or (scenario.has("devices") and not _has_fixed_name(clause.term, declared)):
        return
    if clause.is_percentage and not any(definition.is_share for definition in declared):
        raise not_a_share(clause)
    if not any(clause.fits(definition.unit) for definition in declared):
        written = f"{clause.bound / clause.written.factor:g}{clause.written.symbol}"
        raise Mismatch(f"a value with a unit that fits '{declared[0].unit}'", written, clause.text)


def _has_fixed_name(term: Term, declared: Sequence[Definition]) -> bool:
    """Return whether a term begins with a word of the program's own, such as `balance`."""
    first = term.subject.lower().partition(".")[0]
    return any(definition.name.startswith((f"{first}.", f"{first}[")) for definition in declared)


def not_applicable(term: Term, scenario: _core.Scenario) -> Mismatch | None:
    """Return what is wrong if a scenario cannot have the quantity, flow or battery of a term."""
    if term.quantity == BATTERY:
        return missing_battery(term, scenario)
    if term.quantity == CAPACITY:
        if loads.may_be_recorded(term.subject, scenario):
            return None
        return loads.find_lack(term.subject, term.text, scenario)
    if term.quantity in OF_FLOWS:
        unknown = _unknown_flow(term, scenario)
        return unknown if unknown and not is_of_balance(term, scenario) else None
    if term.quantity in (*GENERAL, *definitions.NAMING, OF_EVENTS) or scenario.has("devices"):
        return None
    name = f"{term.subject}.{term.quantity}".lstrip(".")
    families = [family for family, _ in definitions.ending_with(name)]
    if not families:
        names = [name for _, definition in definitions.declared() for name in definition.names]
        hint = _hint(name, names) or "'iot-ledger explain summary.csv' lists them"
        return Mismatch("a quantity", name, hint=hint)
    sections = [section for family in families for section in family.sections or ["network"]]
    if any(map(scenario.has, sections)) or _sweeps(scenario, rf"^({'|'.join(sections)})\b"):
        return None
    expected = f"a scenario with the section {listed(list(dict.fromkeys(sections)), 'or')}"
    return Mismatch(expected, None, term.text)


def is_of_balance(term: Term, scenario: _core.Scenario) -> bool:
    """Return whether a term is the loss or success of an MQTT client, as the balance has them."""
    points = planned_nodes.list_points(scenario) if term.quantity in (LOSS, SUCCESS) else ()
    with contextlib.suppress(ScenarioError):  # an invalid point has its own error
        return any(planned_nodes.is_mqtt_client(term.subject, point) for point in points)
    return False


def _unknown_flow(term: Term, scenario: _core.Scenario) -> Mismatch | None:
    """Return what is wrong if a scenario cannot have the flow of a term."""
    renaming = (
        r"^(devices(\.[^.]+)?|workload(\.(rounds(\[[^]]*\])?|caliper))?)$|\.(label|operation)$"
    )
    subject = split_variants(term.subject.lower(), term.quantity)[0]
    if not subject or _sweeps(scenario, renaming):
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
    of_round = re.sub("-(prepare|cleanup)$", "", subject)  # the phases around a round
    if known & {term.subject.lower(), subject, subject.partition(".")[0], of_round}:
        return None
    if outline.device_groups and re.fullmatch(r"[\w-]+", subject):
        return None  # only a run tells the names of the programs' operations
    senders, subscribers = split_subscribers(subject)
    if not subscribers:
        senders, subscribers = "", subject
    roles = "|".join(map(re.escape, ["subscriber", "gateway", *outline.device_groups]))
    pattern = rf"(?i)({roles})(\d+(\..+)?)?|traffic\.subscribers\[\d+\]|\$share/.+"
    # A real program chooses its own name.
    may_subscribe = scenario.has("serve") or re.fullmatch(pattern, subscribers)
    if may_subscribe and senders.partition(".")[0] in {"", *known}:
        return None
    if scenario.has("wifi") and term.quantity == THROUGHPUT:  # of a cell
        return None
    expected = listed(flow_names, "or") if flow_names else "a flow"
    return Mismatch(f"the {term.quantity} of {expected}", term.subject, term.text)


def _sweeps(scenario: _core.Scenario, pattern: str) -> bool:
    return any(re.search(pattern, axis.key) for axis in scenario.axes)


def missing_battery(term: Term, scenario: _core.Scenario) -> Mismatch | None:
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


def is_host(name: str, term: Term) -> bool:
    """Whether a term is about the batteries of this entry of `hosts`."""
    return term.subject.lower() in ("", name.lower(), f"{name.lower()}s")
