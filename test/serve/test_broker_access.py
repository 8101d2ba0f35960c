# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Real clients get the same answers from a scenario's users and ACL as from mosquitto's
password_file and acl_file.
"""

import os
import signal
import sys

from iotledger._calibrate.mosquitto import Mosquitto
from served import ROOT, Client, Served

sys.path.insert(0, str(ROOT / "test" / "mosquitto"))

import packets  # noqa: E402

OPEN = "accepts any user name and password"
SCENARIO = """
mqtt:
  mosquitto: 2.0.11
  maxKeepAlive: 30s
  allowAnonymous: true
  users: [{ name: ann, password: "0123" }, { name: bob, password: "b: #ü" }]
  acl:
    - { topic: public, anonymous: true }
    - { topic: "plant/#", user: ann }
    - { topic: plant/safe, user: ann, access: deny }
    - { topic: "plant/+", user: bob, access: read }
    - { topic: "own/%u/%c" }
    - { topic: "own/+/b/c", access: deny }
    - { topic: "plant/open", access: deny }
    - { topic: drop, access: write }
"""
USERS = {"ann": "0123", "bob": "b: #ü"}
ACL = [
    "topic public",
    "user ann",
    "topic plant/#",
    "topic deny plant/safe",
    "user bob",
    "topic read plant/+",
    "pattern own/%u/%c",
    "pattern deny own/+/b/c",
    "pattern deny plant/open",
    "pattern write drop",
]
TOPICS = [
    "public",
    "plant/open",
    "plant/safe",
    "plant/a/b",
    "own/ann/a/c",
    "own/bob/b/c",
    "own/bob/b",
    "drop",
    "other",
]
PINGRESP = (0xD0, b"")


def connect(port, version, name, **options):
    """@return the client and its CONNACK"""
    client = Client(port)
    client.send(packets.connect(version, name, **options))
    return client, client.read()


def until_ping(client):
    client.send(packets.PINGREQ)
    return list(iter(client.read, PINGRESP))


def answers_of(port):
    """Return each login's CONNACK, then what each client receives if all publish on all topics."""
    logins = [("ann", "0123"), ("ann", "123"), ("ann", None), ("eve", "0123"), (None, None)]
    connacks = []
    for version in (4, 5):
        for number, (user, password) in enumerate(logins):
            client_id = f"c{version}{number}"
            connacks.append(
                connect(port, version, client_id, user=user, password=password, keep_alive=60)[1]
            )
    clients = [
        connect(port, 5, name, user=user, password=USERS.get(user))[0]
        for name, user in [("a/c", "ann"), ("b", "bob"), ("b/c", "bob"), ("n", None)]
    ]
    for client in clients:
        client.send(packets.subscribe(5, 1, ("#", 0)))
    received = [until_ping(client) for client in clients]
    for sender in clients:
        sender.send(
            b"".join(
                packets.publish(5, topic, qos=1, packet_id=number)
                for number, topic in enumerate(TOPICS, 1)
            )
        )
        received += [sorted(until_ping(client)) for client in (sender, *clients)]
    return connacks, received


def test_logins_and_topics_are_judged_as_by_mosquitto(tmp_path):
    with Mosquitto(
        ["allow_anonymous true", "max_keepalive 30", "set_tcp_nodelay true"], USERS, ACL
    ) as real:
        expected = answers_of(real.port)
    with Served(tmp_path, SCENARIO, "--mqtt", 0) as served:
        answers = answers_of(served.port)
        served.stop()

    assert answers == expected
    assert [body[1] for _, body in answers[0]] == [0, 5, 5, 5, 0, 0, 0x87, 0x87, 0x87, 0]
    assert OPEN not in served.stderr
    assert "wrong password" in served.stderr
    assert "0123" not in served.stderr
    served.check_replay()


def last_words(port, stop):
    """Return what a subscriber receives when the broker stops while another client has a will."""
    watcher = connect(port, 5, "watcher")[0]
    watcher.send(packets.subscribe(5, 1, ("gone", 0)))
    assert watcher.read()[0] == 0x90
    testator = connect(port, 5, "testator", will=("gone", "bye", 0, False))[0]
    stop()
    return list(iter(watcher.read, None)), testator.read()


def test_a_broker_without_users_says_so_and_stops_as_mosquitto_does(tmp_path):
    with Mosquitto(["allow_anonymous true"]) as real:
        expected = last_words(real.port, lambda: os.kill(real.pid, signal.SIGTERM))
    with Served(
        tmp_path, "faults: [{ type: stop, node: broker, at: 3s }]\n", "--mqtt", 0
    ) as served:
        assert connect(served.port, 4, "any", user="any", password="any")[1] == (0x20, b"\0\0")
        words = last_words(served.port, lambda: None)
        served.stop()

    assert words == expected == ([(0x30, b"\0\4gone\0bye")], None)
    assert OPEN in served.stderr


def test_a_real_client_is_told_that_it_exceeds_the_quota(tmp_path):
    with Served(
        tmp_path, "mqtt: { rateLimit: { publishes: 0.001, burst: 3000s } }\n", "--mqtt", 0
    ) as served:
        client = connect(served.port, 5, "fast")[0]
        client.send(
            b"".join(packets.publish(5, "t", qos=1, packet_id=number) for number in range(1, 6))
        )
        reasons = [body[2] for _, body in until_ping(client)]

    assert reasons == [0x10] * 3 + [0x97] * 2  # no matching subscribers; quota exceeded


def test_a_client_with_delayed_messages_learns_that_its_session_was_taken_over(tmp_path):
    with Served(
        tmp_path, "mqtt: { rateLimit: { deliveries: 0.001, action: delay } }\n", "--mqtt", 0
    ) as served:
        first, sender = (connect(served.port, 5, name)[0] for name in ("twin", "sender"))
        first.send(packets.subscribe(5, 1, ("t", 0)))
        assert first.read()[0] == 0x90
        sender.send(
            b"".join(packets.publish(5, "t", qos=1, packet_id=number) for number in (1, 2, 3))
        )
        assert [sender.read()[0] for _ in range(3)] == [0x40] * 3
        second = connect(served.port, 5, "twin")
        last = list(iter(first.read, None))

    assert second[1][0] == 0x20
    assert [kind for kind, _ in last] == [0x30] * 3 + [0xE0] and last[-1][1][0] == 0x8E
