# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The factors of a scenario: its uncertain costs, main settings, and those that a user names."""

from __future__ import annotations

import contextlib
import copy
import re
from functools import cached_property
from typing import Any, Iterator, Mapping, Sequence

from .. import _core
from .._base.refusals import without_place
from .._find.limit_key import Key, tree_of
from .._find.limit_length import number
from .._runs import key_places
from .._runs.scenario import Scenario
from . import energy, factors
from .factors import Change, Factor

BACKBONE = ("broker", "gateway", "subscriber")  # the roles whose links are `network.trunk`
OF_LINKS = {
    "delay": "link delay",
    "rate": "link rate",
    "loss": "packet loss",
    "jitter": "link jitter",
    "wakeTime": "time for the radio to wake up",
}
OF_LEDGER = {
    "validation": "cost of validating a block",
    "commit": "cost of committing a block",
    "disk": "latency of a disk sync",
    "endorsement": "cost of endorsing",
    "chaincode": "cost of the chaincode",
    "ordering": "cost of ordering",
    "client": "cost of a client",
}
# If the scenario sets these, they are its author's estimates. Setting one changes what it covers
# (socket calls), so their defaults are varied through the speed of the broker's host.
WRITTEN_COSTS = {
    "mqtt.packetCost": "broker's cost per packet",
    "mqtt.deliveryCost": "broker's cost per delivery",
    "mqtt.connectCost": "broker's cost per connection",
    "mqtt.passwordCost": "broker's cost per password",
    "network.link.delayCost": "cost of the delay emulator",
    "network.trunk.rate": "backbone rate",
}
# Keys that are varied wherever they have a value other than 0.
MAIN_KEYS = {
    "network.trunk.delay": "backbone delay",
    "network.trunk.loss": "backbone packet loss",
    "keyVerification.scheduling.handlingDelay": "scheduling delay",
    "keyVerification.scheduling.answerDelay": "scheduling delay of an answer",
    "platform.providers[*].computeTime": "CPU time of a service",
    "platform.providers[*].actTime": "time of an action",
    "storage.objects.pinTime": "time to pin an object",
    "keyVerification.devices": "number of devices",
    "keyVerification.payload": "payload",
    "traffic.publishers[*].count": "number of publishers",
    "traffic.publishers[*].interval": "time between readings",
    "traffic.publishers[*].payload": "payload",
    "traffic.subscribers[*].count": "number of subscribers",
    "traffic.subscribers[*].anchorEvery": "readings per transaction",
    "devices.*.count": "number of devices",
    "workload.rounds[*].rateControl.opts.tps": "send rate",
    "workload.rounds[*].rateControl.opts.finishingTps": "final send rate",
    "workload.rounds[*].rateControl.opts.transactionLoad": "unfinished transactions",
    "workload.rounds[*].rateControl.opts.slots": "transactions in flight",
    "platform.applications[*].count": "number of applications",
    "platform.applications[*].interval": "time between requests",
    "platform.applications[*].payload": "payload",
    "platform.providers[*].count": "number of providers",
    "platform.gateways.count": "number of gateways",
    "storage.queue.partitions": "number of partitions",
    "storage.streaming.cameras[*].bitRate": "video bit rate",
    "storage.streaming.startBuffer": "playback buffer",
    "mqtt.rateLimit.publishes": "rate limit",
    "mqtt.bridgedBrokers": "number of bridged brokers",
}
OF_RAFT = {
    "fabric.BatchTimeout": "batch timeout",
    "fabric.BatchSize.MaxMessageCount": "transactions per block",
}
OF_BFT = {
    "fabric.SmartBFT.RequestBatchMaxInterval": "batch timeout",
    "fabric.BatchSize.MaxMessageCount": "transactions per block",
}
# The timers that decide how long it takes to recover from a fault, by the key that says whether
# they are in use.
OF_FAULTS = {
    "mqtt": {"mqtt.reconnectDelay": "first wait before reconnecting"},
    "etcdraft": {"fabric.EtcdRaft.TickInterval": "unit of Raft's election timeout"},
    "BFT": {
        "fabric.SmartBFT.RequestComplainTimeout": "timeout for a complaint",
        "fabric.SmartBFT.LeaderHeartbeatTimeout": "heartbeat timeout",
    },
    "storage": {"storage.queue.sessionTimeout": "session timeout of a consumer"},
}
# These keys say what the study is, not what is simulated.
FIXED = re.compile(r"(sweep|name|question|answer|require)\b")

Tree = Mapping[str, Any]


class Catalog:
    """Finds factors in a scenario without a sweep."""

    def __init__(self, scenario: Scenario):
        self._scenario = scenario
        self._tree = tree_of(scenario)
        self._written = scenario.core.written
        # For each group of alike nodes: role, host, the entries of network.links that apply, and
        # Wi-Fi cell.
        self._nodes = [
            (role, host, entries, cell)
            for (role, _, _, host, entries, cell), *_ in _core.alike_nodes(scenario.core)
            if role != "client" or self._tree.get("workload", {}).get("rounds")
        ]
        self._cells = list(dict.fromkeys(cell for *_, cell in self._nodes if cell))

    def defaults(self, with_energy: bool) -> list[Factor]:
        """The costs that are not 0, and then the main settings.

        @param with_energy whether a figure depends on it
        """
        written = {key: meaning for key, meaning in WRITTEN_COSTS.items() if key in self._written}
        found = [
            *self._of_hosts("speed", "CPU speed"),
            *self._of_ledger(),
            *self._of_network(),
            *self._of_keys(written),
            *self._of_keys(MAIN_KEYS),
            *self._of_parameters(),
            *self._of_protocols(with_energy),
            *self._of_hosts("cores", "number of cores", self._parallel_roles()),
        ]
        if with_energy:
            found += self._of_energy
        nonzero = [factor for factor in found if factors.number_in(factor.value)]
        return sorted(nonzero, key=lambda factor: factor.kind.value)

    def lossless(self) -> list[str]:
        """The keys of packet loss that are 0, of which half and double are 0 too."""
        return [
            f"{key}.loss" for key, link in self._links("loss").items() if not number(link["loss"])
        ]

    def named(self, written: str, values: Sequence[str], known: Sequence[Factor]) -> Factor:
        """The factor that a user names. With values, it may be any key.

        @param known the defaults
        @throws ValueError if the name or all of the values do not fit the scenario
        """
        if FIXED.match(written):
            raise ValueError(f"{written}: expected a key that describes what is simulated")
        known = [*known, *self._of_energy]
        found = [factor for factor in known if factor.name == written][:1]
        if not found and "energy." in written:
            found = [
                factor
                for factor in known
                if ".energy." in factor.name and f".{factor.name}".endswith(f".{written}")
            ]
        if found:
            names = list(dict.fromkeys(factor.name for factor in found))
            if len(names) > 1:
                raise ValueError(f"{written}: expected one figure, found {', '.join(names)}")
            return found[0]
        try:
            key = Key.of(self._scenario, written)
        except ValueError as error:
            if values:
                return self._of_any_key(written, values)
            if "numeric value" in str(error) or "starting value" in str(error):
                raise ValueError(
                    f"{written}: expected a key with a numeric value in this scenario, or values "
                    f"to try: {written}=LOW,HIGH"
                ) from None
            raise
        of_key = factors.of_key(key, self._tree)
        return next((factor for factor in known if factor.name == key.name), of_key)

    def _of_any_key(self, written: str, values: Sequence[str]) -> Factor:
        errors = []
        for text in values:
            try:
                name = key_places.set_key(copy.copy(self._scenario.core), written, text, "vary")
            except ValueError as error:
                errors.append(error)
                continue
            if FIXED.match(name):
                raise ValueError(f"{name}: expected a key that describes what is simulated")
            if "[" in written:
                name = written
            value = ""
            with contextlib.suppress(RuntimeError, ValueError):  # it has no value, or no single one
                value = self._scenario.core.get(name)
            return Factor(
                name, factors.kind_of(name), value, lambda new_value: Change({name: new_value})
            )
        raise ValueError(without_place(errors[0], "vary"))

    def _of_keys(self, meanings: Mapping[str, str]) -> Iterator[Factor]:
        for name, meaning in meanings.items():
            if ".*." in name:
                words = name.split(".")[:1]
            else:
                words = name.replace("[*]", "").split(".")
            if _has(self._tree, words):
                with contextlib.suppress(ValueError):  # such as recorded times in place of a number
                    key = Key.of(self._scenario, name)
                    if not all(map(self._is_preparing, key.places)):
                        yield factors.of_key(key, self._tree, meaning)

    def _is_preparing(self, steps: Sequence[str | int]) -> bool:
        """Whether a place is in a round that is not reported."""
        return (
            steps[0] == "workload"
            and self._tree["workload"]["rounds"][steps[2]].get("report") == "false"
        )

    def _of_hosts(
        self, field: str, meaning: str, roles: Sequence[str] | None = None
    ) -> Iterator[Factor]:
        """Yield a field of the hosts as factors.

        Hosts whose names differ only in a number, and that have the same value, are one factor.
        """
        used = [host for role, host, *_ in self._nodes if roles is None or role in roles]
        alike: dict[tuple[str, str], list[str]] = {}
        for host in dict.fromkeys(used):
            stem = host.rstrip("0123456789")
            value = self._tree["hosts"][host][field]
            alike.setdefault((stem, value), []).append(host)
        for hosts in alike.values():
            hosted_roles = {role for role, host, *_ in self._nodes if host in hosts}
            is_broker = field == "speed" and hosted_roles == {"broker"}
            said = "CPU speed, which scales all of the broker's costs" if is_broker else meaning
            key = Key.of(self._scenario, f"hosts.{hosts[0]}.{field}")
            name = key.name if len(hosts) == 1 else f"hosts.{hosts[0]}..{hosts[-1]}.{field}"
            places = tuple(("hosts", host, field) for host in hosts)
            joined = Key(name, places, key.unit, key.is_whole, key.least, key.greatest, key.value)
            yield factors.of_key(joined, self._tree, said)

    def _parallel_roles(self) -> list[str]:
        """The roles of the servers that can use several cores."""
        roles = ["peer", "orderer", "gateway"]
        if number(self._tree.get("mqtt", {}).get("threads")) > 1:
            roles.append("broker")
        return roles

    def _of_ledger(self) -> Iterator[Factor]:
        return self._of_keys(
            {f"fabric.costFactors.{name}": meaning for name, meaning in OF_LEDGER.items()}
        )

    def _links(self, field: str) -> dict[str, Tree]:
        """Return the links from which some node takes a field, by key.

        A later entry overrides an earlier one, and a profile replaces all fields.
        """
        network = self._tree["network"]
        found = {}
        for role, _, entries, cell in self._nodes:
            if cell:
                continue
            chain = [] if role in BACKBONE else [("network.link", network["link"])]
            chain += [(f"network.links[{index}]", network["links"][index]) for index in entries]
            for key, link in reversed(chain):
                if field in link:
                    found[key] = link
                    break
                if "profile" in link:
                    break
        return found

    def _of_network(self) -> Iterator[Factor]:
        for field, meaning in OF_LINKS.items():
            yield from self._of_keys({f"{key}.{field}": meaning for key in self._links(field)})
        delays = self._tree["network"]["topology"]["delays"]
        if any(number(cell) for row in delays for cell in row):
            yield factors.of_delays(delays)
        for cell in self._cells:
            yield from self._of_keys(
                {
                    f"wifi.{cell}.delay": "delay behind the access point",
                    f"wifi.{cell}.background.rate": "other traffic in the cell",
                    f"wifi.{cell}.radius": "radius of the cell",
                }
            )

    def _of_parameters(self) -> Iterator[Factor]:
        """Return the numbers that device programs take."""
        meanings = {}
        for name, group in self._tree.get("devices", {}).items():
            if not isinstance(group, dict):
                continue
            for parameter, text in group.get("parameters", {}).items():
                if number(text):
                    meanings[f"devices.{name}.parameters.{parameter}"] = "parameter of the program"
        return self._of_keys(meanings)

    def _of_protocols(self, with_energy: bool) -> Iterator[Factor]:
        tree = self._tree
        ordering = tree.get("fabric", {}).get("OrdererType")
        keys = dict(OF_BFT if ordering == "BFT" else OF_RAFT)
        if tree["faults"]:
            for user, timers in OF_FAULTS.items():
                if user in tree or user == ordering:
                    keys.update(timers)
        if tree["faults"] or with_energy or self._links("natTimeout") or self._links("sleepAfter"):
            keys["mqtt.keepAlive"] = "keep-alive interval"
        if tree.get("keyVerification", {}).get("verification", {}).get("type") == "quorum":
            keys["keyVerification.verification.witnesses"] = "number of witnesses"
        if number(tree.get("platform", {}).get("gateways", {}).get("batchSize")) > 1:
            keys["platform.gateways.batchSize"] = "readings per transaction"
            keys["platform.gateways.batchTimeout"] = "batch timeout of a gateway"
        if with_energy:
            for key in self._links("sleepAfter"):
                keys[f"{key}.sleepAfter"] = "time until the radio sleeps"
            for host in tree["hosts"]:
                keys[f"hosts.{host}.battery.capacity"] = "battery capacity"
        return self._of_keys(keys)

    @cached_property
    def _of_energy(self) -> list[Factor]:
        hosts = list(dict.fromkeys(host for _, host, *_ in self._nodes))
        return list(energy.factors(self._tree, hosts, self._links("profile"), self._cells))


def _has(tree: Any, words: Sequence[str]) -> bool:
    """Whether a key is in a resolved scenario, for a list in any of its entries."""
    if not words:
        return True
    if isinstance(tree, list):
        rest = words[1:] if words[0].isdecimal() else words
        return any(_has(entry, rest) for entry in tree)
    return isinstance(tree, dict) and words[0] in tree and _has(tree[words[0]], words[1:])
