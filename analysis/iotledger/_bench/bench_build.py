# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench build`: how long a newcomer waits for the compiler."""

from __future__ import annotations

import tempfile
from pathlib import Path
from typing import Any

from .._base.places import DRIVER
from .bench_commands import HEAD, ROOT, compare, to_cells
from .bench_goals import Goal, in_turn, publish
from .stopwatch import time_command

SCENARIO = "fabric-quickstart"
LIMIT = 0.6  # of the ratio, meant for commit b5a53e74 as the baseline
COSTS = {"wall_s": "wall time", "cpu_s": "CPU"}
METHOD = (
    "Method\n"
    f"- The latest commit is cloned, and `./iot-ledger run {SCENARIO}` runs there twice, "
    "starting with an empty compiler\n"
    "  cache. The figures are the first run's minus the second's, measured once.\n"
    "- The reference is the release in the folder that --baseline names."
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
        ratio = figures["wall_s"]["ratio"]
        goals.append(Goal("wall time of the first build; ratio at most", ratio, LIMIT))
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
    return {"release": str(release), **{cost: first[cost] - second[cost] for cost in COSTS}}
