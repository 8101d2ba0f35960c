# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Exceptions of the user's code: they are shown with their traceback, where ours are one line."""

from __future__ import annotations

import contextlib
import importlib
import os
import traceback
from types import TracebackType

PACKAGE = os.path.dirname(os.path.dirname(__file__))
# The prefixes of the names of files that are not the user's code.
OURS = (PACKAGE + os.sep, "<frozen ", importlib.__file__, contextlib.__file__)


def blame(error: BaseException, note: str) -> None:
    """Mark an exception as raised by the user's code, and start its traceback there."""
    error.__traceback__ = _skip_ours(error.__traceback__)
    error.add_note(note)
    vars(error)["_is_of_own_code"] = True


def is_blamed(error: BaseException) -> bool:
    """Return whether `blame` has marked an exception as raised by the user's code."""
    return "_is_of_own_code" in vars(error)


def print_blamed(error: BaseException) -> None:
    """Print a blamed exception on standard error, starting at the user's first line."""
    traceback.print_exception(error.with_traceback(_skip_ours(error.__traceback__)))


def _skip_ours(trace: TracebackType | None) -> TracebackType | None:
    """Return a traceback without our calls that lead to the user's code."""
    while trace and trace.tb_frame.f_code.co_filename.startswith(OURS):
        trace = trace.tb_next
    return trace
