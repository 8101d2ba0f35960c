# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads a finished run: how it has failed, how bad it is, and a digest of what it did."""

from __future__ import annotations

import hashlib
import math
import re
import traceback
from pathlib import Path
from typing import Any, Iterator, Mapping

from .._base.blame import is_blamed
from .._base.definition import HIGHER
from .._base.text import amount
from .._results import conditions, evaluator, gate, verdict
from .._store.modules import is_users
from .._subjects import SUBJECTS
from .._subjects.outcomes import Activity
from .._subjects.tables import Tables
from .requests import Measure, Violation

# The tables that say what the design did. Others differ as soon as there is a fault.
TELLING_TABLES = (
    *(subject.name for subject in SUBJECTS if isinstance(subject, Activity)),
    "balance",
    "checks",
    "devices",
    "responses",
    "state",
)
ADDRESS = re.compile(r" at 0x[0-9a-f]+")  # in the text of an object
DETAILS = re.compile(r"[0-9]+([.,][0-9]+)*")


def of_check(text: str) -> Violation:
    """Return a check's objection. Its kind is what precedes a colon, or else its words."""
    label, colon, _ = text.partition(":")
    return Violation(label if colon else DETAILS.sub("N", text), text)


def of_error(error: BaseException) -> Violation:
    """Return the failure of a run that an exception has ended."""
    name = type(error).__name__
    message = " ".join(str(error).partition("\n")[0].split())
    frames = [
        frame for frame in traceback.extract_tb(error.__traceback__) if is_users(frame.filename)
    ]
    if not is_blamed(error) or not frames:
        return Violation(name, f"the run fails: {name}: {message}")
    frame = frames[-1]
    label = f"{name} in {Path(frame.filename).name}, line {frame.lineno}"
    return Violation(label, f"{label}: {message}" if message else label)


def of_requirement(tables: Tables, requirement: str) -> Iterator[Violation]:
    """Yield a violation for each clause of a condition that a run does not meet."""
    ((point, checks),) = gate.judge(evaluator.of(tables), conditions.parse(requirement)).items()
    for check in checks:
        if check.error:
            yield Violation(f"{check.clause.text} not measured", check.error)
        elif not check.passed:
            yield Violation(check.clause.text, verdict.tell(check, tables, point))


def measure(tables: Tables, quantity: str) -> Measure | None:
    """Return the worst value of a quantity among a run's flows; None if it has none."""
    found = []
    for metric in evaluator.of(tables).find(conditions.parse_term(quantity)):
        value = metric.evaluate(1, 1)
        if not math.isnan(value.number):
            badness = -value.number if metric.better == HIGHER else value.number
            text = value.unended or amount(value.number, metric.unit, metric.is_share)
            found.append(Measure(badness, value.number, metric.label, text))
    return max(found, default=None)


def digest(folder: Path, disks: Mapping[str, Any]) -> str:
    """Return a text that two runs share if their operations, records and disks are the same."""
    whole = hashlib.sha256(ADDRESS.sub("", repr(disks)).encode(errors="replace"))
    for name in TELLING_TABLES:
        try:
            whole.update((folder / f"{name}.csv").read_bytes())
        except FileNotFoundError:
            continue
    return whole.hexdigest()
