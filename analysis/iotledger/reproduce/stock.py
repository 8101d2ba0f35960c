# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`reproduce stock`: the defaults against an unconfigured mosquitto with Paho (doc/tcp.rst).

No simulation here sets a key for Nagle's algorithm, acknowledgments, the backlog or reconnects.
"""

from __future__ import annotations

import importlib.util
import io
import statistics
import sys
from pathlib import Path
from typing import Any, Iterator

import pandas as pd

from .._calibrate import load_generator
from .._calibrate.broker_fit import average
from .._calibrate.broker_workloads import Pattern
from .._results.merge import write_text
from .._runs import single
from . import broker_simulation
from .broker_simulation import INSTANT, WIRE
from .comparison import Comparison, print_table, write_csv
from .stock_points import CAPACITIES, LATENCIES, MTU, OUTAGES, SCATTERED_CLIENTS, LatencyPoint

RECORDED = Path(__file__).with_name("stock-mosquitto.csv")
LEVELS = {"latency": "packet", "latency at message level": "message"}
TOLERANCES = {**dict.fromkeys(LEVELS, 20.0), "capacity": 25.0, "scatter": 50.0}  # [%]
RELEASE = "2.0.11"  # Debian's


def run(out: Path, measures: bool = False) -> None:
    """Print the comparison, and write runs.csv and comparison.csv.

    Args:
        out: The folder of the results.
        measures: Whether to measure this machine, instead of using the recorded runs.

    Raises:
        RuntimeError: The measurement has failed.
    """
    out.mkdir(parents=True, exist_ok=True)
    runs = measure() if measures else RECORDED.read_text(encoding="utf-8")
    write_text(out / "runs.csv", runs)
    rows = compare(runs)
    write_csv(rows, out / "comparison.csv")
    print(runs.partition("\n")[0].removeprefix("# "))
    print_table(rows)
    for item in TOLERANCES:
        held = [row.holds for row in rows if row.item == item]
        print(f"{item}: {sum(held)} of {len(held)} points within {TOLERANCES[item]:g} %")
    if not measures:
        print("These are recorded runs; add --measure to measure this machine.")
    print(f"results: {out / 'comparison.csv'}, {out / 'runs.csv'}")


def measure() -> str:
    """Return the runs of this machine, as RECORDED has them."""
    if importlib.util.find_spec("paho") is None:
        raise RuntimeError("Paho is not installed; expected Debian's package python3-paho-mqtt")
    command = ["unshare", "--net", "--map-root-user", sys.executable]
    command += ["-m", f"{__package__}.stock_runs"]
    return load_generator.execute(command, "", "the stock mosquitto")


def compare(runs: str) -> list[Comparison]:
    """Return each measured figure, as a trimmed mean, beside the simulated figure."""
    samples = pd.read_csv(io.StringIO(runs), comment="#")
    real = samples.groupby(["quantity", "point"])["value"].agg(average)
    # Another process that delays one client multiplies a sample of the scatter.
    real.update(
        samples.query("quantity == 'scatter'").groupby(["quantity", "point"])["value"].median()
    )
    # The machine's speed follows from the runs with TCP_NODELAY, which are not compared.
    speed = statistics.geometric_mean(
        real["tuned capacity", str(workload)]
        / broker_simulation.simulate(workload, "mosquitto", RELEASE, mtu=MTU)
        for workload in CAPACITIES
    )

    def row(item: str, point: object, unit: str, simulated: float) -> Comparison:
        role = "fitted" if item == "scatter" else "predicted"
        measured, limit = real["latency" if item in LEVELS else item, str(point)], TOLERANCES[item]
        return Comparison("mosquitto", item, str(point), unit, measured, simulated, limit, role)

    rows = []
    for item, level in LEVELS.items():
        for point in LATENCIES:
            latency = simulate_latency(point, level, real["client", str(point)], speed)
            rows.append(row(item, point, "s", latency))
    for workload in CAPACITIES:
        capacity = broker_simulation.simulate(
            workload, "mosquitto", RELEASE, mtu=MTU, speed=speed, is_stock=True
        )
        rows.append(row("capacity", workload, "1/s", capacity))
    for outage in OUTAGES:
        rows.append(row("scatter", f"{outage:g} s", "s", simulate_scatter(outage, speed)))
    return rows


def simulate_latency(point: LatencyPoint, level: str, client_cost: float, speed: float) -> float:
    """Return the mean latency [s].

    Args:
        point: What was measured.
        level: The value of network.fidelity.
        client_cost: Paho's CPU time for each message [s]. The real clients share one thread.
        speed: Of the broker's host.
    """

    def arrivals(node: Any) -> Iterator[float]:
        place = int(node.name.removeprefix("device").removeprefix("publisher")) - 1
        yield from broker_simulation.to_gaps(point.arrivals[place :: point.clients])

    # The clients take time for their messages, but none for cryptography.
    cost = f"{client_cost * INSTANT['speed']:.6f}s"
    operations = {"socket-read": cost, "socket-write": cost}
    clients = {**INSTANT, "shared": True, "cores": 1, "operations": operations}
    link = {"rate": "10Gbps", "delay": f"{point.delay}s", "queue": 10_000}
    scenario: dict[str, Any] = {
        "network": {"fidelity": level, "link": link, "trunk": WIRE},
        "mqtt": {"qos": point.qos, "mosquitto": RELEASE},
        "hosts": {"broker": {"speed": speed}},
    }
    duration = f"{broker_simulation.START + point.arrivals[-1] + 0.5:.3f}s"
    load = {"payload": f"{point.payload}B", "arrivals": arrivals}
    if point.pattern is not Pattern.VERIFICATION:
        scenario["hosts"].update(publisher=clients, subscriber=clients)
        scenario["traffic"] = {"duration": duration, "publishers": {"count": point.clients, **load}}
        return float(single.run(scenario).telemetry["latency_s"].mean())
    senders = range(1, min(len(point.arrivals), point.clients) + 1)
    scenario["hosts"]["device"] = clients
    scenario["keyVerification"] = {
        **load,
        "devices": point.clients,
        "registration": "provisioned",
        "pairs": [[sender, sender % point.clients + 1] for sender in senders],
        "interval": "1s",  # only for the estimate of the load
        "duration": duration,
    }
    rows = single.run(scenario).operations
    return float(rows.loc[rows["operation"] == "pubcheck", "latency_s"].mean())


def simulate_scatter(outage: float, speed: float) -> float:
    """Return the standard deviation [s] of when the clients are back after an outage [s]."""
    scenario = {
        "network": {"fidelity": "message", "link": WIRE, "trunk": WIRE},
        "hosts": {"broker": {"speed": speed}, "publisher": {"profile": "x86-server"}},
        "traffic": {"duration": "15s", "publishers": {"count": SCATTERED_CLIENTS - 1}},
        "faults": [{"type": "crash", "node": "broker", "at": "2s", "duration": f"{outage}s"}],
    }
    deviations = []
    for seed in range(1, 6):
        events = single.run({**scenario, "seed": seed}).events
        deviations.append(events.loc[events["event"] == "connection-restored", "time_s"].std())
    return float(statistics.median(deviations))
