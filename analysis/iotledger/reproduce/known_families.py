# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Scenarios with known figures and random parameters, whose rows are not independent trials."""

from __future__ import annotations

import math
import random
from typing import Any

import numpy as np
from numpy.typing import NDArray

from .known_answers import (
    MEAN,
    MESSAGE_LEVEL,
    P95,
    PATH,
    SERVICE,
    SLOW_BROKER,
    Known,
    blocking,
    make_traffic,
    mean_wait,
    periodic_wait,
    wait_quantile,
)

COLLISIONS, SUBSCRIBERS, ROUNDS = "rare-collisions", "many-subscribers", "several-rounds"
BURSTS, STORM, PROGRAMS = "overlapping-bursts", "storm", "programs"
NAMES = (COLLISIONS, SUBSCRIBERS, ROUNDS, BURSTS, STORM, PROGRAMS)
TWO_LINKS = 2 * PATH  # [s] of a path that both begins and ends at a device
ARRIVALS = 1_000_000  # from which Lindley's recursion gives a figure that has no formula

Times = NDArray[np.float64]


def draw(generator: random.Random) -> list[Known]:
    """Return one scenario of each family."""
    families = (
        _draw_collisions,
        _draw_subscribers,
        _draw_rounds,
        _draw_bursts,
        _draw_storm,
        _draw_programs,
    )
    return [draw_one(generator) for draw_one in families]


def find_waits(arrivals: Times) -> Times:
    """Return the waits for a server that takes SERVICE for each arrival (Lindley's recursion).

    @param arrivals [s] ascending, with a row for each run if there are several
    """
    backlog = SERVICE * np.arange(arrivals.shape[-1]) - arrivals
    waits: Times = backlog - np.minimum.accumulate(backlog, axis=-1)
    return waits


def periodic_tail(sources: int, period: float, wait: float) -> float:
    """Return the share of the waits in an N*D/D/1 queue, over all phases, that exceed a time.

    Times are in service times. This is the formula of Roberts and Virtamo, from Beneš's method.
    """
    others = sources - 1
    total = 0.0
    for count in range(math.floor(wait) + 1, sources):
        share = (count - wait) / period
        arrivals = math.comb(others, count) * share**count * (1 - share) ** (others - count)
        total += arrivals * (period - others + wait) / (period - count + wait)
    return total


def _draw_collisions(generator: random.Random) -> Known:
    """A few periodic senders, whose messages collide just often enough to raise a percentile."""
    from scipy.optimize import brentq

    sources = generator.randint(2, 6)
    percentile = generator.choice((95, 99))
    tail = 1 - percentile / 100
    period = round((sources - 1) / (tail * generator.uniform(1.5, 4)))  # in service times
    wait = brentq(lambda time: periodic_tail(sources, period, time) - tail, 0, sources)
    duration = generator.randint(20, 100) * period * SERVICE
    traffic = make_traffic(f"{duration:.2f}s", count=sources, interval=f"{period * SERVICE:.2f}s")
    truths = {
        f"p{percentile} latency": PATH + SERVICE * (1 + wait),
        MEAN: PATH + SERVICE * (1 + periodic_wait(sources, period)),
    }
    return Known(COLLISIONS, {**traffic, **SLOW_BROKER}, truths, sources / period)


def _draw_subscribers(generator: random.Random) -> Known:
    """A rate limit drops a message for all subscribers, as an M/D/1/K queue would."""
    limit = generator.randint(5, 15)  # messages per second, and tokens in the bucket
    load = generator.uniform(0.75, 0.95)
    subscribers = generator.randint(10, 40)
    duration = round(generator.randint(150, 600) / (load * limit))
    interval = f"{1 / (load * limit):.6f}s"
    scenario = make_traffic(f"{duration}s", count=1, arrivals="poisson", interval=interval)
    scenario["traffic"]["subscribers"] = {"count": subscribers}
    scenario["mqtt.rateLimit.publishes"] = limit
    loss = blocking(load, limit)
    truths = {"loss": loss, "throughput": subscribers * load * limit * (1 - loss)}
    return Known(SUBSCRIBERS, scenario, truths, load)


def _draw_rounds(generator: random.Random) -> Known:
    """Clients enroll several times, fill a part of a store and read it, and then write new keys."""
    clients = generator.randint(2, 6)
    attempts = generator.randint(2, 4)  # of each client, of which one finds its key free
    items = generator.randint(20, 60)
    stocked = round(items * generator.uniform(0.6, 0.9))
    block = generator.randint(8, 12)
    rate = generator.randint(8, 14)  # [1/s]
    fields = ["blue", "1", "${client}", "0"]
    operations = {
        "enroll": {"function": "CreateAsset", "arguments": ["${client}", *fields]},
        "stock": {"function": "CreateAsset", "arguments": ["item${index}", *fields]},
        "read": {
            "function": "ReadAsset",
            "arguments": [f"item${{random:{items}}}"],
            "readOnly": True,
        },
    }
    rounds = [
        _make_round("enroll", "enroll", clients * attempts, "fixed-rate", 20),
        _make_round("stock", "stock", stocked, "fixed-rate", 50),
        _make_round("read", "read", generator.randint(50, 200), "fixed-rate", 100),
        _make_round("write", "CreateAsset", generator.randint(50, 150), "poisson", rate),
    ]
    fabric = {"BatchTimeout": "4s", "BatchSize": {"MaxMessageCount": block}}
    scenario: dict[str, Any] = {
        **MESSAGE_LEVEL,
        "fabric": {"organizations": 1, "orderers": 1, **fabric},
        "workload": {"clients": clients, "operations": operations, "rounds": rounds},
    }
    truths: dict[str, float] = {
        "enroll loss": 1 - 1 / attempts,
        "read loss": 1 - stocked / items,
        "write throughput": rate,
    }
    return Known(ROUNDS, scenario, truths)


def _draw_bursts(generator: random.Random) -> Known:
    """The broker keeps up with one burst, but not with two that overlap. A run has 10 to 40."""
    sources = generator.randint(2, 4)
    interval = round(SERVICE / generator.uniform(0.6, 0.9), 4)
    length = round(interval * generator.uniform(10, 30), 2)
    pause = round(length * (sources - 1) / generator.uniform(0.06, 0.2))
    duration = round(generator.randint(10, 40) * (length + pause) / sources)
    numbers = np.random.default_rng(generator.randrange(2**32))
    count = round(ARRIVALS * interval / length / sources)  # of the bursts of each source
    trains = []
    for _ in range(sources):
        lengths = numbers.exponential(length, count)
        begins = np.cumsum(lengths + numbers.exponential(pause, count)) - lengths
        sizes = np.ceil(lengths / interval).astype(int)
        places = np.arange(sizes.sum()) - np.repeat(np.cumsum(sizes) - sizes, sizes)
        trains.append(np.repeat(begins, sizes) + interval * places)
    arrivals = np.sort(np.concatenate(trains))
    arrivals = arrivals[arrivals < min(train[-1] for train in trains)]
    latencies = PATH + SERVICE + find_waits(arrivals)
    times = {"interval": f"{interval}s", "burstLength": f"{length}s", "pause": f"{pause}s"}
    traffic = make_traffic(f"{duration}s", count=sources, arrivals="bursts", **times)
    truths = {"p99 latency": float(np.quantile(latencies, 0.99)), MEAN: float(latencies.mean())}
    return Known(BURSTS, {**traffic, **SLOW_BROKER}, truths, SERVICE * len(arrivals) / arrivals[-1])


def _draw_storm(generator: random.Random) -> Known:
    """All sensors authenticate at once, and then at random. The truth is that of such runs."""
    sensors = generator.randint(40, 120)
    load = generator.uniform(0.1, 0.4)
    interval = round(sensors * SERVICE / load, 2)
    duration = round(interval * generator.uniform(2, 6))
    numbers = np.random.default_rng(generator.randrange(2**32))
    later = sensors * duration / interval  # the mean number of a run's other arrivals
    gaps = numbers.exponential(interval / sensors, (round(ARRIVALS / later / 4), round(2 * later)))
    arrivals = np.hstack([np.zeros((len(gaps), sensors)), np.cumsum(gaps, axis=1)])
    latencies = TWO_LINKS + SERVICE + find_waits(arrivals)[arrivals < duration]
    steps = [
        {"from": "sensor", "to": "server", "size": "60B"},
        {"from": "server", "time": f"{SERVICE}s", "to": "sensor", "size": "60B"},
    ]
    authentication = {
        "parties": {"sensor": sensors, "server": 1},
        "arrivals": "poisson",
        "interval": f"{interval}s",
        "duration": f"{duration}s",
        "startSpread": "0s",
        "udp": {"retransmissionTimeout": "10s"},
        "schemes": {"ours": steps},
    }
    truths = {P95: float(np.quantile(latencies, 0.95)), MEAN: float(latencies.mean())}
    return Known(STORM, {**MESSAGE_LEVEL, "authentication": authentication}, truths, load)


def _draw_programs(generator: random.Random) -> Known:
    """Programs that sleep for random times make an M/D/1 queue, and periodic ones N*D/D/1."""
    from scipy.optimize import brentq

    meters = generator.randint(5, 20)
    period = round(meters / generator.uniform(0.3, 0.7))  # in service times
    load = meters / period
    is_periodic = generator.random() < 0.5
    mean, tail = mean_wait(load), wait_quantile(load, 0.95)
    if is_periodic:
        mean = periodic_wait(meters, period)
        tail = brentq(lambda time: periodic_tail(meters, period, time) - 0.05, 0, meters)
    module = f"{__package__}.known_programs"
    parameters = {"interval": round(period * SERVICE, 2), "is_periodic": is_periodic}
    devices = {
        "duration": f"{generator.randint(20, 40)}s",
        "meter": {"program": f"{module}:meter", "count": meters, "parameters": parameters},
        "collector": {"program": f"{module}:collector"},
    }
    truths = {MEAN: TWO_LINKS + SERVICE * (1 + mean), P95: TWO_LINKS + SERVICE * (1 + tail)}
    return Known(PROGRAMS, {**MESSAGE_LEVEL, **SLOW_BROKER, "devices": devices}, truths, load)


def _make_round(label: str, operation: str, count: int, control: str, rate: int) -> dict[str, Any]:
    rate_control = {"type": control, "opts": {"tps": rate}}
    return {"label": label, "operation": operation, "txNumber": count, "rateControl": rate_control}
