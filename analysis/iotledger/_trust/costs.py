# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The costs that each run of a result used: profiles and built-in models, and where the run leaves
their range.
"""

from __future__ import annotations

import contextlib
import math
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Iterator, Mapping, NamedTuple, Sequence

from .._base.points import Point
from .._store import manifest, profile_facts
from .._store.profile_facts import Facts
from . import nodes as placement
from . import operations, ranges
from .nodes import LEDGER_ROLES, Nodes, Tree
from .ranges import Departure, Properties

if TYPE_CHECKING:
    from .._subjects.tables import Tables

UNFINISHED = (
    "unfinished"  # `merge.UNFINISHED`: the folder of such tables is next to those of the points
)
KINDS = {
    "hosts": "host",
    "network": "link",
    "mqtt": "broker",
    "mqtt.rateLimit": "rate limit",
    "fabric": "Fabric",
}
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
UNKNOWN = 2.5  # of a profile that says nothing of itself
SCALED = ON_BOARD = 3.0  # of a speed or a factor other than 1, and of a server's costs on a board
REPEATED = 1.4  # of a host's speed where the costs of its program already name it
# A broker that is busy less than this share of the time adds little to any latency, even if its
# costs are off by a factor. Its caveats then count at most IDLE_BROKER, and otherwise at least
# BUSY_BROKER.
BUSY, IDLE_BROKER, BUSY_BROKER = 0.1, 1.9, 2.3


@dataclass(frozen=True)
class Use:
    """A profile or a built-in model, as one sweep point uses it."""

    kind: str  # a value of KINDS, or the name of a built-in model
    title: str  # such as `the host profile esp32`
    profile: str  # as the scenario names it; empty for a built-in model
    facts: Facts | None  # None if the profile is gone or has changed
    roles: Sequence[str] = ()
    departures: Sequence[Departure] = ()
    estimated: Sequence[str] = ()  # operations and power figures
    partly_estimated: Sequence[str] = ()
    least_weight: float = 0.0

    @property
    def weight(self) -> float:
        """How much its most important caveat counts."""
        is_known = bool(self.facts and self.facts.keys() & {"measured", "machine"})
        return max(
            [
                WEIGHTS.get(self.kind, OTHER) if is_known else UNKNOWN,
                ESTIMATES if self.estimated else 0.0,
                self.least_weight,
                *(departure.weight for departure in self.departures),
            ]
        )


class _Run(NamedTuple):
    scenario: Tree
    profiles: Mapping[str, Facts]


@dataclass
class _Point:
    """What is known of one run of a sweep point."""

    scenario: Tree
    profiles: Mapping[str, Facts]
    nodes: Nodes
    load: Tree  # properties of its ledger
    published: Tree  # as `ranges.of_broker` takes it
    is_broker_idle: bool

    def use(self, key: str, value: Any, roles: Sequence[str] = ()) -> Use:
        """The profile that a scenario key names."""
        return Use(
            KINDS[key],
            f"the {KINDS[key]} profile {ranges.name_of(value)}",
            str(value),
            self.profiles.get(profile_facts.name_in_manifest(key, str(value))),
            roles,
        )


def by_point(tables: Tables) -> Iterator[tuple[int, Use]]:
    """Each point's number with each cost that it uses."""
    nodes = placement.by_point(tables)
    loads = ranges.loads(tables) if "transactions" in tables else {}
    published = _published(tables)
    rows = tables.load
    busy = rows[(rows["role"] == "broker") & rows["kind"].isin(("cpu", "thread"))].groupby(
        ["point", "kind"]
    )["busy"]
    busiest = busy.mean().groupby("point").max() if busy.ngroups else {}
    for point in tables.points:
        for run in _runs(tables, point):
            known = _Point(
                run.scenario,
                run.profiles,
                nodes.get(point.number, {}),
                loads.get(point.number, {}),
                published.get(point.number, {}),
                busiest.get(point.number, 0.0) < BUSY,
            )
            for find in (_of_ledger, _of_links, _of_broker, _of_hosts, _of_services):
                yield from ((point.number, use) for use in find(known))


def _published(tables: Tables) -> dict[int, Tree]:
    """The sizes and QoS levels of what programmed devices published."""
    rows = tables.publishes[["point", "bytes", "qos"]].dropna()
    return {
        int(of_point["point"].iloc[0]): {
            "bytes": [float(of_point["bytes"].max())],
            "qos": of_point["qos"].unique().tolist(),
        }
        for _, of_point in rows.groupby("point")
    }


def _runs(tables: Tables, point: Point) -> list[_Run]:
    """The runs of a point that differ in their profiles: those kept from an earlier release may
    have had others.
    """
    top = tables.folder
    places = (
        [top / point.folder]
        if (top / point.folder).is_dir()
        else top.parent.glob(f"{point.number:04d}*")
        if top.name == UNFINISHED
        else []
    )
    found: dict[str, _Run] = {}
    for path in sorted(path for place in places for path in place.glob(f"run*/{manifest.NAME}")):
        with contextlib.suppress(manifest.ResultError):
            facts = manifest.load(path.parent)
            if (key := repr(facts.get("profileDigests"))) not in found:
                found[key] = _run(facts, facts["scenario"], path.parents[1])
    if (
        not found and (top / manifest.NAME).is_file()
    ):  # a single run, or a sweep whose runs were deleted
        facts = manifest.load(top)
        return [
            _run(
                facts,
                tables.scenario(point.number),
                top / point.folder if "points" in facts else top,
            )
        ]
    return list(found.values())


def _run(facts: Mapping[str, Any], scenario: Tree, folder: Path) -> _Run:
    if profile_facts.FIELD in facts:
        return _Run(scenario, facts[profile_facts.FIELD])
    return _Run(
        scenario,
        profile_facts.of_run(scenario, folder, set(facts.get("profileDigests", {}).values())),
    )


def _built_in(name: str, roles: Sequence[str] = ()) -> Use:
    facts = profile_facts.built_in()[name]
    return Use(name, facts["title"], "", facts, roles)


def _bounded(
    point: _Point, use: Use, properties: Properties, roles: Sequence[str], most: float = math.inf
) -> Use:
    """Adds where the costs of some programs leave their range.

    @param roles of their nodes, first that of the property hostProfile
    @param most weight of a property
    """
    hosts = list(
        placement.hosts(point.scenario, {role: point.nodes.get(role, ()) for role in roles})
    )
    is_on_board = any(
        (point.use("hosts", host.get("profile")).facts or {}).get("isBoard")
        for role, _, host in hosts
        if role == roles[0]
    )
    found = [
        departure._replace(
            weight=ON_BOARD
            if departure.key == "hostProfile" and is_on_board
            else min(departure.weight, most)
        )
        for departure in ranges.departures(
            properties, (use.facts or {}).get("measured", {}).get("range", {})
        )
    ]
    return replace(
        use,
        departures=[
            *use.departures,
            *(departure for _, name, host in hosts for departure in _speed(name, host)),
            *found,
        ],
    )


def _speed(name: str, host: Tree) -> list[Departure]:
    return _scaled(f"hosts.{name}.speed", float(host.get("speed", 1)))


def _scaled(key: str, factor: float) -> list[Departure]:
    if factor == 1:
        return []
    return [Departure(key, f"{key} {factor:g} (measured: 1)", max(SCALED, factor, 1 / factor))]


def _of_ledger(point: _Point) -> Iterator[Use]:
    if not (fabric := point.scenario.get("fabric")) or "peer" not in point.nodes:
        return
    use = (
        _built_in("Fabric")
        if fabric.get("costs", "none") == "none"
        else point.use("fabric", fabric["costs"])
    )
    scaled = [
        departure
        for name, factor in (fabric.get("costFactors") or {}).items()
        for departure in _scaled(f"fabric.costFactors.{name}", float(factor))
    ]
    yield _bounded(
        point,
        replace(use, departures=scaled),
        {**ranges.of_scenario(point.scenario, point.nodes), **point.load},
        LEDGER_ROLES,
    )
    if (
        fabric.get("stateDatabase") == "CouchDB"
        and use.facts is not None
        and not use.facts.get("hasCouchDb")
    ):
        yield _built_in("CouchDB")
    if set(":/") & set(str(fabric.get("chaincode"))):  # a plug-in, a path or an address
        yield _built_in("chaincode")


def _of_links(point: _Point) -> Iterator[Use]:
    for role, link in placement.links(point.scenario, point.nodes, "profile"):
        if "cell" in link:
            yield _built_in("Wi-Fi", [role])
        elif link.get("profile", "none") != "none":
            yield point.use("network", link["profile"], [role])


def _of_broker(point: _Point) -> Iterator[Use]:
    if not (mqtt := point.scenario.get("mqtt")) or "broker" not in point.nodes:
        return
    use = (
        _built_in("broker")
        if mqtt.get("profile", "none") == "none"
        else point.use("mqtt", mqtt["profile"])
    )
    yield _bounded(
        point,
        use if point.is_broker_idle else replace(use, least_weight=BUSY_BROKER),
        ranges.of_broker(point.scenario, point.nodes, point.published),
        ["broker"],
        IDLE_BROKER if point.is_broker_idle else math.inf,
    )
    if (limit := (mqtt.get("rateLimit") or {}).get("profile", "none")) != "none":
        yield point.use("mqtt.rateLimit", limit)


def _of_hosts(point: _Point) -> Iterator[Use]:
    for role, name, host in placement.hosts(point.scenario, point.nodes):
        use, used = point.use("hosts", host.get("profile"), [role]), operations.used(
            point.scenario, role
        )
        facts, scaled = use.facts or {}, _speed(name, host)
        if role in (*LEDGER_ROLES, "broker"):
            scaled = [departure._replace(weight=REPEATED) for departure in scaled]
        # The simulator interpolates between the key sizes that a profile has.
        guessed = {
            operation
            for operation in used
            if facts.get("lender")
            or (
                " " in operation
                and "rsaBits" in facts
                and operation.partition(" ")[2] not in facts["rsaBits"]
            )
        }
        if facts.get("isBoard"):
            used |= {
                f"{state} power"
                for state in ("idle", "busy")
                if state not in (host.get("power") or ())
            }
        if used or scaled:
            yield replace(
                use,
                departures=scaled,
                estimated=sorted(guessed | used & set(facts.get("estimated", ()))),
                partly_estimated=sorted(used & set(facts.get("partlyEstimated", ()))),
            )


def _of_services(point: _Point) -> Iterator[Use]:
    storage = point.scenario.get("storage") or {}
    yield from (_built_in(name) for name in ("objects", "queue", "streaming") if name in storage)
    if "platform" in point.scenario:
        yield _built_in("platform")
