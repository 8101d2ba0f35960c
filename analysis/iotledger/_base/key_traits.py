# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a scenario key is, as its row in C++ declares: a load or not, and how it is relieved.

This needs neither a scenario nor the simulator. `_core.relieve` returns a key's relieved value.
"""

from __future__ import annotations

import enum
import re
from dataclasses import dataclass
from functools import cache

from .described import KEY_TRAITS

ENERGY = "energy"  # the reason for which a key is relieved if a battery has to last longer
SLOW_CLIENTS = "slow-clients"  # the same if the clients of a workload fall behind their rate


class Load(enum.Enum):
    """Whether a key says what is asked of a design, and which of its values are heavier."""

    NONE = ""
    HIGHER = "higher"
    LOWER = "lower"
    UNORDERED = "unordered"


class Relief(enum.Enum):
    """How a key is relieved by a factor of two."""

    NONE = ""
    DOUBLE = "double"
    HALVE = "halve"
    ADD_3_DB = "add-3-db"
    CHANGE = "change"  # to a declared value
    FIELDS = "fields"  # a map, such as hosts.peer.disk, of which each field has its own


@dataclass(frozen=True)
class KeyTraits:
    """What a key is. A load has no relief."""

    load: Load = Load.NONE
    relief: Relief = Relief.NONE
    reversed_for: tuple[str, ...] = ()  # the reasons that need the opposite relief
    is_tried_both_ways: bool = False  # as a timer is, which can be too short or too long

    @property
    def is_load(self) -> bool:
        """Whether the key says what is asked of a design."""
        return self.load is not Load.NONE

    @property
    def is_easier_when_higher(self) -> bool:
        """Whether a higher value is a lighter load, or relieves the design."""
        return self.load is Load.LOWER or self.relief in (Relief.DOUBLE, Relief.ADD_3_DB)


@cache
def find_traits(key: str) -> KeyTraits:
    """Return the traits of a full key, such as `network.links[2].rate` or `devices.*.count`.

    A field of a load is the same load, unless it has traits of its own. Any other key without a
    declaration, such as a plug-in's parameter, has none.
    """
    steps = re.sub(r"\[.*?\]|\.\d+(?=\.)", "", key).split(".")
    traits = KeyTraits()
    for depth in range(1, len(steps) + 1):
        row = _find_row(".".join(steps[:depth]))
        if row is None:
            traits = KeyTraits(traits.load)
            continue
        reasons = tuple(row.get("reversed_for", "").split())
        load, relief = Load(row.get("load", "")), Relief(row.get("relief", ""))
        traits = KeyTraits(load, relief, reasons, row.get("ways") == "both")
        if row.get("shape") == "free":  # its keys are the user's, whatever they look like
            break
    return traits


def list_reversed(reason: str) -> list[str]:
    """Return the keys whose rows declare that a reason needs the opposite of their relief."""
    return [key for key, row in KEY_TRAITS.items() if reason in row.get("reversed_for", "").split()]


def list_tried(reason: str) -> list[str]:
    """Return the keys whose rows declare that a reason, such as an event, makes them candidates."""
    return [key for key, row in KEY_TRAITS.items() if reason in row.get("tried_for", "").split()]


def _find_row(name: str) -> dict[str, str] | None:
    """Return the declaration for a key without list entries; of several, the most specific."""
    for pattern, row in _compile_rows():
        if pattern.fullmatch(name):
            return row
    return None


@cache
def _compile_rows() -> list[tuple[re.Pattern[str], dict[str, str]]]:
    """Return the declarations, the longest key first. A name that stands for * may have dots."""
    return [
        (re.compile(re.escape(key.replace("[]", "")).replace(r"\*", ".+")), KEY_TRAITS[key])
        for key in sorted(KEY_TRAITS, key=len, reverse=True)
    ]
