# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Why messages are late or lost without saturation: a device sleeps, or a NAT has dropped it."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base import causes
from .._base.described import FAULTS, Cause
from .._base.text import human, noun
from .._store.measures import IN_FLIGHT
from .failures import name_all
from .subject import Tables

UNREACHED = (
    Cause.CONNECTION_LOST,
    Cause.MESSAGE_DROPPED,
    Cause.MESSAGE_TIMEOUT,
    Cause.SUBSCRIBER_NOT_SUBSCRIBED,
)


def notes(tables: Tables) -> Iterator[str]:
    """A sentence or two for each of these reasons, from all points."""
    if text := tell_timeouts(tables):
        yield (
            f"Connections were cut short: {text}. QoS 1 and 2 messages then wait for the next "
            "connection, and QoS 0 messages are lost."
        )
    if text := tell_nat(tables):
        rows = tables.events[tables.events["event"] == "nat-timeout"]
        remedy = "" if _are_parties(tables, rows) else "; see mqtt.keepAlive"
        yield f"Messages can be late or lost because of {text}{remedy}."
    if nodes := _unreachable(tables):
        yield (
            f"Messages for {name_all(nodes, {})} failed. With psm: true, a sleeping modem is "
            "unreachable until it next sends."
        )
    if nodes := _never_connecting(tables):
        yield (
            f"Messages of {name_all(nodes, {})} were still waiting for a connection at the end. Is "
            "node.connect() missing? After deep_sleep or disconnect, a publish does not complete "
            "until the program reconnects."
        )


def tell_timeouts(tables: Tables) -> str:
    """Name the devices that went offline before their work was done, and the setting that did it.

    The text is empty if there are none. A device that cannot connect during a fault is left out,
    because a longer timeout is not the remedy.
    """
    events = tables.events
    codes = events["cause_code"]
    is_unconnected = (codes == Cause.OFFLINE_UNCONNECTED) & ~_has_faults(tables, events)
    rows = events[(codes == Cause.OFFLINE_UNDELIVERED) | is_unconnected]
    if rows.empty:
        return ""
    is_publisher = tables.of_nodes(rows, "section") == "traffic"
    if is_publisher.any():
        rows = rows[is_publisher]
        key = "traffic.publishers.awakeTimeout"
    else:
        key = "the timeout of deep_sleep or disconnect"
    has_connected = (rows["cause_code"] == Cause.OFFLINE_UNDELIVERED).any()
    work = "deliver all messages" if has_connected else "connect"
    return f"{key} expired before {name_all(rows['node'].unique(), {})} could {work}"


def tell_nat(tables: Tables) -> str:
    """Describe the idle connections that NATs dropped at the worst point; empty without any."""
    rows = tables.events[tables.events["event"] == "nat-timeout"]
    if rows.empty:
        return ""
    rows = rows[rows["point"] == rows.groupby("point").size().idxmax()]
    dropped = "mappings" if _are_parties(tables, rows) else "connections"
    return (
        f"a NAT, which dropped {len(rows):,} {noun(len(rows), dropped)} of "
        f"{name_all(rows['node'].unique(), {})}{tables.tell_place(rows)} after "
        f"{human(rows['seconds'].min(), 's')} without traffic (natTimeout)"
    )


def _are_parties(tables: Tables, rows: pd.DataFrame) -> bool:
    """Whether all rows are of a scheme's parties, which need not use MQTT or connections."""
    return bool((tables.of_nodes(rows, "section") == "authentication").all())


def _has_faults(tables: Tables, rows: pd.DataFrame) -> pd.Series[bool]:
    """Whether the point of each row has any."""
    return rows["point"].isin(tables.events.loc[tables.events["event"].isin(FAULTS), "point"])


def _unreachable(tables: Tables) -> set[str]:
    """The subscribers in power saving mode at whose end messages failed."""
    rows = tables.balance
    rows = rows[
        rows["cause"].isin(causes.texts_of(*UNREACHED)) & (rows["node"] == rows["subscriber"])
    ]
    return set(rows.loc[tables.of_nodes(rows, "psm") == 1, "node"])


def _never_connecting(tables: Tables) -> set[str]:
    """Return devices whose messages wait for a connection that no fault or network has ended."""
    rows, events = tables.balance, tables.events
    rows = rows[
        (rows["outcome"] == IN_FLIGHT)
        & rows["cause"].isin(causes.texts_of(Cause.PUBLISHER_NOT_CONNECTED))
        & ~_has_faults(tables, rows)
    ]
    lost = events[events["event"] == "connection-lost"]
    hit = set(zip(lost["point"], lost["node"]))
    rows = rows[tables.of_nodes(rows, "section") == "devices"]
    return {node for point, node in zip(rows["point"], rows["node"]) if (point, node) not in hit}
