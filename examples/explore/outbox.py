# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A tracker keeps each position until the broker has acknowledged it."""

import iotledger as il

POSITIONS = 10


async def tracker(node: il.Node, fixed: bool = False) -> None:
    """Its newest position is on disk, so neither a crash nor an outage loses one.

    Older ones wait in memory, unless it is fixed. So a crash during an outage loses these.
    """
    waiting = node.disk.setdefault("waiting", set()) if fixed else set()
    if "newest" in node.disk:
        waiting.add(node.disk["newest"])

    async def send(position: int) -> None:
        while not await node.publish("positions", position, qos=1):
            await node.sleep("1s")
        waiting.discard(position)
        node.record(acknowledged=position)

    for position in sorted(waiting):
        node.spawn(send(position))
    while (position := node.disk.get("newest", 0) + 1) <= POSITIONS:
        await node.sleep("5s")
        node.disk["newest"] = position
        waiting.add(position)
        node.spawn(send(position))
    while waiting:
        await node.sleep("1s")


def check(result: il.Result) -> str | None:
    """The broker has acknowledged each position that was taken."""
    taken = range(1, result.disks["tracker1"].get("newest", 0) + 1)
    if missing := set(taken) - set(result.devices.get("acknowledged", [])):
        return f"lost: the positions {sorted(missing)}"
    return None
