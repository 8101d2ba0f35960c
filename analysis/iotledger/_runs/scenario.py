# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Scenarios: what is simulated."""

from __future__ import annotations

import copy
import os
import warnings
from pathlib import Path
from typing import Any, Mapping

import yaml

from .. import _core
from .._base.places import find_scenario
from .._base.points import yaml_text
from .._parts.script_objects import Objects
from .._store import relocation
from . import key_places


class Scenario:
    """A scenario file, checked, with its defaults filled in.

    Every mistake is a `ScenarioError`, a `ValueError` that says in one line where it is and what
    was expected.
    """

    def __init__(self, core: _core.Scenario, objects: Mapping[str, Any] | None = None):
        """Wraps a compiled scenario; `load`, `parse` and `of` are the usual ways to one."""
        self.core = core
        self.objects = Objects(objects or {})  # of a script, by the names that the scenario has for them

    @classmethod
    def of(cls, given: ScenarioLike, devices: Mapping[str, Any] | None = None) -> Scenario:
        """A new scenario from another, from a file, or from a dict that says what a file would.

        In a dict, a function or a class may stand wherever a file has MODULE:NAME.

        Args:
            devices: Programs by the name of their group, as `{"meter": meter}`; or dicts with more of a
                group's keys, as `{"meter": {"program": meter, "count": 40}}`.
        """
        settings = {f"devices.{name}.{key}": value for name, group in (devices or {}).items()
                    for key, value in (group if isinstance(group, Mapping) else {"program": group}).items()}
        if isinstance(given, Mapping):
            objects = Objects()
            written = objects.put({**given, **settings})
            return cls(_core.Scenario.parse(yaml_text(written), "dict"), objects)
        scenario = given.copy() if isinstance(given, Scenario) else cls.load(given)
        for key, value in settings.items():
            scenario.set(key, value)
        return scenario

    @classmethod
    def load(cls, path: str | os.PathLike[str]) -> Scenario:
        """Reads a YAML file and what it includes. A name alone, such as `quickstart`, is looked up as the command
        does: in the current folder, then among the scenarios that come with the program.
        """
        given = os.fsdecode(path)
        found = find_scenario(Path(given))
        return cls(relocation.load(_core, given if found == Path(given) else str(found)))

    @classmethod
    def parse(cls, text: str, source: str = "text") -> Scenario:
        """Reads YAML text. `source` stands for the file in errors."""
        return cls(_core.Scenario.parse(text, source))

    def set(self, key: str, value: Any) -> Scenario:
        """Sets a key such as `keyVerification.devices`, or a whole section, and returns self.

        As in `find`, a key may name an entry of a list, as `traffic.publishers[1].payload`, or be abbreviated.

        A key set so is taken out of the sweep: it has been fixed. To sweep it over other values,
        set `sweep.KEY` to a list of them; to sweep nothing, set `sweep` to None.

        `value` is anything that YAML can say: 50, "5ms", [[1, 3]], {"cores": 4}; or a function or a class
        of your own. If it does not fit, ScenarioError is raised at once, and the scenario stays as it was.
        """
        key_places.set_key(self.core, key, yaml_text(self.objects.put(value)), "Scenario.set")
        return self

    def get(self, key: str) -> Any:
        """The value of a key that holds a single one, such as 50 or "5ms"; its default if nothing
        was said. Of a swept key, what holds without the sweep. Raises KeyError if there is no such key.
        """
        try:
            return yaml.safe_load(self.core.get(key))
        except RuntimeError:
            raise KeyError(key) from None

    def at_point(self, values: Mapping[str, Any]) -> Scenario:
        """A new scenario with these values by key, and without the sweep."""
        objects = Objects(self.objects)
        texts = {key: yaml_text(objects.put(value)) for key, value in values.items()}
        return Scenario(self.core.at_point(texts), objects)

    def copy(self) -> Scenario:
        """A scenario like this one, to be changed on its own."""
        return Scenario(copy.copy(self.core), self.objects)

    @property
    def name(self) -> str:
        """The scenario's name, by default its file's."""
        return self.core.name

    @property
    def seed(self) -> int:
        """Seed of all random streams."""
        return self.core.seed

    @property
    def axes(self) -> dict[str, list[Any]]:
        """The swept keys and their values."""
        return {axis.key: [yaml.safe_load(value) for value in axis.values]
                for axis in self.core.axes}

    def has(self, part: str) -> bool:
        """Whether it has a section, such as `keyVerification`, `devices`, `mqtt` or `fabric`."""
        return self.core.has(part)

    @property
    def kind(self) -> str:
        """`key-verification` or `ledger`. Deprecated: a scenario can have many parts; ask `has` for one."""
        warnings.warn("Scenario.kind is deprecated: ask Scenario.has for a part", DeprecationWarning, stacklevel=2)
        return "key-verification" if self.has("keyVerification") else "ledger"

    @property
    def warnings(self) -> list[str]:
        """What was written and has not the effect it seems to have, as in a Caliper file: a line
        each."""
        return self.core.warnings

    @property
    def repetitions(self) -> int:
        """Runs of each point of the sweep."""
        return self.core.repetitions

    def to_yaml(self) -> str:
        """The whole scenario as YAML, all defaults filled in: one text for one meaning."""
        return self.core.to_yaml()

    def __reduce__(self) -> tuple[Any, ...]:
        return (Scenario.parse, (self.to_yaml(), self.name), {"objects": self.objects})

    def __repr__(self) -> str:
        return f"<iotledger.Scenario {self.name!r}>"


ScenarioLike = Scenario | str | os.PathLike[str] | Mapping[str, Any]
