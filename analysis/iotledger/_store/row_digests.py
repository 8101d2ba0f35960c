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
        # Most blocks have the rows of only one run, and need not be split into lines.
        first = None if is_in_quotes else place.match(block)
        if first and block.count(b"\n" + first[0]) == block.count(b"\n") - 1:
            pieces = [block.replace(b"\n" + first[0], b"\n")]
        else:
            pieces = block.splitlines(keepends=True)
        for piece in pieces:
            if start := None if is_in_quotes else place.match(piece):
                digest = digests[int(start[1]), int(start[2])]
            digest.update(piece[start.end() if start else 0 :])
            is_in_quotes ^= piece.count(b'"') % 2 == 1
    return {run: found.digest() for run, found in digests.items()}
