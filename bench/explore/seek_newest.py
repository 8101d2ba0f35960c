# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An event client forgets its start block if it reconnects before it has received anything.

It then listens from the newest block, so a restarted program never gets its backlog. Reported for
Fabric's Go SDK: https://github.com/hyperledger/fabric-sdk-go/pull/253
"""

from collections.abc import Callable

import iotledger as il


class Door:
    """A chaincode."""

    def enter(self, state: il.State) -> None:
        """Numbers and announces an entry."""
        number = int(state.get("entries", 0)) + 1
        state["entries"] = number
        state.set_event("entry", number)


async def door(node: il.Node) -> None:
    """Reports twelve entries, five seconds apart."""
    for entry in range(node.disk.get("reported", 0), 12):
        await node.sleep("5s")
        node.disk["reported"] = entry + 1
        await node.submit("enter")


async def listen(
    node: il.Node, start: int | None, handle: Callable[[il.ChaincodeEvent], None], fixed: bool
) -> None:
    """The event client. It reconnects after the last block received; no block has two entries."""
    received = None
    while True:
        async for event in node.get_chaincode_events(start_block=start):
            received = event.block_number
            handle(event)
        await node.sleep("1s")
        if received is not None:
            start = received + 1
        elif not fixed:
            start = None


async def auditor(node: il.Node, fixed: bool = False) -> None:
    """Begins with the newest block when it is installed, and with its checkpoint ever after."""

    def store(event: il.ChaincodeEvent) -> None:
        node.disk.setdefault("entries", []).append(int(event.text))
        node.disk["next"] = event.block_number + 1

    await listen(node, node.disk.get("next"), store, fixed)


def check(result: il.Result) -> str | None:
    """The auditor's log has no gap."""
    entries = result.disks["auditor1"].get("entries", [])
    if entries and (missing := set(range(min(entries), max(entries))) - set(entries)):
        return f"gap in the log: the entries {sorted(missing)} are missing"
    return None
