# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How much of a figure rests on each cost and on the default link delay.

The shares are estimates, which decide what is worth saying. doc/trust.rst has the rules.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any, Callable, Mapping, NamedTuple, Sequence

import pandas as pd

from .._base.definitions import BATTERY, LATENCY, LOSS, THROUGHPUT, UTILIZATIONS
from .._base.frames import records
from .._subjects import flows, load, restrictions
from .._subjects.flows import Flow
from .._subjects.transactions import Transactions
from . import ranges
from .costs import HOST, Use
from .ranges import BROKER, LEDGER, RATE_LIMIT, READS, WRITES

if TYPE_CHECKING:
    from .._subjects.tables import Tables

ENERGY, TIME, UTILIZATION = "energy", "time", "utilization"  # further kinds of figures
REAL = 0.1  # the least share of a figure that is worth a sentence; a less busy CPU is idle
NEAR_LIMIT = 0.5  # the utilization from which a resource's costs may decide a throughput or a loss
OF_HOST = ("idle", "busy", "sleep", "wake")  # uses of energy
LINKS = ("link", "Wi-Fi")  # kinds of costs in profiles.csv
OF_LEDGER = (LEDGER, "CouchDB", "chaincode")
CLIENT, *SERVERS = Transactions.workers  # the roles of a ledger
LEDGER_TABLES = ("transactions", "anchors", "requests", "streams")
PLATFORM_TABLES = ("requests", "streams")

Node = Mapping[Any, Any]  # a row of nodes.csv


@dataclass(frozen=True)
class Focus:
    """A figure of an answer at one sweep point, of which a reader asks how far to trust it."""

    label: str  # such as "p95 latency of create"
    # LATENCY, THROUGHPUT, LOSS, BATTERY, ENERGY, UTILIZATION, TIME for any other time, or empty.
    kind: str
    point: int
    number: float
    write: Callable[[float], str]  # returns such a number with its unit
    place: str = ""  # such as " with batch 4"; empty without a sweep
    row: str = ""  # its name in summary.csv
    statistic: str = ""
    flow: Flow | None = None
    # Returns the point's verdict if the figure had another number; None without a condition.
    judge: Callable[[float], bool] | None = None
    is_measured: bool = False  # whether the real value is known, so that it needs no range


class AssumedDelay(NamedTuple):
    """The part of a latency that a built-in link delay makes up."""

    key: str
    delay: float  # [s] of one link
    total: float  # [s] on an operation's shortest path
    latency: float  # [s]


class Shares:
    """What one figure is made of."""

    def __init__(self, tables: Tables, focus: Focus):
        self.focus = focus
        self._tables = tables
        self._flow = focus.flow
        self._table = focus.flow.activity.name if focus.flow else ""

    def of(self, use: Use) -> float:
        """Return the share of the figure that rests on a cost, from 0 to 1."""
        if self.focus.kind in (BATTERY, ENERGY):
            return self._of_energy(use)
        share = self._of_capacity(use)
        if self._latency > 0:
            share = max(share, self._of_latency(use))
        elif self.focus.kind == TIME and not self._flow:
            share = max(share, self._of_other_time(use))
        return min(share, 1.0)

    def rests_on(self, name: str) -> bool:
        """Return whether an operation or power figure of a host profile bears on the figure."""
        if self.focus.kind in (BATTERY, ENERGY):
            state, _, rest = name.partition(" ")
            return rest == "power" and self._energies[1].get(state, 0.0) >= REAL
        # Key verification takes its time for cryptography.
        is_minor = self._table == "operations" and name.startswith("socket")
        return not name.endswith("power") and not is_minor

    @property
    def assumed_delay(self) -> AssumedDelay | None:
        """The built-in link delay with the largest part of the latency, if any has a part."""
        if not self._latency > 0:
            return None
        rows = self._at_point(self._tables.described("parameters"))
        rows = rows[(rows["source"] == "built-in") & rows["key"].str.endswith(".delay")]
        found = []
        for key, delay, roles in zip(rows["key"], rows["value"], rows["roles"]):
            nodes = [
                node
                for node in self._nodes
                if node["role"] in roles.split()
                and math.isclose(node["delay_s"], delay)
                and not node["link_profile"]
            ]
            if total := self._on_path(nodes):
                found.append(AssumedDelay(key, delay, min(total, self._latency), self._latency))
        return max(found, key=lambda assumed: assumed.total) if found else None

    @cached_property
    def operations(self) -> dict[str, float]:
        """The shares of READS and WRITES among the figure's calls of the ledger."""
        if self._table == "transactions":
            reads = float((self._rows["kind"] == "read").mean()) if len(self._rows) else 0.0
            return {name: share for name, share in ((READS, reads), (WRITES, 1 - reads)) if share}
        return {WRITES: 1.0} if self._table in ("anchors", "requests") else {}

    def _at_point(self, rows: pd.DataFrame) -> pd.DataFrame:
        return rows[rows["point"] == self.focus.point]

    @cached_property
    def _nodes(self) -> list[Node]:
        return list(records(self._at_point(self._tables.nodes)))

    @cached_property
    def _rows(self) -> pd.DataFrame:
        """The flow's successful operations."""
        assert self._flow
        activity = self._flow.activity
        rows = self._tables.rows(activity)
        is_wanted = (rows["point"] == self.focus.point) & activity.is_good(rows)
        if activity.group:
            is_wanted &= rows[activity.group] == self._flow.group
        return rows[is_wanted]

    @cached_property
    def _stages(self) -> dict[str, float]:
        assert self._flow
        stages = self._flow.activity.stages(self._rows)
        return {name: float(times.fillna(0.0).mean()) for name, times in stages.items()}

    @cached_property
    def _latency(self) -> float:
        """The latency that the figure is, or on which it depends; otherwise 0 or NaN."""
        if not self._flow:
            return 0.0
        if self.focus.kind == LATENCY:
            return self.focus.number if math.isfinite(self.focus.number) else 0.0
        if self.focus.kind == TIME or (self.focus.kind == THROUGHPUT and self._is_closed_loop):
            return float(self._rows["latency_s"].mean())
        return 0.0

    @property
    def _is_closed_loop(self) -> bool:
        assert self._flow
        if self._table != "transactions":
            return self._flow.is_sequential(self._tables, self.focus.point)
        rounds = self._at_point(self._tables.caliper)
        rates = rounds.loc[rounds["Name"] == self._flow.group, "Asked Rate (TPS)"]
        return bool(rates.isna().any())

    @cached_property
    def _sender(self) -> str:
        """The role that starts the flow's operations; empty if it is not known."""
        return self._flow.activity.sender(self._flow.group) if self._flow else ""

    @cached_property
    def _crossings(self) -> dict[str, float]:
        """How often an operation crosses the link of each role, at the least."""
        crossings: dict[str, float] = {}

        def add(path: Sequence[str], share: float = 1.0) -> None:
            for hop in zip(path, path[1:]):
                for role in hop:
                    crossings[role] = crossings.get(role, 0.0) + share

        caller = self._sender  # of the ledger
        if self._table in ("telemetry", "anchors"):
            caller = "subscriber"
            add([self._sender, BROKER, caller])
        elif self._table == "operations":  # each has a request and an answer, or two devices
            add([self._sender, BROKER, self._sender])
        elif self._flow and self._flow.activity.are_messages:
            add([self._sender, BROKER])
        for operation, share in self.operations.items():
            add([caller, "peer", caller], share)
            if operation == WRITES:
                add([caller, *self._commit_path, caller], share)
        return crossings

    @property
    def _commit_path(self) -> list[str]:
        """The roles that an endorsed transaction passes, until its caller has the status."""
        ledger = ranges.of_ledger(self._tables, self.focus.point)
        has_gateway = ledger.get("sdk") in (["fabric-gateway"], ["fabric-gateway-node"])
        gateway = ["peer"] if has_gateway else []
        consensus = ["orderer"] * (3 if ledger.get("orderers", 1) > 1 else 1)
        return [*gateway, *consensus, "peer"]

    def _on_path(self, nodes: Sequence[Node], columns: Sequence[str] = ("delay_s",)) -> float:
        """Return the time that the links of some nodes add to an operation [s].

        It is a mean over the senders. An operation may use any server, so the least counts there.
        """
        total = 0.0
        chosen = set(map(id, nodes))
        for role, crossings in self._crossings.items():
            of_role = [node for node in self._nodes if node["role"] == role]
            delays = [
                sum(node[name] for name in columns if node[name] > 0) if id(node) in chosen else 0.0
                for node in of_role
            ]
            if role == self._sender and of_role:
                counts = [node["count"] for node in of_role]
                total += crossings * sum(map(math.prod, zip(delays, counts))) / sum(counts)
            else:
                total += crossings * min(delays, default=0.0)
        return total

    def _roles_of(self, use: Use) -> Sequence[str]:
        """Return the roles whose CPUs or links have a cost."""
        if use.kind in OF_LEDGER:
            return (CLIENT, *SERVERS)
        if use.kind == HOST:  # the ledger's costs, and their error, include its servers' hosts
            return [role for role in use.roles if role not in SERVERS]
        return [BROKER] if use.kind in (BROKER, RATE_LIMIT) else use.roles

    def _busy(self, use: Use) -> float:
        """Return the utilization of the busiest resource that has a cost."""
        kinds: Sequence[str] = UTILIZATIONS["core"]
        if use.kind in LINKS:
            kinds = UTILIZATIONS["link"]
        elif use.kind in OF_LEDGER:
            kinds = (*kinds, "disk", "commit", "consensus")
        roles = self._roles_of(use)
        found = load.of_points(self._tables).get(self.focus.point, [])
        return max(
            (one.busy for one in found if one.kind in kinds and one.role in roles), default=0
        )

    def _is_on_path(self, use: Use) -> bool:
        """Return whether the figure's operations meet a cost, if they are known."""
        if not self._flow:
            return True
        if use.kind in OF_LEDGER:
            return self._table in (*LEDGER_TABLES, "operations")
        if use.kind in (BROKER, RATE_LIMIT):
            return self._table != "transactions"
        return use.kind in (HOST, *LINKS) or self._table in PLATFORM_TABLES

    def _of_capacity(self, use: Use) -> float:
        """Return how far a cost decides the figure because its resource limits the load."""
        if not self._is_on_path(use):
            return 0.0
        if use.kind == RATE_LIMIT:
            events = self._at_point(self._tables.events)
            return float((events["event"] == restrictions.RATE_LIMITED).any())
        if use.kind in LINKS and self.focus.kind == LOSS and self.focus.number not in (0, 1):
            if any(node["loss"] > 0 or node["cell"] for node in self._nodes_of(use)):
                return 1.0
        busy = self._busy(use)
        is_sensitive = self.focus.kind in (LATENCY, TIME, UTILIZATION)
        return busy if busy >= (REAL if is_sensitive else NEAR_LIMIT) else 0.0

    def _nodes_of(self, use: Use) -> list[Node]:
        """Return the nodes that have a link profile, or that are in a Wi-Fi cell."""
        column = "link_profile" if use.profile else "cell"
        return [node for node in self._nodes if node["role"] in use.roles and node[column]]

    def _of_latency(self, use: Use) -> float:
        if not self._is_on_path(use):
            return 0.0
        if use.kind in LINKS:
            nodes = self._nodes_of(use)
            if self._table not in ("transactions", *PLATFORM_TABLES):  # its rate counts, too
                return float(any(node["role"] in self._crossings for node in nodes))
            return self._on_path(nodes, ("delay_s", "wake_time_s")) / self._latency
        if use.kind in (HOST, BROKER):
            return max(map(self._cpu_time, self._roles_of(use)), default=0.0) / self._latency
        if use.kind == RATE_LIMIT or self._table == "operations":
            return 0.0
        # What neither the links nor the wait for a block explain.
        waits = sum(self._stages.get(name, 0.0) for name in ("cut", "to-broker"))
        mean = float(self._rows["latency_s"].mean())
        return 1 - (waits + self._on_path(self._nodes)) / mean if mean > 0 else 0.0

    def _cpu_time(self, role: str) -> float:
        """Return the CPU time of a role for one operation [s]: utilization divided by rate."""
        assert self._flow
        if self._table == "operations":
            names = ("broker",) if role == BROKER else ("keygen", "crypto", "device")
            return sum(self._stages[name] for name in names) if role in self._crossings else 0.0
        operations = flows.operations(self._tables, self._flow, self.focus.point)
        if role not in self._crossings or not len(operations):
            return 0.0
        run = int(operations.runs[0])
        seconds = flows.period_of(self._tables, self._flow, self.focus.point, run).length
        count = int((operations.runs == run).sum()) / self._tables.shares.get(self._table, 1.0)
        nodes = [node for node in self._nodes if node["role"] == role]
        if any(node["shared"] for node in nodes):  # its CPU works for other roles, too
            return 0.0
        cores = sum(node["count"] * node["cores"] for node in nodes)
        found = load.of_points(self._tables).get(self.focus.point, [])
        busy = max((one.busy for one in found if (one.kind, one.role) == ("cpu", role)), default=0)
        return float(busy * cores * seconds / count)

    def _of_other_time(self, use: Use) -> float:
        """Return 1 for the costs that may make up a time that is no flow's, as of a handshake."""
        name = self.focus.row.partition(".")[0]
        if name in ("block", *SERVERS):
            return float(use.kind in OF_LEDGER)
        is_board = bool(use.facts and use.facts.get("isBoard"))
        return float(name in ("handshake", "reconnect") and (use.kind in LINKS or is_board))

    def _of_energy(self, use: Use) -> float:
        roles, parts = self._energies
        if roles.isdisjoint(use.roles):
            return 0.0
        if use.kind in LINKS:
            return parts.get("radio", 0.0)
        return sum(parts.get(name, 0.0) for name in OF_HOST) if use.has_powers else 0.0

    @cached_property
    def _energies(self) -> tuple[set[str], dict[str, float]]:
        """The roles that use the figure's energy, and the share of each use."""
        family, _, rest = self.focus.row.partition(".")
        name, part = rest.partition(".")[0], rest.rpartition(".")[2]
        if family == "battery":
            rows = self._at_point(self._tables.battery)
            rows = rows[rows["host"] == name]
            if self.focus.kind == BATTERY and self.focus.statistic == "min":
                rows = rows.nlargest(1, "power_w")
            roles = {node["role"] for node in self._nodes if node["host"] == name}
            whole, unit = rows["power_w"].sum(), "w"
        else:
            rows = self._at_point(self._tables.resources)
            rows, roles = rows[rows["role"] == name], {name}
            whole, unit = rows["energy_j"].sum(), "j"
        uses = ("radio", *OF_HOST)
        if part in (*uses, "self-discharge"):
            return roles, {part: 1.0}
        return roles, {use: rows[f"{use}_{unit}"].sum() / whole for use in uses if whole > 0}
