# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Devices in Python: all that they can do, against what the links' delays and the scenario make
sure.
"""

import pytest

import iotledger as il

DELAY = 0.020  # [s] of each device's link, one way
FIDELITIES = pytest.mark.parametrize("fidelity", ["packet", "message"])


def plant(fidelity="message", duration="60s", **sections):
    return {
        "network": {"fidelity": fidelity, "link": {"delay": "20ms"}},
        "devices": {"duration": duration, "startSpread": "0s"},
        **sections,
    }


def logged(result):
    return list(result.events.query("event == 'log'")["detail"])


@FIDELITIES
def test_an_acknowledgement_takes_a_round_trip_and_qos_2_takes_two(fidelity):
    async def meter(node):
        for qos in (0, 1, 2):
            await node.sleep("1s")
            ack = await node.publish("meter", 42, qos)
            node.record(qos=qos, wait_s=ack.latency, ok=ack.ok)

    result = il.run(plant(fidelity), devices={"meter": meter})

    assert list(result.devices["wait_s"]) == pytest.approx([0, 2 * DELAY, 4 * DELAY], abs=0.002)
    assert list(result.devices["ok"]) == [1, 1, 1]
    assert list(result.publishes["latency_s"]) == list(result.devices["wait_s"])
    assert result.manifest["simulatedSeconds"] < 4  # the run ends with its programs


@FIDELITIES
def test_a_controller_asks_again_when_a_valve_does_not_answer_in_time(fidelity):
    async def valve(node):
        await node.subscribe(f"valve/{node.number}/set")
        while True:
            request = await node.receive()
            await node.sleep(2 if node.number == 1 else 11)
            node.publish(f"valve/{node.number}/state", {"state": request.text})

    async def controller(node):
        await node.subscribe("valve/+/state")
        await node.sleep("1s")
        for number in (1, 2):
            for attempt in (1, 2):
                began = node.now
                node.publish(f"valve/{number}/set", "open")
                answer = await node.receive("8s", topic=f"valve/{number}/#")
                node.record(
                    valve=number, wait_s=node.now - began, state=answer and answer.json()["state"]
                )
                if answer:
                    break

    rows = il.run(
        plant(fidelity), devices={"valve": {"program": valve, "count": 2}, "controller": controller}
    ).devices

    assert list(rows["valve"]) == [1, 2, 2]
    assert list(rows["state"].fillna("")) == ["open", "", "open"]
    assert list(rows["wait_s"]) == pytest.approx([2 + 4 * DELAY, 8, 11 - 8 + 4 * DELAY], abs=0.003)


def test_the_timeout_of_an_answered_receive_does_not_cut_the_next_one_short():
    async def echo(node):
        await node.subscribe("a")
        node.publish("a")
        first = await node.receive(5)
        began = node.now
        node.log((bool(first), await node.receive(10), round(node.now - began, 6)))

    assert logged(il.run(plant(), devices={"echo": echo})) == ["(True, None, 10.0)"]


def test_messages_wait_in_order_and_a_cancelled_task_takes_none():
    async def take(node):
        await node.receive()

    async def reader(node):
        await node.subscribe("#")
        task = node.spawn(take(node))
        await node.sleep(1)
        task.cancel()
        for topic in ("a/1", "b/1", "a/2"):
            node.publish(topic, topic, size="1KB")
        await node.sleep(1)
        for topic in ("b/+", None, None):
            message = await node.receive(topic=topic)
            node.log(f"{message.text} {len(message.payload)}")

    assert logged(il.run(plant(), devices={"reader": reader})) == [
        "b/1 1024",
        "a/1 1024",
        "a/2 1024",
    ]


@pytest.mark.parametrize("cores, speed, seconds", [(1, 1, 6), (2, 1, 3), (1, 0.5, 12)])
def test_tasks_compute_on_the_cores_of_their_machine(cores, speed, seconds):
    async def work(node):
        await node.compute("3s")
        return node.now

    async def camera(node):
        began = node.now
        tasks = [node.spawn(work(node)) for _ in range(2)]
        node.record(took_s=max([await task for task in tasks]) - began)

    result = il.run(
        plant(hosts={"camera": {"cores": cores, "speed": speed}}), devices={"camera": camera}
    )

    assert list(result.devices["took_s"]) == pytest.approx([seconds])
    assert result.resources.query("node == 'camera1'")["cpu_util"].item() > 0.95


def test_links_and_faults_know_the_names_of_groups():
    async def meter(node):
        node.record(wait_s=(await node.publish("a", qos=1)).latency)

    scenario = plant()
    scenario["network"]["links"] = [{"nodes": "meter2", "delay": "300ms"}]
    rows = il.run(scenario, devices={"meter": {"program": meter, "count": 2}}).devices

    assert dict(zip(rows["node"], rows["wait_s"])) == pytest.approx(
        {"meter1": 2 * DELAY, "meter2": 0.6}, abs=0.002
    )


@FIDELITIES
def test_a_device_hears_of_its_crash_and_begins_again_with_its_disk(fidelity):
    async def counter(node):
        in_memory = 0
        try:
            while True:
                await node.sleep(1)
                in_memory += 1
                node.disk["count"] = node.disk.get("count", 0) + 1
        except il.Crashed:
            node.log(f"crashed at {node.now:g}")
            raise
        finally:
            node.record(restarts=node.restarts, in_memory=in_memory, on_disk=node.disk["count"])

    faults = [{"type": "crash", "node": "counter1", "at": "10.5s", "until": "15s"}]
    result = il.run(plant(fidelity, "20s", faults=faults), devices={"counter": counter})

    assert logged(result) == ["crashed at 10.5"]
    assert result.devices[["restarts", "in_memory", "on_disk"]].values.tolist() == [
        [0, 10, 10],
        [1, 4, 14],
    ]


@FIDELITIES
def test_a_device_hears_of_a_lost_connection_and_is_subscribed_again(fidelity):
    async def watcher(node):
        await node.subscribe("a")
        await node.lost()
        node.record(
            event="lost", connected=node.is_connected, ack=(await node.publish("a", qos=0)).outcome
        )
        node.record(event="waited", ack=(await node.publish("a", "kept", qos=1, timeout=1)).outcome)
        await node.connected()
        await node.sleep(1)
        node.publish("a", "again")
        while (message := await node.receive(5)).text != "again":
            pass
        node.record(event=message.text, connected=node.is_connected)

    faults = [{"type": "crash", "node": "broker", "at": "10s", "until": "15s"}]
    rows = il.run(plant(fidelity, faults=faults), devices={"watcher": watcher}).devices

    assert list(rows["event"]) == ["lost", "waited", "again"]
    assert list(rows["ack"][:2]) == ["lost", "timeout"]
    assert rows["time_s"][0] == pytest.approx(10 + DELAY, abs=0.002)
    assert list(rows["connected"][::2]) == [0, 1]


@pytest.mark.parametrize("lasting", [False, True])
def test_a_message_under_way_outlasts_its_connection(lasting):
    """paho.mqtt.python 1.6.1, _messages_reconnect_reset_out: it is sent again, also in a clean
    session.
    """

    async def meter(node):
        await node.sleep(6)
        node.log((await node.publish("a", qos=1)).outcome)

    scenario = plant(
        duration="5min",
        mqtt={"keepAlive": "10s"},
        faults=[{"type": "link-down", "node": "meter1", "at": "5s", "until": "60s"}],
    )
    result = il.run(scenario, devices={"meter": {"program": meter, "lastingSession": lasting}})

    assert logged(result) == list(result.publishes["outcome"]) == ["ok"]


def test_a_message_that_nobody_awaits_is_sent_before_the_run_ends():
    async def meter(node):
        node.publish("a", qos=1)

    assert list(il.run(plant(), devices={"meter": meter}).publishes["outcome"]) == ["ok"]


def test_devices_hear_telemetry_and_their_zeros_do_not_count_as_such():
    async def noisy(node):
        await node.subscribe("telemetry/#")
        while await node.receive():
            node.record(heard=1)
            node.publish("noise", size=100)  # reads as message 0 of the first publisher

    scenario = plant(
        duration="40s", traffic={"duration": "30s", "publishers": {"count": 1, "interval": "10s"}}
    )
    scenario["network"]["links"] = [{"nodes": "subscriber1", "delay": "1ms"}]
    result = il.run(scenario, devices={"noisy": noisy})

    assert len(result.devices) == len(result.telemetry) == 3
    assert list(result.telemetry["latency_s"]) == pytest.approx([DELAY + 0.001] * 3, abs=0.002)


def test_zeros_of_a_device_are_no_telemetry_that_was_lost():
    async def noisy(node):
        while True:
            await node.publish("noise", size=100)
            await node.sleep(1)

    scenario = plant(
        duration="40s",
        faults=[{"type": "link-down", "node": "publisher1", "at": "0.5s"}],
        traffic={
            "duration": "10s",
            "startSpread": "0s",
            "patience": "5s",
            "publishers": {"count": 1},
        },
    )

    assert list(il.run(scenario, devices={"noisy": noisy}).telemetry["outcome"]) == ["lost"]


@FIDELITIES
def test_devices_verify_keys_and_send_encrypted_data(fidelity):
    async def sender(node):
        for owner in ("device1", "device2", "nobody"):
            verdict = await node.verify(owner)
            node.log(f"{owner} {verdict.outcome} {verdict.replies}")
        await node.send("lock1", "open")

    async def lock(node):
        message = await node.receive()
        node.log(f"{message.sender} says {message.text}")

    keys = {"devices": 3, "rounds": 0, "registration": "provisioned"}
    faults = [{"type": "tamper-key", "device": 1, "target": 2, "replacement": "attacker"}]
    result = il.run(
        plant(fidelity, keyVerification=keys, faults=faults),
        devices={"sender": sender, "lock": lock},
    )

    assert logged(result) == [
        "device1 ok 5",
        "device2 mismatch 5",
        "nobody undeliverable 0",
        "sender1 says open",
    ]
    assert list(result.operations["operation"]) == ["pubcheck"] * 3 + ["datasend"]


def test_a_device_verifies_the_key_of_a_topic():
    async def sender(node):
        node.log((await node.send("A", "hello")).outcome)
        await node.sleep(1)

    keys = {
        "protocol": "sscp",
        "devices": 3,
        "rounds": 0,
        "topics": [{"name": "A", "subscribers": [1, 2]}],
    }
    result = il.run(plant(keyVerification=keys), devices={"sender": sender})

    assert logged(result) == ["ok"]
    assert list(result.operations.query("operation == 'topic-send'")["outcome"]) == ["ok"]


def test_each_device_has_random_numbers_of_its_own_by_seed_and_run():
    import random

    import numpy

    async def dice(node):
        node.record(
            own=node.random.integers(10**9), python=random.random(), numpy=numpy.random.random()
        )

    def draw(count=2, seed=1, run=1):
        rows = il.run(
            plant(seed=seed), run, devices={"dice": {"program": dice, "count": count}}
        ).devices
        return rows.sort_values("node")[["own", "python", "numpy"]].values

    random.seed(7)
    first = draw()

    assert random.random() == random.Random(7).random()  # the caller's numbers are left alone
    assert (first == draw()).all() and first[0, 0] != first[1, 0]
    assert first[0, 0] == draw(count=5)[0, 0]
    assert (first != draw(seed=2)).all() and (first != draw(run=2)).all()


def test_parameters_have_their_types_and_may_be_objects_of_the_script():
    class Box:
        pass

    class Meter:
        def __init__(self, box, **others):
            box.got = others

        async def run(self, node):
            pass

    box = Box()
    given = {
        "count": 3,
        "share": 1e-9,
        "on": True,
        "period": "10s",
        "code": "007",
        "at": [1, {"x": -2.5}],
        "no": None,
    }
    il.run(plant(), devices={"meter": {"program": Meter, "parameters": {"box": box, **given}}})

    assert box.got == given
    assert [type(box.got[name]) for name in given] == [type(value) for value in given.values()]


def test_what_devices_record_is_in_the_summary():
    async def meter(node):
        for reading in (1, 2, 6):
            node.record(reading=reading, wait_s=reading / 10, state="007")

    result = il.run(plant(), devices={"meter": meter})
    summary = result.summary.set_index("quantity")

    assert summary.loc["meter.reading", "mean"] == 3
    assert list(summary.loc["meter.wait", ["unit", "max"]]) == ["s", 0.6]
    assert set(result.devices["state"]) == {"007"}


@pytest.mark.parametrize(
    "devices, words",
    [
        ({"meter2": {}}, "devices: expected a group's name"),
        ({"brokers": {}}, r"does not begin like the names of other nodes \(broker\*\)"),
        ({"duraton": "1s", "meter": {}}, "did you mean 'duration'"),
        ({"meter": {"cout": 2}}, "did you mean 'count'"),
        ({"meter": {"program": "meter"}}, "devices.meter.program: expected MODULE:NAME"),
        (
            {"meter": {"count": 2}},
            "devices.meter.program: expected MODULE:NAME of a program, or a script",
        ),
        ({"duration": "1s"}, "devices.NAME.program: expected MODULE:NAME"),
        ({"a": {"count": 600_000}, "b": {"count": 600_000}}, "at most 1000000 devices"),
    ],
)
def test_a_wrong_section_is_refused_in_one_line(devices, words):
    with pytest.raises(il.ScenarioError, match=f"^dict:1: .*{words}"):
        il.run({"devices": devices})
