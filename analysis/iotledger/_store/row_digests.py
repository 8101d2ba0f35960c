# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Digests of each run's rows in a merged table, which tell whether two runs recorded the same."""

from __future__ import annotations

import csv
import hashlib
import re
from collections import defaultdict
from typing import IO

BLOCK = 1 << 16  # bytes that are read at a time
CELL = rb'(?:"(?:[^"]|"")*"|[^,"]*),'  # RFC 4180, with the comma after it


def digest_runs(table: IO[bytes]) -> dict[tuple[int, int], bytes]:
    """Return a digest for each point and run that has rows, without the swept values in them.

    @param table CSV that begins with the columns `point`, those of the swept values, and `run`
    """
    header = next(csv.reader([table.readline().decode()]))
    place = re.compile(rb"(\d+),(?:%s){%d}(\d+)," % (CELL, header.index("run") - 1))
    digests: defaultdict[tuple[int, int], hashlib._Hash] = defaultdict(hashlib.sha256)
    digest = hashlib.sha256()
    is_in_quotes = False  # a quoted cell may hold line ends
    while block := table.read(BLOCK) + table.readline():
        for piece in _split(block, None if is_in_quotes else place.match(block)):
            if start := None if is_in_quotes else place.match(piece):
                digest = digests[int(start[1]), int(start[2])]
            digest.update(piece[start.end() if start else 0 :])
            is_in_quotes ^= piece.count(b'"') % 2 == 1
    return {run: found.digest() for run, found in digests.items()}


def _split(block: bytes, start: re.Match[bytes] | None) -> list[bytes]:
    """Return the lines of a block. Most blocks have plain rows of one run, which stay together.

    @param start the cells up to `run` with which it begins; only the first of such rows keeps them
    """
    if start and block.count(b"\n" + start[0]) == block.count(b"\n") - 1:
        rows = block.replace(b"\n" + start[0], b"\n")
        if rows.find(b'"', start.end()) < 0:
            return [rows]
    return block.splitlines(keepends=True)
