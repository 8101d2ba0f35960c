# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A plug takes three quick restarts for its owner's request to restore the factory settings.

A flickering supply has the same effect. The plug then listens on its default topic, and no longer
gets its commands. The correction switches this kind of reset off.

Report: https://github.com/arendst/Tasmota/issues/7735
"""

import iotledger as il

QUICK_RESTARTS = 3


async def plug(node: il.Node, fixed: bool = False) -> None:
    """Boots with its relay off, and obeys commands. Ten seconds of uptime clear the count."""
    node.will_set("status/plug", "offline", qos=1)
    node.disk.setdefault("topic", "freezer")
    node.disk["relay"] = "off"
    if node.restarts and not fixed:
        node.disk["quick"] = node.disk.get("quick", 0) + 1
        if node.disk["quick"] >= QUICK_RESTARTS:
            node.disk["topic"] = "default"

    async def settle() -> None:
        await node.sleep("10s")
        node.disk["quick"] = 0

    node.spawn(settle())
    node.subscribe(f"command/{node.disk['topic']}", qos=1)
    while message := await node.receive():
        node.disk["relay"] = message.text


async def hub(node: il.Node) -> None:
    """Keeps the freezer on, with a retained command that it renews at each connect."""
    while True:
        await node.connected()
        node.publish("command/freezer", "on", qos=1, retain=True)
        await node.lost()


def check(result: il.Result) -> str | None:
    """In the end, the freezer is on."""
    disk = result.disks["plug1"]
    if disk["relay"] != "on":
        return f"stays off: the plug listens on command/{disk['topic']}"
    return None
