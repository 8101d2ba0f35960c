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
from .._base.frames import places, selected
from .._base.quantities import Z_975, percentile_interval, percentile_of
from .._base.text import amount, noun, percent
from .._subjects import flows, load, periods, restrictions
from .._subjects.flows import Flow, Operations
from .._subjects.subject import Tables, once
from . import backlog
from .samples import share_of
from .value import WIDE, Caveat

GROWING = "a queue is still growing at the end of the run"
LASTING_FAULT = "a fault lasts beyond the load, and covers only a part of it"
ON_BURST = "only the burst allowance keeps a client within the rate limit"
# The following are our choice.
LONG_TAIL = 0.05  # share of a load's time that may pass after the last start
SATURATED = 0.99  # utilization from which a resource or a rate limit counts as fully used
SHORTEST_SAMPLE = 0.1  # [s] in which a peak is looked for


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
    yield from _of_unsteady(tables, flow, point, operations, number, math.inf)
    if point in _points_with_faults(tables):  # the values are no sample of one distribution
        late = _under_lasting_fault(tables, point, operations)
        yield from _of_lasting_fault(number, statistic_of(late.latencies[late.is_good], statistic))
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
            f"'steady {statistic} latency' leaves out the warm-up (results.warmUp)"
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
    yield from _of_unsteady(tables, flow, point, operations, number, 1.0)
    late = _under_lasting_fault(tables, point, operations)
    yield from _of_lasting_fault(number, statistic_of(1.0 - late.is_good[~late.is_pending], "mean"))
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
        is_late = steady & (operations.begins >= np.quantile(operations.begins[steady], 0.75))
        last = float((~operations.is_good[is_late]).mean())
        if is_late.sum() >= backlog.FEWEST and last > WIDE * after:  # as when a queue has filled up
            yield Caveat(f"{percent(last)} fail near the end", number, max(number, last))
    count = has_ended.sum() / tables.shares.get(flow.activity.name, 1.0)
    yield of_share(number, count, flow.activity.nouns)


def of_share(share: float, count: float, nouns: str) -> Caveat:
    """Return Wilson's 95 % score interval of a share of some independent attempts."""
    weight = Z_975**2 / count
    half = math.sqrt(weight * share * (1 - share) + weight**2 / 4)
    low, high = ((share + weight / 2 + side) / (1 + weight) for side in (-half, half))
    reason = f"it rests on only {round(count):,} {noun(round(count), nouns)}"
    return Caveat(reason, low, high, is_of_sampling=True)


def _under_lasting_fault(tables: Tables, point: int, operations: Operations) -> Operations:
    """Return the operations that start after the last fault that outlasts the load of their run.

    A longer run has more of these alone. There are none if all operations start under that fault.
    """
    is_late = np.zeros(len(operations), dtype=bool)
    if point in _points_with_faults(tables):
        for run, faults in tables.faults[tables.faults["point"] == point].groupby("run"):
            is_of_run = operations.runs == run
            last = operations.begins[is_of_run].max(initial=0.0)
            lasts = (faults["begin_s"] <= last) & ~(faults["end_s"] <= last)
            is_late |= is_of_run & (operations.begins >= faults.loc[lasts, "begin_s"].max())
    return operations[is_late]


def _of_lasting_fault(number: float, under_fault: float) -> Iterator[Caveat]:
    """@param under_fault the value of the operations under the fault; NaN if there are none"""
    if math.isfinite(under_fault):
        yield Caveat(LASTING_FAULT, min(number, under_fault), max(number, under_fault))


def of_throughput(
    tables: Tables, flow: Flow, point: int, operations: Operations, number: float
) -> Iterator[Caveat]:
    """Yield the caveats of a throughput, the most specific first."""
    if not number > 0 or not len(operations) or flow.is_sequential(tables, point):
        return
    period = flows.period_of(tables, flow, point, int(operations.runs[0]))
    role = flow.activity.sender(flow.group)
    sending = np.fmax(period.last - period.first, periods.load_of(tables, point, role)[0])
    tail = 1 - sending / period.length if period.length else 0.0
    duration = periods.senders(tables, point, role)["duration_s"].max()
    if period.length < duration / 2:  # as device programs that wait for ever
        reason = _tell_last_start(period.last, duration)
        yield Caveat(reason, number * period.length / duration, number)
    elif reason := _tell_stall(tables, flow, point, operations):
        yield Caveat(reason, number * min(period.length / duration, 1.0), number)
    if flow.activity.are_messages and _relies_on_burst_allowance(tables, point):
        yield Caveat(ON_BURST, 0.0, number)
    late = _under_lasting_fault(tables, point, operations)
    success = statistic_of(1.0 * late.is_good[~late.is_pending], "mean")
    if operations.is_good.any():
        usual = operations.is_good[~operations.is_pending].mean()
        yield from _of_lasting_fault(number, number * success / usual)
    highest = number
    reason = f"{percent(tail)} of its time is the wait for the last {flow.activity.nouns}"
    if tail > LONG_TAIL and _is_growing(tables, flow, point, operations):
        # The backlog grows with the run. Only the time to fill and drain the pipeline does not.
        early = operations.latencies[operations.is_good & ~operations.is_steady]
        tail = min(tail, 2 * float(np.median(early)) / period.length if len(early) else 0.0)
        reason = f"up to {percent(tail)} of its time is the wait for the first and last results"
    if tail > LONG_TAIL:
        highest = number / (1 - tail) if tail < 1 else math.inf
        yield Caveat(reason, number, highest)
    for caveat in _of_count(tables, flow, point, operations, number):
        yield caveat._replace(high=caveat.high * highest / number)


def _of_count(
    tables: Tables, flow: Flow, point: int, operations: Operations, number: float
) -> Iterator[Caveat]:
    """Yield the range that a rate of successes has because of their small number."""
    if not number > 0 or not len(operations) or flow.is_sequential(tables, point):
        return
    count = max(operations.is_good.sum() / tables.shares.get(flow.activity.name, 1.0), 1)
    low, high = _range_of_count(tables, flow, point, count, len(places(operations.runs)))
    yield Caveat(f"it rests on only {_count(round(count), flow)}", number * low, number * high)


def of_steady_rate(
    tables: Tables, flow: Flow, point: int, operations: Operations, number: float
) -> Iterator[Caveat]:
    """Yield the caveats of a throughput after the warm-up, the most specific first.

    Its time is shifted by one latency, so results that come in batches may just miss that time.

    @param operations those after the warm-up
    """
    latencies = selected(operations.latencies, operations.is_good)
    if not number > 0 or not len(latencies):
        return
    period = flows.period_of(tables, flow, point, int(operations.runs[0]))
    spread = percentile_of(latencies, 0.95) - percentile_of(latencies, 0.05)
    length = period.last - period.warm
    is_explained = point in _points_with_faults(tables) or _is_growing(
        tables, flow, point, operations
    )
    if spread > LONG_TAIL * length and not is_explained:
        reason = f"latencies differ by {amount(spread, 's')} in only {amount(length, 's')}"
        rest = max(1 - spread / length, 0.0)
        yield Caveat(reason, number * rest, number / rest if rest else math.inf)
    yield from _of_count(tables, flow, point, operations, number)


def of_utilization(
    tables: Tables, main: Sequence[Flow], point: int, number: float
) -> Iterator[Caveat]:
    """Yield the caveats of a utilization whose time is short for the largest flow."""
    counts = {}
    unfilled = {}  # the share of that time that passes before a flow's first success
    for flow in main:
        operations = flows.operations(tables, flow, point)
        if not len(operations) or flow.is_sequential(tables, point):
            continue
        run = int(operations.runs[0])
        period = flows.period_of(tables, flow, point, run)
        if period.warm >= period.last:
            continue
        is_of_run = operations.runs == run
        # The work of the last operations is done after that time.
        is_inside = is_of_run & operations.is_steady & (operations.begins < period.last)
        counts[flow] = is_inside.sum() / tables.shares.get(flow.activity.name, 1.0)
        ends = selected(operations.begins + operations.latencies, is_of_run & operations.is_good)
        first_end = ends.min() if len(ends) else period.warm
        unfilled[flow] = (first_end - period.warm) / (period.last - period.warm)
    if not counts:
        return
    flow = max(counts, key=counts.__getitem__)
    low, high = _range_of_count(tables, flow, point, max(counts[flow], 1), 1)
    if unfilled[flow] > LONG_TAIL:
        rest = max(1 - unfilled[flow], 0.0)
        highest = min(number * high / rest, 1.0) if rest else 1.0
        yield Caveat("the warm-up ends before the first result", number * low * rest, highest)
    reason = f"it rests on only {_count(round(counts[flow]), flow)} after the warm-up"
    yield Caveat(reason, number * low, min(number / low, 1.0) if low else 1.0)


def of_peak(tables: Tables, point: int, peak: float, mean: float) -> Caveat:
    """Return the range of a peak utilization over the lengths that its samples might have."""
    rows = tables.load[tables.load["point"] == point]
    length = float((rows["time_s"] - rows["begin_s"]).median()) if len(rows) else SHORTEST_SAMPLE
    highest = min(peak * max(length / SHORTEST_SAMPLE, 1.0), 1.0)
    reason = "a peak depends on the length of the samples (results.interval)"
    return Caveat(reason, min(mean, peak), max(highest, peak))


def of_unended(tables: Tables, main: Sequence[Flow], point: int, run: int | None) -> list[Caveat]:
    """Return for how long a wait that never ended was observed under load."""
    faults = tables.faults[tables.faults["point"] == point]
    observed = []
    for number, of_run in faults.groupby("run"):
        ends = [
            flows.period_of(tables, flow, point, number).last
            for flow in main
            if (flows.operations(tables, flow, point).runs == number).any()
        ]
        if ends and run in (None, number):
            changes = of_run[["begin_s", "end_s"]].to_numpy(dtype=float)
            observed.append(max(ends) - np.nanmax(changes))
    if not observed:
        return []
    seconds = max(*observed, 0.0)
    when = f"{amount(seconds, 's')} after the last fault" if seconds else "during a fault"
    return [Caveat(f"the load ends {when}", seconds, math.inf)]


def _range_of_count(
    tables: Tables, flow: Flow, point: int, count: float, runs: int
) -> tuple[float, float]:
    """Return the range of the expected number of a flow's operations, in multiples of a count."""
    nodes = periods.senders(tables, point, flow.activity.sender(flow.group))
    if (nodes["pattern"] == "random").any():
        # The 95 % interval of a Poisson count, whose square root has a standard deviation of 1/2.
        low = max(math.sqrt(count) - Z_975 / 2, 0.0) ** 2
        high = (math.sqrt(count + 1) + Z_975 / 2) ** 2
        return low / count, high / count
    error = float(nodes["count"].sum() * runs / count)  # one more for each node
    return max(1 - error, 0.0), 1 + error


def _count(count: int, flow: Flow) -> str:
    return f"{count:,} {noun(count, flow.activity.nouns)}"


def _is_growing(tables: Tables, flow: Flow, point: int, operations: Operations) -> bool:
    """Return whether latency or the backlog keeps rising in the first run of some operations."""
    if not len(operations):
        return False
    run = int(operations.runs[0])
    if backlog.growth_of(tables, flow, point, run):
        return True
    in_flight = backlog.of_flow(tables, flow, point, run)
    return bool(in_flight and in_flight.growth)


def _of_unsteady(
    tables: Tables, flow: Flow, point: int, operations: Operations, low: float, high: float
) -> Iterator[Caveat]:
    """Yield each sign that a run has not shown the worst, which lies between `low` and `high`."""
    if _is_growing(tables, flow, point, operations):
        advice = f"A queue of {flow.spoken} is still growing, so a longer run gives worse figures"
        yield Caveat(GROWING, low, high, advice)
    elif flow.activity.name == "telemetry":  # publishers do not slow down for a saturated resource
        for use in load.of_points(tables).get(point, [])[:1]:
            if use.busy >= SATURATED and use.kind != "throttle":
                yield Caveat(f"{use.name} is saturated, so its queue may grow", low, high)
    if stall := _tell_stall(tables, flow, point, operations):
        advice = f"The senders of {flow.spoken} may have stopped after a failure: {stall}"
        yield Caveat(stall, low, high, advice)
    if flow.activity.are_messages and _relies_on_burst_allowance(tables, point):
        yield Caveat(ON_BURST, low, high, f"{ON_BURST.capitalize()} (mqtt.rateLimit.burst)")


def _tell_stall(tables: Tables, flow: Flow, point: int, operations: Operations) -> str:
    """Say when a flow's senders stopped, if its last operation failed and none followed.

    A program that awaits such an operation sends nothing more, so that nothing more can fail.
    The tables do not distinguish it from a program that has sent all its messages.
    """
    if not len(operations) or operations.is_good.all():
        return ""
    operations = operations[operations.runs == operations.runs[0]]
    if operations.is_good[operations.begins.argmax()]:
        return ""
    begins = np.sort(operations.begins)
    duration = periods.senders(tables, point, flow.activity.sender(flow.group))["duration_s"].max()
    duration = min(duration, periods.run_ends(tables).get((point, operations.runs[0]), math.inf))
    longest_pause = np.diff(begins, prepend=0.0).max()
    if duration - begins[-1] > max(LONG_TAIL * duration, 2 * longest_pause):
        return _tell_last_start(begins[-1], duration)
    return ""


def _tell_last_start(last: float, duration: float) -> str:
    return f"nothing was sent after {amount(last, 's')} of {amount(duration, 's')}"


@once
def _relies_on_burst_allowance(tables: Tables, point: int) -> bool:
    """Return whether a connection uses all of its rate limit, which has restricted nothing yet."""
    events = tables.all_events
    if ((events["point"] == point) & (events["event"] == restrictions.RATE_LIMITED)).any():
        return False
    if not (tables.load["kind"] == "throttle").any():
        return False
    uses = load.of_points(tables).get(point, [])
    return any(use.kind == "throttle" and use.busy >= SATURATED for use in uses)


@once
def _points_with_faults(tables: Tables) -> set[int]:
    events = tables.all_events
    return set(events.loc[events["event"].isin(FAULTS), "point"])
