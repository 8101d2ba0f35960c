# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Wills, manual acknowledgements, sessions, chaincode events and repeated transactions."""

import pytest

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")

MQTT = """
mqtt: { keepAlive: 4s, maxReconnectDelay: 1s, mosquitto: 2.0.22 }
devices: { duration: 30s, source: {}, sink: { lastingSession: true } }
"""
LEDGER = """
network: { fidelity: message }
fabric:
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  policy: OR('Org1MSP.peer', 'Org2MSP.peer')
  BatchTimeout: 200ms
devices: { duration: 60s, source: { organization: Org1 }, sink: { organization: Org2 } }
"""


def run(text, source, sink, faults=(), fidelity="message", chaincode=None):
    scenario = il.Scenario.parse(text).set("faults", list(faults)).set("network.fidelity", fidelity)
    if chaincode:
        scenario.set("fabric.chaincode", chaincode)
    return il.run(scenario, devices={"source": source, "sink": sink})


def fault(kind, node, at, until):
    return {"type": kind, "node": node, "at": f"{at}s", "until": f"{until}s"}


def got(result):
    return list(result.devices["got"].dropna()) if "got" in result.devices else []


async def idle(node):
    pass


async def listener(node):
    node.subscribe("#", qos=1)
    while True:
        node.record(got=(await node.receive()).text)


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_will_comes_after_one_and_a_half_keep_alives(fidelity):
    async def source(node):
        await node.sleep(2 - node.now)
        node.will_set("status", "offline", qos=1)
        await node.sleep(8)
        await node.publish("status", "online", qos=1)
        await node.sleep(100)

    result = run(MQTT, source, listener, [fault("link-down", "source1", 11, 25)], fidelity)
    assert got(result) == ["online", "offline"]
    assert result.devices["time_s"].iloc[-1] == pytest.approx(10 + 1.5 * 4, abs=0.1)


@pytest.mark.parametrize(
    "end, expected", [("crash", ["offline"] * 2), ("disconnect", []), ("clear", [])]
)
def test_will_is_published_only_if_the_connection_breaks(end, expected):
    async def source(node):
        node.will_set("status", "offline")
        assert await node.subscribe("other")
        if end == "disconnect":
            await node.disconnect()
        if end == "clear":
            node.will_clear()
        await node.sleep(100)

    faults = [fault("crash", "source1", 5, 6), fault("crash", "source1", 15, 16)]
    assert got(run(MQTT, source, listener, faults)) == expected


@pytest.mark.parametrize("late", [[], [fault("crash", "source1", 0, 3)]])
def test_will_before_the_first_operation_needs_no_second_connection(late):
    async def source(node):
        node.will_set("status", "offline", qos=1)
        await node.sleep(5)
        await node.publish("status", "online", qos=1)
        await node.sleep(100)

    text = MQTT + "network: { transport: tls }\nresults: { handshakes: true }"
    result = run(text, source, listener, [*late, fault("link-down", "source1", 11, 100)])
    assert got(result) == ["online", "offline"]
    early = result.handshakes.query("start_s < 11")
    assert (early["client"] == "source1").sum() == 1


@pytest.mark.parametrize("version", [4, 5])
def test_will_does_not_make_a_new_session_present(version):
    """In Paho's usual order, the will is part of the first CONNECT, which finds no session."""

    async def source(node):
        await node.sleep(5)
        for number in range(10):
            await node.publish("t", number, qos=1)
            await node.sleep(2)

    async def sink(node):
        node.will_set("status", f"offline {node.restarts}", qos=1)
        await node.connect()
        node.record(kept=node.session_present)
        if not node.session_present:
            node.subscribe("t", qos=1, resubscribe=False)
        await node.sleep(1)
        await node.disconnect()
        await node.connect()
        node.record(kept=node.session_present)
        while True:
            node.record(got=(await node.receive()).text)

    text = MQTT.replace("keepAlive", f"protocolVersion: {version}, keepAlive")
    result = run(text, source, sink, [fault("crash", "sink1", 3, 4)])
    assert list(result.devices["kept"].dropna()) == [0, 1, 1, 1]
    assert got(result) == list(range(10))


def test_messages_after_will_set_are_not_lost():
    async def source(node):
        await node.sleep(3)
        node.publish("t", "before", qos=1)
        node.will_set("status", "offline")
        await node.sleep(0.001)
        await node.publish("t", "after", qos=0)
        await node.sleep(1)
        node.will_set("status", "gone")
        await node.publish("t", "at once", qos=0)

    assert got(run(MQTT, source, listener)) == ["before", "after", "at once"]


@pytest.mark.parametrize(
    "manual, qos, stored", [(False, 1, []), (True, 1, ["a"]), (True, 2, []), (False, 2, [])]
)
def test_only_a_late_puback_saves_a_message_from_a_crash(manual, qos, stored):
    """Paho 2.1 delays PUBACK, or PUBCOMP; after PUBREC the broker no longer has the message."""

    async def source(node):
        await node.sleep(5 - node.now)
        await node.publish("t", "a", qos=qos)

    async def sink(node):
        node.manual_ack_set(manual)
        node.subscribe("t", qos=qos)
        while message := await node.receive():
            await node.sleep(1)
            assert message.dup
            node.record(got=message.text)
            node.ack(message.mid, message.qos)

    faults = [fault("crash", "sink1", 5.5, 7), fault("crash", "sink1", 15, 16)]
    result = run(MQTT, source, sink, faults)
    assert got(result) == stored
    assert result.deliveries["duplicates"].sum() == len(stored)


def test_broker_stops_at_its_window_without_acknowledgements():
    async def source(node):
        await node.sleep(3)
        for number in range(30):
            node.publish("t", number, qos=1)

    async def sink(node):
        node.manual_ack_set(True)
        await listener(node)

    assert len(got(run(MQTT, source, sink))) == 20


@pytest.mark.parametrize("checks, expected", [(False, ["early"]), (True, ["early", "late"])])
def test_program_must_subscribe_again_when_the_session_is_gone(checks, expected):
    async def source(node):
        await node.sleep(3 - node.now)
        await node.publish("t", "early", qos=1)
        await node.sleep(25 - node.now)
        await node.publish("t", "late", qos=1)

    async def watch(node):
        while True:
            await node.lost()
            await node.connected()
            node.record(kept=node.session_present)
            if checks and not node.session_present:
                node.subscribe("t", qos=1, resubscribe=False)

    async def sink(node):
        node.subscribe("t", qos=1, resubscribe=False)
        node.spawn(watch(node))
        while True:
            node.record(got=(await node.receive()).text)

    faults = [fault("link-down", "sink1", 4, 14), fault("crash", "broker", 20, 21)]
    result = run(MQTT, source, sink, faults)
    assert got(result) == expected
    assert list(result.devices["kept"].dropna()) == [1, 0]
    assert (result.deliveries["outcome"] == "lost").sum() == 2 - len(expected)


class Orders:
    def order(self, state, name):
        state[name] = 1
        state.set_event("ordered", name)

    def add(self, state):
        state[state.transaction] = 1
        return "added"

    def count(self, state):
        return len(list(state.range("", "")))


@pytest.mark.parametrize("node, keeps", [("sink1", True), ("sink1", False), ("peer1.org2", True)])
def test_checkpoint_resumes_after_the_last_event(node, keeps):
    async def source(node):
        for number in range(0, 20, 2):  # two in each block
            await node.sleep(2)
            for name in (number, number + 1):
                node.submit("order", name)
                await node.sleep("20ms")

    async def sink(node):
        checkpoint = node.disk.setdefault("checkpoint", il.Checkpointer())
        while True:
            events = node.get_chaincode_events(checkpoint=checkpoint if keeps else None)
            async for event in events:
                await node.sleep(0.8)
                node.record(got=int(event.text))
                checkpoint.checkpoint_chaincode_event(event)
            assert events.error
            await node.sleep(1)

    result = run(LEDGER, source, sink, [fault("crash", node, 6.1, 12)], chaincode=Orders)
    seen = got(result)
    assert len(seen) == len(set(seen))
    assert (sorted(seen) == list(range(20))) == keeps


def test_closed_stream_ends_its_loop():
    async def sink(node):
        await node.submit("order", "a")
        await node.submit("order", "b")
        events = node.get_chaincode_events(start_block=0)
        async for event in events:
            node.record(got=event.text)
            events.close()
        node.record(got=events.error or "closed")

    assert got(run(LEDGER, idle, sink, chaincode=Orders)) == ["a", "closed"]


@pytest.mark.parametrize("ordering", ["etcdraft", "BFT"])
def test_same_transaction_is_applied_once(ordering):
    """Fabric marks the second copy DUPLICATE_TXID, and reports the status of the first."""

    async def source(node):
        if "transaction" not in node.disk:
            node.disk["transaction"] = await node.endorse("add")
            assert node.disk["transaction"].value == "added"
            assert (await node.evaluate("count")).value == "0"
        result = await node.submit(node.disk["transaction"])
        await node.sleep(3)
        count = await node.evaluate("count")
        node.record(got=f"{result.code} {count.value}", id=result.id, block=result.block)
        await node.sleep(100)

    text = LEDGER.replace("BatchTimeout: 200ms", f"OrdererType: {ordering}")
    result = run(text, source, idle, [fault("crash", "source1", 15, 16)], chaincode=Orders)
    assert got(result)[0] == "VALID 1" and got(result)[1].endswith(" 1")
    assert result.devices["id"].nunique() == 1
    assert (result.transactions["operation"] == "add").sum() == 1
    if ordering == "etcdraft":
        assert got(result)[1] == "VALID 1" and result.devices["block"].nunique() == 1


@pytest.mark.parametrize("is_concurrent", [False, True])
def test_resubmitted_transaction_counts_once(is_concurrent):
    async def source(node):
        for _ in range(4):
            transaction = await node.endorse("add")
            calls = (node.submit(transaction) for _ in range(3))
            for call in list(calls) if is_concurrent else calls:
                assert (await call).code == "VALID"
            await node.sleep(1)

    rows = run(LEDGER, source, idle, chaincode=Orders).transactions
    assert list(zip(rows["id"], rows["code"])) == [(number, "VALID") for number in range(4)]
    assert rows["latency_s"].min() > 0.2  # BatchTimeout


def test_latency_of_a_resubmitted_transaction_counts_from_its_first_submit():
    async def source(node):
        transaction = await node.endorse("add")
        await node.sleep(3)
        began = node.now
        while not await node.submit(transaction):
            await node.sleep(5)
        node.record(got=node.now - began)

    result = run(LEDGER, source, idle, [fault("crash", "peer1.org1", 2, 6)], chaincode=Orders)
    last = result.transactions.iloc[-1]
    assert last["attempts"] == len(result.transactions) > 1
    assert [last["latency_s"]] == pytest.approx(got(result))


def test_transaction_that_was_not_endorsed_cannot_be_submitted():
    async def source(node):
        await node.submit(await node.endorse("unknown"))

    with pytest.raises(Exception, match="expected an endorsed transaction"):
        run(LEDGER, source, idle, chaincode=Orders)
