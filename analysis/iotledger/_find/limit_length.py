# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How long a trial has to last: that follows from the scenario and from the condition."""

from __future__ import annotations

import math
import re
from typing import Any, Mapping, NamedTuple

from .._base.points import parse_quantity
from .._results.conditions import Demand
from .._subjects.failures import groups_of

Tree = Mapping[str, Any]  # a resolved scenario, each value as its text

SHORTEST = 12  # [s] of load. A queue that gets 2 % too much has grown by a quarter of a second then
PERIODS = 6  # messages of a publisher, or blocks at their timeout, in a trial at least
# Peers work more cheaply in larger batches, so a ledger's queues settle slowly: within some times
# the latency that they settle at. A round lasts so many times the latency that is allowed, unless
# that makes too many transactions.
SETTLING, MOST_TRANSACTIONS = 25, 30_000
# A group of publishers cannot move a percentile if its shares of the messages and of the bytes are
# both this small a part of the share that lies beyond the percentile.
NEGLIGIBLE = 0.1
OTHER_LOADS = (
    "devices",
    "keyVerification",
    "fabric",
    "platform",
    "serve",
)  # sections with a timing of their own


def number(text: Any) -> float:
    """A value of a scenario in its base unit; 0 if it is no quantity."""
    quantity = parse_quantity(text)
    return quantity[0] if quantity else 0.0


def has_faults(tree: Tree) -> bool:
    """Whether something happens at a time of its own, which a shorter run would miss or give more
    weight.
    """
    return bool(tree.get("faults") or tree.get("faultSchedule", {}).get("program"))


def batch_timer(tree: Tree) -> tuple[str, float]:
    """The key of the timer that cuts a ledger's blocks, and its value [s]."""
    fabric = tree["fabric"]
    if fabric.get("OrdererType") == "BFT":
        return "fabric.SmartBFT.RequestBatchMaxInterval", number(
            fabric["SmartBFT"]["RequestBatchMaxInterval"]
        )
    return "fabric.BatchTimeout", number(fabric["BatchTimeout"])


class _Group(NamedTuple):
    """Publishers with periodic or Poisson arrivals."""

    period: float  # [s] in which each sends a message
    messages: float  # [1/s]
    payload: float  # [B/s]
    is_received: bool  # all its messages have a subscriber


def _groups(tree: Tree) -> list[_Group]:
    filters = [
        own
        for group in groups_of(tree, "traffic", "subscribers")
        if number(group["count"])
        for own in group.get("topics") or ["#"]
    ]
    found = []
    for group in groups_of(tree, "traffic", "publishers"):
        interval = number(group.get("interval"))
        rate = number(group["count"]) / interval if interval else 0.0
        found.append(
            _Group(
                max(interval, number(group.get("jitter"))),
                rate,
                rate * number(group["payload"]),
                any(_matches(own, group["topic"]) for own in filters),
            )
        )
    return found


def _matches(topic_filter: str, topic: str) -> bool:
    """MQTT 5.0, section 4.7."""
    pattern = (
        re.escape(topic_filter)
        .replace(r"\+", "[^/]*")
        .replace(r"/\#", "(/.*)?")
        .replace(r"\#", ".*")
    )
    return re.fullmatch(pattern, topic) is not None


def of_traffic(tree: Tree, demand: Demand) -> float:
    """For how long publishers have to go on to show all that the condition asks [s]; infinite: as
    written.
    """
    groups = _groups(tree)
    received, payload = sum(own.messages for own in groups if own.is_received), sum(
        own.payload for own in groups
    )
    if (
        not received
        or not demand.is_steady
        or has_faults(tree)
        or any(name in tree for name in OTHER_LOADS)
        or any(
            own["arrivals"] not in ("periodic", "poisson")
            for own in groups_of(tree, "traffic", "publishers")
        )
    ):
        return math.inf
    least = 0.0 if demand.loss else NEGLIGIBLE * demand.tail  # each group has a loss of its own
    periods = [
        own.period
        for own in groups
        if own.messages and (own.messages >= least * received or own.payload >= least * payload)
    ]
    if tree["mqtt"].get("persistence") == "true":
        periods.append(number(tree["mqtt"].get("autosaveInterval")))
    return max(SHORTEST, PERIODS * max(periods, default=0.0), demand.samples / received)


def left_out(tree: Tree) -> list[str]:
    """The groups of publishers that may send nothing within `traffic.duration`."""
    return [
        f"traffic.publishers[{place}]"
        for place, own in enumerate(_groups(tree))
        if own.messages and own.period > number(tree["traffic"]["duration"])
    ]


def of_round(tree: Tree, rate: float, written: float, demand: Demand) -> float:
    """For how long a round has to send [s].

    @param rate [1/s]
    @param written its length in the scenario [s]
    """
    settled = max(
        SHORTEST,
        PERIODS * batch_timer(tree)[1],
        min(SETTLING * demand.latency, MOST_TRANSACTIONS / rate),
    )
    is_whole = (
        has_faults(tree)
        or not demand.is_steady
        or any(name in tree for name in ("traffic", "devices"))
    )
    return max(settled, written if is_whole else min(demand.samples / rate, written))


def written_round(own: Tree) -> float:
    """How long a round sends [s]; 0 if that depends on the run."""
    rate = number(own.get("rateControl", {}).get("opts", {}).get("tps"))
    return number(own.get("txDuration")) or (number(own.get("txNumber")) / rate if rate else 0.0)


def of_run(tree: Tree) -> float:
    """About how much time a run simulates [s]; 0 if the scenario does not tell."""
    return max(
        sum(map(written_round, tree.get("workload", {}).get("rounds") or ())),
        *(
            number(tree.get(name, {}).get("duration"))
            for name in ("traffic", "devices", "platform")
        ),
    )
