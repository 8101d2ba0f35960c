# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Meters report their consumption at QoS 1, and a service bills it."""

import iotledger as il


async def meter(node: il.Node) -> None:
    """Reports one kWh every five seconds, for a minute."""
    while node.now < 60:
        await node.sleep("5s")
        node.disk["used"] = node.disk.get("used", 0) + 1
        node.publish(f"meters/{node.name}", node.disk["used"], qos=1)


async def service(node: il.Node, fixed: bool = False) -> None:
    """Bills each report. QoS 1 may deliver one twice, which only the fixed version notices."""
    node.subscribe("meters/+", qos=1)
    while message := await node.receive():
        billed = node.disk.setdefault(message.topic.removeprefix("meters/"), [])
        if not fixed or message.text not in billed:
            billed.append(message.text)


def check(result: il.Result) -> str | None:
    """No report is billed twice."""
    for name, billed in result.disks["service1"].items():
        if len(billed) > len(set(billed)):
            return f"billed twice: {name} pays {len(billed)} kWh for {len(set(billed))} reports"
    return None
