# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Labels for the values of a sweep over `faults`: the faults and fields in which they differ."""

from __future__ import annotations

import re
from typing import Any, Callable, Collection, Iterator, Mapping, Sequence

from .described import FAULTS

MOST_LETTERS = 40  # of a label in a sentence
# The fields that are times, each with the word that stands before its value.
TIMES = {"at": "at", "until": "until", "duration": "for"}
NODES = ("node", "from")
NO_FAULTS = "[]"
NO_OTHER = "no other fault"  # than those that all values have
NOUNS = ("crash", "freeze", "link-down", "partition", "restart", "stop")  # as in "the crash"

Fault = Mapping[str, Any]  # its scalars are strings


def are_faults(value: Any) -> bool:
    """Return whether a YAML value is a list of faults, which may be empty."""
    return isinstance(value, list) and all(
        isinstance(entry, dict) and entry.get("type") in FAULTS for entry in value
    )


def label(values: Sequence[Sequence[Fault]], seconds: Callable[[str], float]) -> list[str]:
    """Return a distinct label for each list of faults: `crash at 300s`, `omit by orderer1+2`.

    Faults that all lists have are left out. So are times, if that makes long labels short. Labels
    that would be equal once shortened are numbered.

    @param seconds reads a time
    """
    common = [fault for fault in values[0] if all(fault in value for value in values)]
    if common and len(values) > 1:
        others = [[fault for fault in value if fault not in common] for value in values]
        return [text.replace(NO_FAULTS, NO_OTHER) for text in label(others, seconds)]
    values = _without_implied_ends(values, seconds)
    labels = _labels(values, TIMES)
    timeless = _labels(values, ())
    is_shortened = max(map(len, labels)) > MOST_LETTERS >= max(map(len, timeless))
    if is_shortened and _are_distinct(timeless):
        return timeless
    if _are_distinct([text[: MOST_LETTERS - 1] for text in labels]):
        return labels
    return [f"#{number}: {text}" for number, text in enumerate(labels, 1)]


def phrase(text: str) -> str:
    """Return a label as it follows "with" in a sentence: `the crash of broker at 300 s`."""
    if text in (NO_FAULTS, NO_OTHER):
        return "no faults" if text == NO_FAULTS else text
    times = "|".join(TIMES.values())
    text = re.sub(rf"\b((?:{times}) [\d.]+)(?=[a-zµ])", r"\1 ", text)
    parts = text.split(" + ")
    if not all(re.split("[ ,]", part)[0] in NOUNS for part in parts):
        return f"faults {text}"
    before_node = rf"^([\w-]+) (?!(?:{times}|from) )"
    return " and ".join("the " + re.sub(before_node, r"\1 of ", part) for part in parts)


def _without_implied_ends(
    values: Sequence[Sequence[Fault]], seconds: Callable[[str], float]
) -> list[list[Fault]]:
    """Return the faults without `until` where all faults of a type last equally long."""
    lengths: dict[str, set[float | None]] = {}
    for value in values:
        for fault in value:
            length = None
            if "at" in fault and "until" in fault:
                length = round(seconds(fault["until"]) - seconds(fault["at"]), 9)
            lengths.setdefault(fault["type"], set()).add(length)

    def shorten(fault: Fault) -> Fault:
        if len(lengths[fault["type"]]) > 1 or None in lengths[fault["type"]]:
            return fault
        return {name: field for name, field in fault.items() if name != "until"}

    return [[shorten(fault) for fault in value] for value in values]


def _are_distinct(labels: Sequence[str]) -> bool:
    return len(set(labels)) == len(labels)


def _labels(values: Sequence[Sequence[Fault]], times: Collection[str]) -> list[str]:
    """Return a label for each list of faults.

    @param times those of TIMES that a label may mention
    """
    if len({tuple(fault["type"] for fault in value) for value in values}) == 1:
        shared = [_shared(counterparts) for counterparts in zip(*values)]
    else:
        shared = [_shared([fault for value in values for fault in value])] * max(map(len, values))
    labels = []
    for value in values:
        descriptions = [
            _describe(fault, _differing(fault, fields, times))
            for fault, fields in zip(value, shared)
        ]
        labels.append(" + ".join(descriptions) or NO_FAULTS)
    return labels


def _shared(faults: Sequence[Fault]) -> dict[str, dict[str, Any]]:
    """Return the fields in which all faults of a type agree, by type; of all types, under ""."""
    shared: dict[str, dict[str, Any]] = {}
    for fault in faults:
        for kind in ("", fault["type"]):
            fields = shared.get(kind, fault)
            shared[kind] = {
                name: fields[name] for name in fields if fault.get(name) == fields[name]
            }
    return shared


def _differing(fault: Fault, shared: Mapping[str, Fault], times: Collection[str]) -> list[str]:
    """Return the fields of a fault that another lacks or sets differently.

    Times are compared only among faults of the same type.
    """
    names = []
    for name in fault:
        if name == "type" or (name in TIMES and name not in times):
            continue
        if name not in shared[fault["type"] if name in TIMES else ""]:
            names.append(name)
    return names


def _describe(fault: Fault, names: Sequence[str]) -> str:
    is_lie = "lie" in names
    text = fault["lie"] if is_lie else fault["type"]
    if "node" in names:
        if is_lie:
            text += " by"
        text += f" {_join(fault['node'])}"
    if "from" in names:
        text += f" from {_join(fault['from'])}"
    details = list(_details(fault, [name for name in names if name not in (*NODES, *TIMES, "lie")]))
    span = " ".join(f"{word} {fault[name]}" for name, word in TIMES.items() if name in names)
    if not details:
        return f"{text} {span}".strip()
    if span:
        details.append(span)
    return ", ".join([text, *details])


def _details(fault: Fault, names: Sequence[str]) -> Iterator[str]:
    for name in names:
        if name == "oneWay":
            yield "one way" if str(fault[name]).lower() == "true" else "both ways"
        else:
            yield f"{name} {_join(fault[name])}"


def _join(value: Any) -> str:
    """Return a scalar or a list as text: [orderer1, orderer2] becomes `orderer1+2`."""
    if not isinstance(value, list) or not value:
        return str(value)
    first, *others = map(str, value)
    stem = first.rstrip("0123456789")
    numbered = rf"{re.escape(stem)}\d+"
    if stem != first and all(re.fullmatch(numbered, name) for name in others):
        others = [name.removeprefix(stem) for name in others]
    return "+".join([first, *others])
