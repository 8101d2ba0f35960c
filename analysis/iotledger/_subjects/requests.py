# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""requests.csv: how long requests for services of the platform took, step by step, and how they ended."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._figures import figures, report_figures
from .._figures.report_page import Section
from .._store.measures import is_pending, steps
from . import course, slowest
from .outcomes import Activity

if TYPE_CHECKING:
    from .subject import Tables

MAPS = {"request-map": ("request.latency", "Request latency"),
        "cpu-map": ("peer.cpu_time", "CPU time per peer"),
        "sent-map": ("peer.sent", "Bytes sent per peer")}

# The steps of the paper's figure 4, as parts of the latency: each ends when its column says.
# Those by way of a gateway take no time without one, nor storing and retrieving data without a store.
REQUEST_STEPS = {"to-broker": "broker_s", "to-gateway": "gateway_s", "gateway": "forwarded_s",
                 "query": "queried_s", "store": "stored_s", "ask": "requested_s",
                 "ask-order": "request_ordered_s",
                 "ask-commit": "request_committed_s", "ask-notice": "request_notified_s",
                 "ask-fetch": "request_fetched_s", "retrieve": "retrieved_s", "act": "acted_s",
                 "answer": "responded_s",
                 "answer-order": "response_ordered_s", "answer-commit": "response_committed_s",
                 "answer-notice": "response_notified_s", "answer-fetch": "response_fetched_s",
                 "answer-delivery": "delivered_s"}


class Requests(Activity):
    """Requests for services of the platform."""

    name, chapter = "requests", "Platform"
    columns = ("outcome", "code", "application", "start_s", *REQUEST_STEPS.values(), "latency_s")
    nouns, prefix, words, whom = "requests", "request", ("outcome", "code"), "application"
    good, bad, succeeded = "succeeded", "failed", "succeeded"
    title = "service requests: latency from the registry lookup to the fetched response"
    heading, note = "Service requests", ("Latency is measured from when an application starts a request until it "
                                         "receives the response, and includes the registry lookup.")
    work, workers = "request", ("application", "provider", "gateway")

    def ended(self, rows: pd.DataFrame) -> pd.Series:
        return (rows["start_s"] + rows["latency_s"]).mask(is_pending(rows))

    def stages(self, rows: pd.DataFrame) -> dict[str, pd.Series]:
        return steps(rows, self.begin, REQUEST_STEPS)

    def measure(self, tables: Tables, rows: pd.DataFrame) -> Iterator[Quantity]:
        yield from super().measure(tables, rows)
        for point, own in rows[self.is_good(rows)].groupby("point"):
            for stage, times in self.stages(own).items():
                yield Quantity(point, f"request.{stage}", times, own)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from super().show(tables, summary)
        frame = figures.layout(summary, tables.keys, tables.marks)
        maps = {name: report_figures.surface(summary, frame, quantity, heading)
                for name, (quantity, heading) in MAPS.items()}
        if maps := {name: figure for name, figure in maps.items() if figure}:
            yield Section("Latency and cost by both swept keys",
                          "All values are means. A peer's CPU time and bytes sent include the cost of delivering every "
                          "chaincode event to every device.", maps)
        if bars := figures.bars(summary, frame, self.prefix):
            yield Section("Request latency by stage", "Mean time that successful requests spend in each stage. The "
                          "stages add up to the mean latency, shown above each bar.",
                          {"steps": report_figures.parts(bars, "Mean of all requests", frame.title)},
                          report_figures.part_legend(bars), has_switch=True, is_wide=bool(frame.curve_keys))
        yield from slowest.show(tables, self, tables.requests)
        yield from course.show_slowest(tables, self, ["application"])
