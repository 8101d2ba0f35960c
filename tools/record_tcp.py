# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Records how this machine's TCP carries MQTT over a link that loses packets: tcp-linux.csv.

    sudo PYTHONPATH=analysis /usr/bin/python3 tools/record_tcp.py FILE

It takes twenty minutes, and Debian's packages iproute2, mosquitto, nftables and vde2. Two network
namespaces of its own stand for a site of devices and a broker's machine. What passes between them is held
up for 50 ms in each direction by vde's wirefilter, and dropped at random by nftables where it arrives.
The broker is mosquitto. It has a port for each share of packets lost.
"""

from __future__ import annotations

import asyncio
import contextlib
import csv
import ctypes
import errno
import os
import platform
import socket
import struct
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Iterator

from iotledger._calibrate.broker_load import packet, publish_packet, subscribe_packet, text
from iotledger._calibrate.mosquitto import find_program, package_version
from iotledger.reproduce.tcp import (BUSY_CLIENTS, BUSY_SECONDS, BUSY_WINDOW, LARGE_CLIENTS, LARGE_MESSAGE,
                                     MESSAGE, SPARSE_CLIENTS, SPARSE_INTERVAL, SPARSE_SECONDS)

DELAY_MS = 50
LOSSES = (0, 0.1, 1, 5, 10)  # [%] of packets, in each direction
DEVICES, BROKER = "10.91.0.1", "10.91.0.2"
FIRST_PORT = 18830  # of the first share; the next ones follow
DEAD_PORT = 18840  # nothing passes once `cut` was called
SILENT_PORT = 18841  # nothing ever passes
LOCAL_PORT = 18842  # for subscribers at the broker's machine
CLONE_NEWNET = 0x40000000  # sched.h

# Linux's values when nobody has set any; this kernel's may differ. Since Linux 6.5 a SYN is sent again
# at first without waiting longer each time: most machines run older ones.
SETTINGS = ("net.ipv4.tcp_no_metrics_save=1", "net.ipv4.tcp_syn_linear_timeouts=0")
CONGESTION_CONTROL = b"cubic"

PERCENTILES = (48, 50, 52, 93, 95, 97)


@dataclass
class Load:
    """What one kind of client met at one share of lost packets."""

    pattern: str
    loss: float
    delivery: list[float] = field(default_factory=list)  # [s] until a subscriber has it
    acknowledgement: list[float] = field(default_factory=list)  # [s] until PUBACK
    segments: int = 0  # sent with data
    retransmissions: int = 0


def run(*command: str) -> None:
    """Runs a command that has to succeed."""
    subprocess.run(command, check=True, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)


class Laboratory:
    """Two machines' networks and the link between them, with mosquitto at the other end."""

    def __init__(self) -> None:
        self._folder = tempfile.TemporaryDirectory(prefix="iot-ledger-tcp-")
        self._names = [f"iot-ledger-{side}-{os.getpid()}" for side in ("devices", "broker")]
        self._processes: list[subprocess.Popen[bytes]] = []

    def __enter__(self) -> Laboratory:
        try:
            self._build()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *error: object) -> None:
        for process in reversed(self._processes):
            process.terminate()
            process.wait()
        for name in self._names:
            subprocess.run(["ip", "netns", "del", name], check=False, stderr=subprocess.DEVNULL)
        self._folder.cleanup()

    def connect(self, broker_side: bool, port: int) -> socket.socket:
        """@return a socket in a namespace, connecting to the broker."""
        with self._inside(broker_side):
            client = socket.socket()
        client.setblocking(False)
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, CONGESTION_CONTROL)
        with contextlib.suppress(BlockingIOError):
            client.connect((BROKER, port))
        return client

    def cut(self) -> None:
        """Lets nothing pass any more at DEAD_PORT."""
        self._drop(DEAD_PORT, 100)

    def _build(self) -> None:
        switches = [f"{self._folder.name}/{side}" for side in ("devices", "broker")]
        for name, switch, address in zip(self._names, switches, (DEVICES, BROKER)):
            run("ip", "netns", "add", name)
            self._start("vde_switch", "-s", switch)
            _await(Path(switch, "ctl"))
            self._start("ip", "netns", "exec", name, "vde_plug2tap", "-s", switch, "wire")
            _await_link(name)
            run("ip", "-n", name, "address", "add", f"{address}/24", "dev", "wire")
            for link in ("lo", "wire"):
                run("ip", "-n", name, "link", "set", link, "up")
            for setting in SETTINGS:
                subprocess.run(["ip", "netns", "exec", name, "sysctl", "-qw", setting], check=False)
            run("ip", "netns", "exec", name, "nft", "add table inet loss; "
                "add chain inet loss arriving { type filter hook input priority 0; }")
        self._start("wirefilter", "-v", ":".join(switches), "-d", str(DELAY_MS))
        for number, loss in enumerate(LOSSES):
            self._drop(FIRST_PORT + number, loss)
        self._drop(SILENT_PORT, 100)
        config = Path(self._folder.name, "mosquitto.conf")
        ports = [*range(FIRST_PORT, FIRST_PORT + len(LOSSES)), DEAD_PORT, LOCAL_PORT]
        config.write_text("user root\nallow_anonymous true\nset_tcp_nodelay true\n"
                          "max_queued_messages 0\n"
                          + "".join(f"listener {port} {BROKER}\n" for port in ports),
                          encoding="utf-8")
        self._start("ip", "netns", "exec", self._names[1], find_program(), "-c", str(config))
        time.sleep(1)

    def _start(self, *command: str) -> None:
        # Ahead of what else the machine does: a link does not wait for a processor.
        self._processes.append(subprocess.Popen(["chrt", "--fifo", "50", *command],
                                                stdin=subprocess.PIPE, stdout=subprocess.DEVNULL,
                                                stderr=subprocess.DEVNULL))

    def _drop(self, port: int, percent: float) -> None:
        """Has a share of the packets to and from a port dropped where they arrive."""
        chance = "" if percent == 100 else f"numgen random mod 100000 < {round(percent * 1000)} "
        for name, end in zip(self._names, ("sport", "dport")):
            if percent > 0:
                run("ip", "netns", "exec", name, "nft",
                    f"add rule inet loss arriving iifname wire tcp {end} {port} {chance}drop")

    @contextlib.contextmanager
    def _inside(self, broker_side: bool) -> Iterator[None]:
        """Has this thread in a namespace meanwhile: setns(2)."""
        libc = ctypes.CDLL(None, use_errno=True)
        with open("/proc/thread-self/ns/net", "rb") as home, \
                open(f"/run/netns/{self._names[broker_side]}", "rb") as there:
            if libc.setns(there.fileno(), CLONE_NEWNET):
                raise OSError(ctypes.get_errno(), "setns")
            try:
                yield
            finally:
                libc.setns(home.fileno(), CLONE_NEWNET)


def _await(path: Path) -> None:
    while not path.exists():
        time.sleep(0.01)


def _await_link(name: str) -> None:
    while subprocess.run(["ip", "-n", name, "link", "show", "wire"], check=False,
                         capture_output=True).returncode:
        time.sleep(0.01)


class Client:
    """An MQTT 3.1.1 client on a socket that connects."""

    def __init__(self, connection: socket.socket):
        self._connection = connection
        self._reader: asyncio.StreamReader
        self._writer: asyncio.StreamWriter

    async def join(self, name: str) -> Client:
        """CONNECT, with a clean session and no keep-alive; waits for CONNACK."""
        loop = asyncio.get_running_loop()
        writable: asyncio.Future[None] = loop.create_future()
        loop.add_writer(self._connection, writable.set_result, None)
        try:
            await writable
        finally:
            loop.remove_writer(self._connection)
        if error := self._connection.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            raise OSError(error, os.strerror(error))
        self._reader, self._writer = await asyncio.open_connection(sock=self._connection,
                                                                   limit=1 << 22)
        self.send(packet(0x10, text("MQTT") + bytes([4, 2, 0, 0]) + text(name)))
        await self.receive()
        return self

    def send(self, data: bytes) -> None:
        """Hands bytes over."""
        self._writer.write(data)

    async def receive(self) -> tuple[int, bytes]:
        """@return the first byte and the body of the next packet (2.2)."""
        first = (await self._reader.readexactly(1))[0]
        size = shift = 0
        while True:
            digit = (await self._reader.readexactly(1))[0]
            size |= (digit & 127) << shift
            shift += 7
            if digit < 128:
                return first, await self._reader.readexactly(size)

    def count_segments(self) -> tuple[int, int]:
        """@return segments sent with data, and those sent again: tcp(7), TCP_INFO."""
        info = self._writer.get_extra_info("socket").getsockopt(socket.IPPROTO_TCP,
                                                               socket.TCP_INFO, 160)
        return struct.unpack_from("I", info, 156)[0], struct.unpack_from("I", info, 100)[0]


class Publisher:
    """Publishes at QoS 1 and notes when each message is acknowledged."""

    def __init__(self, client: Client, load: Load, number: int, size: int):
        self._client = client
        self._load = load
        self._topic = f"{LOSSES.index(load.loss)}/{load.pattern}/{number}"
        self._size = size
        self._sent: dict[bytes, float] = {}
        self._next = 0
        self._room = asyncio.Condition()

    async def publish_each(self, interval: float, seconds: float) -> None:
        """One message after another, with pauses."""
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            self._publish()
            await asyncio.sleep(interval)

    async def publish_ahead(self, window: int, seconds: float) -> None:
        """As many as may be under way at a time."""
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            async with self._room:
                await self._room.wait_for(lambda: len(self._sent) < window)
            self._publish()

    async def finish(self) -> None:
        """Waits for what is under way, and counts the segments."""
        async with self._room:
            await self._room.wait_for(lambda: not self._sent)
        segments, again = self._client.count_segments()
        self._load.segments += segments
        self._load.retransmissions += again

    async def listen(self) -> None:
        """Takes the acknowledgements, for ever."""
        while True:
            first, body = await self._client.receive()
            if first == 0x40:
                self._load.acknowledgement.append(time.monotonic() - self._sent.pop(body))
                async with self._room:
                    self._room.notify_all()

    def _publish(self) -> None:
        self._next = self._next % 65535 + 1
        now = time.monotonic()
        self._sent[self._next.to_bytes(2, "big")] = now
        payload = struct.pack("d", now).ljust(self._size, b"\0")
        self._client.send(publish_packet(self._topic, payload, 1, self._next))


async def listen_for(client: Client, loads: dict[tuple[int, str], Load]) -> None:
    """Subscribes to everything and notes how long each message took."""
    client.send(subscribe_packet(["#"], 0))
    while True:
        first, body = await client.receive()
        if first >> 4 == 3:
            size = int.from_bytes(body[:2], "big")
            loss, pattern, _ = body[2:2 + size].decode().split("/")
            sent = struct.unpack_from("d", body, 2 + size)[0]
            loads[int(loss), pattern].delivery.append(time.monotonic() - sent)


async def measure_loads(laboratory: Laboratory) -> list[Load]:
    """All clients that publish, side by side; the busy ones first."""
    loads = {(number, pattern): Load(pattern, loss) for number, loss in enumerate(LOSSES)
             for pattern in ("busy", "sparse", "large")}
    listeners = [asyncio.create_task(listen_for(
        await Client(laboratory.connect(True, LOCAL_PORT)).join("subscriber"), loads))]

    async def publish(load: Load, number: int) -> None:
        port = FIRST_PORT + LOSSES.index(load.loss)
        client = await Client(laboratory.connect(False, port)).join(
            f"{load.pattern}{number}-{load.loss}")
        publisher = Publisher(client, load, number,
                              LARGE_MESSAGE if load.pattern == "large" else MESSAGE)
        listeners.append(asyncio.create_task(publisher.listen()))
        if load.pattern == "busy":
            await publisher.publish_ahead(BUSY_WINDOW, BUSY_SECONDS)
        else:
            await asyncio.sleep(SPARSE_INTERVAL * number / SPARSE_CLIENTS)
            await publisher.publish_each(SPARSE_INTERVAL, SPARSE_SECONDS)
        await publisher.finish()

    for patterns in ({"busy": BUSY_CLIENTS}, {"sparse": SPARSE_CLIENTS, "large": LARGE_CLIENTS}):
        await asyncio.gather(*(publish(load, number) for load in loads.values()
                               for number in range(patterns.get(load.pattern, 0))))
    for listener in listeners:
        listener.cancel()
    return list(loads.values())


async def measure_dead(laboratory: Laboratory) -> float:
    """@return [s] until a connection is given up over which nothing passes any more."""
    client = await Client(laboratory.connect(False, DEAD_PORT)).join("dead")
    laboratory.cut()
    began = time.monotonic()
    client.send(publish_packet("dead", b"\0" * MESSAGE, 1, 1))
    with contextlib.suppress(OSError, asyncio.IncompleteReadError):
        await client.receive()
    return time.monotonic() - began


async def measure_silent(laboratory: Laboratory) -> float:
    """@return [s] until a connection is given up whose other end never answers."""
    began = time.monotonic()
    try:
        await Client(laboratory.connect(False, SILENT_PORT)).join("silent")
    except OSError as error:
        if error.errno != errno.ETIMEDOUT:
            raise
    return time.monotonic() - began


async def measure(laboratory: Laboratory) -> tuple[list[Load], float, float]:
    """Everything, side by side."""
    return await asyncio.gather(measure_loads(laboratory), measure_dead(laboratory),
                                measure_silent(laboratory))


def write(path: Path, loads: list[Load], dead: float, silent: float) -> None:
    """The table: a row per distribution, in seconds."""
    import numpy

    with open(path, "w", encoding="utf-8", newline="") as file:
        file.write(f"# TCP of Linux {platform.release().split('-')[0]} with its defaults and cubic, "
                   f"mosquitto {package_version()};\n"
                   f"# {DELAY_MS} ms each way, measured by record_tcp.py, which says how. Seconds, but "
                   "retransmissions:\n# those per segment with data.\n")
        table = csv.writer(file, lineterminator="\n")
        table.writerow(["pattern", "loss_percent", "quantity", "count", "mean",
                        *(f"p{percentile}" for percentile in PERCENTILES)])
        nothing = [""] * len(PERCENTILES)
        for load in loads:
            for quantity in ("delivery", "acknowledgement"):
                times = getattr(load, quantity)
                numbers = (numpy.mean(times), *numpy.percentile(times, PERCENTILES))
                table.writerow([load.pattern, load.loss, quantity, len(times),
                                *(f"{number:.4f}" for number in numbers)])
            table.writerow([load.pattern, load.loss, "retransmissions", load.segments,
                            f"{load.retransmissions / load.segments:.5f}", *nothing])
        for name, seconds in (("dead", dead), ("silent", silent)):
            table.writerow([name, 100, "given up", 1, f"{seconds:.1f}", *nothing])


def main() -> int:
    """Measures and writes. @return exit code"""
    if len(sys.argv) != 2:
        print("record_tcp: expected the name of a file to write", file=sys.stderr)
        return 2
    path = Path(sys.argv[1])
    if os.geteuid() != 0:
        print("record_tcp: expected to run as root: it makes network namespaces", file=sys.stderr)
        return 2
    os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(40))
    with Laboratory() as laboratory:
        write(path, *asyncio.run(measure(laboratory)))
    print(f"recorded: {path}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
