# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Gives results of earlier releases the tables and fields that a new result has.

No other module takes anything out of the sentences of these releases, or works out their network.
"""

from __future__ import annotations

import copy
import io
import math
import re
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Collection, Mapping, Sequence

import pandas as pd

from .._base import causes
from .._base.described import ATTACKS, FAULTS, Cause
from .._base.node_names import split_name
from .._base.points import parse_quantity, yaml_value
from . import mentions

if TYPE_CHECKING:
    from .. import _core

Tree = dict[str, Any]  # a resolved scenario

TEXTS = ("peer", "channel", "round", "code", "cause")
NUMBERS = ("count", "seconds")
# How b5a53e74 and earlier releases worded the events that the analysis reads, as far as it reads
# them.
SENTENCES = {
    "backlog-overflow": r"(?P<count>\d+) ",
    "commits-resumed": r"(?P<channel>\S+)",
    "connection-lost": r"(?P<peer>\S+?)(?:: (?P<cause>.*))?$",
    "connection-restored": r"(?P<peer>\S+)$",
    "failed": r"(?P<round>.*?) (?P<count>\d+) (?P<code>[A-Z_]+)(?:: ?(?P<cause>.*))?$",
    "leader-elected": r"(?P<channel>\S+)",
    "messages-lost": r"(?P<channel>\S+) (?P<count>\d+)",
    "refused": r".*?: (?P<cause>.*)",
    "rejected": r"(?P<channel>\S+) block \d+: (?P<code>\w+)",
    "telemetry-heard": r"(?P<seconds>\d+(?:\.\d+)?)",
    "telemetry-lost": r"(?P<count>\d+) (?P<cause>.*)",
}
# How d7b8fd1f and earlier releases, which have no causes.csv, worded errors of gRPC and Fabric.
NEXT_NODE = r"; \S+:\d+: "
CHAINCODE_ERROR = re.compile(
    rf"(?s)chaincode response \d+, (?:\w+ failed: transaction ID: \w+: )?(.+?)(?:{NEXT_NODE}|$)"
)
CHAINCODE_ERRORS = {
    Cause.UNKNOWN_FUNCTION: "not found in contract|Contract not found|Incorrect number of params",
    Cause.NO_RICH_QUERIES: "not supported for leveldb",
    Cause.UNKNOWN_COLLECTION: r"collection \S+ (could not be found|not defined)",
}
ERRORS = {
    Cause.ENDORSEMENT_MISMATCH: "do not match",
    Cause.CALL_TIMEOUT: "timeout|timed out|deadline exceeded",
    Cause.ENDORSER_LIMIT: "Endorser, exceeding concurrency limit",
    Cause.DELIVER_LIMIT: "Deliver, exceeding concurrency limit",
    Cause.CONCURRENCY_LIMIT: "exceeding concurrency limit",
}
TCP_REFUSED = ("connection-lost", "connection refused")  # elsewhere, a broker refused a CONNECT
# Of the types of messages.csv; the others verify a key.
OPERATIONS = {
    "data": "datasend",
    **dict.fromkeys(("register", "keys"), "register"),
    **dict.fromkeys(("topic-register", "topic-list", "topic-keys"), "topic-register"),
    **dict.fromkeys(("topic-subscribe", "topic-private"), "topic-subscribe"),
}
# The same releases have no faults.csv. These events end their faults.
ENDED_BY = {
    **dict.fromkeys(("crash", "stop"), "restart"),
    **{name: f"{name}-ended" for name in ("compromise", "forge-endorsement", "replay")},
    **{name: f"{name}-ended" for name in ("degrade", "freeze", "link-down", "partition")},
}
UNENDED = ("alter-data", "replay-token")  # they last, but no event tells their end
OF_ATTACKERS = ("flood", "replay", "revoked-certificate", "sybil")  # no event tells their begin
OF_CHAINCODE = re.compile(r"chaincode( \S+)?: ")  # how a warning of a real chaincode begins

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


def describe(
    scenario: Mapping[str, Any], folder: Path, read_resources: Callable[[], pd.DataFrame]
) -> dict[str, str]:
    """Return the tables of the description of a point that has stored none, as CSV by name.

    The simulator describes the stored scenario. If it cannot, there is only nodes.csv, with the
    names and roles.

    @param scenario resolved @param folder of the point, which need not exist
    @param read_resources returns the columns `node` and `role` of the point's resources.csv
    """
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as temporary:
        stand_ins: dict[str, str] = {}
        point = _read_scenario(scenario, folder, Path(temporary), stand_ins)
        if point is None:
            return {"nodes": _nodes_in(read_resources(), scenario)}
        from .. import _core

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
        from .. import _core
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
        duration = _seconds(load, "duration") if "duration" in load else None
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


def with_top_nodes(load: pd.DataFrame) -> pd.DataFrame:
    """Return the rows of load.csv, with `since_s`, `top_node` and `top_busy_s` where they lack.

    Earlier releases recorded only the busiest node of each sample. Its sum is an upper bound.
    """
    if "top_busy_s" in load and load["top_busy_s"].notna().all():
        return load
    seconds = load["busy"] * (load["time_s"] - load["begin_s"])
    groups = [load[column] for column in ("point", "run", "kind", "role")]
    old = load.assign(
        since_s=0.0, top_node=load["node"], top_busy_s=seconds.groupby(groups).cumsum()
    )
    if "top_busy_s" not in load:
        return old
    is_new = load["top_busy_s"].notna()
    return pd.concat([load[is_new], old[~is_new]]).sort_index()


def stored_diagnostics(manifest: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the warnings of a manifest, each as `Diagnostic.to_dict` has it.

    d7b8fd1f and earlier releases stored only lines, each of which becomes a reason.
    """
    stored = manifest.get("diagnostics") or [
        {"code": "chaincode" if OF_CHAINCODE.match(line) else "other", "reason": line}
        for line in manifest.get("warnings", ())
    ]
    empty = dict.fromkeys(("file", "key", "expected", "hint"), "")
    return [
        {**empty, "line": 0, "value": None, "more": 0, "is_secret": False, **warning}
        for warning in stored
    ]


def read_cause(event: str, cause: str) -> tuple[str, str]:
    """Return `cause_code` and `message` of causes.csv for a cause that a run stored without them.

    The code is empty if the analysis does not need it.
    """
    if event != "failed":
        if (event, cause) == TCP_REFUSED:
            return Cause.TRANSPORT_REFUSED, ""
        return causes.CODES.get(cause.partition(": ")[0]) or _first_match(ERRORS, cause), ""
    if found := CHAINCODE_ERROR.search(cause):
        return _first_match(CHAINCODE_ERRORS, found[1]) or Cause.CHAINCODE_ERROR, found[1]
    return _first_match({**ERRORS, **CHAINCODE_ERRORS}, cause), re.split(NEXT_NODE, cause)[-1]


def _first_match(patterns: Mapping[str, str], text: str) -> str:
    return next((code for code, pattern in patterns.items() if re.search(pattern, text)), "")


def with_operations(messages: pd.DataFrame) -> pd.DataFrame:
    """Return the rows of messages.csv, with the column `operation` filled in where it is not."""
    if "operation" in messages and messages["operation"].notna().all():
        return messages
    operations = messages["message"].map(OPERATIONS).fillna("pubcheck")
    is_for_topic = messages["detail"].astype(str).str.startswith("for topic")
    return messages.assign(operation=operations.mask(is_for_topic, "topic-send"))


def with_faults(
    faults: pd.DataFrame,
    events: pd.DataFrame,
    scenario: Callable[[int], Mapping[str, Any]],
    described: Collection[tuple[int, int]],
) -> pd.DataFrame:
    """Return the rows of faults.csv, with those of the runs of earlier releases.

    @param scenario returns the resolved scenario of a point
    @param described the point and run of each run that has stored its description
    """
    written = {*zip(faults["point"], faults["run"]), *described}
    rows = [
        (point, run, *period)
        for (point, run), of_run in events.groupby(["point", "run"])
        if (point, run) not in written
        for period in _periods(of_run, scenario(point).get("faults") or ())
    ]
    if not rows:
        return faults
    found = pd.DataFrame(rows, columns=["point", "run", "type", "node", "begin_s", "end_s"])
    return pd.concat([faults, found], ignore_index=True) if len(faults) else found


def _periods(events: pd.DataFrame, planned: Sequence[Mapping[str, Any]]) -> list[list[Any]]:
    """Return the type, node, begin and end of each fault of a run.

    The events do not say which of several overlapping faults ends, so the oldest one does.
    """
    missed = set(zip(events["event"], events["node"]))
    attacks = [
        fault for fault in planned if fault["type"] in OF_ATTACKERS and not fault.get("node")
    ]
    found: list[list[Any]] = []
    for number, fault in enumerate(attacks, 1):
        kind, node, begin = fault["type"], f"attacker{number}", _seconds(fault, "at")
        end = begin if kind == "revoked-certificate" else _seconds(fault, "until") or math.nan
        if (f"{kind}-missed", node) not in missed:
            found.append([kind, node, begin, end])
    origin = 0.0  # from which the times of the faults of nodes count
    lasting: dict[tuple[str, str], list[list[Any]]] = {}  # by the event that ends them, and node
    for time, node, event in zip(events["time_s"], events["node"], events["event"]):
        if periods := lasting.get((event, node)):
            # One event ends all attacks on a node, as each replaces the one before it.
            ends_all = event.removesuffix("-ended") in ATTACKS
            for period in list(periods) if ends_all else periods[:1]:
                period[-1] = time
                periods.remove(period)
        elif event == "load-began":
            origin = time
        elif event in ENDED_BY:
            found.append([event, node, time, math.nan])
            lasting.setdefault((ENDED_BY[event], node), []).append(found[-1])
        elif event in UNENDED:
            ends = [
                _seconds(fault, "until")
                for fault in planned
                if fault["type"] == event and math.isclose(origin + _seconds(fault, "at"), time)
            ]
            found.append([event, node, time, origin + max(ends) if any(ends) else math.nan])
        elif event in FAULTS:
            found.append([event, node, time, time])
    return found


def _seconds(fault: Mapping[str, Any], field: str) -> float:
    """Return a time of a fault or a section in a resolved scenario; 0 if it is not set."""
    seconds, _ = parse_quantity(str(fault.get(field, "0s"))) or (0.0, "s")
    return seconds


def with_fields(events: pd.DataFrame) -> pd.DataFrame:
    """Fills in the fields of the runs that have none. A sweep may mix such runs with newer ones.

    @param events with `point`, `run` and all fields: empty texts, and no numbers
    """
    has_any = (events[list(TEXTS)] != "").any(axis=1) | events[list(NUMBERS)].notna().any(axis=1)
    old = events[~has_any.groupby([events["point"], events["run"]]).transform("any").astype(bool)]
    events = events.astype(dict.fromkeys(NUMBERS, float))
    for event, rows in old[old["event"].isin(SENTENCES)].groupby("event"):
        for field, values in rows["detail"].str.extract(f"(?s)^{SENTENCES[event]}").items():
            events.loc[rows.index, field] = (
                values.astype(float) if field in NUMBERS else values.fillna("")
            )
    return events
