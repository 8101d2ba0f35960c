# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A logger writes alarms to its flash memory, which takes 20 ms."""

import iotledger as il


async def sensor(node: il.Node) -> None:
    """Raises ten alarms, and notes those that the broker has acknowledged."""
    while (number := node.disk.get("raised", 0)) < 10:
        await node.sleep("5s")
        node.disk["raised"] = number + 1
        if await node.publish("alarms", number, qos=1):
            node.record(accepted=number)


async def logger(node: il.Node, fixed: bool = False) -> None:
    """Stores each alarm. Only the fixed version waits with its PUBACK until that is done."""
    node.manual_ack_set(fixed)
    node.subscribe("alarms", qos=1)
    while message := await node.receive():
        await node.sleep("20ms")
        node.disk[message.text] = node.now
        if fixed:
            node.ack(message.mid, message.qos)


def check(result: il.Result) -> str | None:
    """Each accepted alarm is stored."""
    accepted = result.devices.get("accepted", [])
    if missing := {int(number) for number in accepted} - set(map(int, result.disks["logger1"])):
        return f"never stored: the alarms {sorted(missing)}"
    return None
