# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Describes what a run of d7b8fd1f or an earlier release built, as today's runs do themselves."""

from __future__ import annotations

import copy
import io
import re
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any, Mapping

import pandas as pd

from ..._base.node_names import split_name
from ..._base.points import yaml_value
from .. import mentions
from .sentences import seconds_of

if TYPE_CHECKING:
    from ... import _core

Tree = dict[str, Any]  # a resolved scenario

# What stands in for a file that is gone, by the key that names it. A resolved scenario has the
# values of its link profiles.
HOST_STAND_IN = (
    "name: gone\ndescription: gone\nlibrary: gone\ndate: 2026-01-01\noperations: x86-server\n"
)
LINK_STAND_IN = (
    "name: gone\nlink: {rate: {value: 1Gbps, source: gone}, delay: {value: 0s, source: gone}}\n"
)
STAND_INS = {
    "crypto.profile": HOST_STAND_IN,
    "hosts.*.profile": HOST_STAND_IN,
    "network.link.profile": LINK_STAND_IN,
    "network.links.profile": LINK_STAND_IN,
    "traffic.publishers.times": "0\n",
    "platform.applications.times": "0\n",
}
MOST_ATTEMPTS = 8  # to have the simulator accept a scenario; each drops the keys that it refused
# Of a workload, the keys that decide what nodes it has.
OF_CLIENTS = ("clients", "connections", "gateways", "identities", "sdk", "workers")
# The roles of resources.csv that are no nodes, and the tiers of those that are no clients.
BESIDE_NODES = ("chaincode", "couchdb", "system")
TIERS = {
    **dict.fromkeys(("broker", "orderer"), "hub"),
    **dict.fromkeys(("ca", "gateway", "peer", "queue", "store", "subscriber"), "server"),
}
SECTIONS = {"attacker": "faults", "publisher": "traffic", "subscriber": "traffic"}
LOADS = {"application": "platform", "provider": "platform"}  # in addition to SECTIONS


def describe(scenario: Mapping[str, Any], folder: Path, resources: pd.DataFrame) -> dict[str, str]:
    """Return the tables of the description of a point that has stored none, as CSV by name.

    The simulator describes the stored scenario. If it cannot, there is only nodes.csv, with the
    names and roles.

    @param scenario resolved @param folder of the point, which need not exist
    @param resources the columns `node` and `role` of the point's resources.csv
    """
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as temporary:
        stand_ins: dict[str, str] = {}
        point = _read_scenario(scenario, folder, Path(temporary), stand_ins)
        if point is None:
            return {"nodes": _nodes_in(resources, scenario)}
        from ... import _core

        tables = _core.describe(point)
    tables["profiles"] = _with_stored_profiles(tables["profiles"], scenario, stand_ins)
    for path, value in stand_ins.items():
        tables["nodes"] = tables["nodes"].replace(Path(path).name, Path(value).name)
    return tables


def _with_stored_profiles(
    table: str, scenario: Mapping[str, Any], stand_ins: Mapping[str, str]
) -> str:
    """Return profiles.csv with the names of the profiles that are gone, without digests."""
    rows = pd.read_csv(io.StringIO(table), dtype=str, keep_default_na=False)
    for path, value in stand_ins.items():
        rows.loc[rows["profile"] == Path(path).stem, ["profile", "digest"]] = [Path(value).stem, ""]
    for kind, section, field in (("broker", "mqtt", "profile"), ("Fabric", "fabric", "costs")):
        value = str(scenario.get(section, {}).get(field, "none"))
        if value != "none":
            is_gone = (rows["kind"] == kind) & (rows["profile"] == "")
            rows.loc[is_gone, ["key", "profile"]] = [f"{section}.{field}", Path(value).stem]
    return str(rows.to_csv(index=False))


def _read_scenario(
    scenario: Mapping[str, Any], folder: Path, temporary: Path, stand_ins: dict[str, str]
) -> _core.Scenario | None:
    """Have the simulator read a stored scenario, without what it refuses today.

    @param temporary gets files in place of those that are gone
    @param stand_ins gets the value that each of their paths has replaced
    """
    try:
        from ... import _core
    except ImportError:
        return None

    def locate(mention: mentions.Mention) -> str | None:
        if "/" not in mention.value:
            return None
        for root in (folder, *folder.parents[:3]):  # a run's folder is below that of its point
            if (path := root / mention.value.removeprefix("../")).exists():
                return str(path.absolute())
        key = re.sub(r"^hosts\..*\.", "hosts.*.", mention.key)
        if key not in STAND_INS:
            return "none" if mention.kind is mentions.Kind.PROFILE else None
        path = temporary / f"stand-in-{len(stand_ins)}.yaml"
        path.write_text(STAND_INS[key], encoding="utf-8")
        stand_ins[str(path)] = mention.value
        return str(path)

    tree: Tree = yaml_value(mentions.replace(mentions.json_text(dict(scenario)), locate))
    tree.pop("sweep", None)
    for host in (tree.get("hosts") or {}).values():
        if host.get("profile") in stand_ins and ("battery" in host or "power" in host):
            idle = host.get("power", {}).get("idle", "0W")
            host["power"] = {"idle": idle, "busy": idle, **host.get("power", {})}
    for _ in range(MOST_ATTEMPTS):
        before = copy.deepcopy(tree)
        try:
            return _core.Scenario.parse(mentions.json_text(tree), str(folder / "scenario.yaml"))
        except _core.ScenarioError as error:
            for diagnostic in error.diagnostics:
                _drop_refused(tree, diagnostic.key)
        if tree == before:
            break
    return None


def _drop_refused(tree: Tree, key: str) -> None:
    """Take a key out of a scenario. A workload keeps its clients, and gets a plain round."""
    steps = re.sub(r"\[\d*\]", "", key).split(".")
    workload = tree.get("workload", {})
    if steps[0] == "workload" and steps[1:2] != ["operations"] and workload.get("rounds"):
        round_ = {"label": "gone", "operation": "gone", "txNumber": 1}
        tree["workload"] = {
            **{name: workload[name] for name in OF_CLIENTS if name in workload},
            "operations": {**workload.get("operations", {}), "gone": {"function": "gone"}},
            "rounds": [{**round_, "rateControl": {"type": "fixed-rate"}}],
        }
    elif len(steps) > 1:  # without a whole section, the nodes would be others
        _drop_steps(tree, steps)


def _drop_steps(tree: Any, steps: list[str]) -> None:
    if isinstance(tree, list):
        for entry in tree:
            _drop_steps(entry, steps)
    elif isinstance(tree, dict) and len(steps) == 1:
        tree.pop(steps[0], None)
    elif isinstance(tree, dict):
        _drop_steps(tree.get(steps[0]), steps[1:])


def _nodes_in(resources: pd.DataFrame, scenario: Mapping[str, Any]) -> str:
    """Return nodes.csv with what the names and roles in resources.csv tell."""
    devices = scenario.get("devices") or {}
    groups: dict[tuple[str, str, str], set[int]] = {}
    for node, role in zip(resources["node"], resources["role"]):
        if role in devices or role not in BESIDE_NODES:
            stem, number, suffix = split_name(node)
            # A name without a number is a group of its own.
            groups.setdefault((role, stem, suffix if number else "-"), set()).add(number)
    rows = []
    for (role, stem, suffix), numbers in groups.items():
        listed = ",".join(map(str, sorted(numbers)))
        names = stem if numbers == {0} else f"{stem}[{listed}]{suffix}"
        if role in devices:
            section, tier = "devices", "client"
        else:
            section, tier = SECTIONS.get(role, ""), TIERS.get(role, "client")
        bridged_to = "broker" if role == "broker" and numbers != {0} else ""
        load = scenario.get(LOADS.get(role, section)) or {}
        duration = seconds_of(load, "duration") if "duration" in load else None
        warm_up = 0.0 if _is_recorded(load.get(f"{role}s")) else None
        rows.append((1, role, names, len(numbers), section, tier, bridged_to, duration, warm_up))
    columns = [
        "run",
        "role",
        "names",
        "count",
        "section",
        "tier",
        "broker",
        "duration_s",
        "warm_up_s",
    ]
    return str(pd.DataFrame(rows, columns=columns).to_csv(index=False))


def _is_recorded(groups: Any) -> bool:
    """Return whether the one group of nodes, or all of a list, follow a recording."""
    groups = groups if isinstance(groups, list) else [groups]
    return all(isinstance(group, dict) and group.get("arrivals") == "recorded" for group in groups)
