# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The exception for an invalid scenario. The compiled part raises it, and offers it by its name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from .._core import Code, Diagnostic, PartialScenario


class ScenarioError(ValueError):
    """The scenario is invalid. The one-line message says where, and what is wrong.

    `diagnostics` has all errors. The message and the other attributes are those of the first one.
    """

    __module__ = "iotledger._core"

    # What `check` goes on with. It stays in the process that has read the scenario.
    partial: PartialScenario | None = None

    def __init__(self, *errors: Diagnostic | str):
        """@param errors a text stands for an error that has only a reason"""
        super().__init__(*map(str, errors[:1]))
        self._errors = errors or ("",)

    def __reduce__(self) -> tuple[Any, ...]:
        state = {name: value for name, value in vars(self).items() if name != "partial"}
        return type(self), self.args, state

    @property
    def diagnostics(self) -> list[Diagnostic]:
        """All errors, in the order in which they were found."""
        from .._core import Code, Diagnostic

        return [
            Diagnostic(Code.INVALID_VALUE, reason=error) if isinstance(error, str) else error
            for error in self._errors
        ]

    @property
    def code(self) -> Code:
        """The kind of the error."""
        return self.diagnostics[0].code

    @property
    def file(self) -> str:
        """The file, or what stands for one, such as --set."""
        return self.diagnostics[0].file

    @property
    def line(self) -> int:
        """The line, counted from 1; 0 if the source has no lines."""
        return self.diagnostics[0].line

    @property
    def key(self) -> str:
        """The dotted key; empty if the error is about no key."""
        return self.diagnostics[0].key

    @property
    def expected(self) -> str:
        """What should be there; empty if the error has a reason instead."""
        return self.diagnostics[0].expected

    @property
    def value(self) -> str | None:
        """What is there; None if it is missing or secret."""
        return self.diagnostics[0].value

    @property
    def reason(self) -> str:
        """What is wrong, if no expectation says it."""
        return self.diagnostics[0].reason

    @property
    def hint(self) -> str:
        """What to do; may be empty."""
        return self.diagnostics[0].hint
