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
from pathlib import Path
from typing import Any, Collection, Iterable, Mapping, Sequence

import yaml

from .._base.points import yaml_text, yaml_value
from .._base.traces import Traces
from . import capacity_table, cpp_results, deletions, manifest, relocation, stored
from .inputs import RECORDING, STAGES, Inputs
from .mentions import json_text
from .migrations.scenarios import parse_scenario as parse_scenario, with_texts
from .stored import Difference, Pairs

POINTS = cpp_results.POINTS
LONGEST = 60  # characters of a value in a message
UNFINISHED = "unfinished"  # the folder with the result of a sweep that has not ended
EXPERIMENTS = "advice"  # the folder with a sweep named KEY=VALUE for each key that the advice has tried
FURTHER_RUNS = "doubt"  # the folder with the stages of the points whose verdicts were in doubt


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
    found = compare(folder, scenario_yaml, run, inputs)
    _refuse_other(folder, found)
    return found.defaults


def compare(folder: Path, scenario_yaml: str, run: int | None, inputs: Inputs) -> Difference:
    """Compares the finished results in a folder, if it has any, with a scenario. Arguments as in `check_same`."""
    facts = facts_of(folder)
    if facts is None:
        return Difference()
    if facts.get("run") != run:
        return Difference({"run": (facts.get("run"), run)})
    return _compare(folder, facts, scenario_yaml, inputs)


def _refuse_other(folder: Path, found: Difference) -> None:
    """@throws OtherResults if a difference makes the results in a folder those of another scenario"""
    if found.said:
        raise OtherResults(errno.EEXIST, f"has the results of another scenario{describe_first(found.said)}", str(folder))


def describe_first(said: Pairs) -> str:
    """The first of some differences in parentheses, after a space; nothing if there is none."""
    for key, (_, here) in said.items():
        axis = key.removeprefix("sweep.")
        if axis not in (key, "repetitions") and here is None:  # its value there is that of no particular point
            others = [other for other in said if other != "sweep.repetitions" and not f".{other}".endswith(f".{axis}")]
            return f" ({axis} is no longer swept{', and more' if others else ''})"
    more = ", and more" if len(said) > 1 else ""
    return next((f" ({describe({key: pair})}{more})" for key, pair in said.items()), "")


def describe_difference(folder: Path, inputs: Inputs) -> str:
    """What `describe_first` says if a folder has the results of another scenario."""
    return describe_first(compare(folder, inputs.scenario_yaml, None, inputs).said)


def has_results_of(folder: Path, inputs: Inputs) -> bool:
    """Whether a folder has finished runs of a sweep, and says that they are of that sweep."""
    try:
        check_same(folder, inputs.scenario_yaml, inputs=inputs)
    except OtherResults:
        return False
    return facts_of(folder) is not None


def compare_runs(runs: Iterable[Path], scenario_yaml: str, inputs: Inputs) -> Difference | None:
    """Compares the first finished one of a point's runs with a resolved scenario. None if none is finished."""
    for run in runs:
        with contextlib.suppress(manifest.ResultError):
            return _compare(run.parents[1], {**manifest.load(run), "origins": {}}, scenario_yaml, inputs)
    return None


def check_points(folder: Path, points: Mapping[str, str], inputs: Inputs) -> None:
    """Refuses a sweep's folder in which some points have runs of other scenarios. Arguments as in `find_other_stages`."""
    for name, scenario_yaml in points.items():
        if found := compare_runs(sorted((folder / name).glob("run*")), scenario_yaml, inputs):
            _refuse_other(folder / name, found)


def find_other_stages(folder: Path, points: Mapping[str, str], inputs: Inputs, replace: bool) -> list[Path]:
    """Refuses a folder in which the stages of some points have runs of other scenarios.

    @param points resolved scenarios, by the names of their folders
    @param replace whether to return those stages instead, and those of any other points
    @throws OtherResults
    """
    others: list[Path] = []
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
        others += of_point if replace else ()
    return others


def remove_stages(folder: Path, stages: Iterable[Path]) -> None:
    """Removes some stages of a result."""
    for stage in stages:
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
    return stored.compare(with_texts(facts, json.loads(there), scenario_yaml), facts.get("written"), scenario_yaml)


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


def describe(changed: Pairs) -> str:
    """Keys whose defaults have changed, for a message."""
    return ", ".join(f"{key}: {_text(there)} there, {_text(here)} here" for key, (there, here) in changed.items())


def facts_of(folder: Path) -> dict[str, Any] | None:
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
    if not runs and (folder / "scenario.yaml").is_file():
        for path in folder.glob(f"{STAGES}/{POINTS}-x1/{POINTS}/run*/{manifest.NAME}"):
            with contextlib.suppress(manifest.ResultError):
                runs.append(manifest.load(path.parent))
    return {"scenario": read_scenario(folder), "written": runs[0].get("written"), "origins": origins,
            "versions": runs[0].get("versions", {})} if runs else None


def read_scenario(folder: Path) -> dict[str, Any]:
    """The resolved scenario that stands in a sweep's folder, in today's format."""
    path = folder / "scenario.yaml"
    try:
        scenario = parse_scenario(path.read_text(encoding="utf-8"), path)
        return json.loads(json.dumps(dict(scenario))) if isinstance(scenario, Mapping) else {}
    except (OSError, ValueError, yaml.YAMLError):
        return {}


def stores(folder: Path, scenario_yaml: str) -> bool:
    """Whether the scenario.yaml in a sweep's folder says today what a text does, which names its files in the same way."""
    path = folder / "scenario.yaml"
    sweeps = [list((scenario.get("sweep") or {}).items()) for scenario in (read_scenario(folder), yaml_value(scenario_yaml))]
    with contextlib.suppress(OSError, ValueError):
        there = stored.read_today(path.read_text(encoding="utf-8"), str(path))
        return there is not None and sweeps[0] == sweeps[1] and there == stored.read_today(scenario_yaml, str(path))
    return False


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
    files = list(folder.glob(f"{POINTS}/scenario.yaml"))
    if files and not planned:
        (folder / "scenario.yaml").unlink(missing_ok=True)  # that of the whole sweep
    for scenario in files:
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
    experiments = {path.parents[1] for path in (folder / EXPERIMENTS).glob("*=*/0001/scenario.yaml")}.difference(keep)
    count = sum(len(deletions.list_runs(experiment)) for experiment in experiments)
    deletions.announce(folder / EXPERIMENTS, [deletions.Loss(deletions.Reason.FORMER_ADVICE)] * count)
    for experiment in experiments:
        shutil.rmtree(experiment, ignore_errors=True)
    _remove_empty(folder / EXPERIMENTS)


def remove_further_runs(folder: Path, stages: Collection[Path] | None = None) -> None:
    """Removes some stages of the further runs for a result's doubts; by default all."""
    top = folder / FURTHER_RUNS
    if stages is None:
        stages = list((top / STAGES).glob(f"{POINTS}-x[0-9]*"))
    count = sum(len(deletions.list_runs(stage)) for stage in stages)
    deletions.announce(top, [deletions.Loss(deletions.Reason.FORMER_DOUBT)] * count)
    if stages:
        remove_stages(top, stages)
        _remove_empty(top)


def remove_trials(run: Path) -> None:
    """Removes the capacity trials of a single run whose folder gets other results."""
    deletions.announce(run, deletions.find_trials([run]))
    shutil.rmtree(run / capacity_table.TRIALS, ignore_errors=True)


def _remove_empty(folder: Path) -> None:
    with contextlib.suppress(OSError):  # somebody else has files in it
        folder.rmdir()
