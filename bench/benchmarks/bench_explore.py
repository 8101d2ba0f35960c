# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The first part of `bench explore`: the CPU time of a fault schedule, and that of `il.run`.

Both include the scenario's check, and simulate the same schedules. A schedule's time is the
difference between a long and a short search of a corrected design, so it leaves out what a search
costs only once.
"""

from __future__ import annotations

import resource
import statistics
import tempfile
import warnings
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, Callable

from iotledger._base.places import DRIVER
from iotledger._explore.search import EXAMINED_SCHEDULES, explore
from iotledger._runs import single
from iotledger._runs.scenario import Scenario

from .bench_goals import BenchError, Goal, in_turn, publish
from .stopwatch import time_command

FOLDER = DRIVER.parent / "examples" / "explore"
DESIGNS = {  # each with the key that corrects it
    "billing": "devices.service.parameters.fixed",
    "payments": "fabric.chaincodeParameters.fixed",
}
SCHEDULES = 300
LIMIT = 0.4
MOST_GROWTH = 1.15  # of the time of a schedule, over that of commit d1a68f24
HEAD = ("design", "il.run [ms]", "schedule [ms]", "ratio")


def run(out: Path, repetitions: int, baseline: Path | None = None) -> None:
    """Measures, prints the table and writes explore.json and explore.md.

    @param baseline another release's folder
    """
    out.mkdir(parents=True, exist_ok=True)
    raw = in_turn([*DESIGNS] * repetitions, measure)
    rows: list[dict[str, Any]] = []
    for design in DESIGNS:
        samples = [sample for sample in raw if sample["design"] == design]
        names = ("run_ms", "schedule_ms", "ratio")
        medians = {name: statistics.median(sample[name] for sample in samples) for name in names}
        rows.append({"design": design, **medians})
    cells = [
        [row["design"], f"{row['run_ms']:.1f}", f"{row['schedule_ms']:.1f}", f"{row['ratio']:.2f}"]
        for row in rows
    ]
    goals = [
        Goal(
            f"a schedule's CPU time over that of il.run, {row['design']}, at most",
            row["ratio"],
            LIMIT,
        )
        for row in rows
    ]
    if baseline:
        for design in DESIGNS:
            growths = in_turn([design] * repetitions, partial(compare, baseline))
            raw += growths
            growth = statistics.median(sample["growth"] for sample in growths)
            text = f"a schedule's CPU time over that of the baseline, {design}, at most"
            goals.append(Goal(text, growth, MOST_GROWTH))
    publish(out / "explore", raw, rows, HEAD, cells, goals)


def measure(design: str) -> dict[str, Any]:
    """Times both ways to simulate a design. @throws BenchError if the search finds a failure"""
    scenario = Scenario.load(FOLDER / f"{design}.yaml").set(DESIGNS[design], True)
    explorations = []

    def search(schedules: int) -> None:
        explorations.append(explore(scenario, schedules, jobs=1))
        if not explorations[-1].passed:
            raise BenchError(f"the corrected design {design} fails")

    short = time_cpu_ms(lambda: search(EXAMINED_SCHEDULES))
    long = time_cpu_ms(lambda: search(EXAMINED_SCHEDULES + SCHEDULES))
    schedule_ms = (long - short) / SCHEDULES
    variants = [
        scenario.copy().set("faults", [fault.to_dict() for fault in schedule])
        for schedule in explorations[-1].schedules[EXAMINED_SCHEDULES:]
    ]
    single.run(scenario)  # it loads the libraries
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # such as of a fault after the end of a run
        run_ms = sum(time_cpu_ms(partial(single.run, variant)) for variant in variants) / SCHEDULES
    return {
        "design": design,
        "run_ms": run_ms,
        "schedule_ms": schedule_ms,
        "ratio": schedule_ms / run_ms,
    }


def compare(baseline: Path, design: str) -> dict[str, Any]:
    """Times the schedules of a design with the commands of this release and of another.

    Both run at the same time, so that a change of the machine's speed affects them alike.
    """

    def time_schedules(driver: Path) -> float:
        command: list[str | Path] = [driver, "explore", FOLDER / f"{design}.yaml", "--jobs", "1"]
        command += ["--set", f"{DESIGNS[design]}=true"]
        with tempfile.TemporaryDirectory(prefix="iot-ledger-") as out:
            short, long = (
                time_command([*command, "--schedules", str(count), "--out", out])["cpu_s"]
                for count in (EXAMINED_SCHEDULES, EXAMINED_SCHEDULES + SCHEDULES)
            )
        return long - short

    with ThreadPoolExecutor(2) as executor:
        ours, theirs = executor.map(time_schedules, [DRIVER, baseline / DRIVER.name])
    return {"design": design, "growth": ours / theirs}


def time_cpu_ms(work: Callable[[], Any]) -> float:
    """Return the CPU time [ms] of some work, with that of the processes that it waits for."""

    def read() -> float:
        usages = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
        return sum(usage.ru_utime + usage.ru_stime for usage in usages)

    began = read()
    work()
    return 1e3 * (read() - began)
