# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether a sweep has already made the run that the advice is about to make."""

from __future__ import annotations

from typing import Sequence

from .. import _core
from .._base.points import Point, parse_quantity


def find_swept_key(points: Sequence[Point], point: Point, relief: _core.KeyRelief) -> str:
    """Return the swept key in which alone another point differs, at least as far as a relief goes.

    It is empty if there is no such point.
    """
    for other in points:
        keys = [key for key, text in other.values.items() if text != point.values[key]]
        if len(keys) != 1:
            continue
        (key,) = keys
        for change in relief.changes:
            if _is_set_by(change.key, key) and _reaches(other.values[key], change):
                return key
    return ""


def _is_set_by(key: str, swept: str) -> bool:
    """Return whether a swept key is this one, or the map that it may stand for.

    The only entry of a list can be swept without its position.
    """
    return any(swept in (name, name.rpartition(".")[0]) for name in (key, key.replace("[0]", "")))


def _reaches(text: str, change: _core.KeyChange) -> bool:
    """Return whether a value is the one after a change, or lies beyond it."""
    value, before, after = map(parse_quantity, (text, change.before, change.after))
    if not (value and before and after):
        return text == change.after
    return value[0] >= after[0] if after[0] > before[0] else value[0] <= after[0]
