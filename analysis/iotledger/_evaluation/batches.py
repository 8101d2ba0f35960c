# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Gives the value of a flow its spread, from its runs or from the batches of its only run.

The first and the last batch also show how much the start and the end of a run change the value,
which more repetitions would not.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import Sequence

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.frames import label_rows, places
from .._base.quantities import by_run
from .._subjects import flows, periods, trials
from .._subjects.flows import Flow, Operations
from .._subjects.subject import Tables, once
from . import backlogs
from .clusters import Bounds, Clusters, MeanBounds, PercentileBounds, ShareBounds
from .intervals import BATCHES, PRINTED, Ranks, Spread
from .samples import share_of, statistic_of
from .value import PHASES, Caveat, Value

EDGES = "the start and the end of the run change it"
NO_RESULT = "no operation succeeds while it is measured"
PART_OF_CYCLE = "the run ends within a cycle of the traffic"
SHARE = "share"  # the mean of numbers that are 0 or 1
ENOUGH_OVERLAPS = 10  # the usual number of events from which a normal approximation holds

Numbers = NDArray[np.float64]


def of_series(
    value: Value, statistic: str, series: Numbers, runs: NDArray[np.int64], is_steady: bool
) -> Value:
    """Return a statistic of some numbers with its spread.

    @param series in the order of time within each run
    @param is_steady as `has_steady_load` says
    """
    if not len(series):
        return value
    of_runs = list(by_run(series, runs).values())
    parts = of_runs if len(of_runs) > 1 else np.array_split(series, BATCHES)
    spread = _spread(value, statistic, parts)
    if share := share_of(statistic):  # parts that all lack the tail would agree
        spread = replace(spread, ranks=Ranks(series, share))
    value = replace(value, spread=spread)
    if not is_steady or statistic in ("min", "max"):
        return value
    middles = [part[len(part) // BATCHES : len(part) - len(part) // BATCHES] for part in of_runs]
    return _reaching_part(value, statistic, series, np.concatenate(middles), EDGES)


def _reaching_part(
    value: Value, statistic: str, series: Numbers, part: Numbers, reason: str
) -> Value:
    """Add the caveat that a longer run may be like a part. The series may be only a sample."""
    change = statistic_of(part, statistic) - statistic_of(series, statistic)
    return value.reaching(value.number + change, reason)


def of_operations(
    value: Value,
    statistic: str,
    series: Numbers,
    operations: Operations,
    place: tuple[Tables, Flow, int],
) -> Value:
    """Return the same of a number for each of a flow's operations, with the caveats of cycles."""
    if not len(series):
        return value
    tables, flow, point = place
    series, runs = series[operations.order], operations.runs[operations.order]
    if whole_cycles := _time_whole_cycles(tables, flow._replace(to=""), point):
        begins = operations.begins[operations.order]
        is_in_whole_cycle = begins < begins.min() + whole_cycles
        value = _reaching_part(value, statistic, series, series[is_in_whole_cycle], PART_OF_CYCLE)
    return of_series(value, statistic, series, runs, has_steady_load(*place))


@once
def _time_whole_cycles(tables: Tables, flow: Flow, point: int) -> float:
    """Return how long the whole cycles of a flow's traffic last [s]; 0 if it has none."""
    nodes = flows.senders(tables, flow, point)
    cycle, duration = nodes["cycle_s"].max(), nodes["duration_s"].max()
    if (nodes["cycle_s"] > nodes["interval_s"]).any() and cycle <= duration:
        return float(duration // cycle * cycle)
    return 0.0


def with_trials(
    value: Value,
    statistic: str,
    series: Numbers,
    rows: NDArray[np.intp],
    place: tuple[Tables, Flow, int],
) -> Value:
    """Return a value with what its independent trials allow, if these are fewer than its numbers.

    @param statistic that of a time, or SHARE if the numbers are 0 or 1
    @param rows the position of each number in the flow's table
    """
    is_whole_flow = np.array_equal(rows, flows.operations(*place).positions)
    found = _find_trials_of_flow(*place) if is_whole_flow else _find_trials(*place, rows)
    if not found:
        return value
    clusters = found.clusters
    bounds: Bounds | None = None
    if statistic == SHARE:
        statistic = "mean"
        bounds = ShareBounds(clusters, clusters.count_hits(clusters.labels[series > 0]))
    elif share := share_of(statistic):
        bounds = PercentileBounds(clusters, series, share)
        if not math.isnan(value.ci95):  # the percentiles of the runs may all lack the tail
            half_width = max(abs(end - value.number) for end in bounds.interval(PRINTED))
            ci95 = max(value.ci95, half_width) if math.isfinite(half_width) else math.nan
            value = replace(value, ci95=ci95)
    elif statistic == "mean" and clusters.phases:
        bounds = MeanBounds(clusters, value.number, _find_rate(place))
        if len(clusters.sizes) == 1:  # which shows no variance
            one_phase = Caveat(PHASES, 0.0, math.inf, is_of_sampling=True)
            value = replace(value, caveats=[*value.caveats, one_phase])
    elif statistic == "mean":
        bounds = _bound_bursts(value.number, series, rows, clusters, place)
    if found.by_phase is not None:
        # Every cycle repeats the first, so these batches are parts of the cycle.
        parts = np.array_split(series[found.by_phase], min(BATCHES, len(clusters.sizes)))
        value = replace(value, phases=_spread(value, statistic, parts))
    return replace(value, bounds=bounds)


def _find_rate(place: tuple[Tables, Flow, int]) -> float:
    """Return the operations of a flow per second."""
    runs = np.unique(flows.operations(*place).runs)
    seconds = sum(flows.period_of(*place, int(run)).length for run in runs)
    return flows.count_messages(*place) / seconds if seconds else math.inf


def _bound_bursts(
    mean: float,
    latencies: Numbers,
    rows: NDArray[np.intp],
    clusters: Clusters,
    place: tuple[Tables, Flow, int],
) -> MeanBounds | None:
    """Return the bounds of a mean while too few bursts have overlapped for its spread to tell."""
    tables, flow, _ = place
    messages = trials.of_table(tables, flow.activity).messages[rows]
    sizes = clusters.count_hits(clusters.labels[np.unique(messages, return_index=True)[1]])
    senders = flows.senders(*place)["count"].sum()
    if sizes.max() == 1 or senders < 2:
        return None
    table = tables.rows(flow.activity)
    begins = table[flow.activity.begin].to_numpy(dtype=float)[rows]
    ends = begins + np.where(np.isfinite(latencies), latencies, 0.0)
    if _count_overlaps(clusters, table["run"].to_numpy()[rows], begins, ends) >= ENOUGH_OVERLAPS:
        return None
    # A few bursts do not tell their rate either, so the unseen ones add to it.
    unseen = clusters.highest_share(np.zeros(len(sizes)), (1 - PRINTED) / 2)
    rate_of_others = _find_rate(place) / (1 - unseen) * (senders - 1) / senders
    return MeanBounds(clusters, mean, rate_of_others, np.square(sizes).sum() / sizes.sum())


def _count_overlaps(
    clusters: Clusters, runs: NDArray[np.int64], begins: Numbers, ends: Numbers
) -> int:
    """Return how many trials begin before an earlier one of their run has ended."""
    operations = pd.DataFrame({"run": runs, "begin": begins, "end": ends})
    spans = operations.groupby(clusters.labels).agg({"run": "first", "begin": "min", "end": "max"})
    spans = spans.sort_values("begin")
    busy_until = spans.groupby("run")["end"].cummax().groupby(spans["run"]).shift()
    return int((spans["begin"] < busy_until).sum())


@dataclass(frozen=True)
class _Trials:
    clusters: Clusters
    by_phase: NDArray[np.intp] | None  # the order of the rows in a single run of periodic senders


def _find_trials(tables: Tables, flow: Flow, point: int, rows: NDArray[np.intp]) -> _Trials | None:
    """Return the trials of some rows of a flow's table; None if each row is one."""
    of_table = trials.of_table(tables, flow.activity)
    labels = label_rows(of_table.trials[rows])
    if labels.max(initial=-1) + 1 == len(rows):
        return None
    cycles = of_table.cycles[rows]
    clusters = Clusters(labels, int(np.count_nonzero(np.bincount(labels[~np.isnan(cycles)]))))
    if not clusters.phases or len(tables.runs[point]) > 1:
        return _Trials(clusters, None)
    begins = tables.rows(flow.activity)[flow.activity.begin].to_numpy(dtype=float)[rows]
    return _Trials(clusters, np.argsort(begins % np.nanmax(cycles), kind="stable"))


@once
def _find_trials_of_flow(tables: Tables, flow: Flow, point: int) -> _Trials | None:
    return _find_trials(tables, flow, point, flows.operations(tables, flow, point).positions)


def of_throughput(value: Value, is_steady: bool, place: tuple[Tables, Flow, int]) -> Value:
    """Return a mean throughput with its spread. @param is_steady whether it omits the warm-up"""
    tables, flow, point = place
    # In a stable flow, what starts also ends, and starts are not bunched by blocks.
    balance = backlogs.weigh_flow(*place)
    rates = _rates(place, is_steady, counts_ends=bool(balance and balance.growth))
    if not len(rates) or not value.number > 0:
        return value
    figures = list(value.runs.values()) if len(value.runs) > 1 else rates[0].tolist()
    spread = Spread.of(value.number, "mean", figures, [1.0] * len(figures))
    if flows.RANDOM in flows.patterns(*place):
        operations = flows.operations(*place)
        is_counted = operations.is_good & operations.is_steady if is_steady else operations.is_good
        count = is_counted.mean() * flows.count_messages(*place)
        spread = replace(spread, exposure=count / value.number)
    value = replace(value, spread=spread)
    return value.reaching(float(rates[:, 1:-1].mean()), EDGES) if has_steady_load(*place) else value


def of_utilization(value: Value, place: tuple[Tables, Flow, int]) -> Value:
    """Return a utilization in one run with its spread, which is that of a flow's throughput."""
    rates = _rates(place, is_steady=True, counts_ends=True)
    if not len(rates):
        return value
    if not rates.any():
        return replace(value, caveats=[*value.caveats, Caveat(NO_RESULT, 0.0, 1.0)])
    figures = (value.number * rates[0] / rates.mean()).tolist()
    return replace(value, spread=Spread.of(value.number, "mean", figures, [1.0] * BATCHES))


def has_steady_load(tables: Tables, flow: Flow, point: int) -> bool:
    """Return whether the middle of a flow stands for a longer run.

    Repetitions of faults, recordings and programs stand for the run as it was written. So do those
    of any load that `precision` may not lengthen.
    """
    if flow.is_sequential(tables, point):
        return False
    if len(tables.runs[point]) == 1:
        return True
    if (steady := tables.points[0].steady_loads) is not None:
        return flow.group in steady if flows.round_of(tables, flow, point) else bool(steady)
    has_faults = (tables.faults["point"] == point).any()
    return not has_faults and flows.patterns(tables, flow, point) <= flows.STEADY_PATTERNS


def has_passing_outage(tables: Tables, point: int, operations: Operations) -> bool:
    """Return whether operations of a run failed during faults, all of which ended under load.

    The failures of its batches then differ by the schedule of the faults, and not by chance.
    """
    if operations.is_good.all():
        return False
    faults = tables.faults[tables.faults["point"] == point]
    if faults.empty or not (faults["end_s"] < operations.begins.max()).all():
        return False
    failures = np.sort(operations.begins[~operations.is_good])
    before, until = (np.searchsorted(failures, faults[end]) for end in ("begin_s", "end_s"))
    return bool((before < until).any())


def _spread(value: Value, statistic: str, parts: Sequence[Numbers]) -> Spread:
    parts = [part for part in parts if len(part)]
    figures = [statistic_of(part, statistic) for part in parts]
    return Spread.of(value.number, statistic, figures, [len(part) for part in parts])


def _rates(place: tuple[Tables, Flow, int], is_steady: bool, counts_ends: bool) -> Numbers:
    """Return the successes per second, with a row for each run and a column for each batch."""
    tables, flow, point = place
    operations = flows.operations(*place)
    duration, _ = periods.load_of(tables, point, flow.activity.senders(tables, flow.group))
    share = tables.shares.get(flow.activity.name, 1.0)
    times = operations.begins + operations.latencies if counts_ends else operations.begins
    rates = []
    for (run,), in_run in places(operations.runs).items():
        period = flows.period_of(tables, flow, point, run)
        begin = period.warm if is_steady else period.first
        end = np.fmax(period.last, period.first + np.minimum(duration, period.length))
        if end > begin and not flow.is_sequential(tables, point):
            successes = times[in_run][operations.is_good[in_run]]
            counts, _ = np.histogram(successes, BATCHES, (begin, end))
            rates.append(counts / share * BATCHES / (end - begin))
    return np.array(rates)
