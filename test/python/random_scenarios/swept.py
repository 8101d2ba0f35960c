# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Sweeps random keys in random spellings, and compares each point with the same override, and
with the same point of the stored sweep."""

from __future__ import annotations

import contextlib
import random
from typing import Any, Iterator

import iotledger as il
from iotledger._base.points import expand, parse_quantity
from iotledger._find.limit_key import tree_of

KEYS = 4  # of each scenario
STORED_SWEEPS = 3  # of each scenario, each with up to two keys that are no numbers
CHOICES = {row["key"]: row["choices"] for row in il.schema() if row.get("choices")}
PROFILES = {
    "crypto.profile": ["x86-server", "raspberry-pi-4"],
    "network.link.profile": ["none", "wifi", "lte-m"],
}


def find_fault(scenario: il.Scenario) -> str:
    """Return what is wrong with sweeps of a scenario, as `trial.Ending.fault` has it."""
    scenario = scenario.at_point({})
    draw = random.Random(scenario.to_yaml())
    tree = tree_of(scenario)
    for name in ("explore", "precision", "budget", "name"):  # these cannot be swept
        tree.pop(name, None)
    numbers = list(_numbers(tree, []))
    weights = [20 if "[" in "".join(steps) else 1 for steps, _ in numbers]
    for steps, text in draw.choices(numbers, weights, k=KEYS):
        kept = [step for step in steps[:-1] if "[" in step or draw.random() < 0.7]
        key, value = ".".join([*kept, steps[-1]]), draw.choice([text, f"1{text}"])
        fixed = _resolve(scenario, key, value)
        swept = _resolve(scenario, f"sweep.{key}", [value])
        if fixed != swept:
            return f"a point of a sweep differs from the override: {key}={value}"
    others = [(key, values) for key, values in (CHOICES | PROFILES).items() if _has(scenario, key)]
    for steps, text in draw.choices(numbers, weights, k=STORED_SWEEPS):
        axes = [(".".join(steps), [text, f"1{text}"])]
        for key, values in draw.sample(others, 2):
            axes.append((key, draw.sample(values, min(len(values), 2))))
        if fault := _find_fault_of_stored(scenario, axes):
            return fault
    return ""


def _has(scenario: il.Scenario, key: str) -> bool:
    try:
        scenario.get(key)
    except KeyError:
        return key in PROFILES
    return True


def _find_fault_of_stored(scenario: il.Scenario, axes: list[tuple[str, list[Any]]]) -> str:
    """Sweeps those of the axes that the scenario takes, and reads the sweep's text again."""
    points = []
    for key, values in axes:
        with contextlib.suppress(il.ScenarioError):
            swept = scenario.copy().set(f"sweep.{key}", values)
            points = [point.yaml for point in expand(swept.core)]
            scenario = swept
    if not points:
        return ""
    try:
        again = [point.yaml for point in expand(il.Scenario.parse(scenario.to_yaml()).core)]
    except il.ScenarioError as error:
        return f"a stored sweep is refused: {scenario.axes}: {error}"
    return "" if again == points else f"a stored sweep has other points: {scenario.axes}"


def _numbers(value: Any, steps: list[str]) -> Iterator[tuple[list[str], str]]:
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from _numbers(inner, [*steps, name])
    elif isinstance(value, list):
        for position, item in enumerate(value):
            yield from _numbers(item, [*steps[:-1], f"{steps[-1]}[{position}]"])
    elif parse_quantity(value):
        yield steps, value


def _resolve(scenario: il.Scenario, key: str, value: Any) -> str | None:
    """Return the only point of a scenario with one more setting; None if that is refused."""
    try:
        edited = scenario.copy().set(key, value).core
    except il.ScenarioError:
        return None
    return edited.at_point({axis.key: axis.values[0] for axis in edited.axes}).to_yaml()
