# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the files that a stored scenario names by other paths than those of its copies."""

from __future__ import annotations

import os
import warnings
from pathlib import Path, PurePath
from typing import Sequence

from .. import inputs, manifest, modules
from ..inputs import RECORDING, RECORDING_KEY, Input
from ..mentions import Kind, Mention


def is_as_written(mention: Mention, file: Input) -> bool:
    """Return whether a value names today's file as the user wrote it.

    Up to 1.1.0, a sweep stored a swept file of collections or indexes in this way.
    """
    return mention.kind is Kind.CONTENTS and PurePath(mention.value).name == file.source.name


def find_kept(mention: Mention, folder: Path, runs: Sequence[Path]) -> str | None:
    """Return the value that names a result's copy of a file, or None if the path is to stay.

    Up to 1.0.0-1, paths were absolute, and only the code and a served recording had copies.

    Args:
        mention: Of an absolute path.
        folder: Of the result.
        runs: The manifests of the runs that the scenario is for.
    """
    path = Path(inputs.path_in(mention))
    if mention.key == RECORDING_KEY and path.name == RECORDING and (folder / RECORDING).is_file():
        return str(folder / RECORDING)
    if mention.kind is not Kind.CODE and mention.key != RECORDING_KEY:
        return None
    for run in runs:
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
            for first in range(1, len(path.parts)):
                name = os.path.join(*path.parts[first:])
                if copy := modules.find(name, [str(run.parent / modules.FOLDER)]):
                    return f"{copy}:{mention.value.rpartition(':')[2]}"
            return None
    return None
