# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes a host profile from the timings of `openssl speed`.

A cost that they lack is scaled from one of the same family. Without any, it is unknown, and a base
profile supplies its figures.
"""

from __future__ import annotations

import datetime
import math
import re
import shlex
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any, Iterable, Iterator

import yaml

from .._base.places import PROFILES
from .host_costs import FIELD_BYTES, NOT_MEASURED, RECORD_BYTES, Family, HostCosts, Operation
from .speed_output import Rank, SpeedOutput, list_rows

# For an operation that was not measured: the most similar ones of its family, best first.
RELATIVES: dict[str, list[str]] = {
    "rsa-keygen": ["rsa-oaep-decrypt"],  # both are modular exponentiations
    "rsa-oaep-encrypt": ["rsa-oaep-encrypt"],
    "aes-*-gcm-*": ["aes-*-gcm-*"],
    "aes-*": ["aes-*-cbc-*"],
    "sha-*": ["sha-256", "hmac-*"],
    "hmac-*": ["sha-256"],
    "ed25519-*": ["ed25519-sign", "x25519-*", "ecdsa-p256-verify", "ec*"],
    "ecdsa-p256-keygen": ["ecdsa-p256-sign", "ec*"],
    "ec-p256-add": ["ec-p256-multiply", "ecdsa-p256-verify", "ec*", "x25519-*"],
    "ecdh-p256-derive": ["ec-p256-multiply", "ecdsa-p256-verify", "ec*", "x25519-*"],
    "x25519-*": ["x25519-*", "ecdsa-p256-verify", "ec*"],
    "ec*": ["ecdsa-p256-verify", "ec*", "x25519-*"],
    "x509-*": ["ecdsa-p256-verify", "ec*", "x25519-*"],
    "ml-*": ["ml-*"],
    "*": [],
}
LAST_RELATIVES = ["rsa-oaep-decrypt", "ecdsa-p256-verify", "*-derive", "*"]
SERIAL_MODE = "aes-*-cbc-encrypt"  # each block waits for the one before it
LARGE_BYTES = 1_000_000  # so many that a time in whole nanoseconds gives the cost per byte
RANDOM_SEARCHES = re.compile(r"rsa-keygen|ml-dsa-\d+-sign")  # the others take constant time


class SpeedProfile:
    """The profile of the machine that printed an output."""

    def __init__(self, output: SpeedOutput, base: HostCosts):
        """@param base supplies the costs that are unknown"""
        self._output = output
        self._base = base
        self._server = HostCosts(PROFILES / "x86-server.yaml")
        self._board = HostCosts(PROFILES / "raspberry-pi-4.yaml")
        numbers = re.findall(r"\d+", output.library) if "OpenSSL" in output.library else []
        self._version = tuple(map(int, numbers))

    def to_yaml(self, name: str, file: str) -> str:
        """Return the profile's text. @param file the name of the output's file"""
        operations: dict[str, Any] = {}
        for operation in self._server.rows:
            row = self._row(operation)
            if row and operation.bits:
                operations.setdefault(operation.name, {})[operation.bits] = row
            elif row:
                operations[operation.name] = row
        profile = {
            "format": 1,
            "name": name,
            "description": f"the machine of {file}",
            "library": self._output.library or "OpenSSL",
            "date": datetime.date.today(),
            "quantiles": self._server.quantiles,
            "operations": operations,
            "measured": {"setup": f"the machine of {file}, with openssl speed"},
        }
        text: str = yaml.safe_dump(
            profile, sort_keys=False, default_flow_style=None, width=120, allow_unicode=True
        )
        return text

    def command_for_rest(self, file: Path) -> str:
        """Return a shell command that appends what else this OpenSSL can measure, if anything."""
        timings = self._output.timings
        missing = [
            to_arguments(operation, self._version)
            for operation in self._server.rows
            if operation not in timings or timings[operation].rank is Rank.WITHOUT_EVP
        ]
        words = [f'"{word}"' if " " in word else word for word in dict.fromkeys(missing) if word]
        if not words:
            return ""
        seconds = " -seconds 2" if self._version >= (1, 1, 1) else ""
        # With -x, the shell prints each command. Nothing else in the output shows -decrypt.
        loop = f"for a in {' '.join(words)}; do openssl speed{seconds} $a; done"
        return f"sh -xc '{loop}' >> {shlex.quote(str(file))} 2>&1"

    def describe_ignored(self, file: Path) -> Iterator[str]:
        """Yield a sentence about the ignored results of each table that leaves costs unknown."""
        unknown = {
            operation.family
            for operation in self._server.rows
            if not _find_relative(operation, self._list_usable(operation))
        }
        tables = {True: {Family.PUBLIC_KEY}, False: {Family.CIPHER, Family.HASH}}
        for is_public_key, families in tables.items():
            rows = [row for row in self._output.ignored if row.is_public_key == is_public_key]
            if rows and families & unknown:
                yield (
                    f"{file}:{rows[0].line}: the results for {list_rows(rows)} are ignored; "
                    "costs are scaled only from measured operations that a profile has"
                )

    def _list_usable(self, operation: Operation) -> list[Operation]:
        """Return the measured operations, without those whose ratio to this one is unknown.

        The server's AES instructions work on several blocks at once, except in SERIAL_MODE. The
        time of that mode does not show whether another processor gains as much.
        """
        measured = list(self._output.timings)
        if operation.family is not Family.CIPHER or fnmatchcase(operation.name, SERIAL_MODE):
            return measured
        return [
            other
            for other in measured
            if not fnmatchcase(other.name, SERIAL_MODE)
            or self._scale(operation, other)[1] != self._server.path.stem
        ]

    def _row(self, operation: Operation) -> dict[str, Any]:
        """Return an operation's row, which is empty if not even the base profile has its cost."""
        timing = self._output.timings.get(operation)
        has_bytes = "perByte" in self._server.rows[operation]
        if timing:
            seconds = timing.seconds
            origin: dict[str, Any] = {"source": f"openssl speed, line {timing.line}"}
            if has_bytes and len(seconds) == 1:
                seconds, _ = self._scale(operation, operation)
                origin["estimated"] = "intercept"
        elif relative := _find_relative(operation, self._list_usable(operation)):
            seconds, reference = self._scale(operation, relative)
            source = f"scaled from {relative} by the ratio in {reference}"
            origin = {"source": source, "estimated": True}
        else:
            return self._take_from_base(operation, has_bytes)
        costs = _fit_line(seconds) if has_bytes else {"cost": seconds[0]}
        written = {key: _format_time(time) for key, time in costs.items()}
        return {**written, "factors": self._factors(operation), **origin}

    def _take_from_base(self, operation: Operation, has_bytes: bool) -> dict[str, Any]:
        """Return a row with the distribution of the base profile, if that has the operation."""
        times = self._base.costs(operation, [0.5, *self._server.quantiles], LARGE_BYTES)
        if not times:
            return {}
        median, *quantiles = times
        costs = {"cost": median}
        if has_bytes:
            (intercept,) = self._base.costs(operation, [0.5], 0)
            costs = {"intercept": intercept, "perByte": (median - intercept) / LARGE_BYTES}
        row: dict[str, Any] = {key: _format_time(time) for key, time in costs.items()}
        row["factors"] = [round(time / median, 4) if median else 1 for time in quantiles]
        base = self._base.path.stem
        row.update(source=f"{NOT_MEASURED}; taken from {base}", estimated=True)
        # No output has sockets, so they are an estimate in each of these profiles.
        if operation.family is not Family.SOCKET:
            row["base"] = base
        if operation.family is Family.PUBLIC_KEY:
            row["library"] = self._base.libraries[operation]
        return row

    def _scale(self, operation: Operation, relative: Operation) -> tuple[dict[int, float], str]:
        """Return times [s] by block size, and the name of the profile whose ratio gave them."""
        block, time = max(self._output.timings[relative].seconds.items())
        if operation.name == "rsa-keygen":
            # It follows this profile's private operation, even if that is scaled too.
            private = Operation("rsa-oaep-decrypt", relative.bits or operation.bits)
            block, time = 0, self._scale(private, relative)[0][0]
            relative = private
            # Its ratio depends on the library: the server's is of OpenSSL 3.0, the board's of 3.2.
            references = [self._server if self._version[:2] == (3, 0) else self._board]
        else:
            references = [self._server, self._board]
        ratios = {profile: time / profile.mean(relative, block) for profile in references}
        nearest = min(ratios, key=lambda profile: abs(math.log(ratios[profile])))
        times = {
            size: ratios[nearest] * nearest.mean(operation, size) for size in (0, RECORD_BYTES)
        }
        return times, nearest.path.stem

    def _factors(self, operation: Operation) -> list[float]:
        """Return factors with a mean of 1, because `openssl speed` reports means."""
        levels = self._server.quantiles
        if not RANDOM_SEARCHES.fullmatch(operation.name):
            return [1] * len(levels)
        mean = self._server.mean(operation)
        return [round(cost / mean, 4) for cost in self._server.costs(operation, levels)]


def to_arguments(operation: Operation, version: tuple[int, ...] = ()) -> str:
    """Return the arguments of `openssl speed` for an operation; empty if this version has none."""
    algorithm, _, step = operation.name.rpartition("-")
    if algorithm.startswith("rsa"):
        return f"rsa{operation.bits}" if step != "keygen" or version >= (3, 2) else ""
    if algorithm.startswith("aes"):
        return f"-decrypt -evp {algorithm}" if step == "decrypt" else f"-evp {algorithm}"
    if algorithm.startswith("ml"):
        return algorithm.upper() if version >= (3, 5) else ""
    if algorithm == "ed25519":
        return algorithm if step != "keygen" and (not version or version >= (1, 1, 1)) else ""
    if algorithm == "hmac-sha":
        return "-hmac sha256" if not version or version >= (3,) else ""
    if step == "keygen" and version >= (3, 2):
        return "X25519" if algorithm == "x25519" else "ECP-256"
    return {
        "sha-1": "-evp sha1",
        "sha-256": "-evp sha256",
        "sha-512": "-evp sha512",
        "ecdsa-p256-sign": "ecdsap256",
        "ecdsa-p256-verify": "ecdsap256",
        "ec-p256-multiply": "ecdhp256",
        "x25519-derive": "ecdhx25519",
    }.get(operation.name, "")


def _find_relative(operation: Operation, measured: Iterable[Operation]) -> Operation | None:
    # Like public-key operations, the kernel's TCP uses a processor's general instructions.
    family = Family.PUBLIC_KEY if operation.family is Family.SOCKET else operation.family
    relatives = [other for other in measured if other.family is family]
    kind = next(pattern for pattern in RELATIVES if fnmatchcase(operation.name, pattern))
    patterns = RELATIVES[kind] + LAST_RELATIVES
    # RSA's private operation consists of two exponentiations of half its size.
    bits = 2 * operation.bits if operation.name == "modexp" else operation.bits or 2048

    def distance(other: Operation) -> tuple[int, int, int]:
        preference = [fnmatchcase(other.name, pattern) for pattern in patterns].index(True)
        differing_words = set(other.name.split("-")) ^ set(operation.name.split("-"))
        return preference, len(differing_words), abs(other.bits - bits)

    return min(relatives, key=distance) if relatives else None


def _fit_line(seconds: dict[int, float]) -> dict[str, float]:
    """Return the line through the times of the largest block and of that next to FIELD_BYTES."""
    *others, large = sorted(seconds)
    small = min(others, key=lambda block: abs(block - FIELD_BYTES))
    slope = (seconds[large] - seconds[small]) / (large - small)
    slope = min(max(slope, 0), seconds[large] / large)  # neither term may be negative
    return {"intercept": max(seconds[large] - slope * large, 0), "perByte": slope}


def _format_time(seconds: float) -> str:
    for unit, length in (("s", 1.0), ("ms", 1e-3), ("us", 1e-6)):
        if seconds >= length:
            return f"{seconds / length:.5g}{unit}"
    return f"{round(seconds * 1e9, 4):.5g}ns"
