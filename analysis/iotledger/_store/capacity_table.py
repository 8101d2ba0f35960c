# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A run's capacities.csv, and the folder with the trials that have measured it.

Both are in the run's own folder, so they are moved, merged and deleted with that run.
"""

from __future__ import annotations

import csv
import io
from dataclasses import astuple, dataclass
from pathlib import Path
from typing import Sequence

from .._base import files, interrupts
from .._base.described import TABLES
from . import manifest

TABLE = "capacities"
FILE = f"{TABLE}.csv"
TRIALS = "capacity-trials"  # has a folder for each load
READING = "reading.json"  # in the folder of a finished trial
# The values of the column `outcome`.
MEASURED, OVER, FAILED, NO_RATE, NOT_ASKED = "measured", "over", "failed", "no-rate", "not-asked"


@dataclass(frozen=True)
class Row:
    """What is known of one load in one run. doc/tables.rst describes the fields."""

    run: int
    load: str
    section: str
    outcome: str
    capacity: float | None = None  # [1/s]
    kind: str = ""
    node: str = ""
    detail: str = ""
    offered: float | None = None  # [1/s]
    failed: float | None = None


def write(run: Path, rows: Sequence[Row]) -> None:
    """Give a finished run the table with these rows, or no such table if there are none."""
    if not rows:
        _remove(run)
        return
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    writer.writerow(TABLES[TABLE]["columns"])
    writer.writerows(map(astuple, rows))
    _store(run, text.getvalue().encode())


def read_capacities(run: Path) -> dict[str, Row]:
    """Return the rows of a run that have a capacity, by their loads."""
    if not (run / FILE).is_file():
        return {}
    with open(run / FILE, encoding="utf-8", newline="") as file:
        rows = [row for row in csv.DictReader(file) if row["outcome"] in (MEASURED, OVER)]
    return {
        row["load"]: Row(
            int(row["run"]),
            row["load"],
            row["section"],
            row["outcome"],
            float(row["capacity"]),
            row["kind"],
            row["node"],
            row["detail"],
            float(row["offered"]),
            float(row["failed"]),
        )
        for row in rows
    }


def copy(source: Path, target: Path) -> None:
    """Give a finished run the table of another folder with the same run, or none if it has none."""
    if (source / FILE).is_file():
        _store(target, (source / FILE).read_bytes())
    else:
        _remove(target)


def list_trials(folder: Path) -> list[Path]:
    """Return the folders of the finished trials in a run's TRIALS, or in a load's folder there."""
    return sorted(path.parent for path in folder.glob(f"**/{READING}"))


def _store(run: Path, content: bytes) -> None:
    path = run / FILE
    if path.is_file() and path.read_bytes() == content and FILE in manifest.load(run)["files"]:
        return
    with interrupts.held_back():
        _remove(run)  # the manifest must describe the run's files at every moment
        files.write_bytes(path, content)
        manifest.set_files(run, [*manifest.load(run)["files"], FILE])


def _remove(run: Path) -> None:
    if not (run / FILE).exists():
        return
    manifest.set_files(run, [name for name in manifest.load(run)["files"] if name != FILE])
    (run / FILE).unlink()
