# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`Story`: all that the terminal, the picture, the page and Perfetto show of one operation."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Sequence

from .faults import Fault
from .rows import Row
from .spans import Span
from .waterfall import describe, duration, share, totals

MOST_FAULTS = 5  # that are named in the terminal and in the picture


@dataclass(frozen=True)
class Story:
    """An operation, its critical path and the faults that it met."""

    row: Row
    setting: str  # the scenario, the swept values and the run
    spans: Sequence[Span]
    faults: Sequence[Fault]

    @property
    def latency(self) -> int:
        """The latency of the operation [ns]."""
        return self.row.end - self.row.begin

    @property
    def heading(self) -> str:
        """`CreateAsset from client1: 2.03 s, VALID`."""
        return f"{self.row.title}: {duration(self.latency)}, {self.row.outcome}"

    @property
    def origin(self) -> str:
        """Which row it is, and when it began."""
        return (
            f"{self.row.id} of {self.setting}; it began {self.row.begin / 1e9:.3f} s into the run"
        )

    @property
    def verdict(self) -> str:
        """One sentence on what took longest."""
        name, time = totals(self.spans, lambda span: span.name)[0]
        places = {span.place for span in self.spans if span.name == name}
        where = f" ({places.pop()})" if len(places) == 1 else ""
        return (
            f"Largest part: {name}{where}, {duration(time)}, "
            f"{share(time, self.latency)} of the latency."
        )

    def list_faults(self) -> list[str]:
        """A line for each of the first faults, and one for the rest."""
        lines = [describe(fault, self.row.begin) for fault in self.faults[:MOST_FAULTS]]
        more = len(self.faults) - MOST_FAULTS
        return [*lines, f"and {more:,} more"] if more > 0 else lines
