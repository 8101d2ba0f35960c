# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How far a search goes if it is given neither a number of schedules nor a time."""

from __future__ import annotations

import contextlib
import statistics
from typing import Sequence

from .findings import Findings
from .requests import Trial
from .runner import Runner

SCHEDULES = 200  # that are always tried
FURTHER_SECONDS = 60.0  # of work after them, if nothing has failed
SAMPLES = 10  # of the first schedules, whose work is counted
SAMPLED_SECONDS = 1.0  # of work, after which fewer samples have to do: counting is slow
REPORTS = 10  # of the progress after the first schedules


class DefaultLimit:
    """The first schedules, and then a minute's work, up to the first failure or error."""

    def __init__(self, runner: Runner, findings: Findings):
        self.schedules = SCHEDULES  # at which the search ends, as far as is known
        self._runner = runner
        self._findings = findings

    def update(self) -> None:
        """Take note of the schedule that was last added to the findings."""
        findings = self._findings
        if found := [*findings.list_failures(), *findings.list_errors()]:
            # After a restart without shortcuts, a known failure may still lie ahead.
            self.schedules = max(SCHEDULES, *(finding.schedule for finding in found))
        elif len(findings.tried) == SCHEDULES:
            self.schedules += _count_further_schedules(self._runner, findings.tried)

    def describe_progress(self) -> str:
        """Return the name of the present step. It changes seldom, as a log has a line for each."""
        further = len(self._findings.tried) - SCHEDULES
        if further < 0 or self.schedules == SCHEDULES:
            return "trying schedules"
        interval = max((self.schedules - SCHEDULES) // REPORTS, 1)
        passed = SCHEDULES + further - further % interval
        return f"no failure in {passed:,} schedules; trying up to {self.schedules:,}"


def _count_further_schedules(runner: Runner, tried: Sequence[Trial]) -> int:
    """Return how many schedules like those tried fill the further time, to two digits."""
    finished = [trial for trial in tried if trial.outcome.digest]
    stride = max(len(finished) // SAMPLES, 1)
    costs = []
    with contextlib.closing(runner.estimate_seconds(finished[::-stride])) as estimates:
        for seconds in estimates:
            costs.append(seconds)
            if sum(costs) >= SAMPLED_SECONDS:
                break
    if not costs:
        return 0
    count = int(FURTHER_SECONDS / statistics.fmean(costs))
    return round(count, 2 - len(str(count)))
