# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The key `measured` of a profile: what its costs were measured on, the error found there, and the
measured range.

doc/trust.rst describes the format. The simulator ignores the key, so this module checks it.
"""

from __future__ import annotations

import os
import re
import statistics
from pathlib import Path
from typing import Any, Callable, Iterable, Mapping, NamedTuple

import yaml

from .._base.points import parse_quantity
from .._base.refusals import Mismatch
from .._base.text import shortened
from .._base.text_encoding import decode

KEY = "measured"
TOLERANCE = 0.15  # of `within15`
QUANTITIES = ("latency", "throughput", "energy")  # to which an error can apply
MOST_QUOTED = 60  # characters of a wrong value that an error quotes

# As in the file, with numbers in base units and each entry of `range` as a list.
Measured = dict[str, Any]


class Property(NamedTuple):
    """A property of a scenario that `range` can bound."""

    phrase: str  # with {} for the value
    unit: str | None = None  # "", "s" or "B" of a number; None of a word
    # Smaller values count as this one, because their differences do not change the costs.
    floor: float = 0.0
    # Of a word: another word counts as much as a number that is so many times too large.
    weight: float = 0.0


PROPERTIES = {
    "organizations": Property("{} organizations", "", 1),
    "peers": Property("{} peers", "", 1),
    "orderers": Property("{} orderers", "", 1),
    "channels": Property("{} channels", "", 1),
    "ordering": Property("{} ordering", weight=4),
    "version": Property("Fabric {}", weight=2),
    "stateDatabase": Property("{}", weight=3),
    "privateData": Property("{}", weight=2),
    "operations": Property("{}", weight=4),
    "sdk": Property("the SDK {}", weight=2),
    "peerCores": Property("{} cores per peer", "", 1),
    "sharedHost": Property("{}", weight=1.2),
    "hostProfile": Property("the host profile {}", weight=1.4),
    "delay": Property("a network delay of {}", "s", 5e-3),  # a local network
    "tps": Property("{} transactions per second", "", 1),
    "transactionsPerBlock": Property("{} transactions per block", "", 1),
    # Certificates and signatures alone take about 4 KB.
    "envelopeBytes": Property("transactions of {}", "B", 4096),
    "clients": Property("{} MQTT clients", "", 1),
    # The shipped broker profile has 0.4 us for 1 KB.
    "payloadBytes": Property("payloads of {}", "B", 1024),
    "qos": Property("QoS {}", weight=1.2),
    "threads": Property("{} broker threads", "", 1),
    "packetCost": Property("mqtt.packetCost {}", "s", 1e-6),
    "deliveryCost": Property("mqtt.deliveryCost {}", "s", 1e-6),
}


def error_of(errors: Iterable[float], of: str) -> dict[str, Any]:
    """Return the entry `error` of a profile, with statistics of the absolute errors.

    An error that is too low never exceeds 100 %, so `ratios` has the extremes in both directions.

    @param errors at least one, each simulated / measured - 1
    @param of what was compared
    """
    signed = [float(error) for error in errors]
    sizes = [abs(error) for error in signed]
    return {
        "of": of,
        "values": len(sizes),
        "median": round(statistics.median(sizes), 3),
        "within15": round(sum(size <= TOLERANCE for size in sizes) / len(sizes), 3),
        "largest": round(max(sizes), 3),
        "ratios": [round(1 + min(signed), 3), round(1 + max(signed), 3)],
    }


def check_file(path: str | os.PathLike[str]) -> Measured | None:
    """Return the checked key `measured` of a profile, or None if it has none.

    @throws ValueError with file, line and key; OSError
    """
    top = compose(Path(path).read_bytes(), str(path))
    return read(top[KEY], str(path)) if KEY in top else None


def compose(content: bytes, file: str) -> dict[str, yaml.Node]:
    """Return the top-level entries of a profile.

    There are none if only the simulator's more lenient parser can read the file.

    @throws ValueError if such a file has the key `measured`
    """
    text = decode(content)
    parse: Callable[..., yaml.Node | None] = yaml.compose
    try:
        return entries(parse(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader)))
    except yaml.YAMLError as error:
        if not re.search(f"^{KEY}:", text, re.MULTILINE):
            return {}
        mark = getattr(error, "problem_mark", None)
        problem = getattr(error, "problem", None) or "a control character"
        line = mark.line + 1 if mark else 0
        raise Mismatch("valid YAML", problem, file=file, line=line, is_quoted=False) from None


def entries(node: yaml.Node | None) -> dict[str, yaml.Node]:
    """Return the values of a map by key; the result is empty for any other node."""
    if not isinstance(node, yaml.MappingNode):
        return {}
    return {text_of(key): value for key, value in node.value}


def text_of(node: yaml.Node | None) -> str:
    """A scalar on one line, without control characters; empty for anything else."""
    text = node.value if isinstance(node, yaml.ScalarNode) else ""
    return " ".join("".join(letter if letter.isprintable() else " " for letter in text).split())


def read(node: yaml.Node, file: str) -> Measured:
    """Checks the value of the key. @throws ValueError with file, line and key"""
    readers: dict[str, Callable[[_Value], Any]] = {
        "setup": _Value.text,
        "estimated": _Value.flag,
        "note": _Value.text,
        "source": _Value.text,
        "error": _error,
        "range": _range,
        "otherServers": _Value.span,
        "largeMachines": _large_machines,
    }
    return _Value(node, file, KEY).map(readers, "setup")


class _Value(NamedTuple):
    """A value in a file, which knows its place."""

    node: yaml.Node
    file: str
    key: str

    def refuse(self, expected: str) -> Mismatch:
        if isinstance(self.node, yaml.MappingNode):
            got = "a map"
        elif isinstance(self.node, yaml.SequenceNode):
            got = f"a list of {len(self.node.value)}"
        else:
            got = shortened(text_of(self.node), MOST_QUOTED)
        return self._mismatch(expected, got)

    def _mismatch(self, expected: str, got: str | None) -> Mismatch:
        line = self.node.start_mark.line + 1
        is_quoted = isinstance(self.node, yaml.ScalarNode)
        return Mismatch(expected, got, key=self.key, file=self.file, line=line, is_quoted=is_quoted)

    def map(self, readers: Mapping[str, Callable[[_Value], Any]], *needed: str) -> dict[str, Any]:
        if not isinstance(self.node, yaml.MappingNode):
            raise self.refuse(f"a map with keys such as {next(iter(readers))}")
        found = {}
        for key, value in self.node.value:
            if (name := text_of(key)) not in readers:
                raise self._replace(node=key).refuse(f"one of {', '.join(readers)}")
            if name in found:
                raise self._replace(node=key).refuse("each key only once")
            found[name] = readers[name](_Value(value, self.file, f"{self.key}.{name}"))
        for name in needed:
            if name not in found:
                raise self._mismatch(f"the key {name}", None)
        return found

    def items(self) -> list[_Value]:
        if not isinstance(self.node, yaml.SequenceNode):
            return [self]
        return [self._replace(node=child) for child in self.node.value]

    def text(self) -> str:
        if not (text := text_of(self.node)):
            raise self.refuse("a text")
        return text

    def flag(self) -> bool:
        if text_of(self.node).lower() not in ("true", "false"):
            raise self.refuse("true or false")
        return text_of(self.node).lower() == "true"

    def number(self, unit: str = "") -> float:
        value, written_unit = parse_quantity(text_of(self.node)) or (-1.0, "")
        if value < 0 or written_unit not in ("", unit):
            raise self.refuse(
                {"": "a number from 0", "s": "a time such as 15ms", "B": "a size such as 4KB"}[unit]
            )
        return value

    def whole(self) -> int:
        if not re.fullmatch("[1-9][0-9]{0,14}", text_of(self.node)):
            raise self.refuse("a whole number from 1")
        return int(text_of(self.node))

    def share(self) -> float:
        if self.number() > 1:
            raise self.refuse("a share from 0 to 1, such as 0.85 or 85%")
        return self.number()

    def span(self, unit: str = "") -> list[float]:
        ends = [end.number(unit) for end in self.items()]
        if len(ends) not in (1, 2) or ends[0] > ends[-1]:
            raise self.refuse("one value, or [minimum, maximum]")
        return [ends[0], ends[-1]]

    def words(self) -> list[str]:
        if not (values := self.items()):
            raise self.refuse("at least one value")
        return [value.text() for value in values]


def _error(value: _Value) -> dict[str, Any]:
    found = value.map(
        {
            "of": _Value.text,
            "values": _Value.whole,
            "median": _Value.number,
            "mean": _Value.number,
            "largest": _Value.number,
            "within15": _Value.share,
            "ratios": _Value.span,
            "fitted": _Value.flag,
            "quantities": _quantities,
        }
    )
    if not found.keys() & {"median", "mean", "largest", "within15", "ratios"}:
        raise value.refuse("at least one of median, mean, largest, within15 and ratios")
    return found


def _quantities(value: _Value) -> list[str]:
    for entry in value.items():
        if entry.text() not in QUANTITIES:
            raise entry.refuse(f"one of {', '.join(QUANTITIES)}")
    return value.words()


def _large_machines(value: _Value) -> dict[str, Any]:
    def bounds(entry: _Value) -> dict[str, Any]:
        return _range(entry, "peerCores")

    return value.map({"error": _error, "range": bounds}, "error", "range")


def _range(value: _Value, *needed: str) -> dict[str, Any]:
    def reader(unit: str | None) -> Callable[[_Value], Any]:
        return lambda bounds: bounds.words() if unit is None else bounds.span(unit)

    return value.map({name: reader(bounded.unit) for name, bounded in PROPERTIES.items()}, *needed)
