# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The factors of a scenario: the rows of its parameters.csv, and the keys that a user names."""

from __future__ import annotations

import contextlib
import copy
import re
from dataclasses import replace
from typing import Iterator, Sequence

from .. import _core
from .._base.refusals import without_place
from .._find.limit_key import CAPACITIES, UNITS, Key, NoNumber, at, tree_of
from .._runs import key_places
from .._runs.scenario import Scenario
from .._store import description
from . import energy, factors
from .factors import Change, Factor, Kind, Parameter

# These keys say what the study is, not what is simulated.
FIXED = re.compile(r"(sweep|name|question|answer|require|best)\b")
# A scenario can have thousands of these entries, so it is not searched for each of their keys.
OF_ENTRY = re.compile(r"network\.links\[|hosts\.")
POWERS = ("idle", "busy", "sleep")  # the keys of hosts.*.power that a profile presets


class Catalog:
    """Finds factors in a scenario without a sweep."""

    def __init__(self, scenario: Scenario):
        self._scenario = scenario
        self._tree = tree_of(scenario)
        self._profiles = _core.profiles(scenario.core)
        rows = description.of_scenario(scenario.core, "parameters")
        self._parameters = [Parameter(*cells) for cells in rows[list(Parameter._fields)].to_numpy()]

    def defaults(self, with_energy: bool) -> list[Factor]:
        """The costs that are not 0, and then the main settings.

        @param with_energy whether a figure depends on it
        """
        chosen = [
            parameter
            for parameter in self._parameters
            if parameter.varied == "always" or (parameter.varied == "energy" and with_energy)
            if parameter.value or parameter.is_flag
        ]
        return sorted(self._factors_of(chosen), key=lambda factor: factor.kind.value)

    def lossless(self) -> list[str]:
        """The keys of packet loss that are 0, of which half and double are 0 too."""
        return [
            parameter.key
            for parameter in self._parameters
            if parameter.key.endswith(".loss") and parameter.varied == "always"
            if not parameter.value
        ]

    def named(self, written: str, values: Sequence[str], known: Sequence[Factor]) -> Factor:
        """The factor that a user names. With values, it may be any key.

        @param known the defaults
        @throws ValueError if the name or all of the values do not fit the scenario
        """
        if FIXED.match(written):
            raise ValueError(f"{written}: expected a key that describes what is simulated")
        by_name = {factor.name: factor for factor in known}
        if written in by_name:
            return by_name[written]
        matching = [
            parameter
            for parameter in self._parameters
            if f".{parameter.factor}".endswith(f".{written}")
            if bool(parameter.figure) == ("energy." in written)
        ]
        if matching and matching[0].figure:
            return self._only_factor(written, matching)
        powers = [
            power
            for power in self._powers_of_profiles()
            if "power." in written and f".{power.key}".endswith(f".{written}")
        ]
        if powers and not matching:
            return self._only_factor(written, powers)
        try:
            key = Key.of(self._scenario, written)
        except ValueError as error:
            # A flag is no number, and the scenario lacks the keys that a profile presets.
            if len({parameter.factor for parameter in matching}) == 1:
                return self._only_factor(written, matching)
            if values:
                return self._of_any_key(written, values)
            if isinstance(error, NoNumber):
                raise ValueError(
                    f"{written}: expected a key with a numeric value in this scenario, or values "
                    f"to try: {written}=LOW,HIGH"
                ) from None
            raise
        return by_name.get(key.name) or factors.of_key(key, self._tree)

    def _powers_of_profiles(self) -> Iterator[Parameter]:
        """Yield each power that a host has from its profile, under the key that overrides it."""
        for parameter in self._parameters:
            section, _, name = parameter.figure.partition(".")
            if section == "energy" and name in POWERS and parameter.key.startswith("hosts."):
                key = f"{parameter.key.removesuffix('.profile')}.power.{name}"
                yield parameter._replace(key=key, factor=key, figure="")

    def _only_factor(self, written: str, parameters: Sequence[Parameter]) -> Factor:
        found = list(self._factors_of(parameters))
        if len(found) != 1:
            names = ", ".join(factor.name for factor in found) or "none"
            raise ValueError(f"{written}: expected one figure, found {names}")
        return found[0]

    def _of_any_key(self, written: str, values: Sequence[str]) -> Factor:
        errors = []
        for text in values:
            try:
                name = key_places.set_key(copy.copy(self._scenario.core), written, text, "vary")
            except ValueError as error:
                errors.append(error)
                continue
            if FIXED.match(name):
                raise ValueError(f"{name}: expected a key that describes what is simulated")
            if "[" in written:
                name = written
            value = ""
            with contextlib.suppress(RuntimeError, ValueError):  # it has no value, or no single one
                value = self._scenario.core.get(name)
            return Factor(
                name, factors.kind_of(name), value, lambda new_value: Change({name: new_value})
            )
        raise ValueError(without_place(errors[0], "vary"))

    def _factors_of(self, parameters: Sequence[Parameter]) -> Iterator[Factor]:
        """Yield one factor for the parameters of each name.

        Hosts whose names differ only in a number, and that have the same value, are one factor too.
        """
        joint: dict[tuple[str, ...], list[Parameter]] = {}
        for parameter in parameters:
            name: tuple[str, ...] = (parameter.factor,)
            if parameter.figure:
                name += (self._profiles[parameter.key].digest,)
            elif parameter.host and _has_key(parameter):
                name = (parameter.host.rstrip("0123456789"), _field_of(parameter), parameter.text)
                if parameter.is_of_assumed_board:
                    name += (parameter.profile,)
            joint.setdefault(name, []).append(parameter)
        for alike in joint.values():
            if factor := self._factor_of(alike):
                yield replace(factor, kind=Kind(alike[0].kind), meaning=alike[0].meaning)

    def _factor_of(self, alike: Sequence[Parameter]) -> Factor | None:
        first = alike[0]
        if first.figure:
            return energy.of_figure(alike, self._profiles[first.key])
        if first.is_of_assumed_board:
            return factors.of_assumed_boards(_name_on_hosts(alike), alike)
        if not _has_key(first):
            return factors.of_text(first.factor, first.text)
        with contextlib.suppress(LookupError):  # its key has a list's entry, or no value of its own
            if isinstance(matrix := at(self._tree, first.key.split(".")), list):
                return factors.of_delays(first.key, matrix)
        key = self._key_of(first)
        if first.host and len(alike) > 1:
            steps = _field_of(first).split(".")
            key = replace(
                key,
                name=_name_on_hosts(alike),
                places=tuple(("hosts", host, *steps) for host in _hosts_of(alike)),
            )
        return factors.of_key(key, self._tree)

    def _key_of(self, parameter: Parameter) -> Key:
        scenario = self._scenario
        if parameter.factor == parameter.key and OF_ENTRY.match(parameter.key):
            return Key.of_value(scenario, parameter.key, parameter.text)
        if parameter.source == "profile":  # `Key.of` needs a value to start from
            scenario = scenario.copy()
            key_places.set_key(scenario.core, parameter.key, parameter.text, "vary")
        return Key.of(scenario, parameter.factor)


def _has_key(parameter: Parameter) -> bool:
    """Return whether a parameter is a scenario key that `Key` can scale."""
    is_amount = parameter.unit in UNITS or parameter.unit in CAPACITIES
    return is_amount and not parameter.figure and not parameter.is_flag


def _field_of(parameter: Parameter) -> str:
    return parameter.key.removeprefix(f"hosts.{parameter.host}.")


def _hosts_of(alike: Sequence[Parameter]) -> list[str]:
    return sorted((parameter.host for parameter in alike), key=lambda host: (len(host), host))


def _name_on_hosts(alike: Sequence[Parameter]) -> str:
    """Return the name of one field of one or more hosts, such as `hosts.box1..box10.speed`."""
    first, *others = _hosts_of(alike)
    hosts = f"{first}..{others[-1]}" if others else first
    return f"hosts.{hosts}.{_field_of(alike[0])}"
