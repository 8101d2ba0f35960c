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
    """`rows[is_wanted]`."""
    return rows if is_wanted.all() else rows[is_wanted]


def extended(rows: pd.DataFrame, **columns: Any) -> pd.DataFrame:
    """`rows.assign(**columns)`."""
    rows = rows.copy(deep=False)
    for name, values in columns.items():
        rows[name] = values
    return rows


def joined(parts: Sequence[pd.DataFrame]) -> pd.DataFrame:
    """`pd.concat(parts, ignore_index=True)`, except that a categorical column stays so if its
    categories differ.
    """
    if len(parts) == 1:
        return parts[0].reset_index(drop=True)
    names = [
        name for name, kind in parts[0].dtypes.items() if isinstance(kind, pd.CategoricalDtype)
    ]
    every = {
        name: sorted({word for part in parts for word in part[name].cat.categories})
        for name in names
    }
    return pd.concat(
        [
            extended(part, **{name: part[name].cat.set_categories(every[name]) for name in names})
            for part in parts
        ],
        ignore_index=True,
    )


def places(*columns: Column) -> dict[Key, slice | NDArray[np.intp]]:
    """The positions of the rows that have each combination of values, in order of first appearance.
    """
    starts, lengths = _stretches(columns)
    heads = [_array(column)[starts] for column in columns]
    labels = np.zeros(len(starts), dtype=np.intp)  # of each stretch, the same for the same values
    for head in heads:
        codes, values = pd.factorize(head)
        labels = pd.factorize(labels * len(values) + codes)[0]
    firsts = np.unique(labels, return_index=True)[1]
    keys = zip(*(np.asarray(head[firsts]).tolist() for head in heads))
    if len(firsts) == len(starts):
        return dict(zip(keys, map(slice, starts.tolist(), (starts + lengths).tolist())))
    of_rows = np.repeat(
        labels.astype(np.min_scalar_type(len(firsts))), lengths
    )  # numpy sorts short integers faster
    return dict(
        zip(
            keys, np.split(np.argsort(of_rows, kind="stable"), np.cumsum(np.bincount(of_rows))[:-1])
        )
    )


def groups(rows: pd.DataFrame, *keys: str) -> Iterator[tuple[Key, pd.DataFrame]]:
    """`rows.groupby(keys, sort=False)`."""
    return ((key, rows.iloc[own]) for key, own in places(*(rows[name] for name in keys)).items())


def condensed(keys: Mapping[str, Column], **reduced: tuple[Any, Column]) -> pd.DataFrame:
    """A row for each stretch of equal keys: the keys, its `count` of rows, and further columns
    reduced to one value.

    Several stretches may have the same keys. No column of the result is categorical.

    @param reduced the ufunc that reduces each, such as `np.fmin`, and its values
    """
    starts, lengths = _stretches(list(keys.values()))
    return pd.DataFrame(
        {
            **{name: np.asarray(_array(column)[starts]) for name, column in keys.items()},
            "count": lengths,
            **{
                name: function.reduceat(np.asarray(column), starts)
                for name, (function, column) in reduced.items()
            },
        }
    )


def _stretches(columns: Sequence[Column]) -> tuple[NDArray[np.intp], NDArray[np.intp]]:
    """Where each stretch starts, and its length."""
    is_start = np.zeros(len(columns[0]), dtype=bool)
    is_start[:1] = True
    for values in map(_array, columns):
        is_start[1:] |= values[1:] != values[:-1]
    starts = np.flatnonzero(is_start)
    return starts, np.diff(starts, append=len(is_start))


def _array(column: Column) -> Any:
    """The values without an index. Those of a categorical column are not decoded."""
    return (
        column.array
        if isinstance(column, pd.Series) and column.dtype.name == "category"
        else np.asarray(column)
    )
