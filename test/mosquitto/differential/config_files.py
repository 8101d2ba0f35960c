# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes a case's mosquitto.conf, with its password file and its ACL file."""

from __future__ import annotations

import base64
import hashlib
from pathlib import Path
from typing import Iterable

from .case import EDGE, PASSWORD, Case

LOOPBACK = "127.0.0.1"
ITERATIONS = 101  # mosquitto_passwd's default
SALT = b"twelve bytes"


def write_simulated(case: Case, folder: Path) -> None:
    """Write the files that the scenario reads."""
    lines = ["listener 1883", *case.options]
    for line in case.bridges:
        lines.append(line)
        if line.startswith("connection "):
            lines.append(f"address {LOOPBACK}:1884")
    _write_files(case, folder, lines)


def write_real(case: Case, broker: str, folder: Path, port: int, proxy_port: int) -> None:
    """Write the files of a real broker, which runs in `folder`."""
    # Started by root, mosquitto would change to a user who cannot read the folder.
    lines = ["user root", "log_type all", f"listener {port} {LOOPBACK}"]
    if case.is_configured(broker):
        lines += case.options
    else:
        lines.append("allow_anonymous true")
    if broker == EDGE:
        for connection in _split_connections(case):
            lines += [*connection, f"address {LOOPBACK}:{proxy_port}"]
            if not any(line.startswith("remote_clientid ") for line in connection):
                # This is mosquitto's default on a host that has the simulated node's name.
                lines.append(f"remote_clientid {EDGE}.{connection[0].split()[1]}")
    _write_files(case, folder, lines)


def _split_connections(case: Case) -> list[list[str]]:
    connections: list[list[str]] = []
    for line in case.bridges:
        if line.startswith("connection "):
            connections.append([])
        connections[-1].append(line)
    return connections


def _write_files(case: Case, folder: Path, lines: list[str]) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    _write_lines(folder / "mosquitto.conf", lines)
    for name in case.values("password_file"):
        _write_lines(folder / name, [f"{user}:{_hash_password()}" for user in case.users])
    for name in case.values("acl_file"):
        _write_lines(folder / name, case.acl)


def _write_lines(path: Path, lines: Iterable[str]) -> None:
    path.write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")


def _hash_password() -> str:
    digest = hashlib.pbkdf2_hmac("sha512", PASSWORD.encode(), SALT, ITERATIONS)
    return f"$7${ITERATIONS}${base64.b64encode(SALT).decode()}${base64.b64encode(digest).decode()}"
