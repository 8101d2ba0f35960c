# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures how the resident memory of a mosquitto grows. Kernel buffers are not part of it."""

from __future__ import annotations

import os
from dataclasses import dataclass
from pathlib import Path

from .broker_fit import fit_line
from .broker_load import ACKNOWLEDGEMENT_BYTES, LoadClient, publish_packet
from .load_generator import CONFIG, allow_files
from .mosquitto import Mosquitto

COUNTS = (250, 500, 1000, 1500)  # of connections or messages
PAYLOADS = (100, 2000)  # [B]
PUBACK = 0x40


@dataclass(frozen=True)
class Memory:
    """What a connection, a message and a byte of its payload take [B]."""

    connection: float
    retained_message: float
    retained_byte: float
    queued_message: float
    queued_byte: float


def measure() -> Memory:
    """Return the memory of idle connections, and of retained and queued messages."""
    retained = [_measure_message(payload, is_retained=True) for payload in PAYLOADS]
    queued = [_measure_message(payload, is_retained=False) for payload in PAYLOADS]
    return Memory(_measure_connection(), *fit_line(PAYLOADS, retained), *fit_line(PAYLOADS, queued))


def _measure_connection() -> float:
    allow_files(max(COUNTS))
    clients = []
    sizes = []
    with Mosquitto(CONFIG) as broker:
        for count in range(1, max(COUNTS) + 1):
            clients.append(LoadClient(broker.port, f"idle{count}"))
            if count in COUNTS:
                sizes.append(_read_resident_bytes(broker.pid))
    for client in clients:
        client.close()
    return fit_line(COUNTS, sizes)[1]


def _measure_message(payload: int, is_retained: bool) -> float:
    sizes = []
    with Mosquitto(CONFIG) as broker:
        if not is_retained:
            sleeper = LoadClient(broker.port, "sleeper", clean=False)
            sleeper.subscribe(["load/#"], 1)
            sleeper.leave()
        publisher = LoadClient(broker.port, "publisher")
        for count in range(1, max(COUNTS) + 1):
            publisher.send(publish_packet(f"load/{count}", bytes(payload), 1, retain=is_retained))
            publisher.expect(ACKNOWLEDGEMENT_BYTES, PUBACK)
            if count in COUNTS:
                sizes.append(_read_resident_bytes(broker.pid))
        publisher.leave()
    return fit_line(COUNTS, sizes)[1]


def _read_resident_bytes(pid: int) -> int:
    pages = int(Path(f"/proc/{pid}/statm").read_text(encoding="ascii").split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE")
