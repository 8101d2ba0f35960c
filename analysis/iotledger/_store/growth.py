# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the points of a stored sweep among those of a larger one, and gives them their new folders.

A point is known by the text of its stored scenario, or else by what that text says today. Its
number and its label can change.
"""

from __future__ import annotations

import contextlib
import json
from pathlib import Path
from typing import Any, Collection, Iterable, Iterator, Mapping, Sequence

import yaml

from .._base import interrupts
from .._base.points import ASKING, Point
from . import manifest, relocation
from .folders import POINTS, compare_runs, read_scenario
from .inputs import STAGES, Inputs
from .stored import FORMAT, read_today, settings_in

ASIDE = "0000."  # starts a folder's name while another one takes its place


def is_extended_by(
    folder: Path,
    points: Sequence[Point],
    repetitions: int,
    resolved: Mapping[str, str],
    inputs: Inputs,
) -> bool:
    """Return whether a folder has a sweep all of whose finished runs also belong to another one.

    @param points, repetitions, inputs of that other sweep, with its scenarios as they are stored
    @param resolved the same scenarios with absolute paths, by the folders of the points
    """
    stored = read_scenario(folder)
    last_runs = _find_last_runs(folder)
    if not stored or not last_runs or inputs.would_replace_recording(folder):
        return False
    if _has_deleted_runs(folder):  # the merged tables are their only copy
        return False
    asked = (stored.get("sweep") or {}).get("repetitions", 1)  # `precision` may have made more
    matches = _match_all(folder, points, resolved, inputs)
    if min(asked, max(last_runs.values())) > repetitions or last_runs.keys() - matches.keys():
        return False
    for old, new in matches.items():  # a stored scenario does not tell two modules of a name apart
        runs = sorted(_locate_written(folder, old).glob("run*"))
        difference = compare_runs(runs, resolved[new], inputs)
        if difference and difference.said:
            return False
    return True


def match(folder: Path, points: Sequence[Point]) -> dict[str, str]:
    """Return the folder name that each stored point has among some points, by its present name."""
    free: dict[bytes, list[str]] = {}  # by scenario; two points may have the same
    for point in points:
        free.setdefault(point.yaml.encode(), []).append(point.folder)
    matches = {}
    for name in _list_points(folder):
        scenario = (_locate_written(folder, name) / "scenario.yaml").read_bytes()
        if candidates := free.get(scenario):
            matches[name] = name if name in candidates else candidates[0]
            candidates.remove(matches[name])
    return matches


def match_runs(
    folder: Path, resolved: Mapping[str, str], inputs: Inputs, known: Collection[str] = ()
) -> dict[str, str]:
    """Return what `match` does, for the points with runs, in whatever words they are stored.

    @param resolved, inputs as `is_extended_by` has them
    @param known the stored points to leave out
    """
    names = [name for name in _list_points(folder) if name not in known]
    free: dict[str, list[str]] = {}  # by `_identify`
    file_sets: dict[str, relocation.Files] = {}  # there are several if a file is swept
    for new, scenario_yaml in resolved.items() if names else ():
        free.setdefault(_identify(settings_in(scenario_yaml)), []).append(new)
        files = inputs.of(scenario_yaml)
        file_sets[repr([file.resolved for file in files.values()])] = files
    matches = {}
    for name in names:
        for settings in _read_point(_locate_written(folder, name), file_sets.values()):
            if candidates := free.get(_identify(settings)):
                matches[name] = name if name in candidates else candidates[0]
                candidates.remove(matches[name])
                break
    return matches


def _read_point(point: Path, file_sets: Iterable[relocation.Files]) -> Iterator[Mapping[str, Any]]:
    """Yield the settings of a stored point that has runs, as read with each of today's files."""
    runs = sorted(point.glob(f"run*/{manifest.NAME}"))
    if not runs:
        return
    with contextlib.suppress(ValueError, yaml.YAMLError):  # it is damaged
        origins = manifest.load(runs[0].parent).get("origins", {})
        path = point / "scenario.yaml"
        text = path.read_text(encoding="utf-8")
        for files in file_sets:
            resolved = relocation.resolve(text, point.parent, files, origins)
            yield read_today(resolved, str(path)) or {}


def _identify(settings: Mapping[str, Any]) -> str:
    """Return a text that is the same for scenarios that give the same runs."""
    deciding = {key: value for key, value in settings.items() if key not in (FORMAT, *ASKING)}
    return json.dumps(deciding, sort_keys=True)


def _match_all(
    folder: Path, points: Sequence[Point], resolved: Mapping[str, str], inputs: Inputs
) -> dict[str, str]:
    matches = match(folder, points)
    free = {point.folder for point in points}.difference(matches.values())
    unmatched = {name: text for name, text in resolved.items() if name in free}
    return matches | match_runs(folder, unmatched, inputs, matches) if unmatched else matches


def find_moves(
    folder: Path, points: Sequence[Point], resolved: Mapping[str, str], inputs: Inputs
) -> dict[str, str]:
    """Return the new name of each stored point that has another folder among some points.

    A point that had other defaults is known by its label, and its runs have yet to be compared
    with the scenario.

    @param resolved, inputs as `is_extended_by` has them
    """
    names = _match_all(folder, points, resolved, inputs)
    present = {path.name for path in folder.glob(POINTS) if path.is_dir()}
    planned = {point.folder for point in points}
    by_label = {_label(name): name for name in sorted(present - planned - names.keys())}
    for new in sorted(planned - present - set(names.values())):
        if _label(new) and _label(new) in by_label:
            names[by_label.pop(_label(new))] = new
    return {old: new for old, new in names.items() if old != new}


def rename(folder: Path, names: Mapping[str, str]) -> None:
    """Rename the folders of points, and those of their stages. Ctrl-C waits until that is done.

    Any other folder that has one of the new names is left aside.
    """
    aside = ASIDE
    while any(folder.glob(f"{aside}*")):
        aside += ASIDE
    with interrupts.held_back():
        for name in {*names, *names.values()}:
            _rename_point(folder, name, aside + name)
        for old, new in names.items():
            _rename_point(folder, aside + old, new)


def _label(name: str) -> str:
    return name.partition("-")[2]


def _has_deleted_runs(folder: Path) -> bool:
    """Return whether a finished sweep has merged a run whose own folder is gone."""
    try:
        facts = manifest.load(folder)
    except manifest.ResultError:
        return False
    return not all((folder / run / manifest.NAME).is_file() for _, run in manifest.list_runs(facts))


def _find_last_runs(folder: Path) -> dict[str, int]:
    """Return the number of the last finished run of each point that has any, by its folder."""
    last_runs: dict[str, int] = {}
    for name in _list_points(folder):
        for run in (*folder.glob(f"{name}/run*"), *_locate_written(folder, name).glob("run*")):
            if (number := run.name.removeprefix("run")).isdecimal():
                last_runs[name] = max(int(number), last_runs.get(name, 0))
    return last_runs


def _list_points(folder: Path) -> list[str]:
    return sorted(path.parent.name for path in folder.glob(f"{POINTS}/scenario.yaml"))


def _locate_written(folder: Path, name: str) -> Path:
    """Return the folder with a point's scenario and runs before `precision` lengthened them."""
    first_stage = folder / STAGES / f"{name}-x1" / name
    return first_stage if (first_stage / "scenario.yaml").is_file() else folder / name


def _rename_point(folder: Path, old: str, new: str) -> None:
    if (folder / old).exists():
        (folder / old).rename(folder / new)
    for runs in list((folder / STAGES).glob(f"{old}-x[0-9]*/{old}")):
        stage = runs.parent
        target = stage.with_name(new + stage.name.removeprefix(old))
        if not target.exists():
            runs.rename(stage / new)
            stage.rename(target)
