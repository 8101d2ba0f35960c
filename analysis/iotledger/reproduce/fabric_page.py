# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""report.html of the IoT service platform's figures: laid out as in the paper, with its numbers as crosses."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Iterator, Sequence

import pandas as pd

from .._figures import report_page
from .._figures.figures import CURVE_COLOURS
from .._figures.report_figures import AXIS, Figure, layout, shortened, title
from .._figures.report_page import Card, Section, Table
from .comparison import Finding
from .fabric_rules import CONDITIONS, READ, WRITE
from .fabric_runs import BASE, MANY, READS, SCENARIO, SINGLE_READS, WRITES, Measured, to_number

PUBLISHED = "published"
GREY = "#7F7F7F"
TITLES = {"batch": "batch size [MB]", "timeout": "batch timeout [s]"}
PERFORMANCE = (("throughput", "Throughput", "1/s"), ("latency", "Latency", "s"))
USAGE = (("cpu", "CPU", "%"), ("memory", "Memory", "MB"), ("sent", "Network, sent", "MB"),
         ("received", "Network, received", "MB"), ("written", "Disk, written", "MB"))


def write(out: Path, findings: Sequence[Finding], measured: Measured, figure: int | None = None) -> None:
    """Writes the page of one figure, or of all."""
    report_page.write(out, **page(findings, measured, figure))


def page(findings: Sequence[Finding], measured: Measured, figure: int | None = None) -> dict[str, Any]:
    """What the template shows."""
    batches = measured.select(CONDITIONS["128KB to 8MB"])
    timeouts = measured.select(CONDITIONS["0.5s to 8s"])
    base = measured.select(CONDITIONS["2MB"])
    both = measured.select(CONDITIONS["2000 beside 10 connections"])
    makers = {
        9: lambda: _performance("9", READS, batches, "batch", findings),
        10: lambda: _performance("10", WRITES, batches, "batch", findings),
        11: lambda: _machines("11", READS, base),
        12: lambda: _machines("12", WRITES, base),
        13: lambda: _usage("13", READ, batches, "batch"),
        14: lambda: _usage("14", WRITE, batches, "batch"),
        15: lambda: _performance("15", READS, timeouts, "timeout", findings),
        16: lambda: _performance("16", WRITES, timeouts, "timeout", findings),
        17: lambda: _usage("17", READ, timeouts, "timeout"),
        18: lambda: _usage("18", WRITE, timeouts, "timeout"),
        19: lambda: _connections(both.of((*SINGLE_READS, *WRITES))),
        20: lambda: _connections_usage(both),
    }
    sections = [make() for number, make in makers.items() if figure in (None, number)]
    sections.append(Section("Every number and statement", tables=[_table(findings)]))
    return {"name": f"Figure {figure}" if figure else "Figures 9 to 20",
            "swept": "Secure Decentralized IoT Service Platform using "
            "Consortium Blockchain: as published, and as simulated",
            "cards": [Card("comparisons", len(findings)), Card("agree", sum(row.holds for row in findings)),
                      Card("differ", sum(not row.holds for row in findings))],
            "chapters": [("", sections)], "scenario": SCENARIO.read_text(encoding="utf-8").strip()}


def _performance(figure: str, names: Sequence[str], found: Measured, along: str,
                 findings: Sequence[Finding]) -> Section:
    """Throughput and latency of operations over what is varied, with the published numbers."""
    kind = "read" if names is READS else "write"
    plots = {}
    for column, heading, unit in PERFORMANCE:
        curves = {name: found.select({"round": name}).rounds.sort_values(along) for name in names}
        data = [_line(name, rows[along], rows[column], colour)
                for (name, rows), colour in zip(curves.items(), CURVE_COLOURS)]
        data += _crosses(findings, f"figure {figure}", f"{kind} {column}", along)
        plots[f"figure-{figure}-{column}"] = _plot(data, heading, unit, along)
    return Section(f"Figure {figure}: {kind}s over the {TITLES[along].partition(' [')[0]}",
                   plots=plots, legend=[*zip(names, CURVE_COLOURS), (PUBLISHED, GREY)])


def _crosses(findings: Sequence[Finding], source: str, item: str, along: str) -> Iterator[Figure]:
    """The published numbers, at the points that they are about."""
    for row in findings:
        if (row.source, row.item) == (source, item) and row.unit and row.published[0].isdigit():
            places = CONDITIONS[row.condition][along]
            yield {"type": "scatter", "mode": "markers", "x": places, "name": PUBLISHED,
                   "y": [float(row.published)] * len(places), "legendgroup": PUBLISHED,
                   "marker": {"symbol": "x", "size": 9, "color": GREY}}


def _usage(figure: str, name: str, found: Measured, along: str) -> Section:
    """What machines used for an operation over what is varied: the mean of each role."""
    hosts = found.of([name]).hosts
    plots = {}
    for column, heading, unit in USAGE:
        data = [_line(role, rows.index, rows, colour) for (role, rows), colour in zip(
            ((role, own.groupby(along)[column].mean()) for role, own in hosts.groupby("role")),
            CURVE_COLOURS)]
        plots[f"figure-{figure}-{column}"] = _plot(data, heading, unit, along)
    return Section(f"Figure {figure}: machines during “{name}” over the "
                   f"{TITLES[along].partition(' [')[0]}", plots=plots,
                   legend=list(zip(sorted(hosts["role"].unique()), CURVE_COLOURS)))


def _machines(figure: str, names: Sequence[str], found: Measured) -> Section:
    """What each machine used for each operation."""
    plots = {}
    for column, heading, unit in USAGE:
        data = [_bars(name, rows["host"], rows[column], colour) for (name, rows), colour in zip(
            ((name, found.of([name]).hosts) for name in names), CURVE_COLOURS)]
        plots[f"figure-{figure}-{column}"] = _plot(data, heading, unit)
    return Section(f"Figure {figure}: each machine, with blocks of 2 MB", plots=plots,
                   legend=list(zip(names, CURVE_COLOURS)))


def _connections(found: Measured) -> Section:
    """Operations with few and with many connections."""
    sizes = _sizes(found.rounds)
    plots = {f"figure-19-{column}": _plot(
        [_bars(label, rows["round"], rows[column], colour)
         for (label, rows), colour in zip(sizes, CURVE_COLOURS)], heading, unit)
        for column, heading, unit in PERFORMANCE}
    return Section("Figure 19: few and many connections", plots=plots,
                   legend=[(label, colour) for (label, _), colour in zip(sizes, CURVE_COLOURS)])


def _connections_usage(found: Measured) -> Section:
    """What machines used with few and with many connections."""
    plots = {}
    for column, heading, unit in USAGE:
        data = []
        for (label, rows), colour in zip(_sizes(found.of((READ, WRITE)).hosts), CURVE_COLOURS):
            means = rows.groupby(["round", "role"])[column].mean()
            data.append(_bars(label, [f"{role}, {name}" for name, role in means.index], means, colour))
        plots[f"figure-20-{column}"] = _plot(data, heading, unit)
    return Section("Figure 20: machines with few and many connections", plots=plots,
                   legend=[(_label(size), colour) for size, colour in
                           zip((BASE["connections"], MANY), CURVE_COLOURS)])


def _sizes(rows: pd.DataFrame) -> list[tuple[str, pd.DataFrame]]:
    return [(_label(size), rows[rows["connections"] == to_number(size)])
            for size in (BASE["connections"], MANY)]


def _label(size: Any) -> str:
    return f"{size} connections"


def _line(name: str, x: Any, y: Any, colour: str) -> Figure:
    return {"type": "scatter", "mode": "lines+markers", "x": shortened(x), "y": shortened(y),
            "name": name, "legendgroup": name, "line": {"color": colour, "width": 2}}


def _bars(name: str, x: Any, y: Any, colour: str) -> Figure:
    return {"type": "bar", "x": list(x), "y": shortened(y), "name": name, "legendgroup": name,
            "marker": {"color": colour}}


def _plot(data: list[Figure], heading: str, unit: str, along: str = "") -> Figure:
    across = {**AXIS, "title": title(TITLES[along])} if along else AXIS
    return {"data": data, "layout": {**layout(heading), "xaxis": across, "yaxis": {
        **AXIS, "title": title(f"{heading.lower()} [{unit}]"), "rangemode": "tozero"}}}


def _table(findings: Sequence[Finding]) -> Table:
    return Table(["source", "quantity", "condition", "published", "simulated", "unit", "error", ""],
                 [[row.source, *row.labels, row.published, row.simulated, row.unit,
                   row.error, "agrees" if row.holds else "differs"] for row in findings], 6)
