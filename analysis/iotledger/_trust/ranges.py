# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The properties of a scenario that its costs depend on, and where they leave the range that was
measured.

`accuracy.PROPERTIES` lists them. A property that is not known is left out.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any, Iterable, Iterator, Mapping, NamedTuple

from .._base.points import parse_quantity
from .._base.text import human, listed, shortened
from .._store.accuracy import PROPERTIES
from .._subjects import blocks
from .._subjects.resources import DEVICE
from . import nodes as placement
from .nodes import LEDGER_ROLES, Nodes, Tree, entries_of

if TYPE_CHECKING:
    from .._subjects.tables import Tables

# A value leaves the range if it is so many times the maximum, or so many times smaller than the
# minimum. Both are our choice: repeated real runs differ by less, and a smaller system rarely meets
# a cost that a larger one has hidden.
ABOVE, BELOW = 1.5, 4.0
WEIGHT_BELOW = 1.4  # as `Property.weight`
MOST_LETTERS = 40  # of a name or a list of words
SPOKEN = {
    ("sharedHost", "true"): "a shared host",
    ("sharedHost", "false"): "separate hosts",
    ("privateData", "true"): "private data",
    ("privateData", "false"): "no private data",
    ("ordering", "etcdraft"): "Raft",
}
WITHOUT_MQTT = (*LEDGER_ROLES, "ca", "store", "queue", "reader", "camera")  # roles

Properties = dict[str, Any]


class Departure(NamedTuple):
    """A property of a scenario that is outside the measured range."""

    key: str
    text: str  # such as `16 organizations (measured: 2)`
    weight: float  # about how many times too large it is


def of_ledger(tables: Tables, point: int = 1) -> Properties:
    """The properties of a point's ledger, with its load."""
    return {
        **of_scenario(tables.scenario(point), placement.by_point(tables).get(point)),
        **loads(tables).get(point, {}),
    }


def of_scenario(scenario: Tree, nodes: Nodes | None = None) -> Properties:
    """The properties of a ledger, without its load.

    @param scenario resolved
    @param nodes of a run, if there is one
    """
    fabric = scenario.get("fabric") or {}
    nodes = nodes or _ledger_nodes(scenario)
    hosts = [host for role, _, host in placement.hosts(scenario, {"peer": nodes.get("peer", ())})]
    found = {
        "organizations": len({name.partition(".")[2] for name in nodes.get("peer", ())}) or None,
        "peers": len(nodes.get("peer", ())) or None,
        "orderers": len(nodes.get("orderer", ())) or None,
        "channels": fabric.get("channels"),
        "ordering": fabric.get("OrdererType"),
        "version": str(fabric["version"]) if "version" in fabric else None,
        "stateDatabase": fabric.get("stateDatabase"),
        "privateData": fabric.get("collections") not in (None, [], "none"),
        "sdk": (scenario.get("workload") or {}).get("sdk"),
        "peerCores": max((host.get("cores", 1) for host in hosts), default=None),
        "sharedHost": any(host.get("shared") for host in hosts),
        "hostProfile": _profiles(hosts),
        "delay": _delay(scenario, {role: nodes.get(role, ()) for role in LEDGER_ROLES}),
    }
    return {name: value for name, value in found.items() if value not in (None, [])}


def loads(tables: Tables) -> dict[int, Properties]:
    """The load of each point's ledger: the means of the reported round with the most, and of all
    blocks.
    """
    found: dict[int, Properties] = {}
    rows = tables.transactions
    rows = rows.loc[
        (rows["kind"] == "write") & rows["committed_s"].notna(),
        ["point", "run", "round", "submit_s", "committed_s", "envelope_bytes"],
    ]
    preparing = {
        workload_round["label"]
        for point in tables.points
        for workload_round in entries_of(
            (tables.scenario(point.number).get("workload") or {}).get("rounds")
        )
        if workload_round.get("report") is False
    }
    rows = rows[~rows["round"].isin(list(map(str, preparing)))]
    if rows.empty:
        return found
    rounds = rows.groupby(["point", "run", rows["round"].astype(str)])
    seconds = rounds["committed_s"].max() - rounds["submit_s"].min()
    rates = rounds.size() / tables.shares.get("transactions", 1.0) / seconds[seconds > 0]
    for name, values in (
        ("tps", rates),
        ("envelopeBytes", rounds["envelope_bytes"].mean()),
        (
            "transactionsPerBlock",
            blocks.of_workload(tables).groupby(["point", "run"])["transactions"].mean(),
        ),
    ):
        most: Mapping[Any, float] = values.dropna().groupby("point").max().to_dict()
        for point, value in most.items():
            found.setdefault(int(point), {})[name] = float(f"{value:.3g}")
    return found


def of_broker(scenario: Tree, nodes: Nodes, published: Tree) -> Properties:
    """The properties of a point's brokers.

    @param published `bytes` and `qos` of what programmed devices published
    """
    mqtt, verification = scenario.get("mqtt") or {}, scenario.get("keyVerification") or {}
    senders = list(entries_of((scenario.get("traffic") or {}).get("publishers")))
    if verification:
        senders.append(verification)
    counts = {
        role: len(names) for role, names in nodes.items() if role not in (*WITHOUT_MQTT, "broker")
    }
    counts[DEVICE] = max(
        counts.get(DEVICE, 0), verification.get("devices", 0)
    )  # resources.csv may be sampled
    sizes = [*(_number(sender.get("payload")) for sender in senders), *published.get("bytes", ())]
    levels = {
        *(sender.get("qos", mqtt.get("qos", 0)) for sender in senders),
        *published.get("qos", ()),
    }
    return {
        "clients": sum(counts.values()),
        "payloadBytes": max(sizes, default=0),
        "threads": mqtt.get("threads", 1),
        "qos": sorted(map(int, levels)),
        "hostProfile": _profiles(
            host for *_, host in placement.hosts(scenario, {"broker": nodes["broker"]})
        ),
        **{key: _number(mqtt[key]) for key in ("packetCost", "deliveryCost") if key in mqtt},
    }


def join(runs: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """The `range` of a profile that covers some runs.

    @param runs the properties of each run, or an earlier range
    """
    values: dict[str, list[Any]] = {}
    for properties in runs:
        for name, value in properties.items():
            values.setdefault(name, []).extend(entries_of(value))
    found: dict[str, Any] = {}
    for name in filter(values.__contains__, PROPERTIES):
        if PROPERTIES[name].unit is None:
            by_text = {str(word).lower(): word for word in values[name]}
            found[name] = [word for _, word in sorted(by_text.items())]
        else:
            ends = [
                int(number) if number.is_integer() else number
                for number in sorted(map(_number, values[name]))
            ]
            found[name] = ends[0] if ends[0] == ends[-1] else [ends[0], ends[-1]]
    return found


def departures(properties: Properties, measured: Mapping[str, Any]) -> Iterator[Departure]:
    """Where some properties leave a range. @param measured the range as `accuracy.read` gives it"""
    for name, known in measured.items():
        if name not in properties or name not in PROPERTIES:
            continue
        definition, value = PROPERTIES[name], properties[name]
        if definition.unit is None:
            allowed = {word.lower() for word in known}
            if others := [
                word for word in map(str, entries_of(value)) if word.lower() not in allowed
            ]:
                yield Departure(
                    name,
                    f"{definition.phrase.format(_words(name, others, 'and'))} (measured: "
                    f"{_words(name, known, 'or')})",
                    definition.weight,
                )
            continue
        least, most, actual = (max(number, definition.floor) for number in (*known, value))
        if actual >= ABOVE * most or actual * BELOW <= least:
            span = " to ".join(dict.fromkeys(_amount(end, definition.unit) for end in known))
            phrase = re.sub(
                r"^(1 .*?)s\b", r"\1", definition.phrase.format(_amount(value, definition.unit))
            )
            yield Departure(
                name,
                f"{phrase} (measured: {span})",
                actual / most if actual > most else WEIGHT_BELOW,
            )


def name_of(profile: Any) -> str:
    """What a profile is called: a file of the user's by its name alone."""
    return shortened(re.sub(r"(?s).*/|\.ya?ml$", "", str(profile)), MOST_LETTERS)


def _ledger_nodes(scenario: Tree) -> Nodes:
    fabric = scenario.get("fabric") or {}
    orderers = 1 if fabric.get("OrdererType") == "solo" else fabric.get("orderers", 0)
    return {
        "peer": [
            f"peer{number + 1}.{str(organization['name']).lower()}"
            for organization in fabric.get("organizations", ())
            for number in range(organization.get("peers", 1))
        ],
        "orderer": [f"orderer{number + 1}" for number in range(orderers)],
        "client": [
            f"client{number + 1}"
            for number in range((scenario.get("workload") or {}).get("clients", 0))
        ],
    }


def _profiles(hosts: Iterable[Tree]) -> list[str]:
    return sorted({name_of(host["profile"]) for host in hosts if "profile" in host})


def _delay(scenario: Tree, nodes: Nodes) -> float:
    """About the longest one-way delay between two of the nodes [s]: two links, and the way between
    sites.
    """
    network = scenario.get("network") or {}
    topology = network.get("topology") or {}
    delays = [_number(link.get("delay")) for _, link in placement.links(scenario, nodes, "delay")]
    between = 0.0
    if topology.get("type") == "sites" and len(topology.get("sites") or ()) > 1:
        between = _number((network.get("trunk") or {}).get("delay")) + max(
            (
                _number(delay)
                for row in entries_of(topology.get("delays"))
                for delay in entries_of(row)
            ),
            default=0.0,
        )
    return float(f"{2 * max(delays, default=0.0) + between:.3g}")


def _number(value: Any) -> float:
    return (parse_quantity(str(value)) or (0.0, ""))[0]


def _amount(value: float, unit: str) -> str:
    if unit:
        return re.sub(r"\.0+ ", " ", human(value, unit))
    return f"{value:,.0f}" if value >= 10 else f"{value:.2g}"


def _words(name: str, words: Iterable[str], last: str) -> str:
    return shortened(
        listed([SPOKEN.get((name, word.lower()), word) for word in words], last), MOST_LETTERS
    )
