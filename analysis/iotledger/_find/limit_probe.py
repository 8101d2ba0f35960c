# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What holds a sender back while no core, link or disk is busy: a window, a buffer, or a duty
cycle.

load.csv has no row for these. So the trial that failed is run again without each of them, and the
one whose removal helps is the cause.
"""

from __future__ import annotations

import math
from typing import Any, Callable, Iterator, Mapping, NamedTuple, Sequence

from .._base.text import human, percent
from .._results.conditions import Clause
from .._runs.sweeps import SweepError
from .._subjects.failures import groups_of
from . import limit_cause
from .limit_cause import Cause
from .limit_length import Tree, number
from .limit_scenario import Variant
from .limit_trial import Trial

WIDE = 65535  # messages: the largest window that MQTT's packet identifiers allow
RECEIVE_MAXIMUM = 20  # messages: MqttBroker's attribute ReceiveMaximum, which has no key
LARGE = "256MB"  # of a socket buffer
# A removal helps if it leaves no more than this share of a queue's growth, or of a quantity that
# was too high. Next to the limit, any small gain would make the condition hold.
LEFT_OF_GROWTH, LEFT_OF_VALUE = 0.5, 0.8


class Suspect(NamedTuple):
    """Something that may hold a sender back."""

    name: str
    settings: Mapping[str, Any]  # that remove it
    # None: nothing waits for it, but it may be full as soon as another is removed.
    cause: Cause | None


def find(
    over: Trial, clauses: Sequence[Clause], run: Callable[[Variant, str], Trial]
) -> Cause | None:
    """@param over a trial that failed

    @param run makes a run, announced as without that
    @return None: none helps
    """

    def helps(suspect: Suspect) -> bool:
        try:
            variant = over.variant.with_settings(suspect.settings, f"without {suspect.name}")
            return _is_relieved(over, run(variant, suspect.name), clauses)
        except (ValueError, SweepError):  # other keys, or the user's programs, do not allow it
            return False

    tree = over.variant.tree
    suspects = [*_windows(tree, over), *_transport(tree, over)]
    for suspect in (*suspects, *_last_resorts(tree, over)):
        if suspect.cause and helps(suspect):
            return suspect.cause
    names = [suspect.name for suspect in suspects]
    together = Suspect(
        "all of these",
        {key: value for suspect in suspects for key, value in suspect.settings.items()},
        Cause("queue", f"more than one of these at the same load: {', '.join(names)}"),
    )
    return together.cause if len(suspects) > 1 and over.outcome.growth and helps(together) else None


def _is_relieved(over: Trial, probe: Trial, clauses: Sequence[Clause]) -> bool:
    if over.outcome.growth:
        return probe.outcome.growth <= LEFT_OF_GROWTH * over.outcome.growth and (
            probe.outcome.answered >= over.outcome.answered
        )
    return bool(over.broken) and all(
        math.isfinite(after) and after <= LEFT_OF_VALUE * before
        if clause.is_upper
        else clause.holds(after)
        for clause, before, after in zip(clauses, over.measured, probe.measured)
        if clause in over.broken
    )


def _acknowledges(tree: Tree) -> bool:
    """Whether MQTT messages may have QoS 1 or 2."""
    groups = [
        tree.get("mqtt", {}),
        tree.get("platform", {}).get("gateways", {}),
        *groups_of(tree, "traffic", "publishers"),
    ]
    return "mqtt" in tree and (
        "devices" in tree or any(number(group.get("qos")) for group in groups)
    )


def _windows(tree: Tree, over: Trial) -> Iterator[Suspect]:
    if not _acknowledges(tree):
        return
    mqtt = tree["mqtt"]
    outbox = next((use for use in over.outcome.uses if use.kind == "outbox" and use.wait), None)
    yield Suspect(
        "the broker's in-flight window",
        {"mqtt.maxInflightMessages": WIDE},
        limit_cause.of_outbox(outbox) if outbox else None,
    )
    lifted, size, source = (
        {"mqtt.sendMaximum": WIDE},
        int(number(mqtt["sendMaximum"])),
        "mqtt.sendMaximum",
    )
    remedy = "twice mqtt.sendMaximum"
    if mqtt["protocolVersion"] == "5":
        lifted["mqtt.protocolVersion"] = 4
        remedy = remedy if 2 * size <= RECEIVE_MAXIMUM else ""
        if size >= RECEIVE_MAXIMUM:
            size, source = (
                RECEIVE_MAXIMUM,
                "the broker's Receive Maximum, which MQTT 3.1.1 does not have",
            )
    yield Suspect(
        "the clients' in-flight window",
        lifted,
        Cause(
            "queue",
            f"the in-flight window of {_slowest(over) or 'a client'}, which is full: a message "
            f"waits while {size} earlier ones are unacknowledged ({source})",
            remedy,
        ),
    )


def _transport(tree: Tree, over: Trial) -> Iterator[Suspect]:
    network = tree["network"]
    buffers = {
        f"network.tcp.{name}": number(network["tcp"][name])
        for name in ("sendBuffer", "receiveBuffer")
    }
    least = min(filter(None, buffers.values()), default=0.0)
    if least or over.outcome.growth:
        keys = " and ".join(key for key, size in buffers.items() if size == least)
        yield Suspect(
            "the socket buffers' limit",
            dict.fromkeys(buffers, LARGE),
            Cause(
                "queue",
                f"a socket buffer, which is full: TCP sends at most "
                f"{human(least, 'B') if least else 'the autotuning limit of Linux'} "
                f"per round trip ({keys})",
                f"twice {keys}" if least else "",
            ),
        )
    duties = [
        number(link["duty"]) for link in (network["link"], *network["links"]) if "duty" in link
    ]
    if min(duties, default=1.0) < 1:
        share = f" {percent(min(duties))}" if len(set(duties) - {1.0}) == 1 else " a fraction"
        yield Suspect(
            "the duty cycle",
            _of_links(network, ("link",), "duty", "1"),
            Cause(
                "link",
                f"the duty cycle of {_slowest(over) or 'a radio'}, which is exhausted: it may "
                f"send only{share} of the time",
                "twice the duty cycle" if min(duties) <= 0.5 else "",
            ),
        )
    if (
        over.outcome.growth
        and "gateways" in tree.get("platform", {})
        and number(tree["platform"]["gateways"]["count"])
    ):
        yield Suspect(
            "the gateways' call limit",
            dict.fromkeys(("platform.gateways.maxCalls", "fabric.limits.gatewayService"), WIDE),
            Cause("queue", "a gateway's limit on concurrent calls (platform.gateways.maxCalls)"),
        )


def _last_resorts(tree: Tree, over: Trial) -> Iterator[Suspect]:
    """Removals that would also relieve the other suspects."""
    network = tree["network"]
    if over.outcome.growth and any(
        number(link.get("loss")) for link in (network["link"], network["trunk"], *network["links"])
    ):
        yield Suspect(
            "the packet loss",
            _of_links(network, ("link", "trunk"), "loss", "0"),
            Cause("queue", "TCP's congestion window, which is full: packet loss keeps it small"),
        )
    if "traffic" in tree and _acknowledges(tree) and number(tree["mqtt"]["bridgedBrokers"]):
        groups = [{**group, "qos": "0"} for group in groups_of(tree, "traffic", "publishers")]
        yield Suspect(
            "the bridges' in-flight window",
            {"traffic.publishers": groups},
            Cause(
                "queue",
                "the in-flight window of a bridge between brokers, which is full: messages of "
                "QoS 1 and 2 wait for acknowledgements",
            ),
        )


def _of_links(network: Tree, names: Sequence[str], field: str, text: str) -> dict[str, Any]:
    """Settings that give a field of all links one value."""
    return {
        **{f"network.{name}.{field}": text for name in names if field in network[name]},
        "network.links": [
            {**link, field: text} if field in link else link for link in network["links"]
        ],
    }


def _slowest(over: Trial) -> str:
    """The publisher whose message took longest to the broker; empty if there is none."""
    tables = over.outcome.tables
    if "telemetry" not in tables or tables.has_devices:
        return ""
    rows = tables.telemetry.dropna(subset=["to_broker_s"])
    is_first_leg = len(rows) and rows["to_broker_s"].max() >= rows["latency_s"].max() / 2
    return str(rows["publisher"].iloc[rows["to_broker_s"].argmax()]) if is_first_leg else ""
