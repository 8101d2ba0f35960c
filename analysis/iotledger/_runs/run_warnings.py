# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The warnings that are known only after the runs, for the command and for Python."""

from __future__ import annotations

import fnmatch
from pathlib import Path
from typing import TYPE_CHECKING, Any, Collection, Mapping, Sequence

from .. import _core
from .._base.text import noun
from .._store import manifest

if TYPE_CHECKING:
    from .._subjects.tables import Tables


def of_result(out: Path, issued: Collection[str], captured: Sequence[str]) -> list[str]:
    """Return the new warnings of a result. @param captured the nodes asked for with pcap"""
    lines = [line for line in manifest.load(out)["warnings"] if line not in issued]
    recorded = {path.stem for path in out.glob("**/pcap/*.pcap")} if captured else ()
    return lines + [
        f"--pcap-nodes: no node with packets is called {nodes}, so nothing is recorded for that "
        "name"
        for nodes in captured
        if not fnmatch.filter(recorded, nodes)
    ]


def refuse_uncharged_costs(scenario: _core.Scenario, out: Path) -> None:
    """Refuse a cost of the user's that no run has charged. Only runs show what programs compute.

    Raises:
        ScenarioError: There is such a cost.
    """
    errors = []
    # What the scenario warned of before the runs, such as an overridden cost, is not refused.
    warned_keys = {warning.key.removeprefix("sweep.") for warning in scenario.diagnostics}
    for found in manifest.load(out).get("diagnostics", ()):
        if found["code"] != "unused-cost" or found["key"].removeprefix("sweep.") in warned_keys:
            continue
        owner, _, name = found["key"].partition(".operations.")
        if place := scenario.locate_own(f"{owner}.operations", name):
            fields = {field: found[field] for field in ("key", "reason", "hint")}
            errors.append(_core.Diagnostic(_core.Code.UNUSED_COST, *place, **fields))
    if errors:
        raise _core.ScenarioError(*errors)


def of_unknown_costs(facts: Mapping[str, Any]) -> list[str]:
    """Return only the warnings of unknown costs, for a study that shows no others of its runs.

    @param facts a manifest, or the statistics of a run
    """
    return [
        line
        for line, diagnostic in zip(facts.get("warnings", ()), facts.get("diagnostics", ()))
        if diagnostic["code"] == "unknown-costs"
    ]


def of_study(facts: Mapping[str, Any], stated: Collection[str]) -> list[str]:
    """Return the warnings of unknown costs and of omissions, for the run that a study rests on.

    @param facts its manifest @param stated the reasons of the scenario's own warnings
    """
    return of_unknown_costs(facts) + [
        line
        for line, diagnostic in zip(facts.get("warnings", ()), facts.get("diagnostics", ()))
        if diagnostic["code"] == manifest.NOT_SIMULATED and diagnostic["reason"] not in stated
    ]


def of_broken_points(tables: Tables, broken: Mapping[int, str]) -> list[str]:
    """Return one line for the points at which nothing worked, with the first one's failures.

    @param broken as `failures.find` returns them; without any, there is no line
    """
    if not broken:
        return []
    first = next(point for point in tables.points if point.number in broken)
    where = f" at {first.folder}" if first.values else ""
    line = f"no operation succeeded{where}: {broken[first.number]}"
    if more := len(broken) - 1:
        line += f"; nor at {more} more {noun(more, 'points')}"
    return [line]
