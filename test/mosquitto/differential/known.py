# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Differences from mosquitto that doc/trust.rst explains. They do not count as failures."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Callable

from .case import Case
from .outcome import Outcome


@dataclass(frozen=True)
class KnownDifference:
    """A difference with a reason. Keep its predicate narrow: it excuses the whole case."""

    phrase: str  # of doc/trust.rst, where the reason is
    applies: Callable[[Case, Outcome, Outcome], bool]  # to the real and the simulated outcome


KNOWN_DIFFERENCES: list[KnownDifference] = []


def explain(case: Case, real: Outcome, simulated: Outcome) -> str | None:
    """Return the phrase of the first known difference that applies, or None."""
    for difference in KNOWN_DIFFERENCES:
        if difference.applies(case, real, simulated):
            return difference.phrase
    return None
