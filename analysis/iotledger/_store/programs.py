# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The files of a real chaincode: an executable, or a folder of sources."""

from __future__ import annotations

import os
import re
from pathlib import Path


def files_of(path: Path) -> dict[str, Path]:
    """Those that count as part of a scenario, by their names from the folder above `path`.

    They are the files of `ChaincodeFolder` in C++, which limits their number and size, but for
    hidden ones: `.npmrc` and `.env` often contain secrets, and results are passed on.
    """
    if path.is_file():
        return {path.name: path}
    found = {}
    for folder, below, names in os.walk(path, followlinks=True):
        below[:] = [name for name in below if _has_sources(Path(folder, name), path)]
        files = (Path(folder, name) for name in names if not name.startswith("."))
        found.update(
            {file.relative_to(path.parent).as_posix(): file for file in files if file.is_file()}
        )
    return dict(sorted(found.items()))


def _has_sources(folder: Path, top: Path) -> bool:
    is_installed = (
        folder.name == "node_modules" or folder == top / "vendor" and (top / "go.mod").exists()
    )
    return not (
        is_installed
        or folder.name.startswith(".")
        or folder == top / "results"
        or _is_result(folder)
    )


def _is_result(folder: Path) -> bool:
    has_scenario = (folder / "scenario.yaml").exists()
    return (
        _is_point(folder)
        or (folder / "inputs" / ".copies.json").exists()
        or (folder / "manifest.json").exists()
        and (has_scenario or (folder / "inputs").exists())
        or has_scenario
        and any(map(_is_point, folder.iterdir()))
    )


def _is_point(folder: Path) -> bool:
    return re.match("[0-9]{4}", folder.name) is not None and (folder / "scenario.yaml").exists()
