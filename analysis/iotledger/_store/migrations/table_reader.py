# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads stored tables with the changes of the chain, only in the columns that are asked for."""

from __future__ import annotations

from functools import cached_property
from typing import Collection, Iterator, Mapping, Sequence

import pandas as pd

from .changes import DerivedColumns, Reading, Source, Stored, SuppliedRows

RUN = ["point", "run"]


class TableReader:
    """The tables of a folder in today's format."""

    def __init__(self, files: Source, stored: Stored):
        """Lays each change of a folder over the tables that its files have."""
        self._changes = [change for list_changes in stored.changes for change in list_changes()]
        self.tables = files
        for change in self._changes:
            if isinstance(change, DerivedColumns):
                self.tables = _WithColumns(self.tables, change)
            else:
                self.tables = _WithRows(self.tables, change)

    def alters(self, name: str, columns: Collection[str]) -> bool:
        """Return whether some columns of a table may differ from those in its file."""
        for change in self._changes:
            if isinstance(change, SuppliedRows):
                if name in change.tables:
                    return True
            elif name == change.table and any(column in columns for column in change.gives):
                return True
        return False


class _WithColumns:
    def __init__(self, source: Source, change: DerivedColumns):
        self._source = source
        self._change = change

    def __contains__(self, name: str) -> bool:
        return name in self._source

    def read(self, name: str, columns: Sequence[str]) -> Iterator[pd.DataFrame]:
        change = self._change
        if name != change.table or set(columns).isdisjoint(change.gives):
            yield from self._source.read(name, columns)
            return
        reading = Reading(self._source)
        for rows in self._source.read(name, [*columns, *change.needs, *change.gives]):
            runs = pd.MultiIndex.from_frame(rows[RUN])
            chosen = [run for run in runs.unique() if change.is_for(*map(int, run))]
            is_lacking = (rows[list(change.gives)] == "").all(axis=1) & runs.isin(chosen)
            if is_lacking.any():
                for column, cells in change.derive(rows[is_lacking], reading).items():
                    rows.loc[is_lacking, column] = cells
            yield rows


class _WithRows:
    def __init__(self, source: Source, change: SuppliedRows):
        self._source = source
        self._change = change

    @cached_property
    def _supplied(self) -> Mapping[str, pd.DataFrame]:
        return self._change.supply(self._source)

    def _supplies(self, name: str) -> bool:
        return name in self._change.tables and name in self._supplied

    def __contains__(self, name: str) -> bool:
        return name in self._source or self._supplies(name)

    def read(self, name: str, columns: Sequence[str]) -> Iterator[pd.DataFrame]:
        if not self._supplies(name):
            yield from self._source.read(name, columns)
            return
        names = list(dict.fromkeys([*RUN, *columns]))
        supplied = self._supplied[name].reindex(columns=names, fill_value="")
        rows = pd.concat([*self._source.read(name, columns), supplied])
        yield rows.sort_values(
            RUN, key=lambda cells: cells.astype(int), kind="stable", ignore_index=True
        )
