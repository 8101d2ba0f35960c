# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures how a real mosquitto on loopback takes back clients that all come at once
(doc/faults.rst).

    PYTHONPATH=analysis /usr/bin/python3 tools/record_storm.py FILE

It writes what analysis/iotledger/reproduce/storm-mosquitto.csv has, for each kind of connection:

cpu         the broker's CPU time for a client [s], from its TCP connection to its CONNACK
accept      the same for a client that opens a TCP connection and sends nothing
left        the same for a client that sends its ClientHello and leaves before the broker has
            accepted it
resumed     the share of clients whose tickets the broker takes; `resumed-after-restart`: once it
            was killed
sign        the CPU time [s] of one signature, by `openssl speed`
queued      how many clients get a TCP connection while the broker accepts none
half, last  the time [s] from their SYN until so many have their CONNACK, if all come at once to a
            restarted broker

Only the last two need a machine that does nothing else.
"""

from __future__ import annotations

import argparse
import os
import select
import selectors
import signal
import socket
import ssl
import statistics
import subprocess
import tempfile
import time
from collections import defaultdict
from pathlib import Path
from typing import Iterator, Sequence

from iotledger._calibrate.broker_calibration import describe_machine
from iotledger._calibrate.broker_load import TIMEOUT, BrokerLoadError, CpuMeter, Gate, packet, text
from iotledger._calibrate.mosquitto import ADDRESS, Mosquitto
from iotledger.reproduce.storm import CLIENTS, CROWD

CONFIG = (
    "allow_anonymous true",
    "sys_interval 0",
    "connection_messages false",
    "set_tcp_nodelay true",
)
KEYS = {"ecdsa-p256": ("ec", "-pkeyopt", "ec_paramgen_curve:P-256"), "rsa-2048": ("rsa:2048",)}
ROUNDS = 7
STORMS = 3
SETTLE = 0.2  # [s] for the broker to finish what needs no answer
CONNACK = b"\x20\2\0\0"


class Client:
    """A client that never blocks. Its first bytes are ready before it connects, so that many can
    come at once.

    @param tls None: TCP alone
    @param session to resume
    """

    def __init__(
        self, number: int, tls: ssl.SSLContext | None, session: ssl.SSLSession | None = None
    ):
        self.socket = socket.socket()
        self.socket.setblocking(False)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._connect = packet(
            0x10, text("MQTT") + bytes([4, 2, 0, 60]) + text(f"publisher{number}")
        )
        self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self.tls = (
            tls.wrap_bio(self._incoming, self._outgoing, False, "broker", session) if tls else None
        )
        self._advance()

    def open(self, port: int) -> None:
        """Sends SYN, and its first bytes, too: on loopback the answer is there at once, if the
        backlog has room.
        """
        self.socket.connect_ex((ADDRESS, port))
        self.flush()

    def is_connected(self) -> bool:
        """Return whether the TCP connection is established."""
        try:
            return bool(self.socket.getpeername())
        except OSError:
            return False

    def flush(self) -> None:
        """Send the pending bytes."""
        if self._outgoing.pending:
            self.socket.sendall(self._outgoing.read())

    def read(self) -> bool:
        """Takes what has come, and answers it. @return whether it was CONNACK"""
        data = self.socket.recv(1 << 16)
        if not data:
            raise BrokerLoadError("the broker has closed a connection")
        self._incoming.write(data)
        answer = self._advance()
        self.flush()
        return answer == CONNACK

    def _advance(self) -> bytes:
        """Goes on with the handshake, then writes CONNECT.

        @return what the broker has said in MQTT
        """
        try:
            if self._connect:
                if self.tls:
                    self.tls.do_handshake()
                (self.tls or self._outgoing).write(self._connect)
                self._connect = b""
            return (self.tls or self._incoming).read()
        except ssl.SSLWantReadError:
            return b""


def serve(clients: Sequence[Client]) -> list[float]:
    """Lets clients that have sent SYN go on.

    @return when each had its CONNACK [s], from the first TCP connection
    """
    served: list[float] = []
    began = None
    with selectors.DefaultSelector() as waiting:
        for client in clients:
            waiting.register(client.socket, selectors.EVENT_WRITE, client)
        while len(served) < len(clients):
            ready = waiting.select(TIMEOUT)
            if not ready:
                raise BrokerLoadError(f"the broker does not answer for {TIMEOUT} s")
            began = began or time.monotonic()
            for key, events in ready:
                if events & selectors.EVENT_WRITE:
                    key.data.flush()
                    waiting.modify(key.fileobj, selectors.EVENT_READ, key.data)
                elif key.data.read():
                    served.append(time.monotonic() - began)
                    waiting.unregister(key.fileobj)
    return served


def close(clients: Sequence[Client]) -> None:
    """Ends their connections, and waits until the broker knows."""
    for client in clients:
        client.socket.close()
    time.sleep(SETTLE)


def certify(folder: Path, kind: str) -> list[str]:
    """Makes a root, an intermediate authority and the broker's certificate.

    @return the lines of mosquitto.conf
    """
    issuer: list[str] = []
    for name in ("root", "intermediate", "broker"):
        key, certificate = (str(folder / f"{name}.{ending}") for ending in ("key", "pem"))
        command = ["openssl", "req", "-x509", "-noenc", "-newkey", *KEYS[kind]]
        command += ["-subj", f"/CN={name}", "-keyout", key, "-out", certificate, *issuer]
        subprocess.run(command, check=True, capture_output=True)
        issuer = ["-CA", certificate, "-CAkey", key]
    chain = folder / "chain.pem"
    chain.write_bytes(
        (folder / "broker.pem").read_bytes() + (folder / "intermediate.pem").read_bytes()
    )
    return [f"certfile {chain}", f"keyfile {folder / 'broker.key'}"]


class Bench:
    """A broker, and crowds of clients that come to it.

    @param root the certificate that they trust; None: no TLS
    """

    def __init__(self, broker: Mosquitto, root: Path | None):
        self._broker = broker
        self._meter = CpuMeter(broker.pid)
        self._tls = ssl.create_default_context(cafile=root) if root else None
        if self._tls:
            # Else the machine's settings choose the curve, and P-384 costs several times as much.
            self._tls.set_ecdh_curve("prime256v1")

    def make(self, count: int) -> list[Client]:
        """Clients without tickets."""
        return [Client(number, self._tls) for number in range(count)]

    def come_back(self, clients: Sequence[Client]) -> list[Client]:
        """The same clients with their tickets."""
        return [
            Client(number, self._tls, client.tls.session)
            for number, client in enumerate(clients)
            if client.tls
        ]

    def cpu(self, clients: Sequence[Client]) -> float:
        """@return the broker's CPU time for each [s].

        mosquitto 2.0.11 does not sleep while a handshake waits for its client. So it runs only
        while all wait for it.
        """

        def work() -> None:
            waiting = list(clients)
            os.kill(self._broker.pid, signal.SIGSTOP)
            for client in clients:
                client.open(self._broker.port)
            while waiting:
                os.kill(self._broker.pid, signal.SIGCONT)
                for client in reversed(waiting):
                    if not select.select([client.socket], [], [], TIMEOUT)[0]:
                        raise BrokerLoadError(f"the broker does not answer for {TIMEOUT} s")
                os.kill(self._broker.pid, signal.SIGSTOP)
                waiting = [client for client in waiting if not client.read()]

        try:
            return self._meter.measure(work) / len(clients)
        finally:
            os.kill(self._broker.pid, signal.SIGCONT)
            close(clients)

    def cpu_in_vain(self, leaves: bool) -> float:
        """@return the broker's CPU time [s] for a client that leaves after its first bytes, or that
        sends none.
        """
        clients = self.make(CROWD)

        def work() -> None:
            with Gate(self._broker.pid, busy=True):
                for client in clients:
                    client.socket.connect_ex((ADDRESS, self._broker.port))
                    if leaves:
                        client.flush()
                        client.socket.close()
            time.sleep(5 * SETTLE if leaves else SETTLE)

        seconds = self._meter.measure(work)
        close(clients)
        return seconds / CROWD

    def count_queued(self) -> int:
        """@return how many clients get a connection from the kernel alone."""
        clients = [Client(number, None) for number in range(CLIENTS)]
        with Gate(self._broker.pid, busy=True):
            for client in clients:
                client.socket.connect_ex((ADDRESS, self._broker.port))
            time.sleep(SETTLE)
            queued = sum(client.is_connected() for client in clients)
            close(clients)
        return queued

    def storm(self, clients: Sequence[Client]) -> list[float]:
        """Restarts the broker, and lets all come at once.

        A program sends SYNs one after another. So these meet a backlog that others have filled, and
        the kernel sends them again after 1 s, all at once. The others have gone by then.

        @return after how long each had its CONNACK [s]
        """
        self._broker.restart()
        others = [Client(number, None) for number in range(2 * CROWD)]
        with Gate(self._broker.pid, busy=True):
            for client in [*others, *clients]:
                client.socket.connect_ex((ADDRESS, self._broker.port))
            for client in others:
                client.socket.close()
        served = serve(clients)
        close(clients)
        return served


def _resumed(clients: Sequence[Client]) -> float:
    return sum(bool(client.tls and client.tls.session_reused) for client in clients) / len(clients)


def time_signature(kind: str) -> float:
    """@return the CPU time [s] that this machine takes to sign."""
    command = ["openssl", "speed", "-mr", "-seconds", "1", kind.replace("-", "")]
    output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    result = next(line for line in output.splitlines() if line.startswith("+F"))
    return 1 / float(result.split(":")[3])


def measure(kind: str, folder: Path) -> Iterator[tuple[str, str, float]]:
    """@param kind of the certificates, or `tcp`

    @return connection, quantity and value of each sample
    """
    has_tls = kind in KEYS
    with Mosquitto(CONFIG, first_listener=certify(folder, kind) if has_tls else ()) as broker:
        bench = Bench(broker, folder / "root.pem" if has_tls else None)
        for _ in range(ROUNDS):
            clients = bench.make(CROWD)
            yield kind, "cpu", bench.cpu(clients)
            yield kind, "accept", bench.cpu_in_vain(leaves=False)
            if has_tls:
                yield kind, "left", bench.cpu_in_vain(leaves=True)
                clients = bench.come_back(clients)
                yield f"{kind} with tickets", "cpu", bench.cpu(clients)
                yield f"{kind} with tickets", "resumed", _resumed(clients)
        if has_tls:
            yield kind, "sign", time_signature(kind)
            clients = bench.come_back(clients)
            bench.storm(clients)
            yield f"{kind} with tickets", "resumed-after-restart", _resumed(clients)
        yield kind, "queued", bench.count_queued()
        for _ in range(STORMS):
            served = bench.storm(bench.make(CLIENTS))
            yield kind, "half", statistics.median(served)
            yield kind, "last", served[-1]


def main() -> None:
    """Measures, and writes the file."""
    parser = argparse.ArgumentParser(
        description="Measures how mosquitto takes back clients that come at once."
    )
    parser.add_argument("file", type=Path, help="the CSV file to write")
    out = parser.parse_args().file
    samples = defaultdict(list)
    with tempfile.TemporaryDirectory(prefix="storm-") as folder:
        for kind in ("tcp", *KEYS):
            for connection, quantity, value in measure(kind, Path(folder)):
                samples[connection, quantity].append(value)
    machine = describe_machine()
    lines = [
        f"# {machine['broker']}, {ssl.OPENSSL_VERSION}, TLS 1.3 with P-256, "
        f"{CLIENTS} clients on loopback;\n",
        f"# {machine['machine']}, {machine['kernel']}, load average {os.getloadavg()[0]:.1f};\n",
        "# measured by record_storm.py, which says how.\n",
        "connection,quantity,samples,least,median,most\n",
    ]
    for (connection, quantity), values in samples.items():
        spread = f"{min(values):.4g},{statistics.median(values):.4g},{max(values):.4g}"
        lines.append(f"{connection},{quantity},{len(values)},{spread}\n")
    out.write_text("".join(lines), encoding="utf-8")


if __name__ == "__main__":
    main()
