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
from .._subjects import battery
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
# Keys that set the time between a node's messages.
INTERVAL = re.compile(r"(traffic|platform|devices)\..*\.(interval|period)")
# The key of each section's groups of senders, and their role.
SENDERS = {
    "traffic": ("publishers", "publisher"),
    "platform": ("applications", "application"),
}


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
        topic_filter
        for group in groups_of(tree, "traffic", "subscribers")
        if number(group["count"])
        for topic_filter in group.get("topics") or ["#"]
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
                any(_matches(topic_filter, group["topic"]) for topic_filter in filters),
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
    received = sum(group.messages for group in groups if group.is_received)
    payload = sum(group.payload for group in groups)
    if (
        not received
        or not demand.is_steady
        or has_faults(tree)
        or any(name in tree for name in OTHER_LOADS)
        or any(
            group["arrivals"] not in ("periodic", "poisson")
            for group in groups_of(tree, "traffic", "publishers")
        )
    ):
        return math.inf
    least = 0.0 if demand.loss else NEGLIGIBLE * demand.tail  # each group has a loss of its own
    periods = [
        group.period
        for group in groups
        if group.messages
        and (group.messages >= least * received or group.payload >= least * payload)
    ]
    if tree["mqtt"].get("persistence") == "true":
        periods.append(number(tree["mqtt"].get("autosaveInterval")))
    return max(SHORTEST, PERIODS * max(periods, default=0.0), demand.samples / received)


def left_out(tree: Tree) -> list[str]:
    """The groups of publishers that may send nothing within `traffic.duration`."""
    return [
        f"traffic.publishers[{place}]"
        for place, group in enumerate(_groups(tree))
        if group.messages and group.period > number(tree["traffic"]["duration"])
    ]


def of_batteries(tree: Tree, key: str, value: float) -> dict[str, float]:
    """Return how long each section has to run to tell the life of its nodes' batteries [s].

    It follows BatteryRecorder.

    @param key the name of the searched key
    @param value of that key
    """
    hosts = {name: host for name, host in tree["hosts"].items() if "battery" in host}
    keep_alive = number(tree.get("mqtt", {}).get("keepAlive"))
    found = {}
    for section, (name, role) in SENDERS.items():
        if role in hosts or any("nodes" in host for host in hosts.values()):
            found[section] = max(
                (
                    _of_group_batteries(group, keep_alive if section == "traffic" else 0.0)
                    for group in groups_of(tree, section, name)
                    if number(group["count"])
                ),
                default=0.0,
            )
    if "subscriber" in hosts:
        found["traffic"] = max(
            found.get("traffic", 0.0), battery.needed_duration(0.0, "", keep_alive)
        )
    # Only the key tells a program's cycle.
    if key.startswith("devices.") and INTERVAL.fullmatch(key):
        needed = battery.needed_duration(value, "irregular", 0.0)
        found["devices"] = needed + number(tree["devices"]["startSpread"])
    return {section: math.ceil(seconds) for section, seconds in found.items() if seconds}


def _of_group_batteries(group: Tree, keep_alive: float) -> float:
    sleeps, arrivals = group.get("sleep") == "true", group["arrivals"]
    cycle = number(group.get("interval")) * (number(group["batch"]) if sleeps else 1)
    if sleeps or (arrivals == "periodic" and number(group.get("qos"))):
        keep_alive = 0.0
    if arrivals == "periodic":
        return battery.needed_duration(
            cycle, "irregular" if number(group["jitter"]) else "periodic", keep_alive
        )
    if arrivals == "bursts":
        cycle = number(group["burstLength"]) + number(group["pause"])
    return (
        battery.needed_duration(cycle, "random", keep_alive)
        if arrivals in ("poisson", "bursts")
        else 0.0
    )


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


def written_round(workload_round: Tree) -> float:
    """How long a round sends [s]; 0 if that depends on the run."""
    rate = number(workload_round.get("rateControl", {}).get("opts", {}).get("tps"))
    return number(workload_round.get("txDuration")) or (
        number(workload_round.get("txNumber")) / rate if rate else 0.0
    )


def of_run(tree: Tree) -> float:
    """About how much time a run simulates [s]; 0 if the scenario does not tell."""
    return max(
        sum(map(written_round, tree.get("workload", {}).get("rounds") or ())),
        *(
            number(tree.get(name, {}).get("duration"))
            for name in ("traffic", "devices", "platform")
        ),
    )
