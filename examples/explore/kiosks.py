# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Kiosks sell from one stock, which the contract in the folder stock keeps."""

import iotledger as il


async def kiosk(node: il.Node) -> None:
    """Makes three sales, and repeats each with the same ID until it is committed."""
    await node.sleep(2 * node.number)
    for sale in range(node.disk.get("done", 0), 3):
        await node.sleep("4s")
        while not await node.submit("Sell", f"{node.name}-{sale}"):
            await node.sleep("3s")
        node.disk["done"] = sale + 1


def check(result: il.Result) -> str | None:
    """No more is taken from the stock than was sold."""
    state = result.state
    taken = max(map(int, state["value"][state["key"] == "taken"]), default=0)
    if taken > 3 * len(result.disks):
        return f"taken twice: {taken} items for {3 * len(result.disks)} sales"
    return None
