# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The versions that made a result's runs, and the commands that make these runs again."""

from __future__ import annotations

import shlex
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Mapping, Sequence

from .._base import sections
from .._store import cpp_results, manifest, mentions, relocation
from .._store.folders import UNFINISHED
from .._subjects.tables import Tables

SCENARIO = "scenario.yaml"
# For a run that has its scenario only in its manifest. The file name locates the copied inputs.
PROGRAM = (
    "import json, iotledger as il; "
    "text = json.dumps(il.Result({folder!r}).manifest['scenario'], ensure_ascii=False); "
    "il.run(il.Scenario.parse(text, {source!r}), run={run}, out={out!r}{options})"
)


@dataclass(frozen=True)
class Repetition:
    """How to repeat a result."""

    versions: list[str]  # of iot-ledger, in the order of the runs; empty for a run that has none
    commands: list[str]  # for a shell; none if only the user's own program can make the runs
    has_later_scenario: bool = False  # whether its file has a higher format than the runs

    @classmethod
    def from_result(cls, folder: Path, tables: Tables, facts: Mapping[str, Any]) -> Repetition:
        """Return that of the result in a folder. @param facts its manifest"""
        if UNFINISHED in facts and folder.name == UNFINISHED:
            folder = folder.parent
        runs = facts.get("runs") or [manifest.summarize_run(facts)]
        versions = list(dict.fromkeys(run.get("version", "") for run in runs))
        if not facts.get("hasScenario", True) or _names_objects(facts["scenario"]):
            return cls(versions, [])
        cores = max(run.get("cores", 0) for run in runs)
        options = ["--cores", str(cores)] if cores else []
        if "messages.csv" in facts["files"]:
            options.append("--messages")
        commands = list(map(shlex.join, _list_commands(folder, tables, facts, options)))
        path = folder / SCENARIO
        keys = sections.read(path.read_text(encoding="utf-8")) if path.is_file() else {}
        return cls(versions, commands, keys.get("format", 0) > max(run["format"] for run in runs))


def _names_objects(scenario: Mapping[str, Any]) -> bool:
    """Return whether a scenario has plug-ins that a script passed as functions or classes."""
    return any(
        mention.kind is mentions.Kind.CODE and mention.value.startswith(("python:", "__main__:"))
        for mention in mentions.find(mentions.json_text(scenario))
    )


def _list_commands(
    folder: Path, tables: Tables, facts: Mapping[str, Any], options: list[str]
) -> list[list[str]]:
    """Return the words of each command. @param options of `iot-ledger run`"""
    is_cpp = facts.get("versions", {}).get("program") == cpp_results.PROGRAM

    def repeat_point(point: Path, runs: Sequence[int], out: Path) -> list[str]:
        file = _to_word(point / SCENARIO)
        if is_cpp:
            count = f"sweep.repetitions={max(runs) - min(runs) + 1}"
            return ["iot-ledger-run", file, count, f"--RngRun={min(runs)}", f"--out={out}"]
        count = f"sweep.repetitions={max(runs)}"
        return ["iot-ledger", "run", file, "--set", count, *options, "--out", _to_word(out)]

    out = folder / "again"
    if folder.name not in ("", ".."):
        out = folder.with_name(f"{folder.name}-again")
    if "points" not in facts:
        point = folder.parent if folder.name not in ("", "..") else folder / ".."
        if cpp_results.RUN_FOLDER.fullmatch(folder.resolve().name) and (point / SCENARIO).is_file():
            return [repeat_point(point, [facts["run"]], Path("again"))]
        program = PROGRAM.format(
            folder=str(folder),
            source=str(folder / manifest.NAME),
            run=facts["run"],
            out=str(out),
            options=", messages=True" if "--messages" in options else "",
        )
        return [["python3", "-c", program]]
    if is_cpp and not (folder / tables.points[0].folder).is_dir():  # the folder of one point
        return [repeat_point(folder, tables.runs[1], Path("again"))]
    if is_cpp or _has_other_points(folder / SCENARIO):
        return [
            repeat_point(folder / point.folder, tables.runs[point.number], out / point.folder)
            for point in tables.points
        ]
    return [["iot-ledger", "run", _to_word(folder / SCENARIO), *options, "--out", _to_word(out)]]


def _has_other_points(path: Path) -> bool:
    """Return whether a stored sweep may not have the points that ran."""
    from .. import _core

    try:
        diagnostics = relocation.load(_core, str(path)).diagnostics
    except _core.ScenarioError:  # it names a file that only the points have embedded, for example
        return True
    return any(warning.code is _core.Code.STORED_SWEEP for warning in diagnostics)


def _to_word(path: Path) -> str:
    """Return a path that no command takes for an option."""
    return f"./{path}" if str(path).startswith("-") else str(path)
