# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a step works on: a stored folder, with the changes that its tables need when they are read.

Tables are data frames of text, with `point` and `run`. An empty cell is "".
"""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Iterator, Mapping, Protocol, Sequence

if TYPE_CHECKING:
    import pandas as pd

    from .entry import Releases


class Source(Protocol):
    """The tables of a folder as the earlier changes leave them."""

    def __contains__(self, name: str) -> bool:
        ...

    def read(self, name: str, columns: Sequence[str]) -> Iterator[pd.DataFrame]:
        """Yield some columns piece by piece, at least once. One that the table lacks is empty."""


@dataclass(frozen=True)
class Reading:
    """One pass over a table."""

    source: Source
    memory: dict[Any, Any] = field(default_factory=dict)  # from one piece to the next


@dataclass(frozen=True)
class DerivedColumns:
    """Columns that some runs lack, and that follow from others."""

    table: str
    gives: Sequence[str]
    needs: Sequence[str]
    derive: Callable[[pd.DataFrame, Reading], Mapping[str, Any]]
    """Returns the cells of `gives` for some rows that have none of them."""
    is_for: Callable[[int, int], bool]
    """Whether a point's run needs this. A merged table may have runs of several releases."""


@dataclass(frozen=True)
class SuppliedRows:
    """Tables that some runs lack, and that follow from their scenario or from other tables."""

    tables: Sequence[str]
    supply: Callable[[Source], Mapping[str, pd.DataFrame]]
    """Returns the rows of these runs by table. It leaves out a table that they would not write."""


Change = DerivedColumns | SuppliedRows


@dataclass(frozen=True)
class Stored:
    """A run, or the merged files of a sweep, in one format."""

    folder: Path
    facts: dict[str, Any]  # its manifest
    releases: Releases
    # Each step adds a function that returns its changes, so that a manifest alone loads no pandas.
    changes: tuple[Callable[[], Sequence[Change]], ...] = ()
