# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The designs of `reproduce capacity`, whose written rate may be far from their capacity."""

from __future__ import annotations

import math
import random
from dataclasses import dataclass, replace
from functools import partial

from . import known_capacities
from .known_capacities import HEADERS, SOCKETS, SYNCS_OF_BLOCK, Family, Keys, Load

WRITTEN_LOADS = (0.03, 10.0)  # the range of the written rate, as multiples of the capacity
WRITTEN_OPERATIONS = 1500  # at most, so that the run as written is short
# Those of `reproduce overload` that have a rate to raise, and steady arrivals.
SHARED_FAMILIES = (
    *("mqtt-broker", "mqtt-link", "mqtt-window", "mqtt-rate-limit"),
    *("keys-queue", "fabric-disk", "fabric-calls"),
)


@dataclass(frozen=True)
class Design:
    """A drawn design, which can be given any load. Its first load is the one with the capacity."""

    family: Family
    seed: int
    written: Load

    def make(self, load: Load) -> Keys:
        """Return its scenario with a load."""
        generator = random.Random(f"{self.seed} {self.family.name} design")
        return {
            "seed": generator.randrange(1, 2**31),
            "crypto.profile": "x86-server",  # the devices must not be the limit
            "network.fidelity": generator.choice(["message", "message", "packet"]),
            **known_capacities.without_nagle(self.family.make(generator, load)),
        }

    def make_at(self, rate: float, seconds: int) -> Keys:
        """Return its scenario with the written arrivals, but another rate [1/s] and length."""
        return self.make(replace(self.written, rate=rate, seconds=seconds))


def draw(seed: int) -> list[Design]:
    """Return a design of each family."""
    designs = []
    for family in FAMILIES:
        generator = random.Random(f"{seed} {family.name} load")
        capacity = _draw_between(generator, *family.rates)
        rate = capacity * _draw_between(generator, *WRITTEN_LOADS)
        seconds = max(min(generator.randint(10, 30), round(WRITTEN_OPERATIONS / rate)), 1)
        written = Load(rate, capacity, seconds, generator.random() < 1 / 2)
        designs.append(Design(family, seed, written))
    return designs


def _draw_between(generator: random.Random, lowest: float, highest: float) -> float:
    """Return a number whose logarithm is uniform."""
    return math.exp(generator.uniform(math.log(lowest), math.log(highest)))


def _seconds(time: float) -> str:
    return f"{time:.9f}s"


def _arrivals(load: Load, senders: int) -> Keys:
    return {"interval": _seconds(senders / load.rate), "arrivals": load.arrivals}


def _publisher_windows(generator: random.Random, load: Load) -> Keys:
    """Each publisher sends one window of messages in a round trip."""
    count, window = generator.randint(2, 20), generator.choice([5, 20])
    delay = _seconds(count * window / load.capacity / 2)
    return {
        "network.links": [{"nodes": "publisher*", "delay": delay}],
        "mqtt.sendMaximum": window,
        "traffic.duration": _seconds(load.seconds),
        "traffic.publishers": {"count": count, "qos": 1, **_arrivals(load, count)},
        "traffic.subscribers": {"qos": 0},
    }


def _shared_broker(generator: random.Random, load: Load) -> Keys:
    """Another group of publishers takes a part of the broker's time."""
    other = replace(load, rate=generator.uniform(0.2, 1.0) * load.capacity, is_random=False)
    counts = generator.randint(1, 8), generator.randint(1, 8)
    return {
        "mqtt": {"packetCost": _seconds(1 / (load.capacity + other.rate)), "keepAlive": "0s"},
        "traffic.duration": _seconds(load.seconds),
        "traffic.publishers": [
            {"count": count, **_arrivals(group, count)}
            for count, group in zip(counts, (load, other))
        ],
    }


def _verification(generator: random.Random, load: Load, devices: int, payload: str) -> Keys:
    return {
        "registration": "provisioned",
        "devices": devices,
        "payload": payload,
        "duration": _seconds(load.seconds),
        "verificationTimeout": generator.choice(["5s", "30s"]),
        "rate": round(load.rate, 4),
        "arrivals": load.arrivals,
    }


def _keys_link(generator: random.Random, load: Load) -> Keys:
    """Each device receives all data over a slow link. Verifications may time out behind it.

    Each device has one verification in progress, so a few devices could not keep the link busy.
    """
    payload = generator.randint(16_000, 32_000)
    keys = _verification(generator, load, generator.randint(15, 30), f"{payload}B")
    rate = 8 * payload * HEADERS * load.capacity
    return {"network.link.rate": f"{rate:.0f}bps", "keyVerification": keys}


def _keys_broker(generator: random.Random, load: Load) -> Keys:
    """The broker needs a given time for a question, for each answer, and for the data."""
    devices = generator.randint(15, 60)
    keys = _verification(generator, load, devices, "1KB")
    cost = 1 / load.capacity / (devices + 1)
    return {"mqtt": {"packetCost": _seconds(cost), "keepAlive": "0s"}, "keyVerification": keys}


def _authentication(transport: str, generator: random.Random, load: Load) -> Keys:
    """The server's cores compute in each of up to three round trips. Devices may give up."""
    devices, cores = generator.randint(20, 500), generator.randint(1, 4)
    trips = generator.randint(1, 3)
    time = known_capacities.find_step_time(load, cores, trips, transport)
    trip = [
        {"from": "sensor", "to": "server", "size": "100B"},
        {"from": "server", "time": time, "to": "sensor", "size": "60B"},
    ]
    section = {
        "parties": {"sensor": devices, "server": 1},
        "schemes": {"ours": [dict(step) for step in trips * trip]},
        "transport": transport,
        "timeout": generator.choice(["1s", "3s", "30s"]),
        "duration": _seconds(load.seconds),
        **_arrivals(load, devices),
    }
    return {"hosts.server": {"cores": cores, "operations": SOCKETS}, "authentication": section}


def _fabric_blocks(generator: random.Random, load: Load) -> Keys:
    """The peer commits large blocks to a slow disk, and a last one waits for its timeout."""
    block = generator.randint(30, 120)
    kind = "poisson" if load.is_random else "fixed-rate"
    write = {"label": "write", "operation": "CreateAsset", "txDuration": load.seconds}
    control = {"type": kind, "opts": {"tps": round(load.rate, 3)}}
    return {
        "network.fidelity": "message",
        "fabric": {
            "organizations": [{"name": "org1", "peers": 1}],
            "orderers": 1,
            "BatchSize": {"MaxMessageCount": block},
            "BatchTimeout": "5s",
        },
        "hosts.peer.disk.syncLatency": _seconds(block / load.capacity / SYNCS_OF_BLOCK),
        "workload": {"clients": 2, "rounds": [{**write, "rateControl": control}]},
    }


# Here, `rates` is the range of the capacity.
FAMILIES = (
    *(family for family in known_capacities.FAMILIES if family.name in SHARED_FAMILIES),
    Family("mqtt-publisher-windows", _publisher_windows, (), (100.0, 1000.0)),
    Family("mqtt-shared-broker", _shared_broker, (), (20.0, 500.0)),
    Family("keys-link", _keys_link, (), (4.0, 12.0)),
    Family("keys-broker", _keys_broker, (), (2.0, 20.0)),
    Family("authentication-udp", partial(_authentication, "udp"), (), (30.0, 1000.0)),
    Family("authentication-tcp", partial(_authentication, "tcp"), (), (30.0, 300.0)),
    Family("fabric-blocks", _fabric_blocks, (), (30.0, 60.0)),
)
