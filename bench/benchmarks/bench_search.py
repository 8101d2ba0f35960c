# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The second part of `bench explore`: how soon the search finds known bugs.

bench/explore/designs.yaml lists the designs. None is searched with a section `explore`.
"""

from __future__ import annotations

import contextlib
import json
import math
import statistics
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from random import Random
from typing import Any, Callable, Mapping, Sequence

import yaml

from iotledger._base.places import DRIVER
from iotledger._commands.errors import BadInput
from iotledger._explore.default_limit import SCHEDULES
from iotledger._explore.drawing import add_details
from iotledger._explore.guide import Guide
from iotledger._explore.requests import Trial
from iotledger._explore.runner import Runner, make_job
from iotledger._explore.schedules import Fault, Schedule
from iotledger._explore.search import explore
from iotledger._explore.space import Space
from iotledger._explore.trials import Budget, Strategy, try_schedules
from iotledger._runs.executors import default_jobs
from iotledger._runs.scenario import Scenario

from .bench_explore import time_cpu_ms
from .bench_goals import BenchError, Goal, in_turn, publish

DESIGNS = DRIVER.parent / "bench" / "explore" / "designs.yaml"
SEEDS = range(1, 11)
LEAST_SHARE = 0.9  # of the seeds, which find each bug
MOST_RATIO = 1 / 3  # of the median number of schedules to the baseline's, for several faults
METHOD = (
    f"A cell has the share of {len(SEEDS)} search seeds that find the bug, and the median number "
    f"of schedules. Only the default search goes beyond {SCHEDULES} schedules; if a bug needs "
    "that, so does the first search of its correction. Uniform faults have a uniformly random "
    "number, type, node, start and duration. The goals with a baseline are meant for commit "
    f"d1a68f24; a median above {SCHEDULES} counts as {SCHEDULES} there."
)


@dataclass(frozen=True)
class Design:
    """A design with a bug."""

    name: str
    file: Path
    label: str  # of its failure
    correction: str  # the key that corrects it, if set to true
    faults: Sequence[Mapping[str, Any]]  # a shortest schedule that shows the bug

    def load(self, is_corrected: bool = False) -> Scenario:
        """Return its scenario."""
        return Scenario.load(self.file, {self.correction: is_corrected})


class UniformFaults:
    """A `Strategy` without feedback, moments or timers."""

    def __init__(self, space: Space):
        self._space = space

    def learn(self, trial: Trial) -> None:
        """Ignore an outcome."""

    def propose(self, random: Random) -> Schedule:
        """Return a schedule to try."""
        space = self._space
        faults = []
        for _ in range(random.randint(1, space.most_faults)):
            kind = random.choice(list(space.victims))
            node = random.choice([node for node in space.victims[kind] if node not in space.idle])
            at = random.uniform(space.first, space.last)
            fault = Fault(at, random.uniform(space.shortest, space.usual_longest), kind, node)
            faults.append(add_details(random, fault, []))
        return space.fit(faults)


def read_designs() -> dict[str, Design]:
    """Return the designs of the benchmark, by name."""
    entries = yaml.safe_load(DESIGNS.read_text(encoding="utf-8"))
    return {
        name: Design(
            name,
            (DESIGNS.parent / entry.get("scenario", f"{name}.yaml")).resolve(),
            entry["label"],
            entry["correction"],
            entry["faults"],
        )
        for name, entry in entries.items()
    }


def run(out: Path, repetitions: int, baseline: Path | None, only: Sequence[str]) -> None:
    """Measure, print the table, and write explore-search.json and explore-search.md.

    @param repetitions searches of each corrected design @param baseline another release's folder
    @param only names of designs; empty: all
    @throws BadInput if a name is unknown; BenchError if a search cannot be made
    """
    designs = read_designs()
    if unknown := [name for name in only if name not in designs]:
        raise BadInput(f"--only: expected one of {', '.join(designs)}, got '{unknown[0]}'")
    out.mkdir(parents=True, exist_ok=True)
    chosen = [designs[name] for name in only or designs]
    rows = in_turn(chosen, partial(_measure, repetitions, baseline))
    searches = ["default", "guided", "uniform"]
    if baseline:
        searches.append("baseline")
    head = ["design", "faults", *searches, "failures when corrected", "their CPU time [s]"]
    cells = [
        [
            row["design"],
            str(row["faults"]),
            *(_tell(row[search]) if search in row else "" for search in searches),
            f"{len(row['corrected_failures'])} in {row['corrected_schedules']} schedules",
            f"{row['corrected_cpu_s']:.0f}",
        ]
        for row in rows
    ]
    publish(out / "explore-search", rows, rows, head, cells, _list_goals(rows), METHOD)


def count_schedules(
    design: Design, make_strategy: Callable[[Space, Any], Strategy], seeds: Sequence[int]
) -> list[int | None]:
    """Return for each seed the number of the first schedule that shows the bug, if any does."""

    def count(seed: int, runner: Runner) -> int | None:
        trials = try_schedules(runner, make_strategy(space, base), seed, Budget(SCHEDULES, None))
        with contextlib.closing(trials):
            for number, trial in enumerate(trials, 1):
                if trial.outcome.find(design.label):
                    return number
        return None

    scenario = design.load()
    jobs = default_jobs()
    with ThreadPoolExecutor(jobs) as executor:
        with contextlib.closing(Runner(make_job(scenario, ""), executor, jobs)) as runner:
            base = runner.observe()
            if not base.baseline:
                reason = base.error or base.refusal or base.violations
                raise BenchError(f"{design.name} does not pass without faults: {reason}")
            space = Space(scenario.core, base.baseline, base.recording)
            return [count(seed, runner) for seed in seeds]


def _measure(repetitions: int, baseline: Path | None, design: Design) -> dict[str, Any]:
    guided = count_schedules(design, Guide, SEEDS)
    corrected = []

    def search_corrected() -> None:
        for seed in range(1, repetitions + 1):
            schedules = None if seed == 1 and None in guided else SCHEDULES
            corrected.append(explore(design.load(is_corrected=True), schedules, seed=seed))

    corrected_ms = time_cpu_ms(search_corrected)
    row: dict[str, Any] = {
        "design": design.name,
        "faults": len(design.faults),
        "guided": guided,
        "uniform": count_schedules(design, lambda space, base: UniformFaults(space), SEEDS),
        "corrected_failures": [
            failure.to_dict() for exploration in corrected for failure in exploration.failures
        ],
        "default": [count or _count_by_default(design, seed) for seed, count in zip(SEEDS, guided)],
        "corrected_schedules": sum(len(exploration.schedules) for exploration in corrected),
        "corrected_cpu_s": corrected_ms / 1e3,
    }
    if baseline and len(design.faults) > 1:
        row["baseline"] = [_count_in_release(baseline, design, seed) for seed in SEEDS]
    return row


def _count_by_default(design: Design, seed: int) -> int | None:
    """Do the same as `count_schedules` with the default limit of `explore`."""
    failures = explore(design.load(), seed=seed).failures
    numbers = [failure.schedule for failure in failures if failure.label == design.label]
    return min(numbers, default=None)


def _count_in_release(release: Path, design: Design, seed: int) -> int | None:
    """Do the same as `count_schedules` with the command of another release."""
    command = [release / DRIVER.name, "explore", design.file, "--json", "--seed", str(seed)]
    command += ["--schedules", str(SCHEDULES)]
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        ended = subprocess.run(
            [*map(str, command), "--out", folder], capture_output=True, text=True
        )
    if not ended.stdout:
        raise BenchError(f"{command[0]} failed: {ended.stderr.strip().splitlines()[-1]}")
    failures = json.loads(ended.stdout)["failures"]
    numbers = [failure["schedule"] for failure in failures if failure["label"] == design.label]
    return min(numbers, default=None)


def _share(counts: Sequence[int | None]) -> float:
    return sum(count is not None for count in counts) / len(counts)


def _median(counts: Sequence[int | None]) -> float:
    return statistics.median(count or math.inf for count in counts)


def _tell(counts: Sequence[int | None]) -> str:
    median = _median(counts)
    return f"{100 * _share(counts):.0f} %, {f'{median:g}' if median < math.inf else 'more'}"


def _list_goals(rows: Sequence[Mapping[str, Any]]) -> list[Goal]:
    lowest = min(_share(row["default"]) for row in rows)
    failures = sum(len(row["corrected_failures"]) for row in rows)
    goals = [
        Goal("lowest share of seeds that find a bug, at least", lowest, LEAST_SHARE, least=True),
        Goal("failures of corrected designs, at most", failures, 0),
    ]
    for row in rows:
        if "baseline" in row:
            ratio = min(_median(row["guided"]), SCHEDULES) / min(
                _median(row["baseline"]), SCHEDULES
            )
            text = f"{row['design']}: schedules relative to the baseline, at most"
            goals.append(Goal(text, ratio, MOST_RATIO))
    return goals
