# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A camera holds back its state while it is offline, and publishes it once it has subscribed again.

A newer state that comes between CONNACK and SUBACK is published at once, and the old one after it.

Report: https://github.com/blakeblackshear/frigate/pull/24010
"""

import iotledger as il


async def camera(node: il.Node, fixed: bool = False) -> None:
    """Changes its state every few seconds. The fixed version drops a state that is superseded."""
    held_back: int | None = None

    def publish(state: int) -> None:
        node.publish("camera/state", f"{node.now} {state}", qos=1, retain=True)

    async def resume_sessions() -> None:
        nonlocal held_back
        while True:
            await node.connected()
            await node.subscribe("camera/set", qos=1)
            if held_back is not None:
                publish(held_back)
                held_back = None
            await node.lost()

    node.spawn(resume_sessions())
    while node.now < 60:
        await node.sleep(node.random.uniform(2, 8))
        node.disk["state"] = node.disk.get("state", 0) + 1
        if node.is_connected:
            if fixed:
                held_back = None
            publish(node.disk["state"])
        else:
            held_back = node.disk["state"]


async def hub(node: il.Node) -> None:
    """Shows the state that was published last, and ignores duplicates."""
    node.subscribe("camera/state", qos=1)
    latest_time = 0.0
    shown = 0
    while message := await node.receive():
        time, state = message.text.split()
        if float(time) <= latest_time:
            continue
        if int(state) < shown:
            node.disk["reverted"] = f"from {shown} back to {state}"
        latest_time = float(time)
        shown = int(state)


def check(result: il.Result) -> str | None:
    """The hub never returns to an earlier state."""
    if reverted := result.disks["hub1"].get("reverted"):
        return f"stale: the hub went {reverted}"
    return None
