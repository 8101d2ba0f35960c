# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""telemetry.csv: how many of the published messages arrived, and after how long."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator, Sequence

import pandas as pd

from .._base.frames import groups
from .._base.quantities import Quantity
from .._figures.report_page import Section
from .._store.measures import OK, is_pending, message_ended
from . import course, energy, outages, slowest
from .outcomes import Activity, activities_of
from .subject import once

if TYPE_CHECKING:
    from .subject import Tables


PUBLISHERS = "traffic.publishers"


@once
def count_by_entry(tables: Tables, is_steady: bool) -> pd.DataFrame:
    """The `count` of messages that arrived or `failed`, by `point`, `run`, `subscriber` and `entry` of publishers.

    It has no rows unless there are several entries, whose messages the balance pools.

    @param is_steady whether only the messages after the warm-up count
    """
    keys, parts = ["point", "run", "publisher", "subscriber"], []
    nodes = tables.nodes[tables.nodes["key"].str.startswith(PUBLISHERS)]
    has_several = (nodes.groupby("point")["key"].nunique() > 1).any()
    for activity in activities_of(tables) if has_several else ():
        for rows in tables.all_rows(activity) if activity.name in ("telemetry", "deliveries") else ():
            rows = rows[~is_pending(rows)].rename(columns={activity.subscriber: "subscriber"})
            if is_steady and len(rows):
                periods = activity.periods(tables)
                warm = periods[periods["flow"].isin(("", "publisher"))].set_index(["point", "run"])["warm"]
                rows = rows[rows["sent_s"] >= rows.join(warm, on=["point", "run"])["warm"]]
            parts.append(rows[keys].assign(count=1, failed=rows["outcome"] != OK).groupby(keys, as_index=False).sum())
    if not (parts := [part for part in parts if len(part)]):
        return pd.DataFrame(columns=["point", "run", "entry", "subscriber", "count", "failed"])
    counts = pd.concat(parts, ignore_index=True)
    counts["entry"] = tables.of_nodes(counts, "key", "publisher")
    counts = counts[counts["entry"].str.startswith(PUBLISHERS)]
    return counts.groupby(["point", "run", "entry", "subscriber"], as_index=False)[["count", "failed"]].sum()


class Telemetry(Activity):
    """Messages between the nodes of `traffic`, once for each subscriber."""

    name, chapter = "telemetry", "Telemetry"
    columns = ("outcome", "publisher", "receiver", "cause", "sent_s", "latency_s", "to_broker_s", "in_broker_s")
    has_only_times = True
    nouns, prefix, begin, whom = "messages", "telemetry", "sent_s", "publisher"
    subscriber = "receiver"
    ratio, good, bad, succeeded = "delivery", "delivered", "lost", "arrived"
    title = "telemetry: each message counts once per subscriber"
    heading, note = "Telemetry", "Latency from publish to receipt. Each message counts once per subscriber."
    work, workers = "reading", ("publisher", "subscriber", "broker")
    are_messages = True

    def ended(self, rows: pd.DataFrame) -> pd.Series:
        return message_ended(rows)

    def balance_group(self, flow: str) -> str:
        return "publisher"

    def stages(self, rows: pd.DataFrame) -> dict[str, pd.Series]:
        return {"to-broker": rows["to_broker_s"], "in-broker": rows["in_broker_s"],
                "to-subscriber": rows["latency_s"] - rows["to_broker_s"] - rows["in_broker_s"]}

    def counted_by(self, tables: Tables) -> Sequence[str]:
        return ("publisher", "receiver") if energy.is_known(tables) else ()

    def count_work(self, tables: Tables) -> pd.Series:
        counts = tables.count(self.name, ["publisher", "receiver"])
        return counts.groupby(["point", "run", "publisher"]).max().groupby(["point", "run"]).sum()

    def measure(self, tables: Tables, rows: pd.DataFrame) -> Iterator[Quantity]:
        yield from super().measure(tables, rows)
        for (point,), of_point in groups(rows, "point"):
            is_good = self.is_good(of_point)
            for stage, times in self.stages(of_point).items():
                yield Quantity(point, f"telemetry.{stage}", times.where(is_good), of_point, is_listed=False)

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        yield from super().quantities(tables)
        yield from outages.quantities(tables)

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        super().print_summary(tables, summary)
        outages.print_outages(tables, summary)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from super().show(tables, summary)
        yield from outages.show(tables, summary)
        yield from slowest.show(tables, self, tables.telemetry, "Queueing at the publisher is part of the stage "
                                "'reach the broker'. Crossing a bridge between brokers is part of the stage 'in the "
                                "broker'.")
        yield from course.over_time(tables, self)
        yield from course.show_slowest(tables, self, ["publisher"])
