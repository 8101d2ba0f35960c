# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A real subscriber that loses its session misses messages, and the result counts them."""

import time

import pytest

import iotledger as il
from served import Client, Served, publish

CRASH = """
network: { fidelity: message }
serve: { mqtt: [{ node: guest1 }] }
faults: [{ type: crash, node: broker, at: 3s, duration: 10ms }]
"""


def send(port, count):
    sensor = Client(port, "sensor")
    for number in range(1, count + 1):
        sensor.send(publish("plant/a", b"1", number))
        sensor.read()
    sensor.close()


@pytest.mark.parametrize(
    "name, subscribes, expected",
    [
        ("logger", False, {"ok": 2, "lost": 4}),
        ("logger", True, {"ok": 5, "lost": 1}),
        ("", False, {"ok": 2, "lost": 4}),
        ("", True, {"ok": 5, "lost": 1}),
    ],
)
def test_messages_are_lost_until_the_client_subscribes_again(tmp_path, name, subscribes, expected):
    with Served(tmp_path, CRASH, "--mqtt", "0") as served:
        quitter = Client(served.port, "quitter").subscribe("plant/#")
        quitter.send(b"\xe0\x00")  # DISCONNECT
        assert quitter.read() is None
        logger = Client(served.port, name).subscribe("plant/#")
        send(served.port, 2)
        assert len(list(iter(logger.read, None))) == 2  # until the crash
        time.sleep(0.5)
        send(served.port, 1)
        logger = Client(served.port, name)
        if subscribes:
            logger.subscribe("plant/#")
        send(served.port, 3)
        served.stop()

    rows = il.Result(served.out).balance
    assert rows.groupby("outcome")["count"].sum().to_dict() == expected
    assert "subscriber not subscribed" in served.stdout


def test_a_client_that_drops_its_own_connection_still_wants_its_messages(tmp_path):
    """Paho closes its socket without DISCONNECT in `reconnect`, and when a ping times out."""
    with Served(tmp_path, CRASH.partition("faults")[0], "--mqtt", "0") as served:
        Client(served.port, "logger").subscribe("plant/#").close()
        time.sleep(0.5)
        logger = Client(served.port, "logger")
        send(served.port, 3)
        logger.close()
        served.stop()

    assert il.Result(served.out).balance.groupby("outcome")["count"].sum().to_dict() == {"lost": 3}
