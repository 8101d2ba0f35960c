# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The CPU time of one more run like a finished one, by the work that this has counted.

The estimate before a run knows only the scenario's keys, and so nothing of what programs, retries
and faults add. Counts are the same on every machine, unlike a measured time. The constants are for
the machine of `effort.SECONDS`.
"""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from .._base import effort
from .._store import manifest

if TYPE_CHECKING:
    from .._subjects.tables import Tables

START_SECONDS = max(effort.SECONDS["run"])
# [s] for an event of the simulator. Those of ledgers and schemes encode and check much more.
AT_PACKET_LEVEL, OF_PROTOCOLS = 6e-6, 11e-6
PYTHON_START, PYTHON_EVENT = 0.4, 1e-6  # [s] that plug-ins add to a run, and to each event
BYTE_SECONDS = 3e-8  # to read and to judge a byte of the tables


def estimate_result(tables: Tables, scenario: Any) -> float:
    """Return the CPU time of all runs of a result [s]. @param scenario its `_core.Scenario`"""
    seconds = estimate_points(tables, scenario)
    return sum(seconds[point] * len(runs) for point, runs in tables.runs.items())


def estimate_points(tables: Tables, scenario: Any) -> dict[int, float]:
    """Return what `estimate_run` says of the first run of each point."""
    seconds = {}
    for point in tables.points:
        run = tables.folder / point.folder / "run1"
        folder = run if run.is_dir() else tables.folder  # that of a single run
        seconds[point.number] = estimate_run(folder, scenario.at_point(dict(point.values)))
    return seconds


def estimate_run(folder: Path, scenario: Any) -> float:
    """Return the CPU time to make and to judge such a run [s].

    @param folder of the finished run @param scenario its `_core.Scenario`
    """
    facts = manifest.load(folder)
    events = facts.get("eventsExecuted", 0)
    per_event = effort.EVENT_SECONDS
    if scenario.has("fabric") or scenario.has("authentication"):
        per_event = OF_PROTOCOLS
    elif scenario.outline.transport.has_packet_level:
        per_event = AT_PACKET_LEVEL
    counted = START_SECONDS + events * per_event
    if scenario.own_parts:
        counted += PYTHON_START + events * PYTHON_EVENT
    size = sum(file["bytes"] for name, file in facts["files"].items() if name.endswith(".csv"))
    seconds: float = max(counted, effort.expected_seconds(scenario)) + size * BYTE_SECONDS
    return seconds
