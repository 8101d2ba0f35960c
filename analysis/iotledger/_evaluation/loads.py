# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which loads of a scenario the quantity `capacity` names, and which of them can have one.

Conditions are checked before anything runs, so this module loads no large library.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Protocol, Sequence, TypeVar

from .._base.definitions import OPERATION_LABELS
from .._base.refusals import Mismatch
from .._base.text import listed
from . import planned_nodes

if TYPE_CHECKING:
    from .. import _core

USE_FIND = "to search for the limit of another key, use iot-ledger find"
# Other words for all loads of a section, in lower case.
ALIASES = {
    "keyVerification": ("key verification",),
    "traffic": ("telemetry",),
    "workload": ("fabric", "transaction", "transactions"),
}


class Load(Protocol):
    """A load, as the outline of a scenario or a result has it."""

    @property
    def name(self) -> str:
        """What a condition calls its flow."""

    @property
    def section(self) -> str:
        """The section that offers it."""


AnyLoad = TypeVar("AnyLoad", bound=Load)


def select(subject: str, loads: Sequence[AnyLoad]) -> list[AnyLoad]:
    """Return the load that a subject names, or else those of a section. Empty: all loads."""
    subject = subject.lower()
    if named := [load for load in loads if subject in ("", load.name.lower())]:
        return named
    return [load for load in loads if subject in _list_aliases(load)]


def _list_aliases(load: Load) -> list[str]:
    label = OPERATION_LABELS.get(load.name, load.name)
    return [label, load.section.lower(), *ALIASES.get(load.section, ())]


def may_be_recorded(subject: str, scenario: _core.Scenario) -> bool:
    """Return whether the capacity of a subject may be a value that a device program records."""
    groups = [name.lower() for name in scenario.outline.device_groups]
    return bool(groups) and subject.lower().removesuffix("record").rstrip(".") in ("", *groups)


def find_lack(subject: str, text: str, scenario: _core.Scenario) -> Mismatch | None:
    """Return why no point of a scenario has a load whose capacity a subject can stand for.

    @param text of the term
    """
    lack = None
    for point in planned_nodes.list_points(scenario):
        loads = point.outline.loads
        named = select(subject, loads)
        if any(not load.obstacle for load in named):
            return None
        lack = lack or _describe_lack(subject, text, named, loads)
    return lack


def find_left_out(subject: str, text: str, point: _core.Scenario) -> Mismatch | None:
    """Return a warning if a subject stands for several loads, and some have no rate to raise."""
    fixed = [load for load in select(subject, point.outline.loads) if load.obstacle]
    return _describe_obstacles(text, fixed) if fixed else None


def _describe_lack(
    subject: str, text: str, named: Sequence[_core.Load], loads: Sequence[_core.Load]
) -> Mismatch:
    if named:
        return _describe_obstacles(text, named)
    if names := [load.name for load in loads if not load.obstacle]:
        return Mismatch(f"the capacity of {listed(names, 'or')}", subject, text)
    if loads:
        return _describe_obstacles(text, loads)
    return Mismatch("a load with a rate to raise", None, text, USE_FIND)


def _describe_obstacles(text: str, loads: Sequence[_core.Load]) -> Mismatch:
    names = ", ".join(load.name for load in loads)
    reasons = dict.fromkeys(load.obstacle for load in loads)
    return Mismatch("a load that trials can measure", names, text, "; ".join([*reasons, USE_FIND]))
