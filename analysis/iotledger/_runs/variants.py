# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs variants of a scenario side by side: for advice, `find` and `sensitivity`.

Each variant is a sweep of one point in a folder of its own, so that a run that is there is kept.
"""

from __future__ import annotations

import contextlib
import os
from dataclasses import replace
from pathlib import Path
from typing import Any, Collection, Mapping, Sequence

from .. import _core
from .._base.progress import Progress
from .._store import deletions
from .._store.folders import OtherResults
from . import losses, sweeps
from .scenario import Scenario
from .sweeps import Plan, SweepError


def vary(scenario: Scenario, settings: Mapping[str, str], source: str) -> Scenario:
    """Return a copy of a scenario with some keys set.

    @param settings YAML by key, as --set takes them
    @param source what an error names as the origin of the settings
    @throws ScenarioError if they do not fit
    """
    variant = scenario.copy()
    variant.core.set_all([_core.Override(key, text, source) for key, text in settings.items()])
    return variant


def make_plan(scenario: Scenario, out: Path, runs: Collection[int], **options: Any) -> Plan:
    """Return the plan of a variant. Its sweep is ignored.

    @param runs their numbers; equal numbers give all variants the same random numbers
    @param options as `sweeps.make_plan` has them
    """
    scenario = scenario.copy().set("sweep", {"repetitions": max(runs)})
    plan = sweeps.make_plan(scenario.core, out, objects=scenario.objects, **options)
    costs = {task: cost for task, cost in plan.costs.items() if task.run in runs}
    return replace(plan, costs=costs)


def make_runs(
    plans: Sequence[Plan], jobs: int | None, progress: Progress | None, executor: Any = None
) -> None:
    """Make the runs that the plans' folders do not have yet.

    Runs of another scenario are replaced. Further repetitions of the same one stay.

    @throws SweepError after all other runs have ended; SweepInterrupted
    """
    with contextlib.ExitStack() as locks:
        for plan in plans:
            locks.enter_context(sweeps.locked(plan.out))
        # The report of a finished plan stays, even if it is of further repetitions.
        unfinished = [(plan, _is_other(plan)) for plan in plans if not sweeps.is_finished(plan)]
        lost = [loss for plan, is_other in unfinished for loss in losses.find(plan, is_other)]
        deletions.announce(Path(os.path.commonpath([plan.out for plan in plans])), lost)
        waiting = [task for plan, is_other in unfinished for task in sweeps.begin(plan, is_other)]
        costs = {task: cost for plan in plans for task, cost in plan.costs.items()}
        sweeps.make_runs(Plan(plans[0].out, [], 1, costs), waiting, jobs, executor, progress)


def _is_other(plan: Plan) -> bool:
    """Return whether a plan's folder has the results of another scenario."""
    try:
        sweeps.check_folder(plan, replace=False)
    except OtherResults:
        return True
    return False


def suggest_retry(error: SweepError) -> str:
    """Return the end of a warning about further runs in which the machine has failed."""
    return f"a further run failed ({error.machine_error}); repeat the command to try it again"


def find_errors(error: SweepError) -> dict[Path, str]:
    """Return the first error of each variant that had one, by the folder of its plan."""
    failures = reversed(error.failures)
    return {Path(failure.task.folder).parents[1]: failure.error for failure in failures}
