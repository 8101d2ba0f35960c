# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Turns a finished search into its `Limit` and its report."""

from __future__ import annotations

from pathlib import Path
from typing import Callable, NamedTuple

from .._base.caller import warn_caller
from .._base.heading import read_heading
from .._judging.advice import Advice
from .._results.result import Result
from .._runs import run_warnings
from .._store import columns, manifest
from .._wording import bottleneck, terminal, trust_focus
from .._wording.verdict import tell_not_simulated
from . import limit_battery, limit_report, limit_sentences
from .limit_cause import Cause
from .limit_cost import Cost
from .limit_history import TABLE, History
from .limit_record import Limit
from .limit_trial import Trial

FURTHER_RUNS = (2, 3)  # the run numbers that confirm a limit; the search itself uses run 1


class Ending(NamedTuple):
    """Where a search has ended."""

    best: Trial | None  # the last that passed
    over: Trial | None  # the first that failed
    worst: Trial | None  # if the key is the start of a fault, which has no limit
    cause: Cause | None  # if a value failed
    advice: Advice | None
    failed_repetitions: int  # of the FURTHER_RUNS with the best value

    @property
    def is_limit(self) -> bool:
        """Whether a passing and a failing value enclose a limit."""
        return bool(self.best and self.over and not self.worst)


def conclude(
    history: History, ending: Ending, estimate_cost: Callable[[float], Cost], out: Path
) -> Limit:
    """Write the report, and return the limit. @param estimate_cost as `describe_check` has it"""
    key, (best, over, worst, cause, advice, failed_repetitions) = history.key, ending
    passing, failing = (None, None) if worst else history.find_range(best, over)
    raised, outlook = _look_ahead(history, ending)
    is_as_written = bool(best and history.verdicts[best.value].is_as_written)
    finding = limit_report.Finding(
        history.condition,
        history.is_least,
        best,
        over,
        limit_sentences.describe_scan(history, worst)
        if worst
        else limit_sentences.describe_limit(history, best, over),
        cause.text if cause else "",
        _describe_check(history, ending, estimate_cost),
        outlook,
        is_as_written and not failed_repetitions,
        _list_caveats(history, ending),
        worst,
        limit_sentences.describe_range(history, passing, failing) if ending.is_limit else "",
        read_heading(history.trials[0].variant.scenario.to_yaml()).not_simulated,
        _describe_advice(history, ending),
    )
    tried = [(verdict.trial, verdict.is_as_written) for verdict in history.verdicts.values()]
    limit_report.write(out, key, history.clauses, finding, tried)
    groups = key.by_group(best.value) if best else {}
    trusted = best or over or tried[-1][0]
    facts = manifest.load(trusted.outcome.tables.folder)
    warn_caller(run_warnings.of_study(facts, history.stated_warnings))
    terms = [*(clause.text for clause in history.clauses), "core"]
    return Limit(
        key.name,
        key.amount(best.value) if best else None,
        key.amount(over.value) if over else None,
        cause.kind if cause else "",
        finding.cause,
        raised and key.amount(raised),
        columns.read(out / TABLE),
        Result(best.plan.out) if best else None,
        "\n".join(_list_lines(finding)),
        finding.is_confirmed,
        {name: key.amount(value) for name, value in groups.items()},
        trust_focus.of_terms(trusted.outcome.tables, terms),
        key.amount(worst.value) if worst else None,
        (passing and key.amount(passing), failing and key.amount(failing)),
        not best and any(trial.is_undecided for trial in history.trials),
        finding.not_simulated,
        advice,
    )


def _describe_check(
    history: History, ending: Ending, estimate_cost: Callable[[float], Cost]
) -> str:
    checked = ending.worst or ending.best
    if not checked or not checked.holds:
        return ""
    if ending.failed_repetitions:
        runs = f"{ending.failed_repetitions} of {len(FURTHER_RUNS)} further repetitions"
        return f"not confirmed: {history.key.write(checked.value)} fails in {runs}"
    return limit_sentences.describe_check(history, checked, ending.is_limit, estimate_cost)


def _list_caveats(history: History, ending: Ending) -> list[str]:
    best, over, worst, cause, *_ = ending
    caveats = limit_sentences.list_doubts(history, [worst] if worst else [best, over])
    if best and over and not worst:
        if not history.precision:
            caveats += limit_sentences.list_exceptions(history, best, over)
        if cause and cause.key.startswith(limit_sentences.RATE_LIMIT):
            caveats += limit_sentences.list_burst_caveat(best)
    return caveats


def _describe_advice(history: History, ending: Ending) -> str:
    repeated = ending.worst or ending.over
    if not ending.advice or not repeated:
        return ""
    return f"with {history.key.write(repeated.value)}, {bottleneck.describe_advice(ending.advice)}"


def _look_ahead(history: History, ending: Ending) -> tuple[float | None, list[str]]:
    """Return the estimated limit with twice the bottleneck's capacity, and the estimates' lines."""
    best, over, worst, cause, advice, _ = ending
    if not best:
        return None, []
    raised, lines = None, []
    if not over and not worst:
        lines = limit_sentences.predict_saturation(history, best)
    searched = (history.key.name, *history.key.groups)
    if ending.is_limit and cause and cause.remedy and cause.key not in searched:
        estimate, effect = limit_sentences.estimate_remedy(history, cause, best)
        experiments = advice.experiments if advice else ()
        runs_agree = all(
            experiment.helps == (estimate != best.value)
            for experiment in experiments
            if experiment.key == cause.key
        )
        if runs_agree:
            raised, lines = estimate, [f"{cause.remedy} {effect}"]
    return raised, [*lines, *limit_battery.tell_loss(history.clauses, best)]


def _list_lines(finding: limit_report.Finding) -> list[str]:
    lines = finding.limit.splitlines()
    if finding.not_simulated:
        lines[0] += f" ({tell_not_simulated(finding.not_simulated)})"
    lines += filter(None, [finding.check, finding.span and f"range: {finding.span}"])
    lines += [f"caveat: {caveat}" for caveat in finding.caveats]
    if finding.over:
        lines.append(f"bottleneck: {finding.cause}")
    if finding.advice:
        lines += terminal.wrap(finding.advice, "advice:", len("advice: "))
    return [*lines, *finding.outlook]
