# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Sweeps random keys in random spellings, and compares each point with the same override."""

from __future__ import annotations

import random
from typing import Any, Iterator

import iotledger as il
from iotledger._base.points import parse_quantity
from iotledger._find.limit_key import tree_of

KEYS = 4  # of each scenario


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
    return ""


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
