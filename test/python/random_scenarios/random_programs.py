# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The plug-ins of random scenarios. A copy of this file lies beside each such scenario."""

import iotledger as il


async def talker(node, topic, qos, interval, burst, retain, is_numbered, has_will=False):
    """Publishes in bursts, without waiting for the outcome."""
    if has_will:
        node.will_set("$wills", node.name, qos)
    number = 0
    while True:
        await node.sleep(interval)
        for _ in range(burst):
            number += 1
            payload = f"{node.name} {node.restarts} {number}" if is_numbered else "the same"
            node.publish(topic, payload, qos, retain=retain)


async def listener(node, topics, qos, acknowledges=False):
    """Records when it has its subscriptions, and each message."""
    node.manual_ack_set(acknowledges)
    for topic in topics:
        await node.subscribe(topic, qos)
    node.record(subscribed=1)
    while message := await node.receive():
        node.record(got=1)
        node.ack(message.mid, message.qos)


async def sleeper(node, topic, qos, interval):
    """Connects for each message, listens briefly, and sleeps."""
    await node.subscribe(topic, qos)
    while True:
        await node.deep_sleep(interval, timeout=5)
        node.publish(topic, f"{node.name} {node.now}", qos)
        await node.connect(timeout=5)
        await node.first(node.receive(), node.sleep(0.5))


async def writer(node):
    """Creates an asset on the ledger every few seconds, and repeats a failed submission once."""
    node.get_chaincode_events(start_block=0)
    while True:
        await node.sleep(3)
        asset = f"{node.name}-{node.now}"
        transaction = await node.endorse("CreateAsset", asset, "blue", 5, node.name, 300)
        if transaction and not await node.submit(transaction):
            await node.submit(transaction)


def cutter(batch, node, most):
    """A block-cutting rule that does anything a rule may do, within MaxMessageCount."""
    assert batch.bytes == sum(envelope.size for envelope in batch.envelopes)
    if len(batch.envelopes) >= min(most, batch.max_message_count):
        return il.Cut("some", int(node.random.integers(1, len(batch.envelopes) + 1)))
    return (None, None, 0, 0.05, 1.5, il.Cut("whim"))[node.random.integers(6)]
