# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the values of a scenario that may name a file, and replaces them in its text.

The simulator says which keys these are. The text need not be a valid scenario: that of a stored
result may name files that are gone.
"""

from __future__ import annotations

import json
import re
from dataclasses import dataclass, field
from enum import Enum
from functools import cache, lru_cache
from itertools import accumulate
from typing import Any, Callable, Iterator, NamedTuple, Sequence

import yaml

from .._base.described import INPUT_KEYS, SHORT_INPUT_KEYS

Place = tuple[str | int, ...]  # keys and positions in lists, from the top of a scenario


class Kind(Enum):
    """What a value of a scenario names."""

    PROFILE = "profile"
    FILE = "file"
    CODE = "code"  # a plug-in in Python
    TEMPLATE = "template"  # the pathTemplate of a rate controller
    PROGRAM = "program"  # a real chaincode
    WORKSPACE = "workspace"  # the folder of Caliper's workload modules
    MODULE = "module"  # one of these, by its path in the workspace
    CONTENTS = "contents"  # a file or a folder whose contents a resolved scenario has instead
    RATE_CONTROL = "rate-control"  # no value has this kind, but a map with CODE and TEMPLATE in it


FILE_LISTS = ("workload.caliper",)  # in other keys, a list is the contents of a file
# A chaincode that is not the path of a real one.
PLUG_IN = re.compile(r"[^/]*|.+:[A-Za-z_][\w.-]*|.*\.py:[^/]*")
ENTRY = re.compile(r"\[[^]]*\]")  # in a key: it selects entries of a list
MARK = re.compile("<[CR]>", re.IGNORECASE)  # in a pathTemplate: the number of a worker or a round
LINE = re.compile("[^\n\r\x85\u2028\u2029]*(?:\r\n|.|$)", re.DOTALL)  # ends as in YAML 1.1
# The characters that must be escaped in YAML, but not in JSON.
UNPRINTABLE = re.compile("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]")


class Mention(NamedTuple):
    """A value that names a file, unless it names something that comes with the program."""

    place: Place
    key: str  # dotted, without positions in lists; of a swept value, the key that it is for
    kind: Kind
    value: str
    node: yaml.Node


@lru_cache(maxsize=4)
def find(scenario_yaml: str) -> Sequence[Mention]:
    """Return the mentions in a resolved scenario that its runs read, in the order of the text."""
    found = _in_scenario(_compose(scenario_yaml), _key_tree(is_resolved=True))
    # A sweep has the contents of a file only where that is not a swept value.
    read = (
        mention
        for mention in found
        if mention.kind is not Kind.CONTENTS or mention.place[0] == "sweep"
    )
    return sorted(read, key=lambda mention: mention.node.start_mark.index)


def find_modules(scenario_yaml: str) -> list[Mention]:
    """Return the workload modules of a resolved scenario, including swept ones."""
    found = _in_scenario(_compose(scenario_yaml), _key_tree(is_resolved=False))
    return [mention for mention in found if mention.kind is Kind.MODULE]


def find_written(top: yaml.Node) -> list[Mention]:
    """Return all mentions in a scenario as a user wrote it; once, though aliases may repeat it."""
    found = _in_scenario(top, _key_tree(is_resolved=False))
    return list({id(mention.node): mention for mention in found}.values())


def replace(scenario_yaml: str, value_for: Callable[[Mention], str | None]) -> str:
    """Return the text with other values. @param value_for returns None for a value that stays"""
    changes = []
    for mention in find(scenario_yaml):
        value = value_for(mention)
        if value not in (None, mention.value):
            changes.append((mention.node, value))
    if not changes:
        return scenario_yaml
    starts = [0, *accumulate(map(len, LINE.findall(scenario_yaml)))]
    pieces = []
    copied = 0  # characters of the text
    for node, value in changes:
        begin, end = (starts[mark.line] + mark.column for mark in (node.start_mark, node.end_mark))
        pieces += [scenario_yaml[copied:begin], json_text(value)]
        copied = end
    return "".join(pieces) + scenario_yaml[copied:]


def json_text(value: Any) -> str:
    """Return JSON that is also YAML, and stays JSON in `replace`.

    This takes a hundredth of the time of `yaml_text`.
    """
    text = json.dumps(value, ensure_ascii=False)
    return UNPRINTABLE.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def pattern_of(template: str) -> re.Pattern[str]:
    """Matches the paths that a pathTemplate stands for, and the template itself."""
    return re.compile(f"(?:[0-9]+|(?i:{MARK.pattern}))".join(map(re.escape, MARK.split(template))))


def _compose(scenario_yaml: str) -> yaml.Node | None:
    compose: Callable[..., yaml.Node | None] = yaml.compose
    return compose(scenario_yaml, getattr(yaml, "CSafeLoader", yaml.SafeLoader))


@dataclass
class _Key:
    """A key that names an input, or below which there is such a key."""

    kind: Kind | None = None
    below: dict[str, _Key] = field(default_factory=dict)  # by name; * is any name

    def find(self, name: str) -> _Key | None:
        """Return the key below this one that a map calls so. It may be several steps away."""
        if "*" in self.below:  # a name that the user chooses may have dots
            return self.below["*"]
        return self.follow(name)

    def follow(self, dotted: str) -> _Key | None:
        """Return the key that some steps lead to."""
        key = self
        for step in ENTRY.sub("", dotted).split("."):
            if not (below := key.below.get(step) or key.below.get("*")):
                return None
            key = below
        return key


@cache
def _key_tree(is_resolved: bool) -> _Key:
    top = _Key()
    for pattern, name in (INPUT_KEYS if is_resolved else INPUT_KEYS | SHORT_INPUT_KEYS).items():
        if is_resolved and Kind(name) is Kind.MODULE:
            continue
        key = top
        for step in ENTRY.sub("", pattern).split("."):
            key = key.below.setdefault(step, _Key())
        key.kind = Kind(name)
    return top


def _in_scenario(top: yaml.Node | None, keys: _Key) -> Iterator[Mention]:
    recorded: list[str] = []
    for name, value in _entries(top):
        if name == "sweep":
            for swept, values in _entries(value):
                yield from _in_axis(values, ("sweep", swept), swept, keys)
        elif name.startswith("sweep."):
            yield from _in_axis(value, (name,), name.removeprefix("sweep."), keys)
        elif key := keys.find(name):
            yield from _in_value(value, (name,), name, key, recorded)


def _in_axis(values: yaml.Node, place: Place, swept: str, keys: _Key) -> Iterator[Mention]:
    if key := keys.follow(swept):
        for number, value in enumerate(_items(values)):
            yield from _in_value(value, (*place, number), ENTRY.sub("", swept), key, [])


def _in_value(
    node: yaml.Node, place: Place, dotted: str, key: _Key, recorded: list[str]
) -> Iterator[Mention]:
    """Yield the mentions in the value of a key.

    @param recorded the templates that earlier rounds write, to which those of this value are added
    """
    if key.kind is Kind.RATE_CONTROL:
        yield from _in_controller(node, place, dotted, recorded)
    elif isinstance(node, yaml.ScalarNode):
        if key.kind is Kind.PROGRAM and PLUG_IN.fullmatch(node.value):
            yield Mention(place, dotted, Kind.CODE, node.value, node)
        elif key.kind:
            yield Mention(place, dotted, key.kind, node.value, node)
    elif key.below or dotted in FILE_LISTS:
        for number, item in enumerate(_items(node)):
            yield from _in_value(item, (*place, number), dotted, key, recorded)
        for name, value in _entries(node):
            if below := key.find(name):
                yield from _in_value(value, (*place, name), f"{dotted}.{name}", below, recorded)


def _in_controller(
    node: yaml.Node, place: Place, dotted: str, recorded: list[str]
) -> Iterator[Mention]:
    """Yield the mentions in a rate controller, which has Caliper's form and may hold others."""
    for number, item in enumerate(_items(node)):
        yield from _in_controller(item, (*place, number), dotted, recorded)
    kind = _field(node, "type")
    if not isinstance(kind, yaml.ScalarNode):
        return
    yield Mention((*place, "type"), f"{dotted}.type", Kind.CODE, kind.value, kind)
    options = _field(node, "opts")
    for name in ("rateController", "rateControllers"):
        if inner := _field(options, name):
            inner_place = (*place, "opts", name)
            yield from _in_controller(inner, inner_place, f"{dotted}.opts.{name}", recorded)
    path = _field(options, "pathTemplate")
    if not isinstance(path, yaml.ScalarNode):
        return
    if kind.value == "record-rate":
        recorded.append(path.value)
    elif kind.value == "replay-rate":  # unless the run itself makes the recording
        if not any(pattern_of(template).fullmatch(path.value) for template in recorded):
            yield Mention((*place, "opts", "pathTemplate"), dotted, Kind.TEMPLATE, path.value, path)


def _items(node: yaml.Node) -> list[yaml.Node]:
    return list(node.value) if isinstance(node, yaml.SequenceNode) else []


def _entries(node: yaml.Node | None) -> list[tuple[str, yaml.Node]]:
    entries = node.value if isinstance(node, yaml.MappingNode) else ()
    return [(str(name.value), value) for name, value in entries]


def _field(node: yaml.Node | None, name: str) -> yaml.Node | None:
    return next((value for key, value in _entries(node) if key == name), None)
