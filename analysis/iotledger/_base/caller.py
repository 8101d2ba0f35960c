# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes the errors and warnings of a scenario point at the user's own line of Python."""

from __future__ import annotations

import functools
import inspect
import warnings
from typing import Callable, Iterable, ParamSpec, TypeVar

from .blame import OURS, is_blamed
from .scenario_error import ScenarioError

Arguments = ParamSpec("Arguments")
Returned = TypeVar("Returned")


class ScenarioWarning(UserWarning):
    """A warning of `run` or `sweep` about a scenario or its runs, as the command prints it."""

    __module__ = "iotledger"


def warn_caller(lines: Iterable[str], category: type[Warning] = ScenarioWarning) -> None:
    """Issue each distinct line as a warning of the code that has called this package."""
    frame, level = inspect.currentframe(), 1
    while frame and frame.f_code.co_filename.startswith(OURS):
        frame, level = frame.f_back, level + 1
    for line in dict.fromkeys(lines):
        warnings.warn(line, category, stacklevel=level)


def brief_errors(function: Callable[Arguments, Returned]) -> Callable[Arguments, Returned]:
    """Leave the calls within a function out of the traceback of a ScenarioError."""

    @functools.wraps(function)
    def call(*arguments: Arguments.args, **options: Arguments.kwargs) -> Returned:
        try:
            return function(*arguments, **options)
        except ScenarioError as error:
            if not is_blamed(error):
                error.__traceback__ = None
                error.__suppress_context__ = True
            raise

    return call
