# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The key whose limit is searched: where it stands in a scenario, and which values it takes."""

from __future__ import annotations

import contextlib
import copy
import math
import re
from dataclasses import dataclass, replace
from itertools import takewhile
from typing import Any, Mapping, Sequence

from .. import _core
from .._base.key_traits import find_traits
from .._base.key_values import Amount
from .._base.points import PLAIN_BASES, parse_quantity, yaml_texts
from .._runs.scenario import Scenario
from .._store import key_rows

Steps = tuple[str | int, ...]  # as a `Place` has them

# The units in which values are written, by base unit, the greatest first.
UNITS = {
    "s": ((1.0, "s"), (1e-3, "ms"), (1e-6, "us"), (1e-9, "ns")),
    "": ((1.0, ""),),
    "B": ((1.0, "B"),),
    "bit/s": ((1e9, "Gbps"), (1e6, "Mbps"), (1e3, "kbps"), (1.0, "bps")),
    "mAh": ((1.0, "mAh"),),
    "Wh": ((1.0, "Wh"),),
    "W": ((1.0, "W"), (1e-3, "mW"), (1e-6, "uW"), (1e-9, "nW")),
    "A": ((1.0, "A"), (1e-3, "mA"), (1e-6, "uA"), (1e-9, "nA")),
    "V": ((1.0, "V"),),
}
# The units in which a capacity is searched, by base unit, each with its factor to that base unit.
CAPACITIES = {"C": (3.6, "mAh"), "J": (3600.0, "Wh")}
DRAWN = ("W", "A")  # the base units of a power, which a supply voltage converts into each other
LONG_TIMES = ((86400.0, "d"), (3600.0, "h"), (60.0, "min"), *UNITS["s"])
BASES = {"time": "s", "size": "B", "rate": "bit/s", "count": "", "number": ""}  # by type of a key
# A plug-in's parameters declare no direction. With these names, a higher value is a lighter load.
INTERVALS = (".interval", ".period")
WIFI_RATE = re.compile(r"wifi\.[^.]+\.rate")  # takes only the few rates of its standard
FIRST = {
    "s": 1e-3,
    "B": 1024.0,
    "bit/s": 1e6,
    "": 1e-3,
    "mAh": 1.0,
    "Wh": 1e-3,
    "W": 1e-3,
    "A": 1e-3,
    "V": 1.0,
}  # the first value if the key is 0
# For the number of organizations. Each adds an endorsement that all others check, so the cost grows
# with its square.
COUNT_STRIDE = 2.0


class NoNumber(ValueError):
    """A key exists, but has no numeric value in the scenario."""


@dataclass(frozen=True)
class KnownPlace:
    """Has the fields of a `_core.Place`, for a value that need not be searched for."""

    steps: list[str | int]
    key: str
    name: str
    text: str


def tree_of(scenario: Scenario) -> dict[str, Any]:
    """A scenario with all defaults, each value as its text. The steps of a key lead through it."""
    tree: dict[str, Any] = yaml_texts(scenario.to_yaml())
    if len(tree["faults"]) > 1:  # they are printed in another order than that of the file
        tree["faults"] = yaml_texts(_core.Places(scenario.core).to_yaml())["faults"]
    return tree


@dataclass(frozen=True)
class Key:
    """A key that holds a number. It may stand for the same field of several entries or groups,
    which keep their proportions. Its value is then the total of their counts, or the greatest of
    their other values.
    """

    name: str
    places: tuple[Steps, ...]
    unit: str  # of UNITS
    is_whole: bool
    least: float
    greatest: float
    value: float  # in the scenario
    groups: tuple[str, ...] = ()  # the name of the key at each place, if there are several
    weights: tuple[float, ...] = ()  # their proportions; none: each place has the key's value
    is_total: bool = False
    stride: float = math.inf  # a new load is at most this many times the greatest so far
    is_long: bool = False  # whether it is a time that is written in LONG_TIMES
    voltage: float | None = None  # [V] of the supply, if the key is a power

    @classmethod
    def of(cls, scenario: Scenario, written: str) -> Key:
        """Finds a key by its name, or by enough of it. @throws ValueError if there is no one such
        number
        """
        places = _core.Places(scenario.core)
        given = scenario.core.written
        if written.lower().rpartition(".")[2] == "battery":
            written += ".capacity"
        scaled = _scaled(places.match(written, given), written)
        found = scaled or places.find(written, given)
        if cell := next(
            filter(WIFI_RATE.fullmatch, (written, *(place.key for place in found))), None
        ):
            raise ValueError(
                f"{cell}: expected a key with a continuous range, but a Wi-Fi standard has "
                "only a few rates; compare them with a sweep instead"
            )
        if not found:
            plain = re.sub(r"\[.*?\]", "", written)
            if places.match(written, given, is_single=False):
                raise NoNumber(
                    f"{written}: expected a key with a numeric value, got a map or a list"
                )
            if plain.lower().endswith("battery.capacity"):
                raise ValueError(
                    f"{written}: expected a host with a battery to start from, such as "
                    "hosts.publisher.battery: 2400mAh"
                )
            if "*" not in plain:
                _check_known(scenario, plain)
            raise NoNumber(
                f"{written}: expected a key that has a value in this scenario; set a starting value"
            )
        if _row(found[0].key).get("single") and isinstance(found[0].steps[-1], str):
            _check_single(scenario, found[0])
        parts = [cls._at(place, scenario) for place in found]
        if len(parts) == 1:
            return parts[0]
        key = replace(
            parts[0],
            name=found[0].key,
            places=tuple(part.places[0] for part in parts),
            groups=tuple(part.name for part in parts),
        )
        if not scaled:
            return key
        if len({part.unit for part in parts}) > 1:
            texts = ", ".join(str(place.text) for place in found)
            raise ValueError(f"{written}: expected values of one unit, got {texts}")
        values = tuple(part.value for part in parts)
        key = replace(
            key,
            name=_pattern(found) or written,
            is_whole=all(part.is_whole for part in parts),
            value=max(values),
            weights=values if any(values) else (1.0,) * len(values),
        )
        if not all(map(_is_count, found)):
            return key
        return replace(
            key,
            is_total=True,
            value=sum(values),
            least=sum(map(bool, key.weights)),
            greatest=key.greatest * sum(key.weights) // max(key.weights),
        )

    @classmethod
    def of_value(cls, scenario: Scenario, name: str, text: str) -> Key:
        """Return the key of one known value. Unlike `of`, this does not search the scenario.

        @param name in full, with the position of a list's entry: `network.links[2].delay`
        @throws NoNumber
        """
        steps = [
            int(position) if position else word
            for position, word in re.findall(r"\[(\d+)\]|([^.\[]+)", name)
        ]
        key = ".".join(step for step in steps if isinstance(step, str))
        return cls._at(KnownPlace(steps, key, name, text), scenario)

    @classmethod
    def _at(cls, place: _core.Place | KnownPlace, scenario: Scenario) -> Key:
        name = place.name
        row = _row(place.key)
        kind, text = row.get("single") or row["type"], place.text or ""
        quantity = _parse_amount(text)
        if quantity is None or kind not in (*BASES, "", "text"):
            raise NoNumber(f"{name}: expected a key with a numeric value, got '{text}'")
        unit = BASES.get(kind, quantity[1])
        is_whole = (
            unit == "B"
            or kind == "count"
            or (kind not in BASES and text.isdecimal() and not name.lower().endswith("tps"))
        )
        ends = [number[0] for word in row["range"].split() if (number := parse_quantity(word))]
        least = max(ends[0] if ends else 0.0, 1.0 if is_whole or unit == "bit/s" else 1e-9)
        return cls(
            name,
            (tuple(place.steps),),
            unit,
            is_whole,
            least,
            ends[1] if len(ends) > 1 else 1e9 if unit != "bit/s" else 1e13,
            quantity[0],
            stride=COUNT_STRIDE if row.get("single") == "count" else math.inf,
            voltage=_find_voltage(scenario, place) if unit in DRAWN else None,
        )

    @property
    def is_relieving(self) -> bool:
        """Whether a greater value makes things easier, as of a link's rate."""
        if "parameters." in self.name.lower():
            return self.unit == BASES["rate"] or self.name.endswith(INTERVALS)
        return find_traits(self.name).is_easier_when_higher

    @property
    def is_moment(self) -> bool:
        """Whether it is the start of a fault, of which a later one is neither better nor worse."""
        return all(steps[0] == "faults" and steps[-1] == "at" for steps in self.places)

    @property
    def is_fault_end(self) -> bool:
        """Whether it says when a fault ends."""
        return all(
            steps[0] == "faults" and steps[-1] in ("until", "duration") for steps in self.places
        )

    def read(self, text: object) -> float:
        """A value that a user has written, in the base unit. @throws ValueError"""
        quantity = _parse_amount(str(text))
        if quantity and {quantity[1], self.unit} == set(DRAWN):
            quantity = self._convert(quantity[0], text), self.unit
        if quantity is None or quantity[1] not in ("", self.unit) or quantity[0] < 0:
            example = self.write(self.near(self.value))
            raise ValueError(f"{self.name}: expected a value such as {example}, got '{text}'")
        return quantity[0]

    def _convert(self, value: float, text: object) -> float:
        """Return a current as the key's power, or a power as the key's current."""
        if not self.voltage:
            key = f"{self.name.rpartition('.')[0]}.voltage"
            raise ValueError(f"{self.name}: {text} needs a supply voltage; set {key}, such as 3.3V")
        return value * self.voltage if self.unit == "W" else value / self.voltage

    def near(self, value: float) -> float:
        """The nearest value that the key takes and that has three digits."""
        value = min(max(value or FIRST[self.unit], self.least), self.greatest)
        factor = self._unit_for(value)[0] if self.is_long else 1.0
        value = (
            round(float(f"{value / factor:.3g}") * factor, 6)
            if factor > 1
            else float(f"{value:.3g}")
        )
        return min(max(round(value) if self.is_whole else value, self.least), self.greatest)

    def write(self, value: float) -> str:
        """As a scenario has it."""
        factor, unit = self._unit_for(value)
        number = value / factor
        if math.isclose(number, round(number)):
            return f"{round(number)}{unit}"
        return f"{float(f'{number:.9g}')}{unit}"

    def amount(self, value: float) -> float:
        """The same number, in a form that a scenario takes as this key's value."""
        is_plain = isinstance(value, int) or not (self.unit or self.is_whole)
        if (is_plain and self.unit in ("", "B")) or not math.isfinite(value):
            return value
        is_whole = self.is_whole or self.unit == BASES["rate"]
        return Amount.of(value, self.write(round(value, 0 if is_whole else 9)))

    def _unit_for(self, value: float) -> tuple[float, str]:
        units = LONG_TIMES if self.is_long else UNITS[self.unit]
        return next(((factor, unit) for factor, unit in units if value >= factor), units[-1])

    def split(self, value: float) -> list[float]:
        """The value at each place."""
        if self.is_total:
            return list(apportion(round(value), self.weights))
        if not self.weights:
            return [value] * len(self.places)
        return [
            self.near(value * weight / max(self.weights)) if weight else 0.0
            for weight in self.weights
        ]

    def by_group(self, value: float) -> dict[str, float]:
        """The value of each entry or group, by its own key. Empty if the key has a single place."""
        return dict(zip(self.groups, self.split(value)))

    def tell(self, value: float) -> str:
        """A value with what it means for each group: `200 in total (de 120, pl 80)`."""
        if not self.weights and not (self.groups and self.name.endswith(".count")):
            return self.write(value)
        words = zip(*(name.split(".") for name in self.groups))
        first = next(number for number, column in enumerate(words) if len(set(column)) > 1)
        breakdown = ", ".join(
            f"{name.split('.')[first]} {self.write(part)}"
            for name, part in self.by_group(value).items()
        )
        if self.weights:
            total = " in total" if self.is_total else ""
            return f"{self.write(value)}{total} ({breakdown})"
        return f"{self.write(value)} ({breakdown}; {self.write(value * len(self.places))} in total)"

    def put(self, tree: dict[str, Any], value: float) -> dict[str, Any]:
        """A resolved scenario with this value."""
        tree = copy.deepcopy(tree)
        for steps, part in zip(self.places, self.split(value)):
            at(tree, steps[:-1])[steps[-1]] = self.write(part)
        return tree

    def settings(self, tree: Mapping[str, Any]) -> dict[str, Any]:
        """What to set in a scenario for it to have the value that a resolved one has."""
        found = {}
        # A list is set as a whole; rounds with what a file of Caliper's has set.
        for steps in self.places:
            names = [str(step) for step in takewhile(lambda step: isinstance(step, str), steps)]
            length = next(
                (
                    depth
                    for depth in range(1, len(names))
                    if _row(".".join(names[:depth])).get("shape") in ("groups", "rules", "list")
                ),
                len(names),
            )
            names = names[: 1 if names == ["workload", "rounds"] else length]
            found[".".join(names)] = at(tree, names)
        return found


def apportion(total: int, weights: Sequence[float]) -> list[int]:
    """Divides a total in proportion by Webster's method, in which no part shrinks as the total
    grows.

    Each weight above 0 gets at least 1.
    """
    sure = (total - 2 * len(weights)) / sum(weights)
    parts = [max(int(sure * weight), 1) if weight else 0 for weight in weights]
    for _ in range(total - sum(parts)):
        parts[max(range(len(parts)), key=lambda index: weights[index] / (parts[index] + 0.5))] += 1
    return parts


def _parse_amount(text: str) -> tuple[float, str] | None:
    """Return a quantity in one of the UNITS, such as (2400.0, "mAh") for `2.4Ah`, or None."""
    quantity = parse_quantity(text, (*PLAIN_BASES, *CAPACITIES, *DRAWN, "V"))
    if not quantity or quantity[1] not in CAPACITIES:
        return quantity
    factor, unit = CAPACITIES[quantity[1]]
    return float(f"{quantity[0] / factor:.15g}"), unit


def _find_voltage(scenario: Scenario, place: _core.Place | KnownPlace) -> float | None:
    """Return the supply voltage of the host or the Wi-Fi cell that has a power."""
    section, name = place.steps[:2]
    if section not in ("hosts", "wifi"):
        return None
    return _core.supply_voltage(scenario.core, str(section), str(name))


def _row(key: str) -> Mapping[str, Any]:
    """What the schema says of a key. It does not know the parameters of plug-ins and the options of
    rounds.
    """
    return key_rows.find(key) or {"type": "", "range": ""}


def _is_count(place: _core.Place) -> bool:
    """Whether it is the number of nodes in a group."""
    return place.steps[-1] == "count" and bool(
        _row(place.key).get("key", "").endswith(("[].count", "*.count"))
    )


def _scaled(found: list[_core.Place], written: str) -> list[_core.Place]:
    """The places that are scaled in proportion: those that * selects, or the counts of a section's
    groups.

    Without *, entries of a list that have the same value keep sharing it.
    """
    counts = [place for place in found if _is_count(place)]
    if "*" in written:
        return counts if counts and "parameters" not in written.lower() else found
    is_shared = len({(place.key, place.text) for place in found}) == 1
    return (
        found
        if counts == found
        and len({_row(place.key)["key"] for place in found}) == 1
        and not is_shared
        else []
    )


def _pattern(found: Sequence[_core.Place]) -> str:
    """The key of several places, with * where they differ: `devices.*.count`. Empty if they differ
    in depth.
    """
    if len({tuple(map(type, place.steps)) for place in found}) > 1:
        return ""
    steps = zip(*(place.steps for place in found))
    return "".join(
        ("[{}]" if isinstance(column[0], int) else ".{}").format(
            column[0] if len(set(column)) == 1 else "*"
        )
        for column in steps
    )[1:]


def with_starting_speed(scenario: Scenario, written: str) -> Scenario:
    """Returns a scenario in which the key has a value, if it is the speed of an assumed board.

    As in a sweep, a speed replaces that board: it is a multiple of a server's.
    """
    places, given = _core.Places(scenario.core), scenario.core.written
    if not written.endswith(".speed") or places.find(written, given):
        return scenario
    hosts = places.find(f"{written.removesuffix('speed')}cores", given)
    return scenario.at_point({f"{host.name.removesuffix('cores')}speed": 1 for host in hosts})


def _check_known(scenario: Scenario, key: str) -> None:
    """Refuses an unknown key as an override does, which knows the key that may have been meant."""
    try:
        scenario.copy().core.set(key, "1", "Scenario.set")
    except _core.ScenarioError as error:
        if error.value != "1":  # otherwise only this trial value is wrong
            raise


def _check_single(scenario: Scenario, place: _core.Place) -> None:
    """Refuses a list that has more to it than one value can say: the search would drop that.
    @throws ValueError
    """
    with contextlib.suppress(ValueError):  # other keys name its entries
        if at(tree_of(scenario.at_point({place.key: place.text})), place.steps) == at(
            tree_of(scenario), place.steps
        ):
            return
    raise ValueError(
        f"{place.key}: expected one value to search from, got a list that no single value "
        f"represents; replace it, for example with --set {place.key}={place.text}"
    )


def at(tree: Any, steps: Sequence[str | int]) -> Any:
    """What stands at a place."""
    for step in steps:
        tree = tree[step]
    return tree
