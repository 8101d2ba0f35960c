# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the messages in which a Fabric peer reports a duration, in any of its log formats.

    [mychannel] Validated block [7] in 2ms
    [mychannel] Committed block [7] with 4 transaction(s) in 3ms (state_validation=0ms …)
    finished chaincode: basic duration: 1ms channel=mychannel txID=df17d1ff           since 2.0
    [mychannel][df17d1ff] Exit chaincode: name:"basic"  (1ms)                         1.4
    unary call completed grpc.method=Endorse … grpc.code=OK grpc.call_duration=6.086182ms

Fields are key=value, except in the format json and in 1.4.0, which write JSON. In the formats json
and logfmt, the time is the field ts, and a duration is a number of seconds.

Source: Hyperledger Fabric v1.4.0 to v3.1.4: core/committer/txvalidator,
core/ledger/kvledger/kv_ledger.go, core/endorser/endorser.go, common/grpclogging/server.go and
common/flogging.
"""

from __future__ import annotations

import math
import re
from array import array
from collections import Counter, defaultdict
from enum import IntEnum
from itertools import count
from typing import Iterable

import numpy as np
import pandas as pd

from .._base.points import parse_quantity
from . import log_lines


class Kind(IntEnum):
    """What a message reports. The column `kind` holds these numbers."""

    VALIDATED = 0  # a block
    COMMITTED = 1  # a block
    CHAINCODE = 2
    CALL = 3  # of gRPC
    START = 4  # of the peer


METHODS = ("Endorse", "Submit", "Evaluate", "CommitStatus", "ProcessProposal")
# `subject` is a channel or a method, and `name` a chaincode or a code. `digest` tells a line from
# all but its copies.
COLUMNS = {
    "line": "int64",
    "peer": "int32",
    "time_s": "float64",
    "digest": "int64",
    "kind": "int8",
    "subject": "int32",
    "name": "int32",
    "number": "int64",
    "transactions": "int32",
    "duration_s": "float64",
}
# Characters that are searched for a block or a chaincode, whose lines have about 300.
LONGEST = 2**12
HEADER = 100  # characters from the timestamp within which a line has its sequence number
# The bits of a hash that a double holds. Among 4 million lines, two collide once in 1,000 logs.
DIGEST = 2**53 - 1


def _field(key: str, value: str) -> re.Pattern[str]:
    return re.compile(rf'{re.escape(key)}(?:=|" ?: ?)"?{value}')


BLOCK = re.compile(
    r"\[([^\[\]\s]+)\] (?:Validated block \[(\d{1,15})\]|"
    r"Committed block \[(\d{1,15})\] with (\d{1,9}) transaction\(s\)) in (\d{1,12})ms"
)
# At the level DEBUG, gossip/state reports each block again, without a duration.
NO_DURATION = re.compile(r'Committed block \[\d+\] with \d+ transaction\(s\)(?:"|\s*$)')
FINISHED = re.compile(r"finished chaincode: (\S+) duration: (\d{1,12})ms")
EXIT = re.compile(
    r"\[([^\[\]\s]*)\]\[\w*\] Exit chaincode: "
    r'(?:path:\S+ )?name:\\?"([\w+-]+)\\?"[^(]*\((\d{1,12})ms\)'
)
CHANNEL = _field("channel", r"([\w.-]*)")
METHOD = _field("grpc.method", r"(\w+)")
CODE = _field("grpc.code", r"(\w+)")
# Go writes 1h2m3.5s, 6.08ms, 850µs or 90ns. The letter µ rarely survives a change of encoding.
DURATION = _field(
    "grpc.call_duration",
    r"(?:(\d{1,6})h)?(?:(\d{1,2})m)?(\d{1,12}(?:\.\d+)?(?:[eE][-+]?\d\d?)?)"
    r'(?:(m|n|u|[^\0-\x7f]+|\\u00[bB]5|M-BM-5|\?+)?(s))?(?=[\s",}]|$)',
)
# The sequence number of a line, in the default formats.
SEQUENCE = re.compile(r" [0-9a-f]{3,} INFO | INFO [0-9a-f]{3,} ")
STRUCTURED = re.compile(
    r'(?:"ts" ?: ?|ts=(?<!\wts=))(\d{1,12}(?:\.\d+)?(?:[eE]\+?\d\d?)?)(?=[\s,}])'
)


class Messages:
    """Collects the messages of a log, in 80 bytes each."""

    def __init__(self) -> None:
        self.damaged = 0  # lines that begin such a message, but do not complete it
        self.first_damaged = 0  # the number of the first
        self.zones: set[str] = set()
        # Whether chaincode durations are rounded to the nearest millisecond, as in Fabric 1.4.
        self.is_rounded = False
        self._cells = array("d")
        # The last time of each source, and how often each line has occurred at that time.
        self._moments: dict[int, tuple[float, dict[int, int]]] = {}
        self._texts: dict[str, int] = defaultdict(count().__next__)
        self._sources: dict[tuple[str, str], int] = defaultdict(count().__next__)

    def read(self, lines: Iterable[str]) -> pd.DataFrame:
        """A row of COLUMNS for each message in some lines, in their order."""
        for number, line in log_lines.unwrapped(lines):
            if "unary call completed" in line:
                is_read = self._call(number, log_lines.without_colours(line))
            elif "finished chaincode: " in line or "Exit chaincode: " in line:
                is_read = self._chaincode(number, log_lines.without_colours(line[:LONGEST]))
            elif "Validated block [" in line or "Committed block [" in line:
                is_read = self._block(number, log_lines.without_colours(line[:LONGEST]))
            elif "Starting peer with ID=" in line:
                line = log_lines.without_colours(line)
                start = line.find("Starting peer")
                is_read = self._add(number, line, start, Kind.START, "", "", math.nan)
            else:
                continue
            if not is_read:
                self.damaged += 1
                self.first_damaged = self.first_damaged or number
        return self._table()

    def _block(self, number: int, line: str) -> bool:
        if not (match := BLOCK.search(line)):
            return bool(NO_DURATION.search(line))
        channel, validated, committed, transactions, duration = match.groups()
        return self._add(
            number,
            line,
            match.start(),
            Kind.VALIDATED if validated else Kind.COMMITTED,
            channel,
            "",
            int(duration) / 1000,
            int(validated or committed),
            int(transactions or 0),
        )

    def _chaincode(self, number: int, line: str) -> bool:
        if match := FINISHED.search(line):
            # The file may end within the name of the channel.
            if not line.endswith("\n") and "txID" not in line:
                return False
            field = CHANNEL.search(line, match.end()) or CHANNEL.search(line)
            channel = field[1] if field else ""
            name, milliseconds = match.groups()
        elif match := EXIT.search(line):
            self.is_rounded = True
            channel, name, milliseconds = match.groups()
        else:
            return False
        seconds = int(milliseconds) / 1000
        return self._add(number, line, match.start(), Kind.CHAINCODE, channel, name, seconds)

    def _call(self, number: int, line: str) -> bool:
        # Take the last message, because a line that was cut off may precede it.
        start = line.rfind("unary call completed")
        # A collector may have sorted the fields, so that they precede the message.
        begin = start if line.find("grpc.method", start) >= 0 else 0
        method = METHOD.search(line, begin)
        code = CODE.search(line, begin)
        duration = DURATION.search(line, begin)
        if method and code and method[1] not in METHODS:
            return True
        if not method or not code or not duration:
            return False
        hours, minutes, digits, prefix, unit = duration.groups()
        if not unit and (duration.end() == len(line) or not STRUCTURED.search(line)):
            return False  # the duration is cut off
        symbol = f"{prefix or ''}s" if prefix in (None, "m", "n") else "us"  # a mangled µ
        seconds, _ = parse_quantity(digits + symbol) or (0.0, "s")
        if minutes:
            seconds += int(hours or 0) * 3600 + int(minutes) * 60
        return self._add(number, line, start, Kind.CALL, method[1], code[1], seconds)

    def _add(
        self,
        number: int,
        line: str,
        start: int,
        kind: Kind,
        subject: str,
        name: str,
        duration: float,
        block: int = 0,
        transactions: int = 0,
    ) -> bool:
        """Adds a row. @param start of the message in the line"""
        field = STRUCTURED.search(line) if '"ts"' in line or "ts=" in line else None
        if field:
            time = float(field[1])
            start = line.find("{") if field[0][0] == '"' else field.start()
        elif stamps := list(log_lines.STAMP.finditer(line, 0, start)):
            stamp = stamps[-1]  # earlier ones are not the peer's own
            time = log_lines.seconds_of(stamp)
            start = stamp.start()
            self.zones.add(stamp[3] or "")
        else:
            time = math.nan
        source = self._sources[log_lines.source_of(line[:start])]
        digest = hash((source, line[start:].rstrip()))  # the timestamp is part of this text
        if kind is Kind.CALL and not field and not SEQUENCE.search(line, start, start + HEADER):
            digest = hash((digest, self._repeats(source, time, digest)))
        self._cells.extend(
            (
                number,
                source,
                time,
                digest & DIGEST,
                kind,
                self._texts[subject],
                self._texts[name],
                block,
                transactions,
                duration,
            )
        )
        return True

    def _repeats(self, source: int, time: float, digest: int) -> int:
        """Return how often a line has occurred since the time last changed.

        Without a sequence number, two calls in the same millisecond may have equal lines.
        """
        if source not in self._moments or self._moments[source][0] != time:
            self._moments[source] = time, {}
        seen = self._moments[source][1]
        seen[digest] = seen.get(digest, 0) + 1
        return seen[digest]

    def _table(self) -> pd.DataFrame:
        """Return the rows that were added.

        Texts are categories, and numbers as narrow as possible: a log may have millions of rows.
        """
        cells = np.frombuffer(self._cells).reshape(-1, len(COLUMNS))
        self._cells = array("d")
        columns = {
            name: cells[:, place].astype(kind) for place, (name, kind) in enumerate(COLUMNS.items())
        }
        del cells
        hosts = Counter(name for _, name in self._sources)
        peers = [
            f"{host}/{name}" if host and hosts[name] > 1 else name for host, name in self._sources
        ]
        for name, texts in (
            ("peer", peers),
            ("subject", list(self._texts)),
            ("name", list(self._texts)),
        ):
            columns[name] = pd.Categorical(texts).take(columns[name])
        return pd.DataFrame(columns)
