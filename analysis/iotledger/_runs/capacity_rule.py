# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Chooses the rate and length of each trial of a load, and ends the search for its capacity.

The search first estimates the peak of the throughput over the offered rate. One trial suffices if
it is moderately overloaded and loses nothing, since its bottleneck then works without a pause and
without waste. Where work fails, the throughput may have collapsed, so more trials enclose the peak.

An overload can serve more than is sustained: fast senders outrun a slow one, and queued messages
share packets. So a check a little below the estimate must show no overload. If it does, further
checks enclose the highest rate without one.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, field, replace
from enum import Enum, auto

from .._subjects.load import FULL
from .capacity_reading import Reading

# All numbers are our choice; `reproduce capacity` shows the error that they lead to.
OVERLOAD = 1.4  # times the expected capacity, at which a trial aims
MODERATE = (1.1, 2.0)  # times the throughput: the offered rates at which one trial suffices
NEAR = 1.15  # times the expected capacity, if failures may make the throughput collapse
RESOLUTION = 1.08  # ratio of two rates between which no further trial is made
SAME = 0.97  # ratio of two throughputs that count as equal
LEVEL = 0.9  # ratio of two throughputs between which there is no collapse
LASTING = 1 / 3  # of a trial's length, before which only successes that cease are half done
FAR_DISCOUNT = 0.85  # far above the capacity, a throughput can be too high by 1 / FEWEST_RESPONSES
CHECKED = 0.9  # times the estimate: the rate of a check
CHECK_LENGTH = 2  # times the length of another trial, if that is cheap
MOST_TRIALS, MOST_CHECKS = 16, 10
MOST_FRUITLESS = 6  # trials at falling rates without any sustained success
CONTROL_OPERATIONS = 4  # of a trial that shows the point almost without the load
FIRST_RATE = 10.0  # [1/s] if the run as written gives no guess
HIGHEST_RATE = 1e6  # [1/s] of one sender, whose interval is at least 1 µs

RESPONSES = 10  # times the time until the first success: the planned length of a trial
FEWEST_RESPONSES = 6  # the same, below which a trial only guides the next one
FEWEST_OPERATIONS, AMPLE_OPERATIONS, MOST_OPERATIONS = 100, 2000, 300_000
CHEAP_SECONDS, MOST_SECONDS = 0.4, 20.0  # estimated CPU time of a trial's load
GROWTH = 4  # times the operations of the last trial, at most, while the rate climbs

UNSUSTAINED = "not even the lowest rate tried was sustained"


class Purpose(Enum):
    """What a trial is for."""

    ESTIMATE = auto()  # the peak of the throughput
    CONTROL = auto()  # whether the point works almost without the load
    CHECK = auto()  # whether a rate overloads the point


@dataclass(frozen=True)
class Step:
    """The load of a trial."""

    rate: float  # [1/s]
    seconds: float
    purpose: Purpose = Purpose.ESTIMATE

    @property
    def operations(self) -> float:
        """How many operations it offers in the mean."""
        return self.rate * self.seconds


@dataclass(frozen=True)
class Design:
    """What a scenario tells about its trials before any run."""

    operation_cost: float  # estimated CPU time [s] of one operation
    second_cost: float  # that of the other loads for one simulated second
    is_alone: bool  # whether there are no other loads
    least_seconds: float = 0.0  # that a trial lasts, whatever its rate
    batch: int = 0  # operations that fill a block
    batch_timeout: float = 0.0  # [s]

    def predict_response(self, response: float, earlier_rate: float, rate: float) -> float:
        """Return the time until the first success [s] at a rate, from that at an earlier rate."""
        if not self.batch:
            return response
        before, after = (min(self.batch / tps, self.batch_timeout) for tps in (earlier_rate, rate))
        filling = min(response, before)  # a block that is cut by its size in bytes fills sooner
        return response - filling + filling * after / before

    def find_shortest(self, rate: float, effort: float = 1.0) -> float:
        """Return the length [s] of a trial that has enough operations, and more if it is cheap.

        @param effort by which the length of a cheap trial is multiplied
        """
        # Beside other loads, the search has to tell a slight overload from chance.
        budget = CHEAP_SECONDS if self.is_alone else GROWTH * CHEAP_SECONDS
        cheap = min(budget / self._cost(rate), AMPLE_OPERATIONS / rate)
        return max(effort * cheap, self._fewest / rate)

    def find_longest(self, rate: float) -> float:
        """Return the length [s] that bounds a trial's time and memory."""
        needed = max(GROWTH * self._fewest, RESPONSES * self.batch)
        budget = max(MOST_SECONDS, needed * self.operation_cost)
        return min(budget / self._cost(rate), MOST_OPERATIONS / rate)

    @property
    def _fewest(self) -> float:
        """The fewest operations of a trial. They are fewer if each takes long to simulate."""
        affordable = MOST_SECONDS / self.operation_cost
        return max(min(affordable, FEWEST_OPERATIONS), FEWEST_OPERATIONS / GROWTH)

    def _cost(self, rate: float) -> float:
        return rate * self.operation_cost + self.second_cost


@dataclass(frozen=True)
class Trial:
    """A finished run at a chosen load."""

    step: Step
    reading: Reading

    @property
    def offered(self) -> float:
        """The rate at which operations did arrive [1/s]."""
        return self.reading.offered / self.step.seconds

    @property
    def throughput(self) -> float:
        """The rate of successes [1/s]."""
        reading = self.reading
        # Successes that ceased too soon to show a rate count over the whole trial.
        if reading.span < min(FEWEST_RESPONSES * reading.response, LASTING * self.step.seconds):
            return reading.succeeded / self.step.seconds
        return min(reading.throughput, self.offered)

    @property
    def sustained(self) -> float:
        """The throughput, unless it ceased early or came at the expense of other loads [1/s]."""
        reading = self.reading
        has_ceased = reading.span < LASTING * self.step.seconds
        is_unfair = reading.is_overloaded and not reading.is_alone
        return 0.0 if has_ceased or is_unfair else self.throughput

    @property
    def merit(self) -> float:
        """The sustained throughput [1/s], less its possible error far above the capacity."""
        return FAR_DISCOUNT * self.sustained if self.is_far else self.sustained

    @property
    def is_far(self) -> bool:
        """Whether it offered far more than it sustained."""
        return self.offered > MODERATE[1] * self.sustained

    @property
    def failed(self) -> float:
        """The share of the operations that did not succeed."""
        return 1 - self.reading.succeeded / self.reading.offered if self.reading.offered else 0.0

    @property
    def keeps_up(self) -> bool:
        """Whether it shows no overload, and its successes took no longer than their arrivals."""
        return self._keeps_up_within(RESOLUTION)

    @property
    def is_slightly_late(self) -> bool:
        """Whether it fell behind so little that the wait of its last operations may explain it."""
        return not self.keeps_up and self._keeps_up_within(RESOLUTION**2)

    def _keeps_up_within(self, ratio: float) -> bool:
        is_in_time = ratio * self.sustained * self.step.seconds > self.reading.succeeded
        return is_in_time and not self.reading.is_overloaded

    @property
    def is_lossless(self) -> bool:
        """Whether nearly all operations succeeded in the end."""
        return self.reading.succeeded >= SAME * self.reading.offered


@dataclass(frozen=True)
class Peak:
    """The end of a search."""

    trial: Trial  # that decides
    is_lower_bound: bool = False
    reason: str = ""  # why no rate is sustained; empty if one is

    @property
    def rate(self) -> float:
        """The capacity [1/s]."""
        return 0.0 if self.reason else self.trial.sustained


@dataclass
class Search:
    """The trials of one load so far."""

    design: Design
    written: Reading  # of the run as written
    trials: list[Trial] = field(default_factory=list)
    control: Trial | None = None
    checks: list[Trial] = field(default_factory=list)

    def record(self, trial: Trial) -> None:
        """Add the trial that `decide` has asked for."""
        if trial.step.purpose is Purpose.CONTROL:
            self.control = trial
        elif trial.step.purpose is Purpose.CHECK:
            self.checks.append(trial)
        else:
            self.trials.append(trial)

    def decide(self) -> Step | Peak:
        """Return the next trial, or the result."""
        estimate = self._estimate()
        if isinstance(estimate, Step) or estimate.is_lower_bound or not estimate.rate:
            return estimate
        return self._confirm(estimate)

    def _confirm(self, estimate: Peak) -> Step | Peak:
        """Accept an estimate whose check passes, or else find the highest rate that passes."""
        if not self.checks:
            return self._plan_check(CHECKED * estimate.rate)
        if repeat := self._plan_repeat():
            return repeat
        checks = {check.step.rate: check for check in self.checks}.values()  # a repeat decides
        # Each check lies between the last one that passed and the last one that did not.
        passed = [check for check in checks if check.keeps_up]
        behind = [check for check in checks if not check.keeps_up]
        if not behind:
            return estimate
        above = behind[-1]
        is_over = len(checks) >= MOST_CHECKS
        if not passed:
            if is_over:
                return Peak(above, reason=UNSUSTAINED)
            served = above.step.rate / min(1 + above.reading.excess, GROWTH)
            return self._plan_check(CHECKED * served)
        gap = above.step.rate / passed[-1].step.rate
        if is_over or gap <= RESOLUTION:
            return Peak(max(passed, key=lambda check: check.sustained))
        return self._plan_check(math.sqrt(gap) * passed[-1].step.rate)

    def _plan_repeat(self) -> Step | None:
        """Lengthen the last check once, if it was slightly late and may be much longer."""
        *earlier, last = self.checks
        step = last.step
        if not last.is_slightly_late or any(check.step.rate == step.rate for check in earlier):
            return None
        seconds = min(GROWTH * step.seconds, self.design.find_longest(step.rate))
        is_much_longer = seconds > CHECK_LENGTH * step.seconds
        return _round(replace(step, seconds=seconds)) if is_much_longer else None

    def _plan_check(self, rate: float) -> Step:
        seconds = max(self._find_length(rate), self.design.find_shortest(rate, CHECK_LENGTH))
        return _round(Step(rate, min(seconds, self.design.find_longest(rate)), Purpose.CHECK))

    def _estimate(self) -> Step | Peak:
        """Return the next trial in the search for the peak of the throughput, or that peak."""
        if not self.trials:
            return self._begin()
        last = self.trials[-1]
        valid = sorted(filter(self._is_long, self.trials), key=lambda trial: trial.step.rate)
        top = max((trial.merit for trial in valid), default=0.0)
        is_over = len(self.trials) >= MOST_TRIALS
        if not self._is_long(last) and not is_over:
            return self._lengthen(last, has_bracket=top > 0)
        if not top:
            return self._descend(last, is_over or len(valid) >= MOST_FRUITLESS)
        equals = [trial for trial in valid if trial.merit >= SAME * top]
        if saturated := next(filter(_is_saturated, equals), None):
            return Peak(saturated)
        place = valid.index(equals[0])
        below = valid[place - 1] if place else None
        above = valid[place + 1] if place + 1 < len(valid) else None
        if is_over:
            return Peak(equals[0])
        return self._enclose(below, equals[0], above)

    def _begin(self) -> Step:
        """Aim above the rate at which the busiest resource is full, by the utilization law."""
        written = self.written
        rate = FIRST_RATE
        if written.throughput and written.busy:
            rate = min(OVERLOAD * written.throughput / written.busy, HIGHEST_RATE)
        # The run as written may have had a backlog, so its latency is not trusted far.
        blocks = min(RESPONSES * self.design.batch, GROWTH * AMPLE_OPERATIONS) / rate
        most = max(2 * self.design.find_shortest(rate), blocks, self.design.least_seconds)
        return _round(Step(rate, min(self._plan(rate).seconds, most)))

    def _lengthen(self, short: Trial, has_bracket: bool) -> Step:
        """Repeat a trial that was too short, at another rate if it was far from the capacity."""
        if not has_bracket and short.throughput:
            excess = short.offered / short.throughput
            if excess > MODERATE[1]:
                return self._plan(OVERLOAD * short.throughput)
            if excess < MODERATE[0] and isinstance(higher := self._climb(short), Step):
                return higher
        return self._plan(short.step.rate)

    def _descend(self, last: Trial, is_over: bool) -> Step | Peak:
        """Lower the rate while nothing is sustained, unless a control shows that it is in vain."""
        # Successes that have ceased still show how fast they were served.
        if last.reading.is_alone and last.throughput and not is_over:
            return self._plan(min(last.step.rate / OVERLOAD, CHECKED * last.throughput))
        if self.control is None:
            seconds = max(last.step.seconds, CONTROL_OPERATIONS)
            return _round(Step(CONTROL_OPERATIONS / seconds, seconds, Purpose.CONTROL))
        control = self.control.reading
        if control.is_overloaded and not control.is_alone:
            return Peak(self.control, reason="the other loads overload the point on their own")
        has_succeeded = any(trial.reading.succeeded for trial in (*self.trials, self.control))
        if control.offered and not has_succeeded:
            return Peak(self.control, reason="no operation succeeds, even at a light load")
        if is_over:
            return Peak(last, reason=UNSUSTAINED)
        return self._plan(min(last.step.rate, last.throughput or math.inf) / GROWTH)

    def _enclose(self, below: Trial | None, best: Trial, above: Trial | None) -> Step | Peak:
        """Go on from the trial with the highest throughput, and from its neighbors in rate."""
        # Failures that do not depend on the load, such as link errors, show at a lower rate too.
        success = below.sustained / below.offered if below and below.sustained else 1.0
        knee = best.sustained / success
        gap = above.step.rate / best.step.rate if above else math.inf
        if best.offered > RESOLUTION * NEAR * knee:
            return self._plan(knee * (OVERLOAD if best.is_lossless and best.is_far else NEAR))
        if best.offered > knee * (RESOLUTION if best.is_lossless else 1 / SAME):
            # Unless a resource is saturated, the failures may have another cause than overload.
            if gap > RESOLUTION * NEAR and best.reading.busy < FULL:
                return self._plan(NEAR * best.step.rate)
            return Peak(best)
        if above is None:
            return self._climb(best)
        is_level = above.sustained >= LEVEL * best.sustained
        if gap <= RESOLUTION or (is_level and gap <= RESOLUTION * NEAR):
            return Peak(best)
        factor = min(math.sqrt(gap), NEAR) if is_level else math.sqrt(gap)
        return self._plan(factor * best.step.rate)

    def _climb(self, best: Trial) -> Step | Peak:
        """Raise the rate after a trial that kept up, as far as a trial's size allows."""
        if best.reading.is_overloaded:  # such as one slow sender, which the total hardly shows
            return Peak(best)
        lowest = OVERLOAD * best.step.rate
        rate = min(lowest / max(best.reading.busy, 1e-3), HIGHEST_RATE)
        most = max(GROWTH * best.step.operations, RESPONSES * self.design.batch)
        while rate > lowest:
            if self._find_length(rate) <= min(most / rate, self.design.find_longest(rate)):
                return self._plan(rate)
            rate /= OVERLOAD
        needed = FEWEST_RESPONSES / RESPONSES * self._find_length(lowest)
        if lowest > HIGHEST_RATE or needed > self.design.find_longest(lowest):
            return Peak(best, is_lower_bound=True)
        return self._plan(lowest)

    def _plan(self, rate: float) -> Step:
        rate = min(rate, HIGHEST_RATE)
        return _round(Step(rate, min(self._find_length(rate), self.design.find_longest(rate))))

    def _find_length(self, rate: float) -> float:
        """Return the length [s] in which a trial's start and end hardly count."""
        design = self.design
        if self.trials:
            reading, earlier_rate = self.trials[-1].reading, self.trials[-1].step.rate
        else:
            reading, earlier_rate = self.written, self.written.throughput or rate
        response = design.predict_response(reading.response, earlier_rate, rate)
        shortest = min(design.find_shortest(rate), design.find_longest(rate))
        return max(shortest, RESPONSES * response, design.least_seconds)

    def _is_long(self, trial: Trial) -> bool:
        """Return whether a trial was long enough to count, or as long as one may be."""
        step, reading = trial.step, trial.reading
        if step.seconds >= SAME * self.design.find_longest(step.rate):
            return True
        is_settled = step.seconds >= SAME * self.design.least_seconds
        return is_settled and max(step.seconds, reading.span) >= FEWEST_RESPONSES * reading.response


def _is_saturated(trial: Trial) -> bool:
    """Return whether a trial's throughput is the capacity, without any further trial."""
    lowest, highest = MODERATE
    return trial.is_lossless and lowest <= trial.offered / trial.sustained <= highest


def _round(step: Step) -> Step:
    """Return a step with three digits, which name its folder."""
    return replace(step, rate=float(f"{step.rate:.3g}"), seconds=float(f"{step.seconds:.3g}"))
