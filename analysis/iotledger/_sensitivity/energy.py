# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The energy figures of a scenario as factors.

No key names those of a profile, so a variant gets an edited copy.
"""

from __future__ import annotations

import copy
import warnings
from functools import partial
from pathlib import Path
from typing import Any, Iterator, Mapping, Sequence

import yaml

from .._store import accuracy, profile_facts
from .._store.mentions import json_text
from .._subjects.failures import groups_of
from .factors import Change, Factor, Kind, multiple, number_in, of_quantity

# The figures of a profile's section `energy` (doc/radio-and-energy.rst).
OF_RADIOS = {
    "sent": "radio energy per byte sent",
    "received": "radio energy per byte received",
    "active": "radio power during a transfer",
    "activeTime": "time that a packet keeps the radio active",
    "awake": "radio power while awake",
    "wake": "radio energy to wake up",
    "listen": "radio energy per beacon",
    "join": "radio energy to join the network",
}
OF_HOSTS = {
    "idle": "idle power",
    "busy": "power with busy cores",
    "sleep": "power in deep sleep",
    "wake": "energy to boot",
    "wakeTime": "time to boot",
    "sent": "energy per byte sent",
    "received": "energy per byte received",
}
OF_CELLS = {
    "transmit": "radio power during a transfer",
    "listen": "radio power while awake",
    "join": "radio power while joining the network",
}
OF_DEEP_SLEEP = ("sleep", "wakeTime", "join")  # and a host's `wake`

Tree = Mapping[str, Any]


def factors(
    tree: Tree, hosts: Sequence[str], links: Mapping[str, Tree], cells: Sequence[str]
) -> Iterator[Factor]:
    """Yield the energy figures of a scenario's radios, Wi-Fi cells and hosts.

    @param tree the baseline
    @param hosts, cells the names of those with nodes
    @param links those in use, by key
    """
    sleeps = "devices" in tree or any(
        group.get("sleep") == "true" for group in groups_of(tree, "traffic", "publishers")
    )
    radios: dict[str, list[str]] = {}  # the keys that name each profile
    for key, link in links.items():
        if link.get("profile", "none") != "none":
            radios.setdefault(link["profile"], []).append(f"{key}.profile")
    for name, keys in radios.items():
        users = {field: keys for field in OF_RADIOS if sleeps or field not in OF_DEEP_SLEEP}
        yield from _of_profile(name, "network", users, OF_RADIOS)

    for cell in cells:
        for field, meaning in OF_CELLS.items():
            if sleeps or field not in OF_DEEP_SLEEP:
                key = f"wifi.{cell}.power.{field}"
                yield of_quantity([key], key, tree["wifi"][cell]["power"][field], meaning)

    unused: set[str] = set()
    if not sleeps:
        unused.update((*OF_DEEP_SLEEP, "wake"))
    if radios or cells:
        unused.update(("sent", "received"))
    yield from _of_hosts(tree, hosts, [field for field in OF_HOSTS if field not in unused])


def _of_hosts(tree: Tree, names: Sequence[str], fields: Sequence[str]) -> Iterator[Factor]:
    """Yield these energy figures of some hosts, from their keys or else from their profiles."""
    # The keys that name each profile, for each figure that the host does not override.
    boards: dict[str, dict[str, list[str]]] = {}
    for name in names:
        host = tree["hosts"][name]
        written = {
            field: (f"hosts.{name}.power.{field}", text)
            for field, text in host.get("power", {}).items()
        }
        if "wakeTime" in host:
            written["wakeTime"] = f"hosts.{name}.wakeTime", host["wakeTime"]
        for field in fields:
            if field in written:
                key, text = written[field]
                yield of_quantity([key], key, text, OF_HOSTS[field])
            else:
                users = boards.setdefault(host["profile"], {})
                users.setdefault(field, []).append(f"hosts.{name}.profile")
        if "battery" in host:
            key = f"hosts.{name}.battery.selfDischarge"
            text = host["battery"]["selfDischarge"]
            yield of_quantity([key], key, text, "self-discharge per year")
    for profile, users in boards.items():
        yield from _of_profile(profile, "hosts", users, OF_HOSTS)


def _of_profile(
    name: str, section: str, users: Mapping[str, list[str]], meanings: Mapping[str, str]
) -> Iterator[Factor]:
    """Yield the energy figures of a profile that are in use and are not 0.

    @param users for each figure, the keys that name the profile where that figure applies
    """
    profile = _read(name, section)
    for field, figure in profile.get("energy", {}).items():
        value = figure.get("value", "") if isinstance(figure, dict) else figure
        if field in users and number_in(value):
            yield Factor(
                f"{Path(name).name.removesuffix('.yaml')}.energy.{field}",
                Kind.COST,
                value,
                partial(_edit, profile, field, users[field]),
                partial(multiple, value),
                meanings[field],
            )


def _read(name: str, section: str) -> Tree:
    """A profile that the simulator has accepted, with each value as its text.

    @param section that names it
    """
    path = profile_facts.find_file(section, name, Path())
    top = accuracy.compose(path.read_bytes(), str(path))
    if not top:
        warnings.warn(
            f"{path}: its energy figures are not varied, because it is not standard YAML",
            stacklevel=2,
        )
    # An edited copy was not measured, so it makes no claim about its accuracy.
    return {key: _plain(node) for key, node in top.items() if key != accuracy.KEY}


def _plain(node: yaml.Node) -> Any:
    if isinstance(node, yaml.MappingNode):
        return {key: _plain(child) for key, child in accuracy.entries(node).items()}
    return list(map(_plain, node.value)) if isinstance(node, yaml.SequenceNode) else node.value


def _edit(profile: Tree, field: str, keys: Sequence[str], text: str) -> Change:
    edited = copy.deepcopy(dict(profile))
    edited["energy"][field] = {"value": text, "source": "varied by iot-ledger sensitivity"}
    return Change(
        dict.fromkeys(keys, ""),
        "".join(f"{key}: {json_text(value)}\n" for key, value in edited.items()),
    )
