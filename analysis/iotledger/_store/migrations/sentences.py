# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads the fields, causes and faults of events out of the sentences of the first releases."""

from __future__ import annotations

import math
import re
from collections import Counter
from typing import Any, Mapping, Sequence

import pandas as pd

from ..._base import causes
from ..._base.described import ATTACKS, FAULTS, Cause
from ..._base.points import parse_quantity

FIELDS = ("peer", "channel", "round", "count", "seconds", "code", "cause")  # of events.csv
OF_CAUSE = ("event", "cause", "cause_code", "message", "events")
OF_FAULT = ("type", "node", "begin_s", "end_s")
# How b5a53e74 and earlier releases worded the events that the analysis reads, as far as it reads
# them.
SENTENCES = {
    "backlog-overflow": r"(?P<count>\d+) ",
    "commits-resumed": r"(?P<channel>\S+)",
    "connection-lost": r"(?P<peer>\S+?)(?:: (?P<cause>.*))?$",
    "connection-restored": r"(?P<peer>\S+)$",
    "failed": r"(?P<round>.*?) (?P<count>\d+) (?P<code>[A-Z_]+)(?:: ?(?P<cause>.*))?$",
    "leader-elected": r"(?P<channel>\S+)",
    "messages-lost": r"(?P<channel>\S+) (?P<count>\d+)",
    "refused": r".*?: (?P<cause>.*)",
    "rejected": r"(?P<channel>\S+) block \d+: (?P<code>\w+)",
    "telemetry-heard": r"(?P<seconds>\d+(?:\.\d+)?)",
    "telemetry-lost": r"(?P<count>\d+) (?P<cause>.*)",
}
# How d7b8fd1f and earlier releases, which have no causes.csv, worded errors of gRPC and Fabric.
NEXT_NODE = r"; \S+:\d+: "
CHAINCODE_ERROR = re.compile(
    rf"(?s)chaincode response \d+, (?:\w+ failed: transaction ID: \w+: )?(.+?)(?:{NEXT_NODE}|$)"
)
CHAINCODE_ERRORS = {
    Cause.UNKNOWN_FUNCTION: "not found in contract|Contract not found|Incorrect number of params",
    Cause.NO_RICH_QUERIES: "not supported for leveldb",
    Cause.UNKNOWN_COLLECTION: r"collection \S+ (could not be found|not defined)",
}
ERRORS = {
    Cause.ENDORSEMENT_MISMATCH: "do not match",
    Cause.CALL_TIMEOUT: "timeout|timed out|deadline exceeded",
    Cause.ENDORSER_LIMIT: "Endorser, exceeding concurrency limit",
    Cause.DELIVER_LIMIT: "Deliver, exceeding concurrency limit",
    Cause.CONCURRENCY_LIMIT: "exceeding concurrency limit",
}
TCP_REFUSED = ("connection-lost", "connection refused")  # elsewhere, a broker refused a CONNECT
# The same releases have no faults.csv. These events end their faults.
ENDED_BY = {
    **dict.fromkeys(("crash", "stop"), "restart"),
    **{name: f"{name}-ended" for name in ("compromise", "forge-endorsement", "replay")},
    **{name: f"{name}-ended" for name in ("degrade", "freeze", "link-down", "partition")},
}
UNENDED = ("alter-data", "replay-token")  # they last, but no event tells their end
OF_ATTACKERS = ("flood", "replay", "revoked-certificate", "sybil")  # no event tells their begin


def read_fields(events: pd.DataFrame) -> pd.DataFrame:
    """Return the FIELDS of some events as text, from their columns `event` and `detail`."""
    fields = pd.DataFrame("", events.index, list(FIELDS))
    for event, rows in events[events["event"].isin(SENTENCES)].groupby("event"):
        for field, values in rows["detail"].str.extract(f"(?s)^{SENTENCES[event]}").items():
            fields.loc[rows.index, field] = values.fillna("")
    return fields


def list_causes(events: pd.DataFrame) -> list[tuple[str, str, str, str, int]]:
    """Return the columns OF_CAUSE for each cause in the events of a run."""
    counts = Counter(zip(events["event"], events["cause"]))
    return [
        (event, cause, *read_cause(event, cause), count)
        for (event, cause), count in counts.items()
        if cause
    ]


def read_cause(event: str, cause: str) -> tuple[str, str]:
    """Return `cause_code` and `message` of causes.csv for a cause that a run stored without them.

    The code is empty if the analysis does not need it.
    """
    if event != "failed":
        if (event, cause) == TCP_REFUSED:
            return Cause.TRANSPORT_REFUSED, ""
        return causes.CODES.get(cause.partition(": ")[0]) or _first_match(ERRORS, cause), ""
    if found := CHAINCODE_ERROR.search(cause):
        return _first_match(CHAINCODE_ERRORS, found[1]) or Cause.CHAINCODE_ERROR, found[1]
    return _first_match({**ERRORS, **CHAINCODE_ERRORS}, cause), re.split(NEXT_NODE, cause)[-1]


def _first_match(patterns: Mapping[str, str], text: str) -> str:
    return next((code for code, pattern in patterns.items() if re.search(pattern, text)), "")


def list_faults(events: pd.DataFrame, planned: Sequence[Mapping[str, Any]]) -> list[list[Any]]:
    """Return the columns OF_FAULT for each fault of a run.

    The events do not say which of several overlapping faults ends, so the oldest one does.
    """
    missed = set(zip(events["event"], events["node"]))
    attacks = [
        fault for fault in planned if fault["type"] in OF_ATTACKERS and not fault.get("node")
    ]
    found: list[list[Any]] = []
    for number, fault in enumerate(attacks, 1):
        kind, node, begin = fault["type"], f"attacker{number}", seconds_of(fault, "at")
        end = begin if kind == "revoked-certificate" else seconds_of(fault, "until") or math.nan
        if (f"{kind}-missed", node) not in missed:
            found.append([kind, node, begin, end])
    origin = 0.0  # from which the times of the faults of nodes count
    lasting: dict[tuple[str, str], list[list[Any]]] = {}  # by the event that ends them, and node
    for time, node, event in zip(events["time_s"], events["node"], events["event"]):
        if periods := lasting.get((event, node)):
            # One event ends all attacks on a node, as each replaces the one before it.
            ends_all = event.removesuffix("-ended") in ATTACKS
            for period in list(periods) if ends_all else periods[:1]:
                period[-1] = time
                periods.remove(period)
        elif event == "load-began":
            origin = time
        elif event in ENDED_BY:
            found.append([event, node, time, math.nan])
            lasting.setdefault((ENDED_BY[event], node), []).append(found[-1])
        elif event in UNENDED:
            ends = [
                seconds_of(fault, "until")
                for fault in planned
                if fault["type"] == event and math.isclose(origin + seconds_of(fault, "at"), time)
            ]
            found.append([event, node, time, origin + max(ends) if any(ends) else math.nan])
        elif event in FAULTS:
            found.append([event, node, time, time])
    return found


def seconds_of(fault: Mapping[str, Any], field: str) -> float:
    """Return a time of a fault or a section in a resolved scenario; 0 if it is not set."""
    seconds, _ = parse_quantity(str(fault.get(field, "0s"))) or (0.0, "s")
    return seconds
