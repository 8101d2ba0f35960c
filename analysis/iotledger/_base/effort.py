# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How much CPU time a run is expected to take, by the size of the work that the simulator reports.

A scenario here is a `_core.Scenario` without a sweep.
"""

from __future__ import annotations

from typing import Any

# CPU time [s] of one of each thing that `amounts` counts, at packet level and at message level.
# tools/fit_effort.py has fitted them to runs on a 2.0 GHz Xeon; doc/writing.rst has the errors.
SECONDS = {
    "run": (0.07, 0.07),
    "node": (2.8e-3, 0.16e-3),
    "handshake": (0.6e-3, 0.6e-3),
    "real key": (0.5, 0.5),
    "message": (90e-6, 5e-6),
    "packet": (24e-6, 0.0),
    "ledger": (0.8, 0.8),
    "second of a server": (2e-3, 0.26e-3),
    "query": (1e-3, 0.3e-3),
    "write at a server": (0.6e-3, 0.1e-3),
    "notification": (20e-6, 20e-6),
    "reception": (60e-6, 60e-6),
    "sleeping reception": (5e-6, 5e-6),
}
FIDELITIES = ("packet", "message")
OF_LOAD = ("message", "packet", "query", "write at a server")  # what grows with the offered load


def amounts(scenario: Any) -> dict[str, float]:
    """Return how many of each thing in SECONDS a run has."""
    work = scenario.work
    return {
        "run": 1,
        "node": work.nodes,
        "handshake": work.handshakes,
        "real key": work.real_keys,
        "message": work.messages + work.pings,
        "packet": work.packets,
        "ledger": min(work.servers, 1),
        "second of a server": work.servers * work.duration_s,
        "query": work.queries,
        "write at a server": (work.transactions - work.queries) * work.servers,
        "notification": work.notifications,
        "reception": work.receptions,
        "sleeping reception": work.sleeping_receptions,
    }


def shares(scenario: Any, fidelity: str = "") -> dict[str, float]:
    """Return the CPU time of each kind of thing [s]. The default fidelity is the scenario's."""
    level = FIDELITIES.index(fidelity or scenario.get("network.fidelity"))
    return {thing: amount * SECONDS[thing][level] for thing, amount in amounts(scenario).items()}


def expected_seconds(scenario: Any) -> float:
    """Return the CPU time of a run [s]. It may be wrong by a factor of three."""
    return sum(shares(scenario).values())


def load_seconds(scenario: Any, fidelity: str = "") -> float:
    """Return the part of a run's CPU time that its messages and transactions take [s]."""
    seconds = shares(scenario, fidelity)
    return sum(seconds[thing] for thing in OF_LOAD)


def expected_gain(scenario: Any) -> float:
    """Return how many times faster a long run is at message level than at packet level."""
    at_packet_level, at_message_level = SECONDS[
        "write at a server" if scenario.has("fabric") else "message"
    ]
    return at_packet_level / at_message_level
