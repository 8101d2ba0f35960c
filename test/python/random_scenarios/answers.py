# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Random values of the keys question, answer and require, and whether the answer agrees with the
raw tables.
"""

from __future__ import annotations

import csv
import json
import math
import statistics
from pathlib import Path
from typing import Iterator

import yaml

import iotledger as il
from iotledger._results import answer, summary, terminal
from iotledger._store import manifest
from iotledger._subjects.tables import Tables
from iotledger._trust import trust

from .draw import Draw

QUESTIONS = ("How late?", "Is <b> & 'c': \"d\" # fine?", "Größer als 5 µs? " * 12)
ENTRIES = (
    "mean latency",
    "max latency",
    "p99.9 latency",
    "loss",
    "success",
    "throughput",
    "cpu",
    "max broker cpu",
    "link",
    "disk",
    "memory",
    "slowest stage",
    "cause of loss",
    "successful attacks",
    "crash events",
    "max outage.heard",
    "failover.lost",
    "block.bytes",
    "pubcheck.caught",
    "nobody latency",
)
CLAUSES = (
    "max latency < 100ms",
    "max latency <= 5s",
    "p95 latency < 1s",
    "loss = 0",
    "success > 90%",
    "cpu < 50%",
    "throughput > 1",
    "memory < 100MB",
    "crash events = 0",
    "balance.lost < 5",
)
# Of each table with latencies: what stands before `.latency` in the summary, and which rows count.
TABLES = {
    "operations": ("{operation}", lambda row: row["outcome"] in ("ok", "mismatch")),
    "telemetry": ("telemetry", lambda row: row["outcome"] == "ok"),
    "deliveries": ("{group}.message", lambda row: row["outcome"] == "ok"),
    "publishes": ("{group}.publish", lambda row: row["outcome"] == "ok"),
    "requests": ("request", lambda row: row["outcome"] == "ok"),
    "streams": ("stream", lambda row: row["outcome"] == "ok"),
    "transactions": (
        "{round}",
        lambda row: row["code"] == "VALID" or (row["kind"], row["code"]) == ("read", "OK"),
    ),
}


def ask(draw: Draw) -> None:
    """Sets some of the three keys."""
    source = draw.source
    if draw.chance(0.3):
        draw.set("question", source.choice(QUESTIONS))
    if draw.chance(0.7):
        draw.set("answer", source.sample(ENTRIES, source.randint(1, 5)))
    if draw.chance(0.5):
        draw.set("require", " and ".join(source.sample(CLAUSES, source.randint(1, 3))))


def find_faults(folder: Path, scenario: il.Scenario) -> Iterator[str]:
    """What is wrong with the answer of a run, a line each."""
    tables = Tables(folder)
    try:
        found = answer.of(tables, summary.summarise(tables), yaml.safe_load(scenario.to_yaml()))
        json.dumps(found.to_dict(), allow_nan=False)
        text = str(found)
    except Exception as error:  # any is a fault, for which the scenario is then made smaller
        yield f"there is no answer: {error!r}"
        return
    if (
        not 1 <= len(found.sentences) <= 2
        or " nan" in text
        or max(map(len, text.splitlines())) > 100
    ):
        yield f"the answer is badly written: {text}"
    yield from _faults_of_trust(folder, scenario.to_yaml())
    times = _latencies(folder)
    for figure in found.figures:
        measure = {"mean": statistics.fmean, "max": max}.get(figure.statistic)
        if (
            measure
            and figure.quantity in times
            and not math.isclose(figure.values[1], measure(times[figure.quantity]), rel_tol=1e-6)
        ):
            yield f"the answer is not that of the rows: {figure}"
        if figure.is_share and not 0 <= figure.values[1] <= 1 + 1e-9:
            yield f"the answer has a share that is none: {figure}"
    quantities = [figure.quantity for figure in found.figures if figure.quantity in times]
    slowest = max((max(times[quantity]) for quantity in quantities), default=0.0)
    for check in found.checks.get(1, ()):
        if check.clause.text == "max latency" and check.passed and slowest > check.clause.bound:
            yield f"the requirement passes in spite of a row: {slowest} s, {check}"


def _faults_of_trust(folder: Path, resolved: str) -> Iterator[str]:
    """The costs of a ledger and of a broker are named exactly if the scenario has one, and none is
    unknown.
    """
    tree = yaml.safe_load(resolved)
    # These runs write no manifest.
    manifest.write(folder, manifest.of_run(resolved, 1, {}, manifest.clocks(), ""), ())
    try:
        found = trust.of(Tables(folder))
        json.dumps(found.to_dict(), allow_nan=False)
    except Exception as error:  # as above
        yield f"there is no entry trust: {error!r}"
        return
    finally:
        (folder / manifest.NAME).unlink()
    titles = " ".join(cost.title for cost in found.costs)
    if len(terminal.trust_lines(found)) not in (1, 2, 3) or any(
        "is gone" in cost.note for cost in found.costs
    ):
        yield f"the entry trust is badly written: {found}"
    for section, word in (("fabric", "Fabric"), ("mqtt", "broker")):
        if (section in tree) != (word in titles):
            yield f"the section {section} does not match the costs: {titles}"


def _latencies(folder: Path) -> dict[str, list[float]]:
    found: dict[str, list[float]] = {}
    for table, (prefix, counts) in TABLES.items():
        if (path := folder / f"{table}.csv").is_file():
            with path.open(encoding="utf-8", newline="") as file:
                for row in filter(counts, csv.DictReader(file)):
                    found.setdefault(f"{prefix.format(**row)}.latency", []).append(
                        float(row["latency_s"])
                    )
    return found
