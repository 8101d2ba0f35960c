# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether nodes.csv describes the network that a run really had."""

from __future__ import annotations

import csv
import re
from decimal import Decimal
from pathlib import Path
from typing import Iterator, Mapping

import iotledger as il
from iotledger import _core

Row = dict[str, str]
Groups = Mapping[str, Row]  # the row of nodes.csv, by node
PROCESSES = ("store", "chaincode", "couchdb", "system")  # roles of resources.csv that are no nodes


def find_faults(folder: Path, scenario: il.Scenario) -> Iterator[str]:
    """A line for each difference between the description and the other tables of a run."""
    if (folder / "nodes.csv").read_text("utf-8") != _core.describe(scenario.core)["nodes"]:
        yield "nodes.csv: not what the scenario alone gives"
    groups = {}
    for row in _read(folder, "nodes"):
        names = expand(row["names"])
        if len(names) != int(row["count"]) or not groups.keys().isdisjoint(names):
            yield f"nodes.csv: the names are not as many as the count, or are in two rows: {row}"
        groups.update(dict.fromkeys(names, row))
    yield from _check_resources(_read(folder, "resources"), groups)
    yield from _check_delays(_read(folder, "telemetry"), groups)
    yield from _check_servers(folder, groups)


def expand(names: str) -> list[str]:
    """The names that a cell of the column `names` stands for."""
    if "[" not in names:
        return [names]
    stem, listed, suffix = re.split(r"[][]", names)
    found = []
    for part in listed.split(","):
        first, last, step = re.fullmatch(r"(\d+)(?:-(\d+))?(?:/(\d+))?", part).groups()
        numbers = range(int(first), int(last or first) + 1, int(step or 1))
        found += [f"{stem}{number}{suffix}" for number in numbers]
    return found


def _read(folder: Path, table: str) -> list[Row]:
    path = folder / f"{table}.csv"
    if not path.is_file():
        return []
    with path.open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def _check_resources(rows: list[Row], groups: Groups) -> Iterator[str]:
    """The run measured exactly the described nodes, with their roles and on their machines."""
    described = {
        (node, group["role"], group["host"] if group["shared"] == "1" else node)
        for node, group in groups.items()
    }
    measured = {(row["node"], row["role"], row["host"]) for row in rows}
    unknown = {machine for machine in measured - described if machine[1] not in PROCESSES}
    absent = {machine for machine in described - measured if machine[1] != "ca"}  # has no rows
    if wrong := unknown | absent:
        yield f"nodes.csv: not the nodes, roles and hosts of resources.csv: {min(wrong)}"


def _check_delays(rows: list[Row], groups: Groups) -> Iterator[str]:
    """No reading is faster than the links that it crosses."""
    for row in rows:
        links = []
        for node in (row["publisher"], row["receiver"]):
            if not node.startswith("$share/"):  # the row does not say which member received it
                links += [groups[node], groups[groups[node]["broker"]]]
        links = [link for link in links if link["shared"] != "1"]  # it may use a loopback
        least = sum(Decimal(link["delay_s"]) for link in links if not Decimal(link["jitter_s"]))
        if row["latency_s"] and Decimal(row["latency_s"]) < least:
            yield f"nodes.csv: a reading is faster than its links, {least} s: {row}"
            return


def _check_servers(folder: Path, groups: Groups) -> Iterator[str]:
    """Clients shake hands with their brokers, and lose connections only to their servers."""
    for row in _read(folder, "handshakes"):
        if row["node"] and row["client"] and row["node"] != groups[row["client"]]["broker"]:
            yield f"nodes.csv: a client has another broker: {row}"
    for row in _read(folder, "events"):
        group = groups.get(row["node"])
        server = groups.get(row["peer"].partition(":")[0])
        if row["event"] != "connection-lost" or not group or not server or group["tier"] == "hub":
            continue
        if server["role"] == "broker" and row["peer"] != group["broker"]:
            yield f"nodes.csv: a client has another broker: {row}"
        is_of_gateway = server["role"] == "peer" and group["gateway"]
        if is_of_gateway and row["peer"].partition(":")[0] not in group["gateway"].split():
            yield f"nodes.csv: a client has another gateway: {row}"
