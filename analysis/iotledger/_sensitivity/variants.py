# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The variants of a study: the baseline with one factor at another value."""

from __future__ import annotations

import json
import math
from dataclasses import dataclass
from pathlib import Path
from typing import Iterable, Mapping, NamedTuple, Sequence

from .._base.points import file_name
from .._find.limit_length import number
from .._results import merge
from .._runs import key_places
from .._runs.scenario import Scenario
from .catalog import Catalog
from .factors import COST, Factor

LOW, HIGH = "low", "high"
# Our choice. Most of the shipped energy figures are within a factor of two of published
# measurements (doc/radio-and-energy.rst). One range for all factors makes their effects comparable.
TIMES = {LOW: 0.5, HIGH: 2.0}
GIVEN = "given"
OF_COSTS = "half and double, the default for an uncertain cost"
OF_SETTINGS = "half and double, the default for a setting"
LIMITED = ", within the values that the key allows"

Wishes = Mapping[
    str, Sequence[str]
]  # the values of each factor that a user names; none: the default range


class Range(NamedTuple):
    """The values that a factor takes."""

    factor: Factor
    values: Mapping[str, str]  # by side
    why: str


@dataclass(frozen=True)
class Variant:
    """One of these values."""

    range: Range
    side: str
    name: str  # of its folder
    settings: Mapping[str, str]  # that --set takes
    scenario: Scenario | None  # None: it refuses the value
    refusal: str = ""

    @property
    def factor(self) -> Factor:
        """That is varied."""
        return self.range.factor

    @property
    def value(self) -> str:
        """Of the factor."""
        return self.range.values[self.side]


def read_wishes(texts: Iterable[str]) -> Wishes:
    """Reads `KEY`, `KEY=VALUE` or `KEY=LOW,HIGH` each. @throws ValueError"""
    found = {}
    for text in texts:
        key, equals, rest = (own.strip() for own in text.partition("="))
        values = [own.strip() for own in rest.split(",")] if equals else []
        if not key or not all(values) or len(values) > len(TIMES):
            raise ValueError(f"vary: expected KEY, KEY=VALUE or KEY=LOW,HIGH, got '{text}'")
        found[key] = values
    return found


def choose(catalog: Catalog, wishes: Wishes, with_defaults: bool, with_energy: bool) -> list[Range]:
    """The ranges of the factors that a user names, or of the default ones. @throws ValueError"""
    defaults = catalog.defaults(with_energy)
    ranges = {own.name: _default_range(own) for own in defaults if with_defaults or not wishes}
    for written, values in wishes.items():
        factor = catalog.named(written, values, defaults)
        ranges[factor.name] = own = (
            _given_range(factor, values) if values else _default_range(factor)
        )
        if not own.values:
            raise ValueError(
                f"{factor.name}: expected values to try, as in {written}=LOW,HIGH, because half and "
                f"double of {factor.value} are no other values"
            )
    return sorted((own for own in ranges.values() if own.values), key=lambda own: own.factor.kind)


def _default_range(factor: Factor) -> Range:
    scaled = factor.scaled or (lambda _: factor.value)
    values = {side: text for side, times in TIMES.items() if (text := scaled(times)) != scaled(1.0)}
    why = OF_COSTS if factor.kind == COST else OF_SETTINGS
    is_exact = all(
        math.isclose(number(scaled(times)), times * number(factor.value))
        for times in TIMES.values()
    )
    return Range(factor, values, why + LIMITED * (not is_exact))


def _given_range(factor: Factor, values: Sequence[str]) -> Range:
    if not 0 < len(values) <= len(TIMES):
        raise ValueError(f"{factor.name}: expected one or two values, got {len(values)}")
    for text in values:
        factor.change(text)  # refuses another unit
    if all(number(text) or not text.strip("0s") for text in values):
        values = sorted(values, key=number)
    if len(values) == 1:
        return Range(
            factor, {LOW if number(values[0]) < number(factor.value) else HIGH: values[0]}, GIVEN
        )
    return Range(factor, dict(zip(TIMES, values)), GIVEN)


def make(baseline: Scenario, ranges: Sequence[Range], profiles: Path) -> list[Variant]:
    """The variant of each value. @param profiles the folder for edited profiles"""
    found: dict[str, Variant] = {}
    for own in ranges:
        for side, value in own.values.items():
            name = file_name(f"{own.factor.name}={value}").lstrip(".")
            name += f"-{len(found)}" * (name in found)
            settings, profile = own.factor.change(value)
            if profile:
                path = (profiles / f"{name}.yaml").absolute()
                profiles.mkdir(exist_ok=True)
                merge.write_text(path, profile)
                settings = dict.fromkeys(settings, json.dumps(str(path), ensure_ascii=False))
            scenario = baseline.copy()
            try:
                for key, text in settings.items():
                    key_places.set_key(scenario.core, key, text, "vary")
                found[name] = Variant(own, side, name, settings, scenario.at_point({}))
            except ValueError as error:
                found[name] = Variant(
                    own, side, name, settings, None, str(error).removeprefix("vary: ")
                )
    return list(found.values())
