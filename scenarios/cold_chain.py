# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The device programs and the chaincode of cold-chain.yaml."""

import itertools

import iotledger as il


async def sensor(node: il.Node, period: float = 60, anchor_every: int = 10) -> None:
    """Publishes a temperature every `period` seconds, and submits some readings to the ledger."""
    await node.sleep(node.random.uniform(0, period))
    for number in itertools.count(node.number):  # sensors anchor at different times
        celsius = f"{node.random.normal(4, 0.5):.1f}"
        node.publish(f"cold/{node.name}", celsius)
        if number % anchor_every == 0:
            node.submit("anchor", node.name, number, celsius)
        await node.sleep(period)


async def monitor(node: il.Node) -> None:
    """Receives all readings."""
    await node.subscribe("cold/#")
    while True:
        await node.receive()


class Anchors:
    """Keeps each reading under a key of its own, so that transactions do not conflict."""

    def anchor(self, state: il.State, sensor: str, number: str, celsius: str) -> None:
        state[f"{sensor}/{number}"] = celsius
