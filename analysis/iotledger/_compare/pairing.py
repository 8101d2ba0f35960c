# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which points of two results belong together, and what else tells their scenarios apart."""

from __future__ import annotations

import re
from typing import Any, Iterator, Mapping, NamedTuple

from .._base import passwords
from .._base.points import ASKING, parse_quantity, yaml_text, yaml_value
from .._store.inputs import PART
from .._store.stored import FORMAT, flat

NO_SETTINGS = ("name", "sweep", FORMAT, *ASKING)  # they change nothing in a point's runs
NOT_SET = "none"


class Side(NamedTuple):
    """One of two results."""

    letter: str
    points: Mapping[int, Mapping[str, str]]  # the swept values of each, by key
    manifest: Mapping[str, Any]

    @property
    def swept(self) -> dict[str, list[str]]:
        """The values of each swept key."""
        return {
            key: list(dict.fromkeys(values[key] for values in self.points.values()))
            for key in next(iter(self.points.values()))
        }

    def seed(self, point: int) -> int:
        """Return the seed of a point's runs."""
        return int(float(self.points[point].get("seed", self.manifest.get("seed", 1))))

    def fixed(self, key: str) -> str:
        """What the scenario says of a key that it does not sweep."""
        texts = [
            NOT_SET if value is None else yaml_text(value) for value in self.places(key).values()
        ]
        return ", ".join(dict.fromkeys(texts)) or NOT_SET

    def places(self, key: str) -> dict[str, Any]:
        """The stored values of the full key of an axis, by the names that `differences` has."""
        found = {"": self.manifest["scenario"]}
        for entry, field in re.findall(r"\[([^]]*)\]|([^.[]+)", key):
            found = {
                name + number: item
                for name, value in found.items()
                for number, item in _select_entries(value, entry)
            }
            if field:
                found = {
                    f"{name}.{step}": value.get(step)
                    for name, value in found.items()
                    if isinstance(value, dict)
                    for step in (value if field == "*" else [field])
                }
        return {name[1:]: value for name, value in found.items()}

    def has_written(self, key: str) -> bool:
        """Whether somebody wrote a key, or what it is part of."""
        return any(f"{key}.".startswith(f"{name}.") for name in self.manifest.get("written", ()))


def _select_entries(value: Any, entry: str) -> Iterator[tuple[str, Any]]:
    """Yield a list's entries with a position, label or name, or else all, each with its number."""
    items = value if isinstance(value, list) else [value]
    for position, item in enumerate(items):
        labels = (item.get("label"), item.get("name")) if isinstance(item, dict) else ()
        if entry in ("", str(position), *labels):
            yield f".{position + 1}" if len(items) > 1 else "", item


class Pair(NamedTuple):
    """A point of each result."""

    a: int
    b: int
    values: dict[str, str]  # that are swept, by key


def meaning(text: str) -> Any:
    """What is equal for equal values, however they are written: 1000ms and 1s, 1% and 0.01."""
    if quantity := parse_quantity(text):
        return float(f"{quantity[0]:.12g}")
    return _meaning(yaml_value(text))


def _meaning(value: Any) -> Any:
    if isinstance(value, dict):
        return frozenset((key, _meaning(item)) for key, item in value.items())
    if isinstance(value, list):
        return tuple(map(_meaning, value))
    return meaning(str(value)) if parse_quantity(str(value)) else value


def match(a: Side, b: Side) -> tuple[list[Pair], list[str]]:
    """The pairs of points, and sentences on how they were found. @throws ValueError if there are
    none

    Points agree in the keys that both sweep. If only one result has further keys, each of its
    points stands beside the other's one. If both have, a point has to agree with what the other
    scenario says of these keys.
    """
    keys = [
        key
        for key in {**a.swept, **b.swept}
        if len(a.swept.get(key, ())) > 1 or len(b.swept.get(key, ())) > 1
    ]
    unshared = [
        (key, side, other)
        for side, other in ((a, b), (b, a))
        for key in keys
        if key not in other.swept
    ]
    is_one_sided = len({side.letter for _, side, _ in unshared}) < 2
    matched = [key for key in keys if not is_one_sided or key in a.swept and key in b.swept]

    by_name = {key for key in matched if _names_copies(a, b, key)}

    def place(side: Side, point: int) -> tuple[Any, ...]:
        values = (side.points[point].get(key) or side.fixed(key) for key in matched)
        return tuple(
            meaning(_file_name(value) if key in by_name else value)
            for key, value in zip(matched, values)
        )

    at: dict[tuple[Any, ...], list[int]] = {}
    for point in b.points:
        at.setdefault(place(b, point), []).append(point)
    pairs = [
        Pair(point, other, {key: {**b.points[other], **values}[key] for key in keys})
        for point, values in a.points.items()
        for other in at.get(place(a, point), ())
    ]
    if not pairs:
        raise ValueError(
            "expected points with the same values, got "
            + "; ".join(
                f"{key} "
                + " and ".join(
                    f"{', '.join(side.swept.get(key) or [side.fixed(key)])} in {side.letter}"
                    for side in (a, b)
                )
                for key in matched
            )
        )
    notes = [
        f"Only {side.letter} sweeps {key}; "
        f"{other.letter} has {passwords.hide(other.fixed(key), key)}."
        for key, side, other in unshared
    ]
    for side, paired in ((a, {pair.a for pair in pairs}), (b, {pair.b for pair in pairs})):
        if len(paired) < len(side.points):
            notes.append(
                f"Omitted for lack of a matching point: {len(side.points) - len(paired)} of the "
                f"{len(side.points)} points of {side.letter}."
            )
    return pairs, notes


def _names_copies(a: Side, b: Side, key: str) -> bool:
    """Whether a key names the copies of files in a result, as in its rerun, and their names tell
    them apart.
    """
    values = [side.swept.get(key, []) for side in (a, b)]
    return any(PART.match(value) for swept in values for value in swept) and all(
        len(set(map(_file_name, swept))) == len(swept) for swept in values
    )


def _file_name(path: str) -> str:
    return path.rpartition("/")[2]


def differences(a: Side, b: Side, swept: Mapping[str, str]) -> dict[str, tuple[str, str]]:
    """What the scenarios say otherwise, by key. A key that only one has counts if somebody wrote
    it: releases differ.

    @param swept keys that tell the pairs apart
    """
    first, second = (dict(_settings(side)) for side in (a, b))
    ignored = [*NO_SETTINGS, *swept]
    ignored += [name for key in swept for side in (a, b) for name in side.places(key)]
    found = {}
    for key in {**first, **second}:
        values = first.get(key, NOT_SET), second.get(key, NOT_SET)
        is_known = key in first and key in second or (a if key in first else b).has_written(key)
        is_setting = not any(f"{key}.".startswith(f"{name}.") for name in ignored)
        if set(values) == {"[]", NOT_SET}:  # the other's entries have keys of their own
            continue
        if is_known and is_setting and meaning(values[0]) != meaning(values[1]):
            old, new = (
                value if value == NOT_SET else passwords.hide(value, key) for value in values
            )
            found[key] = old, f"{new}, but different" if new == old else new
    return found


def _settings(side: Side) -> Iterator[tuple[str, str]]:
    def walk(tree: Mapping[str, Any], prefix: str) -> Iterator[tuple[str, str]]:
        for key, value in flat(tree, prefix):
            if isinstance(value, list) and value and all(isinstance(item, dict) for item in value):
                for number, item in enumerate(value, 1):
                    yield from walk(item, f"{key}." if len(value) == 1 else f"{key}.{number}.")
            else:
                yield key, yaml_text(value)

    yield from walk(side.manifest["scenario"], "")
    for key, values in side.swept.items():
        if len(values) == 1:
            yield from ((name, values[0]) for name in side.places(key) or [key])
