# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The simulated network: its nodes, links and faults.

The nodes are from resources.csv, the rest from the resolved scenario. Where the points of a sweep
differ, it shows the range of their values.
"""

from __future__ import annotations

import fnmatch
import re
from textwrap import wrap
from typing import Any, Iterable, Mapping, Sequence

import pandas as pd

from .._base.described import FAULTS
from .._base.points import Point, parse_quantity, yaml_value
from .._base.text import noun, percent, scale_for
from .._figures import network_picture
from .._figures.network_picture import LINK_LETTERS, Group
from .._figures.report_page import Network
from .resources import BESIDE_NODES, DEVICE
from .subject import Tables

Tree = Mapping[str, Any]

# Roles whose link is network.trunk (doc/hosts-and-network.rst).
ON_TRUNK = ("broker", "subscriber", "gateway")
SERVERS = (*ON_TRUNK, "peer", "orderer", "ca", "store", "queue")
# What roles are called whose own name says too little.
NOUNS = {"queue": "queue node", "store": "storage node", "ca": "CA"}
MOST_FAULTS = 3  # lines below the picture


def describe(tables: Tables, scenario: Tree, heading: str = "Simulated network") -> Network | None:
    """The picture and its captions; nothing if the result names no node.

    @param scenario resolved
    """
    rows = tables.resources
    is_first_run = rows["run"] == rows.groupby("point")["run"].transform("min")
    rows = rows[is_first_run & ~rows["role"].isin(BESIDE_NODES)]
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
        for variant in variants
        for entry in (*(_network(variant).get("links") or ()), *_cells(variant).values())
    }
    for number, globs in enumerate(chosen):
        entries = entries.mask(_matches(names, list(globs)), entries + f"{number},")
    place = pd.Index(names).get_indexer(nodes["node"])
    nodes = nodes.assign(site=site.to_numpy()[place], entries=entries.to_numpy()[place])
    # Show as much detail as there is room for.
    for by in (["role", "site", "entries"], ["role", "site"], ["role"]):
        groups = [
            _group(tables, members, variants, "site" in by)
            for _, members in nodes.groupby(by[0] if len(by) == 1 else by)
        ]
        if network_picture.fits(groups):
            break
    if "site" in by:
        shown = sorted(groups, key=lambda group: sites.index(group.site))
    else:
        shown = network_picture.first_rows(groups)
    settings = _settings(variants)
    if more := len(groups) - len(shown):
        settings.append(f"{more} more {noun(more, 'roles')}")
    caption = ", ".join(filter(None, settings))
    return Network(heading, network_picture.draw(shown), caption, _faults(variants))


def _variants(tables: Tables, scenario: Tree) -> list[Tree]:
    """The resolved scenario of one point for each combination of swept links and faults."""
    keys = [key for key in tables.keys if key.startswith(("network", "wifi", "faults"))]
    points = {tuple(point.values[key] for key in keys): point for point in reversed(tables.points)}
    ordered = sorted(points.values(), key=lambda point: point.number)
    return [_of_point(tables, point) or scenario for point in ordered]


def _of_point(tables: Tables, point: Point) -> Any:
    for folder in (tables.folder, tables.folder.parent):  # an unfinished sweep has a subfolder
        path = folder / point.folder / "scenario.yaml"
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
    if isinstance(value, list):
        return [str(entry) for entry in value]
    return [] if value is None else [str(value)]


def _pattern(globs: Any) -> re.Pattern[str]:
    return re.compile("|".join(map(fnmatch.translate, _listed(globs))))


def _matches(names: pd.Series[str], globs: Any) -> pd.Series[bool]:
    return names.map(_pattern(globs).fullmatch).notna()


def _count_nodes(tables: Tables, nodes: pd.DataFrame, role: str) -> pd.Series[int]:
    """Return the size of a group at each point, even if only a sample of the devices was kept."""
    counts = nodes.groupby("point").size()
    if role != DEVICE or "resources" not in tables.shares:
        return counts
    devices = tables.resources[tables.resources["role"] == DEVICE]
    shares = counts / devices.groupby("point")["node"].nunique()
    if (shares == 1).all():
        all_devices = tables.count("resources", ["role"]).xs(DEVICE, level="role")
        return all_devices.groupby("point").first()
    return (counts / tables.shares["resources"]).round().astype(int)


def _group(tables: Tables, nodes: pd.DataFrame, variants: Sequence[Tree], has_site: bool) -> Group:
    role = nodes["role"].iloc[0]
    counts = _count_nodes(tables, nodes, role)
    least = int(counts.min()) if len(counts) == len(tables.points) else 0
    most = int(counts.max())
    size = f"{least:,} to {most:,}" if least < most else f"{least:,}"
    is_user_named = role in (variants[0].get("devices") or ())  # a group that the user named
    if is_user_named:
        name = f"{size} × {role}"
    else:
        plural = "s" if most > 1 else ""
        name = f"{size} {NOUNS.get(role, role)}{plural}"
    links = [
        _link(scenario, node, role in ON_TRUNK and not is_user_named)
        for scenario in variants
        for node in nodes.drop_duplicates("entries")["node"]
    ]
    faulty = tables.events.loc[tables.events["event"].isin(FAULTS), "node"]
    return Group(
        name,
        _tell_link(links),
        role in SERVERS and not is_user_named,
        most > 1,
        all(link.get("profile", "none") != "none" for link in links),
        bool(len(faulty) and nodes["node"].isin(faulty).any()),
        nodes["site"].iloc[0] if has_site else "",
        _organization(nodes, variants[0]),
    )


def _organization(nodes: pd.DataFrame, scenario: Tree) -> str:
    """Name the organization of some peers or of a group of devices; of several, their number."""
    role = nodes["role"].iloc[0]
    if role != "peer":
        group = (scenario.get("devices") or {}).get(role)
        return str(group.get("organization", "")) if isinstance(group, dict) else ""
    domains = nodes["node"].astype(str).str.partition(".")[2]
    if domains.nunique() > 1:
        counts = domains.groupby(nodes["point"]).nunique()
        least, most = counts.min(), counts.max()
        return f"{least} to {most} orgs" if least < most else f"{least} orgs"
    organizations = (scenario.get("fabric") or {}).get("organizations")
    names = []
    if isinstance(organizations, list):
        names = [str(entry["name"]) for entry in organizations if isinstance(entry, dict)]
    return next((name for name in names if name.lower() == domains.iloc[0]), str(domains.iloc[0]))


def _link(scenario: Tree, node: str, is_on_trunk: bool) -> Tree:
    """A node's link. A resolved entry of `network.links` has the values of its profile."""
    for name, cell in _cells(scenario).items():
        if _pattern(cell["nodes"]).fullmatch(node):
            wireless = {"profile": f"{cell['standard']} cell {name}"}
            if "rate" in cell:
                wireless["rate"] = cell["rate"]
            return wireless
    link = dict(_network(scenario).get("trunk" if is_on_trunk else "link") or {})
    for entry in _network(scenario).get("links") or ():
        if _pattern(entry.get("nodes")).fullmatch(node):
            link.update(entry)
    return link


def _tell_link(links: Sequence[Tree]) -> list[str]:
    """`wifi, 20 Mbps, 5 ms, 1 % loss`, in lines that fit a box."""
    profiles = [re.sub(r".*/|\.ya?ml$", "", str(link.get("profile", "none"))) for link in links]
    loss = _span(link.get("loss", 0) for link in links)
    parts = []
    if set(profiles) != {"none"}:
        names = [name if name != "none" else "wired" for name in profiles]
        parts.append(_either(names, "profiles"))
    for key in ("rate", "delay"):
        parts.append(_span(link[key] for link in links if key in link))
    if loss != percent(0):
        parts.append(f"{loss} loss")
    lines = wrap(
        ", ".join(part.replace(" ", "\0") for part in parts if part),
        LINK_LETTERS,
        break_long_words=False,
        break_on_hyphens=False,
    )
    return [line.replace("\0", " ") for line in lines]


def _span(values: Iterable[Any]) -> str:
    """`5 ms` or `0 to 20 ms` of some quantities; a number without a unit is a share."""
    parsed = (parse_quantity(str(value)) for value in values)
    quantities = sorted({quantity for quantity in parsed if quantity})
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
    """Describe the settings that all links have in common. Some of the texts may be empty."""
    networks = [_network(scenario) for scenario in variants]
    shapes = []
    delays = []
    for network in networks:
        topology = network.get("topology") or {}
        if topology.get("type") == "sites":
            count = len(topology["sites"])
            shapes.append(f"{count} {noun(count, 'sites')}")
        elif "type" in topology:
            shapes.append(f"{topology['type']} topology")
        for row, of_row in enumerate(topology.get("delays") or ()):
            delays += [delay for column, delay in enumerate(of_row) if row != column]
    settings = [_either(shapes)]
    between_sites = _span(delays)
    if _sites(variants[0]) and between_sites not in ("", "0 s"):
        settings.append(f"{between_sites} between sites")
    trunk = _span(
        network["trunk"]["delay"] for network in networks if "delay" in (network.get("trunk") or ())
    )
    if trunk not in ("", "0 s"):
        settings.append(f"trunk delay {trunk}")
    transports = [str(network["transport"]) for network in networks if "transport" in network]
    levels = [f"{network['fidelity']} level" for network in networks if "fidelity" in network]
    return [*settings, _either(map(str.upper, transports)), _either(levels)]


def _tell_fault(fault: Tree) -> str:
    """Say which nodes a fault affects and when, as in `broker from 600s to 630s`."""
    nodes = _listed(fault.get("node"))
    if not nodes:
        nodes = [f"device{number}" for number in _listed(fault.get("device"))]
    begin = fault.get("at", "0s")
    when = f"from {begin} to {fault['until']}" if fault.get("until") else f"at {begin}"
    return f"{', '.join(nodes)} {when}".strip()


def _faults(variants: Sequence[Tree]) -> list[str]:
    """Return a line for each type of fault, as in `crash: broker from 600s to 630s`."""
    by_type: dict[str, dict[str, None]] = {}
    for scenario in variants:
        for fault in scenario.get("faults") or ():
            by_type.setdefault(str(fault.get("type")), {})[_tell_fault(fault)] = None
    lines = []
    for kind, (first, *others) in by_type.items():
        more = f", and {len(others)} more" if others else ""
        lines.append(f"{kind}: {first}{more}")
    return lines if len(lines) <= MOST_FAULTS else [", ".join(by_type)]
