# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A station reconnects after any outage, but discards its client if the first connect fails.

If the broker is unreachable while the station starts, it publishes nothing until its next restart.

Report: https://github.com/tphakala/birdnet-go/pull/4065
"""

import iotledger as il


async def station(node: il.Node, fixed: bool = False) -> None:
    """Announces itself, and reports a bird every ten seconds. The fixed version keeps trying."""
    node.will_set("station/status", "offline", qos=1)
    node.disk["started"] = node.now
    node.disk["announced"] = False
    if not await node.connect(timeout="5s") and not fixed:
        await node.disconnect()
        return
    while not await node.publish("station/status", "online", qos=1):
        await node.sleep("1s")
    node.disk["announced"] = True
    while node.now < 60:
        await node.sleep("10s")
        node.publish("station/birds", "robin", qos=1)


async def dashboard(node: il.Node) -> None:
    """Shows the latest message of each topic."""
    node.subscribe("station/+", qos=1)
    while message := await node.receive():
        node.disk[message.topic] = message.text


def check(result: il.Result) -> str | None:
    """The station has reached the broker since it last started."""
    disk = result.disks["station1"]
    if not disk["announced"]:
        return f"never connects: nothing is published after the start at {disk['started']:.0f} s"
    return None
