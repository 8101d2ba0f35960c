# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What benchmarks share: programs that say what they measured, and goals that hold or do not."""

from __future__ import annotations

import json
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable, Mapping, Sequence, TypeVar

from rich.console import Console
from rich.markup import escape
from rich.table import Table

from iotledger._base.places import DATA
from iotledger._base.progress import for_stream
from iotledger._base.interrupts import how_ended
from iotledger._runs.workers import tuned_environment

PROGRAMS = DATA / "build" / "bench"
Turn = TypeVar("Turn")


class BenchError(RuntimeError):
    """A benchmark program that does not run or does not say what it measured."""


@dataclass(frozen=True)
class Goal:
    """What the project sets itself, and what was measured."""

    text: str
    value: float
    limit: float
    strict: bool = False
    least: bool = False  # the value is to reach the limit, not to stay below it

    @property
    def holds(self) -> bool:
        """Whether the measured value is within the limit."""
        low, high = (self.limit, self.value) if self.least else (self.value, self.limit)
        return low < high if self.strict else low <= high


def in_turn(plan: Sequence[Turn], measure: Callable[[Turn], dict[str, Any]],
            weigh: Callable[[Turn], float] = lambda turn: 1) -> list[dict[str, Any]]:
    """Measures one after the other, and shows how far it is. @return what each said

    @param weigh how long a turn takes beside the others
    """
    weights = [weigh(turn) for turn in plan]
    progress, began = for_stream(sys.stderr), time.monotonic()
    said = []
    progress.begin(len(plan), 0, 1)
    try:
        for done, turn in enumerate(plan):
            share = sum(weights[:done]) / sum(weights)
            progress.update(done, 0, (time.monotonic() - began) * (1 / share - 1) if done else None, share)
            said.append(measure(turn))
    finally:
        progress.end()
    return said


def ask(program: Path, arguments: Sequence[str], names: Sequence[str]) -> dict[str, Any]:
    """Runs a program. @return the line of JSON it ends with, which has these numbers"""
    try:
        ended = subprocess.run([program, *arguments], capture_output=True, text=True, check=True,
                               env=tuned_environment())
        said = json.loads(ended.stdout.strip().splitlines()[-1])
        for name in names:
            float(said[name])
    except FileNotFoundError:
        raise BenchError(f"{program} is not built; run ./iot-ledger bench") from None
    except subprocess.CalledProcessError as error:
        last = (error.stderr.strip().splitlines() or [""])[-1]
        raise BenchError(f"{program}: {how_ended(error.returncode)}: {last}") from None
    except (ValueError, KeyError, IndexError, TypeError):
        raise BenchError(f"{program} did not print its measurements") from None
    return said


def ask_scenario(programs: Path, scenario: Path, folder: str,
                 changes: Mapping[str, Any]) -> dict[str, Any]:
    """Runs a scenario once, its results into a folder. @return what it cost"""
    arguments = [f"{key}={json.dumps(value, separators=(',', ':'))}"
                 for key, value in changes.items()]
    return ask(programs / "scenario-cost",
               [f"--scenario={scenario}", f"--folder={folder}", *arguments],
               ("cpu_s", "wall_s", "events", "simulated_s", "rss_bytes"))


def publish(path: Path, raw: Sequence[Any], rows: Sequence[Any], head: Sequence[str],
            cells: Sequence[Sequence[str]], goals: Sequence[Goal], notes: str = "") -> None:
    """Prints what was measured as a table, and the goals; writes both as PATH.md and PATH.json.

    @param raw what the programs said @param rows what came of it @param cells the table's, for people
    @param notes what follows the goals
    """
    ending = f"\n{notes}\n" if notes else ""
    _print(head, cells, goals)
    print(ending, end="")
    markdown, data = path.with_suffix(".md"), path.with_suffix(".json")
    data.write_text(json.dumps({"measurements": raw, "rows": rows, "goals": [
        {"goal": goal.text, "value": goal.value, "limit": goal.limit, "holds": goal.holds}
        for goal in goals]}, indent=2) + "\n", encoding="utf-8")
    markdown.write_text(_markdown(head, cells, goals) + ending, encoding="utf-8")
    print(f"results: {markdown}, {data}")


def _print(head: Sequence[str], cells: Sequence[Sequence[str]], goals: Sequence[Goal]) -> None:
    console = Console(highlight=False)
    if not console.is_terminal:
        console.width = 200
    table = Table(*map(escape, head), header_style="bold")
    for column in table.columns:
        column.justify = "right"
    for row in cells:
        table.add_row(*map(escape, row))
    console.print(table)
    for goal in goals:
        verdict = "[green]met   [/green]" if goal.holds else "[red]missed[/red]"
        console.print(f"{verdict} {goal.value:8.2f}  {escape(goal.text)} {goal.limit:g}")


def _markdown(head: Sequence[str], cells: Sequence[Sequence[str]], goals: Sequence[Goal]) -> str:
    """What was measured, and what of it was a goal."""
    def line(entries: Sequence[str]) -> str:
        return "| " + " | ".join(entries) + " |\n"

    text = line(head) + line(["---:"] * len(head)) + "".join(map(line, cells))
    text += "\n" + line(["goal", "limit", "measured", ""]) + line(["---", "---:", "---:", "---"])
    return text + "".join(line([goal.text, f"{goal.limit:g}", f"{goal.value:.2f}",
                                "met" if goal.holds else "missed"]) for goal in goals)
