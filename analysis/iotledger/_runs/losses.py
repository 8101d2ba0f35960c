# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the finished runs that a plan will delete or repeat. Nothing here changes a folder."""

from __future__ import annotations

import contextlib
from pathlib import Path
from typing import Iterable, Iterator

from .._store import cpp_results, deletions, folders, manifest
from .._store.deletions import Loss, Reason
from .._store.inputs import STAGES
from .._store.stored import Pairs
from .plan import Plan, is_done
from .workers import Task

KEEP = "; --keep (in Python keep=True) keeps such runs"


def find(
    plan: Plan,
    replace: bool,
    changed: Pairs | None = None,
    difference: str = "",
    is_study: bool = False,
) -> Iterator[Loss]:
    """Yield the losses among the runs of a folder whose points have the plan's numbers.

    @param replace, changed as `sweeps.lay_out` has them
    @param difference what `folders.describe_difference` says of the folder
    @param is_study whether `precision` takes the runs of the plan's points into its stages
    """
    for run, loss in _find_runs(plan, replace, changed, difference, is_study):
        yield loss
        yield from deletions.find_trials([run])


def _find_runs(
    plan: Plan, replace: bool, changed: Pairs | None, difference: str, is_study: bool
) -> Iterator[tuple[Path, Loss]]:
    """Yield the folder of each run that goes, with the reason."""
    points = {point.folder: point for point in plan.points}
    tasks = {Path(task.folder): task for task in plan.tasks}
    staged = folders.identify_runs((plan.out / STAGES).glob(f"*/{folders.POINTS}/run*"))
    for run in deletions.list_runs(plan.out):
        if staged and folders.identify_runs([run]) <= staged:
            continue  # it is a link to a run of a stage, and shares its fate
        point, task = points.get(run.parent.name), tasks.get(run)
        if not point:
            yield run, Loss(Reason.OTHER_SCENARIO, difference)
        elif task and not is_study:
            if not is_done(task, contents=False) and (loss := _explain(plan, task, changed)):
                yield run, loss
        elif replace or is_study:
            found = folders.compare_runs([run], plan.resolved[point.number], plan.inputs)
            if found and found.said:
                yield run, Loss(Reason.OTHER_SCENARIO, folders.describe_first(found.said))
            elif not is_study and int(run.name.removeprefix("run")) > (
                point.runs or plan.repetitions
            ):
                yield run, Loss(Reason.SURPLUS)


def find_merged(plan: Plan, difference: str) -> list[Loss]:
    """Return the losses among the runs that have no folder of their own with a manifest."""
    count = deletions.count_others(plan.out)
    if difference:
        return [Loss(Reason.OTHER_SCENARIO, difference)] * count
    if count and cpp_results.facts_of(plan.out):
        return [Loss(Reason.OTHER_BUILD)] * count
    return [Loss(Reason.DAMAGED)] * count


def find_staged(stages: Iterable[Path], difference: str) -> list[Loss]:
    """Return the losses that removing some stages of `precision` brings."""
    runs = [run for stage in stages for run in deletions.list_runs(stage)]
    return [Loss(Reason.OTHER_SCENARIO, difference)] * len(runs) + deletions.find_trials(runs)


def _explain(plan: Plan, task: Task, changed: Pairs | None) -> Loss | None:
    """Return why the run in a task's folder is not that task's; None if it is kept all the same."""
    run, is_cut = Path(task.folder), task.cores > 0
    if plan.keep and plan.has_run(task, changed, is_cut):
        return None
    found = folders.compare_runs([run], plan.resolved[task.point], plan.inputs)
    if found is None:
        return Loss(Reason.DAMAGED)
    if found.said:
        return Loss(Reason.OTHER_SCENARIO, folders.describe_first(found.said))
    if plan.has_run(task, found.defaults, is_cut):
        since = f"; defaults have changed since ({folders.describe(found.defaults)})"
        way = KEEP if plan.keep is False else ""
        return Loss(Reason.OTHER_BUILD, (since if found.defaults else "") + way)
    if plan.has_run(task, found.defaults, not is_cut):
        return Loss(Reason.WITHOUT_CORES if is_cut else Reason.WITH_CORES)
    facts = manifest.load(run)
    if not task.traces.are_among(facts.get("traces", {})):
        return Loss(Reason.LACKS_TRACES)
    with contextlib.suppress(manifest.ResultError):
        manifest.check(run, facts, task.traces)
        return Loss(Reason.CHANGED_INPUT)
    return Loss(Reason.DAMAGED)
