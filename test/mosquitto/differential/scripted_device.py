# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The device program that performs a client's steps. It logs each event as a JSON list."""

from __future__ import annotations

import json
from typing import Any, Awaitable

import iotledger as il

LONGEST = 4000  # [B] of a payload in the log; the rest is padding


class ScriptedDevice:
    """The simulated counterpart of `RealClient`."""

    def __init__(self, steps: list[dict[str, Any]], will: list[Any] | None):
        self._steps = steps
        self._will = will
        self._held: list[il.Message] | None = None

    async def run(self, node: il.Node) -> None:
        """Perform the steps, each at its time."""
        # This call, even if it is skipped, makes the program start before the device connects.
        if self._will:
            node.will_set(*self._will)
        node.disconnect()
        node.spawn(self._receive(node))
        for step in self._steps:
            await node.sleep(step["time"] - node.now)
            self._perform(node, step)

    def _perform(self, node: il.Node, step: dict[str, Any]) -> None:
        action = step["action"]
        if action == "hold":
            node.manual_ack_set(True)
            self._held = []
        elif action in ("release", "acknowledge"):
            for message in self._held or []:
                node.ack(message.mid, message.qos)
            self._held = None if action == "release" else []
            node.manual_ack_set(self._held is not None)
        elif not node.is_connected:
            if action == "connect":
                node.spawn(self._connect(node))
        elif action == "subscribe":
            node.spawn(self._subscribe(node, step["topic"], step["qos"]))
        elif action == "unsubscribe":
            node.unsubscribe(step["topic"])
        elif action == "publish":
            for number in range(step["first"], step["first"] + step["count"]):
                label = f"m{number}"[: step["size"]]
                payload = label.ljust(step["size"], ".")
                topic = step["topic"].replace("*", label)
                ack = node.publish(topic, payload, step["qos"], retain=step["retain"])
                if step["qos"]:
                    node.spawn(self._watch(node, payload, ack))
        elif action == "disconnect":
            node.disconnect()

    async def _connect(self, node: il.Node) -> None:
        if self._held:
            self._held.clear()
        if await node.connect("200ms"):
            _report(node, "resumed" if node.session_present else "connected")

    async def _subscribe(self, node: il.Node, topic: str, qos: int) -> None:
        if not await node.subscribe(topic, qos, resubscribe=False):
            _report(node, "subscription rejected")

    async def _watch(self, node: il.Node, payload: str, ack: Awaitable[il.Ack]) -> None:
        if (await ack).outcome == "refused":
            _report(node, f"rejected {payload}".strip())

    async def _receive(self, node: il.Node) -> None:
        while (message := await node.receive()) is not None:
            _report(node, message.text[:LONGEST], message.topic, message.qos, message.retain)
            if self._held is not None:
                self._held.append(message)


def _report(node: il.Node, *fields: object) -> None:
    node.log(json.dumps(fields))
