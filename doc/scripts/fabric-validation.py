# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws the plot of doc/fabric-validation.rst: simulated against measured values of the runs not
used for fitting.

Run after a change of doc/data/fabric-validation*.csv:

    /usr/bin/python3 doc/scripts/fabric-validation.py
"""

from pathlib import Path

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

DOC = Path(__file__).parents[1]
PICTURE = DOC / "images" / "fabric-validation.png"
NETWORKS = (
    ("fabric-validation.csv", "first network", "o"),
    ("fabric-validation-again.csv", "second network", "x"),
)
# The axis label for each value of the column `item`.
QUANTITIES = {
    "throughput": "throughput [1/s]",
    "latency, mean": "mean latency [s]",
}
TOLERANCE = 0.15
MARGIN = 1.5  # factor by which the band extends beyond the measured values


def draw(panel: Axes, item: str) -> None:
    """Plots one quantity of both networks over the band of the tolerance."""
    measured: list[float] = []
    for name, network, marker in NETWORKS:
        rows = pd.read_csv(DOC / "data" / name)
        rows = rows[(rows["condition"] == "check") & (rows["item"] == item)]
        panel.loglog(rows["published"], rows["simulated"], marker, markersize=5, label=network)
        measured.extend(rows["published"])
    ends = pd.Series([min(measured) / MARGIN, max(measured) * MARGIN])
    panel.fill_between(
        ends,
        ends * (1 - TOLERANCE),
        ends * (1 + TOLERANCE),
        color="0.85",
        label=f"within {100 * TOLERANCE:g} %",
    )
    panel.set(xlabel=f"measured {QUANTITIES[item]}", ylabel=f"simulated {QUANTITIES[item]}")
    for axis in (panel.xaxis, panel.yaxis):
        axis.set_major_formatter("{x:g}")


def picture() -> Figure:
    """A panel for each quantity."""
    figure = Figure(figsize=(9, 4.2), layout="tight")
    for panel, item in zip(figure.subplots(1, len(QUANTITIES)), QUANTITIES):
        draw(panel, item)
    figure.axes[0].legend()
    return figure


if __name__ == "__main__":
    picture().savefig(PICTURE, dpi=100, metadata={"Software": None})
