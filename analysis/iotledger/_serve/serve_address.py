# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Addresses of real sockets, as the command line has them."""

from __future__ import annotations

import ipaddress
import socket
from typing import Any, NamedTuple

LOOPBACK = "127.0.0.1"
ALLOW = "--allow-remote"


class Address(NamedTuple):
    """A host and a port."""

    host: str
    port: int  # to listen at, 0: any that is free

    @classmethod
    def parse(cls, text: str) -> Address:
        """Reads `PORT`, `HOST:PORT` or `[::1]:PORT`. @throws ValueError"""
        host, _, port = text.strip().rpartition(":")
        if not (port.isascii() and port.isdecimal() and len(port) <= 5 and int(port) <= 65535):
            raise ValueError(f"expected PORT or HOST:PORT with a port up to 65535, got '{text}'")
        host = host.removeprefix("[").removesuffix("]")
        return cls(LOOPBACK if host.lower() in ("", "localhost") else host, int(port))

    @property
    def is_loopback(self) -> bool:
        """Whether it is this machine's for sure. No name is looked up for that."""
        try:
            return ipaddress.ip_address(self.host).is_loopback
        except ValueError:
            return False

    def resolve(self) -> tuple[socket.AddressFamily, Any]:
        """The family and the address as sockets take them. @throws OSError"""
        try:
            candidates = socket.getaddrinfo(self.host, self.port, type=socket.SOCK_STREAM)
        except UnicodeError:
            raise OSError("it is not a host name") from None
        family, _, _, _, address = candidates[0]
        return family, address

    def listen(self) -> socket.socket:
        """Opens the port. @throws OSError"""
        family, address = self.resolve()
        listener = socket.create_server(address, family=family, backlog=socket.SOMAXCONN)
        listener.setblocking(False)
        return listener

    def __str__(self) -> str:
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"
