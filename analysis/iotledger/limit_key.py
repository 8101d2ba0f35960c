# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The key whose limit is searched: where it stands in a scenario, and which values it takes."""

from __future__ import annotations

import copy
import math
import re
from dataclasses import dataclass
from functools import cache
from itertools import takewhile
from typing import Any, Iterator, Mapping, NamedTuple, Sequence

import yaml

from . import _core
from .points import parse_quantity
from .scenario import Scenario

# The units in which values are written, by base unit, the greatest first.
UNITS = {"s": ((1.0, "s"), (1e-3, "ms"), (1e-6, "us"), (1e-9, "ns")), "": ((1.0, ""),), "B": ((1.0, "B"),),
         "bit/s": ((1e9, "Gbps"), (1e6, "Mbps"), (1e3, "kbps"), (1.0, "bps"))}
BASES = {"time": "s", "size": "B", "rate": "bit/s", "count": "", "number": ""}  # by type of a key
# Keys of which more makes things easier, so that one asks for the least that will do.
RELIEVING = re.compile(r".*\.(interval|period|pause|rate|cores|speed|threads|workers|\w+Bandwidth|queue|\w+Buffer"
                       r"|max(Inflight|Queued|Connections)\w*|bridgedBrokers)")
FIRST = {"s": 1e-3, "B": 1024.0, "bit/s": 1e6, "": 1e-3}  # where the search begins if the key is 0


class Place(NamedTuple):
    """A single value of a resolved scenario."""

    steps: tuple[str | int, ...]  # keys of maps, and places in lists
    words: tuple[frozenset[str], ...]  # by which a user may name each step
    text: str

    @property
    def key(self) -> str:
        """Without its places in lists."""
        return ".".join(step for step in self.steps if isinstance(step, str))


def tree_of(scenario: Scenario) -> dict[str, Any]:
    """A scenario with all defaults, each value as its text."""
    tree: dict[str, Any] = yaml.load(scenario.to_yaml(), yaml.BaseLoader)
    return tree


@cache
def _lists() -> frozenset[str]:
    """The keys that hold entries. A scenario has a single group without a list around it."""
    return frozenset(row["key"].partition("[]")[0] for row in _core.schema() if "[]" in row["key"])


def _places(value: Any, above: Place = Place((), (), "")) -> Iterator[Place]:
    if isinstance(value, dict):
        if above.key in _lists() and isinstance(above.steps[-1], str):
            above = above._replace(words=(*above.words, frozenset(["0"])))
        for key, own in value.items():
            yield from _places(own, Place((*above.steps, key), (*above.words, frozenset([key.lower()])), ""))
    elif isinstance(value, list):
        for number, own in enumerate(value):
            names = [str(own[key]).lower() for key in ("label", "name") if isinstance(own, dict) and key in own]
            yield from _places(own, Place((*above.steps, number), (*above.words, frozenset([str(number), *names])), ""))
    else:
        yield above._replace(text=value)


def _fits(words: Sequence[str], place: Place) -> bool:
    """Whether some words name a place: they name its last step, and any of those before, in their order."""
    steps = iter(place.words[:-1])
    return words[-1] in place.words[-1] and all(any(word in names for names in steps) for word in words[:-1])


def _spell(place: Place, tree: Any) -> str:
    """`workload.rounds[create].txNumber`."""
    text = ""
    for step in place.steps:
        tree = tree[step]
        name = (tree.get("label") or tree.get("name") if isinstance(tree, dict) else None) or step
        text += f".{step}" if isinstance(step, str) else f"[{name}]"
    return text[1:]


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
        words = re.findall(r"[^.\[\]*\s]+", written.lower()) or [""]
        found = [place for place in _places(tree) if _fits(words, place)]
        found = [place for place in found if place.key.lower() == ".".join(words)] or found
        found = [place for place in found if place.key in scenario.core.written] or found  # rather than defaults
        if not found:
            plain = re.sub(r"\[.*?\]", "", written)
            others = [_spell(place, tree) for place in _places(tree) if _fits(plain.lower().split("."), place)]
            if others:
                raise ValueError(f"{written}: expected an entry that this scenario has, as in {', '.join(others[:4])}")
            scenario.copy().set(plain, 1)  # it knows which key may have been meant
            raise ValueError(f"{written}: expected a key that has a value in this scenario; give it one to begin with")
        if len({(place.key, place.text) for place in found}) > 1:
            raise ValueError(f"{written}: expected one key, found "
                             f"{', '.join(_spell(place, tree) for place in found[:4])}{' …' * (len(found) > 4)}")
        name = _spell(found[0], tree) if len(found) == 1 else found[0].key
        row = next((row for row in _core.schema() if re.fullmatch(
            re.escape(row["key"].replace("[]", "")).replace(r"\*", "[^.]+"), found[0].key)), {"type": "", "range": ""})
        quantity = parse_quantity(found[0].text)
        if quantity is None or row["type"] not in (*BASES, "", "text"):
            raise ValueError(f"{name}: expected a key that holds a number, got '{found[0].text}'")
        unit = BASES.get(row["type"], quantity[1])
        is_whole = unit == "B" or row["type"] == "count" or (
            row["type"] not in BASES and found[0].text.isdecimal() and not name.lower().endswith("tps"))
        ends = [number[0] for text in row["range"].split() if (number := parse_quantity(text))]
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
            length = next((own for own in range(1, len(names)) if ".".join(names[:own]) in _lists()), len(names))
            names = names[:1 if names == ["workload", "rounds"] else length]
            found[".".join(names)] = at(tree, names)
        return found


def at(tree: Any, steps: Sequence[str | int]) -> Any:
    """What stands at a place."""
    for step in steps:
        tree = tree[step]
    return tree
