# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The link between two real brokers: a TCP proxy that delays, stalls or refuses."""

from __future__ import annotations

import asyncio
import socket
import time
from collections import deque

from .config_files import LOOPBACK
from .wire import Wire, bind


class Proxy:
    """Forwards the connections at `port` to `target`, with a one-way delay in seconds."""

    def __init__(self, port: int, target: int, delay: float):
        self.lateness = 0.0  # [s] the maximum by which it has exceeded the delay
        self._port = port
        self._target = target
        self._delay = delay
        self._listener: socket.socket | None = None
        self._wires: list[Wire] = []
        self._in_transit: deque[tuple[Wire, bytes]] = deque()
        self._stalled: list[tuple[Wire, bytes]] | None = None

    def listen(self) -> None:
        """Accept connections."""
        self._listener = bind(self._port)
        self._listener.listen()
        asyncio.get_running_loop().add_reader(self._listener, self._accept, self._listener)

    def refuse(self) -> None:
        """Refuse new connections, as the host of a dead broker does."""
        if self._listener:
            asyncio.get_running_loop().remove_reader(self._listener)
            self._listener.close()
            self._listener = None

    def partition(self) -> None:
        """Forward nothing, not even the end of a connection."""
        self._stalled = []

    def heal(self) -> None:
        """Forward what was sent during the partition, as TCP's retransmissions do."""
        stalled = self._stalled or []
        self._stalled = None
        for wire, data in stalled:
            self._forward(wire, data)

    def close(self) -> None:
        """Close all sockets."""
        self.refuse()
        for wire in self._wires:
            wire.close()

    def _accept(self, listener: socket.socket) -> None:
        incoming, _ = listener.accept()
        try:
            outgoing = socket.create_connection((LOOPBACK, self._target))
        except ConnectionError:
            incoming.close()
            return
        edge: Wire = Wire(incoming, lambda data: self._forward(remote, data))
        remote: Wire = Wire(outgoing, lambda data: self._forward(edge, data))
        self._wires += [edge, remote]

    def _forward(self, wire: Wire, data: bytes) -> None:
        if self._stalled is not None:
            self._stalled.append((wire, data))
            return
        self._in_transit.append((wire, data))
        due = time.monotonic() + self._delay
        asyncio.get_running_loop().call_at(due, self._deliver, due)

    def _deliver(self, due: float) -> None:
        self.lateness = max(self.lateness, time.monotonic() - due)
        wire, data = self._in_transit.popleft()
        if data:
            wire.send(data)
        else:
            wire.close()
