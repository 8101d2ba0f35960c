# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench answer`: what `run` costs around a very small simulation, until it has printed its table
and in all.
"""

from __future__ import annotations

import os
import statistics
import subprocess
import tempfile
from pathlib import Path

from iotledger._base.places import DRIVER
from iotledger._store import manifest

from .bench_goals import BenchError, Goal, publish

ARGUMENTS = ("run", "quickstart", "--set", "sweep={}", "--set", "keyVerification.devices=3")
ANSWER_END = "failed:"  # how its last line begins
PARTS = {
    "simulation_s": "the simulation",
    "answer_s": "until the table is printed",
    "all_s": "with report and plots",
}


def run(out: Path, repetitions: int) -> None:
    """Measures, prints the table and writes answer.json and answer.md."""
    out.mkdir(parents=True, exist_ok=True)
    measure()  # the first time, Python compiles its files and the report's templates
    raw = [measure() for _ in range(repetitions)]
    cpu = {part: statistics.median(sample[part] for sample in raw) for part in PARTS}
    cells = [
        [text, f"{cpu[part]:.2f}", f"{cpu[part] / cpu['simulation_s']:.1f}"]
        for part, text in PARTS.items()
    ]
    head = ("a run of 3 devices", "CPU [s]", "relative to the simulation")
    goal = Goal(
        "CPU until a run of 3 devices has printed its table [s], at most", cpu["answer_s"], 0.5
    )
    publish(out / "answer", raw, [cpu], head, cells, [goal])


def measure() -> dict[str, float]:
    """Runs the command as a user does.

    @return the CPU time of each of PARTS [s]
    @throws BenchError
    """
    times = {}
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder, subprocess.Popen(
        [DRIVER, *ARGUMENTS, "--out", folder],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
    ) as process:
        line = ""
        for line in process.stdout or ():
            if line.startswith(ANSWER_END):
                times["answer_s"] = _cpu_seconds(process.pid)
        # Linux knows the CPU time of a process until somebody has waited for it.
        times["all_s"] = _cpu_seconds(process.pid)
        if process.wait() or "answer_s" not in times:
            raise BenchError(f"the run of 3 devices failed: {line}")
        return {**times, "simulation_s": manifest.load(folder)["cpuSeconds"]}


def _cpu_seconds(process: int) -> float:
    """The CPU time so far of a process and of its children that have ended: proc(5), fields 14 to
    17 of stat.
    """
    fields = Path(f"/proc/{process}/stat").read_text(encoding="utf-8").rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
