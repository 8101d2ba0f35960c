# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a simulated run's exported blocks and packet captures contain, by the columns of the real
runs.
"""

from __future__ import annotations

import struct
from pathlib import Path
from typing import Iterator, Sequence

import numpy as np

from .._runs import block_export

FILE_HEADER, RECORD_HEADER, PPP_HEADER = 24, 16, 2  # [B] of a pcap file


def measure_traffic(folder: Path, begin: float, end: float) -> dict[str, float]:
    """TCP payload [B] from begin to end [s], as the kernel counts it; nothing if the orderers were
    not captured.
    """
    captures = [
        list(_segments(path.read_bytes())) for path in sorted(folder.glob("pcap/orderer*.pcap"))
    ]
    if not captures:
        return {}
    addresses = [
        set.intersection(*({source, target} for _, source, target, _ in own)).pop()
        for own in captures
    ]
    found = dict.fromkeys(
        ("bytes_among_orderers", "bytes_orderers_to_peers", "bytes_peers_to_orderers"), 0.0
    )
    for address, segments in zip(addresses, captures):
        for time, source, target, size in segments:
            if begin <= time <= end and source == address:
                found[
                    "bytes_among_orderers" if target in addresses else "bytes_orderers_to_peers"
                ] += size
            elif begin <= time <= end and source not in addresses:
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
    """Means over the exported blocks, which are messages common.Block; nothing if there are none.
    """
    paths = [
        folder / block_export.FOLDER / "mychannel" / f"block_{number}.pb" for number in numbers
    ]
    metadata = [next(_fields(path.read_bytes(), 3)) for path in paths if path.exists()]
    if not metadata:
        return {}
    return {
        "metadata_bytes_peer": float(np.mean([len(own) for own in metadata])),
        "signatures": float(
            np.mean([len(list(_fields(next(_fields(own, 1)), 2))) for own in metadata])
        ),
    }


def _fields(message: bytes, number: int) -> Iterator[bytes]:
    """The values of one field of a Protocol Buffers message whose fields all have a length and a
    number below 16.
    """
    place = 0
    while place < len(message):
        tag, size, shift = message[place], 0, 0
        while True:
            place += 1
            size |= (message[place] & 0x7F) << shift
            shift += 7
            if message[place] < 0x80:
                break
        place += 1 + size
        if tag >> 3 == number:
            yield message[place - size : place]
