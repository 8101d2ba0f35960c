# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The figures of peers' logs. Real and simulated logs go through the same reader and the same
arithmetic.

A few long stalls, such as garbage collections, can decide the mean of a short log. So the fit
relies on typical durations: means without the slowest quarter.
"""

from __future__ import annotations

import contextlib
import enum
import itertools
import math
from pathlib import Path
from typing import Iterator, Sequence

import numpy as np
import pandas as pd

from .._measured.files import MeasurementError
from .._measured.peer_log import TICK, PeerLog, read_peer_log
from .fabric_loads import Figure, Simulated, Use


class Statistic(enum.Enum):
    """Which durations a figure averages."""

    TYPICAL = "typical"  # all but the slowest quarter
    MEAN = "mean"  # all


HELD_OUT = 3  # every third block, chaincode execution and call is kept out of the fit
# [s] What a duration loses on average if it is rounded down to whole milliseconds.
ROUNDED_OFF = TICK / 2
# Shares by which a typical and a mean duration are expected to be off although the costs are right;
# our judgement.
MODEL_ERRORS = {Statistic.TYPICAL: 0.05, Statistic.MEAN: 0.2}
TYPICAL = 0.75  # share of the durations that are typical
# Calls that are close in time wait for the same things, so this many count as one sample.
DEPENDENCE = 3
FEWEST = 3  # samples of a figure
FEWEST_OF_SIZE = 5  # small blocks, and large ones, if they are to be separate figures
# The variation of the sizes of blocks, as a share of their mean, from which they show a slope.
LEAST_VARIATION = 0.05
STAGES = {"validation_s": "validation", "commit_s": "commit"}
# CommitStatus is left out, because it mostly waits for the batch timeout.
METHODS = ("Endorse", "Submit", "Evaluate", "ProcessProposal")
BLOCK_SIZE = "transactions per block"


class LogFigures:
    """The mean durations in some real logs."""

    def __init__(self, logs: Sequence[PeerLog], peers: Sequence[str]):
        """@param peers the simulated ones that the logs are compared with"""
        self._peers = peers
        blocks, durations = _join(logs)
        self.figures: list[Figure] = []
        # For each figure of blocks: the column, the statistic and the mean transactions per block.
        self._blocks: dict[tuple[str, Use], tuple[str, Statistic, float]] = {}
        for size, sized_blocks in _by_size(blocks):
            numbers = sized_blocks.groupby(["channel", "number"]).ngroup()
            for use, part in _split(sized_blocks, numbers):
                for (column, stage), statistic in itertools.product(STAGES.items(), Statistic):
                    name = f"{stage} per {size}block, {statistic.value}"
                    self._add_blocks(name, use, part, column, statistic)
        for name, times in durations.items():
            for use, part in _split(times, pd.Series(np.arange(len(times)), times.index)):
                if len(part) >= FEWEST:
                    typical = part[_is_typical(part)]
                    samples = len(typical) / DEPENDENCE
                    self._add(name, use, typical.mean(), typical.std(), samples, Statistic.TYPICAL)
        if len(blocks):
            self.figures.append(Figure(BLOCK_SIZE, Use.LOAD, blocks["transactions"].mean(), ""))

    def measure(self, folder: Path) -> Simulated:
        """The same figures of a simulated run."""
        logs = []
        for peer in self._peers:
            with contextlib.suppress(MeasurementError):  # a peer may have had nothing to do
                logs.append(read_peer_log(folder / "peer-logs" / f"{peer}.log"))
        blocks, durations = _join(logs)
        found = {
            (name, use): float(times[_is_typical(times)].mean())
            for name, times in durations.items()
            for use in Use
        }
        if len(blocks):
            found[BLOCK_SIZE, Use.LOAD] = blocks["transactions"].mean()
            for key, (column, statistic, size) in self._blocks.items():
                found[key] = _at_size(_select(blocks, column, statistic), column, size)
        return found

    def _add_blocks(
        self, name: str, use: Use, blocks: pd.DataFrame, column: str, statistic: Statistic
    ) -> None:
        if blocks[column].count() >= FEWEST:
            blocks = _select(blocks, column, statistic)
            sizes, times = blocks["transactions"], blocks[column]
            self._blocks[name, use] = column, statistic, sizes.mean()
            deviation = (times - _get_slope(sizes, times) * sizes).std()
            self._add(name, use, times.mean(), deviation, len(blocks), statistic)

    def _add(
        self,
        name: str,
        use: Use,
        mean: float,
        deviation: float,
        samples: float,
        statistic: Statistic,
    ) -> None:
        if mean > 0:
            chance = deviation / mean / math.sqrt(samples)
            self.figures.append(
                Figure(name, use, mean, "s", math.hypot(chance, MODEL_ERRORS[statistic]))
            )


def _join(logs: Sequence[PeerLog]) -> tuple[pd.DataFrame, dict[str, pd.Series]]:
    """The blocks of some logs, and the other durations [s] by the name of their figure."""
    if not logs:
        return pd.DataFrame(), {}
    application_logs = [log.application() for log in logs]
    blocks = pd.concat([log.blocks for log in application_logs], ignore_index=True)
    calls = pd.concat([log.calls for log in application_logs], ignore_index=True)
    chaincode = pd.concat(
        [
            log.chaincode["duration_s"] + (0 if log.is_chaincode_rounded else ROUNDED_OFF)
            for log in application_logs
        ],
        ignore_index=True,
    )
    blocks = blocks[blocks["transactions"] > 0]
    durations = {
        "chaincode execution": chaincode,
        **{
            f"{method} call": calls.loc[calls["method"] == method, "duration_s"]
            for method in METHODS
        },
    }
    return (
        blocks.assign(**{column: blocks[column] + ROUNDED_OFF for column in STAGES}),
        {f"{name}, typical": times for name, times in durations.items() if len(times)},
    )


def _by_size(blocks: pd.DataFrame) -> list[tuple[str, pd.DataFrame]]:
    """Return the small and the large blocks apart, or else all blocks together.

    They are apart if their sizes differ enough to tell a cost per block from one per transaction.
    """
    sizes = blocks["transactions"]
    is_small = sizes <= np.exp(np.log(sizes.astype(float)).mean())
    small, large = blocks[is_small], blocks[~is_small]
    if (
        min(len(small), len(large)) < FEWEST_OF_SIZE
        or sizes[~is_small].mean() < 2 * sizes[is_small].mean()
    ):
        return [("", blocks)] if len(blocks) else []
    return [("small ", small), ("large ", large)]


def _split(
    rows: pd.DataFrame | pd.Series, numbers: pd.Series
) -> Iterator[tuple[Use, pd.DataFrame | pd.Series]]:
    is_held_out = numbers % HELD_OUT == HELD_OUT - 1
    yield Use.FITTED, rows[~is_held_out]
    yield Use.HELD_OUT, rows[is_held_out]


def _is_typical(values: pd.Series) -> pd.Series:
    return values.rank(method="first") <= math.ceil(TYPICAL * len(values))


def _select(blocks: pd.DataFrame, column: str, statistic: Statistic) -> pd.DataFrame:
    """Return the blocks that have a duration. Typical ones exclude the slowest for their size."""
    blocks = blocks.dropna(subset=[column])
    if statistic is Statistic.MEAN:
        return blocks
    sizes, times = np.log(blocks["transactions"].astype(float)), np.log(blocks[column])
    return blocks[_is_typical(times - _get_slope(sizes, times) * sizes)]


def _get_slope(sizes: pd.Series, times: pd.Series) -> float:
    return float(sizes.cov(times) / sizes.var()) if sizes.nunique() > 1 else 0.0


def _at_size(blocks: pd.DataFrame, column: str, size: float) -> float:
    """The mean duration [s] for a block of this size, by a line through the blocks that are nearest
    to it in size.
    """
    sizes = blocks["transactions"].to_numpy(float)
    times = blocks[column].to_numpy(float)
    weights = np.exp(-np.log(sizes / size) ** 2)
    mean_size = np.average(sizes, weights=weights)
    mean_time = np.average(times, weights=weights)
    variance = np.average((sizes - mean_size) ** 2, weights=weights)
    if variance < (LEAST_VARIATION * mean_size) ** 2:
        return float(mean_time)
    slope = np.average((sizes - mean_size) * (times - mean_time), weights=weights) / variance
    return float(mean_time + np.clip(slope, 0, mean_time / mean_size) * (size - mean_size))
