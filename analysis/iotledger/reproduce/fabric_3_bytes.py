# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures a simulated run's exported blocks and packet captures, in the real runs' columns."""

from __future__ import annotations

import struct
from pathlib import Path
from typing import Iterator, Sequence

import numpy as np

from .._runs import block_export

# The headers in a pcap file [B].
FILE_HEADER = 24
RECORD_HEADER = 16
PPP_HEADER = 2


def measure_traffic(folder: Path, begin: float, end: float) -> dict[str, float]:
    """TCP payload [B] from begin to end [s], as the kernel counts it; nothing if the orderers were
    not captured.
    """
    captures = [
        list(_segments(path.read_bytes())) for path in sorted(folder.glob("pcap/orderer*.pcap"))
    ]
    if not captures:
        return {}
    addresses = []
    for segments in captures:
        # An orderer's address is the one that occurs in every segment of its capture.
        endpoints = [{source, target} for _, source, target, _ in segments]
        addresses.append(set.intersection(*endpoints).pop())
    found = dict.fromkeys(
        ("bytes_among_orderers", "bytes_orderers_to_peers", "bytes_peers_to_orderers"), 0.0
    )
    for address, segments in zip(addresses, captures):
        for time, source, target, size in segments:
            if not begin <= time <= end:
                continue
            if source == address and target in addresses:
                found["bytes_among_orderers"] += size
            elif source == address:
                found["bytes_orderers_to_peers"] += size
            elif source not in addresses:
                found["bytes_peers_to_orderers"] += size
    return found


def _segments(capture: bytes) -> Iterator[tuple[float, bytes, bytes, int]]:
    """Time [s], IPv4 source and destination, and payload [B] of each TCP segment of a capture with
    nanoseconds.
    """
    place = FILE_HEADER
    while place < len(capture):
        seconds, nanoseconds, kept, length = struct.unpack_from("<4I", capture, place)
        ip = place + RECORD_HEADER + PPP_HEADER
        ip_header = 4 * (capture[ip] & 0x0F)
        tcp_header = 4 * (capture[ip + ip_header + 12] >> 4)
        yield (
            seconds + nanoseconds / 1e9,
            capture[ip + 12 : ip + 16],
            capture[ip + 16 : ip + 20],
            length - PPP_HEADER - ip_header - tcp_header,
        )
        place += RECORD_HEADER + kept


def measure_metadata(folder: Path, numbers: Sequence[int]) -> dict[str, float]:
    """Return means over the exported blocks (messages common.Block); nothing if there are none."""
    channel = folder / block_export.FOLDER / "mychannel"
    paths = [channel / f"block_{number}.pb" for number in numbers]
    messages = [next(_fields(path.read_bytes(), 3)) for path in paths if path.exists()]
    if not messages:
        return {}
    return {
        "metadata_bytes_peer": float(np.mean([len(metadata) for metadata in messages])),
        "signatures": float(np.mean([_count_signatures(metadata) for metadata in messages])),
    }


def _count_signatures(metadata: bytes) -> int:
    """Return the number of signatures in the first entry of a block's metadata."""
    first_entry = next(_fields(metadata, 1))
    return len(list(_fields(first_entry, 2)))


def _fields(message: bytes, number: int) -> Iterator[bytes]:
    """The values of one field of a Protocol Buffers message whose fields all have a length and a
    number below 16.
    """
    place = 0
    while place < len(message):
        tag = message[place]
        size = shift = 0
        while True:
            place += 1
            size |= (message[place] & 0x7F) << shift
            shift += 7
            if message[place] < 0x80:
                break
        place += 1 + size
        if tag >> 3 == number:
            yield message[place - size : place]
