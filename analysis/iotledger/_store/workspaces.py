# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The files of a Caliper workspace that count as part of a scenario, and the note that leads from
copies to them.

A workspace may hold anything, including results and packages. So only these files count: the
modules of the rounds, the scripts in their folders, every file that a string in a counted script or
in a round's arguments names, and the workspace's package.json, package-lock.json and caliper.yaml.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
from pathlib import Path
from typing import Any, Iterable, Iterator

from .._base.points import yaml_texts

KEY = "workload.workspace"
ORIGIN = ".origin.json"  # in a copied workspace; caliper-worker.js reads it
SCRIPTS = (".js", ".cjs", ".mjs")
ENDINGS = ("", ".js", ".json", "/index.js")  # that `require` tries
STRING = re.compile(
    r"""(?=['"`]([^'"`\n\0]{1,255})['"`])"""
)  # overlapping, so that a stray quote hides none


def find_files(workspace: Path, scenario_yamls: Iterable[str]) -> list[Path]:
    """The files that the rounds of these resolved scenarios use, sorted."""
    pending = list(_named(["package.json", "package-lock.json", "caliper.yaml"], [workspace]))
    for text in scenario_yamls:
        for own in _rounds(yaml_texts(text)):
            for module in _named([own["module"]], [workspace]):
                pending += [
                    module,
                    *(path for path in module.parent.iterdir() if path.suffix in SCRIPTS),
                ]
            pending += _named(
                _strings(own.get("arguments", {})), [workspace, (workspace / own["module"]).parent]
            )
    found: set[Path] = set()
    while pending:
        path = pending.pop()
        if path not in found and path.is_file():
            found.add(path)
            if path.suffix in SCRIPTS:
                script = path.read_text(encoding="utf-8", errors="replace")
                pending += _named(_paths_in(script), [path.parent, workspace])
    return sorted(found)


def describe_origin(workspace: Path, names: Iterable[str]) -> bytes:
    """The contents of ORIGIN. With it, a run finds the packages and all else that only the original
    has.

    @param names of the files that count, relative to the workspace
    """
    with contextlib.suppress(OSError):  # it is a copy itself
        return (workspace / ORIGIN).read_bytes()
    return json.dumps({"origin": str(workspace), "files": list(names)}).encode()


def _rounds(scenario: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """The rounds that run a module, including swept ones."""
    swept = scenario.get("sweep", {}).get("workload.rounds", [])
    for rounds in (scenario.get("workload", {}).get("rounds", []), *swept):
        yield from (
            own for own in rounds if isinstance(own, dict) and isinstance(own.get("module"), str)
        )


def _strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield from (value, *STRING.findall(value))  # it may be JSON
    else:
        for inner in value.values() if isinstance(value, dict) else value:
            yield from _strings(inner)


def _paths_in(script: str) -> Iterator[str]:
    """The strings of a script, and what a list of strings gives when joined, as in path.join(…,
    'data', 'a.csv').
    """
    yield from STRING.findall(script)
    for parts in re.findall(
        r"""['"][^'"\n]{1,255}['"](?:\s*,\s*['"][^'"\n]{1,255}['"])+""", script
    ):
        yield "/".join(re.findall(r"""['"]([^'"]+)['"]""", parts))


def _named(names: Iterable[str], folders: list[Path]) -> Iterator[Path]:
    """The files that these names stand for. A leading slash is dropped, as in __dirname + '/a.csv'.
    """
    for name in set(names):
        for path in (
            os.path.normpath(f"{folder}/{name}{ending}") for folder in folders for ending in ENDINGS
        ):
            if os.path.isfile(path) and "node_modules" not in Path(name).parts:
                yield Path(path)
