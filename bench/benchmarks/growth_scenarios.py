# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The scenarios of `bench growth`, each with any number of one thing, as bench/growth.yaml says."""

from __future__ import annotations

import itertools
import string
from dataclasses import dataclass, field
from functools import cache
from typing import Any, Mapping

import yaml

from iotledger import _core
from iotledger._base.places import DRIVER
from iotledger._base.points import yaml_text, yaml_value
from iotledger._writing.key_examples import example_of

FOLDER = DRIVER.parent / "bench"  # has growth.yaml, and the device program
LIST_SHAPES = ("named", "list", "rules", "groups", "texts", "names", "nodes")
DEFAULT_BASE = "traffic"


@dataclass(frozen=True)
class Multiplied:
    """Something that a scenario can have many of. bench/growth.yaml explains the fields."""

    name: str
    key: str
    entry: str = ""
    value: str = ""
    base: str = ""
    settings: Mapping[str, Any] = field(default_factory=dict)
    also: Mapping[str, str] = field(default_factory=dict)
    size: int = 200
    quadratic: str = ""
    bounded: str = ""
    is_refused: bool = False
    is_check_only: bool = False
    baseline: str = ""

    def scenario(self, size: int) -> str:
        """Return the YAML of a scenario with this number of entries."""
        bases = _plan()["bases"]
        base = bases.get(self.base or self.key.partition(".")[0], bases[DEFAULT_BASE])
        root = _read(f"{{ network: {{ fidelity: message }}, {base} }}", size)
        for key, setting in self.settings.items():
            _put(root, key, _read(str(setting), size))
        _put(root, self.key, _read(self.value, size) if self.value else self.entries(size))
        for key, entry in self.also.items():
            _put(root, key, [_read(entry, size, number) for number in range(1, size + 1)])
        return str(yaml.safe_dump(root, default_flow_style=None, sort_keys=False))

    def baseline_scenario(self, size: int) -> str:
        """Return the YAML of the scenario that a run of this size is compared with."""
        return yaml_text(_read(f"{{ network: {{ fidelity: message }}, {self.baseline} }}", size))

    def entries(self, size: int) -> Any:
        """Return a list of entries, or a map if the key's entries have names."""
        entries = [_read(self.entry, size, number) for number in range(1, size + 1)]
        if _keys().get(self.key, {}).get("shape") not in ("named", "free"):
            return entries
        # The name of a group of devices cannot have digits.
        words = itertools.product(string.ascii_lowercase, repeat=3)
        return {"e" + "".join(word): entry for word, entry in zip(words, entries)}


@cache
def all_multiplied() -> dict[str, Multiplied]:
    """Return what growth.yaml lists, and each other key of the schema that holds a list."""
    listed = dict(_plan()["multiplied"])
    for key, row in _keys().items():
        if row["shape"] in LIST_SHAPES or isinstance(example_of(row), list):
            listed.setdefault(key, {"entry": _first_example(row)})
    return {
        name: Multiplied(
            name,
            key=fields.get("key", name),
            entry=str(fields.get("entry", "")),
            value=fields.get("value", ""),
            base=fields.get("base", ""),
            settings=fields.get("with", {}),
            also=fields.get("also", {}),
            size=fields.get("size", Multiplied.size),
            quadratic=fields.get("quadratic", ""),
            bounded=fields.get("bounded", ""),
            is_refused=fields.get("refused", False),
            is_check_only=fields.get("checkOnly", False),
            baseline=fields.get("baseline", ""),
        )
        for name, fields in listed.items()
    }


@cache
def _plan() -> Any:
    return yaml_value((FOLDER / "growth.yaml").read_text(encoding="utf-8"))


@cache
def _keys() -> dict[str, Any]:
    return {row["key"]: row for row in _core.schema()}


def _first_example(row: Mapping[str, Any]) -> str:
    """Return the first entry of a key's example as YAML. If it has a name, that is numbered."""
    example = example_of(row)
    if row["shape"] == "named":
        example = list(example.values())
    entry = example[0] if isinstance(example, list) else example
    if isinstance(entry, dict) and "name" in entry:
        entry["name"] += "<n>"
    return yaml_text(entry)


def _read(template: str, size: int, number: int = 1) -> Any:
    """Return the value of a YAML text of growth.yaml."""
    moment = f"{1 + number % 10}s"
    text = template.replace("<N>", str(size)).replace("<n>", str(number)).replace("<t>", moment)
    return yaml_value(text.replace("meters:", f"{FOLDER / 'meters.py'}:"))


def _put(root: dict[str, Any], key: str, value: Any) -> None:
    """Set a key of the schema. Within a list, it goes to the first entry, which may be new."""
    *steps, last = key.split(".", 1) if key.startswith("sweep.") else key.split(".")
    place: Any = root
    for depth, step in enumerate(steps):
        name = step.removesuffix("[]")
        if step == "*":
            place = next(iter(place.values()))
            continue
        has_entries = step.endswith("[]") or steps[depth + 1 : depth + 2] == ["*"]
        if name not in place and has_entries:
            place[name] = all_multiplied()[".".join([*steps[:depth], name])].entries(1)
        place = place.setdefault(name, {})
        if isinstance(place, list):
            place = place[0]
    place[last] = value
