# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Changes one key of a scenario, and compares what the two runs record."""

import enum
import hashlib
import math
import re
import tempfile
from dataclasses import dataclass
from pathlib import Path

import yaml

import iotledger as il
from iotledger._base.points import parse_quantity
from iotledger._runs.session import Session
from iotledger._writing.key_examples import bounds_of, example_of

# These tables repeat the scenario, so that they differ whether or not a value has an effect.
DESCRIPTIONS = {"nodes", "network", "parameters", "profiles", "properties", "work", "faults"}
# A key of one of these would add its section, and so make another scenario.
SECTIONS = {
    "traffic",
    "keyVerification",
    "authentication",
    "devices",
    "fabric",
    "workload",
    "platform",
    "storage",
    "serve",
}
UNITS = {"time": ("ns", 1e9), "size": ("B", 1), "rate": ("bps", 1), "count": ("", 1)}
FACTORS = (8, 1 / 8, 1000)  # by which a number is changed, until one changes a result
UNUSED = ("unused-value", "unused-cost")  # the codes that say that no node takes a value
# Values in place of a key's example, which is that of another scenario; by the end of the key.
VALUES = {
    "topic": ["other/{node}", "other/#"],
    "nodes": [["publisher2"], ["publisher*"], ["*"]],
    "profile": ["esp32", "x86-server", "lte-m", "nb-iot", "aws-iot-core"],
    "crypto.profile": ["raspberry-pi-4"],  # no server runs on a microcontroller
    "devices.startSpread": ["3s"],
    "fabric.costs": ["none"],
    "fabric.version": ["2.4", "3.1"],
    "crypto.operations": [{"sha-256": "3ms"}],
    "hosts.*.operations": [{"sha-256": "3ms"}],
    "hosts.*.power": [{"idle": "3W", "busy": "70W"}],
    "[].broker": ["broker1", "broker2"],
    "*.broker": ["broker1"],
    "gateways.broker": ["broker1"],
    "organization": ["Org2"],
    "workload.gateways": [["peer1.org2"]],
    "wifi": [{"yard": {"nodes": ["subscriber*"]}}],
    "wifi.*.rate": ["6Mbps"],
    "loss": [0.2],
    "delayProbability": [1],
    "indexes": [["Color"]],
    "endorsers": [["Org2MSP"]],
    "faults": [[{"type": "link-down", "node": "*", "at": "1s", "duration": "1s"}]],
    "explore.faults": [2],
    "serve.fabric[].node": ["guest3"],
    "workload.operations": [{"CreateAsset": {"function": "ReadAsset", "arguments": ["a"]}}],
    "maxQos": [0],
    "check": ["plant:judge"],
    "cutRule": ["plant:Rule"],
    "users[].name": ["other"],
    "credentials[].user": ["other"],
    "topics[].subscribers": [[3, 4]],
    "authentication.device": ["server"],
}


class Effect(enum.Enum):
    """What a value does. Of several values of a key, the first effect in this order counts."""

    FALSE_WARNING = enum.auto()  # no node is said to take the value, but the results differ
    CHANGED = enum.auto()
    WARNED = enum.auto()
    DECLARED = enum.auto()  # as a limit, a timer or an output option
    SILENT = enum.auto()
    REFUSED = enum.auto()
    SAME_SCENARIO = enum.auto()


@dataclass(frozen=True)
class Trial:
    key: str
    value: object
    effect: Effect


def digest(table, idle):
    rows = table.read_text().splitlines()
    kept = [row for row in rows if not any(name in row for name in idle)]
    return hashlib.sha256("\n".join(kept).encode()).digest()


def record(scenario, idle):
    """Return a digest of each table of a run, without the rows that name an idle node."""
    with tempfile.TemporaryDirectory() as folder:
        traces = {"pcap": [], "netanim": False, "messages": False, "export_blocks": False}
        session = Session(scenario.core, 1, Path(folder), traces, scenario.objects)
        session.start()
        session.advance()
        session.finish()
        return {
            table.stem: digest(table, idle)
            for table in Path(folder).glob("*.csv")
            if table.stem not in DESCRIPTIONS
        }


def resolve(scenario):
    """Return a scenario with its defaults, but without the predefined operations of chaincodes."""
    resolved = yaml.safe_load(scenario.to_yaml())
    operations = resolved.get("workload", {}).get("operations", {})
    for name in list(operations):
        if f"workload.operations.{name}.function" not in scenario.core.written:
            del operations[name]
    return resolved


def find_places(pattern, resolved):
    """Return the keys that a row of the schema stands for in a scenario, each with its value."""
    places = [("", resolved)]
    for step in re.findall(r"\[\]|[^.\[\]]+", pattern):
        inner = []
        for key, value in places:
            if step == "[]":
                entries = [value] if isinstance(value, dict) else value or []
                inner += [(f"{key}[{index}]", entry) for index, entry in enumerate(entries)]
            elif step == "*":
                named = (value or {}).items()
                inner += [
                    (f"{key}.{name}", entry) for name, entry in named if isinstance(entry, dict)
                ]
            else:
                inner.append(
                    (f"{key}.{step}", value.get(step) if isinstance(value, dict) else None)
                )
        places = inner
    return [(key.removeprefix("."), value) for key, value in places]


def scale(row, current):
    """Return larger and smaller numbers than the current one, within the key's range."""
    amount = (parse_quantity(str(current)) or (0,))[0]
    if row["type"] == "number":
        return [amount * 2, amount / 2] if amount else []
    unit, size = UNITS[row["type"]]
    least, most = ((parse_quantity(bound) or (None,))[0] for bound in bounds_of(row))
    factors = FACTORS[:2] if row["load"] or row["type"] == "count" else FACTORS
    numbers = [min(max(amount * factor, least or 0), most or math.inf) for factor in factors]
    return [f"{round(number * size)}{unit}" for number in numbers if round(number * size) > 0]


def list_values(row, current):
    """Return values of a key that differ from its current one."""
    if current is None and row["default"]:
        current = yaml.safe_load(row["default"])
    ends = [end for end in VALUES if row["key"].endswith(end)]
    if row["type"] == "flag":
        values = [True, False]
    elif ends:
        values = VALUES[max(ends, key=len)]
    elif row["choices"]:
        values = [yaml.safe_load(choice) for choice in row["choices"]]
    elif row["type"] in ("number", *UNITS):
        values = [*scale(row, current), example_of(row)]
    else:
        values = [example_of(row)]
    return [value for value in values if value is not None and str(value) != str(current)]


def list_changes(row, resolved):
    """Return each place of a key in a scenario, with the values to try there."""
    section = re.match(r"\w+", row["key"])[0]
    if section in SECTIONS and section not in resolved:
        return []
    places = find_places(row["key"], resolved)
    changes = [(key, list_values(row, current)) for key, current in places]
    return [(key, values) for key, values in changes if values]


def is_about(warning, row):
    """Return whether a warning names a row's key, a map around it, or a key within it."""
    named = re.sub(r"\[\d*\]", "", warning.key).split(".")
    pattern = row["key"].replace("[]", "").split(".")
    return all(step in (name, "*") for name, step in zip(named, pattern))


class Bench:
    """A scenario with the results of its run."""

    def __init__(self, scenario, idle=()):
        self.scenario = scenario
        self.idle = idle
        self.text = scenario.to_yaml()
        self.resolved = resolve(scenario)
        self.warnings = {(w.code, w.key, w.value) for w in scenario.diagnostics}
        self.tables = record(scenario, idle)

    def find_effect(self, row, key, value):
        try:
            changed = self.scenario.copy().set(key, value)
        except il.ScenarioError:
            return Effect.REFUSED
        warnings = [w for w in changed.diagnostics if (w.code, w.key, w.value) not in self.warnings]
        codes = {warning.code.label for warning in warnings if is_about(warning, row)}
        is_unused = not codes.isdisjoint(UNUSED)
        if codes and not is_unused:
            return Effect.WARNED
        if row["kind"] and not is_unused:
            return Effect.DECLARED
        if not is_unused and changed.to_yaml() == self.text:
            return Effect.SAME_SCENARIO
        try:
            is_same = record(changed, self.idle) == self.tables
        except (ValueError, il.RunError):  # of a device program, too
            return Effect.REFUSED
        if is_unused:
            return Effect.WARNED if is_same else Effect.FALSE_WARNING
        return Effect.SILENT if is_same else Effect.CHANGED

    def try_key(self, row):
        """Return the most telling trial at each place of a key."""
        trials = []
        for key, values in list_changes(row, self.resolved):
            tried = []
            for value in values:
                tried.append(Trial(key, value, self.find_effect(row, key, value)))
                if tried[-1].effect.value <= Effect.DECLARED.value:
                    break
            trials.append(min(tried, key=lambda trial: trial.effect.value))
        return trials
