# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compares the two levels on generated scenarios (doc/network.rst).

The scenarios lose no packets, and offer each link at most half of what it can carry.
"""

from __future__ import annotations

import json
import math
from pathlib import Path
from random import Random
from typing import Any

import pandas as pd

from .._base.text import print_table
from .._results.merge import write_text
from . import both_levels
from .fidelity import LATENCY_PERCENT, read_latencies

SEED = 101  # the models were developed with lower seeds, and with one scenario of this seed
COUNT = 100
FAR_PERCENT = 20.0
RATES = (1, 2, 5, 10, 20, 50, 100, 1000)  # [Mbps]
DELAYS = (1, 2, 5, 10, 20, 40, 75, 150, 300)  # [ms] one way
MOST_BYTES = 10e6  # that the receivers of a scenario get together, so that packet level is quick

Drawn = dict[str, Any]


def draw(seed: int, count: int = COUNT) -> list[tuple[str, Drawn]]:
    """Return scenarios, each with the name of its family."""
    generator = Random(seed)
    families = [("MQTT", _draw_mqtt), ("key verification", _draw_keys), ("Fabric", _draw_fabric)]
    drawn = []
    for number in range(count):
        name, draw_one = families[number % len(families)]
        transport = generator.choice(("tcp", "tls"))
        drawn.append((name, {"seed": seed, "network.transport": transport, **draw_one(generator)}))
    return drawn


def compare(drawn: list[tuple[str, Drawn]], jobs: int | None) -> pd.DataFrame:
    """Return a row for each scenario, for the operation whose mean latency differs most."""
    means = both_levels.simulate([scenario for _, scenario in drawn], _read_means, jobs)
    rows = []
    for (family, scenario), (packet, message) in zip(drawn, means):
        differences = 100 * (message / packet - 1)
        kind = differences.abs().fillna(math.inf).idxmax()
        figures = packet.get(kind), message.get(kind), differences[kind]
        rows.append((family, kind, *figures, json.dumps(scenario)))
    columns = ["family", "operation", "packet_s", "message_s", "percent", "scenario"]
    return pd.DataFrame(rows, columns=columns)


def run(out: Path, jobs: int | None) -> None:
    """Prints how the levels agree, and writes generated.csv."""
    rows = compare(draw(SEED), jobs)
    out.mkdir(parents=True, exist_ok=True)
    write_text(out / "generated.csv", rows.to_csv(index=False, float_format="%.5g"))
    cells = []
    for family, of_family in [*rows.groupby("family", sort=False), ("all", rows)]:
        errors = of_family["percent"].abs().fillna(math.inf)
        counts = len(errors), (errors <= LATENCY_PERCENT).sum(), (errors > FAR_PERCENT).sum()
        cells.append([str(family), *map(str, counts), f"{errors.max():.1f} %"])
    within, beyond = f"within {LATENCY_PERCENT:g} %", f"beyond {FAR_PERCENT:g} %"
    head = ("family", "scenarios", within, beyond, "largest difference")
    print_table("mean latency at message level, against packet level", head, cells, head[:1])
    print(f"results: {out / 'generated.csv'}")


def _read_means(folder: Path) -> pd.Series[float]:
    return read_latencies(folder).groupby("kind")["latency_s"].mean().dropna()


def _draw_between(generator: Random, smallest: float, largest: float) -> float:
    """Return a number whose logarithm is uniform."""
    return math.exp(generator.uniform(math.log(smallest), math.log(largest)))


def _draw_mqtt(generator: Random) -> Drawn:
    rate, delay = generator.choice(RATES), generator.choice(DELAYS)
    size = round(_draw_between(generator, 100, 1e6))
    subscribers = generator.choice((1, 1, 2, 3))
    messages = min(max(round(MOST_BYTES / subscribers / size), 10), 400)
    publishers = round(_draw_between(generator, 1, messages / 10))
    link = {"rate": f"{rate}Mbps", "delay": f"{delay}ms"}
    is_remote = generator.random() < 0.5  # whether the subscribers have such links, too
    # A new connection carries 10 segments in a round trip, and a broker has 20 messages in flight.
    busy = max(8 * size / rate / 1e6, 2 * delay / 1e3 * min(max(size / 14_480, 0.1), 2))  # [s]
    interval = busy * (publishers if is_remote else 1) / _draw_between(generator, 0.05, 0.5)
    interval = max(interval, publishers * (0.001 + size * 1e-8))  # for the broker's core
    return {
        "network": {"link": link, "links": [{"nodes": "subscriber", **link}] if is_remote else []},
        "mqtt.qos": generator.choice((0, 1, 1, 2)),
        "traffic.duration": f"{interval * messages / publishers:.6f}s",
        "traffic.subscribers": {"count": subscribers},
        "traffic.publishers": {
            "count": publishers,
            "payload": f"{size}B",
            "interval": f"{interval:.6f}s",
            "arrivals": generator.choice(("periodic", "poisson")),
        },
    }


def _draw_keys(generator: Random) -> Drawn:
    link = {"rate": f"{generator.choice(RATES)}Mbps", "delay": f"{generator.choice(DELAYS)}ms"}
    keys: Drawn = {
        "protocol": generator.choice(("mtp", "mtp", "sscp")),
        "devices": round(_draw_between(generator, 3, 50)),
        "payload": f"{round(_draw_between(generator, 100, 1e6))}B",
        "rounds": 10,
    }
    if keys["protocol"] == "sscp":
        keys["topics"] = {"count": 1, "subscribersPerTopic": 2}
    return {"network.link": link, "mqtt.qos": generator.choice((0, 1)), "keyVerification": keys}


def _draw_fabric(generator: Random) -> Drawn:
    rate, delay = generator.choice(RATES[3:]), generator.choice(DELAYS[:-2])
    peers = generator.choice((1, 2))
    organizations = [
        {"name": f"Org{number + 1}", "peers": peers} for number in range(generator.randint(1, 3))
    ]
    tps = round(_draw_between(generator, 5, min(2 * rate, 200)))
    control = {"type": generator.choice(("fixed-rate", "poisson")), "opts": {"tps": tps}}
    create = {"label": "create", "operation": "CreateAsset", "txNumber": 150}
    return {
        "network.link": {"rate": f"{rate}Mbps", "delay": f"{delay}ms"},
        "fabric": {
            "organizations": organizations,
            "orderers": generator.choice((1, 3)),
            "BatchTimeout": generator.choice(("250ms", "1s", "2s")),
            "BatchSize": {"MaxMessageCount": generator.choice((10, 50, 500))},
        },
        "workload": {
            "clients": generator.choice((1, 4)),
            "rounds": [{**create, "rateControl": control}],
        },
    }
