# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Figures 9 to 20 of the IoT service platform's paper, from fabric-testbed.yaml (doc/paper-fabric.rst).

Figures share the runs of the points that they have in common.
"""

from __future__ import annotations

from pathlib import Path
from typing import IO, Sequence

from rich.console import Console
from rich.table import Table

from .._base.progress import for_stream
from .._runs import sweeps
from . import fabric_page, fabric_runs
from .comparison import Finding, write_csv
from .fabric_rules import compare, read_published


def run(out: Path, jobs: int | None, stream: IO[str] | None = None, figure: int | None = None) -> None:
    """Simulates the testbed, prints the comparison, writes comparison.csv and report.html.

    @param figure of the paper, which alone is simulated and compared; None: all
    @throws SweepError if a run failed, SweepInterrupted
    """
    points = fabric_runs.make_points(figure)
    plan = sweeps.plan_points(points, 1, out)
    with sweeps.locked(out):
        sweeps.make_runs(plan, sweeps.prepare(plan), jobs, progress=for_stream())
    measured = fabric_runs.read({out / point.folder / "run1": point.values for point in points})
    findings = compare(read_published(figure), measured)
    write_csv(findings, out / "comparison.csv")
    fabric_page.write(out, findings, measured, figure)
    print_findings(findings, stream)
    print(f"results: {out / 'comparison.csv'}, {out / 'report.html'}")


def print_findings(findings: Sequence[Finding], stream: IO[str] | None = None) -> None:
    """Prints a line for each, and how many hold."""
    console = Console(file=stream, highlight=False)
    if not console.is_terminal:
        console.width = 170
    table = Table(header_style="bold")
    for name in ("figure", "quantity", "condition", "published", "simulated"):
        table.add_column(name)
    table.add_column("error", justify="right")
    table.add_column("")
    for row in findings:
        unit = f" {row.unit}" if row.unit not in ("", "1") else ""
        table.add_row(row.source.removeprefix("figure "), *row.labels,
                      row.published + unit, row.simulated + unit, row.error,
                      "[green]agrees[/green]" if row.holds else "[red]differs[/red]")
    console.print(table)
    console.print(f"{sum(row.holds for row in findings)} of {len(findings)} agree")
