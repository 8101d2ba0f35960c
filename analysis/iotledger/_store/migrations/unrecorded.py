# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The results of iot-ledger-run and RunScenario from before d1a68f24, which have no records."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any, Callable

from ..._base.described import TABLES
from . import entry

FIRST_TABLE = "events.csv"  # every run of every release has it
MISSING_RECORD = ", or is of an earlier release that wrote no iot-ledger-run.json"

Record = dict[str, Any]


class UnknownSweep(ValueError):
    """A folder has several points, and nothing says what was swept."""


def find_runs(folder: Path, is_of_cpp: Callable[[Path], bool]) -> list[tuple[Path, Record]]:
    """Return the folder and the record of a run, or of each run of a point.

    Args:
        folder: Of a run, of a point, or of a sweep with a single point.
        is_of_cpp: Whether a folder's manifest, if it has one, is that of a report on such runs.

    Raises:
        UnknownSweep: If it has several points.
    """
    if (folder / FIRST_TABLE).is_file():
        for place, record in _list_runs(folder.resolve().parent, is_of_cpp):
            if place == folder.resolve():
                return [(folder, record)]
    places = [folder, *sorted(folder.glob("[0-9][0-9][0-9][0-9]*"))]
    points = {place: runs for place in places if (runs := _list_runs(place, is_of_cpp))}
    if len(points) > 1:
        raise UnknownSweep(
            f"{folder}: an earlier release of iot-ledger-run wrote these points, and did not "
            f"record what was swept; open a single point, such as {next(iter(points))}, or run "
            "the scenario again"
        )
    return next(iter(points.values()), [])


def _list_runs(point: Path, is_of_cpp: Callable[[Path], bool]) -> list[tuple[Path, Record]]:
    scenario = point / "scenario.yaml"
    text = scenario.read_text(encoding="utf-8", errors="replace") if scenario.is_file() else ""
    runs: list[tuple[Path, Record]] = []
    for folder in point.glob("run*") if text else ():
        number = re.fullmatch("run([0-9]+)", folder.name)
        facts = entry.without_manifest(folder)
        if number and facts and FIRST_TABLE in facts["files"] and is_of_cpp(folder):
            files = {name: size for name, size in facts["files"].items() if name[:-4] in TABLES}
            known: Record = {"scenario": text, "run": int(number[1]), "profileDigests": {}}
            runs.append((folder, {**facts, **known, "files": files}))
    return sorted(runs, key=lambda run: int(run[1]["run"]))
