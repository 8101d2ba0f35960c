# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the values of a resolved scenario that may name a file, and replaces them in its text."""

from __future__ import annotations

import json
import re
from enum import Enum
from functools import cache
from itertools import accumulate
from typing import Any, Callable, Iterator, NamedTuple

import yaml

from .._base.described import CODE_KEYS, FILE_KEYS, PROFILE_KEYS

Place = tuple[str | int, ...]  # keys and positions in lists, from the top of a scenario


class Kind(Enum):
    """What a value of a scenario names."""

    PROFILE = "profile"
    FILE = "file"
    CODE = "code"  # a plug-in in Python
    TEMPLATE = "template"  # the pathTemplate of a rate controller
    PROGRAM = "program"  # a real chaincode


KINDS = {
    **dict.fromkeys(PROFILE_KEYS, Kind.PROFILE),
    **dict.fromkeys(FILE_KEYS, Kind.FILE),
    **dict.fromkeys(CODE_KEYS, Kind.CODE),
}
# The options of rate controllers are no keys of the schema, and controllers may stand within each
# other.
CONTROLLER = re.compile(r"workload\.rounds\.rateControl(\.opts\.rateControllers?)*")
# A chaincode that is not the path of a real one.
PLUG_IN = re.compile(r"[^/]*|.+:[A-Za-z_][\w.-]*|.*\.py:[^/]*")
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


def find(scenario_yaml: str) -> list[Mention]:
    """Return all mentions in a scenario, in the order of the text."""
    compose: Callable[..., yaml.Node | None] = yaml.compose
    top = compose(scenario_yaml, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    return list(_walk(top, (), (), {})) if top else []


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
    for node, value in reversed(changes):
        begin, end = (starts[mark.line] + mark.column for mark in (node.start_mark, node.end_mark))
        scenario_yaml = scenario_yaml[:begin] + json_text(value) + scenario_yaml[end:]
    return scenario_yaml


def json_text(value: Any) -> str:
    """Return JSON that is also YAML, and stays JSON in `replace`.

    This takes a hundredth of the time of `yaml_text`.
    """
    text = json.dumps(value, ensure_ascii=False)
    return UNPRINTABLE.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def pattern_of(template: str) -> re.Pattern[str]:
    """Matches the paths that a pathTemplate stands for, and the template itself."""
    return re.compile(f"(?:[0-9]+|(?i:{MARK.pattern}))".join(map(re.escape, MARK.split(template))))


@cache
def _kind_of(keys: tuple[str, ...]) -> Kind | None:
    for pattern, kind in KINDS.items():
        steps = pattern.replace("[]", "").split(".")
        if len(steps) == len(keys) and all(step in ("*", key) for step, key in zip(steps, keys)):
            return kind
    if keys[-1:] == ("type",) and CONTROLLER.fullmatch(".".join(keys[:-1])):
        return Kind.CODE
    return None


def _walk(
    node: yaml.Node, place: Place, keys: tuple[str, ...], recorded: dict[Place, list[str]]
) -> Iterator[Mention]:
    """Yield the mentions in a node.

    @param recorded the templates that earlier rounds have written, by the swept value they are in
    """
    if isinstance(node, yaml.ScalarNode):
        if kind := _kind_of(keys):
            if keys[-1] == "chaincode" and not PLUG_IN.fullmatch(node.value):
                kind = Kind.PROGRAM
            yield Mention(place, ".".join(keys), kind, node.value, node)
    elif isinstance(node, yaml.SequenceNode):
        for number, child in enumerate(node.value):
            yield from _walk(child, (*place, number), keys, recorded)
    else:
        for name, value in node.value:
            if place == ("sweep",):
                below = tuple(name.value.split("."))
            else:
                below = (*keys, str(name.value))
            yield from _walk(value, (*place, str(name.value)), below, recorded)
            if name.value == "opts" and CONTROLLER.fullmatch(".".join(keys)):
                earlier = recorded.setdefault(place[:3] if place[0] == "sweep" else (), [])
                yield from _replayed(node, place, keys, earlier)


def _replayed(
    controller: yaml.Node, place: Place, keys: tuple[str, ...], recorded: list[str]
) -> Iterator[Mention]:
    """The recording that a rate controller replays, unless the run itself makes it."""
    kind = _field(controller, "type")
    path = _field(_field(controller, "opts"), "pathTemplate")
    if not kind or not isinstance(path, yaml.ScalarNode):
        return
    if kind.value == "record-rate":
        recorded.append(path.value)
    elif kind.value == "replay-rate":
        if not any(pattern_of(template).fullmatch(path.value) for template in recorded):
            path_place = (*place, "opts", "pathTemplate")
            yield Mention(path_place, ".".join(keys), Kind.TEMPLATE, path.value, path)


def _field(node: yaml.Node | None, name: str) -> yaml.Node | None:
    fields = node.value if isinstance(node, yaml.MappingNode) else ()
    return next((value for key, value in fields if key.value == name), None)
