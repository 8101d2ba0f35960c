# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""transactions.csv: how much a ledger's workload achieved, round by round, and how long it took."""

from __future__ import annotations

from typing import Iterator, Sequence

import numpy as np
import pandas as pd

from .._base.quantities import Quantity, has_intervals
from .._figures import figures, report_figures
from .._figures.report_page import Card, Section
from .._store.measures import of_transactions
from .._store.tables import Tables
from . import blocks
from .outcomes import Subject

RATES = (("throughput", "Throughput (TPS)"), ("sendrate", "Send Rate (TPS)"),
         ("askedrate", "Asked Rate (TPS)"))
STEPS = 100  # of a distribution, of which there may be many
NOUN = "transactions"
OF_DEVICES = Subject("devices", NOUN, "success", "succeeded", "failed")  # the round of devices that users programmed


def quantities(tables: Tables) -> Iterator[Quantity]:
    """What summary.csv says of rounds: of those that Caliper reports and of devices', not of what the platform does."""
    own: dict[tuple[int, str], list[Quantity]] = {}
    for quantity in of_transactions(tables.transactions):
        label, _, name = quantity.name.rpartition(".")
        if name != "retry" or _is_ever_positive(tables, quantity):
            own.setdefault((quantity.point, label), []).append(quantity)
    for point, reported in tables.caliper.groupby("point"):
        for label in reported["Name"].unique():
            yield from own.pop((point, label), ())
            rounds = reported[reported["Name"] == label]
            for quantity, column in RATES:
                yield Quantity(point, f"{label}.{quantity}", "1/s", rounds[column], rounds)
    for (_, label), found in own.items():
        if label == OF_DEVICES.name and tables.has_devices:
            yield from found


def _is_ever_positive(tables: Tables, quantity: Quantity) -> bool:
    whole = tables.moments.get((int(quantity.point), quantity.name))
    return bool(whole.describe(np.empty(0))["max"] > 0 if whole else (quantity.values > 0).any())


def latencies(tables: Tables) -> dict[str, pd.Series]:
    """The latencies [s] of what succeeded, by the labels of the rounds in which something did."""
    good = tables.transactions[tables.transactions["success"]]
    return {label: good.loc[good["round"] == label, "latency_s"]
            for label in (*tables.caliper["Name"].unique(), *_of_devices(tables)["round"].unique())
            if (good["round"] == label).any()}


def _of_devices(tables: Tables) -> pd.DataFrame:
    rows = tables.transactions
    return rows[(rows["round"] == OF_DEVICES.name) & tables.has_devices]


def print_devices(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints how many transactions devices sent, how many succeeded and how long they took; nothing without any."""
    if len(rows := _of_devices(tables)):
        OF_DEVICES.print_table("transactions and queries of devices", tables, rows, summary)


def show_devices(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report."""
    if len(rows := _of_devices(tables)):
        yield Section("Transactions and queries of devices", tables=[OF_DEVICES.table(tables, rows, summary)])


def cards(tables: Tables) -> Iterator[Card]:
    """How many transactions and blocks there were, and how many transactions failed."""
    ends = tables.whole("transactions").ends
    failed = ends.loc[~ends["is_good"], "count"].sum()
    yield Card("transactions", f"{ends['count'].sum():,}")
    yield Card("failed", f"{failed:,}", failed > 0)
    yield Card("blocks", f"{len(blocks.of_workload(tables)):,}")


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """Throughput and latency against the main swept key, the distribution and the stages of latency."""
    found = latencies(tables)
    if tables.caliper.empty and not found:  # all are the platform's, whose requests say more
        return
    if not found:
        yield Section(note="No transaction succeeded: there is no latency to show.")
        return
    frame = figures.layout(summary, tables.keys)
    if frame.x_key is not None:
        shown = report_figures.curve_legend(summary, frame)
        note = "Mean over all repetitions; the band is the mean's 95 % confidence interval." * has_intervals(summary)
        if rated := [label for label in found if label in set(tables.caliper["Name"])]:
            yield Section("Throughput", note, {
                f"throughput-{number}": report_figures.throughput(summary, frame, label)
                for number, label in enumerate(rated, 1)}, shown)
        yield Section("Latency", note, {
            f"latency-{number}": report_figures.latency(summary, frame, label, NOUN)
            for number, label in enumerate(found, 1)}, shown)
    yield _distribution(tables, found, is_swept=frame.x_key is not None)
    bars = {figures.title_of(label): figures.bars(summary, frame, label) for label in found}
    every_bar = [bar for of_round in bars.values() for bar in of_round]
    if frame.x_key is None:
        bars = {"Mean of each round": every_bar}
    yield Section("What the latency is made of",
                  "Mean stages of successful transactions, which add up to the mean latency written above "
                  "each bar: until endorsed, until acknowledged by the orderer, until committed.",
                  {f"stages-{number}": report_figures.parts(of_round, heading, frame.title)
                   for number, (heading, of_round) in enumerate(bars.items(), 1)},
                  report_figures.part_legend(every_bar), has_switch=True, is_wide=bool(frame.curve_keys))


def _distribution(tables: Tables, found: dict[str, pd.Series], is_swept: bool) -> Section:
    """Of one point, a curve for each round; of several, a plot for each round."""
    curves: Sequence[str] = list(found)
    if is_swept:
        points = list(tables.labels(tables.transactions).items())[:len(figures.CURVE_COLOURS)]
        curves = [text for _, text in points]
        plots = {}
        for number, (label, values) in enumerate(found.items(), 1):
            point_of = tables.transactions["point"][values.index]
            steps = [(text, *_shortened(*figures.distribution(values[point_of == point], STEPS)))
                     for point, text in points]
            plots[f"distribution-{number}"] = report_figures.distributions(
                steps, figures.title_of(label), NOUN)
    else:
        plots = {"distribution": report_figures.distribution(found, NOUN)}
    return Section("Distribution of latency",
                   "How many of the successful transactions took at most how long.", plots,
                   list(zip(curves, figures.CURVE_COLOURS)))


def _shortened(values: list[float], shares: list[float]) -> tuple[list[float], list[float]]:
    return [float(f"{value:.5g}") for value in values], [round(share, 5) for share in shares]
