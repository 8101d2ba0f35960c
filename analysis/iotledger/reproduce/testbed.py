# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""testbed.yaml: the keys of a scenario that describe a testbed's own overheads
(doc/fabric-validation.rst).

    all: { hosts.testbed.cores: 4 }         in every run
    wan: { network.link.delay: 8ms }        in the runs of this mode; likewise lan
    runs: { b-*: { workload.niceness: 5 } } in the runs whose names match a pattern
"""

from __future__ import annotations

from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any, Callable

import yaml

from .._base.points import yaml_value
from .._base.refusals import without_place
from .._base.saved_table import TableError
from .._base.text import clipped
from .._runs.scenario import Scenario
from .._store import accuracy

MODES = ("all", "lan", "wan")

compose: Callable[..., yaml.Node | None] = yaml.compose  # PyYAML has no types for these
serialize: Callable[[yaml.Node], str] = yaml.serialize


class Testbed:
    """The contents of such a file."""

    def __init__(self, path: Path, scenario: Path):
        """@param scenario whose keys it sets @throws OSError, TableError"""
        self._path = path
        self._scenario = scenario
        self._modes: dict[str, dict[str, Any]] = {}
        self._runs: dict[str, dict[str, Any]] = {}
        try:
            root = compose(path.read_bytes(), yaml.SafeLoader)
        except yaml.YAMLError as error:
            raise TableError(f"{path}: expected YAML, got {' '.join(str(error).split())}") from None
        sections = self._read_map(root) if root else {}
        for name, value in sections.items():
            if name == "runs":
                for pattern, keys in self._read_map(value).items():
                    self._runs[pattern] = self._read_keys(keys)
            elif name in MODES:
                self._modes[name] = self._read_keys(value)
            else:
                raise self._refuse(
                    value, f"expected one of {', '.join(MODES)}, runs, got '{clipped(name)}'"
                )

    def get_settings(self, mode: str, run: str) -> dict[str, Any]:
        """The values by key for one run."""
        settings = {**self._modes.get("all", {}), **self._modes.get(mode, {})}
        for pattern, keys in self._runs.items():
            if fnmatchcase(run, pattern):
                settings.update(keys)
        return settings

    def _read_map(self, node: yaml.Node) -> dict[str, yaml.Node]:
        if not isinstance(node, yaml.MappingNode):
            raise self._refuse(node, "expected a map")
        return accuracy.entries(node)

    def _read_keys(self, node: yaml.Node) -> dict[str, Any]:
        scenario = Scenario.load(self._scenario)
        keys = {}
        for key, value in self._read_map(node).items():
            try:
                keys[key] = yaml_value(serialize(value))
                scenario.set(key, keys[key])
            except (ValueError, yaml.YAMLError) as error:
                raise self._refuse(value, without_place(error, "Scenario.set")) from None
        return keys

    def _refuse(self, node: yaml.Node, message: str) -> TableError:
        return TableError(f"{self._path}:{node.start_mark.line + 1}: {message}")
