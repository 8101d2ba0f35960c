# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Moves runs between a result and its folder `stages`, which has those of each point and length."""

from __future__ import annotations

import shutil
import warnings
from pathlib import Path
from typing import Sequence

from .._base import interrupts
from .._base.points import Point
from .._store import capacity_table, folders, manifest
from .._store.inputs import STAGES
from .._store.stored import Pairs
from . import sweeps
from .sweeps import Plan


def locate(out: Path, point: Point, stretch: int) -> Path:
    """Return the folder of the sweep that has a point's runs of one length."""
    return out / STAGES / f"{point.folder}-x{stretch}"


def begin(plan: Plan, may_replace: bool) -> Pairs:
    """Makes a plan's locked folder that of its study. A finished result stays until that has ended.

    @return as `sweeps.check_folder` does
    @throws OtherResults if the folder has runs of another scenario, and these may not be replaced
    """
    changed: Pairs = sweeps.claim(plan, may_replace, is_study=True)
    for point in plan.points:
        adopt_runs(plan, point, locate(plan.out, point, 1))
    if not folders.has_results_of(plan.out, plan.inputs):
        sweeps.begin(plan, may_replace)  # its scenario.yaml then tells whose stages it has
    return changed


def adopt_runs(plan: Plan, point: Point, stage: Path) -> None:
    """Gives a point's first stage the runs that the folder has of its scenario as written."""
    runs = sorted((plan.out / point.folder).glob("run*[0-9]"))
    difference = folders.compare_runs(runs, plan.resolved[point.number], plan.inputs)
    if difference is None or difference.said:
        return
    for source in runs:
        target = stage / point.folder / source.name
        if not target.exists():
            _link_run(source, target)


def link_last_runs(stages: Sequence[Plan], final: Plan) -> None:
    """Gives the folder of a result the runs of each point's last stage, and no others."""
    sources = {(task.point, task.run): task.folder for stage in stages for task in stage.tasks}
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # the stages have said the same
        missing = sweeps.begin(final, replace=True)
    for task in missing:
        shutil.rmtree(task.folder, ignore_errors=True)
        _link_run(Path(sources[task.point, task.run]), Path(task.folder))
    for task in set(final.tasks).difference(missing):
        capacity_table.copy(Path(sources[task.point, task.run]), Path(task.folder))


def _link_run(source: Path, target: Path) -> None:
    with interrupts.held_back():  # a part of a run would be simulated again
        shutil.copytree(source, target, copy_function=_link_or_copy)


def _link_or_copy(source: str, target: str) -> None:
    if not manifest.link(Path(source), Path(target)):
        shutil.copy2(source, target)
