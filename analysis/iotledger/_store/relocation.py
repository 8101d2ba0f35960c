# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether the files that a stored scenario names are those of today's scenario, though folders have
moved.

Earlier releases stored absolute paths, and kept no copy but that of the code and of a served
recording.
"""

from __future__ import annotations

import contextlib
import os
import warnings
from pathlib import Path, PurePath
from typing import Any, Mapping, Sequence

import yaml

from . import inputs, manifest, mentions, modules
from .inputs import RECORDING, RECORDING_KEY, Input
from .mentions import CODE, PROFILE, PROGRAM, Mention, Place

Files = Mapping[Place, Input]  # of today's scenario


def resolve(stored_yaml: str, folder: Path, today: Files, origins: Mapping[str, str]) -> str:
    """A stored scenario that names today's files where these are the same, and its others by
    absolute paths.

    A file is the same if it has the same name, and the same contents or the same origin: then it
    was edited.

    @param folder of the result
    @param origins as its manifests have them
    """

    def value_for(own: Mention) -> str | None:
        path, stored = inputs.path_in(own), own.value.removeprefix(inputs.UP)
        is_copy = path == RECORDING or bool(inputs.PART.match(path))
        if not (is_copy or os.path.isabs(path)):
            return None
        file = today.get(own.place)
        if file and PurePath(stored).name in (
            PurePath(file.stored).name,
            PurePath(file.resolved).name,
        ):
            digest = inputs.digest_of(own.kind, folder / path)
            # Without an origin, no finished run has used the file, or an earlier release has made
            # the runs.
            has_same_origin = (
                origins.get(stored) in (None, file.origin(folder)) if is_copy else not digest
            )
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
    for own in mentions.find(mentions.json_text(facts["scenario"])) if today else ():
        if not (file := today.get(own.place)):
            continue
        path = inputs.path_in(own)
        if own.kind == CODE:
            root = (
                path.removesuffix(file.stored.rpartition(":")[0].split("/", 2)[2])
                if os.path.isabs(path)
                else ""
            )
            code = {name.removeprefix(root): digest for name, digest in code.items()}
        elif inputs.PART.match(path):
            if path != file.stored:
                return False
        elif (own.kind == PROFILE or own.key == RECORDING_KEY) and file.digest not in facts[
            "profileDigests"
        ].values():
            return False
    return manifest.has_code(code, folders)


def load(core: Any, path: str) -> Any:
    """Reads a scenario file. That of an earlier release's result names the files that the result
    keeps.

    That of any result names the original modules while their copies are the same: they may open
    data beside them.

    @param core the module `iotledger._core`
    """
    kept = _with_kept_files(Path(path))
    return core.Scenario.parse(kept, path) if kept else core.Scenario.load(path)


def _with_kept_files(path: Path) -> str | None:
    """The text of such a scenario, with these files; none for any other file."""
    own = path.absolute().parent
    is_point = own.name[:4].isdecimal() and (own.parent / path.name).is_file()
    with contextlib.suppress(
        OSError, ValueError, yaml.YAMLError
    ):  # the simulator's reader says what is wrong
        if path.name == "scenario.yaml" and (
            is_point or any(own.glob("[0-9][0-9][0-9][0-9]*/scenario.yaml"))
        ):
            text = path.read_text(encoding="utf-8")
            runs = sorted(own.glob(f"{'' if is_point else '[0-9]*/'}run*/{manifest.NAME}"))
            kept = mentions.replace(
                text, lambda mention: _kept_file(mention, own.parent if is_point else own, runs)
            )
            return kept if kept != text else None
    return None


def _kept_file(mention: Mention, folder: Path, runs: Sequence[Path]) -> str | None:
    path = Path(inputs.path_in(mention))
    if mention.kind == PROGRAM:
        found = (
            inputs.original_program(mention, folder, manifest.load(run.parent).get("origins", {}))
            for run in runs
        )
        return next(filter(None, found), None)
    if not path.is_absolute():
        return _original_code(mention, folder, runs) if mention.kind == CODE else None
    if mention.key == RECORDING_KEY and path.name == RECORDING and (folder / RECORDING).is_file():
        return str(folder / RECORDING)
    for run in runs if mention.kind == CODE or mention.key == RECORDING_KEY else ():
        facts = manifest.load(run.parent)
        if digest := facts["profileDigests"].get(str(path)):
            if inputs.digest_of(mention.kind, path) not in ("", digest):
                warnings.warn(
                    f"{path}: is not the recording that {folder} was made from", stacklevel=2
                )
            return None
        if str(path) in facts.get("codeDigests", {}):
            if manifest.has_code(facts["codeDigests"], ()):
                return None  # all is as it was, also the data beside the code
            names = [os.path.join(*path.parts[first:]) for first in range(1, len(path.parts))]
            copies = filter(
                None, (modules.find(name, [str(run.parent / modules.FOLDER)]) for name in names)
            )
            return next((f"{copy}:{mention.value.rpartition(':')[2]}" for copy in copies), None)
    return None


def _original_code(mention: Mention, folder: Path, runs: Sequence[Path]) -> str | None:
    """The value that names the original of a copied module, if its root has all the files that are
    among the copies.
    """
    path, stored = inputs.path_in(mention), mention.value.removeprefix(inputs.UP)
    origins = (manifest.load(run.parent).get("origins", {}).get(stored) for run in runs)
    if not (part := inputs.PART.match(path)) or not (origin := next(filter(None, origins), None)):
        return None
    original, copies = os.path.normpath(folder / origin), folder / part[0]
    root = Path(original.removesuffix(path[part.end() :]))
    if (
        os.path.isfile(original)
        and (folder / path).is_file()
        and all(
            inputs.digest_of(CODE, root / name) == manifest.file_digest(copies / name)
            for name in manifest.files_in(copies)
            if "__pycache__" not in name
        )
    ):
        return f"{original}:{stored.rpartition(':')[2]}"
    return None
