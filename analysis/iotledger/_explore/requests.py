# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a search asks of the processes that simulate for it, and what they answer."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

from .recording import Recording
from .schedules import Schedule

if TYPE_CHECKING:
    from .baseline import Baseline
    from .timeline import Timeline
    from .work import Work


class Method(enum.Enum):
    """How a schedule is simulated."""

    DESCRIBE = enum.auto()  # without added faults, for the baseline
    OBSERVE = enum.auto()  # without added faults, with a recording of the whole run
    FORK = enum.auto()  # in a copy of a process that has set the run up, with a recording
    UNFORKED = enum.auto()  # as PLAIN, but the faults begin a tick early, as they do in a fork
    RECORD = enum.auto()  # as PLAIN, with a recording
    PLAIN = enum.auto()  # as a scenario that lists the faults
    REPLAY = enum.auto()  # the same from a saved file, with a timeline
    COUNT = enum.auto()  # as PLAIN, with its work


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
    baseline: Baseline | None = None  # None before DESCRIBE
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

    violations: tuple[Violation, ...] = ()  # of the design
    measure: Measure | None = None
    digest: str = ""  # of the tables that say what the design did
    error: Violation | None = None  # why the run says nothing of the design
    first_error: str = ""  # of an earlier attempt at this run
    refusal: str = ""  # why the simulator does not accept the schedule
    has_programs: bool = False  # whether it has a real chaincode
    fork_hazard: str = ""  # what the user's code has that forks would lack or share
    baseline: Baseline | None = None
    recording: Recording = field(default_factory=Recording)
    timeline: Timeline | None = None
    warnings: tuple[str, ...] = ()  # of unknown costs
    work: Work | None = None

    def find(self, label: str) -> Violation | None:
        """Return the violation of a kind, if the run has one."""
        return next((violation for violation in self.violations if violation.label == label), None)


class Trial(NamedTuple):
    """A schedule that has been simulated."""

    schedule: Schedule
    outcome: Outcome
