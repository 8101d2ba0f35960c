# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws the README's figure from the results of its study.

After a change of those results, run latency-and-capacity, and then:

    PYTHONPATH=analysis /usr/bin/python3 doc/scripts/readme-plot.py results
"""

import argparse
from pathlib import Path

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

import iotledger as il

PICTURE = Path(__file__).parents[1] / "images" / "latency-and-capacity.png"
DEVICES = "keyVerification.devices"


def format_panel(panel: Axes, rows: pd.DataFrame) -> None:
    """Gives a panel its grid, and an axis with the numbers of devices."""
    panel.margins(y=0.15)
    panel.set(xlabel="number of devices", xticks=rows[DEVICES].unique(), ylim=(0, None))
    panel.xaxis.set_major_formatter("{x:g}")
    panel.minorticks_off()
    panel.spines[["top", "right"]].set_visible(False)
    panel.grid(color="0.9")


def draw_curves(panel: Axes, study: il.Result, quantity: str, factor: float = 1) -> None:
    """Plots a curve for each delay. @param factor converts the quantity's unit"""
    rows = study.summary[study.summary["quantity"] == quantity]
    for style, (delay, curve) in zip("os^", rows.groupby("network.link.delay_s"), strict=True):
        label = f"{delay * 1e3:g} ms"
        panel.semilogx(curve[DEVICES], curve["mean"] * factor, marker=style, label=label)
    format_panel(panel, rows)


def draw(results: Path) -> Figure:
    """Returns a figure with the latency at a light load, and the capacity."""
    figure = Figure(figsize=(10, 3.3), layout="tight")
    latency, capacity = figure.subplots(1, 2)
    study = il.Result(results / "latency-and-capacity")
    draw_curves(latency, study, "pubcheck.latency", 1e3)
    latency.set(title="One key verification per second", ylabel="mean latency [ms]")
    latency.legend(title="link delay", ncols=3, loc="upper left")
    draw_curves(capacity, study, "datasend.capacity")
    capacity.set(title="Capacity", ylabel="verified messages per second")
    return figure


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Draw the README's figure.")
    parser.add_argument("results", type=Path, help="the folder that contains the results")
    draw(parser.parse_args().results).savefig(PICTURE, dpi=200, metadata={"Software": None})
