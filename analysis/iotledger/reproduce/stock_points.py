# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The points at which `reproduce stock` compares the defaults with an unconfigured mosquitto."""

from __future__ import annotations

import random
from dataclasses import dataclass

from .._calibrate.broker_workloads import KB, Pattern, Workload

MTU = 1500  # [B] as the default of network.mtu
SCATTERED_CLIENTS = 20
OUTAGES = (0.5, 2.0, 5.0)  # [s] after which Paho's first, second and third attempt succeeds


@dataclass(frozen=True)
class LatencyPoint:
    """Paho clients behind a link. The subscriber of a fan-in is beside the broker."""

    pattern: Pattern
    clients: int
    delay: float  # [s] in each direction
    rate: float  # [1/s] of all clients together
    qos: int = 0
    payload: int = KB  # [B]

    @property
    def arrivals(self) -> list[float]:
        """The times of the operations [s], which are always the same."""
        if self.pattern is Pattern.VERIFICATION:
            return [(number + 1) / self.rate for number in range(12)]
        generator, duration = random.Random(self.clients), 3.0
        return sorted(0.5 + generator.random() * duration for _ in range(int(self.rate * duration)))

    def __str__(self) -> str:
        return (
            f"{self.pattern.value} {self.clients}, delay {1e3 * self.delay:g} ms, "
            f"{self.rate:g}/s, QoS {self.qos}"
        )


LATENCIES = (
    LatencyPoint(Pattern.VERIFICATION, 3, 0.001, 3),
    LatencyPoint(Pattern.VERIFICATION, 3, 0.010, 3),
    LatencyPoint(Pattern.VERIFICATION, 30, 0.001, 3),
    LatencyPoint(Pattern.VERIFICATION, 30, 0.020, 2),
    LatencyPoint(Pattern.VERIFICATION, 100, 0.005, 3),
    LatencyPoint(Pattern.VERIFICATION, 300, 0.001, 2),
    LatencyPoint(Pattern.VERIFICATION, 10, 0.005, 3, qos=1),
    LatencyPoint(Pattern.FAN_IN, 20, 0.005, 100, payload=100),
    LatencyPoint(Pattern.FAN_IN, 1, 0.020, 100, payload=100),
    LatencyPoint(Pattern.FAN_IN, 20, 0.005, 100, qos=1, payload=100),
    LatencyPoint(Pattern.FAN_IN, 3, 0.010, 30, qos=1, payload=100),
    LatencyPoint(Pattern.FAN_IN, 10, 0.005, 30, qos=2, payload=100),
)
# Paho cannot saturate mosquitto, so these have the clients of utils/mqtt-load.
CAPACITIES = (
    *(Workload(Pattern.VERIFICATION, devices) for devices in (30, 100, 300, 1000)),
    Workload(Pattern.FAN_IN, 100, 64),
    Workload(Pattern.FAN_IN, 100, 256, qos=1),
    Workload(Pattern.FAN_OUT, 100, 64),
    Workload(Pattern.FAN_OUT, 30, 4 * KB, qos=1),
    Workload(Pattern.PAIRS, 100, 64),
    Workload(Pattern.PAIRS, 100, 64, qos=1),
)
