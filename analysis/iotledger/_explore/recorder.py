# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Listens to a run, and makes its `Recording`.

A run with added faults is followed only for a while after each new kind of event, such as the start
or end of a fault or a reconnection. Of the other traffic, only the rows of events.csv reach Python.
"""

from __future__ import annotations

import bisect
import math
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from functools import partial
from random import Random
from typing import Any, Hashable

from .. import _core
from .._parts.listeners import trace_sources
from .._parts.tasks import Participant, Stage
from .baseline import Baseline
from .probe import Probe
from .recording import Behavior, Moment, Recording
from .schedules import TICK, Schedule

# The trace sources that fire when a message or transaction is sent, acknowledged or committed.
# Each has the field, if any, whose values are different behaviors.
TRAFFIC_SOURCES = {
    "DeviceNode.Published": "outcome",
    "FabricClient.TransactionEnded": "code",
    "FabricOrderer.BlockAgreed": "",
    "FabricOrderer.BlockCut": "",
    "FabricPeer.BlockCommitted": "",
    "FabricPeer.Endorsed": "",
    "MqttBroker.Delivered": "",
    "MqttBroker.Dropped": "",
    "MqttBroker.Received": "",
    "MqttClient.Received": "",
    "MtpSender.Started": "",
    "MtpSender.Verified": "outcome",
    "QueueBroker.Appended": "",
    "QueueBroker.Committed": "",
    "StreamServer.Published": "",
}
STARTUP_SOURCES = ("MqttBroker.Connected", "MqttBroker.Subscribed")
EVENTS = "EventLog.Added"
FOLLOWED_NODES = 4  # of each role, whose programs are followed in addition to those with a fault

Names = tuple[str, ...]


@dataclass(frozen=True)
class Effort:
    """How closely a run is followed."""

    events: int  # of each trace source, after each new kind of event
    steps: int  # of each program, likewise
    moments: int  # that are kept of each behavior, after each start and end of a fault


WHOLE_RUN = Effort(events=2**62, steps=10_000, moments=1000)
AFTER_CHANGES = Effort(events=100, steps=100, moments=3)


@dataclass(slots=True)
class OpenMoment:
    """A moment whose gap is known only when the next one comes."""

    time: float
    nodes: tuple[str, ...]
    gap: float = math.inf


@dataclass(slots=True)
class Sample:
    """Some of the moments of a behavior."""

    count: int = 0  # of all
    moments: list[OpenMoment] = field(default_factory=list)


class Recorder:
    """Make it before the run starts; then call `listen`, `begin`, and at last `finish`."""

    def __init__(self, stage: Stage, baseline: Baseline):
        self._stage = stage
        self._baseline = baseline
        self._changes: list[float] = []  # the starts and ends of the added faults, in order
        self._effort = AFTER_CHANGES
        self._followed: list[str] = []
        self._quotas: list[_core.CallQuota] = []
        self._probe = Probe(self._take_step)
        self._random = Random(0)
        # By the fields of their behavior, and the number of starts and ends of faults before them.
        self._samples: dict[tuple[Names, str, frozenset[Hashable], int], Sample] = defaultdict(
            Sample
        )
        self._participants: dict[Names, tuple[Names, Names]] = {}  # those that are nodes, and roles
        self._latest: dict[str, list[OpenMoment]] = {}  # those of each node's latest instant
        self._talkers: set[str] = set()
        self._startups: dict[tuple[str, str], float] = {}
        self._nodes_by_client: dict[str, str] = {}
        stage.make_step = self._probe.make_step

    def listen(self) -> None:
        """Connect to the trace sources of the run, which has started."""
        fields = trace_sources()
        run = self._stage.run
        run.listen(EVENTS, ["*"], self._take_event)
        run.listen("MqttClient.Connected", ["*"], self._take_client)
        for source in (*TRAFFIC_SOURCES, *STARTUP_SOURCES):
            quota = _core.CallQuota()
            if run.listen(source, ["*"], partial(self._take_trace, source, fields[source]), quota):
                self._quotas.append(quota)
        of_role: Counter[str] = Counter()
        for node, role in self._baseline.roles.items():
            of_role[role] += 1
            if of_role[role] <= FOLLOWED_NODES:
                self._followed.append(node)

    def begin(self, schedule: Schedule) -> None:
        """Record from the first of some added faults on."""
        self._changes = sorted(time for fault in schedule for time in (fault.at, fault.end))
        self._followed += [fault.node for fault in schedule]

    def begin_whole_run(self) -> None:
        """Record all of a run without added faults."""
        self._effort = WHOLE_RUN
        self._renew_quotas()

    def finish(self) -> Recording:
        """Return what was recorded."""
        moments: dict[Behavior, list[Moment]] = {}
        for (roles, source, features, _), sample in self._samples.items():
            closed = [Moment(moment.time, moment.gap, moment.nodes) for moment in sample.moments]
            moments.setdefault(Behavior(roles, source, features), []).extend(sorted(closed))
        startups = sorted(self._startups.values())
        heard = sum(sample.count for sample in self._samples.values())
        return Recording(moments, self._probe.timers, frozenset(self._talkers), startups, heard)

    def _renew_quotas(self) -> None:
        self._probe.quotas = dict.fromkeys(self._followed, self._effort.steps)
        for quota in self._quotas:
            quota.calls = self._effort.events

    def _take_client(self, node: str, values: list[str]) -> None:
        (client,) = values
        self._nodes_by_client[client] = node

    def _take_event(self, node: str, values: list[str]) -> None:
        event, _ = values
        if event != "log" and self._add(EVENTS, frozenset([event]), node):
            self._renew_quotas()

    def _take_trace(self, source: str, fields: list[str], node: str, values: list[Any]) -> None:
        trace = dict(zip(fields, values))
        client = trace.get("client", "")
        nodes = (node, self._nodes_by_client.get(client, client))
        time = self._stage.run.now() - self._baseline.origin
        if source in TRAFFIC_SOURCES and time > 0:
            self._talkers.update(nodes)
        elif source in STARTUP_SOURCES and self._effort is WHOLE_RUN:
            self._startups.setdefault((source, client), time)
        feature = trace.get(TRAFFIC_SOURCES.get(source, ""), "")
        self._add(source, frozenset([feature]), *nodes)

    def _take_step(self, participant: Participant, features: frozenset[Hashable]) -> None:
        self._add(participant._kind, features, participant.name)

    def _add(self, source: str, features: frozenset[Hashable], *names: str) -> bool:
        """Add the present moment.

        @return whether it is the first of its kind since a fault last began or ended
        """
        time = self._stage.run.now() - self._baseline.origin
        changes = bisect.bisect(self._changes, time + 2 * TICK)
        if not changes and self._effort is not WHOLE_RUN:
            return False
        if names not in self._participants:
            known = tuple(name for name in names if name in self._baseline.roles)
            self._participants[names] = known, tuple(self._baseline.roles[node] for node in known)
        nodes, roles = self._participants[names]
        moment = OpenMoment(time, nodes)
        self._close_gaps(moment)
        sample = self._samples[roles, source, features, changes]
        sample.count += 1
        if sample.count <= self._effort.moments:
            sample.moments.append(moment)
        elif self._effort is WHOLE_RUN:  # which has a random sample, and others the first ones
            place = self._random.randrange(sample.count)
            if place < self._effort.moments:
                sample.moments[place] = moment
        return sample.count == 1

    def _close_gaps(self, moment: OpenMoment) -> None:
        if not moment.nodes:
            return
        latest = self._latest.setdefault(moment.nodes[-1], [])
        if latest and latest[0].time < moment.time:
            for earlier in latest:
                earlier.gap = moment.time - earlier.time
            latest.clear()
        latest.append(moment)
