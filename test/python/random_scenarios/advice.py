# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Changes the key that an answer names as the bottleneck's, which must change the result."""

from __future__ import annotations

import filecmp
import re
from pathlib import Path
from typing import Any, Callable

import yaml

import iotledger as il

# For keys whose values have no multiple, by the last step.
ALTERNATIVES: dict[str, list[Any]] = {
    "verification": ["none", "digest"],
    "protocolVersion": [4, 5],
    "disk": [{"syncLatency": "7ms"}],
    "rate": ["6Mbps", "54Mbps"],
}


def find_fault(folder: Path, run: Callable[[Path, Path], bool]) -> str:
    """Return what is wrong with the advice, as `trial.Ending.fault` has it.

    @param folder with scenario.yaml, its `results`, and the tables of the same run in `first`
    @param run writes the tables of a scenario file to a folder, and tells whether it finished
    """
    text = il.Result(folder / "results").answer.bottleneck
    key = text.partition("; see ")[2].rpartition(" and ")[2]
    if not key or "*" in key:
        return ""
    scenario = il.Scenario.load(folder / "scenario.yaml")
    value = yaml.safe_load(scenario.to_yaml())
    for step in re.findall(r"[^.\[\]]+", key):
        value = value[int(step)] if isinstance(value, list) else (value or {}).get(step)
    values = ALTERNATIVES.get(step, [])
    if amount := re.fullmatch(r"(\d[\d.]*(?:e-?\d+)?)(\w*)", str(value)):
        size = float(amount[1])  # a limit may be so low that twice as much changes nothing
        sizes = (2 * size, size / 2, 2 * size + 1000)
        values = [f"{new:.12g}{amount[2]}" for new in sizes] + values
    for number, other in enumerate(values):
        try:
            changed = scenario.set(key, other).to_yaml()
        except il.ScenarioError:
            continue
        (folder / "advised.yaml").write_text(changed, encoding="utf-8")
        out = folder / f"advised{number}"
        if not run(folder / "advised.yaml", out):
            return ""
        if not filecmp.cmp(out / "load.csv", folder / "first" / "load.csv", shallow=False):
            return ""
    return f"an advised key changes nothing: {key} as {values}: {text}"
