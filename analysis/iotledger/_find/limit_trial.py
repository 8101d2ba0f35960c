# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs the trials of a search, announces them, and judges what they show."""

from __future__ import annotations

import math
import warnings
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Callable, Sequence

from .._base.points import file_name
from .._base.progress import Progress
from .._evaluation.conditions import Clause
from .._evaluation.stability import SATURATED
from .._judging.advice import Advice
from .._judging.gate import Check
from .._judging.judgment import Judgment, Verdict, judge
from .._judging.outcome import Outcome
from .._runs import advising, precision, sweeps
from .._runs import variants as variant_runs
from .._store import manifest
from .._subjects import idle
from .._subjects.tables import Tables
from . import limit_cost, limit_length
from .limit_key import Key
from .limit_scenario import Variant

WORST = {
    "latency": math.inf,
    "loss": 1.0,
    "success": 0.0,
    "throughput": 0.0,
}  # of a flow without operations


@dataclass(frozen=True)
class Trial:
    """A run, and how it meets the condition."""

    variant: Variant
    plan: sweeps.Plan
    outcome: Outcome
    judgment: Judgment
    measured: list[float]  # for each clause
    broken: list[Clause]
    overload: str  # why it would not last, if it would not
    caveats: Sequence[str] = ()  # why a longer run may give the other verdict on a clause
    is_sure: bool = False  # whether the long run gives the same verdict

    @property
    def value(self) -> float:
        """Of the key."""
        return self.variant.value

    @property
    def holds(self) -> bool:
        """Whether it meets the condition, and would last."""
        return not self.broken and not self.overload

    @property
    def is_undecided(self) -> bool:
        """Whether the runs of `precision` allow both verdicts."""
        return self.outcome.tables.is_staged and not self.is_sure

    @property
    def fails_only_by_overload(self) -> bool:
        """Whether it meets the condition, but would not last."""
        return not self.broken and bool(self.overload)

    @property
    def fails_surely(self) -> bool:
        """Whether no run of the scenario as written could make its value pass."""
        uses = self.outcome.uses
        return not self.holds and (
            self.variant.is_prolonged
            or (self.judgment.overload is not None and bool(uses) and uses[0].busy >= SATURATED)
        )


@dataclass
class Runner:
    """Makes the runs of one search, each of them once."""

    key: Key
    clauses: Sequence[Clause]
    load: Callable[[float], float]  # of a value
    out: Path
    jobs: int | None
    progress: Callable[[], Progress | None]
    say: Callable[[str], None] | None  # None: only a high cost is told, as a warning

    def __post_init__(self) -> None:
        self._made: dict[tuple[float, str, int], Trial] = {}
        self._measured: list[limit_cost.Measured] = []  # of the first trial of each value
        self._valid: set[Clause] = set()  # whose quantities a trial has had
        self._digests: dict[str, str] = {}  # of the files that the latest trials have named

    def expect(self, variant: Variant) -> limit_cost.Cost:
        """What a run will cost."""
        return limit_cost.expect(
            variant.scenario,
            self.load(variant.value),
            self._measured,
            ".parameters." in self.key.name,
        )

    def run(self, variants: Sequence[Variant], doing: str) -> list[Trial]:
        """Runs side by side those that are new.
        @param doing the announcement, with {} for their values

        @throws ValueError if the scenario has nothing that the condition names, and what
            `sweeps.make_runs` does
        """
        new = {
            _identify(variant): variant
            for variant in variants
            if _identify(variant) not in self._made
        }
        if new:
            values = " and ".join(
                dict.fromkeys(self.key.write(variant.value) for variant in new.values())
            )
            self._announce(doing.replace("{}", values), list(new.values()))
            for (identity, variant), plan in zip(
                new.items(), self._make(list(new.values()), values)
            ):
                self._made[identity] = self._judge(variant, plan)
        return [self._made[_identify(variant)] for variant in variants]

    def _announce(self, text: str, variants: Sequence[Variant]) -> None:
        costs = [self.expect(variant) for variant in variants]
        seconds = max(cost.seconds for cost in costs)
        memory = sum(cost.memory for cost in costs)
        cost = limit_cost.Cost(seconds, memory)
        if self.say:
            self.say(
                f"{text}: this takes {cost}; Ctrl-C keeps the finished trials"
                if cost.is_high
                else text
            )
        elif cost.is_high:
            warnings.warn(f"find is {text} for {self.key.name}: this takes {cost}", stacklevel=2)

    def _make(self, variants: Sequence[Variant], values: str) -> list[sweeps.Plan]:
        plans = []
        for variant in variants:
            label = variant.label and f"-{variant.label}"
            folder = self.out / "tries" / file_name(f"{self.key.write(variant.value)}{label}")
            plans.append(variant_runs.make_plan(variant.scenario, folder, [variant.run]))
            self._check_inputs(plans[-1], values)
        length = max(limit_length.of_run(variant.outline) for variant in variants)
        variant_runs.make_runs(plans, self.jobs, self._show_progress(values, length))
        return plans

    def _show_progress(self, values: str, length: float) -> Progress | None:
        display = self.progress()
        return limit_cost.TrialProgress(display, values, length) if display else None

    def advise(self, trial: Trial) -> Advice | None:
        """Repeats a trial with a few keys relieved, within a share of the search's cost."""
        value, tables = self.key.write(trial.value), trial.outcome.tables
        scenario = trial.variant.scenario
        if tables.is_staged:
            baseline = advising.Baseline.from_sweep(
                scenario, self.clauses, tables, 1, trial.judgment
            )
        else:
            folders = {trial.variant.run: tables.folder}
            baseline = advising.Baseline(
                scenario, self.clauses, tables, tables.points[0], trial.judgment, folders
            )

        def announce(_: str) -> None:
            if self.say:
                self.say(f"repeating {value} with one key relieved at a time")

        length = limit_length.of_run(trial.variant.outline)
        progress = partial(self._show_progress, value, length)
        experimenter = advising.Experimenter(self.out, self.jobs, None, progress, announce)
        spent = sum(self.expect(made.variant).seconds for made in self._made.values())
        # The cause is half of what a search is for, so it gets one further run in any case.
        return experimenter.try_keys(baseline, advising.find_budget(spent), fewest=1)

    def _check_inputs(self, plan: sweeps.Plan, values: str) -> None:
        """Warns if a file that the scenario names, such as a chaincode, has been edited since an
        earlier trial.
        """
        files = (file for text in plan.resolved.values() for file in plan.inputs.of(text).values())
        for file in files:
            if self._digests.get(file.resolved, file.digest) != file.digest:
                warnings.warn(
                    f"{file.source} has changed during the search, before the trial of {values}; "
                    "run find again to repeat the earlier trials",
                    stacklevel=2,
                )
            self._digests[file.resolved] = file.digest

    def _judge(self, variant: Variant, plan: sweeps.Plan) -> Trial:
        folder = Path(plan.tasks[0].folder)
        outcome = Outcome(Tables(folder, plan.points))
        load = self.load(variant.value)
        if all(earlier.load != load for earlier in self._measured):
            traffic = float(outcome.tables.resources[["rx_bytes", "tx_bytes"]].sum().sum()) / 2
            self._measured.append(
                limit_cost.Measured(
                    variant.scenario,
                    load,
                    manifest.load(folder)["eventsExecuted"],
                    traffic,
                    limit_cost.count_calls(folder),
                )
            )
        return self._to_trial(variant, plan, outcome)

    def decide(self, variant: Variant) -> Trial:
        """Runs a variant with the keys `require` and `precision`, until its condition is decided.

        An undecided value counts as failing, but not surely.
        """
        value = self.key.write(variant.value)
        if self.say:
            self.say(f"deciding {value}")
        scenario = variant.scenario.copy().set("sweep", None)
        planner = partial(sweeps.make_plan, scenario.core, objects=scenario.objects)
        plan = planner(self.out / "tries" / file_name(f"{value}-{variant.label}"))
        self._check_inputs(plan, value)
        tables = precision.execute(
            scenario.core, plan, planner, self.jobs, progress=self.progress, may_replace=True
        )
        return self._to_trial(variant, plan, Outcome(tables))

    def _to_trial(self, variant: Variant, plan: sweeps.Plan, outcome: Outcome) -> Trial:
        """Reads a trial's judgment. A search also rejects a load too close to saturation."""
        ((point, judgment),) = judge(outcome.tables, self.clauses, needs_faults=False).items()
        missed = idle.find_missed_fault(outcome.tables, point)
        if missed and judgment.verdict is not Verdict.FAILS and not self.key.is_moment:
            raise ValueError(
                f"faults: at {self.key.write(variant.value)}, {missed[1]}; choose an earlier "
                "time, or give the load a duration"
            )
        checks = judgment.checks
        measured = [self._measure(check, outcome) for check in checks]
        broken = [check.clause for check in checks if check.is_broken or check.is_undecided]
        caveats = [f"{check.clause.text}: {check.caveat}" for check in checks if check.caveat]
        is_sure = not judgment.doubt and judgment.verdict is not Verdict.UNDECIDED
        if judgment.violation and caveats:  # `find` ignores the check that has settled the verdict
            is_sure = False
        overload = ""
        if judgment.overload:
            overload = judgment.overload.reason
            if outcome.tables.is_staged or not outcome.saturated:  # or else it may be chance
                is_sure = True
            elif not broken:
                is_sure = False
        elif outcome.saturated and not broken:
            overload, is_sure = "too close to saturation for a run of this length", False
        return Trial(variant, plan, outcome, judgment, measured, broken, overload, caveats, is_sure)

    def _measure(self, check: Check, outcome: Outcome) -> float:
        """A value with which a flow does not even begin, as when no client can connect, has the
        worst result.
        """
        clause = check.clause
        if not check.error:
            self._valid.add(clause)
            return check.judged
        is_expected = clause in self._valid or ("telemetry" in outcome.tables and not outcome.main)
        if is_expected and clause.quantity in WORST:
            return WORST[clause.quantity]
        raise ValueError(f"condition: {check.error}")


def _identify(variant: Variant) -> tuple[float, str, int]:
    return variant.value, repr(sorted(variant.changes.items())), variant.run
