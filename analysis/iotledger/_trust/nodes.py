# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The nodes of each sweep point, and the hosts and links that its resolved scenario gives them."""

from __future__ import annotations

import fnmatch
import re
from typing import TYPE_CHECKING, Any, Iterable, Iterator, Mapping, Sequence

from .._subjects.resources import BESIDE_NODES

if TYPE_CHECKING:
    from .._subjects.tables import Tables

Tree = Mapping[str, Any]
Nodes = Mapping[str, Sequence[str]]  # names by role

ON_TRUNK = ("broker", "subscriber", "gateway")
LEDGER_ROLES = ("peer", "orderer", "client")


def by_point(tables: Tables) -> dict[int, Nodes]:
    """The nodes in resources.csv."""
    rows = tables.resources[["point", "role", "node"]].drop_duplicates()
    names = rows["node"].to_numpy()
    found: dict[int, dict[str, list[str]]] = {}
    groups: Mapping[Any, Any] = rows.groupby(["point", "role"], sort=False).indices
    for (point, role), places in groups.items():
        if role not in BESIDE_NODES:
            found.setdefault(int(point), {})[role] = names[places].tolist()
    return dict(found)


def entries_of(value: Any) -> list[Any]:
    """The entries of a key that takes one or a list of them."""
    return value if isinstance(value, list) else [] if value is None else [value]


def hosts(scenario: Tree, nodes: Nodes) -> Iterator[tuple[str, str, Tree]]:
    """Each role with the name and the entry of each host that its nodes run on."""
    entries = scenario.get("hosts") or {}
    for role, left in nodes.items():
        for name, host in entries.items():
            if "nodes" in host and len(rest := _without(left, host["nodes"])) < len(left):
                left = rest
                yield role, name, host
        if left and role in entries:
            yield role, role, entries[role]


def have_unequal_hosts(scenario: Tree, peers: Sequence[str]) -> bool:
    """Whether some of the peers run on a host with other settings than the others'."""
    first, *others = [{**host, "nodes": None} for *_, host in hosts(scenario, {"peer": peers})] or [
        {}
    ]
    return any(host != first for host in others)


def links(scenario: Tree, nodes: Nodes, key: str) -> Iterator[tuple[str, Tree]]:
    """Each role with each link that sets a key for some of its nodes. A Wi-Fi cell is
    `{"cell": name}`.
    """
    network = scenario.get("network") or {}
    chosen = [
        *(
            {"cell": name, "nodes": cell["nodes"]}
            for name, cell in (scenario.get("wifi") or {}).items()
            if cell.get("enabled")
        ),
        *(link for link in reversed(network.get("links") or ()) if key in link),
    ]
    for role, left in nodes.items():
        for link in chosen:
            if len(rest := _without(left, link.get("nodes"))) < len(left):
                left = rest
                yield role, link
        if left:
            is_on_trunk = role in ON_TRUNK and role not in (scenario.get("devices") or ())
            yield role, network.get("trunk" if is_on_trunk else "link") or {}


def _without(names: Iterable[str], globs: Any) -> list[str]:
    matches = re.compile(
        "|".join(fnmatch.translate(str(glob)) for glob in entries_of(globs))
    ).fullmatch
    return [name for name in names if not matches(name)]
