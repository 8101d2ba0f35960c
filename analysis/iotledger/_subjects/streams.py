# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""streams.csv: how long viewers of live streams waited for the first picture, and what they saw."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._base.text import human
from .._figures.report_page import Section, Table
from .._store.measures import steps
from . import course, slowest
from .outcomes import Activity
from .subject import by_quantity, points_in

if TYPE_CHECKING:
    from .subject import Tables

# What the start-up time is made of: each part ends when its column says.
STEPS = {"token": "token_s", "connect": "connected_s", "buffer": "shown_s"}


class Streams(Activity):
    """Viewings of live streams; their latency is the start-up time."""

    name, chapter = "streams", "Platform"
    columns = ("outcome", "detail", "viewer", "start_s", *STEPS.values(), "end_s", "latency_s", "behind_s", "stalls",
               "stalled_s", "bytes")
    is_sampled = False  # `viewers` needs all rows
    nouns, prefix, words, whom = "viewings", "stream", ("outcome", "detail"), "viewer"
    good, bad, succeeded = "completed", "failed", "completed"
    title = "live streams: startup latency, from the viewer's request to the first frame"
    heading, note = "Live streams", "Startup latency, from the viewer's request to the first frame."

    def stages(self, rows: pd.DataFrame) -> dict[str, pd.Series]:
        return steps(rows, self.begin, STEPS)

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        yield from super().quantities(tables)
        shown = tables.streams[tables.streams["shown_s"].notna()]
        for point, rows in shown.groupby("point"):
            for stage, times in self.stages(rows).items():
                yield Quantity(point, f"stream.{stage}", times, rows)
            yield Quantity(point, "stream.behind", rows["behind_s"], rows)
            yield Quantity(point, "stream.stalls", rows["stalls"], rows)
            yield Quantity(point, "stream.stalled", rows["stalled_s"], rows)
            yield Quantity(point, "stream.rate", rows["bytes"] / (rows["end_s"] - rows["shown_s"]), rows)
            yield Quantity(point, "stream.viewers", viewers(rows), rows)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from super().show(tables, summary)
        found = by_quantity(summary)
        rows = [[*tables.values[point],
                 *(human(found[point, f"stream.{name}"]["mean"], "s") for name in (*STEPS, "behind", "stalled")),
                 f"{found[point, 'stream.viewers']['max']:.0f}"]
                for point in points_in(tables.streams) if (point, "stream.viewers") in found]
        yield Section("Viewers", "Mean time that a viewer takes to get its access token, to connect to the server and "
                                 "to fill its playback buffer. The table also shows the last frame's delay from "
                                 "capture to display, and the total time for which playback stalled.",
                      tables=[
                          Table([*tables.names, "token", "connect", "buffer", "live delay", "stall time",
                                 "peak viewers"], rows, len(tables.keys))])
        yield from slowest.show(tables, self, tables.streams)
        yield from course.show_slowest(tables, self, ["viewer"])


def viewers(rows: pd.DataFrame) -> pd.Series:
    """How many watch, with this one, when each viewing gets its first picture."""
    return pd.Series([int(((rows["run"] == run) & (rows["shown_s"] <= shown) & (rows["end_s"] > shown)).sum())
                      for run, shown in zip(rows["run"], rows["shown_s"])], index=rows.index)
