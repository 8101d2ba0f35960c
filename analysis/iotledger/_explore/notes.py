# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The notes of a search: what limits its answer."""

from __future__ import annotations

from typing import Iterable, Iterator, Sequence

from .._base.text import listed, noun, percent
from .findings import Findings
from .recording import Timer, keep_longest
from .requests import Outcome, Trial
from .runner import Runner
from .schedules import write_seconds
from .space import Space

UNTESTED_SHARE = 0.01  # of the activity, from which on a note says that no fault came before it
MOST_TIMERS = 6  # that a note names, the longest first


def list_notes(space: Space, runner: Runner, findings: Findings, base: Outcome) -> Iterator[str]:
    """Yield the notes. @param base the run without added faults"""
    worst = findings.get_worst()
    if worst and worst.replays is False:
        yield f"a plain run of the worst schedule gave another {worst.label}"
    if hidden := findings.count_hidden_kinds():
        yield (
            f"{hidden} {noun(hidden, 'kinds')} of failure had no replay, and so no report; a check "
            "names the kind before a colon, and the details after it"
        )
    if any(error.replays is False for error in findings.list_errors()):
        yield "if your code uses a file that all runs share, search with one job"
    if refusals := [outcome.refusal for _, outcome in findings.tried if outcome.refusal]:
        yield f"{len(refusals)} schedules could not be run: {refusals[0]}"
    if count := len(runner.first_errors):
        yield (
            f"{count} {noun(count, 'runs')} had an error of the search, and succeeded at the "
            f"second attempt: {runner.first_errors[0]}"
        )
    if runner.slowdown:
        yield runner.slowdown
    if space.untested >= UNTESTED_SHARE:
        yield (
            f"{percent(space.untested)} of the activity comes after the last start of a fault; to "
            "test it, set a shorter explore.settle, or let the load go on after the activity"
        )
    outcomes = [base, *(outcome for _, outcome in findings.tried)]
    timers = keep_longest(timer for outcome in outcomes for timer in outcome.recording.timers)
    yield from _tell_timers(space, findings.tried, [*space.timers, *timers])


def _tell_timers(space: Space, tried: Sequence[Trial], timers: Iterable[Timer]) -> Iterator[str]:
    """Yield a note for each reason why no fault has outlasted a timeout."""
    longest = max((fault.duration for schedule, _ in tried for fault in schedule), default=0.0)
    by_advice: dict[str, list[str]] = {}
    for timer in sorted(timers, key=lambda timer: -timer.duration):
        if not timer.is_timeout or timer.duration < longest:
            continue
        obstacles = []
        if timer.duration >= space.longest:
            obstacles.append("explore.longest is too short for that")
        if not space.has_time_for(timer):
            obstacles.append("the run is too short for that and for the recovery")
        advice = ", and ".join(obstacles) or "try more schedules"
        by_advice.setdefault(advice, []).append(f"{timer.name} ({write_seconds(timer.duration)} s)")
    for advice, names in by_advice.items():
        if len(names) > MOST_TIMERS:
            names[MOST_TIMERS - 1 :] = [f"{len(names) - MOST_TIMERS + 1} shorter timers"]
        yield f"no fault outlasted {listed(names, 'or')}; {advice}"
