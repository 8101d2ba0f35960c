# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One run on several cores or machines: its partitions simulate a step each, exchange their remote
events, and go on.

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
from .partition_processes import Processes

_board: _core.StepBoard | None = None  # of this process's run


class Ranks(NamedTuple):
    """The processes of an MPI job that share a run, or one alone. Partitions go to them in turn."""

    own: int = 0
    size: int = 1
    exchange: Callable[
        [list[Any]], list[Any]
    ] = list  # gets something for each rank, returns something of each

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
    return _board.time() / 1e9 if _board else 0.0


def run(
    scenario_file: str, number: int, out: Path, cores: int, ranks: Ranks
) -> dict[str, Any] | None:
    """Does what `worker.run_point` does. @return the statistics; nothing on all ranks but the first

    @param cores how many partitions simulate at a time on each rank
    """
    global _board
    scenario = _core.Scenario.load(scenario_file)
    names = _core.partitioning(scenario)[0]
    folders = [out / f".partition{partition}" for partition in range(len(names))]
    own = {partition: folders[partition] for partition in range(ranks.own, len(names), ranks.size)}
    with Processes(scenario, number, own, cores, reports_steps=ranks.size > 1) as processes:
        _board = processes.board
        if ranks.size > 1:
            _relay(processes, ranks)
        told = ranks.exchange([processes.finish()] * ranks.size)
    if ranks.own > 0:
        return None
    partition_tables.join(folders, out)
    for folder in folders:
        shutil.rmtree(folder)
    return _sum_up(
        {name: told[partition % ranks.size][partition] for partition, name in enumerate(names)}
    )


def _relay(processes: Processes, ranks: Ranks) -> None:
    """Sends each step of this rank's partitions to the other ranks, and posts their steps here."""

    def select(batches: list[bytes], rank: int) -> list[bytes]:
        return [
            batch if receiver % ranks.size == rank else b""
            for receiver, batch in enumerate(batches)
        ]

    for number in itertools.count():
        ended = processes.next_steps()
        for parcel in ranks.exchange(
            [
                [(sender, step.state, select(step.batches, rank)) for sender, step in ended.items()]
                if rank != ranks.own
                else []
                for rank in range(ranks.size)
            ]
        ):
            for sender, state, batches in parcel:
                processes.board.post(sender, state, batches)
        if processes.board.ends_run(number):
            return


def _sum_up(partitions: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """The statistics of the run. @param partitions theirs, by name"""
    each = partitions.values()
    return {
        "events": sum(own["events"] for own in each),
        "simulated_seconds": max(own["simulated_seconds"] for own in each),
        "profile_digests": dict(
            sorted(entry for own in each for entry in own["profile_digests"].items())
        ),
        "warnings": list(dict.fromkeys(line for own in each for line in own["warnings"])),
        "partitions": [
            {
                "name": name,
                "eventsExecuted": own["events"],
                "cpuSeconds": own["cpu_seconds"],
                "peakRssBytes": own["peak_rss_bytes"],
            }
            for name, own in partitions.items()
        ],
    }
