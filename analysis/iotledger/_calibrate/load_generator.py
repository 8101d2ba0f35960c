# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs a workload on a new mosquitto on loopback, with the program in utils/mqtt-load."""

from __future__ import annotations

import json
import math
import os
import resource
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._base import places
from .broker_workloads import DURATION, Pattern, Workload
from .host_costs import RECORD_BYTES
from .mosquitto import Mosquitto

PROGRAM = "mqtt-load"
CONFIG = (
    "allow_anonymous true",
    "connection_messages false",
    "max_queued_messages 0",  # no limit: a workload loses nothing
    "sys_interval 0",
)
LARGE_PACKET = 64 * 1024  # [B] as the format of a profile defines it


class LoadError(RuntimeError):
    """A workload could not be run."""


@dataclass(frozen=True)
class Sample:
    """What one run of a workload measured. Times are in seconds."""

    completions: int  # deliveries, or verifications with their data
    duration: float
    latency: float  # the mean
    cpu: float  # of the broker's process, during `duration`
    connect_cpu: float  # to connect and disconnect all clients
    subscribe_cpu: float  # for all subscriptions
    packets_read: int  # by the broker, acknowledgments included
    packets_written: int
    bytes_read: int
    bytes_written: int
    large_bytes_read: int  # in packets above LARGE_PACKET
    tls_records: int


def run(workload: Workload, no_delay: bool = True, windows: int = 1) -> Sample:
    """Run a workload, with the broker and the generator on separate cores if there are two.

    @param no_delay whether both have TCP_NODELAY
    @param windows multiplies the telemetry messages in flight
    @throws LoadError, MosquittoError
    """
    allow_files(workload.publishers + workload.subscribers)
    broker_processor, generator_processor = choose_processors()
    with tempfile.TemporaryDirectory(prefix="mqtt-load-") as folder:
        listener = _make_certificate(Path(folder)) if workload.tls else []
        config = [*CONFIG, "set_tcp_nodelay true"] if no_delay else CONFIG
        with Mosquitto(config, first_listener=listener) as broker:
            os.sched_setaffinity(broker.pid, {broker_processor})
            request = {"port": broker.port, "pid": broker.pid, **_describe(workload)}
            request.update(no_delay=no_delay, window=windows * workload.window)
            command = ["taskset", "--cpu-list", str(generator_processor), str(_find_program())]
            result = json.loads(execute(command, json.dumps(request), str(workload)))
    read, written = result.pop("read"), result.pop("written")
    records = sum(math.ceil(size / RECORD_BYTES) * count for size, count in read + written)
    return Sample(
        **result,
        packets_read=sum(count for _, count in read),
        packets_written=sum(count for _, count in written),
        bytes_read=sum(size * count for size, count in read),
        bytes_written=sum(size * count for size, count in written),
        large_bytes_read=sum(size * count for size, count in read if size > LARGE_PACKET),
        tls_records=records if workload.tls else 0,
    )


def choose_processors() -> tuple[int, int]:
    """Return the processors of the broker and of the generator, of different cores if possible."""
    first, *others = sorted(os.sched_getaffinity(0))
    of_other_cores = [other for other in others if _find_core(other) != _find_core(first)]
    return first, [*of_other_cores, *others, first][0]


def allow_files(connections: int) -> None:
    """Let this process and its children open so many connections. @throws LoadError"""
    needed = connections + 100
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if hard < needed:
        raise LoadError(f"expected a limit of at least {needed} open files (ulimit -n), got {hard}")
    resource.setrlimit(resource.RLIMIT_NOFILE, (max(soft, needed), hard))


def _find_core(processor: int) -> str:
    """Return a text that is the same for the hardware threads of one core."""
    siblings = Path(f"/sys/devices/system/cpu/cpu{processor}/topology/thread_siblings_list")
    return siblings.read_text(encoding="ascii") if siblings.is_file() else str(processor)


def _describe(workload: Workload) -> dict[str, Any]:
    common = {"payload": workload.payload, "qos": workload.qos, "tls": workload.tls}
    if workload.pattern is Pattern.VERIFICATION:
        return {**common, "devices": workload.clients, "arrivals": workload.arrivals}
    return {
        **common,
        "publishers": workload.publishers,
        "subscribers": workload.subscribers,
        "window": workload.window,
        "duration": DURATION,
    }


def _find_program() -> Path:
    for folder in (places.PACKAGE, places.DRIVER.parent / "build" / "bin"):
        if (folder / PROGRAM).is_file():
            return Path(folder / PROGRAM)
    raise LoadError(f"the load generator {PROGRAM} is not built; run ./iot-ledger build")


def _make_certificate(folder: Path) -> list[str]:
    """Return the lines of mosquitto.conf for a listener with a new self-signed certificate."""
    key, certificate = folder / "broker.key", folder / "broker.crt"
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes".split()
    command += ["-subj", "/CN=broker", "-keyout", str(key), "-out", str(certificate)]
    execute(command, "", "the broker's certificate")
    return [f"keyfile {key}", f"certfile {certificate}"]


def execute(command: list[str], text: str, subject: str) -> str:
    """Return what a program prints for some input. @param subject begins an error"""
    try:
        ended = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    except FileNotFoundError:
        raise LoadError(f"{subject}: {command[0]} is not installed") from None
    if ended.returncode != 0:
        raise LoadError(f"{subject}: {ended.stderr.strip() or f'exit code {ended.returncode}'}")
    return ended.stdout
