# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench growth`: what `check` and `run` cost with ten times as many of each thing."""

from __future__ import annotations

import statistics
import tempfile
from pathlib import Path
from typing import Any, Mapping, NamedTuple, Sequence

from iotledger._base.places import DRIVER
from iotledger._commands.errors import BadInput

from .bench_goals import Goal, in_turn, publish
from .growth_scenarios import Multiplied, all_multiplied
from .stopwatch import time_command

FACTOR = 10
MOST_GROWTH = 13  # of the CPU time and of the memory: the project's goal
MOST_OF_BASELINE = 2  # of the CPU time, likewise
BAD_INPUT = 2  # exit code
COSTS = {"cpu_s": "CPU time", "rss_bytes": "memory"}
HEAD = (
    "multiplied",
    "from",
    "to",
    "check: CPU",
    "check: memory",
    "run: CPU",
    "run: memory",
    "larger run [s]",
    "quadratic, because",
)
METHOD = (
    "Each ratio compares the median costs of a whole command for the two sizes. It includes the "
    "command's start, and for `run` the report. Memory is the peak of the largest process. "
    "bench/growth.yaml has the scenarios."
)


class Turn(NamedTuple):
    """One command to measure."""

    multiplied: Multiplied
    command: str
    size: int
    is_baseline: bool = False


def run(out: Path, repetitions: int, only: Sequence[str] = ()) -> None:
    """Measure, print the table, and write growth.json and growth.md.

    @param only names of what to multiply; by default, everything
    @throws BadInput if a name is unknown; BenchError if a command fails
    """
    known = all_multiplied()
    if unknown := [name for name in only if name not in known]:
        raise BadInput(f"--only: expected one of {', '.join(known)}, got '{unknown[0]}'")
    chosen = [known[name] for name in only or known]
    measured = [multiplied for multiplied in chosen if not multiplied.bounded]
    turns = [
        Turn(multiplied, command, size)
        for multiplied in measured
        for command in _commands(multiplied)
        for size in (multiplied.size, FACTOR * multiplied.size)
    ]
    compared = [multiplied for multiplied in measured if multiplied.baseline]
    turns += [Turn(multiplied, "run", FACTOR * multiplied.size, True) for multiplied in compared]
    out.mkdir(parents=True, exist_ok=True)
    raw = in_turn(turns * repetitions, _measure)
    rows = [summarize(multiplied, raw) for multiplied in measured]
    cells = [_cells(multiplied, row) for multiplied, row in zip(measured, rows)]
    notes = [METHOD]
    for multiplied in chosen:
        if multiplied.bounded:
            notes.append(f"Not measured: {multiplied.name}, because {multiplied.bounded}.")
    publish(out / "growth", raw, rows, HEAD, cells, goals(measured, rows), "\n".join(notes))


def summarize(multiplied: Multiplied, raw: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the ratio of each cost of each command, and the CPU time of the larger run."""

    def median(command: str, size: int, cost: str) -> float:
        case = (multiplied.name, command, size)
        return float(statistics.median(sample[cost] for sample in raw if sample["case"] == case))

    small, large = multiplied.size, FACTOR * multiplied.size
    commands = _commands(multiplied)
    ratios = {
        f"{command} {cost}": median(command, large, cost) / median(command, small, cost)
        for command in commands
        for cost in COSTS
    }
    seconds = median("run", large, "cpu_s") if "run" in commands else None
    row = {"name": multiplied.name, "ratios": ratios, "run_cpu_s": seconds}
    if multiplied.baseline:
        row["of_baseline"] = median("run", large, "cpu_s") / median("baseline", large, "cpu_s")
    return row


def goals(measured: Sequence[Multiplied], rows: Sequence[Mapping[str, Any]]) -> list[Goal]:
    """Return a goal for the largest ratio of each cost, each too large, and each baseline."""
    found = []
    for cost, words in COSTS.items():
        ratios = [
            (ratio, multiplied.name, case.partition(" ")[0])
            for multiplied, row in zip(measured, rows)
            for case, ratio in row["ratios"].items()
            if case.endswith(cost) and not multiplied.quadratic
        ]
        for rank, (ratio, name, command) in enumerate(sorted(ratios, reverse=True)):
            if rank == 0 or ratio > MOST_GROWTH:
                text = f"growth of the {words} of {command} with {name}, at most"
                found.append(Goal(text, ratio, MOST_GROWTH))
    for row in rows:
        if "of_baseline" in row:
            text = f"CPU time of {row['name']} against its baseline, at most"
            found.append(Goal(text, row["of_baseline"], MOST_OF_BASELINE))
    return found


def _commands(multiplied: Multiplied) -> tuple[str, ...]:
    return ("check",) if multiplied.is_check_only else ("check", "run")


def _measure(turn: Turn) -> dict[str, Any]:
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        path = Path(folder, "growth.yaml")
        make = turn.multiplied.baseline_scenario if turn.is_baseline else turn.multiplied.scenario
        path.write_text(make(turn.size), encoding="utf-8")
        options = (
            ["--out", f"{folder}/results", "--jobs", "1", "--no-advice"]
            if turn.command == "run"
            else []
        )
        costs = time_command(
            [DRIVER, turn.command, path, *options],
            exit_code=BAD_INPUT if turn.multiplied.is_refused else 0,
        )
    measured = "baseline" if turn.is_baseline else turn.command
    return {"case": (turn.multiplied.name, measured, turn.size), **costs}


def _cells(multiplied: Multiplied, row: Mapping[str, Any]) -> list[str]:
    ratios = [
        row["ratios"].get(f"{command} {cost}") for command in ("check", "run") for cost in COSTS
    ]
    figures = ["" if figure is None else f"{figure:.1f}" for figure in (*ratios, row["run_cpu_s"])]
    sizes = [f"{multiplied.size:,}", f"{FACTOR * multiplied.size:,}"]
    return [multiplied.name, *sizes, *figures, multiplied.quadratic]
