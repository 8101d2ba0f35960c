# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Names that users write down: those that a release offers stay in every later one.

    PYTHONPATH=analysis /usr/bin/python3 test/released/names.py > test/released/RELEASE/names.json
"""

from __future__ import annotations

import argparse
import inspect
import json
import re
from pathlib import Path
from typing import Iterator

import iotledger as il
from iotledger import cli
from iotledger._base.described import EVENTS, TABLES
from members import public_headers

ROOT = Path(cli.__file__).resolve().parents[2]
TYPE = re.compile(r"^(?:class|struct|enum class|enum|using) (?:\[\[deprecated.*\]\] )?(\w+)(?: \[\[deprecated.*\]\])?[^;]*$|"
                  r"^using (\w+)", re.MULTILINE)


def types() -> Iterator[str]:
    """The types at the top of public headers."""
    for header in public_headers(ROOT):
        for found in TYPE.finditer(header.read_text(encoding="utf-8")):
            yield found[1] or found[2]


def python_names() -> Iterator[str]:
    """What the package offers: functions with their arguments, classes with what is public in them."""
    for name in il.__all__:
        value = getattr(il, name)
        yield name
        members = {name: value}
        if inspect.isclass(value):
            owners = [value, *(base for base in value.__mro__[1:] if base.__name__.startswith("_"))]  # private bases
            members = {f"{name}.{member}": getattr(value, member)
                       for owner in owners for member in vars(owner) if member[0] != "_"}
            yield from members
        for member, function in members.items():
            if inspect.isfunction(function) or inspect.ismethod(function):
                yield from (f"{member}({argument}=)" for argument in inspect.signature(function).parameters)


def flags(parser: argparse.ArgumentParser, command: str = "iot-ledger") -> Iterator[str]:
    """The commands of the driver, their flags and the values that these take."""
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for name, below in action.choices.items():
                yield f"{command} {name}"
                yield from flags(below, f"{command} {name}")
        else:
            yield from (f"{command} {flag}" for flag in action.option_strings)
            yield from (f"{command} {action.dest}={choice}" for choice in action.choices or ())


def offered() -> dict[str, list[str]]:
    """All of them, by kind."""
    keys = [row["key"] for row in il.schema()]
    values = [f"{row['key']}={choice}" for row in il.schema() for choice in row["choices"]]
    found = {"headers": [path.name for path in public_headers(ROOT)], "types": types(), "python": python_names(),
             "driver": flags(cli.make_parser()), "scenario": [*keys, *values], "events": EVENTS,
             "columns": [f"{table}.{column}" for table, own in TABLES.items() for column in own["columns"]]}
    return {kind: sorted(set(names)) for kind, names in found.items()}


if __name__ == "__main__":
    print(json.dumps(offered(), indent=0))
