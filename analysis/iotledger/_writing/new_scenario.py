# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes a new scenario file: a short commented one, or a copy of another with its comments."""

from __future__ import annotations

import errno
import glob
import os
import re
from pathlib import Path
from typing import Callable, Iterator

import yaml

from .._base import places
from .._base.points import yaml_text
from .._base.text_encoding import decode
from .._store.mentions import MARK, json_text

FIRST = Path(__file__).with_name("first.yaml")
SCHEMA_LINE = "# yaml-language-server: $schema="
# Any text of these keys is a path.
FILE_FIELDS = (
    "include",
    "caliper",
    "configtx",
    "collections",
    "times",
    "recording",
    "pathTemplate",
)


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
        text = _with_paths_from(target.parent, source, text)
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
    for path, data in files.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        with open(path, "xb") as file:
            file.write(data)
    return list(files)


def _read(source: Path) -> str:
    return decode(source.read_bytes()).replace("\r\n", "\n").replace("\r", "\n")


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
    first = top.value[0][0].start_mark
    separator = ", " if top.flow_style else "\n" + " " * first.column
    return f"{text[:first.index]}name: {written}{separator}{text[first.index:]}"


def _scalars(node: yaml.Node, key: str, seen: set[int]) -> Iterator[tuple[str, yaml.Node]]:
    """Each scalar value with the last step of its key; once, though aliases may repeat it."""
    if id(node) in seen:
        return
    seen.add(id(node))
    if isinstance(node, yaml.ScalarNode):
        yield key, node
    for child in node.value if isinstance(node, yaml.SequenceNode) else ():
        yield from _scalars(child, key, seen)
    for name, child in node.value if isinstance(node, yaml.MappingNode) else ():
        yield from _scalars(child, str(name.value).rpartition(".")[2], seen)


def _named_files(source: Path, text: str) -> Iterator[tuple[yaml.Node, str, str]]:
    """The values that name a file by a relative path: each with that path, and the :NAME of a
    plug-in behind it.
    """
    for key, node in _scalars(_parsed(text, source), "", set()):
        value = node.value
        module, colon, name = value.rpartition(":")
        plain = module.replace(".", "/")
        paths = (
            [(value, "")] if key in FILE_FIELDS or value.endswith(".yaml") or "/" in value else []
        )
        paths += [
            (candidate, colon + name)
            for candidate in (module, f"{plain}.py", f"{plain}/__init__.py")
            if module
        ]
        for path, end in paths if key not in ("name", "question", "topic", "topics") else ():
            matches = glob.glob(
                "*".join(map(glob.escape, MARK.split(path))), root_dir=source.parent
            )
            if not os.path.isabs(path) and any(
                (source.parent / match).is_file() for match in matches
            ):
                yield node, path, end
                break


def _needed(source: Path) -> Iterator[Path]:
    """The files that a shipped scenario names, and those that the scenarios among them name."""
    for _, path, _ in _named_files(source, _read(source)):
        file = source.parent / path
        yield file
        if file.parent == source.parent and file.suffix == ".yaml":
            yield from _needed(file)


def _with_paths_from(folder: Path, source: Path, text: str) -> str:
    if folder.resolve() == source.parent.resolve():
        return text
    for node, path, end in sorted(
        _named_files(source, text), key=lambda mention: -mention[0].start_mark.index
    ):
        moved = os.path.join(os.path.relpath(source.parent.resolve(), folder.resolve()), path)
        anchor = re.match(r"(&\S+\s+)?", text[node.start_mark.index :])
        begin = node.start_mark.index + (anchor.end() if anchor else 0)
        text = text[:begin] + json_text(moved + end) + text[node.end_mark.index :]
    return text
