# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The busiest resource and the longest stage of a point, both from the same round."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Collection, Sequence

from .._base.definitions import STAGE
from .._base.text import percent
from .._evaluation import evaluator
from .._evaluation.answer_figures import Figure, Reader
from .._evaluation.conditions import Term
from .._judging.judgment import Judgment
from .._subjects import flows, load, steady
from .._subjects.load import Use
from .._subjects.tables import Tables


@dataclass(frozen=True)
class Facts:
    """What the runs of one point have recorded about their limits."""

    point: int
    use: Use | None  # of the busiest resource
    stages: Figure | None  # of the slowest flow that has several
    round_name: str = ""  # to which both belong, if the workload has several rounds

    @property
    def utilization(self) -> float:
        """That of the busiest resource."""
        return self.use.busy if self.use else 0.0

    @property
    def stage_share(self) -> float:
        """The share of the longest stage in the latency."""
        if not self.stages:
            return 0.0
        return self.stages.values[self.point] / sum(self.stages.parts[self.point].values())

    def describe(self) -> str:
        """Return the longest stage and the busiest resource."""
        if not self.stages:
            return self.describe_use()
        flow = "" if self.stages.label == STAGE else f" of {self.stages.subject}"
        name = next(iter(self.stages.parts[self.point]))
        stage = f"{100 * self.stage_share:.0f} % of the latency{flow} is in the stage '{name}'"
        return f"{stage}, and {_describe(self.use)}" if self.use else stage

    def describe_use(self) -> str:
        """Return only the busiest resource."""
        if not self.use:
            return ""
        return _describe(self.use) + (self.round_name and f" during {self.round_name}")


def find_facts(tables: Tables, point: int, judgment: Judgment | None = None) -> Facts:
    """Return the facts of a point.

    Rounds run one after another, so the facts are of a single one: the busiest of those that fail
    the judgment or are overloaded, or else the busiest of all.
    """
    figures = Reader(tables).read(Term(STAGE, "", "", STAGE))
    staged = [
        figure for figure in figures if sum(map(bool, figure.parts.get(point, {}).values())) > 1
    ]
    by_round = _find_uses_by_round(tables, point)
    if len(by_round) < 2:
        slowest = max(staged, key=lambda figure: sum(figure.parts[point].values()), default=None)
        return Facts(point, find_use(tables, point), slowest)
    names = _find_troubled(by_round, judgment) or list(by_round)
    name = max(names, key=lambda candidate: by_round[candidate].busy)
    stages = next((figure for figure in staged if figure.subject == name), None)
    return Facts(point, by_round[name], stages, name)


def find_use(tables: Tables, point: int) -> Use | None:
    """Return the busiest resource of a point, in whichever round."""
    return _choose(load.of_points(tables).get(point, []))


def _choose(uses: Sequence[Use]) -> Use | None:
    """Return the first busy resource. A rate limit can be used up without delaying anything."""
    return next((use for use in uses if use.busy and (use.kind != "throttle" or use.wait)), None)


def _describe(use: Use) -> str:
    return f"the busiest resource is {use.name} ({percent(use.busy)} utilization)"


def _find_uses_by_round(tables: Tables, point: int) -> dict[str, Use]:
    """Return the busiest resource during each round, if the workload has several."""
    main = evaluator.of(tables).flows.main
    rounds = [flow for flow in main if flows.round_of(tables, flow, point)]
    if len(rounds) < 2 or not find_use(tables, point):
        return {}
    rows = tables.load[tables.load["point"] == point]
    spans = steady.spans(tables)
    spans = spans[spans["point"] == point]
    by_round = {}
    for flow in rounds:
        of_round = spans[spans["flow"] == f"{flow.activity.name} {flow.group}"]
        if len(of_round) and (use := _choose(load.uses(rows, of_round)[point])):
            by_round[flow.spoken] = use
    return by_round


def _find_troubled(rounds: Collection[str], judgment: Judgment | None) -> list[str]:
    """Return the rounds that fail a clause or are overloaded."""
    if not judgment:
        return []
    names = [
        *(check.flow or check.clause.subject for check in judgment.checks if check.fails),
        *(judgment.overload.flows if judgment.overload else ()),
    ]
    troubled = set(map(str.lower, names))
    return [name for name in rounds if name.lower() in troubled]
