# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures how long this machine's TCP takes to send messages over a slow link (doc/tcp.rst).

    sudo /usr/bin/python3 tools/record_transfers.py FILE

It takes ten minutes, and needs iproute2. Each measurement has two new network namespaces with a
TUN device each. This program passes the packets between them, at the link's rate and after its
delay. It is also the sender and the receiver, so that nothing waits for another process.
"""

from __future__ import annotations

import contextlib
import csv
import ctypes
import fcntl
import math
import multiprocessing
import os
import platform
import random
import select
import socket
import statistics
import struct
import subprocess
import sys
import time
from collections import deque
from dataclasses import astuple, dataclass, fields

SIZES = (100, 1000, 5000, 15_000, 30_000, 60_000, 100_000, 300_000, 1_000_000, 2_000_000)  # [B]
ROUND_TRIPS = (2, 5, 10, 20, 40, 80, 150, 300, 400, 600)  # [ms]
RATES = (1, 2, 5, 10, 20, 50, 100)  # [Mbps]
POINTS_PER_SIZE = 9
REPEATED = 5  # messages of a point with pauses
RUNS = 3  # of each point
WORKERS = 4

QUEUE = 1000  # [packets] the default of network.link.queue
MTU = 1500  # [B]
CLIENT, SERVER, PORT = "10.92.0.1", "10.92.0.2", 18830
GREETING = 20  # [B] that each end sends first, as with MQTT's CONNECT and CONNACK
CLONE_NEWNET = 0x40000000  # sched.h
TCP_CONGESTION = 13  # linux/tcp.h
TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000  # linux/if_tun.h
WAKE_UP = 150e-6  # [s] a wait that is shorter is spent polling


@dataclass(frozen=True)
class Point:
    """Messages of one size over one link."""

    direction: str  # up: the link is the sender's own; down: it follows a fast one
    size_bytes: int
    round_trip_ms: int
    rate_mbps: int
    messages: int
    interval_ms: int  # from the start of one message to that of the next


def list_points() -> list[Point]:
    """Return the points, which are the same each time."""
    generator = random.Random(1)
    points = []
    for size in SIZES:
        for number in range(POINTS_PER_SIZE):
            round_trip, rate = generator.choice(ROUND_TRIPS), generator.choice(RATES)
            rounds = math.log2(1 + size / (10 * MTU))  # of slow start
            duration = size * 8 / rate / 1000 + rounds * round_trip  # [ms] roughly
            interval = round(duration * generator.choice((1, 1.5, 2)))
            interval += generator.choice((50, 200, 500, 2000))
            direction = generator.choice(("up", "down"))
            messages = REPEATED if number % 2 else 1
            points.append(Point(direction, size, round_trip, rate, messages, interval))
    return points


class Wire:
    """One direction of the link."""

    def __init__(self, source: int, target: int, point: Point) -> None:
        self.source, self._target = source, target
        self._delay = point.round_trip_ms / 2000
        self._seconds_per_byte = 8 / (point.rate_mbps * 1e6)
        self._queued: deque[float] = deque()  # when each packet has been transmitted
        self._flying: deque[tuple[float, bytes]] = deque()  # each with its arrival

    def pass_packets(self) -> float:
        """Take what was sent, deliver what is due, and return when the next packet is."""
        with contextlib.suppress(BlockingIOError):
            while True:
                self._take(os.read(self.source, MTU))
        while self._flying and self._flying[0][0] <= time.monotonic():
            os.write(self._target, self._flying.popleft()[1])
        return self._flying[0][0] if self._flying else math.inf

    def _take(self, packet: bytes) -> None:
        now = time.monotonic()
        while self._queued and self._queued[0] <= now:
            self._queued.popleft()
        if len(self._queued) <= QUEUE:
            start = self._queued[-1] if self._queued else now
            self._queued.append(start + len(packet) * self._seconds_per_byte)
            self._flying.append((self._queued[-1] + self._delay, packet))


def make_machine(address: str, own_rate: int | None) -> tuple[int, socket.socket]:
    """Move this process to a new network namespace, and return its device and a socket in it.

    With `own_rate` [Mbps], the packets wait in the machine's queue, as for a slow interface.
    """
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "unshare")
    device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", b"wire", IFF_TUN | IFF_NO_PI))
    commands = [
        "ip link set wire addrgenmode none",
        f"ip address add {address}/24 dev wire",
        f"ip link set wire txqueuelen {10 * QUEUE} up",
    ]
    if own_rate:
        commands.append(
            f"tc qdisc add dev wire root tbf rate {own_rate}mbit burst {3 * MTU} "
            f"limit {QUEUE * MTU}"
        )
    for command in commands:
        subprocess.run(command.split(), check=True)
    end = socket.socket()
    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    end.setsockopt(socket.IPPROTO_TCP, TCP_CONGESTION, b"cubic")
    end.setblocking(False)
    return device, end


class Testbed:
    """A client and a server that are connected over the link."""

    def __init__(self, point: Point) -> None:
        near, self.client = make_machine(CLIENT, point.rate_mbps)
        far, listener = make_machine(SERVER, None)
        self._wires = Wire(near, far, point), Wire(far, near, point)
        listener.bind((SERVER, PORT))
        listener.listen()
        self.client.connect_ex((SERVER, PORT))
        while not select.select([listener], [], [], 0)[0]:
            self._run_link(time.monotonic() + 0.001)
        self.server = listener.accept()[0]
        self.server.setblocking(False)

    def send(
        self, sender: socket.socket, receiver: socket.socket, size: int, starts: list[float]
    ) -> list[float]:
        """Return how long each message took [s], from its start until its last byte was read."""
        data = memoryview(bytes(size))
        buffer = bytearray(1 << 20)
        sent = received = 0
        times: list[float] = []
        while len(times) < len(starts):
            due = starts[sent // size] if sent // size < len(starts) else math.inf
            if due <= time.monotonic():
                with contextlib.suppress(BlockingIOError):
                    sent += sender.send(data[sent % size :])
                due = time.monotonic() + 0.001
            self._run_link(due, receiver)
            with contextlib.suppress(BlockingIOError):
                received += receiver.recv_into(buffer)
            while len(times) < received // size:
                times.append(time.monotonic() - starts[len(times)])
        return times

    def _run_link(self, until: float, *readers: socket.socket) -> None:
        """Pass packets on, and then wait until there is more to do."""
        due = min(until, *(wire.pass_packets() for wire in self._wires))
        wait = min(max(due - time.monotonic() - WAKE_UP, 0), 1)
        select.select([*readers, *(wire.source for wire in self._wires)], [], [], wait)


def measure(point: Point) -> list[float]:
    """Return the time of each message [s]."""
    testbed = Testbed(point)
    ends = testbed.client, testbed.server
    testbed.send(*ends, GREETING, [time.monotonic()])
    testbed.send(*ends[::-1], GREETING, [time.monotonic()])
    first = time.monotonic() + 1
    starts = [first + number * point.interval_ms / 1000 for number in range(point.messages)]
    sender, receiver = ends if point.direction == "up" else ends[::-1]
    return testbed.send(sender, receiver, point.size_bytes, starts)


def main() -> int:
    """Measure, write the table, and return the exit code."""
    if len(sys.argv) != 2 or os.geteuid() != 0:
        print("record_transfers: expected the name of a file to write, as root", file=sys.stderr)
        return 2
    os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(40))  # a link does not wait for a core
    points = list_points()
    with multiprocessing.Pool(WORKERS, maxtasksperchild=1) as pool:
        runs = pool.map(measure, points * RUNS, chunksize=1)
    with open(sys.argv[1], "w", encoding="utf-8", newline="") as file:
        print(
            f"# TCP of Linux {platform.release().split('-')[0]} with its defaults, cubic and "
            "TCP_NODELAY, measured by record_transfers.py.\n"
            f"# Mean time of a message [s]: the median, minimum and maximum of {RUNS} runs.",
            file=file,
        )
        table = csv.writer(file, lineterminator="\n")
        table.writerow([*(field.name for field in fields(Point)), "time_s", "min_s", "max_s"])
        for number, point in enumerate(points):
            means = [statistics.mean(times) for times in runs[number :: len(points)]]
            figures = statistics.median(means), min(means), max(means)
            table.writerow([*astuple(point), *(f"{figure:.6f}" for figure in figures)])
    print(f"recorded: {sys.argv[1]}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
