# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes the steady load of a scenario last longer."""

from __future__ import annotations

import copy
from typing import Any

from .. import _core
from .._base.points import yaml_value
from .._store import description
from .._subjects.flows import CONTROLLER_PATTERNS, RECORDED

TIMED_SECTIONS = ("traffic", "keyVerification", "platform")  # a duration makes each a steady load


def stretch(scenario: Any, factor: int) -> Any | None:
    """Return a `_core.Scenario` without a sweep, with each load some times as long.

    @return None if that would be another experiment, or more than a run may have
    """
    if not _is_steady(scenario):
        return None
    settings = scale_load(scenario.outline, factor)
    longer = copy.copy(scenario)
    try:
        longer.set_all([_core.Override(key, text, "precision") for key, text in settings.items()])
    except _core.ScenarioError:
        return None
    fits = longer.work.duration_s < longer.outline.time_limit_s
    return longer if fits and longer.to_yaml() != scenario.to_yaml() else None


def scale_load(outline: Any, factor: float) -> dict[str, str]:
    """Return the settings that make each load of a scenario's outline some times as long."""
    durations = {f"{section}.duration": seconds for section, seconds in outline.durations_s.items()}
    settings = {}
    # All rounds change alike, because a later one may read what an earlier one has created.
    for place, load in enumerate(outline.rounds):
        if not load.tx_number:
            durations[f"workload.rounds[{place}].txDuration"] = load.duration_s
        elif load.tx_number > 1:  # a single call, such as InitLedger, is no load
            settings[f"workload.rounds[{place}].txNumber"] = str(
                max(round(factor * load.tx_number), 1)
            )
    for key, seconds in durations.items():
        settings[key] = f"{factor * seconds:.9f}".rstrip("0").rstrip(".") + "s"
    return settings


def _is_steady(scenario: Any) -> bool:
    """Return whether no fault, recording, program or changing rate has times of its own."""
    outline = scenario.outline
    if outline.has_faults or any(map(scenario.has, ("devices", "serve"))):
        return False
    if any(scenario.has(name) and name not in outline.durations_s for name in TIMED_SECTIONS):
        return False
    if any(load.controller not in CONTROLLER_PATTERNS for load in outline.rounds):
        return False
    rounds = yaml_value(scenario.to_yaml())["workload"]["rounds"] if outline.rounds else []
    if any(entry.get("module") for entry in rounds):
        return False
    return not (description.of_scenario(scenario, "nodes")["arrivals"] == RECORDED).any()
