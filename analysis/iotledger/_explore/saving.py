# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes the schedules that a search has found as ordinary scenarios."""

from __future__ import annotations

import contextlib
import hashlib
import os
import re
from pathlib import Path
from typing import Any, Iterator, Mapping, Sequence

from .. import _core
from .._base.points import yaml_texts
from .._runs.scenario import Scenario
from .._store.mentions import json_text
from .schedules import Fault, Schedule

MARK = "# Found by iot-ledger explore: "
DRAFT = ".draft.yaml"
FINGERPRINT_DIGITS = 6
MOST_LETTERS = 40  # of a label in a file name
NOT_INHERITED = ("name", "question", "answer", "best", "sweep")
PLAIN_TEXT = re.compile(r'"([A-Za-z0-9][\w.*-]*)"')  # in JSON: it needs no quotes in YAML
SPELLED = ("null", "Null", "NULL")  # these do


class Saver:
    """Saves variants of one scenario in a folder."""

    def __init__(self, scenario: Scenario, source: Path | None, folder: Path):
        """@param scenario without a sweep @param source its file, if it has one"""
        self._scenario = scenario
        self._source = source
        self._folder = folder
        self._keys = yaml_texts(scenario.to_yaml())
        self._made: set[Path] = set()
        self._earlier = set(folder.glob("[!.]*.yaml"))  # that this search has not found again

    def add_faults(self, schedule: Schedule) -> Scenario:
        """Return the scenario with further faults, even if they need `approximate`."""
        scenario = self._scenario.copy().set("faults", self._list_faults(schedule))
        if any(error.code is _core.Code.NOT_SIMULATED for error in scenario.core.find_unhonored()):
            scenario.set("approximate", True)
        return scenario

    def _list_faults(self, schedule: Schedule) -> list[Any]:
        return [*(self._keys.get("faults") or ()), *(fault.to_dict() for fault in schedule)]

    @contextlib.contextmanager
    def draft(self, label: str, text: str, faults: Sequence[Fault]) -> Iterator[Path]:
        """Yield a hidden scenario file, which is removed unless `keep` is called.

        It includes the source, so that it follows a correction there. If there is no source, or an
        include cannot express the scenario, it has all its keys. Its name, and so the folder of its
        results, is its own.
        """
        keys = self._write_keys(tuple(faults))
        fingerprint = hashlib.sha256(keys.encode()).hexdigest()[:FINGERPRINT_DIGITS]
        name = f"{self._scenario.name}-{_make_stem(label)}-{fingerprint}"
        head = f"{MARK}{' '.join(text.split())}\nname: {json_text(name)}\n"
        path = self._folder / DRAFT
        try:
            path.write_bytes((head + keys).encode())
            yield path
        finally:
            path.unlink(missing_ok=True)

    def keep(self, draft: Path, label: str, superseded: Path | None = None) -> Path:
        """Give a draft a file name that no other scenario has.

        @param superseded the file of the same finding before it was shrunk, which is discarded
        """
        self.discard(superseded)
        stem = _make_stem(label)
        path, number = self._folder / f"{stem}.yaml", 1
        while path.exists():
            if path.read_bytes() == draft.read_bytes():
                self._earlier.discard(path)
                return path
            number += 1
            path = self._folder / f"{stem}-{number}.yaml"
        self._made.add(draft.rename(path))
        return path

    def count_earlier(self) -> int:
        """Return how many scenarios in the folder only earlier searches have found."""
        return sum(
            path.read_bytes().startswith(MARK.encode()) for path in self._earlier if path.is_file()
        )

    def discard(self, path: Path | None) -> None:
        """Remove a scenario, but only if this search has saved it."""
        if path and path in self._made:
            self._made.remove(path)
            path.unlink(missing_ok=True)

    def _write_keys(self, schedule: Schedule) -> str:
        whole = self.add_faults(schedule).to_yaml()
        if self._source:
            with contextlib.suppress(ValueError):  # it is valid only with what the caller has set
                faults = "".join(f"  - {_write(fault)}\n" for fault in self._list_faults(schedule))
                brief = f"{self._include(self._source)}faults:\n{faults}"
                read = _core.Scenario.parse(brief, str(self._folder / "found.yaml"))
                if _strip(yaml_texts(read.to_yaml())) == _strip(yaml_texts(whole)):
                    return brief
        return re.sub(r"(?m)^name:.*\n", "", whole)

    def _include(self, source: Path) -> str:
        """Return the lines that include a file, and set what the caller has changed."""
        base = _core.Scenario.load(str(source))
        relative = os.path.relpath(source.resolve(), self._folder.resolve())
        lines = [f"include: {json_text(relative)}"]
        if base.axes or base.repetitions > 1:
            lines.append("sweep: null")
        theirs = _strip(yaml_texts(base.at_point({}).to_yaml()))
        for key, value in _list_changes(theirs, _strip(self._keys), ""):
            if key != "faults":
                lines.append(f"{key}: {_write(value)}")
        return "".join(f"{line}\n" for line in lines)


def _make_stem(label: str) -> str:
    words = re.findall(r"[a-z0-9]+", label.lower())
    return "-".join(words)[:MOST_LETTERS].rstrip("-") or "failure"


def _strip(keys: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in keys.items() if key not in NOT_INHERITED}


def _list_changes(
    before: Mapping[str, Any], after: Mapping[str, Any], prefix: str
) -> Iterator[tuple[str, Any]]:
    """Yield the dotted keys that have other values afterwards."""
    for key, value in after.items():
        if isinstance(value, dict) and isinstance(before.get(key), dict):
            yield from _list_changes(before[key], value, f"{prefix}{key}.")
        elif value != before.get(key):
            yield prefix + key, value


def _write(value: Any) -> str:
    """Return a value in YAML's flow style."""
    if isinstance(value, dict):
        return (
            "{ " + ", ".join(f"{_write(key)}: {_write(item)}" for key, item in value.items()) + " }"
        )
    if isinstance(value, list):
        return "[" + ", ".join(map(_write, value)) + "]"
    text = json_text(value)
    plain = PLAIN_TEXT.fullmatch(text)
    return plain[1] if plain and plain[1] not in SPELLED else text
