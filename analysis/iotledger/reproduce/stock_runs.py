# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures an unconfigured mosquitto, and prints the figures as CSV.

`reproduce stock --measure` starts this program in a network namespace of its own.
"""

from __future__ import annotations

import contextlib
import csv
import fcntl
import multiprocessing
import os
import select
import statistics
import struct
import subprocess
import sys
import time
from collections import deque
from importlib import metadata
from pathlib import Path
from typing import IO, Iterator

from .._calibrate import load_generator
from .._calibrate.broker_workloads import Pattern, Workload
from .._calibrate.mosquitto import ADDRESS, Mosquitto, package_version
from . import stock_clients
from .stock_points import CAPACITIES, LATENCIES, MTU, OUTAGES, SCATTERED_CLIENTS, LatencyPoint

CONFIG = ("allow_anonymous true",)  # which a listener needs
DISTANT = "10.91.0.1"  # the broker's address behind the delayed link
TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000  # linux/if_tun.h
REPEATS = 9  # of each capacity; they take turns, because a shared machine's speed drifts
SCATTER_REPEATS = 4
WINDOWS = 20  # with fewer messages in flight, Nagle's algorithm leaves the broker idle


def mirror(device: int, delay: float) -> None:
    """Return each IP packet to a TUN device after a delay, with its addresses swapped.

    The swap changes no checksum. A packet for DISTANT thus arrives as one from there.
    """
    waiting: deque[tuple[float, bytes]] = deque()
    while True:
        timeout = max(waiting[0][0] - time.monotonic(), 0) if waiting else None
        if select.select([device], [], [], timeout)[0]:
            packet = os.read(device, MTU)
            swapped = packet[:12] + packet[16:20] + packet[12:16] + packet[20:]
            waiting.append((time.monotonic() + delay, swapped))
        if waiting and waiting[0][0] <= time.monotonic():
            os.write(device, waiting.popleft()[1])


@contextlib.contextmanager
def delayed_link(delay: float) -> Iterator[None]:
    """Make loopback's ports reachable at DISTANT, with a delay [s] in each direction."""
    with open("/dev/net/tun", "r+b", buffering=0) as device:
        fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", b"link", IFF_TUN | IFF_NO_PI))
        Path("/proc/sys/net/ipv4/conf/link/route_localnet").write_text("1", encoding="ascii")
        _configure(f"link set dev link up mtu {MTU} txqueuelen 10000")
        _configure(f"route add {DISTANT} dev link src {ADDRESS} congctl cubic")
        context = multiprocessing.get_context("fork")
        process = context.Process(target=mirror, args=(device.fileno(), delay), daemon=True)
        process.start()
        try:
            yield
        finally:
            process.kill()
            process.join()


def measure_latency(point: LatencyPoint) -> tuple[float, float]:
    """Return the mean latency, and Paho's CPU time for a message sent or received [s]."""
    with delayed_link(point.delay), Mosquitto(CONFIG) as broker:
        clients = stock_clients.Clients(broker.port, point.qos)
        load = point.clients, point.payload, point.arrivals
        if point.pattern is Pattern.VERIFICATION:
            for number in range(1, point.clients + 1):
                clients.add(DISTANT, ["mtp/verify", "mtp/data", f"mtp/device/{number}"])
            latency = stock_clients.time_verifications(clients, *load)
        else:
            for _ in range(point.clients):
                clients.add(DISTANT)
            clients.add(ADDRESS, ["telemetry/#"])
            latency = stock_clients.time_readings(clients, *load)
        return latency, clients.busy / clients.packets


def measure_capacity(workload: Workload, is_stock: bool) -> float:
    """Return the throughput [1/s]. That of telemetry is per second of the broker's CPU time."""
    sample = load_generator.run(workload, no_delay=not is_stock, windows=WINDOWS)
    is_timed = workload.pattern is Pattern.VERIFICATION
    return sample.completions / (sample.duration if is_timed else sample.cpu)


def measure_scatter(outage: float) -> float:
    """Return the standard deviation [s] of when separate processes are back after an outage."""
    with Mosquitto(CONFIG) as broker, contextlib.ExitStack() as processes:
        command = [sys.executable, "-I", stock_clients.__file__, ADDRESS, str(broker.port)]
        outputs: list[IO[bytes]] = []
        for _ in range(SCATTERED_CLIENTS):
            process = processes.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE))
            processes.callback(process.kill)
            assert process.stdout is not None
            outputs.append(process.stdout)
        for output in outputs:
            output.readline()
        broker.restart(after=outage)
        times = [float(output.readline()) for output in outputs]
    return statistics.stdev(times)


def main() -> None:
    """Print a comment about the machine, and a row for each sample."""
    _configure(f"link set dev lo up mtu {MTU}")
    load_generator.allow_files(4 * max(point.clients for point in LATENCIES))
    print(
        f"# mosquitto {package_version()}, Paho {metadata.version('paho-mqtt')}, Linux "
        f"{os.uname().release}, {_name_processor()}, {os.cpu_count()} processors"
    )
    table = csv.writer(sys.stdout, lineterminator="\n")
    table.writerow(["quantity", "point", "value"])
    for point in LATENCIES:
        latency, cost = measure_latency(point)
        table.writerows([["latency", point, f"{latency:.6f}"], ["client", point, f"{cost:.7f}"]])
    for _ in range(REPEATS):
        for workload in CAPACITIES:
            for quantity, is_stock in (("capacity", True), ("tuned capacity", False)):
                table.writerow([quantity, workload, f"{measure_capacity(workload, is_stock):.5g}"])
    for _ in range(SCATTER_REPEATS):
        for outage in OUTAGES:
            table.writerow(["scatter", f"{outage:g} s", f"{measure_scatter(outage):.6f}"])


def _configure(command: str) -> None:
    load_generator.execute(["ip", *command.split()], "", "the network namespace")


def _name_processor() -> str:
    lines = Path("/proc/cpuinfo").read_text(encoding="utf-8").splitlines()
    names = (line.partition(": ")[2] for line in lines if line.startswith("model name"))
    return next(names, os.uname().machine)


if __name__ == "__main__":
    try:
        main()
    except (OSError, RuntimeError) as error:
        sys.exit(str(error))
