# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Errors with fields: those that Python finds itself, and those of the simulator, reworded."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .._core import Code, Diagnostic


@dataclass(eq=False)
class Mismatch(ValueError):
    """A value that is not what was expected. It can be raised where the simulator is not built."""

    expected: str
    value: str | None
    about: str = ""  # the part of the key's value that is wrong, such as a clause
    hint: str = ""
    key: str = ""
    file: str = ""
    line: int = 0
    is_quoted: bool = True  # otherwise, the value is described, as in "a list of 3"

    def __post_init__(self) -> None:
        self.args = (self.expected, self.value)  # for pickle, which restores the others by name

    def __str__(self) -> str:
        got = "nothing" if self.value is None else self.value
        if self.value is not None and self.is_quoted:
            got = f"'{got}'"
        place = f"{self.file}:{self.line}" if self.line else self.file
        parts = [place, self.key, self.about, f"expected {self.expected}, got {got}"]
        return ": ".join(filter(None, parts)) + (f"; {self.hint}" if self.hint else "")

    def to_diagnostic(self, code: Code | None = None) -> Diagnostic:
        """Return the same in the form of the simulator's errors. @param code of a warning"""
        from .._core import Code, Diagnostic

        if code is None:
            code = Code.MISSING_VALUE if self.value is None else Code.INVALID_VALUE
        return Diagnostic(
            code, self.file, self.line, self.key, self.expected, self.value, self.about, self.hint
        )


def without_place(error: Exception, source: str | None = None) -> str:
    """Return the key and the message of a ScenarioError, and the text of any other error.

    @param source the only place that is left out, such as "Scenario.set"; None: any place
    """
    diagnostics = getattr(error, "diagnostics", ())
    if not diagnostics or source not in (None, diagnostics[0].file):
        return str(error)
    first = diagnostics[0]
    return f"{first.key}: {first.message}" if first.key else str(first.message)
