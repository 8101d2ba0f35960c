# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Repeats the run of a row with its causes recorded, and checks that the row is reproduced."""

from __future__ import annotations

import contextlib
import os
import re
import tempfile
from pathlib import Path

from .. import _core
from .._base.points import yaml_text
from .._base.traces import Traces
from .._results.result import Result
from .._runs.scenario import Scenario, ScenarioLike
from .._runs.session import Session
from .._store import inputs, manifest, mentions
from .._subjects.tables import Tables
from .rows import Row
from .spans import Step

# The most steps in the graph of causes, in all nodes, while the operation lasts. It bounds the
# memory.
MOST_STEPS = 25_000_000


def steps_of(row: Row, folder: Path, scenario: Scenario) -> list[Step]:
    """The critical path of a row. @param folder, scenario of its run

    @throws ValueError if the run cannot be repeated, or comes to another result, or has more than
        MOST_STEPS
    """
    doubt = _doubt(folder, scenario)
    # A run that stops after the operation has most rows as the whole run has them, but not all.
    # Where the times are likely to differ, only the whole run can tell.
    for is_whole in (True,) if doubt else (False, True):
        with tempfile.TemporaryDirectory(prefix="iot-ledger-") as name:
            try:
                steps = _repeat(scenario, row, Path(name), is_whole)
            except _core.RunError:  # as when it stops before its ledger has begun
                continue
            if row.is_in(Tables(Path(name))):
                return steps
    reason = doubt or (
        "a profile or a plug-in has changed, a plug-in is not deterministic, or a script changed "
        "the run while it was running"
    )
    raise ValueError(
        f"{folder}: expected the repeated run to reproduce {row.id}, but it does not: {reason}"
    )


def run_of(result: Result, row: Row, script: ScenarioLike | None) -> tuple[Path, Scenario]:
    """The folder and the scenario of a row's run. @param script has the objects of a script"""
    if not result.manifest.get("hasScenario", True):
        raise manifest.ResultError(
            f"{result.folder}: a result of a C++ program's helpers has no scenario to repeat"
        )
    given = None if script is None else Scenario.of(script)
    top = folder = result._files.absolute()
    for point in result.manifest.get("points", ()):
        if point["point"] == row.point:
            folder = folder / point["folder"] / f"run{row.run}"
    is_of_sweep = folder != top
    if is_of_sweep or re.fullmatch(r"\d{4}.*/run\d+", "/".join(folder.parts[-2:])):
        stored = _load_point(folder.parent / "scenario.yaml", result)
    elif given:
        stored = given.at_point({})
    else:  # `il.run` keeps it in the manifest
        origins = result.manifest.get("origins", {})
        text = mentions.replace(
            yaml_text(result.manifest["scenario"]),
            lambda mention: inputs.original_program(mention, folder, origins),
        )
        stored = Scenario.parse(text, str(folder / manifest.NAME))
    return folder, Scenario(stored.core, given.objects if given else None)


def _load_point(path: Path, result: Result) -> Scenario:
    try:
        return Scenario.load(path)
    except _core.ScenarioError as error:
        if result._files == result.folder:
            raise
        raise ValueError(
            f"{result.folder}: cannot repeat this run of a C++ program, which needs a file that is "
            f"gone or a plug-in of that program ({error.key}: {error.diagnostics[0].message})"
        ) from None


def _repeat(scenario: Scenario, row: Row, folder: Path, is_whole: bool) -> list[Step]:
    session = Session(scenario.core, row.run, folder, Traces().arguments(), scenario.objects)
    try:
        with open(os.devnull, "w", encoding="utf-8") as sink, contextlib.redirect_stdout(sink):
            steps: list[Step] | None = session.follow(
                row.begin, row.end, row.source, row.target, *row.marks, MOST_STEPS
            )
            if steps is None:
                raise ValueError(
                    f"{row.id}: expected at most {MOST_STEPS:,} steps in all nodes during the "
                    "operation, got more; trace a shorter operation, or a run with less traffic"
                )
            while is_whole and session.advance():
                pass
            session.cast.check = None  # it expects the tables of a whole run
            session.finish()
        return steps
    finally:
        session.close()


def _doubt(folder: Path, scenario: Scenario) -> str:
    """Return why the run in a folder may not be reproduced, and the remedy; empty if unknown."""
    facts = manifest.load(folder)
    if "partitions" in facts:
        return (
            "it was divided among cores, which changes its times; run the scenario without --cores"
        )
    if (
        facts.get("versions", {}).get("program")
        != manifest.versions(scenario.core.components)["program"]
    ):
        return "another build of the program made it; run the scenario again"
    if scenario.has("serve"):
        return (
            "real programs took part in it; replay its recording with `run`, and trace that result"
        )
    return ""
