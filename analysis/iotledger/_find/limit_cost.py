# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a trial is expected to cost, and how far it is.

An estimate uses only the scenario and counts of earlier trials, so a search makes the same runs on
any machine.
"""

from __future__ import annotations

import json
import math
import sys
import time
from pathlib import Path
from typing import NamedTuple, Sequence

from .._base import effort
from .._base.progress import LONG_SECONDS, QUIET_SECONDS, PlainLines, Progress, human_time, outlook
from .._base.text import human
from .._runs.scenario import Scenario

# CPU time [s] of a packet on a server's link; memory [B] of a node by `network.fidelity`, of a
# message and of a transaction. These are rounded up from the figures of doc/scale.rst.
NODE_BYTES = {"packet": 100e3, "message": 10e3}
PACKET_SECONDS, PACKET_BYTES = 40e-6, 1500
MESSAGE_BYTES, TRANSACTION_BYTES = 150, 50e3
CALL_SECONDS = (
    2e-3  # of a real chaincode and the simulator together, rounded up from doc/chaincode.rst
)
MUCH_MEMORY = 1 << 30  # [B]
APART = 1.5  # the ratio of two loads from which their trials tell a slope
FIRST_LINE = 5.0  # [s] after which a log gets a line of progress


class Measured(NamedTuple):
    """What a trial has taken."""

    scenario: Scenario
    load: float
    events: float
    traffic: float  # [B] on the links of servers
    calls: int = 0  # of real chaincodes


class Cost(NamedTuple):
    """Of a run. It may be wrong by a factor of three."""

    seconds: float
    memory: float  # [B]

    @property
    def is_high(self) -> bool:
        """Whether the user is told before the run."""
        return self.seconds >= LONG_SECONDS or self.memory >= MUCH_MEMORY

    def __str__(self) -> str:
        memory = f" and {human(self.memory, 'B')} of memory" if self.memory >= MUCH_MEMORY else ""
        return f"about {human_time(float(f'{self.seconds:.1g}'))}{memory}"


def expect(
    scenario: Scenario, load: float, earlier: Sequence[Measured], is_parameter: bool = False
) -> Cost:
    """By the scenario's size, or by the nearest earlier trials where they took more: what programs
    send, and how large messages are, shows only in a run.

    @param is_parameter whether the load is a program's parameter: until two trials tell, the work
        grows as it does
    """
    core = scenario.core
    fidelity = core.outline.transport.fidelity
    work = core.work
    seconds = effort.expected_seconds(core)
    memory = (
        work.nodes * NODE_BYTES[fidelity]
        + work.messages * MESSAGE_BYTES
        + work.transactions * TRANSACTION_BYTES
    )
    if earlier:
        last, *others = sorted(earlier, key=lambda trial: abs(math.log(trial.load / load)))
        scale = _work(scenario) / _work(last.scenario)
        before = next((trial for trial in others if trial.load < last.load < load), None)
        if is_parameter and not (before and last.load > APART * before.load):
            scale = max(scale, load / last.load)
        events, traffic = last.events * scale, last.traffic * scale
        if before:
            events = max(
                events, _extrapolate(before.load, before.events, last.load, last.events, load)
            )
            traffic = max(
                traffic, _extrapolate(before.load, before.traffic, last.load, last.traffic, load)
            )
        gain = (
            effort.expected_gain(core)
            if fidelity != last.scenario.core.outline.transport.fidelity
            else 1.0
        )
        seconds = max(
            seconds,
            events * effort.EVENT_SECONDS * (gain if fidelity == "packet" else 1 / gain),
            traffic / PACKET_BYTES * PACKET_SECONDS if fidelity == "packet" else 0.0,
        )
        seconds += last.calls * scale * CALL_SECONDS
    return Cost(seconds, memory)


def count_calls(run: Path) -> int:
    """How often real chaincodes were called in the run in a folder."""
    path = run / "logs" / "functions.json"
    return (
        sum(function["calls"] for function in json.loads(path.read_bytes()))
        if path.is_file()
        else 0
    )


def _work(scenario: Scenario) -> float:
    """Return a positive measure of a scenario's load that does not depend on its fidelity."""
    _, one_message = effort.SECONDS["message"]
    return max(effort.load_seconds(scenario.core), one_message)


def _extrapolate(
    first: float, at_first: float, second: float, at_second: float, load: float
) -> float:
    """On the line through two trials. Trials that are close together tell no slope."""
    return (
        at_second + (at_second - at_first) * (load - second) / (second - first)
        if second > APART * first
        else 0.0
    )


class TrialProgress:
    """Shows how far trials are by their simulated time: no run of the same size has ended that
    could tell it.
    """

    def __init__(self, display: Progress, values: str, length: float):
        """@param values as they were announced

        @param length of the simulated time [s]; 0: unknown
        """
        self._display = (
            None if isinstance(display, PlainLines) else display
        )  # a log has the announcement
        self._values, self._length = values, length
        self._began = time.monotonic()
        self._next = FIRST_LINE

    def begin(self, total: int, kept: int, jobs: int, expected: float = 0.0) -> None:
        if self._display:
            self._display.begin(total, kept, jobs)

    def update(
        self,
        done: int,
        failed: int,
        left: float | None,
        share: float,
        simulated: float = 0.0,
        activity: str = "",
    ) -> None:
        elapsed = time.monotonic() - self._began
        if 0 < simulated < self._length:
            share = simulated / self._length
            left = elapsed * (1 / share - 1)
        if self._display:
            self._display.update(done, failed, left, share, simulated, activity)
        elif elapsed >= self._next and share < 1:
            self._next = elapsed + min(elapsed, QUIET_SECONDS)
            print(
                f"still running {self._values}{outlook(left, simulated, activity)}",
                file=sys.stderr,
                flush=True,
            )

    def end(self) -> None:
        if self._display:
            self._display.end()
