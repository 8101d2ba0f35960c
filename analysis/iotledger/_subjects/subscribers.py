# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The groups of subscribers, each of which has its own loss and latency.

A group is an entry of `traffic.subscribers`, a group of `devices`, the gateways, or a real program.
"""

from __future__ import annotations

from functools import cached_property
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from .._base.frames import places
from .subject import Tables, once

ENTRIES = "traffic.subscribers"
SHARED = "$share/"  # how the filter of a shared subscription begins
OF_GATEWAYS = "$share/platform/"  # and that of the gateways


class Subscribers:
    """Finds the rows of a table that are for a subscriber, or for a group of subscribers."""

    def __init__(self, tables: Tables, points: NDArray[np.int64], names: NDArray[np.object_]):
        """@param points, names the point and the subscriber of each row"""
        self._tables, self._points, self._names = tables, points, names

    @classmethod
    def from_rows(
        cls, tables: Tables, rows: pd.DataFrame, column: str = "subscriber"
    ) -> Subscribers:
        """Return the subscribers in a column of some rows."""
        return cls(tables, rows["point"].to_numpy(), rows[column].to_numpy(dtype=object))

    def find(self, name: str) -> list[str]:
        """Return the group or the subscriber with a name in lower case, if it has rows.

        Without a name, return all groups, unless all rows are for the same one.
        """
        if name:
            known = {*self._positions, *pd.unique(self._names)}
            return sorted(found for found in known if found.lower() == name)
        if not _may_have_several(self._tables) or len(self._positions) < 2:
            return []
        return sorted(group for group in self._positions if group)

    def select(self, name: str) -> slice | NDArray[np.intp]:
        """Return the positions of the rows that are for a group or subscriber."""
        if name in self._positions:
            return self._positions[name]
        return np.flatnonzero(self._names == name)

    def take(self, positions: NDArray[np.intp]) -> Subscribers:
        """Return the same for some of the rows, without looking their groups up again."""
        part = Subscribers(self._tables, self._points[positions], self._names[positions])
        part._groups = self._groups[positions]
        return part

    @cached_property
    def _groups(self) -> NDArray[np.object_]:
        """The group of each row; empty if it has none."""
        groups = np.full(len(self._names), "", dtype=object)
        for (point,), positions in places(self._points).items():
            codes, names = pd.factorize(self._names[positions])
            groups[positions] = _find_groups(self._tables, point, pd.Series(names))[codes]
        return groups

    @cached_property
    def _positions(self) -> dict[str, slice | NDArray[np.intp]]:
        return {group: positions for (group,), positions in places(self._groups).items()}


def _find_groups(tables: Tables, point: int, names: pd.Series[str]) -> NDArray[np.object_]:
    """Return the group of each subscriber. A name that is not a node's may be a real program's."""
    nodes = tables.find_nodes(pd.DataFrame({"point": point, "node": names}))
    of_nodes = _groups_of_nodes(tables).to_dict()
    shared = _groups_of_shares(tables, point)
    has_guests = "guests" in tables
    groups = []
    for name, node in zip(names, nodes):
        group = of_nodes.get(node, name if has_guests or name in shared else "")
        groups.append("gateway" if name.startswith(OF_GATEWAYS) else shared.get(group, group))
    return np.array(groups, dtype=object)


@once
def _groups_of_nodes(tables: Tables) -> pd.Series[str]:
    """Return the group of each row of nodes.csv; empty if it has none."""
    nodes = tables.nodes
    may_subscribe = (nodes["section"] == "devices") | nodes["role"].isin(("subscriber", "gateway"))
    roles = nodes["role"].where(may_subscribe, "")
    return roles.mask(nodes["key"].astype(str).str.startswith(ENTRIES), nodes["key"])


@once
def _groups_of_shares(tables: Tables, point: int) -> dict[str, str]:
    """Return the group of each shared subscription, and of each entry that has one.

    Nobody knows which member would have got a lost message, so their entries are one group.
    """
    groups: dict[str, str] = {}
    entries = tables.scenario(point).get("traffic", {}).get("subscribers", [])
    for number, entry in enumerate(_as_list(entries)):
        key = f"{ENTRIES}[{number}]"
        for topic in map(str, _as_list(entry.get("topics", []))):
            if topic.startswith(SHARED):
                group = groups.setdefault(topic, groups.get(key, key))
                groups.setdefault(key, group)
    return groups


def _as_list(value: Any) -> list[Any]:
    """Return a list of a scenario, for which its only entry may stand."""
    return value if isinstance(value, list) else [value]


@once
def _may_have_several(tables: Tables) -> bool:
    """Return whether a result can have several groups, without a look at its long tables."""
    return "guests" in tables or len(set(_groups_of_nodes(tables)) - {""}) > 1
