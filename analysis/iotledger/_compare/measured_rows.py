# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The figures that a simulation and a measurement have in common, and the error of each."""

from __future__ import annotations

import math
from typing import Iterable, Iterator, NamedTuple

import pandas as pd

from .._base.quantities import half_width, mean_of
from .._base.text import amount, noun
from .._measured.caliper_report import CaliperReport, Round
from .._measured.peer_log import TICK, PeerLog
from .._measured.rounds import pair_rounds
from .._measured.text_file import list_some

TOLERANCE = 0.1  # the error up to which a figure is close, as on the pages about accuracy
FAILURE_TOLERANCE = (
    0.01  # the difference up to which two failure rates are close, whatever their ratio
)
RATE_STEP = 0.1  # [1/s]: Caliper writes rates with one decimal
PAUSE = 5  # times the median interval between blocks: a longer interval is a pause between rounds
DIFFERENT = ("higher", "lower")  # verdicts


class Kind(NamedTuple):
    """What is compared."""

    words: str
    unit: str
    column: str  # of caliper.csv or blocks.csv
    decides: bool = False  # whether the verdict depends on it


OF_ROUNDS = {
    "succ": Kind("successes", "1", "Succ"),
    "fail": Kind("failures", "1", "Fail"),
    "send_rate": Kind("send rate", "1/s", "Send Rate (TPS)"),
    "max_latency": Kind("maximum latency", "s", "Max Latency (s)"),
    "min_latency": Kind("minimum latency", "s", "Min Latency (s)"),
    "avg_latency": Kind("average latency", "s", "Avg Latency (s)", True),
    "throughput": Kind("throughput", "1/s", "Throughput (TPS)", True),
}
OF_BLOCKS = {
    "validation": Kind("validation time", "s", "validation_s", True),
    "commit": Kind("commit time", "s", "commit_s", True),
    "transactions": Kind("transactions per block", "1", "transactions"),
    "commit_rate": Kind("commit rate", "1/s", ""),
}
KINDS = OF_ROUNDS | OF_BLOCKS


class Row(NamedTuple):
    """A row of comparison.csv, without its point. doc/compare.rst explains the columns."""

    name: str
    quantity: str
    unit: str
    measured: float
    resolution: float
    simulated: float
    ci95: float
    error: float
    error_low: float
    error_high: float
    verdict: str


class Match(NamedTuple):
    """One point of a result, compared with the measurement."""

    rows: list[Row]
    notes: list[str]
    warnings: list[str]  # about loads that differ
    is_same_load: bool


def row_of(
    name: str, quantity: str, measured: float, resolution: float, runs: Iterable[float]
) -> Row:
    """@param resolution to which the measured value was rounded

    @param runs the simulated value of each
    """
    values = [value for value in runs if math.isfinite(value)]
    simulated = mean_of(values) if values else math.nan
    error, low, high = (
        _error(simulated, reference)
        for reference in (measured, measured + resolution / 2, max(measured - resolution / 2, 0.0))
    )
    verdict = (
        "only simulated"
        if math.isnan(measured)
        else "only measured"
        if not values
        else "higher"
        if low > TOLERANCE
        else "lower"
        if high < -TOLERANCE
        else "close"
        if -TOLERANCE <= low and high <= TOLERANCE
        else "unclear"
    )
    return Row(
        name,
        quantity,
        KINDS[quantity].unit,
        measured,
        resolution,
        simulated,
        half_width(values),
        math.nan if resolution and not measured else error,
        low,
        high,
        verdict,
    )


def _error(simulated: float, measured: float) -> float:
    if math.isnan(simulated + measured):
        return math.nan
    return round(simulated / measured - 1, 12) if measured else math.inf if simulated else 0.0


def of_rounds(report: CaliperReport, caliper: pd.DataFrame) -> Match:
    """@param caliper the rows of caliper.csv for one point"""
    runs = dict(list(caliper.groupby("Name", sort=False)))
    pairs, notes = pair_rounds(report, list(runs))
    rows, warnings, is_same_load = [], [], True
    for name, measured in pairs.items():
        by_quantity = _rows_of_round(name, measured, runs[name])
        rows += [
            row
            for row in by_quantity.values()
            if not (math.isnan(row.measured) and math.isnan(row.simulated))
        ]
        counts = [
            getattr(by_quantity["succ"], side) + getattr(by_quantity["fail"], side)
            for side in ("measured", "simulated")
        ]
        if by_quantity["send_rate"].verdict in DIFFERENT:
            warnings.append(_differs(f"the send rate of {name}", by_quantity["send_rate"]))
            # A controller without a target rate sends as fast as the network answers: its rate is a
            # result.
            is_same_load &= runs[name]["Asked Rate (TPS)"].isna().all()
        if abs(_error(counts[1], counts[0])) > TOLERANCE:
            warnings.append(
                f"the load differs: {name} has {counts[1]:,.0f} transactions in the simulation and "
                f"{counts[0]:,.0f} in the measurement"
            )
    return Match(rows, notes, warnings, bool(is_same_load))


def _rows_of_round(name: str, measured: Round, runs: pd.DataFrame) -> dict[str, Row]:
    rows = {}
    for quantity, kind in OF_ROUNDS.items():
        value = getattr(measured, quantity)
        is_rounded_rate = kind.unit == "1/s" and value == round(value, 1)
        resolution = (
            measured.latency_step if kind.unit == "s" else RATE_STEP if is_rounded_rate else 0.0
        )
        rows[quantity] = row_of(name, quantity, value, resolution, runs[kind.column].astype(float))
    succ, fail = rows["succ"], rows["fail"]
    if (
        succ.measured + fail.measured > 0 and succ.simulated + fail.simulated > 0
    ):  # judged by the failure rates
        real, simulated = fail.measured / (succ.measured + fail.measured), fail.simulated / (
            succ.simulated + fail.simulated
        )
        is_close = abs(simulated - real) <= max(FAILURE_TOLERANCE, TOLERANCE * real)
        rows["fail"] = fail._replace(
            verdict="close" if is_close else "higher" if simulated > real else "lower"
        )
    return rows


def of_blocks(log: PeerLog, blocks: pd.DataFrame) -> Match:
    """@param log of the application

    @param blocks the workload's rows of blocks.csv for one point
    """
    measured, notes = log.blocks, []
    channels = [list(side_blocks["channel"].unique()) for side_blocks in (measured, blocks)]
    if shared := [channel for channel in channels[0] if channel in channels[1]]:
        groups = [
            (name, measured[measured["channel"] == name], blocks[blocks["channel"] == name])
            for name in shared
        ]
        notes += [
            f"Only the {side} has the {noun(len(names), 'channels')} {list_some(names)}."
            for side, side_channels in zip(("log", "simulation"), channels)
            if (names := [name for name in side_channels if name not in shared])
        ]
    else:
        groups = [(channels[1][0] if len(channels[1]) == 1 else "all channels", measured, blocks)]
        notes.append(
            "No channel has the same name on both sides, so all blocks of "
            f"{list_some(channels[0])} (measured) are compared with all blocks of "
            f"{list_some(channels[1])}."
        )
    if blocks["validation_s"].isna().all():
        notes.append(
            "This result's blocks.csv has no validation and commit times. Run the scenario again "
            "to compare them."
        )
    rows = [
        row
        for group in groups
        for row in _rows_of_channel(*group)
        if not (math.isnan(row.measured) and math.isnan(row.simulated))
    ]
    rates, sizes = (
        [row for row in rows if row.quantity == quantity and row.verdict in DIFFERENT]
        for quantity in ("commit_rate", "transactions")
    )
    warnings = [_differs(f"the commit rate of {row.name}", row) for row in rates]
    warnings += [
        f"the blocks of {row.name} have {amount(row.simulated, '1')} transactions in the "
        f"simulation and {amount(row.measured, '1')} in the measurement, which affects the times "
        "per block"
        for row in sizes
    ]
    return Match(rows, notes, warnings, not rates)


def _rows_of_channel(name: str, measured: pd.DataFrame, blocks: pd.DataFrame) -> Iterator[Row]:
    runs = [run_blocks for _, run_blocks in blocks.groupby("run")]
    for quantity, kind in OF_BLOCKS.items():
        if not kind.column:
            # Peers that the log does not name apart each commit the same block.
            copies = measured.groupby(["peer", "channel", "number"]).cumcount()
            rates = [_rate(chain, "time_s") for _, chain in measured.groupby(["peer", copies])]
            yield row_of(
                name,
                quantity,
                pd.Series(rates).mean(),
                0.0,
                (_rate(run, "first_commit_s") for run in runs),
            )
            continue
        values, tick = measured[kind.column], TICK if kind.unit == "s" else 0.0
        # Values that vary lose half a tick on average. If all are equal, their mean may be anywhere
        # within the tick.
        yield row_of(
            name,
            quantity,
            values.mean() + tick / 2,
            tick if values.nunique() == 1 else 0.0,
            (run[kind.column].astype(float).mean() for run in runs if kind.column in run),
        )


def _rate(blocks: pd.DataFrame, clock: str) -> float:
    """Transactions per second on a channel, without pauses.

    @param clock the column with the time of a commit
    """
    blocks = blocks.dropna(subset=[clock, "transactions"]).sort_values(clock)
    intervals = blocks.groupby("channel")[clock].diff()
    is_busy = (
        intervals <= PAUSE * intervals.median() if intervals.notna().any() else intervals.notna()
    )
    seconds = intervals[is_busy].sum()
    return float(blocks.loc[is_busy, "transactions"].sum() / seconds) if seconds > 0 else math.nan


def _differs(what: str, row: Row) -> str:
    return (
        f"the load differs: {what} is {amount(row.simulated, row.unit)} in the simulation and "
        f"{amount(row.measured, row.unit)} in the measurement"
    )
