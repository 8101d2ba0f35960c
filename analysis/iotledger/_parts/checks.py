# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Calls the function that a scenario's key `check` names, and writes its verdict."""

from __future__ import annotations

import csv
from pathlib import Path
from typing import Any, Callable

import numpy

from .._base.blame import blame
from .._base.described import TABLES
from .._base.text import shortened

TABLE = "checks"
MOST_LETTERS = 1000  # of a violation
WITHOUT_REASON = "the check failed"
IN_CHECK = "in the scenario's check"  # the note on an exception that it raises


def find_violation(check: Callable[[Any], Any], result: Any) -> str:
    """Return what a check objects to, in one line; empty if it passes.

    @throws what the check raises, unless it is a failed assertion; TypeError for another verdict
        than None, a truth value or a text
    """
    try:
        verdict = check(result)
        if not isinstance(verdict, (str, bool, numpy.bool_, type(None))):
            raise TypeError(
                "expected a check that returns None, a truth value or a text, "
                f"got {type(verdict).__name__}"
            )
    except AssertionError as error:
        verdict = str(error).strip() or False
    except Exception as error:
        blame(error, IN_CHECK)
        raise
    if isinstance(verdict, str):
        printable = "".join(letter if letter.isprintable() else " " for letter in verdict)
        return shortened(" ".join(printable.split()), MOST_LETTERS)
    return "" if verdict is None or verdict else WITHOUT_REASON


def write(folder: Path, run: int, violation: str) -> None:
    """Write a run's row of checks.csv."""
    with open(folder / f"{TABLE}.csv", "w", encoding="utf-8", newline="") as file:
        rows = [list(TABLES[TABLE]["columns"]), [run, int(not violation), violation]]
        csv.writer(file, lineterminator="\n").writerows(rows)
