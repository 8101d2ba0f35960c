# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One run on several cores or machines.

Its partitions each simulate a step, exchange their remote events, and go on.

The scenario decides what the partitions are and how long the lookahead is. So neither the number of
cores nor that of machines changes a result.
"""

from __future__ import annotations

import itertools
import pickle
import shutil
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any, Callable, Mapping, NamedTuple

from .. import _core
from . import partition_tables
from .partition_processes import Processes, Step

_board: _core.StepBoard | None = None  # of this process's run


class Ranks(NamedTuple):
    """The processes of an MPI job that share a run, or one alone. Partitions go to them in turn."""

    rank: int = 0  # of this process
    size: int = 1
    # Takes a parcel for each rank, and returns a parcel from each.
    exchange: Callable[[list[Any]], list[Any]] = list

    @staticmethod
    def over_pipe(rank: int, size: int, handle: int) -> Ranks:
        """Return ranks that exchange their parcels through a pipe to `partition_ranks`."""
        pipe = Connection(handle)

        def exchange(parcels: list[Any]) -> list[Any]:
            try:
                pipe.send([pickle.dumps(parcel) for parcel in parcels])
                return [pickle.loads(parcel) for parcel in pipe.recv()]
            except (EOFError, ConnectionError):
                raise SystemExit(1) from None  # another rank has failed, and says why

        return Ranks(rank, size, exchange)


def simulated_seconds() -> float:
    """How much time the run of this process has simulated."""
    return _board.time() / 1e9 if _board else 0.0


def run(
    scenario_file: str, number: int, out: Path, cores: int, ranks: Ranks
) -> dict[str, Any] | None:
    """Does what `worker.run_point` does.

    @param cores how many partitions simulate at a time on each rank
    @return the statistics on the first rank, and None on all others
    """
    global _board
    scenario = _core.Scenario.load(scenario_file)
    names = _core.partitioning(scenario)[0]
    folders = [out / f".partition{partition}" for partition in range(len(names))]
    local = {
        partition: folders[partition] for partition in range(ranks.rank, len(names), ranks.size)
    }
    with Processes(scenario, number, local, cores, reports_steps=ranks.size > 1) as processes:
        _board = processes.board
        if ranks.size > 1:
            _relay(processes, ranks)
        by_rank = ranks.exchange([processes.finish()] * ranks.size)
    if ranks.rank > 0:
        return None
    partition_tables.join(folders, out)
    for folder in folders:
        shutil.rmtree(folder)
    return _sum_up(
        {name: by_rank[partition % ranks.size][partition] for partition, name in enumerate(names)}
    )


def _relay(processes: Processes, ranks: Ranks) -> None:
    """Sends each step of this rank's partitions to the other ranks, and posts their steps here."""

    def select(batches: list[bytes], rank: int) -> list[bytes]:
        return [
            batch if receiver % ranks.size == rank else b""
            for receiver, batch in enumerate(batches)
        ]

    def parcel_for(rank: int, ended: Mapping[int, Step]) -> list[Any]:
        if rank == ranks.rank:
            return []
        return [(sender, step.state, select(step.batches, rank)) for sender, step in ended.items()]

    for number in itertools.count():
        ended = processes.next_steps()
        for parcel in ranks.exchange([parcel_for(rank, ended) for rank in range(ranks.size)]):
            for sender, state, batches in parcel:
                processes.board.post(sender, state, batches)
        if processes.board.ends_run(number):
            return


def _sum_up(partitions: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the statistics of the run. @param partitions their statistics, by name"""
    digests: list[tuple[str, str]] = []
    warnings: dict[str, Any] = {}  # diagnostics, by their lines
    for statistics in partitions.values():
        digests += statistics["profile_digests"].items()
        warnings.update(zip(statistics["warnings"], statistics["diagnostics"]))
    return {
        "events": sum(statistics["events"] for statistics in partitions.values()),
        "simulated_seconds": max(
            statistics["simulated_seconds"] for statistics in partitions.values()
        ),
        "profile_digests": dict(sorted(digests)),
        "warnings": list(warnings),
        "diagnostics": list(warnings.values()),
        "partitions": [
            {
                "name": name,
                "eventsExecuted": statistics["events"],
                "cpuSeconds": statistics["cpu_seconds"],
                "peakRssBytes": statistics["peak_rss_bytes"],
            }
            for name, statistics in partitions.items()
        ],
    }
