# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The whole of a simulation that goes on, as a fault schedule or a script sees it."""

from __future__ import annotations

from functools import cached_property
from typing import Mapping, Sequence

from .. import _core
from .node import Node
from .tasks import Participant, Stage
from .values import Duration, seconds


class Controls:
    """Inspects a running simulation and injects faults into it.

    A fault starts immediately, and has the same effect as an entry of `faults`. `nodes` is a name
    or a glob, such as meter*.
    """

    devices: Mapping[str, Node]
    """The devices that run Python programs, by name."""

    def __init__(self, run: _core.Run, scenario: _core.Scenario, devices: Mapping[str, Node]):
        """Only the simulation creates this object."""
        self.devices = devices
        self._run = run
        self._scenario = scenario

    @cached_property
    def nodes(self) -> list[str]:
        """The names of all nodes."""
        return self._scenario.nodes

    def crash(self, nodes: str, duration: Duration | None = None) -> None:
        """Crashes nodes. They restart after `duration`; without it, they stay down."""
        self._add_fault("crash", nodes, duration)

    def shut_down(self, nodes: str, duration: Duration | None = None) -> None:
        """Injects the fault `stop`: asks the programs of nodes to exit, as SIGTERM does. They
        restart after `duration`, but not before they have exited; without it, they stay down.
        """
        self._add_fault("stop", nodes, duration)

    def restart(self, nodes: str) -> None:
        """Restarts crashed or stopped nodes. A running node crashes first."""
        self._add_fault("restart", nodes, None)

    def link_down(self, nodes: str, duration: Duration | None = None) -> None:
        """Takes down the links of nodes. They come back up after `duration`; without it, they stay
        down.
        """
        self._add_fault("link-down", nodes, duration)

    def freeze(self, nodes: str, duration: Duration | None = None) -> None:
        """Stops the programs of nodes, as SIGSTOP does. They continue after `duration`; without it,
        they never do.
        """
        self._add_fault("freeze", nodes, duration)

    def partition(
        self,
        nodes: str,
        duration: Duration | None = None,
        *,
        others: str | Sequence[str] = (),
        one_way: bool = False,
    ) -> None:
        """Separates nodes, or a site, from `others` (default: all). The partition ends after
        `duration`, or else never. With `one_way`, only what `nodes` send is dropped.
        """
        self._add_fault("partition", nodes, duration, others, oneWay="true" if one_way else "false")

    def degrade(
        self,
        nodes: str,
        duration: Duration | None = None,
        *,
        delay: Duration | None = None,
        loss: float | str | None = None,
        max_rate: str | None = None,
        others: str | Sequence[str] = (),
    ) -> None:
        """Adds delay and loss to the links of nodes, or limits their rate, for `duration`; without
        it, permanently. If `nodes` is a site, the fault affects its links to the sites in `others`
        (default: all).
        """
        fields = {
            "delay": None if delay is None else f"{seconds(delay):.9f}s",
            "loss": loss,
            "maxRate": max_rate,
        }
        given = {name: str(value) for name, value in fields.items() if value is not None}
        self._add_fault("degrade", nodes, duration, others, **given)

    def _add_fault(
        self,
        kind: str,
        nodes: str,
        duration: Duration | None,
        others: str | Sequence[str] = (),
        **fields: str,
    ) -> None:
        if not isinstance(nodes, str):
            raise TypeError(f"expected one name, glob, role or site as a string, got {nodes!r}")
        time = 0.0 if duration is None else seconds(duration)
        if duration is not None and time < 1e-9:
            raise ValueError(f"expected a duration above 0, got {duration!r}")
        if others:
            names = [others] if isinstance(others, str) else others
            fields["from"] = "".join(f"{name}\n" for name in names)
        try:
            self._run.add_fault(kind, nodes, time, fields)
        except _core.ScenarioError as error:
            if error.code is not _core.Code.UNKNOWN_NODE or error.key != "faults[].node":
                raise ValueError(error.diagnostics[0].message) from None
            raise ValueError(
                f"expected a node of the scenario or a glob that matches one, got {nodes!r}"
            ) from None


class World(Participant, Controls):
    """The running simulation, as passed to a fault schedule (a plug-in that injects faults):

        async def storm(world: il.World, every: float = 300) -> None:
            while True:
                await world.sleep(world.random.exponential(every))
                world.crash("broker", "20s")

    The run does not wait for a fault schedule to finish.
    """

    def __init__(self, stage: Stage, scenario: _core.Scenario, devices: Mapping[str, Node]):
        """Only the simulation creates a World."""
        Participant.__init__(self, stage, "fault schedule", "run", 1)
        Controls.__init__(self, stage.run, scenario, devices)

    def _fail(self, error: BaseException) -> None:
        self._stage.fail(error, "the fault schedule")
