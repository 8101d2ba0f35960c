# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes a new scenario file: a short commented one, or a copy of another with its comments."""

from __future__ import annotations

import contextlib
import errno
import glob
import os
import re
from pathlib import Path
from typing import Callable, Iterator

import yaml

from .._base import places
from .._base.points import yaml_text, yaml_value
from .._base.text_encoding import decode
from .._store import folders, mentions
from .._store.mentions import MARK, Kind, Mention, json_text
from . import keys

FIRST = Path(__file__).with_name("first.yaml")
SCHEMA_LINE = "# yaml-language-server: $schema="
WORKSPACE_KEY = "workload.workspace"


def create(target: Path, source: Path | None = None) -> list[Path]:
    """Writes a scenario that runs as its source does, under the name of its own file. No file is
    overwritten.

    The files that a shipped scenario names are copied beside it. Those of any other scenario stay
    where they are, and the new scenario names them from its own folder.

    @return the files that were written
    @throws ValueError if the source is no scenario, OSError
    """
    source = source or FIRST
    text = _read(source)
    files = {}
    if source.resolve().parent == places.SCENARIOS.resolve():
        files = {
            target.parent / needed.relative_to(source.parent): needed.read_bytes()
            for needed in _needed(source)
        }
    elif source != FIRST:
        text = _with_paths_from(target.parent, source, _migrated(text, source))
    text = re.sub(f"(?m)^{re.escape(SCHEMA_LINE)}.*\n", "", _named(text, target.stem, source))
    if target in files:
        raise ValueError(
            f"{target}: expected another name, as {source.stem} needs a file of this one"
        )
    files = {
        path: data
        for path, data in files.items()
        if not (path.is_file() and path.read_bytes() == data)
    }
    files = {target: f"{SCHEMA_LINE}{places.SCHEMA.resolve().as_uri()}\n{text}".encode(), **files}
    for path in files:
        if os.path.lexists(path):
            raise FileExistsError(errno.EEXIST, "exists already, and is not overwritten", str(path))
    _write_all(files)
    return list(files)


def _write_all(files: dict[Path, bytes]) -> None:
    """Writes new files, and their folders: all of them, or none. @throws OSError"""
    with contextlib.ExitStack() as undo:
        for path, data in files.items():
            try:
                for folder in reversed(path.parents):
                    if not folder.is_dir():
                        folder.mkdir()
                        undo.callback(folder.rmdir)
                with open(path, "xb") as file:
                    undo.callback(path.unlink)
                    file.write(data)
            except OSError as error:
                error.filename = error.filename or str(path)
                raise
        undo.pop_all()


def _read(source: Path) -> str:
    return decode(source.read_bytes()).replace("\r\n", "\n").replace("\r", "\n")


def _migrated(text: str, source: Path) -> str:
    """The text of a file that keeps its meaning outside the result that may have stored it."""
    if source.resolve().name != "scenario.yaml":
        return text
    _parsed(text, source)
    stored, migrated = yaml_value(text), dict(folders.parse_scenario(text, source))
    if {**stored, "format": None} == {**migrated, "format": None}:
        return text
    dumped: str = yaml.safe_dump(
        migrated, default_flow_style=None, sort_keys=False, allow_unicode=True
    )
    return dumped


def _parsed(text: str, source: Path) -> yaml.MappingNode:
    compose: Callable[..., yaml.Node | None] = yaml.compose
    try:
        top = compose(text, yaml.SafeLoader)
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        raise ValueError(
            f"{source}:{mark.line + 1 if mark else 1}: file: expected YAML "
            f"({getattr(error, 'problem', None) or error})"
        ) from None
    if not isinstance(top, yaml.MappingNode) or not top.value:
        raise ValueError(f"{source}:1: file: expected a map of keys and values")
    return top


def _named(text: str, name: str, source: Path) -> str:
    """The same text with this name. Without the key, a scenario would have the name of one that it
    includes.
    """
    top = _parsed(text, source)
    written = yaml_text([name])[1:-1]
    for key, value in top.value:
        if key.value == "name":
            return text[: key.start_mark.index] + f"name: {written}" + text[value.end_mark.index :]
    return _with_first(f"name: {written}", text, top)


def _with_first(entry: str, text: str, top: yaml.MappingNode) -> str:
    """The same text with another entry before its first."""
    first = top.value[0][0].start_mark
    separator = ", " if top.flow_style else "\n" + " " * first.column
    return f"{text[:first.index]}{entry}{separator}{text[first.index:]}"


def _paths_in(mention: Mention) -> list[tuple[str, str]]:
    """The paths that a value may stand for, each with the :NAME of a plug-in behind it."""
    value = mention.value
    if mention.kind is Kind.MODULE:  # it is relative to the workspace
        return []
    if mention.kind is Kind.PROFILE:
        return [(value, "")] if "/" in value or value.endswith(".yaml") else []
    if mention.kind is Kind.CONTENTS and value == "none":
        return []
    if mention.kind is not Kind.CODE:
        return [(value, "")]
    module, colon, name = value.rpartition(":")
    if module.endswith(".py"):
        return [(module, colon + name)]
    if module:
        plain = module.replace(".", "/")
        return [(f"{plain}.py", colon + name), (f"{plain}/__init__.py", colon + name)]
    if mention.key.endswith(".chaincode") and value not in _built_in_chaincodes():
        return [(value, "")]  # a program beside the scenario needs no ./ in front
    return []


def _built_in_chaincodes() -> list[str]:
    forms = keys.definitions()["fabric.chaincode"]["anyOf"]
    return [name for form in forms for name in form.get("enum", ())]


def _named_inputs(source: Path, text: str) -> Iterator[tuple[Mention, str, str]]:
    """The values that name a file or a folder by a relative path, as `_paths_in` has it."""
    for mention in mentions.find_written(_parsed(text, source)):
        for path, end in _paths_in(mention):
            pattern = "*".join(map(glob.escape, MARK.split(path)))
            if path and not os.path.isabs(path) and glob.glob(pattern, root_dir=source.parent):
                yield mention, path, end
                break


def _needed(source: Path) -> Iterator[Path]:
    """The files that a shipped scenario names, and those that the scenarios among them name."""
    for mention, path, _ in _named_inputs(source, _read(source)):
        named = source.parent / path
        yield from filter(Path.is_file, [named, *sorted(named.rglob("*"))])
        if mention.key == "include":
            yield from _needed(named)


def _with_paths_from(folder: Path, source: Path, text: str) -> str:
    """The text of a scenario that names the same inputs from another folder."""
    if folder.resolve() == source.parent.resolve():
        return text
    way = os.path.relpath(source.parent.resolve(), folder.resolve())
    has_default_workspace = _has_default_workspace(source, text)
    for mention, path, end in sorted(
        _named_inputs(source, text), key=lambda named: -named[0].node.start_mark.index
    ):
        node = mention.node
        moved = os.path.normpath(os.path.join(way, path))
        if "/" not in moved:  # it would be taken for a name
            moved = f"./{moved}"
        anchor = re.match(r"(&\S+\s+)?", text[node.start_mark.index :])
        begin = node.start_mark.index + (anchor.end() if anchor else 0)
        text = text[:begin] + json_text(moved + end) + text[node.end_mark.index :]
    if has_default_workspace:
        text = _with_first(f"{WORKSPACE_KEY}: {json_text(way)}", text, _parsed(text, source))
    return text


def _has_default_workspace(source: Path, text: str) -> bool:
    """Whether a scenario may look for Caliper's files in its own folder, without naming it."""
    found = mentions.find_written(_parsed(text, source))
    uses = {
        mention.key
        for mention in found
        if mention.kind in (Kind.MODULE, Kind.CONTENTS) and mention.value != "none"
        if mention.key.startswith("workload.")
    }
    if not uses or any(mention.kind is Kind.WORKSPACE for mention in found):
        return False
    try:
        from .. import _core

        scenario = _core.Scenario.load(str(source))
    except (ImportError, ValueError):  # a workspace without effect gets a warning at worst
        return True
    if WORKSPACE_KEY in scenario.written:  # by a file that it includes
        return False
    resolved = mentions.find(scenario.to_yaml())
    return "workload.network" in uses or any(mention.kind is Kind.WORKSPACE for mention in resolved)
