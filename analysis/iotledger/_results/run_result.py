# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The result that a scenario's check gets: the tables of a run that has just written them."""

from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Mapping

from .._base.points import Point, yaml_value
from .result import Result

if TYPE_CHECKING:
    from .._subjects.tables import Tables


class _Manifest(dict[str, Any]):
    """Parses the scenario only if it is asked for, as that takes longer than most checks."""

    def __init__(self, facts: Mapping[str, Any], scenario_yaml: Callable[[], str]):
        super().__init__(facts)
        self._scenario_yaml = scenario_yaml

    def __missing__(self, key: str) -> Any:
        if key != "scenario":
            raise KeyError(key)
        return self.setdefault(key, yaml_value(self._scenario_yaml()))


class RunResult(Result):
    """A run's folder that has no manifest yet."""

    def __init__(self, folder: Path, facts: Mapping[str, Any], scenario_yaml: Callable[[], str]):
        """@param facts of the manifest: `run`, and the run's `diagnostics`"""
        self._scenario_yaml = scenario_yaml
        sizes = {entry.name: {"bytes": entry.stat().st_size} for entry in os.scandir(folder)}
        self.manifest = _Manifest({**facts, "files": sizes}, scenario_yaml)
        super().__init__(folder)

    def _open(self) -> None:
        self._files = self.folder
        self._places = [self.folder]
        self._links = None

    def _unchecked_tables(self) -> Tables:
        from .._subjects.tables import Tables

        return Tables(self.folder, [Point(1, {}, "0001", self._scenario_yaml())])
