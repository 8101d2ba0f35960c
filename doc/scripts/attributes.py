# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes doc/attributes.rst from the TypeIds that the module's libraries register with ns-3.

Run after `./iot-ledger build`: /usr/bin/python3 doc/scripts/attributes.py [FILE]

Debian's ns-3 has neither Python bindings nor print-introspected-doxygen, so this script calls
ns3::TypeId through ctypes. The structures are those of ns-3.37's type-id.h, with libstdc++.
"""

import ctypes
import re
import sys
from ctypes import byref, c_char, c_size_t, c_uint16, c_uint32, c_void_p
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Iterable, Sequence

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "doc" / "attributes.rst"
LIBRARIES = ("ns3-iot-ledger", "ns3-iot-ledger-fabric", "ns3-iot-ledger-wifi")
NAMESPACE = "ns3::iotledger::"
NANOSECONDS = {"h": 3600e9, "min": 60e9, "s": 1e9, "ms": 1e6, "us": 1e3, "ns": 1}
OPENING = """\
Attributes and trace sources
============================

This page lists the ns-3 attributes and trace sources of each class in the namespace
``ns3::iotledger``. Set an attribute with a `helper <ns-3-helpers.rst>`_, with
``Config::SetDefault``, or on the command line, as in ``--ns3::iotledger::MqttBroker::Port=1884``.
For the keys of a scenario file, see `Parameters <parameters.rst>`_.

.. This page is written by doc/scripts/attributes.py.
"""


class CppString(ctypes.Structure):
    """A std::string, which holds up to 15 characters in itself."""

    _fields_ = [("data", c_void_p), ("size", c_size_t), ("short", c_char * 16)]

    def __str__(self) -> str:
        text: bytes = self.short if self.size < 16 else ctypes.string_at(self.data, self.size)
        return text.decode()


class CppTypeId(ctypes.Structure):
    """An ns3::TypeId, padded so that ctypes expects it to be returned in memory, as C++ does."""

    _fields_ = [("uid", c_uint16), ("padding", c_char * 30)]


class CppAttribute(ctypes.Structure):
    """An ns3::TypeId::AttributeInformation."""

    _fields_ = [
        ("name", CppString),
        ("help", CppString),
        ("flags", c_uint32),
        ("originalInitialValue", c_void_p),
        ("initialValue", c_void_p),
        ("accessor", c_void_p),
        ("checker", c_void_p),
        ("supportLevel", c_uint32),
        ("supportMsg", CppString),
    ]


class CppTraceSource(ctypes.Structure):
    """An ns3::TypeId::TraceSourceInformation."""

    _fields_ = [
        ("name", CppString),
        ("help", CppString),
        ("callback", CppString),
        ("accessor", c_void_p),
        ("supportLevel", c_uint32),
        ("supportMsg", CppString),
    ]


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


def serialize_default(attribute: CppAttribute) -> str:
    """Return the default of an attribute, from the virtual AttributeValue::SerializeToString."""
    value = attribute.originalInitialValue
    methods = ctypes.cast(value, ctypes.POINTER(ctypes.POINTER(c_void_p)))[0]
    signature = ctypes.CFUNCTYPE(CppString, c_void_p, c_void_p)
    serialize = signature(methods[3])  # after the two destructors and Copy
    return str(serialize(value, byref(c_void_p(attribute.checker))))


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


class Registry:
    """The TypeIds that are registered in a process that has loaded some libraries."""

    def __init__(self, libraries: Iterable[Path]) -> None:
        self._libraries = [ctypes.CDLL(str(library)) for library in libraries]

    def _call(self, symbol: str, result: Any, *arguments: Any) -> Any:
        function = self._libraries[0][symbol]
        function.restype = result
        return function(*arguments)

    def _call_method(self, uid: int, method: str, result: Any, *indexes: int) -> Any:
        type_id = byref(CppTypeId(uid))
        return self._call(f"_ZNK3ns36TypeId{method}", result, type_id, *map(c_size_t, indexes))

    def _read_name(self, uid: int) -> str:
        return str(self._call_method(uid, "7GetNameB5cxx11Ev", CppString))

    def _read_class(self, uid: int) -> Class:
        parent = self._call_method(uid, "9GetParentEv", CppTypeId).uid
        found = Class(self._read_name(uid), self._read_name(parent or uid), [], [])
        for index in range(self._call_method(uid, "13GetAttributeNEv", c_size_t)):
            attribute = self._call_method(uid, "12GetAttributeEm", CppAttribute, index)
            default = shorten_time(serialize_default(attribute))
            found.attributes.append(Member(str(attribute.name), default, str(attribute.help)))
        for index in range(self._call_method(uid, "15GetTraceSourceNEv", c_size_t)):
            source = self._call_method(uid, "14GetTraceSourceEm", CppTraceSource, index)
            callback = str(source.callback).removeprefix(NAMESPACE)
            found.trace_sources.append(Member(str(source.name), callback, str(source.help)))
        return found

    def read_classes(self, namespace: str) -> list[Class]:
        """Return the classes of a namespace, sorted by name."""
        count = self._call("_ZN3ns36TypeId14GetRegisteredNEv", c_uint16)
        uids = [uid for uid in range(1, count + 1) if self._read_name(uid).startswith(namespace)]
        return [self._read_class(uid) for uid in sorted(uids, key=self._read_name)]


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
    registry = Registry(ROOT / "build" / "lib" / f"lib{name}.so" for name in LIBRARIES)
    page = Path(sys.argv[1]) if len(sys.argv) > 1 else PAGE
    page.write_text(format_page(registry.read_classes(NAMESPACE)), encoding="utf-8")


if __name__ == "__main__":
    main()
