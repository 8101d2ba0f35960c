# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`Plan`: the runs of a sweep, and which of them its folder already has."""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Mapping, Sequence

from .._base.points import Point
from .._store import folders, manifest
from .._store.inputs import Inputs
from .._store.stored import Pairs
from .workers import Parcel, Task

if TYPE_CHECKING:
    from .partition_estimate import Estimate


@dataclass(frozen=True)
class Plan:
    """The runs of some points, and where they go."""

    out: Path
    points: list[Point]  # with their scenarios as they are stored
    repetitions: int
    # The CPU time that each run is expected to take [s], in the order in which they go.
    costs: dict[Task, float]
    scenario_yaml: str = ""  # of a sweep, as it is stored
    keep: bool | None = None  # whether runs of another build stay; none if nobody can ask for that
    inputs: Inputs = field(default_factory=Inputs)
    # The scenario of each point, with absolute paths.
    resolved: Mapping[int, str] = field(default_factory=dict)
    estimates: Sequence[Estimate] = ()  # of each point, if its runs are cut into partitions

    @property
    def tasks(self) -> list[Task]:
        """The runs, in the order in which they go."""
        return list(self.costs)

    @property
    def warnings(self) -> list[str]:
        """The warnings that are known before the runs."""
        return [str(warning) for warning in self.tasks[0].warnings]

    @property
    def scenarios(self) -> dict[str, str]:
        """The scenario of each point with absolute paths, by the name of its folder."""
        return {point.folder: self.resolved[point.number] for point in self.points}

    def has_run(self, task: Task, changed: Pairs | None, is_cut: bool) -> bool:
        """Return whether any build has finished a task's run.

        @param changed defaults that may be others than today, there and here
        @param is_cut whether it did so with --cores
        """
        parcel = task.parcel or Parcel(())
        return folders.has_run(
            Path(task.folder),
            self.resolved[task.point],
            self.inputs,
            task.run,
            task.traces,
            changed or {},
            (parcel.digest, *parcel.former_digests),
            parcel.folders,
            is_cut,
        )


def is_done(task: Task, contents: bool = True) -> bool:
    """Return whether this build has finished a task's run. @param contents as `manifest.check`"""
    modules = task.parcel.folders if task.parcel else ()
    return manifest.is_finished(task.folder, task.digest, task.traces, contents, modules)
