# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The plot of `reproduce broker`."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pandas as pd
from matplotlib.figure import Figure

from .._calibrate.broker_workloads import Load
from .broker_runs import DEVICES, VERIFICATIONS

AXES = {"throughput": ("1/s", 1.0), "mean latency": ("ms", 1e3)}  # unit, and factor to it


def draw(rows: pd.DataFrame, tolerance: float) -> Figure:
    """Return key verification by the number of devices, and all figures against the real ones.

    @param rows those of comparison.csv
    @param tolerance [%]
    """
    figure = Figure(figsize=(9, 7), layout="tight")
    by_devices, against_real = figure.subplots(2, 2)
    _draw_verification(by_devices[0], rows, Load.SATURATED, "at saturation")
    _draw_verification(by_devices[1], rows, Load.POISSON, "with Poisson arrivals")
    for panel, quantity in zip(against_real, AXES):
        _draw_all(panel, rows[rows["quantity"] == quantity], tolerance)
    for panel in figure.axes:
        panel.set(xscale="log", yscale="log")
        panel.legend()
    return figure


def _draw_verification(panel: Any, rows: pd.DataFrame, load: Load, condition: str) -> None:
    names = [str(replace(workload, load=load)) for workload in VERIFICATIONS]
    rows = rows.set_index("workload").loc[names]
    quantity = rows["quantity"].iloc[0]
    unit, factor = AXES[quantity]
    panel.plot(DEVICES, rows["simulated"] * factor, label="simulated")
    panel.plot(DEVICES, rows["real"] * factor, "ko", markersize=4, label="real, and its repeats")
    panel.vlines(DEVICES, rows["real_min"] * factor, rows["real_max"] * factor, color="black")
    panel.set(
        title=f"key verification {condition}", xlabel="devices", ylabel=f"{quantity} [{unit}]"
    )


def _draw_all(panel: Any, rows: pd.DataFrame, tolerance: float) -> None:
    quantity = rows["quantity"].iloc[0]
    unit, factor = AXES[quantity]
    ends = rows["real"].agg(["min", "max"]) * factor
    margin = ends * tolerance / 100
    label = f"within {tolerance} %"
    panel.fill_between(ends, ends - margin, ends + margin, color="0.85", label=label)
    for pattern, group in rows.groupby(rows["workload"].str.split().str[0], sort=False):
        points = group["real"] * factor, group["simulated"] * factor
        panel.plot(*points, "o", markersize=4, label=pattern)
    panel.set(xlabel=f"real {quantity} [{unit}]", ylabel=f"simulated {quantity} [{unit}]")
