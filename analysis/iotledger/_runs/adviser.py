# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Decides whether a sweep gets advice, and stores it with the result.

This module loads no large library, because a command imports it before the first run begins.
"""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Callable, Mapping

from .._base.progress import Progress
from .._judging import advice as advice_file
from .._store import folders
from . import executors, sweeps

if TYPE_CHECKING:
    from .. import _core
    from .._subjects.tables import Tables

NO_ADVICE = "IOT_LEDGER_NO_ADVICE"  # the environment variable that stands for --no-advice


def apply_default(is_wanted: bool | None) -> bool | None:
    """Return whether advice is wanted. The environment may decide if the caller has not."""
    return False if is_wanted is None and os.environ.get(NO_ADVICE) else is_wanted


@dataclass
class Adviser:
    """A sweep calls it with its merged tables, before it writes the answer and the report."""

    scenario: _core.Scenario
    plan: sweeps.Plan
    is_wanted: bool | None  # None: only for a point that fails or is overloaded, within the budget
    jobs: int | None
    executor: Any
    progress: Callable[[], Progress | None] | None = None
    announce: Callable[[str], None] | None = None  # gets the keys before their runs begin
    objects: Mapping[str, Any] | None = None  # of a script
    # The Ctrl-C that ended the further runs. The result is then completed without advice.
    interruption: KeyboardInterrupt | None = field(default=None, init=False)
    # Whether Ctrl-C or a failure of the machine has left further runs to a repeated command.
    is_incomplete: bool = field(default=False, init=False)

    def __call__(self, tables: Tables, *_: object) -> None:
        is_stored = bool(advice_file.load(tables.folder))  # it goes when a run changes
        if is_stored and not self.is_wanted:
            return
        if not is_stored:
            (tables.folder / advice_file.FILE).unlink(missing_ok=True)
        try:
            advice = self._advise(tables)
        except KeyboardInterrupt as interruption:
            self.interruption, self.is_incomplete = interruption, True
            return
        if advice:
            advice_file.store(advice, tables.folder)
        elif not is_stored and not self.is_incomplete:
            folders.remove_experiments(tables.folder)

    def _advise(self, tables: Tables) -> advice_file.Advice | None:
        if self.is_wanted is False:
            return None
        if self.plan.keep and not sweeps.is_finished(self.plan):
            return None  # runs of another build cannot be compared with new ones
        from .advising import Experimenter, advise_sweep
        from .scenario import Scenario

        task = self.plan.tasks[0]
        jobs, executor = self.jobs, self.executor
        if task.cores:  # the variants are cut into partitions too, on this machine
            jobs, executor = jobs or max(executors.default_jobs() // task.cores, 1), None
        options = {"run_point": task.run_point, "cores": task.cores}
        experimenter = Experimenter(
            tables.folder, jobs, executor, self.progress, self.announce, options
        )
        scenario = Scenario(self.scenario, self.objects)
        advice = advise_sweep(scenario, tables, experimenter, is_forced=bool(self.is_wanted))
        self.is_incomplete = experimenter.is_incomplete
        return advice
