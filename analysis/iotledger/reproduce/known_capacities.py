# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Short scenarios whose capacity follows from a service time, a link, a window or a limit."""

from __future__ import annotations

import math
import random
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Callable

if TYPE_CHECKING:
    from .._parts.node import Node

HIGH_LOADS = (1.3, 5.0)  # as multiples of the capacity
LOW_LOADS = (0.3, 0.7)
BURSTS = (20, 200)  # that begin in a run, on average
NONE, FAULT, LINK_ERRORS, CONFLICTS = "none", "fault", "link errors", "conflicts"
HEADERS = 1.08  # the bytes on a link for each byte of a payload of several packets
SYNCS_OF_BLOCK = 4  # the synchronous writes with which a peer commits a block
SOCKET_CALL = 10e-6  # [s] of a read or a write on an authentication server
SOCKETS = dict.fromkeys(("socket-read", "socket-write"), f"{SOCKET_CALL:.6f}s")
CALLS_OF_CONNECTION = 10  # the reads and writes that a TCP connection costs as much as

Keys = dict[str, Any]


@dataclass(frozen=True)
class Load:
    """What a scenario offers, and what it can serve."""

    rate: float  # [1/s]
    capacity: float  # [1/s]
    seconds: int
    is_random: bool  # Poisson arrivals, or else periodic ones

    @property
    def arrivals(self) -> str:
        """The value of the key `arrivals`."""
        return "poisson" if self.is_random else "periodic"


@dataclass(frozen=True)
class Family:
    """Scenarios with one kind of bottleneck."""

    name: str
    make: Callable[[random.Random, Load], Keys]
    nodes: tuple[str, ...]  # that a fault may hit
    rates: tuple[float, float] = (15.0, 40.0)  # the range of the offered rate [1/s]
    arrivals: str = ""  # if they are not those of the `Load`


@dataclass(frozen=True)
class Drawn:
    """A scenario, and its load as a multiple of its capacity."""

    family: str
    load: float
    arrivals: str
    disturbance: str
    scenario: Keys


def draw(seed: int) -> list[Drawn]:
    """Return three scenarios of each family: overloaded, not overloaded, and also disturbed."""
    drawn = []
    for family in FAMILIES:
        generator = random.Random(f"{seed} {family.name}")
        disturbances = [FAULT, FAULT, LINK_ERRORS]
        if family.name.startswith("fabric"):
            disturbances.append(CONFLICTS)
        drawn.append(_draw_one(generator, family, HIGH_LOADS, NONE))
        drawn.append(_draw_one(generator, family, LOW_LOADS, NONE))
        drawn.append(_draw_one(generator, family, LOW_LOADS, generator.choice(disturbances)))
    return drawn


def without_nagle(keys: Keys) -> Keys:
    """Return a scenario whose MQTT clients have TCP_NODELAY, as its known capacity assumes."""
    has_clients = any(key.startswith(("traffic", "keyVerification", "devices")) for key in keys)
    return {**keys, "mqtt.noDelay": True} if has_clients else keys


def _draw_one(
    generator: random.Random, family: Family, loads: tuple[float, float], disturbance: str
) -> Drawn:
    # The end of the range that is next to the capacity is the hardest, and gets a quarter.
    ratio = min(loads, key=lambda end: abs(end - 1))
    if generator.random() > 1 / 4:
        ratio = math.exp(generator.uniform(*map(math.log, loads)))
    rate = generator.uniform(*family.rates)
    load = Load(rate, rate / ratio, generator.randint(10, 30), generator.random() < 1 / 2)
    scenario = {
        "seed": generator.randrange(1, 2**31),
        "crypto.execution": "modelled",
        "crypto.profile": "x86-server",  # the devices must not be the limit
        "network.fidelity": generator.choice(["message", "message", "packet"]),
        **without_nagle(family.make(generator, load)),
    }
    if disturbance == FAULT:
        scenario["faults"] = [_draw_fault(generator, family, load)]
    elif disturbance == LINK_ERRORS:
        scenario["network.link.loss"] = round(generator.uniform(0.002, 0.01), 4)
    elif disturbance == CONFLICTS:
        _add_conflicts(generator, scenario)
    return Drawn(family.name, ratio, family.arrivals or load.arrivals, disturbance, scenario)


def _draw_fault(generator: random.Random, family: Family, load: Load) -> Keys:
    fault = {
        "type": generator.choice(["crash", "freeze", "link-down"]),
        "node": generator.choice(family.nodes),
        "at": _seconds(generator.uniform(0.1, 0.9) * load.seconds),
    }
    if generator.random() < 2 / 3:
        fault["duration"] = _seconds(generator.uniform(0.05, 0.5) * load.seconds)
    return fault


def _add_conflicts(generator: random.Random, scenario: Keys) -> None:
    """Make the round update a few assets, which a round before it creates."""
    assets = generator.randint(3, 30)
    fields = ["blue", "1", "${client}", "0"]
    scenario["workload.operations"] = {
        "stock": {"function": "CreateAsset", "arguments": ["item${index}", *fields]},
        "update": {"function": "UpdateAsset", "arguments": [f"item${{random:{assets}}}", *fields]},
    }
    (only,) = scenario["workload.rounds"]
    stock = {**only, "label": "stock", "operation": "stock", "txNumber": assets, "report": False}
    del stock["txDuration"]
    scenario["workload.rounds"] = [stock, {**only, "operation": "update"}]


def _seconds(time: float) -> str:
    return f"{time:.6f}s"


def _traffic(load: Load, count: int, **publishers: Any) -> Keys:
    group = {"count": count, "interval": _seconds(count / load.rate), "arrivals": load.arrivals}
    return {"traffic.duration": _seconds(load.seconds), "traffic.publishers": group | publishers}


def _mqtt_broker(generator: random.Random, load: Load) -> Keys:
    """The broker needs a given time for each message."""
    broker = {"packetCost": _seconds(1 / load.capacity), "keepAlive": "0s"}
    return {**_traffic(load, generator.randint(1, 8)), "mqtt": broker}


def _mqtt_link(generator: random.Random, load: Load) -> Keys:
    """The subscriber's link is slow. The broker's queue or the wait at the end may be limited."""
    payload = generator.randint(2000, 8000)
    rate = 8 * payload * HEADERS * load.capacity
    return {
        **_traffic(load, generator.randint(1, 8), payload=f"{payload}B"),
        "network.links": [{"nodes": "subscriber1", "rate": f"{rate:.0f}bps"}],
        "mqtt.qos": generator.choice([0, 1]),
        "mqtt.maxQueuedMessages": generator.choice([10, 50, 1000]),
        "traffic.patience": generator.choice(["2s", "300s"]),
    }


def _mqtt_window(generator: random.Random, load: Load) -> Keys:
    """The broker sends one window of messages in each round trip, and queues a limited number."""
    window = generator.randint(1, 4)
    delay = _seconds(window / load.capacity / 2)
    queue = generator.choice([3, 10, 50, 1000])
    return {
        **_traffic(load, generator.randint(1, 8)),
        "network.links": [{"nodes": "subscriber1", "delay": delay}],
        "mqtt": {"qos": 1, "maxInflightMessages": window, "maxQueuedMessages": queue},
        "mqtt.mosquitto": "2.0.13",  # up to 2.0.12, it does not keep to the window
    }


def _limit_rate(generator: random.Random, rate: float) -> Keys:
    return {
        "publishes": round(rate, 3),
        "action": generator.choice(["drop", "drop", "delay"]),
        "burst": _seconds(generator.randint(4, 12) / rate),
    }


def _mqtt_rate_limit(generator: random.Random, load: Load) -> Keys:
    """The broker drops or delays what a publisher sends beyond a rate."""
    count = generator.randint(1, 3)
    return {
        **_traffic(load, count),
        "mqtt.rateLimit": _limit_rate(generator, load.capacity / count),
    }


def _verification(load: Load, **keys: Any) -> Keys:
    return {
        "registration": "provisioned",
        "duration": _seconds(load.seconds),
        "rate": round(load.rate, 3),
        "arrivals": load.arrivals,
        **keys,
    }


def _keys_queue(generator: random.Random, load: Load) -> Keys:
    """A device verifies one key at a time, in four link delays, and queues a limited number."""
    devices = generator.randint(3, 6)
    limit = generator.choice([3, 10, 100])
    return {
        "network.link.delay": _seconds(devices / load.capacity / 4),
        "keyVerification": _verification(load, devices=devices, payload="100B", queueLimit=limit),
    }


def _keys_link(generator: random.Random, load: Load) -> Keys:
    """Each device receives all data over a slow link. Verifications may time out behind it."""
    payload = generator.randint(16_000, 32_000)
    keys = {
        "devices": generator.randint(3, 10),
        "payload": f"{payload}B",
        "verificationTimeout": generator.choice(["3s", "30s"]),
    }
    return {
        "network.link.rate": f"{8 * payload * HEADERS * load.capacity:.0f}bps",
        "keyVerification": _verification(load, **keys),
    }


def _ledger(load: Load, **fabric: Any) -> Keys:
    kind = "poisson" if load.is_random else "fixed-rate"
    control = {"type": kind, "opts": {"tps": round(load.rate, 3)}}
    write = {"label": "write", "operation": "CreateAsset", "txDuration": load.seconds}
    return {
        "fabric": {"organizations": [{"name": "org1", "peers": 1}], "orderers": 1, **fabric},
        "workload.clients": 2,
        "workload.rounds": [{**write, "rateControl": control}],
    }


def _fabric_disk(generator: random.Random, load: Load) -> Keys:
    """The peer commits one block at a time to a slow disk. Clients may give up waiting for it."""
    block = generator.randint(2, 10)
    return {
        **_ledger(load, BatchSize={"MaxMessageCount": block}, BatchTimeout="5s"),
        "hosts.peer.disk.syncLatency": _seconds(block / load.capacity / SYNCS_OF_BLOCK),
        "workload.timeouts.commitStatus": generator.choice(["3s", "60s"]),
        "fabric.limits.gatewayService": generator.choice([40, 500]),
    }


def _fabric_calls(generator: random.Random, load: Load) -> Keys:
    """The gateway admits a limited number of calls, which all wait for the next block."""
    # A timeout of a second or more makes the time of the commit negligible.
    calls = math.ceil(generator.uniform(1, 2) * load.capacity)
    timeout = _seconds(calls / load.capacity)
    return _ledger(load, BatchTimeout=timeout, limits={"gatewayService": calls})


def find_step_time(load: Load, cores: int, trips: int, transport: str) -> str:
    """Return the time of a server's step that, with `SOCKETS`, gives it the load's capacity."""
    calls = 2 * trips + (CALLS_OF_CONNECTION if transport == "tcp" else 0)
    return _seconds((cores / load.capacity - calls * SOCKET_CALL) / trips)


def _authentication(generator: random.Random, load: Load, devices: int, **keys: Any) -> Keys:
    """The server's cores need a given time for each request."""
    cores = generator.randint(1, 3)
    transport = generator.choice(["udp", "tcp"])
    time = find_step_time(load, cores, 1, transport)
    steps = [
        {"from": "sensor", "to": "server", "size": "100B"},
        {"from": "server", "time": time, "to": "sensor", "size": "60B"},
    ]
    section = {
        "parties": {"sensor": devices, "server": 1},
        "schemes": {"ours": steps},
        "transport": transport,
        "timeout": generator.choice(["3s", "30s"]),
        "duration": _seconds(load.seconds),
    }
    return {
        "hosts.server": {"cores": cores, "operations": SOCKETS},
        "authentication": section | keys,
    }


def _authentication_server(generator: random.Random, load: Load) -> Keys:
    """Devices authenticate at a steady rate, and may give up waiting."""
    devices = generator.randint(3, 200)
    interval = _seconds(devices / load.rate)
    return _authentication(generator, load, devices, interval=interval, arrivals=load.arrivals)


def _authentication_storms(generator: random.Random, load: Load) -> Keys:
    """All devices authenticate at nearly the same time, in one to eight storms."""
    devices = round(load.rate * load.seconds / generator.choice([1, 1, 2, 3, 5, 8]))
    interval = devices / load.rate
    spread = generator.choice([0, 0.02, 0.1, 0.3]) * interval
    keys = {"interval": _seconds(interval), "startSpread": _seconds(spread)}
    return _authentication(generator, load, devices, **keys)


def _draw_bursts(generator: random.Random, load: Load) -> tuple[int, Keys]:
    """Return a number of senders and the keys of their arrivals, for a range of bursts in a run."""
    bursts = math.exp(generator.uniform(*map(math.log, BURSTS)))
    senders = max(round(bursts * generator.choice([0.1, 0.5, 2])), 1)
    cycle = senders * load.seconds / bursts
    length = generator.choice([0.1, 0.3]) * cycle
    messages = load.rate * load.seconds / bursts  # of a burst, whose number is geometric
    return senders, {
        "arrivals": "bursts",
        "interval": _seconds(-length * math.log(1 - 1 / messages)),
        "burstLength": _seconds(length),
        "pause": _seconds(cycle - length),
    }


def _authentication_bursts(generator: random.Random, load: Load) -> Keys:
    """Devices authenticate in bursts."""
    devices, arrivals = _draw_bursts(generator, load)
    return _authentication(generator, load, devices, **arrivals)


def _mqtt_bursts(generator: random.Random, load: Load) -> Keys:
    """Publishers send bursts to a slow broker, or through the broker's window and queue."""
    keys = generator.choice([_mqtt_broker, _mqtt_window])(generator, load)
    count, arrivals = _draw_bursts(generator, load)
    return {**keys, "traffic.publishers": {"count": count, **arrivals}}


async def sensor(node: Node, interval: float, is_random: bool) -> None:
    """Sends requests without waiting for replies."""
    await node.sleep(1)
    while True:
        await node.sleep(node.random.exponential(interval) if is_random else interval)
        node.publish("request", "x")


async def server(node: Node, service: float, work: str) -> None:
    """Takes a given time for each request: it computes, sleeps, or starts a task that computes."""

    async def compute() -> None:
        await node.compute(service)

    await node.subscribe("request")
    while True:
        await node.receive()
        if work == "task":
            node.spawn(compute())
        elif work == "sleep":
            await node.sleep(service)
        else:
            await compute()


def _programs(load: Load, count: int, service: float, work: str) -> Keys:
    sensors = {"interval": count / load.rate, "is_random": load.is_random}
    return {
        "devices": {
            "duration": _seconds(load.seconds),
            "sensor": {"program": f"{__name__}:sensor", "count": count, "parameters": sensors},
            "server": {
                "program": f"{__name__}:server",
                "parameters": {"service": service, "work": work},
            },
        }
    }


def _program_inbox(generator: random.Random, load: Load) -> Keys:
    """A program handles one request at a time."""
    work = generator.choice(["compute", "sleep"])
    keys = _programs(load, generator.randint(1, 8), 1 / load.capacity, work)
    return {**keys, "hosts.server.cores": generator.randint(1, 2)}


def _program_tasks(generator: random.Random, load: Load) -> Keys:
    """A program starts a task for each request, and these share its cores."""
    cores = generator.randint(1, 3)
    keys = _programs(load, generator.randint(1, 8), cores / load.capacity, "task")
    return {**keys, "hosts.server.cores": cores}


def _program_rate_limit(generator: random.Random, load: Load) -> Keys:
    """The broker drops or delays what a program publishes beyond a rate."""
    count = generator.randint(1, 3)
    limit = _limit_rate(generator, load.capacity / count)
    return {**_programs(load, count, 0.0, "sleep"), "mqtt.rateLimit": limit}


OF_TRAFFIC = ("broker", "subscriber1", "publisher1")
OF_KEYS = ("broker", "device1")
OF_FABRIC = ("orderer1", "peer*")
OF_AUTHENTICATION = ("server1", "sensor1")
OF_PROGRAMS = ("broker", "server1", "sensor1")
FAMILIES = (
    Family("mqtt-broker", _mqtt_broker, OF_TRAFFIC),
    Family("mqtt-link", _mqtt_link, OF_TRAFFIC),
    Family("mqtt-window", _mqtt_window, OF_TRAFFIC),
    Family("mqtt-rate-limit", _mqtt_rate_limit, OF_TRAFFIC),
    Family("keys-queue", _keys_queue, OF_KEYS),
    Family("keys-link", _keys_link, OF_KEYS, rates=(4.0, 12.0)),
    Family("fabric-disk", _fabric_disk, OF_FABRIC),
    Family("fabric-calls", _fabric_calls, OF_FABRIC),
    Family("program-inbox", _program_inbox, OF_PROGRAMS),
    Family("program-tasks", _program_tasks, OF_PROGRAMS),
    Family("program-rate-limit", _program_rate_limit, OF_PROGRAMS),
    Family("authentication", _authentication_server, OF_AUTHENTICATION),
    Family("authentication-storms", _authentication_storms, OF_AUTHENTICATION, arrivals="storms"),
    Family("authentication-bursts", _authentication_bursts, OF_AUTHENTICATION, (40, 100), "bursts"),
    Family("mqtt-bursts", _mqtt_bursts, OF_TRAFFIC, (40, 100), "bursts"),
)
