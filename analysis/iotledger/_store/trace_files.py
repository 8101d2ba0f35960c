# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The files that `trace` writes into a result's folder, which must not outlive that result.

Each holds a digest of its name and its content. So a file that the user has made, edited or renamed
is not taken for one of them.
"""

from __future__ import annotations

import contextlib
import hashlib
from pathlib import Path

FOLDER = "traces"  # in that of the result
DIGITS = 16
PREFIX = b"iot-ledger trace "
BLANK = PREFIX.decode() + "0" * DIGITS  # where the digest goes


def write(path: Path, text: str) -> None:
    """Writes a text, with the digest in its last BLANK."""
    path.write_bytes(_sealed(path.name, text.encode(errors="replace")))


def remove(result: Path) -> None:
    """Removes the trace files in a result's folder that are unchanged since they were written."""
    folder = result / FOLDER
    if folder.is_symlink():  # it may have the traces of other results
        return
    paths: list[Path] = []
    for ending in ("html", "svg", "json"):
        paths += folder.glob(f"*-[0-9]*.{ending}")
    for path in paths:
        with contextlib.suppress(OSError):
            content = path.read_bytes() if path.is_file() and not path.is_symlink() else b""
            if PREFIX in content and content == _sealed(path.name, content):
                path.unlink()
                folder.rmdir()  # after the last file


def _sealed(name: str, content: bytes) -> bytes:
    before, _, after = content.rpartition(PREFIX)
    digest = hashlib.sha256(name.encode(errors="replace") + before + after[DIGITS:]).hexdigest()
    return before + PREFIX + digest[:DIGITS].encode() + after[DIGITS:]
