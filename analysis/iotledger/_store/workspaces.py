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
import functools
import json
import operator
import os
import re
from pathlib import Path
from typing import Any, Iterable, Iterator

from .._base.points import yaml_texts
from . import mentions

ORIGIN = ".origin.json"  # in a copied workspace; caliper-worker.js reads it
SCRIPTS = (".js", ".cjs", ".mjs")
ENDINGS = ("", ".js", ".json", "/index.js")  # that `require` tries
# The matches overlap, so that a stray quote hides no string.
STRING = re.compile(r"""(?=['"`]([^'"`\n\0]{1,255})['"`])""")
# Two or more strings with commas between them.
STRING_LIST = re.compile(r"""['"][^'"\n]{1,255}['"](?:\s*,\s*['"][^'"\n]{1,255}['"])+""")


def find_files(workspace: Path, scenario_yamls: Iterable[str]) -> list[Path]:
    """The files that the rounds of these resolved scenarios use, sorted."""
    pending = list(_named(["package.json", "package-lock.json", "caliper.yaml"], [workspace]))
    for text in scenario_yamls:
        for round_ in _rounds(text):
            for module in _named([round_["module"]], [workspace]):
                pending.append(module)
                pending += [path for path in module.parent.iterdir() if path.suffix in SCRIPTS]
            module_folder = (workspace / round_["module"]).parent
            pending += _named(_strings(round_.get("arguments", {})), [workspace, module_folder])
    found: set[Path] = set()
    while pending:
        path = pending.pop()
        if path not in found and path.is_file():
            found.add(path)
            if path.suffix in SCRIPTS:
                script = path.read_text(encoding="utf-8", errors="replace")
                pending += _named(_paths_in(script), [path.parent, workspace])
    return sorted(found)


def describe_origin(workspace: Path, names: Iterable[str], copy: Path) -> bytes:
    """Return the contents of ORIGIN, by which a run finds packages and all else of the original.

    It names the original relative to the copy, which survives moving the whole study.

    @param names of the files that count, relative to the workspace
    """
    note: dict[str, Any] = {"origin": str(workspace), "files": list(names)}
    with contextlib.suppress(OSError, ValueError):  # it is a copy itself
        note = json.loads((workspace / ORIGIN).read_bytes())
    origin = os.path.relpath(workspace.resolve() / note["origin"], copy.resolve())
    return json.dumps({**note, "origin": origin}).encode()


def _rounds(scenario_yaml: str) -> Iterator[dict[str, Any]]:
    """The rounds that run a module, including swept ones."""
    scenario = yaml_texts(scenario_yaml)
    for module in mentions.find_modules(scenario_yaml):
        around = functools.reduce(operator.getitem, module.place[:-1], scenario)
        yield around if isinstance(around, dict) else {"module": module.value}  # it is swept alone


def _strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield from (value, *STRING.findall(value))  # it may be JSON
    else:
        for inner in value.values() if isinstance(value, dict) else value:
            yield from _strings(inner)


def _paths_in(script: str) -> Iterator[str]:
    """Yield the strings of a script, and its lists of strings joined into paths.

    An example of such a list is path.join(…, 'data', 'a.csv').
    """
    yield from STRING.findall(script)
    for parts in STRING_LIST.findall(script):
        yield "/".join(re.findall(r"""['"]([^'"]+)['"]""", parts))


def _named(names: Iterable[str], folders: list[Path]) -> Iterator[Path]:
    """Yield the files with these names. A leading slash is dropped, as in __dirname + '/a.csv'."""
    for name in set(names):
        for folder in folders:
            for ending in ENDINGS:
                path = os.path.normpath(f"{folder}/{name}{ending}")
                if os.path.isfile(path) and "node_modules" not in Path(name).parts:
                    yield Path(path)
