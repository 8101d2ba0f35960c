# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Tests advice by following it, in generated scenarios with a planted bottleneck.

    PYTHONPATH=analysis /usr/bin/python3 test/python/planted_bottlenecks.py SEED

The first scenarios have a full resource, and miss a latency, miss a throughput, lose work or are
overloaded, in turn. The others have a cause that is no resource, such as a timer. Each key of a
scenario is relieved in runs of its own. The advice is good if following it improves the figure by
at least 80 % of what the best key does, whichever was planted.
"""

from __future__ import annotations

import random
import sys
from dataclasses import dataclass
from itertools import count as count_from
from typing import Any, Mapping

import iotledger as il
from iotledger._runs.fork_server import SERVERS

SCENARIOS = 30
WITH_RESOURCES = 18  # of these
GOOD = 0.8  # of the best gain
# The condition for each problem, which no key can meet.
PROBLEMS = {
    "latency": "mean latency of {} < 1us",
    "throughput": "throughput of {} > 100000",
    "loss": "loss of {} = 0",
    "overload": "none",
}
FLOWS = ("telemetry", "pubcheck", "write")
AMPLE = 5000  # a limit that no run reaches
FEWEST_LOST = 0.05  # the share of the operations that a scenario with the problem `loss` loses


@dataclass
class Knob:
    """A key that may be a bottleneck."""

    value: float
    unit: str = ""  # `count` is a whole number
    relief: float = 2.0  # the factor that doubles the capacity
    planted: float = 0.0  # the value as a bottleneck; 0: it follows from the utilization of `load`
    load: str = ""  # a query of load.csv
    is_capacity: bool = True  # whether a load can exceed it
    others: tuple[float, ...] = ()  # further factors that may be better than `relief`

    def list_changes(self) -> list[Any]:
        """Return the values that are compared with the advice."""
        return [self.write(factor) for factor in (self.relief, *self.others)]

    def write(self, factor: float = 1.0) -> Any:
        """Return a multiple of the value, as a scenario has it."""
        if self.unit == "count":
            return max(round(max(round(self.value), 1) * factor), 1)
        return f"{self.value * factor:.0f}{self.unit}" if self.unit else self.value * factor


@dataclass
class Switch:
    """A key without a number, and the value that may be better."""

    value: Any
    other: Any

    def list_changes(self) -> list[Any]:
        return [self.other]

    def write(self) -> Any:
        return self.value


Design = tuple[dict[str, Any], dict[str, Any]]  # the fixed keys, and the knobs and switches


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


def delay(milliseconds: float) -> dict[str, Knob]:
    return {"network.link.delay": Knob(milliseconds, "ms", 0.5, planted=60, is_capacity=False)}


def draw_mqtt(draw: random.Random, loses: bool) -> Design:
    count, rate, seconds = draw.randint(2, 5), draw.uniform(20, 40), draw.uniform(0.015, 0.03)
    publishers = {"count": count, "interval": f"{1000 / rate:.0f}ms", "arrivals": "poisson"}
    scenario = {
        "network.links": [{"nodes": "subscriber*", "delay": f"{1000 * seconds:.0f}ms"}],
        "mqtt": {"qos": 1, "mosquitto": "2.0.13"},
        "mqtt.rateLimit.action": "drop" if loses else "delay",
        "traffic": {
            "duration": "6s",
            "publishers": {**publishers, "payload": f"{draw.choice([100, 500, 2000])}B"},
            "subscribers": {"count": draw.randint(1, 3)},
        },
    }
    in_flight = rate * 2 * seconds
    return scenario, {
        **speeds("broker", "subscriber"),
        **links("broker"),
        **delay(1000 * seconds),
        "mqtt.maxQueuedMessages": Knob(draw.randint(20, 80) if loses else AMPLE, "count"),
        "mqtt.sendMaximum": Knob(20, "count", planted=in_flight),
        "mqtt.maxInflightMessages": Knob(40, "count", planted=count * in_flight),
        "mqtt.rateLimit.publishes": Knob(1000, "count", planted=rate),
    }


def draw_keys(draw: random.Random, loses: bool) -> Design:
    verification = {
        "devices": draw.randint(6, 16),
        "verification": draw.choice(["broadcast", "quorum", "digest"]),
        "payload": f"{draw.choice([100, 2000])}B",
        "duration": "6s",
        "rate": draw.randint(10, 25),
        "arrivals": "poisson",
    }
    return {"keyVerification": verification}, {
        **speeds("broker", "device"),
        **links("broker"),
        **delay(draw.randint(1, 8)),
        "keyVerification.queueLimit": Knob(draw.randint(3, 20) if loses else AMPLE, "count"),
    }


def draw_fabric(draw: random.Random, loses: bool) -> Design:
    rate = draw.randint(25, 45)
    control = {"type": "poisson", "opts": {"tps": rate}}
    write = {"label": "write", "operation": "CreateAsset", "txDuration": 4, "rateControl": control}
    scenario = {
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
        **delay(draw.randint(1, 5)),
        "fabric.limits.gatewayService": Knob(draw.randint(8, 16) if loses else AMPLE, "count"),
        "fabric.BatchTimeout": Knob(draw.randint(50, 250), "ms", 0.5, 2000, is_capacity=False),
        "fabric.BatchSize.MaxMessageCount": Knob(
            draw.randint(4, 20), "count", 0.5, 200, is_capacity=False, others=(2,)
        ),
    }


def timer(milliseconds: float) -> Knob:
    return Knob(milliseconds, "ms", 0.5, others=(0.1, 2, 10))


def handshake(devices: int, **keys: Any) -> dict[str, Any]:
    steps = [
        {"from": "device", "time": "1ms", "to": "server", "size": "100B"},
        {"from": "server", "time": "1ms", "to": "device", "size": "100B"},
    ]
    parties = {"device": devices, "server": 1}
    return {"authentication": {"parties": parties, "schemes": {"ours": steps}, **keys}}


def draw_long_timer(draw: random.Random) -> Design:
    """Lost datagrams wait for their retransmission."""
    scenario = handshake(draw.randint(10, 30), interval="1s", duration="20s")
    return scenario, {
        "authentication.udp.retransmissionTimeout": timer(draw.randint(500, 2000)),
        "network.link.loss": Knob(draw.uniform(0.02, 0.08), relief=0.5),
        **delay(draw.randint(2, 10)),
        **speeds("server"),
    }


def draw_short_timer(draw: random.Random) -> Design:
    """A sender stops waiting long before an answer, which takes four link delays, can arrive."""
    verification = {"devices": draw.randint(6, 12), "registration": "provisioned", "rate": 5}
    return {"keyVerification": {**verification, "duration": "10s"}}, {
        "keyVerification.verificationTimeout": timer(draw.randint(50, 70)),
        **speeds("broker", "device"),
        **delay(draw.randint(40, 80)),
    }


def draw_burst(draw: random.Random) -> Design:
    """All devices start at once, and overflow the server's receive buffer."""
    scenario = handshake(draw.randint(400, 700), startSpread="0s", interval="20s")
    scenario["authentication"].update(duration="10s", timeout="5s")
    return scenario, {
        "authentication.udp.receiveBuffer": Knob(draw.randint(40_000, 80_000), "B"),
        "authentication.udp.retransmissions": Knob(1, "count"),
        "authentication.udp.retransmissionTimeout": timer(1000),
        **speeds("server"),
    }


def draw_missing_witnesses(draw: random.Random) -> Design:
    """Some of the devices that a sender may ask are down."""
    verification = {"devices": draw.randint(20, 30), "registration": "provisioned", "rate": 10}
    down = [f"device{number + 1}" for number in range(draw.randint(1, 2))]
    scenario = {
        "keyVerification": {**verification, "duration": "20s", "verification": {"type": "quorum"}},
        "faults": [{"type": "crash", "node": down, "at": "2s"}],
    }
    return scenario, {
        "keyVerification.verification.witnesses": Knob(draw.randint(4, 8), "count", 0.5),
        "keyVerification.verificationTimeout": timer(draw.randint(300, 1000)),
        **speeds("broker", "device"),
        **delay(draw.randint(1, 8)),
    }


def draw_fan_out(draw: random.Random) -> Design:
    """mosquitto compares each recipient of a message with all earlier ones."""
    publishers = {"count": 1, "interval": "100ms", "topic": "news"}
    subscribers = {"count": draw.randint(7000, 8000), "topics": ["news"]}
    traffic = {"duration": "1s", "publishers": publishers, "subscribers": subscribers}
    return {"traffic": traffic}, {
        "mqtt.allowDuplicateMessages": Switch(False, True),
        **speeds("broker"),
        **delay(draw.randint(2, 4)),
    }


def draw_remote_queue(draw: random.Random) -> Design:
    """After an outage, a bridge's backlog overflows a broker that has the default limits."""
    publishers = {"count": draw.randint(10, 20), "interval": "50ms", "broker": "broker1"}
    outage = {"type": "partition", "node": ["broker", "subscriber1"], "at": "2s", "until": "14s"}
    scenario = {
        "mqtt": {"qos": 1, "bridgedBrokers": 1, "maxInflightMessages": AMPLE},
        "mqtt.bridge.protocolVersion": 4,
        "network.links": [{"nodes": "subscriber1", "delay": "20ms"}],
        "traffic": {"duration": "25s", "publishers": publishers},
        "traffic.subscribers.broker": "broker",
        "faults": [outage],
    }
    return scenario, {
        "mqtt.configuredBrokers": Switch(["broker1"], ["*"]),
        "mqtt.maxQueuedMessages": Knob(draw.randint(10_000, 20_000), "count"),
        **speeds("broker"),
        **delay(draw.randint(2, 5)),
    }


# The problem and the flow of each cause. The first key of its design is the planted one.
CAUSES = (
    (draw_long_timer, "latency", "authentication"),
    (draw_short_timer, "loss", "pubcheck"),
    (draw_burst, "loss", "authentication"),
    (draw_missing_witnesses, "loss", "pubcheck"),
    (draw_fan_out, "latency", "telemetry"),
    (draw_remote_queue, "loss", "telemetry"),
)


def to_scenario(design: Design, settings: Mapping[str, Any]) -> il.Scenario:
    scenario, knobs = design
    keys = {key: knob.write() for key, knob in knobs.items()}
    return il.Scenario.of({**scenario, **keys}).update(settings)


def badness(result: il.Result, problem: str) -> float:
    """Return the figure of a problem from the rows of the operations; lower is better."""
    if (result.folder / "operations.csv").exists():
        rows = result.operations.query("operation == 'pubcheck'")
        good, begin = rows[rows["outcome"] == "ok"], "start_s"
    elif (result.folder / "authentications.csv").exists():
        rows = result.authentications
        good, begin = rows[rows["outcome"] == "ok"], "start_s"
    elif (result.folder / "telemetry.csv").exists():
        rows = result.telemetry
        good, begin = rows[rows["outcome"] == "ok"], "sent_s"
    else:
        rows = result.transactions.query("round == 'write'")
        good, begin = rows[rows["code"] == "VALID"], "submit_s"
    if problem == "loss":
        return 1 - len(good) / len(rows)
    if problem == "throughput":
        return -len(good) / float((good[begin] + good["latency_s"]).max() - rows[begin].min())
    return float(good["latency_s"].mean())


def plant(draw: random.Random, number: int, problem: str) -> tuple[Design, str]:
    """Return a scenario and its planted key.

    Its resource gets a load of 0.6 to 1.2 for the problem `latency`, and otherwise of 1.3 to 1.9.
    """
    draw_design = (draw_mqtt, draw_keys, draw_fabric)[number % 3]
    scenario, knobs = design = draw_design(draw, problem == "loss")
    scenario["seed"] = draw.randint(1, 1000)
    scenario["crypto.execution"] = "modelled"
    scenario["network.fidelity"] = "packet" if number % 10 == 0 else "message"
    scenario["require"] = PROBLEMS[problem].format(FLOWS[number % 3])
    plantable = [key for key, knob in knobs.items() if knob.planted or knob.load]
    if problem in ("throughput", "overload"):
        plantable = [key for key in plantable if knobs[key].is_capacity]
    key = draw.choice(plantable)
    knob = knobs[key]
    load = draw.uniform(0.6, 1.2) if problem == "latency" else draw.uniform(1.3, 1.9)
    if knob.planted:
        knob.value = knob.planted / load if knob.is_capacity else knob.planted
    else:
        samples = il.run(to_scenario(design, {})).load.query(f"{knob.load} and since_s > 0")
        busy = samples.groupby(["kind", "role"])["busy"].median().max()
        knob.value *= (busy / load) ** (1 if knob.relief > 1 else -1)
    return design, key


def plant_resource(seed: int, number: int) -> tuple[Design, str, str]:
    """Return a scenario with a full resource, its planted key and its problem."""
    problem = list(PROBLEMS)[number % len(PROBLEMS)]
    for attempt in count_from():
        design, planted = plant(random.Random(f"{seed} {number} {attempt}"), number, problem)
        if problem != "loss" or badness(il.run(to_scenario(design, {})), problem) >= FEWEST_LOST:
            break
    return design, planted, problem


def plant_cause(seed: int, number: int) -> tuple[Design, str, str]:
    """Return the same for one of the CAUSES."""
    draw = random.Random(f"{seed} {number}")
    draw_design, problem, flow = CAUSES[number % len(CAUSES)]
    scenario, knobs = design = draw_design(draw)
    scenario["seed"] = draw.randint(1, 1000)
    scenario["crypto.execution"] = "modelled"
    scenario["network.fidelity"] = "message"
    scenario["require"] = PROBLEMS[problem].format(flow)
    return design, next(iter(knobs)), problem


def rate_advice(seed: int, number: int) -> float:
    """Print a line about a scenario, and return the advised key's share of the best gain."""
    plant_one = plant_resource if number < WITH_RESOURCES else plant_cause
    design, planted, problem = plant_one(seed, number)
    result = il.run(to_scenario(design, {}), advice=True)
    advice = result.answer.advice

    def measure_gain(settings: Mapping[str, Any]) -> float:
        return badness(result, problem) - badness(il.run(to_scenario(design, settings)), problem)

    gains = {
        key: max(measure_gain({key: value}) for value in knob.list_changes())
        for key, knob in design[1].items()
        if knob.value != AMPLE
    }
    advised = advice.key if advice else None
    followed = measure_gain(advice.experiments[0].settings) if advice and advised else 0.0
    if advised:
        gains[advised] = max(gains.get(advised, followed), followed)
    best = max(gains, key=gains.__getitem__)
    share = followed / gains[best] if gains[best] > 0 else 0.0
    print(f"{number}: {share:.0%} in {problem}; planted {planted}, best {best}, advised {advised}")
    return share


def count_good_advice(seed: int, scenarios: int = SCENARIOS) -> int:
    """Print a line for each scenario, and return how many got good advice."""
    with SERVERS.kept():
        good = sum(rate_advice(seed, number) >= GOOD for number in range(scenarios))
    print(f"good advice in {good} of {scenarios} scenarios")
    return good


if __name__ == "__main__":
    count_good_advice(int(sys.argv[1]))
