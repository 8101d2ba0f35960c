# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`report` for the result of a C++ program, whose folder may also have files of the user's.

The report is made in a temporary folder. Its files then replace only those that an earlier report
wrote, and that nobody has edited since.
"""

from __future__ import annotations

import contextlib
import errno
import fnmatch
import os
import tempfile
import warnings
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Collection

from .._store import chart_files, manifest, trace_files
from .._store.cpp_results import CppResult
from . import merge

if TYPE_CHECKING:
    from .._subjects.tables import Tables

ASIDE = "iot-ledger-report"  # the subfolder for a report whose names the user's files have taken


def publish(result: CppResult, answer: Callable[..., None] | None = None) -> Tables:
    """Write the merged tables, the summary, the plots, the report and a manifest that lists them.

    A single run keeps its own tables.

    @param answer as `merge.publish` has it
    @return the tables, whose folder is the one with the report
    @throws ResultError, OSError
    """
    if not os.access(result.folder, os.W_OK | os.X_OK):
        raise PermissionError(errno.EACCES, "cannot write the report here", str(result.folder))
    names = merge.DERIVED if result.is_single else (*merge.DERIVED, *merge.TABLES)
    if result.is_single:
        names = tuple(name for name in names if name not in merge.AS_PARQUET.values())
    with tempfile.TemporaryDirectory(prefix=".report-", dir=result.folder) as name:
        draft = Path(name)
        runs = result.link(draft)
        tables = merge.publish_runs(
            draft,
            runs,
            result.repetitions,
            result.scenario_yaml,
            result.unfinished,
            answer,
            scenario=result.read_scenario()["scenario"],
        )
        facts = manifest.load(draft)
        names += tuple(fnmatch.filter(facts["files"], chart_files.PATTERN))
        made = {name: facts["files"][name] for name in names if name in facts["files"]}
        target = _choose_folder(result.folder, made)
        for name in _replaceable(target).intersection(names).difference(made):
            (target / name).unlink()
        for name in made:
            os.replace(draft / name, target / name)
        run_facts = [manifest.read_stored(folder) for _, folder in runs]
        manifest.write(target, run_facts[0] if result.is_single else facts, made, made)
    trace_files.remove(result.folder, set(map(manifest.identify, run_facts)), keep_unmarked=True)
    tables.folder = target
    return tables


def _choose_folder(folder: Path, names: Collection[str]) -> Path:
    """Return the folder for files of these names. @throws FileExistsError"""
    taken = _find_taken(folder, names)
    if not taken:
        return folder
    aside = folder / ASIDE
    if also_taken := _find_taken(aside, names):
        raise FileExistsError(
            errno.EEXIST, "this file does not belong to a report, or was edited", str(also_taken)
        )
    aside.mkdir(exist_ok=True)
    warnings.warn(
        f"{taken} does not belong to a report, or was edited; it stays, and the report goes to "
        f"{aside}",
        stacklevel=3,
    )
    return aside


def _find_taken(folder: Path, names: Collection[str]) -> Path | None:
    """Return a file of the user's that a report with these files would overwrite."""
    replaceable = _replaceable(folder)
    for name in (*names, manifest.NAME):
        if name not in replaceable and os.path.lexists(folder / name):
            return folder / name
    return None


def _replaceable(folder: Path) -> set[str]:
    """Return the names of a folder's manifest, and of its files that are as it lists them."""
    try:
        files: dict[str, Any] = manifest.load(folder)["files"]
    except manifest.ResultError:
        return set()
    names = {manifest.NAME}
    for name, written in files.items():
        with contextlib.suppress(manifest.ResultError):
            manifest.check_file(folder / name, written)
            names.add(name)
    return names
