# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A connector moves a listener's checkpoint to its scan position, past undelivered events.

It takes a backlog of two listeners' events, and a restart before all are delivered. Reported for
FireFly: https://github.com/hyperledger-firefly/transaction-manager/pull/182
"""

import iotledger as il

LISTENERS = ("loaded", "unloaded")


class Cargo:
    """A chaincode. All moves write one key, so no block has two events."""

    def move(self, state: il.State, kind: str) -> None:
        """Numbers and announces a move."""
        state["moves"] = number = int(state.get("moves", 0)) + 1
        state.set_event(kind, number)


async def crane(node: il.Node) -> None:
    """Loads and unloads in turn, every five seconds."""
    for move in range(node.disk.get("moves", 0), 10):
        await node.sleep("5s")
        node.disk["moves"] = move + 1
        await node.submit("move", LISTENERS[move % 2])


async def connector(node: il.Node, fixed: bool = False) -> None:
    """Delivers one event at a time. After each, idle listeners advance to the scan position."""
    done = node.disk.setdefault("checkpoints", dict.fromkeys(LISTENERS, 0))
    detected = dict(done)
    scanned: int = min(done.values())
    waiting: il.Queue[il.ChaincodeEvent] = node.queue()

    async def scan() -> None:
        nonlocal scanned
        while True:
            async for event in node.get_chaincode_events(start_block=scanned + 1):
                if event.block_number > detected[event.event_name]:
                    detected[event.event_name] = event.block_number
                    waiting.put_nowait(event)
                scanned = event.block_number
            await node.sleep("1s")

    node.subscribe("acks", qos=1)
    node.spawn(scan())
    while event := await waiting.get():
        node.publish("moves", event.text, qos=1)
        while (ack := await node.receive("5s")) is None or ack.text != event.text:
            if ack is None:
                node.publish("moves", event.text, qos=1)
        done[event.event_name] = max(done[event.event_name], event.block_number)
        for name in LISTENERS:
            if name != event.event_name and (not fixed or detected[name] <= done[name]):
                done[name] = max(done[name], scanned)


async def office(node: il.Node) -> None:
    """Books each move, which takes 50 ms, and then acknowledges it."""
    node.subscribe("moves", qos=1)
    while message := await node.receive():
        await node.sleep("50ms")
        node.disk[message.text] = "booked"
        node.publish("acks", message.text, qos=1)


def check(result: il.Result) -> str | None:
    """No move is missing before the last one that is booked."""
    booked = set(map(int, result.disks["office1"]))
    if missing := set(range(1, max(booked, default=0))) - booked:
        return f"dropped: the moves {sorted(missing)}"
    return None
