# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The nodes that a scenario would simulate, with their sites, links, machines and organizations."""

from __future__ import annotations

import csv
import io
from typing import Iterable, Mapping, Sequence

from .. import _core
from .._base.node_names import NodeNames
from .._base.text import noun

Row = Mapping[str, str]  # of nodes.csv

HEAD = ("nodes", "count", "site", "link", "machine", "organization", "connects to")
MOST_NAMES = 3  # of organizations or brokers in a cell
# The units in which a scenario has rates [bit/s] and times [ns], largest first.
RATE_UNITS = ((10**9, "Gbps"), (10**6, "Mbps"), (10**3, "kbps"), (1, "bps"))
TIME_UNITS = ((10**9, "s"), (10**6, "ms"), (10**3, "us"), (1, "ns"))


def node_rows(scenario: _core.Scenario) -> list[tuple[str, ...]]:
    """A row for the nodes of a role that have their site, link and host in common.

    @param scenario without a sweep
    """
    table = _core.describe(scenario)["nodes"]
    csv.field_size_limit(max(csv.field_size_limit(), len(table)))  # a list of names may be long
    groups: dict[tuple[str, ...], list[tuple[NodeNames, Row]]] = {}
    described = list(csv.DictReader(io.StringIO(table)))
    has_bridge = any(row["role"] == "broker" and row["broker"] for row in described)
    for row in described:
        names = NodeNames.parse(row["names"])
        shared: tuple[str, ...] = (names.stem, names.suffix, row["site"], _link(row), row["host"])
        if has_bridge:  # a group of the scenario may have a broker of its own
            shared += (row["key"],)
        groups.setdefault(shared, []).append((names, row))
    lines: list[tuple[str, ...]] = []
    for (_, _, site, link, *_), members in groups.items():
        rows = [row for _, row in members]
        count = sum(int(row["count"]) for row in rows)
        span = _span([names for names, _ in members], count)
        organizations = _listed(name for row in rows for name in row["organization"].split())
        brokers = _listed(row["broker"] for row in rows if has_bridge and row["broker"])
        lines.append((span, f"{count:,}", site, link, _machine(rows[0]), organizations, brokers))
    return lines


def _span(groups: Sequence[NodeNames], count: int) -> str:
    """Name the first and the last of some nodes, as in `device1 to device5`."""
    first = min(names.numbers[0][0] for names in groups)
    last = max(names.numbers[-1][-1] for names in groups)
    if count == 1:
        return groups[0].name(first)
    between = " to " if last - first == count - 1 else ", …, "
    return (", " if count == 2 else between).join(map(groups[0].name, (first, last)))


def _exactly(amount: int, units: Sequence[tuple[int, str]]) -> str:
    """Write an amount in the largest unit of which it is a whole number."""
    return next(f"{amount // factor}{unit}" for factor, unit in units if amount % factor == 0)


def _link(row: Row) -> str:
    rate, down_rate = (
        row[column] and _exactly(int(row[column]), RATE_UNITS)
        for column in ("rate_bps", "down_rate_bps")
    )
    if row["cell"]:
        return f"Wi-Fi cell {row['cell']}: {row['standard']}, {rate or 'adaptive rate'}"
    parts = [
        rate if rate == down_rate else f"{rate} up, {down_rate} down",
        _exactly(round(float(row["delay_s"]) * 1e9), TIME_UNITS),
    ]
    if loss := float(row["loss"]):
        parts.append(f"{100 * loss:g}% loss")
    profile = row["link_profile"]
    return f"{profile}: {', '.join(parts)}" if profile else ", ".join(parts)


def _machine(row: Row) -> str:
    parts = [
        row["host_profile"],
        f"{row['cores']} {noun(row['cores'], 'cores')}",
    ]
    if row["speed"] != "1":
        parts.append(f"speed {row['speed']}")
    if row["shared"] == "1":
        parts.append(f"sharing hosts.{row['host']}")
    return ", ".join(parts)


def _listed(names: Iterable[str]) -> str:
    distinct = list(dict.fromkeys(names))
    return (
        ", ".join(distinct) if len(distinct) <= MOST_NAMES else f"{distinct[0]}, …, {distinct[-1]}"
    )
