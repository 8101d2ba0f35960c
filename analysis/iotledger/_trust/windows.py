# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The in-flight limits of mosquitto that held messages back or were exceeded, and their keys."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Iterable

from .._subjects.subject import Tables, once

FULL, EXCEEDED = "window-full", "window-exceeded"  # events of a broker
MESSAGES = "mqtt.maxInflightMessages"
SPOKEN = {"mqtt.configuredBrokers": "mosquitto's default outside mqtt.configuredBrokers"}


@dataclass(frozen=True)
class Window:
    """What an in-flight limit did at one or more sweep points."""

    releases: tuple[str, ...]  # of mosquitto
    is_exceeded: bool  # otherwise it only held messages back
    keys: tuple[str, ...]  # of the limits that were reached


def find(tables: Tables, points: Iterable[int]) -> list[Window]:
    """Return the limits that some points reached, each with all releases that behaved alike."""
    releases: dict[tuple[bool, tuple[str, ...]], dict[str, None]] = {}
    for point in points:
        if window := _find_all(tables).get(point):
            alike = releases.setdefault((window.is_exceeded, window.keys), {})
            alike.update(dict.fromkeys(window.releases))
    return [Window(tuple(sorted(names)), *behavior) for behavior, names in releases.items()]


@once
def _find_all(tables: Tables) -> dict[int, Window]:
    events, waits = tables.events, tables.waits
    events = events[events["event"].isin((FULL, EXCEEDED)) & (events["cause"] != "")]
    # Clients that waited for their broker's Receive Maximum.
    waits = waits[(waits["role"] != "broker") & (waits["key"] == MESSAGES)]
    found = {}
    for point in sorted({*events["point"], *waits["point"]}):
        mqtt = tables.scenario(point).get("mqtt", {})
        if "mosquitto" not in mqtt:
            continue
        at_point = events[events["point"] == point]
        exceeded = set(at_point.loc[at_point["event"] == EXCEEDED, "cause"])
        full = set(at_point["cause"])
        if (waits["point"] == point).any():
            full.add(MESSAGES)
            if mqtt["sendMaximum"] == mqtt["maxInflightMessages"]:  # both have to be raised
                full.add("mqtt.sendMaximum")
        keys = tuple(sorted(SPOKEN.get(key, key) for key in exceeded or full))
        found[point] = Window((mqtt["mosquitto"],), bool(exceeded), keys)
    return found
