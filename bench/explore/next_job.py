# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An update agent asks for its next job at QoS 1, and waits for the answer without a timeout.

The PUBACK only says that the broker has the request. If no answer follows, the agent hangs.

Report: https://github.com/aws/amazon-freertos/issues/875
"""

import iotledger as il

JOBS = 3


async def agent(node: il.Node, fixed: bool = False) -> None:
    """Fetches and installs three updates. Only the fixed version asks again, after ten seconds."""
    node.subscribe("jobs/answer", qos=1)
    while (job := node.disk.get("installed", 0) + 1) <= JOBS:
        await node.sleep("10s")
        node.publish("jobs/next", job, qos=1)
        while True:
            answer = await node.receive("10s" if fixed else None)
            if answer is None:
                node.publish("jobs/next", job, qos=1)
            elif int(answer.text) == job:
                break
        node.disk["installed"] = job


async def cloud(node: il.Node) -> None:
    """Takes 100 ms to look up a job."""

    async def stay_subscribed() -> None:
        while True:
            await node.connected()
            node.subscribe("jobs/next", qos=1, resubscribe=False)
            await node.lost()

    node.spawn(stay_subscribed())
    while request := await node.receive():
        await node.sleep("100ms")
        node.publish("jobs/answer", request.text, qos=1)


def check(result: il.Result) -> str | None:
    """All updates are installed."""
    if (installed := result.disks["agent1"].get("installed", 0)) < JOBS:
        return f"update hangs: {installed} of {JOBS} jobs are done"
    return None
