# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a whole command costs, measured from outside."""

from __future__ import annotations

import os
import subprocess
import time
from pathlib import Path
from typing import Mapping, Sequence

from .bench_goals import BenchError

BLOCK = 512  # [B] in which stat(2) counts a file's space


def time_command(
    command: Sequence[str | Path], variables: Mapping[str, str] | None = None, exit_code: int = 0
) -> dict[str, float]:
    """Runs a command, with Python's bytecode cache enabled.

    @param variables added to the environment
    @param exit_code with which the command should end
    @return `cpu_s`, with that of all processes that it has waited for; `rss_bytes`, the peak memory
        of the largest of them; and `wall_s`
    @throws BenchError if it ends with another exit code
    """
    environment = {**os.environ, **(variables or {})}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    began = time.monotonic()
    with subprocess.Popen(
        command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True
    ) as process:
        errors = process.stderr.read() if process.stderr else ""
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    wall = time.monotonic() - began
    if process.returncode != exit_code:
        reason = errors.strip().rpartition("\n")[2]
        raise BenchError(f"{' '.join(map(str, command[:3]))} failed: {reason}")
    return {
        "cpu_s": usage.ru_utime + usage.ru_stime,
        "rss_bytes": usage.ru_maxrss * 1024,
        "wall_s": wall,
    }


def disk_space(folder: Path) -> int:
    """Return the space of a folder's files [B]. As for `du`, a file with two names counts once."""
    files = (path.lstat() for path in folder.rglob("*") if path.is_file())
    return BLOCK * sum({file.st_ino: file.st_blocks for file in files}.values())
