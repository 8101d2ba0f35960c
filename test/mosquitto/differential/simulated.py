# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs a case in the simulator, as a scenario that reads the case's mosquitto.conf."""

from __future__ import annotations

import asyncio
import json
import multiprocessing
import os
import re
import shutil
import signal
import tempfile
import warnings
from concurrent.futures.process import BrokenProcessPool, ProcessPoolExecutor
from pathlib import Path
from typing import Any

import yaml

import iotledger as il

from . import config_files
from .case import EDGE, PASSWORD, SLOW_RATE, Case, Client, Step
from .outcome import FAILURE, Event, Outcome, summarize

PROGRAM = Path(__file__).with_name("scripted_device.py")
CPU_LIMIT = 20  # [s] for one case
NICENESS = 5  # of the worker, so that the real runs come first


def write_scenario(case: Case, folder: Path) -> Path:
    """Write a scenario with all files that it needs, and return its path."""
    config_files.write_simulated(case, folder)
    shutil.copy(PROGRAM, folder)
    devices: dict[str, Any] = {
        "duration": f"{case.duration}s",
        "startTime": "0s",
        "startSpread": "0s",
    }
    for client in case.clients:
        devices[client.name.removesuffix("1")] = _device_group(case, client)
    scenario: dict[str, Any] = {"network": _network(case), "mqtt": _mqtt(case), "devices": devices}
    if faults := _faults(case):
        scenario["faults"] = faults
    path = folder / "scenario.yaml"
    text = yaml.dump(scenario, Dumper=yaml.CSafeDumper, default_flow_style=None, sort_keys=False)
    path.write_text(text, encoding="utf-8")
    return path


def simulate(case: Case) -> Outcome:
    """Return the outcome of a simulation in this process."""
    events = []

    def note_log(trace: Any) -> None:
        if trace.event == "log":
            events.append(Event(trace.time, trace.node, *json.loads(trace.detail)))

    def note_loss(trace: Any) -> None:
        if trace.node != EDGE:
            events.append(Event(trace.time, trace.node, _describe_loss(trace.reason)))

    with tempfile.TemporaryDirectory() as folder, warnings.catch_warnings():
        warnings.simplefilter("ignore", il.ScenarioWarning)
        try:
            with il.Simulation(write_scenario(case, Path(folder))) as simulation:
                simulation.on("EventLog.Added", note_log)
                simulation.on("MqttClient.Lost", note_loss)
                simulation.run_until(case.duration)
        except il.ScenarioError as error:
            return {FAILURE: " ".join(str(error).replace(f"{folder}/", "").split())}
    return summarize(case, events)


class SimulatedSide:
    """Simulates in a worker process, which neither delays real runs nor ends them by a crash."""

    def __init__(self) -> None:
        self._worker: ProcessPoolExecutor | None = None
        self._turn = asyncio.Lock()

    async def run(self, case: Case) -> Outcome:
        """Return the outcome of a simulation."""
        async with self._turn:
            if not self._worker:
                context = multiprocessing.get_context("spawn")
                self._worker = ProcessPoolExecutor(1, context, os.nice, (NICENESS,))
            try:
                return await asyncio.wrap_future(self._worker.submit(_simulate_with_limit, case))
            except BrokenProcessPool:
                self._worker = None
                return {FAILURE: f"the simulator crashed, or ran for over {CPU_LIMIT} s"}


def _simulate_with_limit(case: Case) -> Outcome:
    signal.setitimer(signal.ITIMER_PROF, CPU_LIMIT)
    return simulate(case)


def _describe_loss(reason: str) -> str:
    if "return code 5" in reason:
        return "refused 0x87"
    if code := re.search(r"reason code (0x\w\w)", reason):
        return f"refused {code[1]}" if "refused" in reason else f"disconnected {code[1]}"
    return "closed"


def _network(case: Case) -> dict[str, Any]:
    network: dict[str, Any] = {"fidelity": case.fidelity, "link": {"delay": "50us"}}
    if case.bridges:
        local = [client.name for client in case.clients if client.broker == EDGE]
        sites = [{"name": "edge", "nodes": [EDGE, *local]}, {"name": "cloud", "nodes": "*"}]
        network["topology"] = {"type": "sites", "delays": f"{case.delay}s", "sites": sites}
        network["tcp"] = {"initialCwnd": 1000}  # the proxy hides slow start
    if slow := [client.name for client in case.clients if client.slow]:
        network["links"] = [{"nodes": slow, "rate": f"{8 * SLOW_RATE}bps"}]
        network["tcp"] = {"sendBuffer": "64KB"}  # about that of the real broker's socket
    return network


def _mqtt(case: Case) -> dict[str, Any]:
    mqtt: dict[str, Any] = {
        "config": "mosquitto.conf",
        "notSimulated": [],  # the comparison shows whether such an option matters
        "mosquitto": case.release,
        "protocolVersion": case.version,
        "reconnectDelay": "0s",
    }
    # The real clients and the proxy acknowledge at once, which hides Nagle's algorithm.
    mqtt["noDelay"] = True
    if case.bridges:
        mqtt["bridge"] = {"noDelay": True}
    if case.shared:
        mqtt["configuredBrokers"] = "*"
    credentials = [
        {"nodes": client.name, "user": client.user, "password": PASSWORD}
        for client in case.clients
        if client.user
    ]
    if credentials:
        mqtt["credentials"] = credentials
    return mqtt


def _device_group(case: Case, client: Client) -> dict[str, Any]:
    steps = [_describe_step(step) for step in case.steps if case.is_actor(client, step)]
    will = [client.will, client.name, client.will_qos, client.will_retain] if client.will else None
    return {
        "program": f"{PROGRAM.stem}:ScriptedDevice",
        "broker": client.broker,
        "lastingSession": client.persistent,
        "parameters": {"steps": steps, "will": will},
    }


def _describe_step(step: Step) -> dict[str, Any]:
    fields = {"time": step.time, "action": step.action}
    if step.topic:
        fields.update(topic=step.topic, qos=step.qos)
    if step.action == "publish":
        fields.update(first=step.first, count=step.count, size=step.size, retain=step.retain)
    return fields


def _faults(case: Case) -> list[dict[str, str]]:
    faults: list[dict[str, str]] = []
    latest: dict[str, dict[str, str]] = {}
    for step in case.steps:
        if step.action in ("crash", "stop", "freeze", "partition"):
            node = "edge" if step.action == "partition" else step.actor
            latest[step.actor] = {"type": step.action, "node": node, "at": f"{step.time}s"}
            faults.append(latest[step.actor])
        elif step.action in ("restart", "heal"):
            latest[step.actor]["until"] = f"{step.time}s"
    return faults
