# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which costs a figure contains, by the recorded stages, utilizations and energies.

The shares only decide what is worth saying.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any, Callable, Mapping, Sequence

import pandas as pd

from .._base.definitions import BATTERY, LATENCY, LOSS, THROUGHPUT, UTILIZATIONS
from .._base.frames import records
from .._subjects import flows, load, restrictions
from .._subjects.authentication_usage import ADDED_PARTS, share_added_energy
from .._subjects.flows import Flow
from .._subjects.transactions import OF_STEPS, Transactions
from .costs import HOST, Use
from .ranges import BROKER, LEDGER, RATE_LIMIT, READS, WRITES

if TYPE_CHECKING:
    from .._subjects.tables import Tables

ENERGY, TIME, UTILIZATION = "energy", "time", "utilization"  # further kinds of figures
REAL = 0.1  # the least share of a figure that is worth a sentence; a less busy CPU is idle
NEAR_LIMIT = 0.5  # the utilization from which a resource's costs may decide a throughput or a loss
KEYGEN = "rsa-keygen"
OWN_PROTOCOLS = ("authentications", "device_operations")  # tables whose rows can generate keys
OF_HOST = ("idle", "busy", "sleep", "wake")  # uses of energy
LINKS = ("link", "Wi-Fi")  # kinds of costs in profiles.csv
OF_LEDGER = (LEDGER, "CouchDB", "chaincode")
CLIENT, *SERVERS = Transactions.workers  # the roles of a ledger
# All stages but these have costs of the ledger.
WITHOUT_LEDGER = (
    "batching",
    "cut",
    "verification",
    "encryption",
    "to-broker",
    "in-broker",
    "to-subscriber",
    "decryption",
    "gateway",
    "compute",
    "core-wait",
    "network",
    "wait",
)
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
    may_grow: bool = False  # in a longer run, so that it has no range
    # Of a capacity: the kind and the role of what was full in its trial, and not in the run.
    full: tuple[str, str] | None = None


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
        if self._table != "operations":
            precedes_flow = self._flow and self._table not in OWN_PROTOCOLS
            return not name.endswith("power") and not (precedes_flow and name.startswith(KEYGEN))
        # Key verification takes its time for cryptography, and records it in two stages.
        stage = "keygen" if name.startswith(KEYGEN) else "crypto"
        is_crypto = not name.endswith("power") and not name.startswith("socket")
        return is_crypto and self._stages[stage] > 0

    def is_saturated(self, use: Use) -> bool:
        """Return whether a resource that has a cost is saturated."""
        return self._busy(use) >= load.FULL

    @property
    def broker_capacity(self) -> float:
        """The figure at a utilization of 1, if it is the throughput of a saturated broker.

        Otherwise it is 0, as it is if operations failed: their work is not in the figure.
        """
        busy = self._busy(Use(BROKER, "", "", None))
        if self.focus.kind != THROUGHPUT or busy < load.FULL or not self._flow:
            return 0.0
        activity = self._flow.activity
        if not activity.is_good(self._at_point(self._tables.rows(activity))).all():
            return 0.0
        return self.focus.number / busy

    @property
    def assumed_delay(self) -> tuple[str, float] | None:
        """The key and the value [s] of the longest link delay that the user has not set.

        There is none unless the figure is a time.
        """
        if not self._latency > 0:
            return None
        rows = self._at_point(self._tables.described("parameters"))
        rows = rows[(rows["source"] == "built-in") & rows["key"].str.endswith(".delay")]
        found: list[tuple[str, float]] = []
        for key, delay, roles in zip(rows["key"], rows["value"], rows["roles"]):
            if self._tables.is_written(self.focus.point, key):  # with the built-in value
                continue
            for node in self._nodes:
                is_used = node["role"] in self._roles and node["role"] in roles.split()
                has_delay = math.isclose(node["delay_s"], delay) and not node["link_profile"]
                if is_used and has_delay and delay > 0:
                    found.append((key, delay))
        return max(found, key=lambda assumed: assumed[1]) if found else None

    @property
    def assumed_boards(self) -> list[Node]:
        """The nodes whose board the user has not chosen, although the figure depends on it."""
        return [
            node
            for node in self._nodes
            if node.get("board_assumed") == 1 and self._depends_on_board(node["role"])
        ]

    def _depends_on_board(self, role: str) -> bool:
        if self.focus.kind in (BATTERY, ENERGY):
            roles, parts = self._energies
            return role in roles and parts.get("busy", 0.0) >= REAL
        if self.of(Use(HOST, "", "", None, [role])) >= REAL:
            return True
        # Cryptography counts whatever its share: a microcontroller needs 1,000 times as long. A
        # publisher's handshake precedes its messages.
        if self._flow:
            is_on_path = self._table != "telemetry" and role in self._roles
        else:
            is_on_path = self.focus.kind == TIME
        return is_on_path and role in self._computing_roles

    @cached_property
    def _computing_roles(self) -> set[str]:
        """The roles that a profile has charged for more than their sockets."""
        if "charges" not in self._tables:
            return set()
        roles: set[str] = set()
        for rows in self._tables.pieces("charges", ["role", "operation"]):
            charges = self._at_point(rows)
            roles.update(charges.loc[~charges["operation"].str.startswith("socket"), "role"])
        return roles

    @property
    def includes_handshakes(self) -> bool:
        """Whether the figure is of authentications, each of which can be a TLS handshake."""
        return self._table == "authentications"

    @property
    def passes_broker(self) -> bool:
        """Whether the figure's operations pass a broker, or are not known."""
        return self._is_on_path(Use(BROKER, "", "", None))

    @cached_property
    def operations(self) -> dict[str, float]:
        """The shares of READS and WRITES among the figure's calls of the ledger."""
        if self._table == "transactions" or self._has_ledger_steps:
            calls = self._step_calls if self._has_ledger_steps else self._rows
            reads = float((calls["kind"] == "read").mean()) if len(calls) else 0.0
            return {name: share for name, share in ((READS, reads), (WRITES, 1 - reads)) if share}
        return {WRITES: 1.0} if self._table in ("anchors", "requests") else {}

    @cached_property
    def _step_calls(self) -> pd.DataFrame:
        """The transactions and queries of the steps of authentications."""
        rows = self._at_point(self._tables.transactions)
        return rows[rows["round"] == OF_STEPS]

    @property
    def _has_ledger_steps(self) -> bool:
        return self._table == "authentications" and not self._step_calls.empty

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
    def _roles(self) -> set[str]:
        """The roles that work for the flow."""
        assert self._flow
        activity = self._flow.activity
        roles = {*activity.senders(self._tables, self._flow.group), *activity.workers}
        if self._table in LEDGER_TABLES or self._has_ledger_steps:
            roles.update(SERVERS)
        return roles if self._table == "transactions" else {*roles, BROKER}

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
        if self.focus.full:
            kind, role = self.focus.full
            return float(kind in kinds and role in roles)
        found = load.of_points(self._tables).get(self.focus.point, [])
        return max(
            (one.busy for one in found if one.kind in kinds and one.role in roles), default=0
        )

    def _is_on_path(self, use: Use) -> bool:
        """Return whether the figure's operations meet a cost, if they are known."""
        if not self._flow:
            return True
        if use.kind in OF_LEDGER:
            return self._table in (*LEDGER_TABLES, "operations") or self._has_ledger_steps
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
            return float(any(node["role"] in self._roles for node in self._nodes_of(use)))
        if use.kind in (HOST, BROKER):
            return max(map(self._cpu_time, self._roles_of(use)), default=0.0) / self._latency
        if use.kind == RATE_LIMIT or self._table == "operations":
            return 0.0
        waits = sum(self._stages.get(name, 0.0) for name in WITHOUT_LEDGER)
        mean = float(self._rows["latency_s"].mean())
        return 1 - waits / mean if mean > 0 else 0.0

    def _cpu_time(self, role: str) -> float:
        """Return the CPU time of a role for one operation [s]: utilization divided by rate."""
        assert self._flow
        if self._table == "operations":
            names = ("broker",) if role == BROKER else ("keygen", "crypto", "device")
            return sum(self._stages[name] for name in names) if role in self._roles else 0.0
        operations = flows.operations(self._tables, self._flow, self.focus.point)
        if role not in self._roles or not len(operations):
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
        if part in ADDED_PARTS:
            rows = self._at_point(self._tables.authentication_energy)
            rows = rows[rows["party"] == name]
            return {name}, share_added_energy(rows, part)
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
