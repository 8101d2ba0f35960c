# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads only those sections of a resolved scenario that are asked for.

Each point of a sweep has the whole scenario, of which the analysis needs a few keys.
"""

from __future__ import annotations

import re
from typing import Any, Iterator, Mapping

import yaml

from .points import yaml_value

# As the simulator writes it: a name that begins a line, and the indented lines that follow.
SECTION = re.compile(r"(?m)^(\w+):(?: .*)?\n(?: .*\n)*")


def read(scenario_yaml: str) -> Mapping[str, Any]:
    """Return the keys of a scenario. A text that was edited into another layout is read at once."""
    texts = {found[1]: found[0] for found in SECTION.finditer(scenario_yaml)}
    if "".join(texts.values()) == scenario_yaml:
        return _Sections(texts)
    return yaml_value(scenario_yaml) or {}


class _Sections(Mapping[str, Any]):
    """The top-level keys of a scenario, each of which is parsed on first use."""

    def __init__(self, texts: Mapping[str, str]):
        self._texts = texts
        self._values: dict[str, Any] = {}

    def __getitem__(self, name: str) -> Any:
        if name not in self._values:
            try:
                self._values |= yaml_value(self._texts[name])
            except yaml.composer.ComposerError:  # an alias of another section's anchor
                self._values |= yaml_value("".join(self._texts.values()))
        return self._values[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._texts)

    def __len__(self) -> int:
        return len(self._texts)
