# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads what the simulator knows of a scenario's nodes before any run, without a large library."""

from __future__ import annotations

import csv
import io
import itertools
import re
from typing import TYPE_CHECKING, Iterator

if TYPE_CHECKING:
    from .. import _core

IDLE_POWER = ("power.idle", "energy.idle")  # the key's ending, and the profile's figure


def list_points(scenario: _core.Scenario) -> Iterator[_core.Scenario]:
    """Yield the scenario of each point of a sweep, or the scenario itself if it has no sweep."""
    keys = [axis.key for axis in scenario.axes]
    for values in itertools.product(*(axis.values for axis in scenario.axes)):
        yield scenario.at_point(dict(zip(keys, values))) if keys else scenario


def read_table(point: _core.Scenario, name: str = "nodes") -> list[dict[str, str]]:
    """Return the rows of a table that follows from a scenario without swept keys."""
    from .. import _core

    table = _core.describe(point)[name]
    csv.field_size_limit(max(csv.field_size_limit(), len(table)))  # a list of names may be long
    return list(csv.DictReader(io.StringIO(table)))


def find_stem(name: str) -> str:
    """Return the word with which a name begins, in the singular and without a node's number."""
    return re.split(r"[\d. ]", name.lower())[0].removesuffix("s")


def is_mqtt_client(name: str, point: _core.Scenario) -> bool:
    """Return whether a name begins with that of a role or node that connects to a broker."""
    clients = [row for row in read_table(point) if row["broker"]] if point.has("mqtt") else []
    names = [row[column].partition("[")[0] for row in clients for column in ("role", "names")]
    return find_stem(name) in map(find_stem, names)


def list_hosts_with_power(point: _core.Scenario) -> set[str]:
    """Return the names of the entries of `hosts` whose power consumption is known."""
    rows = read_table(point, "parameters")
    return {row["host"] for row in rows if (row["figure"] or row["key"]).endswith(IDLE_POWER)}
