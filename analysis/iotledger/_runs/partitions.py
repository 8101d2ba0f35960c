# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One run on several cores or machines: its partitions simulate a step each, exchange their remote events, and go on.

The scenario decides what the partitions are and how long the lookahead is. So neither the number of cores nor that of
machines changes a result.
"""

from __future__ import annotations

import pickle
import shutil
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any, Callable, Mapping, NamedTuple

from .. import _core
from . import partition_tables
from .partition_processes import Processes

_NEVER = 2**63 - 1  # [ns]
_latest = 0  # end of a step [ns]


class Ranks(NamedTuple):
    """The processes of an MPI job that share a run, or one alone. Partitions go to them in turn."""

    own: int = 0
    size: int = 1
    exchange: Callable[[list[Any]], list[Any]] = list  # gets something for each rank, returns something of each

    @staticmethod
    def over_pipe(own: int, size: int, handle: int) -> Ranks:
        """Those whose exchange `partition_ranks` carries."""
        pipe = Connection(handle)

        def exchange(parcels: list[Any]) -> list[Any]:
            try:
                pipe.send([pickle.dumps(parcel) for parcel in parcels])
                return [pickle.loads(parcel) for parcel in pipe.recv()]
            except (EOFError, ConnectionError):
                raise SystemExit(1) from None  # another rank has failed, and says why

        return Ranks(own, size, exchange)


def simulated_seconds() -> float:
    """How much time the run of this process has simulated."""
    return _latest / 1e9


def run(scenario_file: str, number: int, out: Path, cores: int, ranks: Ranks) -> dict[str, Any] | None:
    """Does what `worker.run_point` does. @return the statistics; nothing on all ranks but the first

    @param cores how many partitions simulate at a time on each rank
    """
    scenario = _core.Scenario.load(scenario_file)
    names, lookahead = _core.partitioning(scenario)
    folders = [out / f".partition{partition}" for partition in range(len(names))]
    own = {partition: folders[partition] for partition in range(ranks.own, len(names), ranks.size)}
    with Processes(scenario, number, own, cores) as processes:
        _simulate(processes, len(names), lookahead, ranks)
        told = ranks.exchange([processes.finish()] * ranks.size)
    if ranks.own > 0:
        return None
    partition_tables.join(folders, out)
    for folder in folders:
        shutil.rmtree(folder)
    return _sum_up({name: told[partition % ranks.size][partition] for partition, name in enumerate(names)})


def _simulate(processes: Processes, count: int, lookahead: int, ranks: Ranks) -> None:
    """Goes on until no partition waits for anything. Times in which nothing happens are skipped.

    A step is half the lookahead, so its remote events are needed only by the step after the next. A core that has
    nothing left of one step goes on with the next, instead of waiting for the slowest partition.
    """
    global _latest
    half = (lookahead + 1) // 2
    for until in half, lookahead:
        processes.order(until, {})
    earlier = _NEVER  # arrival of the first event of the step before
    while True:
        ended = processes.collect()
        told = ranks.exchange([
            {sender: own._replace(batches=own.batches[rank::ranks.size]) for sender, own in ended.items()}
            for rank in range(ranks.size)])
        steps = [told[sender % ranks.size][sender] for sender in range(count)]
        _latest = until
        if not all(own.goes_on for own in steps) or not any(own.is_waiting for own in steps):
            return
        arrival = min(own.arrival for own in steps)
        due = min(earlier, arrival, *(own.due for own in steps))  # nothing is posted sooner from now on
        until, earlier = min(max(until, due) + half, due + lookahead), arrival
        processes.order(until, {receiver: [own.batches[receiver // ranks.size] for own in steps] for receiver in ended})


def _sum_up(partitions: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """The statistics of the run. @param partitions theirs, by name"""
    each = partitions.values()
    return {
        "events": sum(own["events"] for own in each),
        "simulated_seconds": max(own["simulated_seconds"] for own in each),
        "profile_digests": dict(sorted(entry for own in each for entry in own["profile_digests"].items())),
        "warnings": list(dict.fromkeys(line for own in each for line in own["warnings"])),
        "partitions": [{"name": name, "eventsExecuted": own["events"], "cpuSeconds": own["cpu_seconds"],
                        "peakRssBytes": own["peak_rss_bytes"]} for name, own in partitions.items()],
    }
