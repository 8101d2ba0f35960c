# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A listener resumes after the block of its last event, and skips the rest of that block.

The maintainer of Eventeum describes this in the review of a proposed change:
https://github.com/eventeum/eventeum/pull/18
"""

import iotledger as il


class Parcels:
    """A chaincode."""

    def register(self, state: il.State, parcel: str) -> None:
        """Stores and announces a parcel."""
        state[parcel] = "registered"
        state.set_event("parcel", parcel)


async def dock(node: il.Node) -> None:
    """Unloads three pallets. The three parcels of a pallet usually share a block."""
    for pallet in range(node.disk.get("unloaded", 0), 3):
        await node.sleep("5s")
        node.disk["unloaded"] = pallet + 1
        for sent in [node.submit("register", f"parcel{pallet}-{place}") for place in range(3)]:
            await sent


async def sorter(node: il.Node, fixed: bool = False) -> None:
    """Takes 5 ms to route a parcel. Only the fixed version notes its position within a block."""
    checkpoint = node.disk.setdefault("checkpoint", il.Checkpointer())
    while True:
        async for event in node.get_chaincode_events(start_block=0, checkpoint=checkpoint):
            await node.sleep("5ms")
            node.disk.setdefault("routed", []).append(event.text)
            if fixed:
                checkpoint.checkpoint_chaincode_event(event)
            else:
                checkpoint.block_number = event.block_number + 1
        await node.sleep("1s")


def check(result: il.Result) -> str | None:
    """Each parcel in a block before the sorter's checkpoint is routed."""
    disk, state = result.disks["sorter1"], result.state
    position = disk.get("checkpoint", il.Checkpointer()).block_number or 0
    passed = {key for key in state["key"][state["block"] < position] if key.startswith("parcel")}
    if missing := passed - set(disk.get("routed", [])):
        return f"skipped: {', '.join(sorted(missing))}"
    return None
