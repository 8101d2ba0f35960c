# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How long the clients of a broker take to be served again after its outage, from events.csv.

An outage lasts while the broker or its link is down. A client is served when it has its CONNACK.
"""

from __future__ import annotations

import math
import re
from typing import Any, Iterator, Mapping

import numpy as np
import pandas as pd

from .._base.described import Cause
from .._base.quantities import Quantity
from .._base.text import human, print_table
from .._figures import figures, report_figures
from .._figures.report_page import Section, Table, caption
from .subject import Tables, by_quantity, once, points_in

# What each adds to those under way.
FAULTS = {
    "crash": 1,
    "stop": 1,
    "link-down": 1,
    "partition": 1,
    "freeze": 1,
    "restart": -1,
    "link-down-ended": -1,
    "partition-ended": -1,
    "freeze-ended": -1,
}
LOST = "connection-lost"
RESTORED = "connection-restored"
OVERFLOW = "backlog-overflow"
LONGEST_BACKOFF = 120.0  # [s] of TCP: a link that has been up for longer ends no more connections
CLIENTS = r"reconnect\.(?:(.+)\.)?clients"  # the quantity of all clients, or of those of a role
MAX_CURVES = 8
TITLE = "reconnects: time from the end of a broker outage until each client receives its CONNACK"
COLUMNS = ("clients", "p50", "p95", "last client", "backlog drops")


def waits(events: pd.DataFrame, brokers: Mapping[str, str]) -> pd.DataFrame:
    """A row for each outage of a broker and each client that lost its connection by it.

    @param events of one run; with `cause_code`, if a broker may have refused clients
    @param brokers by the name of each, the broker that it is bridged to; empty for none
    @return `ended`: when the outage did [s]; `wait`: from then until the client was served [s], no
        number for never; `node`: the client
    """
    events = events[events["event"].isin((*FAULTS, LOST, RESTORED))]
    events = events.astype({"node": str, "peer": str})
    is_fault = events["event"].isin(FAULTS)
    faults = events[is_fault & events["node"].isin(list(brokers))]
    connections = events[~is_fault]
    by_peer = connections.groupby("peer").indices
    found = [pd.DataFrame({"ended": [], "wait": [], "node": []})]
    for broker, of_broker in faults.groupby("node"):
        rows = connections.iloc[by_peer.get(broker, [])]
        # A bridge is the client of the broker that it leads to, and not the other way round.
        gaps = _gaps(rows[rows["node"] != brokers[str(broker)]])
        found.append(_waits_after(_outages(of_broker), gaps))
    return pd.concat(found, ignore_index=True)


def _waits_after(outages: list[tuple[float, float]], gaps: pd.DataFrame) -> pd.DataFrame:
    """Return the rows of `waits` for one broker. Of a client's gaps, an outage has the first that
    began before its horizon and was not closed before its end.
    """
    ends, horizons = np.array(outages, dtype=float).reshape(-1, 2).T
    restored = gaps["restored"].to_numpy(dtype=float)
    # Both times ascend, so the outages of a gap are those from `first` to before `stop`.
    stop = np.searchsorted(ends, np.nan_to_num(restored, nan=math.inf), side="right")
    taken = pd.Series(stop).groupby(gaps["node"].to_numpy()).shift(fill_value=0).to_numpy()
    first = np.maximum(np.searchsorted(horizons, gaps["lost"].to_numpy(), side="right"), taken)
    counts = np.maximum(stop - first, 0)
    gap = np.repeat(np.arange(len(gaps)), counts)
    outage = first[gap] + np.arange(len(gap)) - (np.cumsum(counts) - counts)[gap]
    order = np.argsort(outage, kind="stable")
    gap, ended = gap[order], ends[outage[order]]
    return pd.DataFrame(
        {"ended": ended, "wait": restored[gap] - ended, "node": gaps["node"].to_numpy()[gap]}
    )


def _outages(faults: pd.DataFrame) -> list[tuple[float, float]]:
    """When each outage of a node ended [s], and until when a lost connection is its fault.

    Both are infinite for an outage that lasts until the end of the run.
    """
    outages: list[tuple[float, float]] = []
    depth = 0
    has_crashed = False
    for time, event in zip(faults["time_s"], faults["event"]):
        if depth == 0 and outages:
            outages[-1] = outages[-1][0], min(outages[-1][1], time)
        has_crashed = event in ("crash", "stop") or has_crashed and depth > 0
        depth += FAULTS[event]
        if depth == 0:
            outages.append((time, math.inf if has_crashed else time + LONGEST_BACKOFF))
    if depth > 0:
        outages.append((math.inf, math.inf))
    return outages


def _gaps(rows: pd.DataFrame) -> pd.DataFrame:
    """Return when each client `lost` its connection to a broker and had it `restored`, in order.

    @param rows the events of both kinds with that broker
    """
    gaps = pd.DataFrame(
        {
            "node": rows["node"],
            "lost": rows["time_s"],
            "restored": rows.groupby("node")["time_s"].shift(-1),
        }
    )
    # A client that the broker never admits, as with a wrong password, has not lost its connection
    # by an outage.
    is_locked_out = (rows.get("cause_code") == Cause.CONNECT_REFUSED) & gaps["restored"].isna()
    return gaps[(rows["event"] == LOST) & ~is_locked_out]


@once
def _of_points(tables: Tables) -> list[tuple[int, pd.DataFrame, pd.DataFrame]]:
    """Return each point with clients that an outage cut off, its events, and `waits` with `run`."""
    faults = tables.events[tables.events["event"].isin(FAULTS)]
    faults = faults[tables.of_nodes(faults, "role") == "broker"]
    faults = faults.assign(bridged_to=tables.of_nodes(faults, "broker"))
    faults_by_point = faults.groupby("point").indices
    events_by_point = tables.events.groupby("point").indices
    found = []
    for point in points_in(faults):
        of_point = faults.iloc[faults_by_point[point]]
        brokers = dict(zip(of_point["node"], of_point["bridged_to"]))
        events = tables.events.iloc[events_by_point[point]]
        runs = [waits(of_run, brokers).assign(run=run) for run, of_run in events.groupby("run")]
        rows = pd.concat(runs, ignore_index=True)
        if len(rows):
            found.append((point, events, rows))
    return found


def quantities(tables: Tables) -> Iterator[Quantity]:
    """Yield the quantities of reconnects. Outages of brokers that end together count as one."""
    for point, events, rows in _of_points(tables):
        yield from _of_clients(point, "reconnect", rows)
        counts = events[events["event"] == OVERFLOW].groupby("run")["count"].sum()
        dropped = counts.reindex(rows["run"].unique(), fill_value=0).rename_axis("run")
        yield Quantity(point, "reconnect.dropped", dropped, dropped.index.to_frame())
        roles = tables.of_nodes(rows.assign(point=point), "role")
        if roles.nunique() > 1:
            for role, of_role in rows.groupby(roles):
                yield from _of_clients(point, f"reconnect.{role}", of_role)


def _of_clients(point: int, name: str, rows: pd.DataFrame) -> Iterator[Quantity]:
    yield Quantity(point, f"{name}.wait", rows["wait"].fillna(math.inf), rows)
    yield Quantity(point, f"{name}.success", rows["wait"].notna(), rows)
    storms = rows.groupby(["run", "ended"])["wait"].agg(["size", "count", "max"]).reset_index()
    yield Quantity(point, f"{name}.clients", storms["size"], storms)
    last = storms["max"].where(storms["count"] == storms["size"], math.inf)
    yield Quantity(point, f"{name}.last", last, storms)


def _cells(
    found: Mapping[tuple[int, str], Mapping[str, Any]], point: int, name: str = "reconnect"
) -> list[str]:
    """The COLUMNS of a point.

    @param found the summary, `by_quantity`
    @param name in front of the quantities
    """
    wait, last = found[point, f"{name}.wait"], found[point, f"{name}.last"]
    asked = wait["count"]
    if missing := round(asked * (1 - found[point, f"{name}.success"]["mean"])):
        times = ["", "", f"{missing:,} of {asked:,} never reconnected"]
    else:
        mean, longest = human(last["mean"], "s"), human(last["max"], "s")
        times = [
            human(wait["p50"], "s"),
            human(wait["p95"], "s"),
            mean if mean == longest else f"{mean} (max {longest})",
        ]
    clients, dropped = found[point, f"{name}.clients"], found.get((point, f"{name}.dropped"))
    return [f"{clients['mean']:,.0f}", *times, f"{dropped['mean']:,.0f}" if dropped else ""]


def rows_of(tables: Tables, summary: pd.DataFrame) -> list[list[str]]:
    """A row of cells for each point at which clients lost a broker."""
    found = by_quantity(summary)
    return [
        [*tables.values[point], *_cells(found, point)]
        for point in points_in(summary)
        if (point, "reconnect.clients") in found
    ]


def _table(tables: Tables, summary: pd.DataFrame) -> Table:
    """The same, with a further row for each role where the clients have several."""
    found = by_quantity(summary)
    named = []
    for point, name in found:
        match = re.fullmatch(CLIENTS, name)
        if not match or (point, "reconnect.clients") not in found:
            continue
        if (point, f"{name.removesuffix('clients')}success") in found:
            named.append((point, match[1] or ""))
    if not any(role for _, role in named):
        return Table([*tables.names, *COLUMNS], rows_of(tables, summary), len(tables.keys))
    rows = []
    for point, role in named:
        cells = _cells(found, point, f"reconnect.{role}".rstrip("."))
        rows.append([*tables.values[point], role or "all", *cells])
    return Table([*tables.names, "role", *COLUMNS], rows, len(tables.keys) + 1)


def print_reconnects(tables: Tables, summary: pd.DataFrame) -> None:
    """Print how long the clients took, by point and role, if a broker had an outage."""
    if (table := _table(tables, summary)).rows:
        print_table(TITLE, table.head, table.rows, texts=("role",))


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report, with how many were served when."""
    if not (table := _table(tables, summary)).rows:
        return
    labels = tables.marked_labels(summary)
    served = {labels[point]: rows["wait"] for point, _, rows in _of_points(tables)}
    points = [point for point, label in labels.items() if label in served]
    by_point = figures.colours_of_points(tables.values, tables.keys, points)
    colours = {labels[point]: by_point[point] for point in points if len(served) <= MAX_CURVES}
    curves = [_curve(label, served[label], colour) for label, colour in colours.items()]
    figure = report_figures.over_time(
        curves,
        "Clients reconnected after the outage",
        {"range": [0, 101], "title": report_figures.title("clients [%]")},
    )
    yield Section(
        "Reconnects",
        caption(TITLE),
        {"reconnects": figure} if curves else None,
        list(colours.items()) if len(curves) > 1 else (),
        is_wide=True,
        tables=[table],
    )


def _curve(label: str, wait: pd.Series, colour: str) -> report_figures.Figure:
    """The share of the clients that were served, over time."""
    times = np.sort(wait.dropna().to_numpy())
    shown = np.unique(
        np.linspace(0, len(times) - 1, min(len(times), figures.MAX_STEPS)).round().astype(int)
    )
    return {
        "type": "scatter",
        "mode": "lines",
        "name": label,
        "legendgroup": label,
        "x": report_figures.shortened([0, *times[shown]]),
        "y": report_figures.shortened([0, *(100 * (shown + 1) / len(wait))]),
        "line": {"shape": "hv", "color": colour, "width": 1.8},
        "hovertemplate": "%{y} % after %{x} s<extra></extra>",
    }
