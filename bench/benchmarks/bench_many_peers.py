# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The second part of `bench ledger`: what ledgers of 20 to 2,000 peers cost to simulate."""

from __future__ import annotations

import json
import statistics
import tempfile
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any, Mapping, Sequence

from iotledger._base.places import DRIVER

from .bench_goals import Goal, in_turn, publish
from .stopwatch import time_command

MANY_PEERS = str(DRIVER.parent / "bench" / "many-peers.yaml")
FOUR_PEERS = str(DRIVER.parent / "bench" / "four-peers.yaml")
GB = 1024.0**3
MOST_GROWTH = 12.0  # of a cost, with ten times the peers
MOST_MEMORY = 6.0  # [GB]
HEAD = ("", "CPU [s]", "memory [GB]", "events [1,000]")
METHOD = (
    "The costs are those of the simulation in `./iot-ledger run`, without the report. The "
    "scenario with many peers is bench/many-peers.yaml. The cases alternate, and a figure is the "
    "median. The goals with a baseline are meant for commit 081c6c38."
)


@dataclass(frozen=True)
class Case:
    """One run to measure."""

    name: str
    scenario: str
    settings: tuple[str, ...]
    is_baseline: bool = False

    @property
    def of_baseline(self) -> Case:
        """The same run in the release that `--baseline` names."""
        return replace(self, name=f"{self.name}, baseline", is_baseline=True)


def _as_load(peers: int) -> Case:
    organizations = [{"name": name, "peers": peers // 2} for name in ("Org1", "Org2")]
    settings = (
        "fabric.gossip.membership=load",
        f"fabric.organizations={json.dumps(organizations)}",
    )
    return Case(f"{peers:,} peers, membership as load", MANY_PEERS, settings)


def _committing(peers: int) -> Case:
    settings = ("sweep={}", f"fabric.organizations[0].peers={peers}")
    return Case(f"{peers:,} peers of fabric-peers", "fabric-peers", settings)


MESSAGES = Case("100 peers, membership as messages", MANY_PEERS, ())
SMALL = Case("4 peers, 3,000 writes", FOUR_PEERS, ("workload.rounds[0].txNumber=3000",))
SENSORS = Case(
    "2,000 sensors of sensor-to-ledger",
    "sensor-to-ledger",
    ("sweep={}", "keyVerification.devices=2000", "fabric.BatchTimeout=500ms"),
)
STEPS = (_as_load(20), _as_load(200), _as_load(2000))
COMMITTING = (_committing(200), _committing(2000))
# The cases that are compared with the baseline, each with its highest ratio.
COMPARED = {SMALL: 1.06, SENSORS: 0.8, _as_load(200): 0.4}


def run(out: Path, repetitions: int, baseline: Path | None = None) -> None:
    """Measure, print the table, and write many-peers.json and many-peers.md.

    @param baseline another release's folder
    @throws BenchError if a run fails
    """
    cases = []
    for case in (SMALL, SENSORS, MESSAGES, *STEPS, *COMMITTING):
        cases.append(case)
        if baseline and case in COMPARED:
            cases.append(case.of_baseline)
    out.mkdir(parents=True, exist_ok=True)
    raw = in_turn(cases * repetitions, partial(_measure, baseline))
    rows = {case: _summarize(case, raw) for case in cases}
    cells = [
        [
            case.name,
            f"{row['cpu_s']:.1f}",
            f"{row['rss_bytes'] / GB:.2f}",
            f"{row['events'] / 1000:,.0f}",
        ]
        for case, row in rows.items()
    ]
    publish(out / "many-peers", raw, list(rows.values()), HEAD, cells, goals(rows), METHOD)


def goals(rows: Mapping[Case, Mapping[str, Any]]) -> list[Goal]:
    """Return the project's goals for the cases that were measured."""
    found = []
    for case, limit in COMPARED.items():
        if case.of_baseline in rows:
            ratio = rows[case]["cpu_s"] / rows[case.of_baseline]["cpu_s"]
            found.append(Goal(f"{case.name}: CPU relative to the baseline, at most", ratio, limit))
    for smaller, larger in (*zip(STEPS, STEPS[1:]), COMMITTING):
        for cost, words in (("cpu_s", "CPU"), ("rss_bytes", "memory")):
            text = f"{larger.name}: {words} relative to a tenth of the peers, at most"
            found.append(Goal(text, rows[larger][cost] / rows[smaller][cost], MOST_GROWTH))
    memory = rows[STEPS[-1]]["rss_bytes"] / GB
    found.append(Goal(f"{STEPS[-1].name}: memory [GB], below", memory, MOST_MEMORY, strict=True))
    return found


def _measure(baseline: Path | None, case: Case) -> dict[str, Any]:
    driver = baseline / DRIVER.name if baseline and case.is_baseline else DRIVER
    options = [word for setting in case.settings for word in ("--set", setting)]
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        out = Path(folder, "results")
        time_command([driver, "run", case.scenario, *options, "--no-advice", "--out", out])
        manifest = json.loads((out / "manifest.json").read_text(encoding="utf-8"))
    return {
        "case": case.name,
        "cpu_s": manifest["cpuSeconds"],
        "rss_bytes": manifest["peakRssBytes"],
        "events": manifest["eventsExecuted"],
    }


def _summarize(case: Case, raw: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    samples = [sample for sample in raw if sample["case"] == case.name]
    costs = ("cpu_s", "rss_bytes", "events")
    medians = {cost: statistics.median(sample[cost] for sample in samples) for cost in costs}
    return {"case": case.name, **medians}
