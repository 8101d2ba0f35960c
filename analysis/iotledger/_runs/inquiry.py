# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which further runs a doubtful point gets: those of `precision`, until its doubt is settled.

It depends only on results and on counted work, so every machine makes the same runs.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any, Mapping, Sequence

from .._base.heading import Heading
from .._evaluation import conditions
from .._judging import judgment as judging
from .._judging.experiments import find_troubled
from .._judging.findings import Findings
from .._judging.judgment import Judgment
from .._subjects.tables import Tables
from .advising import MOST_KEYS, find_budget
from .counted_work import START_SECONDS, estimate_run
from .stages import Need, Study, find_need

NO_LIMIT = 1e12  # [s] as the budget of a study: `Budget` pays for the stages of all points


class Inquiry:
    """The stages of one point."""

    def __init__(self, scenario: Any, judgment: Judgment, runs: int, seconds: float):
        """@param scenario the point's `_core.Scenario`

        @param judgment, runs of the runs as written, with which the first stage begins
        @param seconds the CPU time of one of these, by its counted work
        """
        self.study = Study({1: scenario}, runs, NO_LIMIT)
        self.findings: Findings = {}
        self.is_open = True
        """Whether the present stage is still to be run."""
        self._judgment = judgment
        self._seconds = {1: seconds}  # of a run, by its stretch
        self._finished = {1: runs}  # the number of runs, by their stretch

    @property
    def cost(self) -> float:
        """The CPU time of the runs that the present stage still lacks [s]."""
        runs, stretch = self.study.stage(1)
        known = max(self._seconds)
        seconds = START_SECONDS + (self._seconds[known] - START_SECONDS) * stretch / known
        return (runs - self._finished.get(stretch, 0)) * seconds

    def read(self, tables: Tables, heading: Heading, run: Path) -> None:
        """Take the runs of the present stage, and go on to the next one if that can help.

        @param run the folder of one of them
        """
        runs, stretch = self.study.stage(1)
        self._seconds[stretch] = estimate_run(run, self.study.courses[1].scenario)
        self._finished[stretch] = runs
        clauses = conditions.parse_requirement(heading.requirement)
        (pooled,) = judging.judge(tables, clauses).values()
        self.findings = judging.to_findings(pooled, runs, stretch)
        need = find_need(tables, heading)
        if not self.judgment.doubt and need is not Need.CONFIRMATION:
            self.is_open = False
        elif need is Need.LENGTH and not self.study.steady_loads:
            self.is_open = False
        else:
            self.is_open = bool(self.study.advance({1: need}))
        if self.is_open and need is Need.CONFIRMATION:  # the budget may not allow the longer runs
            self.findings = {
                name: replace(finding, passed=None, overload="")
                for name, finding in self.findings.items()
            }

    @property
    def judgment(self) -> Judgment:
        """That of the runs as written, with what the further runs have shown so far."""
        return judging.with_findings(self._judgment, self.findings)


class Budget:
    """The CPU time that is left for the inquiries of a result."""

    def __init__(self, judgments: Mapping[int, Judgment], costs: Mapping[int, float], spent: float):
        """Begins with the advice's budget, without what the advice itself will need.

        @param costs the CPU time of a run at each point [s] @param spent that of all runs so far
        """
        self._left = find_budget(spent)
        if troubled := find_troubled(judgments):
            self._left -= MOST_KEYS * costs[troubled]

    def pay_round(self, inquiries: Mapping[int, Inquiry]) -> Sequence[int]:
        """Pay for the next stage of as many open inquiries as it can. @return their points"""
        paid = []
        for point, inquiry in inquiries.items():
            if inquiry.is_open and inquiry.cost <= max(self._left, 0.0):
                self._left -= inquiry.cost
                paid.append(point)
        return paid
