# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Recorded facts by which a longer run may give another value, whatever its interval says."""

from __future__ import annotations

import math
from typing import Iterator, Sequence

import numpy as np

from .._base.text import amount, percent
from .._subjects import flows, load, periods, restrictions
from .._subjects.flows import Flow
from .._subjects.subject import Tables, once
from . import backlogs, stability
from .batches import has_steady_load
from .intervals import BATCHES
from .stability import SATURATED
from .value import Caveat

GROWING = "a queue is still growing at the end of the run"
ON_BURST = "only the burst allowance keeps a client within the rate limit"
SHORTEST_SAMPLE = 0.1  # [s] in which a peak is looked for. Our choice.


def of_latency(tables: Tables, flow: Flow, point: int, number: float) -> Iterator[Caveat]:
    """Yield the caveats of a latency, the most specific first."""
    roles = flow.activity.senders(tables, flow.group)
    if _is_shorter_than_cycle(tables, point, roles) and has_steady_load(tables, flow, point):
        yield Caveat("the run is shorter than one cycle of the traffic", number)
    yield from of_overload(tables, flow, point, number, math.inf)


@once
def _is_shorter_than_cycle(tables: Tables, point: int, roles: tuple[str, ...]) -> bool:
    duration, _ = periods.load_of(tables, point, roles)
    return bool((periods.senders(tables, point, roles)["cycle_s"] > duration).any())


def of_overload(
    tables: Tables, flow: Flow, point: int, low: float, high: float
) -> Iterator[Caveat]:
    """Yield each sign that a run has not shown the worst, which lies between `low` and `high`."""
    if (balance := backlogs.weigh_flow(tables, flow, point)) and balance.growth:
        advice = f"A queue of {flow.spoken} is still growing, so a longer run gives worse figures"
        yield Caveat(GROWING, low, high, advice)
    elif use := stability.find_saturated(tables, flow, point):
        advice = f"A queue may grow in a longer run, as {use.name} is {percent(use.busy)} busy"
        yield Caveat(f"{use.name} is saturated, so its queue may grow", low, high, advice)
    operations = flows.operations(tables, flow, point)
    silence = _tell_silence(tables, flow, point)
    # A program that awaits a failed operation sends nothing more, so that nothing more can fail.
    if silence and not operations.is_good[operations.begins.argmax()]:
        advice = (
            f"The last of the {flow.activity.nouns} of {flow.spoken} did not succeed, and "
            f"{silence}, so the figures do not cover the time after that"
        )
        yield Caveat(silence, low, high, advice)
    yield from _of_burst_allowance(tables, flow, point, low, high)


def of_throughput(tables: Tables, flow: Flow, point: int, number: float) -> Iterator[Caveat]:
    """Yield the caveats of a throughput."""
    if silence := _tell_silence(tables, flow, point):
        yield Caveat(silence, 0.0, number)
    yield from _of_burst_allowance(tables, flow, point, 0.0, number)


def of_peak(tables: Tables, point: int, peak: float, mean: float) -> Caveat:
    """Return the range of a peak utilization over the lengths that its samples might have."""
    rows = tables.load[tables.load["point"] == point]
    length = float((rows["time_s"] - rows["begin_s"]).median()) if len(rows) else SHORTEST_SAMPLE
    highest = min(peak * max(length / SHORTEST_SAMPLE, 1.0), 1.0)
    reason = "a peak depends on the length of the samples (results.interval)"
    return Caveat(reason, min(mean, peak), max(highest, peak))


def of_unended(tables: Tables, main: Sequence[Flow], point: int) -> list[Caveat]:
    """Return for how long a wait that never ended was observed under load."""
    faults = tables.faults[tables.faults["point"] == point]
    observed = []
    for number, of_run in faults.groupby("run"):
        ends = [
            flows.period_of(tables, flow, point, number).last
            for flow in main
            if (flows.operations(tables, flow, point).runs == number).any()
        ]
        if ends:
            changes = of_run[["begin_s", "end_s"]].to_numpy(dtype=float)
            observed.append(max(ends) - np.nanmax(changes))
    if not observed:
        return []
    seconds = max(*observed, 0.0)
    when = f"{amount(seconds, 's')} after the last fault" if seconds else "during a fault"
    return [Caveat(f"the load ends {when}", seconds, math.inf)]


@once
def _tell_silence(tables: Tables, flow: Flow, point: int) -> str:
    """Say when programs stopped sending, if the last batch of their duration has no operation."""
    begins = flows.operations(tables, flow, point).begins
    if not len(begins) or periods.PROGRAM not in flows.patterns(tables, flow, point):
        return ""
    end = periods.run_ends(tables).get((point, tables.runs[point][0]), math.inf)
    duration = min(flows.senders(tables, flow, point)["duration_s"].max(), end)
    if duration - begins.max() > duration / BATCHES:
        return f"nothing was sent after {amount(begins.max(), 's')} of {amount(duration, 's')}"
    return ""


def _of_burst_allowance(
    tables: Tables, flow: Flow, point: int, low: float, high: float
) -> Iterator[Caveat]:
    if flow.activity.are_messages and _relies_on_burst_allowance(tables, point):
        yield Caveat(ON_BURST, low, high, f"{ON_BURST.capitalize()} (mqtt.rateLimit.burst)")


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
