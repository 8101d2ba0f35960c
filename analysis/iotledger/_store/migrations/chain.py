# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The steps from each format of a result to the next. doc/architecture.rst says how to add one."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, Callable, Mapping, Sequence

from . import scenarios
from .changes import Change, Stored
from .entry import Releases

OF_CHAINCODE = re.compile(r"chaincode( \S+)?: ")  # how a warning of a real chaincode begins
EMPTY_DIAGNOSTIC: dict[str, Any] = {
    **dict.fromkeys(("file", "key", "expected", "hint"), ""),
    "line": 0,
    "value": None,
    "more": 0,
    "is_secret": False,
}


def upgrade(facts: Mapping[str, Any], folder: Path) -> Stored:
    """Return a stored folder in today's format.

    Args:
        facts: Its manifest, with `format` and `files`.
        folder: Where that lies.
    """
    stored = Stored(folder, scenarios.upgrade(facts, folder), Releases(facts, folder))
    for number, step in enumerate(STEPS[facts["format"] :], facts["format"] + 1):
        stored = step(stored)
        stored = replace(stored, facts={**stored.facts, "format": number})
    return stored


def _from_format_0(stored: Stored) -> Stored:
    """Format 1 added only `format` and `files`, without which the entry admits no manifest."""
    return stored


def _from_format_1(stored: Stored) -> Stored:
    """Format 2 has all that the releases up to 1.3.0 added without raising the number."""
    facts: dict[str, Any] = {"commit": "", "warnings": [], **stored.facts}
    facts["diagnostics"] = _complete_diagnostics(facts)
    if "runs" in facts:
        facts["runs"] = _complete_runs(facts["runs"], stored.releases)
    stored = replace(stored, facts=facts)
    return replace(stored, changes=(*stored.changes, partial(_list_changes_of_format_1, stored)))


STEPS: Sequence[Callable[[Stored], Stored]] = (_from_format_0, _from_format_1)


def _list_changes_of_format_1(stored: Stored) -> Sequence[Change]:
    from . import format_1_tables

    return format_1_tables.list_changes(stored)


def _complete_diagnostics(facts: Mapping[str, Any]) -> list[dict[str, Any]]:
    """d7b8fd1f and earlier releases stored only lines, each of which becomes a reason."""
    diagnostics = facts.get("diagnostics") or [
        {"code": "chaincode" if OF_CHAINCODE.match(line) else "other", "reason": line}
        for line in facts["warnings"]
    ]
    return [{**EMPTY_DIAGNOSTIC, **diagnostic} for diagnostic in diagnostics]


def _complete_runs(runs: Sequence[dict[str, Any]], releases: Releases) -> list[dict[str, Any]]:
    """Give a sweep's runs `format`. Before 1.2.0, only their own manifests had the rest."""
    added: dict[str | None, dict[str, Any]] = {}  # by digest
    if not all("version" in run for run in runs):
        for of_point in releases.manifests.values():
            for facts in of_point.values():
                fields = added[facts.get("digest")] = {"format": facts.get("format", 0)}
                if version := facts.get("versions", {}).get("iot-ledger"):
                    fields["version"] = version
                if "partitions" in facts:
                    fields["cores"] = len(facts["partitions"])
    return [{"format": 1, **added.get(run.get("digest"), {}), **run} for run in runs]
