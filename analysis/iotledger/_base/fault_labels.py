# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Labels for the values of a sweep over `faults`: each fault's type, and the fields in which the
values differ.
"""

from __future__ import annotations

import re
from typing import Any, Collection, Iterator, Mapping, Sequence

from .described import FAULTS

MOST_LETTERS = 40  # of a label in a sentence
TIMES = ("at", "until")
NODES = ("node", "from")

Fault = Mapping[str, Any]  # its scalars are strings


def are_faults(value: Any) -> bool:
    """Return whether a YAML value is a list of faults, which may be empty."""
    return isinstance(value, list) and all(
        isinstance(entry, dict) and entry.get("type") in FAULTS for entry in value
    )


def label(values: Sequence[Sequence[Fault]]) -> list[str]:
    """Return a distinct label for each list of faults: `omit by orderer1+2`, `degrade, loss 0.3`.

    Times are left out if that makes long labels short. Labels that would be equal once shortened
    are numbered.
    """
    labels = _labels(values, TIMES)
    timeless = _labels(values, ())
    is_shortened = max(map(len, labels)) > MOST_LETTERS >= max(map(len, timeless))
    if is_shortened and _are_distinct(timeless):
        return timeless
    if _are_distinct([text[: MOST_LETTERS - 1] for text in labels]):
        return labels
    return [f"#{number}: {text}" for number, text in enumerate(labels, 1)]


def _are_distinct(labels: Sequence[str]) -> bool:
    return len(set(labels)) == len(labels)


def _labels(values: Sequence[Sequence[Fault]], times: Collection[str]) -> list[str]:
    """Return a label for each list of faults.

    @param times those of TIMES that a label may mention
    """
    shared = _shared([fault for value in values for fault in value])
    labels = []
    for value in values:
        descriptions = [_describe(fault, _differing(fault, shared, times)) for fault in value]
        labels.append(" + ".join(descriptions) or "[]")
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
    span = " ".join(f"{name} {fault[name]}" for name in TIMES if name in names)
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
