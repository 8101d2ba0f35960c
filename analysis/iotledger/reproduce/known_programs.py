# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The device programs of `known_families`."""

from __future__ import annotations

from .._parts.node import Node

SETTLING = 2.0  # [s] after which all devices have connected


async def meter(node: Node, interval: float, is_periodic: bool) -> None:
    """Publishes at Poisson times, or periodically from a random phase. @param interval [s]"""
    await node.sleep(SETTLING + (node.random.uniform(0, interval) if is_periodic else 0))
    while True:
        await node.sleep(interval if is_periodic else node.random.exponential(interval))
        node.publish("readings", "21.5", qos=0)


async def collector(node: Node) -> None:
    """Receives all that the meters publish."""
    await node.subscribe("readings", qos=0)
    while True:
        await node.receive()
