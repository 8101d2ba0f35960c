# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Tests advice by following it, in generated scenarios with a planted bottleneck.

    PYTHONPATH=analysis python3 test/python/planted_bottlenecks.py SEED

Each key of a scenario is relieved in a run of its own. The advice is good if its key lowers the
mean latency by at least 80 % of what the best key does, whichever was planted.
"""

from __future__ import annotations

import random
import sys
from dataclasses import dataclass
from typing import Any

import iotledger as il

SCENARIOS = 30
GOOD = 0.8  # of the best gain


@dataclass
class Knob:
    """A key that may be a bottleneck."""

    value: float
    unit: str = ""  # `count` is a whole number
    relief: float = 2.0  # the factor that doubles the capacity
    planted: float = 0.0  # the value as a bottleneck; 0: it follows from the utilization of `load`
    load: str = ""  # a query of load.csv

    def write(self, factor: float = 1.0) -> Any:
        """Return a multiple of the value, as a scenario has it."""
        if self.unit == "count":
            return max(round(max(round(self.value), 1) * factor), 1)
        return f"{self.value * factor:.0f}{self.unit}" if self.unit else self.value * factor


Design = tuple[dict[str, Any], dict[str, Knob]]


def speeds(*roles: str) -> dict[str, Knob]:
    return {
        f"hosts.{role}.speed": Knob(1, load=f"role == '{role}' and kind in ('cpu', 'thread')")
        for role in roles
    }


def links(servers: str) -> dict[str, Knob]:
    kinds = "kind in ('sending', 'receiving')"
    return {
        "network.link.rate": Knob(2e7, "bps", load=f"{kinds} and role != '{servers}'"),
        "network.trunk.rate": Knob(1e8, "bps", load=f"{kinds} and role == '{servers}'"),
    }


def draw_mqtt(draw: random.Random) -> Design:
    count, rate, delay = draw.randint(2, 5), draw.uniform(20, 40), draw.uniform(0.015, 0.03)
    publishers = {"count": count, "interval": f"{1000 / rate:.0f}ms", "arrivals": "poisson"}
    scenario = {
        "network.link.delay": f"{1000 * delay:.0f}ms",
        "network.links": [{"nodes": "subscriber*", "delay": f"{1000 * delay:.0f}ms"}],
        "mqtt": {"qos": 1, "mosquitto": "2.0.13", "rateLimit": {"action": "delay"}},
        "traffic": {
            "duration": "10s",
            "publishers": {**publishers, "payload": f"{draw.choice([100, 500, 2000])}B"},
            "subscribers": {"count": draw.randint(1, 3)},
        },
    }
    in_flight = rate * 2 * delay
    return scenario, {
        **speeds("broker", "subscriber"),
        **links("broker"),
        "mqtt.sendMaximum": Knob(20, "count", planted=in_flight),
        "mqtt.maxInflightMessages": Knob(40, "count", planted=count * in_flight),
        "mqtt.rateLimit.publishes": Knob(1000, "count", planted=rate * draw.uniform(0.6, 0.85)),
    }


def draw_keys(draw: random.Random) -> Design:
    verification = {
        "devices": draw.randint(6, 16),
        "verification": draw.choice(["broadcast", "quorum", "digest"]),
        "payload": f"{draw.choice([100, 2000])}B",
        "duration": "10s",
        "rate": draw.randint(10, 25),
        "arrivals": "poisson",
    }
    scenario = {"network.link.delay": f"{draw.randint(1, 8)}ms", "keyVerification": verification}
    return scenario, {**speeds("broker", "device"), **links("broker")}


def draw_fabric(draw: random.Random) -> Design:
    rate = draw.randint(25, 45)
    control = {"type": "poisson", "opts": {"tps": rate}}
    write = {"label": "write", "operation": "CreateAsset", "txDuration": 4, "rateControl": control}
    scenario = {
        "network.link.delay": f"{draw.randint(1, 5)}ms",
        "fabric": {"organizations": 2, "orderers": draw.choice([1, 3])},
        "hosts.peer.cores": draw.choice([1, 2, 4]),
        "workload": {"rounds": [write]},
    }
    disks = {
        f"hosts.{role}.disk.syncLatency": Knob(
            440, "us", 0.5, load=f"role == '{role}' and kind == 'disk'"
        )
        for role in ("peer", "orderer")
    }
    return scenario, {
        **speeds("peer", "orderer", "client"),
        **disks,
        "network.link.rate": links("")["network.link.rate"],
        "fabric.BatchTimeout": Knob(draw.randint(50, 250), "ms", 0.5, planted=2000),
        "fabric.BatchSize.MaxMessageCount": Knob(draw.randint(4, 20), "count", 0.5, planted=200),
    }


def run(design: Design, relieved: str = "") -> il.Result:
    scenario, knobs = design
    keys = {key: knob.write(knob.relief if key == relieved else 1) for key, knob in knobs.items()}
    return il.run({**scenario, **keys})


def mean_latency(result: il.Result) -> float:
    if (result.folder / "operations.csv").exists():
        return float(result.operations.query("operation == 'pubcheck'")["latency_s"].mean())
    if (result.folder / "telemetry.csv").exists():
        return float(result.telemetry["latency_s"].mean())
    return float(result.transactions.query("round == 'write'")["latency_s"].mean())


def plant(seed: int, number: int) -> tuple[Design, str]:
    """Return a scenario and its planted key, whose resource gets a load of 0.6 to 1.2."""
    draw = random.Random(f"{seed} {number}")
    scenario, knobs = design = (draw_mqtt, draw_keys, draw_fabric)[number % 3](draw)
    scenario["seed"] = draw.randint(1, 1000)
    scenario["crypto.execution"] = "modelled"
    scenario["network.fidelity"] = "packet" if number % 10 == 0 else "message"
    scenario["require"] = f"mean latency of {('telemetry', 'pubcheck', 'write')[number % 3]} < 1ms"
    key = list(knobs)[(seed + number // 3) % len(knobs)]
    knob = knobs[key]
    if knob.planted:
        knob.value = knob.planted
    else:
        samples = run(design).load.query(f"{knob.load} and since_s > 0")
        busy = samples.groupby(["kind", "role"])["busy"].median().max()
        knob.value *= (busy / draw.uniform(0.6, 1.2)) ** (1 if knob.relief > 1 else -1)
    return design, key


def count_good_advice(seed: int) -> int:
    """Print a line for each scenario, and return how many got good advice."""
    good = 0
    for number in range(SCENARIOS):
        design, planted = plant(seed, number)
        result = run(design)
        gains = {key: mean_latency(result) - mean_latency(run(design, key)) for key in design[1]}
        named = result.answer.bottleneck.partition("; see ")[2]
        gain = next((gains[key] for key in gains if key.removesuffix(".syncLatency") in named), 0)
        best = max(gains, key=gains.__getitem__)
        good += gain >= GOOD * gains[best] > 0
        print(f"{number}: {gain / gains[best]:.0%}; planted {planted}, best {best}, named {named}")
    print(f"good advice in {good} of {SCENARIOS} scenarios")
    return good


if __name__ == "__main__":
    count_good_advice(int(sys.argv[1]))
