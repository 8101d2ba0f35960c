# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`Value`: a number with all that a reader must know about it, and `Metric`: what it is of."""

from __future__ import annotations

import enum
import math
from dataclasses import dataclass, field, replace
from typing import Callable, Iterator, Mapping, NamedTuple, Sequence

from .._base.quantities import ROUNDING
from .clusters import Bounds
from .intervals import PRINTED, Interval, Spread

NEVER_ENDED, INFINITE = "never ended", "infinite"
WIDE = 1.25  # a value is unreliable if a longer run may give this many times more, or less
NOTABLE = 0.05  # the share of a value from which a note says how far a longer run may move it
CHANCE = "its confidence interval is wide"
PHASES = "the senders' phases are drawn only once per run"


class Status(enum.Enum):
    """What kind of number a value is."""

    EXACT = "exact"  # for this run
    ZERO = "zero"  # because nothing of the kind happened
    # A wait never ended, what the value leaves out would make it worse, or it is "over N".
    BOUND = "bound"
    UNRELIABLE = "unreliable"
    NOT_APPLICABLE = "not applicable"


class LeftOut(NamedTuple):
    """What a value would be if it counted some operations that it leaves out."""

    reason: str  # such as "8.3 % of the messages got no answer"
    number: float


class Caveat(NamedTuple):
    """Why a longer run may give another number, and the range in which that number may lie."""

    reason: str
    low: float = -math.inf
    high: float = math.inf
    advice: str = ""  # for the answer's notes: sentences, the last without its full stop
    is_of_sampling: bool = False  # whether it is only about the number of operations

    @property
    def is_wide(self) -> bool:
        """Whether the range is wide enough to matter without any condition."""
        return self.high > WIDE * self.low


def _of_sampling(reason: str, interval: Interval) -> Caveat:
    return Caveat(reason, interval.low, interval.high, is_of_sampling=True)


@dataclass(frozen=True)
class Value:
    """A statistic of a quantity at one point of a sweep, over one run or all of them."""

    number: float = math.nan
    """In the base unit. It is infinite for a wait that never ended, and NaN if there is none."""
    count: int = 0
    """The number of values that it rests on."""
    ci95: float = math.nan
    """Half the width of the 95 % confidence interval, which needs repetitions."""
    runs: Mapping[int, float] = field(default_factory=dict)
    """The number of each run by itself."""
    failed: float = 0.0
    """The share of the operations that it leaves out because they failed."""
    unended: str = ""
    """What stands in place of an infinite number, such as `never ended in 1 of 2 runs`."""
    left_out: LeftOut | None = None
    """The number with the operations that failed or have not ended, if that is worse."""
    in_flight: LeftOut | None = None
    """The same without those that failed."""
    caveats: Sequence[Caveat] = ()
    missing: str = ""
    """Why there is no number, if a reason is known."""
    spread: Spread | None = None
    """How much its runs differ, or the batches of its only run."""
    phases: Spread | None = None
    """How much the parts of a cycle differ, in a single run of periodic senders."""
    highest: float = math.inf
    """What it cannot exceed."""
    bounds: Bounds | None = field(default=None, repr=False)
    """What its independent trials allow, if some of its values belong to the same trial."""
    offered: float = math.nan
    """If it is the throughput of an open loop: the mean rate that was offered [1/s]."""
    attempts: int = 0
    """If it is a share: of how many."""
    is_lower_bound: bool = False
    """Whether the true value is higher, by an unknown amount: it is "over N"."""
    full: str | None = None
    """If it is a capacity: the resource or queue that was full at it; empty if none was."""

    @property
    def is_capacity(self) -> bool:
        """Whether trials at other loads have measured it."""
        return self.full is not None

    @property
    def trials(self) -> int:
        """The number of its independent trials; if some are phases, the number of these."""
        if not self.bounds:
            return self.count
        return self.bounds.clusters.phases or len(self.bounds.clusters.sizes)

    @property
    def has_phases(self) -> bool:
        """Whether longer runs would repeat its trials, so that only repetitions add any."""
        return bool(self.bounds and self.bounds.clusters.phases)

    def _spreads(self) -> Iterator[tuple[str, Spread | Bounds]]:
        """Yield each source of a confidence interval, after what its width means."""
        if self.spread:
            yield CHANCE, self.spread
        if self.phases:
            yield PHASES, self.phases
        if self.bounds:
            yield PHASES if self.has_phases else CHANCE, self.bounds

    def chance(self, confidence: float) -> Interval:
        """Return the confidence interval for runs of this length."""
        ends = [self.number]
        for _, spread in self._spreads():
            ends += spread.interval(confidence)
        return Interval(min(ends), min(max(ends), self.highest))

    def interval(self, confidence: float = PRINTED) -> Interval:
        """Return the interval of the long-run figure: that of chance, widened by the caveats."""
        if self.is_lower_bound:
            return Interval(self.chance(confidence).low, math.inf)
        low = min([self.number, *(caveat.low for caveat in self.caveats)])
        high = max([self.number, *(caveat.high for caveat in self.caveats)])
        if math.isfinite(self.number):
            chance = self.chance(confidence)
            low += chance.low - self.number
            high += chance.high - self.number
        return Interval(max(low, 0.0) if self.number >= 0 else low, min(high, self.highest))

    def reaching(self, other: float, reason: str) -> Value:
        """Return this value with the caveat that a longer run may give another number."""
        if not abs(other - self.number) > ROUNDING * abs(self.number):
            return self
        caveat = Caveat(reason, min(self.number, other), max(self.number, other))
        return replace(self, caveats=[*self.caveats, caveat])

    def as_share(self, trials: float) -> Value:
        """Return this value as a share of some attempts, which has exact bounds."""
        return replace(
            self,
            spread=self.spread and replace(self.spread, trials=trials),
            phases=self.phases and replace(self.phases, trials=trials),
            highest=1.0,
            attempts=round(trials),
        )

    def doubts(self, confidence: float) -> list[Caveat]:
        """Return the caveats together with those of chance. The last one combines them all."""
        of_chance = [
            _of_sampling(reason, spread.interval(confidence)) for reason, spread in self._spreads()
        ]
        grave = [caveat for caveat in self.caveats if caveat.advice or math.isinf(caveat.high)]
        others = [caveat for caveat in self.caveats if caveat not in grave]
        combined = _of_sampling(CHANCE, self.interval(confidence))
        return [*grave, *of_chance, *others, combined]

    @property
    def unreliable(self) -> str:
        """Why a longer run may give a very different number; empty if nothing suggests that."""
        is_estimate = self.number > 0 and not self.is_lower_bound
        doubts = self.doubts(PRINTED) if is_estimate else self.caveats
        return next((caveat.reason for caveat in doubts if caveat.is_wide), "")

    @property
    def advice(self) -> str:
        """The advice of the first caveat that has any; empty if none has."""
        return next((caveat.advice for caveat in self.caveats if caveat.advice), "")

    @property
    def status(self) -> Status:
        """The most important thing to know about the number."""
        if self.unended or self.left_out or self.is_lower_bound:
            return Status.BOUND
        if math.isnan(self.number):
            return Status.NOT_APPLICABLE
        if self.unreliable:
            return Status.UNRELIABLE
        return Status.EXACT if self.number else Status.ZERO


@dataclass(frozen=True)
class Metric:
    """One statistic of one quantity of a result, such as the p95 latency of the round `create`."""

    evaluate: Callable[[int, int | None], Value]
    """Returns the value at a point: of one run, or of all runs if the run is None. Only the
    latter has its spread and caveats."""
    label: str  # such as "p95 latency of create"; a condition can use it
    statistic: str
    unit: str  # as in summary.csv
    is_share: bool = False
    better: str = ""
    row: str = ""  # its name in summary.csv, if it has one
    measure: str = ""  # the label without the subject, if it has one
    subject: str = ""
    counted: str = ""  # what a rate counts, such as "messages"
    # The operations that it covers. Metrics of the same operations have the same text here.
    operations: str = ""
    # Whether an answer shows it only if it is worse than the other metrics of its term.
    is_minor: bool = False
    is_occasional: bool = False  # as `Family` has it
    is_recorded: bool = False  # by a device program
    is_steady: bool = False  # whether it leaves out the warm-up
    is_of_delivered: bool = False  # whether it is a latency that leaves out lost messages
    is_sequential: bool = False  # whether its operations run one after another
    to: str = ""  # the subscribers to which its operations are limited, if any
    is_end_to_end: bool = False  # as `Activity` has it
    is_capacity: bool = False  # whether trials at other loads have measured it, and not the runs

    def glance(self, point: int, runs: Sequence[int]) -> Value:
        """Return the value of all runs of a point, but perhaps without intervals and caveats.

        These take most of the time, and few of the many minor metrics need them.
        """
        return self.evaluate(point, runs[0] if self.is_minor and len(runs) == 1 else None)
