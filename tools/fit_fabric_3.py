# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Derives the cost profile of Fabric 3.1 from that of Fabric 2.4.3 and from runs of a real Fabric 3.1.4.

    PYTHONPATH=analysis:build/python /usr/bin/python3 tools/fit_fabric_3.py

The costs form a few groups, and each group is multiplied by one factor. The factors minimize the squared logarithmic
errors of the experiments in fabric_3_runs.FITTED, plus a penalty that keeps a factor near 1 unless the runs determine
it. One simulation per group gives the slopes, and a few Gauss-Newton steps reuse them. The best step is kept.
"""

from __future__ import annotations

import argparse
import re
import tempfile
from pathlib import Path
from typing import Mapping, Sequence

import numpy as np
from numpy.typing import NDArray

from iotledger._base.places import PROFILES
from iotledger.reproduce import fabric_3
from iotledger.reproduce.fabric_3_runs import COSTS, FITTED, Experiment, read_experiments

BASE = PROFILES / "fabric" / "epyc-2-core.yaml"
PROFILE = BASE.with_name(f"{COSTS}.yaml")
HEAD = f"""\
# What the processes of a Hyperledger Fabric 3.1.4 network cost: core-time on an AMD EPYC core.
#
# Written by tools/fit_fabric_3.py, which scales groups of the costs in epyc-2-core.yaml to measured runs
# (doc/fabric-3-validation.rst). The runs determine the sum of a group, not its single steps.
# Signatures are in profiles/epyc-go-1.19.yaml.
name: {COSTS}
description: "AMD EPYC, 2 cores shared by all processes, Linux x86_64"
library: "Hyperledger Fabric 3.1.4, Go 1.26.3"
"""
# Values that were measured directly.
GIVEN = {
    "SyncLatency": "320us",  # appending 4 KB with fsync took 0.27 to 0.37 ms
    "SyncCost": "85us",  # in raft4-full1-k40, the machine lost 0.105 cores in about 1,240 syncs per second
}
# For each group, a pattern of section.attribute.
GROUPS = {
    "cold caches": r"process\.ColdCost",
    "garbage collection, length and interval": r"process\.Collection(Cost|Interval)",
    "scheduler's credit for sleeping": r"host\.SleeperCredit",
    "peer, calls": r"peer\.(CheckProposal|Simulate|StateRoundTrip|EndorseResult|ProposalByte|Gateway\w+|ServeProposal)",
    "peer, transactions of a block": r"peer\.(\w+Transaction|ValidateByte|CommitByte|BlockByte)",
    "peer, blocks": r"peer\.(\w+Block|WriteState|WriteHistory)",
    "orderer, envelopes": r"orderer\.((Broadcast|Forward|Forwarded|Order)Cost|\w+KilobyteCost)",
    "orderer, blocks": r"orderer\.(Propose|Store|Send|Receive|Write|Deliver)Cost",
    "client": r"client\.\w+",
}
# The weight of a quantity's error. Stages count less than totals, and the slowest transactions are left to chance.
WEIGHTS = {"rate": 2.0, "lat_mean_ms": 1.0, "beyond_ms": 2.0, "endorse_ms": 1.0, "submit_ms": 0.5,
           "leader_decided_p50_ms": 0.5, "cpu_leader": 1.0, "cpu_follower": 1.0, "cpu_peer": 1.5, "cpu_client": 0.5}
PENALTY = 0.15  # weight of a factor's logarithm
PROBE = np.log(0.5)  # by which a group changes to find its slopes: far more than chance changes a result
STEPS = 3
TIME = re.compile(r"(\d+)(ns|us|ms)\b")
NANOSECONDS = {"ns": 1, "us": 1e3, "ms": 1e6}

Vector = NDArray[np.float64]


def main() -> None:
    """Fits, prints the error after each step and the factors, and writes the profile."""
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("--out", type=Path, default=PROFILE, help="profile to write")
    parser.add_argument("--jobs", type=int, help="number of parallel runs")
    arguments = parser.parse_args()
    experiments = [own for own in read_experiments() if own.name in FITTED]
    identity = np.eye(len(GROUPS))
    logs = np.zeros(len(GROUPS))
    errors = simulate(experiments, logs, arguments.jobs)
    slopes = np.column_stack([(simulate(experiments, PROBE * own, arguments.jobs) - errors) / PROBE
                              for own in identity])
    tried = []
    for _ in range(STEPS):
        logs = logs - np.linalg.lstsq(np.vstack([slopes, PENALTY * identity]),
                                      np.concatenate([errors, PENALTY * logs]), rcond=None)[0]
        errors = simulate(experiments, logs, arguments.jobs)
        tried.append((float(np.sqrt(np.mean(errors**2))), logs))
        print(f"weighted error: {100 * tried[-1][0]:.1f} %", flush=True)
    factors = dict(zip(GROUPS, np.exp(min(tried, key=lambda step: step[0])[1])))
    print("\n".join(f"{group}: × {factor:.2f}" for group, factor in factors.items()))
    arguments.out.write_text(make_profile(factors), encoding="utf-8")
    print(f"written: {arguments.out}")


def simulate(experiments: Sequence[Experiment], logs: Vector, jobs: int | None) -> Vector:
    """The weighted logarithmic errors, at message level. @param logs of the factors of GROUPS"""
    weights = {fabric_3.QUANTITIES[column].name: weight for column, weight in WEIGHTS.items()}
    with tempfile.TemporaryDirectory(prefix="iot-ledger-fit-") as folder:
        profile = Path(folder, "costs.yaml")
        profile.write_text(make_profile(dict(zip(GROUPS, np.exp(logs)))), encoding="utf-8")
        rows = fabric_3.compare(experiments, Path(folder, "runs"), jobs, repetitions=1, few=0,
                                settings={"fabric.costs": str(profile), "network.fidelity": "message"})
    return np.array([weights[row.item] * np.log(row.simulated / row.published) for row in rows if row.item in weights])


def make_profile(factors: Mapping[str, float]) -> str:
    """The text of the profile. @param factors by the names of GROUPS"""
    lines, section = [], ""
    text = BASE.read_text(encoding="utf-8")
    for line in text[text.index("\nhost:") + 1:].splitlines():
        line = line.partition(" #")[0]
        if not line.startswith(" "):
            section = line.partition(":")[0]
        for name, value in GIVEN.items():
            line = re.sub(rf"\b{name}: [\w.]+", f"{name}: {value}", line)
        for match in reversed(list(re.finditer(r"\b([A-Z]\w+): (\{.*\}|\w+)", line))):
            for group, factor in factors.items():
                if re.fullmatch(GROUPS[group], f"{section}.{match[1]}"):
                    line = line[:match.start(2)] + scale(match[2], factor) + line[match.end(2):]
        lines.append(line)
    factor_lines = "".join(f"# {group}: × {factor:.2f}\n" for group, factor in factors.items())
    return HEAD + factor_lines + "\n".join(lines) + "\n"


def scale(text: str, factor: float) -> str:
    """Multiplies each time in a text."""
    def scaled(match: re.Match[str]) -> str:
        time = int(match[1]) * NANOSECONDS[match[2]] * factor
        return f"{time / 1e3:.0f}us" if time >= 2e4 else f"{time:.0f}ns"

    return TIME.sub(scaled, text)


if __name__ == "__main__":
    main()
