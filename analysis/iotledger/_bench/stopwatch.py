# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a whole command costs, measured from outside."""

from __future__ import annotations

import os
import resource
import subprocess
import time
from pathlib import Path
from typing import Mapping, Sequence

from .bench_goals import BenchError

BLOCK = 512  # [B] in which stat(2) counts a file's space


def time_command(
    command: Sequence[str | Path], variables: Mapping[str, str] | None = None
) -> dict[str, float]:
    """Runs a command, with Python's bytecode cache enabled.

    @param variables added to the environment
    @return `cpu_s`, with that of all processes that it has waited for, and `wall_s`
    @throws BenchError if it fails
    """
    environment = {**os.environ, **(variables or {})}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    began = time.monotonic()
    ended = subprocess.run(command, env=environment, capture_output=True, text=True)
    wall = time.monotonic() - began
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if ended.returncode:
        lines = ended.stderr.strip().splitlines()
        reason = lines[-1] if lines else ""
        raise BenchError(f"{' '.join(map(str, command[:3]))} failed: {reason}")
    return {
        "cpu_s": after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime,
        "wall_s": wall,
    }


def disk_space(folder: Path) -> int:
    """Return the space of a folder's files [B]. As for `du`, a file with two names counts once."""
    files = (path.lstat() for path in folder.rglob("*") if path.is_file())
    return BLOCK * sum({file.st_ino: file.st_blocks for file in files}.values())
