# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Recognizes the files of a stored scenario as those of today's scenario, even in moved folders."""

from __future__ import annotations

import contextlib
import os
from pathlib import Path, PurePath
from typing import Any, Mapping, Sequence

import yaml

from . import inputs, manifest, mentions
from .inputs import RECORDING, RECORDING_KEY, Input
from .mentions import Kind, Mention, Place
from .migrations import input_paths

Files = Mapping[Place, Input]  # of today's scenario


def resolve(stored_yaml: str, folder: Path, today: Files, origins: Mapping[str, str]) -> str:
    """A stored scenario that names today's files where these are the same, and its others by
    absolute paths.

    A file is the same if it has the same name, and the same contents or the same origin: then it
    was edited.

    @param folder of the result
    @param origins as its manifests have them
    """

    def value_for(mention: Mention) -> str | None:
        path = inputs.path_in(mention)
        stored = mention.value.removeprefix(inputs.UP)
        is_copy = path == RECORDING or bool(inputs.PART.match(path))
        file = today.get(mention.place)
        name = PurePath(stored).name
        if not (is_copy or os.path.isabs(path)):
            return file.resolved if file and input_paths.is_as_written(mention, file) else None
        if file and name in (PurePath(file.stored).name, PurePath(file.resolved).name):
            digest = inputs.digest_of(mention.kind, folder / path)
            if is_copy:
                # Without an origin, no finished run says where the file came from.
                of_stage = file.origin(folder / inputs.STAGES / "stage")  # where `precision` runs
                has_same_origin = origins.get(stored) in (None, file.origin(folder), of_stage)
            else:
                has_same_origin = not digest
            if has_same_origin or digest == file.digest:
                return file.resolved
        return str(folder.absolute() / stored)

    return mentions.replace(stored_yaml, value_for)


def has_same_contents(facts: Mapping[str, Any], today: Files, folders: Sequence[str]) -> bool:
    """Whether a run was made with files as they are today.

    @param facts its manifest
    @param folders in which today's modules are looked for, the roots first
    """
    code = dict(facts.get("codeDigests", {}))
    stored = mentions.find(mentions.json_text(facts["scenario"])) if today else []
    for mention in stored:
        if not (file := today.get(mention.place)):
            continue
        path = inputs.path_in(mention)
        if mention.kind is Kind.CODE:
            if os.path.isabs(path):
                below_root = file.stored.rpartition(":")[0].split("/", 2)[2]
                root = path.removesuffix(below_root)
                code = {name.removeprefix(root): digest for name, digest in code.items()}
        elif inputs.PART.match(path):
            if path != file.stored:
                return False
        elif mention.kind is Kind.PROFILE or mention.key == RECORDING_KEY:
            if file.digest not in facts["profileDigests"].values():
                return False
    return manifest.has_code(code, folders)


def load(core: Any, path: str, overrides: Sequence[Any] = ()) -> Any:
    """Reads a scenario file, and applies each `_core.Override` before the validation.

    The scenario of a result gets the files that the result keeps. It gets the original modules
    while their copies are the same, because these modules may open data files next to them.

    @param core the module `iotledger._core`
    """
    kept = _with_kept_files(Path(path))
    return (
        core.Scenario.parse(kept, path, overrides) if kept else core.Scenario.load(path, overrides)
    )


def _with_kept_files(path: Path) -> str | None:
    """Return the text of a result's scenario with the files that `load` describes, or else None."""
    folder = path.absolute().parent
    is_point = folder.name[:4].isdecimal() and (folder.parent / path.name).is_file()
    if path.name != "scenario.yaml":
        return None
    # The simulator's reader reports what is wrong with the file.
    with contextlib.suppress(OSError, ValueError, yaml.YAMLError):
        if is_point or any(folder.glob("[0-9][0-9][0-9][0-9]*/scenario.yaml")):
            text = path.read_text(encoding="utf-8")
            result = folder.parent if is_point else folder
            pattern = "run*" if is_point else "[0-9]*/run*"
            runs = sorted(folder.glob(f"{pattern}/{manifest.NAME}"))
            kept = mentions.replace(text, lambda mention: _kept_file(mention, result, runs))
            return kept if kept != text else None
    return None


def _kept_file(mention: Mention, folder: Path, runs: Sequence[Path]) -> str | None:
    path = Path(inputs.path_in(mention))
    if mention.kind is Kind.PROGRAM:
        for run in runs:
            origins = manifest.load(run.parent).get("origins", {})
            if original := inputs.original_program(mention, folder, origins):
                return original
        return None
    if path.is_absolute():
        return input_paths.find_kept(mention, folder, runs)
    return _original_code(mention, folder, runs) if mention.kind is Kind.CODE else None


def _original_code(mention: Mention, folder: Path, runs: Sequence[Path]) -> str | None:
    """Return the value that names the original of a copied module.

    The result is None unless the original's root has all the files that are among the copies.
    """
    path = inputs.path_in(mention)
    stored = mention.value.removeprefix(inputs.UP)
    part = inputs.PART.match(path)
    if not part:
        return None
    origins = (manifest.load(run.parent).get("origins", {}).get(stored) for run in runs)
    origin = next(filter(None, origins), None)
    if not origin:
        return None
    original = os.path.normpath(folder / origin)
    if not os.path.isfile(original) or not (folder / path).is_file():
        return None
    root = Path(original.removesuffix(path[part.end() :]))
    copies = folder / part[0]
    for name in manifest.files_in(copies):
        if "__pycache__" in name:
            continue
        if inputs.digest_of(Kind.CODE, root / name) != manifest.file_digest(copies / name):
            return None
    return f"{original}:{stored.rpartition(':')[2]}"
