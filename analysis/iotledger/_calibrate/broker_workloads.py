# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The workloads with which a real broker is calibrated and the simulated one is validated."""

from __future__ import annotations

import random
from dataclasses import dataclass
from enum import Enum

KB = 1024  # [B]
DURATION = 0.15  # [s] of telemetry. Many short runs follow a drifting machine better than a few.
# The limits of a run of verifications, which then takes about as long.
DATA_DELIVERIES = 2400
DATA_BYTES = 160 * 1024 * KB
LEAST_OPERATIONS = 4
# Enough to keep the broker busy, and too little for a backlog in its memory.
DELIVERIES_IN_FLIGHT = 200
BYTES_IN_FLIGHT = 2048 * KB


class Pattern(Enum):
    """Who sends to whom."""

    VERIFICATION = "verification"  # devices verify a key with all others, and send data to all
    FAN_IN = "fan-in"  # many publishers, one subscriber
    FAN_OUT = "fan-out"  # one publisher, many subscribers
    PAIRS = "pairs"  # each publisher has its own subscriber


class Load(Enum):
    """How much is offered."""

    SATURATED = "saturated"
    SERIAL = "serial"  # one message at a time, or periodic verifications
    POISSON = "poisson"  # verifications only


@dataclass(frozen=True)
class Workload:
    """What the clients of a broker do."""

    pattern: Pattern
    clients: int  # devices, pairs, or the many of a fan-in or fan-out
    payload: int = KB  # [B]
    qos: int = 0
    tls: bool = False
    load: Load = Load.SATURATED
    rate: float = 0.0  # [1/s] of verifications that do not saturate the broker

    @property
    def publishers(self) -> int:
        """The number of clients that publish."""
        return 1 if self.pattern is Pattern.FAN_OUT else self.clients

    @property
    def subscribers(self) -> int:
        """The number of clients that subscribe."""
        return 1 if self.pattern is Pattern.FAN_IN else self.clients

    @property
    def copies(self) -> int:
        """The deliveries of one telemetry message."""
        return self.clients if self.pattern is Pattern.FAN_OUT else 1

    @property
    def window(self) -> int:
        """The number of telemetry messages in flight."""
        if self.load is Load.SERIAL:
            return 1
        deliveries = min(DELIVERIES_IN_FLIGHT, BYTES_IN_FLIGHT // self.payload)
        # mosquitto accepts 20 unfinished QoS 2 messages of a client (max_inflight_messages).
        return min(max(deliveries // self.copies, 2), 10 * self.publishers)

    @property
    def arrivals(self) -> list[float]:
        """The times of the verifications [s], which are always the same."""
        deliveries = min(DATA_DELIVERIES, DATA_BYTES // self.payload)
        count = max(deliveries // self.clients, LEAST_OPERATIONS)
        if self.load is Load.SATURATED:
            return [0.0] * count
        if self.load is Load.SERIAL:
            return [number / self.rate for number in range(count)]
        count *= 2  # so that some operations overlap, also among many devices
        # Given their number, the arrivals of a Poisson process are uniformly distributed.
        generator = random.Random(self.clients)
        times = sorted(generator.random() * count / self.rate for _ in range(count))
        return [time - times[0] for time in times]

    def __str__(self) -> str:
        payload = f"{self.payload // KB} KB" if self.payload >= KB else f"{self.payload} B"
        parts = [f"{self.pattern.value} {self.clients}", payload, f"QoS {self.qos}"]
        if self.tls:
            parts.append("TLS")
        return ", ".join([*parts, self.load.value])
