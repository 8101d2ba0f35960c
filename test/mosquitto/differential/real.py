# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs a case on real brokers, in real time."""

from __future__ import annotations

import asyncio
import os
import signal
import tempfile
import time
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any, Mapping

from iotledger._calibrate.mosquitto import MosquittoError

from . import config_files
from .case import EDGE, MAIN, Case, Step
from .outcome import FAILURE, Event, Outcome, summarize
from .proxy import Proxy
from .real_broker import RealBroker
from .real_client import RealClient
from .wire import bind

TOLERANCE = 0.1  # [s] by which a step, the proxy or a broker may be late
PROCESS_TIME = 0.4  # [s] that a broker may take to start or exit
RESPONSE_TIME = 0.03  # [s] after a step, in which the clients must be able to respond
ATTEMPTS = 3
# mosquitto blocks until its database is synchronized, which takes long on a busy disk.
MEMORY = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None


@dataclass(frozen=True)
class RealRun:
    """The result of a run."""

    outcome: Outcome
    files: dict[str, bytes] = field(default_factory=dict)  # the brokers' configurations and logs


class _Late(Exception):
    """The machine was too busy to keep to the script."""


class RealSide:
    """Runs up to `jobs` cases at a time, each on the one of `programs` that has its release."""

    def __init__(self, jobs: int, programs: Mapping[str, str]):
        self.late_runs = 0
        self._programs = programs
        self._slots = asyncio.Semaphore(jobs)
        self._starting = asyncio.Lock()

    async def run(self, case: Case) -> RealRun | None:
        """Return the first run that kept to the script's times, or None if none did."""
        async with self._slots:
            for _ in range(ATTEMPTS):
                # This spreads the load, and varies the phase of mosquitto's timers.
                async with self._starting:
                    await asyncio.sleep(0.07)
                try:
                    return await _run_once(case, self._programs[case.release])
                except _Late:
                    self.late_runs += 1
                except MosquittoError as error:
                    return RealRun({FAILURE: str(error)})
        return None


async def _run_once(case: Case, program: str) -> RealRun:
    temporary = tempfile.TemporaryDirectory(prefix="mosquitto-", dir=MEMORY)
    with temporary as name, bind() as main, bind() as edge, bind() as proxy:
        ports = {MAIN: main.getsockname()[1]}
        if case.bridges:
            ports[EDGE] = edge.getsockname()[1]
        testbed = _Testbed(case, program, Path(name), ports, proxy.getsockname()[1])
        try:
            outcome = await testbed.play()
        finally:
            await testbed.close()
        files = {str(path.relative_to(name)): path.read_bytes() for path in Path(name).glob("*/*")}
        return RealRun(outcome, files)


class _Testbed:
    """The brokers, proxy and clients of one run."""

    def __init__(
        self, case: Case, program: str, folder: Path, ports: dict[str, int], proxy_port: int
    ):
        self._case = case
        self._start = time.monotonic()
        self._step_time = 0.0
        self._events: list[Event] = []
        self._proxy = Proxy(proxy_port, ports[MAIN], case.delay)
        self._brokers = {name: RealBroker(program, folder / name) for name in ports}
        self._clients = {
            client.name: RealClient(
                client, case.version, ports[client.broker], partial(self._report, client.name)
            )
            for client in case.clients
        }
        for name, port in ports.items():
            config_files.write_real(case, name, folder / name, port, proxy_port)

    async def play(self) -> Outcome:
        for name in self._brokers:
            await self._control_broker(name, "restart")
        self._start = time.monotonic()
        for step in self._case.steps:
            await self._wait_until(step.time)
            await self._perform(step)
            if step.actor not in self._brokers:
                await self._sleep_until(step.time + RESPONSE_TIME)
        await self._wait_until(self._case.duration)
        return summarize(self._case, self._events)

    async def close(self) -> None:
        for client in self._clients.values():
            client.close()
        self._proxy.close()
        await asyncio.gather(*(broker.end() for broker in self._brokers.values()))

    def _report(self, client: str, *fields: Any) -> None:
        self._events.append(Event(self._step_time, client, *fields))

    async def _sleep_until(self, script_time: float) -> None:
        due = self._start + script_time
        await asyncio.sleep(due - time.monotonic())
        if time.monotonic() - due > TOLERANCE:
            raise _Late

    async def _wait_until(self, step_time: float) -> None:
        await self._sleep_until(step_time)
        # An idle broker wakes up ten times per second, so its waits add up in a long pause.
        pause = max(1.0, step_time - self._step_time)
        waits = [broker.take_cpu_wait() / pause for broker in self._brokers.values()]
        if max(self._proxy.lateness, *waits) > TOLERANCE:
            raise _Late
        self._step_time = step_time

    async def _perform(self, step: Step) -> None:
        if step.actor in self._brokers:
            await self._control_broker(step.actor, step.action)
        elif step.action == "partition":
            self._proxy.partition()
        elif step.action == "heal":
            self._proxy.heal()
        else:
            for client in self._case.clients:
                if self._case.is_actor(client, step):
                    self._clients[client.name].perform(step)

    async def _control_broker(self, name: str, action: str) -> None:
        began = time.monotonic()
        if action == "restart":
            await self._brokers[name].start()
            if name == MAIN:
                self._proxy.listen()
        else:
            if name == MAIN:
                self._proxy.refuse()
            await self._brokers[name].end(signal.SIGTERM if action == "stop" else signal.SIGKILL)
        if time.monotonic() - began > PROCESS_TIME:
            raise _Late
