# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The folder that results go to: what they are of, and what goes when others take their place.

Results of another scenario are replaced only if that was asked for. Files of others stay as they are.
"""

from __future__ import annotations

import contextlib
import errno
import json
import shutil
import warnings
from pathlib import Path
from typing import Any, Mapping

import yaml

from . import manifest, stored
from .points import yaml_text
from .stored import Difference, Pairs
from .traces import Traces

POINTS = "[0-9][0-9][0-9][0-9]*"  # folders of a sweep's points
LONGEST = 60  # characters of a value in a message


class OtherResults(FileExistsError):
    """A folder has results of another scenario."""


def check_same(folder: Path, scenario_yaml: str, run: int | None = None) -> Pairs:
    """Refuses a folder with finished results that are not of this scenario.

    A single run may take the place of one with another seed, as programs of earlier releases do that.

    @param scenario_yaml resolved @param run number of a single run, none for a sweep
    @return what the results have otherwise because its default has changed since, there and here
    @throws OtherResults
    """
    facts = _facts_of(folder)
    if facts is None:
        return {}
    if facts.get("run") != run:
        found = Difference({"run": (facts.get("run"), run)})
    else:
        found = stored.compare(facts["scenario"], facts.get("written"), scenario_yaml)
    if run is not None and found.said.keys() == {"seed"}:
        warnings.warn(f"{folder}: replaces the run with another seed ({describe(found.said)})", stacklevel=3)
    elif found.said:
        key = next(iter(found.said))
        more = ", and more" if len(found.said) > 1 else ""
        raise OtherResults(errno.EEXIST, "has the results of another scenario "
                           f"({describe({key: found.said[key]})}{more})", str(folder))
    return found.defaults


def has_run(folder: Path, scenario_yaml: str, run: int, traces: Traces, changed: Pairs, objects: str = "",
            is_cut: bool = False) -> bool:
    """Whether a folder holds a run of this scenario, whole, whatever build of the program made it.

    @param scenario_yaml resolved @param traces that it is to have
    @param changed defaults that may be others than today, there and here
    @param objects, is_cut as `manifest.run_digest` has them
    """
    with contextlib.suppress(manifest.ResultError):
        facts = manifest.load(folder)
        if ("partitions" in facts) != is_cut:
            return False
        if facts["run"] == run and traces.are_among(facts["traces"]) and manifest.has_own_inputs(facts, objects):
            found = stored.compare(facts["scenario"], facts.get("written"), scenario_yaml)
            manifest.check(folder, facts, traces)
            return not found.said and found.defaults.keys() <= changed.keys()
    return False


def with_older_defaults(folder: Path, scenario: Any) -> tuple[Any, Pairs]:
    """The scenario with which a sweep goes on as it began, whatever defaults have changed since.

    @param scenario compiled, as `iotledger._core.Scenario`
    @return that, and what it has otherwise, there and here
    """
    with contextlib.suppress(OtherResults):
        changed = check_same(folder, scenario.to_yaml())
        text = (folder / "scenario.yaml").read_text(encoding="utf-8") if changed else ""
        if text and stored.read_today(text) is not None:
            older = type(scenario).parse(text, str(folder / "scenario.yaml"))
            older.set(stored.FORMAT, scenario.get(stored.FORMAT))
            return older, changed
    return scenario, {}


def describe(changed: Pairs) -> str:
    """Keys whose defaults have changed, for a message."""
    return ", ".join(f"{key}: {_text(there)} there, {_text(here)} here" for key, (there, here) in changed.items())


def _facts_of(folder: Path) -> dict[str, Any] | None:
    """The scenario that the results in a folder were made from, as a manifest has it; none if nothing is
    finished."""
    with contextlib.suppress(manifest.ResultError):
        return manifest.load(folder)
    for path in sorted(folder.glob(f"{POINTS}/run*/{manifest.NAME}")):  # of a sweep that was interrupted
        with contextlib.suppress(manifest.ResultError):
            written = manifest.load(path.parent).get("written")
            return {"scenario": _scenario_in(folder), "written": written}
    return None


def _scenario_in(folder: Path) -> dict[str, Any]:
    """The resolved scenario that stands in a sweep's folder."""
    try:
        scenario = yaml.safe_load((folder / "scenario.yaml").read_text(encoding="utf-8"))
    except (OSError, ValueError, yaml.YAMLError):
        return {}
    return json.loads(json.dumps(scenario)) if isinstance(scenario, dict) else {}


def _text(value: Any) -> str:
    if value is None:
        return "not set"
    text = yaml_text(value)
    return text if len(text) <= LONGEST else f"{text[:LONGEST]}…"


def remove_listed(folder: Path, keep: str = "") -> None:
    """Removes the files that a folder's manifest lists, and the manifest first: it is no result then.

    @param keep name of one that stays
    """
    with contextlib.suppress(manifest.ResultError):
        names = [name for name in manifest.load(folder)["files"] if name != keep]
        (folder / manifest.NAME).unlink()
        for name in names:
            (folder / name).unlink(missing_ok=True)
        for place in sorted({(folder / name).parent for name in names} - {folder}, reverse=True):
            _remove_empty(place)


def remove_points(folder: Path, planned: Mapping[str, int]) -> None:
    """Removes the runs of a sweep that are not planned. @param planned runs of points, by their folders"""
    scenarios = list(folder.glob(f"{POINTS}/scenario.yaml"))
    if scenarios and not planned:
        (folder / "scenario.yaml").unlink(missing_ok=True)  # that of the whole sweep
    for scenario in scenarios:
        point = scenario.parent
        for run in point.glob("run*"):
            number = run.name.removeprefix("run")
            if number.isdecimal() and int(number) > planned.get(point.name, 0):
                shutil.rmtree(run)
        if point.name not in planned:
            scenario.unlink()
            _remove_empty(point)


def _remove_empty(folder: Path) -> None:
    with contextlib.suppress(OSError):  # somebody else has files in it
        folder.rmdir()
