# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Says when --keep puts the runs of several releases into one result."""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from typing import Collection, Iterable

from .._base.caller import warn_caller
from .._base.places import VERSION
from .._base.text import listed, noun
from .._store import manifest
from .workers import Task


def announce_mixture(out: Path, tasks: Iterable[Task], added: Collection[Task]) -> None:
    """Issue a warning if some of a result's runs are new, and others are of another release."""
    if not added:
        return
    counts = Counter(_read_release(task) for task in set(tasks).difference(added))
    counts.pop(VERSION, None)
    if counts:
        kept = listed([_describe(count, release) for release, count in sorted(counts.items())])
        line = (
            f"{out}: --keep adds {_describe(len(added), VERSION)} to {kept}; "
            "CHANGELOG.md lists the results that changed between releases"
        )
        warn_caller([line], UserWarning)


def _read_release(task: Task) -> str:
    return str(manifest.load(Path(task.folder)).get("versions", {}).get("iot-ledger", ""))


def _describe(count: int, release: str) -> str:
    origin = f"release {release}" if release else "an unknown release"
    return f"{count} {noun(count, 'runs')} of {origin}"
