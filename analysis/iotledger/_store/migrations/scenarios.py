# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Gives a stored scenario today's format. The steps are those of helper/scenario-migration.cc."""

from __future__ import annotations

import contextlib
import copy
import json
import re
from functools import lru_cache
from pathlib import Path
from typing import Any, Mapping, Sequence

from ..._base import sections
from ..._base.formats import RESULT_FORMAT
from ..._base.points import yaml_value
from ..mentions import json_text

Edit = tuple[Sequence[str | int], str | None]  # a place, and its new YAML unless it is erased
OF_CPP = "1.1.0"  # stands for the version in a C++ program's record, as it does in C++


def upgrade(facts: Mapping[str, Any], folder: Path) -> dict[str, Any]:
    """Return a manifest whose `scenario` has today's format, and which has `written`."""
    if not facts["scenario"]:
        return dict(facts)
    # Only a sweep needs its place, for the files of its points. The runs of a point share a call.
    path = str(folder / "scenario.yaml") if "sweep" in facts["scenario"] else "stored"
    edits, chosen = _find_edits(json_text(facts["scenario"]), path, _read_version(facts))
    return {"written": chosen, **facts, "scenario": _apply(facts["scenario"], edits)}


def _read_version(facts: Mapping[str, Any]) -> str:
    versions = facts.get("versions", {})
    return OF_CPP if versions.get("program") == "C++" else str(versions.get("iot-ledger", ""))


def is_up_to_1_1(facts: Mapping[str, Any]) -> bool:
    """Return whether the runs of a manifest are of release 1.1.0 or an earlier one."""
    if facts.get("versions", {}).get("program") == "C++":
        return "storedFormat" in facts
    return _read_version(facts) in ("", "1.0.0", "1.1.0")


def parse_scenario(text: str, path: Path) -> Mapping[str, Any]:
    """Return what a result's scenario.yaml says in today's format.

    Args:
        text: Its contents.
        path: The file, around which the manifests tell the release.
    """
    scenario = sections.read(text)
    if not isinstance(scenario, Mapping) or scenario.get("format") == RESULT_FORMAT:
        return scenario
    edits, _ = _find_edits.__wrapped__(json_text(dict(scenario)), str(path), None)
    return _apply(json.loads(json.dumps(dict(scenario))), edits)


@lru_cache(maxsize=16)
def _find_edits(text: str, path: str, version: str | None) -> tuple[list[Edit], list[str] | None]:
    """Return the edits and the keys that had no defaults; none if the simulator cannot tell."""
    try:
        from ... import _core
    except ImportError:  # a result opens without the simulator
        return [], None
    try:
        edits, chosen = _core.migrate_scenario(text, path, version)
    except _core.ScenarioError:
        return [], None
    return list(edits), sorted(chosen)


def _apply(scenario: Mapping[str, Any], edits: Sequence[Edit]) -> dict[str, Any]:
    edited = copy.deepcopy(dict(scenario))
    for (*steps, last), text in edits:
        parent: Any = edited
        for step in steps:
            parent = parent[step]
        if text is None:
            del parent[last]
        else:
            parent[last] = yaml_value(text)
    return edited


def with_texts(facts: Mapping[str, Any], there: Any, scenario_yaml: str) -> Any:
    """Return a manifest's scenario with today's texts where its release stored numbers: 007 for 7.

    Args:
        facts: The manifest.
        there: Its scenario.
        scenario_yaml: Today's scenario, resolved.
    """
    return _with_texts(there, yaml_value(scenario_yaml)) if is_up_to_1_1(facts) else there


def _with_texts(there: Any, here: Any) -> Any:
    if isinstance(there, dict) and isinstance(here, dict):
        names = {str(_as_number(name)): name for name in here if name not in there}
        renamed = {names.get(key, key): value for key, value in there.items()}
        return {key: _with_texts(value, here.get(key)) for key, value in renamed.items()}
    if isinstance(there, list) and isinstance(here, list) and len(there) == len(here):
        return list(map(_with_texts, there, here))
    return here if type(there) in (int, float) and _as_number(here) == there else there


def _as_number(value: Any) -> Any:
    """Return the number that YAML reads a text without quotes as, or else the same value."""
    with contextlib.suppress(ValueError):
        if isinstance(value, str) and re.fullmatch(r"\.?[0-9][\w.+-]*", value):
            return yaml_value(value)
    return value
