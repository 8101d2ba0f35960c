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
METHOD = f"""Method
- The latest commit is cloned, and `./iot-ledger run {SCENARIO}` runs there twice, starting with an empty compiler
  cache. The figures are the first run's minus the second's, measured once.
- The reference is the release in the folder that --baseline names."""


def run(out: Path, baseline: Path | None = None) -> None:
    """Measures, prints the table and writes build.json and build.md.

    @param baseline another release's Git folder
    """
    out.mkdir(parents=True, exist_ok=True)
    raw = in_turn([ROOT, baseline] if baseline else [ROOT], measure)
    figures = {cost: compare([raw[0][cost]], [said[cost] for said in raw[1:]]) for cost in COSTS}
    cells = [
        to_cells(f"the build for the first {SCENARIO}: {text}", figures[cost], "s")
        for cost, text in COSTS.items()
    ]
    goals = (
        [Goal("wall time of the first build; ratio at most", figures["wall_s"]["ratio"], LIMIT)]
        if baseline
        else []
    )
    publish(out / "build", raw, [figures], HEAD, cells, goals, METHOD)


def measure(release: Path) -> dict[str, Any]:
    """@return what the first run in a new clone costs more than the second [s] @throws BenchError
    """
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as name:
        folder = Path(name)
        time_command(["git", "clone", "--quiet", "--", release, folder / "clone"])
        first, second = (
            time_command(
                [folder / "clone" / DRIVER.name, "run", SCENARIO, "--out", folder / results],
                {"CCACHE_DIR": str(folder / "cache")},
            )
            for results in ("first", "second")
        )
    return {"release": str(release), **{cost: first[cost] - second[cost] for cost in COSTS}}
