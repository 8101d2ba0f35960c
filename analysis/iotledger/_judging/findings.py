# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The record of the further runs that were made for doubtful verdicts, and its file in a result."""

from __future__ import annotations

import json
import math
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Mapping

from .._base import files

FILE = "doubt.json"


@dataclass(frozen=True)
class Finding:
    """What the further runs of a point have shown about one clause, judged as with `precision`."""

    passed: bool | None
    """Whether their long-run figure meets the clause. None if they have not decided it."""
    value: float | None
    """That figure, in its base unit. None if it is missing or infinite."""
    runs: int
    stretch: int
    """Their length, in multiples of the scenario's."""
    overload: str = ""
    """The queue that grows in them, for which the clause fails."""

    def to_dict(self) -> dict[str, Any]:
        """Return its fields in JSON."""
        return {
            "passed": self.passed,
            "value": self.value,
            "runs": self.runs,
            "stretch": self.stretch,
            "overload": self.overload or None,
        }

    @classmethod
    def from_dict(cls, fields: Mapping[str, Any]) -> Finding:
        """Return what `to_dict` has described."""
        return cls(
            None if fields["passed"] is None else bool(fields["passed"]),
            None if fields["value"] is None else float(fields["value"]),
            int(fields["runs"]),
            int(fields["stretch"]),
            str(fields["overload"] or ""),
        )

    @property
    def number(self) -> float:
        """Its value, or infinity if it has none."""
        return math.inf if self.value is None else self.value


Findings = Mapping[str, Finding]  # of one point, by the names that `name_clause` gives


def name_clause(text: str, sign: str, bound: float) -> str:
    """Return what tells a clause from all others."""
    return f"{text} {sign} {bound!r}"


def store(findings: Mapping[int, Findings], folder: Path) -> None:
    """Write the findings of some points into the folder of their result."""
    fields = {
        point: {name: finding.to_dict() for name, finding in of_point.items()}
        for point, of_point in findings.items()
    }
    files.write_bytes(folder / FILE, f"{json.dumps(fields, indent=2)}\n".encode())


def load(folder: Path) -> dict[int, Findings]:
    """Return the findings that a result has stored, by point; none if they cannot be read."""
    try:
        return {
            int(point): {name: Finding.from_dict(fields) for name, fields in of_point.items()}
            for point, of_point in json.loads((folder / FILE).read_bytes()).items()
        }
    except (OSError, ValueError, LookupError, TypeError, AttributeError, RecursionError):
        return {}
