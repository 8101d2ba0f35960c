# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a fit compares: loads that ran on a real network, and the measured figures of each."""

from __future__ import annotations

import enum
import math
from dataclasses import dataclass
from pathlib import Path
from typing import Callable, Mapping, Sequence

from .._runs.scenario import Scenario


class Use(enum.Enum):
    """What a figure is for."""

    FITTED = "fitted"
    HELD_OUT = "held out"
    LOAD = "load"  # it shows whether the scenario describes the measured load


@dataclass(frozen=True)
class Figure:
    """One measured number."""

    name: str  # unique among the figures of its load with the same use
    use: Use
    value: float  # above 0
    unit: str  # s, 1/s, or empty
    # Standard deviation of the logarithm of value / simulated value, if the costs were right. Only
    # fitted ones have it.
    uncertainty: float = math.nan
    # The name of its Load, once the figures of all loads are in one list. Figures of the same load
    # were measured at the same time, and share a part of their error.
    load: str = ""

    @property
    def key(self) -> tuple[str, Use]:
        """Identifies it within its load."""
        return self.name, self.use


# The values of a run by Figure.key. One that the run does not have is missing or NaN.
Simulated = Mapping[tuple[str, Use], float]


@dataclass(frozen=True)
class Load:
    """A scenario, and what the real network did under its workload."""

    name: str
    scenario: Scenario  # without a sweep
    figures: Sequence[Figure]
    # Reads the folder of a run. It is told whether the rounds were shortened.
    measure: Callable[[Path, bool], Simulated]
    # Whether figures of shortened rounds can be compared with the measured ones.
    may_shorten: bool = True

    def has(self, use: Use) -> bool:
        """Whether one of its figures has this use."""
        return any(figure.use == use for figure in self.figures)
