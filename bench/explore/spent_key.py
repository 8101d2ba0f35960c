# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Middleware stores a request's idempotency key before it submits the transaction.

If it is killed in between, it rejects the repeated request as a duplicate, and never submits it.
Reported for FireFly: https://github.com/hyperledger-firefly/firefly/issues/1219
"""

import iotledger as il


class Certificates:
    """A chaincode."""

    def issue(self, state: il.State, batch: str) -> None:
        """Certifies a batch. A repetition changes nothing."""
        state[batch] = "certified"


async def invoke(node: il.Node, key: str, fixed: bool) -> str:
    """The middleware. Only the fixed version resumes an operation that it has not completed."""
    operations = node.disk.setdefault("operations", {})
    if key in operations and (not fixed or operations[key] == "committed"):
        return "duplicate"
    operations[key] = "initialized"
    while not await node.submit("issue", key):
        await node.sleep("2s")
    operations[key] = "committed"
    return "accepted"


async def factory(node: il.Node, fixed: bool = False) -> None:
    """Has six batches certified. After a restart, it repeats the request that got no answer."""
    answers = node.disk.setdefault("answers", {})
    for number in range(len(answers), 6):
        await node.sleep("5s")
        answers[f"batch{number}"] = await invoke(node, f"batch{number}", fixed)


def check(result: il.Result) -> str | None:
    """Each request that was accepted, or rejected as a duplicate, is on the ledger."""
    answered = set(result.disks["factory1"].get("answers", {}))
    if missing := answered - set(result.state["key"]):
        return f"never submitted: {', '.join(sorted(missing))}"
    return None
