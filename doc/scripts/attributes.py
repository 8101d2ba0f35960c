# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes doc/attributes.rst from the TypeIds that the module's libraries register with ns-3.

Run after `./iot-ledger build`: /usr/bin/python3 doc/scripts/attributes.py [FILE]
"""

import functools
import json
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Iterable, Sequence

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "doc" / "attributes.rst"
LIBRARIES = ("ns3-iot-ledger", "ns3-iot-ledger-fabric", "ns3-iot-ledger-wifi")
NAMESPACE = "ns3::iotledger::"
NANOSECONDS = {"h": 3600e9, "min": 60e9, "s": 1e9, "ms": 1e6, "us": 1e3, "ns": 1}
OPENING = """\
Attributes and trace sources
============================

This page lists the ns-3 attributes and trace sources of each class in the namespace
``ns3::iotledger``. Set an attribute with a `helper <ns-3.rst#helpers>`_, with
``Config::SetDefault``, or on the command line, as in ``--ns3::iotledger::MqttBroker::Port=1884``.
For the keys of a scenario file, see `Parameters <parameters.rst>`_.

Each heading is the name of a TypeId, which works in attribute paths even if its class has no public
header. The callback of such a class is given by its arguments.

.. This page is written by doc/scripts/attributes.py.
"""


@dataclass
class Member:
    """An attribute with its default, or a trace source with its callback's type."""

    name: str
    detail: str
    help: str


@dataclass
class Class:
    """What a TypeId says of a class."""

    name: str
    parent: str
    attributes: list[Member]
    trace_sources: list[Member]


def shorten_time(default: str) -> str:
    """Return a time such as +2e+09ns in its largest whole unit, and other values unchanged."""
    found = re.fullmatch(r"([+-][\d.e+]+)ns", default)
    if not found:
        return default
    nanoseconds = float(found[1])
    if nanoseconds == 0:
        return "0s"
    unit = next(unit for unit, size in NANOSECONDS.items() if nanoseconds % size == 0)
    return f"{nanoseconds / NANOSECONDS[unit]:.0f}{unit}"


@functools.cache
def read_private_headers() -> list[str]:
    """Return the texts of the headers that a user's program cannot include."""
    lists = (ROOT / "cmake" / "sources.cmake").read_text(encoding="utf-8")
    paths = lists.partition("set(iot_ledger_private_headers\n")[2].partition(")")[0].split()
    return [(ROOT / path).read_text(encoding="utf-8") for path in paths]


def describe_callback(callback: str) -> str:
    """Return the name of a callback's type, or its arguments if its class is private.

    An argument has only its name if the private header also defines its type.
    """
    owner, _, typedef = callback.removeprefix(NAMESPACE).rpartition("::")
    for header in read_private_headers():
        signature = re.search(rf"\(\*{typedef}\)\((.*?)\);", header, re.S)
        own_types = set(re.findall(r"(?:class|struct|enum) (\w+)[^;{()]*\{", header))
        if not signature or owner not in own_types:
            continue
        arguments = []
        for argument in signature[1].split(","):
            words = re.findall(r"\w+", argument)
            arguments.append(words[-1] if own_types & set(words) else " ".join(argument.split()))
        return f"({', '.join(arguments)})"
    return callback.removeprefix(NAMESPACE)


def read_classes() -> list[Class]:
    """Return the module's classes, sorted by name."""
    libraries = [ROOT / "build" / "lib" / f"lib{name}.so" for name in LIBRARIES]
    listed = subprocess.check_output([ROOT / "build" / "bin" / "list-type-ids", *libraries])
    classes = []
    for type_id in json.loads(listed):
        if not type_id["name"].startswith(NAMESPACE):
            continue
        described = Class(type_id["name"], type_id["parent"], [], [])
        for name, default, meaning in type_id["attributes"]:
            described.attributes.append(Member(name, shorten_time(default), meaning))
        for name, callback, meaning in type_id["trace_sources"]:
            described.trace_sources.append(Member(name, describe_callback(callback), meaning))
        classes.append(described)
    return sorted(classes, key=lambda described: described.name)


def format_table(head: Sequence[str], members: Iterable[Member]) -> str:
    """Return a table with a row for each member."""
    rows = [head]
    for member in members:
        detail = f"``{member.detail}``" if member.detail else ""
        meaning = re.sub(r"([*|`\\]|_\b)", r"\\\1", " ".join(member.help.split()))
        rows.append([f"``{member.name}``", detail, meaning])
    lines = [".. list-table::", "   :header-rows: 1", ""]
    for first, *others in rows:
        lines.append(f"   * - {first}")
        lines += [f"     - {cell}".rstrip() for cell in others]
    return "\n".join(lines) + "\n"


def format_page(classes: Sequence[Class]) -> str:
    """Return the text of the page."""
    parts = [OPENING]
    for described in classes:
        name = described.name.removeprefix(NAMESPACE)
        parts.append(f"{name}\n{'-' * max(len(name), 4)}\n")
        if described.parent.startswith(NAMESPACE):
            parts.append(f"Derives from `{described.parent.removeprefix(NAMESPACE)}`_.\n")
        else:
            parts.append(f"Derives from ``{described.parent}``.\n")
        if described.attributes:
            parts.append(format_table(["attribute", "default", "meaning"], described.attributes))
        if described.trace_sources:
            head = ["trace source", "callback", "meaning"]
            parts.append(format_table(head, described.trace_sources))
    return "\n".join(parts)


def main() -> None:
    """Write the page, to the file that the command line names if it names one."""
    page = Path(sys.argv[1]) if len(sys.argv) > 1 else PAGE
    page.write_text(format_page(read_classes()), encoding="utf-8")


if __name__ == "__main__":
    main()
