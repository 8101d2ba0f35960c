# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The warnings that are known only after the runs, for the command and for Python."""

from __future__ import annotations

import fnmatch
from pathlib import Path
from typing import TYPE_CHECKING, Collection, Sequence

from .._store import manifest

if TYPE_CHECKING:
    from .._subjects.tables import Tables


def of_result(out: Path, issued: Collection[str], captured: Sequence[str]) -> list[str]:
    """Return the new warnings of a result. @param captured the nodes asked for with pcap"""
    lines = [line for line in manifest.load(out)["warnings"] if line not in issued]
    recorded = {path.stem for path in out.glob("**/pcap/*.pcap")} if captured else ()
    return lines + [
        f"--pcap-nodes: no node with packets is called {nodes}, so nothing is recorded for that "
        "name"
        for nodes in captured
        if not fnmatch.filter(recorded, nodes)
    ]


def of_broken_points(tables: Tables) -> list[str]:
    """Return a line for each point at which nothing worked."""
    from .._subjects import failures

    broken = failures.find(tables)
    lines = []
    for point in tables.points:
        if point.number in broken:
            where = f" at {point.folder}" if point.values else ""
            lines.append(f"no operation succeeded{where}: {broken[point.number]}")
    return lines
