# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Starts `serve` as its users do, and speaks MQTT to it byte by byte."""

import contextlib
import csv
import json
import os
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "examples" / "serve"
MODULES = ROOT / "build" / "npm" / "node_modules"
PROGRAM = [sys.executable, "-m", "iotledger"]
NODE = {**os.environ, "NODE_PATH": str(MODULES), "no_grpc_proxy": "127.0.0.1,localhost"}
needs_node = pytest.mark.skipif(
    not MODULES.is_dir(), reason="./iot-ledger test serve installs the packages of npm"
)
both_fidelities = pytest.mark.parametrize("fidelity", ["packet", "message"])


def command(*arguments, **options):
    return subprocess.run(
        [*PROGRAM, *map(str, arguments)], capture_output=True, text=True, timeout=300, **options
    )


def rows_of(path):
    with open(path, encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


class Served:
    """A run whose ports are open. Leaving it kills the process, unless `stop` has ended it."""

    def __init__(self, folder, scenario, *arguments):
        """@param scenario a file, or the text of one"""
        if isinstance(scenario, str):
            (folder / "scenario.yaml").write_text(scenario, encoding="utf-8")
            scenario = folder / "scenario.yaml"
        self.out = folder / "served"
        self.files = self.out / "connect"
        began = time.monotonic()
        command = [*PROGRAM, "serve", str(scenario), "--out", str(self.out), *map(str, arguments)]
        self.process = subprocess.Popen(
            command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
        )
        self.line = self.process.stdout.readline()
        assert self.line.startswith("serving "), self.process.stderr.read()
        self.opened = time.monotonic()
        self.start_seconds = self.opened - began
        self.ports = [
            int(port["address"].rpartition(":")[2])
            for port in json.loads((self.files / "ports.json").read_text(encoding="utf-8"))
        ]
        self.port = self.ports[0] if self.ports else None

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.communicate()

    def wait(self):
        """Awaits the end of the run. @return its manifest"""
        self.stdout, self.stderr = self.process.communicate(timeout=200)
        assert self.process.returncode == 0, self.stderr
        return json.loads((self.out / "0001/run1/manifest.json").read_text(encoding="utf-8"))

    def stop(self):
        assert self.process.poll() is None, self.process.stderr.read()
        self.process.send_signal(signal.SIGINT)
        return self.wait()

    def table(self, name):
        return rows_of(self.out / f"{name}.csv")

    def resident_megabytes(self):
        status = Path(f"/proc/{self.process.pid}/status").read_text(encoding="utf-8")
        return int(status.partition("VmHWM:")[2].split()[0]) / 1024

    def check_replay(self):
        """`run` writes the same files, byte for byte; manifests have the facts of the machine."""
        again = self.out.with_name("replayed")
        done = command("run", self.out / "scenario.yaml", "--out", again)
        assert done.returncode == 0 and "serve.recording" not in done.stderr, done.stderr
        names = [
            path.relative_to(again)
            for path in again.rglob("*")
            if path.is_file() and path.stem != "manifest"
        ]
        assert Path("guests.csv") in names and Path("report.html") in names
        assert [
            name for name in names if (again / name).read_bytes() != (self.out / name).read_bytes()
        ] == []


def packet(first, body=b""):
    """MQTT 5.0, 2.1."""
    length, size = bytearray(), len(body)
    while True:
        size, digit = divmod(size, 128)
        length.append((digit | 128) if size else digit)
        if not size:
            return bytes([first]) + length + body


def text(value):
    return len(value).to_bytes(2, "big") + value.encode()


def publish(topic, payload, number=0, retain=False):
    """Of MQTT 3.1.1; with a number, at QoS 1."""
    identifier = number.to_bytes(2, "big") if number else b""
    qos_flag = 2 if number else 0
    return packet(0x30 | qos_flag | retain, text(topic) + identifier + payload)


def connect(name, keep_alive=0, version=4):
    properties = b"\0" if version == 5 else b""
    return packet(0x10, text("MQTT") + bytes([version, 2, 0, keep_alive]) + properties + text(name))


class Client:
    """A connection that sends and expects what a test says."""

    def __init__(self, port, name=None, wrap=lambda plain: plain, **options):
        self.socket = wrap(socket.create_connection(("127.0.0.1", port), timeout=20))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.file = self.socket.makefile("rb")
        self.send = self.socket.sendall
        if name is not None:
            self.send(connect(name, **options))
            first, body = self.read()
            assert first == 0x20 and body[1] == 0

    def read(self):
        """Return the next packet's first byte and body, or None if the connection has ended."""
        with contextlib.suppress(ConnectionResetError):
            if first := self.file.read(1):
                size = shift = 0
                while True:
                    digit = self.file.read(1)[0]
                    size, shift = size | (digit & 127) << shift, shift + 7
                    if digit < 128:
                        return first[0], self.file.read(size)
        return None

    def subscribe(self, topics):
        self.send(packet(0x82, b"\0\1" + text(topics) + b"\0"))
        assert self.read() == (0x90, b"\0\1\0")
        return self

    def ping(self):
        """@return the round trip [s]"""
        began = time.monotonic()
        self.send(b"\xc0\0")
        assert self.read() == (0xD0, b"")
        return time.monotonic() - began

    def close(self):
        self.file.close()
        self.socket.close()
