# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The energy figures of a scenario as factors. No key names those of a profile, so a variant gets
an edited copy.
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
from .factors import COST, Change, Factor, multiple, number_in, of_quantity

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
    """@param tree the baseline

    @param hosts, cells the names of those with nodes
    @param links those in use, by key
    """
    sleeps = "devices" in tree or any(
        own.get("sleep") == "true" for own in groups_of(tree, "traffic", "publishers")
    )
    radios: dict[str, list[str]] = {}  # the keys that name each profile
    for key, link in links.items():
        if link.get("profile", "none") != "none":
            radios.setdefault(link["profile"], []).append(f"{key}.profile")
    for name, keys in radios.items():
        yield from _of_profile(
            name,
            "network",
            {field: keys for field in OF_RADIOS if sleeps or field not in OF_DEEP_SLEEP},
            OF_RADIOS,
        )
    for cell in cells:
        for field, meaning in OF_CELLS.items():
            if sleeps or field not in OF_DEEP_SLEEP:
                key = f"wifi.{cell}.power.{field}"
                yield of_quantity([key], key, tree["wifi"][cell]["power"][field], meaning)
    unused = {
        *(() if sleeps else (*OF_DEEP_SLEEP, "wake")),
        *(("sent", "received") if radios or cells else ()),
    }
    boards: dict[
        str, dict[str, list[str]]
    ] = {}  # likewise, for each figure that the host does not override
    for host in hosts:
        own = tree["hosts"][host]
        written = {
            field: (f"hosts.{host}.power.{field}", text)
            for field, text in own.get("power", {}).items()
        }
        if "wakeTime" in own:
            written["wakeTime"] = f"hosts.{host}.wakeTime", own["wakeTime"]
        for field in (field for field in OF_HOSTS if field not in unused):
            if field in written:
                key, text = written[field]
                yield of_quantity([key], key, text, OF_HOSTS[field])
            else:
                boards.setdefault(own["profile"], {}).setdefault(field, []).append(
                    f"hosts.{host}.profile"
                )
        if "battery" in own:
            key = f"hosts.{host}.battery.selfDischarge"
            yield of_quantity(
                [key], key, own["battery"]["selfDischarge"], "self-discharge per year"
            )
    for name, users in boards.items():
        yield from _of_profile(name, "hosts", users, OF_HOSTS)


def _of_profile(
    name: str, section: str, users: Mapping[str, list[str]], meanings: Mapping[str, str]
) -> Iterator[Factor]:
    """@param users for each figure, the keys that name the profile where that figure applies"""
    profile = _read(name, section)
    for field, figure in profile.get("energy", {}).items():
        value = figure.get("value", "") if isinstance(figure, dict) else figure
        if field in users and number_in(value):
            yield Factor(
                f"{Path(name).name.removesuffix('.yaml')}.energy.{field}",
                COST,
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
    return {
        key: _plain(node) for key, node in top.items() if key != accuracy.KEY
    }  # no copy was measured


def _plain(node: yaml.Node) -> Any:
    if isinstance(node, yaml.MappingNode):
        return {key: _plain(own) for key, own in accuracy.entries(node).items()}
    return list(map(_plain, node.value)) if isinstance(node, yaml.SequenceNode) else node.value


def _edit(profile: Tree, field: str, keys: Sequence[str], text: str) -> Change:
    edited = copy.deepcopy(dict(profile))
    edited["energy"][field] = {"value": text, "source": "varied by iot-ledger sensitivity"}
    return Change(
        dict.fromkeys(keys, ""),
        "".join(f"{key}: {json_text(own)}\n" for key, own in edited.items()),
    )
