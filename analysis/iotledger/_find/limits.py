# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`find`: the search for the greatest value of a key with which a condition holds."""

from __future__ import annotations

import math
import os
import tempfile
import warnings
from dataclasses import replace
from pathlib import Path
from typing import Any, Callable, Collection, Mapping, Sequence

from .._base.caller import brief_errors
from .._base.definitions import BATTERY, UTILIZATIONS
from .._base.heading import read_heading
from .._base.key_traits import ENERGY, find_traits
from .._base.progress import Progress, for_caller
from .._base.scenario_error import ScenarioError
from .._evaluation import conditions
from .._judging.advice import Advice
from .._results import merge
from .._runs import sweeps
from .._runs.adviser import apply_default
from .._runs.fork_server import SERVERS
from .._runs.scenario import Scenario, ScenarioLike
from . import (
    limit_battery,
    limit_cause,
    limit_conclusion,
    limit_range,
    limit_search,
    limit_sentences,
)
from .limit_conclusion import FURTHER_RUNS
from .limit_history import TABLE, History, Verdict
from .limit_key import Key, with_starting_speed
from .limit_record import Limit
from .limit_scenario import Variant, Variants, within_load
from .limit_trial import Runner, Trial

__all__ = ["Limit", "Search", "TABLE", "find"]

MOST_TRIES = 10
RANGE_STEP = 1.2  # the factor from the limit at which the ends of its range are sought; our choice
LONG_LEAP, SLOW_TRIAL = 30, 5.0  # times the greatest load so far, and expected CPU time [s]
# If so many values of a timer have failed, the search tries these multiples of the first one in the
# opposite direction; our choice.
TRIES_BEFORE_TURNING, TURNS = 3, (3, 10, 30)


class Search:
    """Encloses a limit by quick trials, and then checks it in the scenario as written."""

    def __init__(
        self,
        scenario: Scenario,
        key: str,
        condition: str,
        start: object = None,
        least: bool | None = None,
        fixed: Collection[str] | None = (),
        gives_advice: bool = True,
    ):
        """Checks what is asked.

        @param fixed as `Variants` has it
        @param gives_advice whether further runs show which key helps the first failing value
        @throws ValueError
        """
        scenario.core.refuse_unhonored()
        self._gives_advice = gives_advice
        if scenario.axes:
            warnings.warn(f"find ignores the sweep over {', '.join(scenario.axes)}", stacklevel=4)
        repetitions = scenario.repetitions
        stated = frozenset(warning.reason for warning in scenario.diagnostics)
        scenario = with_starting_speed(scenario.at_point({}), key)
        conditions.refuse_errors(scenario)
        precision = read_heading(scenario.to_yaml()).precision
        self.clauses = conditions.parse(condition)
        terms = [clause.term for clause in self.clauses]
        hint = "to see how the capacity depends on a key, sweep that key with iot-ledger run"
        conditions.refuse_trials(terms, scenario.core, "condition", hint)
        self.key = Key.of(scenario, key)
        of_battery = [clause for clause in self.clauses if clause.quantity == BATTERY]
        for clause in of_battery:
            if missing := conditions.missing_battery(clause.term, scenario.core):
                raise ValueError(f"condition: {missing}")
        self.key = limit_battery.adapt(self.key) if of_battery else self.key
        if self.key.is_fault_end:
            value = self.key.value if start is None else self.key.read(start)
            self.key = within_load(scenario, self.key, value)
        is_least = self.key.is_relieving
        if (
            limit_battery.is_asked(self.clauses)
            and ENERGY in find_traits(self.key.name).reversed_for
        ):
            is_least = not is_least
        self._may_turn = least is None and find_traits(self.key.name).is_tried_both_ways
        is_least = is_least if least is None else least
        self._variants = Variants(
            scenario, self.key, fixed, conditions.demand(self.clauses), bool(of_battery)
        )
        self._start = self.key.near(self.key.value if start is None else self.key.read(start))
        first = self._variants.quick(self._start)
        self.changes = {**first.extended, **first.changes}
        self._history = History(
            self.key, " ".join(condition.split()), self.clauses, is_least, precision, repetitions
        )
        self._history.stated_warnings = stated

    def run(
        self,
        out: Path,
        most: int,
        jobs: int | None,
        progress: Callable[[], Progress | None],
        say: Callable[[str], None] | None,
    ) -> Limit:
        """Tries values, and writes limit.csv. @param say gets a line before and after each trial

        @throws FileExistsError if the folder has other results, and what `Runner.run` does
        """
        runner = Runner(self.key, self.clauses, self._load, out, jobs, progress, say)
        with sweeps.locked(out), SERVERS.kept():
            if (out / "scenario.yaml").exists():
                raise FileExistsError(
                    f"{out}: expected a folder for a search, found the results of a scenario"
                )
            if self.key.is_moment:
                return self._conclude(*self._scan(runner, most), runner)
            variants = self._fitting([self._start], runner)
            while variants:
                self._try(variants, runner)
                most += self._turn(runner, most)
                values = self._next(
                    list(self._history.quick.values()), most - len(self._history.quick)
                )
                variants = self._shorten_leap(self._fitting(values, runner), runner)
            trials = (
                self._decide(runner, most)
                if self._history.precision
                else self._confirm(runner, most)
            )
            under, over = self._enclosing(trials)
            if under and over and not self._history.precision:
                self._bound(under, over, runner, most)
            return self._conclude(under, over, runner)

    def _turn(self, runner: Runner, most: int) -> int:
        """Reverse the search for a timer if only values in the opposite direction pass.

        @return the number of tries that went in the wrong direction, and so do not count
        """
        history = self._history
        failed = len(history.quick)
        if not self._may_turn or any(trial.holds for trial in history.quick.values()):
            return 0
        can_go_on = history.can_scale(min(history.quick, key=self._load), 0.5)
        if failed >= most or (failed < TRIES_BEFORE_TURNING and can_go_on):
            return 0
        self._may_turn = False
        for factor in TURNS:
            value = self.key.near(self._load(self._load(self._start) * factor))
            if value not in history.quick:
                self._try(self._fitting([value], runner), runner)
            if any(trial.holds for trial in history.quick.values()):
                history.is_least = not history.is_least
                return failed - 1
        return len(history.quick) - failed

    def _bound(self, under: Trial, over: Trial, runner: Runner, most: int) -> None:
        """Spends spare tries on values that may be beyond doubt, to narrow the limit's range."""
        passing, failing = self._history.find_range(under, over)
        low, high = self._load(under.value) / RANGE_STEP, self._load(over.value) * RANGE_STEP
        loads = []
        if not failing or self._load(failing) > high:
            loads.append(high)
        if not passing or self._load(passing) < low:
            loads.append(low)
        values = [self.key.near(self._load(load)) for load in loads]
        untried = [value for value in values if value not in self._history.verdicts]
        self._try(
            self._fitting(untried[: max(most - len(self._history.verdicts), 0)], runner), runner
        )

    def _decide(self, runner: Runner, most: int) -> list[Trial]:
        """Decides values around the trials' limit with `precision`. @return their trials"""
        under, over = self._enclosing(list(self._history.quick.values()))
        first = under or over
        load = self._load(first.value) if first else None
        verdicts: dict[float, bool | None] = {}
        trials: list[Trial] = []
        while load and len(trials) < most:
            value = self.key.near(self._load(load))
            try:
                trials.append(self._decide_value(value, runner))
            except ScenarioError as error:
                self._history.refusal = f"the scenario rejects {self.key.write(value)} ({error})"
                break
            is_over = self._for_search(trials[-1]).is_over
            verdicts[load] = not is_over if trials[-1].is_sure else None
            if not over and not is_over or not under and verdicts[load] is False:
                break  # the trials have found no limit either
            load = limit_range.next_load(
                verdicts,
                self._history.precision,
                lambda load: self._load(self.key.near(self._load(load))),
            )
        if over and all(verdicts.values()) and self._load(over.value) > max(verdicts, default=0):
            trials.append(over)  # the tries ran out before a value failed
        return trials

    def _decide_value(self, value: float, runner: Runner) -> Trial:
        checks = self._variants.checks(value, lambda variant: runner.expect(variant).seconds)
        closest = max(checks, key=lambda variant: variant.is_as_written)
        asked = closest.scenario.copy().set("require", self._history.condition)
        variant = closest._replace(scenario=asked, label="precise")
        trial = runner.decide(variant)
        self._note(Verdict(trial, [variant]), runner)
        return trial

    def _try(self, variants: Sequence[Variant], runner: Runner) -> None:
        for trial in runner.run(variants, "trying {}"):
            self._history.quick[trial.value] = trial
            self._note(Verdict(trial), runner)

    def _scan(self, runner: Runner, most: int) -> tuple[Trial | None, Trial | None]:
        """Tries the first value and an even grid over the period in which a fault can start.

        @return a trial that passed, if possible the last before a failure, and the nearest failure
        """
        step = self._variants.period() / max(most - 1, 1)
        grid = [self.key.near((place + 0.5) * step) for place in range(most - 1)]
        waiting = list(dict.fromkeys([self._start, *grid]))
        while waiting:
            variants = self._fitting(waiting[:2], runner)
            self._try(variants, runner)
            del waiting[: waiting.index(variants[-1].value) + 1 if variants else 2]
        while True:
            passed = [trial for trial in self._history.trials if trial.holds]
            failed = [trial for trial in self._history.trials if not trial.holds]
            before = [trial for trial in passed if failed and trial.value < failed[0].value]
            best = (before or passed)[-1] if passed else None
            values = {trial.value for trial in (best, self._history.find_worst()) if trial}
            if not (
                unchecked := [value for value in values if not self._history.verdicts[value].checks]
            ):
                origin = (best or self._history.find_worst()).value
                failed.sort(key=lambda trial: abs(trial.value - origin))
                return best, failed[0] if failed else None
            self._check(sorted(unchecked), runner)

    def _confirm(self, runner: Runner, most: int) -> list[Trial]:
        """Checks the two values that enclose the limit. If a check refutes one, the search goes on
        by checks.

        @return the trials that the limit rests on
        """
        under, over = self._enclosing(list(self._history.quick.values()))
        trusted = {
            trial.value
            for trial in self._history.quick.values()
            if trial.fails_surely or (trial is under and not trial.holds)
        }  # too little throughput is no limit
        values = [trial.value for trial in (under, over) if trial and trial.value not in trusted]
        self._check(values, runner)
        trusted.update(values)
        if any(
            self._history.verdicts[value].trial.holds != self._history.quick[value].holds
            for value in values
        ):
            self._history.refusal, most = "", most - 1 + len(trusted)
            for misses in range(most):
                values = self._next(
                    [self._history.verdicts[value].trial for value in trusted],
                    most - len(trusted),
                    misses,
                )
                values = [variant.value for variant in self._fitting(values, runner)]
                if not values:
                    break
                self._check(values, runner)
                trusted.update(values)
        return [
            verdict.trial for value, verdict in self._history.verdicts.items() if value in trusted
        ]

    def _check(self, values: Sequence[float], runner: Runner) -> None:
        if self._history.precision:
            for value in values:
                self._decide_value(value, runner)
            return
        checks = {
            value: self._variants.checks(value, lambda variant: runner.expect(variant).seconds)
            for value in values
        }
        is_whole = all(
            any(variant.is_as_written for variant in variants) for variants in checks.values()
        )
        trials = runner.run(
            [variant for variants in checks.values() for variant in variants],
            f"checking {{}} {'in' if is_whole else 'closer to'} the unmodified scenario",
        )
        for value, variants in checks.items():
            first, *others = (trial for trial in trials if trial.value == value)
            if (
                first.variant.is_prolonged
            ):  # as written the round is a burst, in which queues may grow
                others = [
                    trial if trial.variant.is_prolonged else replace(trial, overload="")
                    for trial in others
                ]
            verdict = Verdict(
                next((trial for trial in (first, *others) if not trial.holds), first), variants
            )
            self._note(
                verdict, runner, next((trial for trial in others if verdict.trial.holds), None)
            )

    def _refute(self, best: Trial, runner: Runner) -> int:
        """Repeats a limit with other run numbers, as a search favors luck. @return the failures"""
        further = [best.variant.with_run(run) for run in FURTHER_RUNS]
        trials = runner.run(further, f"checking {{}} in {len(further)} further repetitions")
        failures = sum(not trial.holds for trial in trials)
        if failures:
            verdict = self._history.verdicts[best.value]
            self._history.verdicts[best.value] = verdict._replace(
                trial=replace(best, is_sure=False)
            )
        return failures

    def _note(self, verdict: Verdict, runner: Runner, shown: Trial | None = None) -> None:
        """Keeps what a value has shown, and says it if it is new.

        @param shown in place of the trial that decides
        """
        trial, known = verdict.trial, self._history.verdicts.get(verdict.trial.value)
        self._history.verdicts[trial.value] = verdict
        merge.write_text(runner.out / TABLE, self._history.format_table(runner.out))
        if runner.say and not (known and known.trial is (shown or trial)):
            again = "" if not known else "still " if known.trial.holds == trial.holds else "now "
            runner.say(limit_sentences.describe_trial(self._history, shown or trial, again))

    def _next(self, trials: Sequence[Trial], left: int, misses: int | None = None) -> list[float]:
        if self._history.is_least and limit_battery.tell_hopeless(self.key, self.clauses, trials):
            return []
        farthest = self.key.stride * max(map(self._load, self._history.verdicts))
        loads = limit_search.next_loads(
            [self._for_search(trial) for trial in trials],
            max(left, 0),
            lambda load: self._load(self.key.near(self._load(min(load, farthest)))),
            misses,
        )
        return [self.key.near(self._load(load)) for load in loads]

    def _fitting(self, values: Sequence[float], runner: Runner) -> list[Variant]:
        """The quick trials of some values; of two that are expensive, the first."""
        taken = filter(None, map(self._take, values))
        variants = list({variant.value: variant for variant in taken}.values())
        return (
            variants[:1]
            if any(runner.expect(variant).is_high for variant in variants)
            else variants
        )

    def _take(self, value: float) -> Variant | None:
        """Return the quick trial of a value. If the scenario rejects it, go halfway back to the
        nearest value that was tried, until that is too close to tell anything new.
        """
        try:
            return self._variants.quick(value)
        except ValueError as error:
            self._history.refusal = f"the scenario rejects {self.key.write(value)} ({error})"
        if self.key.is_moment or not self._history.verdicts:
            return None
        known = min(self._history.verdicts, key=lambda tried: abs(math.log(tried / value)))
        nearer = self.key.near(math.sqrt(known * value))
        if nearer == value or max(nearer / known, known / nearer) < limit_search.BESIDE:
            return None
        return self._take(nearer)

    def _shorten_leap(self, variants: list[Variant], runner: Runner) -> list[Variant]:
        """Goes half of a long way to a slow trial first: a window may be full long before any core
        or link is.
        """
        known = max(map(self._load, self._history.quick))
        if (
            not variants
            or self._load(variants[0].value) < LONG_LEAP * known
            or (runner.expect(variants[0]).seconds < SLOW_TRIAL)
        ):
            return variants
        halfway = self.key.near(self._load(math.sqrt(known * self._load(variants[0].value))))
        return self._shorten_leap(self._fitting([halfway], runner), runner)

    def _enclosing(self, trials: Sequence[Trial]) -> tuple[Trial | None, Trial | None]:
        by_load = {self._load(trial.value): trial for trial in trials}
        under, over = limit_search.enclosing([self._for_search(trial) for trial in trials])
        return by_load[under.load] if under else None, by_load[over.load] if over else None

    def _for_search(self, trial: Trial) -> limit_search.Try:
        outcome = trial.outcome
        pressures = {f"{use.kind} {use.role}": use.busy for use in outcome.uses}
        has_slope = (
            sum(verdict.trial.holds for verdict in self._history.verdicts.values()) > 1
        )  # a latency does not begin at 0
        for clause, value in zip(self.clauses, trial.measured):
            if (
                clause.is_upper
                and clause.bound > 0
                and (clause.quantity in UTILIZATIONS or has_slope)
            ):
                pressures[clause.text] = value / clause.bound
        if drain := limit_battery.drain(self.clauses, trial):
            pressures[BATTERY] = drain
        served = outcome.answered / (1 + outcome.growth)
        # Too little throughput of a system that has room asks for more load, not for less.
        is_idle = served > 0.98 and all(
            (clause.quantity, clause.is_upper) == ("throughput", False) for clause in trial.broken
        )
        return limit_search.Try(
            self._load(trial.value),
            bool(trial.overload or (trial.broken and not is_idle)),
            pressures,
            served,
            drain,
        )

    def _conclude(self, under: Trial | None, over: Trial | None, runner: Runner) -> Limit:
        """Make the last runs: those that show the bottleneck, and those that repeat the limit."""
        history = self._history
        best = under if under and under.holds else None
        worst = history.find_worst() if self.key.is_moment else None
        cause, advice = None, None
        if explained := worst if worst and over else over:
            advice = self._advise(explained, runner)
            cause = limit_cause.find(explained, under, advice)
        failures = 0
        if best and over and not worst and not history.precision:
            failures = self._refute(best, runner)
        if best and not history.precision:
            sweeps.execute(best.plan, replace=True)  # its run is there: this makes the report
        return limit_conclusion.conclude(
            history,
            limit_conclusion.Ending(best, over, worst, cause, advice, failures),
            lambda value: runner.expect(self._variants.written(value)),
            runner.out,
        )

    def _advise(self, over: Trial, runner: Runner) -> Advice | None:
        """Repeat a failing trial with some keys relieved; its quick one, if that fails too."""
        if not self._gives_advice:
            return None
        quick = self._history.quick.get(over.value, over)
        return runner.advise(over if quick.holds or quick.broken != over.broken else quick)

    def _load(self, value: float) -> float:
        return self._history.load(value)


@brief_errors
def find(
    scenario: ScenarioLike,
    key: str,
    condition: str,
    *,
    start: float | str | None = None,
    least: bool | None = None,
    tries: int = MOST_TRIES,
    as_written: bool = False,
    jobs: int | None = None,
    out: str | os.PathLike[str] | None = None,
    devices: Mapping[str, Any] | None = None,
    progress: bool = False,
    precision: float | str | None = None,
    advice: bool | None = None,
) -> Limit:
    """Searches for the maximum value of a key that meets a condition, to within 5 %, and names the
    bottleneck.

        limit = il.find("scenarios/telemetry.yaml", "traffic.publishers.count", "p95 latency < 1s")
        print(limit.value, limit.cause)

    A value also fails if a queue is still growing at the end of its run. Short trials narrow down
    the limit, and three repetitions of the unmodified scenario confirm it. If these would take
    too long, the result's `confirmed` is False.

    The start of a fault has no limit. For such a key, `find` tries evenly spaced times, and the
    result's `worst` is the one with the worst result.

    Args:
        scenario: A `Scenario`, a file, or a dict with the structure of a scenario file. Its sweep
            is ignored.
        key: A key with a numeric value, or an unambiguous part of its name. In a list, select the
            entry: `workload.rounds[create].tps`. `devices.*.count` scales all device groups by the
            same factor, and the limit is the total number of devices.
        condition: Clauses joined by `and`, on latency, loss, success, throughput, cpu, link, disk,
            memory, battery life, or any quantity of the summary: `p99 latency < 250ms and broker
            cpu < 70%`.
        start: The first value to try. Default: the scenario's value.
        least: Whether to search for the minimum instead. This is the default for keys where a
            higher value makes the condition easier to meet, such as a link's rate, a host's cores
            or a publisher's interval. For a timer, the default is the direction in which a value
            passes.
        tries: Maximum number of values to try. If a value passes a short trial but fails the full
            run, the search may try up to `tries` more values.
        as_written: Whether each trial runs the full scenario, with only the key changed. Otherwise
            trials are only as long as the condition requires, and simulate messages instead of
            packets where that is accurate.
        jobs: Number of parallel processes. Default: one per core; the search uses at most two.
        out: Folder for limit.csv, report.html and the trials. A repeated call reuses the finished
            runs in it.
        devices: As in `run`.
        progress: Whether to print a line before and after each trial, and show its progress.
        precision: Such as "5%" or 0.05. The values near the limit, in steps of this size, then get
            the runs that decide the condition for the long run. Default: the scenario's value.
        advice: Whether to repeat the first failing value with up to four keys relieved, one at a
            time, to find the bottleneck. Default: yes, unless IOT_LEDGER_NO_ADVICE is set.

    Raises:
        ValueError: The key or the condition does not fit the scenario.
        SweepError: A run failed.
    """
    scenario = Scenario._to_run(scenario, devices)
    if precision is not None:
        scenario.set("precision", precision)
    fixed = None if as_written else ()
    gives_advice = apply_default(advice) is not False
    search = Search(scenario, key, condition, start, least, fixed, gives_advice)
    temporary = tempfile.TemporaryDirectory(prefix="iot-ledger-") if out is None else None
    limit = search.run(
        Path(temporary.name if temporary else out or ""),
        tries,
        jobs,
        lambda: for_caller() if progress else None,
        (lambda line: print(line, flush=True)) if progress else None,
    )
    if limit.result:
        limit.result.temporary_folder = temporary
    return limit
