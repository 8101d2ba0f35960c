# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the values of a resolved scenario that may name a file, and replaces them in its text."""

from __future__ import annotations

import json
import re
from functools import cache
from itertools import accumulate
from typing import Any, Callable, Iterator, NamedTuple

import yaml

from .._base.described import CODE_KEYS, FILE_KEYS, PROFILE_KEYS

Place = tuple[str | int, ...]  # keys and positions in lists, from the top of a scenario

PROFILE, FILE, CODE, TEMPLATE, PROGRAM = "profile", "file", "code", "template", "program"
KINDS = {
    **dict.fromkeys(PROFILE_KEYS, PROFILE),
    **dict.fromkeys(FILE_KEYS, FILE),
    **dict.fromkeys(CODE_KEYS, CODE),
}
# The options of rate controllers are no keys of the schema, and controllers may stand within each
# other.
CONTROLLER = re.compile(r"workload\.rounds\.rateControl(\.opts\.rateControllers?)*")
PLUG_IN = re.compile(
    r"[^/]*|.+:[A-Za-z_][\w.-]*|.*\.py:[^/]*"
)  # a chaincode that is not the path of a real one
MARK = re.compile("<[CR]>", re.IGNORECASE)  # in a pathTemplate: the number of a worker or a round
LINE = re.compile("[^\n\r\x85\u2028\u2029]*(?:\r\n|.|$)", re.DOTALL)  # ends as in YAML 1.1
UNPRINTABLE = re.compile(
    "[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]"
)  # what YAML wants escaped, and JSON does not


class Mention(NamedTuple):
    """A value that names a file, unless it names something that comes with the program."""

    place: Place
    key: str  # dotted, without positions in lists; of a swept value, the key that it is for
    kind: str
    value: str
    node: yaml.Node


def find(scenario_yaml: str) -> list[Mention]:
    """All of them, in the order of the text."""
    compose: Callable[..., yaml.Node | None] = yaml.compose
    top = compose(scenario_yaml, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    return list(_walk(top, (), (), {})) if top else []


def replace(scenario_yaml: str, value_for: Callable[[Mention], str | None]) -> str:
    """The same text with other values. @param value_for returns none for a value that stays"""
    changes = [
        (own.node, value)
        for own in find(scenario_yaml)
        if (value := value_for(own)) not in (None, own.value)
    ]
    starts = [0, *accumulate(map(len, LINE.findall(scenario_yaml)))] if changes else []
    for node, value in reversed(changes):
        begin, end = (starts[mark.line] + mark.column for mark in (node.start_mark, node.end_mark))
        scenario_yaml = scenario_yaml[:begin] + json_text(value) + scenario_yaml[end:]
    return scenario_yaml


def json_text(value: Any) -> str:
    """JSON that is YAML, too, and stays JSON in `replace`. It takes a hundredth of the time of
    `yaml_text`.
    """
    return UNPRINTABLE.sub(
        lambda found: f"\\u{ord(found[0]):04x}", json.dumps(value, ensure_ascii=False)
    )


def pattern_of(template: str) -> re.Pattern[str]:
    """Matches the paths that a pathTemplate stands for, and the template itself."""
    return re.compile(f"(?:[0-9]+|(?i:{MARK.pattern}))".join(map(re.escape, MARK.split(template))))


@cache
def _kind_of(keys: tuple[str, ...]) -> str | None:
    for pattern, kind in KINDS.items():
        steps = pattern.replace("[]", "").split(".")
        if len(steps) == len(keys) and all(step in ("*", key) for step, key in zip(steps, keys)):
            return kind
    return CODE if keys[-1:] == ("type",) and CONTROLLER.fullmatch(".".join(keys[:-1])) else None


def _walk(
    node: yaml.Node, place: Place, keys: tuple[str, ...], recorded: dict[Place, list[str]]
) -> Iterator[Mention]:
    """@param recorded templates that rounds so far have written, by the value of a sweep that they
    are in
    """
    if isinstance(node, yaml.ScalarNode):
        if kind := _kind_of(keys):
            kind = (
                PROGRAM if keys[-1] == "chaincode" and not PLUG_IN.fullmatch(node.value) else kind
            )
            yield Mention(place, ".".join(keys), kind, node.value, node)
    elif isinstance(node, yaml.SequenceNode):
        for number, item in enumerate(node.value):
            yield from _walk(item, (*place, number), keys, recorded)
    else:
        for name, value in node.value:
            below = (
                tuple(name.value.split(".")) if place == ("sweep",) else (*keys, str(name.value))
            )
            yield from _walk(value, (*place, str(name.value)), below, recorded)
            if name.value == "opts" and CONTROLLER.fullmatch(".".join(keys)):
                earlier = recorded.setdefault(place[:3] if place[0] == "sweep" else (), [])
                yield from _replayed(node, place, keys, earlier)


def _replayed(
    controller: yaml.Node, place: Place, keys: tuple[str, ...], recorded: list[str]
) -> Iterator[Mention]:
    """The recording that a rate controller replays, unless the run itself makes it."""
    kind, path = _field(controller, "type"), _field(_field(controller, "opts"), "pathTemplate")
    if kind and isinstance(path, yaml.ScalarNode):
        if kind.value == "record-rate":
            recorded.append(path.value)
        elif kind.value == "replay-rate" and not any(
            pattern_of(own).fullmatch(path.value) for own in recorded
        ):
            yield Mention(
                (*place, "opts", "pathTemplate"), ".".join(keys), TEMPLATE, path.value, path
            )


def _field(node: yaml.Node | None, name: str) -> yaml.Node | None:
    fields = node.value if isinstance(node, yaml.MappingNode) else ()
    return next((value for key, value in fields if key.value == name), None)
