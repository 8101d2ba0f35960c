# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A scenario as it was written, as a tree that can be edited.

The simulator names a value by its file and line, which several values may share. So each value is
handed to it with a number behind the name of its file, and its errors then name the value exactly.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Any, Iterator

from .. import _core

NOTHING, SCALAR, LIST, MAP = range(4)  # ScenarioValue::Kind
TAG = re.compile(r"#@(\d+)@")


@dataclass(eq=False)
class Value:
    """A scalar, list or map, with the key that it has in its parent."""

    kind: int
    place: tuple[str, int]  # file and line
    text: str = ""
    children: list[Value] = field(default_factory=list)
    parent: Value | None = None
    key: str | None = None  # None in a list
    key_place: tuple[str, int] = ("", 0)
    is_stand_in: bool = False  # the user did not write it

    @property
    def lineage(self) -> list[Value]:
        """From the whole scenario down to this value."""
        return [*self.parent.lineage, self] if self.parent else [self]

    @property
    def steps(self) -> list[str]:
        """The keys that lead to it. A swept value has those of the key that it is for."""
        steps = [value.key for value in self.lineage if value.key is not None]
        if len(steps) > 1 and steps[0] == "sweep" and steps[1] != "repetitions":
            return [*steps[1].split("."), *steps[2:]]
        return steps

    def child(self, key: str) -> Value | None:
        """The value of a key of a map."""
        return next((child for child in self.children if child.key == key), None)

    def at(self, dotted: str) -> Value | None:
        """The value of a key of maps within each other."""
        key, _, rest = dotted.partition(".")
        inner = self.child(key)
        return inner.at(rest) if inner and rest else inner

    def walk(self) -> Iterator[Value]:
        """This value, and all within it."""
        yield self
        for child in self.children:
            yield from child.walk()

    def add(self, key: str | None, value: Value) -> Value:
        """Adds an entry to a map, or with the key None an item to a list. @return the value"""
        self.kind = LIST if key is None else MAP
        value.parent, value.key = self, key
        value.key_place = value.key_place if value.key_place[0] else value.place
        self.children.append(value)
        return value

    def remove(self) -> None:
        """Takes it out of its parent. It still knows where it was."""
        if self.parent:
            self.parent.children.remove(self)

    def become(self, data: Any) -> Value:
        """Makes it a stand-in with a value as YAML reads it. @return itself"""
        self.kind = MAP if isinstance(data, dict) else LIST if isinstance(data, list) else SCALAR
        self.text = (
            ""
            if self.kind != SCALAR
            else str(data).lower()
            if isinstance(data, bool)
            else str(data)
        )
        self.children, self.is_stand_in = [], True
        items = [(None, content) for content in data] if self.kind == LIST else []
        for key, content in data.items() if self.kind == MAP else items:
            self.add(key, Value(NOTHING, self.place).become(content))
        return self


class Draft:
    """A scenario file with the files that it includes."""

    def __init__(self, path: str):
        """@throws ScenarioError if one of them cannot be read, or is not YAML"""
        self.root = _unpack(_core.read_written(path))
        self._values: list[Value] = []  # by their numbers in the last scenario

    def scenario(self) -> _core.Scenario:
        """The draft as it is now. Its messages have to go through `value_of` and `untagged`.
        @throws ScenarioError
        """
        self._values = []
        return _core.from_written(self._pack(self.root))

    def value_of(self, message: str) -> Value | None:
        """The value at which an error or a warning is; None if it is not in the draft."""
        tag = TAG.search(message)
        return self._values[int(tag[1])] if tag and int(tag[1]) < len(self._values) else None

    def _pack(self, value: Value) -> tuple[Any, ...]:
        self._values.append(value)
        tag = f"#@{len(self._values) - 1}@"
        items, entries = [], []
        for child in value.children:
            if child.key is None:
                items.append(self._pack(child))
            else:
                entries.append(
                    (
                        child.key,
                        f"{child.key_place[0]}#@{len(self._values)}@",
                        child.key_place[1],
                        self._pack(child),
                    )
                )
        return value.kind, value.place[0] + tag, value.place[1], value.text, items, entries


def untagged(message: str) -> str:
    """A message as users know it."""
    return TAG.sub("", message)


def _unpack(packed: tuple[Any, ...]) -> Value:
    kind, file, line, text, items, entries = packed
    value = Value(kind, (file, line), text)
    for item in items:
        value.add(None, _unpack(item))
    for key, key_file, key_line, child in entries:
        value.add(key, _unpack(child)).key_place = (key_file, key_line)
    return value
