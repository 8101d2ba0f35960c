# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Keys as `find` and `--set` take them.

They may be abbreviated, or name entries of lists, as `traffic.publishers[1].payload` does.
"""

from __future__ import annotations

import contextlib
import copy
import re
import sys
from functools import cache
from typing import Any, Collection, Iterator, NamedTuple, Sequence

import yaml

from .. import _core
from .._base.points import yaml_texts

# The errors of `core.set` for a key that may be abbreviated or may name an entry.
MISNAMED = re.compile("expected (a known key|a scenario with a single group|a list of)")
WORD = re.compile(r"[^.\[\]*\s]+")


class Place(NamedTuple):
    """A value, a map or a list of a resolved scenario."""

    steps: tuple[str | int, ...]  # keys of maps, and places in lists
    words: tuple[frozenset[str], ...]  # by which a user may name each step
    text: str | None  # None: it is no single value

    @property
    def key(self) -> str:
        """The dotted key, without positions in lists."""
        return ".".join(step for step in self.steps if isinstance(step, str))


@cache
def lists() -> frozenset[str]:
    """The keys that hold entries. A scenario has a single group without a list around it."""
    return frozenset(row["key"].partition("[]")[0] for row in _core.schema() if "[]" in row["key"])


@cache
def singles() -> dict[str, str]:
    """The lists that may be written as one value, each with the type of that value."""
    return {row["key"]: row["single"] for row in _core.schema() if row.get("single")}


def _as_single(key: str, entries: list[Any]) -> str | None:
    """Return the single value that comes closest to a list, or None.

    That is the number of its entries, or a time off the diagonal of a matrix.
    """
    if key not in singles() or not entries:
        return None
    if singles()[key] == "count":
        return str(len(entries))
    return str(entries[0][-1]) if isinstance(entries[0], list) and entries[0] else None


def _places(value: Any, above: Place = Place((), (), None)) -> Iterator[Place]:
    if isinstance(value, dict):
        if above.key in lists() and isinstance(above.steps[-1], str):
            yield above
            above = above._replace(words=(*above.words, frozenset(["0"])))
        if above.steps:
            yield above
        for key, child in value.items():
            words = (*above.words, frozenset([key.lower()]))
            yield from _places(child, Place((*above.steps, key), words, None))
    elif isinstance(value, list):
        text = _as_single(above.key, value) if isinstance(above.steps[-1], str) else None
        yield above._replace(text=text)
        for number, entry in enumerate(value):
            names = [str(number)]
            if isinstance(entry, dict):
                names += [str(entry[key]).lower() for key in ("label", "name") if key in entry]
            words = (*above.words, frozenset(names))
            yield from _places(entry, Place((*above.steps, number), words, None))
    else:
        yield above._replace(text=value)


def _fits(words: Sequence[str], place: Place) -> bool:
    """Return whether words name the last step of a place, and any earlier steps in their order."""
    steps = iter(place.words[:-1])
    return words[-1] in place.words[-1] and all(
        any(word in names for names in steps) for word in words[:-1]
    )


def spell(place: Place, tree: Any) -> str:
    """Return the full name of a place, such as `workload.rounds[create].txNumber`."""
    text = ""
    for step in place.steps:
        tree = tree[step]
        if isinstance(step, str):
            text += f".{step}"
        elif isinstance(tree, dict):
            text += f"[{tree.get('label') or tree.get('name') or step}]"
        else:
            text += f"[{step}]"
    return text[1:]


def match(tree: Any, written: str, given: Collection[str], is_single: bool = True) -> list[Place]:
    """All places that a key may mean.

    @param tree a resolved scenario, each value as its text
    @param given keys that were written, not defaults
    @param is_single whether it has to be a single value
    @throws ValueError if it names an entry that is not there
    """
    places = [place for place in _places(tree) if place.text is not None or not is_single]
    words = WORD.findall(written.lower()) or [""]
    found = [place for place in places if _fits(words, place)]
    found = [place for place in found if place.key.lower() == ".".join(words)] or found
    found = [place for place in found if place.key in given] or found
    if not found:
        plain = re.sub(r"\[.*?\]", "", written).lower().split(".")
        if others := [spell(place, tree) for place in places if _fits(plain, place)]:
            raise ValueError(
                f"{written}: expected an entry that this scenario has, as in "
                f"{', '.join(others[:4])}"
            )
    return found


def find(tree: Any, written: str, given: Collection[str], is_single: bool = True) -> list[Place]:
    """Return the places of one key.

    There are several if it is the same field of several entries, and none if the scenario lacks it.

    @param is_single whether it has to be a single value, the same at all places
    @throws ValueError if it is ambiguous, and as `match` does
    """
    found = match(tree, written, given, is_single)
    if len({(place.key, place.text if is_single else None) for place in found}) > 1:
        names = ", ".join(spell(place, tree) for place in found[:4])
        if len(found) > 4:
            names += " …"
        raise ValueError(f"{written}: expected one key, found {names}")
    return found


def set_key(core: _core.Scenario, key: str, text: str, source: str) -> str:
    """Sets a key, which may be abbreviated or name an entry of a list.

    @param text YAML
    @param source stands for the file in errors
    @return the key's full name, without entries
    @throws ScenarioError; the scenario stays as it was
    """
    if keys := _expand_star(core, key):
        for scenario in (copy.copy(core), core):  # the copy refuses first
            for full_key in keys:
                scenario.set(full_key, text, source)
        return key
    if key.startswith("sweep.") or "[" not in key:
        try:
            core.set(key, text, source)
            return key
        except ValueError as refusal:
            if key.startswith("sweep.") or not MISNAMED.search(str(refusal)):
                raise
    resolved = core.to_yaml()
    tree = yaml_texts(resolved)
    tree.pop("sweep", None)
    try:
        targets = _targets(tree, key)
        value = _node_of(text if text.strip() else "null")
    except (ValueError, yaml.YAMLError) as error:
        problem = error if isinstance(error, ValueError) else f"{key}: expected YAML, got {text!r}"
        raise _core.ScenarioError(
            f"{source}: {problem}{_suggest_written(tree, key, core)}"
        ) from None
    if not targets:
        core.set(key, text, source)  # raises the simulator's own error
        return key
    steps = targets[0]
    name = ".".join(step for step in steps if isinstance(step, str))
    depth = next((index for index, step in enumerate(steps) if isinstance(step, int)), 0)
    if not depth:
        try:
            core.set(name, text, source)
            return name
        except ValueError as error:
            if "a single group" not in str(error):
                raise
        # The key is within a list that has one entry.
        keys = name.split(".")
        depth = next(count for count in range(len(steps)) if ".".join(keys[:count]) in lists())
    # A list is set as a whole: if possible without its defaults, which may follow other keys.
    # Rounds from a file of Caliper's need their section. Nodes keep the quotes of each value.
    corners = _corners(core)
    for length, has_defaults in ((depth, False), (depth, True), (1, True)):
        whole = ".".join(map(str, steps[:length]))
        node = _node_at(resolved, steps[:length])
        for corner in corners[1:]:
            _drop_followers(node, _node_at(corner, steps[:length]))
        if not has_defaults:
            _drop_defaults(node, whole, core.written)
        if _changes_nothing(core, corners, whole, node, source):
            for target in targets:
                node = _put(node, target[length:], value)
            core.set(whole, _text_of(node), source)
            return name
    raise _core.ScenarioError(
        f"{source}: {key}: expected a list that can be set without changing the sweep"
    )


def _expand_star(core: _core.Scenario, key: str) -> list[str]:
    """The key for each group or host, if it has * for the name, as `devices.*.count` does."""
    section, star, field = key.partition(".*.")
    if not star or not any(row["key"].startswith(section + star) for row in _core.schema()):
        return []
    named = yaml_texts(core.to_yaml()).get(section, {})
    return [f"{section}.{name}.{field}" for name, body in named.items() if isinstance(body, dict)]


def _suggest_written(tree: Any, key: str, core: _core.Scenario) -> str:
    """Return a hint for an ambiguous key, if the scenario sets only one key that it may mean."""
    with contextlib.suppress(ValueError):
        found = find(tree, key, core.written)
        if len(found) == 1 and "[" not in key and (name := spell(found[0], tree)) != key:
            return f" (did you mean '{name}'?)"
    return ""


def _targets(tree: Any, key: str) -> list[tuple[str | int, ...]]:
    """Return the steps to each place that a key sets.

    An entry of a list may be followed by fields that it does not have yet.
    """
    section, bracket, rest = key.rpartition("[")
    if not bracket:
        return [place.steps for place in find(tree, key, ())]
    entry, _, fields = rest.partition("]")
    named = [place.steps for place in find(tree, section, (), is_single=False)]
    candidates = [place for place in _places(tree) if _is_entry(place, named)]
    entries = [
        place.steps
        for place in candidates
        if not WORD.search(entry) or entry.strip().lower() in place.words[-1]
    ]
    if named and not entries:
        example = f", as in {spell(candidates[-1], tree)}" if candidates else ""
        raise ValueError(f"{key}: expected an entry that this scenario has{example}")
    names = WORD.findall(fields)
    targets = []
    for steps in entries:
        inside = [
            place
            for place in _places(tree)
            if place.steps[: len(steps)] == steps and place.steps != steps
        ]
        found = [
            place.steps
            for place in inside
            if names and _fits([name.lower() for name in names], place)
        ]
        targets.append(found[0] if len(found) == 1 else (*steps, *names))
    return targets


def _is_entry(place: Place, named: Collection[tuple[str | int, ...]]) -> bool:
    """Return whether a place is an entry of one of the named lists, or its single group."""
    if isinstance(place.steps[-1], int):
        return place.steps[:-1] in named
    return place.steps in named and "0" in place.words[-1]


def _corners(core: _core.Scenario) -> list[str]:
    """Return the resolved scenario, then its points with a swept key at its first or last value."""
    firsts = {axis.key: axis.values[0] for axis in core.axes}
    points = [firsts] if firsts else []
    points += [{**firsts, axis.key: axis.values[-1]} for axis in core.axes]
    texts = [core.to_yaml()]
    for point in points:
        # A scenario that is being edited may not be consistent yet.
        with contextlib.suppress(ValueError):
            texts.append(core.at_point(point).to_yaml())
    return texts


def _changes_nothing(
    core: _core.Scenario, corners: list[str], key: str, node: Any, source: str
) -> bool:
    other = copy.copy(core)
    try:
        other.set(key, _text_of(node), source)
        return _corners(other) == corners
    except ValueError:
        return False


def _node_at(text: str, keys: Sequence[str | int]) -> Any:
    """The YAML node under some keys of maps; None if there is none."""
    node = _node_of(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    for key in keys:
        node = _field(node, key)
    return node


def _field(node: Any, key: str | int) -> Any:
    entries = node.value if isinstance(node, yaml.MappingNode) else []
    return next((child for name, child in entries if name.value == key), None)


def _drop_followers(node: Any, other: Any) -> None:
    """Drops the fields of entries that default to a swept key.

    These are the fields that differ at another point of the sweep.
    """
    if isinstance(node, yaml.SequenceNode) and isinstance(other, yaml.SequenceNode):
        for pair in zip(node.value, other.value):
            _drop_followers(*pair)
    elif isinstance(node, yaml.MappingNode):
        kept = []
        for name, child in node.value:
            theirs = _field(other, name.value)
            is_comparable = isinstance(child, yaml.ScalarNode) and theirs is not None
            if not is_comparable or child.value == theirs.value:
                kept.append((name, child))
            _drop_followers(child, theirs)
        node.value = kept


def _node_of(text: str, loader: Any = yaml.SafeLoader) -> Any:
    return loader(text).get_single_node()


def _text_of(node: Any) -> str:
    return str(yaml.serialize(node, width=sys.maxsize, allow_unicode=True))


def _put(node: Any, steps: Sequence[str | int], value: Any) -> Any:
    """A YAML node with a value at some place. Maps on the way are made if they are missing."""
    if not steps:
        return copy.deepcopy(value)
    step = steps[0]
    if isinstance(step, int):
        node.value[step] = _put(node.value[step], steps[1:], value)
        return node
    entries = {}
    if isinstance(node, yaml.MappingNode):
        entries = {name.value: (name, child) for name, child in node.value}
    name, child = entries.get(step, (yaml.ScalarNode("tag:yaml.org,2002:str", step), None))
    entries[step] = (name, _put(child, steps[1:], value))
    return yaml.MappingNode("tag:yaml.org,2002:map", list(entries.values()))


def _drop_defaults(node: Any, key: str, given: Collection[str]) -> None:
    if isinstance(node, yaml.SequenceNode):
        for child in node.value:
            _drop_defaults(child, key, given)
    elif isinstance(node, yaml.MappingNode):
        node.value = [
            (name, child)
            for name, child in node.value
            if any(f"{given_key}.".startswith(f"{key}.{name.value}.") for given_key in given)
        ]
        for name, child in node.value:
            _drop_defaults(child, f"{key}.{name.value}", given)
