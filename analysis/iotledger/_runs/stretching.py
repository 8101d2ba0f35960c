# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes the steady loads of a scenario last longer: those whose length changes no later work."""

from __future__ import annotations

import copy
from typing import Any, Collection

from .. import _core
from .._store import description
from .._subjects.flows import CONTROLLER_PATTERNS, RECORDED


def find_steady_loads(scenarios: Collection[Any]) -> tuple[str, ...]:
    """Return the sections and the labels of the rounds that may be lengthened at all points.

    There are none if the points differ in them or in their lengths, as in a sweep of a duration.

    @param scenarios a `_core.Scenario` for each point
    """
    distinct = set()
    for scenario in scenarios:
        loads = _find_steady_loads(scenario)
        distinct.add((loads, *scale_load(scenario.outline, 1, loads).items()))
    return loads if len(distinct) == 1 else ()


def stretch(scenario: Any, loads: Collection[str], factor: int) -> Any | None:
    """Return a `_core.Scenario` without a sweep, with some loads some times as long.

    @param loads as `find_steady_loads` has them
    @return None if there are none, or if that is more than a run may have
    """
    settings = scale_load(scenario.outline, factor, loads)
    if not settings:
        return None
    longer = copy.copy(scenario)
    try:
        longer.set_all([_core.Override(key, text, "precision") for key, text in settings.items()])
    except _core.ScenarioError:
        return None
    is_capped = scale_load(longer.outline, 1, loads) != settings
    return None if is_capped or longer.work.duration_s >= longer.outline.time_limit_s else longer


def scale_load(outline: Any, factor: float, loads: Collection[str] | None = None) -> dict[str, str]:
    """Return the settings that make the loads of a scenario's outline some times as long.

    @param loads sections and labels of rounds; None: all
    """
    durations = {
        f"{section}.duration": seconds
        for section, seconds in outline.durations_s.items()
        if loads is None or section in loads
    }
    settings = {}
    for place, load in enumerate(outline.rounds):
        if _is_single_call(load) or not (loads is None or load.label in loads):
            continue
        if load.tx_number:
            count = max(round(factor * load.tx_number), 1)
            settings[f"workload.rounds[{place}].txNumber"] = str(count)
        else:
            durations[f"workload.rounds[{place}].txDuration"] = load.duration_s
    for key, seconds in durations.items():
        settings[key] = f"{factor * seconds:.9f}".rstrip("0").rstrip(".") + "s"
    return settings


def _find_steady_loads(scenario: Any) -> tuple[str, ...]:
    """Return the loads of one point of which a longer run has only more of the same.

    Faults and recordings have times of their own, and a plug-in may keep any state.
    """
    outline = scenario.outline
    if outline.has_faults or outline.stateful_sections or scenario.own_parts:
        return ()
    arrivals = description.of_scenario(scenario, "nodes")["arrivals"]
    if scenario.has("serve") or (arrivals == RECORDED).any():
        return ()
    rounds = [load for load in outline.rounds if not _is_single_call(load)]
    labels = [
        load.label
        for load in rounds
        if not load.is_stateful and load.controller in CONTROLLER_PATTERNS
    ]
    if outline.durations_s and len(labels) < len(rounds):  # loads that overlap must grow together
        return ()
    return (*outline.durations_s, *labels)


def _is_single_call(load: Any) -> bool:
    """Return whether a round is no load, such as one call of InitLedger."""
    return bool(load.tx_number == 1)
