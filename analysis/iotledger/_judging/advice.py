# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The record of the further runs in which one key each was relieved, and its file in a result."""

from __future__ import annotations

import math
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Mapping, Sequence

from .._store import advice_file

FILE = advice_file.NAME


@dataclass(frozen=True)
class Measurement:
    """What the runs of a scenario have shown, with or without a relieved key."""

    value: float | None
    """The figure, in its base unit. None if it is missing or infinite."""
    passed: bool | None = None
    """Whether the condition is met. None without one, or if it is undecided."""
    is_overloaded: bool = False
    loss: float = 0.0
    """The share of the operations that failed or were lost."""
    growth: float = 0.0
    """By how much the wait in an overloaded queue grows [s/s]."""
    is_saturated: bool = False
    """Whether it is not overloaded, but has a resource that is at least 90 % utilized."""
    is_doubtful: bool = False
    """Whether a longer run may give the other verdict."""
    excess: float = field(default=math.nan, compare=False)
    """Under overload, how much more is offered than served, as a share. It is not stored."""

    def to_dict(self) -> dict[str, Any]:
        """Return its fields in JSON."""
        return {
            "value": self.value,
            "passed": self.passed,
            "overloaded": self.is_overloaded,
            "loss": self.loss,
            "growth": self.growth,
            "saturated": self.is_saturated,
            "doubtful": self.is_doubtful,
        }

    @classmethod
    def from_dict(cls, fields: Mapping[str, Any]) -> Measurement:
        """Return what `to_dict` has described."""
        value = None if fields["value"] is None else float(fields["value"])
        loss, growth = float(fields["loss"]), float(fields["growth"])
        is_overloaded, is_saturated = bool(fields["overloaded"]), bool(fields["saturated"])
        is_doubtful = bool(fields["doubtful"])
        return cls(value, fields["passed"], is_overloaded, loss, growth, is_saturated, is_doubtful)


@dataclass(frozen=True)
class Experiment:
    """The same runs with one key relieved."""

    key: str
    change: str
    """`double`, `halve`, or `change` for any other value."""
    settings: Mapping[str, str]
    """The new values by key, as `--set` takes them."""
    measured: Measurement
    helps: bool
    """Whether it newly passes, ends the overload or gains 5 %, and makes nothing worse."""
    queue: str = ""
    """The kind of waits.csv that made the key a candidate; empty if it was chosen for losses."""
    node: str = ""
    """The node at which work spent most time in that queue."""
    error: str = ""
    """Why the run ended without a result, if it did."""
    improves: bool = False
    """Whether the figure alone gains 5 %, even if the key does not help."""
    warning: str = ""
    """The first warning that the scenario gets only with this change."""

    def to_dict(self) -> dict[str, Any]:
        """Return its fields in JSON."""
        return {
            "key": self.key,
            "change": self.change,
            "settings": dict(self.settings),
            **self.measured.to_dict(),
            "helps": self.helps,
            "queue": self.queue or None,
            "node": self.node or None,
            "error": self.error or None,
            "improves": self.improves,
            "warning": self.warning or None,
        }

    @classmethod
    def from_dict(cls, fields: Mapping[str, Any]) -> Experiment:
        """Return what `to_dict` has described."""
        return cls(
            str(fields["key"]),
            str(fields["change"]),
            {key: str(text) for key, text in fields["settings"].items()},
            Measurement.from_dict(fields),
            bool(fields["helps"]),
            str(fields["queue"] or ""),
            str(fields["node"] or ""),
            str(fields["error"] or ""),
            bool(fields["improves"]),
            str(fields["warning"] or ""),
        )


@dataclass(frozen=True)
class Advice:
    """Which keys were tried for a point of a result, and what each gave.

    advice = il.run("plant.yaml", advice=True).answer.advice
    print(advice.key, advice.baseline.value, advice.experiments[0].measured.value)
    """

    point: int
    runs: Sequence[int]
    """The numbers of the runs that were repeated."""
    figure: str
    """The label of the figure that is compared, such as `p95 latency of create`."""
    unit: str
    is_share: bool
    baseline: Measurement
    """What these runs have shown without a change."""
    experiments: Sequence[Experiment]
    """At least one, the best first. A timer or a limit may have several."""
    swept: Sequence[str] = ()
    """The keys that were not tried, because another point of the sweep has that change."""

    @property
    def key(self) -> str | None:
        """The key that helps most; None if none of those that were tried does."""
        best = self.experiments[0]
        return best.key if best.helps else None

    def to_dict(self) -> dict[str, Any]:
        """Return the field `advice` of --json."""
        return {
            "key": self.key,
            "point": self.point,
            "runs": list(self.runs),
            "figure": self.figure,
            "unit": self.unit,
            "is_share": self.is_share,
            "baseline": self.baseline.to_dict(),
            "experiments": [experiment.to_dict() for experiment in self.experiments],
            "swept": list(self.swept),
        }


def store(advice: Advice, folder: Path) -> None:
    """Write the advice into the folder of its result."""
    advice_file.write(folder, advice.to_dict())


def load(folder: Path) -> Advice | None:
    """Return the advice that a result has stored; None if it has none that can be read."""
    try:
        fields = advice_file.read(folder)
        if fields is None:
            return None
        advice = Advice(
            int(fields["point"]),
            tuple(map(int, fields["runs"])),
            str(fields["figure"]),
            str(fields["unit"]),
            bool(fields["is_share"]),
            Measurement.from_dict(fields["baseline"]),
            tuple(map(Experiment.from_dict, fields["experiments"])),
            tuple(map(str, fields["swept"])),
        )
    except (OSError, ValueError, LookupError, TypeError, AttributeError, RecursionError):
        return None
    return advice if advice.experiments else None
