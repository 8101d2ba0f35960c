# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The keys and sections of scenarios, as the installed JSON Schema describes them. This needs no
simulator.
"""

from __future__ import annotations

import json
from functools import cache
from typing import Any, Iterable, Mapping

from .._base.places import SCHEMA

Definition = Mapping[str, Any]


@cache
def definitions() -> dict[str, Definition]:
    """All of them by dotted name, in which * is a name that the user chooses, and [] an entry of a
    list.
    """
    return {
        definition["title"]: definition
        for definition in json.loads(SCHEMA.read_text(encoding="utf-8"))["definitions"].values()
    }


def fields_of(name: str) -> list[str]:
    """The keys and sections directly in a section, or in the entries of a list; of "", those at the
    top.
    """
    maps = (name, f"{name}[]", f"{name}.*")
    return [
        key
        for key in definitions()
        if key.rpartition(".")[0] in maps and not key.endswith(("[]", "*"))
    ]


def name_of(steps: Iterable[str]) -> str | None:
    """The name of the definition for the keys that lead to a value, without positions in lists;
    None: there is none.
    """
    name = ""
    for step in steps:
        known = (f"{name}.{step}".lstrip("."), f"{name}[].{step}", f"{name}.*")
        if not (name := next((candidate for candidate in known if candidate in definitions()), "")):
            return None
    return name


def find(steps: Iterable[str]) -> Definition:
    """The definition for the keys that lead to a value; an empty one if there is none."""
    return definitions().get(name_of(steps) or "", {})
