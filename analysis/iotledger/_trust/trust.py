# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How far to trust a result, in a few sentences for the terminal and as a table for the report."""

from __future__ import annotations

import weakref
from dataclasses import asdict, dataclass, field
from typing import TYPE_CHECKING, Any, Mapping, Sequence

from .._base.text import listed, noun, shortened, wrapped
from .._figures.report_page import Table
from . import costs, ranges
from .costs import Use
from .ranges import Departure

if TYPE_CHECKING:
    from .._subjects.tables import Tables

SHORT, LONG = 2, 3  # lines of the terminal
NOTABLE = ranges.ABOVE  # a caveat of less weight is only in the table
MOST_NAMED = 3  # departures or estimates in a sentence
MOST_SETUP, MOST_COMPARED = 70, 40  # letters of a profile's own texts in a sentence
MORE = "The report has more."
HEADING = "How far to trust this result"

_made: weakref.WeakKeyDictionary[Tables, Trust] = weakref.WeakKeyDictionary()


@dataclass(frozen=True)
class Cost:
    """A profile or a built-in cost model that a result uses, and what is known of its accuracy."""

    title: str
    """Such as `the host profile esp32`."""
    profile: str | None
    """The profile as the stored scenario names it. None for a built-in model."""
    roles: Sequence[str]
    """The roles of the nodes that use a host or link profile."""
    points: Sequence[int]
    """The sweep points that use it."""
    basis: str
    """What it was `measured on` or `estimated from`. Empty if that is not known."""
    error: Mapping[str, Any] | None
    """The profile's entry `measured.error`, in which 0.07 means 7 %. None if no error is known."""
    outside: Sequence[str]
    """Where the scenario leaves the measured range, the most important first."""
    estimated: Sequence[str]
    """The operations and power figures in use that a host profile has only estimates for."""
    partly_estimated: Sequence[str]
    """The operations in use whose fixed part is an estimate."""
    note: str
    """Further sentences of the profile, or why nothing is known."""
    source: str
    """The page or command that gives the error."""


@dataclass(frozen=True)
class Trust:
    """How far to trust a result. `str(trust)` is the entry `trust:` of the terminal, and `costs`
    has everything.

    trust = il.run("fabric-quickstart").answer.trust
    print(trust, [cost.outside for cost in trust.costs])
    """

    text: str = ""
    """The most important caveats, in at most three lines. Empty if the result does not say which
    costs it used."""
    costs: Sequence[Cost] = field(default=(), repr=False)
    """Each profile and built-in cost model in use, that with the most important caveat first."""
    brief: str = field(default="", repr=False)
    """The same as `text` in at most two lines, for a full screen."""
    table: Table | None = field(default=None, repr=False)
    """The costs as text: `head` and `rows`."""

    def to_dict(self) -> dict[str, Any]:
        """What `--json` prints as the field `trust`."""
        return {"text": self.text, "costs": [asdict(cost) for cost in self.costs]}

    def __str__(self) -> str:
        return self.text


@dataclass
class _Row:
    """The uses of one cost at all points."""

    uses: list[tuple[int, Use]]
    points: int  # of the result

    @property
    def first(self) -> Use:
        return self.uses[0][1]

    @property
    def weight(self) -> float:
        return max(use.weight for _, use in self.uses)

    @property
    def departures(self) -> list[Departure]:
        """For each property the one that is farthest out, and at how many points there is one."""
        by_key: dict[str, list[tuple[int, Departure]]] = {}
        for point, use in self.uses:
            for departure in use.departures:
                by_key.setdefault(departure.key, []).append((point, departure))
        found = []
        for at_points in by_key.values():
            farthest = max(
                (departure for _, departure in at_points), key=lambda departure: departure.weight
            )
            where = ""
            if (
                len({departure.text for _, departure in at_points}) > 1
                or len({point for point, _ in at_points}) < self.points
            ):
                where = f"; {_of(len({point for point, _ in at_points}), self.points)} outside)"
            found.append(farthest._replace(text=farthest.text[:-1] + where) if where else farthest)
        return sorted(found, key=lambda departure: -departure.weight)

    def cost(self) -> Cost:
        facts = self.first.facts or {}
        measured = facts.get("measured", {})
        setup = measured.get("setup") or facts.get("machine")
        note = (
            measured.get("note", "")
            if measured
            else (
                "The profile has changed or is gone since this run."
                if self.first.facts is None
                else f"{facts['problem']}."
                if "problem" in facts
                else ""
                if setup
                else "The profile has no key 'measured' (see doc/trust.rst)."
            )
        )
        return Cost(
            self.first.title,
            self.first.profile or None,
            list(dict.fromkeys(role for _, use in self.uses for role in use.roles)),
            sorted({point for point, _ in self.uses}),
            f"{'estimated from' if measured.get('estimated') else 'measured on'} {setup}"
            if setup
            else "",
            measured.get("error"),
            [departure.text for departure in self.departures],
            sorted(
                {
                    name for _, use in self.uses for name in use.estimated
                },  # cryptography takes longest
                key=lambda name: (name.startswith("socket"), name.endswith("power"), name),
            ),
            sorted({name for _, use in self.uses for name in use.partly_estimated}),
            note,
            measured.get("source", ""),
        )


def of(tables: Tables) -> Trust:
    """How far to trust the result in some tables."""
    if tables not in _made:
        found: dict[tuple[str, str, bool], _Row] = {}
        for point, use in costs.by_point(tables):
            found.setdefault(
                (use.title, use.profile, use.facts is None), _Row([], len(tables.points))
            ).uses.append((point, use))
        rows = [(row, row.cost()) for row in sorted(found.values(), key=lambda row: -row.weight)]
        _made[tables] = (
            Trust(
                _text(rows, LONG),
                [cost for _, cost in rows],
                _text(rows, SHORT),
                _table(rows, len(tables.points)),
            )
            if rows
            else Trust()
        )
    return _made[tables]


def _of(count: int, points: int) -> str:
    return f"{count} of {points} points {'is' if count == 1 else 'are'}"


def _text(rows: Sequence[tuple[_Row, Cost]], lines: int) -> str:
    """The sentences of the first cost, and of as many further ones with a notable caveat as there
    is room for.
    """
    notable = [(row, cost) for row, cost in rows if row.weight >= NOTABLE] or rows[:1]
    said: list[str] = []
    for place, (row, cost) in enumerate(notable):
        versions = _sentences(row, cost)
        versions += (
            [] if said else [shortened(versions[-1], most) for most in (140, 100, 60)]
        )  # of a user's long names
        after = [MORE] if place + 1 < len(notable) else []
        if (
            not after
            and cost.error
            and row.departures
            and all(departure.weight < NOTABLE for departure in row.departures)
        ):
            versions = [
                f"{version} The report lists minor differences." for version in versions
            ] + versions
        fitting = next(
            (
                version
                for version in versions
                if len(wrapped(" ".join([*said, version, *after]))) <= lines
            ),
            None,
        )
        if not fitting:
            return " ".join([*said, MORE])
        said.append(fitting)
    return " ".join(said)


def _sentences(row: _Row, cost: Cost) -> list[str]:
    """What there is to say of a cost, in ever shorter versions."""
    title = _capital(cost.title)
    outside = [departure.text for departure in row.departures if departure.weight >= NOTABLE]
    error = cost.error or {}
    if "ratios" in error:
        compared = shortened(error.get("of", "values"), MOST_COMPARED)
        briefly = f"gave {_ratios(error)} times the measured {compared}"
    elif error:
        briefly = f"had {_main_error(error)}"
    else:
        briefly = ""
    if cost.basis:
        ending = (
            f"; it {briefly}"
            if "ratios" in error
            else f", with {_main_error(error)}"
            if error
            else "; it is not validated"
            if "measured" in (row.first.facts or ())
            else "; its accuracy is not known"
        )
        known = f"was {shortened(cost.basis, len('estimated from ') + MOST_SETUP)}{ending}."
    elif row.first.facts is None:
        known = "has changed or is gone since this run, so its accuracy is not known."
    else:
        known = "does not say what it was measured on, so its accuracy is not known."
    if not outside and not cost.estimated:
        return [f"{title} {known}", f"{title} {briefly or 'is of unknown accuracy'}."]
    lead = f"{title} is extrapolated to" if outside else f"{title} has only estimates for"
    leads = [
        f"{lead} {_some(outside or cost.estimated, most)}." for most in range(MOST_NAMED, 0, -1)
    ]
    where = "In the measured range, it" if outside else "It"
    versions = [f"{opening} It {known}" for opening in leads]
    if error:
        versions.append(f"{leads[-1]} {where} {briefly}.")
    return [*versions, leads[-1]]


def _some(names: Sequence[str], most: int) -> str:
    """The first few, and whether there are more."""
    more = ", among others" if len(names) > most else ""
    return listed(names[:most]) + more


def _main_error(error: Mapping[str, Any]) -> str:
    for key, phrase in (
        ("median", "a median error of {}"),
        ("mean", "a mean error of {}"),
        ("largest", "errors of up to {}"),
        ("within15", "{} of the values within 15 %"),
    ):
        if key in error:
            largest = (
                f" (largest: {_percent(error['largest'])})"
                if key == "median" and "largest" in error
                else ""
            )
            fitted = " in the fit" if error.get("fitted") else ""
            return phrase.format(_percent(error[key])) + largest + fitted
    raise AssertionError("`accuracy.read` asks for one of them")


def _ratios(error: Mapping[str, Any]) -> str:
    return " to ".join(dict.fromkeys(f"{ratio:.3g}" for ratio in error["ratios"]))


def _percent(share: float) -> str:
    return f"{100 * share:.2g} %" if share < 0.01 else f"{100 * share:,.0f} %"


def _capital(text: str) -> str:
    return f"{text[:1].upper()}{text[1:]}"


def _table(rows: Sequence[tuple[_Row, Cost]], points: int) -> Table:
    cells = []
    for row, cost in rows:
        where = [
            listed(cost.roles),
            f"at {len(cost.points)} of {points} points" if len(cost.points) < points else "",
        ]
        users = ", ".join(filter(None, where))
        measured = (row.first.facts or {}).get("measured", {})
        error = (
            _tell_error(cost.error)
            if cost.error
            else "Not validated."
            if measured
            else "Not known."
        )
        here = []
        if cost.outside:
            here.append(f"Extrapolated to {listed(cost.outside)}.")
        elif "range" in measured:
            here.append("Within the measured range.")
        if cost.estimated:
            here.append(f"Estimates: {', '.join(cost.estimated)}.")
        if cost.partly_estimated:
            here.append(f"Partly estimates: {', '.join(cost.partly_estimated)}.")
        title = _capital(cost.title.removeprefix("the "))
        cells.append(
            [
                f"{title} ({users})" if users else title,
                f"{_capital(cost.basis)}. {cost.note}".strip() if cost.basis else cost.note,
                f"{error} See {cost.source}." if cost.source else error,
                " ".join(here),
            ]
        )
    return Table(["costs", "basis", "error found there", "in this scenario"], cells, 4, HEADING)


def _tell_error(error: Mapping[str, Any]) -> str:
    """All figures of an entry `error`."""
    figures = [
        f"simulated values were {_ratios(error)} times the measured ones"
        if "ratios" in error
        else "",
        *(
            phrase.format(_percent(error[key]))
            for key, phrase in (
                ("median", "median error {}"),
                ("mean", "mean error {}"),
                ("within15", "{} within 15 %"),
                ("largest", "largest error {}"),
            )
            if key in error
        ),
    ]
    about = [
        f"{error['values']:,} {noun(error['values'], 'values')}" if "values" in error else "",
        "used in the fit" if error.get("fitted") else "",
    ]
    scope = ", ".join(filter(None, about))
    subject = _capital(error.get("of", "values"))
    if scope:
        subject += f" ({scope})"
    return f"{subject}: {', '.join(filter(None, figures))}."
