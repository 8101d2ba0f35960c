# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Scenarios: what is simulated."""

from __future__ import annotations

import copy
import os
from pathlib import Path
from typing import TYPE_CHECKING, Any, Mapping

import yaml

from .. import _core
from .._base.caller import brief_errors
from .._base.places import explain_misspelled, find_scenario
from .._base.points import expand, yaml_text
from .._evaluation import availability
from .._parts.script_objects import Objects
from .._store import relocation, stored_code

if TYPE_CHECKING:
    import pandas


class Scenario:
    """A validated scenario, with its defaults filled in.

    Invalid input raises `ScenarioError`, a `ValueError` whose one-line message says where the
    error is and what was expected.
    """

    def __init__(self, core: _core.Scenario, objects: Mapping[str, Any] | None = None):
        """Wraps a scenario of the compiled module. To create a scenario, use `load`, `parse` or `of`."""
        self.core = core
        self.objects = Objects(objects or {})  # of a script, by the names that the scenario has for them
        self._is_code_allowed = True  # whoever has read `core` has asked

    @classmethod
    @brief_errors
    def of(cls, given: ScenarioLike, devices: Mapping[str, Any] | None = None) -> Scenario:
        """Creates a scenario from another scenario, a file, or a dict with the structure of a scenario file.

        Where a scenario file names a plug-in as MODULE:NAME, a dict can contain the function or class itself.

        Args:
            devices: Device programs by group name, such as `{"meter": meter}`. To set more keys of a group,
                use a dict: `{"meter": {"program": meter, "count": 40}}`.
        """
        settings = {f"devices.{name}.{key}": value for name, group in (devices or {}).items()
                    for key, value in (group if isinstance(group, Mapping) else {"program": group}).items()}
        if isinstance(given, Mapping):
            objects = Objects()
            written = objects.put({**given, **settings})
            return cls._of_read(_core.Scenario.parse(yaml_text(written), "dict"), objects)
        if isinstance(given, Scenario):
            return given.copy().update(settings) if settings else given.copy()
        return cls.load(given, settings)

    @classmethod
    @brief_errors
    def load(cls, path: str | os.PathLike[str], overrides: Mapping[str, Any] | None = None) -> Scenario:
        """Reads a YAML file and the files that it includes. A plain name, such as `quickstart`, is looked up as on
        the command line: first in the current folder, then among the bundled scenarios.

        Args:
            overrides: Values by key, as `set` takes them. They apply before the scenario is validated, so they can
                complete or correct the file.
        """
        given = os.fsdecode(path)
        found = find_scenario(Path(given))
        if hint := explain_misspelled(found):
            code = _core.Code.UNREADABLE_FILE
            raise _core.ScenarioError(_core.Diagnostic(code, given, reason="there is no such file", hint=hint))
        objects = Objects({})
        changes = _to_overrides(overrides or {}, objects)
        return cls._of_read(relocation.load(_core, given if found == Path(given) else str(found), changes), objects)

    @classmethod
    @brief_errors
    def parse(cls, text: str, source: str = "text") -> Scenario:
        """Reads a YAML string. Error messages use `source` as the file name."""
        return cls._of_read(_core.Scenario.parse(text, source))

    @classmethod
    def _of_read(cls, core: _core.Scenario, objects: Mapping[str, Any] | None = None) -> Scenario:
        scenario = cls(core, objects)
        scenario._is_code_allowed = False
        return scenario

    @classmethod
    def _to_run(cls, given: ScenarioLike, devices: Mapping[str, Any] | None = None) -> Scenario:
        """Returns what `of` does, for a function that simulates it. Raises ScenarioError for code that is not allowed."""
        scenario = cls.of(given, devices)
        if not scenario._is_code_allowed:
            stored_code.refuse_foreign(scenario.core, "use il.Scenario.load(FILE).allow_code()")
        return scenario.allow_code()

    def allow_code(self) -> Scenario:
        """Allows the plug-ins, chaincode and Caliper modules that came with someone else's result, and returns self.

        Without this call, `run` and the other functions that simulate raise ScenarioError for such code.
        """
        self._is_code_allowed = True
        return self

    def _derive(self, core: _core.Scenario, objects: Mapping[str, Any]) -> Scenario:
        derived = Scenario(core, objects)
        derived._is_code_allowed = self._is_code_allowed
        return derived

    @brief_errors
    def set(self, key: str, value: Any) -> Scenario:
        """Overrides a key such as `keyVerification.devices`, or a whole section, and returns self.

        As in `find`, you can abbreviate a key, or select a list entry: `traffic.publishers[1].payload`.

        Setting a swept key removes it from the sweep. To sweep it over other values, set `sweep.KEY`
        to a list. To remove the whole sweep, set `sweep` to None.

        `value` is any YAML-serializable value, such as 50, "5ms", [[1, 3]] or {"cores": 4}, a NumPy value, a
        `timedelta`, a value of a `Limit`, or a plug-in function or class.
        An invalid value raises ScenarioError immediately, and leaves the scenario unchanged.
        """
        return self.update({key: value})

    @brief_errors
    def update(self, overrides: Mapping[str, Any]) -> Scenario:
        """Overrides several keys, in their order and as `set` does, and returns self.

        The scenario is validated once, after the last one. Use this method for keys that are valid only together,
        such as `fabric.configtx` and `fabric.profile`.
        """
        self.core.set_all(_to_overrides(overrides, self.objects))
        return self

    def get(self, key: str) -> Any:
        """Returns the value of a scalar key, such as 50 or "5ms", or its default if it is not set. For a swept
        key, this is the value that applies without the sweep. Raises KeyError if there is no such key."""
        try:
            return yaml.safe_load(self.core.get(key))
        except RuntimeError:
            raise KeyError(key) from None

    @brief_errors
    def at_point(self, values: Mapping[str, Any]) -> Scenario:
        """Returns a new scenario without the sweep, in which the given keys have the given values."""
        objects = Objects(self.objects)
        texts = {key: yaml_text(objects.put(value, key)) for key, value in values.items()}
        return self._derive(self.core.at_point(texts), objects)

    def copy(self) -> Scenario:
        """Returns an independent copy of the scenario."""
        return self._derive(copy.copy(self.core), self.objects)

    @property
    def name(self) -> str:
        """The scenario's name, which defaults to the name of its file."""
        return self.core.name

    @property
    def seed(self) -> int:
        """The seed of all random number streams."""
        return self.core.seed

    @property
    def axes(self) -> dict[str, list[Any]]:
        """The swept keys and their values."""
        return {axis.key: [yaml.safe_load(value) for value in axis.values]
                for axis in self.core.axes}

    def has(self, part: str) -> bool:
        """Whether the scenario has a section, such as `keyVerification`, `devices`, `mqtt` or `fabric`."""
        return self.core.has(part)

    @property
    def warnings(self) -> list[str]:
        """Warnings about settings that do not have their expected effect, such as unused options in a Caliper file.
        Each warning is one line."""
        return [*self.core.warnings, *map(str, availability.find_warnings(self.core))]

    @property
    def diagnostics(self) -> list[_core.Diagnostic]:
        """The same warnings with their fields, such as `code`, `file`, `line`, `key`, `value` and `hint`."""
        return [*self.core.diagnostics, *availability.find_warnings(self.core)]

    @property
    def nodes(self) -> pandas.DataFrame:
        """The groups of alike nodes, with their sites, hosts, links and servers, worked out without a run.

        The columns are those of `Result.nodes`, except for `run`. With a sweep, each point has its rows, and the table
        has the further columns `point` and the swept keys.
        """
        from .._store import description

        points = expand(self.core)
        texts = {point.number: _core.describe(self.core.at_point(dict(point.values)))["nodes"] for point in points}
        return description.merge_points(texts, points).drop(columns=["run"] if self.core.axes else ["point", "run"])

    @property
    def repetitions(self) -> int:
        """The number of runs per point of the sweep."""
        return self.core.repetitions

    def to_yaml(self) -> str:
        """Returns the whole scenario as canonical YAML, with all defaults filled in.

        A sweep leaves out the defaults that depend on a swept key, so the text has the same points. Of a password, the
        text has only the length and a salted hash.
        """
        return self.core.to_yaml()

    def __reduce__(self) -> tuple[Any, ...]:
        state = {"objects": self.objects, "_is_code_allowed": self._is_code_allowed}
        return (Scenario.parse, (self.to_yaml(), self.name), state)

    def __repr__(self) -> str:
        return f"<iotledger.Scenario {self.name!r}>"


def _to_overrides(values: Mapping[str, Any], objects: Objects) -> list[_core.Override]:
    """Returns an override for each key. Functions and classes among the values are added to `objects`."""
    return [_core.Override(key, yaml_text(objects.put(value, key)), "Scenario.set") for key, value in values.items()]


ScenarioLike = Scenario | str | os.PathLike[str] | Mapping[str, Any]
