# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The schemes and loads that `reproduce authentication` measures and simulates.

No constant of the simulator was chosen by these points. However, the remainder of a resumed
handshake of TLS 1.2 was corrected after such a point had shown an error.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import Mapping


@dataclass(frozen=True)
class RoundTrip:
    """A client's message, what the server computes for it, and the server's reply."""

    request: int  # [B]
    compute: Mapping[str, int]
    reply: int  # [B]


@dataclass(frozen=True)
class Scheme:
    """A scheme of two parties, in which the client computes nothing."""

    name: str
    round_trips: tuple[RoundTrip, ...]


@dataclass(frozen=True)
class Tls:
    """A TLS handshake. The fields are keys of `network.tls`."""

    certificate: str = "ecdsa-p256"
    mutual: bool = False
    resumption: bool = False
    group: str = "x25519"
    chain: int = 2
    version: str = "1.3"

    @property
    def name(self) -> str:
        """The handshake in a few words."""
        words = [f"TLS {self.version}", self.certificate]
        if self.group != "x25519":
            words.append(self.group)
        if self.chain != 2:
            words.append(f"chain of {self.chain}")
        if self.mutual:
            words.append("mutual")
        if self.resumption:
            words.append("resumed")
        return ", ".join(words)


class Load(Enum):
    """How the clients start."""

    HEAVY = "heavy"  # a client starts whenever another has finished
    BURST = "burst"  # at random within a short time
    LOSS = "loss"  # at random, over a link that loses packets


@dataclass(frozen=True)
class Point:
    """Clients that each authenticate once to one server."""

    load: Load
    system: Scheme | Tls
    transport: str
    clients: int
    spread: float = 0.0  # [s] within which they start
    delay: float = 0.0  # [s] in each direction
    loss: float = 0.0  # the share of the packets, in each direction
    receive_buffer: int = 0  # [B] of the server's UDP socket; 0: Linux's default

    def __str__(self) -> str:
        words = [self.system.name]
        if isinstance(self.system, Scheme):
            words.append(self.transport)
        if self.load is Load.BURST:
            start = f"in {self.spread * 1000:g} ms" if self.spread else "at once"
            words.append(f"{self.clients} {start}")
        if self.load is Load.LOSS:
            words.append(f"{self.loss * 100:g} % loss")
        if self.receive_buffer:
            words.append(f"buffer of {self.receive_buffer // 1024} KB")
        return ", ".join(words)


HMAC = Scheme("hmac", (RoundTrip(72, {"hmac-sha-256": 3, "sha-256": 2}, 56),))
CHALLENGE = Scheme(
    "challenge", (RoundTrip(24, {"sha-256": 1}, 40), RoundTrip(56, {"hmac-sha-256": 2}, 40))
)
X25519 = Scheme(
    "x25519", (RoundTrip(64, {"x25519-keygen": 1, "x25519-derive": 1, "hmac-sha-256": 2}, 80),)
)
SIGMA = Scheme(
    "sigma",
    (
        RoundTrip(37, {"x25519-keygen": 1, "x25519-derive": 1, "ed25519-sign": 1}, 115),
        RoundTrip(90, {"ed25519-verify": 1, "hmac-sha-256": 2}, 16),
    ),
)
ECDSA = Scheme("ecdsa", (RoundTrip(300, {"ecdsa-p256-verify": 1, "ecdsa-p256-sign": 1}, 140),))
MULTIPLY = Scheme("multiply", (RoundTrip(130, {"ec-p256-multiply": 4, "sha-256": 5}, 98),))
RSA = Scheme("rsa", (RoundTrip(800, {"rsa-oaep-decrypt": 1, "hmac-sha-256": 1}, 64),))
LARGE = Scheme("large", (RoundTrip(2500, {"ecdsa-p256-keygen": 1, "ecdh-p256-derive": 1}, 1900),))

POINTS = (
    Point(Load.HEAVY, HMAC, "udp", 40_000),
    Point(Load.HEAVY, HMAC, "tcp", 10_000),
    Point(Load.HEAVY, CHALLENGE, "udp", 20_000),
    Point(Load.HEAVY, CHALLENGE, "tcp", 10_000),
    Point(Load.HEAVY, X25519, "udp", 4000),
    Point(Load.HEAVY, SIGMA, "tcp", 2000),
    Point(Load.HEAVY, ECDSA, "udp", 4000),
    Point(Load.HEAVY, MULTIPLY, "tcp", 2000),
    Point(Load.HEAVY, RSA, "udp", 2000),
    Point(Load.HEAVY, LARGE, "tcp", 2000),
    Point(Load.HEAVY, Tls(chain=1), "tcp", 1000),
    Point(Load.HEAVY, Tls(group="p-256"), "tcp", 1000),
    Point(Load.HEAVY, Tls(mutual=True, chain=1), "tcp", 500),
    Point(Load.HEAVY, Tls(mutual=True, chain=3), "tcp", 500),
    Point(Load.HEAVY, Tls(resumption=True, group="p-256"), "tcp", 1000),
    Point(Load.HEAVY, Tls(mutual=True, resumption=True, chain=3), "tcp", 1000),
    Point(Load.HEAVY, Tls("rsa-2048", chain=3), "tcp", 500),
    Point(Load.HEAVY, Tls("rsa-2048", mutual=True, chain=1), "tcp", 500),
    Point(Load.HEAVY, Tls(version="1.2"), "tcp", 1000),
    Point(Load.HEAVY, Tls("rsa-2048", mutual=True, version="1.2"), "tcp", 500),
    Point(Load.HEAVY, Tls(resumption=True, version="1.2"), "tcp", 4000),
    Point(Load.HEAVY, Tls("rsa-2048", mutual=True, resumption=True, version="1.2"), "tcp", 2000),
    Point(Load.BURST, HMAC, "udp", 1500, 0.05, 0.02),
    Point(Load.BURST, HMAC, "udp", 2000, 0.0, 0.04),
    Point(Load.BURST, X25519, "udp", 800, 0.0, 0.02),
    Point(Load.BURST, X25519, "udp", 2000, 0.0, 0.1),
    Point(Load.BURST, SIGMA, "udp", 1200, 0.03, 0.02),
    Point(Load.BURST, ECDSA, "udp", 1500, 0.02, 0.04),
    Point(Load.BURST, MULTIPLY, "udp", 2000, 0.04, 0.04),
    Point(Load.BURST, MULTIPLY, "udp", 2000, 0.04, 0.04, receive_buffer=1024 * 1024),
    Point(Load.BURST, RSA, "udp", 1000, 0.0, 0.02),
    Point(Load.BURST, LARGE, "udp", 600, 0.03, 0.04),
    Point(Load.BURST, SIGMA, "tcp", 1200, 0.03, 0.02),
    Point(Load.BURST, RSA, "tcp", 1000, 0.0, 0.02),
    Point(Load.BURST, Tls(group="p-256"), "tcp", 1500, 0.02, 0.04),
    Point(Load.BURST, Tls(mutual=True, chain=1), "tcp", 800, 0.0, 0.02),
    Point(Load.LOSS, HMAC, "udp", 2000, 10.0, 0.02, 0.1),
    Point(Load.LOSS, SIGMA, "udp", 2000, 10.0, 0.04, 0.03),
    Point(Load.LOSS, LARGE, "udp", 1000, 10.0, 0.04, 0.08),
    Point(Load.LOSS, CHALLENGE, "tcp", 2000, 10.0, 0.04, 0.03),
    Point(Load.LOSS, LARGE, "tcp", 2000, 10.0, 0.02, 0.08),
    Point(Load.LOSS, Tls(), "tcp", 2000, 10.0, 0.04, 0.02),
    Point(Load.LOSS, Tls("rsa-2048", mutual=True), "tcp", 1000, 10.0, 0.1, 0.04),
)
