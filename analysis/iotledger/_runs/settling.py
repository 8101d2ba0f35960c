# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Repeats the points whose verdicts are in doubt, and stores what that shows with the result.

The further runs are kept in the result's folder `doubt`, so that a repeated command finds them.
They are no part of its tables. This module loads no large library until there is a doubt, because a
command imports it before the first run begins.
"""

from __future__ import annotations

import tempfile
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable

from .._base.caller import warn_caller
from .._base.heading import Heading, read_heading
from .._base.points import Point
from .._base.progress import Progress
from .._judging import findings as findings_file
from .._store import folders, manifest
from . import counted_work, executors, precision, stage_folders, sweeps
from .sweeps import Plan, SweepError

if TYPE_CHECKING:
    from .._judging.judgment import Judgment
    from .._subjects.tables import Tables
    from .inquiry import Inquiry
    from .scenario import Scenario


@dataclass
class Settler:
    """A sweep calls it with its merged tables, before it writes the answer."""

    scenario: Scenario
    plan: Plan | None  # None: the result is a single run of `il.run`
    is_wanted: bool | None  # as `Adviser` has it
    jobs: int | None = None
    executor: Any = None
    progress: Callable[[], Progress | None] | None = None
    announce: Callable[[int], None] | None = None  # gets the number of points before their runs
    # The Ctrl-C that ended the further runs. The result is then completed without their findings.
    interruption: KeyboardInterrupt | None = field(default=None, init=False)
    # Whether Ctrl-C or a failed run has left the further runs to a repeated command.
    is_incomplete: bool = field(default=False, init=False)

    def __call__(self, tables: Tables, *_: object) -> None:
        if findings_file.load(tables.folder):  # it goes when a run or the condition changes
            return
        (tables.folder / findings_file.FILE).unlink(missing_ok=True)
        if self.is_wanted is False or not self._can_repeat(tables):
            folders.remove_further_runs(tables.folder)
            return
        try:
            found = self._settle(tables, read_heading(self.scenario.to_yaml()))
        except KeyboardInterrupt as interruption:
            self.interruption, self.is_incomplete = interruption, True
        except SweepError as error:
            self.is_incomplete = True
            line = f"the doubt is not settled, as a further run failed: {error.failures[0].error}"
            warn_caller([line], UserWarning)
        else:
            if found:
                findings_file.store(found, tables.folder)

    def _can_repeat(self, tables: Tables) -> bool:
        if tables.is_staged or not read_heading(self.scenario.to_yaml()).requirement:
            return False
        if self.plan and self.plan.keep and not sweeps.is_finished(self.plan):
            return False  # new runs say nothing about those of another build
        from .advising import has_real_programs

        return not has_real_programs(self.scenario)

    def _settle(self, tables: Tables, heading: Heading) -> dict[int, findings_file.Findings]:
        from .._evaluation import conditions
        from .._judging.judgment import judge
        from .inquiry import Budget

        judgments = judge(tables, conditions.parse_requirement(heading.requirement))
        points = {
            point.number: point
            for point in tables.points
            if (doubt := judgments[point.number].doubt) and not doubt.is_capacity
        }
        out = tables.folder / folders.FURTHER_RUNS
        if self.plan:  # a single run has removed all that its folder had
            wanted = {point.folder: self.plan.resolved[number] for number, point in points.items()}
            others = folders.find_other_stages(out, wanted, self.plan.inputs, replace=True)
            folders.remove_further_runs(tables.folder, others)
        if not points:
            return {}
        costs = counted_work.estimate_points(tables, self.scenario.core)
        inquiries = {
            number: self._open(tables, point, judgments[number], costs[number])
            for number, point in points.items()
        }
        spent = sum(cost * len(tables.runs[number]) for number, cost in costs.items())
        budget = Budget(judgments, costs, spent)
        while paid := budget.pay_round(inquiries):
            stages = {number: self._plan(out, points[number], inquiries[number]) for number in paid}
            for number, stage in stages.items():
                if self.plan and not inquiries[number].findings:
                    stage_folders.adopt_runs(self.plan, points[number], stage.out)
            self._run(list(stages.values()))
            for number, stage in stages.items():
                with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
                    merged = precision.merge_runs(stage, Path(folder))
                    inquiries[number].read(merged, heading, Path(stage.tasks[0].folder))
        return {point: made.findings for point, made in inquiries.items() if made.findings}

    def _open(self, tables: Tables, point: Point, judgment: Judgment, cost: float) -> Inquiry:
        from .inquiry import Inquiry

        scenario = self.scenario.core.at_point({**point.values, "results.format": "csv"})
        return Inquiry(scenario, judgment, len(tables.runs[point.number]) if self.plan else 0, cost)

    def _plan(self, out: Path, point: Point, inquiry: Inquiry) -> Plan:
        """Return the plan of an inquiry's present stage."""
        options: dict[str, Any] = {"objects": self.scenario.objects}
        if self.plan:
            task = self.plan.tasks[0]
            options.update(run_point=task.run_point, cores=task.cores, diagnostics=task.warnings)
        planner = partial(sweeps.make_plan, self.scenario.core, **options)
        return precision.plan_stage(planner, out, replace(point, number=1), inquiry.study)

    def _run(self, stages: list[Plan]) -> None:
        if self.announce and not all(map(sweeps.is_finished, stages)):
            self.announce(len(stages))
            self.announce = None
        jobs, executor = self.jobs, self.executor
        if cores := stages[0].tasks[0].cores:  # these runs are cut too, on this machine
            jobs, executor = jobs or max(executors.default_jobs() // cores, 1), None
        precision.make_runs(stages, jobs, executor, self.progress or (lambda: None))


def settle_run(scenario: Scenario, folder: Path) -> None:
    """Settle the doubt about the result of a single run. @param scenario without a sweep"""
    from .._subjects.tables import Tables

    settler = Settler(scenario, None, is_wanted=True)
    settler(Tables(folder))
    if settler.interruption:
        raise settler.interruption
    if (folder / findings_file.FILE).is_file():
        facts = manifest.load(folder)
        manifest.write(folder, facts, [*facts["files"], findings_file.FILE], facts["files"])
