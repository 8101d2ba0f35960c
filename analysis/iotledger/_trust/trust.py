# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How far to trust a result, in a few sentences for the terminal and as a table for the report."""

from __future__ import annotations

import weakref
from dataclasses import asdict, dataclass, field
from pathlib import PurePath
from typing import TYPE_CHECKING, Any, Iterator, Mapping, Sequence

from .._base.text import listed
from .._figures.report_page import Table
from . import costs, remarks, windows
from .costs import Use
from .ranges import Departure
from .remarks import NOTABLE, Cost, Remark, capital, percent, ratios_of, scope_of
from .shares import REAL, Focus, Shares

if TYPE_CHECKING:
    from .._subjects.tables import Tables

HEADING = "How far to trust this result"

_made: weakref.WeakKeyDictionary[Tables, list[tuple[_Row, Cost]]] = weakref.WeakKeyDictionary()


@dataclass(frozen=True)
class Trust:
    """How far to trust a result. `str(trust)` is the entry `trust:` of the terminal, and `costs`
    has everything.

    trust = il.run("fabric-quickstart").answer.trust
    print(trust, [cost.outside for cost in trust.costs])
    """

    text: str = ""
    """The assumptions that make up a real share of the main figure and the verdict, in at most
    two lines. Empty if there are none."""
    costs: Sequence[Cost] = field(default=(), repr=False)
    """Each profile and built-in cost model in use, that with the most important caveat first."""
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
            dict(sorted(entry for _, use in self.uses for entry in use.unknown.items())),
            sorted({name for _, use in self.uses for name in use.missing}),
            sorted({name for _, use in self.uses for name in use.from_user}),
        )


def of(tables: Tables, foci: Sequence[Focus] = ()) -> Trust:
    """How far to trust the result in some tables.

    @param foci the figures that the text is about, those of a verdict first; without any, the text
        names only unknown costs
    """
    if tables not in _made:
        _made[tables] = _rows(tables)
    rows = _made[tables]
    if not rows:
        return Trust()
    found = {cost.title: remarks.of_unknown(cost) for _, cost in rows if cost.unknown}
    points: set[int] = set()  # whose brokers bear on a figure
    for focus in foci:
        shares = Shares(tables, focus)
        if shares.passes_broker:
            points.update([focus.point] if focus.is_measured else tables.runs)
        for title, remark in _remarks(tables, rows, shares):
            if title not in found or remark.rank > found[title].rank:
                found[title] = remark
    lost = tables.events[tables.events["event"] == "subscriptions-lost"]
    if keys := sorted(set(lost.loc[lost["point"].isin(points), "cause"])):
        found["subscriptions"] = remarks.of_lost_subscriptions(keys)
    reached = windows.find(tables, sorted(points))
    text = remarks.write([*found.values(), *remarks.of_windows(reached)])
    return Trust(text, [cost for _, cost in rows], _table(rows, len(tables.points)))


def _rows(tables: Tables) -> list[tuple[_Row, Cost]]:
    found: dict[tuple[str, str, bool, bool], _Row] = {}
    for point, use in costs.by_point(tables):
        key = (use.title, use.profile, use.facts is None, use.is_large)
        found.setdefault(key, _Row([], len(tables.points))).uses.append((point, use))
    return [(row, row.cost()) for row in sorted(found.values(), key=lambda row: -row.weight)]


def _remarks(
    tables: Tables, rows: Sequence[tuple[_Row, Cost]], shares: Shares
) -> Iterator[tuple[str, Remark]]:
    """Yield the name of each assumption that makes up a real share of a figure, with its remark."""
    if delay := shares.assumed_delay:
        yield "delay", remarks.of_delay(*delay)
    if boards := shares.assumed_boards:
        hosts = list(dict.fromkeys(node["host"] for node in boards))
        yield "boards", remarks.of_boards(hosts, boards[0]["host_profile"])
    if shares.includes_handshakes:
        for party, profile in costs.list_borrowed_remainders(tables):
            yield f"remainder of {party}", remarks.describe_borrowed_remainder(party, profile)
    has_saturated = False  # then the profile of its host needs no remark without a caveat
    for row, cost in rows:
        uses = [use for point, use in row.uses if point == shares.focus.point]
        share = max(map(shares.of, uses), default=0.0)
        if cost.missing and (shares.includes_handshakes or share >= REAL):
            name = PurePath(row.first.profile).name.removesuffix(".yaml")
            yield f"remainder of {cost.title}", remarks.describe_missing_remainder(name)
        if share >= REAL:
            facts = row.first.facts
            measured = None if facts is None else facts.get("measured", {})
            is_minor = row.first.kind == costs.HOST and row.weight < NOTABLE
            remark = remarks.of_cost(cost, row.departures, measured, shares, share, is_minor)
            if any(map(shares.is_saturated, uses)) and not (is_minor and has_saturated):
                remark = remark._replace(rank=remarks.SATURATED)
                has_saturated = True
            yield cost.title, remark


def _of(count: int, points: int) -> str:
    return f"{count} of {points} points {'is' if count == 1 else 'are'}"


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
        if cost.unknown:
            here.append(f"Unknown, and {cost.unknown_origins}: {', '.join(cost.unknown)}.")
        if estimated := [name for name in cost.estimated if name not in cost.unknown]:
            here.append(f"Estimates: {', '.join(estimated)}.")
        if cost.partly_estimated:
            here.append(f"Partly estimates: {', '.join(cost.partly_estimated)}.")
        if cost.from_user:
            here.append(f"Given by the user: {', '.join(cost.from_user)}.")
        if cost.missing:
            here.append(f"Not measured, and so not charged: {', '.join(cost.missing)}.")
        title = capital(cost.title.removeprefix("the "))
        cells.append(
            [
                f"{title} ({users})" if users else title,
                f"{capital(cost.basis)}. {cost.note}".strip() if cost.basis else cost.note,
                f"{error} See {cost.source}." if cost.source else error,
                " ".join(here),
            ]
        )
    return Table(["costs", "basis", "error found there", "in this scenario"], cells, 4, HEADING)


def _tell_error(error: Mapping[str, Any]) -> str:
    """All figures of an entry `error`."""
    figures = [
        f"simulated values were {ratios_of(error)} times the measured ones"
        if "ratios" in error
        else "",
        *(
            phrase.format(percent(error[key]))
            for key, phrase in (
                ("median", "median error {}"),
                ("mean", "mean error {}"),
                ("within15", "{} within 15 %"),
                ("largest", "largest error {}"),
            )
            if key in error
        ),
    ]
    scope = scope_of(error)
    subject = capital(error.get("of", "values"))
    if scope:
        subject += f" ({scope})"
    return f"{subject}: {', '.join(filter(None, figures))}."
