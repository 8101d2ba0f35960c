# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A sensor publishes its retained discovery message only when it boots.

A broker without persistence loses that message in a restart. The hub still knows the sensor, until
it restarts too.

Report: https://github.com/ESPresense/ESPresense/issues/457
"""

import iotledger as il


async def sensor(node: il.Node, fixed: bool = False) -> None:
    """Reports a distance every ten seconds. The fixed version announces itself at each connect."""

    async def report() -> None:
        while node.now < 60:
            await node.sleep("10s")
            node.publish(f"state/{node.name}", int(node.random.integers(1, 9)), qos=0)

    node.spawn(report())
    node.publish(f"config/{node.name}", "distance", qos=1, retain=True)
    while True:
        await node.lost()
        await node.connected()
        if fixed:
            node.publish(f"config/{node.name}", "distance", qos=1, retain=True)


async def hub(node: il.Node) -> None:
    """Starts without entities, and ignores the states of sensors that it has not discovered."""
    entities: dict[str, str] = {}
    node.disk["entities"] = entities
    node.subscribe("config/+", qos=1)
    node.subscribe("state/+", qos=0)
    while message := await node.receive():
        kind, name = message.topic.split("/")
        if kind == "config":
            entities.setdefault(name, "unknown")
        elif name in entities:
            entities[name] = message.text


def check(result: il.Result) -> str | None:
    """In the end, the hub knows the sensor."""
    if "sensor1" not in result.disks["hub1"]["entities"]:
        return "unavailable: the hub has not discovered sensor1"
    return None
