# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The values that a study varies: a key, one field of several entries, or a figure of a profile."""

from __future__ import annotations

import enum
import json
import math
import re
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import Any, Callable, Mapping, NamedTuple, Sequence

from .. import _core
from .._base.points import split_quantity
from .._find.limit_key import Key, Steps, at

OPPOSITES = {"true": "false", "false": "true"}
LONG_TIME = 120.0  # [s] from which a time is written in minutes or hours


class Kind(enum.Enum):
    """Whether a factor is measured or chosen."""

    COST = "cost"
    SETTING = "setting"


class Parameter(NamedTuple):
    """A row of parameters.csv."""

    key: str
    figure: str
    kind: str
    meaning: str
    host: str
    text: str
    value: float
    unit: str
    source: str
    profile: str
    factor: str
    varied: str

    @property
    def is_flag(self) -> bool:
        """Whether its value is true or false."""
        return self.text in OPPOSITES

    @property
    def is_of_assumed_board(self) -> bool:
        """Whether it is the speed of a host that has no profile in the scenario."""
        return bool(self.profile) and self.source != "profile"


class Change(NamedTuple):
    """What turns the baseline into a variant."""

    settings: Mapping[str, str]  # YAML by key, as --set takes them
    # The text of an edited profile. If there is one, each key of `settings` is set to its file.
    profile: str = ""


@dataclass(frozen=True)
class Factor:
    """Something that can be varied."""

    name: str
    kind: Kind
    value: str  # in the baseline; empty if it has no single value
    # Returns the change to a value. Throws ValueError if that is not a value of its kind.
    change: Callable[[str], Change]
    # Returns the nearest value to a multiple of the baseline's. None: the factor is not a number.
    scaled: Callable[[float], str] | None = None
    meaning: str = ""
    # Returns a value as a number, in one unit even if a current stands for a power.
    read: Callable[[str], float] | None = None


def kind_of(key: str) -> Kind:
    """Return whether a key is a cost or a setting."""
    return Kind.COST if _is_cost(re.sub(r"\[.*?\]", "", key)) else Kind.SETTING


@cache
def _is_cost(key: str) -> bool:
    """Return whether a key is declared as a cost, or selects a profile of costs."""
    for name in _core.schema_keys():
        if re.fullmatch(re.escape(name.replace("[]", "")).replace(r"\*", ".+"), key):
            row = _core.schema_row(name)
            if row["factor"] == "cost" or (row["shape"] == "profile" and not row["factor"]):
                return True
    return False


def of_key(key: Key, tree: Mapping[str, Any]) -> Factor:
    """A key that holds a number. Several entries keep their proportions, as in `find`.

    @param tree the baseline
    """
    key = replace(
        key,
        is_long=key.unit == "s" and key.value >= LONG_TIME,
        is_whole=key.is_whole or key.name.lower().endswith("keepalive"),
    )

    def write(value: float) -> str:
        if key.unit == "B":
            return _write_bytes(value)
        if value:
            return key.write(value)
        return "0s" if key.unit == "s" else "0"

    def scaled(times: float) -> str:
        value = min(max(key.value * times, key.least), key.greatest) if key.value else 0.0
        return write(math.ceil(value) if key.is_whole else value)

    def change(text: str) -> Change:
        value = key.read(text)
        is_alike = not value or (not key.is_total and len(set(key.weights)) < 2)
        shares = [value] * len(key.places) if is_alike else key.split(value)
        settings = {}
        for steps, share in zip(key.places, shares):
            share_text = write(share)
            link = at(tree, steps[:-1]) if (steps[0], steps[-1]) == ("network", "rate") else {}
            if "downRate" in link:
                # Scale downRate too, or else it would become the rate.
                ratio = key.read(share_text) / key.read(link["rate"])
                down_rate = round(key.read(link["downRate"]) * ratio)
                settings[_spell((*steps[:-1], "downRate"))] = write(down_rate)
            settings[_spell(steps)] = share_text
        return Change(_joined(settings, key, tree))

    return Factor(key.name, kind_of(key.name), write(key.value), change, scaled, read=key.read)


def _write_bytes(size: float) -> str:
    """Return a size in the largest unit of which it is a whole multiple."""
    for factor, unit in ((1024**2, "MB"), (1024, "KB")):
        if size and size % factor == 0:
            return f"{size / factor:.15g}{unit}"
    return f"{size:.15g}B"


def _spell(steps: Steps) -> str:
    return "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in steps)[1:]


def _joined(settings: dict[str, str], key: Key, tree: Mapping[str, Any]) -> dict[str, str]:
    """One setting with [*], if all entries of a list get the same value."""
    starred = {(re.sub(r"\[\d+\]", "[*]", name, count=1), text) for name, text in settings.items()}
    depth = next((place for place, step in enumerate(key.places[0]) if isinstance(step, int)), 0)
    is_all = (
        depth and len(starred) == 1 and 1 < len(settings) == len(at(tree, key.places[0][:depth]))
    )
    return dict(starred) if is_all else settings


def amount_in(text: str) -> float:
    """A quantity in its base unit; 0 if the text is none."""
    quantity = split_quantity(text)
    return quantity.number * quantity.unit.factor if quantity and quantity.unit else 0.0


def multiple(text: str, times: float) -> str:
    """A multiple of a quantity in its own unit, such as `5.5mW` for half of `11mW`."""
    quantity = split_quantity(text)
    return f"{quantity.number * times:.9g}{quantity.symbol}" if quantity else text


def of_text(key: str, value: str) -> Factor:
    """A key that is true or false, or that has a value with any unit, such as a rate per second."""
    scaled = None if value in OPPOSITES else partial(multiple, value)
    return Factor(key, kind_of(key), value, lambda text: Change({key: text}), scaled)


def of_assumed_boards(name: str, speeds: Sequence[Parameter]) -> Factor:
    """The speed of assumed boards. A change names the board, or it would refer to a server."""
    profiles = {f"hosts.{speed.host}.profile": speed.profile for speed in speeds}
    return replace(
        of_text(name, speeds[0].text),
        change=lambda text: Change({**profiles, **{speed.key: text for speed in speeds}}),
    )


def of_delays(name: str, matrix: list[list[str]]) -> Factor:
    """Return the delays between sites as one factor, whose value is the longest of them.

    The delays keep their proportions.
    """
    key = Key(name, (), "s", False, 0.0, math.inf, 0.01)
    longest = max(key.read(cell) for row in matrix for cell in row)

    def write(delay: float) -> str:
        return key.write(delay) if delay else "0s"

    def change(text: str) -> Change:
        times = key.read(text) / longest
        rows = [[write(key.read(cell) * times) for cell in row] for row in matrix]
        return Change({key.name: json.dumps(rows).replace('"', "")})

    return Factor(
        key.name,
        Kind.COST,
        key.write(longest),
        change,
        lambda times: key.write(longest * times),
    )
