# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether stored results are of a scenario, whichever build made them.

Two scenarios are the same if they say the same today: a key that a stored one lacks has its default.
A value that nobody wrote does not tell scenarios apart either, though its
default has changed since.
"""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any, Collection, Iterator, Mapping

from .._base.points import ASKING, yaml_text, yaml_value

FORMAT = "results.format"  # of the merged tables: it changes no run
Pairs = dict[str, tuple[Any, Any]]  # what a key is there and here


@dataclass(frozen=True)
class Difference:
    """What stored results have otherwise than a scenario, by dotted key."""

    said: Pairs = field(default_factory=dict)  # by somebody: these are results of another scenario
    defaults: Pairs = field(default_factory=dict)  # only the default is another one today


def compare(there: Mapping[str, Any], written: Collection[str] | None, here: str) -> Difference:
    """Compares a stored scenario with one of today.

    @param there resolved, in today's format
    @param written keys that were written then; none stands for all
    @param here resolved
    """
    new = settings_in(here)
    if _differing(flat(there), new) == []:
        return Difference()
    old = read_today(yaml_text(there))
    if old is None:  # it cannot be read any more: what it has in common with today's must do
        common = {key: value for key, value in flat(there) if key in new}
        old = {**new, **common} if common else {}
    differing = _differing(old.items(), new)
    unsaid = old if written is None else read_today(yaml_text(_without_defaults(there, written, differing))) or old
    found = Difference()
    for key in differing:
        kind = found.defaults if unsaid.get(key) == new.get(key) else found.said
        kind[key] = (old.get(key), new.get(key))
    return found


def _differing(there: Any, here: Mapping[str, Any]) -> list[str]:
    there = dict(there)
    return [key for key in {**there, **here} if key not in (FORMAT, *ASKING) and there.get(key) != here.get(key)]


@lru_cache(maxsize=64)
def read_today(scenario_yaml: str, source: str = "stored") -> dict[str, Any] | None:
    """The settings that today's program finds in a stored scenario, none if it refuses that.

    @param source the file that the text is from, if it may have another format than today's
    """
    from .. import _core

    try:
        return settings_in(_core.Scenario.parse(scenario_yaml, source).to_yaml())
    except _core.ScenarioError:
        return None


@lru_cache(maxsize=64)
def settings_in(scenario_yaml: str) -> dict[str, Any]:
    """The settings of a resolved scenario by dotted key, as a manifest's JSON has them."""
    return dict(flat(json.loads(json.dumps(yaml_value(scenario_yaml) or {}))))


def flat(tree: Mapping[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    """Dotted keys and values of a tree."""
    for key, value in tree.items():
        if isinstance(value, dict) and value:
            yield from flat(value, f"{prefix}{key}.")
        else:
            yield f"{prefix}{key}", value


def _without_defaults(tree: Any, written: Collection[str], keys: Collection[str], name: str = "") -> Any:
    """A stored scenario without what nobody wrote at or below some dotted keys.

    @param name dotted, of what @p tree is the value
    """
    def is_said(key: str, value: Any) -> bool:
        if isinstance(value, (dict, list)) and value:
            return True
        if not any(f"{key}.".startswith(f"{chosen}.") for chosen in keys):
            return True
        parts = key.split(".")
        return any(".".join(parts[:length]) in written for length in range(1, len(parts) + 1))

    if isinstance(tree, dict):
        prefix = f"{name}." if name else ""
        return {key: _without_defaults(value, written, keys, prefix + key) if prefix + key != "sweep" else value
                for key, value in tree.items() if is_said(prefix + key, value)}
    if isinstance(tree, list):
        return [_without_defaults(item, written, keys, name) for item in tree]
    return tree
