# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A warehouse ships the orders that a chaincode announces by events."""

import iotledger as il


class Orders:
    """A chaincode."""

    def place(self, state: il.State, order: str) -> None:
        """Stores and announces an order."""
        state[order] = "placed"
        state.set_event("order", order)


async def customer(node: il.Node) -> None:
    """Places an order every five seconds."""
    while node.disk.get("placed", 0) < 6:
        await node.sleep("5s")
        node.disk["placed"] = node.disk.get("placed", 0) + 1
        await node.submit("place", f"order{node.disk['placed']}")


async def warehouse(node: il.Node, fixed: bool = False) -> None:
    """After a broken stream it listens from the newest block, or if fixed, from its checkpoint."""
    checkpoint = node.disk.setdefault("checkpoint", il.Checkpointer())
    while True:
        if fixed:
            events = node.get_chaincode_events(start_block=0, checkpoint=checkpoint)
        else:
            events = node.get_chaincode_events()
        async for event in events:
            node.record(shipped=event.text)
            checkpoint.checkpoint_chaincode_event(event)
        await node.sleep("1s")


def check(result: il.Result) -> str | None:
    """Each order on the ledger is shipped."""
    placed = {key for key in result.state["key"] if key.startswith("order")}
    if missing := placed - set(result.devices.get("shipped", [])):
        return f"never shipped: {', '.join(sorted(missing))}"
    return None
