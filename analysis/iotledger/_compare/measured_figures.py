# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measured and simulated values as pairs of bars, in comparison.png and comparison.html."""

from __future__ import annotations

import math
from typing import TYPE_CHECKING, Sequence

from .._base.text import scale_of, shortened
from .._figures import panels
from .._figures.figures import plain
from .._figures.report_page import Section
from .measured_rows import KINDS, Row
from .measured_text import tell_error

if TYPE_CHECKING:
    from matplotlib.figure import Figure

COLOURS = {"measured": "#E69F00", "simulated": "#0072B2"}
MAIN = (
    "avg_latency",
    "throughput",
    "validation",
    "commit",
    "transactions",
)  # are drawn unless somebody chooses
WIDTH, MARGINS, PAIR = (
    7.0,
    0.75,
    0.32,
)  # [in]: of the figure, of what stands around a panel, and of a pair of bars
MOST_PAIRS = 40  # in a panel
MOST_LETTERS = 40  # of a label


def draw(rows: Sequence[Row], title: str) -> Figure:
    """A panel for each quantity. Error bars are the rounding of the measurement, and the confidence
    interval.
    """
    import matplotlib

    from .._figures import chart_drawing

    groups = _by_quantity(rows)
    heights = [MARGINS + PAIR * len(group[:MOST_PAIRS]) for group in groups.values()]
    with matplotlib.rc_context(chart_drawing.STYLE):
        figure = chart_drawing.blank(WIDTH, MARGINS / 2 + sum(heights))
        figure.suptitle(plain(shortened(title, 3 * MOST_LETTERS)), fontsize=9)
        for number, (quantity, every) in enumerate(groups.items(), 1):
            axes, shown = figure.add_subplot(len(groups), 1, number), every[:MOST_PAIRS]
            sides = {
                "measured": [(row.measured, row.resolution / 2) for row in shown],
                "simulated": [(row.simulated, row.ci95 if row.ci95 > 0 else 0.0) for row in shown],
            }
            ends = [
                max((value + half for value, half in pair if not math.isnan(value)), default=0.0)
                for pair in zip(*sides.values())
            ]
            factor, unit = scale_of(max(ends), shown[0].unit)
            for shift, (side, bars) in zip((-0.2, 0.2), sides.items()):
                known = [
                    (place + shift, value / factor, half / factor)
                    for place, (value, half) in enumerate(bars)
                    if not math.isnan(value)
                ]
                if known:
                    places, values, halves = zip(*known)
                    axes.barh(
                        places,
                        values,
                        0.38,
                        color=COLOURS[side],
                        label=side,
                        xerr=halves,
                        error_kw={"lw": 0.8},
                    )
            for place, (row, end) in enumerate(zip(shown, ends)):
                axes.text(end / factor, place, f"  {tell_error(row)}", va="center")
            axes.set_yticks(
                range(len(shown)), [plain(shortened(row.name, MOST_LETTERS)) for row in shown]
            )
            axes.set(
                xlim=(0, 1.25 * max(ends) / factor or 1), ylim=(len(shown) - 0.5, -0.5), xlabel=unit
            )
            axes.yaxis.grid(False)
            heading = KINDS[quantity].words.capitalize()
            if shown != every:
                heading += f" (the first {len(shown)} of {len(every)})"
            axes.set_title(heading, loc="left")
            if number == 1:
                axes.legend(
                    loc="lower right", bbox_to_anchor=(1, 1), ncol=2, frameon=False, borderpad=0
                )
    return figure


def sections(rows: Sequence[Row]) -> list[Section]:
    """The same panels, for the first screen of the page."""
    return [
        panels.bars(
            KINDS[quantity].words,
            [
                panels.Series(
                    side,
                    {
                        row.name: value
                        for row in group
                        if not math.isnan(value := getattr(row, side))
                    },
                    {
                        row.name: (min(half, getattr(row, side)), half)
                        for row in group
                        if (half := _half_width(row, side)) > 0
                    },
                    colour,
                )
                for side, colour in COLOURS.items()
            ],
            group[0].unit,
        )
        for quantity, group in _by_quantity(rows).items()
    ]


def _half_width(row: Row, side: str) -> float:
    """Return half the length of the error bar of the measured or the simulated value."""
    return row.ci95 if side == "simulated" else row.resolution / 2


def _by_quantity(rows: Sequence[Row]) -> dict[str, list[Row]]:
    return {
        quantity: group
        for quantity in KINDS
        if (group := [row for row in rows if row.quantity == quantity])
    }
