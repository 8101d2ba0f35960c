# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes a case smaller while it keeps its first difference.

Steps keep their times, and outages and timers stay, so that no step moves to a timer's edge.
"""

from __future__ import annotations

import asyncio
import contextlib
from dataclasses import replace
from typing import Awaitable, Callable, Sequence

from .case import Case
from .outcome import FAILURE, find_differences
from .trial import Trial, Verdict

Compare = Callable[[Case], Awaitable[Trial]]
Part = tuple[str, int]  # a field of a case, and an index in it

OPTIONAL_ACTIONS = ("publish", "subscribe", "unsubscribe")
KEPT_OPTIONS = ("connection", "restart_timeout", "keepalive_interval", "allow_anonymous")


async def reduce(trial: Trial, compare: Compare, seconds: float) -> Trial:
    """Return the smallest trial with the same difference that is found within the time."""
    place = find_differences(trial.real.outcome, trial.other)[0]
    failures = (FAILURE in trial.real.outcome, FAILURE in trial.other)

    async def attempt(case: Case) -> Trial | None:
        result = await compare(case)
        is_alike = (
            result.verdict is Verdict.DIFFERS
            and place in find_differences(result.real.outcome, result.other)
            and failures == (FAILURE in result.real.outcome, FAILURE in result.other)
        )
        return result if is_alike else None

    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            while True:
                # A real run takes long, so try each part alone at once, and then their unions.
                case = _truncate(trial.case, place[0])
                parts = _optional_parts(case)
                results = await asyncio.gather(*(attempt(_remove(case, [part])) for part in parts))
                needless = [part for part, result in zip(parts, results) if result]
                unions = [needless[:count] for count in range(len(needless), -1, -1)]
                results = await asyncio.gather(*(attempt(_remove(case, union)) for union in unions))
                trial = next(filter(None, results), trial)
                if results[0] or not any(results):
                    break
    return trial


def _truncate(case: Case, time: float) -> Case:
    end = next((step.time for step in case.steps if step.time > time), case.duration)
    return replace(case, duration=end, steps=tuple(step for step in case.steps if step.time < end))


def _optional_parts(case: Case) -> list[Part]:
    parts = [("clients", index) for index in range(len(case.clients))]
    for index, step in enumerate(case.steps):
        if step.action in OPTIONAL_ACTIONS:
            parts.append(("steps", index))
    for field in ("options", "bridges", "acl"):
        for index, line in enumerate(getattr(case, field)):
            if line.split()[0] not in KEPT_OPTIONS:
                parts.append((field, index))
    return parts


def _remove(case: Case, parts: Sequence[Part]) -> Case:
    removed = {case.clients[index].name for field, index in parts if field == "clients"}
    kept = {}
    for field in ("clients", "steps", "options", "bridges", "acl"):
        values = enumerate(getattr(case, field))
        kept[field] = tuple(value for index, value in values if (field, index) not in parts)
    kept["steps"] = tuple(step for step in kept["steps"] if step.actor not in removed)
    # A scenario needs a device.
    kept["clients"] = kept["clients"] or case.clients[:1]
    return replace(case, **kept)
