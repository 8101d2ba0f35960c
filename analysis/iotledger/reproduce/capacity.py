# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`reproduce capacity`: the error of the quantity `capacity` where the capacity is known."""

from __future__ import annotations

import math
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Iterator, Sequence

import pandas as pd

from .._base.text import print_table
from .._judging.overload import find_overload
from .._runs import capacity_search, variants
from .._runs.fork_server import SERVERS
from .._runs.scenario import Scenario
from .._subjects.tables import Tables
from . import capacity_designs
from .capacity_designs import Design
from .known_capacities import Keys

SEEDS = range(306, 311)
BELOW, ABOVE = 0.8, 1.3  # the loads of the long runs, as multiples of the measured capacity
LONG_OPERATIONS, LONG_SECONDS = 1000, 30  # that a long run has at least
CLOSE, FAR = 0.1, 0.2  # errors
HEAD = ("family", "within 10 %", "beyond 20 %", "largest error", "long runs agree", "trials")


@dataclass(frozen=True)
class Observation:
    """A row of capacity.csv."""

    seed: int
    family: str
    written: float  # the written rate, as a multiple of the known capacity
    arrivals: str
    known: float  # [1/s]
    measured: float  # [1/s]
    error: float  # as a share of the known capacity
    full: str  # the kind of resource or queue
    trials: int
    is_overloaded_below: bool
    is_overloaded_above: bool


def run(out: Path, jobs: int | None, seeds: range, only: Sequence[str] = ()) -> pd.DataFrame:
    """Measure the capacities, print their errors, and write capacity.csv. @return its rows

    @param only the names of some families; none: all
    @throws ValueError for another name
    """
    names = [family.name for family in capacity_designs.FAMILIES]
    for name in only:
        if name not in names:
            raise ValueError(f"--only: expected one of {', '.join(names)}, got '{name}'")
    out.mkdir(parents=True, exist_ok=True)
    observations: list[Observation] = []
    with SERVERS.kept():
        for seed in seeds:
            print(f"seed {seed}", file=sys.stderr, flush=True)
            designs = [
                one for one in capacity_designs.draw(seed) if one.family.name in (only or names)
            ]
            with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
                observations += observe(designs, Path(folder), jobs)
            rows = pd.DataFrame(observations)
            rows.to_csv(out / "capacity.csv", index=False, float_format="%.4g")
    cells = [[name, *_count(of_family)] for name, of_family in rows.groupby("family", sort=False)]
    title = "measured capacity, against the known one and against long runs at 80 and 130 %"
    print_table(title, HEAD, [*cells, ["all", *_count(rows)]], HEAD[:1])
    print(f"table: {out / 'capacity.csv'}")
    return rows


def observe(designs: Sequence[Design], folder: Path, jobs: int | None) -> Iterator[Observation]:
    """Measure some designs, and check each by two long runs. All runs go into a folder."""
    requests = make_requests(designs, folder, jobs)
    capacities = capacity_search.measure(requests, jobs)
    verdicts = []
    for share in (BELOW, ABOVE):
        scenarios = []
        for design, capacity in zip(designs, capacities):
            rate = share * (capacity.rate or design.written.capacity)
            seconds = max(math.ceil(LONG_OPERATIONS / rate), LONG_SECONDS)
            scenarios.append(design.make_at(rate, seconds))
        runs = _simulate(scenarios, folder / f"long-{share}", jobs)
        verdicts.append([find_overload(Tables(run), 1) is not None for run in runs])
    for design, request, capacity, below, above in zip(designs, requests, capacities, *verdicts):
        written = design.written
        yield Observation(
            design.seed,
            design.family.name,
            written.rate / written.capacity,
            written.arrivals,
            written.capacity,
            capacity.rate,
            capacity.rate / written.capacity - 1,
            capacity.kind,
            len(list(request.folder.iterdir())),
            below,
            above,
        )


def make_requests(
    designs: Sequence[Design], folder: Path, jobs: int | None
) -> list[capacity_search.Request]:
    """Run some designs as they are written, and return the requests for their capacities."""
    scenarios = [design.make(design.written) for design in designs]
    requests = []
    for number, written in enumerate(_simulate(scenarios, folder / "written", jobs)):
        scenario = Scenario.of(scenarios[number])
        load = scenario.core.outline.loads[0].name
        trials = folder / "trials" / str(number)
        requests.append(capacity_search.Request(scenario, load, 1, trials, written))
    return requests


def _simulate(scenarios: Sequence[Keys], folder: Path, jobs: int | None) -> list[Path]:
    """Run each scenario once. @return the folders of the runs"""
    plans = [
        variants.make_plan(Scenario.of(keys), folder / str(number), [1])
        for number, keys in enumerate(scenarios)
    ]
    variants.make_runs(plans, jobs, None)
    return [Path(plan.tasks[0].folder) for plan in plans]


def _count(rows: pd.DataFrame) -> list[str]:
    """Return the cells of a row of the table."""
    errors = rows["error"].abs()
    agree = ~rows["is_overloaded_below"] & rows["is_overloaded_above"]
    return [
        f"{(errors <= CLOSE).sum()} of {len(rows)}",
        str((errors > FAR).sum()),
        f"{100 * rows.at[errors.idxmax(), 'error']:+.1f} %",
        f"{agree.sum()} of {len(rows)}",
        f"{rows['trials'].mean():.1f}",
    ]
