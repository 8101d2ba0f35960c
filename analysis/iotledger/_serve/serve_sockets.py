# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The real sockets of a run that is served. They pass bytes to and from its `Relay`, and never wait
for a program.
"""

from __future__ import annotations

import contextlib
import enum
import itertools
import resource
import select
import socket
import struct
import time
from dataclasses import dataclass, field
from typing import Callable, Sequence

from .. import _core
from .serve_address import Address

# [B] that are read from a program at a time, and that may wait for it before the simulation holds
# back.
PIECE = 65536
LINGER_SECONDS = 30.0  # for a program to read the rest of a connection that has ended
OWN_FILES = 64  # that the process needs beside sockets


class Kind(enum.IntEnum):
    """What a program and the simulation say to each other: `RelayEntry::Kind`."""

    OPEN = 1
    DATA = 2
    CLOSE = 3
    ABORT = 4
    PAUSE = 5
    RESUME = 6
    WARNING = 7
    STOP = 8
    CLOCK = 9
    PORTS = 10


@dataclass
class Connection:
    """A real connection. It lasts until the simulated one has ended, and the program has the last
    byte.
    """

    number: int
    socket: socket.socket
    unsent: bytearray = field(default_factory=bytearray)
    events: int = 0  # that are watched
    traffic: int = 0  # [B] in both directions
    is_paused: bool = False  # the simulation takes nothing now
    is_full: bool = False  # the simulation was told that the program takes nothing now
    has_closed: bool = False  # the program sends nothing more


class Sockets:
    """The listeners and connections of real programs, and the connections to a real broker."""

    def __init__(
        self,
        ports: _core.Ports,
        listeners: Sequence[socket.socket],
        broker: Address | None,
        most: int,
    ):
        """@param listeners one for each port @param most connections of programs at a time"""
        files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
        self.is_accepting = True
        self.clock: Callable[[], float] = float  # the simulated time of what programs do now [s]
        self._ports = ports
        self._listeners = {
            listener.fileno(): (number, listener) for number, listener in enumerate(listeners)
        }
        self._broker = broker.resolve() if broker else None
        self._most = most
        self._room = files - len(listeners) - OWN_FILES
        self._numbers = itertools.count(1, 2)
        self._connections: dict[int, Connection] = {}  # by number
        self._watched: dict[int, Connection] = {}  # by file
        self._lingering: dict[int, float] = {}  # until when, by number
        self._of_programs = 0
        self._second = 0  # of the real clock, that the simulation was told last
        self._warned: set[str] = set()
        self._epoll = select.epoll()
        for file in self._listeners:
            self._epoll.register(file, select.EPOLLIN)

    def __len__(self) -> int:
        return len(self._connections)

    def wait(self, seconds: float) -> None:
        """Returns when a socket is ready, or after a time."""
        if self._epoll.fileno() < 1024:  # select counts in microseconds, but takes no higher file
            select.select([self._epoll], [], [], seconds)
        else:
            self._epoll.poll(seconds)

    def receive(self, piece: int = PIECE) -> None:
        """Feeds the simulation with what programs have done.

        @param piece [B] to read of each at most
        """
        for file, events in self._epoll.poll(0):
            if file in self._listeners:
                self._accept(*self._listeners[file])
                continue
            connection = self._watched[file]
            if connection.events & select.EPOLLIN and events != select.EPOLLOUT:
                self._read(connection, piece)
            self._write(connection)

    def send(self) -> None:
        """Hands the programs what the simulation has answered."""
        touched = {}
        for kind, number, data in self._ports.take():
            if kind == Kind.OPEN:
                self._connect(number)
            connection = self._connections.get(number)
            if not connection:
                continue
            touched[number] = connection
            if kind == Kind.DATA:
                connection.unsent += data
                connection.traffic += len(data)
            elif kind == Kind.CLOSE:
                self._lingering[number] = time.monotonic() + LINGER_SECONDS
            elif kind == Kind.ABORT:
                self._drop(touched.pop(number), is_reset=True)
            elif kind in (Kind.PAUSE, Kind.RESUME):
                connection.is_paused = kind == Kind.PAUSE
        for connection in touched.values():
            self._write(connection)

    def end_lingering(self) -> None:
        """Gives up on programs that do not read the rest."""
        now = time.monotonic()
        expired = [number for number, until in self._lingering.items() if until < now]
        for number in expired:
            self._drop(self._connections[number], is_reset=True)

    def break_heaviest(self) -> None:
        """Abort the connections that have carried at least half as much as the busiest one."""
        connections = list(self._connections.values())
        most = max((connection.traffic for connection in connections), default=0)
        for connection in connections:
            if 2 * connection.traffic >= most:
                self.feed(Kind.ABORT, connection.number)
                self._drop(connection, is_reset=True)

    def feed(self, kind: Kind, connection: int = 0, data: bytes = b"") -> None:
        """Tells the simulation of something that happens now."""
        if kind == Kind.DATA:
            second = int(time.time())
            if second != self._second:  # peers check time stamps by the real clock
                self._second = second
                self.feed(Kind.CLOCK, 0, b"%d" % second)
        self._ports.feed(kind, connection, data, self.clock())

    def warn(self, event: str, detail: str) -> None:
        """Marks the run, once for each event."""
        if event not in self._warned:
            self._warned.add(event)
            self.feed(Kind.WARNING, 0, f"{event} {detail}".encode())

    def close(self) -> None:
        """Closes all connections and ports."""
        for connection in list(self._connections.values()):
            self._drop(connection)
        for _, listener in self._listeners.values():
            listener.close()
        self._epoll.close()

    def _accept(self, port: int, listener: socket.socket) -> None:
        for _ in range(64):  # then the others have their turn
            try:
                accepted, _ = listener.accept()
            except OSError:  # there is none, or it has gone
                return
            if self._of_programs >= self._most or len(self) >= self._room:
                limit = "serve.maxConnections" if self._of_programs >= self._most else "ulimit -n"
                self.warn(
                    "connection-limit",
                    f"connections beyond {self._of_programs} were closed ({limit})",
                )
            elif self.is_accepting:
                number = next(self._numbers)
                self.feed(Kind.OPEN, number, b"%d" % port)
                self._add(number, accepted)
                continue
            accepted.close()

    def _connect(self, number: int) -> None:
        assert self._broker
        if len(self) >= self._room:
            self.warn("connection-limit", f"connections beyond {len(self)} were closed (ulimit -n)")
        elif self.is_accepting:
            family, address = self._broker
            opened = socket.socket(family)
            opened.setblocking(False)
            opened.connect_ex(address)  # reading tells of a failure
            self._add(number, opened)
            return
        self.feed(Kind.ABORT, number)

    def _add(self, number: int, opened: socket.socket) -> None:
        opened.setblocking(False)
        with contextlib.suppress(OSError):
            # The simulated TCP has done the waiting.
            opened.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._connections[number] = Connection(number, opened)
        self._of_programs += number % 2
        self._watch(self._connections[number])

    def _read(self, connection: Connection, piece: int) -> None:
        try:
            data = connection.socket.recv(piece)
        except BlockingIOError:
            return
        except OSError:  # after a reset, too, what the program has sent before is still to arrive
            data = b""
        connection.traffic += len(data)
        connection.has_closed = not data
        self.feed(Kind.DATA if data else Kind.CLOSE, connection.number, data)

    def _write(self, connection: Connection) -> None:
        try:
            if connection.unsent:
                sent = connection.socket.send(connection.unsent, socket.MSG_NOSIGNAL)
                del connection.unsent[:sent]
        except BlockingIOError:
            pass
        except OSError:  # the program has gone, as reading tells
            connection.unsent.clear()
        if connection.number in self._lingering and not connection.unsent:
            self._drop(connection)
            return
        threshold = 0 if connection.is_full else PIECE  # [B]
        is_full = len(connection.unsent) > threshold
        if is_full != connection.is_full:
            connection.is_full = is_full
            self.feed(Kind.PAUSE if is_full else Kind.RESUME, connection.number)
        self._watch(connection)

    def _watch(self, connection: Connection) -> None:
        is_ending = connection.has_closed or connection.number in self._lingering
        events = 0
        if not connection.is_paused and not is_ending:
            events |= select.EPOLLIN
        if connection.unsent:
            events |= select.EPOLLOUT
        self._set_events(connection, events)

    def _set_events(self, connection: Connection, events: int) -> None:
        file = connection.socket.fileno()
        if events and not connection.events:
            self._epoll.register(file, events)
            self._watched[file] = connection
        elif connection.events and not events:  # epoll would report its end again and again
            self._epoll.unregister(file)
            del self._watched[file]
        elif events != connection.events:
            self._epoll.modify(file, events)
        connection.events = events

    def _drop(self, connection: Connection, is_reset: bool = False) -> None:
        self._set_events(connection, 0)
        del self._connections[connection.number]
        self._lingering.pop(connection.number, None)
        self._of_programs -= connection.number % 2
        if is_reset:
            connection.socket.setsockopt(
                socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0)
            )
        connection.socket.close()
