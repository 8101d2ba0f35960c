# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs scenarios at packet level and at message level."""

from __future__ import annotations

import tempfile
from pathlib import Path
from typing import Any, Callable, Mapping, Sequence, TypeVar

from .._base.points import Point
from .._base.progress import for_stream
from .._runs import sweeps
from .._runs.scenario import Scenario

Figure = TypeVar("Figure")


def simulate(
    scenarios: Sequence[Mapping[str, Any]], read: Callable[[Path], Figure], jobs: int | None
) -> list[tuple[Figure, Figure]]:
    """Return what `read` finds in the folder of each run: at packet level, and at message level.

    @throws SweepError if a run failed, SweepInterrupted
    """
    points: list[Point] = []
    for scenario in scenarios:
        for fidelity in ("packet", "message"):
            core = Scenario.of({**scenario, "network.fidelity": fidelity}).core
            points.append(Point.of(len(points) + 1, {}, str(len(points)), core))
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        plan = sweeps.plan_points(points, 1, Path(folder))
        sweeps.make_runs(plan, sweeps.prepare(plan), jobs, progress=for_stream())
        figures = [read(Path(folder, str(number), "run1")) for number in range(len(points))]
    return list(zip(figures[::2], figures[1::2]))
