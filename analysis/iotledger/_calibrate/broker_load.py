# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Drives an MQTT 3.1.1 broker with raw sockets.

This is too slow to saturate a broker, which `load_generator` does.
Source: MQTT Version 3.1.1, section 3.
"""

from __future__ import annotations

import os
import signal
import socket
import struct
import time
from pathlib import Path
from typing import Callable

from .mosquitto import ADDRESS

TIMEOUT = 30  # [s] without an answer
RECEIVE_BUFFER = 1 << 20  # [B] so that a subscriber does not hold the broker up
IDLE_SECONDS = 1.0
PINGREQ, DISCONNECT = b"\xc0\0", b"\xe0\0"
ACKNOWLEDGEMENT_BYTES = 4


class BrokerLoadError(RuntimeError):
    """The broker does not answer as it should."""


def remaining_length(size: int) -> bytes:
    """2.2.3."""
    out = bytearray()
    while size > 127:
        out.append(size & 0x7F | 0x80)
        size >>= 7
    return bytes(out) + bytes([size])


def packet(first: int, body: bytes) -> bytes:
    """A control packet whose first byte is given."""
    return bytes([first]) + remaining_length(len(body)) + body


def text(value: str) -> bytes:
    """A string with its length (1.5.3)."""
    data = value.encode()
    return len(data).to_bytes(2, "big") + data


def publish_packet(topic: str, payload: bytes, qos: int = 0, packet_id: int = 1,
                   retain: bool = False) -> bytes:
    """PUBLISH (3.3)."""
    identifier = packet_id.to_bytes(2, "big") if qos else b""
    return packet(0x30 | qos << 1 | retain, text(topic) + identifier + payload)


def subscribe_packet(filters: list[str], qos: int = 0, packet_id: int = 1) -> bytes:
    """SUBSCRIBE (3.8)."""
    body = b"".join(text(each) + bytes([qos]) for each in filters)
    return packet(0x82, packet_id.to_bytes(2, "big") + body)


class LoadClient:
    """A connected client that knows what it has to receive."""

    def __init__(self, port: int, client_id: str, clean: bool = True):
        self._socket = socket.socket()
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, RECEIVE_BUFFER)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        # Python's own timeout would make every read return what there is.
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO,
                                struct.pack("ll", TIMEOUT, 0))
        self._socket.connect((ADDRESS, port))
        flags = 2 if clean else 0
        self.send(packet(0x10, text("MQTT") + bytes([4, flags, 0, 0]) + text(client_id)))
        self.expect(4, 0x20)

    def close(self) -> None:
        """Breaks off."""
        self._socket.close()

    def leave(self) -> None:
        """Disconnects and waits until the broker has closed the connection."""
        self.send(DISCONNECT)
        if self._socket.recv(1):
            raise BrokerLoadError("the broker responded with DISCONNECT")
        self._socket.close()

    def send(self, data: bytes) -> None:
        """Sends."""
        self._socket.sendall(data)

    def expect(self, size: int, first: int) -> bytes:
        """@return the next packet, whose size [B] and first byte are known."""
        try:
            data = self._socket.recv(size, socket.MSG_WAITALL)
        except BlockingIOError:
            raise BrokerLoadError(f"the broker does not answer for {TIMEOUT} s") from None
        if len(data) < size or data[0] != first:
            raise BrokerLoadError(f"expected a packet of {size} B that begins with {first:#x}, got "
                                  f"{data[:8].hex(' ') or 'the end of the connection'}")
        return data

    def subscribe(self, filters: list[str], qos: int = 0) -> None:
        """Subscribes to all in one packet."""
        self.send(subscribe_packet(filters, qos))
        self.expect(4 + len(filters), 0x90)

    def ping(self) -> None:
        """Waits until the broker has done all that this client sent before."""
        self.send(PINGREQ)
        self.expect(2, 0xD0)


class Gate:
    """Lets a broker find nothing, or all that clients send within, when it looks.

    A busy broker does not go to sleep between packets of different clients. To have them all there,
    it is stopped while they are sent.
    """

    def __init__(self, pid: int, busy: bool):
        self._pid = pid
        self._busy = busy

    def __enter__(self) -> None:
        if self._busy:
            os.kill(self._pid, signal.SIGSTOP)

    def __exit__(self, *error: object) -> None:
        if self._busy:
            os.kill(self._pid, signal.SIGCONT)


class CpuMeter:
    """CPU time of a process without what it takes when idle."""

    def __init__(self, pid: int):
        self._path = Path(f"/proc/{pid}/schedstat")
        self._idle = 0.0
        before, start = self._read(), time.monotonic()
        time.sleep(IDLE_SECONDS)
        self._idle = (self._read() - before) / (time.monotonic() - start)

    def measure(self, work: Callable[[], None]) -> float:
        """@return the CPU seconds that the process took for @p work, which waits for its end."""
        before, start = self._read(), time.monotonic()
        work()
        return max(self._read() - before - self._idle * (time.monotonic() - start), 1e-9)

    def _read(self) -> float:
        """Nanoseconds on a CPU, which the kernel brings up to date when the process sleeps."""
        time.sleep(0.002)
        return int(self._path.read_text(encoding="ascii").split()[0]) * 1e-9
