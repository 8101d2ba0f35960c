# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The figures of a Caliper report."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Collection, Mapping

import numpy as np
import pandas as pd

from .._evaluation import stability
from .._judging.overload import find_overload
from .._measured.caliper_report import Round
from .._results.result import Result
from .._subjects import flows
from .fabric_loads import Figure, Simulated, Use

# The share by which a round's figure is expected to be off although the costs are right; our
# judgement.
MODEL_ERROR = 0.03
HELD_OUT = 3  # of so many rounds, the second is kept out of the fit
# A latency is compared with the simulation only if it is so many times the report's resolution.
FEWEST_STEPS = 3
SATURATED = 0.9  # share of the send rate below which a throughput shows the capacity of the network
# The growth of the mean latency from one third of a round to the next, from which the growth is
# extrapolated.
GROWTH = 1.25
COLUMNS = {
    "mean latency": "Avg Latency (s)",
    "maximum latency": "Max Latency (s)",
    "minimum latency": "Min Latency (s)",
    "throughput": "Throughput (TPS)",
    "send rate": "Send Rate (TPS)",
}


class RoundFigures:
    """The latency and the throughput of each round of a real report."""

    def __init__(
        self,
        rounds: Mapping[str, Round],
        open_loops: Collection[str],
        held_out: Collection[str] | None,
        is_alone: bool,
    ):
        """@param rounds of the report, by the labels of the simulated ones
        @param open_loops labels of the simulated rounds whose send rate does not depend on the
            network
        @param held_out labels in the report of the rounds that are not fitted; None: every third
        @param is_alone whether there are no other measurements, of which a part could be held out
        """
        self.figures: list[Figure] = []
        self._rounds = {label: real for label, real in rounds.items() if real.succ > 0}
        for number, (label, real) in enumerate(self._rounds.items()):
            if held_out is None:
                is_held_out = len(self._rounds) >= HELD_OUT and number % HELD_OUT == 1
            else:
                is_held_out = real.name in held_out
            use = Use.HELD_OUT if is_held_out else Use.FITTED
            self._add_round(label, real, use, label in open_loops)
        if is_alone and not any(figure.use == Use.HELD_OUT for figure in self.figures):
            for label, real in self._rounds.items():
                self._hold_out_extremes(label, real)

    def measure(self, folder: Path, is_shortened: bool) -> Simulated:
        """The same figures of a simulated run."""
        rows = pd.read_csv(folder / "caliper.csv", converters={"Name": str}).set_index("Name")
        transactions = None
        if is_shortened:
            transactions = pd.read_csv(folder / "transactions.csv", converters={"round": str})
        found = {}
        for label, real in self._rounds.items():
            if label not in rows.index:
                continue  # the run has ended before it
            row = rows.loc[label]
            values = {name: float(row[column]) for name, column in COLUMNS.items()}
            values["success rate"] = row["Succ"] / max(row["Succ"] + row["Fail"], 1)
            if transactions is not None:
                of_round = transactions[transactions["round"] == label]
                values.update(_lengthen(of_round, _count(real), values))
            else:
                values["transactions"] = row["Succ"] + row["Fail"]
            found.update(
                {(f"{label}: {name}", use): value for name, value in values.items() for use in Use}
            )
        return found

    def _add_round(self, label: str, real: Round, use: Use, is_open_loop: bool) -> None:
        count = _count(real)
        least_latency = real.latency_step if use == Use.FITTED else FEWEST_STEPS * real.latency_step
        if real.avg_latency >= least_latency > 0:
            # The latencies, and the error of rounding, are taken to be uniform over their ranges.
            spread = np.nan_to_num(min(real.max_latency - real.min_latency, 3 * real.avg_latency))
            deviation = math.hypot(spread / math.sqrt(real.succ), real.latency_step) / math.sqrt(12)
            uncertainty = math.hypot(deviation / real.avg_latency, MODEL_ERROR)
            self.figures.append(
                Figure(f"{label}: mean latency", use, real.avg_latency, "s", uncertainty)
            )
        is_saturated = real.throughput < SATURATED * real.send_rate
        if use == Use.HELD_OUT and is_open_loop and not is_saturated:
            # The throughput merely repeats the send rate, and would flatter the error.
            use = Use.LOAD
        if real.throughput > 0:
            uncertainty = math.hypot(1 / math.sqrt(count), MODEL_ERROR)
            self.figures.append(
                Figure(f"{label}: throughput", use, real.throughput, "1/s", uncertainty)
            )
        for name, value, unit in (
            ("send rate", real.send_rate, "1/s"),
            ("transactions", count, ""),
            ("success rate", real.succ / count, ""),
        ):
            if value > 0:
                self.figures.append(Figure(f"{label}: {name}", Use.LOAD, value, unit))

    def _hold_out_extremes(self, label: str, real: Round) -> None:
        """Add the minimum and maximum latency of a round as figures that are not fitted."""
        for name, value in (("minimum", real.min_latency), ("maximum", real.max_latency)):
            if value >= FEWEST_STEPS * real.latency_step:
                self.figures.append(Figure(f"{label}: {name} latency", Use.HELD_OUT, value, "s"))


def needs_full_length(folder: Path) -> bool:
    """Return whether a shortened run is overloaded, or so busy that a longer one may be.

    Its figures then cannot be extrapolated: a backlog changes how many transactions conflict, and
    how the processes share a machine. A closed loop limits its own backlog, however busy it is.
    """
    tables = Result(folder)._tables()
    point = 1  # a single run has no other
    if find_overload(tables, point):
        return True
    has_open_loop = any(
        flows.patterns(tables, flow, point) & flows.OPEN_PATTERNS for flow in flows.of(tables)
    )
    return has_open_loop and stability.is_busy(tables, point)


def _count(real: Round) -> float:
    return float(np.nansum([real.succ, real.fail]))


def _lengthen(
    transactions: pd.DataFrame, count: float, short: dict[str, float]
) -> dict[str, float]:
    """Mean latency and throughput of a round of `count` transactions, from those of its shortened
    simulation.

    The added transactions are like those between the first and the last block, because only the
    last one must wait for its timeout. The time after the last transaction is sent stays the same,
    unless the round is overloaded: then latency keeps growing in proportion to the transactions
    that were sent. That rough estimate suffices for the slopes of a fit; for other uses, check
    `needs_full_length` first.
    """
    if not 3 <= len(transactions) < count:
        return {}
    latencies = transactions.sort_values("submit_s")["latency_s"].to_numpy()
    first, second, third = (part.mean() for part in np.array_split(latencies, 3))
    is_overloaded = third > GROWTH * second > GROWTH**2 * first
    growth = 1.5 * (third - first) if is_overloaded else 0.0  # [s] in the short round
    more = count / len(transactions) - 1
    gaps = np.diff(np.sort(transactions["submit_s"]))
    sending = gaps.sum() + gaps.max()  # until the workers would send again
    duration = (
        transactions["end_s"].max() - transactions["submit_s"].min() + more * (sending + growth)
    )
    blocks = transactions["block"]
    is_inner = blocks.between(blocks.min(), blocks.max(), inclusive="neither")
    inner = transactions.loc[is_inner & (transactions["code"] == "VALID"), "latency_s"]
    added = short["mean latency"] if inner.empty else inner.mean()
    return {
        "mean latency": (short["mean latency"] + more * added) / (1 + more) + more * growth / 2,
        "throughput": count / duration,
        "maximum latency": short["maximum latency"] + more * growth,
    }
