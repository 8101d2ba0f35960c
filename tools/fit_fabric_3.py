# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Derives the cost profile of Fabric 3.1 from that of Fabric 2.4.3 and from runs of a real Fabric 3.1.4.

    PYTHONPATH=analysis:build/python /usr/bin/python3 tools/fit_fabric_3.py

It needs SciPy (python3-scipy). The costs form groups, and each group is multiplied by one factor. The factors minimize
the logarithmic errors of the experiments in fabric_3_runs.FITTED, plus a penalty that keeps a factor near 1 unless the
runs determine it.

Times are nearly linear in the costs. So one simulation per group, with the group doubled, gives a linear model, and
least_squares solves that. Each step simulates the solution and corrects the model's intercept, which is averaged over
the steps because chance changes a run by a few percent. All seeds are fixed, and a step is kept only if it gains
more than chance can.
"""

from __future__ import annotations

import argparse
import dataclasses
import math
import re
import tempfile
from pathlib import Path
from typing import Any, Mapping, Sequence

import numpy as np
import yaml
from numpy.typing import NDArray
from scipy.optimize import least_squares

from iotledger._base.places import PROFILES
from iotledger.reproduce import fabric_3
from iotledger.reproduce.comparison import Comparison
from iotledger.reproduce.fabric_3_runs import COSTS, FITTED, Experiment, read_experiments

BASE = PROFILES / "fabric" / "epyc-2-core.yaml"
PROFILE = BASE.with_name(f"{COSTS}.yaml")
HEAD = f"""\
# What the processes of a Hyperledger Fabric 3.1.4 network cost: core-time on an AMD EPYC core.
#
# Written by tools/fit_fabric_3.py, which scales groups of costs to measured runs (doc/fabric-3-validation.rst).
# The runs determine the sum of a group, not its single steps. Signatures are in profiles/epyc-go-1.19.yaml.
name: {COSTS}
description: "AMD EPYC, 2 cores shared by all processes, Linux x86_64"
library: "Hyperledger Fabric 3.1.4, Go 1.26.3"
"""
SECTIONS = ("host", "disk", "process", "peer", "orderer", "client", "chaincode")
# Values that replace or complete those of BASE before the groups are scaled.
GIVEN: dict[str, dict[str, Any]] = {
    # With a credit, orderers overtake busy peers, and Submit and Raft's decisions are too fast under load.
    "host": {"SleeperCredit": "0ms"},
    # Appending 4 KB with fsync took 0.27 to 0.37 ms. In raft4-full1-k40, the machine lost 0.105 cores in about 1,240
    # syncs per second.
    "disk": {"SyncLatency": "320us", "SyncCost": "85us"},
    "process": {
        # The client takes about 0.45 ms for each answer that wakes it, whether the cores are idle or saturated. So most
        # of that cost is due after a short sleep, and on busy cores too.
        "BusyWakeUpShare": 1, "ColdAfter": "1ms",
        "WakeUpCost": {"peer": "320us", "chaincode": "90us", "client": "130us", "orderer": "130us"},
        "SleepCost": {"peer": "150us", "chaincode": "100us", "client": "180us", "orderer": "150us"},
        "ColdCost": {"peer": "200us", "chaincode": "380us", "client": "500us", "orderer": "100us"},
        # The runs have no stalls of 200 ms, as those of 2.4.3 do: in raft4-50tps, the slowest Endorse took 34 ms.
        "CollectionInterval": {"peer": ["150ms", "450ms"]}, "CollectionCost": "40ms"},
    "peer": {"GatewayBroadcast": "280us"},
    "orderer": {"VerifyCost": "190us", "VerifyKilobyteCost": "6us", "DecideCost": "900us", "DecideKilobyteCost": "25us",
                "VoteCost": "310us"},
}
# For each group, a pattern of section.attribute, and the factor from which the fit starts. These and the costs in GIVEN
# are rounded results of a first fit to the same runs. "Raft," or "BFT," begins a group that only this one has.
GROUPS = {
    **{f"{role}, {what}": (rf"process\.{name}\.{role}", 1.0) for role in ("peer", "orderer", "client")
       for what, name in (("waking", "WakeUpCost"), ("going to sleep", "SleepCost"), ("cold caches", "ColdCost"))},
    "chaincode, waking and cold caches": (r"process\.\w+\.chaincode", 1.0),
    "peer, garbage collection": (r"process\.CollectionCost", 1.0),
    "peer, Endorse": (r"peer\.(\w+Proposal|Simulate|StateRoundTrip|EndorseResult|Gateway(Evaluate|Endorse|RemoteCall))",
                      1.0),
    "peer, Submit and CommitStatus": (r"peer\.Gateway(Submit|CommitStatus|Notify)", 0.35),
    "peer, transactions of a block": (r"peer\.(\w+Transaction|ValidateByte|CommitByte|BlockByte)", 1.0),
    "peer, receiving a block or header": (r"peer\.ReceiveBlock", 0.3),
    "peer, committing a block": (r"peer\.((Validate|Append|Index)Block|WriteState|WriteHistory)", 0.5),
    "orderer, Broadcast": (r"orderer\.Broadcast\w+", 1.0),
    "orderer, bytes of a block": (r"orderer\.(Propose|Receive|Write|Deliver)KilobyteCost", 1.0),
    "orderer, messages and log": (r"orderer\.(Send|Receive|Store)Cost", 0.6),
    "orderer, writing and delivering a block": (r"orderer\.(Write|Deliver)Cost", 0.85),
    "orderer, making a block": (r"orderer\.(Propose|Order)Cost", 0.35),
    "client, calls": (r"client\.\w+", 0.5),
    "Raft, forwarding": (r"orderer\.Forward(ed)?Cost", 0.4),
    "BFT, verifying an envelope": (r"orderer\.Verify\w+", 1.0),
    "BFT, decision": (r"orderer\.DecideCost", 1.0),
    "BFT, bytes of a decision": (r"orderer\.DecideKilobyteCost", 1.0),
    "BFT, message": (r"orderer\.VoteCost", 1.0),
    "BFT, further broadcast": (r"peer\.GatewayBroadcast", 1.0),
}
# The weight of a quantity's error. Stages count less than totals, and the slowest transactions are left to chance.
WEIGHTS = {"rate": 3.0, "lat_mean_ms": 1.5, "beyond_ms": 3.0, "endorse_ms": 0.5, "submit_ms": 0.3,
           "leader_decided_p50_ms": 0.5, "cpu_leader": 1.0, "cpu_follower": 1.0, "cpu_peer": 1.5, "cpu_chaincode": 0.3,
           "cpu_client": 0.5}
PENALTY = 0.25  # weight of a factor's logarithm
OUTLIER = 0.2  # weighted error beyond which a value counts less than its square: the real machine's speed varied
PROBE = 2.0  # factor by which a group changes to find its slopes: far more than chance changes a result
LIMIT = 4.0  # of a factor and its reciprocal
PROBE_TRANSACTIONS = 200  # to which the runs that find slopes are cut, unless that is fewer than twice those in flight
STEPS = 4
CHANCE = 0.1  # share of the error by which a step must improve on the best so far to replace it
TIME = re.compile(r"(\d+)(ns|us|ms)")
NANOSECONDS = {"ns": 1, "us": 1e3, "ms": 1e6}

Vector = NDArray[np.float64]


def main() -> None:
    """Fits, prints the error after each step and the factors, and writes the profile."""
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("--out", type=Path, default=PROFILE, help="profile to write")
    parser.add_argument("--jobs", type=int, help="number of parallel runs")
    arguments = parser.parse_args()
    experiments = [own for own in read_experiments() if own.name in FITTED]
    factors = np.ones(len(GROUPS))
    rows = simulate(experiments, factors, arguments.jobs)
    slopes = find_slopes(experiments, rows, arguments.jobs)
    intercepts = []
    best, least = factors, math.inf
    for step in range(STEPS + 1):
        if step:
            rows = simulate(experiments, factors, arguments.jobs)
        times = get_times(rows, "simulated")
        error = float(np.sqrt(np.mean(weigh(rows, times)**2)))
        print(f"step {step}: weighted error {100 * error:.1f} %", flush=True)
        if error < (1 - CHANCE) * least:
            best, least = factors, error
        if step < STEPS:
            intercepts.append(times - slopes @ factors)
            factors = solve(rows, np.mean(intercepts, axis=0), slopes)
    print("\n".join(f"{group}: × {factor:.2f}" for group, factor in zip(GROUPS, best)))
    arguments.out.write_text(make_profile(best), encoding="utf-8")
    print(f"written: {arguments.out}")


def simulate(experiments: Sequence[Experiment], factors: Vector, jobs: int | None,
             fidelity: str = "packet") -> list[Comparison]:
    """The values that have a weight. @param factors of GROUPS"""
    with tempfile.TemporaryDirectory(prefix="iot-ledger-fit-") as folder:
        profile = Path(folder, "costs.yaml")
        profile.write_text(make_profile(factors), encoding="utf-8")
        rows = fabric_3.compare(experiments, Path(folder, "runs"), jobs, repetitions=1, few=0,
                                settings={"fabric.costs": str(profile), "network.fidelity": fidelity})
    return [row for row in rows if row.item in {fabric_3.QUANTITIES[column].name for column in WEIGHTS}]


def find_slopes(experiments: Sequence[Experiment], rows: Sequence[Comparison], jobs: int | None) -> Vector:
    """For each of the rows and each group, the change of the time per unit of the factor."""
    short = [shorten(own) for own in experiments]

    def probe(factors: Vector, own: Sequence[Experiment]) -> dict[tuple[str, str], float]:
        found = simulate(own, factors, jobs, "message")
        return dict(zip(((row.source, row.item) for row in found), get_times(found, "simulated")))

    origin = probe(np.ones(len(GROUPS)), short)
    columns = []
    for group, unit in zip(GROUPS, np.eye(len(GROUPS))):
        print(f"slopes of {group}", flush=True)
        affected = [own for own in short if group.partition(",")[0] not in {"Raft", "BFT"} - {own.settings["ordering"]}]
        changed = {**origin, **probe(1 + (PROBE - 1) * unit, affected)}
        columns.append([changed[row.source, row.item] / origin[row.source, row.item] - 1 for row in rows])
    return np.array(np.transpose(columns) / (PROBE - 1) * get_times(rows, "simulated")[:, np.newaxis])


def shorten(experiment: Experiment) -> Experiment:
    """The beginning of an experiment, of which only the simulated values have a meaning."""
    count = int(min(experiment.settings["n"], np.nanmax([PROBE_TRANSACTIONS, 2 * experiment.settings["in_flight"]])))
    cpu = {f"{column}_s": 1.0 for column in WEIGHTS if column.startswith("cpu_")}  # enough to be compared
    return dataclasses.replace(experiment, arrivals=experiment.arrivals[:count],
                               runs=[{**experiment.settings, **cpu, "n": count, "tps_steady": math.nan}])


def solve(rows: Sequence[Comparison], intercept: Vector, slopes: Vector) -> Vector:
    """The best factors if the times of the rows are intercept + slopes × factors."""
    shortest = get_times(rows, "simulated") / LIMIT

    def errors(logs: Vector) -> Vector:
        return np.concatenate([weigh(rows, np.maximum(intercept + slopes @ np.exp(logs), shortest)), PENALTY * logs])

    best = least_squares(errors, np.zeros(len(GROUPS)), bounds=(-np.log(LIMIT), np.log(LIMIT)), loss="soft_l1",
                         f_scale=OUTLIER)
    return np.array(np.round(np.exp(best.x), 2))


def get_times(rows: Sequence[Comparison], side: str) -> Vector:
    """The published or simulated values, with each throughput as the time per transaction."""
    return np.array([getattr(row, side) ** (-1 if row.unit == "1/s" else 1) for row in rows])


def weigh(rows: Sequence[Comparison], times: Vector) -> Vector:
    """The weighted logarithmic errors of times, as get_times has them."""
    weights = {fabric_3.QUANTITIES[column].name: weight for column, weight in WEIGHTS.items()}
    return np.array([weights[row.item] for row in rows] * np.log(times / get_times(rows, "published")))


def make_profile(factors: Vector) -> str:
    """The text of the profile. @param factors of GROUPS"""
    base = yaml.safe_load(BASE.read_text(encoding="utf-8"))
    patterns = {pattern: start * factor for (pattern, start), factor in zip(GROUPS.values(), factors)}
    lines = []
    for section in SECTIONS:
        lines.append(f"{section}:")
        for name, value in {**base[section], **GIVEN.get(section, {})}.items():
            lines.append(f"  {name}: {scale(f'{section}.{name}', value, patterns)}")
    return HEAD + "\n".join(lines) + "\n"


def scale(path: str, value: Any, factors: Mapping[str, float]) -> str:
    """A value as YAML, multiplied by the factors whose patterns match its path, such as process.ColdCost.peer."""
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{key}: {scale(f'{path}.{key}', own, factors)}" for key, own in value.items()) + " }"
    if isinstance(value, list):
        return "[" + ", ".join(scale(path, own, factors) for own in value) + "]"
    factor = math.prod(own for pattern, own in factors.items() if re.fullmatch(pattern, path))
    if not (match := TIME.fullmatch(str(value))):
        return str(value) if factor == 1 else f"{value * factor:.3g}"
    time = float(f"{int(match[1]) * NANOSECONDS[match[2]] * factor:.3g}")
    unit = next(unit for unit in ("ms", "us", "ns") if unit == "ns" or time % NANOSECONDS[unit] == 0)
    return f"{time / NANOSECONDS[unit]:.0f}{unit}"


if __name__ == "__main__":
    main()
