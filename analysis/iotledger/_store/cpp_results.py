# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The results that a C++ program wrote, as iot-ledger-run or through RunScenario.

They have the records of helper/result-record.h in place of manifests:

    iot-ledger-sweep.json            the sweep that was begun last in this folder, and its points
    0001/scenario.yaml               the resolved scenario of a point
    0001/run1/iot-ledger-run.json    what the tables beside it were made from; it is written last

Their folders may be read-only, and may have files of the user's and runs of earlier sweeps. So
`link` lays the runs that count out in another folder, as `iot-ledger run` would have left them.
"""

from __future__ import annotations

import hashlib
import json
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Mapping, Sequence

from .._base.described import TABLES
from .._base.heading import Heading, read_heading
from .._base.points import Point, yaml_value
from .._base.text import noun
from . import manifest
from .manifest import ResultError
from .migrations import unrecorded

SWEEP_RECORD = "iot-ledger-sweep.json"
RUN_RECORD = "iot-ledger-run.json"
SWEEP_FIELDS = {"sweep", "scenario", "firstRun", "repetitions", "points"}
RUN_FIELDS = {"sweep", "scenario", "run", "profileDigests", "files"}
PROGRAM = "C++"  # the version of the program, in the manifests that are made from records
POINTS = "[0-9][0-9][0-9][0-9]*"  # folders of a sweep's points
RUN_FOLDER = re.compile("run([0-9]+)")
LOGS = "logs"  # of real chaincodes; the report reads them


@dataclass(frozen=True)
class Run:
    """A finished run."""

    folder: Path
    record: Mapping[str, Any]

    @property
    def number(self) -> int:
        """The number of the run, which selects its random numbers."""
        return int(self.record["run"])

    def to_manifest(self) -> dict[str, Any]:
        """Return the manifest that stands for its record, in the format of that."""
        scenario = yaml_value(self.record["scenario"])
        identity = json.dumps([self.record["scenario"], self.number])
        return {
            **{name: value for name, value in self.record.items() if name != "sweep"},
            "digest": hashlib.sha256(identity.encode()).hexdigest(),
            "scenario": scenario,
            "seed": Heading.of(scenario).seed,
            "traces": {},
            "versions": {"program": PROGRAM},
        }


@dataclass(frozen=True)
class CppResult:
    """The finished runs of a sweep, of one of its points, or a single run."""

    folder: Path
    scenario_yaml: str  # resolved
    runs: Sequence[tuple[Point, Run]]  # in the order of the points and of the runs' numbers
    repetitions: int = 1
    unfinished: str = ""  # as in `4 of 8 runs had finished`

    @property
    def is_single(self) -> bool:
        """Whether the folder is that of the run itself."""
        return [run.folder for _, run in self.runs] == [self.folder]

    def read_scenario(self) -> dict[str, Any]:
        """Return what a manifest in today's format says of the scenario, and of its origin."""
        _, first = self.runs[0]
        stored = {**first.to_manifest(), "scenario": yaml_value(self.scenario_yaml)}
        facts = manifest.migrate(stored, first.folder)
        names = ("scenario", "written", "versions", manifest.STORED_FORMAT)
        return {name: facts[name] for name in names if name in facts}

    def link(self, top: Path) -> list[tuple[Point, Path]]:
        """Make a folder below `top` for each run, with a manifest and links to its files.

        @return the point and that folder of each run
        @throws ResultError if a table is not as it was written
        """
        linked = []
        for point, run in self.runs:
            place = top / point.folder / f"run{run.number}"
            place.mkdir(parents=True)
            (place.parent / "scenario.yaml").write_text(point.yaml, encoding="utf-8")
            facts = run.to_manifest()
            manifest.check(run.folder, facts)
            for name in (*facts["files"], LOGS):
                if (run.folder / name).exists():
                    (place / name).symlink_to((run.folder / name).absolute())
            (place / manifest.NAME).write_text(json.dumps(facts), encoding="utf-8")
            linked.append((point, place))
        return linked


def find(folder: Path) -> CppResult | None:
    """Return the result that a C++ program wrote into a folder; None if it has no such result.

    @throws ResultError if that result cannot be read, or has no finished run
    """
    if (folder / SWEEP_RECORD).is_file():
        return _read_sweep(folder)
    if (folder / RUN_RECORD).is_file():
        return _of_run(Run(folder, _read_record(folder / RUN_RECORD, RUN_FIELDS)))
    if _program_of(folder) not in (None, PROGRAM):
        return None
    return _read_point(folder) or _read_unrecorded(folder)


def facts_of(folder: Path) -> dict[str, Any] | None:
    """Return what a C++ program's result was made from, as a manifest says it; None without one."""
    try:
        result = find(folder)
    except ResultError:
        return None
    if not result:
        return None
    _, first = result.runs[0]
    return {**result.read_scenario(), "run": first.number if result.is_single else None}


def forget(folder: Path) -> None:
    """Remove a folder's records, because another result takes the place of theirs."""
    for name in (SWEEP_RECORD, RUN_RECORD):
        (folder / name).unlink(missing_ok=True)


def _read_record(path: Path, fields: set[str]) -> dict[str, Any]:
    try:
        record = json.loads(path.read_bytes().decode(errors="replace"))
    except OSError as error:
        raise ResultError(f"{path}: {error.strerror}") from None
    except (ValueError, RecursionError):
        record = None
    manifest.refuse_newer(path, record)
    if not isinstance(record, dict) or not _has_format(record) or fields - record.keys():
        raise ResultError(
            f"{path}: expected a record as iot-ledger writes it; running the scenario again "
            "recreates the results"
        )
    if "files" in fields:  # only tables are linked
        files = record["files"]
        record["files"] = {name: files[name] for name in _table_names() if name in files}
    return record


def _has_format(record: Mapping[str, Any]) -> bool:
    return type(record.get("format")) is int and record["format"] > 0


def _table_names() -> list[str]:
    return [f"{name}.csv" for name in TABLES]


def _run_folders(point: Path) -> list[Path]:
    """The folders of a point's runs, in the order of their numbers."""
    folders = [path for path in point.glob("run*") if RUN_FOLDER.fullmatch(path.name)]
    return sorted(folders, key=lambda path: int(path.name.removeprefix("run")))


def _recorded_runs(point: Path) -> list[Run]:
    records = [folder / RUN_RECORD for folder in _run_folders(point)]
    runs = [Run(path.parent, _read_record(path, RUN_FIELDS)) for path in records if path.is_file()]
    return [run for run in runs if run.folder.name == f"run{run.number}"]  # not a user's copy


def _program_of(folder: Path) -> str | None:
    """The version of the program in a folder's manifest; None without a manifest."""
    try:
        return str(manifest.read_stored(folder).get("versions", {}).get("program"))
    except ResultError:
        return None


def _of_run(run: Run) -> CppResult:
    text = run.record["scenario"]
    return CppResult(run.folder, text, [(Point(1, {}, "0001", text), run)])


def _of_runs(
    folder: Path, text: str, runs: Sequence[tuple[Point, Run]], points: int, numbers: set[int]
) -> CppResult:
    """Return a result of several runs.

    @param points how many are planned
    @param numbers of the runs that are planned for each; any that a point has are planned, too
    """
    repetitions = len(numbers | {run.number for _, run in runs})
    total = points * repetitions
    if not runs:
        raise ResultError(
            f"{folder}: expected a finished run, but iot-ledger-run has finished none of its "
            f"{total} yet"
        )
    first_runs: dict[int, Run] = {}
    for point, run in runs:
        first = first_runs.setdefault(point.number, run)
        if first.record["profileDigests"] != run.record["profileDigests"]:
            raise ResultError(
                f"{run.folder}: expected the same profiles as in {first.folder}, but one was "
                "edited between these runs; repeat or delete the older run"
            )
    if repetitions > 1 and not runs[0][0].values:  # without axes, a resolved scenario lacks them
        text += f"sweep:\n  repetitions: {repetitions}\n"
    unfinished = f"{len(runs)} of {total} {noun(total, 'runs')} had finished"
    return CppResult(folder, text, runs, repetitions, unfinished if len(runs) < total else "")


def _read_sweep(folder: Path) -> CppResult:
    """Return the runs of the folder's last sweep, with whatever --RngRun it was started."""
    record = _read_record(folder / SWEEP_RECORD, SWEEP_FIELDS)
    keys = read_heading(record["scenario"]).swept
    runs = []
    for number, entry in enumerate(record["points"], 1):
        name = Path(entry["folder"]).name
        values = {key: entry["values"][key] for key in keys if key in entry["values"]}
        for run in _recorded_runs(folder / name):
            if run.record["sweep"] == record["sweep"]:
                runs.append((Point(number, values, name, run.record["scenario"]), run))
    planned = set(range(record["firstRun"], record["firstRun"] + record["repetitions"]))
    return _of_runs(folder, record["scenario"], runs, len(record["points"]), planned)


def _read_point(folder: Path) -> CppResult | None:
    """Return the runs of a point's scenario, and of the last sweep if that has made any."""
    runs = _recorded_runs(folder)
    if not runs:
        return None
    text = _scenario_in(folder) or runs[0].record["scenario"]
    runs = [run for run in runs if run.record["scenario"] == text]
    if (sweep_path := folder.resolve().parent / SWEEP_RECORD).is_file():
        sweep = _read_record(sweep_path, SWEEP_FIELDS)["sweep"]
        runs = [run for run in runs if run.record["sweep"] == sweep] or runs
    if not runs:
        raise ResultError(f"{folder}: expected runs of its scenario.yaml, found those of another")
    point = Point(1, {}, "0001", text)
    return _of_runs(folder, text, [(point, run) for run in runs], 1, set())


def _scenario_in(point: Path) -> str:
    path = point / "scenario.yaml"
    return path.read_text(encoding="utf-8", errors="replace") if path.is_file() else ""


def _is_of_cpp(folder: Path) -> bool:
    return not (folder / manifest.NAME).exists() or _program_of(folder) == PROGRAM


def _read_unrecorded(folder: Path) -> CppResult | None:
    """Return a point or a run whose records a migration supplies."""
    try:
        runs = [Run(*run) for run in unrecorded.find_runs(folder, _is_of_cpp)]
    except unrecorded.UnknownSweep as error:
        raise ResultError(str(error)) from None
    if not runs:
        return None
    if runs[0].folder == folder:
        return _of_run(runs[0])
    point = Point(1, {}, "0001", runs[0].record["scenario"])
    return _of_runs(folder, point.yaml, [(point, run) for run in runs], 1, set())


def explain_missing(folder: Path) -> str:
    """Return why the files in a folder without a manifest are no result; empty without any."""
    if (folder / "scenario.yaml").is_file() and any(folder.glob(f"{POINTS}/scenario.yaml")):
        return "; its command is still running, or was interrupted: repeat the command to resume"
    if not (folder / "events.csv").is_file():
        return ""
    return (
        "; if RunScenario wrote these tables, it did not finish"
        f"{unrecorded.MISSING_RECORD}: run the program again"
    )
