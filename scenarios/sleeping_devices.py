# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The program of the sensors in sleeping-devices.yaml."""

import iotledger as il


async def sensor(
    node: il.Node, threshold: float, interval: str = "5min", heartbeat: float = 3600
) -> None:
    """Measures after each deep sleep. It reports a change of `threshold` [K], and at least once per
    `heartbeat` [s].
    """
    temperature = reported = 20.0
    reported_at = node.now
    while True:
        await node.deep_sleep(interval)
        temperature += node.random.normal(0, 0.1)
        is_due = abs(temperature - reported) >= threshold or node.now - reported_at >= heartbeat
        if is_due and await node.connect(timeout="10s"):
            topic = f"temperature/{node.name}"
            if await node.publish(topic, round(temperature, 2), qos=1, timeout="10s"):
                reported = temperature
                reported_at = node.now
