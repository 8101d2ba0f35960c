# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Selecting, grouping and joining the rows of long tables without copying them.

A data frame that is returned may share its columns with the argument, so neither may be changed in
place. Grouping is fast because equal keys mostly come in *stretches* of consecutive rows: a table
has one run after the other.
"""

from __future__ import annotations

from typing import Any, Iterator, Mapping, Sequence, TypeAlias, TypeVar

import numpy as np
import pandas as pd
from numpy.typing import NDArray

Column: TypeAlias = "pd.Series | NDArray[Any]"
Rows = TypeVar("Rows", pd.DataFrame, pd.Series, NDArray[Any])
Key = tuple[Any, ...]


def selected(rows: Rows, is_wanted: Column) -> Rows:
    """Return `rows[is_wanted]`, without a copy if all rows are wanted."""
    return rows if is_wanted.all() else rows[is_wanted]


def extended(rows: pd.DataFrame, **columns: Any) -> pd.DataFrame:
    """Return `rows.assign(**columns)`, without copying the other columns."""
    rows = rows.copy(deep=False)
    for name, values in columns.items():
        rows[name] = values
    return rows


def records(rows: pd.DataFrame) -> list[dict[str, Any]]:
    """Return `rows.to_dict("records")`, without converting each cell by itself."""
    names = rows.columns.tolist()
    columns = [column.tolist() for _, column in rows.items()]
    return [dict(zip(names, cells)) for cells in zip(*columns)]


def joined(parts: Sequence[pd.DataFrame]) -> pd.DataFrame:
    """Return `pd.concat(parts, ignore_index=True)`.

    Unlike there, a categorical column stays categorical if its categories differ between the parts.
    """
    if len(parts) == 1:
        return parts[0].reset_index(drop=True)
    names = [
        name for name, kind in parts[0].dtypes.items() if isinstance(kind, pd.CategoricalDtype)
    ]
    categories = {
        name: sorted({word for part in parts for word in part[name].cat.categories})
        for name in names
    }
    aligned = []
    for part in parts:
        columns = {name: part[name].cat.set_categories(categories[name]) for name in names}
        aligned.append(extended(part, **columns))
    return pd.concat(aligned, ignore_index=True)


def places(*columns: Column) -> dict[Key, slice | NDArray[np.intp]]:
    """Return the row positions of each combination of values, in order of first appearance."""
    starts, lengths = _stretches(columns)
    heads = [_array(column)[starts] for column in columns]
    labels = _label_stretches(heads)
    firsts = np.unique(labels, return_index=True)[1]
    keys = zip(*(np.asarray(head[firsts]).tolist() for head in heads))
    if len(firsts) == len(starts):
        return dict(zip(keys, map(slice, starts.tolist(), (starts + lengths).tolist())))
    short_labels = labels.astype(np.min_scalar_type(len(firsts)))  # numpy sorts these faster
    row_labels = np.repeat(short_labels, lengths)
    order = np.argsort(row_labels, kind="stable")
    ends = np.cumsum(np.bincount(row_labels))
    return dict(zip(keys, np.split(order, ends[:-1])))


def label_rows(*columns: Column) -> NDArray[np.intp]:
    """Return the number of each row's combination of values, in order of first appearance."""
    starts, lengths = _stretches(columns)
    return np.repeat(_label_stretches([_array(column)[starts] for column in columns]), lengths)


def groups(rows: pd.DataFrame, *keys: str) -> Iterator[tuple[Key, pd.DataFrame]]:
    """Return the groups of `rows.groupby(keys, sort=False)`, each with its key."""
    positions_by_key = places(*(rows[name] for name in keys))
    return ((key, rows.iloc[positions]) for key, positions in positions_by_key.items())


def condensed(keys: Mapping[str, Column], **reduced: tuple[Any, Column]) -> pd.DataFrame:
    """Return a row for each stretch of equal keys.

    A row has the keys, the stretch's `count` of rows, and further columns reduced to one value.
    Several stretches may have the same keys. No column of the result is categorical.

    @param reduced the ufunc that reduces each, such as `np.fmin`, and its values
    """
    starts, lengths = _stretches(list(keys.values()))
    columns = {name: np.asarray(_array(column)[starts]) for name, column in keys.items()}
    columns["count"] = lengths
    for name, (function, column) in reduced.items():
        columns[name] = function.reduceat(np.asarray(column), starts)
    return pd.DataFrame(columns)


def _label_stretches(heads: Sequence[Any]) -> NDArray[np.intp]:
    """Return what `label_rows` does, for the first row of each stretch."""
    if len(heads[0]) < 2 or _are_ascending(heads):  # then all differ, and need no hash table
        return np.arange(len(heads[0]))
    labels: NDArray[np.intp] = np.zeros(len(heads[0]), dtype=np.intp)
    for head in heads:
        codes, values = pd.factorize(head)
        labels = pd.factorize(labels * (len(values) + 1) + codes)[0]  # NaN has the code -1
    return labels


def _are_ascending(columns: Sequence[Any]) -> bool:
    """Return whether columns have numbers, and each row sorts strictly after the one before."""
    if any(column.dtype.kind not in "if" for column in columns):
        return False
    is_after = np.zeros(len(columns[0]) - 1, dtype=bool)
    for column in reversed(columns):
        is_after = (column[1:] > column[:-1]) | ((column[1:] == column[:-1]) & is_after)
    return bool(is_after.all())


def _stretches(columns: Sequence[Column]) -> tuple[NDArray[np.intp], NDArray[np.intp]]:
    """Return the start and the length of each stretch."""
    is_edge = np.ones(len(columns[0]) + 1, dtype=bool)
    is_edge[1:-1] = False
    for values in map(_array, columns):
        is_edge[1:-1] |= values[1:] != values[:-1]
    edges = np.flatnonzero(is_edge)
    return edges[:-1], edges[1:] - edges[:-1]


def _array(column: Column) -> Any:
    """Return the values without an index. Those of a categorical column are not decoded."""
    if isinstance(column, pd.Series) and column.dtype.name == "category":
        return column.array
    return np.asarray(column)
