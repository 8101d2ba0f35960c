# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Why a longer run of the same scenario may give another value."""

from __future__ import annotations

import math
from typing import Iterator, Sequence

import numpy as np
from numpy.typing import NDArray

from .._base.described import FAULTS
from .._base.frames import selected
from .._base.quantities import Z_975, percentile_interval, percentile_of
from .._base.text import amount, noun, percent
from .._subjects import flows, periods
from .._subjects.flows import Flow, Operations
from .._subjects.subject import Tables, once
from . import backlog
from .samples import share_of
from .value import WIDE, Caveat

GROWING = "a queue is still growing at the end of the run"
LONG_TAIL = 0.05  # share of a throughput's time that may pass after the last start


def statistic_of(values: NDArray[np.float64], statistic: str) -> float:
    """Return mean, min, max or a percentile of some values; NaN if there are none."""
    if not len(values):
        return math.nan
    share = share_of(statistic)
    if share is not None:
        return percentile_of(values, share)
    return float(getattr(values, statistic)())


def of_latency(
    tables: Tables, flow: Flow, point: int, operations: Operations, statistic: str, number: float
) -> Iterator[Caveat]:
    """Yield the caveats of a latency, the most specific first."""
    if not math.isfinite(number):
        return
    role = flow.activity.sender(flow.group)
    duration, _ = periods.load_of(tables, point, role)
    if (periods.senders(tables, point, role)["cycle_s"] > duration).any():
        yield Caveat("the run is shorter than one cycle of the traffic", number)
    if _is_growing(tables, flow, point, operations):
        yield Caveat(GROWING, number)
    if point in _points_with_faults(tables):  # the values are no sample of one distribution
        return
    yield from _of_start(flow, operations, statistic, number)
    latencies = selected(operations.latencies, operations.is_good)
    if len(latencies):
        reason = f"it rests on only {_count(len(latencies), flow)}"
        yield Caveat(reason, *_sampling_range(latencies, statistic, number))


def _of_start(
    flow: Flow, operations: Operations, statistic: str, number: float
) -> Iterator[Caveat]:
    """Compare a latency with that of the later operations, which a longer run has more of.

    The cold start may outlast the warm-up, so the second half of the steady time counts too.
    """
    is_steady = operations.is_good & operations.is_steady
    if not 0 < is_steady.sum() < operations.is_good.sum():
        return
    latencies, begins = operations.latencies[is_steady], operations.begins[is_steady]
    after = statistic_of(latencies, statistic)
    late = statistic_of(latencies[begins >= (begins.min() + begins.max()) / 2], statistic)
    said = f"it is {amount(after, 's')} after the warm-up and {amount(late, 's')} near the end"
    advice = ""
    if WIDE * after < number and len(latencies) >= backlog.FEWEST:
        advice = (
            f"The start of the run raises the {statistic} latency of {flow.spoken}: {said}. "
            f"'steady {statistic} latency' leaves out the warm-up (results.warmUp)."
        )
    yield Caveat(said, min(number, after, late), max(number, after, late), advice)


def _sampling_range(
    values: NDArray[np.float64], statistic: str, number: float
) -> tuple[float, float]:
    """Return the 95 % confidence interval of a statistic of independent values.

    Where the values cannot bound it, as with an extreme, it reaches as far beyond the extreme as
    that is from the median.
    """
    if statistic == "mean":
        half = Z_975 * float(values.std()) / math.sqrt(max(len(values) - 1, 1))
        return max(number - half, 0.0), number + half
    share = share_of(statistic)
    low, high = (number, number) if share is None else percentile_interval(values, share)
    if statistic == "max" or math.isinf(high):
        high = 2 * max(float(values.max()), number) - percentile_of(values, 0.5)
    if statistic == "min" or math.isinf(low):
        low = max(2 * min(float(values.min()), number) - percentile_of(values, 0.5), 0.0)
    return low, high


def of_loss(
    tables: Tables, flow: Flow, point: int, operations: Operations, number: float
) -> Iterator[Caveat]:
    """Yield the caveats of a failure rate, the most specific first."""
    if math.isnan(number):
        return
    if _is_growing(tables, flow, point, operations):
        yield Caveat(GROWING, number, 1.0)
    has_ended = ~operations.is_pending
    if number == 1 or point in _points_with_faults(tables) or not has_ended.any():
        return
    nodes = periods.senders(tables, point, flow.activity.sender(flow.group))
    if number == 0 and not (nodes["loss"] > 0).any():  # nothing suggests that any could fail
        return
    if (steady := has_ended & operations.is_steady).any():
        after = float((~operations.is_good[steady]).mean())
        said = f"{percent(after)} fail after the warm-up"
        yield Caveat(said, min(number, after), max(number, after))
    # Wilson's score interval.
    count = has_ended.sum() / tables.shares.get(flow.activity.name, 1.0)
    weight = Z_975**2 / count
    half = math.sqrt(weight * number * (1 - number) + weight**2 / 4)
    low, high = ((number + weight / 2 + side) / (1 + weight) for side in (-half, half))
    yield Caveat(f"it rests on only {_count(round(count), flow)}", low, high, is_of_sampling=True)


def of_throughput(
    tables: Tables, flow: Flow, point: int, operations: Operations, number: float
) -> Iterator[Caveat]:
    """Yield the caveats of a throughput, the most specific first."""
    if not number > 0 or not len(operations) or flow.activity.are_sequential:
        return
    period = flows.period_of(tables, flow, point, int(operations.runs[0]))
    role = flow.activity.sender(flow.group)
    sending = np.fmax(period.last - period.first, periods.load_of(tables, point, role)[0])
    tail = 1 - sending / period.length if period.length else 0.0
    duration = periods.senders(tables, point, role)["duration_s"].max()
    if period.length < duration / 2:  # as device programs that wait for ever
        reason = f"nothing was sent after {amount(period.last, 's')} of {amount(duration, 's')}"
        yield Caveat(reason, number * period.length / duration, number)
    highest = number
    if tail > LONG_TAIL and not _is_growing(tables, flow, point, operations):
        reason = f"{percent(tail)} of its time is the wait for the last {flow.activity.nouns}"
        highest = number / (1 - tail) if tail < 1 else math.inf
        yield Caveat(reason, number, highest)
    for caveat in of_rate(tables, flow, point, operations, number):
        yield caveat._replace(high=caveat.high * highest / number)


def of_rate(
    tables: Tables, flow: Flow, point: int, operations: Operations, number: float
) -> Iterator[Caveat]:
    """Yield the range that a rate of successes has because of their small number."""
    if not number > 0 or not len(operations) or flow.activity.are_sequential:
        return
    count = max(operations.is_good.sum() / tables.shares.get(flow.activity.name, 1.0), 1)
    error = _error_of_count(tables, flow, point, count, len(set(operations.runs)))
    reason = f"it rests on only {_count(round(count), flow)}"
    yield Caveat(reason, max(number * (1 - error), 0.0), number * (1 + error))


def of_utilization(
    tables: Tables, main: Sequence[Flow], point: int, number: float
) -> Iterator[Caveat]:
    """Yield the caveat of a utilization whose time has few operations of the largest flow."""
    counts = {}
    for flow in main:
        operations = flows.operations(tables, flow, point)
        if len(operations) and not flow.activity.are_sequential:
            run = int(operations.runs[0])
            period = flows.period_of(tables, flow, point, run)
            # The work of the last operations is done after that time.
            is_inside = operations.is_steady & (operations.begins < period.last)
            if period.warm < period.last:
                inside = np.count_nonzero(is_inside & (operations.runs == run))
                counts[flow] = inside / tables.shares.get(flow.activity.name, 1.0)
    if counts:
        flow = max(counts, key=counts.__getitem__)
        error = _error_of_count(tables, flow, point, max(counts[flow], 1), 1)
        reason = f"it rests on only {_count(round(counts[flow]), flow)} after the warm-up"
        high = min(number / (1 - error), 1.0) if error < 1 else 1.0
        yield Caveat(reason, max(number * (1 - error), 0.0), high)


def _error_of_count(tables: Tables, flow: Flow, point: int, count: float, runs: int) -> float:
    """Return the share by which the number of a flow's operations in some time may be off."""
    nodes = periods.senders(tables, point, flow.activity.sender(flow.group))
    if (nodes["pattern"] == "random").any():
        return Z_975 / math.sqrt(count)  # of a Poisson count
    return float(nodes["count"].sum() * runs / count)  # one more for each node


def _count(count: int, flow: Flow) -> str:
    return f"{count:,} {noun(count, flow.activity.nouns)}"


def _is_growing(tables: Tables, flow: Flow, point: int, operations: Operations) -> bool:
    """Return whether latency keeps rising in the first run of some operations."""
    return bool(len(operations)) and _grows_in_run(tables, flow, point, int(operations.runs[0]))


@once
def _grows_in_run(tables: Tables, flow: Flow, point: int, run: int) -> bool:
    if flow.activity.are_sequential:
        return False
    operations = flows.operations(tables, flow, point)
    period = flows.period_of(tables, flow, point, run)
    is_timed = np.isfinite(operations.latencies) & ~operations.is_pending
    wanted = is_timed & (operations.runs == run)
    begins, latencies = selected(operations.begins, wanted), selected(operations.latencies, wanted)
    return backlog.latency_growth(begins, latencies, (period.warm, period.last)) > 0


@once
def _points_with_faults(tables: Tables) -> set[int]:
    events = tables.all_events
    return set(events.loc[events["event"].isin(FAULTS), "point"])
