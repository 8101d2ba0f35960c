# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The real CPU time of a real chaincode's functions, compared with the simulated one.

It is a fact of the machine, and differs from run to run. So it stands in each run's logs, and in no
table or summary.
"""

from __future__ import annotations

import contextlib
import json
from collections import defaultdict
from pathlib import Path
from typing import Any, Iterator

from .._base.text import human, print_table, shortened
from .._figures.report_page import Section, Table
from .._store import manifest

FILE = "logs/functions.json"  # of a run
TITLE = "Chaincode: CPU time per call"
TIMES = {
    "simulatedCpuSeconds": "simulated",
    "cpuSeconds": "real, mean",
    "medianCpuSeconds": "real, median",
}
# Shown if a process is not ours, so that its CPU time is unknown.
WALL = {"wallSeconds": "real, elapsed"}
MOST_PRINTED = 10  # rows


def table_of(folder: Path) -> Table | None:
    """Return a row for each function of a run or a sweep, the slowest first; None without any."""
    runs: defaultdict[tuple[str, str], list[dict[str, Any]]] = defaultdict(list)
    for path in (folder / FILE, *sorted(folder.glob(f"[0-9]*/run*/{FILE}"))):
        with contextlib.suppress(OSError, ValueError):  # people delete logs
            for row in json.loads(path.read_bytes()):
                runs[row["chaincode"], row["function"]].append(row)
    if not runs:
        return None
    times = dict(TIMES)
    if any(row["cpuSeconds"] is None for rows in runs.values() for row in rows):
        times |= WALL
    calls: dict[tuple[str, str], int] = {
        names: sum(row["calls"] for row in rows) for names, rows in runs.items()
    }
    means = {
        names: {time: _mean(rows, time) for time in (*TIMES, *WALL)} for names, rows in runs.items()
    }
    order = sorted(
        runs,
        key=lambda names: means[names]["cpuSeconds"] or means[names]["wallSeconds"] or 0,
        reverse=True,
    )
    cells = []
    for names in order:
        shown = [means[names][time] for time in times]
        texts = ["" if mean is None else human(mean, "s") for mean in shown]
        cells.append([*map(_plain, names), f"{calls[names]:,}", *texts])
    return Table(["chaincode", "function", "calls", *times.values()], cells, text_columns=2)


def _plain(name: str) -> str:
    return shortened("".join(letter if letter.isprintable() else " " for letter in name), 60)


def _mean(rows: list[dict[str, Any]], time: str) -> float | None:
    known = [row for row in rows if row[time] is not None]
    calls = sum(row["calls"] for row in known)
    return sum(row[time] * row["calls"] for row in known) / calls if calls else None


def print_times(folder: Path) -> None:
    """Prints the table, if there is one."""
    if table := table_of(folder):
        title = TITLE
        if len(table.rows) > MOST_PRINTED:
            title += f" (the slowest {MOST_PRINTED} of {len(table.rows)} functions)"
        print()
        print_table(title, table.head, table.rows[:MOST_PRINTED], table.head[: table.text_columns])


def _warnings(folder: Path) -> list[str]:
    found: list[str] = []
    for place in (folder, *sorted(folder.glob("[0-9]*/run*"))):
        with contextlib.suppress(manifest.ResultError):
            warnings = manifest.load(place).get("diagnostics", ())
            found += [warning["reason"] for warning in warnings if warning["code"] == "chaincode"]
    return list(dict.fromkeys(found))


def show(folder: Path) -> Iterator[Section]:
    """Its sections of the report, if there is a table: what the runs warned of, and the table."""
    if table := table_of(folder):
        if warnings := _warnings(folder):
            rows = [[warning] for warning in warnings]
            yield Section("Chaincode: warnings", tables=[Table(["warning"], rows, 1)])
        yield Section(
            TITLE,
            "The simulated CPU time of a chaincode call comes from the cost profile "
            "(fabric.costs), regardless of how much the chaincode really computes. The real times "
            "were measured on the machine that ran the simulation, and do not affect the results. "
            "The values of several runs are averaged, weighted by their numbers of calls.",
            tables=[table],
        )
