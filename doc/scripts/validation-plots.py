# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws the plots of the pages tcp, fidelity, fabric-3-validation and paper-fabric.

Run after a change of doc/data:

    /usr/bin/python3 doc/scripts/validation-plots.py
"""

from pathlib import Path

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

DOC = Path(__file__).parents[1]
MARKERS = "ox+"
BAND_COLOR = "0.85"
MARGIN = 1.5  # factor by which the band extends beyond the measured values


def scatter(panel: Axes, rows: pd.DataFrame, group: str, quantity: str, percent: float) -> None:
    """Plots simulated against measured values, by group, over a band of errors up to `percent`."""
    for marker, (label, part) in zip(MARKERS, rows.groupby(group)):
        panel.loglog(part["published"], part["simulated"], marker, markersize=5, label=label)
    ends = pd.Series([rows["published"].min() / MARGIN, rows["published"].max() * MARGIN])
    lower = ends * (1 - percent / 100)
    upper = ends * (1 + percent / 100)
    panel.fill_between(ends, lower, upper, color=BAND_COLOR, label=f"within {percent:g} %")
    panel.set(xlabel=f"measured {quantity}", ylabel=f"simulated {quantity}")
    for axis in (panel.xaxis, panel.yaxis):
        axis.set_major_formatter("{x:g}")
        axis.set_minor_formatter("")


def tcp(figure: Figure) -> None:
    """Plots the median and the 95th percentile of latency for each kind of client."""
    rows = pd.read_csv(DOC / "data" / "tcp.csv")
    for panel, percentile in zip(figure.subplots(1, 2), ("p50", "p95")):
        selected = rows[rows["item"].str.endswith(percentile)]
        scatter(panel, selected, "source", f"{percentile} latency [s]", 20)
    figure.axes[0].legend()


def fidelity(figure: Figure) -> None:
    """Plots each scenario's difference in mean latency against its speedup."""
    rows = pd.read_csv(DOC / "data" / "fidelity.csv")
    panel = figure.subplots()
    panel.axhspan(-5, 5, color=BAND_COLOR, label="within 5 %")
    panel.errorbar(
        rows["times_faster"],
        rows["mean_percent"],
        rows["mean_chance"],
        fmt="o",
        markersize=4,
        linewidth=0.6,
        label="scenario, with 95 % confidence interval",
    )
    for row in rows[rows["mean_percent"].abs() > 15].itertuples():
        place = (row.times_faster, row.mean_percent)
        panel.annotate(row.scenario, place, rotation=-35, va="top", fontsize=8)
    panel.set_xscale("log", base=2)
    panel.xaxis.set_major_formatter("{x:g}")
    panel.set(xlabel="speedup at message level", ylabel="difference in mean latency [%]")
    panel.legend(loc="upper left")


def fabric_3_validation(figure: Figure) -> None:
    """Plots the throughput and the mean latency of the runs not used for fitting."""
    rows = pd.read_csv(DOC / "data" / "fabric-3-validation.csv")
    rows = rows[rows["condition"].str.endswith("check")]
    rows = rows.assign(kind=rows["condition"].str.removesuffix(", check"))
    quantities = {"throughput": "throughput [1/s]", "latency, mean": "mean latency [ms]"}
    for panel, (item, quantity) in zip(figure.subplots(1, 2), quantities.items()):
        scatter(panel, rows[rows["item"] == item], "kind", quantity, 15)
    figure.axes[0].legend()


def paper_fabric(figure: Figure) -> None:
    """Plots the errors against the numbers and ranges of each figure of the paper."""
    rows = pd.read_csv(DOC / "data" / "paper-fabric-figures.csv").dropna(subset="error_percent")
    rows = rows[rows["source"].str.startswith("figure")]
    panel = figure.subplots()
    panel.axhspan(-20, 20, color=BAND_COLOR, label="within 20 %")
    numbers = rows["source"].str.removeprefix("figure ")
    panel.plot(numbers, rows["error_percent"], "o", markersize=5, label="published number or range")
    panel.set(xlabel="figure of the paper", ylabel="error of the simulated value [%]")
    panel.legend(loc="upper left")


PLOTS = {
    "tcp": tcp,
    "fidelity": fidelity,
    "paper-fabric": paper_fabric,
    "fabric-3-validation": fabric_3_validation,
}

if __name__ == "__main__":
    for page, draw in PLOTS.items():
        picture = Figure(figsize=(9, 4.2), layout="tight")
        draw(picture)
        picture.savefig(DOC / "images" / f"{page}.png", dpi=100, metadata={"Software": None})
