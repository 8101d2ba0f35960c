# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The notation in which nodes.csv lists the names of a group, such as `device[1-3,10-20/5]`."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Iterator

LIST = re.compile(r"(.*?)\[(.*)\](.*)")
NUMBERED = re.compile(r"(\D*)([1-9]\d{0,17})(.*)", re.ASCII)


@dataclass(frozen=True)
class NodeNames:
    """The names of nodes that differ only in their numbers. The number 0 stands for none."""

    stem: str
    numbers: tuple[range, ...]  # ascending
    suffix: str

    @classmethod
    def parse(cls, text: str) -> NodeNames:
        """Read a cell of the column `names`."""
        listed = LIST.fullmatch(text)
        if not listed:
            stem, number, suffix = split_name(text)
            return cls(stem, (range(number, number + 1),), suffix)
        return cls(listed[1], tuple(map(_read_range, listed[2].split(","))), listed[3])

    def name(self, number: int) -> str:
        """Return the name of the node with a number."""
        return f"{self.stem}{number or ''}{self.suffix}"

    def __iter__(self) -> Iterator[str]:
        return (self.name(number) for numbers in self.numbers for number in numbers)


def split_name(name: str) -> tuple[str, int, str]:
    """Return `("peer", 2, ".org1")` for `peer2.org1`, and `("broker", 0, "")` for `broker`."""
    parts = NUMBERED.fullmatch(name)
    return (parts[1], int(parts[2]), parts[3]) if parts else (name, 0, "")


def _read_range(text: str) -> range:
    ends, _, step = text.partition("/")
    first, _, last = ends.partition("-")
    return range(int(first), int(last or first) + 1, int(step or 1))
