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
    """Whether a value of YAML is a list of faults, which may be empty."""
    return isinstance(value, list) and all(
        isinstance(own, dict) and own.get("type") in FAULTS for own in value
    )


def label(values: Sequence[Sequence[Fault]]) -> list[str]:
    """A distinct label for each list of faults, such as `omit by orderer1+2` or
    `degrade, loss 0.3`.

    Times are left out if that makes long labels short. Labels that would be equal once shortened
    are numbered.
    """
    faults = [fault for value in values for fault in value]
    labels, timeless = (
        [
            " + ".join(_describe(fault, _differing(fault, faults, times)) for fault in value)
            or "[]"
            for value in values
        ]
        for times in (TIMES, ())
    )
    if max(map(len, labels)) > MOST_LETTERS >= max(map(len, timeless)) and len(
        set(timeless)
    ) == len(timeless):
        return timeless
    if len({own[: MOST_LETTERS - 1] for own in labels}) == len(labels):
        return labels
    return [f"#{number}: {own}" for number, own in enumerate(labels, 1)]


def _differing(fault: Fault, faults: Sequence[Fault], times: Collection[str]) -> list[str]:
    """The fields of a fault that another lacks or sets differently. Times are compared only within
    a type.
    """
    return [
        name
        for name, value in fault.items()
        if name != "type"
        and (name in times or name not in TIMES)
        and any(
            other.get(name) != value
            for other in faults
            if name not in TIMES or other["type"] == fault["type"]
        )
    ]


def _describe(fault: Fault, names: Sequence[str]) -> str:
    is_lie = "lie" in names
    text = fault["lie"] if is_lie else fault["type"]
    text += f"{' by' * is_lie} {_join(fault['node'])}" if "node" in names else ""
    text += f" from {_join(fault['from'])}" if "from" in names else ""
    details = list(_details(fault, [name for name in names if name not in (*NODES, *TIMES, "lie")]))
    span = " ".join(f"{name} {fault[name]}" for name in TIMES if name in names)
    return (
        ", ".join([text, *details, *[span] * bool(span)]) if details else f"{text} {span}".strip()
    )


def _details(fault: Fault, names: Sequence[str]) -> Iterator[str]:
    for name in names:
        if name == "oneWay":
            yield "one way" if str(fault[name]).lower() == "true" else "both ways"
        else:
            yield f"{name} {_join(fault[name])}"


def _join(value: Any) -> str:
    """A scalar, or a list such as [orderer1, orderer2] as `orderer1+2`."""
    if not isinstance(value, list) or not value:
        return str(value)
    first, *others = map(str, value)
    stem = first.rstrip("0123456789")
    is_numbered = stem != first and all(
        re.fullmatch(rf"{re.escape(stem)}\d+", own) for own in others
    )
    return "+".join([first, *(own.removeprefix(stem * is_numbered) for own in others)])
