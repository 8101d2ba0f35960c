# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The key whose limit is searched: where it stands in a scenario, and which values it takes."""

from __future__ import annotations

import copy
import math
import re
from dataclasses import dataclass
from itertools import takewhile
from typing import Any, Mapping, Sequence

import yaml

from .. import _core
from .._base.points import parse_quantity
from .._runs import key_places
from .._runs.scenario import Scenario

# The units in which values are written, by base unit, the greatest first.
UNITS = {"s": ((1.0, "s"), (1e-3, "ms"), (1e-6, "us"), (1e-9, "ns")), "": ((1.0, ""),), "B": ((1.0, "B"),),
         "bit/s": ((1e9, "Gbps"), (1e6, "Mbps"), (1e3, "kbps"), (1.0, "bps"))}
BASES = {"time": "s", "size": "B", "rate": "bit/s", "count": "", "number": ""}  # by type of a key
# Keys of which more makes things easier, so that one asks for the least that will do.
RELIEVING = re.compile(r".*\.(interval|period|pause|rate|cores|speed|threads|workers|\w+Bandwidth|queue|\w+Buffer"
                       r"|max(Inflight|Queued|Connections)\w*|bridgedBrokers)")
FIRST = {"s": 1e-3, "B": 1024.0, "bit/s": 1e6, "": 1e-3}  # where the search begins if the key is 0


def tree_of(scenario: Scenario) -> dict[str, Any]:
    """A scenario with all defaults, each value as its text."""
    tree: dict[str, Any] = yaml.load(scenario.to_yaml(), yaml.BaseLoader)
    return tree


@dataclass(frozen=True)
class Key:
    """A key that holds a number. In a list, it may stand for the same field of several entries."""

    name: str
    places: tuple[tuple[str | int, ...], ...]
    unit: str  # of UNITS
    is_whole: bool
    least: float
    greatest: float
    value: float  # in the scenario

    @classmethod
    def of(cls, scenario: Scenario, written: str) -> Key:
        """Finds a key by its name, or by enough of it. @throws ValueError if there is no one such number"""
        tree = tree_of(scenario)
        found = key_places.find(tree, written, scenario.core.written)
        if not found:
            plain = re.sub(r"\[.*?\]", "", written)
            scenario.copy().core.set(plain, "1", "Scenario.set")  # it knows which key may have been meant
            raise ValueError(f"{written}: expected a key that has a value in this scenario; give it one to begin with")
        name = key_places.spell(found[0], tree) if len(found) == 1 else found[0].key
        row = next((row for row in _core.schema() if re.fullmatch(
            re.escape(row["key"].replace("[]", "")).replace(r"\*", "[^.]+"), found[0].key)), {"type": "", "range": ""})
        text = found[0].text or ""
        quantity = parse_quantity(text)
        if quantity is None or row["type"] not in (*BASES, "", "text"):
            raise ValueError(f"{name}: expected a key that holds a number, got '{text}'")
        unit = BASES.get(row["type"], quantity[1])
        is_whole = unit == "B" or row["type"] == "count" or (
            row["type"] not in BASES and text.isdecimal() and not name.lower().endswith("tps"))
        ends = [number[0] for word in row["range"].split() if (number := parse_quantity(word))]
        least = max(ends[0] if ends else 0.0, 1.0 if is_whole or unit == "bit/s" else 1e-9)
        return cls(name, tuple(place.steps for place in found), unit, is_whole, least,
                   ends[1] if len(ends) > 1 else 1e9 if unit != "bit/s" else 1e13, quantity[0])

    @property
    def is_relieving(self) -> bool:
        """Whether a greater value makes things easier, as of a link's rate."""
        return bool(RELIEVING.fullmatch(self.name))

    def read(self, text: object) -> float:
        """A value that a user has written, in the base unit. @throws ValueError"""
        quantity = parse_quantity(str(text))
        if quantity is None or quantity[1] not in ("", self.unit) or quantity[0] < 0:
            raise ValueError(f"{self.name}: expected a value such as {self.write(self.near(self.value))}, got '{text}'")
        return quantity[0]

    def near(self, value: float) -> float:
        """The nearest value that the key takes and that has three digits."""
        value = float(f"{min(max(value or FIRST[self.unit], self.least), self.greatest):.3g}")
        return min(max(round(value) if self.is_whole else value, self.least), self.greatest)

    def write(self, value: float) -> str:
        """As a scenario has it."""
        factor, unit = next((own for own in UNITS[self.unit] if value >= own[0]), UNITS[self.unit][-1])
        number = value / factor
        return f"{round(number) if math.isclose(number, round(number)) else float(f'{number:.9g}')}{unit}"

    def put(self, tree: dict[str, Any], value: float) -> dict[str, Any]:
        """A resolved scenario with this value."""
        tree = copy.deepcopy(tree)
        for steps in self.places:
            at(tree, steps[:-1])[steps[-1]] = self.write(value)
        return tree

    def settings(self, tree: Mapping[str, Any]) -> dict[str, Any]:
        """What to set in a scenario for it to have the value that a resolved one has."""
        found = {}
        for steps in self.places:  # a list is set as a whole; rounds with what a file of Caliper's has set
            names = [str(step) for step in takewhile(lambda step: isinstance(step, str), steps)]
            length = next((own for own in range(1, len(names)) if ".".join(names[:own]) in key_places.lists()),
                          len(names))
            names = names[:1 if names == ["workload", "rounds"] else length]
            found[".".join(names)] = at(tree, names)
        return found


def at(tree: Any, steps: Sequence[str | int]) -> Any:
    """What stands at a place."""
    for step in steps:
        tree = tree[step]
    return tree
