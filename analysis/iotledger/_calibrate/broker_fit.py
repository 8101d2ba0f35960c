# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Fits the terms of the broker's cost model (model/mqtt/mqtt-cost-model.h) to measured runs."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Collection, Iterable, Mapping, Sequence

import numpy as np
from scipy import optimize, stats

from .broker_workloads import Pattern, Workload
from .load_generator import Sample

TRIMMED = 0.15  # of the repeats, at each end

Runs = Mapping[Workload, Sequence[Sample]]


@dataclass(frozen=True)
class Fit:
    """The costs that explain some runs best."""

    costs: dict[str, float]  # [s] by their keys in a profile
    errors: dict[Workload, float]  # of the CPU time: fitted / measured - 1


def fit(runs: Runs, left_out: Collection[str] = ()) -> Fit:
    """Return the non-negative costs with the least sum of squared relative errors.

    @param runs among them a workload of pairs without TLS
    @param left_out terms that stay zero
    """
    rows = []
    for workload, samples in runs.items():
        cpu = average(sample.cpu / sample.completions for sample in samples)
        counts = count_work(workload, samples[0])
        rows.append([0 if term in left_out else count / cpu for term, count in counts.items()])
    solution, _ = optimize.nnls(rows, np.ones(len(rows)))
    costs = dict(zip(counts, map(float, solution)))
    errors = dict(zip(runs, map(float, np.array(rows) @ solution - 1)))

    # In pairs, no subscription has to search those of other clients.
    plain_pairs = [load for load in runs if load.pattern is Pattern.PAIRS and not load.tls]
    pairs = max(plain_pairs, key=lambda workload: workload.clients)
    connect = average(sample.connect_cpu for sample in runs[pairs])
    subscribe = average(sample.subscribe_cpu for sample in runs[pairs])
    costs["connect"] = connect / (pairs.publishers + pairs.subscribers)
    costs["subscribe"] = max(subscribe / pairs.subscribers - costs["read"] - costs["write"], 0.0)
    return Fit(costs, errors)


def count_work(workload: Workload, sample: Sample) -> dict[str, float]:
    """Return how often each cost occurs for one completion of a run."""
    if workload.pattern is Pattern.VERIFICATION:  # two messages go to all devices
        earlier_recipients = 2.0 * sum(range(workload.clients))
    else:
        earlier_recipients = sum(range(workload.copies)) / workload.copies
    totals = {
        "read": sample.packets_read,
        "write": sample.packets_written,
        "readByte": sample.bytes_read,
        "writeByte": sample.bytes_written,
        "largeByte": sample.large_bytes_read,
        "recipient": earlier_recipients * sample.completions,
        "tlsRecord": sample.tls_records,
        "tlsByte": sample.bytes_read + sample.bytes_written if workload.tls else 0,
    }
    return {term: total / sample.completions for term, total in totals.items()}


def average(values: Iterable[float]) -> float:
    """Return the trimmed mean of repeats.

    A median would jump between the few speeds that a shared machine alternates between.
    """
    return float(stats.trim_mean(list(values), TRIMMED))


def fit_line(xs: Sequence[float], ys: Sequence[float]) -> tuple[float, float]:
    """Return the intercept and the slope of a least-squares line, neither below 0."""
    (intercept, slope), _ = optimize.nnls([[1.0, x] for x in xs], ys)
    return float(intercept), float(slope)
