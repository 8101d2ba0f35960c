# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Removes what container runtimes, log collectors and terminals add to a program's lines.

    peer0.org1  | LINE                                     docker compose logs
    peer0.org1|LINE                                        logspout
    [        org1peer] LINE                                Microfab
    [pod/peer0-7d9/peer] 2026-12-26T17:51:39.38Z LINE      kubectl logs --prefix --timestamps
    2026-12-26T17:51:39.38Z stderr F LINE                  CRI; P instead of F marks a partial line
    Dec 26 17:51:39 host peer0[812]: LINE                  journalctl, syslog
    {"log":"LINE\\n","stream":"stderr","time":"…"}          Docker's json-file; a partial line has
                                                           no \\n
"""

from __future__ import annotations

import functools
import json
import math
import re
from datetime import datetime, timezone
from typing import Any, Iterable, Iterator

MOST_PARTS = 2**20  # characters of a line that is joined from parts
LONGEST_PREFIX = 500  # characters that are searched for a name; that of a pod has at most 253
# The escape character may have been spelled out, replaced or removed.
COLOUR = re.compile(
    r"(?:\x1b|\\u001[bB]|\\x1[bB]|\\033|\\e|\^\[|#033|[\u2190\u241b\ufffd])\[[\d;]*[mK]"
    r"|\[\d\d?(?:;\d{1,3})*m|\ufeff"
)
ESCAPED = re.compile(r"\x1b\[[\d;]*[mK]")  # the usual case, which is found ten times as fast
CRI = re.compile(r"(\d{4}-\S+ (std(?:out|err))) ([PF]) ")
ENVELOPE = re.compile(r'"(?:log|MESSAGE|message)" ?:')
STAMP = re.compile(
    r"(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d):(\d\d(?:\.\d+)?)"
    r"(?: ?(UTC|[A-Z]{1,4}T|MSK|WIB|Z|[+-]\d\d(?::?\d\d)?)\b)?"
)
# Hours east of UTC, for the abbreviations that mean one thing. CST, IST and BST each name several
# zones.
ZONES = {
    "": 0,
    "Z": 0,
    "UTC": 0,
    "GMT": 0,
    "WET": 0,
    "WEST": 1,
    "CET": 1,
    "CEST": 2,
    "EET": 2,
    "EEST": 3,
    "MSK": 3,
    "WIB": 7,
    "HKT": 8,
    "JST": 9,
    "KST": 9,
    "AEST": 10,
    "AEDT": 11,
    "EST": -5,
    "EDT": -4,
    "MST": -7,
    "MDT": -6,
    "PST": -8,
    "PDT": -7,
}
SOURCES = tuple(
    re.compile(pattern)
    for pattern in (
        # Microfab, which runs all nodes in one container. Fabric's modules have brackets too.
        r"\[(?: +|(?=[\w.-]*peer))(?P<name>[\w.-]+)\] +$",
        r"\[pod/(?P<name>[^/\s]+)/[^\]\s]+\] ",  # kubectl
        r"(?<!\S)(?P<name>[^\s|]+) *\|",  # docker compose, docker service, logspout
        r"^<\d+>1 \S+ (?P<host>\S+) (?P<name>\S+) ",  # syslog, RFC 5424
        # journalctl, traditional syslog
        r":\d\d\S* (?:[A-Z]{3,5} )?(?P<host>[\w.-]+) (?P<name>[\w./@-]+)(?:\[\d+\])?: ",
        r"^(?P<name>[\w./-]+\.(?:log|txt)):",  # grep in several files
    )
)


def unwrapped(lines: Iterable[str]) -> Iterator[tuple[int, str]]:
    """Each line with its number, taken out of its JSON envelope and joined from its parts.

    The container and the time of an envelope become a prefix, as docker compose writes it.
    """
    parts: dict[str, str] = {}  # the unfinished line of each stream
    for number, line in enumerate(lines, 1):
        if line[0] == "{" and ENVELOPE.search(line) and (envelope := _envelope(line)):
            stream, prefix, text, is_whole = envelope
        elif (parts or " P " in line) and (match := CRI.match(line)):
            stream = match[2]
            prefix = f"{match[1]} F "
            is_whole = match[3] == "F"
            text = line[match.end() :] if is_whole else line[match.end() :].rstrip("\n")
        else:
            yield number, line
            continue
        text = parts.pop(stream, "") + text
        if is_whole:
            for inner_line in text.rstrip("\r\n").split("\n"):
                yield number, f"{prefix}{inner_line}\n"
        else:
            parts[stream] = text[:MOST_PARTS]


def _envelope(line: str) -> tuple[str, str, str, bool] | None:
    """The stream, the prefix and the text of a line of JSON, and whether the text ends a line."""
    try:
        fields = json.loads(line)
        text = next(fields[key] for key in ("log", "MESSAGE", "message") if key in fields)
        if isinstance(text, list):  # journalctl -o json writes a message with colour codes as bytes
            text = bytes(text).decode(errors="replace")
    except (ValueError, TypeError, StopIteration, RecursionError):
        return None
    if not isinstance(text, str):
        return None
    name = (
        fields.get("CONTAINER_NAME")
        or _inner(fields, "kubernetes", "pod_name")
        or _inner(fields, "attrs", "tag")
    )
    prefix = f"{name} | " if name else ""
    if "time" in fields:
        prefix += f"{fields['time']} "
    is_docker = fields.keys() - {"attrs"} == {"log", "stream", "time"}
    return f"{name} {fields.get('stream')}", prefix, text, text.endswith("\n") or not is_docker


def _inner(fields: dict[str, Any], outer: str, key: str) -> Any:
    return fields[outer].get(key) if isinstance(fields.get(outer), dict) else None


def without_colours(line: str) -> str:
    """A line without ANSI colour codes."""
    if "\x1b" in line:
        return ESCAPED.sub("", line).lstrip("\ufeff")
    if "0m" in line or "9m" in line:  # the codes that end a colour
        return COLOUR.sub("", line)
    return line.lstrip("\ufeff")


def source_of(prefix: str) -> tuple[str, str]:
    """The host and the container that the start of a line names. Either may be empty."""
    if not prefix:
        return "", ""
    for pattern in SOURCES:
        if match := pattern.search(prefix, 0, LONGEST_PREFIX):
            return match.groupdict().get("host", ""), match["name"]
    return "", ""


def seconds_of(stamp: re.Match[str]) -> float:
    """Return the Unix time of a match of STAMP, or NaN if there is no such date.

    An unknown time zone is read as UTC.
    """
    return _start_of_minute(stamp[1], stamp[3] or "") + float(stamp[2])


def is_known(zone: str) -> bool:
    """Whether the offset of a time zone is known."""
    return zone in ZONES or zone[0] in "+-"


@functools.lru_cache(maxsize=1024)
def _start_of_minute(minute: str, zone: str) -> float:
    try:
        start = datetime.fromisoformat(minute.replace("/", "-"))
        seconds = start.replace(tzinfo=timezone.utc).timestamp()
    except ValueError:
        return math.nan
    if zone.startswith(("+", "-")):
        offset = int(zone[1:3]) * 3600 + int(zone[3:].lstrip(":") or 0) * 60
        return seconds - offset if zone[0] == "+" else seconds + offset
    return seconds - ZONES.get(zone, 0) * 3600
