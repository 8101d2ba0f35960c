# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Scenarios with known figures and random parameters, whose rows are not independent trials."""

from __future__ import annotations

import math
import random
from typing import Any

from .known_answers import (
    MEAN,
    MESSAGE_LEVEL,
    PATH,
    SERVICE,
    SLOW_BROKER,
    Known,
    blocking,
    make_traffic,
    periodic_wait,
)

COLLISIONS, SUBSCRIBERS, ROUNDS = NAMES = ("rare-collisions", "many-subscribers", "several-rounds")


def draw(generator: random.Random) -> list[Known]:
    """Return one scenario of each family."""
    return [_draw_collisions(generator), _draw_subscribers(generator), _draw_rounds(generator)]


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


def _make_round(label: str, operation: str, count: int, control: str, rate: int) -> dict[str, Any]:
    rate_control = {"type": control, "opts": {"tps": rate}}
    return {"label": label, "operation": operation, "txNumber": count, "rateControl": rate_control}
