# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The variants of a study: the baseline with one factor at another value."""

from __future__ import annotations

import enum
import json
import math
from dataclasses import dataclass
from pathlib import Path
from typing import Iterable, Mapping, NamedTuple, Sequence

from .. import _core
from .._base.points import file_name
from .._base.refusals import without_place
from .._results import merge
from .._runs.scenario import Scenario
from .._runs.variants import vary
from .catalog import Catalog
from .factors import OPPOSITES, Factor, Kind, amount_in


class Side(enum.Enum):
    """An end of a factor's range."""

    LOW = "low"
    HIGH = "high"


# Our choice. Most of the shipped energy figures are within a factor of two of published
# measurements (doc/radio-and-energy.rst). One range for all factors makes their effects comparable.
TIMES = {Side.LOW: 0.5, Side.HIGH: 2.0}
GIVEN = "given"
OF_COSTS = "half and double, the default for an uncertain cost"
OF_SETTINGS = "half and double, the default for a setting"
OF_FLAGS = "the opposite, the default for a setting that is true or false"
LIMITED = ", within the values that the key allows"

# The values of each factor that a user names. A factor without values gets the default range.
Wishes = Mapping[str, Sequence[str]]


class Range(NamedTuple):
    """The values that a factor takes."""

    factor: Factor
    values: Mapping[Side, str]
    why: str


@dataclass(frozen=True)
class Variant:
    """The baseline with one factor at one end of its range."""

    range: Range
    side: Side
    name: str  # of its folder
    settings: Mapping[str, str]  # that --set takes
    scenario: Scenario | None  # None: it refuses the value
    refusal: str = ""

    @property
    def factor(self) -> Factor:
        """The factor that is varied."""
        return self.range.factor

    @property
    def value(self) -> str:
        """The factor's value in this variant."""
        return self.range.values[self.side]


def read_wishes(texts: Iterable[str]) -> Wishes:
    """Reads `KEY`, `KEY=VALUE` or `KEY=LOW,HIGH` each. @throws ValueError"""
    found = {}
    for text in texts:
        key, equals, rest = (part.strip() for part in text.partition("="))
        values = [part.strip() for part in rest.split(",")] if equals else []
        if not key or not all(values) or len(values) > len(TIMES):
            raise ValueError(f"vary: expected KEY, KEY=VALUE or KEY=LOW,HIGH, got '{text}'")
        found[key] = values
    return found


def choose(catalog: Catalog, wishes: Wishes, with_defaults: bool, with_energy: bool) -> list[Range]:
    """The ranges of the factors that a user names, or of the default ones. @throws ValueError"""
    defaults = catalog.defaults(with_energy)
    ranges = {}
    if with_defaults or not wishes:
        ranges = {factor.name: _default_range(factor) for factor in defaults}
    for written, values in wishes.items():
        factor = catalog.named(written, values, defaults)
        wished = _given_range(factor, values) if values else _default_range(factor)
        if not wished.values:
            raise ValueError(
                f"{factor.name}: expected values to try, as in {written}=LOW,HIGH, because half "
                f"and double of {factor.value} are no other values"
            )
        ranges[factor.name] = wished
    chosen = [factor_range for factor_range in ranges.values() if factor_range.values]
    return sorted(chosen, key=lambda factor_range: factor_range.factor.kind.value)


def _default_range(factor: Factor) -> Range:
    if factor.value in OPPOSITES:
        side = Side.LOW if factor.value == "true" else Side.HIGH
        return Range(factor, {side: OPPOSITES[factor.value]}, OF_FLAGS)
    scaled = factor.scaled or (lambda _: factor.value)
    values = {}
    for side, times in TIMES.items():
        text = scaled(times)
        if text != scaled(1.0):
            values[side] = text
    why = OF_COSTS if factor.kind is Kind.COST else OF_SETTINGS
    is_exact = all(
        math.isclose(amount_in(scaled(times)), times * amount_in(factor.value))
        for times in TIMES.values()
    )
    if not is_exact:
        why += LIMITED
    return Range(factor, values, why)


def _given_range(factor: Factor, values: Sequence[str]) -> Range:
    if not 0 < len(values) <= len(TIMES):
        raise ValueError(f"{factor.name}: expected one or two values, got {len(values)}")
    for text in values:
        factor.change(text)  # refuses another unit
    if error := _core.find_missing_unit(factor.name, list(values), ""):
        raise ValueError(str(error))
    read = factor.read or amount_in
    if all(read(text) or not text.strip("0s") for text in values):
        values = sorted(values, key=read)
    if len(values) == 1:
        side = Side.LOW if read(values[0]) < read(factor.value) else Side.HIGH
        return Range(factor, {side: values[0]}, GIVEN)
    return Range(factor, dict(zip(TIMES, values)), GIVEN)


def make(baseline: Scenario, ranges: Sequence[Range], profiles: Path) -> list[Variant]:
    """The variant of each value. @param profiles the folder for edited profiles"""
    found: dict[str, Variant] = {}
    for factor_range in ranges:
        for side, value in factor_range.values.items():
            name = file_name(f"{factor_range.factor.name}={value}").lstrip(".")
            if name in found:
                name += f"-{len(found)}"
            settings, profile = factor_range.factor.change(value)
            if profile:
                path = (profiles / f"{name}.yaml").absolute()
                profiles.mkdir(exist_ok=True)
                merge.write_text(path, profile)
                settings = dict.fromkeys(settings, json.dumps(str(path), ensure_ascii=False))
            try:
                scenario = vary(baseline, settings, "vary")
                found[name] = Variant(factor_range, side, name, settings, scenario.at_point({}))
            except ValueError as error:
                refusal = without_place(error, "vary")
                found[name] = Variant(factor_range, side, name, settings, None, refusal)
    return list(found.values())
