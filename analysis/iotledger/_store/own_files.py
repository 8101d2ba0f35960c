# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Marks the files that the user's own runs write into a result, to tell them from received ones.

The mark is an extended attribute. It has the file's path, inode and time of change, which nobody
knows in advance, so it is void once the file is edited, copied, moved or unpacked. Where the system
has no extended attributes, no file is marked.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import sys
from pathlib import Path

ATTRIBUTE = "user.iot-ledger.own"


def mark(*paths: Path) -> None:
    """Mark files as written by this user."""
    if sys.platform == "linux":
        for path in paths:
            with contextlib.suppress(OSError):
                os.setxattr(path, ATTRIBUTE, _identify(path), follow_symlinks=False)


def is_marked(path: Path) -> bool:
    """Return whether this user has written a file, at this place and as it is now."""
    if sys.platform == "linux":
        with contextlib.suppress(OSError):
            is_owned = path.lstat().st_uid == os.getuid()
            mark_found = os.getxattr(path, ATTRIBUTE, follow_symlinks=False)
            return is_owned and mark_found == _identify(path)
    return False


def _identify(path: Path) -> bytes:
    status = path.lstat()
    facts = (os.path.realpath(path), status.st_ino, status.st_mtime_ns, status.st_size)
    return hashlib.sha256(repr(facts).encode()).digest()
