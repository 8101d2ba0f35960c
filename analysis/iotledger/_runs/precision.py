# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs a sweep in stages, until each point is decided or precise (the key `precision`).

The runs of each point and length are a sweep of their own, in the result's folder `stages`. So a
repeated command finds them, and makes the same decisions. The runs of each point's last stage are
then linked into the result, which is an ordinary one.
"""

from __future__ import annotations

import contextlib
import shutil
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Sequence

from .._base.heading import read_heading
from .._base.points import Point
from .._base.progress import Progress
from .._results import merge
from .._store import manifest
from . import executors, sweeps
from .fork_server import SERVERS
from .sweeps import Plan

if TYPE_CHECKING:
    from .._subjects.tables import Tables
    from .stages import Course

# `sweeps.make_plan` with its scenario and options. It takes a folder, and optionally `points`.
Planner = Callable[..., Plan]


def execute(
    scenario: Any,
    plan: Plan,
    planner: Planner,
    jobs: int | None = None,
    executor: Any = None,
    progress: Callable[[], Progress | None] = lambda: None,
    may_replace: bool = False,
    answer: Callable[..., None] | None = None,
) -> Tables:
    """Does what `sweeps.execute` does, with the runs that the scenario's `precision` asks for.

    @param scenario a `_core.Scenario`
    @param plan what the planner makes of it as written
    @param progress returns a display for each stage
    """
    if not read_heading(plan.scenario_yaml).precision:
        return sweeps.execute(plan, jobs, executor, progress(), may_replace, answer)
    if cores := plan.tasks[0].cores:
        jobs = jobs or max(executors.default_jobs() // cores, 1)
    with executors.opened(executor, jobs) as (executor, jobs), SERVERS.kept():
        with sweeps.locked(plan.out):
            sweeps.check_folder(plan, may_replace)
            _adopt_plain_runs(plan)
            points, stages = _run_stages(scenario, plan, planner, jobs, executor, progress)
            final = planner(plan.out, points=points)
            finished = {(task.point, task.run): task for stage in stages for task in stage.tasks}
            for task in sweeps.begin(final, replace=True):
                shutil.rmtree(task.folder, ignore_errors=True)
                source = finished[task.point, task.run].folder
                shutil.copytree(source, task.folder, copy_function=_link_or_copy)
            return sweeps.publish(final, answer)


def _run_stages(
    scenario: Any,
    plan: Plan,
    planner: Planner,
    jobs: int,
    executor: Any,
    progress: Callable[[], Progress | None],
) -> tuple[list[Point], list[Plan]]:
    """Return each point as its last stage has it, and the plans of those stages."""
    from .._results import ranking
    from .stages import Course, Entrant, find_need, find_open_contests

    heading = read_heading(plan.scenario_yaml)
    courses = {}
    for point in plan.points:
        of_point = scenario.at_point({**point.values, "results.format": "csv"})
        courses[point.number] = Course(of_point, plan.repetitions, heading.budget)
    stages: dict[int, Plan] = {}
    rivals = ranking.find_rivals(ranking.axes_of(plan.points))
    entrants = {}
    unanswered = plan.points
    while unanswered:
        for point in unanswered:
            stages[point.number] = plan_stage(planner, plan.out, point, courses[point.number])
        make_runs([stages[point.number] for point in unanswered], jobs, executor, progress())
        continuing = []
        for point in unanswered:
            if courses[point.number].is_spent and not rivals:
                continue  # nothing depends on what its runs show
            stage = stages[point.number]
            tables = merge_runs(stage, stage.out / merge.UNFINISHED)
            need = find_need(tables, heading)
            if rivals:
                entrants[point.number] = Entrant.of(tables, heading)
            shutil.rmtree(stage.out / merge.UNFINISHED)
            if courses[point.number].advance(need):
                continuing.append(point)
        if not continuing:
            contenders = set(find_open_contests(entrants, rivals, heading.precision))
            for point in plan.points:
                number = point.number
                if number in contenders and courses[number].advance(entrants[number].need):
                    continuing.append(point)
        unanswered = continuing
    points = [_at_stage(point, courses[point.number]) for point in plan.points]
    return points, list(stages.values())


def plan_stage(planner: Planner, out: Path, point: Point, course: Course) -> Plan:
    """Return the plan of a point's present stage. @param out the folder of the result"""
    return planner(
        _stage_folder(out, point, course.stage.stretch), points=[_at_stage(point, course)]
    )


def _stage_folder(out: Path, point: Point, stretch: int) -> Path:
    return out / merge.STAGES / f"{point.folder}-x{stretch}"


def _adopt_plain_runs(plan: Plan) -> None:
    """Gives the first stages the runs that the folder already has of the scenario as written."""
    for point in plan.points:
        if merge.has_text(plan.out / point.folder / "scenario.yaml", point.yaml):
            for source in (plan.out / point.folder).glob("run*[0-9]"):
                target = _stage_folder(plan.out, point, 1) / point.folder / source.name
                if not target.exists():
                    shutil.copytree(source, target, copy_function=_link_or_copy)


def _at_stage(point: Point, course: Course) -> Point:
    staged = Point.of(point.number, point.values, point.folder, course.scenario)
    return replace(staged, runs=course.stage.runs, stretch=course.stage.stretch)


def make_runs(
    plans: Sequence[Plan], jobs: int | None, executor: Any = None, progress: Progress | None = None
) -> None:
    """Makes the missing runs of some plans side by side, and keeps any of later stages."""
    with contextlib.ExitStack() as locks:
        waiting = []
        for plan in plans:
            locks.enter_context(sweeps.locked(plan.out))
            waiting += sweeps.prepare(plan, replace=False)
        costs = {task: cost for plan in plans for task, cost in plan.costs.items()}
        sweeps.make_runs(replace(plans[0], costs=costs), waiting, jobs, executor, progress)


def merge_runs(plan: Plan, folder: Path) -> Tables:
    """Return the tables of a finished plan, which are written to a folder without a report."""
    from .._subjects.tables import Tables

    folder.mkdir(exist_ok=True)
    merge.merge_tables(folder, merge.runs_of(plan.out, plan.points, plan.repetitions))
    return Tables(folder, plan.points)


def _link_or_copy(source: str, target: str) -> None:
    if not manifest.link(Path(source), Path(target)):
        shutil.copy2(source, target)
