# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The files that `trace` writes into a result's folder, which stay as long as their run does.

Each holds a digest of its name and its content. So a file that the user has made, edited or renamed
is not taken for one of them. After the digest it names its run.
"""

from __future__ import annotations

import contextlib
import hashlib
import re
from pathlib import Path
from typing import Collection

from .._base import files

FOLDER = "traces"  # in that of the result
DIGITS = 16
PREFIX = b"iot-ledger trace "
BLANK = PREFIX.decode() + "0" * DIGITS  # where the digest goes
OF_RUN = re.compile(rb" of run ([0-9a-f]+)")  # follows the digest


def write(path: Path, text: str, run: str) -> None:
    """Writes a text, with the digest in its last BLANK. @param run as `manifest.identify` has it"""
    before, _, after = text.rpartition(BLANK)
    content = f"{before}{BLANK} of run {run}{after}".encode(errors="replace")
    files.write_bytes(path, _sealed(path.name, content))


def remove(result: Path, kept_runs: Collection[str] = (), keep_unmarked: bool = False) -> None:
    """Removes the trace files in a result's folder that are unchanged since they were written.

    @param kept_runs whose traces stay, as `manifest.identify` names them
    @param keep_unmarked whether the traces stay that name no run
    """
    folder = result / FOLDER
    if folder.is_symlink():  # it may have the traces of other results
        return
    paths: list[Path] = []
    for ending in ("html", "svg", "json"):
        paths += folder.glob(f"*-[0-9]*.{ending}")
    for path in paths:
        with contextlib.suppress(OSError):
            content = path.read_bytes() if path.is_file() and not path.is_symlink() else b""
            if PREFIX not in content or content != _sealed(path.name, content):
                continue
            run = OF_RUN.match(content.rpartition(PREFIX)[2], DIGITS)
            is_kept = run[1].decode() in kept_runs if run else keep_unmarked
            if not is_kept:
                path.unlink()
                folder.rmdir()  # after the last file


def _sealed(name: str, content: bytes) -> bytes:
    before, _, after = content.rpartition(PREFIX)
    digest = hashlib.sha256(name.encode(errors="replace") + before + after[DIGITS:]).hexdigest()
    return before + PREFIX + digest[:DIGITS].encode() + after[DIGITS:]
