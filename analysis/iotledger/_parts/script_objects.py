# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Functions, classes and other objects that a script puts into a scenario, and their way to a
sweep's processes.
"""

from __future__ import annotations

import datetime
import hashlib
import inspect
import io
import os
import re
import sys
from functools import partial
from typing import Any, Collection, Mapping

from .._base.key_values import Amount, write_duration
from .._base.points import yaml_value

# What stands before the colon in the names of the objects. The simulator looks for no such file.
MODULE = "python"
PLAIN = (str, bytes, int, float, type(None), set, datetime.date)
OF_PLUG_IN = re.compile(r"[pP]arameters\b|\bopts\b")  # in the keys whose values a plug-in gets


class Objects(dict[str, Any]):
    """Such objects, by the names that stand for them in the scenario: python:meter."""

    def put(self, value: Any, key: str = "") -> Any:
        """Return a value that YAML can express: other objects are added here, and replaced with
        their names. A duration becomes a time, unless its dotted @p key hands it to a plug-in.
        """
        if isinstance(value, Mapping):
            return {name: self.put(entry, f"{key}.{name}") for name, entry in value.items()}
        has_durations = getattr(getattr(value, "dtype", None), "kind", "") == "m" and value.ndim
        if isinstance(value, (list, tuple, range)) or has_durations:
            return [self.put(entry, key) for entry in value]
        if isinstance(value, Amount):
            return yaml_value(value.text)
        if (duration := write_duration(value)) and not OF_PLUG_IN.search(key):
            return duration
        if isinstance(value, os.PathLike):
            return os.fspath(value)
        if isinstance(value, PLAIN) or (hasattr(value, "tolist") and not inspect.isclass(value)):
            return value
        named = value.func if isinstance(value, partial) else value
        word = getattr(named, "__name__", type(named).__name__)
        word = re.sub(r"[^A-Za-z0-9_]", "", word).lstrip("0123456789")
        stem = f"{MODULE}:{word or 'part'}"
        name = stem
        number = 1
        while self.setdefault(name, value) is not value:
            number += 1
            name = f"{stem}-{number}"
        return name

    def restore(self, value: Any) -> Any:
        """Return a copy of what `put` has returned, with the objects in place of their names."""
        if isinstance(value, dict):
            return {key: self.restore(entry) for key, entry in value.items()}
        if isinstance(value, list):
            return [self.restore(entry) for entry in value]
        if isinstance(value, str) and value.startswith(f"{MODULE}:"):
            return self.get(value, value)
        return value

    def named_in(self, scenario_yaml: str, parts: Collection[str]) -> tuple[str, ...]:
        """Return the names that a scenario uses, as one of its @p parts or in their parameters."""
        return tuple(
            name
            for name in sorted(self)
            if name in parts or re.search(rf"{re.escape(name)}(?![\w-])", scenario_yaml)
        )

    def pickle(self) -> tuple[bytes, str]:
        """The objects for another process, and a digest that changes with them.

        What is written in a script or a notebook travels whole, with the values of the globals that
        it uses. Of what a module has, only the name travels.

        @throws ValueError if one cannot travel
        """
        import cloudpickle

        digest = self.digest(getattr(sys.modules["__main__"], "__file__", None) or "")
        return cloudpickle.dumps(dict(self)), digest

    def digest(self, script: str) -> str:
        """Return a digest of the objects that does not depend on the folder of a script's file."""
        import cloudpickle

        class Steady(cloudpickle.CloudPickler):  # type: ignore[misc]
            """Leaves out that folder, and the random number that cloudpickle gives each class."""

            def reducer_override(self, pickled: Any) -> Any:
                if inspect.isclass(pickled) and (
                    pickled.__module__ == "__main__" or "<locals>" in pickled.__qualname__
                ):
                    members = {
                        name: value
                        for name, value in vars(pickled).items()
                        if name not in ("__dict__", "__weakref__", "_abc_impl")
                    }
                    return list, ((pickled.__qualname__, pickled.__bases__),), members
                return super().reducer_override(pickled)

            def persistent_id(self, pickled: Any) -> str | None:
                if not script or not isinstance(pickled, str):
                    return None
                is_path = pickled == script or pickled.startswith(f"{script}:")
                return os.path.basename(pickled) if is_path else None

        steady = io.BytesIO()
        for name, value in self.items():
            try:
                Steady(steady).dump((name, value))
            except Exception as error:  # whatever its own way to be pickled raises
                raise ValueError(
                    f"{name}: expected an object that can be pickled for the processes of a sweep, "
                    f"got one that cannot ({error})"
                ) from None
        return hashlib.sha256(steady.getvalue()).hexdigest()
