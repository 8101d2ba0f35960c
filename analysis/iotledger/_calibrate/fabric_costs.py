# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The few numbers of a Fabric network that `calibrate --fabric` fits."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

Vector = NDArray[np.float64]


@dataclass(frozen=True)
class Cost:
    """One fitted number. Its value in a Vector is a change from the starting profile: the natural
    logarithm of a factor or, for the network's delay, a time in milliseconds.
    """

    name: str
    title: str
    # Standard deviation of the change that is expected before any measurement; our judgement.
    spread: float
    advice: str  # the measurement that would determine it
    is_of_peer: bool = False  # whether it is CPU time on a peer's host


GRPC = "a gateway peer's log with its grpc.call_duration lines"
# Where the measurements cannot tell two costs apart, the one with the larger spread takes the
# blame: a slow commit is more often a slow disk, and a slow execution is more often the chaincode's
# language than the peer.
COSTS = (
    Cost("validation", "validation", 0.5, "a peer's log with a hundred blocks or more", True),
    Cost("commit", "commit", 0.5, "a peer's log with both small and large blocks", True),
    Cost("disk", "disk sync", 1.2, "a peer's log with small blocks"),
    Cost("endorsement", "endorsement", 0.5, GRPC, True),
    Cost("chaincode", "chaincode", 1.2, GRPC, True),
    Cost("ordering", "ordering", 0.8, GRPC),
    Cost(
        "client",
        "client",
        1.2,
        "a Caliper round of queries at the highest rate that the client reaches",
    ),
    Cost("waking", "waking up", 0.5, "measurements at a much lower or a much higher load"),
    Cost("delay", "network delay", 2.0, GRPC),
)
# Places in a Vector. The costs before WAKING are a profile's `factors`.
_NAMES = [cost.name for cost in COSTS]
COMMIT = _NAMES.index("commit")
WAKING = _NAMES.index("waking")
DELAY = _NAMES.index("delay")
IS_FACTOR = np.arange(len(COSTS)) != DELAY
# The fit's parameters are one for each cost, and a last one that all costs of a peer share: the
# speed of its cores. changes = TIES @ parameters
TIES = np.column_stack([np.eye(len(COSTS)), [cost.is_of_peer for cost in COSTS]])
SPREADS = np.array([*(cost.spread for cost in COSTS), 1.0])
