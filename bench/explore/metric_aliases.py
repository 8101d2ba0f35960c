# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A Sparkplug host that has missed a node's birth message never asks for another.

Data messages name their metric by an alias, which only the birth message explains. That message is
not retained, so a restarted host cannot resolve any data while the node stays connected.

Report: https://github.com/united-manufacturing-hub/benthos-umh/pull/345
"""

import iotledger as il

ALIASES = {"1": "temperature"}


async def machine(node: il.Node) -> None:
    """Sends a birth at each connect and on request, and data every five seconds for a minute."""

    async def announce() -> None:
        while True:
            await node.connected()
            node.publish("machine/NBIRTH", ALIASES, qos=0)
            await node.lost()

    async def report() -> None:
        while node.now < 60:
            await node.sleep("5s")
            node.publish("machine/NDATA", {"alias": "1", "value": 20}, qos=0)

    node.subscribe("command/rebirth", qos=0)
    await node.sleep("2s")
    node.spawn(announce())
    node.spawn(report())
    while await node.receive():
        node.publish("machine/NBIRTH", ALIASES, qos=0)


async def historian(node: il.Node, fixed: bool = False) -> None:
    """Stores values by name. The fixed version requests a rebirth while an alias is unknown."""
    names: dict[str, str] = {}
    unresolved = node.disk.setdefault("unresolved", [])
    node.subscribe("machine/+", qos=0)
    while True:
        message = await node.receive("10s" if fixed and unresolved else None)
        if message and message.topic == "machine/NBIRTH":
            names = message.json()
        elif message:
            unresolved.append(message.json())
        while unresolved and unresolved[0]["alias"] in names:
            data = unresolved.pop(0)
            node.disk.setdefault(names[data["alias"]], []).append(data["value"])
        if fixed and unresolved:
            node.publish("command/rebirth", qos=0)


def check(result: il.Result) -> str | None:
    """Each value that the historian has received is stored under its name."""
    if unresolved := result.disks["historian1"]["unresolved"]:
        return f"unknown alias: {len(unresolved)} values have no name"
    return None
