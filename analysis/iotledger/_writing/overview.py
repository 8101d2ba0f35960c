# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The nodes that a scenario would simulate, with their sites, links, machines and organizations."""

from __future__ import annotations

from itertools import takewhile
from typing import Any, Iterable, Mapping, Sequence

from .. import _core
from .._base.points import yaml_texts
from .._base.text import noun

Tree = Mapping[str, Any]  # of a resolved scenario, each value as its text

HEAD = ("nodes", "count", "site", "link", "machine", "organization")
ON_TRUNK = ("broker", "subscriber", "gateway")  # the roles whose parts set NetworkNode::hasTrunk
MEMBERS = (
    "ca",
    "gateway",
    "store",
    "queue",
    "queue-controller",
    "reader",
    "camera",
)  # of organizations, in turn
MOST_NAMES = 3  # of organizations in a cell


def node_rows(scenario: _core.Scenario) -> list[tuple[str, ...]]:
    """A row for the nodes of a role that have all of HEAD in common.

    @param scenario without a sweep
    """
    tree = yaml_texts(scenario.to_yaml())
    rows: list[tuple[str, ...]] = []
    for (role, domain, site, host, links, cell), first, last, count in _core.alike_nodes(scenario):
        is_range = _number(last) - _number(first) == count - 1
        names = (
            first
            if count == 1
            else f"{first}{', ' if count == 2 else ' to ' if is_range else ', …, '}{last}"
        )
        begin, end = max(_number(first), 1) - 1, max(_number(last), 1)
        numbers = (
            (begin, end - 1) if count == 2 else range(begin, end)
        )  # with gaps, any between them may be meant
        organizations = (
            _organizations(tree, role, domain, numbers) if scenario.has("fabric") else []
        )
        link = _cell(cell, tree["wifi"][cell]) if cell else _link(tree["network"], role, links)
        rows.append(
            (
                names,
                f"{count:,}",
                site,
                link,
                _machine(host, tree["hosts"][host]),
                _listed(organizations),
            )
        )
    return rows


def _number(node: str) -> int:
    return int("".join(filter(str.isdecimal, node.partition(".")[0])) or 0)


def _link(network: Tree, role: str, entries: Sequence[int]) -> str:
    """Entries of network.links apply in their order, as in AccessLinks."""
    link = dict(network["trunk" if role in ON_TRUNK else "link"])
    for entry in (network["links"][number] for number in entries):
        if "rate" in entry:
            link.pop("downRate", None)
        link |= entry
    profile = link.get("profile", "none").rpartition("/")[2]
    up, down = link["rate"], link.get("downRate", link["rate"])
    rate = up if up == down else f"{up} up, {down} down"
    loss = f", {100 * float(link['loss']):g}% loss" if float(link["loss"]) else ""
    return f"{'' if profile == 'none' else f'{profile}: '}{rate}, {link['delay']}{loss}"


def _cell(name: str, cell: Tree) -> str:
    return f"Wi-Fi cell {name}: {cell['standard']}, {cell.get('rate', 'adaptive rate')}"


def _machine(name: str, host: Tree) -> str:
    speed = f", speed {host['speed']}" if host["speed"] != "1" else ""
    shared = f", sharing hosts.{name}" if host["shared"] == "true" else ""
    profile = host["profile"].rpartition("/")[2]
    return f"{profile}, {host['cores']} {noun(host['cores'], 'cores')}{speed}{shared}"


def _groups(tree: Tree) -> dict[str, list[Tree]]:
    """The groups of nodes that may name their organizations, by role."""
    platform = tree.get("platform", {})
    listed = {
        role: platform.get(f"{role}s", []) for role in ("provider", "application")
    } | tree.get("devices", {})
    return {
        role: groups if isinstance(groups, list) else [groups]
        for role, groups in listed.items()
        if not isinstance(groups, str)
    }


def _organizations(tree: Tree, role: str, domain: str, numbers: Iterable[int]) -> list[str]:
    """Those of some nodes of a role; none if they do not use the ledger.

    @param numbers of the nodes, from 0
    """
    by_domain = {
        organization["name"].lower(): organization["name"]
        for organization in tree["fabric"]["organizations"]
    }
    in_turn = list(by_domain.values())
    if role == "peer":
        return [by_domain[domain]]
    if role == "orderer":
        return ["Orderer"]
    if role in _groups(tree):
        return _of_groups(tree, role, in_turn, set(numbers))
    if role == "subscriber":
        return _of_subscribers(tree, in_turn, set(numbers))
    verification = tree.get("keyVerification", {}).get("verification", {})
    uses_ledger = "ledger" in (verification.get("type"), verification.get("underlying"))
    if role == "client":
        in_turn = [
            by_domain[peer.partition(".")[2]] for peer in tree["workload"].get("gateways", [])
        ] or in_turn
    elif role not in MEMBERS and not (role == "device" and uses_ledger):
        return []
    return [in_turn[number % len(in_turn)] for number in numbers]


def _of_groups(tree: Tree, role: str, in_turn: Sequence[str], numbers: set[int]) -> list[str]:
    """The turns of programmed devices go on from group to group, as in DeviceLedgerPart."""
    groups = _groups(tree)
    devices = [name for name in groups if name in tree.get("devices", {})]
    before = (
        sum(
            int(group["count"])
            for name in takewhile(lambda name: name != role, devices)
            for group in groups[name]
            if group.get("ledger") != "false"
        )
        if role in devices
        else 0
    )
    names: list[str] = []
    begin = 0
    for group in groups[role]:
        members = [
            number for number in range(begin, begin + int(group["count"])) if number in numbers
        ]
        begin += int(group["count"])
        if members and group.get("ledger") != "false":
            names += group.get("organizations") or (
                [group["organization"]]
                if "organization" in group
                else [in_turn[(before + number) % len(in_turn)] for number in members]
            )
    return names


def _of_subscribers(tree: Tree, in_turn: Sequence[str], numbers: set[int]) -> list[str]:
    """Only those that anchor readings take a turn, as in AnchoringPart."""
    groups = tree["traffic"]["subscribers"]
    nodes = [
        group
        for group in (groups if isinstance(groups, list) else [groups])
        for _ in range(int(group["count"]))
    ]
    clients = [(number, group) for number, group in enumerate(nodes) if "anchorEvery" in group]
    return [
        group.get("organization") or in_turn[turn % len(in_turn)]
        for turn, (number, group) in enumerate(clients)
        if number in numbers
    ]


def _listed(names: Sequence[str]) -> str:
    distinct = list(dict.fromkeys(names))
    return (
        ", ".join(distinct) if len(distinct) <= MOST_NAMES else f"{distinct[0]}, …, {distinct[-1]}"
    )
