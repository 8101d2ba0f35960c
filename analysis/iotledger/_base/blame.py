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
OURS = (
    PACKAGE + os.sep,
    "<frozen ",
    importlib.__file__,
    contextlib.__file__,
)  # how the names of our files begin


def blame(error: BaseException, note: str) -> None:
    """Marks an exception as one of the user's code, and has its traceback begin there."""
    error.__traceback__ = _skip_ours(error.__traceback__)
    error.add_note(note)
    vars(error)["_is_of_own_code"] = True


def is_blamed(error: BaseException) -> bool:
    """Whether an exception is one of the user's code."""
    return "_is_of_own_code" in vars(error)


def print_blamed(error: BaseException) -> None:
    """Prints such an exception on standard error, from the user's first line on."""
    traceback.print_exception(error.with_traceback(_skip_ours(error.__traceback__)))


def _skip_ours(trace: TracebackType | None) -> TracebackType | None:
    """A traceback without our calls that lead to the user's code."""
    while trace and trace.tb_frame.f_code.co_filename.startswith(OURS):
        trace = trace.tb_next
    return trace
