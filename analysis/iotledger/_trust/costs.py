# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The costs that each run of a result used: profiles and built-in models, and where the run leaves
their range.
"""

from __future__ import annotations

import contextlib
import math
from collections import defaultdict
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, Iterator, Mapping, Sequence

from .._base.frames import records
from .._base.points import Point
from .._base.text import shortened
from .._store import manifest, profile_facts
from .._store.profile_facts import Facts, RunFacts
from . import ranges
from .ranges import BROKER, LEDGER, Conditions, Departure

if TYPE_CHECKING:
    from .._subjects.tables import Tables

# `merge.UNFINISHED`: the folder of such tables is next to those of the points.
UNFINISHED = "unfinished"
HOST = "host"  # a kind of costs in profiles.csv
REMAINDER = "tls-"  # begins the operations of charges.csv that are the remainder of a handshake
USER = "user"  # the origin of a row that the user wrote into a profile
MISSING = "missing"  # the origin of such an operation that a profile lacks
# How much a caveat counts, on the scale of `Departure.weight`. These weights only decide what is
# said first.
WEIGHTS = {
    "host": 0.5,
    "broker": 1.0,
    "Fabric": 2.4,
    "link": 2.2,
}  # of a cost that is within its range
OTHER = 1.6  # the same for any other kind
ESTIMATES = 2.0  # of a host profile with estimates in use
UNDESCRIBED = 2.5  # of a profile that says nothing of itself
UNKNOWN = math.inf  # of a host profile with unknown costs in use
SCALED = ON_BOARD = 3.0  # of a speed or a factor other than 1, and of a server's costs on a board
REPEATED = 1.4  # of a host's speed where the costs of its program already name it
# Of more cores than the large machines had, since the serial commit is the limit there. It is also
# the least weight of a speed there, since those machines were compared at speeds other than 1.
ON_LARGE = 1.4


@dataclass(frozen=True)
class Use:
    """A profile or a built-in model, as one sweep point uses it."""

    kind: str  # as in profiles.csv
    title: str  # such as `the host profile esp32`
    profile: str  # as the scenario names it; empty for a built-in model
    facts: Facts | None  # None if the profile is gone or has changed
    roles: Sequence[str] = ()
    departures: Sequence[Departure] = ()
    estimated: Sequence[str] = ()  # operations and power figures
    partly_estimated: Sequence[str] = ()
    has_powers: bool = False  # whether the run took power figures from a host profile
    unknown: Mapping[str, str] = field(default_factory=dict)  # see `_Point.unknown`
    is_large: bool = False  # whether `facts` has the error and range of `measured.largeMachines`
    missing: Sequence[str] = ()  # the parts of a TLS handshake's remainder that a profile lacks
    from_user: Sequence[str] = ()  # the operations whose rows the user wrote

    @property
    def weight(self) -> float:
        """How much its most important caveat counts."""
        is_known = bool(self.facts and self.facts.keys() & {"measured", "machine"})
        return max(
            [
                WEIGHTS.get(self.kind, OTHER) if is_known else UNDESCRIBED,
                ESTIMATES if self.estimated or self.missing else 0.0,
                UNKNOWN if self.unknown else 0.0,
                *(departure.weight for departure in self.departures),
            ]
        )


Row = Mapping[Any, Any]  # of profiles.csv


@dataclass
class _Point:
    """What the description says of one sweep point."""

    rows: list[Row] = field(default_factory=list)
    # By role and host, the rows of its profile that were charged, such as `rsa-keygen 2048`. None
    # without charges.csv.
    charged: defaultdict[tuple[str, str], set[str]] | None = None
    # By role and host, the charged operations whose cost is unknown, with where their times come
    # from, such as `taken from raspberry-pi-4`.
    unknown: defaultdict[tuple[str, str], dict[str, str]] = field(
        default_factory=lambda: defaultdict(dict)
    )
    # By role, host and origin, the operations of charges.csv. An unknown origin is empty.
    origins: defaultdict[tuple[str, str, str], set[str]] = field(
        default_factory=lambda: defaultdict(set)
    )
    # By host, the power figures that it takes from its profile, such as `idle power`.
    powers: defaultdict[str, set[str]] = field(default_factory=lambda: defaultdict(set))


def by_point(tables: Tables) -> Iterator[tuple[int, Use]]:
    """Each point's number with each cost that it uses."""
    described = _describe_points(tables)
    conditions = ranges.conditions_of(tables)
    for point in tables.points:
        if point.number not in described:
            continue
        for facts in _facts_of_runs(tables, point):
            for use in _uses(point.number, described[point.number], conditions, facts):
                yield point.number, use


def list_borrowed_remainders(tables: Tables) -> list[tuple[str, str]]:
    """Return each party whose TLS has given times, with the profile that has its remainder."""
    if "charges" not in tables or "scheme_operations" not in tables:
        return []
    parties: set[tuple[int, str]] = set()
    for rows in tables.pieces("scheme_operations", ["scheme", "party", "origin"]):
        given = rows[(rows["scheme"] == "tls") & (rows["origin"] == "given")]
        parties.update(zip(given["point"], given["party"]))
    found = set()
    for rows in tables.pieces("charges", ["role", "profile", "operation", "origin"]):
        for row in records(rows[rows["operation"].str.startswith(REMAINDER)]):
            if (row["point"], row["role"]) in parties and row["origin"] != MISSING:
                found.add((row["role"], row["profile"]))
    return sorted(found)


def _describe_points(tables: Tables) -> dict[int, _Point]:
    points: defaultdict[int, _Point] = defaultdict(_Point)
    for row in records(tables.described("profiles")):
        points[row["point"]].rows.append(row)

    parameters = tables.described("parameters")
    for row in records(parameters[parameters["figure"] != ""]):
        state = row["figure"].rpartition(".")[2]
        points[row["point"]].powers[row["host"]].add(f"{state} power")

    if "charges" in tables:
        columns = ["role", "host", "operation", "key_bits", "unknown", "origin"]
        for rows in tables.pieces("charges", columns):
            for row in records(rows.drop(columns="run").drop_duplicates()):
                point = points[row["point"]]
                if point.charged is None:
                    point.charged = defaultdict(set)
                operation = f"{row['operation']} {row['key_bits']}".strip()
                point.charged[row["role"], row["host"]].add(operation)
                point.origins[row["role"], row["host"], row["origin"]].add(operation)
                if row["unknown"]:
                    point.unknown[row["role"], row["host"]][operation] = row["unknown"]
    return dict(points)


def _facts_of_runs(tables: Tables, point: Point) -> list[RunFacts]:
    """Return the facts of a point's runs, once for each set of profiles.

    Runs that --keep has kept may have had other profiles.
    """
    top = tables.folder
    places = []
    if (top / point.folder).is_dir():
        places = [top / point.folder]
    elif top.name == UNFINISHED:
        places = list(top.parent.glob(f"{point.number:04d}*"))
    found: dict[str, RunFacts] = {}
    for path in sorted(path for place in places for path in place.glob(f"run*/{manifest.NAME}")):
        with contextlib.suppress(manifest.ResultError):
            facts = manifest.load(path.parent)
            digests = repr(facts.get("profileDigests"))
            if digests not in found:
                scenario = facts["scenario"]
                found[digests] = profile_facts.of_manifest(facts, scenario, path.parents[1])
    if found or not (top / manifest.NAME).is_file():
        return list(found.values())
    # A single run, or a sweep whose runs were deleted.
    facts = manifest.load(top)
    folder = top / point.folder if "points" in facts else top
    return [profile_facts.of_manifest(facts, tables.scenario(point.number), folder)]


def _uses(
    number: int, point: _Point, conditions: ranges.AllConditions, facts: RunFacts
) -> Iterator[Use]:
    uses = [(row, _use_of(row, facts)) for row in point.rows]
    boards = {
        row["profile"] for row, use in uses if use.kind == HOST and (use.facts or {}).get("isBoard")
    }
    of_ledger = conditions[number, LEDGER, ""]
    of_broker = conditions[number, BROKER, ""]
    of_programs = {*of_ledger.scales, *of_broker.scales}
    for row, use in uses:
        if use.kind == LEDGER:
            yield _bounded(_select_comparison(use, of_ledger), of_ledger, boards)
        elif use.kind == BROKER:
            yield _bounded(use, of_broker, boards)
        elif use.kind == HOST:
            scaled = [
                departure._replace(weight=REPEATED) if departure.key in of_programs else departure
                for departure in _scaled(conditions[number, HOST, row["host"]])
            ]
            yield from _of_host(replace(use, departures=scaled), row, point)
        else:
            yield use


def _use_of(row: Row, run_facts: RunFacts) -> Use:
    kind = row["kind"]
    roles = [row["role"]] if row["role"] else []
    if not row["profile"]:
        built_in = profile_facts.built_in()[kind]
        return Use(kind, built_in["title"], "", built_in, roles)
    value, facts = run_facts.find(kind, row["profile"], row["digest"])
    name = shortened(row["profile"], ranges.MOST_LETTERS)
    return Use(kind, f"the {kind} profile {name}", value, facts, roles)


def _select_comparison(use: Use, conditions: Conditions) -> Use:
    """Return a use with the error and the range on large machines, if these apply to it."""
    facts = use.facts or {}
    measured = facts.get("measured", {})
    large = measured.get("largeMachines")
    cores = conditions.properties.get("peerCores", 0)
    if not large or cores * ranges.ABOVE <= large["range"]["peerCores"][0]:
        return use
    bounds = {**measured.get("range", {}), **large["range"]}
    operations = conditions.properties.get(ranges.OPERATIONS, ())
    if not set(operations).issubset(bounds.get(ranges.OPERATIONS, operations)):
        return use
    measured = {**measured, "error": large["error"], "range": bounds}
    return replace(use, facts={**facts, "measured": measured}, is_large=True)


def _bounded(use: Use, conditions: Conditions, boards: set[str]) -> Use:
    """Add where the costs of some programs leave their range.

    @param boards the host profiles that describe a board
    """
    is_on_board = not boards.isdisjoint(conditions.properties.get("hostProfile", ()))
    measured = (use.facts or {}).get("measured", {}).get("range", {})
    departures = _scaled(conditions, ON_LARGE if use.is_large else SCALED)
    for departure in ranges.departures(conditions.properties, measured):
        if departure.key == "hostProfile" and is_on_board:
            departure = departure._replace(weight=ON_BOARD)
        if departure.key == "peerCores" and use.is_large:
            departure = departure._replace(weight=ON_LARGE)
        departures.append(departure)
    return replace(use, departures=departures)


def _scaled(conditions: Conditions, least_weight: float = SCALED) -> list[Departure]:
    departures = []
    for key, scale in conditions.scales.items():
        weight = max(least_weight, scale, 1 / scale if scale else math.inf)
        departures.append(Departure(key, f"{key} {scale:g} (measured: 1)", weight))
    return departures


def _of_host(use: Use, row: Row, point: _Point) -> Iterator[Use]:
    """Yield a host profile with its estimates, unless the run took nothing from it."""
    facts = use.facts or {}
    missing = point.origins[row["role"], row["host"], MISSING]
    charged = set() if point.charged is None else point.charged[row["role"], row["host"]] - missing
    used = charged | point.powers[row["host"]]
    estimated = used.intersection(facts.get("estimated", ()))
    for operation in charged:
        name, _, bits = operation.partition(" ")
        sizes = facts.get("modexpBits" if name == "modexp" else "rsaBits", [bits])
        is_interpolated = bits and bits not in sizes
        if facts.get("lender") or is_interpolated:
            estimated.add(operation)
    partly_estimated = used.intersection(facts.get("partlyEstimated", ()))
    estimated |= point.origins[row["role"], row["host"], "estimated"] - partly_estimated
    if used or missing or use.departures or point.charged is None:
        yield replace(
            use,
            estimated=sorted(estimated),
            unknown=point.unknown[row["role"], row["host"]],
            partly_estimated=sorted(partly_estimated),
            has_powers=bool(point.powers[row["host"]]),
            missing=sorted(missing),
            from_user=sorted(point.origins[row["role"], row["host"], USER] - estimated),
        )
