# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The simulated network: its nodes from resources.csv, and their links and faults from the resolved
scenario.

Where the points of a sweep differ, it shows the range of their values.
"""

from __future__ import annotations

import fnmatch
import re
from textwrap import wrap
from typing import TYPE_CHECKING, Any, Iterable, Mapping, Sequence

import pandas as pd

from .._base.described import FAULTS
from .._base.points import Point, parse_quantity, yaml_value
from .._base.text import noun, percent, scale_for
from .._figures import network_picture
from .._figures.network_picture import LINK_LETTERS, Group
from .._figures.report_page import Network
from .resources import BESIDE_NODES, DEVICE

if TYPE_CHECKING:
    from .tables import Tables

Tree = Mapping[str, Any]

ON_TRUNK = (
    "broker",
    "subscriber",
    "gateway",
)  # roles whose link is network.trunk (doc/hosts-and-network.rst)
SERVERS = (*ON_TRUNK, "peer", "orderer", "ca", "store", "queue")
NOUNS = {
    "queue": "queue node",
    "store": "storage node",
    "ca": "CA",
}  # of roles whose own name says too little
MOST_FAULTS = 3  # lines below the picture


def describe(tables: Tables, scenario: Tree, heading: str = "Simulated network") -> Network | None:
    """The picture and its captions; nothing if the result names no node.

    @param scenario resolved
    """
    rows = tables.resources
    rows = rows[
        (rows["run"] == rows.groupby("point")["run"].transform("min"))
        & ~rows["role"].isin(BESIDE_NODES)
    ]
    nodes = rows[["point", "role", "node"]].drop_duplicates()
    if nodes.empty:
        return None
    variants = _variants(tables, scenario)
    names = pd.Series(nodes["node"].unique())
    sites = [str(entry.get("name", "")) for entry in _sites(variants[0])] or [""]
    site = pd.Series(sites[0], names.index)  # where the nodes are that the program adds by itself
    entries = pd.Series("", names.index)
    for entry in reversed(_sites(variants[0])):  # the first that matches
        site = site.mask(_matches(names, entry.get("nodes")), str(entry.get("name", "")))
    chosen = {
        tuple(_listed(entry.get("nodes"))): None
        for own in variants
        for entry in (*(_network(own).get("links") or ()), *_cells(own).values())
    }
    for number, globs in enumerate(chosen):
        entries = entries.mask(_matches(names, list(globs)), entries + f"{number},")
    place = pd.Index(names).get_indexer(nodes["node"])
    nodes = nodes.assign(site=site.to_numpy()[place], entries=entries.to_numpy()[place])
    for by in (
        ["role", "site", "entries"],
        ["role", "site"],
        ["role"],
    ):  # as much detail as there is room for
        groups = [
            _group(tables, own, variants, "site" in by)
            for _, own in nodes.groupby(by[0] if len(by) == 1 else by)
        ]
        if network_picture.fits(groups):
            break
    shown = (
        network_picture.first_rows(groups)
        if "site" not in by
        else sorted(groups, key=lambda group: sites.index(group.site))
    )
    more = len(groups) - len(shown)
    caption = ", ".join(
        filter(None, [*_settings(variants), f"{more} more {noun(more, 'roles')}" * bool(more)])
    )
    return Network(heading, network_picture.draw(shown), caption, _faults(variants))


def _variants(tables: Tables, scenario: Tree) -> list[Tree]:
    """The resolved scenario of one point for each combination of swept links and faults."""
    keys = [key for key in tables.keys if key.startswith(("network", "wifi", "faults"))]
    points = {tuple(point.values[key] for key in keys): point for point in reversed(tables.points)}
    return [
        _of_point(tables, point) or scenario
        for point in sorted(points.values(), key=lambda own: own.number)
    ]


def _of_point(tables: Tables, point: Point) -> Any:
    path = tables.folder / point.folder / "scenario.yaml"
    for path in (
        path,
        tables.folder.parent / point.folder / path.name,
    ):  # an unfinished sweep has a subfolder
        if not point.yaml and point.values and path.is_file():
            return yaml_value(path.read_text(encoding="utf-8"))
    return yaml_value(point.yaml)


def _network(scenario: Tree) -> Tree:
    return scenario.get("network") or {}


def _cells(scenario: Tree) -> Tree:
    return {name: cell for name, cell in (scenario.get("wifi") or {}).items() if cell["enabled"]}


def _sites(scenario: Tree) -> list[Tree]:
    topology = _network(scenario).get("topology") or {}
    return list(topology.get("sites") or ()) if topology.get("type") == "sites" else []


def _listed(value: Any) -> list[str]:
    return (
        [str(own) for own in value]
        if isinstance(value, list)
        else []
        if value is None
        else [str(value)]
    )


def _pattern(globs: Any) -> re.Pattern[str]:
    return re.compile("|".join(map(fnmatch.translate, _listed(globs))))


def _matches(names: pd.Series[str], globs: Any) -> pd.Series[bool]:
    return names.map(_pattern(globs).fullmatch).notna()


def _group(tables: Tables, nodes: pd.DataFrame, variants: Sequence[Tree], has_site: bool) -> Group:
    role = nodes["role"].iloc[0]
    counts = nodes.groupby("point").size()
    if role == DEVICE and "resources" in tables.shares:  # only a random part of their rows was kept
        rows = tables.resources
        kept = (
            nodes.groupby("point").size()
            / rows[rows["role"] == DEVICE].groupby("point")["node"].nunique()
        )
        if (kept == 1).all():
            counts = (
                tables.count("resources", ["role"])
                .xs(DEVICE, level="role")
                .groupby("point")
                .first()
            )
        else:
            counts = (counts / tables.shares["resources"]).round().astype(int)
    least, most = int(counts.min()) if len(counts) == len(tables.points) else 0, int(counts.max())
    is_own = role in (variants[0].get("devices") or ())  # a group that the user named
    word = NOUNS.get(role, role) if not is_own else role
    name = f"{least:,}{f' to {most:,}' * (least < most)} {'× ' * is_own}{word}{'s' * (most > 1 and not is_own)}"
    links = [
        _link(scenario, node, role in ON_TRUNK and not is_own)
        for scenario in variants
        for node in nodes.drop_duplicates("entries")["node"]
    ]
    faulty = tables.events.loc[tables.events["event"].isin(FAULTS), "node"]
    return Group(
        name,
        _tell_link(links),
        role in SERVERS and not is_own,
        most > 1,
        all(link.get("profile", "none") != "none" for link in links),
        bool(len(faulty) and nodes["node"].isin(faulty).any()),
        nodes["site"].iloc[0] if has_site else "",
        _organization(nodes, variants[0]),
    )


def _organization(nodes: pd.DataFrame, scenario: Tree) -> str:
    """That of some peers, or the one that a group of devices names; of several, their number."""
    role = nodes["role"].iloc[0]
    if role != "peer":
        group = (scenario.get("devices") or {}).get(role)
        return str(group.get("organization", "")) if isinstance(group, dict) else ""
    domains = nodes["node"].astype(str).str.partition(".")[2]
    if domains.nunique() > 1:
        counts = domains.groupby(nodes["point"]).nunique()
        return f"{counts.min()}{f' to {counts.max()}' * int(counts.min() < counts.max())} orgs"
    listed = (scenario.get("fabric") or {}).get("organizations")
    names = (
        [str(own["name"]) for own in listed if isinstance(own, dict)]
        if isinstance(listed, list)
        else []
    )
    return next((name for name in names if name.lower() == domains.iloc[0]), str(domains.iloc[0]))


def _link(scenario: Tree, node: str, is_on_trunk: bool) -> Tree:
    """A node's link. A resolved entry of `network.links` has the values of its profile."""
    for name, cell in _cells(scenario).items():
        if _pattern(cell["nodes"]).fullmatch(node):
            return {
                "profile": f"{cell['standard']} cell {name}",
                **({"rate": cell["rate"]} if "rate" in cell else {}),
            }
    link = dict(_network(scenario).get("trunk" if is_on_trunk else "link") or {})
    for entry in _network(scenario).get("links") or ():
        if _pattern(entry.get("nodes")).fullmatch(node):
            link.update(entry)
    return link


def _tell_link(links: Sequence[Tree]) -> list[str]:
    """`wifi, 20 Mbps, 5 ms, 1 % loss`, in lines that fit a box."""
    profiles = [re.sub(r".*/|\.ya?ml$", "", str(link.get("profile", "none"))) for link in links]
    loss = _span(link.get("loss", 0) for link in links)
    parts = [
        _either((name if name != "none" else "wired" for name in profiles), "profiles")
        * (set(profiles) != {"none"}),
        *(_span(link[key] for link in links if key in link) for key in ("rate", "delay")),
        f"{loss} loss" * (loss != percent(0)),
    ]
    lines = wrap(
        ", ".join(part.replace(" ", "\0") for part in parts if part),
        LINK_LETTERS,
        break_long_words=False,
        break_on_hyphens=False,
    )
    return [line.replace("\0", " ") for line in lines]


def _span(values: Iterable[Any]) -> str:
    """`5 ms` or `0 to 20 ms` of some quantities; a number without a unit is a share."""
    quantities = sorted({quantity for value in values if (quantity := parse_quantity(str(value)))})
    if not quantities:
        return ""
    unit = quantities[-1][1]
    factor, name = scale_for(quantities[-1][0], unit) if unit else (0.01, "%")
    least, most = (f"{quantity[0] / factor:.4g}" for quantity in (quantities[0], quantities[-1]))
    if 0 < quantities[0][0] < factor and unit:
        least = _span([f"{quantities[0][0]}{'bps' if unit == 'bit/s' else unit}"])
    return f"{least} to {most} {name}" if len(quantities) > 1 else f"{most} {name}"


def _either(words: Iterable[str], nouns: str = "variants") -> str:
    found = list(dict.fromkeys(words))
    return " or ".join(found) if len(found) < 3 else f"{len(found)} {nouns}"


def _settings(variants: Sequence[Tree]) -> list[str]:
    """What all links have in common."""
    networks = [_network(scenario) for scenario in variants]
    topologies = [network.get("topology") or {} for network in networks]
    delays = [
        delay
        for own in topologies
        for row, of_row in enumerate(own.get("delays") or ())
        for column, delay in enumerate(of_row)
        if row != column
    ]
    trunk = _span(
        network["trunk"]["delay"] for network in networks if "delay" in (network.get("trunk") or ())
    )
    return [
        _either(
            f"{len(own['sites'])} {noun(len(own['sites']), 'sites')}"
            if own["type"] == "sites"
            else f"{own['type']} topology"
            for own in topologies
            if "type" in own
        ),
        f"{_span(delays)} between sites"
        * (bool(_sites(variants[0])) and _span(delays) not in ("", "0 s")),
        f"trunk delay {trunk}" * (trunk not in ("", "0 s")),
        _either(str(own["transport"]).upper() for own in networks if "transport" in own),
        _either(f"{own['fidelity']} level" for own in networks if "fidelity" in own),
    ]


def _faults(variants: Sequence[Tree]) -> list[str]:
    """A line for each type of fault: `crash of broker, 600s to 630s`."""
    by_type: dict[str, dict[str, None]] = {}
    for scenario in variants:
        for fault in scenario.get("faults") or ():
            nodes = ", ".join(
                _listed(fault.get("node"))
                or [f"device{own}" for own in _listed(fault.get("device"))]
            )
            when = (
                f"from {fault.get('at', '0s')} to {fault['until']}"
                if fault.get("until")
                else (f"at {fault.get('at', '0s')}")
            )
            by_type.setdefault(str(fault.get("type")), {})[f"{nodes} {when}".strip()] = None
    lines = [
        f"{kind}: {next(iter(own))}{f', and {len(own) - 1} more' * (len(own) > 1)}"
        for kind, own in by_type.items()
    ]
    return lines if len(lines) <= MOST_FAULTS else [", ".join(by_type)]
