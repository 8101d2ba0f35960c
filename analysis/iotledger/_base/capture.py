# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Captures printed text as standard output would get it, with a terminal's width and colors."""

from __future__ import annotations

import io
import os
import sys

# The environment variables by which Rich lays out and styles a table.
STYLE_VARIABLES = ("COLUMNS", "TERM", "COLORTERM", "NO_COLOR", "FORCE_COLOR", "TTY_COMPATIBLE")


class Capture(io.StringIO):
    """A stream for `contextlib.redirect_stdout` that passes for the present standard output."""

    encoding = ""  # that of the base class cannot be set

    def __init__(self) -> None:
        super().__init__()
        self.encoding = sys.stdout.encoding
        self._is_terminal = sys.stdout.isatty()

    def isatty(self) -> bool:
        return self._is_terminal


def describe_style() -> object:
    """Return all that decides how a table looks on standard output."""
    widths = [os.get_terminal_size(handle).columns for handle in range(3) if os.isatty(handle)]
    variables = [os.environ.get(name) for name in STYLE_VARIABLES]
    return sys.stdout.isatty(), sys.stdout.encoding, widths, variables
