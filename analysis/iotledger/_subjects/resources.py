# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""resources.csv: what nodes used of processors, memory, network and disks."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any, Iterator, Mapping, Sequence

import numpy as np
import pandas as pd

from .._base.frames import extended, groups, selected
from .._base.quantities import Quantity, has_intervals
from .._base.text import LEAST_SHARE, human, percent, scale_for
from .._figures import figures
from .._figures.figures import Curve, Frame
from .._figures.report_figures import PATTERNS, Figure, in_bytes, over_key, over_time, shortened, step_edges, title
from .._figures.report_page import Section, Table
from .._store import idle_samples, records
from . import energy, events
from .subject import Subject, by_quantity, name_first_run, points_in
from .usage import JOULES, PROGRAMS, TOTALS, measured, of_energy, of_hosts, of_nodes

if TYPE_CHECKING:
    from .subject import Tables

BESIDE_NODES = (*PROGRAMS, "system")  # and what a machine uses all the time, under the machine's name

# Quantity of the summary, heading, unit, vertical axis: the resources of nodes by role.
BYTES = {"ticksuffix": "B"}
USAGE = (("cpu", "CPU", "1", {"tickformat": "~%", "title": title("mean utilization")}),
         ("memory", "Memory", "B", {**BYTES, "title": title("mean memory")}),
         ("received", "Network, received", "B", {**BYTES, "title": title("total per node")}),
         ("sent", "Network, sent", "B", {**BYTES, "title": title("total per node")}),
         ("written", "Disk, written", "B", {**BYTES, "title": title("total per node")}),
         ("read", "Disk, read", "B", {**BYTES, "title": title("total per node")}))

# Column, heading, whether it is bytes in the time of a sample: over time.
SERIES = (("cpu_util", "CPU of the host", False),
          ("memory_bytes", "Memory", False),
          ("rx_bytes", "Network, received", True),
          ("tx_bytes", "Network, sent", True),
          ("disk_write_bytes", "Disk, written", True),
          ("disk_read_bytes", "Disk, read", True))
DASHES = {"solid": "solid", "dot": "dotted", "dash": "dashed", "dashdot": "dash-dotted", "longdash": "long-dashed",
          "longdashdot": "long-dash-dotted"}  # lines that plotly.js has, in words
DEVICE = "device"  # a role of which each node has one row of resources; others have a course


class Resources(Subject):
    """Samples of what nodes used."""

    name = "resources"
    columns = ("node", "role", "time_s", "cpu_util", "memory_bytes", "process_cpu_s", "measured_s",
               *(column for _, column in (*TOTALS, *JOULES)))
    is_sampled = True

    def read(self, tables: Tables) -> pd.DataFrame:
        """Adds `begin_s`, where a row begins, and its number of samples."""
        rows = super().read(tables)
        before = rows.groupby(["point", "run", "node", "role"], sort=False)["time_s"].shift(1)
        rows = extended(rows, begin_s=before.fillna(0.0))
        return extended(rows, **{idle_samples.SAMPLES: idle_samples.count(rows)})

    def is_needed(self, rows: pd.DataFrame) -> pd.Series:
        return rows["role"] != DEVICE

    def measure(self, tables: Tables, rows: pd.DataFrame) -> Iterator[Quantity]:
        return _of_samples(tables, rows[rows["role"] == DEVICE].assign(begin_s=0.0))

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """What summary.csv says of resources; memory only of roles of which some is known."""
        yield from (quantity for quantity in _of_samples(tables, tables.resources)
                    if not quantity.name.endswith(".memory") or (quantity.values > 0).any())
        yield from energy.quantities(tables)

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        energy.print_summary(tables, summary)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from show(tables, summary)
        yield from energy.show(tables, summary)


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """Resources by role against the main swept key, of nodes over time, and their means."""
    frame = figures.layout(summary, tables.keys, tables.marks)
    if frame.x_key is not None and _roles_in(summary):
        labels = [curve.label for curve in _usage_curves(summary, frame, "cpu")]
        colours, dashes = figures.colours_of(labels), None
        for design, colour in figures.colours_in(summary, frame).items() if frame.curve_keys else ():
            of_design = [label for label in labels if label.partition(", ")[2] == design]
            colours.update(zip(of_design, figures.shades_of(colour, len(of_design))))
        note = ", with the 95 % confidence interval" * has_intervals(summary)
        legend = list(colours.items())
        if len(labels) > len(figures.CURVE_COLOURS):
            of_roles = figures.colours_of(_roles_in(summary))
            others = list(dict.fromkeys(label.partition(", ")[2] for label in labels))
            colours = {label: of_roles[label.partition(", ")[0]] for label in labels}
            dashes = {label: list(DASHES)[others.index(label.partition(", ")[2]) % len(DASHES)] for label in labels}
            legend = list(of_roles.items())
            note = ""
            if 1 < len(others) <= len(DASHES):
                kind, looks = ("Lines", [*DASHES.values()]) if frame.numeric else (
                    "Bars", [name for _, name in PATTERNS.values()])
                note = f". {kind}: {'; '.join(f'{look} {other}' for look, other in zip(looks, others))}"
        yield Section(
            "Resources by role", "Resource usage per node, averaged over a role's nodes and all "
            f"repetitions{', during the workload' * tables.has_workload}{note}. The CPU value is the utilization of "
            "the whole host on which a node runs.",
            {f"usage-{number}": figure for number, figure in enumerate(_usage(summary, frame, colours, dashes), 1)},
            legend)
    own = tables.of_first_run(tables.resources, "time_s")
    samples = own[~own["role"].isin(BESIDE_NODES)].groupby(["node", "role"], sort=False).size()
    nodes = list(samples[samples > 1].index.unique("node")[:len(figures.CURVE_COLOURS)])  # those sampled over time
    usage = _table(tables, summary)
    if nodes or usage.rows:
        yield Section(
            "Resources over time" if nodes else "Resources",
            f"{name_first_run(tables, tables.resources)}resources.csv has the resource usage of all nodes and runs. "
            f"{tables.tell_clock()}".strip(),
            {f"resources-{number}": figure for number, figure in enumerate(
                _over_time(own, nodes, events.faults(tables)), 1)} if nodes else None,
            list(zip(nodes, figures.CURVE_COLOURS)), tables=[usage] if usage.rows else [])


def _roles_in(summary: pd.DataFrame) -> list[str]:
    """The roles of nodes, those that serve first."""
    roles = [name.removesuffix(".cpu") for name in dict.fromkeys(summary["quantity"])
             if name.endswith(".cpu") and records.INFIX not in name]
    return sorted(roles, key=lambda role: (role == "client", roles.index(role)))


def _table(tables: Tables, summary: pd.DataFrame) -> Table:
    """What a node of each role used, at each point."""
    found, roles = by_quantity(summary), _roles_in(summary)
    heads = {"cpu": "host CPU", "cpu_time": "CPU time", "memory": "memory", **{name: name for name, _ in TOTALS}}
    shown = [name for name in heads if any(f"{role}.{name}" in set(summary["quantity"]) for role in roles)]
    rows = [[*tables.values[point], role,
             *(_mean(found.get((point, f"{role}.{quantity}"))) for quantity in shown)]
            for point in points_in(summary) for role in roles if (point, f"{role}.cpu") in found]
    return Table([*tables.names, "role", *(heads[name] for name in shown)], rows, len(tables.keys) + 1,
                 "Mean per node")


def _mean(row: dict[str, Any] | None) -> str:
    if row is None:
        return ""
    return percent(row["mean"]) if row["unit"] == "1" else human(row["mean"], row["unit"])


def _usage_curves(summary: pd.DataFrame, frame: Frame, quantity: str) -> list[Curve]:
    """A quantity of each role over the main swept key."""
    return [replace(curve, label=f"{role}{', ' if curve.label else ''}{curve.label}")
            for role in _roles_in(summary)
            for curve in figures.curves(summary, frame, f"{role}.{quantity}")]


def _usage(summary: pd.DataFrame, frame: Frame, colours: Mapping[str, str],
           dashes: Mapping[str, str] | None) -> Iterator[Figure]:
    """A figure for each kind of resource that was used. @param colours @param dashes of the curves by label"""
    for quantity, heading, unit, vertical in USAGE:
        curves = _usage_curves(summary, frame, quantity)
        if quantity == "cpu":  # idle nodes would have the axis begin at a millionth of a percent
            curves = [curve for curve in curves if max(curve.mean) >= LEAST_SHARE] or curves
        if any(max(curve.mean) > 0 for curve in curves):
            figure = over_key(curves, frame, heading, vertical, unit, "nodes", colours, dashes)
            if dashes is not None:  # the legend's keys are roles
                for line in figure["data"]:
                    line["legendgroup"] = line["legendgroup"].partition(", ")[0]
            yield figure


def _over_time(resources: pd.DataFrame, nodes: Sequence[str],
               faults: Sequence[tuple[float, str]]) -> Iterator[Figure]:
    """What nodes used over time. @param resources of one run"""
    shown = selected(resources, resources["node"].isin(nodes) & ~resources["role"].isin(BESIDE_NODES))
    of_node = {node: rows for (node,), rows in groups(shown, "node")}
    for column, heading, is_rate in SERIES:
        if not (shown[column] > 0).any():
            continue
        data = [_series(of_node[node], node, column, is_rate, colour)
                for node, colour in zip(nodes, figures.CURVE_COLOURS)]
        vertical = {"tickformat": "~%"}
        if column != "cpu_util":
            most = max(value for line in data for value in line["y"])
            vertical = in_bytes([most], "/s" if is_rate else "")
            for line in data:
                line["y"] = shortened(value / scale_for(most, "B")[0] for value in line["y"])
        yield over_time(data, heading, {**vertical, "rangemode": "tozero"}, faults)


def _series(rows: pd.DataFrame, node: str, column: str, is_rate: bool, colour: str) -> Figure:
    lengths = (rows["time_s"] - rows["begin_s"]).to_numpy()
    amounts = rows[column].to_numpy(dtype=float) * (1.0 if is_rate else lengths)
    edges = np.append(rows["time"].iloc[0] - lengths[0], rows["time"])
    steps = step_edges(edges)
    values = np.add.reduceat(amounts, steps[:-1]) / np.add.reduceat(lengths, steps[:-1])
    times = edges[steps]
    return {"type": "scatter", "mode": "lines", "x": shortened(times), "y": shortened([values[0], *values]),
            "name": node, "legendgroup": node,
            "line": {"shape": "vh", "color": colour, "width": 1.6},  # a value is of the time before it
            "hovertemplate": f"{node}: %{{y}} at %{{x}}s<extra></extra>"}


def _of_samples(tables: Tables, samples: pd.DataFrame) -> Iterator[Quantity]:
    """What summary.csv says of some nodes' resources: of a ledger's workload, if there is one."""
    samples = measured(samples)
    yield from of_nodes(samples, tables.workload) if tables.has_workload else of_hosts(samples)
    yield from of_energy(samples)
