# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The Paho clients with which `reproduce stock` measures. They set no socket option.

As a program, this is one client that reconnects by itself, and prints the time of each CONNACK.
"""

from __future__ import annotations

import selectors
import statistics
import struct
import sys
import time
from collections import Counter
from typing import Any, Callable, Sequence

from paho.mqtt import client as paho

NUMBER = struct.Struct("!I")  # at the start of each payload
# By the grammar in model/keys/mtp-message.h, with RSA-2048 and AES-GCM.
VERIFY_SIZE, ANSWER_SIZE, DATA_SIZE = 309, 14, 303  # [B]
TIMEOUT = 20.0  # [s]


class Clients:
    """Many Paho clients on one thread.

    Attributes:
        delivered: Gets the client, the topic and the number of each message that arrives.
        packets: How many messages the clients have sent and received.
        busy: The CPU time [s] that they took for these.
    """

    def __init__(self, port: int, qos: int) -> None:
        self.delivered: Callable[[int, str, int], None] = lambda client, topic, number: None
        self.packets, self.busy = 0, 0.0
        self._port, self._qos = port, qos
        self._clients: list[Any] = []
        self._selector = selectors.EpollSelector()

    def add(self, address: str, filters: Sequence[str] = ()) -> None:
        """Connect a further client, and wait until it has subscribed."""
        number = len(self._clients)
        client = paho.Client(f"client{number}")
        client.on_message = lambda _, __, message: self._deliver(number, message)
        subscribed: list[object] = []
        client.on_subscribe = lambda *arguments: subscribed.append(arguments)
        client.connect(address, self._port)
        self._clients.append(client)
        self._selector.register(client.socket(), selectors.EVENT_READ, client)
        self.poll_until(client.is_connected)
        if filters:
            client.subscribe([(name, self._qos) for name in filters])
            self.poll_until(lambda: bool(subscribed))

    def publish(self, client: int, topic: str, number: int, size: int) -> None:
        """Publish a payload of `size` bytes that begins with `number`."""
        self.packets += 1
        self._clients[client].publish(topic, NUMBER.pack(number).ljust(size, b"."), self._qos)

    def poll_until(self, is_done: Callable[[], bool]) -> None:
        """Handle what arrives until a condition holds."""
        deadline = time.monotonic() + TIMEOUT
        while not is_done():
            if time.monotonic() > deadline:
                raise RuntimeError(f"the broker has not answered within {TIMEOUT:g} s")
            self._poll(0.1)

    def poll_to(self, end: float) -> None:
        """Handle what arrives until a time of the monotonic clock."""
        while (left := end - time.monotonic()) > 0:
            self._poll(max(left - 0.001, 0))  # epoll rounds up to milliseconds

    def _poll(self, timeout: float) -> None:
        for key, _ in self._selector.select(timeout):
            start, before = time.thread_time(), self.packets
            key.data.loop_read()
            if key.data.want_write():
                key.data.loop_write()
            if self.packets > before:
                self.busy += time.thread_time() - start

    def _deliver(self, client: int, message: Any) -> None:
        self.packets += 1
        self.delivered(client, message.topic, NUMBER.unpack_from(message.payload)[0])


def time_verifications(
    clients: Clients, devices: int, payload: int, arrivals: Sequence[float]
) -> float:
    """Return the mean time [s] until all devices have answered a verification.

    The devices take turns as the sender, which then sends its data to all.
    """
    started: list[float] = []
    latencies: list[float] = []
    answers: Counter[int] = Counter()

    def handle(device: int, topic: str, number: int) -> None:
        if topic == "mtp/verify":
            clients.publish(device, f"mtp/device/{number % devices + 1}", number, ANSWER_SIZE)
        elif topic != "mtp/data":
            answers[number] += 1
            if answers[number] == devices:
                latencies.append(time.monotonic() - started[number])
                clients.publish(device, "mtp/data", number, DATA_SIZE + payload)

    clients.delivered = handle
    start = time.monotonic()
    for number, arrival in enumerate(arrivals):
        clients.poll_to(start + arrival)
        started.append(time.monotonic())
        clients.publish(number % devices, "mtp/verify", number, VERIFY_SIZE)
    clients.poll_until(lambda: len(latencies) == len(arrivals))
    return statistics.fmean(latencies)


def time_readings(
    clients: Clients, publishers: int, payload: int, arrivals: Sequence[float]
) -> float:
    """Return the mean latency [s] of readings. The first clients take turns as the publisher."""
    sent: list[float] = []
    latencies: list[float] = []
    clients.delivered = lambda _, __, number: latencies.append(time.monotonic() - sent[number])
    start = time.monotonic()
    for number, arrival in enumerate(arrivals):
        clients.poll_to(start + arrival)
        sent.append(time.monotonic())
        publisher = number % publishers
        clients.publish(publisher, f"telemetry/publisher{publisher + 1}", number, payload)
    clients.poll_until(lambda: len(latencies) == len(arrivals))
    return statistics.fmean(latencies)


def stay_connected(address: str, port: int) -> None:
    """Be a client with Paho's own loop, and print when each CONNACK has arrived."""
    client = paho.Client()
    client.on_connect = lambda *arguments: print(time.monotonic(), flush=True)
    client.connect(address, port)
    client.loop_forever()


if __name__ == "__main__":
    stay_connected(sys.argv[1], int(sys.argv[2]))
