# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a search asks of the processes that simulate for it, and what they answer."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

from .schedules import Schedule

if TYPE_CHECKING:
    from .baseline import Baseline
    from .timeline import Timeline


class Method(enum.Enum):
    """How a schedule is simulated."""

    OBSERVE = enum.auto()  # without added faults, for the baseline
    FORK = enum.auto()  # in a copy of a process that has set the run up, as a script adds faults
    PLAIN = enum.auto()  # as a scenario that lists the faults
    REPLAY = enum.auto()  # the same from a saved file, with a timeline


@dataclass(frozen=True)
class Job:
    """What all runs of a search share."""

    identity: str  # a process serves only one job
    scenario_yaml: str = field(repr=False)  # resolved, without its faults
    own_faults: str  # the scenario's, as a list in JSON
    requirement: str  # a condition; empty: none
    quantity: str  # of which the worst is searched; empty: none
    directory: str  # from which files are named
    path: tuple[str, ...]  # where modules are found
    object_names: tuple[str, ...]  # of a script's objects
    pickled: bytes = field(repr=False)  # these objects
    environment: tuple[tuple[str, str], ...]  # what another machine needs of this one's
    keeps_programs: bool = True  # whether real chaincodes go on from run to run
    baseline_origin: float = 0.0  # [s] as `Baseline.origin`
    slowest: tuple[tuple[str, float], ...] = ()  # as `Baseline.slowest`
    patience: float | None = None  # [s] of real time for a run; None: no limit


class Request(NamedTuple):
    """One run."""

    job: Job
    method: Method
    schedule: Schedule = ()
    file: str = ""  # to replay


class Violation(NamedTuple):
    """One way in which a run has failed."""

    label: str  # the same for all failures of its kind
    text: str


class Measure(NamedTuple):
    """A run's value of the quantity of which the worst is searched."""

    badness: float  # the value, or its negative if higher values are better
    value: float  # in the base unit
    label: str
    text: str  # the value with its unit


@dataclass(frozen=True)
class Outcome:
    """What a run has shown."""

    violations: tuple[Violation, ...] = ()
    measure: Measure | None = None
    digest: str = ""  # of the tables that say what the design did
    refusal: str = ""  # why the simulator does not accept the schedule
    has_programs: bool = False  # whether it has a real chaincode
    baseline: Baseline | None = None
    timeline: Timeline | None = None

    def find(self, label: str) -> Violation | None:
        """Return the violation of a kind, if the run has one."""
        return next((violation for violation in self.violations if violation.label == label), None)
