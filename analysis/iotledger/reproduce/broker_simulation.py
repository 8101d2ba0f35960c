# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Simulates what the load generator does to a real broker."""

from __future__ import annotations

import itertools
from typing import Any, Iterator, Sequence

from .. import _core
from .._calibrate.broker_workloads import Load, Pattern, Workload
from .._runs import single

# No delay and no rate limit, large segments, and a TCP whose window is already open.
WIRE = {"rate": "1000Gbps", "delay": "0s", "queue": 1_000_000}
LOOPBACK = {
    "fidelity": "message",
    "topology": "star",
    "link": WIRE,
    "trunk": WIRE,
    "tcp": {"initialCwnd": 1000},
}
INSTANT = {"speed": 1e6}  # the host of a client that takes no time
START = 1.0  # [s] of silence, so that no sample of the CPU has both the setup and the workload
NEVER = 1e5  # [s]
BURST_DELIVERIES = 400


def simulate(
    workload: Workload,
    profile: str,
    broker: str = "",
    *,
    mtu: int = 65535,
    speed: float = 1.0,
    is_stock: bool = False,
) -> float:
    """Return the throughput of a saturated workload [1/s], or else the mean latency [s].

    @param profile the value of mqtt.profile
    @param broker a text that names the real broker's release; the default release stands in for
        one that the simulator does not know
    @param mtu of loopback [B]
    @param speed of the broker's host
    @param is_stock false: both ends have TCP_NODELAY
    """
    scenario: dict[str, Any] = {
        "network": {**LOOPBACK, "mtu": f"{mtu}B", "transport": "tls" if workload.tls else "tcp"},
        "crypto": {"execution": "modelled"},
        "mqtt": {"profile": profile, "qos": workload.qos, "maxQueuedMessages": 0},
        "hosts": {"broker": {"cores": 1, "speed": speed}},
    }
    scenario["mqtt"]["ackFirst"] = True  # as the clients of utils/mqtt-load do
    if not is_stock:
        scenario["mqtt"]["noDelay"] = True
    key = _core.schema_row("mqtt.mosquitto")
    for release in set(broker.split()).intersection(key["choices"]):
        scenario["mqtt"]["mosquitto"] = release
    if workload.pattern is Pattern.VERIFICATION:
        return _simulate_verification(workload, scenario)
    return _simulate_telemetry(workload, scenario)


def _simulate_verification(workload: Workload, scenario: dict[str, Any]) -> float:
    times, devices = workload.arrivals, workload.clients

    def arrivals(node: Any) -> Iterator[float]:
        place = int(node.name.removeprefix("device")) - 1
        yield from to_gaps(times[place::devices])

    senders = range(1, min(len(times), devices) + 1)
    scenario["hosts"]["device"] = INSTANT
    scenario["keyVerification"] = {
        "devices": devices,
        "registration": "provisioned",
        "payload": f"{workload.payload}B",
        "pairs": [[sender, sender % devices + 1] for sender in senders],
        "arrivals": arrivals,
        "interval": "1s",  # only for the estimate of the load
        "duration": f"{START + times[-1] + 0.1:.3f}s",
        "queueLimit": len(times),
        "dataSendEnds": "everyone",
    }
    rows = single.run(scenario).operations
    succeeded = rows[rows["outcome"] == "ok"]
    if workload.load is not Load.SATURATED:
        return float(succeeded.loc[succeeded["operation"] == "pubcheck", "latency_s"].mean())
    sends = (succeeded["operation"] == "datasend").sum()
    return float(sends / (rows["end_s"].max() - rows["start_s"].min()))


def _simulate_telemetry(workload: Workload, scenario: dict[str, Any]) -> float:
    messages = 1  # of each publisher
    if workload.load is Load.SATURATED:
        messages = max(BURST_DELIVERIES // workload.clients, 2)

    def arrivals() -> Iterator[float]:
        yield from to_gaps([0.0] * messages)

    subscribers: Any = {"count": workload.subscribers}
    if workload.pattern is Pattern.PAIRS:
        numbers = range(1, workload.clients + 1)
        subscribers = [{"topics": [f"telemetry/publisher{number}"]} for number in numbers]
    scenario["hosts"].update(publisher=INSTANT, subscriber=INSTANT)
    scenario["traffic"] = {
        "duration": f"{2 * START}s",
        "publishers": {
            "count": workload.publishers,
            "payload": f"{workload.payload}B",
            "arrivals": arrivals,
        },
        "subscribers": subscribers,
    }
    result = single.run(scenario)
    rows = result.telemetry
    if workload.load is not Load.SATURATED:
        return float(rows["latency_s"].mean())
    # A burst ends with acknowledgments after its last delivery, so the broker's busy time counts.
    samples = result.resources
    samples = samples[(samples["node"] == "broker") & (samples["time_s"] > rows["sent_s"].min())]
    return float(rows["received_s"].count() / (samples["cpu_util"] * samples["measured_s"]).sum())


def to_gaps(times: Sequence[float]) -> list[float]:
    """Return the time before each arrival [s]."""
    return [later - earlier for earlier, later in itertools.pairwise([-START, *times, NEVER])]
