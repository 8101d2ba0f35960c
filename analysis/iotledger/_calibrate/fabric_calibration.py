# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`calibrate --fabric`: fits a cost profile to measurements of a network (doc/calibrate.rst)."""

from __future__ import annotations

import tempfile
from collections import Counter
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Callable, Sequence

import numpy as np
import pandas as pd

from .._base.text import amount, clipped, listed
from .._store import accuracy
from . import fabric_fit
from .fabric_costs import COSTS, DELAY
from .fabric_loads import Load, Use
from .fabric_profile import LEAST, MOST, Profile
from .fabric_trials import Trials

# The ratio of a simulated and a measured count or rate from which the scenario has another load.
OTHER_LOAD = 1.25
LEAST_DELAY = 0.1  # [ms] that is worth telling
MISSED = 1.5  # a fit has failed if a precise figure is off by more than this ratio
PRECISE = 0.1  # the largest uncertainty of a precise figure
POOR = 0.25  # error of a fitted figure that is worth a warning


@dataclass(frozen=True)
class Calibration:
    """The outcome of a fit."""

    start: Profile
    fit: fabric_fit.Fit
    # A row for each figure: load, figure, use, unit, measured, uncertainty; simulated `before` and
    # `after` the fit; and their errors `error_before` and `error_after`, as simulated / measured -
    # 1.
    figures: pd.DataFrame
    range: dict[str, Any]  # as in a profile's `measured`
    warnings: Sequence[str]

    @property
    def added_delay(self) -> str:
        """What the profile adds to each link's delay, such as `-0.25 ms`; empty if negligible."""
        delay = 1e3 * self.start.delay + self.fit.changes[DELAY]
        return f"{delay:.2f} ms" if abs(delay) >= LEAST_DELAY else ""

    def select(self, use: Use) -> pd.DataFrame:
        """The figures of one use that the simulation has too."""
        return self.figures[self.figures["use"] == use.value].dropna(subset=["before", "after"])

    def to_profile(self, output: Path, setup: str) -> str:
        """The text of the fitted profile. @param setup what was measured, in a few words"""
        undetermined = [
            cost.title
            for cost, is_determined in zip(COSTS, self.fit.is_determined)
            if not is_determined
        ]
        caveats = [f"{listed(undetermined) or 'none'}."]
        if len(_differ(self.figures)):
            caveats.append("The scenario did not seem to describe the measured load.")
        if self.added_delay:
            caveats.append(f"The profile adds {self.added_delay} to the delay of each link.")
        if not self.fit.has_converged:
            caveats.append("The fit had not converged.")
        measured = {**self._get_error(), "range": self.range}
        return self.start.to_text(self.fit.changes, output, setup, measured, " ".join(caveats))

    def _get_error(self) -> dict[str, Any]:
        """The keys of `measured` that say how accurate the profile is."""
        if len(missed := _find_missed(self.figures)):
            return {
                "error": {
                    "of": "measurements that the fit could not match",
                    "values": len(missed),
                    "fitted": True,
                    "largest": round(float(missed["error_after"].abs().max()), 3),
                }
            }
        if not self.fit.is_determined.any():
            # A small error says nothing about costs that no figure depends on.
            return {"estimated": True}
        held_out = self.select(Use.HELD_OUT)
        if held_out.empty:
            return {}
        kinds = Counter(map(_kind_of, held_out["figure"]))
        error = accuracy.error_of(held_out["error_after"], f"held-out {listed(sorted(kinds))}")
        # One value gives no range.
        if quantities := [name for name in accuracy.QUANTITIES if kinds[name] > 1]:
            error["quantities"] = quantities
        return {"error": error}


def _kind_of(figure: str) -> str:
    """Return what a figure with some name measures: latency, throughput, or a peer's stage."""
    kind = figure.split()[-1]
    return kind if kind in ("latency", "throughput") else "stage times"


def calibrate(
    loads: Sequence[Load], start: Profile, jobs: int | None, progress: Callable[[str, float], None]
) -> Calibration:
    """Return the costs that fit the loads' measurements, with the errors before and after.

    @param progress is told of each step, and of the share of the work that is done
    @throws ValueError if nothing can be fitted; SweepError, SweepInterrupted
    """
    figures = [replace(figure, load=load.name) for load in loads for figure in load.figures]
    if not any(load.has(Use.FITTED) for load in loads):
        raise ValueError("expected a measurement that can be fitted, got only held-out ones")
    shares = np.linspace(0, 1, fabric_fit.STEPS + 3)
    delays = [load.scenario.core.outline.transport.link_delay_s for load in loads]
    shortest_delay = min(delays) + start.delay  # [s]
    lowest_delay = min(-1e3 * shortest_delay, 0)  # [ms], so that no link gets a negative delay

    def report_step(step: int) -> None:
        progress(f"fitting, step {step} of at most {fabric_fit.STEPS}", shares[step])

    with tempfile.TemporaryDirectory(prefix="iot-ledger-fit-") as folder:
        trials = Trials(loads, start, Path(folder), jobs)
        progress(f"simulating with {start.title}", 0)
        before = trials.evaluate(np.zeros(len(COSTS)))
        fit = fabric_fit.fit(figures, trials, lowest_delay, report_step)
        progress("simulating with the fitted costs", shares[-2])
        after = trials.evaluate(fit.changes)
    table = pd.DataFrame(
        [
            (
                figure.load,
                figure.name,
                figure.use.value,
                figure.unit,
                figure.value,
                figure.uncertainty,
            )
            for figure in figures
        ],
        columns=["load", "figure", "use", "unit", "measured", "uncertainty"],
    )
    table = table.assign(
        before=before,
        after=after,
        error_before=before / table["measured"] - 1,
        error_after=after / table["measured"] - 1,
    )
    measured_range = trials.get_range(fit.changes)
    warnings = [*trials.notes, *_check(table)]
    if not fit.has_converged:
        warnings.append("the fit has not converged; repeat it with the new profile as fabric.costs")
    for name in start.list_clipped(fit.changes):
        warnings.append(
            f"the factor of {name} is outside the range of a profile, {LEAST:g} to {MOST:g}, and "
            "is cut off there; check that the scenario describes the real network"
        )
    return Calibration(start, fit, table, measured_range, warnings)


def _find_missed(figures: pd.DataFrame) -> pd.DataFrame:
    """The fitted figures that show the fit to have failed."""
    ratios = figures["error_after"] + 1
    return figures[
        (figures["use"] == Use.FITTED.value)
        & (figures["uncertainty"] <= PRECISE)
        & ((ratios > MISSED) | (ratios < 1 / MISSED))
    ]


def _differ(figures: pd.DataFrame) -> pd.DataFrame:
    """The figures that show a simulated load to be another than the measured one."""
    ratios = figures["error_after"] + 1
    return figures[
        (figures["use"] == Use.LOAD.value) & ((ratios > OTHER_LOAD) | (ratios < 1 / OTHER_LOAD))
    ]


def _check(figures: pd.DataFrame) -> list[str]:
    """Signs that a scenario does not describe the measured network."""
    warnings = []
    for load, rows in figures.groupby("load", sort=False):
        if len(of_load := _differ(rows)):
            differences = [
                f"{row.figure} is {amount(row.measured, row.unit)} measured and "
                f"{amount(row.after, row.unit)} simulated"
                for row in of_load.itertuples()
            ]
            warnings.append(
                f"{load} does not seem to describe the measured load, so the fit may be wrong: "
                f"{clipped('; '.join(differences))}"
            )
        if missed := list(_find_missed(rows)["figure"]):
            warnings.append(
                f"the fit has failed to match {clipped(listed(missed))} of {load}, so do not "
                "rely on the profile for such a load; a peer's log would show which cost is wrong"
            )
        fitted = rows[rows["use"] == Use.FITTED.value]
        if missing := list(fitted.loc[fitted["before"].isna(), "figure"]):
            warnings.append(
                f"the simulation of {load} has no {clipped(listed(missing, 'or'))}, so the fit "
                "leaves that out; check the scenario's operations and workload.sdk"
            )
    return warnings
