# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The exception for an invalid scenario. The compiled part raises it, and offers it by its name.

The compiled part imports this module, so its types are Any here. _core.pyi declares them.
"""

from __future__ import annotations

from typing import Any, Callable, ClassVar


class ScenarioError(ValueError):
    """The scenario is invalid. The one-line message says where, and what is wrong.

    `diagnostics` has all errors. The message and the other attributes are those of the first one.
    """

    __module__ = "iotledger._core"

    # Returns a Diagnostic that has only a reason. The compiled part sets it.
    _of_reason: ClassVar[Callable[[str], Any]]

    # What `check` goes on with. It stays in the process that has read the scenario.
    partial: Any = None

    def __init__(self, *errors: Any):
        """@param errors each a Diagnostic; a text stands for an error that has only a reason"""
        super().__init__(*map(str, errors[:1]))
        self._errors = errors or ("",)

    def __reduce__(self) -> tuple[Any, ...]:
        state = {name: value for name, value in vars(self).items() if name != "partial"}
        return type(self), self.args, state

    @property
    def diagnostics(self) -> list[Any]:
        """All errors, in the order in which they were found."""
        return [
            ScenarioError._of_reason(error) if isinstance(error, str) else error
            for error in self._errors
        ]

    @property
    def code(self) -> Any:
        """The kind of the error."""
        return self.diagnostics[0].code

    @property
    def file(self) -> str:
        """The file, or what stands for one, such as --set."""
        return str(self.diagnostics[0].file)

    @property
    def line(self) -> int:
        """The line, counted from 1; 0 if the source has no lines."""
        return int(self.diagnostics[0].line)

    @property
    def key(self) -> str:
        """The dotted key; empty if the error is about no key."""
        return str(self.diagnostics[0].key)

    @property
    def expected(self) -> str:
        """What should be there; empty if the error has a reason instead."""
        return str(self.diagnostics[0].expected)

    @property
    def value(self) -> str | None:
        """What is there; None if it is missing or secret."""
        value: str | None = self.diagnostics[0].value
        return value

    @property
    def reason(self) -> str:
        """What is wrong, if no expectation says it."""
        return str(self.diagnostics[0].reason)

    @property
    def hint(self) -> str:
        """What to do; may be empty."""
        return str(self.diagnostics[0].hint)
