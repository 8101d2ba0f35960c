# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""handshakes.csv: what TLS handshakes cost, also compared with classical keys."""

from __future__ import annotations

import math
from typing import Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._base.text import human, print_table
from .._figures.report_page import Section, Table, sentence
from .subject import Subject, Tables, by_quantity, once, points_in

TITLE = (
    "TLS handshakes: bytes in both directions, and time from connecting until the broker accepts "
    "the client"
)
COMPARED = "; × marks the ratio to classical (not post-quantum) algorithms"
# The keys whose values may be post-quantum.
ALGORITHMS = ("network.tls.group", "network.tls.certificate")
# The head of a column, and the quantity and statistic that it shows.
COLUMNS = {
    "bytes": ("bytes", "mean"),
    "mean first connect": ("first", "mean"),
    "p95 reconnect": ("again", "p95"),
}
# Further columns, if an attempt has failed.
FAILURES = ("failed attempts", "still failing at the end")
FAILED = "failed"  # the kind of a client's last row if it tried in vain until the end


class Handshakes(Subject):
    """TLS handshakes that brokers completed, and clients that tried in vain."""

    name = "handshakes"

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """Yield the quantities of the handshakes of all devices, and of those of each role."""
        for point, of_point in _with_roles(tables).groupby("point"):
            yield from _quantities(point, "", of_point[of_point["is_device"]])
            for role, rows in of_point[of_point["role"] != ""].groupby("role"):
                yield from _quantities(point, str(role), rows)

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints what handshakes cost, one row for each point and role; nothing without any."""
        title, table = _table(tables, summary)
        if table.rows:
            print_table(title, table.head, table.rows, texts=("role",))

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report."""
        title, table = _table(tables, summary)
        if table.rows:
            yield Section("TLS handshakes", sentence(title), tables=[table])


@once
def _with_roles(tables: Tables) -> pd.DataFrame:
    """Return the handshakes with the `role` of their clients, and with `is_device`.

    A device is neither a server, such as a subscriber or a bridged broker, nor an attacker.
    """
    rows = tables.handshakes
    is_server = tables.of_nodes(rows, "tier", "client").isin(("hub", "server"))
    is_attacker = tables.of_nodes(rows, "section", "client") == "faults"
    roles = tables.of_nodes(rows, "role", "client")
    return rows.assign(role=roles, is_device=~is_server & ~is_attacker)


def _name(role: str, quantity: str) -> str:
    return ".".join(filter(None, ("handshake", role, quantity)))


def _quantities(point: int, role: str, rows: pd.DataFrame) -> Iterator[Quantity]:
    is_again = rows.duplicated(["run", "client"])
    is_done = rows["kind"] != FAILED
    done = rows[is_done]
    times = rows["latency_s"].where(is_done, math.inf)
    yield Quantity(point, _name(role, "first"), times.mask(is_again), rows)
    yield Quantity(point, _name(role, "again"), times.where(is_again), rows)
    yield Quantity(point, _name(role, "bytes"), done["rx_bytes"] + done["tx_bytes"], done)
    yield Quantity(point, _name(role, "resumed"), done["kind"] == "resumed", done)
    yield Quantity(point, _name(role, "success"), is_done, rows)
    failed = (rows["attempts"] - is_done.astype(int)).groupby(rows["run"]).sum(min_count=1)
    yield Quantity(point, _name(role, "failed"), failed, failed.index.to_frame())


def classical_points(tables: Tables) -> dict[int, int]:
    """Map each post-quantum point to the first classical one that is otherwise the same, if any."""
    classical: dict[tuple[str, ...], int] = {}
    others = {}
    for point in tables.points:
        rest = tuple(value for key, value in point.values.items() if key not in ALGORITHMS)
        if any("ml-" in point.values.get(key, "") for key in ALGORITHMS):
            others[point.number] = rest
        else:
            classical.setdefault(rest, point.number)
    return {number: classical[rest] for number, rest in others.items() if rest in classical}


def _table(tables: Tables, summary: pd.DataFrame) -> tuple[str, Table]:
    """The title, and a row for each point and role that had handshakes or tried to."""
    found, classical = by_quantity(summary), classical_points(tables)
    all_rows = _with_roles(tables)
    order = all_rows.drop_duplicates("role").sort_values(
        ["is_device", "role"], ascending=[False, True]
    )
    roles = list(order["role"])
    there = set(summary["quantity"])
    columns = {
        head: shown
        for head, shown in COLUMNS.items()
        if any(_name(role, shown[0]) in there for role in roles)
    }

    def cell(point: int, name: str, statistic: str) -> str:
        row = found.get((point, name))
        if row is None:
            return ""
        if math.isinf(row[statistic]):
            return "never"
        text = human(row[statistic], row["unit"])
        usual = found.get((classical.get(point, 0), name))
        if usual and usual[statistic] > 0:
            text += f" ({row[statistic] / usual[statistic]:.1f}×)"
        return text

    named = ["role"] if any(roles) else []
    has_failures = all_rows["attempts"].sum() > (all_rows["kind"] != FAILED).sum()
    groups = dict(iter(all_rows.groupby(["point", "role"])))
    rows = []
    for point in points_in(summary):
        for role in roles:
            if (point, role) not in groups:
                continue
            cells = list(tables.values[point])
            if named:
                cells.append(role)
            for quantity, statistic in columns.values():
                cells.append(cell(point, _name(role, quantity), statistic))
            if has_failures:
                cells += _failures(groups[point, role])
            rows.append(cells)
    head = [*tables.names, *named, *columns]
    if has_failures:
        head += FAILURES
    title = TITLE + COMPARED if classical else TITLE
    return title, Table(head, rows, len(tables.keys) + len(named))


def _failures(rows: pd.DataFrame) -> list[str]:
    """The cells of FAILURES, over all repetitions."""
    failed = int((rows["kind"] == FAILED).sum())
    clients = len(rows.drop_duplicates(["run", "client"]))
    failed_attempts = max(rows["attempts"].sum() - (len(rows) - failed), 0)
    return [f"{failed_attempts:,.0f}", f"{failed:,} of {clients:,}"]
