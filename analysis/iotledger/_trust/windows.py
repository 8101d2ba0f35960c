# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The in-flight limits of mosquitto that held messages back or were exceeded, and their keys.

A broker records only that a message had to wait. Its keys follow from the broker's receivers, so
there are several if the receivers have different limits, or if bytes are limited too.
"""

from __future__ import annotations

from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any, Iterable, Iterator, Mapping, Sequence

from .._base.frames import records
from .._subjects.subject import Tables, once

FULL, EXCEEDED = "window-full", "window-exceeded"  # events of a broker
MESSAGES, BYTES = "mqtt.maxInflightMessages", "mqtt.maxInflightBytes"
QUOTA = "mqtt.rateLimit.inFlight"
DEFAULT = "mosquitto's default outside mqtt.configuredBrokers"
# The key in waits.csv of a client's window that is its broker's Receive Maximum.
OF_RECEIVE_MAXIMUM = "mqtt.protocolVersion"


@dataclass(frozen=True)
class Window:
    """What an in-flight limit did at one or more sweep points."""

    releases: tuple[str, ...]  # of mosquitto
    is_exceeded: bool  # otherwise it only held messages back
    keys: tuple[str, ...]  # at least one of them was reached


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
    events = tables.events[tables.events["event"].isin((FULL, EXCEEDED))]
    waits = tables.waits[tables.waits["key"] == OF_RECEIVE_MAXIMUM]
    found = {}
    for point in sorted({*events["point"], *waits["point"]}):
        if "mosquitto" not in tables.scenario(point).get("mqtt", {}):
            continue
        limits = _Limits(tables, point)
        at_point = events[events["point"] == point]
        exceeding = at_point.loc[at_point["event"] == EXCEEDED, "node"].unique()
        keys = {key for broker in exceeding for key in limits.of_receivers(broker)}
        if not len(exceeding):
            for broker in at_point["node"].unique():
                keys.update(limits.of_receivers(broker), limits.of_bytes(broker))
            for role in waits.loc[waits["point"] == point, "role"].unique():
                keys.update(limits.of_publishers(role))
        if keys:
            found[point] = Window((limits.release,), bool(len(exceeding)), tuple(sorted(keys)))
    return found


class _Limits:
    """The keys that set the in-flight limits of one sweep point."""

    def __init__(self, tables: Tables, point: int):
        self._mqtt: Mapping[str, Any] = tables.scenario(point)["mqtt"]
        self._nodes = list(records(tables.nodes[tables.nodes["point"] == point]))
        self.release: str = self._mqtt["mosquitto"]

    def of_receivers(self, broker: str) -> Iterator[str]:
        """Yield the keys that limit how many messages a broker has in flight to a receiver."""
        for node in self._nodes:
            if node["broker"] == broker and node["role"] not in ("broker", "publisher"):
                yield from self._of_broker(broker)
        deviates = self._mqtt.get("deviations", False)
        for local, remote, is_v5, receive_maximum in self._list_bridges():
            if broker == remote and is_v5 and receive_maximum:
                yield receive_maximum
            elif broker == remote:
                yield from self._of_broker(local if is_v5 and deviates else remote)
            elif broker == local:
                if is_v5:
                    yield from self._of_broker(remote)
                if is_v5 and self._may_have_quota(remote):
                    yield QUOTA
                if not is_v5 or not deviates:
                    yield from self._of_broker(local)

    def of_bytes(self, broker: str) -> Iterator[str]:
        """Yield the key that limits a broker's bytes in flight, if it has that limit."""
        if self._is_configured(broker) and self._mqtt.get("maxInflightBytes", "0B") != "0B":
            yield BYTES

    def of_publishers(self, role: str) -> Iterator[str]:
        """Yield the keys that limit a role's clients, which obey a mosquitto's Receive Maximum."""
        for node in self._nodes:
            if node["role"] != role or self._may_have_quota(node["broker"]):
                continue
            if MESSAGES in self._of_broker(node["broker"]):
                yield MESSAGES
                if self._mqtt["sendMaximum"] == self._mqtt["maxInflightMessages"]:
                    yield "mqtt.sendMaximum"

    def _of_broker(self, broker: str) -> list[str]:
        if not self._is_configured(broker):
            return [DEFAULT]
        return [MESSAGES] if self._mqtt["maxInflightMessages"] else []

    def _may_have_quota(self, broker: str) -> bool:
        """Return whether a service's quota may replace a broker's limit, as a profile's can."""
        limits = self._mqtt.get("rateLimit", {})
        has_quota = limits.get("inFlight", "profile" in limits)
        return bool(has_quota) and _selects(limits.get("brokers"), broker)

    def _is_configured(self, broker: str) -> bool:
        return _selects(self._mqtt.get("configuredBrokers"), broker)

    def _list_bridges(self) -> Iterator[tuple[str, str, bool, str]]:
        """Yield each bridge's two brokers, whether it speaks MQTT 5, and its Receive Maximum's key.

        That key is empty if it is not set.
        """
        bridged = self._mqtt.get("bridgedBrokers", 0)
        common = self._mqtt.get("bridge", {})
        for index, entry in enumerate(self._mqtt.get("bridges") or [{}]):
            bridge = {**entry, **common}
            remote = f"broker{bridged + bridge['remote']}" if bridge.get("remote") else "broker"
            is_v5 = str(bridge.get("protocolVersion", 5)) == "5"
            owner = "mqtt.bridge" if "receiveMaximum" in common else f"mqtt.bridges[{index}]"
            key = f"{owner}.receiveMaximum" if bridge.get("receiveMaximum") else ""
            for number in range(1, bridged + 1):
                yield f"broker{number}", remote, is_v5, key


def _selects(globs: Sequence[str] | None, broker: str) -> bool:
    return not globs or any(fnmatchcase(broker, glob) for glob in globs)
