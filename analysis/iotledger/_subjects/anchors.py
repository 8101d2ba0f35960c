# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""anchors.csv: how many of the readings that were due reached the ledger, and after how long."""

from __future__ import annotations

from functools import partial
from typing import Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._figures.report_page import Section
from .._store.measures import is_pending, message_ended, steps
from . import course, slowest
from .operations import Operations
from .outcomes import Activity
from .subject import Tables, once
from .transactions import OF_PLATFORM, OF_TRAFFIC, Transactions

# The stages of the latency, each with the column of its end.
STAGES = {
    "verification": "verified_s",
    "encryption": "published_s",
    "to-broker": "arrived_s",
    "in-broker": "forwarded_s",
    "to-subscriber": "received_s",
    "decryption": "decrypted_s",
    "gateway": "submitted_s",
    "endorsement": "endorsed_s",
    "submission": "ordered_s",
    "block-commit": "committed_s",
}
# The stages that only some designs have.
OPTIONAL = ("verification", "encryption", "decryption", "gateway")
# What the list of failures calls each outcome.
WORDS = {
    "unverified": "key not verified",
    "lost": "lost in MQTT",
    "rejected": "rejected by the gateway",
    "in-flight": "blocked in MQTT",
    "unsubmitted": "never submitted",
    "unconfirmed": "committed, but not confirmed",
}


class Anchors(Activity):
    """Readings, counted once per subscriber or gateway that should submit them to the ledger."""

    name = "anchors"
    chapter = "Anchored readings"
    is_end_to_end = True
    columns = (
        "outcome",
        "cause",
        "publisher",
        "role",
        "subscriber",
        "sent_s",
        *STAGES.values(),
        "latency_s",
    )
    has_only_times = True
    nouns = "anchors"
    prefix = "anchor"
    begin = "sent_s"
    words = ("outcome", "cause")
    whom = "publisher"
    subscriber = "subscriber"
    good = "committed"
    succeeded = "were committed"
    title = "anchors: latency from taking a reading to its commit on the ledger"
    heading = "Anchors"
    note = (
        "Latency is measured from when a sensor takes a reading until the subscriber or gateway "
        "that submits it to the ledger receives the commit status."
    )
    are_messages = True

    def ended(self, rows: pd.DataFrame) -> pd.Series[float]:
        return message_ended(rows)

    def counted(self, rows: pd.DataFrame) -> pd.DataFrame:
        return rows[~is_pending(rows)]

    def senders(self, tables: Tables, flow: str) -> tuple[str, ...]:
        return _roles(tables, self)

    def is_sequential(self, tables: Tables, point: int, flow: str) -> bool:
        is_secured = _roles(tables, self) == ("device",)
        return is_secured and Operations().is_sequential(tables, point, "pubcheck")

    def balance_group(self, flow: str) -> str:
        """Return no group, as the balance ends at the subscriber and has all readings."""
        return ""

    def spoken(self, flow: str) -> str:
        return self.nouns

    def tell_end(self, outcome: str, code: str) -> str:
        words = WORDS.get(outcome, outcome)
        return f"{words} ({code})" if code else words

    def explain(self, tables: Tables, point: int, flow: str, how: str) -> str:
        code = how.removeprefix("failed (").removesuffix(")")
        explain = partial(Transactions().explain, tables, point)
        return explain(OF_TRAFFIC, code) or explain(OF_PLATFORM, code)

    def stages(self, rows: pd.DataFrame) -> dict[str, pd.Series[float]]:
        stages = steps(rows, self.begin, STAGES)
        return {
            name: times for name, times in stages.items() if name not in OPTIONAL or times.any()
        }

    def measure(self, tables: Tables, rows: pd.DataFrame) -> Iterator[Quantity]:
        yield from super().measure(tables, rows)
        for point, committed in rows[self.is_good(rows)].groupby("point"):
            for stage, times in self.stages(committed).items():
                yield Quantity(point, f"{self.prefix}.{stage}", times, committed)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from super().show(tables, summary)
        yield from slowest.show(tables, self, tables.anchors)
        yield from course.over_time(tables, self)
        yield from course.show_slowest(tables, self, ["publisher", "subscriber"])


@once
def _roles(tables: Tables, anchors: Anchors) -> tuple[str, ...]:
    """Return the roles of the sensors."""
    roles = [role for role in tables.rows(anchors)["role"].dropna().unique() if role]
    return tuple(sorted(roles)) or ("publisher",)
