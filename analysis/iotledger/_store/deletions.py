# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Says how many finished runs a command will delete, and why, while there is time to stop it."""

from __future__ import annotations

import enum
from pathlib import Path
from typing import Iterable, NamedTuple

from .._base.caller import warn_caller
from .._base.text import noun
from . import capacity_table, cpp_results, manifest


class Reason(enum.Enum):
    """Why a finished run goes. The value follows "2 finished runs", and lacks "is" or "are"."""

    OTHER_SCENARIO = "of another scenario {} deleted"
    SURPLUS = "beyond the scenario's repetitions {} deleted"
    OTHER_BUILD = "of another build of the program {} repeated"
    WITH_CORES = "with --cores {} repeated without it, because the results differ slightly"
    WITHOUT_CORES = "without --cores {} repeated with it, because the results differ slightly"
    CHANGED_INPUT = "{} repeated, because the scenario's code or input files have changed"
    LACKS_TRACES = "without the requested traces {} repeated"
    DAMAGED = "with missing or modified files {} repeated"
    OTHER_COURSE = "{} replaced by a run with another build, other code or files, or other faults"
    FORMER_ADVICE = "of earlier advice {} deleted, because the result no longer has that advice"
    FORMER_DOUBT = "for an earlier doubt {} deleted, because the result no longer has that doubt"
    TRIAL = "of capacity trials {} deleted, because the runs that they belong to are"
    SERVED = "{} deleted, because serve records a new one"


class Loss(NamedTuple):
    """A finished run that is about to be deleted or repeated."""

    reason: Reason
    detail: str = ""  # ends the line, with its own punctuation


def announce(folder: Path, losses: Iterable[Loss]) -> None:
    """Issue one warning for each reason, with the detail of its first run."""
    details: dict[Reason, list[str]] = {}
    for reason, detail in losses:
        details.setdefault(reason, []).append(detail)
    lines = []
    for reason, (first, *others) in details.items():
        count = 1 + len(others)
        fate = reason.value.format("are" if others else "is")
        lines.append(f"{folder}: {count} finished {noun(count, 'runs')} {fate}{first}")
    warn_caller(lines, UserWarning)


def find_trials(runs: Iterable[Path]) -> list[Loss]:
    """Return the losses among the capacity trials of some runs that are deleted or repeated."""
    count = sum(len(capacity_table.list_trials(run / capacity_table.TRIALS)) for run in runs)
    return [Loss(Reason.TRIAL)] * count


def list_runs(folder: Path) -> list[Path]:
    """Return the folders of the finished runs of a sweep's points."""
    paths = folder.glob(f"{cpp_results.POINTS}/run*/{manifest.NAME}")
    return sorted(
        path.parent for path in paths if cpp_results.RUN_FOLDER.fullmatch(path.parent.name)
    )


def count_others(folder: Path) -> int:
    """Return the number of a folder's finished runs that `list_runs` does not find.

    These are a single run, those of a C++ program, or those of which only merged rows are left.
    """
    try:
        if (folder / cpp_results.SWEEP_RECORD).exists() or (
            folder / cpp_results.RUN_RECORD
        ).exists():
            found = cpp_results.find(folder)
            return len(found.runs) if found else 0
        facts = manifest.load(folder)
    except manifest.ResultError:
        return 0
    if "points" not in facts:
        return 1
    return sum(not (folder / run / manifest.NAME).is_file() for _, run in manifest.list_runs(facts))


def count_all(folder: Path) -> int:
    """Return the number of a folder's finished runs, apart from those of stages and of advice."""
    return len(list_runs(folder)) + count_others(folder)
