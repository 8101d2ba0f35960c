# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A cheaper cost never lowers the throughput of a saturated system, and 1 ns changes nothing.

    python3 -m random_scenarios.cheaper NUMBER

prints what is wrong with the scenario of a number. Successive numbers take the costs in turn: each
key with "cost" in its name, and each term of a broker profile.
"""

import functools
import itertools
import random
import re
import sys
import tempfile
import warnings
from pathlib import Path

import yaml
from scipy import stats

import iotledger as il
from iotledger._base.places import PROFILES
from iotledger._base.points import parse_quantity

from . import values

MARGIN = 0.02  # of a throughput: another order of events changes how a burst ends
RUNS = range(2, 10)  # the run numbers that test a suspicion, which run 1 has raised
SIGNIFICANCE = 0.001
INSTEAD_OF_ZERO = 1e-3  # [s]


def read_profile():
    return yaml.safe_load((PROFILES / "brokers" / "mosquitto.yaml").read_text(encoding="utf-8"))


def list_costs():
    """Return the default of each cost, by its key or term."""
    rows = values.rows()
    keys = [key for key in rows if re.search(r"Cost$|costFactors\.", key) and "[]" not in key]
    return {**{key: rows[key]["default"] for key in keys}, **read_profile()["cpu"]}


def draw_scenario(cost, source):
    """Return a burst of work in which the cost occurs."""
    scenario = {
        "seed": source.randint(1, 1000),
        "crypto.execution": "modelled",
        "network.fidelity": source.choice(["message", "packet"]),
        "network.link.delay": "10us",
        "network.transport": "tls" if "tls" in cost else source.choice(["tcp", "tls"]),
    }
    if cost == "network.link.delayCost":  # message level does not have it
        scenario["network.fidelity"] = "packet"
    if cost.startswith(("fabric.", "hosts.")):
        rate = {"type": "fixed-rate", "opts": {"tps": 5000}}
        scenario["fabric"] = {"BatchSize": {"MaxMessageCount": 10}}
        scenario["workload"] = {
            "rounds": [
                {
                    "label": "create",
                    "operation": "CreateAsset",
                    "txNumber": 200,
                    "rateControl": rate,
                }
            ]
        }
        return scenario
    payload = "100KB" if cost == "largeByte" else source.choice(["16B", "1KB", "10KB"])
    scenario["mqtt.qos"] = source.randint(0, 2)
    scenario["mqtt.protocolVersion"] = 4 if cost == "recipient" else source.choice([4, 5])
    scenario["mqtt.maxQueuedMessages"] = 0
    scenario["mqtt.listenBacklog"] = 100
    scenario["hosts.broker.profile"] = source.choice(["x86-server"] * 3 + ["raspberry-pi-4"])
    if source.random() < 0.5:
        scenario["hosts.device.speed"] = 1000
        scenario["keyVerification"] = {
            "devices": source.randint(10, 30),
            "registration": "provisioned",
            "payload": payload,
            "rate": 10_000,
            "duration": "1ms",
        }
    else:
        scenario["traffic"] = {
            "duration": "1ms",
            "publishers": {"count": source.randint(2, 6), "payload": payload, "interval": "100us"},
            "subscribers": {"count": source.randint(2, 6)},
        }
    return scenario


def find_throughput(scenario, cost, value, run=1):
    """Return the operations of the burst, divided by the time that they take."""
    with tempfile.TemporaryDirectory() as folder:
        change = {cost.replace("*", "peer"): value}
        profile = read_profile()
        if cost in profile["cpu"]:
            profile["cpu"][cost] = value
            path = Path(folder) / "broker.yaml"
            path.write_text(yaml.safe_dump(profile), encoding="utf-8")
            change = {"mqtt.profile": str(path)}
        result = il.run({**scenario, **change}, run)
    if "traffic" in scenario:
        rows, start = result.telemetry, "sent_s"
    elif "workload" in scenario:
        rows, start = result.transactions, "submit_s"
    else:
        rows, start = result.operations, "start_s"
    return len(rows) / ((rows[start] + rows["latency_s"]).max() - rows[start].min())


def find_fault(number):
    """Return what is wrong with the scenario of a number; empty if nothing is."""
    costs = list_costs()
    cost = list(costs)[number % len(costs)]
    source = random.Random(number)
    scenario = draw_scenario(cost, source)
    default, unit = parse_quantity(costs[cost])
    near = default * 1.0001 if "." not in cost or not unit else default + 1e-9
    higher = default * source.uniform(1.5, 4) or INSTEAD_OF_ZERO
    ordered = sorted({default * source.uniform(0.2, 0.9), default, near, higher})

    @functools.cache
    def throughput(value, run):
        digits = 0 if "." in cost else 6  # the time of a key is in whole nanoseconds
        written = f"{value * 1e9:.{digits}f}ns" if unit else value
        return find_throughput(scenario, cost, written, run)

    for value, other in [*itertools.combinations(ordered, 2), (near, default)]:
        if throughput(value, 1) < (1 - MARGIN) * throughput(other, 1):
            ratios = [throughput(value, run) / throughput(other, run) for run in RUNS]
            if stats.ttest_1samp(ratios, 1 - MARGIN, alternative="less").pvalue < SIGNIFICANCE:
                return f"{cost} {value} gives {ratios} times the throughput of {other}: {scenario}"
    return ""


if __name__ == "__main__":
    warnings.simplefilter("ignore", il.ScenarioWarning)
    sys.exit(find_fault(int(sys.argv[1])) or 0)
