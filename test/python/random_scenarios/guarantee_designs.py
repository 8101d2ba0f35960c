# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Designs without a bug of their own, whose checks are the guarantees of MQTT and of Fabric."""

from collections import Counter

MQTT_LOAD_END = 30  # [s]
MQTT_LAST_WORD = 290  # [s] when every client has had time to reconnect
FABRIC_LOAD = 24  # [s]
FABRIC_QUIET = 50  # [s] from the start of the load: no fault lasts longer
INVALID = ("MVCC_READ_CONFLICT", "ENDORSEMENT_POLICY_FAILURE")


async def publisher(node):
    """Publishes numbered bursts at QoS 1 and 2, and a last message after all faults."""

    async def send(qos):
        topic = f"{node.name}/{qos}"
        outcomes = node.disk.setdefault(topic, {})
        number = len(outcomes)
        outcomes[number] = "unanswered"
        outcomes[number] = (await node.publish(topic, number, qos=qos)).outcome

    await node.sleep(max(3 - node.now, 0))
    while node.now < MQTT_LOAD_END:
        for _ in range(node.random.choice([1, 1, 2, 5])):
            node.spawn(send(int(node.random.integers(1, 3))))
        await node.sleep(node.random.exponential(0.5))
    await node.sleep(max(MQTT_LAST_WORD - node.now, 0))
    await node.publish("last", node.number, qos=2)


async def subscriber(node):
    node.subscribe("#", qos=2)
    while message := await node.receive():
        node.disk.setdefault(message.topic, []).append(int(message.text))


def check_mqtt(result):
    """MQTT 5.0, 4.3 and 4.6: at least once at QoS 1, exactly once at QoS 2, and in order."""
    faults = result.faults.itertuples() if (result.folder / "faults.csv").exists() else ()
    # A broker that is stopped saves its sessions.
    ended = {
        fault.node
        for fault in faults
        if fault.type == "crash" or (fault.type == "stop" and not fault.node.startswith("broker"))
    }
    rows = result.deliveries
    rows = rows[rows["outcome"] == "ok"]
    counted = Counter(zip(rows["subscriber"], rows["topic"]))
    publishers = {name: disk for name, disk in result.disks.items() if name.startswith("source")}
    for name, disk in result.disks.items():
        if name in publishers:
            continue
        assert set(disk.get("last", ())) == {1, 2}, f"no recovery: {name}"
        for source, topics in publishers.items():
            for topic, outcomes in topics.items():
                received = disk.get(topic, [])
                where = f"{topic} at {name}"
                assert counted[name, topic] == len(set(received)), f"deliveries.csv: {where}"
                if source not in ended:
                    assert "unanswered" not in outcomes.values(), f"never acknowledged: {topic}"
                if not any(node.startswith("broker") for node in ended):
                    _check_topic(topic, outcomes, received, name in ended, where)
    assert "in-flight" not in set(result.balance["outcome"]), "in flight at the end"


def _check_topic(topic, outcomes, received, has_lost_session, where):
    first_copies = list(dict.fromkeys(received))
    assert first_copies == sorted(first_copies), f"out of order: {where}"
    refused = {number for number, outcome in outcomes.items() if outcome == "refused"}
    assert not refused & set(received), f"refused but delivered: {where}"
    is_exactly_once = topic.endswith("/2")
    if is_exactly_once:
        assert first_copies == received, f"duplicate at QoS 2: {where}"
    # A client holds a QoS 2 message in memory between its PUBREC and the PUBREL.
    if not (is_exactly_once and has_lost_session):
        missing = {number for number, outcome in outcomes.items() if outcome == "ok"} - set(
            received
        )
        assert not missing, f"acknowledged but lost: {where}, {sorted(missing)}"


class Register:
    """A chaincode. `count` is a hot key."""

    def put(self, state, key):
        state[key] = state.transaction

    def add(self, state, key):
        self.put(state, key)
        state["count"] = int(state.get("count", 0)) + 1


async def client(node):
    """Writes keys of its own, and one more after all faults."""

    async def send(function):
        ends = node.disk.setdefault("ends", {})
        key = f"{function}-{node.name}-{len(ends)}"
        ends[key] = None
        ends[key] = await node.submit(function, key)

    began = node.disk.setdefault("began", node.now)
    while node.now < began + FABRIC_LOAD:
        node.spawn(send(node.random.choice(["put", "put", "add"])))
        await node.sleep(node.random.exponential(2.5))
    await node.sleep(max(began + FABRIC_QUIET - node.now, 0))
    while not await node.submit("put", f"last-{node.name}"):
        await node.sleep(10)
    node.disk["has_resumed"] = True
    await node.sleep(10)  # for the other peers


def check_fabric(result):
    """All peers have the same state: with what was reported as valid, and nothing invalid."""
    events = result.events
    assert not set(events["event"]) & {"fork", "forked", "halted"}, "a fork or a halt"
    elections = events[events["event"] == "leader-elected"]
    leaders = set(zip(elections["detail"], elections["node"]))
    assert len(dict(leaders)) == len(leaders), "two leaders in one term"
    stalled = [name for name, disk in result.disks.items() if "has_resumed" not in disk]
    assert not stalled, f"no commit after the faults: {stalled}"
    rows = result.state[result.state["chaincode"] != "_lifecycle"]
    assert not rows["blocks_behind"].any(), "a peer stays behind"
    states = {}
    for peer, key, value, block in zip(rows["peer"], rows["key"], rows["value"], rows["block"]):
        states.setdefault(peer, {})[key] = (value, block)
    state, *others = states.values()
    assert len(others) == 3 and all(other == state for other in others), "peers disagree"
    additions = sum(key.startswith("add-") for key in state)
    assert int(state.get("count", (0,))[0]) == additions, "lost update"
    for disk in result.disks.values():
        for key, end in disk["ends"].items():
            if end:
                assert state.get(key) == (end.id, end.block), f"valid but not in the ledger: {key}"
            elif end is not None and end.code in INVALID:
                assert key not in state, f"invalid but in the ledger: {key}"
    blocks = result.blocks
    written = {block for _, block in state.values()}
    committed = set(blocks["number"][blocks["first_commit_s"].notna()])
    assert written <= committed, f"blocks.csv: no commit of {sorted(written - committed)}"
