# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads the sweep of an earlier release as it would be stored today.

A stored sweep leaves out the defaults that depend on a swept key. Releases up to 1.1.0 filled them
in, with the values that they have without the sweep.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Any, Collection, Iterator, Mapping

from .._base.points import yaml_text, yaml_value

ABSENT = object()  # in place of the value of a key that a scenario does not have


def leave_out(there: Mapping[str, Any], written: Collection[str] | None, here: str) -> Any:
    """Return a stored scenario without the defaults that today's leaves to its points.

    @param there resolved, with absolute paths
    @param written keys that were written then; none if nobody noted them
    @param here resolved
    """
    from .. import _core

    today = yaml_value(here)
    if "sweep" not in there or "sweep" not in today:
        return there
    try:
        filled = {**yaml_value(_fill_in(here)), "sweep": today["sweep"]}
        if filled == today:
            return there
        stored = yaml_value(_core.Scenario.parse(yaml_text(there), "stored").to_yaml())
    except _core.ScenarioError:
        return there
    removed = set(written or ()).difference(_list_keys(today, ""), today["sweep"])
    return _restore(stored, filled, today, removed, "")


@lru_cache(maxsize=4)
def _fill_in(scenario_yaml: str) -> str:
    """Return a resolved scenario without its sweep, with all defaults."""
    from .. import _core

    return _core.Places(_core.Scenario.parse(scenario_yaml, "stored")).to_yaml()


def _restore(stored: Any, filled: Any, today: Any, removed: Collection[str], key: str) -> Any:
    """Return today's value for each part of a stored value that is only its filled-in form.

    @param stored, filled, today values of the same dotted key, or ABSENT
    @param removed keys that somebody wrote then, and does not write today
    """
    if filled == today or key in removed:
        return stored
    if isinstance(stored, dict) and isinstance(filled, dict):
        if isinstance(today, dict) or today is ABSENT:
            fields = {} if today is ABSENT else today
            restored = {
                name: _restore(
                    stored.get(name, ABSENT),
                    filled.get(name, ABSENT),
                    fields.get(name, ABSENT),
                    removed,
                    f"{key}.{name}" if key else name,
                )
                for name in {**stored, **fields}
            }
            kept = {name: value for name, value in restored.items() if value is not ABSENT}
            return ABSENT if today is ABSENT and not kept else kept
    values = (stored, filled, today)
    if all(isinstance(value, list) and len(value) == len(stored) for value in values):
        return [_restore(old, full, new, removed, key) for old, full, new in zip(*values)]
    return today if stored == filled else stored


def _list_keys(value: Any, key: str) -> Iterator[str]:
    """Yield the dotted keys at and below a key, without positions in lists."""
    yield key
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from _list_keys(inner, f"{key}.{name}" if key else name)
    elif isinstance(value, list):
        for entry in value:
            yield from _list_keys(entry, key)
