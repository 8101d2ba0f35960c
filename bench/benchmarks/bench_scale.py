# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench scale`: how far one machine goes, and what whole messages save over packets.

Each case is a run, or the difference of two runs that differ in their rounds alone: then it is the cost
of a round, without setting up. The costs are medians; a million devices and a sweep are measured once.
"""

from __future__ import annotations

import statistics
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Mapping, Sequence

from iotledger._base.places import DATA, DRIVER
from .bench_goals import PROGRAMS, Goal, ask_scenario, in_turn, publish
from .stopwatch import time_command

MILLION = "scenarios/million-devices.yaml"
LEDGER = "bench/ledger-paper.yaml"
PACKETS = {"network.fidelity": "packet"}
MESSAGES = {"network.fidelity": "message"}
BROADCAST = {"keyVerification.verification": "broadcast", "mqtt.bridgedBrokers": 0}  # all answers pass one broker
KB = 1024.0


@dataclass(frozen=True)
class Case:
    """A scenario with changed keys."""

    name: str
    scenario: str
    changes: Mapping[str, Any] = field(default_factory=dict)
    devices: int = 0  # 0: it is about something else
    rounds: int = 0   # whose cost is meant; 0: that of the whole run
    weight: int = 1   # how long it takes, to the shortest


A_MILLION = Case("a million devices verify", MILLION, devices=1_000_000, weight=300)
MESSAGE_LEDGER = Case("2,000 writes on the paper's testbed, messages", LEDGER, MESSAGES, weight=2)
CASES = (
    A_MILLION,
    Case("100,000 devices verify", MILLION, {"keyVerification.devices": 100_000}, 100_000, weight=25),
    Case("a round of 100,000 devices", MILLION,
         {"keyVerification.devices": 100_000, **BROADCAST}, 100_000, rounds=2, weight=60),
    Case("2,000 devices register, packets", "scenarios/mtp-devices.yaml",
         {"keyVerification.devices": 2000, "keyVerification.payload": "100B"}, 2000,
         weight=12),
    Case("2,000 devices register, messages", "scenarios/mtp-devices.yaml",
         {"keyVerification.devices": 2000, "keyVerification.payload": "100B", **MESSAGES},
         2000),
    Case("10,000 devices register, messages", "scenarios/mtp-devices.yaml",
         {"keyVerification.devices": 10_000, "keyVerification.payload": "100B", **MESSAGES},
         10_000, weight=5),
    Case("a round of 2,000 devices, packets", MILLION,
         {"keyVerification.devices": 2000, **BROADCAST, **PACKETS}, 2000, rounds=10, weight=12),
    Case("a round of 2,000 devices, messages", MILLION,
         {"keyVerification.devices": 2000, **BROADCAST}, 2000, rounds=50, weight=4),
    Case("2,000 writes on the paper's testbed, packets", LEDGER, weight=5),
    MESSAGE_LEDGER,
    Case("fabric-quickstart.yaml, real cryptography", "scenarios/fabric-quickstart.yaml", weight=2),
)
JOBS = 2
SWEEP = ("scenarios/mtp-devices.yaml",  # long enough that its runs take nearly all of the time
         {"sweep": "{ repetitions: 48 }", "keyVerification.devices": 300, "keyVerification.payload": "100B"})


def run(out: Path, repetitions: int, programs: Path | None = None) -> None:
    """Measures, prints the table and writes scale.json and scale.md."""
    out.mkdir(parents=True, exist_ok=True)
    raw = measure(programs or PROGRAMS, repetitions)
    rows = [summarize(case, raw) for case in CASES]
    sweep = measure_sweep()
    publish(out / "scale", [*raw, sweep], rows, HEAD, [cells(row) for row in rows], goals(rows, sweep))


def measure(programs: Path, repetitions: int) -> list[dict[str, Any]]:
    """Runs every case so many times, the longest once. @return what each run said"""
    plan = [case for repetition in range(repetitions) for case in CASES if repetition == 0 or case != A_MILLION]
    return in_turn(plan, lambda case: {"case": case.name, **measure_case(programs, case)}, lambda case: case.weight)


def measure_case(programs: Path, case: Case) -> dict[str, Any]:
    """Measures a case once. @return what it cost"""
    def ask(**changes: Any) -> dict[str, Any]:
        with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
            return ask_scenario(programs, DATA / case.scenario, folder, {**case.changes, **changes})

    if not case.rounds:
        return ask()
    rounds = "keyVerification.rounds"
    short, long = ask(**{rounds: 1}), ask(**{rounds: 1 + case.rounds})
    return {**long, **{name: (long[name] - short[name]) / case.rounds for name in ("cpu_s", "events")}}


def run_as_user(scenario: str, out: Path, *arguments: str) -> dict[str, float]:
    """Runs a scenario by the driver, with its report. @return as `time_command` @throws BenchError"""
    return time_command([DRIVER, "run", DATA / scenario, "--no-advice", "--out", out, *arguments])


def measure_sweep() -> dict[str, Any]:
    """Runs a sweep as a user does. @return what it took"""
    scenario, changes = SWEEP
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        costs = run_as_user(scenario, Path(folder, "sweep"), "--jobs", str(JOBS),
                            *(part for key, value in changes.items() for part in ("--set", f"{key}={value}")))
    return {"case": "a sweep", **costs}


def summarize(case: Case, raw: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """The medians of a case."""
    row: dict[str, Any] = {"case": case.name, "devices": case.devices}
    for name in ("cpu_s", "events", "rss_bytes"):
        row[name] = statistics.median(said[name] for said in raw if said["case"] == case.name)
    return row


def goals(rows: Sequence[Mapping[str, Any]], sweep: Mapping[str, Any]) -> list[Goal]:
    """The project's goals for large simulations. @param rows in the order of CASES"""
    (million, many, many_round, register, _, _, packet_round, message_round, packet_ledger,
     message_ledger, quickstart) = rows
    return [
        Goal("CPU of a million devices [s], at most", million["cpu_s"], 600.0),
        Goal("their memory [GB], at most", million["rss_bytes"] / KB ** 3, 12.0),
        Goal("memory per device at 100,000 devices [KB], at most", many["rss_bytes"] / 100_000 / KB, 10.0),
        Goal("CPU per device at a million devices relative to 100,000, at most",
             million["cpu_s"] / many["cpu_s"] / 10, 1.5),
        Goal("CPU of a round of 100,000 devices [s], at most", many_round["cpu_s"], 5.0),
        Goal("CPU of 2,000 devices that register, packets [s], at most", register["cpu_s"], 12.0),
        Goal("CPU of 2,000 writes, messages [s], at most", message_ledger["cpu_s"], 2.0),
        Goal("CPU of fabric-quickstart.yaml [s], at most", quickstart["cpu_s"], 2.0),
        Goal("CPU of a round at message level relative to packet level, at most",
             message_round["cpu_s"] / packet_round["cpu_s"], 1 / 8),
        Goal("CPU of a ledger at message level relative to packet level, at most",
             message_ledger["cpu_s"] / packet_ledger["cpu_s"], 1 / 3),
        Goal(f"time of a sweep on {JOBS} cores relative to its CPU time per core, at most",
             sweep["wall_s"] * JOBS / sweep["cpu_s"], 1 / 0.95),
    ]


HEAD = ("run", "CPU [s]", "events", "CPU per event [µs]", "memory [MB]", "per device [KB]")


def cells(row: Mapping[str, Any]) -> list[str]:
    """A row of the table."""
    memory = row["rss_bytes"] / KB
    return [row["case"], f"{row['cpu_s']:.2f}", f"{row['events']:,.0f}",
            f"{1e6 * row['cpu_s'] / row['events']:.2f}", f"{memory / KB:.0f}",
            f"{memory / row['devices']:.1f}" if row["devices"] else ""]
