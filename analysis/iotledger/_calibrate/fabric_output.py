# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What `calibrate --fabric` prints and draws."""

from __future__ import annotations

import math
import textwrap
from pathlib import Path

import matplotlib
import numpy as np
import pandas as pd

from .._base.files import replacing
from .._base.points import as_text_cell
from .._base.text import WIDTH, amount, clipped, listed, noun, print_table, shortened
from .._figures import chart_drawing
from .._figures.figures import CURVE_COLOURS, plain
from .._store.accuracy import TOLERANCE
from .fabric_calibration import POOR, Calibration
from .fabric_costs import COSTS, DELAY
from .fabric_fit import Z
from .fabric_loads import Use

MOST_ROWS = 24  # of the figures that are printed, and of those that are drawn by name
MOST_LETTERS = 50  # of a figure's name in the plot


def print_calibration(calibration: Calibration) -> None:
    """Prints the fitted costs, what the measurements did not determine, and the errors."""
    print_table(
        f"costs, relative to {calibration.start.title}",
        ("cost", "change", "95 % interval"),
        [
            (
                cost.title,
                _write_change(place, calibration.fit.changes[place]),
                _tell_interval(calibration, place),
            )
            for place, cost in enumerate(COSTS)
        ],
        ("cost", "95 % interval"),
    )
    advice: dict[str, list[str]] = {}
    for cost, is_determined in zip(COSTS, calibration.fit.is_determined):
        if not is_determined:
            advice.setdefault(cost.advice, []).append(cost.title)
    for measurement, titles in advice.items():
        print(textwrap.fill(f"To determine {listed(titles)}, add {measurement}.", WIDTH))
    if calibration.added_delay:
        print(
            textwrap.fill(
                f"The profile adds {calibration.added_delay} to the delay of each link, in every "
                "scenario that uses it. To vary the delay later, move that time into the "
                "scenario's network.link.delay, and calibrate again.",
                WIDTH,
            )
        )
    for use, title in (
        (Use.FITTED, "fitted measurements"),
        (Use.HELD_OUT, "measurements kept out of the fit"),
    ):
        rows = calibration.select(use)
        if 0 < len(rows) <= MOST_ROWS:
            print()
            print_table(
                title,
                ("figure", "measured", "error before", "error after"),
                [
                    (
                        clipped(name),
                        amount(row.measured, row.unit),
                        write_error(row.error_before),
                        write_error(row.error_after),
                    )
                    for name, row in zip(_name(calibration, rows), rows.itertuples())
                ],
                ("figure",),
            )
    if calibration.figures["figure"].str.endswith(", typical").any():
        print("A typical duration is the mean without the slowest quarter.")
    print()
    for line in _sum_up(calibration):
        print(textwrap.fill(line, WIDTH))


def to_csv(calibration: Calibration) -> str:
    """The table of all figures."""
    rows = calibration.figures
    rows = rows.assign(load=rows["load"].map(as_text_cell), figure=rows["figure"].map(as_text_cell))
    return str(rows.to_csv(index=False, float_format="%.6g", lineterminator="\n"))


def draw(calibration: Calibration, path: Path) -> None:
    """Draws the error of each figure before and after the fit. @throws OSError"""
    parts = {}
    for title, use in (("kept out of the fit", Use.HELD_OUT), ("fitted", Use.FITTED)):
        rows = calibration.select(use)
        if len(rows):
            parts[title] = rows
    heights = [min(len(rows), MOST_ROWS) + 1.5 for rows in parts.values()]
    with matplotlib.rc_context(chart_drawing.STYLE):
        figure = chart_drawing.blank(7.0, 1.3 + 0.22 * sum(heights))
        panels = figure.subplots(
            len(parts), sharex=True, squeeze=False, gridspec_kw={"height_ratios": heights}
        )[:, 0]
        for axes, (title, rows) in zip(panels, parts.items()):
            is_named = len(rows) <= MOST_ROWS
            if not is_named:
                rows = rows.sort_values("error_after")
            places = np.arange(len(rows))
            before = 100 * rows["error_before"]
            after = 100 * rows["error_after"]
            band = axes.axvspan(-100 * TOLERANCE, 100 * TOLERANCE, color="#e8f1e8", lw=0, zorder=0)
            axes.axvline(0, color="#555555", lw=0.8)
            axes.hlines(places, before, after, color="#bbbbbb", lw=0.8)
            after_color, before_color = CURVE_COLOURS[:2]
            size = 5 if is_named else 2.5
            marks = [
                *axes.plot(before, places, "o", color=before_color, mfc="white", ms=size),
                *axes.plot(after, places, "o", color=after_color, mfc=after_color, ms=size),
            ]
            names = []
            if is_named:
                names = [plain(shortened(name, MOST_LETTERS)) for name in _name(calibration, rows)]
            axes.set_yticks(places[: len(names)], names)
            axes.set(
                ylim=(len(rows) - 0.5, -0.5),
                title=f"{len(rows)} {noun(len(rows), 'measurements')} {title}",
            )
        panels[-1].set_xlabel("error of the simulation [%]")
        panels[-1].legend(
            [*marks, band],
            ["before the fit", "after the fit", f"within {100 * TOLERANCE:.0f} %"],
            loc="upper center",
            bbox_to_anchor=(0.5, 0),
            borderaxespad=3.5,
            ncol=3,
            frameon=False,
        )
        with replacing(path) as draft:
            figure.savefig(draft, format="png")


def _name(calibration: Calibration, rows: pd.DataFrame) -> list[str]:
    """Return the name of each figure, with that of its load if there are several loads."""
    if calibration.figures["load"].nunique() > 1:
        return list(rows["load"] + ", " + rows["figure"])
    return list(rows["figure"])


def _write_change(place: int, change: float) -> str:
    return f"{change:+.2f} ms per link" if place == DELAY else f"× {math.exp(change):.3g}"


def write_error(error: float) -> str:
    """Return a relative error as a percentage with its sign."""
    return f"{round(100 * error):+,} %" if round(100 * error) else "0 %"


def _tell_interval(calibration: Calibration, place: int) -> str:
    fit = calibration.fit
    if fit.is_determined[place]:
        ends = fit.centers[place] + Z * fit.deviations[place] * np.array([-1, 1])
        return " to ".join(
            f"{end:+.2f}" if place == DELAY else f"{math.exp(end):.2f}" for end in ends
        )
    if fit.parameters[place]:
        return "not determined; this change is a guess"
    if fit.changes[place]:
        return "not determined; scaled with the peer's other costs"
    return "not determined; left unchanged"


def _sum_up(calibration: Calibration) -> list[str]:
    rows = calibration.select(Use.HELD_OUT)
    lines = []
    if len(rows):
        before = rows["error_before"].abs()
        after = rows["error_after"].abs()
        lines.append(
            f"On {len(rows)} {noun(len(rows), 'measurements')} kept out of the fit, "
            f"the median error is {100 * after.median():.0f} % "
            f"(before the fit: {100 * before.median():.0f} %) "
            f"and the largest is {100 * after.max():.0f} % (before: {100 * before.max():.0f} %). "
            f"Within {100 * TOLERANCE:.0f} %: {sum(after <= TOLERANCE)} "
            f"(before: {sum(before <= TOLERANCE)})."
        )
        if not calibration.fit.is_determined.any():
            lines.append(
                "No cost was determined, so that error says little about other loads, and the "
                "profile omits it."
            )
    else:
        lines.append(
            "There were too few measurements to keep some out of the fit, so the error of the "
            "profile is not known."
        )
    fitted = calibration.select(Use.FITTED)
    if poor := sum(fitted["error_after"].abs() > POOR):
        lines.append(
            f"{poor} of the {len(fitted)} fitted {noun(len(fitted), 'measurements')} "
            f"{'is' if poor == 1 else 'are'} still off by more than {100 * POOR:.0f} %. Check that "
            "the scenario has the real network's hosts, cores, state database and batch settings."
        )
    return lines
