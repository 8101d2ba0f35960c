# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the code that a result would have a run execute, and whether it is the user's own.

Someone else may have made the result. So its digests prove nothing, and a file counts as the user's
own only outside all results, or if the user's own run has written it there.
Nothing here executes or imports the code.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Iterable, Iterator

from .._base.points import expand
from .._base.scenario_error import ScenarioError
from . import cpp_results, inputs, manifest, mentions, modules, own_files, workspaces
from .folders import POINTS
from .mentions import Kind

RUN_MANIFESTS = f"{POINTS}/run*/{manifest.NAME}"
# A folder is a result if it has all files of one of these entries.
MARKER_FILES = (
    (inputs.COPIES,),
    (cpp_results.RUN_RECORD,),
    (cpp_results.SWEEP_RECORD,),
    ("scenario.yaml", RUN_MANIFESTS),
    ("report.html", "explore.json"),
    ("report.html", "limit.csv"),
    ("report.html", "sensitivity.csv"),
)
PLUG_IN = re.compile(r"(?!python:[^:]*$).+:[A-Za-z_][\w.-]*", re.DOTALL)  # no object of a script


@dataclass(frozen=True)
class Code:
    """A plug-in, a real chaincode or a Caliper module."""

    kind: Kind
    name: str  # its path; MODULE:NAME if it is installed
    is_own: bool  # whether it is the user's own file, or equal to it with all its companions
    companions: tuple[Path, ...] = ()  # the other files of the result that it may load


def find(scenario: Any, source: Path | None = None) -> list[Code]:
    """Return the code that is stored in any result, and all code that a result's scenario names.

    Args:
        scenario: A `_core.Scenario` or a `_core.PartialScenario`.
        source: The file that it was read from, or the folder of its result, if that is known.
    """
    text = scenario.to_yaml()
    naming = _list_naming_files(scenario, text)
    result = source and find_result(source, source if source.is_dir() else None)
    of_results = {file: holder for file in naming if (holder := find_result(file, None))}
    result = result or next(iter(of_results.values()), None)
    points = expand(scenario) if result and getattr(scenario, "axes", None) else []
    texts = [point.yaml for point in points] or [text]
    plug_ins = [use[1] for point in points or [scenario] for use in point.own_parts]
    is_named_by_user = bool(of_results) and all(map(own_files.is_marked, of_results))
    return _find_named(texts, plug_ins, result, is_named_by_user)


def refuse_foreign(scenario: Any, remedy: str, source: Path | None = None) -> None:
    """Raise ScenarioError if `find` returns code that is not the user's own."""
    for code in find(scenario, source):
        if not code.is_own:
            raise ScenarioError(
                f"{code.name!r} came with a result and was not executed; read it, and {remedy}"
            )


def _list_naming_files(scenario: Any, scenario_yaml: str) -> list[Path]:
    """Return the scenario files that name code. They may be included ones."""
    names = {use[3][0] for use in scenario.own_parts}
    for mention in mentions.find(scenario_yaml):
        if mention.kind in (Kind.CODE, Kind.PROGRAM, Kind.WORKSPACE):
            is_swept = mention.place[0] == "sweep"
            names.add(scenario.place("sweep" if is_swept else mention.key)[0])
    return [Path(name) for name in sorted(names) if os.path.isfile(name)]


def _find_named(
    scenario_yamls: Iterable[str],
    plug_ins: Iterable[str],
    result: Path | None,
    is_named_by_user: bool,
) -> list[Code]:
    """Return what `find` does.

    Args:
        scenario_yamls: The resolved scenarios.
        plug_ins: The names of further plug-ins.
        result: The one that the scenarios come from, if any.
        is_named_by_user: Whether the user's own run has written these scenarios.
    """
    names = set(plug_ins)
    files = set()  # the kind, the path, and the folder from which it loads more
    for text in scenario_yamls:
        for mention in mentions.find(text):
            path = Path(mention.value)
            if mention.kind is Kind.CODE and PLUG_IN.fullmatch(mention.value):
                names.add(mention.value)
            elif mention.kind is Kind.PROGRAM:
                files.add((Kind.PROGRAM, path, path))
            elif mention.kind is Kind.WORKSPACE:
                files.update((Kind.MODULE, file, path) for file in _list_modules(text, path))
    found = []
    for name in filter(PLUG_IN.fullmatch, names):
        if module := modules.locate(name):
            files.add((Kind.CODE, module.path.absolute(), module.root.absolute()))
        elif result:
            found.append(Code(Kind.CODE, name, is_own=is_named_by_user))
    if names and result and Path.cwd().is_relative_to(result.resolve()):  # `import` looks here too
        files.update((Kind.CODE, file, file) for file in Path.cwd().glob("*.py"))
    for kind, path, root in files:
        if holder := find_result(path, result) or find_result(root, result):
            found.append(_describe_copy(kind, path, root, holder))
        elif result:
            is_installed = kind is Kind.CODE and not modules.is_users(str(path))
            is_own = is_named_by_user or (_is_own(path, result) and not is_installed)
            found.append(Code(kind, str(path), is_own))
    return sorted(found, key=lambda code: code.name)


def find_result(path: Path, known: Path | None) -> Path | None:
    """Return the innermost result that has a path, with or without following links.

    @param known a folder that is a result whatever files it has
    """
    for spelled in (Path(os.path.abspath(path)), Path(os.path.realpath(path))):
        for folder in (spelled, *spelled.parents):
            if _is_result(folder) or (known and folder == known.resolve()):
                return folder
    return None


def _is_result(folder: Path) -> bool:
    with contextlib.suppress(OSError, manifest.ResultError):
        for patterns in MARKER_FILES:
            if all(any(folder.glob(pattern)) for pattern in patterns):
                return True
        return bool(manifest.load(folder))
    return False


def _is_own(path: Path, result: Path) -> bool:
    is_owned = os.path.exists(path) and path.stat().st_uid == os.getuid()
    return is_owned and not find_result(path, result)


def _list_modules(scenario_yaml: str, workspace: Path) -> Iterator[Path]:
    for module in mentions.find_modules(scenario_yaml):
        path = os.path.normpath(workspace / module.value)
        spellings = (path + ending for ending in workspaces.ENDINGS)
        yield Path(next(filter(os.path.isfile, spellings), path))


def _describe_copy(kind: Kind, path: Path, root: Path, result: Path) -> Code:
    """Return code in a result. @param root the folder from which it loads more"""
    part = inputs.PART.match(f"{os.path.relpath(root, result)}/")
    top = result / part[0] if part else root
    files = {file for file in (path, *top.rglob("*")) if file.is_symlink() or not file.is_dir()}
    if part:
        is_written_by_user = all(map(own_files.is_marked, files))
    else:  # the results were written next to the sources
        records = ("scenario.yaml", manifest.NAME)
        is_written_by_user = any(own_files.is_marked(result / name) for name in records)
    is_own = False
    with contextlib.suppress(OSError, ValueError, LookupError, TypeError):  # it has no original
        if kind is Kind.MODULE:
            note = json.loads((root / workspaces.ORIGIN).read_bytes())
            files.remove(root / workspaces.ORIGIN)
            files.update(Path(os.path.normpath(root / name)) for name in note["files"])
            is_own = _are_copies(files, root, root.resolve() / note["origin"], result)
        else:
            is_own = _are_copies(files, path, _find_origin(path, result), result)
    return Code(kind, str(path), is_own or is_written_by_user, tuple(sorted(files - {path})))


def _find_origin(copy: Path, result: Path) -> Path:
    """Return where a result says that it has a file from. @throws LookupError"""
    name = os.path.relpath(copy, result)
    for pattern in (manifest.NAME, RUN_MANIFESTS):
        for file in result.glob(pattern):
            for stored, origin in dict(manifest.load(file.parent).get("origins", {})).items():
                if name in (stored, stored.rpartition(":")[0]):
                    return Path(result, origin)
    raise LookupError(name)


def _are_copies(files: Iterable[Path], copy: Path, original: Path, result: Path) -> bool:
    """Return whether the files around a copy equal the user's files around its original."""
    for file in files:
        own_file = Path(os.path.normpath(original / os.path.relpath(file, copy)))
        if not (file.is_file() and _is_own(own_file, result)):
            return False
        if manifest.file_digest(file) != inputs.digest_of(Kind.FILE, own_file):
            return False
    return True
