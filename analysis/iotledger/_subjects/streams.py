# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""streams.csv: how long viewers of live streams waited for the first picture, and what they saw."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._base.text import human
from .._figures.report_page import Card, Section, Table
from .._store.measures import KINDS
from .._store.tables import Tables, by_quantity, points_in
from .outcomes import Subject

VIEWINGS = Subject("stream", "viewings", "success", "seen to the end", "not seen to the end")
# What the start-up time is made of: each part ends when its column says.
STEPS = {"token": "token_s", "connect": "connected_s", "buffer": "shown_s"}


def quantities(tables: Tables) -> Iterator[Quantity]:
    """What summary.csv says of viewings."""
    yield from KINDS["streams"].quantities(tables.streams)
    shown = tables.streams[tables.streams["shown_s"].notna()]
    for point, rows in shown.groupby("point"):
        begin = "start_s"
        for step, end in STEPS.items():
            yield Quantity(point, f"stream.{step}", "s", rows[end] - rows[begin], rows)
            begin = end
        yield Quantity(point, "stream.behind", "s", rows["behind_s"], rows)
        yield Quantity(point, "stream.stalls", "1", rows["stalls"], rows)
        yield Quantity(point, "stream.stalled", "s", rows["stalled_s"], rows)
        yield Quantity(point, "stream.rate", "B/s", rows["bytes"] / (rows["end_s"] - rows["shown_s"]), rows)
        yield Quantity(point, "stream.viewers", "1", viewers(rows), rows)


def viewers(rows: pd.DataFrame) -> pd.Series:
    """How many watch, with this one, when each viewing gets its first picture."""
    return pd.Series([int(((rows["run"] == run) & (rows["shown_s"] <= shown) & (rows["end_s"] > shown)).sum())
                      for run, shown in zip(rows["run"], rows["shown_s"])], index=rows.index)


def latencies(tables: Tables) -> dict[str, pd.Series]:
    """The start-up times [s] of the viewings that were seen to the end; nothing if none was."""
    return VIEWINGS.latencies(tables.streams)


def cards(tables: Tables) -> Iterator[Card]:
    """How many viewings there were, and how many ended before the viewer left."""
    return VIEWINGS.cards(tables.whole("streams"))


def print_summary(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints how many viewings succeeded at each point, and after how long there was a picture."""
    VIEWINGS.print_table("viewings of live streams, from the wish to watch to the first picture",
                         tables, tables.streams, summary)


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report; then where the time went."""
    yield VIEWINGS.section("Live streams", "From the wish to watch to the first picture.",
                           tables, tables.streams, summary)
    found = by_quantity(summary)
    rows = [[*tables.values[point],
             *(human(found[point, f"stream.{name}"]["mean"], "s") for name in (*STEPS, "behind", "stalled")),
             f"{found[point, 'stream.viewers']['max']:.0f}"]
            for point in points_in(tables.streams) if (point, "stream.viewers") in found]
    yield Section("Viewers", "Mean times until a viewer has its token, is connected, and has enough video to "
                  "begin; how far the last picture was behind the camera; how long playing stalled; and "
                  "the most viewers at a time.", tables=[
                      Table([*tables.names, "token", "connect", "buffer", "behind", "stalled", "most viewers"], rows,
                            len(tables.keys))])
