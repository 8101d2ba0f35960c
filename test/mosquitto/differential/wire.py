# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""TCP on loopback, for the real clients and the proxy."""

from __future__ import annotations

import asyncio
import contextlib
import socket
from typing import Callable

from .case import PLUG, SLOW_RATE
from .config_files import LOOPBACK

SEGMENT_SIZE = 1460  # [B] as on Ethernet
SMALL_BUFFER = 8192  # [B]


def bind(port: int = 0) -> socket.socket:
    """Return a bound socket. Unless it listens, it only reserves the port for a later listener."""
    bound = socket.socket()
    bound.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    bound.bind((LOOPBACK, port))
    return bound


class Wire:
    """A connection that passes what it reads to a callback, and finally an empty string.

    Unlike asyncio's transports, it goes on reading after a failed write, so the last packets of a
    broker that closes the connection are never missed.
    """

    def __init__(self, connection: socket.socket, receive: Callable[[bytes], None]):
        self._socket = connection
        self._receive = receive
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        asyncio.get_running_loop().add_reader(connection, self._read)

    def send(self, data: bytes) -> None:
        """Send data, unless the connection has ended. A case never fills the socket's buffer."""
        with contextlib.suppress(OSError):
            self._socket.sendall(data)

    def close(self) -> None:
        """Close the connection, if it is open."""
        if self._socket.fileno() >= 0:
            asyncio.get_running_loop().remove_reader(self._socket)
            self._socket.close()

    def _read(self) -> None:
        try:
            data = self._socket.recv(1 << 16)
        except ConnectionError:
            data = b""
        # With delayed acknowledgments, the broker's Nagle algorithm would add one more timer.
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 1)
        if not data:
            self.close()
        self._receive(data)


class SlowWire(Wire):
    """A connection whose sockets hold little, and whose reader needs as long for a PLUG as a link.

    Linux sizes the sender's buffer by the segment size and the congestion window. That window grows
    while data flows, so the reader spends all the time in one pause, at the first full segment.
    """

    def __init__(self, port: int, receive: Callable[[bytes], None]):
        connection = socket.socket()
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, SEGMENT_SIZE)
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, SMALL_BUFFER)
        connection.connect((LOOPBACK, port))
        super().__init__(connection, self._pause)
        self._pass_on = receive
        self._has_paused = False

    def _pause(self, data: bytes) -> None:
        if len(data) >= SEGMENT_SIZE and not self._has_paused:
            self._has_paused = True
            asyncio.get_running_loop().remove_reader(self._socket)
            asyncio.get_running_loop().call_later(PLUG / SLOW_RATE, self._resume)
        self._pass_on(data)

    def _resume(self) -> None:
        if self._socket.fileno() >= 0:
            asyncio.get_running_loop().add_reader(self._socket, self._read)
