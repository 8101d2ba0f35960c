# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Keeps a sweep's output in its manifest, so that an unchanged sweep is not evaluated again.

The output is stored with a digest of the request, the program and the result's files. Whatever
writes the result again also writes a new manifest, which has no output.
"""

from __future__ import annotations

import contextlib
import hashlib
import importlib.util
import json
import os
import sys
from pathlib import Path
from typing import Any, Mapping

from .._base.places import PACKAGE, PROFILES, VERSION
from .._store import manifest
from . import sweeps

FIELD = "cachedOutput"  # of the manifest
LIBRARIES = ("numpy", "pandas", "scipy", "rich", "jinja2", "PIL")  # that evaluate and report


class OutputCache:
    """The output for one plan. Create it before the runs, during which the program may change."""

    def __init__(self, plan: sweeps.Plan, options: object, is_enabled: bool):
        """@param options whatever else decides the output; its `repr` has to show all of it"""
        self._plan = plan
        # Runs that are kept from another build can cause warnings while they are merged.
        self._is_enabled = is_enabled and not plan.keep
        self._request = ""
        if self._is_enabled:
            self._request = _digest(options, _describe_plan(plan), _describe_program())

    def load(self) -> Any:
        """Return what `store` was given, or None if anything has changed since."""
        if not self._is_enabled or not (self._plan.out / manifest.NAME).is_file():
            return None
        with contextlib.suppress(OSError, manifest.ResultError), sweeps.locked(self._plan.out):
            facts = manifest.load(self._plan.out)
            match facts.pop(FIELD, None):
                case {"json": text, "digest": digest} if digest == self._seal(facts, text):
                    manifest.check(self._plan.out, facts)
                    return json.loads(text) if self._has_all_runs(facts) else None
        return None

    def store(self, output: object) -> None:
        """Add a JSON value to the finished result, unless its folder cannot be written now."""
        if not self._is_enabled:
            return
        text = json.dumps(output)  # the manifest would sort its keys
        with contextlib.suppress(OSError, manifest.ResultError), sweeps.locked(self._plan.out):
            facts = manifest.load(self._plan.out)
            facts[FIELD] = {"json": text, "digest": self._seal(facts, text)}
            manifest.write(self._plan.out, facts, facts["files"], facts["files"])

    def _seal(self, facts: Mapping[str, Any], text: str) -> str:
        stamps = _stamp_files(self._plan.out)
        del stamps[os.path.join(self._plan.out, manifest.NAME)]
        return _digest(self._request, facts, text, stamps)

    def _has_all_runs(self, facts: Mapping[str, Any]) -> bool:
        """Return whether the runs of a result are whole, and made with the user's present code.

        With `precision`, these are not the plan's runs, which are those of the scenario as written.
        """
        parcels = {task.point: task.parcel for task in self._plan.tasks}
        digests = (run["digest"] for run in facts["runs"])
        for point, run in manifest.list_runs(facts):
            parcel = parcels[point]
            modules = parcel.folders if parcel else ()
            if not manifest.is_finished(self._plan.out / run, next(digests), folders=modules):
                return False
        return True


def _describe_plan(plan: sweeps.Plan) -> object:
    """Return what tells two plans apart. The digest of a task covers the compiled simulator."""
    tasks = [(task.folder, task.digest, task.traces, task.run_point) for task in plan.tasks]
    inputs = [plan.inputs.of(scenario) for scenario in plan.resolved.values()]
    return plan.scenario_yaml, tasks, inputs, plan.warnings


def _describe_program() -> object:
    specs = filter(None, map(importlib.util.find_spec, LIBRARIES))
    libraries = [_stamp(spec.origin) for spec in specs if spec.origin]
    return VERSION, sys.version, libraries, _stamp_files(PACKAGE), _stamp_files(PROFILES)


def _stamp_files(top: Path) -> dict[str, object]:
    stamps = {}
    for folder, subfolders, names in os.walk(top):
        subfolders[:] = sorted(set(subfolders) - {"__pycache__"})
        for name in sorted(names):
            path = os.path.join(folder, name)
            stamps[path] = _stamp(path)
    return stamps


def _stamp(path: str) -> object:
    """Return what changes when a file does, even if its modification time is then set back."""
    try:
        status = os.stat(path)
    except OSError:  # a dangling link
        return None
    return status.st_size, status.st_mtime_ns, status.st_ctime_ns


def _digest(*values: object) -> str:
    return hashlib.sha256(ascii(values).encode()).hexdigest()
