# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Scenarios whose long-run figures follow from queueing theory or from counting."""

from __future__ import annotations

import decimal
import math
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, Mapping

import numpy as np

MEAN, P95 = "mean latency", "p95 latency"
SERVICE = 0.020  # [s] for which the broker works on a message
PATH = 0.00502  # [s] of the default links from a publisher to the subscriber
MESSAGE_LEVEL = {
    "network.fidelity": "message",
    "crypto.execution": "modelled",
    "crypto.profile": "x86-server",  # the formulas leave out the time of the devices
}
NO_DELAY = {"mqtt": {"noDelay": True}}  # the formulas have no wait for Nagle's algorithm
# Sending takes the rest of SERVICE.
SLOW_BROKER = {"mqtt": {"noDelay": True, "packetCost": "19.98ms", "keepAlive": "0s"}}


@dataclass(frozen=True)
class Known:
    """A scenario, and its true figures in base units, by the words of a condition."""

    name: str
    scenario: Mapping[str, Any]
    truths: Mapping[str, float]
    load: float = 0.0  # the utilization of its queue, if it has one


def mean_wait(load: float) -> float:
    """Return the mean wait in an M/D/1 queue, in service times (Pollaczek and Khinchine)."""
    return load / (2 * (1 - load)) if load < 1 else math.inf


def wait_quantile(load: float, share: float) -> float:
    """Return a quantile of that wait, from Erlang's formula for its distribution."""
    from scipy.optimize import brentq

    def excess(wait: float) -> float:
        with decimal.localcontext(prec=200):  # the terms are huge, and alternate in sign
            total = Decimal(0)
            for count in range(math.ceil(wait)):
                arrivals = Decimal(load) * (count - Decimal(wait))
                total += arrivals**count / math.factorial(count) * (-arrivals).exp()
        return (1 - load) * float(total) - share

    if load >= 1:
        return math.inf
    return float(brentq(excess, 1e-9, 1 - math.log(1 - share) / (1 - load)))


def periodic_wait(sources: int, period: float) -> float:
    """Return the mean wait in an N*D/D/1 queue over all phases. Times are in service times."""
    return sum(math.perm(sources - 1, count) / period**count for count in range(1, sources)) / 2


def blocking(load: float, places: int) -> float:
    """Return the loss of an M/D/1/K queue, from its Markov chain at departures."""
    arrivals = [math.exp(-load) * load**count / math.factorial(count) for count in range(places)]
    steps = np.zeros((places, places))
    for state in range(places):
        left = max(state - 1, 0)
        steps[state, left:] = arrivals[: places - left]
        steps[state, -1] += 1 - steps[state].sum()
    empty = np.linalg.matrix_power(steps, 2**16)[0, 0]
    return float(1 - 1 / (empty + load))


def make_traffic(duration: str, **publishers: Any) -> dict[str, Any]:
    """Return a scenario with one group of publishers, at message level."""
    traffic = {"duration": duration, "publishers": publishers}
    return {**MESSAGE_LEVEL, **NO_DELAY, "traffic": traffic}


def _ledger(tps: int, timeout: str, block: int) -> dict[str, Any]:
    fabric = {"BatchTimeout": timeout, "BatchSize": {"MaxMessageCount": block}}
    create = {"label": "create", "operation": "CreateAsset", "txDuration": "10s"}
    control = {"type": "poisson", "opts": {"tps": tps}}
    return {
        **MESSAGE_LEVEL,
        "fabric": {"organizations": 1, "orderers": 1, **fabric},
        "workload": {"clients": 1, "rounds": [{**create, "rateControl": control}]},
    }


def _md1(load: float) -> Known:
    traffic = make_traffic("1min", count=1, arrivals="poisson", interval=f"{SERVICE / load:.6f}s")
    waits = {MEAN: mean_wait(load), P95: wait_quantile(load, 0.95)}
    truths = {term: PATH + SERVICE * (1 + wait) for term, wait in waits.items()}
    return Known(f"md1-{100 * load:.0f}", {**traffic, **SLOW_BROKER}, truths, load)


def _key_verification() -> Known:
    """A device verifies one key at a time, in four link delays: an M/D/1 queue."""
    devices, service, load = 3, 4 * 0.1, 0.6
    keys = {"devices": devices, "payload": "100B", "registration": "provisioned"}
    arrivals = {"duration": "2min", "arrivals": "poisson", "rate": devices * load / service}
    scenario = {**MESSAGE_LEVEL, "network.link.delay": "100ms", "keyVerification": keys | arrivals}
    scenario.update(NO_DELAY)
    truths = {
        "mean pubcheck latency": service * (1 + mean_wait(load)),
        "p95 pubcheck latency": service * (1 + wait_quantile(load, 0.95)),
    }
    return Known("key-verification", scenario, truths, load)


def all_known() -> list[Known]:
    """Return all scenarios with known figures."""
    crashes = [
        {"type": "crash", "node": "broker", "at": f"{start}s", "duration": "5s"}
        for start in (50, 150, 250)
    ]
    limited = make_traffic("2min", count=1, arrivals="poisson", interval="55556us")
    return [
        *map(_md1, (0.3, 0.7, 0.9, 0.98, 1.05)),
        Known(
            "periodic-80",
            {**make_traffic("1min", count=40, interval="1s"), **SLOW_BROKER},
            {MEAN: PATH + SERVICE * (1 + periodic_wait(40, 1 / SERVICE))},
            0.8,
        ),
        # In each cycle of 600 s, a burst of an exponential minute has a geometric count.
        Known(
            "bursts",
            make_traffic("1h", count=5, arrivals="bursts", interval="1s"),
            {"throughput": 5 / (1 - math.exp(-1 / 60)) / 600},
        ),
        # A bucket of 20 tokens drops what a queue of 20 places would.
        Known(
            "rare-loss",
            {**limited, "mqtt.rateLimit.publishes": 20},
            {"loss": blocking(0.9, 20)},
            0.9,
        ),
        # A reading waits for 0 to 7 further ones, and for the two round trips of a connection.
        Known(
            "batcher",
            make_traffic("1h", count=20, interval="5min", sleep=True, batch=8),
            {MEAN: 3.5 * 300 + 5 * PATH},
        ),
        # In every 100 s, clients try again after 1, 2 and 4 s, and then connect in 20 ms.
        Known(
            "outage",
            {
                **make_traffic("5min", count=20, arrivals="poisson", interval="10s"),
                "faults": crashes,
            },
            {"loss": (1 + 2 + 4 + 0.02) / 100},
        ),
        _key_verification(),
        # A transaction waits for 0 to 9 further ones, 1/20 s each.
        Known(
            "fabric-size",
            _ledger(20, "2s", 10),
            {"throughput": 20, "mean create.batching": 4.5 / 20},
        ),
        # The first of a block waits 1 s, and the 10 others half as long.
        Known(
            "fabric-timeout", _ledger(10, "1s", 500), {"mean create.batching": (1 + 10 / 2) / 11}
        ),
    ]


def known_limit() -> tuple[dict[str, Any], str, dict[str, int]]:
    """Return a scenario, a key, and the highest value of the key that meets each condition."""
    interval = 4  # [s]
    traffic = make_traffic("1min", count=100, arrivals="poisson", interval=f"{interval}s")
    limits = {}
    for bound in (0.05, 0.115, 1.0):
        limits[f"{MEAN} < {bound}s"] = max(
            count
            for count in range(round(interval / SERVICE))
            if PATH + SERVICE * (1 + mean_wait(count * SERVICE / interval)) < bound
        )
    return {**traffic, **SLOW_BROKER}, "traffic.publishers.count", limits
