# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether each point of a result meets a condition. It does if each of its runs does."""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from itertools import product
from typing import Callable, Sequence

from .._base.definitions import CAPACITY, GENERAL, LATENCY, MEMORY, OF_FLOWS, OVERALL, THROUGHPUT
from .._base.text import listed, noun, tell_interval
from .._evaluation import conditions
from .._evaluation.conditions import Clause
from .._evaluation.evaluator import Evaluator
from .._evaluation.intervals import PRINTED, Interval
from .._evaluation.value import CHANCE, PHASES, LeftOut, Metric, Value
from .._subjects import idle
from .._subjects.publishes import ACKS
from .findings import Finding
from .overload import find_overload

# The operations whose loss is limited, for which subscribers, and whether only when steady.
Limited = set[tuple[str, str, bool]]


@dataclass(frozen=True)
class Check:
    """How a point meets one clause. Users get it from `Answer.checks`."""

    clause: Clause
    value: float  # of the worst run, as the answer has it; NaN if a run has no such quantity
    run: int  # that run
    error: str = ""  # why there is no value
    flow: str = ""  # which has the value, if the clause fails and is about several flows
    label: str = ""  # of the metric that has the value
    unended: str = ""  # what stands in place of an infinite value
    left_out: LeftOut | None = None  # what the value leaves out, if the clause counts that too
    caveat: str = ""  # why a longer run may give the other verdict
    decisive: Check | None = None  # of the run and flow with the worst `judged`
    pooled: Value | None = None  # with `precision`: the value of all runs. `run` is then 0
    overload: str = ""  # the queue that keeps growing, for which it fails whatever its value
    is_capacity: bool = False  # whether it is about trials at other loads, and not about the runs
    is_lower_bound: bool = False  # whether the true value is higher, by an unknown amount
    awaits_trials: bool = False  # whether it is a capacity that an unfinished sweep still lacks
    further: Finding | None = None  # what the further runs for a doubt have shown about it
    offered: float = math.nan  # if it is the throughput of an open loop: the offered rate [1/s]
    missed: str = ""  # the fault that a run ended before, for which the clause has no value

    @property
    def judged(self) -> float:
        """The number that decides: the value, or what it would be with what it leaves out."""
        if not self.left_out:
            return self.value
        if math.isnan(self.value):
            return self.left_out.number
        worse = max if self.clause.is_upper else min
        return worse(self.value, self.left_out.number)

    @property
    def passed(self) -> bool:
        """Whether the clause is met: in the further runs, if these have decided it."""
        if self.further and self.further.passed is not None:
            return self.further.passed
        return self.passed_as_written

    @property
    def passed_as_written(self) -> bool:
        """Whether it is met without the further runs. What was not measured does not pass."""
        if self.overload or self.is_undecided:
            return False
        return not math.isnan(self.value) and self.clause.holds(self.judged)

    @property
    def is_undecided(self) -> bool:
        """Whether the runs of `precision`, a lower bound or missing trials allow both verdicts."""
        if self.overload:
            return False
        return bool(self.pooled and self.caveat) or self.is_beyond_trials or self.awaits_trials

    @property
    def is_beyond_trials(self) -> bool:
        """Whether its value is a lower bound that does not reach the bound of the clause."""
        return self.is_lower_bound and self.clause.holds(self.value) != self.clause.holds(math.inf)

    @property
    def fails(self) -> bool:
        """Whether it neither passes nor is undecided."""
        return not self.passed and not self.is_undecided

    @property
    def is_contradicted(self) -> bool:
        """Whether further runs have decided it the other way."""
        return self.passed != self.passed_as_written

    @property
    def is_broken(self) -> bool:
        """Whether it fails by its own value, and not only by overload or in further runs."""
        return self.fails and replace(self, overload="", further=None).fails

    @property
    def fails_by_overload(self) -> bool:
        """Whether a growing queue is the reason to give. A pooled value then means nothing."""
        return bool(self.overload) and (bool(self.pooled) or not self.is_broken)

    @property
    def is_told(self) -> bool:
        """Whether the verdict states its value, and not only what that leaves out."""
        return not self.error and not self.fails_by_overload and not self.fails_by_left_out

    @property
    def fails_by_left_out(self) -> bool:
        """Whether it fails only because of the operations that its value leaves out."""
        if not self.left_out or math.isnan(self.value):
            return bool(self.left_out)
        return self.clause.holds(self.value) and not self.clause.holds(self.judged)


def judge(
    evaluator: Evaluator, clauses: Sequence[Clause], check_point: Callable[..., Check] | None = None
) -> dict[int, list[Check]]:
    """Return the check of each clause at each point. @param check_point like `_check_point`"""
    check_point = check_point or _check_point
    metrics = [evaluator.find_judged(clause) for clause in clauses]
    # A latency need not answer for failures that another clause limits.
    limited = {
        (metric.operations, metric.to, metric.is_steady)
        for clause, of_clause in zip(clauses, metrics)
        if clause.limits_loss
        for metric in of_clause
    }
    found: dict[int, list[Check]] = {point: [] for point in evaluator.tables.runs}
    for clause, of_clause in zip(clauses, metrics):
        is_capacity = evaluator.is_capacity(clause.term)
        if clause.quantity == CAPACITY and not is_capacity:
            clause = _as_recorded(clause)
        error = _tell_mismatch(evaluator, clause, of_clause)
        for point, runs in evaluator.tables.runs.items():
            if error:
                check = Check(clause, math.nan, runs[0], error)
            elif gap := _check_gap(evaluator, clause, of_clause, point):
                check = gap
            else:
                check = check_point(clause, of_clause, limited, point, runs)
            awaits_trials = bool(is_capacity and check.error and evaluator.tables.unfinished)
            check = replace(check, is_capacity=is_capacity, awaits_trials=awaits_trials)
            found[point].append(_heed_growth(evaluator, check, point))
    return found


def _heed_growth(evaluator: Evaluator, check: Check, point: int) -> Check:
    """Fail a check if a queue keeps growing, since its value then depends on the run's length.

    A throughput has a long-run figure all the same, and a capacity is that of other runs. A queue
    that sheds work does not grow, so its figures decide.
    """
    if check.is_capacity or check.clause.quantity.endswith(THROUGHPUT):
        return check
    overload = find_overload(evaluator.tables, point)
    if overload and overload.is_unbounded:
        return replace(check, overload=overload.reason, caveat="")
    return check


def _as_recorded(clause: Clause) -> Clause:
    """Return a clause without the unit that was assumed before the runs."""
    return clause if clause.written.unit else replace(clause, unit="1")


def _check_gap(
    evaluator: Evaluator, clause: Clause, metrics: Sequence[Metric], point: int
) -> Check | None:
    """Return a failure if a clause on flows would pass only because a part did nothing."""
    groups = {metric.operations.removesuffix(ACKS) for metric in metrics}
    covers_all = not clause.subject and clause.quantity in OF_FLOWS
    gap = idle.find_gap(evaluator.tables, point, groups, covers_all)
    if not gap:
        return None
    run, reason = gap
    return Check(clause, math.nan, run, f"{clause.text}: {reason}")


def _check_point(
    clause: Clause, metrics: Sequence[Metric], limited: Limited, point: int, runs: Sequence[int]
) -> Check:
    """Return the check of the worst metric in the worst run."""
    pooled = [(metric, metric.glance(point, runs)) for metric in metrics]
    checks = []
    for run in runs:
        values = pooled
        if len(runs) > 1:
            values = [(metric, metric.evaluate(point, run)) for metric in metrics]
        missing = next((value.missing for _, value in values if value.missing), "")
        of_run = [
            check_value(clause, metric, value, run, limited)
            for metric, value in values
            if value.count or value.left_out
        ]
        if missing or not (of_run or all(metric.is_occasional for metric in metrics)):
            why = missing or f"run {run} has no value of it"
            return Check(clause, math.nan, run, f"{clause.text}: {why}")
        checks += of_run
    if not checks:
        return Check(clause, math.nan, runs[0], f"{clause.text}: no run has a value of it")
    checks.sort(key=_badness, reverse=True)
    worst = replace(checks[0], decisive=max(checks, key=judged_badness))
    pooled.sort(key=lambda entry: entry[0].label != worst.label)
    doubts = (  # each needs confidence intervals, and the first few often decide
        tell_doubt(clause, metric.evaluate(point, None), worst.passed)
        for metric, value in pooled
        if value.count
    )
    if worst.is_beyond_trials:
        return replace(worst, flow="")
    if worst.passed:  # any flow may be the one that a longer run would fail
        return replace(worst, flow="", caveat=next(filter(None, doubts), ""))
    fails_by_left_out = any(
        check_value(clause, metric, value, 0, limited).fails_by_left_out for metric, value in pooled
    )
    if not fails_by_left_out and (first := next(doubts, "")) and all(doubts):
        worst = replace(worst, caveat=first)
    return worst if len(metrics) > 1 else replace(worst, flow="")


def _is_limited(metric: Metric, limited: Limited) -> bool:
    """Return whether a clause limits the loss of all operations of a metric.

    A message that arrives was also acknowledged, but not the other way round.
    """
    names = (metric.operations, metric.operations.removesuffix(ACKS))
    return not limited.isdisjoint(product(names, ("", metric.to), (False, metric.is_steady)))


def check_value(clause: Clause, metric: Metric, value: Value, run: int, limited: Limited) -> Check:
    """Return how one value meets a clause, without regard to chance."""
    is_limited = _is_limited(metric, limited)
    is_excused = is_limited and clause.quantity == LATENCY and OVERALL not in metric.measure
    return Check(
        clause,
        value.number,
        run,
        flow=metric.subject,
        label=metric.label,
        unended=value.unended,
        left_out=value.in_flight if is_excused and value.count else value.left_out,
        is_lower_bound=value.is_lower_bound,
        offered=value.offered,
    )


def tell_doubt(clause: Clause, value: Value, verdict: bool, confidence: float = PRINTED) -> str:
    """Say why the long-run figure may not get a verdict; empty if its whole interval does."""
    # No number of operations shows that nothing can fail, so such a clause is about what happened.
    is_absolute = clause.bound == 0 or (clause.bound == 1 and clause.unit == "1")
    for caveat in value.doubts(confidence):
        if is_absolute and (caveat.is_of_sampling or not verdict):
            continue
        if clause.holds(caveat.low) == clause.holds(caveat.high) == verdict:
            continue
        if caveat.reason not in (CHANCE, PHASES):
            return caveat.reason
        if caveat.reason == PHASES or math.isinf(caveat.high):
            if value.has_phases:
                phases = f"{value.trials:,} {noun(value.trials, 'phases')}"
                return f"it rests on only {phases}, as a periodic sender draws one per run"
            nouns = "independent trials" if value.bounds else "values"
            return f"it rests on only {value.trials:,} {noun(value.trials, nouns)}"
        if value.interval(confidence) == Interval(0.0, math.inf):
            return f"its {100 * confidence:.0f} % confidence interval has no bounds"
        low, high = map(clause.write, value.interval(confidence))
        interval = tell_interval(low, high) or low
        return f"its {100 * confidence:.0f} % confidence interval is {interval}"
    return ""


def _badness(check: Check) -> tuple[bool, bool, float, float]:
    """Order checks by their values, unless only what a value leaves out makes its check fail."""
    sign = 1 if check.clause.is_upper else -1
    value = math.inf if math.isnan(check.value) else sign * check.value
    return check.fails, not check.passed, value, sign * check.judged


def judged_badness(check: Check) -> tuple[bool, bool, float]:
    """Order checks by the numbers that decide."""
    if math.isnan(check.judged):
        return True, True, -math.inf
    judged = check.judged if check.clause.is_upper else -check.judged
    return check.fails, not check.passed, judged


def _tell_mismatch(evaluator: Evaluator, clause: Clause, metrics: Sequence[Metric]) -> str:
    """Say why a clause cannot be judged in this result; empty if it can."""
    if not metrics and (reason := evaluator.explain_missing(clause.term)):
        return f"{clause.text}: {reason}"
    if not metrics:
        choices = ", ".join(dict.fromkeys(evaluator.choices(clause.term)))
        is_general = clause.quantity in GENERAL and clause.quantity != MEMORY
        given = clause.subject if is_general and clause.subject else clause.quantity
        expected = f"a quantity that this scenario has{choices and f' ({choices})'}"
        return f"{clause.text}: expected {expected}, got '{given}'"
    are_shares = all(_may_be_share(evaluator, metric) for metric in metrics)
    if clause.is_percentage and not are_shares:
        return str(conditions.not_a_share(clause))
    units = sorted({metric.unit for metric in metrics if not clause.fits(metric.unit)})
    if units:
        named = listed([f"'{unit}'" for unit in units])
        return f"{clause.text}: expected a value with a unit that fits {named}"
    return ""


def _may_be_share(evaluator: Evaluator, metric: Metric) -> bool:
    """Return whether a metric is a share. What a program records is one if it is from 0 to 1."""
    if not metric.is_recorded:
        return metric.is_share
    samples = evaluator.samples.rows[metric.row].samples.values()
    return all(0 <= sample.statistic("min") and sample.statistic("max") <= 1 for sample in samples)
