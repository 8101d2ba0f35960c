# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""TCP on loopback, for the real clients and the proxy."""

from __future__ import annotations

import asyncio
import contextlib
import socket
from typing import Callable

from .config_files import LOOPBACK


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
