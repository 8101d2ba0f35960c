# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Gives a scenario the defaults with which its stored sweep began, for --keep."""

from __future__ import annotations

import contextlib
from pathlib import Path
from typing import TYPE_CHECKING, Any, Collection

from .._base.points import ASKING_LINES, expand, yaml_text, yaml_value
from .._base.scenario_error import ScenarioError
from . import folders, growth, relocation, stored
from .inputs import Inputs
from .migrations import resuming
from .stored import Pairs

if TYPE_CHECKING:
    from .. import _core

SWEEP = "sweep"
list_former_digests = resuming.list_former_digests  # of the objects of a script


def apply(folder: Path, scenario: _core.Scenario) -> tuple[_core.Scenario, Pairs]:
    """Return the scenario with which a sweep goes on, and its former defaults, there and here.

    The scenario may have other points than the stored one. It stays as it is unless one of them
    then has finished runs.
    """
    if not (folder / "scenario.yaml").is_file():
        return resuming.apply_from_stages(folder, scenario)
    inputs = Inputs(scenario.to_yaml())
    found = folders.compare(folder, inputs.scenario_yaml, None, inputs)
    found = resuming.with_former_broker(folder, scenario, found)
    if not found.defaults or inputs.would_replace_recording(folder):
        return scenario, {}
    path = folder / "scenario.yaml"
    text = relocation.resolve(
        path.read_text(encoding="utf-8"), folder, inputs.of(inputs.scenario_yaml), {}
    )
    with contextlib.suppress(ScenarioError):  # a former default does not fit today's changes
        text = type(scenario).parse(text, str(path)).to_yaml()
        text = ASKING_LINES.sub("", text) + "".join(ASKING_LINES.findall(inputs.scenario_yaml))
        if found.said:
            today = yaml_value(inputs.scenario_yaml)
            text = yaml_text(_with_changes(yaml_value(text), today, found.said))
        older = type(scenario).parse(text, str(path))
        older.set(stored.FORMAT, scenario.get(stored.FORMAT))
        if found.said:
            older.set(f"{SWEEP}.repetitions", str(scenario.repetitions))
        if not found.said or _shares_runs(folder, older):
            return older, found.defaults
    return scenario, {}


def _with_changes(there: Any, here: Any, keys: Collection[str], name: str = "") -> Any:
    """Return a stored tree with today's sweep, and with today's values of some dotted keys."""
    if name == SWEEP or name in keys:
        return here
    if not any(key.startswith(f"{name}.") or not name for key in keys):
        return there
    old, new = (tree if isinstance(tree, dict) else {} for tree in (there, here))
    merged = {
        key: _with_changes(old.get(key), new.get(key), keys, f"{name}.{key}" if name else key)
        for key in {**old, **new}
    }
    return {key: value for key, value in merged.items() if value is not None} or here


def _shares_runs(folder: Path, scenario: _core.Scenario) -> bool:
    """Return whether a point of a scenario has finished runs in a folder."""
    resolved = {point.folder: point.yaml for point in expand(scenario)}
    return bool(growth.match_runs(folder, resolved, Inputs(scenario.to_yaml(), resolved.values())))
