# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The folder that results go to: what they are of, and what goes when others take their place.

Results of another scenario are replaced only if that was asked for. Files of others stay as they are.
"""

from __future__ import annotations

import contextlib
import copy
import errno
import json
import shutil
from pathlib import Path
from typing import Any, Collection, Iterable, Mapping, Sequence

import yaml

from .._base.points import ASKING_LINES, expand, yaml_text, yaml_value
from .._base.traces import Traces
from . import cpp_results, manifest, point_defaults, relocation, stored
from .inputs import RECORDING, STAGES, Inputs
from .mentions import json_text
from .stored import Difference, Pairs

POINTS = "[0-9][0-9][0-9][0-9]*"  # folders of a sweep's points
LONGEST = 60  # characters of a value in a message
UNFINISHED = "unfinished"  # the folder with the result of a sweep that has not ended
EXPERIMENTS = "advice"  # the folder with a sweep named KEY=VALUE for each key that the advice has tried


class OtherResults(FileExistsError):
    """A folder has results of another scenario."""


def check_same(folder: Path, scenario_yaml: str, run: int | None = None, inputs: Inputs | None = None) -> Pairs:
    """Refuses a folder with finished results that are not of this scenario.

    @param scenario_yaml resolved @param run number of a single run, none for a sweep @param inputs its files
    @return what the results have otherwise because its default has changed since, there and here
    @throws OtherResults
    """
    inputs = inputs or Inputs(scenario_yaml)
    if inputs.would_replace_recording(folder):
        raise OtherResults(errno.EEXIST, f"has another {RECORDING}", str(folder))
    facts = _facts_of(folder)
    if facts is None:
        return {}
    if facts.get("run") != run:
        found = Difference({"run": (facts.get("run"), run)})
    else:
        found = _compare(folder, facts, scenario_yaml, inputs)
    _refuse_other(folder, found)
    return found.defaults


def _refuse_other(folder: Path, found: Difference) -> None:
    """@throws OtherResults if a difference makes the results in a folder those of another scenario"""
    if found.said:
        key = next(iter(found.said))
        more = ", and more" if len(found.said) > 1 else ""
        raise OtherResults(errno.EEXIST, "has the results of another scenario "
                           f"({describe({key: found.said[key]})}{more})", str(folder))


def has_results_of(folder: Path, inputs: Inputs) -> bool:
    """Whether a folder has finished runs of a sweep, and says that they are of that sweep."""
    try:
        check_same(folder, inputs.scenario_yaml, inputs=inputs)
    except OtherResults:
        return False
    return _facts_of(folder) is not None


def compare_runs(runs: Iterable[Path], scenario_yaml: str, inputs: Inputs) -> Difference | None:
    """Compares the first finished one of a point's runs with a resolved scenario. None if none is finished."""
    for run in runs:
        with contextlib.suppress(manifest.ResultError):
            return _compare(run.parents[1], {**manifest.load(run), "origins": {}}, scenario_yaml, inputs)
    return None


def check_points(folder: Path, points: Mapping[str, str], inputs: Inputs) -> None:
    """Refuses a sweep's folder in which some points have runs of other scenarios. Arguments as in `check_stages`."""
    for name, scenario_yaml in points.items():
        if found := compare_runs(sorted((folder / name).glob("run*")), scenario_yaml, inputs):
            _refuse_other(folder / name, found)


def check_stages(folder: Path, points: Mapping[str, str], inputs: Inputs, replace: bool) -> None:
    """Refuses a folder in which the stages of some points have runs of other scenarios.

    @param points resolved scenarios, by the names of their folders
    @param replace whether to remove those stages instead, and those of any other points
    @throws OtherResults
    """
    stages: dict[str, list[Path]] = {}
    for stage in (folder / STAGES).glob(f"{POINTS}-x[0-9]*"):
        stages.setdefault(stage.name.rpartition("-x")[0], []).append(stage)
    for name, of_point in sorted(stages.items()):
        if name in points:
            runs = sorted((folder / STAGES / f"{name}-x1" / name).glob("run*"))
            found = compare_runs(runs, points[name], inputs)
            if not (found and found.said):
                continue
            if not replace:
                _refuse_other(folder, found)
        for stage in of_point if replace else ():
            remove_points(stage, {})
            Inputs("").remove_older(stage)
            _remove_empty(stage)
    _remove_empty(folder / STAGES)


def _compare(folder: Path, facts: Mapping[str, Any], scenario_yaml: str, inputs: Inputs) -> Difference:
    """Compares the scenario of a manifest with a resolved one. @param folder of the result"""
    scenario = dict(facts["scenario"])
    if list(scenario.get("sweep") or ()) == ["repetitions"] and "\nsweep:" not in scenario_yaml:
        del scenario["sweep"]  # without axes, further repetitions are added to those that are there
    there = relocation.resolve(json_text(scenario), folder, inputs.of(scenario_yaml), facts.get("origins", {}))
    return stored.compare(json.loads(there), facts.get("written"), scenario_yaml)


def has_run(folder: Path, scenario_yaml: str, inputs: Inputs, run: int, traces: Traces, changed: Pairs,
            objects: Sequence[str] = ("",), modules: Sequence[str] = (), is_cut: bool = False) -> bool:
    """Whether a folder of a sweep holds a run of this scenario, whole, whatever build of the program made it.

    @param scenario_yaml resolved @param traces that it is to have
    @param changed defaults that may be others than today, there and here
    @param objects digests that the objects of a script may have @param modules folders in which these are looked for
    @param is_cut as `manifest.run_digest` has it
    """
    with contextlib.suppress(manifest.ResultError):
        facts = manifest.load(folder)
        if ("partitions" in facts) != is_cut or facts.get("objectsDigest", "") not in objects:
            return False
        if (facts["run"] == run and traces.are_among(facts["traces"])
                and relocation.has_same_contents(facts, inputs.of(scenario_yaml), modules)):
            found = _compare(folder.parents[1], {**facts, "origins": {}}, scenario_yaml, inputs)
            manifest.check(folder, facts, traces)
            return not found.said and found.defaults.keys() <= changed.keys()
    return False


def with_older_defaults(folder: Path, scenario: Any) -> tuple[Any, Pairs]:
    """The scenario with which a sweep goes on as it began, whatever defaults have changed since.

    @param scenario compiled, as `iotledger._core.Scenario`
    @return that, and what it has otherwise, there and here
    """
    if not (folder / "scenario.yaml").is_file():
        return _with_defaults_of_stages(folder, scenario)
    with contextlib.suppress(OtherResults):
        inputs = Inputs(scenario.to_yaml())
        try:
            changed = check_same(folder, inputs.scenario_yaml, inputs=inputs)
        except OtherResults:
            former, changed = stored.with_former_broker(scenario, (_facts_of(folder) or {}).get("written"))
            changed.update(check_same(folder, former.to_yaml(), inputs=Inputs(former.to_yaml())))
        text = (folder / "scenario.yaml").read_text(encoding="utf-8") if changed else ""
        text = relocation.resolve(text, folder, inputs.of(inputs.scenario_yaml), {})
        if text and stored.read_today(text) is not None:
            text = ASKING_LINES.sub("", text) + "".join(ASKING_LINES.findall(scenario.to_yaml()))
            varying = _vary_by_point(folder, changed)  # each point chooses these for itself, as it did then
            whole = yaml_value(text)
            kept = _without(point_defaults.leave_out(whole, None, inputs.scenario_yaml), varying)
            text = text if kept == whole else yaml_text(kept)
            changed = {key: pair for key, pair in changed.items() if key not in varying}
            older = type(scenario).parse(text, str(folder / "scenario.yaml"))
            older.set(stored.FORMAT, scenario.get(stored.FORMAT))
            return older, changed
    return scenario, {}


def _with_defaults_of_stages(folder: Path, scenario: Any) -> tuple[Any, Pairs]:
    """Return what `with_older_defaults` does, for a study that 1.1.0 left with nothing but the runs of its stages."""
    if not (folder / STAGES).is_dir():
        return scenario, {}
    first = expand(scenario)[0]
    runs = sorted((folder / STAGES / f"{first.folder}-x1" / first.folder).glob("run*"))
    found = compare_runs(runs, scenario.at_point(first.values).to_yaml(), Inputs(scenario.to_yaml()))
    if not found or found.said or not found.defaults:
        return scenario, {}
    older = copy.copy(scenario)
    for key, (there, _) in found.defaults.items():
        older.set(key, yaml_text(there))
    return older, found.defaults


def _vary_by_point(folder: Path, keys: Iterable[str]) -> set[str]:
    """Return those of the dotted keys whose values differ between the points of a stored sweep."""
    points = [dict(stored.flat(read_scenario(path.parent))) for path in folder.glob(f"{POINTS}/scenario.yaml")]
    return {key for key in keys if any(point.get(key) != points[0].get(key) for point in points)}


def _without(tree: Any, keys: Collection[str], prefix: str = "") -> Any:
    """Return a tree without some dotted keys."""
    if not isinstance(tree, dict):
        return tree
    return {key: _without(value, keys, f"{prefix}{key}.") for key, value in tree.items() if prefix + key not in keys}


def describe(changed: Pairs) -> str:
    """Keys whose defaults have changed, for a message."""
    return ", ".join(f"{key}: {_text(there)} there, {_text(here)} here" for key, (there, here) in changed.items())


def _facts_of(folder: Path) -> dict[str, Any] | None:
    """The scenario that the results in a folder were made from, as a manifest has it; none if nothing is
    finished."""
    if facts := cpp_results.facts_of(folder):
        return facts
    with contextlib.suppress(manifest.ResultError):
        return manifest.load(folder)
    runs = []  # of a sweep that was interrupted
    for path in sorted(folder.glob(f"{POINTS}/run*/{manifest.NAME}")):
        with contextlib.suppress(manifest.ResultError):
            runs.append(manifest.load(path.parent))
    origins = {name: origin for run in runs for name, origin in run.get("origins", {}).items()}
    if not runs and (folder / "scenario.yaml").is_file():  # 1.1.0 wrote it only after the last stage
        for path in folder.glob(f"{STAGES}/{POINTS}-x1/{POINTS}/run*/{manifest.NAME}"):
            with contextlib.suppress(manifest.ResultError):
                runs.append(manifest.load(path.parent))
    return {"scenario": read_scenario(folder), "written": runs[0].get("written"), "origins": origins} if runs else None


def read_scenario(folder: Path) -> dict[str, Any]:
    """The resolved scenario that stands in a sweep's folder."""
    try:
        scenario = yaml_value((folder / "scenario.yaml").read_text(encoding="utf-8"))
    except (OSError, ValueError, yaml.YAMLError):
        return {}
    return json.loads(json.dumps(scenario)) if isinstance(scenario, dict) else {}


def _text(value: Any) -> str:
    if value is None:
        return "not set"
    text = yaml_text(value)
    if len(text) <= LONGEST:
        return text
    return f"…{text[-LONGEST:]}" if text.startswith("/") else f"{text[:LONGEST]}…"  # paths differ at their ends


def remove_listed(folder: Path, keep: str = "") -> None:
    """Removes the files that a folder's manifest lists, the manifest first: it is no result then.

    @param keep name of one that stays
    """
    with contextlib.suppress(manifest.ResultError):
        names = [name for name in manifest.load(folder)["files"] if name != keep]
        (folder / manifest.NAME).unlink()
        for name in names:
            (folder / name).unlink(missing_ok=True)
        for place in sorted({(folder / name).parent for name in names} - {folder}, reverse=True):
            _remove_empty(place)


def identify_runs(runs: Iterable[Path]) -> set[str]:
    """The finished runs among some folders, as `manifest.identify` names them."""
    found = set()
    for run in runs:
        with contextlib.suppress(manifest.ResultError):
            found.add(manifest.identify(manifest.load(run)))
    return found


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


def remove_experiments(folder: Path, keep: Collection[Path] = ()) -> None:
    """Removes the further runs of a result's advice, but for those in some folders. Other files stay."""
    for scenario in list((folder / EXPERIMENTS).glob("*=*/0001/scenario.yaml")):
        if scenario.parents[1] not in keep:
            shutil.rmtree(scenario.parents[1], ignore_errors=True)
    _remove_empty(folder / EXPERIMENTS)


def _remove_empty(folder: Path) -> None:
    with contextlib.suppress(OSError):  # somebody else has files in it
        folder.rmdir()
