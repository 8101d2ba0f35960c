# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The scenarios that come with the program, and how long scenarios take. This needs no simulator.
"""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any, Callable, NamedTuple, Sequence

from .._base.heading import read_heading
from .._base.places import SCENARIOS
from .._base.points import Point, expand
from .._evaluation.conditions import asks_for_trials

ESTIMATES = Path(__file__).with_name("estimates.json")  # doc/scripts/parameters.py writes it
REPORT_SECONDS = 3.0  # CPU time [s] to start the command, merge the tables and write the report


class Effort(NamedTuple):
    """What the runs of a scenario are expected to cost."""

    runs: int
    total: float  # CPU time of all runs [s]
    longest: float  # of one run [s]
    is_guess: bool  # whether the load is not known before the run
    has_trials: bool  # whether trials measure a capacity, which the times leave out

    @classmethod
    def of(cls, scenario: Any, points: Sequence[Point]) -> Effort:
        """That of a `_core.Scenario` with the points of its sweep."""
        costs = [point.cost for point in points]
        times = scenario.repetitions
        is_guess = any(point.is_open_ended for point in points)
        total, longest = round(sum(costs) * times, 1), round(max(costs), 1)
        return cls(len(costs) * times, total, longest, is_guess, asks_for_trials(scenario))

    def duration(self, jobs: int) -> str:
        """How long `run` takes with some runs at a time, to one digit: `20 s`, `3 min`."""
        seconds = REPORT_SECONDS + max(self.total / jobs, self.longest)
        factor, unit = (
            (3600, "h") if seconds >= 3300 else (60, "min") if seconds >= 55 else (1, "s")
        )
        return f"{float(f'{seconds / factor:.1g}'):g} {unit}" if seconds > factor else f"1 {unit}"


def scenarios() -> list[tuple[str, str, Effort | None]]:
    """The name, question and effort of each. One added to the folder later has no effort."""
    efforts = json.loads(ESTIMATES.read_text(encoding="utf-8"))
    return [
        (
            path.stem,
            read_heading(path.read_text(encoding="utf-8")).question,
            Effort(*efforts[path.stem]) if path.stem in efforts else None,
        )
        for path in _paths()
    ]


def by_subject() -> dict[str, list[str]]:
    """The names of the scenarios by the headings of their README.md, and in its order."""
    unlisted = [path.stem for path in _paths()]
    subjects: dict[str, list[str]] = {}
    for section in (SCENARIOS / "README.md").read_text(encoding="utf-8").split("\n## ")[1:]:
        for name in re.findall(r"(?m)^\| \[(.+?)\.yaml\]", section):
            if name in unlisted:
                unlisted.remove(name)
                subjects.setdefault(section.partition("\n")[0], []).append(name)
    return {**subjects, "Other scenarios": unlisted}


def estimates_text(load: Callable[[str], Any]) -> str:
    """What the file ESTIMATES should contain. @param load `_core.Scenario.load`"""
    loaded = ((path.stem, load(str(path))) for path in _paths())
    lines = (
        f' "{name}": {json.dumps(Effort.of(scenario, expand(scenario)))}'
        for name, scenario in loaded
    )
    return "{\n" + ",\n".join(lines) + "\n}\n"


def _paths() -> list[Path]:
    return sorted(SCENARIOS.glob("*.yaml"), key=lambda path: path.stem)
