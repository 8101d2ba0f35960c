# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An energy total survives a restart of the meter, or of the server, but not of both.

The server adds an offset to a counter that starts from zero at each boot. It saves the offset, but
not the last reading, so it misses a reset between that reading and the first after its own restart.

Report: https://github.com/domoticz/domoticz/issues/6160
"""

import iotledger as il


async def meter(node: il.Node) -> None:
    """Reports the Wh since its boot every five seconds, for 80 s."""
    used = 0
    while node.now < 80:
        await node.sleep("5s")
        used += 10
        node.publish("energy", used, qos=0)


async def server(node: il.Node, fixed: bool = False) -> None:
    """Takes a lower reading for a reset. Only the fixed version has the last one on disk."""
    last = node.disk.get("last", 0) if fixed else 0
    node.subscribe("energy", qos=0)
    while message := await node.receive():
        reading = int(message.text)
        if reading < last:
            node.disk["offset"] = node.disk.get("offset", 0) + last
        last = reading
        if fixed:
            node.disk["last"] = last
        node.disk.setdefault("totals", []).append(node.disk.get("offset", 0) + reading)


def check(result: il.Result) -> str | None:
    """The total never falls."""
    totals = result.disks["server1"].get("totals", [])
    for before, after in zip(totals, totals[1:]):
        if after < before:
            return f"total falls: from {before} Wh to {after} Wh"
    return None
