# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads the tables in which the simulator describes what a scenario builds, such as nodes.csv."""

from __future__ import annotations

import io
from collections import defaultdict
from typing import IO, TYPE_CHECKING, Iterable, Mapping, Sequence

import numpy as np
import numpy.typing as npt
import pandas as pd

from .._base.described import TABLES
from .._base.node_names import NodeNames, split_name
from .._base.points import Point, cells
from . import columns

if TYPE_CHECKING:
    from .. import _core

Family = tuple[str, str]  # the stem and the suffix of names
NOWHERE = -1  # the place of a node that no row has


def read(name: str, table: IO[str] | IO[bytes]) -> pd.DataFrame:
    """Return the described columns of a table, and `point`.

    An empty or absent text is "", and such a number is NaN.
    """
    types = {column: about[0] for column, about in TABLES[name]["columns"].items()}
    texts = [column for column in types if types[column] == "text"]
    rows = pd.read_csv(
        table,
        usecols=lambda column: column == "point" or column in types,
        dtype=dict.fromkeys(texts, str),
        keep_default_na=False,
        na_values={column: [""] for column in types if column not in texts},
        float_precision="round_trip",
    )
    absent = {column: "" if column in texts else np.nan for column in types if column not in rows}
    if "point" not in rows:
        absent["point"] = 1
    return rows.assign(**absent)[["point", *types]]


def of_scenario(scenario: _core.Scenario, name: str) -> pd.DataFrame:
    """Return a table of the description of a scenario without a sweep, as `read` does."""
    from .. import _core

    return read(name, io.StringIO(_core.describe(scenario)[name]))


def merge_points(texts: Mapping[int, str], points: Sequence[Point]) -> pd.DataFrame:
    """Return the tables of some points as a sweep's merged table has them, with the swept values.

    @param texts the CSV of each of these points, by number @param points all of the sweep
    """
    swept = pd.DataFrame.from_records(
        [{"point": str(number), **values} for number, values in cells(points).items()]
    )
    swept = columns.read(
        io.StringIO(swept.to_csv(index=False)), columns.texts_of(point.values for point in points)
    )
    parts = [columns.read(io.StringIO(text)).assign(point=number) for number, text in texts.items()]
    return swept.merge(pd.concat(parts), on="point")


class NodeFinder:
    """Finds the rows of nodes.csv that have some nodes, at one point of a sweep."""

    def __init__(self, names: Iterable[tuple[int, str]]):
        """@param names the place of each row, and its cell of the column `names`"""
        ranges: dict[Family, list[tuple[range, int]]] = defaultdict(list)
        for place, text in names:
            group = NodeNames.parse(text)
            ranges[group.stem, group.suffix] += [(numbers, place) for numbers in group.numbers]
        self._places = {family: _by_number(found) for family, found in ranges.items()}

    def find(self, nodes: Sequence[str]) -> npt.NDArray[np.int64]:
        """Return the place of each node's row, or NOWHERE."""
        wanted: dict[Family, dict[int, int]] = defaultdict(dict)  # numbers by position in `nodes`
        for position, node in enumerate(nodes):
            stem, number, suffix = split_name(node)
            wanted[stem, suffix][position] = number
        places = np.full(len(nodes), NOWHERE, dtype=np.int64)
        for family, numbers in wanted.items():
            if family in self._places:
                found = self._places[family].reindex(list(numbers.values()), fill_value=NOWHERE)
                places[list(numbers)] = found.to_numpy()
        return places


def _by_number(ranges: Sequence[tuple[range, int]]) -> pd.Series[int]:
    """Return the place that comes with each range for each of its numbers."""
    numbers = [np.arange(numbers.start, numbers.stop, numbers.step) for numbers, _ in ranges]
    places = np.repeat([place for _, place in ranges], list(map(len, numbers)))
    return pd.Series(places, np.concatenate(numbers))
