# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Estimates whether `--cores` makes the runs of a scenario faster, and says why if it does not."""

from __future__ import annotations

import heapq
from typing import Iterable, Mapping, NamedTuple, Sequence

from .. import _core

# CPU times [s], fitted to the `cpuSeconds` in the manifests of seven variants of bench/cores.yaml,
# with and without `--cores`, on two cores of an AMD EPYC. On another machine their ratios matter
# most.
CLIENT = {"tcp": 80e-6, "tls": 125e-6}  # to create and connect a client, by `network.transport`
ACCEPTED = {"tcp": 10e-6, "tls": 30e-6}  # to accept its connection
PUBLISHER_PACKET = 3.5e-6
OTHER_PACKET = 1.3e-6  # at a broker or a subscriber
REMOTE_PACKET = 0.5e-6  # in addition, at each end of a connection between partitions
FOREIGN_NODE = 6e-6  # each partition creates the nodes of the others, without their programs
STEP = 7e-6  # of each partition
PROCESS = 0.03  # to start a partition and to join its tables
COMMAND = 1.0  # to start the command and to write the report, on one core
ROW = 1e-6  # likewise, for each message and each delivery

WORTHWHILE = 1.1  # the minimum speedup that gets no warning


class Estimate(NamedTuple):
    """The expected CPU times of one run [s]."""

    work: Mapping[str, float]  # by partition, what a run without `--cores` spends on its nodes, too
    overhead: Mapping[str, float]  # by partition, except for the steps
    stepping: float  # of each partition
    rows: float  # to merge and summarize its tables
    lookahead: float  # [s] of simulated time
    messages_per_lookahead: float  # published and delivered

    def seconds(self, cores: int) -> float:
        """The wall time of its simulation on some idle cores; 0: without `--cores`."""
        if not cores:
            return sum(self.work.values())
        times = [self.work[name] + self.overhead[name] + self.stepping for name in self.work]
        return max(sum(times) / cores, *times)


def estimate(scenario: _core.Scenario) -> Estimate:
    """Estimates a scenario without a sweep. @throws ScenarioError if it cannot be partitioned"""
    names, nanoseconds = _core.partitioning(scenario)
    counts = dict(zip(names, _core.partition_work(scenario)))
    outline = scenario.outline
    transport = outline.transport.protocol
    clients = sum(count["clients"] for count in counts.values())
    work = {}
    overhead = {}
    for name, count in counts.items():
        work[name] = (
            count["clients"] * CLIENT[transport]
            + count["accepted"] * ACCEPTED[transport]
            + count["publisher_packets"] * PUBLISHER_PACKET
            + count["other_packets"] * OTHER_PACKET
        )
        foreign = clients - count["clients"]
        overhead[name] = PROCESS + foreign * FOREIGN_NODE + count["remote_packets"] * REMOTE_PACKET
    lookahead = nanoseconds / 1e9
    duration = min(outline.durations_s["traffic"], outline.time_limit_s)
    packets = sum(count["publisher_packets"] + count["other_packets"] for count in counts.values())
    # A step is half a lookahead. Steps in which nothing happens are skipped, which leaves about one
    # for each packet.
    steps = min(2 * (duration + outline.publisher_start_spread_s) / lookahead, packets)
    return Estimate(
        work,
        overhead,
        steps * STEP,
        scenario.work.messages * ROW,
        lookahead,
        scenario.work.messages * lookahead / max(duration, lookahead),
    )


def speedup(runs: Sequence[Estimate], cores: int, machine: int, jobs: int | None = None) -> float:
    """How many times faster the whole command is with `--cores`.

    @param cores as the option has them
    @param machine how many cores there are
    @param jobs as the option has them
    """
    serial = COMMAND + sum(run.rows for run in runs)
    without = _schedule((run.seconds(0) for run in runs), min(jobs or machine, machine))
    runs_at_a_time = jobs or max(machine // cores, 1)
    scheduled = _schedule((run.seconds(min(cores, machine)) for run in runs), runs_at_a_time)
    all_cores_busy = sum(run.seconds(1) for run in runs) / machine
    return (serial + without) / (serial + max(scheduled, all_cores_busy))


def _schedule(seconds: Iterable[float], jobs: int) -> float:
    """Return the wall time of runs of which `jobs` execute at a time, the longest first."""
    ends = [0.0] * jobs
    for duration in sorted(seconds, reverse=True):
        heapq.heapreplace(ends, ends[0] + duration)
    return max(ends)


def advise(runs: Sequence[Estimate], cores: int, machine: int, jobs: int | None = None) -> str:
    """Return a warning if `--cores` is not worthwhile, or else "". Arguments as for `speedup`."""
    expected = speedup(runs, cores, machine, jobs)
    if expected >= WORTHWHILE:
        return ""
    effect = "slower than" if expected < 1 / WORTHWHILE else "about as fast as"
    return f"this will probably be {effect} without --cores: {_explain(runs, cores, machine, jobs)}"


def _explain(runs: Sequence[Estimate], cores: int, machine: int, jobs: int | None) -> str:
    """The main reason, and what to do. The longest run stands for all."""
    run = max(runs, key=lambda candidate: candidate.seconds(0))
    if machine == 1:
        return "only one core is available; omit --cores"
    if cores == 1:
        return "it simulates one partition at a time; omit --cores, or give it a larger number"
    if min(len(runs), jobs or machine) * 2 > machine and len(runs) > 1:
        return (
            f"the sweep's {len(runs)} runs already execute in parallel on the {machine} cores; "
            "omit --cores"
        )
    if run.stepping * len(run.work) > max(run.seconds(0) / 2, sum(run.overhead.values())):
        return (
            f"the partitions synchronize twice per lookahead ({run.lookahead * 1e3:g} ms), and the "
            f"number of messages per lookahead is only about {_round(run.messages_per_lookahead)}; "
            "omit --cores, or use longer delays between the partitions"
        )
    if run.seconds(0) < COMMAND:
        return "the simulation takes less than a second on one core; omit --cores"
    largest = max(run.work, key=lambda name: run.work[name])
    if (share := run.work[largest] / run.seconds(0)) > 2 / 3:
        return (
            f"the partition {largest} has about {round(share * 20) * 5} % of the work; omit "
            "--cores, or spread the nodes more evenly"
        )
    return (
        f"the {len(run.work)} partitions spend too much time on setting up and on exchanging "
        "messages; omit --cores, or use more cores or fewer partitions"
    )


def _round(number: float) -> str:
    """A number with one significant digit."""
    return f"{float(f'{number:.0e}'):,g}"
