# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Tables 3 and 4 as a picture: published and simulated latency by number of devices."""

from __future__ import annotations

from pathlib import Path
from typing import Mapping, Sequence

import pandas as pd
from matplotlib import pyplot
from matplotlib.ticker import NullLocator

from .._figures.png import DPI
from .comparison import Comparison

STYLE = {
    "font.size": 9, "axes.grid": True, "grid.color": "#e3e3e3", "grid.linewidth": 0.6,
    "axes.spines.top": False, "axes.spines.right": False, "axes.edgecolor": "#888888",
    "axes.axisbelow": True, "axes.titlesize": 10, "axes.titleweight": "bold",
    "legend.frameon": False, "xtick.color": "#444444", "ytick.color": "#444444", "text.usetex": False,
}


def draw(rows: Sequence[Comparison], quartiles_by_item: Mapping[str, pd.DataFrame], path: Path) -> None:
    """A panel per quantity: the published values, the simulated medians and quartiles."""
    items = list(dict.fromkeys(row.item for row in rows))
    with pyplot.rc_context(STYLE):
        picture, panels = pyplot.subplots(2, (len(items) + 1) // 2, figsize=(10, 6))
        for panel, item in zip(panels.flat, items):
            quartiles = quartiles_by_item[item]
            panel.fill_between(quartiles.index, quartiles[0.25], quartiles[0.75], alpha=0.2, lw=0)
            panel.plot(quartiles.index, quartiles[0.5], marker="o", ms=4,
                       label="simulated: median, quartiles")
            own = [row for row in rows if row.item == item]
            places = [int(row.condition.split()[0]) for row in own]
            panel.plot(places, [row.published for row in own], "x", color="black", ms=7,
                       label="published")
            panel.set_title(f"{own[0].source}: {item}")
            panel.set_xscale("log")
            panel.set_xticks(places, [str(place) for place in places])
            panel.xaxis.set_minor_locator(NullLocator())
            panel.set_ylim(bottom=0)
            panel.set_xlabel("devices")
            panel.set_ylabel("latency [s]")
        handles, labels = panels.flat[0].get_legend_handles_labels()
        picture.tight_layout(rect=(0, 0.05, 1, 1))
        picture.legend(handles, labels, loc="lower center", ncol=2)
        picture.savefig(path, dpi=DPI, metadata={"Software": None})
        pyplot.close(picture)
