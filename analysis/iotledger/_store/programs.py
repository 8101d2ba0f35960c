# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The files of a real chaincode: an executable, or a folder of sources."""

from __future__ import annotations

import os
import re
from pathlib import Path


def name_of(path: Path) -> str:
    """Return the name of a chaincode among its files: `contract`, or `module/contract` for Go."""
    return path.relative_to(_root_of(path).parent).as_posix()


def files_of(path: Path) -> dict[str, Path]:
    """Return the files that count as part of a scenario, by names that begin as `name_of` does.

    They are the files of `ChaincodeFolder` in C++, which limits their number and size, but for
    hidden ones: `.npmrc` and `.env` often contain secrets, and results are passed on.
    """
    if path.is_file():
        return {path.name: path}
    root = _root_of(path)
    found = {}
    for folder, below, names in os.walk(root, followlinks=True):
        below[:] = [name for name in below if _has_sources(Path(folder, name), root)]
        for name in names:
            file = Path(folder, name)
            if not name.startswith(".") and file.is_file():
                found[file.relative_to(root.parent).as_posix()] = file
    return dict(sorted(found.items()))


def _root_of(path: Path) -> Path:
    """Return the module of a Go package, and any other path as it is."""
    if (path / "package.json").exists() or not any(path.glob("*.go")):
        return path
    modules = (folder for folder in (path, *path.parents) if (folder / "go.mod").exists())
    return next(modules, path)


def _has_sources(folder: Path, top: Path) -> bool:
    if folder.name == "node_modules" or folder.name.startswith("."):
        return False
    if folder == top / "vendor" and (top / "go.mod").exists():
        return False
    return folder != top / "results" and not _is_result(folder)


def _is_result(folder: Path) -> bool:
    has_scenario = (folder / "scenario.yaml").exists()
    if _is_point(folder) or (folder / "inputs" / ".copies.json").exists():
        return True
    if (folder / "manifest.json").exists() and (has_scenario or (folder / "inputs").exists()):
        return True
    return has_scenario and any(map(_is_point, folder.iterdir()))


def _is_point(folder: Path) -> bool:
    return re.match("[0-9]{4}", folder.name) is not None and (folder / "scenario.yaml").exists()
