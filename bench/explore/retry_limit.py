# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A bridge to a home app gives up on the broker after five retries.

After a longer outage it stays disconnected, and the app shows a stale state.

Report: https://github.com/PatchworkBoy/homebridge-edomoticz/issues/80
"""

import iotledger as il

RETRIES = 5


async def door(node: il.Node) -> None:
    """Moves every ten seconds for a minute. It retains its state, and renews it at each connect."""

    async def renew() -> None:
        while True:
            await node.connected()
            node.publish("door/moves", node.disk.setdefault("moves", 0), qos=1, retain=True)
            await node.lost()

    node.spawn(renew())
    while node.now < 60:
        await node.sleep("10s")
        node.disk["moves"] += 1
        node.publish("door/moves", node.disk["moves"], qos=1, retain=True)


async def homebridge(node: il.Node, fixed: bool = False) -> None:
    """Shows the door's state. A retry takes five seconds, and the fixed version has no limit."""

    async def show() -> None:
        while message := await node.receive():
            node.disk["shown"] = int(message.text)

    node.subscribe("door/moves", qos=1)
    node.spawn(show())
    while True:
        await node.lost()
        failures = 0
        while not await node.connect(timeout="5s"):
            failures += 1
            if failures == RETRIES and not fixed:
                await node.disconnect()
                return


def check(result: il.Result) -> str | None:
    """In the end, the app shows the door's last state."""
    moves, shown = result.disks["door1"]["moves"], result.disks["homebridge1"].get("shown")
    if shown != moves:
        return f"stale state: the app shows move {shown} of {moves}"
    return None
