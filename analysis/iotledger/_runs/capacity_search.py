# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures capacities: the highest rates of successful operations that loads sustain.

C++ makes the scenario of each trial, `capacity_rule` chooses the trials, and `capacity_reading`
reads their tables.
"""

from __future__ import annotations

import json
import shutil
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Mapping, Sequence

from .. import _core
from .._base import effort
from .._base.progress import Progress
from .._results import merge
from .._store.capacity_table import READING
from .._subjects.tables import Tables
from . import capacity_reading, executors, variants
from .capacity_reading import Reading
from .capacity_rule import Design, Peak, Search, Step, Trial
from .fork_server import SERVERS
from .plan import Plan
from .scenario import Scenario

# Our choice of a trial's least length: times the burst that a rate limit lets pass once, and times
# the wait for the other loads, if a load cannot start with them.
BURSTS, STARTS = 15, 5
LONGEST_BURST = 10.0  # [s] that lengthens a trial; a longer one is cut to fit the trial
LARGEST_KEPT_RUN = 1_000_000  # [B]; of a larger one, only the scenario and the reading stay


@dataclass(frozen=True)
class Request:
    """One capacity to measure."""

    scenario: Scenario  # of one point, without a sweep
    load: str  # a name of outline.loads
    run: int  # the repetition, whose random numbers the trials use
    folder: Path  # for the trials of this request alone; those that are there are reused
    written: Path  # the folder of the finished run as written, for a first guess


@dataclass(frozen=True)
class Capacity:
    """The highest rate of successes that a load sustains, without the scenario's faults."""

    rate: float  # [1/s]; 0 if nothing succeeds at any load, or if the other loads alone overload
    is_lower_bound: bool  # it kept up with the highest rate tried: "over N"
    kind: str  # of the resource or queue that was full, as `load.NAMES` has it; empty if none
    node: str
    offered: float = 0.0  # [1/s] in the deciding trial, which also tells what was full
    failed: float = 0.0  # the share of its operations that did not succeed
    reason: str = ""  # why the rate is 0


def measure(
    requests: Sequence[Request],
    jobs: int | None = None,
    executor: Any = None,
    progress: Progress | None = None,
    options: Mapping[str, Any] | None = None,
) -> list[Capacity]:
    """Return the capacity for each request. A repeated call executes nothing.

    @param progress begins and ends once for each set of trials that run side by side
    @param options of `sweeps.make_plan`; trials write no traces
    @throws SweepError, SweepInterrupted; ValueError if a load has an obstacle
    """
    options = {name: value for name, value in (options or {}).items() if name != "traces"}
    measurements = [_Measurement(request, options) for request in requests]
    with SERVERS.kept(), executors.opened(executor, jobs) as (executor, jobs):
        while plans := [plan for measurement in measurements if (plan := measurement.advance())]:
            plans.sort(key=lambda plan: -sum(plan.costs.values()))
            variants.make_runs(plans, jobs, progress, executor)
    return [measurement.get_capacity() for measurement in measurements]


class _Measurement:
    """The search of one request, and its trials on disk."""

    def __init__(self, request: Request, options: Mapping[str, Any]):
        self._request = request
        self._options = options
        outline = request.scenario.core.outline
        self._load = next(load for load in outline.loads if load.name == request.load)
        written = Tables(request.written)
        self._start = 0.0
        if not self._load.is_alone:
            self._start = capacity_reading.find_start(written, self._load, outline.loads)
        self._search = Search(self._describe(outline), capacity_reading.read(written, self._load))
        self._next = self._search.decide()
        self._running: Plan | None = None

    def advance(self) -> Plan | None:
        """Read the trials that are there, and return the first that is not; None at the end."""
        while isinstance(self._next, Step):
            plan = self._running or self._make_plan(self._next)
            reading = _load_reading(plan)
            if reading is None and self._running is None:
                self._running = plan
                return plan
            self._running = None
            self._search.record(Trial(self._next, reading or self._read(self._next, plan)))
            self._next = self._search.decide()
        return None

    def get_capacity(self) -> Capacity:
        """Return the result of a search that has ended."""
        peak = self._next
        assert isinstance(peak, Peak)
        trial = peak.trial
        full = ("", "") if peak.is_lower_bound else (trial.reading.kind, trial.reading.node)
        return Capacity(
            peak.rate, peak.is_lower_bound, *full, trial.offered, trial.failed, peak.reason
        )

    def _make_scenario(self, step: Step) -> _core.Scenario:
        core, name = self._request.scenario.core, self._load.name
        burst = step.seconds / BURSTS
        return _core.make_trial(core, name, step.rate, step.seconds, self._start, burst)

    def _find_burst(self, step: Step) -> float:
        """Return how much of its rate [s] a rate limit lets pass at once in a trial."""
        mqtt = self._make_scenario(step).outline.mqtt
        return mqtt.rate_burst_s if mqtt else 0.0

    def _make_plan(self, step: Step) -> Plan:
        request = self._request
        scenario = Scenario(self._make_scenario(step), request.scenario.objects)
        folder = request.folder / f"{step.rate:g}-per-s-for-{step.seconds:g}s"
        return variants.make_plan(scenario, folder, [request.run], **self._options)

    def _describe(self, outline: _core.Outline) -> Design:
        """Return the design, with the costs that the estimates of three trials imply."""
        # A round's trial may need earlier rounds to be as long as itself, once it outgrows them.
        count = 10_000 if self._load.name in [load.label for load in outline.rounds] else 10
        steps = (Step(count / 10, 10), Step(count / 5, 10), Step(count / 10, 20))
        base, faster, longer = (effort.expected_seconds(self._make_scenario(s)) for s in steps)
        burst = self._find_burst(Step(1, BURSTS * LONGEST_BURST))
        ledger = outline.ledger if self._load.fills_blocks else None
        return Design(
            operation_cost=max((faster - base) / count, effort.EVENT_SECONDS),
            second_cost=max(longer - faster, 0.0) / 10,
            is_alone=self._load.is_alone,
            least_seconds=max(BURSTS * burst, 0.0 if self._load.can_wait else STARTS * self._start),
            batch=ledger.batch_count if ledger else 0,
            batch_timeout=ledger.batch_timeout_s if ledger else 0.0,
        )

    def _read(self, step: Step, plan: Plan) -> Reading:
        """Read a finished trial, and store the reading."""
        (task,) = plan.tasks
        folder = Path(task.folder)
        reading = capacity_reading.read(Tables(folder), self._load, self._find_burst(step))
        stored = {"digest": task.digest, "reading": asdict(reading)}
        merge.write_text(plan.out / READING, json.dumps(stored, indent=2) + "\n")
        if sum(file.stat().st_size for file in folder.iterdir()) > LARGEST_KEPT_RUN:
            shutil.rmtree(folder)
        return reading


def _load_reading(plan: Plan) -> Reading | None:
    """Return the stored reading of a trial, if it is of this scenario, run and build."""
    try:
        stored = json.loads((plan.out / READING).read_text(encoding="utf-8"))
        return Reading(**stored["reading"]) if stored["digest"] == plan.tasks[0].digest else None
    except (OSError, ValueError, KeyError, TypeError):
        return None
