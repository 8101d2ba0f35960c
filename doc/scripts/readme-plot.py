# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws the README's figure from the results of its study.

Run after a change of those results:

    ./iot-ledger run latency-and-capacity
    PYTHONPATH=analysis /usr/bin/python3 doc/scripts/readme-plot.py results/latency-and-capacity
"""

import argparse
from pathlib import Path

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

import iotledger as il

PICTURE = Path(__file__).parents[1] / "images" / "latency-and-capacity.png"
DEVICES = "keyVerification.devices"
STYLES = ("o-", "s--")


def draw_curves(panel: Axes, rows: pd.DataFrame, factor: float) -> None:
    """Plots the mean times `factor` against the number of devices, for each delay."""
    for style, (delay, curve) in zip(STYLES, rows.groupby("network.link.delay_s"), strict=True):
        label = f"link delay {delay * 1e3:g} ms"
        panel.semilogx(curve[DEVICES], curve["mean"] * factor, style, markersize=5, label=label)
    panel.set(xlabel="number of devices", xticks=rows[DEVICES].unique(), ylim=(0, None))
    panel.xaxis.set_major_formatter("{x:g}")
    panel.minorticks_off()
    panel.spines[["top", "right"]].set_visible(False)
    panel.grid(color="0.9")


def draw(study: il.Result) -> Figure:
    """Returns a figure with the latency without load, and the throughput under overload."""
    rows = study.summary
    is_loaded = rows["keyVerification.duration_s"] > 0
    figure = Figure(figsize=(10, 3.3), layout="tight")
    latency, throughput = figure.subplots(1, 2)
    draw_curves(latency, rows[~is_loaded & (rows["quantity"] == "pubcheck.latency")], 1e3)
    latency.set(title="Latency without load", ylabel="mean latency [ms]")
    latency.legend()
    draw_curves(throughput, rows[is_loaded & (rows["quantity"] == "pubcheck.throughput")], 1)
    throughput.set(title="Highest throughput", ylabel="verifications per second")
    return figure


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Draw the README's figure.")
    parser.add_argument("results", help="the results folder of latency-and-capacity")
    picture = draw(il.Result(parser.parse_args().results))
    picture.savefig(PICTURE, dpi=200, metadata={"Software": None})
