# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Tells the releases apart that wrote the formats 0 and 1, by their manifests alone."""

from __future__ import annotations

import json
from collections import defaultdict
from enum import IntEnum
from functools import cached_property
from pathlib import Path
from typing import Any, Mapping

MANIFEST = "manifest.json"
# What results had in format 0, whose manifests name neither the format nor the files.
FIRST_FILES = (
    "scenario.yaml",
    "operations.csv",
    "transactions.csv",
    "blocks.csv",
    "resources.csv",
    "events.csv",
    "caliper.csv",
    "messages.csv",
    "summary.csv",
    "report.html",
    "latency.png",
    "parts.png",
    "netanim.xml",
    "pcap/*.pcap",
    "blocks/*/block_*.pb",
)
DESCRIPTION = "nodes.csv"  # every run has it, from d1a68f24 on


class Release(IntEnum):
    """The releases whose tables need different changes, the oldest first."""

    FIRST = 0  # 10c2fa7, 4475637 and b5a53e74
    WITH_FIELDS = 1  # d7b8fd1f, whose events have fields
    DESCRIBED = 2  # d1a68f24, the last that calls itself 1.0.0
    VERSIONED = 3  # 1.1.0 to 1.3.0


def with_format(facts: dict[str, Any], folder: Path) -> dict[str, Any]:
    """Return a manifest that names no format with `format` and `files`, if it is of format 0."""
    if not {"digest", "points"} & facts.keys():
        return facts
    paths = [path for name in FIRST_FILES for path in folder.glob(name)]
    files = {path.relative_to(folder).as_posix(): {"bytes": path.stat().st_size} for path in paths}
    return {**facts, "format": 0, "files": files}


def without_manifest(folder: Path) -> dict[str, Any] | None:
    """Return what stands for the manifest of tables from before C++ programs wrote records."""
    if (folder / DESCRIPTION).exists():
        return None
    files = {path.name: {"bytes": path.stat().st_size} for path in folder.glob("*.csv")}
    return {"format": 1, "scenario": {}, "files": files}


class Releases:
    """The release of each run in a folder. Where the manifests leave a doubt, it is the oldest."""

    def __init__(self, facts: Mapping[str, Any], folder: Path):
        self._facts = facts
        self._folder = folder

    def of_run(self, point: int, run: int) -> Release:
        """Return the release of one run."""
        if self.oldest is not Release.VERSIONED and (facts := self.manifests[point].get(run)):
            return _detect(facts)
        return self.oldest

    @cached_property
    def oldest(self) -> Release:
        """The oldest release of any run."""
        if "points" not in self._facts:
            return _detect(self._facts)
        runs = self._facts.get("runs", ())
        if all(_is_versioned(run.get("version")) for run in runs):
            return Release.VERSIONED
        there = [facts for of_point in self.manifests.values() for facts in of_point.values()]
        return min(map(_detect, there)) if len(there) >= len(runs) else Release.FIRST

    @cached_property
    def manifests(self) -> defaultdict[int, dict[int, dict[str, Any]]]:
        """The stored manifests of a sweep's runs that were not deleted, by point and run."""
        found: defaultdict[int, dict[int, dict[str, Any]]] = defaultdict(dict)
        for point in self._facts.get("points", ()):
            for path in sorted(locate(self._folder, point).glob(f"run*/{MANIFEST}")):
                try:
                    facts = json.loads(path.read_bytes())
                    found[point["point"]][facts["run"]] = facts
                except (OSError, ValueError, LookupError, TypeError, RecursionError):
                    continue  # as if it was deleted
        return found


def locate(folder: Path, point: Mapping[str, Any]) -> Path:
    """Return the folder of a point. The merged files of an unfinished sweep are in a subfolder."""
    name: str = point["folder"]
    is_above = folder.name == "unfinished" and not (folder / name).is_dir()
    return folder.parent / name if is_above else folder / name


def _detect(facts: Mapping[str, Any]) -> Release:
    if _is_versioned(facts.get("versions", {}).get("iot-ledger")):
        return Release.VERSIONED
    if DESCRIPTION in facts.get("files", ()):
        return Release.DESCRIBED
    return Release.WITH_FIELDS if "profileFacts" in facts else Release.FIRST


def _is_versioned(version: str | None) -> bool:
    return version not in (None, "1.0.0")
