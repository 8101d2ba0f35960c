# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the points of a stored sweep among those of a larger one, and gives them their new folders.

A point is known by the text of its stored scenario. Its number and its label can change.
"""

from __future__ import annotations

import contextlib
from pathlib import Path
from typing import Mapping, Sequence

from .._base import interrupts
from .._base.points import Point
from . import manifest
from .folders import POINTS, compare_runs, read_scenario
from .inputs import STAGES, Inputs

ASIDE = "0000."  # starts a folder's name while another one takes its place


def is_extended_by(
    folder: Path,
    points: Sequence[Point],
    repetitions: int,
    resolved: Mapping[str, str],
    inputs: Inputs,
) -> bool:
    """Return whether a folder has a sweep all of whose runs also belong to another one.

    @param points, repetitions, inputs of that other sweep, with its scenarios as they are stored
    @param resolved the same scenarios with absolute paths, by the folders of the points
    """
    stored = read_scenario(folder)
    if not stored or (stored.get("sweep") or {}).get("repetitions", 1) > repetitions:
        return False
    names = set(_list_points(folder))
    with contextlib.suppress(manifest.ResultError):  # the merged tables may be all that is left
        names.update(point["folder"] for point in manifest.load(folder).get("points", ()))
    matches = match(folder, points)
    if not names or names != matches.keys() or inputs.would_replace_recording(folder):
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


def rename(folder: Path, names: Mapping[str, str]) -> None:
    """Rename the folders of points, and those of their stages. Ctrl-C waits until that is done.

    A point stays where it is if one that is not renamed has its new name.
    """
    movable = dict(names)
    while blocked := [
        old for old, new in movable.items() if new not in movable and (folder / new).exists()
    ]:
        del movable[blocked[0]]
    with interrupts.held_back():
        for old in movable:
            _rename_point(folder, old, ASIDE + old)
        for old, new in movable.items():
            _rename_point(folder, ASIDE + old, new)


def _list_points(folder: Path) -> list[str]:
    return sorted(path.parent.name for path in folder.glob(f"{POINTS}/scenario.yaml"))


def _locate_written(folder: Path, name: str) -> Path:
    """Return the folder with a point's scenario and runs before `precision` lengthened them."""
    first_stage = folder / STAGES / f"{name}-x1" / name
    return first_stage if (first_stage / "scenario.yaml").is_file() else folder / name


def _rename_point(folder: Path, old: str, new: str) -> None:
    (folder / old).rename(folder / new)
    for runs in list((folder / STAGES).glob(f"{old}-x[0-9]*/{old}")):
        stage = runs.parent
        target = stage.with_name(new + stage.name.removeprefix(old))
        if not target.exists():
            runs.rename(stage / new)
            stage.rename(target)
