# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How long a finished build would take on more cores, by the measured times of its steps."""

from __future__ import annotations

import heapq
import re
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Step:
    """A command that ninja has executed."""

    output: str
    seconds: float
    needs: frozenset[str]  # the outputs of the steps that must end before it starts


def read_steps(build: Path) -> list[Step]:
    """Return the executed steps of a build folder, in the order of its build.ninja."""
    seconds = {}
    for line in (build / ".ninja_log").read_text(encoding="utf-8").splitlines()[1:]:
        start_ms, end_ms, _, output, _ = line.split("\t")
        seconds[output] = (int(end_ms) - int(start_ms)) / 1000
    rules = (build / "build.ninja").read_text(encoding="utf-8")
    inputs = {}
    executed = []
    for outputs, sources in re.findall(r"(?m)^build (.+?): \S+(.*)$", rules):
        first, *others = outputs.replace("|", " ").split()
        inputs[first] = sources.replace("|", " ").split()
        for other in others:
            inputs[other] = [first]
        if first in seconds:
            executed.append(first)

    def find_needs(output: str) -> set[str]:
        needs = set()
        for source in inputs.get(output, []):
            needs |= {source} if source in executed else find_needs(source)
        return needs

    return [Step(output, seconds[output], frozenset(find_needs(output))) for output in executed]


def schedule(steps: list[Step], cores: int) -> float:
    """Return the time [s] in which list scheduling ends all steps.

    A free core takes the first step that is ready, as in ninja 1.11.
    """
    waiting = list(steps)
    running: list[tuple[float, str]] = []
    ended: set[str] = set()
    now = 0.0
    while waiting or running:
        ready = [step for step in waiting if step.needs <= ended]
        for step in ready[: cores - len(running)]:
            waiting.remove(step)
            heapq.heappush(running, (now + step.seconds, step.output))
        now, output = heapq.heappop(running)
        ended.add(output)
    return now
