# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the rows of a table tell, each by itself: the quantities of summary.csv, and how things ended.

Since no row needs another, a table is measured piece by piece, however long it is (`whole`).
"""

from __future__ import annotations

from typing import Callable, Iterable, Iterator, NamedTuple, Sequence

import numpy as np
import pandas as pd

from .._base.quantities import Quantity

OK = "ok"  # the outcome of what came to a good end
IN_FLIGHT = "in-flight"  # that of a message that was still under way at the end

# Operations of key verification, in the order in which tables show them, and the parts of their latency.
OPERATIONS = ("register", "topic-register", "topic-subscribe", "pubcheck", "datasend", "topic-send")
PARTS = ("keygen", "crypto", "network", "broker", "device")
ANSWERED = (OK, "mismatch")
ATTACKED = ("accepted", "refused")  # outcomes of attacks, which take no time

# The stages of a ledger's transaction: name, begin and end.
STAGES = (("retry", "submit_s", "attempt_s"), ("endorse", "attempt_s", "endorsed_s"),
          ("submit", "endorsed_s", "ordered_s"), ("commit", "ordered_s", "committed_s"))

# The steps of the paper's figure 4, as parts of the latency: each ends when its column says.
# Those by way of a gateway take no time without one, nor storing and retrieving data without a store.
REQUEST_STEPS = {"to-broker": "broker_s", "to-gateway": "gateway_s", "gateway": "forwarded_s",
                 "query": "queried_s", "store": "stored_s", "ask": "requested_s",
                 "ask-order": "request_ordered_s",
                 "ask-commit": "request_committed_s", "ask-notice": "request_notified_s",
                 "ask-fetch": "request_fetched_s", "retrieve": "retrieved_s", "act": "acted_s",
                 "answer": "responded_s",
                 "answer-order": "response_ordered_s", "answer-commit": "response_committed_s",
                 "answer-notice": "response_notified_s", "answer-fetch": "response_fetched_s",
                 "answer-delivery": "delivered_s"}

# Resources: what counts in total, and roles that are no nodes, as they run on another's.
TOTALS = (("received", "rx_bytes"), ("sent", "tx_bytes"), ("written", "disk_write_bytes"),
          ("read", "disk_read_bytes"))
PROGRAMS = ("chaincode",)
# Joules: what follows the name of a quantity for the whole and for each part, and the column.
JOULES = (("", "energy_j"), (".idle", "idle_j"), (".busy", "busy_j"), (".radio", "radio_j"))


def in_order(operations: Iterable[str]) -> list[str]:
    """Operations' names as tables show them: the known ones first, others by name."""
    names = set(operations)
    return ([name for name in OPERATIONS if name in names]
            + sorted(name for name in names if name not in OPERATIONS))


def of_operations(rows: pd.DataFrame) -> Iterator[Quantity]:
    """Latency, its parts, size and success of each kind of operation; of an attack whether it was refused."""
    for point, own in rows.groupby("point"):
        for name in in_order(own["operation"]):
            meant = own[own["operation"] == name]
            if meant["outcome"].isin(ATTACKED).all():
                yield Quantity(point, f"{name}.refused", "1", meant["outcome"] == "refused", meant)
                continue
            answered = meant[meant["outcome"].isin(ANSWERED)]
            for quantity in ("latency", *PARTS):
                yield Quantity(point, f"{name}.{quantity}", "s", answered[f"{quantity}_s"], answered)
            yield Quantity(point, f"{name}.bytes", "B", meant["bytes"], meant)
            yield Quantity(point, f"{name}.success", "1", meant["outcome"] == OK, meant)


def is_pending(rows: pd.DataFrame) -> pd.Series:
    """Whether each is a message that has neither arrived nor failed: it is in flight, and nothing blocks its way."""
    return (rows["outcome"] == IN_FLIGHT) & (rows["cause"] == "") if "cause" in rows else pd.Series(False, rows.index)


def of_ends(rows: pd.DataFrame, name: str, ratio: str) -> Iterator[Quantity]:
    """The latency of what came to a good end, and the share of that. @param name in front of both
    @param ratio what the share is called"""
    for point, own in rows.groupby("point"):
        good = own[own["outcome"] == OK]
        yield Quantity(point, f"{name}.latency", "s", good["latency_s"], good)
        yield Quantity(point, f"{name}.{ratio}", "1", (own["outcome"] == OK).astype(float).mask(is_pending(own)), own)


def of_publishes(rows: pd.DataFrame) -> Iterator[Quantity]:
    """Latency and success of the messages of each group of devices."""
    for group, own in rows.groupby("group", sort=False):
        yield from of_ends(own, f"{group}.publish", "success")


def of_deliveries(rows: pd.DataFrame) -> Iterator[Quantity]:
    """Publish-to-receive latency and delivery of the messages of each group of publishers."""
    for group, own in rows.groupby("group"):
        yield from of_ends(own, f"{group}.message", "delivery")


def of_requests(rows: pd.DataFrame) -> Iterator[Quantity]:
    """Latency and success of requests of the platform, and the steps of those that were done."""
    yield from of_ends(rows, "request", "success")
    for point, own in rows[rows["outcome"] == OK].groupby("point"):
        begin = "start_s"
        for step, end in REQUEST_STEPS.items():
            yield Quantity(point, f"request.{step}", "s", own[end] - own[begin], own)
            begin = end


def of_transactions(rows: pd.DataFrame) -> Iterator[Quantity]:
    """Latency, its stages, success and size of the transactions and queries of each round."""
    for (point, label), own in rows.groupby(["point", "round"], sort=False):
        good = own[own["success"]]
        yield Quantity(point, f"{label}.latency", "s", good["latency_s"], good)
        writes = good[good["kind"] == "write"]
        for stage, begin, end in STAGES:
            yield Quantity(point, f"{label}.{stage}", "s", writes[end] - writes[begin], writes)
        reads = good[good["kind"] == "read"]
        yield Quantity(point, f"{label}.evaluate", "s", reads["latency_s"], reads)
        yield Quantity(point, f"{label}.success", "1", own["success"], own)
        endorsed = own[own["envelope_bytes"] > 0]
        yield Quantity(point, f"{label}.envelope", "B", endorsed["envelope_bytes"], endorsed)


def measured(samples: pd.DataFrame) -> pd.DataFrame:
    """The rows of resources.csv that count: not those of a time in which the run only waited for a timeout.

    Earlier releases wrote no `measured_s`, and measured all the time."""
    lengths = samples["measured_s"].fillna(samples["time_s"] - samples["begin_s"])
    return samples.assign(measured_s=lengths)[lengths > 0]


def of_hosts(samples: pd.DataFrame) -> Iterator[Quantity]:
    """How much of the hosts of each role was in use, and of what memory."""
    for (point, role), own in samples.groupby(["point", "role"]):
        yield Quantity(point, f"{role}.cpu", "1", own["cpu_util"], own)
        yield Quantity(point, f"{role}.memory", "B", own["memory_bytes"], own)


def of_energy(samples: pd.DataFrame) -> Iterator[Quantity]:
    """The joules of a node of each role in a whole run, and its mean power. @param samples all of each node"""
    columns = [column for _, column in JOULES]
    groups = samples.dropna(subset=columns, how="all").groupby(["point", "run", "node", "role"], sort=False)
    used = groups[columns].sum(min_count=1).assign(length=groups["measured_s"].sum()).reset_index()
    for (point, role), nodes in used.groupby(["point", "role"]):
        for part, column in JOULES:
            yield Quantity(point, f"energy.{role}{part}", "J", nodes[column], nodes)
        yield Quantity(point, f"energy.{role}.power", "W", nodes["energy_j"] / nodes["length"], nodes)


def of_nodes(samples: pd.DataFrame, workload: pd.DataFrame) -> Iterator[Quantity]:
    """What the nodes and programs of each role used while a workload lasted. @param samples all of each node
    @param workload its `begin` and `end` [s] by point and run"""
    for (point, role), nodes in _usage_of(samples, workload).groupby(["point", "role"]):
        if role in PROGRAMS:
            yield Quantity(point, f"{role}.cpu_time", "s", nodes["cpu_time"], nodes)
            continue
        yield Quantity(point, f"{role}.cpu", "1", nodes["cpu"], nodes)
        yield Quantity(point, f"{role}.cpu_time", "s", nodes["cpu_time"], nodes)
        yield Quantity(point, f"{role}.memory", "B", nodes["memory"], nodes)
        for name, _ in TOTALS:
            yield Quantity(point, f"{role}.{name}", "B", nodes[name], nodes)


def _usage_of(samples: pd.DataFrame, workload: pd.DataFrame) -> pd.DataFrame:
    """What each node and program used in each run's workload: a row with the columns `point`,
    `run`, `node`, `role`, `cpu`, `cpu_time`, `memory` and those of TOTALS."""
    rows = samples.merge(workload.reset_index(), on=["point", "run"])
    rows["weight"] = (np.minimum(rows["time_s"], rows["end"])
                      - np.maximum(rows["begin_s"], rows["begin"]))
    rows = rows[rows["weight"] > 0]
    rows = rows.assign(cpu=rows["cpu_util"] * rows["weight"],
                       memory=rows["memory_bytes"] * rows["weight"])
    groups = rows.groupby(["point", "run", "node", "role"], sort=True)
    weight = groups["weight"].sum()
    usage = pd.DataFrame({"cpu": groups["cpu"].sum() / weight,
                          "cpu_time": groups["process_cpu_s"].sum(min_count=1),
                          "memory": groups["memory"].sum() / weight,
                          **{name: groups[column].sum() for name, column in TOTALS}})
    return usage.reset_index()


class Kind(NamedTuple):
    """What the rows of a table have in common that each tell of something that ended."""

    quantities: Callable[[pd.DataFrame], Iterator[Quantity]]
    begin: str  # column: when it began
    ended: Callable[[pd.DataFrame], pd.Series]  # when it ended [s]; of what takes no time, no number
    is_good: Callable[[pd.DataFrame], pd.Series]  # whether it came to a good end
    words: Sequence[str]  # columns that say what it was and how it ended
    whom: str  # column: whom it hit if it ended badly


def _message_ended(rows: pd.DataFrame) -> pd.Series:
    """When each message arrived [s]; one that failed, when it was sent."""
    return (rows["sent_s"] + rows["latency_s"].fillna(0.0)).mask(is_pending(rows))


KINDS = {
    "operations": Kind(
        of_operations, "start_s", lambda rows: rows["end_s"].mask(rows["outcome"].isin(ATTACKED)),
        lambda rows: rows["outcome"].isin(ANSWERED), ("operation", "outcome"), "source"),
    "telemetry": Kind(
        lambda rows: of_ends(rows, "telemetry", "delivery"), "sent_s", _message_ended,
        lambda rows: rows["outcome"] == OK, ("outcome",), "publisher"),
    "deliveries": Kind(
        of_deliveries, "sent_s", _message_ended, lambda rows: rows["outcome"] == OK, ("group", "outcome"), "subscriber"),
    "publishes": Kind(
        of_publishes, "start_s", lambda rows: rows["start_s"] + rows["latency_s"].fillna(0.0),
        lambda rows: rows["outcome"] == OK, ("group", "outcome"), "node"),
    "requests": Kind(
        of_requests, "start_s", lambda rows: rows["start_s"] + rows["latency_s"],
        lambda rows: rows["outcome"] == OK, ("outcome", "code"), "application"),
    "streams": Kind(
        lambda rows: of_ends(rows, "stream", "success"), "start_s", lambda rows: rows["end_s"],
        lambda rows: rows["outcome"] == OK, ("outcome", "detail"), "viewer"),
    "transactions": Kind(
        of_transactions, "submit_s", lambda rows: rows["end_s"], lambda rows: rows["success"],
        ("round", "code"), "client"),
}
