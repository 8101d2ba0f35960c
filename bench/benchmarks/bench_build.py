# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench build`: how long a newcomer waits for the compiler."""

from __future__ import annotations

import tempfile
from pathlib import Path
from typing import Any

from iotledger._base.machine import count_cores
from iotledger._base.places import DRIVER

from .bench_commands import HEAD, ROOT, compare, to_cells
from .bench_goals import Goal, in_turn, publish
from .build_schedule import read_steps, schedule
from .stopwatch import time_command

SCENARIO = "fabric-quickstart"
LIMIT = 0.85  # of the ratio for Fabric's units, meant for commit 081c6c38 as the baseline
COSTS = {"wall_s": "wall time", "cpu_s": "CPU", "fabric_s": "Fabric's units"}
METHOD = (
    "Method\n"
    f"- The latest commit is cloned, and `./iot-ledger run {SCENARIO}` runs there twice, "
    "starting with an empty compiler\n"
    "  cache. The figures are the first run's minus the second's, measured once.\n"
    "- Fabric's units are what a first Fabric run compiles after another run. Their times are "
    "summed.\n"
    "- The reference is the release in the folder that --baseline names."
)
UNITS_LIMIT = 1 / 3  # of the time on eight cores to that on two
UNITS_METHOD = (
    "Method\n"
    "- What `run quickstart` needs is compiled without a cache, once with each size of unit.\n"
    "- The times are computed from the measured time of each step, by list scheduling. They assume "
    "that cores do not slow\n  each other down."
)


def run(out: Path, baseline: Path | None = None) -> None:
    """Measures, prints the table and writes build.json and build.md.

    @param baseline another release's Git folder
    """
    out.mkdir(parents=True, exist_ok=True)
    raw = in_turn([ROOT, baseline] if baseline else [ROOT], measure)
    figures = {
        cost: compare([raw[0][cost]], [sample[cost] for sample in raw[1:]]) for cost in COSTS
    }
    cells = [
        to_cells(f"the build for the first {SCENARIO}: {text}", figures[cost], "s")
        for cost, text in COSTS.items()
    ]
    goals = []
    if baseline:
        ratio = figures["fabric_s"]["ratio"]
        goals.append(Goal("time of Fabric's units; ratio at most", ratio, LIMIT))
    publish(out / "build", raw, [figures], HEAD, cells, goals, METHOD)


def measure(release: Path) -> dict[str, Any]:
    """Return how much more the first run in a new clone costs than the second [s].

    @throws BenchError
    """
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as name:
        folder = Path(name)
        time_command(["git", "clone", "--quiet", "--", release, folder / "clone"])
        driver = folder / "clone" / DRIVER.name
        variables = {"CCACHE_DIR": str(folder / "cache")}
        first = time_command([driver, "run", SCENARIO, "--out", folder / "first"], variables)
        second = time_command([driver, "run", SCENARIO, "--out", folder / "second"], variables)
        steps = read_steps(folder / "clone" / "build")
    return {
        "release": str(release),
        "wall_s": first["wall_s"] - second["wall_s"],
        "cpu_s": first["cpu_s"] - second["cpu_s"],
        "fabric_s": sum(step.seconds for step in steps if "CMakeFiles/ledger-" in step.output),
    }


def run_units(out: Path) -> None:
    """Measures both sizes of unit, prints the table and writes units.json and units.md."""
    out.mkdir(parents=True, exist_ok=True)
    large, small = in_turn([False, True], measure_units)
    cells = [
        [str(cores), f"{seconds:.0f} s", f"{small['wall_s'][cores]:.0f} s"]
        for cores, seconds in large["wall_s"].items()
    ]
    ratio = small["wall_s"][8] / large["wall_s"][2]
    goal = Goal("small units on eight cores to large ones on two; at most", ratio, UNITS_LIMIT)
    head = ("cores", "large units", "small units")
    publish(out / "units", [large, small], [], head, cells, [goal], UNITS_METHOD)


def measure_units(are_small: bool) -> dict[str, Any]:
    """Return the time of each step of the quickstart's build, and of all on some cores [s].

    @throws BenchError
    """
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as build:
        option = f"-DIOT_LEDGER_SMALL_UNITS={are_small}"
        time_command(["cmake", "-G", "Ninja", "-S", ROOT, "-B", build, option])
        ninja = ["ninja", "-C", build, f"-j{count_cores()}", "runtime", "component-mqtt"]
        time_command(ninja, {"CCACHE_DIR": f"{build}/cache"})
        steps = read_steps(Path(build))
    return {
        "steps_s": {step.output: step.seconds for step in steps},
        "wall_s": {cores: schedule(steps, cores) for cores in (2, 4, 8, 16)},
    }
