# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Recognizes the runs of releases up to 1.1.0, for --keep, where that needs today's scenario."""

from __future__ import annotations

import copy
from pathlib import Path
from typing import TYPE_CHECKING, Callable

from ..._base.points import expand, yaml_text
from .. import folders
from ..inputs import STAGES, Inputs
from ..stored import Difference, Pairs, settings_in
from .scenarios import is_up_to_1_1

if TYPE_CHECKING:
    from ... import _core


def with_former_broker(folder: Path, scenario: _core.Scenario, found: Difference) -> Difference:
    """Return how a folder differs from a scenario whose mosquitto.conf is read as it was then.

    These releases read it as their default broker does, and applied set_tcp_nodelay to the clients.

    Args:
        folder: Of a sweep.
        scenario: Today's.
        found: How the two differ as the file is read today.
    """
    facts = folders.facts_of(folder) if found.said and "mqtt.config" in scenario.written else None
    if not facts or not is_up_to_1_1(facts):
        return found
    said = {*(facts.get("written") or ()), *scenario.written, *(axis.key for axis in scenario.axes)}
    today = settings_in(scenario.to_yaml())
    values: dict[str, object] = {"mqtt.mosquitto": "2.0.11"}
    if today.get("mqtt.brokerNoDelay"):
        values["mqtt.noDelay"] = True
    former, changed = copy.copy(scenario), Pairs()
    for key, value in values.items():
        if key not in said:
            former.set(key, yaml_text(value))
            changed[key] = (value, today.get(key))
    other = folders.compare(folder, former.to_yaml(), None, Inputs(former.to_yaml()))
    is_closer = len(other.said) < len(found.said)
    return Difference(other.said, {**changed, **other.defaults}) if is_closer else found


def list_former_digests(folder: Path, digest: Callable[[str], str]) -> tuple[str, ...]:
    """Return the other digests by which a sweep's runs may know the objects of a script.

    Up to 1.0.0-1, the digest also covered the folder of the script.

    Args:
        folder: Of the sweep.
        digest: As `Objects.digest`.
    """
    facts = folders.facts_of(folder)
    return (digest(""),) if facts and is_up_to_1_1(facts) else ()


def apply_from_stages(folder: Path, scenario: _core.Scenario) -> tuple[_core.Scenario, Pairs]:
    """Return what `former_defaults.apply` does, for a study that 1.1.0 left with only stages."""
    if not (folder / STAGES).is_dir():
        return scenario, {}
    first = expand(scenario)[0]
    runs = sorted((folder / STAGES / f"{first.folder}-x1" / first.folder).glob("run*"))
    point_yaml = scenario.at_point(dict(first.values)).to_yaml()
    found = folders.compare_runs(runs, point_yaml, Inputs(scenario.to_yaml()))
    if not found or found.said or not found.defaults:
        return scenario, {}
    older = copy.copy(scenario)
    for key, (there, _) in found.defaults.items():
        older.set(key, yaml_text(there))
    return older, found.defaults
