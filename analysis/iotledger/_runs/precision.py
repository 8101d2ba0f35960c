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
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Sequence

from .._base.heading import read_heading
from .._base.points import Point, expand
from .._base.progress import Progress
from .._results import merge
from .._store import capacity_table, deletions, folders, former_defaults
from .._store.inputs import STAGES
from .._store.stored import Pairs
from . import capacity_step, executors, losses, releases, stage_folders, sweeps
from .fork_server import SERVERS
from .sweeps import Measurer, Plan
from .workers import Task

if TYPE_CHECKING:
    from .._subjects.tables import Tables
    from .stages import Study

# `sweeps.make_plan` with its scenario and options. It takes a folder, and further options.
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
    measure: Measurer | None = None,
) -> Tables:
    """Does what `sweeps.execute` does, with the runs that the scenario's `precision` asks for.

    @param scenario a `_core.Scenario`
    @param plan what the planner makes of it as written
    @param progress returns a display for each stage
    """
    if not read_heading(plan.scenario_yaml).precision:
        return sweeps.execute(plan, jobs, executor, progress(), may_replace, answer, measure)
    planner = partial(planner, diagnostics=plan.tasks[0].warnings)
    if cores := plan.tasks[0].cores:
        jobs = jobs or max(executors.default_jobs() // cores, 1)
    with executors.opened(executor, jobs) as (executor, jobs), SERVERS.kept():
        with sweeps.locked(plan.out):
            changed = stage_folders.begin(plan, may_replace)
            run_stages = partial(
                make_runs, jobs=jobs, executor=executor, progress=progress, changed=changed
            )
            staged = (plan.out / STAGES).glob(f"*/{folders.POINTS}/run*") if plan.keep else ()
            earlier = folders.identify_runs(staged)
            study = _make_study(scenario, plan)
            measured: dict[tuple[int, int], Task] = {}

            def finish_stages(plans: Sequence[Plan]) -> None:
                run_stages(plans)
                if measure:
                    _measure(plans, study, measured, measure, jobs, executor)

            stages = _run_stages(study, plan, planner, finish_stages)
            points = [_at_stage(point, study) for point in plan.points]
            final = replace(planner(plan.out, points=points), scenario_yaml=plan.scenario_yaml)
            stage_folders.link_last_runs(stages, final)
            if earlier:  # only now is it known which runs the result has
                added = [
                    task
                    for task in final.tasks
                    if not folders.identify_runs([Path(task.folder)]) <= earlier
                ]
                releases.announce_mixture(plan.out, final.tasks, added)
            return sweeps.publish(final, answer)


def _measure(
    plans: Sequence[Plan],
    study: Study,
    measured: dict[tuple[int, int], Task],
    measure: Measurer,
    jobs: int | None,
    executor: Any,
) -> None:
    """Gives the runs of some stages their capacities, which do not depend on a run's length.

    @param measured the first run of each point and number, which has the trials; it is added to
    """
    tasks = [task for plan in plans for task in plan.tasks]
    first = [task for task in tasks if (task.point, task.run) not in measured]
    measured.update({(task.point, task.run): task for task in first})
    measure(first, jobs, executor)
    for task in first:
        if (Path(task.folder) / capacity_table.FILE).is_file():
            study.courses[task.point].pay_trials(capacity_step.estimate_seconds(Path(task.folder)))
    for task in set(tasks).difference(first):
        capacity_table.copy(Path(measured[task.point, task.run].folder), Path(task.folder))


def _make_study(scenario: Any, plan: Plan) -> Study:
    """Return the first stages of a plan's points, with the defaults that the plan has kept."""
    from .stages import Study

    kept = former_defaults.apply(plan.out, scenario)[0] if plan.keep else scenario
    scenarios = {
        point.number: kept.at_point({**point.values, "results.format": "csv"})
        for point in (plan.points if kept is scenario else expand(kept))
    }
    return Study(scenarios, plan.repetitions, read_heading(plan.scenario_yaml).budget)


def _run_stages(
    study: Study, plan: Plan, planner: Planner, run_stages: Callable[[Sequence[Plan]], None]
) -> list[Plan]:
    """Takes a study to its end. @return the plan of each point's last stage"""
    from .stages import Entrant, Need, find_need, find_open_contests

    heading = read_heading(plan.scenario_yaml)
    points = {point.number: point for point in plan.points}
    has_contest = bool(heading.choice) and len(points) > 1
    stages: dict[int, Plan] = {}
    entrants: dict[int, Entrant] = {}
    needs: dict[int, Need] = {}
    advanced = list(points)
    while advanced:
        for number in advanced:
            stages[number] = plan_stage(planner, plan.out, points[number], study)
        run_stages([stages[number] for number in advanced])
        for number in advanced:
            if study.is_spent(number) and not has_contest:
                needs[number] = Need.NOTHING  # nothing depends on what its runs show
                continue
            stage = stages[number]
            tables = merge_runs(stage, stage.out / merge.UNFINISHED)
            needs[number] = find_need(tables, heading)
            if has_contest:
                entrants[number] = Entrant.from_tables(tables, heading)
            shutil.rmtree(stage.out / merge.UNFINISHED)
        advanced = study.advance(needs)
        if not advanced:
            contenders = sorted(find_open_contests(entrants, plan.points, heading))
            advanced = study.advance({number: entrants[number].need for number in contenders})
    return list(stages.values())


def plan_stage(planner: Planner, out: Path, point: Point, study: Study) -> Plan:
    """Return the plan of a point's present stage. @param out the folder of the result"""
    folder = stage_folders.locate(out, point, study.stretch)
    return planner(folder, points=[_at_stage(point, study)])


def _at_stage(point: Point, study: Study) -> Point:
    course = study.courses[point.number]
    staged = Point.of(point.number, point.values, point.folder, course.scenario)
    return replace(staged, runs=course.runs, stretch=study.stretch, steady_loads=study.steady_loads)


def make_runs(
    plans: Sequence[Plan],
    jobs: int | None,
    executor: Any = None,
    progress: Callable[[], Progress | None] = lambda: None,
    changed: Pairs | None = None,
) -> None:
    """Makes the missing runs of some plans side by side, and keeps any of later stages.

    @param changed as `sweeps.lay_out` has it
    """
    with contextlib.ExitStack() as locks:
        for plan in plans:
            locks.enter_context(sweeps.locked(plan.out))
        lost = [loss for plan in plans for loss in losses.find(plan, False, changed)]
        deletions.announce(plans[0].out.parent, lost)
        waiting = [task for plan in plans for task in sweeps.lay_out(plan, changed, replace=False)]
        costs = {task: cost for plan in plans for task, cost in plan.costs.items()}
        sweeps.make_runs(replace(plans[0], costs=costs), waiting, jobs, executor, progress())


def merge_runs(plan: Plan, folder: Path) -> Tables:
    """Return the tables of a finished plan, which are written to a folder without a report."""
    from .._subjects.tables import Tables

    folder.mkdir(exist_ok=True)
    merge.merge_tables(folder, merge.runs_of(plan.out, plan.points, plan.repetitions))
    return Tables(folder, plan.points)
