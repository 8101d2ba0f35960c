# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""plant.yaml as a minimal SimPy model, for `./iot-ledger bench commands`:
`plant_in_simpy.py SENSORS READINGS`.

A reading crosses a link, waits for the broker's one core, and crosses another link. There is no
protocol. The model writes a row per reading, and prints their number and the 95th percentile of the
latency [s].
"""

from __future__ import annotations

import csv
import random
import sys
import tempfile
from typing import Any, Iterator

import numpy as np
import simpy

# Roughly the three stages of plant.yaml's telemetry.csv.
UPLINK = 5e-3  # [s]
SERVICE = 40e-6  # [s]
DOWNLINK = 10e-6  # [s]
INTERVAL = 1.0  # [s]


def simulate(sensors: int, readings: int, table: Any) -> list[float]:
    """Return the latencies [s].

    @param readings of each sensor
    @param table a CSV writer
    """
    world = simpy.Environment()
    broker = simpy.Resource(world)
    latencies = []

    def deliver(sensor: int) -> Iterator[Any]:
        sent = world.now
        yield world.timeout(UPLINK)
        with broker.request() as request:
            yield request
            yield world.timeout(SERVICE)
        yield world.timeout(DOWNLINK)
        latencies.append(world.now - sent)
        table.writerow((sensor, sent, world.now, latencies[-1]))

    def publish(sensor: int) -> Iterator[Any]:
        yield world.timeout(INTERVAL * random.random())
        for _ in range(readings):
            world.process(deliver(sensor))
            yield world.timeout(INTERVAL)

    random.seed(1)
    for number in range(sensors):
        world.process(publish(number))
    world.run()
    return latencies


if __name__ == "__main__":
    with tempfile.TemporaryFile("w") as file:
        found = simulate(int(sys.argv[1]), int(sys.argv[2]), csv.writer(file))
    print(len(found), np.percentile(found, 95))
