# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Where a user's Python modules are, and what a result calls them.

A root is a folder that they are imported from.
"""

from __future__ import annotations

import os
import site
import sys
import sysconfig
from importlib.machinery import ModuleSpec, PathFinder
from pathlib import Path
from typing import NamedTuple, Sequence

from .._base.blame import PACKAGE

FOLDER = "code"  # of a run's results
LIBRARIES = tuple(
    {
        os.path.join(folder, "")
        for folder in (
            PACKAGE,
            sysconfig.get_path("stdlib"),
            site.getusersitepackages(),
            *site.getsitepackages(),
        )
    }
)


class Module(NamedTuple):
    path: Path
    root: Path
    module: str


def is_users(path: str) -> bool:
    """Whether a file is a module that is not installed."""
    return path.endswith(".py") and not path.startswith(LIBRARIES) and "-packages/" not in path


def search_path() -> tuple[str, ...]:
    """The folders in which a run looks for modules after its roots."""
    return tuple(os.path.abspath(folder) for folder in (*sys.path, ""))


def locate(reference: str, folders: Sequence[str] | None = None) -> Module | None:
    """The file of MODULE:NAME, if it is one of the user's.

    @param folders to look in; by default `sys.path` and then the current folder, whose modules
        thereby override installed ones
    """
    if folders is None:
        return locate(reference, sys.path) or locate(reference, [os.getcwd()])
    name = reference.rpartition(":")[0]
    path = Path(name)
    if not name.endswith(".py"):
        spec: ModuleSpec | None = None
        for step in name.split("."):
            locations = list(spec.submodule_search_locations or ()) if spec else folders
            spec = PathFinder.find_spec(step, locations)
            if spec is None:
                return None
        path = Path(spec.origin if spec and spec.origin and is_users(spec.origin) else "")
    if not path.is_file():
        return None
    steps = [path.parent.name] if path.stem == "__init__" else [path.stem]
    root = path.parents[1] if path.stem == "__init__" else path.parent
    while (root / "__init__.py").is_file():
        steps.insert(0, root.name)
        root = root.parent
    return Module(path, root, ".".join(steps))


def name_of(path: str, roots: Sequence[str]) -> str:
    """Return the name of a module's file in a result.

    That is its path below a root, or else below a folder of `search_path`.
    """
    for folders in (roots, search_path()):
        if above := [folder for folder in folders if path.startswith(os.path.join(folder, ""))]:
            return Path(path).relative_to(max(above, key=len)).with_suffix(".py").as_posix()
    return Path(Path(path).name.strip("<>") or "script").with_suffix(".py").name


def find(name: str, folders: Sequence[str]) -> Path | None:
    """The file that a name of `name_of` stands for today."""
    for folder in folders:
        path = Path(folder, name)
        if path.is_file():
            return path
    return None
