# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""waits.csv has the waits in sockets, radios, sleeping devices and programs, with their keys."""

import asyncio
import contextlib
import re

import pytest

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")

NO_PINGS = {"keepAlive": "0s"}
BOTH_FIDELITIES = pytest.mark.parametrize("fidelity", ["message", "packet"])


def publish(publishers, duration="10s", fidelity="message", link=None, **more):
    links = [{"nodes": "publisher1", **link}] if link else []
    return il.run(
        {
            "network": {"fidelity": fidelity, "links": links, "autoPackets": False},
            "traffic": {"duration": duration, "publishers": {"count": 1, **publishers}},
            **more,
        }
    )


def waits_by_key(result, kind, role="publisher"):
    """Return the total times, the longest first."""
    rows = result.waits.query("kind == @kind and role == @role")
    spent = (
        (rows["waited_s"] + rows["served_s"]).groupby(rows["key"].astype(object).fillna("")).sum()
    )
    return spent.sort_values(ascending=False).to_dict()


def excess_latency(result):
    """Return the total latency beyond that of the fastest message."""
    latencies = result.telemetry["latency_s"]
    return (latencies - latencies.min()).sum()


@BOTH_FIDELITIES
@pytest.mark.parametrize("node, role", [("publisher1", "publisher"), ("subscriber1", "broker")])
def test_the_backlog_of_a_slow_link_waits_in_a_socket(fidelity, node, role):
    """Twice the link's rate is offered, and TCP keeps only a small part in the link's queue."""
    links = {"network.links": [{"nodes": node, "rate": "400kbps"}], "network.tcp.sendBuffer": "8KB"}

    result = publish({"interval": "10ms", "payload": "1000B"}, "4s", fidelity, **links)

    key, waited = next(iter(waits_by_key(result, "socket", role).items()))
    assert key == "network.links[0].rate"
    assert 0.85 * excess_latency(result) < waited < excess_latency(result)
    ages = result.load.query("kind == 'socket' and role == @role and time_s < 5")["wait_s"]
    assert ages.is_monotonic_increasing and ages.max() > 1.5


@BOTH_FIDELITIES
@pytest.mark.parametrize("host, buffer", [("publisher", "sendBuffer"), ("broker", "receiveBuffer")])
def test_a_full_buffer_lets_one_window_pass_in_each_round_trip(fidelity, host, buffer):
    """10 segments fit into the buffer, so the last of 100 leaves after 9 round trips of 200 ms."""
    key = f"hosts.{host}.tcp.{buffer}"
    message = {"interval": "10s", "payload": "144000B"}

    result = publish(message, "10s", fidelity, {"delay": "100ms"}, **{key: "14480B"})

    waits = waits_by_key(result, "socket")
    assert next(iter(waits)) == key
    assert sum(waits.values()) == pytest.approx(9 * 0.2, rel=0.2)


@BOTH_FIDELITIES
def test_nagles_algorithm_holds_small_messages(fidelity):
    link = {"delay": "50ms"}

    result = publish({"interval": "30ms"}, "3s", fidelity, link, mqtt={"noDelay": False})

    waits = [waits_by_key(result, "socket", role) for role in ("publisher", "broker")]
    assert set(waits[0]) == {"mqtt.noDelay"}
    total = sum(of_role.get("mqtt.noDelay", 0) for of_role in waits)
    assert total == pytest.approx(excess_latency(result), rel=0.05)


@BOTH_FIDELITIES
def test_an_idle_network_has_only_its_delays(fidelity):
    result = publish({"interval": "1s"}, "10s", fidelity, {"delay": "20ms"})

    assert not {"socket", "retransmission", "connection"} & set(result.waits["kind"])
    rows = result.waits.query("role == 'publisher' and kind in ('sending', 'receiving')")
    expected = {"network.links[0].delay": pytest.approx(rows["arrivals"].sum() * 0.02)}
    assert waits_by_key(result, "delay") == expected


@BOTH_FIDELITIES
def test_a_lost_message_waits_for_its_retransmission(fidelity):
    """The messages are so far apart that none waits behind another one."""
    result = publish({"interval": "5s"}, "1000s", fidelity, {"loss": 0.1}, mqtt=NO_PINGS)

    rows = result.waits.query("kind == 'retransmission' and role == 'publisher' and begin_s > 0")
    assert set(rows["key"]) == {"network.links[0].loss"}
    # At packet level, data is also sent again if its acknowledgement is lost.
    most = 1.1 if fidelity == "message" else 3
    assert 0.9 < rows["waited_s"].sum() / excess_latency(result) < most


@BOTH_FIDELITIES
def test_messages_wait_for_the_pauses_of_a_duty_cycle(fidelity):
    """A message takes 12 ms on the air, and so 1.2 s with its pause."""
    link = {"rate": "100kbps", "duty": 0.01}
    arrivals = {"interval": "10s", "arrivals": "poisson", "payload": "80B"}

    result = publish(arrivals, "500s", fidelity, link, mqtt=NO_PINGS)

    waits = {**waits_by_key(result, "socket"), **waits_by_key(result, "duty")}
    assert max(waits, key=waits.get) == "network.links[0].duty"
    assert waits["network.links[0].duty"] > sum(waits_by_key(result, "sending").values())
    rows = result.load.query("role == 'publisher'")
    busy = (rows["busy"] * (rows["time_s"] - rows["begin_s"])).groupby(rows["kind"]).sum()
    assert busy["duty"] == pytest.approx(100 * busy["sending"], rel=0.05)


def test_the_duty_cycle_explains_the_latency_of_a_fast_sender():
    link = {"rate": "100kbps", "duty": 0.01}

    result = publish({"interval": "1s", "payload": "80B"}, "10s", link=link, mqtt={"noDelay": True})

    latencies = result.telemetry["latency_s"]
    waited = waits_by_key(result, "duty")["network.links[0].duty"]
    rows = result.waits.query("kind == 'duty'")
    before = rows.loc[rows["begin_s"] == 0, "waited_s"].sum()  # of the handshakes
    assert waited - before == pytest.approx(latencies.sum(), rel=0.05)


@BOTH_FIDELITIES
def test_each_message_wakes_a_sleeping_radio(fidelity):
    link = {"wakeTime": "300ms", "sleepAfter": "1s"}

    result = publish({"interval": "5s"}, "50s", fidelity, link)

    slow = (result.telemetry["latency_s"] > 0.3).sum() + 1  # with the first SYN
    assert waits_by_key(result, "radio") == {"network.links[0].wakeTime": pytest.approx(slow * 0.3)}


def test_the_waits_of_a_sleeping_publisher_add_up_to_its_latency():
    sleeper = {"interval": "10s", "sleep": True, "batch": 5}
    link = {"delay": "50ms", "joinTime": "2s"}
    keys = {"hosts.publisher.wakeTime": "300ms", "mqtt.noDelay": True}

    result = publish(sleeper, "100s", link=link, **keys)

    # Each of the two batches has readings that wait for 0 to 4 further ones.
    assert waits_by_key(result, "sleep") == {"traffic.publishers.batch": pytest.approx(200)}
    assert waits_by_key(result, "boot") == {"hosts.publisher.wakeTime": pytest.approx(10 * 0.3)}
    assert waits_by_key(result, "radio") == {"network.links[0].joinTime": pytest.approx(2 * 2)}
    connecting = sum(waits_by_key(result, "connection").values())
    assert connecting == pytest.approx(10 * 4 * 0.05, rel=0.05)  # for TCP and for MQTT
    total = 200 + 10 * (0.3 + 2 + 0.05) + connecting
    assert result.telemetry["latency_s"].sum() == pytest.approx(total, rel=0.001)


@pytest.mark.parametrize(
    "node, kind, role",
    [("broker", "connection", "publisher"), ("subscriber1", "offline", "broker")],
)
def test_messages_wait_for_a_connection_after_a_crash(node, kind, role):
    crash = {"type": "crash", "node": node, "at": "2s", "duration": "5s"}
    subscribers = {"traffic.subscribers": {"qos": 1}, "mqtt.qos": 1}

    result = publish({"interval": "1s"}, "20s", faults=[crash], **subscribers)

    waits = waits_by_key(result, kind, role)
    stage = result.telemetry["to_broker_s" if node == "broker" else "in_broker_s"]
    assert sum(waits.values()) == pytest.approx(stage.sum(), rel=0.05)
    assert next(iter(waits)) == ("mqtt.reconnectDelay" if node == "broker" else "")


def test_each_scheduling_delay_has_its_key():
    scheduling = {"delayProbability": 1, "handlingDelay": "10ms", "answerDelay": "1s"}
    keys = {"devices": 3, "rounds": 20, "registration": "provisioned", "scheduling": scheduling}

    result = il.run({"network.fidelity": "message", "keyVerification": keys})

    rows = result.waits.query("kind == 'scheduling'").groupby("key", observed=True)
    means = rows["waited_s"].sum() / rows["arrivals"].sum()
    assert means["keyVerification.scheduling.answerDelay"] == pytest.approx(1, rel=0.5)
    assert means["keyVerification.scheduling.handlingDelay"] == pytest.approx(0.01, rel=0.5)


async def ask(node):
    await node.sleep(1)
    while True:
        node.publish("request")
        await node.sleep(0.01)


def serve(server, **more):
    """Run a server that gets 100 requests a second."""
    devices = {"duration": "6s", "client": {"program": ask}, "server": {"program": server}}
    return il.run({"network.fidelity": "message", "devices": devices, **more})


def sampled_waits(result):
    return result.load.query("kind == 'unread' and role == 'server'")["wait_s"]


def test_the_inbox_of_a_slow_program_grows():
    waits = []

    async def server(node):
        await node.subscribe("request")
        while message := await node.receive():
            waits.append(node.now - message.time)
            await node.compute("20ms")

    result = serve(server, hosts={"server": {"cores": 2}})

    expected = {"hosts.server.speed": pytest.approx(sum(waits))}
    assert waits_by_key(result, "unread", "server") == expected
    # It takes half of what comes, so the wait grows by half a second in each second.
    assert sampled_waits(result).is_monotonic_increasing
    assert sampled_waits(result).max() == pytest.approx(2.5, rel=0.05)


def test_a_message_that_first_gives_back_counts_once():
    waits = []

    async def server(node):
        await node.subscribe("request")
        while True:
            _, message = await node.first(node.receive(), node.receive())
            waits.append(node.now - message.time)
            await node.sleep("20ms")

    result = serve(server)

    assert sum(waits_by_key(result, "unread", "server").values()) == pytest.approx(sum(waits))


@pytest.mark.parametrize("maxsize", [0, 20])
def test_a_queue_between_tasks_counts_like_the_inbox(maxsize):
    waits, refused = [], []

    async def work(node, queue):
        while message := await queue.get():
            waits.append(node.now - message.time)
            await node.sleep("20ms")

    async def server(node):
        queue = node.queue(maxsize)
        node.spawn(work(node, queue))
        await node.subscribe("request")
        while message := await node.receive():
            refused.append(queue.full())
            with contextlib.suppress(asyncio.QueueFull):
                queue.put_nowait(message)

    result = serve(server)

    rows = result.waits.query("kind == 'unread'")
    assert rows["waited_s"].sum() == pytest.approx(sum(waits))
    assert rows["drops"].sum() == sum(refused) and any(refused) == bool(maxsize)
    assert sampled_waits(result).max() == pytest.approx(0.4 if maxsize else 2.5, rel=0.05)


def test_what_a_program_never_asks_for_or_has_in_stock_is_no_backlog():
    async def server(node):
        jobs = node.queue()
        for job in range(100):
            jobs.put_nowait(job)
        await node.subscribe("request")
        while True:
            await jobs.get()
            await node.receive("100ms", topic="other")

    result = serve(server)

    assert "unread" not in {*result.waits["kind"], *result.load["kind"]}


def test_a_crash_empties_the_inbox():
    async def server(node):
        await node.subscribe("request")
        while await node.receive():
            await node.sleep("20ms")

    result = serve(server, faults=[{"type": "crash", "node": "server1", "at": "3.5s"}])

    times = result.load.query("kind == 'unread'")["time_s"]
    assert len(times) and times.max() < 4


async def log_in(node):
    await node.subscribe(f"reply/{node.number}")
    node.spawn(await_replies(node))
    await node.sleep(1)
    while True:
        await node.sleep(node.random.exponential(1))
        node.publish("request", [node.number, node.now])


async def await_replies(node):
    while reply := await node.receive():
        node.record(login_s=node.now - reply.json()[1])


async def grant_logins(node):
    await node.subscribe("request")
    while request := await node.receive():
        await node.compute("20ms")
        node.publish(f"reply/{request.json()[0]}", request.payload)


@pytest.mark.long
@pytest.mark.parametrize("sensors", [20, 100])
def test_a_program_that_takes_half_of_its_requests_is_overloaded(sensors):
    devices = {"sensor": {"program": log_in, "count": sensors}, "server": {"program": grant_logins}}
    scenario = {
        "answer": ["sensor.login"],
        "network.fidelity": "message",
        "hosts.server.cores": 2,
        "devices": {"duration": "30s", **devices},
    }

    text = str(il.run(scenario).answer)

    assert ("overloaded" in text) == ("the program of server1" in text) == (sensors == 100)


@pytest.mark.long
@pytest.mark.usefixtures("advice")
def test_find_tries_the_duty_cycle_of_an_idle_link():
    scenario = {
        "network": {"fidelity": "message", "link": {"rate": "100kbps", "duty": 0.01}},
        "traffic": {"duration": "2min", "publishers": {"count": 1, "interval": "5s"}},
    }

    limit = il.find(scenario, "publishers.interval", "p95 latency < 3s")

    assert "network.link.duty" in limit.cause


def test_no_time_in_an_answer_exceeds_the_latency_that_it_is_part_of():
    load = {"devices": 3, "payload": "1KB", "pairs": [[1, 2]], "rate": 10, "duration": "5s"}
    result = il.run(
        {
            "answer": ["mean pubcheck latency"],
            "network": {"fidelity": "message", "link": {"delay": "40ms"}},
            "keyVerification": {"registration": "provisioned", **load},
        }
    )

    times = re.findall(r"([\d.]+) s\b(?! per)", result.answer.bottleneck)

    latency = float(re.search(r"is ([\d.]+) s", str(result.answer))[1])
    assert result.answer.bottleneck and all(float(time) <= latency for time in times)
